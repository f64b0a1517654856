//! A lecturer takes random actions at random stops. Each stop has one subject, is true, and leaves no change untold.

use std::collections::BTreeSet;

use glassraft_base::NodeId;
use glassraft_explanation::narration::Caption;
use glassraft_explanation::stop::{Highlight, Meter, Stop, previous_stop};
use glassraft_lessons::lesson::ViewKind;
use glassraft_run::{Frame, NodeFrame, Run};
use glassraft_world::{Event, EventId, SystemKind};
use rand::{Rng, SeedableRng};
use rand_pcg::Pcg64;

use crate::session::{Store, View};
use crate::ui::cluster::views::meter_of;
use crate::ui::cluster::views::static_html::{SCREENS, Screen};
use crate::words::rules::{Rule, explain_stop};
use crate::words::systems::first_key;

use super::played::{Findings, check_picture, check_shown};
use super::scripted::{Move, scripts};
use super::{conclude, sampled_seeds};

const MOVES: usize = 90;

/// Drawing takes much longer than anything else, so only one stop in so many is drawn.
const STOPS_PER_PICTURE: u32 = 45;

/// A line for the console of a node.
pub(super) fn improvise(view: &View, random: &mut Pcg64) -> (NodeId, String) {
    let nodes = &view.frame.nodes;
    let [node, other] = [(); 2].map(|()| nodes[random.gen_range(0..nodes.len())].node);
    let key = [first_key(view.setup.system), "x"][random.gen_range(0..2)];
    let value = view.frame.events;
    let down = nodes
        .iter()
        .find(|each| each.role().is_none())
        .map(|each| each.node);
    let either = |etcd: String, paper: String| {
        if view.setup.system == SystemKind::Etcd {
            etcd
        } else {
            paper
        }
    };
    let client =
        |command: String| either(format!("etcdctl {command} &"), format!("kv {command} &"));
    let rest = Vec::from_iter(
        nodes
            .iter()
            .filter(|each| each.node != other)
            .map(|each| each.node.to_string()),
    );
    let line = match (random.gen_range(0..22), down) {
        (0..=3, Some(crashed)) => format!("restart {crashed}"),
        (0 | 4, _) => "kill leader".to_owned(),
        (1 | 5, _) => format!("kill {node}"),
        (6 | 7, _) => client(format!("get {key}")),
        (8, _) => client(either(
            format!("get {key} --consistency=s"),
            format!("get {key} --local"),
        )),
        (9, _) => client(format!("del {key}")),
        (10, _) => format!("partition {node} | rest"),
        (11, _) => format!("partition {node} {other} | rest"),
        (12 | 13, _) => "heal".to_owned(),
        (14, _) => format!("cut {node} {other}"),
        (15, _) => format!("campaign {node}"),
        (16, _) => format!("message from {node} drop"),
        (17, _) => format!("reconfigure {} &", rest.join(" ")),
        (18, _) => either(
            "link all latency 100ms..300ms".to_owned(),
            "set read-mode read-index".to_owned(),
        ),
        _ => client(format!("put {key} v{value}")),
    };
    (node, line)
}

/// What a stop has to tell about a node. An entry that a follower has received counts from its disk write on.
fn aspects(node: &NodeFrame) -> [String; 3] {
    let last = if node.leader == Some(node.node) {
        node.last_index()
    } else {
        node.synced
    };
    let values = ["/shelf/4", "shelf/4", "x"].map(|key| node.held(key.as_bytes()));
    [
        format!("{:?} {}", node.role(), node.term),
        format!("{last} {:?}", node.term_at(last)),
        format!("{values:?}"),
    ]
}

/// Which of these aspects a highlight tells.
fn tells(highlight: &Highlight) -> [bool; 3] {
    use Caption as S;
    use Highlight as H;
    match highlight {
        H::Restarted
        | H::Narrated(S::Crashed { .. } | S::Restarted { .. } | S::Halted { .. }, _) => [true; 3],
        // Whether entries that are not on disk count changes with the role.
        H::Vote { .. }
        | H::Narrated(S::Elected { .. } | S::SteppedDown { .. } | S::LostQuorum { .. }, _) => {
            [true, true, false]
        }
        H::StoodAgain
        | H::NewTerm
        | H::Follows(_)
        | H::Decision
        | H::Narrated(S::StartedElection { .. } | S::Voted { .. }, _) => [true, false, false],
        H::Received { .. }
        | H::Stored { .. }
        | H::NoOp
        | H::Placeholder
        | H::Repeated(_)
        | H::Narrated(S::Proposed { .. } | S::Persisted { .. } | S::TruncatedLog { .. }, _) => {
            [false, true, false]
        }
        H::Applied { .. } | H::AppliedToo { .. } | H::Narrated(S::Applied { .. }, _) => {
            [false, false, true]
        }
        H::Narrated(S::RestoredSnapshot { .. }, _) => [false, true, true],
        _ => [false; 3],
    }
}

/// What is wrong with the stop that a view shows. `previous` is the frame of the stop before.
fn faults(view: &View, stop: &Stop, previous: &Frame, run: &Run) -> Vec<&'static str> {
    let is_told = previous
        .nodes
        .iter()
        .zip(&view.frame.nodes)
        .all(|(was, is)| {
            let old = aspects(was);
            let new = aspects(is);
            (0..3).all(|aspect| {
                old[aspect] == new[aspect]
                    || is.node == stop.node()
                        && stop
                            .highlights
                            .iter()
                            .any(|highlight| tells(highlight)[aspect])
            })
        });
    let message = stop.message.map(|(message, _)| message);
    let is_own_step = stop.step.as_ref().is_none_or(|step| {
        let has_stored = step
            .written
            .iter()
            .any(|entry| entry.index() == stop.is.synced);
        let has_voted = matches!(stop.highlights[0], Highlight::SentVote(candidate) if step.after.vote == Some(candidate));
        step.node == stop.node()
            && step.received() == message.as_ref()
            && (stop.own_step().is_some() || has_stored || has_voted)
    });
    let is_metered = view.frame.nodes.iter().all(|node| {
        let meter = meter_of(view, node.node);
        match (&stop.highlights[0], stop.meter.as_ref(), meter) {
            (Highlight::Counted(count), _, Some(shown)) if node.node == count.leader => {
                let voters = shown
                    .nodes
                    .iter()
                    .filter(|voter| shown.configuration.is_voter(**voter));
                shown.index == count.index
                    && BTreeSet::from_iter(voters) == BTreeSet::from_iter(&count.counted)
            }
            (_, Some(Meter::Entry(entry)), Some(shown)) => node.entry(shown.index) == Some(entry),
            _ => true,
        }
    });
    let checks = [
        (is_told, "a change is not told"),
        (
            is_own_step,
            "the rule or the message is that of another step",
        ),
        (is_metered, "the meter counts something else"),
        (
            view.throttled.step == stop.step,
            "the Logs view shows another step",
        ),
        (
            run.trace()
                .get(EventId(view.frame.events))
                .is_none_or(Event::is_first_of_step),
            "no action can be taken here",
        ),
    ];
    checks
        .into_iter()
        .filter_map(|(holds, fault)| (!holds).then_some(fault))
        .collect()
}

/// Where a move has led.
#[derive(Clone, Copy, PartialEq)]
enum Reached {
    Nowhere,
    Outcome,
    Stop,
}

/// Judges the stops of runs.
#[derive(Default)]
struct Judge {
    /// The rules that have decided a stop.
    rules: BTreeSet<Rule>,
    findings: Findings,
}

impl Judge {
    /// Makes a move in the run with this name, and checks what is then shown.
    fn take(&mut self, store: &Store, name: &str, next: &Move) -> Reached {
        let before = store.view();
        match next {
            Move::Type(node, line) => store.type_still(*node, line),
            Move::Step => store.step_still(true),
            Move::Back => store.step_still(false),
            Move::Look(screen) => self.look(store, name, Some(SCREENS[*screen])),
            Move::Skip | Move::Play(_) => panic!("{name}: {next:?} leads to no single stop"),
        }
        match next {
            Move::Type(..) => self.check(store, name, &before, true),
            Move::Step => self.check(store, name, &before, false),
            _ => Reached::Nowhere,
        }
    }

    fn check(&mut self, store: &Store, name: &str, before: &View, has_acted: bool) -> Reached {
        let view = store.view();
        let at = format!("{name}, event {}", view.frame.events);
        if (view.frame.events, view.now) == (before.frame.events, before.now) {
            let mut played = store
                .query(|session| Run::replay(session.recording()))
                .expect(&at);
            played.advance(view.now + 6_000_000);
            let all = |frame: &Frame| Vec::from_iter(frame.nodes.iter().map(|node| aspects(node)));
            assert!(
                has_acted || all(played.frame()) == all(&view.frame),
                "{at}: playing changes something"
            );
            return Reached::Nowhere;
        }
        if view.outcome().is_some() {
            check_shown(store, &[], &at, &mut self.findings);
            store.show_in(view.voice);
            return Reached::Outcome;
        }
        let stop = view.stop().expect(&at);
        // On the way to the deletion of a lost write, a step passes over stops, which a step back then reaches.
        let previous = store.query(|session| {
            let last = previous_stop(session.run(), view.step_by(), view.frame.events).expect(&at);
            let passed = last.filter(|id| !has_acted && id.0 >= before.frame.events);
            passed.map_or(before.frame.clone(), |id| {
                session.run().frame_after(id.0 + 1).expect(&at)
            })
        });
        for fault in store.query(|session| faults(&view, stop, &previous, session.run())) {
            let caption = view.caption().unwrap_or_default().text();
            self.findings
                .add(fault, format!("{at}: {fault} in “{caption}”"));
        }
        self.rules.extend(explain_stop(stop, &view.setup).deciding);
        self.look(store, name, None);
        Reached::Stop
    }

    /// Checks the texts of a stop in each view, and its pictures if there is a screen to draw them on.
    fn look(&mut self, store: &Store, name: &str, screen: Option<Screen>) {
        let view = store.view();
        let at = format!("{name}, event {}", view.frame.events);
        let findings = &mut self.findings;
        check_shown(store, screen.as_slice(), &at, findings);
        store.show_in(view.voice);
        for picture in [ViewKind::Sequence, ViewKind::Logs, ViewKind::Cluster] {
            store.show_as(picture);
            assert_eq!(
                store.view().stop().map(|same| &same.events),
                view.stop().map(|stop| &stop.events),
                "{at}"
            );
            if picture == ViewKind::Logs
                && let Some(screen) = screen
            {
                check_picture(store, screen, &at, findings);
            }
        }
        if let Some(enlarged) = screen {
            store.enlarge_still(true);
            check_picture(store, enlarged, &at, findings);
            store.enlarge_still(false);
        }
    }

    fn check_random_run(&mut self, seed: u64) {
        let mut random = Pcg64::seed_from_u64(seed);
        let system = [SystemKind::Etcd, SystemKind::Raft][(seed % 2) as usize];
        let nodes = [3, 4, 5, 9][(seed / 2 % 4) as usize];
        let store = Store::stepping_through(system, nodes, seed);
        let name = format!("seed {seed}");
        let mut take = |next: Move| self.take(&store, &name, &next);
        let mut is_idle = false;
        for _ in 0..MOVES {
            let acts = is_idle || random.gen_ratio(1, 8);
            if acts && random.gen_ratio(1, 6) {
                take(Move::Back);
            }
            let reached = take(if acts {
                let (node, line) = improvise(&store.view(), &mut random);
                Move::Type(node, line)
            } else {
                Move::Step
            });
            is_idle = reached == Reached::Nowhere;
            if reached == Reached::Stop && random.gen_ratio(1, STOPS_PER_PICTURE) {
                take(Move::Look(random.gen_range(0..SCREENS.len())));
            }
        }
    }
}

#[test]
fn each_stop_has_one_subject_and_every_change_is_told() {
    let mut judge = Judge::default();
    for seed in (0..16).chain(sampled_seeds(8, 16..1_000)) {
        judge.check_random_run(seed);
    }
    for script in scripts(include_str!("rare/stops.txt")) {
        let store = Store::stepping_through_with(script.setup, script.seed);
        for next in &script.moves {
            judge.take(&store, script.name, next);
        }
    }
    let Judge { rules, findings } = judge;
    conclude("Improvised runs", findings);
    for rule in [
        Rule::AwaitIndex,
        Rule::Confirm,
        Rule::Lease,
        Rule::BackUp,
        Rule::Start,
    ] {
        assert!(rules.contains(&rule), "no stop is decided by {rule:?}");
    }
}
