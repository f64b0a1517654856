//! The linearizability checker agrees with another one, and explains its verdict.

use std::collections::BTreeMap;

use glassraft_base::etcd_api::{Compare, CompareTarget, TargetUnion};
use glassraft_run::check::{
    Effect, KeySpan, Linearizability, LinearizabilityChecker, Operation, Outcome, Pair, Step,
    smallest_conflict,
};
use glassraft_tests::chaos::XorShift;
use todc_utils::linearizability::WGLChecker;
use todc_utils::linearizability::history::{Action, History};
use todc_utils::specifications::Specification;

/// The values of two keys.
type Values = [Option<u8>; 2];

/// What a client did, and what it saw.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Done {
    Get(usize, Option<u8>),
    GetAll(Values),
    Put(usize, u8),
    Delete(usize),
    DeleteAll,
    /// If the key `compared` has the value `old`, put the value `new` at `key`.
    CompareAndPut {
        compared: usize,
        key: usize,
        old: u8,
        new: u8,
        succeeded: bool,
    },
}

impl Done {
    /// A random operation, with the response that it gets from `values`.
    fn random(random: &mut XorShift, values: &Values) -> Self {
        let key = usize::from(random.roll(2) == 0);
        let mut value = || u8::try_from(random.roll(3)).expect("it is small");
        let old = value();
        let new = value();
        let compared = usize::from(random.roll(2) == 0);
        match random.roll(10) {
            0..3 => Self::Get(key, values[key]),
            3 | 4 => Self::GetAll(*values),
            5 | 6 => Self::Put(key, new),
            7 => Self::Delete(key),
            8 => Self::DeleteAll,
            _ => Self::CompareAndPut {
                compared,
                key,
                old,
                new,
                succeeded: values[compared] == Some(old),
            },
        }
    }

    /// The values afterwards; `None` if the client would have seen something else.
    fn apply(&self, before: &Values) -> Option<Values> {
        let mut values = *before;
        let is_possible = match *self {
            Self::Get(key, value) => before[key] == value,
            Self::GetAll(seen) => *before == seen,
            Self::Put(key, value) => {
                values[key] = Some(value);
                true
            }
            Self::Delete(key) => {
                values[key] = None;
                true
            }
            Self::DeleteAll => {
                values = Values::default();
                true
            }
            Self::CompareAndPut {
                compared,
                key,
                old,
                new,
                succeeded,
            } => {
                if succeeded {
                    values[key] = Some(new);
                }
                succeeded == (before[compared] == Some(old))
            }
        };
        is_possible.then_some(values)
    }

    fn is_read(&self) -> bool {
        matches!(self, Self::Get(..) | Self::GetAll(_))
    }

    /// A copy of the operation with another response.
    fn falsified(self, random: &mut XorShift) -> Self {
        let other = random.roll(3).try_into().ok();
        match self {
            Self::Get(key, _) => Self::Get(key, other),
            Self::GetAll([_, second]) => Self::GetAll([other, second]),
            Self::CompareAndPut {
                compared,
                key,
                old,
                new,
                succeeded,
            } => Self::CompareAndPut {
                compared,
                key,
                old,
                new,
                succeeded: !succeeded,
            },
            Self::Put(..) | Self::Delete(_) | Self::DeleteAll => self,
        }
    }

    fn spans(&self) -> Vec<KeySpan> {
        match self {
            Self::GetAll(_) | Self::DeleteAll => vec![KeySpan::new(&name(0), b"\0")],
            Self::Get(key, _) | Self::Put(key, _) | Self::Delete(key) => {
                vec![KeySpan::key(&name(*key))]
            }
            Self::CompareAndPut { compared, key, .. } => {
                vec![KeySpan::key(&name(*compared)), KeySpan::key(&name(*key))]
            }
        }
    }

    fn effect(&self) -> Effect {
        let pair = |value: u8| Pair {
            value: Some(vec![value].into()),
            ..Pair::default()
        };
        let found = |key: usize, value: Option<u8>| value.map(|value| (name(key), pair(value)));
        let put = |key, value| Step::Put {
            key: name(key),
            pair: pair(value),
        };
        Effect(match *self {
            Self::Get(key, value) => vec![Step::Read {
                span: KeySpan::key(&name(key)),
                pairs: found(key, value).into_iter().collect(),
            }],
            Self::GetAll(values) => vec![Step::Read {
                span: KeySpan::new(&name(0), b"\0"),
                pairs: (0..2).filter_map(|key| found(key, values[key])).collect(),
            }],
            Self::Put(key, value) => vec![put(key, value)],
            Self::Delete(key) => vec![Step::Deleted {
                span: KeySpan::key(&name(key)),
            }],
            Self::DeleteAll => vec![Step::Deleted {
                span: KeySpan::new(&name(0), b"\0"),
            }],
            Self::CompareAndPut {
                compared,
                key,
                old,
                new,
                succeeded,
            } => {
                let compare = Compare {
                    key: name(compared),
                    target: CompareTarget::Value.into(),
                    target_union: Some(TargetUnion::Value(vec![old].into())),
                    ..Compare::default()
                };
                let condition = Step::Compared {
                    compares: vec![compare],
                    succeeded,
                };
                let put = succeeded.then(|| put(key, new));
                [condition].into_iter().chain(put).collect()
            }
        })
    }
}

fn name(key: usize) -> bytes::Bytes {
    vec![b'a' + u8::try_from(key).expect("it is small")].into()
}

/// An operation of one client.
#[derive(Clone, Debug)]
struct Call {
    start: u64,
    end: u64,
    done: Done,
    /// Whether the client got the response.
    is_answered: bool,
}

/// A history of up to four clients at a time. Some writes have no response, and in half of the
/// histories, one response is false.
fn random_history(seed: u64) -> Vec<Call> {
    let mut random = XorShift::new(seed);
    let mut values = Values::default();
    let mut calls = Vec::new();
    let mut open: Vec<(u64, Option<Done>)> = Vec::new();
    for now in 0..12 + random.roll(16) {
        match random.roll(3) {
            0 if open.len() < 4 => open.push((now, None)),
            1 => {
                if let Some(place) = random_place(&mut random, &open, Option::is_none) {
                    let took_effect = Done::random(&mut random, &values);
                    values = took_effect.apply(&values).expect("it was just made");
                    open[place].1 = Some(took_effect);
                }
            }
            _ => {
                if let Some(place) = random_place(&mut random, &open, Option::is_some) {
                    let (start, pending) = open.remove(place);
                    let done = pending.expect("it was just found");
                    calls.push(Call {
                        start,
                        end: now,
                        done,
                        is_answered: done.is_read() || random.roll(6) > 0,
                    });
                }
            }
        }
    }
    if random.roll(2) == 0 && !calls.is_empty() {
        let place = usize::try_from(random.roll(calls.len() as u64)).expect("it is small");
        calls[place].done = calls[place].done.falsified(&mut random);
    }
    calls
}

/// The place of one of the calls that meet a condition.
fn random_place(
    random: &mut XorShift,
    open: &[(u64, Option<Done>)],
    condition: fn(&Option<Done>) -> bool,
) -> Option<usize> {
    let places: Vec<usize> = (0..open.len())
        .filter(|place| condition(&open[*place].1))
        .collect();
    let choice = random.roll(places.len().max(1) as u64);
    places.get(usize::try_from(choice).ok()?).copied()
}

/// All starts and ends in their order.
fn moments(calls: &[Call]) -> Vec<(u64, bool, &Call)> {
    let starts = calls.iter().map(|call| (call.start, true, call));
    let ends = calls.iter().map(|call| (call.end, false, call));
    let mut moments: Vec<_> = starts.chain(ends).collect();
    moments.sort_by_key(|(moment, ..)| *moment);
    moments
}

fn is_linearizable(calls: &[Call]) -> bool {
    let mut checker = LinearizabilityChecker::new();
    for (_, is_start, call) in moments(calls) {
        if is_start {
            let possible = possible_effects(&call.done);
            checker.start(call.start, &call.done.spans(), possible);
        } else {
            let outcome = if call.is_answered {
                Outcome::Ok(call.done.effect())
            } else {
                Outcome::Unknown
            };
            checker.end(call.start, call.end, outcome);
        }
    }
    assert_ne!(checker.verdict(), Linearizability::Undecided);
    checker.verdict() == Linearizability::Yes
}

fn possible_effects(done: &Done) -> Vec<Effect> {
    match *done {
        Done::Get(..) | Done::GetAll(_) => Vec::new(),
        Done::CompareAndPut {
            compared,
            key,
            old,
            new,
            ..
        } => {
            let succeeded = Done::CompareAndPut {
                compared,
                key,
                old,
                new,
                succeeded: true,
            };
            vec![succeeded.effect()]
        }
        Done::Put(..) | Done::Delete(_) | Done::DeleteAll => vec![done.effect()],
    }
}

struct TwoKeys;

impl Specification for TwoKeys {
    type State = Values;
    type Operation = Done;

    fn init() -> Values {
        Values::default()
    }

    fn apply(done: &Done, values: &Values) -> (bool, Values) {
        match done.apply(values) {
            Some(values) => (true, values),
            None => (false, *values),
        }
    }
}

/// The verdict of the other checker. It knows only operations with a response, so it judges each
/// choice of the others: those that took effect get a response at the end.
fn is_linearizable_elsewhere(calls: &[Call]) -> bool {
    let unanswered: Vec<u64> = calls
        .iter()
        .filter(|call| !call.is_answered)
        .map(|call| call.start)
        .collect();
    (0..1_u32 << unanswered.len()).any(|choice| {
        let mut actions = Vec::new();
        let mut late = Vec::new();
        for (_, is_start, call) in moments(calls) {
            let mut done = call.done;
            if let Some(place) = unanswered.iter().position(|start| *start == call.start) {
                if choice & (1 << place) == 0 {
                    continue;
                }
                if let Done::CompareAndPut { succeeded, .. } = &mut done {
                    *succeeded = true;
                }
            }
            // Clients are known by their calls: each has one.
            let client = usize::try_from(call.start).expect("it is small");
            match (is_start, call.is_answered) {
                (true, _) => actions.push((client, Action::Call(done))),
                (false, true) => actions.push((client, Action::Response(done))),
                (false, false) => late.push((client, Action::Response(done))),
            }
        }
        actions.extend(late);
        actions.is_empty() || WGLChecker::<TwoKeys>::is_linearizable(History::from_actions(actions))
    })
}

#[test]
fn another_checker_agrees_on_random_histories() {
    let mut verdicts = BTreeMap::new();
    for seed in 0..10_000 {
        let calls = random_history(seed);
        let verdict = is_linearizable(&calls);
        assert_eq!(
            verdict,
            is_linearizable_elsewhere(&calls),
            "seed {seed}: {calls:#?}"
        );
        *verdicts.entry(verdict).or_insert(0) += 1;
    }
    // The histories must be of both kinds to be meaningful.
    assert!(verdicts[&false] > 1_000, "{verdicts:?}");
    assert!(verdicts[&true] > 1_000, "{verdicts:?}");
}

#[test]
fn a_conflict_is_shown_by_the_fewest_operations() {
    let done = [
        Done::Put(0, 1),
        Done::Get(0, Some(1)),
        Done::Put(1, 1),
        Done::Put(0, 2),
        Done::Get(1, Some(1)),
        // It was overwritten.
        Done::Get(0, Some(1)),
        Done::Put(0, 3),
    ];
    let operations = |all: &[Done]| -> Vec<Operation> {
        let starts = (0..).step_by(2);
        starts
            .zip(all)
            .map(|(start, call)| Operation {
                start,
                end: start + 1,
                spans: call.spans(),
                outcome: Outcome::Ok(call.effect()),
                effects: possible_effects(call),
            })
            .collect()
    };
    assert_eq!(smallest_conflict(&operations(&done)), [6, 10]);
    assert!(smallest_conflict(&operations(&done[..5])).is_empty());
}

/// Passes an operation that overlaps no other one. `start` and the next number are its times.
fn complete(checker: &mut LinearizabilityChecker, start: u64, done: Done) {
    checker.start(start, &done.spans(), possible_effects(&done));
    checker.end(start, start + 1, Outcome::Ok(done.effect()));
}

#[test]
fn a_wrong_read_of_a_forgotten_key_does_not_pass() {
    let mut checker = LinearizabilityChecker::new();
    complete(&mut checker, 0, Done::Put(0, 1));
    for key in 1..10_003_u64 {
        checker.start(
            2 * key,
            &[KeySpan::key(&key.to_string().into())],
            Vec::new(),
        );
        checker.end(2 * key, 2 * key + 1, Outcome::Failed);
    }
    complete(&mut checker, 30_000, Done::Get(0, Some(2)));
    assert_eq!(checker.verdict(), Linearizability::Undecided);
}

#[test]
fn an_operation_that_never_ends_does_not_stop_the_check() {
    let mut checker = LinearizabilityChecker::new();
    let stuck = Done::Put(0, 1);
    checker.start(0, &stuck.spans(), possible_effects(&stuck));
    for number in 1..100 {
        complete(
            &mut checker,
            2 * number,
            Done::Get(0, (number == 20).then_some(2)),
        );
    }
    assert!(matches!(checker.verdict(), Linearizability::No { .. }));
}
