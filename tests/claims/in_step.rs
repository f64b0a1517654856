//! While random actions are played, the caption, the outcome and the panel keep in step with the picture.

use glassraft_base::{NodeId, Role};
use glassraft_explanation::outcome::{Finding, Outcome};
use glassraft_explanation::quorum::{has_quorum, working_leader};
use glassraft_explanation::story::{Content, Phase, Rank, Stage};
use glassraft_run::{Frame, NodeFrame, Run};
use glassraft_world::{MessageKind, SystemKind};
use rand::{Rng, SeedableRng};
use rand_pcg::Pcg64;

use crate::session::{Store, View};
use crate::texts::Voice;

use super::alternatives::{self, at_rest};
use super::endings::{self, SYSTEMS, caption};
use super::moment::named_entry;
use super::played::{Findings, check_shown};
use super::scripted::{Move, scripts};
use super::{conclude, sampled_seeds};

const FRAME_MS: f64 = 200.0;
const ACTIONS_PER_RUN: usize = 8;

/// A caption about a phase, with the state in which that phase began.
struct Shown {
    phase: Phase,
    text: String,
    then: Frame,
}

impl Shown {
    /// Whether the picture shows what the caption has yet to come to.
    fn is_behind(&self, system: SystemKind, now: &Frame) -> bool {
        let any = |has_moved: &dyn Fn(&NodeFrame, &NodeFrame) -> bool| {
            let mut pairs = self.then.nodes.iter().zip(&now.nodes);
            pairs.any(|(was, is)| has_moved(was, is))
        };
        // A leader of ZooKeeper counts only once a majority has synchronised with it.
        let has_won = system != SystemKind::ZooKeeper
            && any(&|was, is| is.role() == Some(Role::Leader) && was.role() != Some(Role::Leader));
        let value = self
            .text
            .split(' ')
            .find(|word| word.ends_with(char::is_numeric) && word.contains('v'));
        let commits = || {
            any(&|was, is| {
                value
                    .is_some_and(|name| named_entry(name, is, was.commit + 1..=is.commit).is_some())
            })
        };
        let names_old_term = any(&|was, is| {
            self.text.starts_with(&format!("{} ", is.node))
                && self
                    .text
                    .contains(&format!("an election for term {}", was.term))
                && is.vote == Some(is.node)
                && is.term > was.term
        });
        has_won
            || names_old_term
            || match self.phase.content {
                Content::Timers { .. } => any(&|was, is| {
                    is.term > was.term && is.vote == Some(is.node) && has_quorum(now, is.node)
                }),
                Content::Request { .. } => commits(),
                Content::Copies { leader, .. } if system != SystemKind::Redis => {
                    let index = self.then.nodes[leader.index()].last_index();
                    let is_acknowledged = now.in_flight.iter().any(|flight| {
                        let packet = &flight.packet;
                        (packet.kind, packet.to, packet.reject)
                            == (MessageKind::AppendResponse, leader, false)
                            && now.last_entry_in(packet) >= Some(index)
                            && flight.arrives_at.is_some()
                            && !flight.is_delayed
                            && !now.links.get(packet.from, leader).cut
                    });
                    commits() || is_acknowledged
                }
                Content::Acknowledgements { .. } => any(&|was, is| {
                    is.role() == Some(Role::Leader)
                        && was.commit < was.last_index()
                        && is.commit >= was.last_index()
                }),
                Content::Stop | Content::Rival { .. }
                    if self.phase.stage == Stage::Candidate && system.has_raft_log() =>
                {
                    any(&|was, is| {
                        let candidate = is
                            .vote
                            .filter(|node| *node != is.node)
                            .and_then(|node| now.node(node));
                        // A vote in a term that the candidate has given up belongs to no phase.
                        (was.term, was.vote) != (is.term, is.vote)
                            && candidate.is_some_and(|own| {
                                (own.role(), own.term) == (Some(Role::Candidate), is.term)
                                    && has_quorum(now, own.node)
                            })
                    })
                }
                _ => false,
            }
    }
}

/// Whether what an outcome says about the leadership still holds in a frame.
fn still_holds(outcome: &Outcome, frame: &Frame, run: &Run) -> bool {
    let lasts = |node| {
        let mut future = run.fork().expect("the world can be copied");
        future.advance(run.now() + 10_000_000);
        working_leader(future.frame())
            .is_some_and(|own| (own.node, own.term) == (node, frame.nodes[own.node.index()].term))
    };
    let leader = working_leader(frame);
    outcome.findings.iter().all(|finding| match *finding {
        Finding::TookOver { leader: node, .. }
        | Finding::StillLeads(node, _)
        | Finding::StillPrimary(node, _)
        | Finding::CaughtUp(_, node)
        | Finding::Unreached(node, _)
        | Finding::TooFewDisks(node, _)
        | Finding::FullDisk(node)
        | Finding::Unaware(node) => frame.nodes[node.index()].role() == Some(Role::Leader),
        Finding::NoQuorum(_) => leader.is_none(),
        // Leaders that come and go are what the outcome is about, but none of them may be going to last.
        Finding::Unstable { .. } => leader.is_none_or(|own| !lasts(own.node)),
        _ => true,
    })
}

/// Whether the panel lists the lines of its story in the order in which the story has recorded them.
fn is_in_order(view: &View) -> bool {
    view.throttled.insight.story.as_ref().is_none_or(|story| {
        let outline = story.outline();
        let listed = Vec::from_iter(outline.iter().flat_map(|item| item.lines.iter().copied()));
        // A line about several nodes has the event of the last of them.
        let of_one_node = listed.iter().filter(|line| line.nodes.len() == 1);
        listed.len() == story.lines.len() && of_one_node.map(|line| line.event).is_sorted()
    })
}

/// Watches one run, frame by frame.
struct Watcher<'a> {
    store: Store,
    /// The seed and the actions so far.
    at: String,
    shown: Option<Shown>,
    /// The outcomes that have been the caption, the present one last.
    outcomes: Vec<Outcome>,
    had_outcome: bool,
    findings: &'a mut Findings,
}

impl<'a> Watcher<'a> {
    fn new(system: SystemKind, nodes: u8, seed: u64, findings: &'a mut Findings) -> Self {
        Self::of(
            at_rest(system, nodes, seed),
            format!("{system:?}, seed {seed}"),
            findings,
        )
    }

    fn of(store: Store, name: String, findings: &'a mut Findings) -> Self {
        store.play_still(0.0);
        Self {
            store,
            at: name,
            shown: None,
            outcomes: Vec::new(),
            had_outcome: false,
            findings,
        }
    }

    fn play(&mut self, frames: i32) {
        for _ in 0..frames {
            self.check_frame();
            self.store.play_still(FRAME_MS);
        }
    }

    fn complain(&mut self, fault: &str) {
        let text = caption(&self.store);
        let found = format!(
            "{}: {fault} “{text}” at {} µs",
            self.at,
            self.store.view().now
        );
        self.findings.add(&format!("{fault} {text}"), found);
    }

    fn act(&mut self, node: NodeId, line: &str) {
        let before = self.store.view();
        self.store.type_still(node, line);
        self.at = format!("{}; {node}$ {line}", self.at);
        let view = self.store.view();
        let has_events = view.frame.events > before.frame.events;
        if has_events && view.phase().is_none_or(|phase| phase.at != view.now) {
            self.complain("the action is not told, but");
        }
    }

    fn check_frame(&mut self) {
        let view = self.store.view();
        let system = view.setup.system;
        if self.shown.as_ref().map(|shown| &shown.phase) != view.phase() {
            self.turn_to(view.phase());
        }
        if self
            .shown
            .as_ref()
            .is_some_and(|shown| shown.is_behind(system, &view.frame))
        {
            self.complain("the picture is ahead of");
        }
        if let Some(outcome) = view.outcome() {
            if !self
                .store
                .query(|session| still_holds(outcome, &view.frame, session.run()))
            {
                self.complain("this is no longer true:");
            }
            if self.outcomes.last() != Some(outcome) {
                self.outcomes.push(outcome.clone());
            } else if !self.had_outcome {
                self.complain("this has returned:");
            }
        }
        self.had_outcome = view.outcome().is_some();
        if !is_in_order(&view) {
            self.complain("the panel is out of order beside");
        }
    }

    fn turn_to(&mut self, phase: Option<&Phase>) {
        let previous = self.shown.take();
        let Some(phase) = phase else {
            return;
        };
        let text = caption(&self.store);
        if phase.rank != Rank::Action && previous.is_some_and(|last| last.text == text) {
            self.complain("this is repeated:");
        }
        check_shown(&self.store, &[], &self.at, self.findings);
        self.store.show_in(Voice::Technical);
        let then = self
            .store
            .query(|session| session.run().frame_after(phase.events));
        self.shown = Some(Shown {
            phase: phase.clone(),
            text,
            then: then.expect("it is recorded"),
        });
    }
}

fn watch(system: SystemKind, seed: u64, findings: &mut Findings) {
    let mut random = Pcg64::seed_from_u64(seed);
    let nodes = [3, 4, 5, 5, 7][(seed / 2 % 5) as usize];
    let mut watcher = Watcher::new(system, nodes, seed, findings);
    for _ in 0..ACTIONS_PER_RUN {
        let view = watcher.store.view();
        let (node, line) = if system.is_alternative() {
            alternatives::action(&view, &mut random)
        } else {
            endings::action(&view, &mut random)
        };
        watcher.act(node, &line);
        watcher.play(random.gen_range(1..150));
    }
}

#[test]
fn the_caption_follows_a_node_that_is_cut_off_from_term_to_term() {
    let mut findings = Findings::default();
    let mut has_stood_in_vain = false;
    for seed in 0..6 {
        let mut watcher = Watcher::new(SystemKind::Etcd, 5, seed, &mut findings);
        let leader = watcher
            .store
            .view()
            .frame
            .leader()
            .expect("the cluster is at rest")
            .node;
        watcher
            .store
            .type_still(leader, &format!("partition {leader} | rest"));
        watcher.store.type_still(leader, "etcdctl put k v");
        for _ in 0..200 {
            watcher.play(1);
            let view = watcher.store.view();
            has_stood_in_vain |= view
                .phase()
                .is_some_and(|phase| phase.content == Content::StandsInVain(leader));
        }
    }
    conclude("Phases of a node that is cut off", findings);
    assert!(has_stood_in_vain);
}

#[test]
fn captions_keep_in_step_in_etcd_and_the_papers_raft() {
    let mut findings = Findings::default();
    for seed in sampled_seeds(10, 0..1_000) {
        watch(SYSTEMS[(seed % 2) as usize], seed, &mut findings);
    }
    conclude("Phases", findings);
}

#[test]
fn captions_keep_in_step_in_redis_zookeeper_and_consul() {
    let mut findings = Findings::default();
    for system in alternatives::SYSTEMS {
        for seed in sampled_seeds(3, 0..100) {
            watch(system, seed, &mut findings);
        }
    }
    conclude("Phases of other systems", findings);
}

#[test]
fn captions_keep_in_step_in_rare_situations() {
    let mut findings = Findings::default();
    for script in scripts(include_str!("rare/phases.txt")) {
        let store = Store::stepping_through_with(script.setup, script.seed);
        store.skip_still();
        let mut watcher = Watcher::of(store, script.name.to_owned(), &mut findings);
        for next in script.moves {
            match next {
                Move::Type(node, line) => watcher.act(node, &line),
                Move::Play(frames) => watcher.play(frames),
                _ => panic!("{}: {next:?} does not play", script.name),
            }
        }
    }
    conclude("Phases of rare situations", findings);
}
