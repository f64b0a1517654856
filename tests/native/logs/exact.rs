//! A "yes" ends in exactly the table, and whatever real nodes reach never gets a "no".

use std::collections::BTreeSet;

use glassraft_base::NodeId;
use glassraft_lessons::lesson::writer::{LessonWriter, manual_start};
use glassraft_lessons::lesson::{ExampleScript, Lesson, LessonPlayer, replayed_answers};
use glassraft_logs::{Answers, Effort, Possibility, Property, Row, Survival, Table};
use glassraft_raft::Settings;
use glassraft_run::Run;
use glassraft_sample::sample;
use glassraft_share::TableStart;
use glassraft_tests::chaos::Dice;
use glassraft_world::orders::{Order, Setting};
use glassraft_world::{Action, LinkChange};

use super::table;

/// All that the nodes of a run hold.
fn table_of(run: &Run, first_index: u64) -> Table {
    let rows = NodeId::first(run.setup().nodes).map(|node| {
        let real = run.real_raft_node(node).unwrap();
        Row::new(Some(
            real.log[usize::try_from(first_index - 1).unwrap()..].to_vec(),
        ))
        .with_term(Some(real.term))
        .with_vote(Some(real.vote))
        .with_commit(Some(real.commit))
        .with_leading(real.next_index.is_some())
        .with_down(real.is_down)
    });
    Table::of_rows(rows.collect(), first_index).unwrap()
}

fn play(lesson: &str, first_index: u64) -> Table {
    let mut player = LessonPlayer::new(Lesson::parse(lesson).unwrap()).unwrap();
    while !player
        .advance(|| false)
        .unwrap_or_else(|error| panic!("{error}\n{lesson}"))
    {}
    table_of(player.run(), first_index)
}

#[test]
fn an_impossible_commit_index_or_vote_gets_its_reason() {
    for (text, property, reason) in [
        (
            "124 124 124 1 13; n1 leads term 4; n2 commit 2",
            Property::CommitRule,
            "needs n2 in that majority",
        ),
        (
            "124 124 124 1 13; n1 leads term 4; n1 commit 2",
            Property::CommitRule,
            "Figure 8",
        ),
        (
            "13 13 2; n1 leads term 3; n1 commit 1",
            Property::CommitRule,
            "Figure 8",
        ),
        (
            "11 11 11; n1 leads term 1; n1 commit 1; n2 commit 2",
            Property::CommitRule,
            "only committed up to index 1",
        ),
        (
            "1 11 11; term 2; n2 n3 voted for n1",
            Property::ElectionRestriction,
            "n2 cannot have voted for n1",
        ),
        (
            "1 - -; n1 leads term 1; n3 term 1; n2 term 2; n3 voted for n2",
            Property::Vote,
            "it stood and voted for itself",
        ),
    ] {
        let answers = Answers::of(&table(text));
        let Possibility::No(violation) = answers.possible() else {
            panic!("{text}: {:?}", answers.possible());
        };
        assert_eq!(violation.property(), property, "{text}");
        assert!(
            violation.to_string().contains(reason),
            "{text}: {violation}"
        );
        assert!(
            table(text).to_start().is_ok(),
            "{text}: lessons and addresses may start from it"
        );
    }
}

/// n2 wins term 1, sends an entry, and crashes before its own disk has it.
#[test]
fn a_table_that_only_figure_2_rules_out_gets_both_reasons() {
    let asked = table("1 - -; n1 n3 term 1; n2 term 2; n3 voted for n2");
    let answers = Answers::of(&asked);
    assert!(matches!(answers.possible(), Possibility::Undecided { .. }));
    let caveats: String = answers.caveats().iter().map(ToString::to_string).collect();
    assert!(
        caveats.contains("it stood and voted for itself") && caveats.contains("§10.2.1"),
        "{caveats}"
    );
    let mut lesson = LessonWriter::new("A lost entry", &manual_start("- - -"));
    lesson.step(
        "The crash",
        "A caption.",
        "stand n2 asks n3\ndisk n2 sync 30s..30s\npropose n2\nreplicate n2 > n1\nkill n2\n\
         disk n2 sync 1ms..1ms\nrestart n2\nstand n2 asks nobody\nexpect no leader",
    );
    let whole = format!("{asked}; n1 has not voted; n2 voted for n2; commit 0");
    assert_eq!(play(&lesson.finish(), 1), table(&whole));
}

/// n3 has entry 2 from the leader of term 4, and n5 can still overwrite it.
#[test]
fn a_stale_leader_cannot_count_on_nodes_in_later_terms() {
    let answers = Answers::of(&table(
        "12 12 12 1 13; n1 leads term 2; n2 n3 n4 term 4; n5 term 3",
    ));
    assert!(matches!(answers.possible(), Possibility::Yes(_)));
    assert_eq!(answers.committable(), None);
}

#[test]
fn a_history_that_the_nodes_do_not_confirm_is_no_yes() {
    let answers = Answers::replayed(&table("1 1 1"), Effort::Quick, |_| Some(Vec::new()));
    assert!(matches!(answers.possible(), Possibility::Undecided { .. }));
}

/// Between them, these histories need every kind of step.
#[test]
fn the_lesson_of_a_history_ends_in_the_table() {
    for text in [
        "124 124 124 1 13; n1 leads term 4; n1 commit 3; n2 commit 1; n5 is down",
        "111 111 111; n1 leads term 1; n1 commit 2; n2 commit 1; n3 commit 0",
        "12 1 13 1 1; n1 leads term 2; n3 leads term 3",
        "1 1 1; term 2; n2 voted for n3",
        "- - -; term 2; n2 n3 voted for nobody",
        "11 11 11; commit 2",
        "- 1 1; n2 leads term 2; n1 term 2; n3 term 3; commit 1",
        "2 22 -; first index 200; n2 leads term 40; n1 commit 200",
    ] {
        let asked = table(text);
        let answers = replayed_answers(&asked, Effort::Quick);
        let Possibility::Yes(history) = answers.possible() else {
            panic!("{text}: {:?}", answers.possible());
        };
        let lesson = ExampleScript::of(history.example()).lesson("History", "", |_| {
            ("A step".to_owned(), "A caption.".to_owned())
        });
        let end = play(&lesson, asked.first_index());
        for (stated, real) in asked.rows().iter().zip(end.rows()) {
            let filled = (stated.clone())
                .with_term(stated.term().or(real.term()))
                .with_vote(stated.vote().or(real.vote()))
                .with_commit(stated.commit().or(real.commit()));
            assert_eq!(&filled, real, "{text}");
        }
    }
}

/// The tables of a run whose nodes stand, append, send and restart at random, while messages are lost and overtaken.
fn walk(seed: u64, size: usize) -> Vec<Table> {
    let manual = Settings::default()
        .with(Setting::Timers(false))
        .with(Setting::Sending(false));
    let empty = Table::of_logs(vec![Vec::new(); size]).unwrap();
    let nodes: Vec<NodeId> = empty.nodes().collect();
    let mut run = TableStart::new(empty, seed)
        .with_settings(manual)
        .run()
        .unwrap();
    for (&from, &to) in nodes
        .iter()
        .flat_map(|from| nodes.iter().map(move |to| (from, to)))
        .filter(|(from, to)| from != to)
    {
        for change in [
            LinkChange::Loss(100_000),
            LinkChange::Reorder(500_000),
            LinkChange::Duplicate(100_000),
        ] {
            run.act(Action::Link { from, to, change }).unwrap();
        }
    }
    let mut dice = Dice::new(seed);
    let mut seen = BTreeSet::new();
    let steps = (0..40 * size).map(|_| {
        let [node, to] = [(); 2].map(|()| nodes[usize::try_from(dice.roll(size as u64)).unwrap()]);
        let leads = |each: &NodeId| run.real_raft_node(*each).unwrap().next_index.is_some();
        let leader = [node].iter().chain(&nodes).copied().find(leads);
        let [own, leading] =
            [node, leader.unwrap_or(node)].map(|each| run.real_raft_node(each).unwrap());
        let action = match (dice.roll(8 * size as u64), leader) {
            _ if own.is_down => Action::Restart { node },
            (0, _) => Action::Crash { node },
            (1, _) | (2..6, None) => {
                let asks = nodes
                    .iter()
                    .copied()
                    .filter(|peer| *peer != node && dice.roll(4) > 0)
                    .collect();
                Order::Stand {
                    term: own.term + 1,
                    asks,
                }
                .at(node)
            }
            (2..6, Some(sender)) if leading.log.len() < 8 => Order::Propose { count: 1 }.at(sender),
            _ => {
                let through = Some((leading.log.len() as u64).saturating_sub(dice.roll(4) / 2));
                Order::Replicate {
                    to,
                    through,
                    once: false,
                }
                .at(leader.unwrap_or(node))
            }
        };
        // An order that does not fit the node's role is refused.
        drop(run.act(action));
        run.advance(run.now() + dice.roll(4).pow(2) * 30_000);
        table_of(&run, 1)
    });
    steps
        .filter(|reached| seen.insert(reached.to_string()))
        .collect()
}

/// The table with some of its logs, votes and commit indexes left open.
pub(super) fn blurred(whole: &Table, dice: &mut Dice) -> Table {
    let rows = whole.rows().iter().map(|row| {
        (row.clone())
            .with_log(row.log().filter(|_| dice.roll(5) > 0).map(<[u64]>::to_vec))
            .with_vote(row.vote().filter(|_| dice.roll(2) > 0))
            .with_commit(row.commit().filter(|_| dice.roll(2) > 0))
    });
    Table::of_rows(rows.collect(), 1).unwrap()
}

#[test]
fn what_real_nodes_reach_is_never_impossible() {
    let mut all = 0;
    let mut found = 0;
    for seed in sample(6, 0..300) {
        let mut dice = Dice::new(seed);
        for whole in walk(seed, [3, 5, 7][usize::try_from(seed % 3).unwrap()])
            .iter()
            .step_by(3)
        {
            let safe = Answers::of(whole).survival().map(Survival::safe_prefix);
            for asked in [whole, &blurred(whole, &mut dice)] {
                let answers = Answers::of(asked);
                assert!(
                    !matches!(answers.possible(), Possibility::No(_)),
                    "seed {seed}: {asked}: {:?}",
                    answers.possible()
                );
                assert!(
                    answers.survival().map(Survival::safe_prefix) <= safe,
                    "seed {seed}: {asked}"
                );
                let may_commit = answers.committable().and_then(|answer| answer.index);
                assert!(may_commit <= safe, "seed {seed}: {asked}");
                all += 1;
                if let Possibility::Yes(_) = answers.possible() {
                    assert_eq!(
                        replayed_answers(asked, Effort::Quick),
                        answers,
                        "seed {seed}: {asked}"
                    );
                    found += 1;
                } else if answers.beyond_figure_2().is_none() {
                    println!("seed {seed}: {asked}: {:?}", answers.possible());
                }
            }
        }
    }
    println!("{found} of {all} tables have a history");
    assert!(2 * found > all);
}
