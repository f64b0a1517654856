//! Compares the answers for all small tables with a model that tries everything and knows no invariant.

use std::collections::BTreeSet;

use glassraft_logs::{Answers, Fate, Possibility, Table, Verdict};
use glassraft_sample::sample_size;

use super::examples::check_examples;
use super::{Logs, entries, holds, receive, table, would_vote};

fn can_win(logs: &Logs, candidate: &[u64]) -> bool {
    2 * logs
        .iter()
        .filter(|voter| would_vote(voter, candidate))
        .count()
        > logs.len()
}

/// All states after one more term, in which no log grows beyond `most`. The nodes are interchangeable, so each state is
/// sorted.
fn after_term(states: &BTreeSet<Logs>, term: u64, most: usize) -> BTreeSet<Logs> {
    let mut next = states.clone();
    for logs in states {
        for leader in (0..logs.len())
            .filter(|&it| can_win(logs, &logs[it]) && !logs[..it].contains(&logs[it]))
        {
            for length in logs[leader].len()..=most {
                let mut own = logs[leader].clone();
                own.resize(length, term);
                let mut outcomes = vec![vec![own.clone()]];
                for follower in (0..logs.len()).filter(|&it| it != leader) {
                    let choices: BTreeSet<_> = (0..=length)
                        .map(|sent| {
                            let mut log = logs[follower].clone();
                            receive(&mut log, &own[..sent]);
                            log
                        })
                        .collect();
                    outcomes = extended(&outcomes, &choices);
                }
                for mut outcome in outcomes {
                    outcome.sort();
                    next.insert(outcome);
                }
            }
        }
    }
    next
}

fn extended(states: &[Logs], choices: &BTreeSet<Vec<u64>>) -> Vec<Logs> {
    let pairs = states
        .iter()
        .flat_map(|state| choices.iter().map(move |log| (state, log)));
    pairs
        .map(|(state, log)| state.iter().chain([log]).cloned().collect())
        .collect()
}

/// All sorted tables, including those with falling terms.
fn all_tables(nodes: usize, most: usize, terms: u64) -> Vec<Logs> {
    let mut logs = BTreeSet::from([Vec::new()]);
    for _ in 0..most {
        let longer = logs
            .iter()
            .flat_map(|log| (1..=terms).map(move |term| [&log[..], &[term]].concat()));
        logs.extend(longer.collect::<Vec<_>>());
    }
    let mut tables = vec![Vec::new()];
    for _ in 0..nodes {
        tables = extended(&tables, &logs);
        tables.retain(|state| state.is_sorted());
    }
    tables
}

fn compare_histories(nodes: usize, most: usize, terms: u64) {
    let start = BTreeSet::from([vec![Vec::new(); nodes]]);
    let by_last_term = (1..=terms).fold(start, |states, term| after_term(&states, term, most));
    let later = (terms + 1..=terms + 2).fold(by_last_term.clone(), |states, term| {
        after_term(&states, term, most)
    });
    for logs in all_tables(nodes, most, terms) {
        let plain = Table::of_logs(logs.clone()).unwrap();
        let dated = table(&format!("{plain}; term {terms}"));
        for (asked, reached) in [(plain, &later), (dated, &by_last_term)] {
            let answers = Answers::of(&asked);
            let is_yes = matches!(answers.possible(), Possibility::Yes(_));
            assert_eq!(is_yes, reached.contains(&logs), "{asked}");
            check_examples(&asked, &answers);
        }
    }
}

#[test]
fn a_small_table_has_a_history_exactly_if_the_model_reaches_it() {
    for (nodes, most, terms) in [(1, 3, 3), (2, 3, 3), (3, 3, 3), (4, 2, 3)]
        .into_iter()
        .take(sample_size(3, 4))
    {
        compare_histories(nodes, most, terms);
    }
}

fn compare_futures(asked: &Table, rounds: u64) {
    let answers = Answers::of(asked);
    let Some(survival) = answers.survival() else {
        return;
    };
    let logs = super::logs_of(asked);
    for (candidate, log) in answers.candidates().iter().zip(&logs) {
        assert_eq!(
            candidate.can_win() == Verdict::Yes,
            can_win(&logs, log),
            "{asked}"
        );
    }
    let most = logs.iter().map(Vec::len).max().unwrap() + 1;
    let terms = (1..=rounds).map(|round| asked.highest_term() + round);
    let futures = terms.fold(BTreeSet::from([logs]), |states, term| {
        after_term(&states, term, most)
    });
    let leaders: BTreeSet<_> = futures
        .iter()
        .flat_map(|state| state.iter().filter(|log| can_win(state, log)))
        .collect();
    let mut safe = 0;
    for (cell, term) in entries(asked) {
        let fate = survival.fate(cell).unwrap();
        // The model looks only a few terms ahead, so the examples prove that a fate depends on the leaders.
        match fate {
            Fate::Certain => assert!(
                leaders.iter().all(|log| holds(log, cell, term)),
                "{asked}: {cell:?}"
            ),
            Fate::Doomed => assert!(
                !leaders.iter().any(|log| holds(log, cell, term)),
                "{asked}: {cell:?}"
            ),
            _ => assert_eq!(fate, Fate::Depends, "{asked}: {cell:?}"),
        }
        safe = safe.max(cell.index * u64::from(fate == Fate::Certain));
    }
    assert_eq!(survival.safe_prefix(), safe, "{asked}");
    check_examples(asked, &answers);
}

#[test]
fn no_future_of_a_small_table_contradicts_a_fate() {
    for (nodes, most, terms, rounds) in [(2, 2, 3, 2), (3, 2, 3, 2), (4, 2, 3, 1), (3, 3, 3, 1)]
        .into_iter()
        .take(sample_size(2, 4))
    {
        for logs in all_tables(nodes, most, terms) {
            compare_futures(&Table::of_logs(logs).unwrap(), rounds);
        }
    }
}
