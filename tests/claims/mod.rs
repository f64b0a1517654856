//! What the view says is so.
//!
//! Each sentence has a [`Claim`](claim::Claim): the id of its message, and a condition on what the nodes hold when it appears. The
//! picture has such conditions, too. They are written apart from the code that chooses the words and draws the marks, as
//! the checks of the promises are. Random runs with all faults, all lessons and the solutions of all tasks hold the view
//! to them. A text without a condition fails, too.
//!
//! # Modules
//! - `claim`: a message with a condition;
//! - `message`: the ids and arguments of the messages in a caption;
//! - `moment`: what the nodes hold when a sentence appears;
//! - `named`: how sentences name an entry or a request;
//! - `sentences`: the claims of the caption, by topic;
//! - `marks`: the claims of the picture, by what they are about;
//! - `rules`: the claims about steps of Raft and their rules;
//! - `sequence`: the claims of the Sequence view;
//! - `roles`: the reason on each arrow of the Roles view;
//! - `knowledge`: that one node's view gives nothing away;
//! - `presses`: the usual steps through the classic demonstrations and every situation, each of which shows what its caption names;
//! - `stepping`: the small steps of a write, and the meter at each;
//! - `wires`: the band between two stops, and what stays in the picture after a crash;
//! - `why`: that the picture shows an answer as the core gives it, and none that would give something away;
//! - `survival`: the two majorities because of which a write survives a failover;
//! - `improvised`: random actions at random stops, each of which has one subject;
//! - `any_write`: that the key and the value of a write change none of its steps, phases and outcomes;
//! - `answers`: the captions that answer each question of a class;
//! - `endings`: the outcomes of questions and of random actions;
//! - `outcome_captions`: which two facts the caption of an outcome keeps, and that captions remember a fault;
//! - `standing`: where things stand, at each stop and in the past;
//! - `alternatives`: the phases and outcomes of Redis, ZooKeeper and Consul;
//! - `requests`: what a class asks for, played at the pace of a lecture;
//! - `transcript`: the recorded captions of those requests and of the demo;
//! - `phases`: the phases of a story, and how long they take;
//! - `in_step`: that the captions keep step with the picture while a run plays;
//! - `what_if`: the answers about a table of logs, its storyboards and its lessons;
//! - `changes`: the stories, lessons and tasks of changed rules, and the view in their runs;
//! - `logs_view`: the runs and the moments in which the Logs view is checked;
//! - `visible_data`: that a picture shows what its lesson names;
//! - `clean`: that the Cluster view can be read, and draws what a lesson needs;
//! - `projected`: that the pictures and votes of lessons and lectures agree with their texts;
//! - `squeezed`: pictures with hardly any room;
//! - `played`: the runs and the moments in them;
//! - `lectures`: runs with few faults, and time to look;
//! - `tables`: runs of the paper's Raft that start from a table;
//! - `whole_paper`: such runs with membership changes, snapshots and read-only queries;
//! - `kubernetes`: runs in which kube-apiserver writes objects;
//! - `programs`: runs with programs of students.
//!
//! `cargo xtask claims --seeds A..B` plays more runs.

mod alternatives;
mod answers;
mod any_write;
mod cards;
mod changes;
mod claim;
mod clean;
mod endings;
mod first_chapter;
mod improvised;
mod in_step;
mod key_labels;
mod keys;
mod knowledge;
mod kubernetes;
mod lectures;
mod logs_view;
mod marks;
mod message;
mod moment;
mod named;
mod outcome_captions;
mod phases;
mod played;
mod presses;
mod programs;
mod projected;
mod requests;
mod roles;
mod rows;
mod rules;
mod scripted;
mod selection;
mod sentences;
mod sequence;
mod squeezed;
mod standing;
mod standing_out;
mod stepping;
mod survival;
mod tables;
mod transcript;
mod visible_data;
mod what_if;
mod whole_paper;
mod why;
mod wires;

use std::ops::Range;

use glassraft_console::BlockingConsole;
use glassraft_lessons::task::{Task, built_in_tasks};
use glassraft_run::Run;
use glassraft_sample::sample;
use glassraft_world::{Setup, SystemKind};

use played::{Findings, Scope, check_lessons, check_run, check_runs};

/// Checks the sentences of a sample of 40 random runs of a system, and the pictures of the first `drawn` of those runs.
fn check(system: SystemKind, drawn: u64) {
    let with_pictures = sampled_seeds(3, 0..drawn);
    let others = sample(3, (drawn..40).filter(|seed| !with_pictures.contains(seed)));
    let all = with_pictures.iter().copied().chain(others);
    conclude(
        &format!("{system:?}"),
        check_runs(system, all, &with_pictures),
    );
}

/// The seeds of a test's own runs, which together reach all that it wants to see, followed by the [`given_seeds`].
fn seeds(runs: u64) -> impl Iterator<Item = u64> {
    let further = given_seeds().unwrap_or_default();
    (0..runs).chain(further.filter(move |seed| *seed >= runs))
}

/// The [`given_seeds`], or else a sample of a test's own.
fn sampled_seeds(count: usize, own: Range<u64>) -> Vec<u64> {
    given_seeds().map_or_else(|| sample(count, own), Vec::from_iter)
}

/// The seeds that `GLASSRAFT_SEEDS` asks for, such as `100..2000`.
fn given_seeds() -> Option<Range<u64>> {
    let given = std::env::var("GLASSRAFT_SEEDS").ok()?;
    let (first, end) = given.split_once("..")?;
    Some(first.parse().ok()?..end.parse().ok()?)
}

/// Fails if a text was wrong.
fn conclude(runs: &str, findings: Findings) {
    let Findings {
        texts,
        pictures,
        claims,
        wrong,
    } = findings;
    println!(
        "{runs}: {texts} captions, {} claims, {pictures} pictures",
        claims.len()
    );
    assert!(
        wrong.is_empty(),
        "{} texts are wrong:\n{}",
        wrong.len(),
        wrong.into_values().collect::<Vec<_>>().join("\n")
    );
}

#[test]
fn sentences_and_pictures_of_etcd_are_true() {
    check(SystemKind::Etcd, 40);
    // In these runs, the signs of faults leave hardly any room on a phone's wires.
    let crowded = [9, 18];
    conclude(
        "Crowded wires",
        check_runs(SystemKind::Etcd, crowded.into_iter(), &crowded),
    );
}

#[test]
fn sentences_and_pictures_of_redis_are_true() {
    check(SystemKind::Redis, 12);
    // In these runs, a replica's history differs from its primary's in entries that it has executed.
    let diverged = [19, 104];
    conclude(
        "Diverged replicas",
        check_runs(SystemKind::Redis, diverged.into_iter(), &diverged),
    );
}

#[test]
fn sentences_and_pictures_of_zookeeper_are_true() {
    check(SystemKind::ZooKeeper, 12);
}

#[test]
fn sentences_and_pictures_of_consul_are_true() {
    check(SystemKind::Consul, 12);
    // In this run, a write is acknowledged while an outcome under load is still shown.
    conclude(
        "A late answer",
        check_runs(SystemKind::Consul, [4].into_iter(), &[]),
    );
}

#[test]
fn sentences_and_pictures_of_the_papers_raft_are_true() {
    let mut findings = check_runs(SystemKind::Raft, seeds(8), &Vec::from_iter(seeds(3)));
    for seed in seeds(8) {
        let run = tables::run(seed);
        let name = format!("table {seed}");
        let scope = [Scope::CaptionAndPicture, Scope::Caption][usize::from(seed % 3 > 0)];
        let end = run.now();
        check_run(run, &[0, end], scope, &name, &mut findings);
    }
    conclude("Raft", findings);
}

#[test]
fn sentences_and_pictures_of_the_whole_paper_are_true() {
    let mut findings = Findings::default();
    for (name, run) in whole_paper::runs(sampled_seeds(2, 0..20)) {
        let end = run.now();
        check_run(run, &[end], Scope::CaptionAndPicture, &name, &mut findings);
    }
    conclude("The whole paper", findings);
}

#[test]
fn sentences_about_programs_are_true() {
    let mut findings = Findings::default();
    for seed in seeds(40) {
        let run = programs::run(seed);
        let name = format!("seed {seed}");
        let end = run.now();
        check_run(run, &[end], Scope::Caption, &name, &mut findings);
    }
    conclude("Programs", findings);
}

#[test]
fn sentences_about_kubernetes_are_true() {
    let mut findings = Findings::default();
    for seed in seeds(20) {
        let run = kubernetes::run(seed);
        let name = format!("seed {seed}");
        let end = run.now();
        check_run(run, &[end], Scope::Caption, &name, &mut findings);
    }
    let unsaid: Vec<&str> = sentences::ABOUT_KUBERNETES
        .iter()
        .map(|claim| claim.says[0])
        .filter(|words| !findings.claims.contains(words))
        .collect();
    conclude("Kubernetes", findings);
    assert!(unsaid.is_empty(), "no run says {unsaid:#?}");
}

#[test]
fn sentences_about_clients_that_move_are_true() {
    let mut findings = Findings::default();
    for lines in [
        "etcdctl --endpoints n1,n2 watch a &\netcdctl --endpoints n1,n3 lock door &\nsleep 2; kill n1; sleep 3",
        "sleep 6; member add n6 --learner; join n6; sleep 3; etcdctl --endpoints n6,n2 put a 1",
        "partition n2 | rest\netcdctl --endpoints n2,n3 --command-timeout 20s get a",
    ] {
        let mut console = BlockingConsole::new(Setup::default(), 7).expect("the setup is valid");
        for line in lines.lines() {
            console.run_line(line);
        }
        let mut run = Run::replay(console.run().recording()).expect("it has been played");
        let end = console.run().now();
        run.advance(end);
        check_run(run, &[end], Scope::CaptionAndPicture, lines, &mut findings);
    }
    let unsaid: Vec<&str> = sentences::ABOUT_CLIENT_MOVES
        .iter()
        .map(|claim| claim.says[0])
        .filter(|words| !findings.claims.contains(words))
        .collect();
    conclude("Clients that move", findings);
    assert!(unsaid.is_empty(), "no run says {unsaid:#?}");
}

#[test]
fn sentences_about_a_duplicated_message_are_true() {
    let mut console = BlockingConsole::new(Setup::default(), 7).expect("the setup is valid");
    for line in ["campaign n2", "message from n2 duplicate", "sleep 1"] {
        console.run_line(line);
    }
    let mut run = Run::replay(console.run().recording()).expect("it has been played");
    let end = console.run().now();
    let mut findings = Findings::default();
    run.advance(end);
    check_run(run, &[end], Scope::Caption, "seed 7", &mut findings);
    let is_said = findings.claims.contains("actions/duplicate()");
    conclude("Duplicates", findings);
    assert!(is_said);
}

/// Guides start new clusters, often while the old one is still running.
#[test]
fn sentences_and_pictures_of_new_clusters_are_true() {
    let mut findings = Findings::default();
    for lines in [
        "etcdctl snapshot save a; etcdctl put a 2; etcdutl snapshot restore a; etcd",
        "kill n2 n3; etcd --force-new-cluster; etcdctl member add b --peer-urls http://localhost:4; etcd --name b",
        "n2$ etcd --force-new-cluster",
        "etcd --data-dir empty",
    ] {
        let mut console = BlockingConsole::new(
            Setup {
                nodes: 3,
                ..Setup::default()
            },
            7,
        )
        .expect("the setup is valid");
        for line in
            format!("etcdctl put a 1; {lines}; sleep 3; n3$ etcdctl put a 3; n1$ etcdctl put a 4")
                .split("; ")
        {
            console.run_line(line);
        }
        let mut run = Run::replay(console.run().recording()).expect("it has been played");
        let end = console.run().now();
        run.advance(end);
        check_run(run, &[end], Scope::CaptionAndPicture, lines, &mut findings);
    }
    conclude("New clusters", findings);
}

#[test]
fn sentences_and_pictures_of_lessons_are_true() {
    conclude("Lessons", check_lessons());
}

/// A student looks longest at the moment of the solution.
#[test]
fn sentences_and_pictures_of_solved_tasks_are_true() {
    let mut findings = Findings::default();
    for built_in in built_in_tasks() {
        let solution = Task::parse(built_in.source)
            .and_then(|task| task.check())
            .expect("the solution solves the task");
        let solved = solution.judge.solved().map(|solved| solved.moment.at);
        let looks = [solved.expect("it was checked"), solution.run.now()];
        let scope = Scope::CaptionAndPicture;
        check_run(solution.run, &looks, scope, built_in.name, &mut findings);
    }
    conclude("Tasks", findings);
}
