//! Can Raft reach these logs?

use std::rc::Rc;

use glassraft_base::{NodeId, wording};
use glassraft_console::notation;
use glassraft_lessons::lesson::{Beat, ExampleScript};
use glassraft_logs::{Answers, Example, Possibility, Property, Table, Violation};

use super::subject::{Case, Subject};
use crate::answer::{Answer, Value, joined};
use crate::cluster::logs_of;
use crate::content::{Act, Content, Demonstration, Mistake, Reason, ShownNode};
use crate::dice::Dice;
use crate::log::{shared, term_count};
use crate::sketch::Sketch;
use crate::topic::Topic;

/// The cases with their weights, which make half the tables possible.
pub(super) const CASES: [(Flaw, usize); 4] = [
    (Flaw(None), 3),
    (Flaw(Some(Property::LogMatching)), 1),
    (Flaw(Some(Property::ElectionSafety)), 1),
    (Flaw(Some(Property::ElectionRestriction)), 1),
];

const NODES: u8 = 3;

/// The most changes of one table that are tried in search of a flaw.
const MAX_CHANGES: usize = 8;

/// The property that the table violates.
#[derive(Clone, Copy, Debug)]
pub(super) struct Flaw(Option<Property>);

type Logs = Vec<Vec<u64>>;

/// Whether the logs are worth asking about: no two are the same, and some conflict.
fn look_suspicious(logs: &Logs) -> bool {
    let pairs = [(0, 1), (0, 2), (1, 2)].map(|(one, other)| (&logs[one], &logs[other]));
    let conflict = |(a, b): &(&Vec<u64>, &Vec<u64>)| shared(a, b) < a.len().min(b.len());
    pairs.iter().all(|(a, b)| a != b) && pairs.iter().any(conflict)
}

/// Gives one entry another of the table's terms, and its neighbours, too, as far as the terms would fall otherwise. The
/// table keeps its size, so that only reasoning tells it from a real one.
fn changed(real: &Logs, dice: &mut Dice) -> Option<Logs> {
    let term = dice.pick(real.concat())?;
    let mut logs = real.clone();
    let log = &mut logs[dice.position(real.len())];
    let at = 1 + dice.position(log.len() - 1);
    *log.get_mut(at)? = term;
    for (position, own) in log.iter_mut().enumerate() {
        *own = if position < at {
            term.min(*own)
        } else {
            term.max(*own)
        };
    }
    Some(logs)
}

impl Case for Flaw {
    fn topic(self) -> Topic {
        Topic::Invariants
    }

    fn find(self, dice: &mut Dice) -> Option<Rc<dyn Subject>> {
        // The table's size is drawn first, because impossible tables would otherwise tend to be larger than possible ones.
        let terms = 3 + dice.position(2);
        let shortest = 3 + dice.position(2);
        let entries = 3 * shortest + 2 + dice.position(4);
        let ((logs, violation), played) = Sketch::search(NODES, dice, |sketch, random| {
            let fits = |logs: &Logs| {
                let lengths = || logs.iter().map(Vec::len);
                lengths().sum::<usize>() == entries
                    && lengths().min() == Some(shortest)
                    && term_count(&[&logs[0], &logs[1], &logs[2]]) == terms
                    && look_suspicious(logs)
            };
            let real = Some(&sketch.logs).filter(|logs| fits(logs))?;
            let Some(property) = self.0 else {
                return Some((real.clone(), None));
            };
            (0..MAX_CHANGES).find_map(|_| {
                let logs = changed(real, random).filter(fits)?;
                let refusal = Table::of_logs(logs.clone()).ok()?.to_start().err()?;
                let violation = refusal.violation().filter(|it| it.property() == property)?;
                Some((logs, Some(violation.clone())))
            })
        })?;
        let answers = Answers::of(&Table::of_logs(logs_of(&played.cluster.state())).ok()?);
        let Possibility::Yes(found) = answers.possible() else {
            return None;
        };
        Some(Rc::new(Possible {
            logs,
            violation,
            example: found.example().clone(),
        }))
    }
}

#[derive(Debug)]
struct Possible {
    logs: Logs,
    violation: Option<Violation>,
    /// A history of the table, or of the real one from which an impossible table was made.
    example: Example,
}

impl Possible {
    fn reasons(&self) -> Vec<Reason> {
        if let Some(violation) = &self.violation {
            let rules = [violation.wording().clone(), violation.property().rule()];
            return rules.map(|rule| Reason { rule, check: None }).into();
        }
        let rounds = self.example.rounds().iter();
        let leaders = rounds.map(|round| format!("term {}: {}", round.term(), round.leader()));
        vec![Reason::new(
            wording!(
                "Logs diverge when leaders fail before they have replicated their entries. These terms and leaders can produce the table:"
            ),
            joined(leaders, ", "),
        )]
    }
}

impl Subject for Possible {
    fn content(&self, _: &mut Dice) -> Content {
        let rows = NodeId::first(NODES).zip(&self.logs);
        Content::yes_or_no(
            wording!("These are the logs of a whole cluster."),
            rows.map(|(node, log)| ShownNode::plain(node, log))
                .collect(),
            wording!("Can Raft reach these logs?"),
            self.violation.is_none(),
            self.reasons(),
        )
    }

    fn mistakes(&self, _: &Answer) -> Vec<Mistake> {
        let wording = match &self.violation {
            None => wording!("You took a conflict between logs for a violation."),
            Some(violation) => wording!(
                "You overlooked a violation: {property}.",
                property = violation.property().name()
            ),
        };
        vec![Mistake::new(Value::Flag(self.violation.is_some()), wording)]
    }

    fn demonstration(&self, _: &Answer) -> Demonstration {
        let story = ExampleScript::of(&self.example);
        let rounds = self.example.rounds();
        let told = rounds.iter().enumerate().map(|(position, round)| {
            let beats = story.beats().iter();
            let own = beats.filter(|beat| beat.rounds().start == position);
            let logs = joined(round.logs_after().iter().map(|log| notation::log(log)), " ");
            Act {
                text: wording!(
                    "{leader} leads term {term}, which leaves the logs `{logs}`.",
                    leader = round.leader(),
                    term = round.term(),
                    logs = logs
                ),
                lines: own.map(Beat::lines).collect(),
            }
        });
        let mut acts: Vec<Act> = told.collect();
        if self.violation.is_some() {
            let logs = joined(self.logs.iter().map(|log| notation::log(log)), " ");
            acts.push(Act {
                text: wording!(
                    "Raft can come this close, but no run leads to `{logs}`.",
                    logs = logs.as_str()
                ),
                lines: format!("expect logs != {logs}"),
            });
        }
        Demonstration {
            start: self.example.start().to_string(),
            has_logs: false,
            acts,
        }
    }
}
