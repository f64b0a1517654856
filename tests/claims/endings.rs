//! Every story ends with an outcome, which the nodes confirm and no later repair overturns.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use glassraft_base::NodeId;
use glassraft_console::Console;
use glassraft_lessons::questions::WhatIf;
use glassraft_run::Run;
use glassraft_world::SystemKind;
use glassraft_world::raft_log::Subject;
use rand::{Rng, SeedableRng};
use rand_pcg::Pcg64;
use regex::Regex;

use crate::session::{Store, View};

use super::answers::{settled, step};
use super::improvised::improvise;
use super::played::{Findings, check_shown};
use super::requests::act;
use super::scripted::{Move, scripts};
use super::{conclude, sampled_seeds};

pub(super) const SYSTEMS: [SystemKind; 2] = [SystemKind::Etcd, SystemKind::Raft];

const STORIES_PER_RUN: usize = 6;

pub(super) fn caption(store: &Store) -> String {
    store.view().caption().unwrap_or_default().text()
}

/// The caption, with what the panel adds if it is an outcome.
pub(super) fn whole_caption(store: &Store) -> String {
    store
        .view()
        .outcome_in_full()
        .map_or_else(|| caption(store), |whole| whole.text())
}

/// A line of a lecturer who also pauses nodes and tampers with messages.
pub(super) fn action(view: &View, random: &mut Pcg64) -> (NodeId, String) {
    let (node, line) = improvise(view, random);
    let flights = view.frame.in_flight.by_age();
    let message = flights.last().map_or(0, |flight| flight.sent.0);
    (
        node,
        match random.gen_range(0..24) {
            0 => format!("pause {node}"),
            1 => "resume all".to_owned(),
            2 => format!("message {message} duplicate"),
            3 => format!("message {message} delay 2s"),
            4 => format!("message {message} hold"),
            _ => line,
        },
    )
}

/// The values that are committed after all faults of a run have ended; `None` if that leaves no leader.
pub(super) fn after_repair(run: &Run) -> Option<Vec<Vec<u8>>> {
    let mut copy = Run::replay(run.recording()).expect("it was recorded");
    let mut console = Console::new();
    copy.advance(run.now());
    let held = run
        .frame()
        .in_flight
        .iter()
        .filter(|flight| flight.arrives_at.is_none());
    let releases = Vec::from_iter(held.map(|flight| format!("message {} release", flight.sent.0)));
    let write = if run.setup().system == SystemKind::Etcd {
        "etcdctl put last 1"
    } else {
        "kv put last 1"
    };
    let repairs = [
        "heal",
        "link all latency 20ms..40ms",
        "resume all",
        "restart all",
        "sleep 3",
        "until leader",
    ];
    for line in repairs
        .into_iter()
        .chain(releases.iter().map(String::as_str))
        .chain([write, "sleep 1"])
    {
        let node = copy.frame().leader().unwrap_or(&run.frame().nodes[0]).node;
        let limit = copy.now() + 30_000_000;
        console.submit(&mut copy, node, line);
        console.advance_until_idle(&mut copy, limit, || false);
    }
    let leader = copy
        .frame()
        .followed_leader()
        .filter(|own| own.commit == own.last_index())?;
    Some(
        leader
            .newest_entries()
            .filter_map(|entry| Subject::of_entry(entry).value().map(<[u8]>::to_vec))
            .collect(),
    )
}

/// Judges the outcomes of runs.
#[derive(Default)]
struct Judge {
    findings: Findings,
    counts: BTreeMap<&'static str, usize>,
    /// The run and its moves so far.
    at: String,
    /// The values about which the run's outcomes have spoken, and whether they were called committed.
    said: Vec<(String, bool)>,
    stories: usize,
}

impl Judge {
    fn begin(&mut self, name: String) {
        self.at = name;
        self.said.clear();
        self.stories = 0;
    }

    fn take(&mut self, store: &Store, next: &Move) {
        match next {
            Move::Type(node, line) => {
                store.type_still(*node, line);
                self.at = format!("{}; {node}$ {line}", self.at);
            }
            Move::Step => store.step_still(true),
            Move::Skip => {
                store.skip_still();
                self.stories += 1;
                self.check_outcome(store);
            }
            Move::Back | Move::Play(_) | Move::Look(_) => {
                panic!("{}: {next:?} is no part of a story", self.at)
            }
        }
    }

    fn check_outcome(&mut self, store: &Store) {
        static VERDICT: LazyLock<Regex> = LazyLock::new(|| {
            Regex::new(r"([^.]*) (?:is|are) (committed|lost)").expect("it is valid")
        });
        static VALUE: LazyLock<Regex> = LazyLock::new(|| Regex::new(r"v\d+").expect("it is valid"));
        let Self {
            findings,
            counts,
            at,
            said,
            stories,
        } = self;
        let text = whole_caption(store);
        let known = said.len();
        *counts.entry("outcomes").or_default() += 1;
        if store.view().outcome().is_none() {
            findings.add(&text, format!("{at}: “{text}” is no outcome"));
        } else if text.contains("had not come to rest") {
            println!("{at}: {text}");
            *counts.entry("unsettled").or_default() += 1;
        }
        check_shown(store, &[], at, findings);
        for found in VERDICT.captures_iter(&text) {
            let values = VALUE.find_iter(&found[1]);
            said.extend(values.map(|it| (it.as_str().to_owned(), &found[2] == "committed")));
        }
        if *stories < STORIES_PER_RUN && said[known..].iter().all(|(_, is_committed)| *is_committed)
        {
            return;
        }
        let Some(kept) = store.query(|session| after_repair(session.run())) else {
            *counts.entry("repairs without a leader").or_default() += 1;
            return;
        };
        for (written, is_committed) in said {
            *counts
                .entry(if *is_committed { "committed" } else { "lost" })
                .or_default() += 1;
            if kept.iter().any(|own| own == written.as_bytes()) != *is_committed {
                findings.add(
                    at,
                    format!("{at}: the repair overturns the verdict on {written}"),
                );
            }
        }
    }

    fn check_random_run(&mut self, seed: u64) {
        let mut random = Pcg64::seed_from_u64(seed);
        let system = SYSTEMS[(seed % 2) as usize];
        let nodes = [3, 4, 5, 5, 7][(seed / 2 % 5) as usize];
        let store = Store::stepping_through(system, nodes, seed);
        self.begin(format!("seed {seed}"));
        for _ in 0..STORIES_PER_RUN {
            for _ in 0..random.gen_range(1..4) {
                let (node, line) = action(&store.view(), &mut random);
                self.take(&store, &Move::Type(node, line));
                (0..random.gen_range(0..4)).for_each(|_| self.take(&store, &Move::Step));
            }
            self.take(&store, &Move::Skip);
        }
    }
}

#[test]
fn each_story_of_random_actions_has_an_outcome_that_no_repair_overturns() {
    let mut judge = Judge::default();
    for seed in (0..12).chain(sampled_seeds(12, 12..1_000)) {
        judge.check_random_run(seed);
    }
    for script in scripts(include_str!("rare/outcomes.txt")) {
        let store = Store::stepping_through_with(script.setup, script.seed);
        judge.begin(script.name.to_owned());
        for next in &script.moves {
            judge.take(&store, next);
        }
    }
    let Judge {
        findings, counts, ..
    } = judge;
    println!("{counts:?}");
    conclude("Outcomes", findings);
    assert!(counts["lost"] > 0 && counts["committed"] > 0);
}

/// What the outcome of a question has to say.
fn point(question: WhatIf, system: SystemKind) -> &'static str {
    use WhatIf as Q;
    match question {
        Q::CrashMidWrite | Q::CrashAtMajority => "had it when it was elected",
        Q::BothSides | Q::CrashUnsent => "discarded it",
        Q::SplitVote | Q::EqualTimeouts => "elections",
        Q::Snapshot => "sent a snapshot",
        Q::CrashAfterOk | Q::AllRestart | Q::SlowLeader => "survived",
        Q::MissedWrites => "up to date",
        Q::MajorityCrashes => "is undecided",
        Q::Read => "latest committed value",
        Q::StaleRead => "is stale",
        Q::CutLeaderLink if system == SystemKind::Etcd => "cannot reach",
        Q::CutLeaderLink => "leader",
        Q::ShortTimeouts => "no lasting leader",
        Q::AddNode | Q::RemoveLeader => "a quorum is now",
        _ => "is committed",
    }
}

#[test]
fn one_skip_answers_each_question_and_a_step_back_leads_to_its_last_stop() {
    let mut findings = Findings::default();
    for system in SYSTEMS {
        for question in settled(system).view().throttled.questions.clone() {
            let store = settled(system);
            store.ask_still(question);
            store.skip_still();
            let text = caption(&store);
            let at = format!("{question:?} in {system:?}");
            println!("{at}: {text}");
            store.step_still(false);
            let has_stop = store.view().stop().is_some();
            store.step_still(true);
            if !whole_caption(&store).contains(point(question, system))
                || !has_stop
                || caption(&store) != text
            {
                findings.add(
                    &at,
                    format!("{at}: “{text}”, and then “{}”", caption(&store)),
                );
            }
            check_shown(&store, &[], &at, &mut findings);
        }
    }
    conclude("Outcomes of questions", findings);
}

#[test]
fn a_doomed_entry_is_usually_deleted_within_eight_steps_of_the_healing() {
    for system in SYSTEMS {
        let counts = Vec::from_iter((0..20).map(|seed| {
            let store = Store::stepping_through(system, 5, seed);
            store.skip_still();
            let client = if system == SystemKind::Etcd {
                "etcdctl"
            } else {
                "kv"
            };
            for lines in [
                &["partition minority", &format!("{client} put y 8 &")][..],
                &[&format!("{client} put y 9 &")],
            ] {
                let leader = store.view().frame.leader().expect("there is one").node;
                for line in lines {
                    store.type_still(leader, line);
                }
                store.skip_still();
            }
            store.type_still(store.view().frame.nodes[0].node, "heal");
            (1..100)
                .find(|_| step(&store) && caption(&store).contains("deletes y = 8"))
                .unwrap_or(100)
        }));
        println!("{system:?}: {counts:?}");
        assert!(
            counts.iter().filter(|count| **count <= 8).count() >= 16,
            "{system:?}: {counts:?}"
        );
    }
}

/// The paper's client keeps trying, so the new leader commits a write that the old one never had.
#[test]
fn a_write_after_the_crash_is_not_counted_among_the_survivors() {
    let store = settled(SystemKind::Raft);
    let leader = store.view().frame.leader().expect("there is one").node;
    let follower = store
        .view()
        .frame
        .nodes
        .iter()
        .map(|own| own.node)
        .find(|node| *node != leader);
    store.type_still(leader, "kill leader");
    store.type_still(
        follower.expect("there are five nodes"),
        "kv put late solaris &",
    );
    store.skip_still();
    let text = whole_caption(&store);
    assert!(text.contains("solaris is committed"), "{text}");
    assert!(text.contains("Every committed write survived."), "{text}");
}

#[test]
fn the_panel_names_a_lost_write_before_it_speaks_of_its_client() {
    let store = Store::stepping_through(SystemKind::Etcd, 5, 7);
    store.skip_still();
    act(&store, "kill n1");
    act(&store, "n2$ put a");
    store.skip_still();
    let panel = store
        .view()
        .outcome_beyond_caption()
        .expect("the caption has no room for the remark")
        .text();
    assert!(panel.starts_with("a is lost"), "{panel}");
    assert!(panel.contains("Its client never got OK"), "{panel}");
}
