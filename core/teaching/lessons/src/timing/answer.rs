//! The answer in words, which the app and the command line share.

use glassraft_base::{Micros, NodeId, Wording, wording};
use glassraft_experiments::ms;

use super::ending::End;
use super::outcome::Outcome;
use super::question::Timing;
use super::step::{Reign, StepKind, Tie};

/// The maximum number of leaders that the answer names before the last.
const MAX_TOLD_REIGNS: usize = 3;

fn time(us: Micros) -> Wording {
    Wording::Amount(format!("{} ms", ms(us)))
}

impl Timing {
    /// What the answer takes as given.
    #[must_use]
    pub fn assumptions(&self) -> Vec<Wording> {
        let is_instant = self.delay_us == 0 && self.links.values().all(Option::is_none);
        let delays = is_instant
            .then(|| wording!("Messages take no time unless you add a delay, as in “; delay 15”."));
        let timers = wording!(
            "All timers start at 0, each node reuses its last timeout, disks take no time, and a leader sends heartbeats every {time}.",
            time = time(self.heartbeat_us())
        );
        let crashes = (!self.crashes.is_empty())
            .then(|| wording!("Messages that a node has sent before its crash still arrive."));
        let minimum = if self.table.has_membership() {
            self.minimum_us().map(|us| wording!("The minimum election timeout of §6 is {time}, the shortest timeout of any node that is up at the start.", time = time(us)))
        } else {
            None
        };
        [delays, Some(timers), crashes, minimum]
            .into_iter()
            .flatten()
            .collect()
    }
}

impl Reign {
    fn wording(&self) -> Wording {
        let node = self.node;
        let term = self.term;
        let from = time(self.from_us);
        match self.until_us {
            Some(us) if self.has_crashed => wording!(
                "{node} leads term {term} from {time} until it crashes at {end}.",
                node = node,
                term = term,
                time = from,
                end = time(us)
            ),
            Some(us) => wording!(
                "{node} leads term {term} from {time}, but steps down at {end}.",
                node = node,
                term = term,
                time = from,
                end = time(us)
            ),
            None if self.from_us == 0 => wording!(
                "{node} keeps leading term {term}.",
                node = node,
                term = term
            ),
            None => wording!(
                "{node} becomes leader of term {term} at {time}.",
                node = node,
                term = term,
                time = from
            ),
        }
    }
}

impl Tie {
    fn sentences(&self) -> [Wording; 2] {
        let input = |sender: Option<NodeId>| match sender {
            Some(node) => wording!("the message from {node}", node = node),
            None => wording!("its own timeout"),
        };
        let order = wording!(
            "There is a tie at {time}, and in this run {node} handles {first} before {second}.",
            time = time(self.at_us),
            node = self.node,
            first = input(self.first),
            second = input(self.second)
        );
        [order, otherwise(self.otherwise)]
    }
}

fn otherwise(victory: Option<Reign>) -> Wording {
    match victory {
        Some(reign) => wording!(
            "If ties go the other way, {node} wins term {term} at {time}.",
            node = reign.node,
            term = reign.term,
            time = time(reign.from_us)
        ),
        None => wording!("Another order might change the answer."),
    }
}

impl Outcome {
    /// The answer. Its first sentence names the first leader, or says that there is none.
    #[must_use]
    pub fn sentences(&self) -> Vec<Wording> {
        let mut all: Vec<Wording> = self
            .reigns
            .iter()
            .take(MAX_TOLD_REIGNS)
            .map(Reign::wording)
            .collect();
        if let Some([skipped @ .., last]) = self.reigns.get(MAX_TOLD_REIGNS..) {
            all.extend((!skipped.is_empty()).then(|| wording!("The leadership goes on changing.")));
            all.push(last.wording());
        }
        if all.is_empty() {
            all.push(match self.end {
                End::Open => wording!(
                    "No leader is elected in the first {time}.",
                    time = time(self.until_us)
                ),
                _ => wording!("No leader is ever elected."),
            });
        }
        if !self.reigns.is_empty() && matches!(self.end, End::NoMajority | End::TooSlow) {
            all.push(wording!("After that, no leader is ever elected."));
        }
        all.push(match self.end {
            End::Stable => wording!("In the end, heartbeats keep the followers from timing out, so no other leader is elected."),
            End::Shielded => wording!("Nodes without heartbeats keep standing, but the leader and its followers ignore them (§6), so no other leader is elected."),
            End::Repeats { period_us } => wording!("The same elections repeat every {time}, in ever higher terms.", time = time(period_us)),
            End::NoMajority => wording!("No node can exchange messages with a majority."),
            End::TooSlow => wording!("Each candidate times out again before the votes of a majority can arrive."),
            End::Open => wording!("The run was stopped at {time}, before the cluster had settled.", time = time(self.until_us)),
        });
        all.extend(self.split_vote());
        if let Some((node, victory)) = self.crash_tie {
            all.push(wording!("There is a tie when {node} crashes, and in this run it first does all that is due at that time.", node = node));
            all.push(otherwise(victory));
        }
        let telling = self.ties.iter().find(|tie| tie.otherwise.is_some());
        all.extend(
            telling
                .or(self.ties.first())
                .into_iter()
                .flat_map(Tie::sentences),
        );
        all
    }

    /// Names the candidates of the first election, if there are several and none of them wins it.
    fn split_vote(&self) -> Option<Wording> {
        let candidacies = self
            .steps
            .iter()
            .filter(|step| step.kind == StepKind::Stands);
        let term = candidacies.clone().next()?.term;
        let nodes: Vec<NodeId> = candidacies
            .filter(|step| step.term == term)
            .map(|step| step.node)
            .collect();
        // Otherwise the election may have failed only for lack of time or of voters.
        let is_fair = !matches!(self.end, End::NoMajority | End::TooSlow)
            && !self.steps.iter().any(|step| match step.kind {
                StepKind::Discards(_) => true,
                StepKind::Ignores(_) => step.term <= term,
                StepKind::Crashes => step.term == term,
                _ => false,
            });
        (is_fair && nodes.len() > 1 && self.reigns.iter().all(|reign| reign.term != term)).then(
            || {
                wording!(
                    "In term {term}, {nodes} split the vote, and nobody wins.",
                    term = term,
                    nodes = &nodes[..]
                )
            },
        )
    }
}
