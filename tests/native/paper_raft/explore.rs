//! The exhaustive search: what it finds, and that real runs agree.

use glassraft_explore::{
    Bounds, Budget, Ending, Goal, Job, Outcome, Search, SearchProblem, Way, unseen,
};
use glassraft_lessons::harm::{ChangeVerdict, PlayedScript, Script};
use glassraft_lessons::search::{around_known_run, question_about};
use glassraft_logs::Table;
use glassraft_raft::RuleChanges;
use glassraft_sample::{is_full, sample, seed, shuffled};
use glassraft_world::orders::RuleChange;
use glassraft_world::promises::Promise;

/// A question in which an empty text stands for no table, no change or no goal.
fn question(table: &str, changes: &str, goal: &str) -> SearchProblem {
    SearchProblem::new(
        (!table.is_empty()).then(|| table.parse().unwrap()),
        changes
            .split_terminator(',')
            .map(|name| RuleChange::from_name(name).unwrap())
            .collect(),
        (!goal.is_empty()).then(|| Goal::read(goal).unwrap()),
    )
}

fn answer(question: &SearchProblem) -> Outcome {
    Search::new(question, Budget::default()).unwrap().finish()
}

fn of_states(states: u64) -> Budget {
    Budget {
        states,
        ..Budget::default()
    }
}

/// Plays a way on a real run, which must end in the state that the search has foretold.
fn replay(way: &Way, changes: RuleChanges) -> PlayedScript {
    let script = Script::new(way.start.clone(), way.steps.clone());
    let played = script.play(changes, seed().into()).unwrap();
    let case = format!(
        "{:#?} from {} with {changes:?}, seed {}",
        way.steps,
        way.start,
        seed()
    );
    for step in played.steps() {
        assert!(step.is_successful, "{}: {case}", step.output);
    }
    for node in &way.end {
        let real = played.run().frame().node(node.node).unwrap();
        assert_eq!(real.snapshot_index, node.snapshot_index(), "{case}");
        assert!(
            node.members
                .is_none_or(|members| members.configuration() == *real.configuration),
            "{case}"
        );
        let log: Vec<u64> = (real.first_index..=real.last_index())
            .map(|index| real.entry(index).unwrap().term())
            .collect();
        assert_eq!(
            (log, real.term, real.vote, real.role(), real.commit),
            (
                node.terms().split_off(node.discarded.0.try_into().unwrap()),
                node.term,
                node.vote,
                node.role,
                node.commit
            ),
            "{}: {case}",
            node.node
        );
    }
    played
}

fn assert_violates(way: &Way, changes: RuleChanges, property: Promise) {
    let played = replay(way, changes);
    let mut verdicts = played.observer().verdicts();
    assert!(
        verdicts.any(|(promise, verdict)| promise == property && !verdict.is_held()),
        "{property:?} by {:#?} with {changes:?}, seed {}",
        way.steps,
        seed()
    );
}

/// The changes that are known to violate a property of Figure 3.
fn unsafe_changes() -> impl Iterator<Item = (RuleChange, Promise)> {
    RuleChange::ALL
        .iter()
        .filter_map(|&change| match ChangeVerdict::of(change) {
            ChangeVerdict::Safety(property)
                if !matches!(property, Promise::Linearizability | Promise::PersistentVote) =>
            {
                Some((change, property))
            }
            _ => None,
        })
}

const FAR_BUT_WITHIN_BOUNDS: [RuleChange; 5] = [
    RuleChange::KeepTail,
    RuleChange::UseCommittedConfiguration,
    RuleChange::DiscardLogOnSnapshot,
    RuleChange::InstallOldSnapshot,
    RuleChange::ConflictInSnapshot,
];

/// From new nodes and within the usual bounds, the search finds a violation, which a real run confirms.
#[test]
fn known_violations_are_rediscovered() {
    // Those with a table lie beyond the usual bounds, or take seconds. The next test starts from their tables.
    let near = unsafe_changes().filter(|(change, _)| {
        question_about(*change).table.is_none()
            || is_full() && FAR_BUT_WITHIN_BOUNDS.contains(change)
    });
    for (change, _) in sample(2, near) {
        let asked = question("", change.name(), "");
        let Ending::Violation(property, way) = answer(&asked).ending else {
            panic!("no violation was found for {change}");
        };
        assert_violates(&way, asked.changes, property);
    }
}

/// Each of these needs more than 10,000 states even from its table, so a normal run may only play its script.
const SLOW_FROM_TABLE: [RuleChange; 9] = [
    RuleChange::MatchFromNextIndex,
    RuleChange::CountOldAcknowledgements,
    RuleChange::UseCommittedConfiguration,
    RuleChange::KeepOverwrittenConfiguration,
    RuleChange::ChangeBeforeOwnCommit,
    RuleChange::OverlapChanges,
    RuleChange::SnapshotWithoutConfiguration,
    RuleChange::CommitMostFrequent,
    RuleChange::KeepMatchIndex,
];

/// From the table of each known run, the search finds a violation of the very property that the verdict names.
#[test]
fn the_property_of_each_verdict_is_violated_from_its_table() {
    let (slow, quick): (Vec<_>, Vec<_>) =
        unsafe_changes().partition(|(change, _)| SLOW_FROM_TABLE.contains(change));
    for (change, property) in quick.into_iter().chain(sample(1, slow)) {
        let mut asked = around_known_run(change).unwrap();
        asked.goal = Goal::read(&format!("{} is violated", property.name())).ok();
        asked.bounds.messages = 2;
        let Ending::Reached(way) = answer(&asked).ending else {
            panic!("no violation was found for {change}");
        };
        assert_violates(&way, asked.changes, property);
    }
}

/// The search owns up to exactly those changes whose harm only clients see.
#[test]
fn changes_for_clients_are_not_taken_for_safe() {
    for &change in RuleChange::ALL {
        let is_seen = unseen(RuleChanges::default().with(change)).is_empty();
        assert_eq!(
            is_seen,
            ChangeVerdict::of(change) != ChangeVerdict::Safety(Promise::Linearizability),
            "{change}"
        );
    }
}

/// With several changes at once, from any table, and also after a first violation, a way ends where the search says.
#[test]
fn ways_with_several_changes_replay() {
    let tables = [
        "- -",
        "- - -",
        "1 - 2; n1 leads term 3",
        "11 1 -; n3 is down",
        "2 1 2; n1 leads term 3; n1 commit 1",
        "11 11 -; n1 leads term 1; n1 snapshot 2",
        "11 1 -; members n1 n2; entry 2 adds n3; n1 leads; n1 commit 1",
    ];
    let goals = [
        "",
        "a committed entry is lost",
        "State Machine Safety is violated",
        "leaders = 2 and commit > 0 on all",
    ];
    let changes = shuffled(
        unsafe_changes()
            .map(|(change, _)| change.name())
            .collect::<Vec<_>>()
            .repeat(20),
    );
    for (at, names) in sample(8, changes.chunks(3).enumerate()) {
        let asked = question(
            tables[at % tables.len()],
            &names.join(","),
            goals[at % goals.len()],
        );
        match Search::new(&asked, of_states(10_000))
            .unwrap()
            .finish()
            .ending
        {
            Ending::Violation(property, way) => assert_violates(&way, asked.changes, property),
            Ending::Reached(way) => drop(replay(&way, asked.changes)),
            _ => {}
        }
    }
}

/// Neither stale leaders nor the messages that are assumed to be in flight make correct nodes violate anything.
#[test]
fn correct_nodes_violate_nothing_from_a_table() {
    let logs = ["-", "1", "11", "2", "12", "13"];
    let clauses = [
        "",
        "; n1 leads",
        "; n1 leads term 1",
        "; n3 term 1",
        "; n3 term 0",
        "; n2 commit 1; n1 leads term 1",
        "; n1 commit 1; n1 is down",
    ];
    let triples = logs
        .iter()
        .flat_map(|one| logs.map(|two| logs.map(|three| format!("{one} {two} {three}"))))
        .flatten();
    let texts = triples.flat_map(|triple| clauses.map(|clause| format!("{triple}{clause}")));
    for table in sample(30, texts)
        .iter()
        .filter_map(|text| text.parse::<Table>().ok())
    {
        let bounds = Bounds {
            terms: table.highest_term().max(1),
            ..Bounds::default()
        };
        let asked = SearchProblem {
            table: Some(table),
            bounds,
            ..question("", "", "")
        };
        if let Ok(mut search) = Search::new(&asked, of_states(3_000)) {
            let outcome = search.finish();
            assert_eq!(
                outcome.way().map(|way| (way.start.to_string(), &way.steps)),
                None
            );
        }
    }
}

/// A goal is reached in the fewest steps, or not at all.
#[test]
fn goals_get_their_shortest_ways() {
    for (table, goal, terms, steps) in [
        ("1 1 -", "no leader", 2, Some(0)),
        ("1 1 -", "n2 can become leader", 2, Some(1)),
        ("1 1 -", "leader n3 and log n3 = -", 2, None),
        ("1 1 -", "entry 1 is lost", 2, None),
        ("1 - -", "entry 1 is lost", 2, Some(3)),
        ("1 - 2", "entry 1 of n1 is lost", 3, Some(1)),
        ("- - -", "entry 1 of term 1 is lost", 2, Some(5)),
        ("- - -", "leaders=2", 2, Some(2)),
        (
            "- - -",
            "n2 leads term 2 and not n1 is follower",
            2,
            Some(2),
        ),
        ("- - -", "commit >= 1 on all", 1, Some(5)),
        ("1 - -; n1 leads", "entry 1 is committed", 1, Some(2)),
        ("1 1 -; n2 is down", "leader n2", 2, Some(2)),
        // Nobody can lead any more, so only a message in flight can bring the entry.
        ("1 - -", "logs = 1 ? [1]", 1, Some(1)),
        // A stale leader still reaches a node that has not heard of the new term.
        (
            "- - - - -; n1 leads term 1; n2 term 1; n3 leads term 2",
            "log n2 = 1",
            2,
            Some(2),
        ),
    ] {
        let mut asked = question(table, "", goal);
        asked.bounds.terms = terms;
        asked.bounds.entries = 1;
        let outcome = answer(&asked);
        let played = outcome
            .way()
            .map(|way| replay(way, asked.changes).steps().len());
        assert_eq!(
            (played, outcome.is_complete()),
            (steps, steps.is_none()),
            "{goal} from {table}"
        );
    }
}

/// The search starts from all that a table can say, and its ways change members and take and send snapshots.
#[test]
fn ways_through_the_whole_paper_replay() {
    for (table, goal, steps) in [
        ("- - -; n1 leads term 1", "members = n1 n2 n3 + n2", 1),
        ("-; n1 leads term 1", "snapshot = 1", 2),
        (
            "1 - -; members n1; n1 leads; n1 commit 1",
            "members = n1 n3",
            1,
        ),
        (
            "1 1 1; entry 1 is n1 n2 n3 + n2; n1 leads",
            "members = n2 on n1 and commit = 2 on n1 and n1 is follower",
            2,
        ),
        ("11 1 1; entry 2 removes n3", "members = n1 n2 on n2", 1),
        (
            "11 11 -; n1 leads; n1 snapshot 2; n3 nextIndex 1",
            "snapshot = 2 on n3",
            1,
        ),
        ("snapshot(2,1) 11 -; n1 is down", "leader n1", 2),
        ("1 1 1; n2 is candidate term 2", "n2 leads term 2", 1),
        ("1 1 1 - -; n1 leads; n1 matchIndex n2 1", "commit = 1", 1),
        (
            "1 1; n1 leads; n1 n2 commit 1; n2 lastApplied 0",
            "applied = 1 on n2",
            1,
        ),
    ] {
        let asked = question(table, "", goal);
        let outcome = Search::new(&asked, of_states(20_000)).unwrap().finish();
        let played = outcome
            .way()
            .map(|way| replay(way, asked.changes).steps().len());
        assert_eq!(played, Some(steps), "{goal} from {table}");
    }
}

/// Correct nodes violate nothing with membership changes and snapshots together.
#[test]
fn the_whole_paper_is_safe() {
    let mut asked = question("", "", "");
    asked.bounds = Bounds {
        nodes: if is_full() { 3 } else { 2 },
        terms: 2,
        entries: 2,
        messages: 0,
        reconfigurations: 1,
        snapshots: 2,
    };
    assert_eq!(answer(&asked).ending, Ending::Exhausted);
}

/// The usual bounds grow to what a goal names.
#[test]
fn a_goal_raises_the_usual_bounds() {
    for (goal, needed) in [
        ("entry 3 is committed", (3, 3)),
        ("term > 4 and commit < 9", (5, 2)),
        ("logs = 124 ? 1", (4, 3)),
        ("entry 1 of term 3 can be lost", (4, 2)),
        ("not term = 9", (3, 2)),
    ] {
        let Bounds { terms, entries, .. } = question("", "", goal).bounds;
        assert_eq!((terms, entries), needed, "{goal}");
    }
}

/// Two leaders of one term can append, and apply, different commands at one index.
#[test]
fn rival_leaders_append_different_commands() {
    for property in [Promise::LogMatching, Promise::StateMachineSafety] {
        let mut asked = question(
            "",
            "vote-twice",
            &format!("{} is violated", property.name()),
        );
        asked.bounds.terms = 1;
        assert_violates(answer(&asked).way().unwrap(), asked.changes, property);
    }
}

/// The outcome, with its way and its number of states, is the same however the work is divided.
#[test]
fn the_outcome_depends_on_neither_slices_nor_jobs() {
    let small = Budget {
        bytes: 1_000_000,
        ..Budget::default()
    };
    for (changes, budget, ending) in [
        ("", Budget::default(), Some(Ending::Exhausted)),
        ("", of_states(5_000), Some(Ending::OutOfStates)),
        ("", small, Some(Ending::OutOfMemory)),
        ("count-old-votes", Budget::default(), None),
    ] {
        let mut asked = question("", changes, "");
        asked.bounds.terms = 2;
        asked.bounds.entries = 1;
        let [one, other] = [(1, 1), (1_000_000, 7)].map(|(work, parts)| {
            let mut search = Search::new(&asked, budget).unwrap();
            let backwards = |jobs: &mut [Job<'_>]| jobs.iter_mut().rev().for_each(Job::run);
            std::iter::repeat_with(|| search.advance_with(work, parts, &backwards))
                .flatten()
                .next()
                .unwrap()
        });
        assert_eq!(one, other);
        assert!(one.states <= budget.states);
        assert_eq!(one.way().is_none().then_some(one.ending), ending);
    }
}

/// Each copy of a held message arrives when it is released, and only then.
#[test]
fn the_next_message_can_be_held_and_released_twice() {
    let release = "message held n1 > n2 release";
    let steps = [
        "propose n1; message next n1 > n2 hold 2; replicate n1 > n2 once; run 1s",
        "message held n1 > n2 2 release",
        release,
        release,
        "message next n1 > n2 hold 65",
    ];
    let script = Script::new(
        "- -; n1 leads term 1".parse().unwrap(),
        steps.map(str::to_owned).into(),
    );
    let played = script
        .play(
            RuleChanges::default().with(RuleChange::AppendAgain),
            Script::SEED,
        )
        .unwrap();
    let results: Vec<_> = played
        .steps()
        .iter()
        .map(|step| (step.is_successful, step.frame.nodes[1].last_index()))
        .collect();
    assert_eq!(
        results,
        [(true, 0), (true, 1), (true, 2), (false, 2), (false, 2)]
    );
}

/// A goal in everyday words is searched like its formula. Only a changed rule gives one term two leaders.
#[test]
fn goals_can_be_said_in_words() {
    let search = |changes, goal| {
        let outcome = Search::new(&question("", changes, goal), of_states(2_000))
            .unwrap()
            .finish();
        match outcome.ending {
            Ending::Reached(way) => Some(way.steps),
            _ => None,
        }
    };
    for (said, formula) in [
        ("two leaders", "leaders = 2"),
        ("Can there be 2 leaders at the same time?", "leaders = 2"),
        ("more than one leader", "leaders > 1"),
        ("split brain", "leaders >= 2"),
        (
            "at least two candidates and no leaders",
            "candidates >= 2 and not leader",
        ),
        ("three nodes are candidates", "candidates = 3"),
        ("n2 wins the election", "n2 is leader"),
        ("commitIndex >= 1", "commit >= 1"),
    ] {
        let found = search("", said);
        assert!(found.is_some() && found == search("", formula), "{said}");
    }
    for said in [
        "two leaders in one term",
        "several leaders in the same term",
    ] {
        assert!(
            search("", said).is_none() && search("vote-twice", said).is_some(),
            "{said}"
        );
    }
    for unknown in [
        "three leaders in one term",
        "two leaders in term 2",
        "many leaders",
        "two",
    ] {
        assert!(Goal::read(unknown).is_err(), "{unknown}");
    }
}

/// A goal or a bound that makes no sense is refused with its reason.
#[test]
fn bad_questions_are_explained() {
    for example in Goal::EXAMPLES {
        assert_eq!(Goal::read(example).unwrap().to_string(), *example);
    }
    for (goal, reason) in [
        ("", "lacks a condition"),
        ("leader and", "lacks a condition"),
        ("leader and term > x", "“term > x”"),
        ("entry 0 is lost", "does not know"),
        ("log n1 = 1é", "does not know"),
    ] {
        let error = Goal::read(goal).unwrap_err().to_string();
        assert!(error.contains(reason), "{goal}: {error}");
    }
    let within = |table, nodes, terms, entries, messages| SearchProblem {
        bounds: Bounds {
            nodes,
            terms,
            entries,
            messages,
            ..Bounds::default()
        },
        ..question(table, "", "")
    };
    for (asked, reason) in [
        (question("", "", "leader n4"), "no such node"),
        (question("", "", "logs = 1 1"), "one log for each node"),
        (
            question("1 - 2", "", "entry 1 is lost"),
            "entry 1 of term 1",
        ),
        (
            question("1 - 2", "", "entry 1 of n2 is lost"),
            "no such entry",
        ),
        (question("21 - -", "", ""), "cannot reach"),
        (within("", 0, 1, 1, 1), "between 1 and 9"),
        (within("", 3, 1, 1, 4), "At most 3"),
        (within("12 1", 3, 2, 2, 1), "must be 2"),
        (within("12 1", 2, 1, 2, 1), "between 2 and 1024"),
        (within("12 1", 2, 2, 1, 1), "between 2 and 256"),
    ] {
        let error = Search::new(&asked, Budget::default())
            .err()
            .unwrap()
            .to_string();
        assert!(error.contains(reason), "{error}");
    }
}
