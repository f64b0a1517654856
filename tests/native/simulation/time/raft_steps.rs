//! What is recorded beside the trace: the progress of leaders, the hints of rejections, and the steps of Raft.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use glassraft_base::{NodeId, Role};
use glassraft_run::soak::{SoakOptions, soak};
use glassraft_run::{
    Frame, InFlightMessage, MAX_RAFT_LOOK_BACK, NodeFrame, RaftStep, RaftStepTracker, RaftTrigger,
    Run, Search, SearchProgress, SeekError, StepBy,
};
use glassraft_sample::sample_size;
use glassraft_tests::chaos::{self, Dice, disturb};
use glassraft_tests::{Lab, n, put};
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{
    Action, Event, EventId, EventKind, MessageKind, NodeEvent, PeerProgress, ProgressState,
    RaftMessage, SystemKind,
};

use super::{random_run, with_max_events};

/// More than a chunk of the trace, so that frames of the past come from a key frame.
const EVENTS: u64 = 10_000;

/// Plays random runs of the systems with a Raft log. `visit` sees each after every step and action, and `judge` at its end.
fn for_random_runs(mut visit: impl FnMut(&Run), mut judge: impl FnMut(&Run)) {
    let seeds = sample_size(2, 6);
    let systems = [SystemKind::Etcd, SystemKind::Consul, SystemKind::Raft];
    for (system, seed) in systems
        .into_iter()
        .flat_map(|system| (0..seeds).map(move |seed| (system, seed)))
    {
        let options = SoakOptions::of_system(system, EVENTS);
        let recording = soak(seed, options).recording;
        let mut run = Run::new(recording.setup, seed).expect("the setup is valid");
        for recorded in recording.actions {
            while run.step_until(recorded.at).is_some() {
                visit(&run);
            }
            // After a tie in time, the run may differ from its recording.
            if run.act(recorded.action).is_ok() {
                visit(&run);
            }
        }
        judge(&run);
    }
    // These also duplicate messages, transfer the leadership, and have disks that lie.
    for seed in 0..sample_size(2, 4) {
        let mut run = Run::new(chaos::setup(), seed).expect("the setup is valid");
        let mut dice = Dice::new(seed);
        while run.trace().len() < EVENTS {
            let end = run.trace().len() + 1;
            disturb(&mut run, &mut dice, end);
            run.step();
            visit(&run);
        }
        judge(&run);
    }
}

fn name(run: &Run) -> String {
    let system = run.setup().system.name();
    let seed = run.recording().seed;
    format!("{system}, seed {seed}")
}

/// Passes each event to a function, with the frames before and after it.
fn for_each_event(run: &Run, mut visit: impl FnMut(&Event, &Frame, &Frame)) {
    let mut frame = Frame::new(run.setup().nodes);
    for (_, event) in run.trace().since(EventId(0)) {
        let before = frame.clone();
        frame.apply(event);
        visit(event, &before, &frame);
    }
}

fn all_steps(run: &Run) -> Vec<RaftStep> {
    let mut tracker = RaftStepTracker::default();
    let mut steps = Vec::new();
    for_each_event(run, |event, before, after| {
        if tracker.observe(event, before, after) {
            steps.extend(tracker.latest().map(|step| (**step).clone()));
        }
    });
    steps
}

fn shown_progress(frame: &Frame) -> Vec<Vec<PeerProgress>> {
    let nodes = frame.nodes.iter();
    nodes
        .map(|node| frame.progress_of(node.node).to_vec())
        .collect()
}

/// The present frame has the progress that the raft crate holds, and so has the same frame when it is folded later.
#[test]
fn frames_show_the_progress_that_leaders_hold() {
    let samples = std::cell::RefCell::new(Vec::new());
    let mut seen = BTreeSet::new();
    let visit = |run: &Run| {
        let frame = run.frame();
        let nodes = frame.nodes.iter();
        let held: Vec<_> = nodes.map(|node| run.real_progress(node.node)).collect();
        assert_eq!(
            shown_progress(frame),
            held,
            "{}, event {}",
            name(run),
            frame.events
        );
        seen.extend(
            held.iter()
                .flatten()
                .map(|progress| progress.state().name()),
        );
        if held.iter().filter(|peers| !peers.is_empty()).count() > 1 {
            seen.insert("two leaders");
        }
        if let Some(leader) = frame.leader() {
            let mut learners = leader.configuration.learners.iter();
            if learners.any(|learner| frame.progress(leader.node, *learner).is_some()) {
                seen.insert("learner");
            }
            if !leader.configuration.outgoing.is_empty() {
                seen.insert("joint");
            }
        }
        if frame.events.is_multiple_of(499) {
            samples.borrow_mut().push((frame.events, held));
        }
    };
    for_random_runs(visit, |run| {
        for (events, held) in samples.take() {
            let past = run.frame_after(events).expect("the trace is complete");
            assert_eq!(shown_progress(&past), held, "{}, event {events}", name(run));
        }
    });
    let wanted = [
        "joint",
        "learner",
        "probe",
        "replicate",
        "snapshot",
        "two leaders",
    ];
    assert_eq!(seen, BTreeSet::from(wanted));
}

/// A message has the same fields when it is sent, while it is in flight, and when it arrives or is lost.
#[test]
fn a_message_keeps_its_hint_on_its_way() {
    let mut hints = 0;
    let mut transfers = 0;
    let judge = |run: &Run| {
        for_each_event(run, |event, _, after| {
            let Some(message) = event.message() else {
                return;
            };
            let what = format!("{}, event {}", name(run), after.events - 1);
            let packet = message.packet;
            let is_rejection = packet.kind == MessageKind::AppendResponse && packet.reject;
            let has_hint = message.reject_hint.is_some();
            if run.setup().system == SystemKind::Raft {
                // Only the fast back-up has hints, and the rejection of an old term has none.
                let may_have_hint = is_rejection && after.raft_settings().fast_back_up();
                assert!(may_have_hint || !has_hint, "{what}");
            } else {
                assert_eq!(has_hint, is_rejection, "{what}");
            }
            hints += usize::from(is_rejection);
            transfers += usize::from(message.is_transfer);
            let same = match &event.kind {
                EventKind::Delivered { sent, .. } | EventKind::Lost { sent, .. } => {
                    run.trace().get(*sent).and_then(Event::message)
                }
                _ => after
                    .in_flight
                    .get(EventId(after.events - 1))
                    .map(InFlightMessage::message),
            };
            assert_eq!(same, Some(message), "{what}");
        });
    };
    for_random_runs(|_| {}, judge);
    assert!(
        hints > 50 && transfers > 0,
        "{hints} hints, {transfers} transfers"
    );
}

/// What a picture of the logs shows of a node.
fn raft_state(frame: &Frame, node: &NodeFrame) -> impl PartialEq + std::fmt::Debug + use<> {
    let mut peers = frame.progress_of(node.node).to_vec();
    peers.retain(|progress| progress.peer() != node.node);
    let last = node.entry(node.last_index()).map(LogEntry::term);
    (
        node.role(),
        node.term,
        node.vote,
        node.commit,
        node.last_index(),
        last,
        peers,
    )
}

/// Whatever changes at a running node changes within a step of that node.
#[test]
fn every_change_belongs_to_a_step() {
    let judge = |run: &Run| {
        let steps = all_steps(run);
        for_each_event(run, |_, before, after| {
            let id = before.events;
            let step = steps.get(steps.partition_point(|step| step.events.end <= id));
            let stepping = step
                .filter(|step| step.events.contains(&id))
                .map(|step| step.node);
            for (old, new) in before.nodes.iter().zip(&after.nodes) {
                if old.role().is_some() && stepping != Some(old.node) {
                    let what = format!("{}, event {id}, {}", name(run), old.node);
                    assert_eq!(raft_state(before, old), raft_state(after, new), "{what}");
                }
            }
        });
    };
    for_random_runs(|_| {}, judge);
}

/// The reply to an append follows from the log before the step, and a rejection's hint names an entry of that log.
#[test]
fn the_reply_to_an_append_fits_the_log() {
    let mut seen = BTreeSet::new();
    let judge = |run: &Run| {
        for step in all_steps(run) {
            let Some(append) = step.received().map(|message| message.packet) else {
                continue;
            };
            let node = &step.before;
            let index = u64::from(append.index);
            let term = u64::from(append.term);
            let is_checked = term >= node.term && index >= node.commit.max(node.first_index);
            if append.kind != MessageKind::Append || !is_checked || step.after.role().is_none() {
                continue;
            }
            let what = format!("{}, events {:?}", name(run), step.events);
            let reply = step.reply().unwrap_or_else(|| panic!("{what}: no reply"));
            let term_at = |at: u64| node.entry(at).map(LogEntry::term);
            let matches = term_at(index) == Some(append.log_term.into());
            assert_eq!(reply.packet.reject, !matches, "{what}");
            let acknowledged = append.index + u32::from(append.entries) * u32::from(matches);
            assert_eq!(reply.packet.index, acknowledged, "{what}");
            if let Some(hint) = reply.reject_hint.map(u64::from) {
                assert!(hint <= index.min(node.last_index()), "{what}");
                // The fast back-up names no term if the log is too short.
                let is_length = run.setup().system == SystemKind::Raft && index > node.last_index();
                let hinted = term_at(hint).map(|own| if is_length { 0 } else { own });
                assert!(
                    hinted.is_none_or(|own| own == u64::from(reply.packet.log_term)),
                    "{what}"
                );
            }
            seen.insert((run.setup().system, matches, step.waiting.contains(reply)));
        }
    };
    for_random_runs(|_| {}, judge);
    for system in [SystemKind::Etcd, SystemKind::Consul] {
        assert!(
            seen.contains(&(system, true, true)) && seen.contains(&(system, false, false)),
            "{seen:?}"
        );
    }
    assert!(seen.contains(&(SystemKind::Etcd, false, true)), "{seen:?}");
}

/// The messages that a step leaves waiting are sent later, exactly as they were noted, unless the node crashes first.
#[test]
fn waiting_messages_leave_as_they_were_noted() {
    let mut released = 0;
    let judge = |run: &Run| {
        let mut tracker = RaftStepTracker::default();
        let mut waiting: BTreeMap<NodeId, VecDeque<RaftMessage>> = BTreeMap::new();
        for_each_event(run, |event, before, after| {
            let queue = waiting.entry(event.node()).or_default();
            match &event.kind {
                EventKind::Node {
                    event: NodeEvent::Crashed(_),
                    ..
                } => queue.clear(),
                EventKind::Sent { packet, .. } => {
                    let is_same = |noted: &RaftMessage| Some(*noted) == event.message();
                    if let Some(place) = queue.iter().position(is_same) {
                        let mut older = queue.iter().take(place);
                        let is_overtaken = older.any(|noted| noted.packet.to == packet.to);
                        assert!(!is_overtaken, "{}, event {}", name(run), before.events);
                        queue.remove(place);
                        released += 1;
                    }
                }
                _ => {}
            }
            if tracker.observe(event, before, after)
                && let Some(step) = tracker.latest()
            {
                waiting.entry(step.node).or_default().extend(&step.waiting);
            }
        });
    };
    for_random_runs(|_| {}, judge);
    assert!(released > 1_000, "{released}");
}

/// A tracker that sees every event, one that starts anywhere, and a look back all find the same step.
#[test]
fn all_ways_to_the_latest_step_agree() {
    let run = random_run(3, EVENTS, with_max_events(1 << 20));
    let mut tracker = RaftStepTracker::default();
    let mut jumped = RaftStepTracker::default();
    for_each_event(&run, |event, before, after| {
        tracker.observe(event, before, after);
        jumped.observe(event, before, after);
        if after.events.is_multiple_of(97) {
            let latest = tracker.latest().map(|step| (**step).clone());
            assert_eq!(
                run.raft_step_at(after.events),
                latest,
                "event {}",
                after.events
            );
            jumped = RaftStepTracker::at(&run, after.events);
        }
        assert_eq!(jumped.latest(), tracker.latest(), "event {}", after.events);
    });
}

#[test]
fn stepping_forwards_and_back_visits_every_step() {
    let run = random_run(4, EVENTS, with_max_events(1 << 20));
    let steps = all_steps(&run);
    assert!(steps.len() > 100);
    for pair in steps.windows(2) {
        let [first, second] = [&pair[0], &pair[1]].map(|step| step.events.end);
        assert_eq!(
            run.next_step_end(StepBy::Raft, first),
            Ok(Some(EventId(second - 1)))
        );
        assert_eq!(
            run.previous_step_end(StepBy::Raft, second),
            Ok(Some(EventId(first - 1)))
        );
    }
    assert_eq!(
        run.previous_step_end(StepBy::Raft, steps[0].events.end),
        Ok(None)
    );
    let future = run.trace().len() + 1;
    assert_eq!(
        run.next_step_end(StepBy::Raft, future),
        Err(SeekError::Future)
    );
    assert_eq!(
        run.previous_step_end(StepBy::Raft, future),
        Err(SeekError::Future)
    );
}

/// Idle heartbeats have no notes and are no steps, so the last step of the election is forgotten after a while.
#[test]
fn an_idle_cluster_takes_no_steps() {
    let mut lab = Lab::with_leader(5, 1);
    lab.run_for(2_000_000);
    let idle = lab.run.trace().len();
    assert!(lab.run.raft_step_at(idle).is_some());
    lab.until("many heartbeats", |frame| {
        frame.events >= idle + MAX_RAFT_LOOK_BACK
    });
    let run = &lab.run;
    let mut later = run.trace().since(EventId(idle));
    assert!(later.all(|(_, event)| event.notes().is_empty()));
    assert_eq!(run.next_step_end(StepBy::Raft, idle), Ok(None));
    assert_eq!(run.raft_step_at(run.trace().len()), None);
}

/// Lets the run continue to the end of its next step.
fn next_step(run: &mut Run) -> RaftStep {
    let mut search = Search::by(run, StepBy::Raft, run.trace().len()).expect("it is the present");
    let SearchProgress::Found(last) = search.advance(run, || false) else {
        panic!("no step follows");
    };
    run.raft_step_at(last.0 + 1).expect("a step ends there")
}

#[test]
fn a_step_names_its_trigger() {
    let mut lab = Lab::with_leader(3, 1);
    lab.run_for(2_000_000);
    let leader = lab.leader();
    let follower = lab.follower();
    let latest = |run: &Run| run.raft_step_at(run.trace().len()).expect("there is one");
    lab.request(leader, put("k", "v"));
    let proposal = latest(&lab.run);
    assert_eq!(
        (proposal.node, &proposal.trigger),
        (leader, &RaftTrigger::Proposal)
    );
    assert_eq!(proposal.sent.len(), 2);
    let (Some(before), Some(after)) = proposal.progress(follower) else {
        panic!("{proposal:?}");
    };
    assert_eq!(
        (after.state(), after.next_index()),
        (ProgressState::Replicate, before.next_index() + 1)
    );
    lab.run_for(1_000_000);
    lab.crash(leader);
    assert_eq!(
        latest(&lab.run).trigger,
        RaftTrigger::Action(Action::Crash { node: leader }.into())
    );
    let timeout = next_step(&mut lab.run);
    assert!(
        matches!(timeout.trigger, RaftTrigger::Timeout(_)),
        "{timeout:?}"
    );
    assert_ne!(timeout.after.role(), Some(Role::Follower));
}

/// The console can pause at a rejection and at the retry, and prints what the leader believes.
#[test]
fn conditions_follow_the_repair_of_a_log() {
    let mut lab = Lab::with_leader(3, 1);
    let mut type_line = |line: &str| {
        let entry = lab.type_line(n(1), line);
        (
            entry.exit,
            glassraft_tests::printed(&entry),
            lab.run.raft_step_at(lab.run.trace().len()),
        )
    };
    let preparation = [
        "until quiet",
        "transfer n1",
        "until leader n1 and quiet",
        "kill n3",
        "etcdctl put a 1",
        "etcdctl put b 2",
        "transfer n2",
        "until leader n2 and quiet",
        "restart n3",
        "expect rejections = 0",
    ];
    for line in preparation {
        let (exit, printed, _) = type_line(line);
        // n1 may lead already.
        assert!(
            exit == Some(0) || line == "transfer n1",
            "{line}: {printed}"
        );
    }
    let (_, _, step) = type_line("until rejections of n3 = 1");
    let rejection = step.expect("n3 has rejected an append");
    let hint = rejection.reply().and_then(|reply| reply.reject_hint);
    let last = rejection.before.last_index();
    assert_eq!((rejection.node, hint.map(u64::from)), (n(3), Some(last)));

    let (_, _, latest) = type_line(&format!("until next-index n3 = {}", last + 1));
    let retry = latest.expect("n2 has tried again");
    assert_eq!(retry.received(), rejection.reply());
    assert_eq!(u64::from(retry.sent[0].packet.index), last);
    let (_, table, _) = type_line("show --progress");
    let row = format!("n2 {} n3 {} 0 probe", retry.after.term, last + 1);
    let mut rows = table
        .lines()
        .map(|line| line.split_whitespace().collect::<Vec<_>>().join(" "));
    assert!(rows.any(|shown| shown == row), "{table}");

    for (condition, actual) in [
        ("match-index n3 > 0", "n2 has match-index 0 for n3"),
        ("match-index n3 = 0 on n1", "n1 keeps no match-index for n3"),
    ] {
        let (exit, printed, _) = type_line(&format!("expect {condition}"));
        assert!(exit == Some(1) && printed.contains(actual), "{printed}");
    }
    let repaired = format!("until match-index n3 = {} on n2", retry.after.last_index());
    for line in [
        &*repaired,
        "expect rejections of n1 = 0 and rejections >= 1",
    ] {
        assert_eq!(type_line(line).0, Some(0), "{line}");
    }
}
