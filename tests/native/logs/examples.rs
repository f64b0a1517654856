//! Plays each example by the rules of Figure 2, and checks that it shows what it is meant to.

use glassraft_logs::{Answers, Effort, Example, Fate, Possibility, Table, Verdict};

use super::{Logs, entries, holds, logs_of, receive, table, would_vote};

/// The logs at the end of an example.
fn play(example: &Example, asked: &Table) -> Logs {
    let start = example.start();
    let mut logs = logs_of(start);
    let mut term = start.highest_term();
    for round in example.rounds() {
        let leader = round.leader().index();
        assert!(round.term() > term, "{asked}: {round:?}");
        term = round.term();
        assert_eq!(round.logs_before(), logs, "{asked}");
        assert_eq!(round.voters().len(), logs.len() / 2, "{asked}: {round:?}");
        assert!(
            round.voters().is_sorted_by(|a, b| a < b) && !round.voters().contains(&round.leader()),
            "{asked}"
        );
        for voter in round.voters().iter().chain([&round.leader()]) {
            assert!(
                would_vote(&logs[voter.index()], &logs[leader]),
                "{asked}: {round:?}"
            );
            assert!(!start.row(*voter).unwrap().is_down(), "{asked}: {round:?}");
        }
        logs[leader].extend((0..round.appends()).map(|_| term));
        for &(follower, index) in round.copies() {
            let sent = logs[leader][..usize::try_from(index).unwrap()].to_vec();
            assert_ne!(logs[follower.index()], sent, "{asked}: {round:?}");
            receive(&mut logs[follower.index()], &sent);
            assert_eq!(logs[follower.index()], sent, "{asked}: {round:?}");
        }
        assert_eq!(round.logs_after(), logs, "{asked}");
    }
    logs
}

fn check_history(asked: &Table, example: &Example) {
    assert!(
        logs_of(example.start()).iter().all(Vec::is_empty),
        "{asked}"
    );
    let end = play(example, asked);
    let hidden = usize::try_from(asked.first_index() - 1).unwrap();
    for ((node, row), log) in asked.nodes().zip(asked.rows()).zip(&end) {
        assert!(
            row.log().is_none_or(|shown| shown == &log[hidden..]),
            "{asked}: {end:?}"
        );
        let Some(term) = row.term() else { continue };
        for round in example.rounds().iter().filter(|round| round.term() > term) {
            let is_reached = round.copies().iter().any(|&(follower, _)| follower == node);
            assert!(
                round.leader() != node && !round.voters().contains(&node) && !is_reached,
                "{asked}: {round:?}"
            );
        }
        let is_elected = example
            .rounds()
            .iter()
            .any(|round| (round.term(), round.leader()) == (term, node));
        assert!(is_elected || !row.leads(), "{asked}");
    }
}

/// Checks that each yes has an example which proves it.
pub(super) fn check_examples(asked: &Table, answers: &Answers) {
    if let Possibility::Yes(history) = answers.possible() {
        check_history(asked, history.example());
    }
    for candidate in answers.candidates() {
        let example = candidate.example();
        assert_eq!(
            example.is_some(),
            candidate.can_win() == Verdict::Yes,
            "{asked}"
        );
        if let Some(election) = example {
            play(&election, asked);
            assert_eq!(election.rounds()[0].leader(), candidate.node(), "{asked}");
        }
    }
    let Some(survival) = answers.survival().filter(|it| it.is_exact()) else {
        return;
    };
    let mut distinct = entries(asked);
    distinct.sort_by_key(|&(cell, term)| (cell.index, term));
    distinct.dedup_by_key(|&mut (cell, term)| (cell.index, term));
    for (cell, term) in distinct {
        let fate = survival.fate(cell).unwrap();
        for (example, survives, unless) in [
            (survival.example_of_loss(cell), false, Fate::Certain),
            (survival.example_of_survival(cell), true, Fate::Doomed),
        ] {
            assert_eq!(example.is_some(), fate != unless, "{asked}: {cell:?}");
            if let Some(future) = example {
                assert_eq!(logs_of(future.start()), logs_of(asked));
                assert!(
                    play(&future, asked)
                        .iter()
                        .all(|log| holds(log, cell, term) == survives),
                    "{asked}: {cell:?}"
                );
            }
        }
    }
}

#[test]
fn each_yes_for_a_generated_table_has_an_example() {
    for seed in 0..120 {
        let (nodes, most) =
            [(3, 6), (4, 6), (5, 8), (6, 8), (7, 12), (9, 32)][usize::try_from(seed % 6).unwrap()];
        let reachable = Table::random(seed, nodes, most);
        assert!(
            matches!(Answers::of(&reachable).possible(), Possibility::Yes(_)),
            "seed {seed}: {reachable}"
        );
        for asked in [reachable, Table::arbitrary(seed, nodes, most)] {
            check_examples(&asked, &Answers::of(&asked));
        }
    }
}

#[test]
fn a_reachable_table_stays_so_with_an_unknown_log_or_a_later_first_index() {
    for seed in 0..40 {
        let whole = Table::random(seed, 5, 8);
        let node = whole
            .nodes()
            .nth(usize::try_from(seed % 5).unwrap())
            .unwrap();
        for asked in [
            whole.with_log(node, None).unwrap(),
            whole.with_first_index(7).unwrap(),
        ] {
            let answers = Answers::of(&asked);
            assert!(
                matches!(answers.possible(), Possibility::Yes(_)),
                "seed {seed}: {asked}"
            );
            check_examples(&asked, &answers);
            assert_eq!(asked.to_start().unwrap().len(), 5);
        }
    }
}

#[test]
fn an_entry_that_all_possible_winners_have_can_still_be_lost() {
    // n1 can cut n3 back to 112, after which n4 is more up-to-date than a majority.
    let asked = table("1125 1125 114 13 11");
    let answers = Answers::of(&asked);
    let winners = answers
        .candidates()
        .iter()
        .filter(|it| it.can_win() == Verdict::Yes);
    assert_eq!(
        winners.map(|it| it.node().number()).collect::<Vec<_>>(),
        [1, 2, 3]
    );
    let survival = answers.survival().unwrap();
    assert_eq!(survival.safe_prefix(), 1);
    assert_eq!(
        survival
            .example_of_loss(entries(&asked)[1].0)
            .unwrap()
            .rounds()
            .len(),
        2
    );
    check_examples(&asked, &answers);
}

#[test]
fn a_history_names_the_terms_that_the_table_does_not_show() {
    for (text, unshown) in [("12 12 1 1 13", &[][..]), ("114 114 115", &[6])] {
        let answers = Answers::of(&table(text));
        let Possibility::Yes(history) = answers.possible() else {
            panic!("{text}: {answers:?}");
        };
        assert_eq!(history.unshown_terms(), unshown, "{text}");
    }
}

#[test]
fn a_search_that_is_cut_short_says_so() {
    let is_cut_short = |asked: &Table, effort| {
        *Answers::with_effort(asked, effort).possible()
            == Possibility::Undecided {
                is_out_of_budget: true,
            }
    };
    let hard = table("6999 66 88 6677 333 699 666");
    assert!(is_cut_short(&hard, Effort::Quick));
    assert!(!is_cut_short(&hard, Effort::Thorough));
    assert!(hard.to_start().is_ok());
}
