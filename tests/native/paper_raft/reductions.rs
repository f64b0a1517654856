//! What makes the exhaustive search fast must not make it miss anything.

use std::collections::{BTreeMap, BTreeSet};

use glassraft_base::NodeId;
use glassraft_explore::{Bounds, Budget, Goal, Search, SearchProblem};
use glassraft_logs::Table;
use glassraft_raft::{Envelope, Input, NodeState, RuleChanges, Stepper};
use glassraft_sample::{is_full, report, sample, seed, shuffled};
use glassraft_tests::plain_search::{Reactions, plain_search};
use glassraft_world::orders::RuleChange;

/// The rotations of at most three nodes and their mirror images, which are all their orders.
fn renamings(nodes: u8) -> Vec<Vec<NodeId>> {
    let mut names: Vec<NodeId> = NodeId::first(nodes).collect();
    let rotate = |_| {
        names.rotate_left(1);
        [names.clone(), names.iter().rev().copied().collect()]
    };
    (0..nodes).flat_map(rotate).collect()
}

fn each_change() -> impl Iterator<Item = RuleChanges> {
    RuleChange::ALL
        .iter()
        .map(|change| RuleChanges::default().with(*change))
}

/// The bounds with the steps that some changes need.
fn widened(bounds: Bounds, changes: RuleChanges) -> Bounds {
    let Bounds {
        reconfigurations,
        snapshots,
        ..
    } = SearchProblem::new(None, changes, None).bounds;
    Bounds {
        reconfigurations,
        snapshots,
        ..bounds
    }
}

fn compare([nodes, terms, entries, messages]: [u8; 4], changes: RuleChanges, reactions: Reactions) {
    let bounds = Bounds {
        nodes,
        terms: terms.into(),
        entries: entries.into(),
        messages,
        ..Bounds::default()
    };
    compare_within(widened(bounds, changes), changes, reactions);
}

fn compare_within(bounds: Bounds, changes: RuleChanges, reactions: Reactions) {
    // With a goal that never holds, the search goes on after a violation.
    let question = SearchProblem {
        bounds,
        ..SearchProblem::new(None, changes, Goal::read("term < 0").ok())
    };
    let mut search = Search::new(&question, Budget::default()).unwrap();
    assert!(search.finish().is_complete());
    let mut reached = BTreeSet::new();
    // Each stepper numbers the commands in its own order, so the logs are compared by their terms and members.
    let shown = |node: NodeState| {
        (
            Vec::from_iter(node.log.iter().map(|entry| (entry.term, entry.members()))),
            node.snapshot_index(),
            NodeState {
                log: Vec::new(),
                snapshot: None,
                ..node
            },
        )
    };
    search.visit(&mut |cluster| {
        for names in renamings(bounds.nodes) {
            reached.insert(BTreeSet::from_iter(
                cluster.iter().map(|node| shown(node.renamed(&names))),
            ));
        }
    });
    let plain = plain_search(bounds, changes, reactions);
    let clusters = plain.iter().filter(|(_, delayed)| delayed.is_empty());
    let expected = clusters
        .map(|(cluster, _)| {
            cluster
                .iter()
                .map(|node| shown(NodeState::clone(node)))
                .collect()
        })
        .collect();
    assert_eq!(
        reached.symmetric_difference(&expected).next(),
        None,
        "{bounds} with {changes:?}, seed {}",
        seed()
    );
}

/// The nodes reach exactly the same states as in a search without any reduction.
#[test]
fn a_plain_search_reaches_the_same_states() {
    let correct = RuleChanges::default();
    compare([2, 2, 1, 0], correct, Reactions::Replayed);
    for bounds in [[3, 1, 1, 0], [3, 1, 0, 1], [2, 1, 0, 3], [2, 2, 1, 1]] {
        compare(bounds, correct, Reactions::Remembered);
    }
    let whole_paper = Bounds {
        terms: 1,
        entries: 1,
        messages: 0,
        reconfigurations: 1,
        snapshots: 1,
        ..Bounds::default()
    };
    compare_within(whole_paper, correct, Reactions::Remembered);
    for changes in sample(1, each_change()) {
        compare(
            [2, if is_full() { 2 } else { 1 }, 1, 1],
            changes,
            Reactions::Remembered,
        );
    }
    if is_full() {
        compare_within(
            Bounds {
                nodes: 2,
                entries: 2,
                messages: 1,
                ..whole_paper
            },
            correct,
            Reactions::Remembered,
        );
        compare([3, 2, 1, 1], correct, Reactions::Remembered);
        compare([2, 2, 1, 2], correct, Reactions::Remembered);
    } else {
        report("leaves out the larger bounds");
    }
}

/// Whatever its name and its history, a node's reaction depends only on its state and on the essence of a message.
#[test]
fn nodes_in_equal_states_react_alike() {
    let table: Table = "- - -".parse().unwrap();
    let orders = renamings(3);
    let draws = shuffled(0..6_000_usize);
    for changes in sample(2, each_change())
        .into_iter()
        .chain([RuleChanges::default()])
    {
        let mut stepper = Stepper::new(&table, changes).unwrap();
        let mut known = BTreeMap::new();
        for run in draws.chunks(60) {
            let mut nodes: Vec<_> = table.nodes().map(|node| stepper.start(node)).collect();
            let mut sent: Vec<Envelope> = Vec::new();
            for draw in run {
                let (real, last) = &mut nodes[draw % 3];
                let before = last.state.clone();
                let bounds = Bounds {
                    terms: 3.min(before.term + 1),
                    ..Bounds::default()
                };
                let mut inputs = stepper.moves(&before, widened(bounds, changes).room());
                let own = sent
                    .iter()
                    .rev()
                    .filter(|message| message.to == before.node && before.role.is_some());
                inputs.extend(own.take(3).cycle().take(6).cloned().map(Input::Receive));
                let input = inputs.swap_remove(draw / 3 % inputs.len());
                *last = stepper.step(real, &input);
                sent.extend_from_slice(&last.sent);
                let case = || format!("{input:?} at {before:?} with {changes:?}, seed {}", seed());
                let essence = match input.envelope() {
                    Some(message) => stepper
                        .essence(message, before.term, before.role)
                        .map(Input::Receive),
                    None => Some(input.clone()),
                };
                let Some(essence) = essence else {
                    assert!(last.state == before && last.sent.is_empty(), "{}", case());
                    continue;
                };
                let names = orders
                    .iter()
                    .min_by_key(|names| before.renamed(names))
                    .unwrap();
                let messages: BTreeSet<Envelope> = last
                    .sent
                    .iter()
                    .map(|message| message.renamed(names))
                    .collect();
                let result = (last.state.renamed(names), messages);
                let earlier = known.entry((before.renamed(names), essence.renamed(names)));
                assert_eq!(*earlier.or_insert(result.clone()), result, "{}", case());
            }
        }
        assert!(
            known.len() < draws.len() / 2,
            "few cases have recurred with {changes:?}, seed {}",
            seed()
        );
    }
}
