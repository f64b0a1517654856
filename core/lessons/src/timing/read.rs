//! Reads a question. Semicolons separate clauses, and a clause has one or more statements, such as `n1-n2 40`.

use std::collections::BTreeMap;
use std::str::FromStr;

use glassraft_base::{Micros, NodeId, Wording, wording};
use glassraft_logs::{MAX_ROWS, Row, Table, TableError};

use super::question::{Timing, ms};
use super::tokens::{
    PRECISION_US, Token, is_one_of, keyword, not_understood, out_of_range, tokens, too_many_nodes,
    words,
};

/// The maximum number of successive timeouts of one node.
const MAX_TIMEOUTS: usize = 8;

/// The shortest timeout or heartbeat interval.
const MIN_TIMER_US: Micros = 1_000;

/// A clause with one of these words is a setting of the table.
const TABLE_WORDS: &str = "leads leader term voted commit committed commitindex index nextindex matchindex \
    lastapplied applied candidate members snapshot entry";

/// What a text has said so far.
#[derive(Default)]
struct Said {
    logs: Option<String>,
    settings: Vec<String>,
    count: Option<usize>,
    /// The highest number of a node that is named.
    highest: usize,
    /// Timeouts without names: the first of each node, then the second, and so on.
    rounds: Vec<Vec<Micros>>,
    first: BTreeMap<NodeId, Micros>,
    later: BTreeMap<NodeId, Vec<Micros>>,
    delay_us: Option<Micros>,
    links: BTreeMap<(NodeId, NodeId), Option<Micros>>,
    heartbeat_us: Option<Micros>,
    down: Vec<NodeId>,
    has_crashed_leader: bool,
    /// Whether the delays that follow are round trips.
    has_round_trips: bool,
}

/// Whom some numbers concern, and what they mean.
#[derive(Default)]
struct Statement {
    topic: Option<Token>,
    nodes: Vec<NodeId>,
    links: Vec<(NodeId, NodeId)>,
    times: Vec<Micros>,
}

impl Statement {
    /// Reads up to the end of the next numbers, or of a word that needs none.
    fn take(rest: &mut &[Token], said: &mut Said) -> Option<Self> {
        use Token::{Arrow, Between, Count, Cut, Dash, Delay, Down, Node, RoundTrip, Then, Time};
        let mut own = Self::default();
        loop {
            let has_subject = !own.nodes.is_empty() || !own.links.is_empty();
            let mut length = 1;
            match **rest {
                [Time(us), ..] => own.times.push(us),
                [] => break,
                _ if !own.times.is_empty() => break,
                [Node(from), Arrow, Node(to), ..] => {
                    own.links.push((from, to));
                    length = 3;
                }
                [Node(one), Dash, Node(other), ..] | [Between, Node(one), Node(other), ..] => {
                    own.links.extend([(one, other), (other, one)]);
                    length = 3;
                }
                [Node(node), ..] => own.nodes.push(node),
                [Count(count), ..] => said.count = Some(count),
                [Token::CrashedLeader, ..] => said.has_crashed_leader = true,
                [Arrow | Dash | Between, ..] => return None,
                [topic @ (Cut | Down), ..] if has_subject => {
                    own.topic = Some(topic);
                    *rest = &rest[1..];
                    break;
                }
                [next, ..]
                    if (has_subject || next != Delay) && matches!(own.topic, Some(Cut | Down)) =>
                {
                    break;
                }
                // A topic must get its number before another one begins.
                [Token::Heartbeat, ..] if matches!(own.topic, Some(Delay | RoundTrip)) => {
                    return None;
                }
                _ if own.topic == Some(Token::Heartbeat) => return None,
                [topic, ..] => {
                    if matches!(topic, Delay | RoundTrip) {
                        said.has_round_trips = topic == RoundTrip;
                    }
                    // "Next timeouts" and "cut link" are named by their first word.
                    if !matches!(
                        (own.topic, topic),
                        (Some(Then), Token::Timeout) | (Some(Cut), Delay)
                    ) {
                        own.topic = Some(topic);
                    }
                }
            }
            *rest = &rest[length..];
        }
        // In `delay n1 n2 40`, the two nodes are the ends of a link.
        if let (Some(Delay | RoundTrip | Cut), &[one, other]) = (own.topic, &own.nodes[..]) {
            own.links.extend([(one, other), (other, one)]);
            own.nodes.clear();
        }
        own.links.iter().all(|(from, to)| from != to).then_some(own)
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
    /// `None` if the tokens make no sense, or give something twice.
    fn clause(&mut self, mut all: Vec<Token>) -> Option<()> {
        put_topics_first(&mut all);
        for token in &all {
            if let Token::Node(node) = token {
                self.highest = self.highest.max(node.number().into());
            }
        }
        let (mut rest, mut previous, mut has_then) = (&all[..], Vec::new(), false);

        while !rest.is_empty() {
            let mut next = Statement::take(&mut rest, self)?;
            if next.topic == Some(Token::Then) {
                has_then = true;
                if next.nodes.is_empty() {
                    next.nodes = previous;
                }
            }

            self.statement(&next, has_then)?;
            previous = next.nodes;
        }
        Some(())
    }

    fn statement(&mut self, own: &Statement, has_then: bool) -> Option<()> {
        use Token::{Cut, Delay, Down, Heartbeat, RoundTrip, Then, Timeout};
        let parts = if self.has_round_trips { 2 } else { 1 };
        let one_way =
            |us: Micros| Some(us / parts).filter(|part| part.is_multiple_of(PRECISION_US));
        match (own.topic, &own.nodes[..], &own.links[..], &own.times[..]) {
            (None | Some(Timeout), [], [], []) => {}
            (Some(Down), nodes @ [_, ..], [], []) => self.down.extend(nodes),
            (Some(Cut | Down), [], links @ [_, ..], []) => {
                self.links.extend(links.iter().map(|link| (*link, None)));
            }
            (Some(Heartbeat), [], [], &[us]) if self.heartbeat_us.is_none() => {
                self.heartbeat_us = Some(us);
            }
            (Some(Delay | RoundTrip), [], [], &[us]) if self.delay_us.is_none() => {
                self.delay_us = Some(one_way(us)?);
            }
            (None | Some(Delay | RoundTrip), [], links @ [_, ..], &[us]) => {
                for link in links {
                    self.links.insert(*link, Some(one_way(us)?));
                }
            }
            (None | Some(Timeout | Then), [], [], times @ [_, ..])
                if self.rounds.is_empty() != has_then =>
            {
                self.rounds.push(times.to_vec());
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
                        self.first.insert(*node, given[0]).is_none().then_some(())?;
                        given = &given[1..];
                    }
                    self.later.entry(*node).or_default().extend(given);
                }
            }
            _ => return None,
        }
        Some(())
    }

    fn table(&self) -> Result<Table, Wording> {
        let listed = self.rounds.first().map_or(0, Vec::len);
        let needed = listed.max(self.highest) + usize::from(self.has_crashed_leader);
        let count = self.count.unwrap_or(needed).max(1);
        if count > MAX_ROWS {
            return Err(too_many_nodes());
        }
        let logs = self.logs.clone().unwrap_or_else(|| "- ".repeat(count));
        let text = self
            .settings
            .iter()
            .fold(logs, |all, next| all + ";" + next);
        let refused = |error: TableError| {
            wording!(
                "The table “{table}” cannot be read. {reason}",
                table = glassraft_base::shorten(text.trim(), 60),
                reason = error.wording().clone()
            )
        };
        let mut table: Table = text.trim().parse().map_err(refused)?;
        let rows = table.rows().len();
        if needed > rows || self.count.is_some_and(|given| given != rows) {
            return Err(mismatch(rows));
        }
        if table.rows().iter().any(|row| row.log().is_none()) {
            return Err(not_understood("?"));
        }
        let leader = table.nodes().last().filter(|_| self.has_crashed_leader);
        for node in self.down.iter().chain(&leader) {
            let row = table.rows()[node.index()].clone().with_down(true);
            table = table.with_row(*node, row).map_err(refused)?;
        }
        Ok(table)
    }

    /// A list has a number for each node, for each node that is up, or one for all.
    fn timeouts(&self, table: &Table) -> Result<Vec<Vec<Micros>>, Wording> {
        let rows = table.rows();
        let mut all = vec![Vec::new(); rows.len()];
        let is_named =
            |(node, row): (NodeId, &Row)| row.is_down() || self.first.contains_key(&node);
        if !self.rounds.is_empty()
            && !self.first.is_empty()
            && table.nodes().zip(rows).all(is_named)
        {
            // No node would use the numbers without a name.
            return Err(mismatch(rows.len()));
        }
        for round in &self.rounds {
            let is_meant = |row: &Row| round.len() == rows.len() || !row.is_down();
            let meant: Vec<_> = all
                .iter_mut()
                .zip(rows)
                .filter(|(_, row)| is_meant(row))
                .collect();
            if round.len() != meant.len() && round.len() != 1 {
                return Err(mismatch(rows.len()));
            }
            for ((own, _), us) in meant.into_iter().zip(round.iter().cycle()) {
                own.push(*us);
            }
        }
        for (node, own) in table.nodes().zip(&mut all) {
            if let Some(first) = self.first.get(&node) {
                *own = vec![*first];
            }
            let is_missing = own.is_empty() && !rows[node.index()].is_down();
            own.extend(self.later.get(&node).into_iter().flatten());
            if is_missing || own.len() > MAX_TIMEOUTS {
                return Err(wording!(
                    "{node} needs a timeout, as in “{node} 150”, and can have up to {most}.",
                    node = node,
                    most = MAX_TIMEOUTS
                ));
            }
        }
        Ok(all)
    }

    fn finish(self) -> Result<Timing, Wording> {
        let table = self.table()?;
        let mut timing = Timing {
            timeouts: self.timeouts(&table)?,
            table,
            delay_us: self.delay_us.unwrap_or(0),
            links: self.links,
            heartbeat_us: self.heartbeat_us,
        };
        let shortest = timing
            .timeouts
            .iter()
            .flatten()
            .chain(&self.heartbeat_us)
            .min();
        if let Some(us) = shortest.filter(|us| **us < MIN_TIMER_US) {
            return Err(out_of_range(&ms(*us)));
        }
        if timing.running().next().is_none() {
            return Err(wording!("At least one node must be up."));
        }
        if let (None, Some(&given)) = (self.delay_us, timing.links.values().flatten().next()) {
            let is_open = |link: &(NodeId, NodeId)| {
                !timing.links.contains_key(link)
                    && !timing.is_down(link.0)
                    && !timing.is_down(link.1)
            };
            if let Some((from, to)) = timing.pairs().into_iter().find(is_open) {
                return Err(wording!(
                    "The delay from {from} to {to} is missing. Add “{from}-{to} 15”, or “delay 15” for all other links.",
                    from = from,
                    to = to
                ));
            }
            timing.delay_us = given;
        }
        timing
            .links
            .retain(|_, delay| *delay != Some(timing.delay_us));
        Ok(timing)
    }
}

fn mismatch(count: usize) -> Wording {
    wording!(
        "The names or the number of timeouts do not fit a cluster of size {count}.",
        count = count
    )
}

fn begins_numbers(word: &str) -> bool {
    matches!(
        keyword(word),
        Some(Token::Timeout | Token::Delay | Token::RoundTrip | Token::Heartbeat)
    )
}

/// The text with a semicolon before and after a table that `logs` introduces.
fn with_logs_apart(text: &str) -> String {
    let (mut marked, mut is_in_logs) = (String::new(), false);
    for part in text.split_inclusive([' ', ';', '\n']) {
        let word = words(part).first().copied().unwrap_or_default();
        if is_one_of(word, "logs table") || is_in_logs && begins_numbers(word) {
            is_in_logs = !begins_numbers(word);
            marked.push(';');
        }
        is_in_logs &= !part.ends_with([';', '\n']);
        marked += part;
    }
    marked
}

impl FromStr for Timing {
    type Err = Wording;

    fn from_str(text: &str) -> Result<Self, Wording> {
        let mut said = Said::default();
        let has_letters = words(text).contains(&"b");
        for (at, part) in with_logs_apart(text).split([';', '\n']).enumerate() {
            let clause = part.trim().trim_end_matches(',');
            let own = words(clause);
            let Some(first) = own.first() else { continue };
            let has_numbers = own.iter().any(|word| begins_numbers(word));
            let is_bare = !first.starts_with(char::is_alphabetic)
                && !own.iter().any(|word| is_one_of(word, "nodes servers ms"));
            if is_one_of(first, "logs table") && said.logs.is_none() {
                said.logs = Some(
                    clause[first.len()..]
                        .trim_start_matches([' ', ':', '='])
                        .to_owned(),
                );
            } else if at == 0 && is_bare && !has_numbers && Self::is_meant_by(text) {
                said.logs = Some(clause.to_owned());
            } else if !has_numbers
                && tokens(clause, has_letters).is_err()
                && own.iter().any(|word| is_one_of(word, TABLE_WORDS))
            {
                said.settings.push(format!(" {clause}"));
            } else {
                said.clause(tokens(clause, has_letters)?)
                    .ok_or_else(|| not_understood(clause))?;
            }
        }
        said.finish()
    }
}

impl Timing {
    /// Whether a text speaks of timeouts, which a table of logs never does.
    #[must_use]
    pub fn is_meant_by(text: &str) -> bool {
        words(text)
            .into_iter()
            .any(|word| keyword(word) == Some(Token::Timeout))
    }

    /// The question with a node up or down, or with other numbers, as a form changes it.
    ///
    /// # Errors
    /// The clause cannot be read.
    pub fn with_clause(&self, clause: &str) -> Result<Self, Wording> {
        let mut earlier = self.clone();
        // A node's timeouts replace its earlier ones, and bring it up.
        if let [Token::Node(node), Token::Time(_), ..] = tokens(clause, false)?[..]
            && let Some(row) = self.table.row(node)
        {
            let revived = self.table.with_row(node, row.clone().with_down(false));
            earlier.table = revived.map_err(|error| error.wording().clone())?;
            earlier.timeouts[node.index()].clear();
        }
        format!("{earlier}; {clause}").parse()
    }
}
