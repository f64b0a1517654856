//! The variants of tasks, and the comparison of their rules.

use std::collections::BTreeSet;

use glassraft_lessons::lesson::Translation;
use glassraft_lessons::task::{Task, built_in_tasks};
use glassraft_run::Recording;
use glassraft_sample::{sample, sample_size};

use super::{source, task, text_with_goal};

fn read(text: &str) -> Task {
    Task::parse(text).expect("the task is valid")
}

fn start(task: &Task) -> Recording {
    task.prepare()
        .expect("the task is valid")
        .0
        .recording()
        .clone()
}

/// The check also shows that doing nothing does not solve it.
#[test]
fn each_variant_is_solved_by_its_solution_and_has_its_own_seed() {
    let mut failures = Vec::new();
    let numbers = sample(1, 0..60);
    for name in sample(12, built_in_tasks().map(|known| known.name)) {
        let original = task(name);
        let mut seeds = BTreeSet::from([start(&original).seed]);
        for &number in &numbers {
            let variant = original.variant(number);
            match variant.check() {
                Ok(played) => {
                    let recording = played.run.recording();
                    assert!(seeds.insert(recording.seed), "{name}, variant {number}");
                    assert!(
                        variant.prepare_for(recording).is_ok()
                            && original.prepare_for(recording).is_err()
                    );
                }
                Err(error) => failures.push(format!("{name}, variant {number}: {error}")),
            }
        }
    }
    assert!(failures.is_empty(), "{failures:#?}");
}

/// A friend's lines are typed with their prompts, and again without them. The shares are printed for the manual.
#[test]
fn the_lines_of_a_friend_rarely_solve_a_variant() {
    let mut pairs = 0;
    let mut copied = 0;
    // A share that holds for all pairs need not hold for each sample of them, so the short run always takes the first.
    let last = if glassraft_sample::is_full() {
        60
    } else {
        glassraft_sample::report("checks the first of 60 pairs of variants");
        1
    };
    let tasks = sample_size(15, built_in_tasks().count());
    for name in built_in_tasks().take(tasks).map(|known| known.name) {
        let original = task(name);
        let variants = Vec::from_iter((0..=last).map(|number| original.variant(number)));
        let fits = |pair: &&[Task]| {
            let lines = pair[0]
                .solution_lines()
                .expect("the solution can be played");
            let bare = Vec::from_iter(
                lines
                    .iter()
                    .filter_map(|line| Some(line.split_once("$ ")?.1)),
            );
            let solves = |typed: &String| {
                pair[1]
                    .attempt(typed)
                    .is_ok_and(|played| played.judge.solved().is_some())
            };
            [lines.join("\n"), bare.join("\n")].iter().any(solves)
        };
        let count = variants.windows(2).filter(fits).count();
        println!("{name}: {count} of {}", variants.len() - 1);
        pairs += variants.len() - 1;
        copied += count;
    }
    assert!(copied * 5 <= pairs, "{copied} of {pairs}");
}

#[test]
fn the_texts_are_true_of_the_variant_in_any_language() {
    let intro = "n1 is the leader. Make n5 the leader instead, without crashing any node.";
    let texts = [
        ("A crown for n5", "n5に王冠を"),
        (intro, "リーダーはn1です。n5を"),
    ];
    let japanese = Translation::new(texts, |words| words.join("、"));
    let mut casts = BTreeSet::new();
    for number in 0..12 {
        let variant = task("a-crown-for-n5").variant(number);
        let (run, mut prepared) = variant.prepare().expect("the task is valid");
        let lines = variant
            .solution_lines()
            .expect("the solution can be played");
        let played = variant
            .attempt(&lines.join("\n"))
            .expect("the lines are valid");
        let [old, new] =
            [&run, &played.run].map(|of| of.frame().leader().expect("there is a leader").node);
        assert_eq!(prepared.prompt(), old);
        assert_eq!(variant.title(), format!("A crown for {new}"));
        assert_eq!(
            prepared.hints[1].to_string(),
            format!("Type transfer {new}.")
        );
        let mut why = played.judge.solved().expect("it is solved").why[0].clone();
        japanese.apply(&mut why);
        assert!(
            why.to_string()
                .starts_with(&format!("A majority voted for {new} in term 2"))
        );
        prepared.translate(&japanese);
        prepared.translate(&japanese);
        assert_eq!(prepared.title.to_string(), format!("{new}に王冠を"));
        assert_eq!(
            prepared.intro[0].to_string(),
            format!("リーダーは{old}です。{new}を")
        );
        casts.insert((old, new));
    }
    assert!(casts.len() > 5, "{casts:?}");
}

#[test]
fn a_name_and_a_node_keep_their_roles_in_a_file_that_says_nothing_about_variants() {
    for system in ["etcd", "Raft", "Consul", "Redis", "ZooKeeper"] {
        let text = text_with_goal("{old} is down")
            .replace("nodes: 3", &format!("system: {system}\nnodes: 3"))
            .replace("Do it.", "{old} {near} {far} n1 n2 n3");
        let intro = |of: &Task| of.prepare().expect("the task is valid").1.intro[0].to_string();
        let original = read(&text);
        for number in 0..4 {
            let variant = original.variant(number);
            assert_eq!(
                intro(&variant),
                variant.renamed(&intro(&original)),
                "{system}, variant {number}"
            );
            assert_ne!(start(&variant).seed, 7, "{system}, variant {number}");
        }
    }
}

/// Under many seeds, the wanted node would win this election without any help.
#[test]
fn waiting_solves_no_variant() {
    let text =
        text_with_goal("leader {far}").replace("{followers}\n", "{followers}\nkill leader\n");
    for number in 0..8 {
        let played = read(&text)
            .variant(number)
            .attempt("")
            .expect("the task is valid");
        assert!(played.judge.solved().is_none(), "variant {number}");
    }
}

#[test]
fn variants_that_keep_the_seed_still_refuse_each_others_runs() {
    for system in ["etcd", "Raft", "Consul", "Redis", "ZooKeeper"] {
        let text = text_with_goal("no leader")
            .replace("nodes: 3", &format!("system: {system}\nvary: nothing"));
        let [one, other] = [1, 2].map(|number| read(&text).variant(number));
        assert!(one.prepare_for(&start(&one)).is_ok() && other.prepare_for(&start(&one)).is_err());
        let [own, usual] = [one, read(&text)].map(|of| of.prepare().expect("the task is valid").0);
        assert_eq!(
            (own.now(), own.recording().seed),
            (usual.now(), 7),
            "{system}"
        );
    }
}

#[test]
fn only_the_rules_decide_the_digest_and_the_variant() {
    let text =
        text_with_goal("running <= 2").replace("let old", "etcdctl put 'a #b' {random}\nlet old");
    let original = read(&text);
    for (old, new, is_same) in [
        ("A test", "Another\npicture: logs", true),
        ("Do it.", "Crash n2.\n\nThen wait.", true),
        ("It is *done*", "Finished", true),
        ("kill leader", "", true),
        ("nodes: 3\nseed: 7", "seed:  7\n\nnodes: 3", true),
        (
            "until leader and quiet",
            "# First\n\nuntil  leader and quiet # wait",
            true,
        ),
        ("running <= 2", "running<=2 # at any time", true),
        ("running <= 2", "running <= 1", false),
        ("a #b", "a #c", false),
        ("seed: 7", "seed: 8", false),
        ("seed: 7", "seed: 7\nforbid: cut", false),
        ("seed: 7", "seed: 7\nvary: seed", false),
        (
            "## Why",
            "## Variant goal: More\n\n```console\nquiet\n```\n\n## Why",
            false,
        ),
    ] {
        let edited = read(&text.replace(old, new));
        assert_eq!(original.has_same_rules(&edited), is_same, "{new}");
        assert_eq!(
            original.rules_digest() == edited.rules_digest(),
            is_same,
            "{new}"
        );
        assert!(
            !is_same || start(&original.variant(5)) == start(&edited.variant(5)),
            "{new}"
        );
    }
}

#[test]
fn a_word_that_the_task_does_not_use_cannot_vary() {
    let text = source("lights-out")
        .text()
        .replace("seed nodes", "seed node");
    let error = Task::parse(&text).expect_err("it has a typing error");
    assert!(error.reason.starts_with("`node' cannot vary"), "{error}");
}
