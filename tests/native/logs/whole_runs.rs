//! Compares the answers with random runs of real nodes that change their members and take snapshots.

use std::collections::{BTreeMap, BTreeSet};

use glassraft_base::{Configuration, NodeId};
use glassraft_lessons::lesson::replayed_answers;
use glassraft_logs::{Answers, Cell, Effort, Fate, Possibility, Row, Table};
use glassraft_raft::Settings;
use glassraft_run::Run;
use glassraft_sample::sample;
use glassraft_share::TableStart;
use glassraft_tests::chaos::Dice;
use glassraft_world::orders::{LoadedNode, Order, Setting};
use glassraft_world::{Action, LinkChange};

use super::entries;

struct Walk {
    run: Run,
    dice: Dice,
    start: Table,
    /// Each configuration entry that any node has had, by index and term.
    changes: BTreeMap<(u64, u64), Configuration>,
    /// The term before each entry, from which the logs under snapshots are restored.
    parents: BTreeMap<(usize, u64), u64>,
}

impl Walk {
    fn new(start: Table, seed: u64) -> Self {
        let manual = Settings::default()
            .with(Setting::Timers(false))
            .with(Setting::Sending(false));
        let mut run = TableStart::new(start.clone(), seed)
            .with_settings(manual)
            .run()
            .unwrap();
        for from in start.nodes() {
            for to in start.nodes().filter(|&to| to != from) {
                run.act(Action::Link {
                    from,
                    to,
                    change: LinkChange::Loss(50_000),
                })
                .unwrap();
            }
        }
        Self {
            run,
            dice: Dice::new(seed),
            start,
            changes: BTreeMap::new(),
            parents: BTreeMap::new(),
        }
    }

    fn nodes(&self) -> Vec<LoadedNode> {
        self.start
            .nodes()
            .map(|node| self.run.real_raft_node(node).unwrap())
            .collect()
    }

    /// Without `begins_changes`, leaders only complete the change that they find.
    fn step(&mut self, begins_changes: bool) {
        let real = self.nodes();
        let all = Vec::from_iter(self.start.nodes());
        let dice = &mut self.dice;
        let node = all[usize::try_from(dice.roll(all.len() as u64)).unwrap()];
        let some = Vec::from_iter(
            all.iter()
                .copied()
                .filter(|&peer| peer != node && dice.roll(5) > 0),
        );
        let leader = some
            .iter()
            .chain(&all)
            .copied()
            .find(|each| real[each.index()].next_index.is_some());
        let last = real[leader.unwrap_or(node).index()].log.len() as u64;
        let action = match (dice.roll(if begins_changes { 28 } else { 12 }), leader) {
            _ if real[node.index()].is_down => Action::Restart { node },
            (0, _) => Action::Crash { node },
            (1..4, _) | (_, None) => Order::Stand {
                term: real[node.index()].term + 1,
                asks: some,
            }
            .at(node),
            (4 | 12..14, Some(at)) if last < 8 => Order::Propose { count: 1 }.at(at),
            (14, Some(at)) => Order::Reconfigure(some).at(at),
            (15, Some(at)) => Order::AddMember(node).at(at),
            (16, Some(at)) => Order::RemoveMember(node).at(at),
            (17, _) => Order::Snapshot(Some(
                real[node.index()]
                    .last_applied()
                    .saturating_sub(dice.roll(2)),
            ))
            .at(node),
            (_, Some(at)) => Order::Replicate {
                to: node,
                through: Some(last.saturating_sub(dice.roll(4) / 3)),
                once: false,
            }
            .at(at),
        };
        // An order that does not fit the node's state is refused.
        drop(self.run.act(action));
        self.run.advance(self.run.now() + 1_000_000);
        for own in self.nodes() {
            for (index, configuration) in own.configurations {
                self.changes.insert(
                    (index, own.log[usize::try_from(index - 1).unwrap()]),
                    configuration,
                );
            }
            let pairs = own
                .log
                .windows(2)
                .enumerate()
                .filter(|(_, pair)| pair[0] > 0);
            self.parents
                .extend(pairs.map(|(at, pair)| ((at + 1, pair[1]), pair[0])));
        }
    }

    /// The table of this moment, which states each setting with a chance of `share` in four. There is none once a change
    /// of the members has vanished from all logs, because the answers assume that the table shows every change.
    fn table(&mut self, share: u64) -> Option<Table> {
        let mut real = self.nodes();
        for own in &mut real {
            for at in (1..own.log.len()).rev() {
                own.log[at - 1] = self.parents[&(at, own.log[at])];
            }
        }
        let is_held = |&(index, term): &(u64, u64)| {
            real.iter()
                .any(|own| (1..).zip(&own.log).any(|entry| entry == (index, &term)))
        };
        if !self.changes.keys().all(is_held) {
            return None;
        }
        let mut is_stated = || self.dice.roll(4) < share;
        let rows = real.into_iter().map(|mut own| {
            if !is_stated() {
                own.log[..usize::try_from(own.snapshot.saturating_sub(1)).unwrap()].fill(0);
            }
            let bare = Row::new(Some(own.log.clone())).with_snapshot(own.snapshot);
            if share == 0 {
                return bare;
            }
            let mut row = bare
                .with_term(Some(own.term))
                .with_leading(own.next_index.is_some())
                .with_down(own.is_down)
                .with_vote(is_stated().then_some(own.vote))
                .with_candidacy(own.votes.is_some() && is_stated())
                .with_commit((!own.is_down && is_stated()).then_some(own.commit))
                .with_applied((!own.is_down && is_stated()).then_some(own.last_applied()));
            for (peer, index) in self.start.nodes().zip(own.match_index.unwrap_or_default()) {
                row = row.with_match_index(
                    peer,
                    (own.vote != Some(peer) && is_stated()).then_some(index),
                );
            }
            row
        });
        let first = Table::of_rows(rows.collect(), 1)
            .unwrap()
            .with_members(self.start.members().map(<[_]>::to_vec));
        Some(
            self.changes
                .iter()
                .fold(first.unwrap(), |table, (&(index, term), own)| {
                    table
                        .with_configuration(index, term, Some(own.clone()))
                        .unwrap()
                }),
        )
    }
}

/// The tables of a run of three to five nodes.
fn reached(seed: u64, share: u64) -> Vec<Table> {
    let empty = Table::of_logs(vec![Vec::new(); 3 + usize::try_from(seed % 3).unwrap()]).unwrap();
    let mut walk = Walk::new(
        empty
            .with_members(Some(NodeId::first(3).collect()))
            .unwrap(),
        seed,
    );
    let mut seen = BTreeSet::new();
    let tables = (0..12).filter_map(|_| {
        (0..8).for_each(|_| walk.step(true));
        walk.table(share)
    });
    tables
        .filter(|table| seen.insert(table.to_string()))
        .collect()
}

#[test]
fn what_real_nodes_reach_with_changes_and_snapshots_is_never_impossible() {
    for share in [0, 1, 4] {
        let mut all = 0;
        let mut found = 0;
        for seed in sample(6, 0..150) {
            for table in reached(seed, share) {
                assert_eq!(
                    table.to_string().parse().as_ref(),
                    Ok(&table),
                    "seed {seed}: {table}"
                );
                let answers = Answers::of(&table);
                all += 1;
                match answers.possible() {
                    Possibility::No(violation) => panic!("seed {seed}: {table}: {violation}"),
                    Possibility::Yes(_) => {
                        assert!(
                            replayed_answers(&table, Effort::Quick) == answers,
                            "seed {seed}: the replay fails for {table}"
                        );
                        found += 1;
                    }
                    open @ Possibility::Undecided { .. } => {
                        println!("seed {seed}: {table}: {open:?}");
                    }
                }
            }
        }
        println!("with {share} in 4 settings, {found} of {all} tables have a history");
        assert!(2 * found > all);
    }
}

#[test]
fn real_leaders_have_the_certain_entries_and_lack_the_doomed_ones() {
    for seed in sample(6, 0..150) {
        for table in reached(seed, 4).iter().step_by(3).map(Table::logs_only) {
            let answers = Answers::of(&table);
            let survival = answers.survival().unwrap();
            assert!(survival.is_exact(), "seed {seed}: {table}");
            for candidate in answers.candidates() {
                let mut walk = Walk::new(table.clone(), seed);
                let node = candidate.node();
                for to in table.nodes().filter(|&to| to != node) {
                    for (from, end) in [(node, to), (to, node)] {
                        walk.run
                            .act(Action::Link {
                                from,
                                to: end,
                                change: LinkChange::Loss(0),
                            })
                            .unwrap();
                    }
                }
                let asks = table.nodes().filter(|&peer| peer != node).collect();
                drop(
                    walk.run.act(
                        Order::Stand {
                            term: table.highest_term() + 1,
                            asks,
                        }
                        .at(node),
                    ),
                );
                walk.run.advance(walk.run.now() + 1_000_000);
                assert_eq!(
                    walk.nodes()[node.index()].next_index.is_some(),
                    candidate.example().is_some(),
                    "seed {seed}: {node} in {table}"
                );
            }
            let mut walk = Walk::new(table.clone(), seed);
            for _ in 0..30 {
                walk.step(false);
                for leader in walk.nodes().iter().filter(|own| own.next_index.is_some()) {
                    for (cell @ Cell { index, .. }, term) in entries(&table)
                        .into_iter()
                        .filter(|entry| entry.0.index >= leader.snapshot)
                    {
                        let has_it =
                            leader.log.get(usize::try_from(index - 1).unwrap()) == Some(&term);
                        assert_ne!(
                            survival.fate(cell),
                            Some(if has_it { Fate::Doomed } else { Fate::Certain }),
                            "seed {seed}: {cell:?} in {table}"
                        );
                    }
                }
            }
        }
    }
}
