//! The lesson or the task of a session, and what the student has achieved in it.

use std::rc::Rc;

use glassraft_base::Micros;
use glassraft_base::NodeId;
use glassraft_lessons::scene::{Pause, Picture};
use glassraft_lessons::task::{Judge, PreparedTask, TaskSource, deeds_of};
use glassraft_run::{BranchId, Branches};
use glassraft_share::Position;

use crate::model::{Advance, Item, TaskOwner, TaskToOpen};
use crate::session::cluster::guidance::Guidance;
use crate::session::cluster::time::pace::Pace;
use crate::{texts, words};

use super::lesson_progress::LessonProgress;
use super::task_progress::{EarlierAttempt, TaskProgress, TaskView};

/// How long a student waits for the effects of an action, in µs. A failover of Redis takes a minute.
const WAITED_FOR_US: Micros = 120_000_000;

/// What is taught on a run. Others can read the lesson and the task, but only the methods here change them, so no
/// achievement goes unrecorded. A method about a lesson or a task does nothing if none is open.
pub(crate) struct Coursework {
    lesson: Option<LessonProgress>,
    task: Option<TaskProgress>,
    /// The tag of the language of the lesson and the task.
    language: &'static str,
    /// What the student has done, until the store has recorded it.
    advances: Vec<Advance>,
    /// The pause at which the search has opened the lesson, until the student moves to another.
    looked_up: Option<usize>,
}

/// The solution that a student has just reached.
pub(crate) struct Solution {
    pub(crate) moment: Position,
    /// Whether all goals hold at the shown moment, too. The run may be beyond a solution that held only briefly.
    pub(crate) still_holds: bool,
}

impl Coursework {
    /// Coursework without a lesson or a task. The texts of either will be in the app's language.
    pub(crate) fn new() -> Self {
        Self {
            lesson: None,
            task: None,
            language: texts::language(),
            advances: Vec::new(),
            looked_up: None,
        }
    }

    pub(crate) fn lesson(&self) -> Option<&LessonProgress> {
        self.lesson.as_ref()
    }

    pub(crate) fn task(&self) -> Option<&TaskProgress> {
        self.task.as_ref()
    }

    /// The view that the lesson wants at its current pause, or that the task wants.
    pub(crate) fn picture(&self) -> Option<Picture> {
        let of_lesson = self
            .lesson
            .as_ref()
            .map(|scene| scene.pictures[scene.current]);
        let wanted = of_lesson.or_else(|| Some(self.task.as_ref()?.prepared.picture()))?;
        Some(wanted.unwrap_or_default())
    }

    /// The node through whose eyes the lesson looks, and its current pause.
    pub(crate) fn observer(&self) -> Option<(NodeId, usize)> {
        let scene = self.lesson.as_ref()?;
        Some((scene.focus.as_ref()?[scene.current].seen_by?, scene.current))
    }

    /// The branch of the lesson's own run.
    pub(crate) fn lesson_branch(&self) -> Option<BranchId> {
        self.lesson().map(|scene| scene.branch)
    }

    /// What the lesson or the task means for the cluster, while this branch is shown at the time `now`.
    pub(crate) fn guidance(&self, shown: BranchId, now: Micros) -> Guidance {
        let scripted = self.lesson().filter(|scene| scene.branch == shown);
        let judge = self.task().map(|task| &task.judge);
        let last_deed = judge
            .filter(|judge| judge.solved().is_none())
            .and_then(|judge| judge.deeds().last());
        Guidance {
            lesson_branch: self.lesson_branch(),
            lesson_pause: self.lesson().map(|scene| scene.current),
            script: scripted.map(LessonProgress::script),
            task_start: self.task().map(|task| task.prepared.start.events),
            is_waiting: last_deed.is_some_and(|deed| now < deed.moment.at + WAITED_FOR_US),
        }
    }

    pub(crate) fn task_view(&self, shown: Position) -> Option<Rc<TaskView>> {
        let task = self.task()?;
        let goals_at = |Position { events, at }| task.judge.goals_at(events, at);
        let mut solved = task.judge.solved().cloned();
        for text in solved.iter_mut().flat_map(|solved| &mut solved.why) {
            task.translation.apply(text);
        }
        Some(Rc::new(TaskView {
            source: Rc::clone(&task.source),
            prepared: Rc::clone(&task.prepared),
            variant: task.variant,
            owner: task.owner,
            goals: goals_at(shown),
            goals_when_solved: solved
                .iter()
                .flat_map(|solved| goals_at(solved.moment))
                .collect(),
            solved,
            deeds: task.judge.deeds().to_vec(),
            is_too_long: task.judge.has_given_up(),
            attempts: Rc::clone(&task.attempts),
        }))
    }

    /// The fragment of a URL that opens the run of this fragment with the task, if one is open. `None` if the task
    /// is too long for a link.
    pub(crate) fn with_task(&self, run: String) -> Option<String> {
        match self.task() {
            Some(task) => Some(TaskSource::with_run(task.fragment.as_ref()?, &run)),
            None => Some(run),
        }
    }

    /// Whether a lesson or a task is open.
    pub(crate) fn is_open(&self) -> bool {
        self.lesson.is_some() || self.task.is_some()
    }

    /// Records that the search has opened the lesson at this pause. That neither finishes the lesson nor moves the student's place in the
    /// course.
    pub(crate) fn look_up(&mut self, pause: usize) {
        self.looked_up = Some(pause);
    }

    /// What the student has done since the last call.
    pub(crate) fn take_advances(&mut self) -> Vec<Advance> {
        if let Some(scene) = &self.lesson {
            self.looked_up.take_if(|pause| *pause != scene.current);
            if self.looked_up.is_some() {
                self.advances.clear();
            }
        }
        std::mem::take(&mut self.advances)
    }

    /// Translates the open lesson or task, if the app has another language than at the last call.
    pub(crate) fn follow_language(&mut self) {
        if std::mem::replace(&mut self.language, texts::language()) == texts::language() {
            return;
        }
        if let Some(scene) = &mut self.lesson {
            let translation = words::lessons::translation(Item::of_lesson(&scene.source));
            Rc::make_mut(&mut scene.played).translate(&translation);
        }
        if let Some(task) = &mut self.task {
            task.translation = words::lessons::translation(Item::of_task(&task.source));
            Rc::make_mut(&mut task.prepared).translate(&task.translation);
        }
    }

    pub(crate) fn open_lesson(&mut self, scene: LessonProgress) {
        self.lesson = Some(scene);
    }

    pub(crate) fn leave_lesson(&mut self) {
        self.lesson = None;
    }

    /// Makes a pause the present one. The run has yet to come to it.
    pub(crate) fn aim_at(&mut self, pause: usize) {
        if let Some(scene) = &mut self.lesson {
            scene.current = pause;
            scene.arrived = false;
        }
    }

    /// Aims at the first pause of the shown run after `shown` events, unless the present one is still ahead.
    pub(crate) fn aim_after(&mut self, shown: u64) {
        let Some(scene) = &self.lesson else {
            return;
        };
        let was_passed = scene.arrived || scene.pause().position.events < shown;
        let is_next = |pause: &Pause| pause.run == scene.run && pause.position.events > shown;
        if was_passed && let Some(next) = scene.pauses.iter().position(is_next) {
            self.aim_at(next);
        }
    }

    /// Records that the present pause is shown, and what this means for the student's progress.
    pub(crate) fn arrive(&mut self) {
        if let Some(scene) = &mut self.lesson {
            self.advances.extend(scene.arrive());
        }
    }

    /// Chooses an answer to the question of the present step.
    pub(crate) fn guess(&mut self, answer: usize) {
        if let Some(scene) = &mut self.lesson {
            let step = scene.pause().step;
            Rc::make_mut(&mut scene.guesses).insert(step, answer);
        }
    }

    /// Exchanges the shown run for that of the present pause, and keeps it for later. Returns whether it was another.
    pub(crate) fn exchange_run(&mut self, shown: &mut Branches) -> bool {
        let Some(scene) = &mut self.lesson else {
            return false;
        };
        let run = scene.pause().run;
        let Some(next) = scene.other_runs.remove(&run) else {
            return false;
        };
        shown.cancel();
        let former = std::mem::replace(shown, next);
        scene.other_runs.insert(scene.run, former);
        scene.run = run;
        scene.pace = Rc::new(Pace::of(shown.run().trace(), shown.run().setup()));
        true
    }

    pub(crate) fn open_task(&mut self, task: TaskToOpen, prepared: PreparedTask) {
        self.task = Some(TaskProgress::new(task, prepared));
    }

    /// Ends the task. Returns what opens it again, if the student has tried anything.
    pub(crate) fn leave_task(&mut self) -> Option<TaskToOpen> {
        let task = self.task.take()?;
        let is_tried = !task.judge.deeds().is_empty() || !task.attempts.is_empty();
        is_tried.then(|| TaskToOpen {
            source: (*task.source).clone(),
            variant: task.variant,
            owner: task.owner,
        })
    }

    /// The variant of the task and its judge, if the attempt has changed since the last call.
    pub(crate) fn take_changed_attempt(&mut self, branches: &Branches) -> Option<(u64, &Judge)> {
        let task = self.task.as_mut()?;
        let variant = task.variant?;
        let judge = &task.judge;
        let state = (
            branches.active(),
            branches.run().recording().actions.len(),
            judge.credit().held,
        );
        let is_new = task.offered.replace(state) != Some(state);
        (is_new && !judge.deeds().is_empty() && !judge.has_given_up()).then_some((variant, judge))
    }

    /// Lets the task judge the active branch anew, because that has other actions now.
    pub(crate) fn forget_judgement(&mut self) {
        if let Some(task) = &mut self.task {
            task.branch = None;
            task.offered = None;
        }
    }

    /// Judges what has happened in the active branch since the last call, and returns the solution if it is new. A
    /// solution that a branch has already when it becomes active counts for the student's progress, but is not new.
    pub(crate) fn judge_task(&mut self, branches: &Branches, shown: Position) -> Option<Solution> {
        let task = self.task.as_mut()?;
        let branch = branches.active();
        let is_other_branch = task.branch.replace(branch) != Some(branch);
        if is_other_branch {
            task.judge = Judge::new(Rc::clone(&task.prepared));
        }
        if is_other_branch || task.branches != branches.list().count() {
            task.branches = branches.list().count();
            task.attempts = attempts(branches, &task.prepared);
        }
        let was_solved = task.judge.solved().is_some();
        task.judge.observe(branches.run());
        if was_solved {
            return None;
        }
        let solved = task.judge.solved()?;
        if let (TaskSource::BuiltIn(built_in), TaskOwner::User) = (&*task.source, task.owner) {
            self.advances.push(Advance::Solved(built_in));
        }
        if is_other_branch {
            return None;
        }
        let goals = task.judge.goals_at(shown.events, shown.at);
        Some(Solution {
            moment: solved.moment,
            still_holds: goals.iter().all(|goal| goal.holds),
        })
    }
}

/// The other branches in which the student has done something, newest first.
fn attempts(branches: &Branches, task: &PreparedTask) -> Rc<[EarlierAttempt]> {
    let others = branches
        .list()
        .filter(|branch| branch.id != branches.active());
    let mut attempts: Vec<EarlierAttempt> = others
        .filter_map(|branch| {
            let deeds = deeds_of(&branches.recording(branch.id)?, task);
            (!deeds.is_empty()).then_some(EarlierAttempt {
                branch: branch.id,
                deeds,
            })
        })
        .collect();
    attempts.reverse();
    attempts.into()
}
