//! The clusters that fit what a question says. It may leave open how many nodes there are, or which of them was the leader.

use std::collections::BTreeMap;

use glassraft_base::{Micros, NodeId, Wording, shorten, wording};
use glassraft_experiments::ms;
use glassraft_logs::{MAX_ROWS, Row, Table};

use super::numbers::out_of_range;
use super::statements::Said;
use super::tokens::Token;
use super::words::{ambiguous, not_understood};
use crate::timing::question::{MAX_TIMEOUTS, Timing, needs_timeout};

/// The shortest timeout or heartbeat interval.
const MIN_TIMER_US: Micros = 1_000;

impl Said {
    fn listed(&self) -> usize {
        self.rounds.first().map_or(0, Vec::len)
    }

    /// The questions that may be meant, of which there is at least one.
    pub(super) fn readings(&self) -> Result<Vec<Timing>, Wording> {
        let least = self.count.unwrap_or(self.listed().max(self.highest)).max(1);
        if least > MAX_ROWS {
            return Err(wording!(
                "A table can have at most {most} nodes.",
                most = MAX_ROWS
            ));
        }
        let is_fixed = self.count.is_some() || self.logs.is_some();
        let table = self.table(least)?;
        let lacks_leader = self.crashes.contains_key(&None) && !table.rows().iter().any(Row::leads);
        // One timeout for all would fit a cluster of any size.
        if !is_fixed && self.listed() == 1 && (self.group.is_some() || lacks_leader) {
            return Err(wording!(
                "Say how many nodes the cluster has, as in “3 nodes”."
            ));
        }
        let most = if is_fixed || self.listed() == 1 {
            least
        } else {
            MAX_ROWS
        };
        let mut tried = Vec::new();
        for sized in (least..=most).flat_map(|count| self.table(count)) {
            for leader in self.crashed_leaders(&sized)? {
                tried.push(self.nodes(sized.clone(), leader));
            }
        }
        let mut all = Vec::from_iter(tried.iter().flatten().cloned());
        if all.is_empty() {
            return tried.into_iter().collect();
        }
        if lacks_leader {
            self.narrow_leader(&mut all, is_fixed);
        } else if all[0].is_usual()
            || all[0].timeouts.len() == self.listed() && !all.iter().any(Timing::is_usual)
        {
            all.truncate(1);
        }
        all.into_iter()
            .map(|timing| self.with_links(timing))
            .collect()
    }

    /// The nodes that "the leader" can be, or only `None` if the question does not let it crash.
    fn crashed_leaders(&self, table: &Table) -> Result<Vec<Option<NodeId>>, Wording> {
        match (self.crashes.get(&None), &leaders(table)[..]) {
            (None, _) => Ok(vec![None]),
            (_, &[leader]) => Ok(vec![Some(leader)]),
            (Some(None), []) => Ok(table.nodes().map(Some).collect()),
            _ => Err(unnamed()),
        }
    }

    /// Narrows down the readings of a crashed leader without a name. It is the node without a timeout, unless that makes the
    /// size of the cluster even.
    fn narrow_leader(&self, all: &mut Vec<Timing>, is_fixed: bool) {
        let leader = |timing: &Timing| timing.table.rows().iter().position(Row::leads).unwrap_or(0);
        let is_spare = |timing: &Timing| timing.timeouts[leader(timing)].is_empty();
        // Nodes of which nothing else is said differ only in their names, so the last stands for all.
        if self.logs.is_none() && self.highest == 0 {
            all.retain(|timing| !is_spare(timing) || leader(timing) + 1 == timing.timeouts.len());
        }
        let is_clear =
            |timing: &Timing| is_spare(timing) && (is_fixed || timing.timeouts.len() % 2 == 1);
        if all.iter().any(is_clear) {
            all.retain(is_clear);
        }
    }

    fn table(&self, count: usize) -> Result<Table, Wording> {
        let logs = self
            .logs
            .clone()
            .unwrap_or_else(|| vec!["-"; count].join(" "));
        let text = self
            .settings
            .iter()
            .fold(logs, |all, next| all + "; " + next);
        let refused = |reason: Wording| {
            wording!(
                "The table “{table}” cannot be read. {reason}",
                table = shorten(text.trim(), 60),
                reason = reason
            )
        };
        let reading = Table::read(text.trim()).map_err(|error| refused(error.wording().clone()))?;
        if !reading.choices().is_empty() {
            return Err(refused(ambiguous(&reading.choices())));
        }
        let table = reading.table();
        let rows = reading.table().rows();
        let mut labels = table.nodes().zip(reading.labels());
        let is_displaced = labels.any(|(node, label)| {
            label
                .as_deref()
                .and_then(NodeId::parse)
                .is_some_and(|named| named != node)
        });
        if is_displaced
            || self.listed().max(self.highest) > rows.len()
            || self.count.is_some_and(|given| given != rows.len())
        {
            return Err(mismatch(rows.len()));
        }
        if rows.iter().any(|row| row.log().is_none()) {
            return Err(not_understood("?"));
        }
        Ok(reading.into_table())
    }

    /// The question without its links.
    fn nodes(&self, mut table: Table, leader: Option<NodeId>) -> Result<Timing, Wording> {
        let mut crashes = BTreeMap::new();
        for (node, at_us) in self
            .crashes
            .iter()
            .filter_map(|(named, at_us)| Some((named.or(leader)?, *at_us)))
        {
            let row = table.rows()[node.index()].clone();
            if at_us.is_some() && row.is_down()
                || crashes
                    .get(&node)
                    .is_some_and(|known| Some(*known) != at_us)
            {
                return Err(contradiction(&format!("{node} crashes")));
            }
            let leads = row.leads() || leader == Some(node);
            table = table
                .with_row(node, row.with_leading(leads).with_down(at_us.is_none()))
                .map_err(|error| error.wording().clone())?;
            crashes.extend(at_us.map(|us| (node, us)));
        }
        let timing = Timing {
            timeouts: self.timeouts(&table)?,
            table,
            crashes,
            delay_us: self.delay_us.unwrap_or(0),
            links: BTreeMap::new(),
            heartbeat_us: self.heartbeat_us,
        };
        if timing
            .running()
            .all(|node| timing.crashes.contains_key(&node))
        {
            return Err(wording!("At least one node must be up."));
        }
        Ok(timing)
    }

    /// The nodes for which a list of so many timeouts is.
    fn listed_nodes(&self, table: &Table, count: usize) -> Option<Vec<NodeId>> {
        let with = |test: &dyn Fn(NodeId, &Row) -> bool| {
            Vec::from_iter(
                table
                    .nodes()
                    .filter(|node| test(*node, &table.rows()[node.index()])),
            )
        };
        let followers = with(&|_, row| !row.is_down() && !row.leads());
        let is_other = |node| followers.contains(&node) && !self.first.contains_key(&node);
        let others = with(&|node, _| is_other(node));
        let groups = match self.group {
            Some(Token::Others) => vec![with(&|node, _| {
                is_other(node) && !self.crashes.contains_key(&Some(node))
            })],
            Some(_) if table.rows().iter().any(Row::leads) => {
                vec![followers, with(&|_, row| !row.leads())]
            }
            Some(_) => vec![followers],
            // Otherwise, no node would use the numbers without a name.
            None if !self.first.is_empty()
                && with(&|node, row| !row.is_down() && !self.first.contains_key(&node))
                    .is_empty() =>
            {
                Vec::new()
            }
            None => vec![
                with(&|_, row| !row.is_down()),
                table.nodes().collect(),
                followers,
                others,
            ],
        };
        groups
            .into_iter()
            .find(|nodes| nodes.len() == count || count == 1 && !nodes.is_empty())
    }

    fn timeouts(&self, table: &Table) -> Result<Vec<Vec<Micros>>, Wording> {
        let rows = table.rows();
        let mut all = vec![Vec::new(); rows.len()];
        for round in &self.rounds {
            let meant = self
                .listed_nodes(table, round.len())
                .ok_or_else(|| mismatch(rows.len()))?;
            for (node, us) in meant.into_iter().zip(round.iter().cycle()) {
                all[node.index()].push(*us);
            }
        }
        for ((node, own), row) in table.nodes().zip(&mut all).zip(rows) {
            if let Some(first) = self.first.get(&node) {
                // The later timeouts of the lists stay, unless the node has its own.
                let replaced = if self.later.get(&node).is_none_or(Vec::is_empty) {
                    own.len().min(1)
                } else {
                    own.len()
                };
                own.splice(..replaced, [*first]);
            }
            let is_missing = own.is_empty()
                && !row.is_down()
                && (!row.leads() || self.later.contains_key(&node));
            own.extend(self.later.get(&node).into_iter().flatten());
            if is_missing || own.len() > MAX_TIMEOUTS {
                return Err(needs_timeout(node));
            }
        }
        match all
            .iter()
            .flatten()
            .chain(&self.heartbeat_us)
            .find(|us| **us < MIN_TIMER_US)
        {
            Some(us) => Err(out_of_range(&ms(*us))),
            None => Ok(all),
        }
    }

    fn with_links(&self, mut timing: Timing) -> Result<Timing, Wording> {
        let mut placed = self.sides.concat();
        let rest = Vec::from_iter(timing.table.nodes().filter(|node| !placed.contains(node)));
        for _ in self.sides.iter().filter(|side| side.is_empty()) {
            placed.extend(&rest);
        }
        placed.sort();
        if !placed.is_empty() && !timing.table.nodes().eq(placed) {
            return Err(unclear_partition());
        }
        timing
            .links
            .extend(self.links.iter().map(|((link, _), delay)| (*link, *delay)));
        let mut isolated = self.isolated.clone();
        if self.isolates_leader {
            let [leader] = leaders(&timing.table)[..] else {
                return Err(unnamed());
            };
            isolated.push(leader);
        }
        for (from, to) in timing.pairs() {
            let mut sides = self
                .sides
                .iter()
                .map(Vec::as_slice)
                .chain(isolated.chunks(1));
            if sides.any(|side| side.contains(&from) != side.contains(&to)) {
                timing.links.insert((from, to), None);
            }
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

fn unnamed() -> Wording {
    wording!("Say which node is meant, as in “n1 leads” or “n2 is down”.")
}

fn leaders(table: &Table) -> Vec<NodeId> {
    table
        .nodes()
        .filter(|node| table.rows()[node.index()].leads())
        .collect()
}

fn mismatch(count: usize) -> Wording {
    wording!(
        "The names or the number of timeouts do not fit a cluster of size {count}.",
        count = count
    )
}

pub(super) fn unclear_partition() -> Wording {
    wording!(
        "Put each node on one side of a partition, as in “partition n1 n2 | n3”, or cut off a single node, as in “n3 isolated”."
    )
}

pub(super) fn contradiction(clause: &str) -> Wording {
    wording!(
        "“{text}” gives a second value for something that the question already gives.",
        text = shorten(clause, 40)
    )
}
