//! How many round trips does this repair take?

use std::ops::RangeInclusive;
use std::rc::Rc;

use glassraft_base::{NodeId, wording};
use glassraft_console::notation;
use glassraft_world::MessageKind;

use super::subject::{Case, Subject};
use crate::answer::{Answer, Input, Part, Value, joined};
use crate::cluster::{Cluster, State, highest_term, restarted};
use crate::content::{Act, Content, Demonstration, Field, Mistake, Reason, ShownNode};
use crate::dice::Dice;
use crate::log::{is_electable, shared, term_count};
use crate::sketch::Sketch;
use crate::topic::Topic;

/// The cases with their weights, which make each of the choices equally likely.
pub(super) const CASES: [(Trips, usize); 4] =
    [(Trips(2), 1), (Trips(3), 1), (Trips(4), 1), (Trips(5), 1)];

const CHOICES: RangeInclusive<u64> = 2..=5;

const NODES: u8 = 3;

/// The repair takes so many round trips.
#[derive(Clone, Copy, Debug)]
pub(super) struct Trips(usize);

impl Case for Trips {
    fn topic(self) -> Topic {
        Topic::BackUp
    }

    fn find(self, dice: &mut Dice) -> Option<Rc<dyn Subject>> {
        // The lengths and terms are drawn first, so that they say nothing about the answer. Any of them allows each of the choices.
        let own_length = 5 + dice.position(3);
        let other_length = own_length - 1 + dice.position(3);
        let terms = 3 + dice.position(2);
        let ((leader, follower), played) = Sketch::search(NODES, dice, |sketch, _| {
            let with_length = |length: usize| {
                let all = NodeId::first(NODES).zip(&sketch.logs);
                all.filter(move |(_, log)| log.len() == length)
            };
            with_length(own_length).find_map(|(leader, own)| {
                let (follower, _) = with_length(other_length).find(|(_, other)| {
                    own_length + 1 - shared(own, other) == self.0
                        && term_count(&[own, other]) == terms
                })?;
                is_electable(own, &sketch.logs).then_some((leader, follower))
            })
        })?;
        Some(Rc::new(Repair {
            state: restarted(&played.cluster.state()),
            leader,
            follower,
        }))
    }
}

#[derive(Debug)]
struct Repair {
    state: State,
    leader: NodeId,
    follower: NodeId,
}

impl Repair {
    fn log(&self, node: NodeId) -> &[u64] {
        &self.state[node.index()].log
    }

    /// The prevLogIndex of each AppendEntries that a real leader sends after its election.
    fn real_probes(&self) -> Vec<u64> {
        let mut cluster = Cluster::at(&self.state, None);
        cluster.stand(self.leader, highest_term(&self.state) + 1, |_| true);
        let last = self.log(self.leader).len() as u64;
        let sent = cluster.replicate(self.leader, self.follower, last);
        let requests = sent.iter().filter(|it| it.kind == MessageKind::Append);
        requests.map(|packet| packet.index.into()).collect()
    }
}

impl Subject for Repair {
    fn content(&self, _: &mut Dice) -> Content {
        let leader = self.leader;
        let follower = self.follower;
        let probes = self.real_probes();
        let own = ShownNode {
            is_leader: true,
            facts: vec![Field::new("nextIndex", self.log(leader).len() + 1)],
            ..ShownNode::plain(leader, self.log(leader))
        };
        let label = wording!(
            "How many round trips does it need to repair the log of {follower}?",
            follower = follower
        );
        let rule = wording!(
            "Each rejection moves prevLogIndex back by one, until the logs match there. That last request brings the missing entries."
        );
        Content::of_table(
            wording!(
                "{leader} has just been elected in a cluster of three. It lowers nextIndex by one after each rejection, and always sends all entries from there on.",
                leader = leader
            ),
            vec![own, ShownNode::plain(follower, self.log(follower))],
            Part::new(label, Input::numbers(CHOICES)),
            CHOICES.map(Value::Number).collect(),
            Value::Number(probes.len() as u64),
            vec![Reason::new(
                rule,
                format!("prevLogIndex {}", joined(&probes, ", ")),
            )],
        )
    }

    fn mistakes(&self, _: &Answer) -> Vec<Mistake> {
        let own = self.log(self.leader);
        let other = self.log(self.follower);
        let rejections = own.len() - shared(own, other);
        let missing = own.len().saturating_sub(other.len());
        [
            (
                missing + 1,
                wording!(
                    "You stopped at the follower's last entry, although the logs differ there."
                ),
            ),
            (rejections, wording!("You counted only the rejections.")),
            (
                rejections + 2,
                wording!(
                    "You added a round trip, but the request that matches already has the entries."
                ),
            ),
        ]
        .map(|(trips, wording)| Mistake::new(Value::Number(trips as u64), wording))
        .into()
    }

    fn demonstration(&self, _: &Answer) -> Demonstration {
        let leader = self.leader;
        let follower = self.follower;
        let probes = self.real_probes();
        let trips = (1..).zip(&probes).map(|(trip, &index)| {
            let election = (trip == 1).then(|| format!("stand {leader}\n"));
            let (text, check) = if trip < probes.len() {
                (
                    wording!(
                        "{node} rejects prevLogIndex {index}.",
                        node = follower,
                        index = index
                    ),
                    format!("rejections of {follower} = {trip}"),
                )
            } else {
                (
                    wording!(
                        "{node} accepts prevLogIndex {index}.",
                        node = follower,
                        index = index
                    ),
                    format!("log {follower} = {}", notation::log(self.log(leader))),
                )
            };
            let before = election.unwrap_or_default();
            let lines = format!("{before}replicate {leader} > {follower} once\nexpect {check}");
            Act { text, lines }
        });
        Demonstration {
            start: joined(self.state.iter().map(|node| notation::log(&node.log)), " "),
            has_logs: true,
            acts: trips.collect(),
        }
    }
}
