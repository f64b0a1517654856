//! What the clauses of a question say. A clause has one or more statements, such as `n1-n2 40`.

use std::collections::BTreeMap;

use glassraft_base::{Micros, NodeId};

use super::tokens::Token;
use crate::timing::question::PRECISION_US;

/// A sender and a receiver.
type Link = (NodeId, NodeId);

/// Ranks the statements about a link. Of two, the one for a single direction counts, and otherwise the cut.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Precedence {
    is_one_way: bool,
    is_cut: bool,
}

#[derive(Default)]
pub(super) struct Said {
    pub(super) logs: Option<String>,
    pub(super) settings: Vec<String>,
    pub(super) count: Option<usize>,
    /// The highest number of a node that is named.
    pub(super) highest: usize,
    /// Timeouts without names: the first of each node, then the second, and so on.
    pub(super) rounds: Vec<Vec<Micros>>,
    /// Whom the timeouts in `rounds` are for, if not for all: [`Token::Followers`] or [`Token::Others`].
    pub(super) group: Option<Token>,
    pub(super) first: BTreeMap<NodeId, Micros>,
    pub(super) later: BTreeMap<NodeId, Vec<Micros>>,
    pub(super) delay_us: Option<Micros>,
    pub(super) links: BTreeMap<(Link, Precedence), Option<Micros>>,
    pub(super) heartbeat_us: Option<Micros>,
    /// The time of each crash, by node or under `None` for the leader. Without a time, the node is down from the start.
    pub(super) crashes: BTreeMap<Option<NodeId>, Option<Micros>>,
    pub(super) isolated: Vec<NodeId>,
    pub(super) isolates_leader: bool,
    /// Whether a node has a bare number just after a delay, as in `delay 10, n3 50`.
    pub(super) may_delay_node: bool,
    /// The sides of a network partition. An empty one has all nodes that are on no other.
    pub(super) sides: Vec<Vec<NodeId>>,
    /// Whether the question has given two values for the same thing.
    pub(super) is_contradictory: bool,
}

/// Whom some numbers concern, and what they mean.
#[derive(Default)]
struct Statement {
    topic: Option<Token>,
    nodes: Vec<NodeId>,
    group: Option<Token>,
    /// The links, each with whether it was named in only this direction.
    links: Vec<(Link, bool)>,
    times: Vec<Micros>,
    at_us: Option<Micros>,
}

impl Statement {
    /// Reads up to the end of the next numbers, or of a word that needs none.
    fn take(rest: &mut &[Token], said: &mut Said) -> Option<Self> {
        use Token::{
            Arrow, At, Between, Count, Cut, Dash, Delay, Down, Isolated, Node, RoundTrip, Then,
            Time,
        };
        let mut own = Self::default();
        let mut has_other_verb = false;
        loop {
            let has_subject =
                !own.nodes.is_empty() || !own.links.is_empty() || own.group == Some(Token::Leader);
            let mut length = 1;
            // In `n1 times out, n2 crashes`, the fault is not for all the nodes so far.
            has_other_verb |= !own.nodes.is_empty()
                && matches!(
                    rest.first(),
                    Some(Token::Timeout | Token::Followers | Token::Others)
                );
            match **rest {
                [Time(us), ..] => own.times.push(us),
                [] => break,
                _ if !own.times.is_empty() => break,
                [Node(from), Arrow, Node(to), ..] => {
                    own.links.push(((from, to), true));
                    length = 3;
                }
                [Node(one), Dash, Node(other), ..] | [Between, Node(one), Node(other), ..] => {
                    own.join(one, other);
                    length = 3;
                }
                [Node(node), ..] => own.nodes.push(node),
                [Count(count), ..] => {
                    said.is_contradictory |= *said.count.get_or_insert(count) != count;
                }
                [Token::Leads(node), ..] => said.settings.push(format!("{node} leads")),
                [At(us), ..] => own.at_us = Some(us),
                [Arrow | Dash | Between, ..] => return None,
                [Token::Listed, ..] => {
                    *rest = &rest[1..];
                    own.topic = Some(Token::Listed);
                    break;
                }
                [Cut | Down | Isolated, ..]
                    if has_other_verb || own.topic == Some(Token::Heartbeat) =>
                {
                    return None;
                }
                [fault @ (Cut | Down | Isolated), ..] if has_subject => {
                    // In `link n1 n2 down`, no node crashes.
                    let topic = if own.topic == Some(Delay) { Cut } else { fault };
                    *rest = &rest[1..];
                    if let [At(us), ..] = **rest {
                        own.at_us = Some(us);
                        *rest = &rest[1..];
                    }
                    // "Then n1 crashes" does not say when.
                    if own.topic.replace(topic) == Some(Then) && own.at_us.is_none() {
                        return None;
                    }
                    break;
                }
                [next, ..]
                    if (has_subject || next != Delay)
                        && matches!(own.topic, Some(Cut | Down | Isolated)) =>
                {
                    break;
                }
                [
                    group @ (Token::Leader | Token::Followers | Token::Others),
                    ..,
                ] => {
                    own.group = own
                        .group
                        .filter(|first| *first == Token::Others)
                        .or(Some(group));
                }
                // A topic must get its number before another one begins.
                [Token::Heartbeat, ..] if matches!(own.topic, Some(Delay | RoundTrip)) => {
                    return None;
                }
                _ if own.topic == Some(Token::Heartbeat) => return None,
                // "Next timeouts" and "cut link" are named by their first word.
                [topic, ..]
                    if matches!(
                        (own.topic, topic),
                        (Some(Then), Token::Timeout) | (Some(Cut), Delay)
                    ) => {}
                [topic, ..] => own.topic = Some(topic),
            }
            *rest = &rest[length..];
        }
        // In `delay n1 n2 40`, the two nodes are the ends of a link.
        if let (Some(Delay | RoundTrip | Cut), &[one, other]) = (own.topic, &own.nodes[..]) {
            own.join(one, other);
            own.nodes.clear();
        }
        let is_sound = own.links.iter().all(|((from, to), is_one_way)| {
            from != to && !(*is_one_way && own.topic == Some(RoundTrip))
        });
        (is_sound && (own.at_us.is_none() || own.topic == Some(Down) && own.links.is_empty()))
            .then_some(own)
    }

    fn join(&mut self, one: NodeId, other: NodeId) {
        self.links
            .extend([((one, other), false), ((other, one), false)]);
    }
}

/// Turns the end of a clause such as `with 10 ms delay and 50 ms heartbeat` round.
fn put_topics_first(all: &mut Vec<Token>) {
    use Token::{Delay, Heartbeat, RoundTrip, Time};
    // In `delay 10 ms per link`, the last word says nothing new.
    if let [.., Delay | RoundTrip, Time(_), Delay] = all[..] {
        all.pop();
    }
    for pair in all.rchunks_exact_mut(2) {
        match pair {
            [Time(_), Delay | RoundTrip | Heartbeat] => pair.swap(0, 1),
            _ => break,
        }
    }
}

impl Said {
    /// Adds what a clause states. Returns `None` if its tokens make no sense.
    pub(super) fn clause(&mut self, mut all: Vec<Token>) -> Option<()> {
        put_topics_first(&mut all);
        for token in &all {
            if let Token::Node(node) | Token::Leads(node) = token {
                self.highest = self.highest.max(node.number().into());
            }
        }
        let mut rest = &all[..];
        let mut previous = Statement::default();
        let mut has_then = false;
        while !rest.is_empty() {
            let mut next = Statement::take(&mut rest, self)?;
            if next.topic == Some(Token::Then) {
                has_then = true;
                if next.nodes.is_empty() {
                    next.nodes = previous.nodes;
                }
            }
            // `rtt n1-n2 40, n1-n3 60` lists round trips, whereas `rtt 20` says nothing about a link after it.
            if previous.topic == Some(Token::RoundTrip)
                && !previous.links.is_empty()
                && matches!(next.links[..], [(_, false), ..])
            {
                next.topic = next.topic.or(previous.topic);
            }
            self.may_delay_node |= matches!(previous.topic, Some(Token::Delay | Token::RoundTrip))
                && next.topic.is_none()
                && !next.nodes.is_empty();
            self.statement(&next, has_then)?;
            previous = next;
        }
        Some(())
    }

    fn set_links(&mut self, links: &[(Link, bool)], delay: Option<Micros>) {
        for &(link, is_one_way) in links {
            let precedence = Precedence {
                is_one_way,
                is_cut: delay.is_none(),
            };
            self.is_contradictory |=
                *self.links.entry((link, precedence)).or_insert(delay) != delay;
        }
    }

    fn statement(&mut self, own: &Statement, has_then: bool) -> Option<()> {
        use Token::{Cut, Delay, Down, Heartbeat, Isolated, RoundTrip, Then, Timeout};
        let parts = if own.topic == Some(RoundTrip) { 2 } else { 1 };
        let one_way =
            |us: Micros| Some(us / parts).filter(|part| part.is_multiple_of(PRECISION_US));
        let has_leader = own.group == Some(Token::Leader);
        match (own.topic, &own.nodes[..], &own.links[..], &own.times[..]) {
            (None | Some(Timeout), [], [], []) => self.group = self.group.or(own.group),
            (Some(Down), nodes, [], []) if has_leader || !nodes.is_empty() => {
                for node in nodes
                    .iter()
                    .copied()
                    .map(Some)
                    .chain(has_leader.then_some(None))
                {
                    self.is_contradictory |=
                        *self.crashes.entry(node).or_insert(own.at_us) != own.at_us;
                }
            }
            (Some(Token::Listed), _, _, []) => {}
            (Some(Isolated), [], [], []) if has_leader => self.isolates_leader = true,
            (Some(Isolated), &[node], [], []) if !has_leader => self.isolated.push(node),
            (Some(Cut | Down), [], links @ [_, ..], []) => self.set_links(links, None),
            (Some(Heartbeat), [], [], &[us]) => {
                self.is_contradictory |= *self.heartbeat_us.get_or_insert(us) != us;
            }
            (Some(Delay | RoundTrip), [], [], &[us]) if own.group != Some(Token::Followers) => {
                let delay = one_way(us)?;
                self.is_contradictory |= *self.delay_us.get_or_insert(delay) != delay;
            }
            (None | Some(Delay | RoundTrip), [], links @ [_, ..], &[us]) => {
                self.set_links(links, Some(one_way(us)?));
            }
            (None | Some(Timeout | Then), [], [], times @ [_, ..])
                if self.rounds.is_empty() != has_then =>
            {
                self.rounds.push(times.to_vec());
                self.group = self.group.or(own.group);
            }
            (None | Some(Timeout | Then), nodes @ [_, ..], [], times @ [_, ..]) => {
                for (at, node) in nodes.iter().enumerate() {
                    let mut given = match (nodes.len(), times.len()) {
                        (1, _) | (_, 1) => times,
                        (named, numbers) if named == numbers => &times[at..=at],
                        _ => return None,
                    };
                    let has_first = self.first.contains_key(node);
                    let is_later = has_then && (has_first || !self.rounds.is_empty());
                    if own.topic != Some(Then) && !is_later {
                        self.is_contradictory |= self.first.insert(*node, given[0]).is_some();
                        given = &given[1..];
                    }
                    self.later.entry(*node).or_default().extend(given);
                }
            }
            _ => return None,
        }
        Some(())
    }
}
