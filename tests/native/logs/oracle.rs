//! Compares "possible" with the states that an exhaustive search of real nodes reaches, for all small tables of three
//! nodes with their terms, votes, leaders and commit indexes.

use std::collections::{BTreeMap, BTreeSet};

use glassraft_base::{NodeId, Role};
use glassraft_explore::{Bounds, Budget, Ending, Search, SearchProblem};
use glassraft_lessons::lesson::{Beat, ExampleScript, replayed_answers};
use glassraft_logs::{Answers, Effort, Possibility, Row, Table};
use glassraft_raft::RuleChanges;
use glassraft_tests::chaos::Dice;

use super::exact::blurred;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Node {
    /// Its log, term and commit index, and whether it leads. No renaming changes these.
    own: (Vec<u64>, u64, u64, bool),
    vote: Option<usize>,
}

const ORDERS: [[usize; 3]; 6] = [
    [0, 1, 2],
    [0, 2, 1],
    [1, 0, 2],
    [1, 2, 0],
    [2, 0, 1],
    [2, 1, 0],
];

/// The least of the renamings that sort the nodes.
fn canonical(nodes: [&Node; 3]) -> [Node; 3] {
    let renamings = ORDERS.map(|order| {
        order.map(|old| Node {
            own: nodes[old].own.clone(),
            vote: order
                .iter()
                .position(|&chosen| Some(chosen) == nodes[old].vote),
        })
    });
    renamings
        .into_iter()
        .filter(|all| all.is_sorted_by_key(|node| &node.own))
        .min()
        .unwrap()
}

fn reached(terms: u64, entries: u64) -> BTreeSet<[Node; 3]> {
    let question = SearchProblem {
        bounds: Bounds {
            terms,
            entries,
            ..Bounds::default()
        },
        ..SearchProblem::new(None, RuleChanges::default(), None)
    };
    let mut search = Search::new(&question, Budget::default()).unwrap();
    assert_eq!(search.finish().ending, Ending::Exhausted);
    let mut states = BTreeSet::new();
    search.visit(&mut |nodes| {
        states.insert([0, 1, 2].map(|at| {
            let real = nodes[at];
            Node {
                own: (
                    real.terms(),
                    real.term,
                    real.commit,
                    real.role == Some(Role::Leader),
                ),
                vote: real.vote.map(NodeId::index),
            }
        }));
    });
    states
        .iter()
        .map(|nodes| canonical(nodes.each_ref()))
        .collect()
}

/// Each state of a node whose entries and commit index fit its term and its log.
fn all_nodes(terms: u64, entries: u64) -> Vec<Node> {
    let mut logs = BTreeSet::from([Vec::new()]);
    for _ in 0..entries {
        for log in logs.clone() {
            logs.extend(
                (log.last().copied().unwrap_or(1)..=terms).map(|term| [&log[..], &[term]].concat()),
            );
        }
    }
    let mut nodes = Vec::new();
    for log in logs {
        for term in log.last().copied().unwrap_or(0)..=terms {
            for commit in 0..=log.len() as u64 {
                for leads in [false, true] {
                    nodes.extend([None, Some(0), Some(1), Some(2)].map(|vote| Node {
                        own: (log.clone(), term, commit, leads),
                        vote,
                    }));
                }
            }
        }
    }
    nodes
}

fn table_of(nodes: [&Node; 3]) -> Table {
    let rows = nodes.map(
        |Node {
             own: (log, term, commit, leads),
             vote,
         }| {
            Row::new(Some(log.clone()))
                .with_term(Some(*term))
                .with_vote(Some(vote.and_then(|at| NodeId::first(3).nth(at))))
                .with_commit(Some(*commit))
                .with_leading(*leads)
        },
    );
    Table::of_rows(rows.into(), 1).unwrap()
}

/// The answer for a table, which must not contradict the search.
fn checked_answer(table: &Table, is_reached: bool) -> &'static str {
    let answers = Answers::of(table);
    match answers.possible() {
        Possibility::Yes(history) => {
            // The search delays one message at a time, so only the replay can confirm a history that delays two.
            let lines: String = ExampleScript::of(history.example())
                .beats()
                .iter()
                .map(Beat::lines)
                .collect();
            let delayed = lines.matches("hand ").count();
            assert!(is_reached || delayed > 1, "a false yes: {table}");
            assert_eq!(replayed_answers(table, Effort::Quick), answers, "{table}");
            if is_reached {
                "yes"
            } else {
                "yes, beyond the bounds"
            }
        }
        Possibility::No(violation) => {
            assert!(!is_reached, "a false no: {table}: {violation}");
            "no"
        }
        Possibility::Undecided { .. }
            if answers.beyond_figure_2().is_some()
                || answers.caveats()[0].to_string().contains("Figure 2") =>
        {
            assert!(!is_reached, "Figure 2 reaches {table}");
            "not by Figure 2"
        }
        Possibility::Undecided { .. } if is_reached => "open, and reached",
        Possibility::Undecided { .. } => "open, and not reached",
    }
}

#[test]
fn a_table_is_possible_if_and_only_if_real_nodes_reach_it() {
    let (terms, entries) = if glassraft_sample::is_full() {
        (3, 2)
    } else {
        glassraft_sample::report("covers two terms and one entry, and not three and two");
        (2, 1)
    };
    let states = reached(terms, entries);
    let nodes = all_nodes(terms, entries);
    // A leader has voted for itself.
    let at = |row| {
        nodes
            .iter()
            .filter(move |node| !node.own.3 || node.vote == Some(row))
    };
    let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
    for first in at(0) {
        for second in at(1).filter(|node| node.own >= first.own) {
            for third in at(2).filter(|node| node.own >= second.own) {
                let state = [first, second, third];
                let least = canonical(state);
                if least.each_ref() == state {
                    *counts
                        .entry(checked_answer(&table_of(state), states.contains(&least)))
                        .or_default() += 1;
                }
            }
        }
    }
    println!("{} states: {counts:?}", states.len());
    assert_eq!(counts["yes"], states.len(), "{counts:?}");
    let mut dice = Dice::new(1);
    for state in &states {
        let asked = blurred(&table_of(state.each_ref()), &mut dice);
        assert!(
            !matches!(Answers::of(&asked).possible(), Possibility::No(_)),
            "a false no: {asked}"
        );
    }
}
