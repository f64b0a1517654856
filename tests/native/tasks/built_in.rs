//! The tasks of `docs/tasks/`.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use glassraft_assignments::homework::{Marking, Verdict};
use glassraft_lessons::lesson::{SpanStyle, Text, built_in_lessons};
use glassraft_lessons::task::{built_in_tasks, is_task, student_actions_of};
use glassraft_sample::sample;

use super::{address, attempt, source, task};

/// The check also shows that doing nothing does not solve it.
#[test]
fn each_task_is_solved_by_its_solution_and_by_its_link() {
    for name in built_in_tasks().map(|task| task.name) {
        let checked = task(name).check();
        let played = checked.unwrap_or_else(|error| panic!("{name}: {error}"));
        let recording = played.run.recording();
        let judge = &played.judge;
        println!("{name}, seed {}", recording.seed);
        let solved = judge.solved().expect("the check has passed");
        let texts: Vec<&str> = judge
            .student_actions()
            .iter()
            .map(|student_action| &*student_action.text)
            .collect();
        assert_eq!(student_actions_of(recording, judge.task()), texts, "{name}");
        let why: usize = solved.why.iter().map(chars).sum();
        assert!(why <= 300, "{name}: the reason has {why} characters");

        let link = address(&source(name), &played.run);
        let mut marking = Marking::new(&link, None).expect("the link is valid");
        assert!(marking.advance(|| false));
        let row = &marking.rows()[0];
        let found = (row.verdict, row.actions);
        assert_eq!(
            found,
            (Verdict::Solved, Some(solved.actions)),
            "{name}: {}",
            row.note
        );
    }
}

fn chars(text: &Text) -> usize {
    text.to_string().chars().count()
}

#[test]
fn the_texts_fit_beside_the_view() {
    for name in built_in_tasks().map(|task| task.name) {
        let (_, prepared) = task(name).prepare().expect("the task is valid");
        assert!(
            prepared.intro.iter().map(chars).sum::<usize>() <= 200,
            "{name}"
        );
        assert!(prepared.goals.len() <= 4, "{name}");
        let (_, variant) = task(name).variant(0).prepare().expect("the task is valid");
        assert!(variant.goals.len() <= 5, "{name}");
        for label in prepared
            .goals
            .iter()
            .chain(&variant.goals[prepared.goals.len()..])
        {
            assert!(chars(label) <= 44, "{name}: {label}");
        }
        let [_, .., last] = &prepared.hints[..] else {
            panic!("{name} needs at least two hints");
        };
        let has_command = last.spans.iter().any(|span| span.style == SpanStyle::Code);
        assert!(has_command, "{name}: {last}");
    }
}

#[test]
fn every_file_is_a_built_in_task_and_is_listed() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../docs/tasks");
    let entries = glassraft_sources::entries(&folder).expect("the folder exists");
    let files: BTreeSet<String> = entries
        .iter()
        .map(|file| file.file_name().unwrap().display().to_string())
        .filter(|file| file != "README.md")
        .collect();
    let built_in = built_in_tasks().map(|task| format!("{}.md", task.name));
    assert_eq!(files, built_in.collect());
    let list = fs::read_to_string(folder.join("README.md")).expect("the file exists");
    for file in files {
        assert!(list.contains(&format!("]({file})")), "{file}");
    }
}

#[test]
fn tasks_and_lessons_are_told_apart() {
    assert!(built_in_tasks().all(|task| is_task(task.source)));
    assert!(!built_in_lessons().any(|lesson| is_task(lesson.source)));
}

/// The task, lines that nearly solve it or miss its point, and a part of what the judge says.
#[rustfmt::skip]
const NEAR_MISSES: &[(&str, &str, &str)] = &[
    ("a-crown-for-n5", "kill n4; transfer n5", "n4 has crashed"),
    ("a-crown-for-n5", "campaign n5", "n1 is the leader"),
    ("two-nodes-are-left", "etcdctl --endpoints n4 snapshot save a; kill all; restore a n4 n5; restart n4 n5", "n4 and n5 have emma"),
    ("two-miss-a-write", "kill n4 n5; PUT", "no running node has dune"),
    ("two-miss-a-write", "partition n1 n2 n3 | n4 n5; PUT; heal", "all 5 nodes have emma"),
    ("an-old-answer", "PUT; etcdctl get /shelf/4 --rev 2", "it asked for old data"),
    ("an-old-answer", "cut n5; PUT; etcdctl get /shelf/4 --endpoints n5", "read at n5 failed"),
    ("an-old-answer", "cut n5; PUT; etcdctl put /shelf/4 dune; n5$ etcdctl get /shelf/4 --consistency=s", "returned dune"),
    ("an-old-answer", "set n5 break read-locally", "not allowed here"),
    ("two-crashes", "kill n3 n4 n5; PUT", "n3, n4 and n5 have crashed"),
    ("two-crashes", "partition minority; PUT", "n3, n4 and n5 can reach each other"),
    ("two-crashes", "etcdctl put '' emma; partition n1 n2 | n3 n4 | n5", "no write since then"),
    ("two-crashes", "partition n1 n2 | n1 n3 | n4 | n5; PUT", "n1 can reach n2 and n3"),
    ("an-error-yet-written", "PUT", "the last write of emma succeeded"),
    ("an-error-yet-written", "cut n5; n5$ PUT; PUT; heal", "2 writes"),
    ("two-leaders", "pause n1; until leader changes; resume n1", "Two nodes lead"),
    ("each-crashes-once", "kill all; restart all; until quiet; PUT", "n1 is a"),
    ("gone-from-the-log", "PUT; etcdctl del /shelf/4", "has emma"),
    ("gone-from-the-log", "cut n1; PUT; kill n1; wipe n1", "not allowed here: erase the disk of n1"),
    ("only-n5-can-win", "PUT; until quiet; kill n1 n2; campaign n5", "Three nodes remain"),
    ("two-nodes-are-left", "kill n4 n5; wipe n4 n5; restart all; run 10s; PUT", "no running node has emma"),
    ("a-new-leader", "kill n2", "n1 is the leader"),
    ("three-are-enough", "PUT; kill n4 n5", "no write since then"),
    ("n5-catches-up", "kill n5; PUT; PUT; restart n5; PUT", "n5 is a follower"),
    ("lights-out", "PUT; kill n1 n2 n3 n4; restart all", "all 5 nodes are running"),
    ("a-follower-topples-n1", "cut n1; run 3s; heal", "n1 can reach n5"),
    ("a-follower-topples-n1", "campaign n2", "not allowed here"),
    ("a-term-without-a-leader", "campaign n2; campaign n2", "Four candidates"),
    ("three-leaders", "clock n1 slow; cut n1", "Three lead"),
    ("three-copies-and-lost", "partition minority; PUT; until leader with majority; heal", "Three logs"),
    ("one-read-fails", "cut n5; n5$ etcdctl get a; n5$ etcdctl get a --consistency=s", "can reach each other"),
    ("written-twice", "cut n5; n5$ PUT; PUT", "the highest revision is 3"),
    ("a-lease-that-lasts", "etcdctl put /door mine", "one write"),
    ("a-lease-that-lasts", "pause all; run 31s; resume all", "no running node has mine"),
    ("a-sixth-node", "member add n6; join n6", "no node is a learner"),
    ("a-disk-is-lost", "member remove n3", "are voters"),
    ("two-are-a-majority", "kill n3 n4 n5; PUT", "failed"),
    ("redis-loses-a-write", "SET shelf:4 emma; DEL shelf:4", "Then no node has it"),
    ("redis-loses-a-write", "SET shelf:4 emma; SET shelf:4 ubik", "Then no node has it"),
    ("redis-loses-a-write", "MULTI; SET shelf:4 emma; DISCARD", "Then no node has it"),
    ("redis-has-two-primaries", "n2$ REPLICAOF NO ONE", "not allowed here"),
    ("redis-forgets-everything", "FLUSHALL", "one write"),
    ("redis-forgets-everything", "kill n1; run 60s; restart n1", "all 3 nodes have shelf:4"),
    ("zookeeper-reads-the-past", "set /shelf-4 emma; run 1s; {far}$ get /shelf-4", "returned emma"),
    ("zookeeper-takes-a-lock-away", "delete /door", "one write"),
    ("consul-trusts-an-old-leader", "kv put shelf/4 emma; kv get shelf/4", "returned emma"),
];

#[test]
fn a_near_miss_solves_no_task() {
    let mut surprises = Vec::new();
    for (name, lines, expected) in NEAR_MISSES {
        let typed = lines.replace("PUT", "etcdctl put /shelf/4 emma");
        let judge = attempt(&task(name), &typed).judge;
        if judge.solved().is_some() || !judge.missing().contains(expected) {
            let is_solved = judge.solved().is_some();
            surprises.push(format!("{name}: {lines}: {is_solved}, {}", judge.missing()));
        }
    }
    assert!(surprises.is_empty(), "{surprises:#?}");
}

/// What the buttons, the nodes and their menus send. People hesitate, so time passes before each click. ` + ` joins
/// clicks while the run is paused.
#[rustfmt::skip]
const CLICKS: &[(&str, &str)] = &[
    ("a-crown-for-n5", "transfer n5"),
    ("two-miss-a-write", "partition minority; until leader with majority; PUT"),
    ("two-crashes", "kill n4; kill n5; partition minority; etcdctl put /shelf/4 emma"),
    ("an-error-yet-written", "cut n2 > n1 + cut n3 > n1 + cut n4 > n1 + PUT; heal"),
    ("two-leaders", "pause n1 + cut n1; until leader with majority; resume n1"),
    ("gone-from-the-log", "partition minority + PUT; until leader with majority; heal"),
    ("only-n5-can-win", "cut n3; cut n4; PUT; kill n2; kill n1; heal"),
    ("each-crashes-once", "kill n4; kill n5; PUT; restart n4; restart n5; kill n2; kill n3; PUT; restart n2; restart n3; kill n1; until leader; PUT; restart n1"),
    ("a-new-leader", "kill n1"),
    ("three-are-enough", "kill n1; kill n2; until leader with majority; PUT"),
    ("n5-catches-up", "kill n5; PUT; PUT; PUT; restart n5"),
    ("lights-out", "PUT; kill n1; kill n2; kill n3; kill n4; kill n5; restart n1; restart all"),
    ("a-follower-topples-n1", "cut n3; run 2s; heal"),
    ("a-term-without-a-leader", "campaign n2 + campaign n3 + campaign n4 + campaign n5"),
    ("three-leaders", "pause n1 + cut n1; until leader with majority; let second = {leader}; pause {second} + cut {second}; until leader with majority; resume n1 + resume {second}"),
    ("a-lease-that-lasts", "run 4s; transfer n2; run 4s; transfer n3; run 4s; transfer n4; run 4s; transfer n5; run 4s; transfer n1"),
    ("redis-loses-a-write", "partition leader-alone; {leader}$ SET shelf:4 emma; run 50s; heal"),
    ("redis-forgets-everything", "kill n1; run 5s; restart n1"),
    ("zookeeper-takes-a-lock-away", "pause clients {holder}"),
];

#[test]
fn clicks_at_a_human_pace_solve_the_easy_tasks() {
    let mut unsolved = Vec::new();
    for (name, clicks) in CLICKS {
        for pause in ["run 370ms", "run 2100ms"] {
            let slow = format!("{pause}; {}", clicks.replace("; ", &format!("; {pause}; ")));
            let lines = slow
                .replace(" + ", "; ")
                .replace("PUT", "{leader}$ etcdctl put /shelf/4 emma");
            let judge = attempt(&task(name), &lines).judge;
            if judge.solved().is_none() {
                unsolved.push(format!("{name}, {pause}: {}", judge.missing()));
            }
        }
    }
    assert!(unsolved.is_empty(), "{unsolved:#?}");
}

/// The clicks for the variants that ask for more than their task, or whose seed the usual clicks do not suit.
#[rustfmt::skip]
const VARIANT_CLICKS: &[(&str, &str)] = &[
    ("a-crown-for-n5", "transfer n5; PUT"),
    ("two-crashes", "kill n4; kill n5; cut n3; etcdctl put /shelf/4 emma"),
    ("an-error-yet-written", "cut n2 > n1 + cut n3 > n1 + cut n4 > n1 + cut n5 > n1 + PUT; heal"),
    ("two-leaders", "pause n1 + cut n1; until leader with majority; transfer n3; resume n1"),
    ("each-crashes-once", "kill n1; kill n2; until leader; PUT; restart n1; restart n2; kill n3; kill n4; until leader; PUT; restart n3; restart n4; kill n5; until leader; PUT; restart n5"),
    ("a-new-leader", "kill n1; until leader; PUT"),
    ("three-are-enough", "kill n4; kill n5; PUT"),
    ("a-follower-topples-n1", "cut n5; PUT; run 2s; heal"),
    ("a-term-without-a-leader", "campaign n2 + campaign n3 + campaign n4 + campaign n5; until leader with majority; PUT"),
    ("three-leaders", "pause n1 + cut n1; until leader with majority; transfer n3; pause n3 + cut n3; until leader with majority; resume n1 + resume n3"),
    ("a-lease-that-lasts", "run 5s; transfer n2; run 5s; transfer n1; run 5s; transfer n2; run 5s; transfer n1"),
    ("redis-forgets-everything", "cut n3; kill n1; restart n1; run 20s; heal"),
];

/// The button writes to the key that the catalogs show, and takes the book after the one that is there.
#[test]
fn clicks_solve_the_variants_of_the_easy_tasks() {
    let mut unsolved = Vec::new();
    let numbers = sample(2, 0..20);
    for (name, usual) in CLICKS {
        let special = VARIANT_CLICKS.iter().find(|(known, _)| known == name);
        let lines = special
            .map_or(usual, |(_, clicks)| clicks)
            .replace("; ", "; run 800ms; ")
            .replace(" + ", "; ")
            .replace("PUT", "{leader}$ etcdctl put /shelf/4 emma");
        for &number in &numbers {
            let variant = task(name).variant(number);
            assert!("dune emma solaris walden dune".contains(&variant.renamed("dune emma")));
            let judge = attempt(&variant, &variant.renamed(&lines)).judge;
            if judge.solved().is_none() {
                unsolved.push(format!("{name}, variant {number}: {}", judge.missing()));
            }
        }
    }
    assert!(unsolved.is_empty(), "{unsolved:#?}");
}
