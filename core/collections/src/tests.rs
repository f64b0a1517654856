//! Compares each operation with that of the standard library.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{BuildHasher as _, BuildHasherDefault, DefaultHasher};
use std::ops::Bound;

use rand::{Rng as _, SeedableRng as _};
use rand_pcg::Pcg32;

use crate::{DynSort as _, SortedMap, SortedSet};

/// From maps that never fill a chunk to those with dozens.
const KEYS: [u32; 4] = [3, 70, 300, 3_000];

/// Evaluates an expression with either collection, and expects the same result.
macro_rules! alike {
    ($pair:ident, $seed:ident, |$it:ident| $expression:expr) => {
        assert_eq!(
            {
                let $it = &mut $pair.0;
                $expression
            },
            {
                let $it = &mut $pair.1;
                $expression
            },
            "seed {}: {}",
            $seed,
            stringify!($expression)
        )
    };
}

type Maps = (SortedMap<u32, u32>, BTreeMap<u32, u32>);

fn bound(random: &mut Pcg32, key: u32) -> Bound<u32> {
    [Bound::Included(key), Bound::Excluded(key), Bound::Unbounded]
        [random.gen_range(0..3_u8) as usize]
}

/// Takes items from both ends, as the bits of `ends` say.
fn from_both_ends<T>(mut items: impl DoubleEndedIterator<Item = T>, ends: u32) -> Vec<T> {
    let take = |turn: u32| {
        if ends.rotate_left(turn) & 1 == 0 {
            items.next()
        } else {
            items.next_back()
        }
    };
    (0..).map_while(take).collect()
}

fn change(maps: &mut Maps, random: &mut Pcg32, key: u32, seed: u64) {
    let value = random.gen_range(0..1_000);
    match random.gen_range(0..1_000) {
        0..350 => alike!(maps, seed, |map| map.insert(key, value)),
        350..500 => alike!(maps, seed, |map| *map
            .entry(key)
            .and_modify(|old| *old += 1)
            .or_insert(value)),
        500..650 => alike!(maps, seed, |map| map
            .insert(map.keys().next_back().map_or(0, |last| last + 1), value)),
        650..850 => alike!(maps, seed, |map| map.remove(&key)),
        850..900 => alike!(maps, seed, |map| map.pop_first()),
        900..950 => alike!(maps, seed, |map| map.pop_last()),
        950..994 => alike!(maps, seed, |map| map
            .get_mut(&key)
            .map(|old| std::mem::replace(old, value))),
        994..996 => alike!(maps, seed, |map| map
            .iter_mut()
            .map(|(at, old)| std::mem::replace(old, at ^ value))
            .max()),
        996 => alike!(maps, seed, |map| Vec::from_iter(map.split_off(&key))),
        997 => {
            let taken = maps
                .1
                .extract_if(.., |_, old| *old < value)
                .map(|(_, old)| old);
            assert_eq!(
                maps.0.take_values_if(|old| *old < value),
                Vec::from_iter(taken),
                "seed {seed}"
            );
        }
        _ => {
            let is_kept = |at: &u32, _: &mut u32| at.abs_diff(key) > 100;
            maps.0.retain(is_kept);
            maps.1.retain(is_kept);
        }
    }
}

#[test]
fn a_map_behaves_like_the_standard_one() {
    for (seed, keys) in (0..).zip(KEYS.repeat(3)) {
        let (mut random, mut maps) = (Pcg32::seed_from_u64(seed), Maps::default());
        for turn in 0..3_000 {
            let [key, other] = [(); 2].map(|()| random.gen_range(0..keys));
            change(&mut maps, &mut random, key, seed);
            alike!(maps, seed, |map| (
                map.len(),
                map.get(&other),
                map.first_key_value(),
                map.last_key_value()
            ));
            if turn % 20 == 0 {
                let range = (bound(&mut random, key), bound(&mut random, key + 1 + other));
                let ends = random.r#gen();
                alike!(maps, seed, |map| from_both_ends(map.range(range), ends));
                alike!(maps, seed, |map| from_both_ends(map.iter(), ends));
            }
        }
        let hasher = BuildHasherDefault::<DefaultHasher>::new();
        alike!(maps, seed, |map| (
            format!("{map:?}"),
            hasher.hash_one(&map)
        ));
        alike!(maps, seed, |map| Vec::from_iter(map.clone().into_values()));
        let cut_differently = SortedMap::from_iter(maps.1.into_iter().rev());
        assert_eq!(maps.0, cut_differently, "seed {seed}");
    }
}

#[test]
fn a_set_behaves_like_the_standard_one() {
    for (seed, keys) in (0..).zip(KEYS) {
        let mut random = Pcg32::seed_from_u64(seed);
        let mut sets = (SortedSet::new(), BTreeSet::new());
        for _ in 0..1_000 {
            let [added, removed] = [(); 2].map(|()| random.gen_range(0..keys));
            let before = sets.clone();
            alike!(sets, seed, |set| (
                set.insert(added),
                set.remove(&removed),
                set.contains(&added)
            ));
            alike!(sets, seed, |set| (
                set.first(),
                set.last(),
                set.range(..added).next_back()
            ));
            assert_eq!(before.0.cmp(&sets.0), before.1.cmp(&sets.1), "seed {seed}");
        }
        alike!(sets, seed, |set| (
            format!("{set:?}"),
            Vec::from_iter(set.clone())
        ));
    }
}

#[test]
fn sorting_is_stable() {
    for seed in 0..200 {
        let mut random = Pcg32::seed_from_u64(seed);
        let items = Vec::from_iter((0..seed).map(|place| (random.gen_range(0..10_u8), place)));
        let mut expected = items.clone();
        expected.sort_by_key(|(key, _)| *key);
        let mut sorted = [(); 4].map(|()| items.clone());
        sorted[0].sort_dyn();
        sorted[1].sort_dyn_by(|one, other| one.0.cmp(&other.0));
        sorted[2].sort_dyn_by_key(|(key, _)| *key);
        sorted[3].sort_dyn_by_cached_key(|(key, _)| *key);
        assert!(sorted.iter().all(|it| *it == expected), "seed {seed}");
    }
}
