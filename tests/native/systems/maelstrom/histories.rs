//! Random histories of transactions, and a judge that tries every order. It shares no idea with the checker's graphs.

use std::collections::BTreeMap;

use glassraft_tests::chaos::Dice;
use glassraft_tests::n;
use glassraft_world::ConsistencyModel::{
    self, ReadCommitted, Serializable, SnapshotIsolation, StrictSerializable,
};
use glassraft_world::{Action, Outcome, ProgramAction};
use serde_json::{Value, json};

use super::cluster::Cluster;

/// The list of each key. That of a register has at most one value.
type State = BTreeMap<u64, Vec<u64>>;

#[derive(Clone, Debug)]
pub(super) enum Step {
    Read(Vec<u64>),
    Write(u64),
}

#[derive(Clone, Debug)]
pub(super) struct Transaction {
    /// Each with its key.
    pub(super) steps: Vec<(u64, Step)>,
    pub(super) outcome: Outcome,
    pub(super) began: u64,
    pub(super) ended: u64,
}

impl Transaction {
    fn writes(&self) -> impl Iterator<Item = (u64, u64)> {
        self.steps.iter().filter_map(|(key, step)| match step {
            Step::Write(value) => Some((*key, *value)),
            Step::Read(_) => None,
        })
    }

    fn conflicts(&self, snapshot: &State, latest: &State) -> bool {
        self.writes()
            .any(|(key, _)| version(snapshot, key) != version(latest, key))
    }
}

fn version(state: &State, key: u64) -> &[u64] {
    state.get(&key).map_or(&[], Vec::as_slice)
}

#[derive(Clone, Debug)]
pub(super) struct History {
    pub(super) has_lists: bool,
    pub(super) all: Vec<Transaction>,
}

impl History {
    /// What clients see of a database that provides a model, and makes use of its freedoms.
    pub(super) fn random(
        dice: &mut Dice,
        model: ConsistencyModel,
        has_lists: bool,
        count: u64,
    ) -> Self {
        let mut history = Self {
            has_lists,
            all: Vec::new(),
        };
        let mut states = vec![State::new()];
        for number in 1..=count {
            let latest = states[states.len() - 1].clone();
            let recent: Vec<&State> = states.iter().rev().take(3).collect();
            let is_query = dice.roll(3) == 0;
            let may_lag = model == SnapshotIsolation || model == Serializable && is_query;
            let snapshot = if may_lag {
                dice.choose(&recent)
            } else {
                &latest
            };
            let mut own = snapshot.clone();
            let mut steps = Vec::new();
            for place in 0..=dice.roll(4) {
                let key = dice.roll(2 + count / 6);
                if !is_query && dice.roll(2) == 0 {
                    history.write(&mut own, key, 10 * number + place);
                    steps.push((key, Step::Write(10 * number + place)));
                } else {
                    let is_stale = model <= ReadCommitted && dice.roll(3) == 0;
                    let seen = if is_stale { dice.choose(&recent) } else { &own };
                    steps.push((key, Step::Read(version(seen, key).to_vec())));
                }
            }
            let began = 100 + 10 * number - dice.roll(20);
            let ended = 101 + 10 * number + dice.roll(20);
            let mut new = Transaction {
                steps,
                outcome: Outcome::Done,
                began,
                ended,
            };
            if new.conflicts(snapshot, &latest) || dice.roll(10) == 0 {
                new.outcome = Outcome::Refused;
            } else {
                states.push(history.after(&latest, &new));
            }
            if dice.roll(8) == 0 {
                new.outcome = Outcome::Unknown;
            }
            history.all.push(new);
        }
        history
    }

    /// Lets one read, if there is one, return some of the values that are written to its key at any time.
    pub(super) fn alter_a_read(&mut self, dice: &mut Dice) {
        let writes: Vec<_> = self.all.iter().flat_map(Transaction::writes).collect();
        let steps = self.all.iter_mut().flat_map(|one| &mut one.steps);
        let reads = steps.filter(|(_, step)| matches!(step, Step::Read(_)));
        if let Some((key, read)) = reads.max_by_key(|_| dice.draw()) {
            let chosen = writes
                .iter()
                .filter(|(of, _)| of == key && dice.roll(3) > 0);
            let mut values: Vec<u64> = chosen.map(|(_, value)| *value).collect();
            if dice.roll(2) == 0 {
                values.sort_by_cached_key(|_| dice.draw());
            }
            values.truncate(if self.has_lists { usize::MAX } else { 1 });
            *read = Step::Read(values);
        }
    }

    fn write(&self, state: &mut State, key: u64, value: u64) {
        let values = state.entry(key).or_default();
        if !self.has_lists {
            values.clear();
        }
        values.push(value);
    }

    fn after(&self, before: &State, transaction: &Transaction) -> State {
        let mut state = before.clone();
        transaction
            .writes()
            .for_each(|(key, value)| self.write(&mut state, key, value));
        state
    }

    /// Whether some order of commits explains every read, under read committed or a stronger model.
    pub(super) fn has_order(&self, model: ConsistencyModel) -> bool {
        let foresees = |reader: &Transaction| {
            let later = self.all.iter().filter(|writer| writer.began > reader.ended);
            later.flat_map(Transaction::writes).any(|(_, value)| {
                reader
                    .steps
                    .iter()
                    .any(|(_, step)| matches!(step, Step::Read(seen) if seen.contains(&value)))
            })
        };
        let possible: Vec<_> = self
            .all
            .iter()
            .filter(|one| one.outcome != Outcome::Refused)
            .collect();
        !possible
            .iter()
            .any(|one| one.outcome == Outcome::Done && foresees(one))
            && self.can_continue(model, &[State::new()], &possible)
    }

    /// `states` has the state after each commit so far, the latest first.
    fn can_continue(
        &self,
        model: ConsistencyModel,
        states: &[State],
        left: &[&Transaction],
    ) -> bool {
        let acknowledged = left.iter().filter(|one| one.outcome == Outcome::Done);
        let Some(first_end) = acknowledged.map(|one| one.ended).min() else {
            return true;
        };
        (0..left.len()).any(|place| {
            let mut others = left.to_vec();
            let next = others.remove(place);
            (model < StrictSerializable || next.began <= first_end)
                && (next.outcome == Outcome::Unknown || self.explains(model, states, next))
                && self.can_continue(
                    model,
                    &[&[self.after(&states[0], next)], states].concat(),
                    &others,
                )
        })
    }

    fn explains(&self, model: ConsistencyModel, states: &[State], next: &Transaction) -> bool {
        let snapshots = if model == SnapshotIsolation {
            states
        } else {
            &states[..1]
        };
        snapshots
            .iter()
            .filter(|snapshot| !next.conflicts(snapshot, &states[0]))
            .any(|snapshot| {
                let mut own = snapshot.clone();
                let mut earlier = states.to_vec();
                next.steps.iter().all(|(key, step)| match step {
                    Step::Write(value) => {
                        self.write(&mut own, *key, *value);
                        earlier.push(own.clone());
                        true
                    }
                    Step::Read(seen) if model == ReadCommitted => {
                        earlier.iter().any(|state| version(state, *key) == seen)
                    }
                    Step::Read(seen) => version(&own, *key) == seen,
                })
            })
    }

    /// Lets clients experience the history, under the eyes of the checker.
    pub(super) fn play(&self, model: ConsistencyModel) -> Cluster {
        let mut cluster = Cluster::of(|_, _| Vec::new(), 1);
        cluster.line(&format!(
            "clients 0 workload txn-rw-register model {}",
            model.name()
        ));
        let mut moments: Vec<_> = self
            .all
            .iter()
            .enumerate()
            .flat_map(|(place, one)| [(one.began, false, place), (one.ended, true, place)])
            .collect();
        moments.sort_unstable();
        let mut clients = BTreeMap::new();
        for (_, is_end, place) in moments {
            let one = &self.all[place];
            let steps: Value = one
                .steps
                .iter()
                .map(|(key, step)| match step {
                    Step::Write(value) => {
                        json!([if self.has_lists { "append" } else { "w" }, key, value])
                    }
                    Step::Read(seen) if is_end && self.has_lists => json!(["r", key, seen]),
                    Step::Read(seen) if is_end => json!(["r", key, seen.last()]),
                    Step::Read(_) => json!(["r", key, null]),
                })
                .collect();
            let program = *clients
                .entry(place)
                .or_insert_with(|| cluster.start_client(1));
            let mut body = match one.outcome {
                _ if !is_end => json!({"type": "txn", "txn": steps}),
                Outcome::Done => json!({"type": "txn_ok", "txn": steps}),
                Outcome::Refused => json!({"type": "error", "code": 30}),
                Outcome::Unknown => json!({"type": "error", "code": 13}),
            };
            let input = if is_end {
                body["in_reply_to"] = 1.into();
                cluster.print(
                    n(1),
                    &json!({"dest": format!("c{}", program.0), "body": body}).to_string(),
                    false,
                );
                ProgramAction::Interrupt
            } else {
                ProgramAction::Line(vec![body.to_string()])
            };
            cluster
                .run
                .act(Action::Program { program, input })
                .expect("the client runs");
        }
        cluster.serve();
        cluster
    }
}
