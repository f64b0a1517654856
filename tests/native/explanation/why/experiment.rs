//! Tests the answers by experiment, in random states with all the faults of `soak`.
//!
//! Each open goal of a state is tried in copies of the world. If it is called blocked or impossible, the first copy runs on unchanged, and
//! must not reach it. The second copy takes the offered repairs, and must reach the goal or learn why that is impossible. One fault can
//! hide another, so a goal that is still open much later is asked about again, and the new repairs are taken too.

use std::rc::Rc;

use glassraft_base::Micros;
use glassraft_raft::Order;
use glassraft_reasons::{Answer, Moment, Outlook, Status, why};
use glassraft_run::soak::{SoakOptions, soak};
use glassraft_run::{Frame, NodeFrame, NodeState, Recording, Replay, ReplayTarget, Run};
use glassraft_sample::{report, sample_size};
use glassraft_world::{Action, SystemKind, Workload};

use super::goals::Goal;

const STEP_US: Micros = 50_000;

/// How long a goal that is called blocked is watched.
const WATCH_US: Micros = 20_000_000;

/// How long a goal may take before it is asked about again.
const PATIENCE_US: Micros = 15_000_000;

/// How often a goal is asked about. Messages that were sent over a slow link can take minutes.
const MAX_ROUNDS: usize = 16;

#[test]
fn the_reasons_of_etcd_hold_in_random_states() {
    check_states(SystemKind::Etcd);
}

#[test]
fn the_reasons_of_the_papers_raft_hold_in_random_states() {
    check_states(SystemKind::Raft);
}

#[test]
fn the_experiment_fails_if_a_kind_of_obstacle_is_left_out() {
    let blind_spots: [(&str, Blindness); 4] = [
        ("cut links", |frame| frame.links = Rc::default()),
        ("full disks", |frame| {
            change_nodes(frame, |own| own.machine.disk_full = false);
        }),
        ("pauses", |frame| {
            change_nodes(frame, |own| {
                if let NodeState::Paused(role) = own.state {
                    own.state = NodeState::Up(role);
                }
            });
        }),
        ("crashes", |frame| {
            change_nodes(frame, |own| {
                if own.state == NodeState::Down {
                    own.state = NodeState::Up(glassraft_base::Role::Follower);
                }
            });
        }),
    ];
    for system in [SystemKind::Etcd, SystemKind::Raft] {
        for (kind, blindness) in blind_spots {
            let fails = |seed| {
                State::random(system, seed, blindness)
                    .check(&mut Counts::default())
                    .is_err()
            };
            assert!((0..500).any(fails), "{system:?} passes without {kind}");
        }
    }
}

fn check_states(system: SystemKind) {
    let mut counts = Counts::default();
    let failures = (0..sample_size(150, 2_000)).filter_map(|seed| {
        let failure = State::random(system, seed, |_| {})
            .check(&mut counts)
            .err()?;
        Some(format!("seed {seed}: {failure}"))
    });
    let failures = Vec::from_iter(failures);
    report(&format!("{counts:?}"));
    assert!(failures.is_empty(), "{}", failures.join("\n"));
    assert!(
        50 * counts.unknown <= counts.answers,
        "too many answers cannot tell: {counts:?}"
    );
    assert!(counts.blocked > 0 && counts.repaired > 0, "{counts:?}");
    assert!(
        20 * counts.repaired_again <= counts.repaired,
        "too many repairs are not enough: {counts:?}"
    );
}

/// Hides a kind of fault in the frame that the answers see.
type Blindness = fn(&mut Frame);

fn change_nodes(frame: &mut Frame, change: fn(&mut NodeFrame)) {
    frame.nodes.iter_mut().map(Rc::make_mut).for_each(change);
}

/// What has become of the open goals.
#[derive(Debug, Default)]
struct Counts {
    answers: usize,
    unknown: usize,
    blocked: usize,
    /// The goals for which the first answer has offered repairs.
    repaired: usize,
    /// Those of them that needed further repairs.
    repaired_again: usize,
    /// The goals that needed repairs although the first answer had offered none.
    repaired_later: usize,
    reached: usize,
    impossible: usize,
}

/// A moment of a soak, at which its clients have stopped sending new requests.
struct State {
    recording: Rc<Recording>,
    delay_us: Micros,
    blindness: Blindness,
}

impl State {
    fn random(system: SystemKind, seed: u64, blindness: Blindness) -> Self {
        let events = 500 + seed * 7_919 % 5_000;
        Self {
            recording: Rc::new(soak(seed, SoakOptions::of_system(system, events)).recording),
            delay_us: seed * 104_729 % 300_000,
            blindness,
        }
    }

    fn copy(&self) -> Run {
        let mut replay = Replay::new(Rc::clone(&self.recording), ReplayTarget::LastAction).unwrap();
        replay.advance(|| false).unwrap();
        let mut run = replay.into_run().unwrap();
        run.advance(run.now() + self.delay_us);
        let workload = Workload {
            clients: 0,
            ..Workload::default()
        };
        run.act(Action::Workload { workload }).unwrap();
        run
    }

    fn ask(&self, run: &Run, goal: &Goal) -> Option<Answer> {
        let mut frame = run.frame().clone();
        (self.blindness)(&mut frame);
        why(
            Moment {
                frame: &frame,
                ..Moment::of(run)
            },
            &goal.question(),
        )
        .ok()
    }

    fn check(&self, counts: &mut Counts) -> Result<(), String> {
        let run = self.copy();
        for goal in Goal::open_in(&run) {
            let answer = self
                .ask(&run, &goal)
                .ok_or(format!("{goal:?} is not found"))?;
            let failure =
                |what: String| format!("{goal:?} {what}\n  at first: {}", described(&answer));
            counts.answers += 1;
            counts.unknown += usize::from(answer.status == Status::Unknown);
            counts.blocked += usize::from(answer.status == Status::Blocked);
            if matches!(answer.status, Status::Blocked | Status::Impossible)
                && runs_to(&mut self.copy(), &goal, WATCH_US)
            {
                return Err(failure("is reached without any repair".to_owned()));
            }
            if answer.status != Status::Unknown {
                self.follow_advice(&goal, counts).map_err(failure)?;
            }
        }
        Ok(())
    }

    /// Takes the repairs that the answers offer, until the goal is reached or impossible.
    fn follow_advice(&self, goal: &Goal, counts: &mut Counts) -> Result<(), String> {
        let mut run = self.copy();
        let mut repaired_in = Vec::new();
        let mut last = None;
        for round in 0..MAX_ROUNDS {
            let answer = self.ask(&run, goal).ok_or("is forgotten")?;
            let start = run.trace().len();
            for action in answer.repairs.iter().flat_map(|repair| &repair.actions) {
                run.act(action.clone())
                    .map_err(|error| format!("has a repair that fails: {action:?}: {error}"))?;
            }
            if !answer.repairs.is_empty() {
                repaired_in.push(round);
            }
            if let Some(leader) = run.frame().leader().map(|own| own.node)
                && answer.outlook == Some(Outlook::NextCommitOverrules)
            {
                // Only the paper's Raft has this order, and only it needs a write.
                let _refused = run.act(Order::Propose { count: 1 }.at(leader));
            }
            let is_over = matches!(answer.status, Status::Impossible | Status::Unknown);
            if is_over || goal.is_reached(&run, start) || runs_to(&mut run, goal, PATIENCE_US) {
                let was_offered = repaired_in.first() == Some(&0);
                counts.repaired += usize::from(was_offered);
                counts.repaired_again += usize::from(was_offered && repaired_in.len() > 1);
                counts.repaired_later += usize::from(!was_offered && !repaired_in.is_empty());
                counts.unknown += usize::from(answer.status == Status::Unknown);
                counts.impossible += usize::from(answer.status == Status::Impossible);
                counts.reached += usize::from(!is_over);
                return Ok(());
            }
            last = Some(answer);
        }
        Err(format!(
            "stays open\n  at last: {}",
            last.as_ref().map(described).unwrap_or_default()
        ))
    }
}

/// Runs on for a while, and returns whether the goal is reached.
fn runs_to(run: &mut Run, goal: &Goal, span_us: Micros) -> bool {
    (0..span_us / STEP_US).any(|_| {
        let start = run.trace().len();
        run.advance(run.now() + STEP_US);
        goal.is_reached(run, start)
    })
}

fn described(answer: &Answer) -> String {
    let sentences = answer.sentences().into_iter().map(|it| it.to_string());
    let nodes = answer
        .nodes
        .iter()
        .map(|own| format!("[{} {}]", own.node, own.label()));
    format!(
        "{:?}: {}",
        answer.status,
        Vec::from_iter(sentences.chain(nodes)).join(" ")
    )
}
