//! What each question has to bring about, read from frames and events without any knowledge of its script.

use glassraft_base::etcd_api::Response;
use glassraft_base::{NodeId, Role};
use glassraft_explanation::narration::Subject;
use glassraft_explanation::quorum::reaches;
use glassraft_lessons::fresh_values::fresh_values;
use glassraft_lessons::questions::{Arrangement, WhatIf, first_key};
use glassraft_run::check::RunObserver;
use glassraft_run::{Frame, NodeFrame, NodeState, Run};
use glassraft_world::{EventId, EventKind, MessageKind, NodeEvent, ProgramEvent};

macro_rules! demand {
    ($($holds:expr),+) => {{
        $(let holds: bool = $holds;
        holds.then_some(()).ok_or(stringify!($holds))?;)+
    }};
}

/// A run some time after a question.
struct Aftermath<'a> {
    run: &'a Run,
    /// Before the first action, and at the moment that the app shows.
    before: Frame,
    shown: Frame,
    /// The first two values that the question may have written.
    values: Vec<String>,
    key: &'static str,
}

/// Asks a question, lets time pass, and names what is amiss.
pub(super) fn check(question: WhatIf, run: &mut Run) -> Result<(), String> {
    let first = run.action_count();
    let values = fresh_values(run).take(2).collect();
    let arranged = Arrangement::Question(question)
        .play(run)
        .map_err(|error| format!("{error:?}"))?;
    run.advance(run.now() + 4_000_000);
    // An election can take many rounds.
    let limit = run.now() + 20_000_000;
    if question != WhatIf::ShortTimeouts {
        while run.frame().followed_leader().is_none() && run.step_until(limit).is_some() {}
        run.advance(run.now() + 2_000_000);
    }
    let start = run.action(first).ok_or("no action")?.1.events.start;
    let frame = |events| run.frame_after(events).expect("it is recorded");
    let aftermath = Aftermath {
        run,
        before: frame(start),
        shown: frame(arranged.shown.events),
        values,
        key: first_key(run.setup().system),
    };
    let mut observer = RunObserver::new();
    demand!(
        observer.catch_up(run.trace()).is_ok(),
        observer.violations() == 0
    );
    if matches!(question, WhatIf::AddNode | WhatIf::RemoveLeader)
        && is_rightly_refused(run, &aftermath.before)
    {
        return Ok(());
    }
    Ok(aftermath.check_faults(question)?)
}

/// Whether etcd has refused a membership change at a node that reaches too few voters to spare one.
fn is_rightly_refused(run: &Run, before: &Frame) -> bool {
    run.trace().since(EventId(before.events)).any(|(_, event)| {
        let EventKind::Responded { node, result, .. } = &event.kind else {
            return false;
        };
        // The new node may already be answering other clients.
        let Some(asked) = before.node(*node) else {
            return false;
        };
        let voters = &asked.configuration.voters;
        result.is_err()
            && voters
                .iter()
                .filter(|voter| reaches(before, *node, **voter))
                .count()
                <= voters.len().div_ceil(2)
    })
}

fn count(frame: &Frame, fits: impl Fn(&NodeFrame) -> bool) -> usize {
    frame.nodes.iter().filter(|node| fits(node)).count()
}

fn has_logged(node: &NodeFrame, value: &str) -> bool {
    let mut synced = node
        .newest_entries()
        .filter(|entry| entry.index() <= node.synced);
    synced.any(|entry| Subject::of_entry(entry).value() == Some(value.as_bytes()))
}

fn is_down(node: &NodeFrame) -> bool {
    node.state == NodeState::Down
}

impl Aftermath<'_> {
    fn events_after(&self, frame: &Frame) -> impl Iterator<Item = &EventKind> {
        self.run
            .trace()
            .since(EventId(frame.events))
            .map(|(_, event)| &event.kind)
    }

    /// Whether a frame from the shown one on fits.
    fn ever(&self, fits: impl Fn(&Frame) -> bool) -> bool {
        let mut frame = self.shown.clone();
        fits(&frame)
            || self
                .run
                .trace()
                .since(EventId(frame.events))
                .any(|(_, event)| {
                    frame.apply(event);
                    fits(&frame)
                })
    }

    fn holds(&self, node: &NodeFrame, value: &str) -> bool {
        node.value(self.key).as_deref() == Some(value.as_bytes())
    }

    fn is_ever_applied(&self, value: &str) -> bool {
        self.ever(|frame| count(frame, |node| self.holds(node, value)) > 0)
    }

    /// How many nodes take a role in a term.
    fn became(&self, wanted: Role, in_term: u64) -> usize {
        let fitting = self.events_after(&self.before).filter(|kind| {
            matches!(kind, EventKind::Node { event: NodeEvent::Became { role, term, .. }, .. } if (*role, *term) == (wanted, in_term))
        });
        fitting.count()
    }

    /// The node of the last action, as it is shown.
    fn target(&self) -> &NodeFrame {
        let last = self.run.recording().actions.last().expect("there is one");
        &self.shown.nodes[last.action.node().index()]
    }

    /// Whether a client reads the value that this node has.
    fn reads_from(&self, node: &NodeFrame) -> bool {
        let held = node.value(self.key);
        self.events_after(&self.before).any(|kind| match kind {
            EventKind::Responded { result, .. } => {
                matches!(&**result, Ok(Response::Range(range)) if range.kvs.iter().any(|kv| held.as_deref() == Some(&kv.value[..])))
            }
            EventKind::Program { event: ProgramEvent::Printed(output), .. } => held.as_deref() == Some(output.text.trim_matches('"').as_bytes()),
            _ => false,
        })
    }

    fn new_cuts(&self) -> Vec<NodeId> {
        let links = self.shown.links.iter();
        let cut =
            links.filter(|(from, to, link)| link.cut && !self.before.links.get(*from, *to).cut);
        cut.map(|(from, ..)| from).collect()
    }

    fn check_faults(&self, question: WhatIf) -> Result<(), &'static str> {
        let shown = &self.shown;
        let end = self.run.frame();
        let network = &self.run.setup().network;
        let mut links = shown.links.iter().map(|(_, _, link)| link);
        match question {
            WhatIf::Restart => {
                demand!(count(&self.before, is_down) > 0, count(shown, is_down) == 0);
            }
            WhatIf::Resume => {
                demand!(count(shown, |node| matches!(node.state, NodeState::Paused(_))) == 0);
            }
            WhatIf::Heal => demand!(links.all(|link| !link.cut)),
            WhatIf::UsualTiming => demand!(
                links.all(|it| it.latency.is_none_or(|own| own == network.latency)
                    && it.loss_ppm <= Some(0)),
                count(shown, |node| shown.given_timeouts(node.node).is_some()) == 0
            ),
            WhatIf::AllRestart => demand!(
                count(shown, |node| node.role().is_some()) == 0,
                count(end, is_down) == 0
            ),
            WhatIf::AddNode => self.check_newcomer()?,
            _ => self.check_writes(question, self.before.followed_leader().ok_or("no leader")?)?,
        }
        Ok(())
    }

    fn check_writes(&self, question: WhatIf, leader: &NodeFrame) -> Result<(), &'static str> {
        let shown = &self.shown;
        let end = self.run.frame();
        let value = &self.values[0];
        let majority = leader.configuration.voters.len() / 2 + 1;
        let disks = |frame: &Frame| count(frame, |node| has_logged(node, value));
        let has_crashed = is_down(&shown.nodes[leader.node.index()]);
        let survives = end
            .leader()
            .is_some_and(|new| has_logged(new, value) || self.holds(new, value));
        match question {
            WhatIf::CrashMidWrite => demand!(has_crashed, disks(shown) == 1, survives),
            WhatIf::CrashUnsent => demand!(
                has_crashed,
                disks(shown) == 1,
                disks(end) == 0,
                !self.is_ever_applied(value)
            ),
            WhatIf::CrashAtMajority => demand!(has_crashed, disks(shown) == majority, survives),
            WhatIf::CrashAfterOk => demand!(
                has_crashed,
                disks(shown) >= majority,
                count(shown, |node| self.holds(node, value)) == 0,
                survives || end.followed_leader().is_none()
            ),
            WhatIf::BothSides => demand!(
                shown.followed_leader().is_none(),
                self.ever(|frame| disks(frame) > 0),
                disks(end) == 0,
                !self.is_ever_applied(value),
                self.holds(&end.nodes[leader.node.index()], &self.values[1])
            ),
            WhatIf::MajorityCrashes => demand!(
                count(shown, is_down) >= majority,
                disks(end) > 0,
                !self.is_ever_applied(value)
            ),
            WhatIf::FollowerWrite => demand!(
                self.target().role() == Some(Role::Follower),
                self.is_ever_applied(value)
            ),
            WhatIf::CutFollowerLink => demand!(
                self.new_cuts().len() == 2,
                !self.new_cuts().contains(&leader.node),
                survives
            ),
            WhatIf::SeveralKeys => demand!(
                self.ever(|frame| count(frame, |node| node
                    .value("x")
                    .and(node.value("y"))
                    .is_some())
                    >= majority),
                count(end, |node| node.value("x").is_none()
                    && node.value("y").is_some())
                    >= majority
            ),
            _ => self.check_others(question, leader)?,
        }
        Ok(())
    }

    fn check_others(&self, question: WhatIf, old: &NodeFrame) -> Result<(), &'static str> {
        let shown = &self.shown;
        let end = self.run.frame();
        let target = self.target();
        let leader = shown.leader().map_or(old, |own| &**own);
        let next = old.term + 1;
        let has_caught_up = || end.nodes[target.node.index()].applied >= leader.commit;
        let voters = end
            .followed_leader()
            .map_or(&[][..], |new| &new.configuration.voters);
        let mut later = self.events_after(shown);
        let rivals = || {
            count(shown, |node| {
                node.role() == Some(Role::Candidate) && node.term == next
            })
        };
        match question {
            WhatIf::SplitVote => demand!(rivals() >= 2, self.became(Role::Leader, next) == 0),
            WhatIf::EqualTimeouts => demand!(
                self.became(Role::Candidate, next) >= 2,
                self.became(Role::Leader, next) == 0,
                count(end, |node| matches!(node.state, NodeState::Up(_)) && node.election_timer.is_some_and(|timer| timer.duration() != 1_000_000)) == 0
            ),
            WhatIf::ShortTimeouts => demand!(count(end, |node| node.term > next + 5) >= 2),
            WhatIf::SlowLeader => demand!(leader.state == NodeState::Paused(Role::Leader)),
            WhatIf::SlowNetwork => demand!(self.ever(|frame| frame.in_flight.iter().any(|it| it.arrives_at >= Some(it.sent_at + 500_000)))),
            WhatIf::MissedWrites => demand!(leader.commit >= old.last_index() + 30, !has_logged(target, &self.values[0]), has_caught_up()),
            WhatIf::Snapshot => demand!(
                later.any(|kind| matches!(kind, EventKind::Delivered { packet, .. } if (packet.kind, packet.to) == (MessageKind::Snapshot, target.node))),
                has_caught_up()
            ),
            WhatIf::Read => demand!(self.reads_from(&end.nodes[leader.node.index()])),
            WhatIf::StaleRead => demand!(self.reads_from(target), target.value(self.key) != leader.value(self.key)),
            WhatIf::CutLeaderLink => demand!(self.new_cuts().len() == 2, self.new_cuts().contains(&old.node)),
            WhatIf::RemoveLeader => demand!(!voters.contains(&old.node), voters.len() + 1 == old.configuration.voters.len()),
            _ => return Err("the question has no check"),
        }
        Ok(())
    }

    fn check_newcomer(&self) -> Result<(), &'static str> {
        let end = self.run.frame();
        let leader = end.followed_leader().ok_or("no leader")?;
        // In the paper's Raft, the leader uses the new configuration from the shown moment on.
        let earlier = self
            .run
            .frame_at(self.shown.at - 1)
            .expect("it is recorded");
        let old = &earlier.leader().ok_or("no leader before")?.configuration;
        let has_joined = |node: &NodeFrame| {
            !old.is_voter(node.node)
                && leader.configuration.is_voter(node.node)
                && node.applied > earlier.max_commit()
        };
        demand!(count(end, has_joined) == 1);
        Ok(())
    }
}
