//! Exhaustive searches of the changes that violate no property, alone and together.

use std::cell::LazyCell;
use std::path::Path;
use std::{env, fs};

use glassraft_explore::{Bounds, Budget, Ending, Search, SearchProblem, unseen, untimed};
use glassraft_lessons::harm::{ChangeVerdict, Searched};
use glassraft_raft::RuleChanges;
use glassraft_sample::{is_full, report, sample};
use glassraft_world::orders::RuleChange;

/// The bounds for two changes to Figure 2.
const PAIRS: Bounds = Bounds {
    terms: 2,
    ..Searched::BOUNDS
};

/// Small bounds with a delayed message.
const DELAYED: Bounds = Bounds {
    terms: 2,
    entries: 1,
    ..Searched::BOUNDS
};

/// Small bounds with the four terms that Figure 8 needs.
const FIGURE_8: Bounds = Bounds {
    terms: 4,
    messages: 0,
    ..DELAYED
};

const HEADING: &str = "\
# For each change that violates no property, the number of states and the fingerprint (see searched.rs). To renew them:
# GLASSRAFT_ACCEPT=1 cargo test --workspace --test native the_numbers_of_states
";

/// The changes that violate no property, as far as a search can see them.
fn safe_changes() -> RuleChanges {
    let all = RuleChange::ALL.iter().copied();
    let safe: RuleChanges = all
        .filter(|change| !matches!(ChangeVerdict::of(*change), ChangeVerdict::Safety(_)))
        .collect();
    unseen(safe).iter().fold(safe, RuleChanges::without)
}

fn search(changes: &[RuleChange], bounds: Bounds) -> Search {
    let question = Searched::question(changes.iter().copied().collect(), bounds);
    Search::new(&question, Budget::default()).expect("the bounds are valid")
}

/// The number of states, all of which must be safe. One must have a commit, because a cluster that does nothing proves nothing.
fn safe_states(changes: &[RuleChange], bounds: Bounds) -> u64 {
    let mut all = search(changes, bounds);
    let mut has_commit = false;
    let outcome = all.finish();
    assert_eq!(outcome.ending, Ending::Exhausted, "{changes:?}, {bounds}");
    all.visit(&mut |nodes| has_commit |= nodes.iter().any(|node| node.commit > 0));
    // With the first, a leader needs an inherited entry, and with the second, it never gets past that entry.
    let is_hopeless = changes
        == [
            RuleChange::VoteForBetterLogOnly,
            RuleChange::StopAtOlderTerm,
        ];
    assert_eq!(has_commit, !is_hopeless, "{changes:?}, {bounds}");
    outcome.states
}

/// The [`Searched::fingerprint`] of nodes with these changes, for a large search within these bounds. One search that
/// told all changes apart would take seconds, so each of these is large in only some respects.
fn fingerprint(changes: &[RuleChange], large: Bounds) -> u64 {
    let searches: &[_] = if large.reconfigurations > 0 {
        &[(2, 2, 2, 0, None), (3, 1, 1, 0, None)]
    } else if large.snapshots > 0 {
        &[(2, 2, 2, 1, None), (3, 1, 2, 0, None)]
    } else {
        &[
            (3, 2, 1, 0, None),
            (2, 2, 2, 1, None),
            (2, 3, 1, 0, None),
            // New nodes need many steps before a shorter log is more up-to-date than a longer one.
            (3, 3, 2, 0, Some("11 2 2")),
        ]
    };
    let counts = searches
        .iter()
        .map(|&(nodes, terms, entries, messages, table)| {
            let bounds = Bounds {
                nodes,
                terms,
                entries,
                messages,
                ..large
            };
            let mut question = Searched::question(changes.iter().copied().collect(), bounds);
            if let Some(logs) = table {
                question.table = Some(logs.parse().unwrap());
            }
            let outcome = Search::new(&question, Budget::default()).unwrap().finish();
            assert_eq!(outcome.ending, Ending::Exhausted, "{changes:?}, {bounds}");
            outcome.states
        });
    counts.sum()
}

/// A change that had ceased to act would otherwise keep its figures. Only one that has as many states as correct Raft in the
/// large search too, as changes of timing do, may share its fingerprint.
#[test]
fn the_fingerprints_tell_the_changes_from_correct_raft() {
    let safe = safe_changes();
    let usual = fingerprint(&[], Searched::BOUNDS);
    for change in safe.iter() {
        let known = Searched::of(change).unwrap();
        let bounds = Searched::bounds(change);
        let correct = if bounds == Searched::BOUNDS {
            usual
        } else {
            fingerprint(&[], bounds)
        };
        let is_invisible = untimed(safe)
            .iter()
            .any(|other| Searched::of(other).unwrap().states == known.states);
        assert_eq!(known.fingerprint == correct, is_invisible, "{change}");
    }
}

/// The large search is repeated in a full run, and for a new or changed fingerprint when the figures are renewed.
#[test]
fn the_numbers_of_states_are_those_of_a_search() {
    let safe = safe_changes();
    let correct = LazyCell::new(|| safe_states(&[], Searched::BOUNDS));
    let correct_fingerprint = LazyCell::new(|| fingerprint(&[], Searched::BOUNDS));
    let small = |change| fingerprint(&[change], Searched::bounds(change));
    let large = |change, fingerprint| match Searched::of(change) {
        Some(known) if known.fingerprint == fingerprint && !is_full() => known.states,
        _ if untimed(safe).contains(change) && Searched::bounds(change) == Searched::BOUNDS => {
            assert_eq!(fingerprint, *correct_fingerprint, "{change}");
            *correct
        }
        _ => safe_states(&[change], Searched::bounds(change)),
    };
    if env::var_os("GLASSRAFT_ACCEPT").is_some() {
        let lines = safe.iter().map(|change| {
            let fingerprint = small(change);
            format!("{change}: {} {fingerprint}", large(change, fingerprint))
        });
        let text = format!("{HEADING}{}\n", Vec::from_iter(lines).join("\n"));
        let path = Path::new(env!("CARGO_MANIFEST_DIR"))
            .join("../core/teaching/lessons/src/harm/searched.txt");
        return fs::write(path, text).unwrap();
    }
    for &change in RuleChange::ALL {
        assert_eq!(
            Searched::of(change).is_some(),
            safe.contains(change),
            "{change}\n{HEADING}"
        );
    }
    for change in safe.iter() {
        let known = Searched::of(change).unwrap();
        let fingerprint = small(change);
        assert_eq!(known.fingerprint, fingerprint, "{change}\n{HEADING}");
        if is_full() {
            assert_eq!(known.states, large(change, fingerprint), "{change}");
        }
    }
    if !is_full() {
        report("compares only the fingerprints");
    }
}

/// Each change is also paired with itself. Changes of timing are left out, because they make no difference to a search.
#[test]
fn two_safe_changes_are_safe_together() {
    let safe = safe_changes();
    let seen = untimed(safe).iter().fold(safe, RuleChanges::without);
    let pairs = seen
        .iter()
        .flat_map(|one| seen.iter().map(move |other| [one, other]));
    for pair in sample(1, pairs.filter(|[one, other]| one <= other)) {
        let Bounds {
            reconfigurations,
            snapshots,
            ..
        } = SearchProblem::new(None, pair.into_iter().collect(), None).bounds;
        if reconfigurations + snapshots > 0 {
            safe_states(
                &pair,
                Bounds {
                    reconfigurations,
                    snapshots,
                    messages: 0,
                    ..PAIRS
                },
            );
            continue;
        }
        safe_states(&pair, PAIRS);
        // The search for this change begins with an entry, and needs room for a new one.
        let entries =
            FIGURE_8.entries + u64::from(pair.contains(&RuleChange::VoteForBetterLogOnly));
        safe_states(
            &pair,
            Bounds {
                entries,
                ..FIGURE_8
            },
        );
    }
}

/// These changes let a node do or believe something that a correct node would not.
#[test]
fn the_permissive_changes_are_safe_all_at_once() {
    let permissive = [
        RuleChange::VoteInOldTerm,
        RuleChange::KeepCommitIndex,
        RuleChange::NextIndexFromStart,
        RuleChange::MatchIndexFromEnd,
    ];
    if is_full() {
        safe_states(&permissive, Searched::BOUNDS);
        safe_states(
            &permissive,
            Bounds {
                terms: 4,
                ..DELAYED
            },
        );
    } else {
        report("searches only small bounds");
        safe_states(&permissive, DELAYED);
    }
}

/// The small bounds are large enough for a mistake that needs a delayed message, and for that of Figure 8.
#[test]
fn the_small_bounds_expose_subtle_mistakes() {
    for (change, bounds) in [
        (RuleChange::CountOldVotes, DELAYED),
        (RuleChange::CommitByCounting, FIGURE_8),
    ] {
        assert!(
            search(&[change], bounds).finish().violation().is_some(),
            "{change}"
        );
    }
}
