//! Gathers what the app shows of a session from the session's parts.

use std::rc::Rc;

use glassraft_base::Micros;
use glassraft_console::ConsoleEntry;
use glassraft_explanation::narration::Situation;
use glassraft_run::check::{Completion, Linearizability, OperationOutcome};
use glassraft_world::promises::{Promise, Verdict};

use super::cluster::player::Player;
use super::cluster::seen_by_node::narrowed;
use super::cluster::time::shown_moment::ViewKind;
use super::cluster::time::timeline::TimelineWindow;
use super::cluster::time::wait::WaitStatus;
use super::cluster::what_happens_if::{answered_question, offered_questions, running_question};
use super::state::Session;
use super::view::{FollowedCluster, JudgedOperations, ThrottledView, Violation};

pub(super) fn throttled_view(session: &Session) -> ThrottledView {
    let Session {
        player,
        coursework,
        undo,
        futures,
        remote,
        ..
    } = session;
    let ViewKind {
        frame,
        now,
        caption,
        ..
    } = player.playback.picture();
    let record = player.run().trace();
    // What a lesson does next begins at the time of its pause.
    let timeline_end = match player.script() {
        Some(_) => player.visible_end().saturating_sub(1),
        None => player.end(),
    };
    let insight = player.insight();
    let whole = ThrottledView {
        knowledge: None,
        perception: None,
        frame: frame.clone(),
        now: *now,
        situation: Rc::new(Situation::of_system(frame, player.setup().system)),
        step: insight.stop.as_ref().map_or_else(
            || player.playback.picture().latest_step(),
            |stop| stop.step.clone(),
        ),
        caption: caption.clone(),
        timeline: Rc::new(TimelineWindow::around(
            window_start(player),
            timeline_end,
            player.run(),
        )),
        actions: player.recording().actions.len(),
        prepared: player.origin.prepared(),
        questions: offered_questions(player),
        answered_question: answered_question(player, undo),
        running_question: running_question(player, undo),
        futures: futures.offered(player, &insight),
        forecast: futures.forecast(player).map(Rc::new),
        undoable: undo.undoable(player),
        redoable: undo.redoable(player),
        other_ending: undo.other_ending(player),
        promises: promises(player),
        undecided: player.console.observer().undecided_so_far(),
        explanation: session.programs().explanation(),
        insight,
        // The app cannot see the logs and links of a real cluster.
        standing: if session.is_real() {
            None
        } else {
            player.standing().map(Rc::new)
        },
        judged: judged(player),
        unchecked: player.findings.has_unchecked_events(),
        branches: Rc::new(player.branches.list().collect()),
        branch: player.branch(),
        dropped: record.dropped(),
        recorded: record.len(),
        wait_status: wait_status(player),
        has_just_acted: player.playback.wait().has_acted(),
        findings: Rc::clone(player.findings.of_branches()),
        lesson: session.lesson_view(),
        task: coursework.task_view(player.playback.shown()),
        cluster: remote.as_ref().map(|cluster| FollowedCluster {
            may_act: player.may_act_remotely(),
            confirmed: cluster.follower.confirmed(),
            is_behind: cluster.is_behind(player.end()),
            report: cluster.report.clone(),
        }),
    };
    narrowed(player, whole)
}

/// The start of the timeline's window.
pub(super) fn window_start(player: &Player) -> Micros {
    TimelineWindow::start(
        player.playback.now(),
        player.visible_end(),
        player.playback.is_live(),
    )
}

/// The promises, each with its violation up to the shown moment.
fn promises(player: &Player) -> Vec<(Promise, Option<Violation>)> {
    let shown_events = player.playback.frame().events;
    let violation = |verdict: &Verdict| match verdict {
        Verdict::Violated { at, evidence, .. } if at.0 < shown_events => Some(Violation {
            at: *at,
            time: player.run().trace().get(*at).map_or(0, |event| event.at),
            evidence: evidence.to_string(),
            outside_faults: player
                .console
                .observer()
                .outside_faults
                .until(*at)
                .into_keys()
                .collect(),
        }),
        _ => None,
    };
    let verdicts = player.console.observer().verdicts();
    verdicts
        .map(|(promise, verdict)| (promise, violation(verdict)))
        .collect()
}

/// The client operations that were judged up to the shown moment. Reads whose clients allow a stale value have
/// no place in the order, and are counted separately.
fn judged(player: &Player) -> JudgedOperations {
    let observer = player.console.observer();
    let shown_events = player.playback.frame().events;
    let mut judged = JudgedOperations {
        is_undecided: observer.linearizability.verdict() == Linearizability::Undecided,
        ..JudgedOperations::default()
    };
    for operation in observer.history.operations() {
        let is_shown = |end: &Completion| {
            end.outcome == OperationOutcome::Ok && end.when.event.0 < shown_events
        };
        if operation.end.as_ref().is_some_and(is_shown) {
            if operation.may_be_old() {
                judged.may_be_old += 1;
            } else {
                judged.count += 1;
            }
        }
    }
    // The history keeps only the newest operations.
    if shown_events >= observer.seen() {
        judged.count = observer
            .linearizability
            .judged()
            .saturating_sub(judged.may_be_old);
    }
    judged
}

fn wait_status(player: &Player) -> WaitStatus {
    let wait = player.playback.wait();
    if let Some(status) = wait.status(player.playback.now()) {
        return status;
    }
    if !player.playback.is_live() {
        return WaitStatus::Idle;
    }
    let command = |entry: &Rc<ConsoleEntry>, advances_time| WaitStatus::Command {
        node: entry.node,
        line: entry.line.as_str().into(),
        advances_time,
    };
    if let Some(entry) = player.console.time_advancing_entry() {
        return command(entry, !wait.holds_commands());
    }
    let waiting = player.console.waiting_entry();
    waiting.map_or(WaitStatus::Idle, |entry| {
        command(entry, wait.is_for_commands())
    })
}
