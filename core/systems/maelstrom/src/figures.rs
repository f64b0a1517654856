//! The figures of a test, counted as Maelstrom counts them: messages for an operation, and latencies of broadcasts.
//!
//! The latency of a number is the time from its confirmation to the start of the last read that lacks it. That is less
//! than the time until the last node has it, because a node is not read all the time.

use std::collections::{BTreeMap, BTreeSet};

use glassraft_base::{Micros, NodeId};
use glassraft_world::{Event, EventId, EventKind, NodeEvent, Outcome, Slot, Topology, Workload};

use super::line::numbers_in;
use super::operations::{Answer, Asked};

/// If the slowest hundredth of the answers takes longer than this, the programs have waited for a processor.
const BUSY_US: Micros = 20_000;

/// How many earlier tests are kept for comparison.
const MAX_EARLIER: usize = 6;

/// A figure that a test can limit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Figure {
    /// Messages between servers, lost ones included, for a thousand operations of clients.
    Messages,
    /// The median latency of the broadcasts, in µs.
    MedianLatency,
    /// The longest latency of a broadcast, in µs.
    MaxLatency,
}

impl Figure {
    /// All variants, in the order in which they are shown.
    pub const ALL: [Self; 3] = [Self::Messages, Self::MedianLatency, Self::MaxLatency];

    /// The figure's name in conditions.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Messages => "messages-per-operation",
            Self::MedianLatency => "median-latency",
            Self::MaxLatency => "max-latency",
        }
    }
}

/// Whether a figure is below its limit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rating {
    /// The figure is below its limit.
    Below,
    /// The figure is not below its limit, but the computer was busy, and with the delays of the network alone it would be.
    Uncertain,
    /// The figure is not below its limit, whatever the computer did.
    Above,
}

/// A number that a client of the workload has broadcast.
#[derive(Clone, Debug)]
pub struct Broadcast {
    pub number: u64,
    pub node: NodeId,
    /// The request.
    pub event: EventId,
    pub at: Micros,
    /// When the number was confirmed, or first read.
    known_at: Option<Micros>,
    /// The start of the last read without the number. `present_at` is that of the last read with it.
    absent_at: Option<Micros>,
    present_at: Option<Micros>,
    /// The nodes that have heard the number, each with the way by which it first came.
    pub ways: BTreeMap<NodeId, Way>,
}

/// The first way of a number to a node.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Way {
    pub links: u32,
    /// The time since the request.
    pub took_us: Micros,
    /// The delays of the links alone.
    network_us: Micros,
}

/// The figures of a broadcast that has ended, in the order of [`Figure::ALL`].
pub type Summary = (Topology, [Option<Measure>; 3]);

/// A figure, and the least that it could be on a computer that is not busy.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Measure {
    pub value: u64,
    least: u64,
}

impl Measure {
    /// Compares the figure with its limit.
    #[must_use]
    pub fn rate(self, limit: u64) -> Rating {
        if self.value < limit {
            Rating::Below
        } else if self.least < limit {
            Rating::Uncertain
        } else {
            Rating::Above
        }
    }
}

impl Broadcast {
    /// The latency of the broadcast; `None` unless the last read had its number.
    #[must_use]
    pub fn latency_us(&self) -> Option<Micros> {
        if self.present_at <= self.absent_at {
            return None;
        }
        let known_at = self.known_at?;
        Some(self.absent_at.unwrap_or(0).saturating_sub(known_at))
    }
}

/// The figures of the present test. Its lists need no limit of their own, because a broadcast workload makes a limited number of requests.
#[derive(Clone, Debug, Default)]
pub struct Figures {
    /// Whether the last request of the test has ended.
    pub is_finished: bool,
    /// The time of the last event that was counted.
    pub until: Micros,
    pub topology: Topology,
    /// The broadcasts before this test, the newest first.
    pub earlier: Vec<Summary>,
    pub operations: u64,
    pub messages: u64,
    /// The messages that have told a node a new number, and those that had only numbers which it had heard.
    pub news: u64,
    pub repetitions: u64,
    /// The messages between each two nodes, the lower one first.
    pub links: BTreeMap<(NodeId, NodeId), u64>,
    /// The broadcasts, in the order of their numbers.
    pub broadcasts: Vec<Broadcast>,
    /// The start and the node of each answered read.
    reads: BTreeSet<(Micros, NodeId)>,
    /// How long broadcasts took to be confirmed, and reads to be answered.
    answers_us: [Vec<Micros>; 2],
    /// The mean time that a client waits between a response and its next request.
    think_us: Micros,
    /// The delay of the message in each slot.
    delays_us: BTreeMap<Slot, Micros>,
    /// The sender and the delay of the message that a program is about to hear.
    delivered: Option<(NodeId, Micros)>,
}

impl Figures {
    /// The value of a figure; `None` before there is something to count.
    #[must_use]
    pub fn get(&self, figure: Figure) -> Option<u64> {
        match figure {
            Figure::Messages => (self.messages * 1_000).checked_div(self.operations),
            _ => latency(
                figure,
                self.broadcasts.iter().filter_map(Broadcast::latency_us),
            ),
        }
    }

    /// A latency as it would be if each program passed on a number at once.
    #[must_use]
    pub fn of_network(&self, figure: Figure) -> Option<Micros> {
        let stable = self
            .broadcasts
            .iter()
            .filter(|one| one.latency_us().is_some());
        let latencies = stable.map(|one| {
            let longest = one
                .ways
                .values()
                .map(|way| way.network_us)
                .max()
                .unwrap_or(0);
            let reads = self.reads.range((one.at, one.node)..);
            let early = reads
                .map(|(at, node)| (at - one.at, node))
                .take_while(|(us, _)| *us < longest);
            let lacking = early
                .filter(|(us, node)| one.ways.get(node).is_some_and(|way| *us < way.network_us));
            lacking.last().map_or(0, |(us, _)| us)
        });
        latency(figure, latencies)
    }

    /// How long the slowest hundredth of the answers has taken, if that shows that the computer was busy. A program can
    /// have a reason to delay one type of answer.
    #[must_use]
    pub fn busy_us(&self) -> Option<Micros> {
        let slow = self.answers_us.iter().map(|all| quantile(all.clone(), 99));
        slow.min()?.filter(|us| *us > BUSY_US)
    }

    /// A figure with the least that it could be on an idle computer; `None` before there is something to count.
    #[must_use]
    pub fn measure(&self, figure: Figure) -> Option<Measure> {
        let value = self.get(figure)?;
        let if_idle = self.busy_us().and_then(|_| match figure {
            Figure::Messages => self.at_full_rate(value),
            _ => self.of_network(figure),
        });
        Some(Measure {
            value,
            least: if_idle.unwrap_or(value),
        })
    }

    /// The messages per operation if every answer had come at once. Clients that wait make fewer requests, while a
    /// program with a timer sends as many messages as ever.
    fn at_full_rate(&self, messages: u64) -> Option<u64> {
        let answers = self.answers_us.iter().flatten();
        let mean_us = answers
            .clone()
            .sum::<Micros>()
            .checked_div(answers.count() as u64)?;
        messages
            .saturating_mul(self.think_us)
            .checked_div(self.think_us + mean_us)
    }

    /// Compares a figure with its limit.
    #[must_use]
    pub fn rate(&self, figure: Figure, limit: u64) -> Option<Rating> {
        Some(self.measure(figure)?.rate(limit))
    }

    /// All figures, for comparison with other tests.
    #[must_use]
    pub fn summary(&self) -> Summary {
        (
            self.topology,
            Figure::ALL.map(|figure| self.measure(figure)),
        )
    }

    /// The broadcast with the longest latency, when the test has ended.
    #[must_use]
    pub fn slowest(&self) -> Option<&Broadcast> {
        let all = self.broadcasts.iter().filter(|_| self.is_finished);
        all.max_by_key(|one| one.latency_us())
    }

    pub(super) fn begin_test(&mut self, workload: &Workload) {
        self.is_finished = false;
        if workload.clients > 0 && !workload.maelstrom.is_final {
            let mut earlier = std::mem::take(&mut self.earlier);
            if !self.broadcasts.is_empty() {
                earlier.insert(0, self.summary());
                earlier.truncate(MAX_EARLIER);
            }
            *self = Self {
                earlier,
                topology: workload.maelstrom.topology,
                think_us: workload.think.min_us.midpoint(workload.think.max_us),
                ..Self::default()
            };
        }
    }

    pub(super) fn observe(&mut self, event: &Event) {
        if self.is_finished {
            return;
        }
        self.until = event.at;
        match &event.kind {
            EventKind::Sent {
                packet,
                arrives_at,
                slot,
            } => {
                self.messages += 1;
                *self
                    .links
                    .entry((packet.from.min(packet.to), packet.from.max(packet.to)))
                    .or_default() += 1;
                self.delays_us
                    .insert(*slot, arrives_at.saturating_sub(event.at));
            }
            EventKind::Delivered { packet, slot, .. } => {
                self.delivered = self.delays_us.get(slot).map(|us| (packet.from, *us));
            }
            EventKind::Node {
                event: NodeEvent::Service(_),
                ..
            } => self.messages += 1,
            EventKind::Node {
                node,
                event: NodeEvent::Heard(line),
            } => {
                if let Some(delivery) = self.delivered.take()
                    && !self.broadcasts.is_empty()
                {
                    self.tell((*node, event.at), delivery, line);
                }
            }
            _ => {}
        }
    }

    fn tell(
        &mut self,
        (node, now): (NodeId, Micros),
        (from, delay_us): (NodeId, Micros),
        line: &str,
    ) {
        let mut has_number = false;
        let mut is_news = false;
        for number in numbers_in(line) {
            let Some(Broadcast { ways, at, .. }) = self.broadcast(number) else {
                continue;
            };
            has_number = true;
            if let Some(before) = ways.get(&from)
                && !ways.contains_key(&node)
            {
                let way = Way {
                    links: before.links + 1,
                    took_us: now - *at,
                    network_us: before.network_us + delay_us,
                };
                ways.insert(node, way);
                is_news = true;
            }
        }
        self.news += u64::from(is_news);
        self.repetitions += u64::from(has_number && !is_news);
    }

    fn broadcast(&mut self, number: u64) -> Option<&mut Broadcast> {
        let place = number.checked_sub(self.broadcasts.first()?.number)?;
        let found = self.broadcasts.get_mut(usize::try_from(place).ok()?);
        found.filter(|one| one.number == number)
    }

    pub(super) fn ask(&mut self, asked: &Asked) {
        if !asked.is_of_workload {
            return;
        }
        // To Maelstrom, the commit is a part of the poll before it.
        self.operations += u64::from(asked.kind() != "commit_offsets");
        if let Some(number) = asked.body["message"].as_u64() {
            self.broadcasts.push(Broadcast {
                number,
                node: asked.node,
                event: asked.event,
                at: asked.at,
                known_at: None,
                absent_at: None,
                present_at: None,
                ways: BTreeMap::from([(asked.node, Way::default())]),
            });
        }
    }

    pub(super) fn hear(&mut self, asked: &Asked, answer: &Answer<'_>) {
        if !asked.is_of_workload || answer.outcome != Outcome::Done || self.broadcasts.is_empty() {
            return;
        }
        let is_read = asked.kind() == "read";
        self.answers_us[usize::from(is_read)].push(answer.at - asked.at);
        if let Some(one) = asked.body["message"]
            .as_u64()
            .and_then(|number| self.broadcast(number))
        {
            one.known_at.get_or_insert(answer.at);
        }
        if is_read {
            self.reads.insert((asked.at, asked.node));
            let numbers: BTreeSet<u64> = numbers_in(answer.text).collect();
            for one in &mut self.broadcasts {
                if numbers.contains(&one.number) {
                    one.known_at.get_or_insert(answer.at);
                    one.present_at = one.present_at.max(Some(asked.at));
                } else {
                    one.absent_at = one.absent_at.max(Some(asked.at));
                }
            }
        }
    }
}

fn latency(figure: Figure, all: impl Iterator<Item = Micros>) -> Option<Micros> {
    match figure {
        Figure::Messages => None,
        Figure::MedianLatency => quantile(all.collect(), 50),
        Figure::MaxLatency => all.max(),
    }
}

/// The element at index ⌊n · percent / 100⌋ of the n sorted values.
fn quantile(mut all: Vec<Micros>, percent: usize) -> Option<Micros> {
    all.sort();
    all.get(all.len() * percent / 100).copied()
}
