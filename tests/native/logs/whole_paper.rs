//! Tables with configurations, snapshots, matchIndex, lastApplied and candidates.

use glassraft_base::Wording;
use glassraft_lessons::lesson::{ExampleScript, Lesson, LessonPlayer, replayed_answers};
use glassraft_logs::{
    Answers, Effort, Example, Fate, Possibility, Property, Sentence, Table, Verdict,
};
use glassraft_sample::sample;
use glassraft_share::TableStart;
use glassraft_tests::chaos::Dice;

use super::{entries, table};

const JOINT: &str =
    "12 1 1 12 -; members n1 n2 n3; entry 2 of term 2 is joint n1 n2 n3 to n3 n4 n5";

/// How a table is displayed, and other ways to write it.
const SPELLINGS: &[(&str, &[&str])] = &[
    ("- snapshot(2,1)1 11", &[]),
    // These only resemble configurations.
    (
        "12 - 123",
        &[
            "12 - {1,2,3}",
            "A: 1 2\nB: -\nC (new): 1 2 3",
            "S1 has 12, S2 has -, S3 has 123",
        ],
    ),
    (
        JOINT,
        &[
            "12 1 1 12 -; entry 2 is {1,2,3}+{3,4,5}",
            "12 1 1 12 -; members {1,2,3} become {3,4,5}; only n1 and n4 have the joint entry",
            "12 1 1 12 -; Members {1,2,3} become {3,4,5}, and only n1 and n4 have the joint entry.",
            "12(C_old,new) 1 1 12 -; C_old = {S1,S2,S3}; C_new = {S3,S4,S5}",
            "12{123+345} 1 1 12 -",
            "12 1 1 12 -; config S1-S3 -> S3-S5 at index 2",
            "12 1 1 12 -; old members: a, b and c; new members: c, d, e; entry (2,2) is a joint configuration",
            "C_old: 1 2 3\nC_new: 3 4 5\nindex 1 2\nS1: 1 2 (C_{old,new})\nS2: 1\nS3: 1\nS4: 1 2 (joint)\nS5:",
        ],
    ),
    (
        "111 11 1 -; members n1 n2 n3; entry 2 of term 1 is n1 n2 n3 n4",
        &[
            "11(+n4)1 11 1 -",
            "111 11 1 -; entry 2 adds S4",
            "111 11 1 -; members 1 2 3; entry 2 = {1,2,3,4}",
        ],
    ),
    (
        "11 1 1; members n1 n2 n3; entry 2 of term 1 is n1 n2",
        &[
            "11(-n3) 1 1",
            "11{n1,n2} 1 1",
            "11 1 1; entry 2 removes server 3",
        ],
    ),
    (
        "snapshot(5,3)34 snapshot(5,3) 11",
        &[
            "snap(5,3)+34 snap(5,3) 11",
            "S1: [snapshot up to index 5, term 3] 3 4\nS2: snapshot(lastIncludedIndex=5, lastIncludedTerm=3)\nS3: 1 1",
            "S1: snapshot(5,3) 34\nS2: snapshot(5,3)\nS3: 11",
            "[snapshot(5,3),3,4] [] [1,1]; n2 has a snapshot up to (5,3)",
        ],
    ),
    (
        "[snapshot(110,12),13] [snapshot(110,12)] -",
        &["a: snapshot(110,12) 13\nb: snapshot(110,12)\nc: -"],
    ),
    (
        "1122 112 1; n1 n2 snapshot 3",
        &[
            "1122 112 1; snapshot 3",
            "1122 112 1; n1 has compacted entries 1-3; n2 snapshot (3,2)",
        ],
    ),
    (
        "1133 ? ? ? ?; n1 leads; n1 matchIndex n2 4 n3 3 n4 2 n5 0",
        &[
            "1133; matchIndex 4, 3, 2, 0",
            "leader: 1 1 3 3\nmatchIndex = [4, 3, 2, 0]",
            "1133 ? ? ? ?; n1 leads; match index 4 4 3 2 0",
            "The leader has 1133 and matchIndex 4, 3, 2, 0 for its followers.",
        ],
    ),
    (
        "11 11 1; n1 leads; n1 matchIndex n2 2 n3 1",
        &[
            "11 11 1; n1 leads; matchIndex[n2]=2, matchIndex[3]=1",
            "S1 (leader): 1 1\nS2 (matchIndex 2): 1 1\nS3 (matchIndex 1): 1",
            "11 11 1; n1 leads; matchIndex {S2: 2, S3: 1}",
        ],
    ),
    (
        "11 11 1; n2 is candidate; n2 term 3; n1 lastApplied 1",
        &[
            "11 11 1; S2 is a candidate in term 3; S1 has applied entry 1",
            "11 11 1; n2 stands for term 3; n1 last applied 1",
        ],
    ),
];

const POSSIBLE: &[&str] = &[
    JOINT,
    "12 1 1 12 -; entry 2 is 123+345; n1 leads",
    "11 11 11 11 1; entry 2 is 123+345; n1 leads term 1; commit 2",
    "1111 11 111 1111 1; entry 2 is 123+345; entry 4 is C_new; n1 leads",
    "111 11 111 111 111; entry 2 is 123+345; entry 3 is C_new; n1 commit 3",
    "111 11 1112 1112 111; entry 2 is 123+345; entry 3 is C_new; n3 leads term 2; commit 4",
    "11 11 112 112 -; entry 2 is 123+345; entry 3 is C_new; n3 leads",
    "11(+n4)1(-n1) 111 11 11; n1 leads",
    "11(+n5) 122(-n1) 122 12 11",
    "1 1 1 - -; members n1 n2 n3; term 2",
    "1125 1125 114 13 11 -; members 1-5",
    "13 - -; members n1; n1 leads",
    "111111 111111 11; n1 leads; n1 snapshot 5",
    "snapshot(5,3)34 snapshot(5,3) 11; n1 leads",
    "snapshot(3,1)12 111 1; n1 leads term 2",
    "snapshot(110,2) snapshot(100,2) ?",
    "22 22 2; first index 20; snapshot 19",
    "1133; matchIndex 4 3 2 0",
    "1133 1133 113 11 12; n1 leads; matchIndex 4 3 2 0; n1 commit 1",
    "1133 1133 1133; n1 leads; matchIndex 1 0",
    "111 111 11; n1 leads; commit 3; n2 lastApplied 1",
    "11 11 1; n3 is candidate",
    "11 11 1; n1 leads; n2 is candidate; commit 1",
    "1 1 1 1; n1 n2 are candidates; n3 voted for n1; n4 voted for n2",
];

const IMPOSSIBLE: &[(&str, Property, &str)] = &[
    (
        "11 1 1 11; members 1 2 3; entry 2 is 1 2 4",
        Property::Membership,
        "only one node",
    ),
    ("12(+n4) 1 1 -", Property::Membership, "2015"),
    (
        "11(+n4)1(+n5) 11 1 - -",
        Property::Membership,
        "commit entry 2 first",
    ),
    (
        "111 11 11 - -; entry 2 is 123+345; entry 3 is C_new",
        Property::Membership,
        "commit entry 2 first",
    ),
    (
        "111 11 11 11 -; entry 2 is 123+345; entry 3 is 1 2",
        Property::Membership,
        "its new members alone",
    ),
    (
        "1 1 1 1; members 1 2 3; n4 leads",
        Property::Membership,
        "neither stand nor lead",
    ),
    (
        "11(-n1) 11 11; n1 leads; commit 2",
        Property::Membership,
        "its removal",
    ),
    (
        "11 11 11 - -; entry 2 is 123+345; n1 leads; n1 commit 2",
        Property::CommitRule,
        "Too few of the members",
    ),
    (
        "snapshot(5,2) 11 11",
        Property::LeaderCompleteness,
        "can still become leader",
    ),
    (
        "snapshot(3,2) snapshot(3,3) ?",
        Property::LeaderCompleteness,
        "different entries",
    ),
    (
        "111 111 1; n1 snapshot 3; n1 commit 2",
        Property::Snapshot,
        "ends at index 3",
    ),
    (
        "11 11 1; n1 commit 1; n1 lastApplied 2",
        Property::LastApplied,
        "at most 1",
    ),
    (
        "11 11 1; n1 leads; matchIndex 2 2",
        Property::MatchIndex,
        "n3 lacks",
    ),
    (
        "11 11 11; n1 leads term 1; matchIndex 1 1; n1 commit 2",
        Property::CommitRule,
        "matchIndex",
    ),
    (
        "12 12 1; n1 is candidate in term 2",
        Property::Vote,
        "begins a new term",
    ),
];

fn joined(sentences: &[Wording]) -> String {
    Vec::from_iter(sentences.iter().map(Wording::to_string)).join(" ")
}

/// The lesson checks the logs after each step.
fn play(example: &Example) -> Result<(), String> {
    let lesson = ExampleScript::of(example).lesson("Example", "", |_| {
        ("A step".to_owned(), "A caption.".to_owned())
    });
    let mut player =
        LessonPlayer::new(Lesson::parse(&lesson).map_err(|error| format!("{error}\n{lesson}"))?)
            .unwrap();
    while !player
        .advance(|| false)
        .map_err(|error| format!("{error}\n{lesson}"))?
    {}
    Ok(())
}

#[test]
fn the_usual_spellings_are_read() {
    for (displayed, others) in SPELLINGS {
        for text in others.iter().chain([displayed]) {
            assert_eq!(
                text.parse::<Table>()
                    .map(|read| read.to_string())
                    .as_deref(),
                Ok(*displayed),
                "{text}"
            );
        }
    }
}

#[test]
fn an_unclear_or_oversized_table_is_refused_with_its_reason() {
    for (text, reason) in [
        ("12 13 1; entry 2 removes n3", "Say which is meant"),
        ("1 1 1; entry 2 removes n3", "no such entry"),
        ("11(-n2) 11(-n3) 1", "two configurations"),
        ("11(joint) 1 1", "Name the first members"),
        ("1 1 1; members n1 n7", "no node n7"),
        ("11(-n1)", "at least one member"),
        ("snapshot(5000,2) 1 1", "index 200"),
        ("11 1 1; n2 snapshot 2", "must end at an entry"),
        ("S1: 1 snapshot(2,1)\nS2: 1", "beginning of its row"),
        ("1 1 1 1 1; matchIndex 1 1", "for each follower"),
        ("1; matchIndex 1 1 1 1 1 1 1 1 1", "at most 9 nodes"),
    ] {
        let read = text.parse::<Table>().map_err(|error| error.to_string());
        assert!(
            read.as_ref().is_err_and(|error| error.contains(reason)),
            "{text}: {read:?}"
        );
    }
}

#[test]
fn real_nodes_play_the_history_and_the_futures() {
    for text in POSSIBLE {
        let asked = table(text);
        let answers = replayed_answers(&asked, Effort::Quick);
        let Possibility::Yes(history) = answers.possible() else {
            panic!("{text}: {:?}", answers.possible());
        };
        let survival = answers.survival().unwrap();
        let mut examples = vec![history.example().clone()];
        examples.extend(
            answers
                .candidates()
                .iter()
                .find_map(glassraft_logs::Candidate::example),
        );
        for (cell, term) in entries(&asked)
            .into_iter()
            .filter(|entry| survival.fate(entry.0) == Some(Fate::Depends))
            .take(1)
        {
            for (found, is_kept) in [
                (survival.example_of_loss(cell), false),
                (survival.example_of_survival(cell), true),
            ] {
                let example = found.expect(text);
                let end = example.rounds().last().unwrap().logs_after();
                assert!(
                    end.iter()
                        .all(|log| super::holds(log, cell, term) == is_kept),
                    "{text}"
                );
                examples.push(example);
            }
        }
        for example in &examples {
            assert_eq!(play(example), Ok(()), "{text}");
        }
    }
}

#[test]
fn an_impossible_table_gets_its_reason() {
    for (text, property, reason) in IMPOSSIBLE {
        let answers = Answers::of(&table(text));
        let Possibility::No(violation) = answers.possible() else {
            panic!("{text} is not refuted");
        };
        assert!(
            violation.property() == *property && violation.to_string().contains(reason),
            "{text}: {violation}"
        );
    }
}

#[test]
fn each_node_counts_by_its_own_configuration() {
    let answers = Answers::of(&table(JOINT));
    let verdicts = Vec::from_iter(
        answers
            .candidates()
            .iter()
            .map(|own| own.can_win() == Verdict::Yes),
    );
    assert_eq!(verdicts, [true, true, true, true, false]);
    assert!(joined(answers.acknowledgements()).ends_with("{n3}, {n2, n5}."));
    let (cell, _) = entries(&table(JOINT))[1];
    let kept = answers
        .survival()
        .unwrap()
        .example_of_survival(cell)
        .unwrap();
    let story: String = kept
        .passages()
        .iter()
        .flat_map(|passage| &passage.sentences)
        .map(|sentence| match sentence {
            Sentence::Worded(wording) => wording.to_string(),
            other => panic!("{other:?} does not tell a step"),
        })
        .collect();
    assert!(
        story.contains("appends the configuration {n3, n4, n5}")
            && story.contains("n1 has committed its own removal"),
        "{story}"
    );
    let direct = Answers::of(&table(IMPOSSIBLE[0].0));
    assert!(
        joined(direct.elections()).contains("n1 can be elected by n1 and n4, and n2 by n2 and n3")
    );
}

/// The closed form for a fixed cluster is an oracle for the search that configurations need.
#[test]
fn naming_all_nodes_as_members_changes_no_fate() {
    for seed in sample(20, 0..1000) {
        let plain = Table::random(seed, 5, 5);
        let named = plain.with_members(Some(plain.nodes().collect())).unwrap();
        let [expected, found] = [&plain, &named].map(|asked| {
            let answers = Answers::of(asked);
            Vec::from_iter(
                entries(asked)
                    .iter()
                    .map(|entry| answers.survival().unwrap().fate(entry.0)),
            )
        });
        assert_eq!(found, expected, "seed {seed}: {named}");
    }
}

#[test]
fn a_leader_commits_by_what_it_knows() {
    for (text, index) in [
        ("1133; matchIndex 4 3 2 0", Some(3)),
        ("1133 1133 1133; matchIndex 2 2", None),
        ("11 11 11 - -; entry 2 is 123+345; n1 leads", None),
        ("11(-n1) 11 1; n1 leads", Some(1)),
    ] {
        assert_eq!(
            Answers::of(&table(text)).committable().unwrap().index,
            index,
            "{text}"
        );
    }
}

#[test]
fn a_candidate_needs_the_votes_that_are_left() {
    let answers = Answers::of(&table("1 1 1; n1 n2 are candidates; n3 voted for n2"));
    let told = joined(answers.elections());
    assert!(
        told.contains("n1 cannot win term 2") && told.contains("n2 can still win term 2"),
        "{told}"
    );
}

#[test]
fn entries_beside_a_snapshot_have_a_fate_only_if_its_terms_are_certain() {
    for (text, fate) in [
        ("snapshot(5,2) snapshot(5,2) 11", Fate::Unknown),
        ("snapshot(5,1) snapshot(5,1) 11", Fate::Certain),
        ("snapshot(5,2) 12222 11", Fate::Doomed),
    ] {
        let (cell, _) = entries(&table(text)).pop().unwrap();
        assert_eq!(
            Answers::of(&table(text)).survival().unwrap().fate(cell),
            Some(fate),
            "{text}"
        );
    }
}

#[test]
fn logs_are_ranked_by_last_term_and_then_by_length() {
    assert_eq!(
        table("11222 - 113 ? snapshot(3,3) 1124 112").ranking_line(),
        "n6 > n3 = n5 > n1 > n7 > n2"
    );
}

#[test]
fn no_damaged_table_causes_a_panic() {
    let mut texts = POSSIBLE.to_vec();
    texts.extend(
        IMPOSSIBLE
            .iter()
            .map(|case| case.0)
            .chain(SPELLINGS.iter().flat_map(|case| case.1.iter().copied())),
    );
    ask_everything("11 ? ?; n2 snapshot 19");
    for seed in sample(300, 0..10_000) {
        let mut dice = Dice::new(seed);
        let mut below = |count: usize| usize::try_from(dice.roll(count as u64)).unwrap();
        let mut text = texts[below(texts.len())].to_owned();
        for _ in 0..=below(3) {
            let other = texts[below(texts.len())];
            let at = below(text.len());
            let pieces = [
                "0",
                "1",
                "2",
                "3",
                "4",
                "1",
                "2",
                "",
                "?",
                "-",
                "200",
                "99999999999999999999",
                " ",
                "(",
                "\n",
            ];
            match (
                below(4),
                text[at..].find(|sign: char| sign.is_ascii_digit()),
            ) {
                (0, _) | (_, None) => text += &other[other.rfind(';').unwrap_or(0)..],
                (_, Some(ahead)) => {
                    text.replace_range(at + ahead..=at + ahead, pieces[below(pieces.len())]);
                }
            }
        }
        assert!(
            std::panic::catch_unwind(|| ask_everything(&text)).is_ok(),
            "seed {seed}: {text}"
        );
    }
}

fn ask_everything(text: &str) {
    let Ok(asked) = text.parse::<Table>() else {
        return;
    };
    assert_eq!(asked.to_string().parse().as_ref(), Ok(&asked));
    let answers = Answers::of(&asked);
    assert!(
        replayed_answers(&asked, Effort::Quick) == answers,
        "the replay fails"
    );
    if let Some((survival, (cell, _))) = answers.survival().zip(entries(&asked).pop()) {
        let has_both = survival
            .example_of_loss(cell)
            .and(survival.example_of_survival(cell))
            .is_some();
        assert_eq!(has_both, survival.fate(cell) == Some(Fate::Depends));
    }
    match TableStart::new(asked, 1).run() {
        Ok(mut run) => {
            run.advance(500_000);
        }
        Err(error) => assert!(
            !matches!(answers.possible(), Possibility::Yes(_)),
            "{error}"
        ),
    }
}
