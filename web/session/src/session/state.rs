//! The session's state, and the views that the app reads.

use std::rc::Rc;

use glassraft_base::stdio::Files;
use glassraft_base::{Micros, NodeId};
use glassraft_console::{Console, ConsoleEntry};
use glassraft_explanation::narration::Situation;
use glassraft_run::check::{Completion, Linearizability, OperationOutcome};
use glassraft_run::{BranchId, Branches, Recording, Run};
use glassraft_share::RunStart;
use glassraft_share::backup::Backup;
use glassraft_world::promises::{Promise, Verdict};
use glassraft_world::{Action, Setup, SetupError};

use crate::model::Notice;
use crate::texts::Voice;

use super::cluster::captions::stop_and_story::Insight;
use super::cluster::futures_state::FuturesState;
use super::cluster::guidance::Guidance;
use super::cluster::live::followed_cluster::Remote;
use super::cluster::time::branch_findings::Findings;
use super::cluster::time::playback::Playback;
use super::cluster::time::shown_moment::Picture;
use super::cluster::time::stepping_state::SteppingState;
use super::cluster::time::timeline::TimelineWindow;
use super::cluster::time::wait::WaitStatus;
use super::cluster::undo_stack::UndoStack;
use super::learn::coursework::Coursework;
use super::shared::caches::Caches;
use super::shared::origin::Origin;
use super::shared::work::Work;
use super::view::{FollowedCluster, JudgedOperations, ThrottledView, Violation};

/// The name of the first branch of a run.
pub(super) const FIRST_BRANCH: &str = "main";

/// A run with its branches, the shown moment and the console.
///
/// Each part keeps its own invariants, and the methods of the session combine the parts. Every field, constructor and
/// method that can change a session is private to this layer, so components can only read one.
pub struct Session {
    pub(super) origin: Origin,
    pub(super) branches: Branches,
    pub(super) console: Console,
    pub(super) playback: Playback,
    pub(super) coursework: Coursework,
    pub(super) findings: Findings,
    pub(super) caches: Caches,
    pub(super) undo: UndoStack,
    pub(super) futures: FuturesState,
    pub(super) stepping: SteppingState,
    /// A node that the user has added to etcd, and that no script is going to start.
    pub(super) newcomer: Option<NodeId>,
    /// The node whose knowledge is all that is shown.
    pub(super) seen_by: Option<NodeId>,
    /// The voice of the captions, on which their reading time depends.
    pub(super) voice: Voice,
    /// The work that goes on in the background.
    pub(super) work: Option<Work>,
    /// The cluster of another process that the app follows.
    pub(super) remote: Option<Remote>,
    /// A notice for the store to show.
    pub(super) notice: Option<Notice>,
}

impl Session {
    /// A session at the start of a new run.
    pub(super) fn new(start: RunStart, setup: Setup) -> Result<Self, SetupError> {
        let run = Run::new(setup, start.seed)?;
        let mut session = Self {
            origin: Origin::new(start),
            branches: Branches::new(run, FIRST_BRANCH).expect("the name is valid"),
            console: Console::new().interactive(),
            playback: Playback::new(start.nodes),
            coursework: Coursework::new(),
            findings: Findings::default(),
            caches: Caches::default(),
            undo: UndoStack::default(),
            futures: FuturesState::default(),
            stepping: SteppingState::default(),
            newcomer: None,
            seen_by: None,
            voice: Voice::default(),
            work: None,
            remote: None,
            notice: None,
        };
        session.catch_up();
        Ok(session)
    }

    /// Replaces the run with all its branches.
    pub(super) fn set_branches(&mut self, branches: Branches) {
        self.branches = branches;
        self.coursework.forget_judgement();
        self.forget_former_run();
    }

    /// Drops all that was about the branches that have just been replaced, and checks the new ones.
    pub(super) fn forget_former_run(&mut self) {
        self.playback.forget_run();
        self.findings = Findings::default();
        self.caches = Caches::default();
        self.futures = FuturesState::default();
        self.stepping.forget_run();
        self.console.abort_all();
        self.run_checks();
    }

    pub fn backup(&self) -> Option<Rc<Backup>> {
        self.origin.backup().cloned()
    }

    /// The run of the active branch.
    pub fn run(&self) -> &Run {
        self.branches.run()
    }

    /// Setup, seed and actions, from which the active branch can be repeated.
    pub fn recording(&self) -> &Recording {
        self.run().recording()
    }

    pub fn setup(&self) -> &Setup {
        self.run().setup()
    }

    /// The active branch.
    pub fn branch(&self) -> BranchId {
        self.branches.active()
    }

    /// The number of events in the active branch, shown or not.
    pub(super) fn event_count(&self) -> u64 {
        self.run().trace().len()
    }

    /// The newest time of the active branch.
    pub fn end(&self) -> Micros {
        self.run().now()
    }

    /// Whether work goes on in the background.
    pub fn is_busy(&self) -> bool {
        self.work.is_some()
    }

    /// The actions of a console line; `None` if the line is not a command that takes actions.
    pub fn parse_actions(&self, line: &str) -> Option<Vec<Action>> {
        glassraft_console::parse_actions(self.run(), line)
    }

    /// Whether the console accepts a line as a command of the lab.
    pub fn is_valid_line(&self, line: &str) -> bool {
        glassraft_console::is_valid_line(self.run(), line)
    }

    /// The lines typed before, oldest first.
    pub fn history(&self) -> Vec<String> {
        self.console.history().iter().cloned().collect()
    }

    /// The files of the console.
    pub fn files(&self) -> &Files {
        self.console.files()
    }

    /// The typed lines: those of all users if the branch follows the cluster of a process.
    pub(super) fn entries(&self) -> impl Iterator<Item = &Rc<ConsoleEntry>> {
        let branch = self.branch();
        let remote = self
            .remote
            .as_ref()
            .filter(|remote| remote.branch == branch);
        let own = remote.is_none().then(|| self.console.entries());
        let all_users = remote.map(|remote| remote.entries.values());
        own.into_iter()
            .flatten()
            .chain(all_users.into_iter().flatten())
    }

    pub(super) fn throttled_view(&self) -> ThrottledView {
        let Picture {
            frame,
            now,
            caption,
            ..
        } = self.playback.picture();
        let record = self.run().trace();
        // What a lesson does next begins at the time of its pause.
        let timeline_end = match self.scripted() {
            Some(_) => self.visible_end().saturating_sub(1),
            None => self.end(),
        };
        let insight = self.insight();
        self.narrowed(ThrottledView {
            knowledge: None,
            perception: None,
            frame: frame.clone(),
            now: *now,
            situation: Rc::new(Situation::of_system(frame, self.setup().system_kind())),
            step: insight.stop.as_ref().map_or_else(
                || self.playback.picture().latest_step(),
                |stop| stop.step.clone(),
            ),
            caption: caption.clone(),
            timeline: Rc::new(TimelineWindow::around(
                self.window_start(),
                timeline_end,
                self.run(),
            )),
            actions: self.recording().actions.len(),
            prepared: self.origin.prepared(),
            questions: self.questions(),
            answered_question: self.answered_question(),
            running_question: self.running_question(),
            futures: self.futures_offered(&insight),
            forecast: self.forecast(),
            undoable: self.undoable(),
            redoable: self.redoable(),
            other_ending: self.other_ending(),
            promises: self.promises(),
            undecided: self.console.observer().undecided_so_far(),
            explanation: self.explanation(),
            insight,
            standing: self.standing(),
            judged: self.judged(),
            unchecked: self.findings.has_unchecked_events(),
            branches: Rc::new(self.branches.list().collect()),
            branch: self.branch(),
            dropped: record.dropped(),
            recorded: record.len(),
            wait_status: self.wait_status(),
            has_just_acted: self.playback.wait().has_acted(),
            findings: Rc::clone(self.findings.of_branches()),
            lesson: self.lesson_view(),
            task: self.coursework.task_view(self.playback.shown()),
            cluster: self.remote.as_ref().map(|remote| FollowedCluster {
                may_act: remote.may_act && self.follows(),
                confirmed: remote.follower.confirmed(),
                is_behind: remote.is_behind(self.end()),
                report: remote.report.clone(),
            }),
        })
    }

    /// What explains the shown moment.
    pub(super) fn insight(&self) -> Rc<Insight> {
        let is_lesson = self.scripted().is_some();
        self.caches
            .insight(&self.branches, &self.playback, &self.stepping, is_lesson)
    }

    /// What the open lesson or task means for the cluster.
    pub(super) fn guidance(&self) -> Guidance {
        self.coursework.guidance(self.branch(), self.playback.now())
    }

    /// Records that playing has reached the present pause of the lesson.
    pub(super) fn arrive_at_stop(&mut self) {
        self.coursework.arrive();
    }

    /// The start of the timeline's window.
    pub(super) fn window_start(&self) -> Micros {
        TimelineWindow::start(
            self.playback.now(),
            self.visible_end(),
            self.playback.is_live(),
        )
    }

    /// The promises, each with its violation up to the shown moment.
    fn promises(&self) -> Vec<(Promise, Option<Violation>)> {
        let shown_events = self.playback.frame().events;
        let violation = |verdict: &Verdict| match verdict {
            Verdict::Violated { at, evidence, .. } if at.0 < shown_events => Some(Violation {
                at: *at,
                time: self.run().trace().get(*at).map_or(0, |event| event.at),
                evidence: evidence.to_string(),
                outside_faults: self
                    .console
                    .observer()
                    .outside_faults
                    .until(*at)
                    .into_keys()
                    .collect(),
            }),
            _ => None,
        };
        let verdicts = self.console.observer().verdicts();
        verdicts
            .map(|(promise, verdict)| (promise, violation(verdict)))
            .collect()
    }

    /// The client operations that were judged up to the shown moment. Reads whose clients allow a stale value have
    /// no place in the order, and are counted separately.
    fn judged(&self) -> JudgedOperations {
        let observer = self.console.observer();
        let shown_events = self.playback.frame().events;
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

    fn wait_status(&self) -> WaitStatus {
        let wait = self.playback.wait();
        if let Some(status) = wait.status(self.playback.now()) {
            return status;
        }
        if !self.playback.is_live() {
            return WaitStatus::Idle;
        }
        let command = |entry: &Rc<ConsoleEntry>, advances_time| WaitStatus::Command {
            node: entry.node,
            line: entry.line.as_str().into(),
            advances_time,
        };
        if let Some(entry) = self.console.time_advancing_entry() {
            return command(entry, !wait.holds_commands());
        }
        let waiting = self.console.waiting_entry();
        waiting.map_or(WaitStatus::Idle, |entry| {
            command(entry, wait.is_for_commands())
        })
    }
}
