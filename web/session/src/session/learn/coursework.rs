//! The lesson or the task of a session, and what the student has achieved in it.

use std::rc::Rc;

use glassraft_base::Micros;
use glassraft_base::NodeId;
use glassraft_lessons::lesson::{LessonSource, Pause, ViewKind};
use glassraft_lessons::task::{Judge, PreparedTask, TaskSource, student_actions_of};
use glassraft_run::{Branches, RunPosition};
use glassraft_share::Position;

use crate::model::{Advance, Item, TaskOwner, TaskToOpen};
use crate::session::cluster::player::{Guidance, LessonGuidance, Player};
use crate::session::cluster::time::pace::Pace;
use crate::{texts, words};

use super::lesson_preparation::LessonPreparation;
use super::lesson_progress::{Answers, LessonProgress};
use super::task_progress::{EarlierAttempt, TaskProgress, TaskView};

/// How long a student waits for the effects of an action, in µs. A failover of Redis takes a minute.
const WAITED_FOR_US: Micros = 120_000_000;

/// What is taught on a run. Others can read the lesson and the task, but only the methods here change them, so no
/// achievement goes unrecorded. A method about a lesson or a task does nothing if none is open.
pub(crate) struct Coursework {
    lesson: Option<LessonProgress>,
    /// The lesson while it is played for the first time, which may take some animation frames.
    pub(super) preparation: Option<Box<LessonPreparation>>,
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
            preparation: None,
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
    pub(crate) fn picture(&self) -> Option<ViewKind> {
        let of_lesson = self
            .lesson
            .as_ref()
            .map(|lesson| lesson.pictures[lesson.current]);
        let wanted = of_lesson.or_else(|| Some(self.task.as_ref()?.prepared.picture()))?;
        Some(wanted.unwrap_or_default())
    }

    /// The node through whose eyes the lesson looks, and its current pause.
    pub(crate) fn observer(&self) -> Option<(NodeId, usize)> {
        let lesson = self.lesson.as_ref()?;
        Some((
            lesson.focus.as_ref()?[lesson.current].seen_by?,
            lesson.current,
        ))
    }

    /// Tells the player what the lesson or the task means for it. Every change to either ends with this.
    fn guide(&self, player: &mut Player) {
        let judge = self.task().map(|task| &task.judge);
        let last_deed = judge
            .filter(|it| it.solved().is_none())
            .and_then(|it| it.student_actions().last());
        let start = self.task().map(|task| task.prepared.start);
        player.guidance = Guidance {
            lesson: self.lesson().map(|lesson| LessonGuidance {
                branch: lesson.branch,
                pause: lesson.current,
                script: lesson.script(),
            }),
            task_start: start.map(|RunPosition { events, at, .. }| Position { events, at }),
            waits_until: last_deed
                .map_or(0, |student_action| student_action.moment.at + WAITED_FOR_US),
        };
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
            lost_goals: task.judge.lost_goals(shown.events),
            goals_when_solved: solved
                .iter()
                .flat_map(|solved| goals_at(solved.moment))
                .collect(),
            solved,
            student_actions: task.judge.student_actions().to_vec(),
            is_too_long: task.judge.has_given_up(),
            attempts: Rc::clone(&task.attempts),
        }))
    }

    /// The fragment of a URL that opens the lesson at its present pause, or the task. `None` if neither is open, or it has no link.
    pub(crate) fn fragment(&self) -> Option<String> {
        match &self.lesson {
            Some(lesson) => Some(LessonSource::with_pause(
                lesson.fragment.as_ref()?,
                lesson.current,
            )),
            None => self.task()?.fragment.clone(),
        }
    }

    /// The fragment of a URL that opens the run of this fragment within the open lesson or task. `None` if the task is too long for
    /// a link.
    pub(crate) fn with_run(&self, run: String) -> Option<String> {
        match self.fragment() {
            Some(own) => Some(format!("{own}&{run}")),
            None => self.task.is_none().then_some(run),
        }
    }

    /// The answers that the student has chosen in the lesson.
    pub(crate) fn answers(&self) -> Answers {
        self.lesson()
            .map_or_else(Answers::default, |lesson| Answers {
                guesses: (*lesson.guesses).clone(),
                counted: lesson.counted.clone(),
            })
    }

    /// Takes up the answers that the student had chosen before a reload.
    pub(crate) fn resume_answers(&mut self, mut answers: Answers) {
        if let Some(lesson) = &mut self.lesson {
            // Another release may have changed the lesson since.
            answers.guesses.retain(|step, guess| {
                let asked = lesson.played.steps.get(*step);
                let question = asked.and_then(|played| played.question.as_ref());
                question.is_some_and(|it| *guess < it.answers.len())
            });
            lesson.guesses = Rc::new(answers.guesses);
            lesson.counted = answers.counted;
            if lesson.arrived {
                self.advances.extend(lesson.arrive());
            }
        }
    }

    /// Whether a lesson is open, or being prepared.
    pub(crate) fn has_lesson(&self) -> bool {
        self.lesson.is_some() || self.is_preparing()
    }

    pub(crate) fn cancel_preparing(&mut self) {
        self.preparation = None;
    }

    pub(crate) fn is_preparing(&self) -> bool {
        self.preparation.is_some()
    }

    /// Records that the search has opened the lesson at this pause. That neither finishes the lesson nor moves the student's place in the
    /// course.
    pub(crate) fn look_up(&mut self, pause: usize) {
        self.looked_up = Some(pause);
    }

    /// The pause that the student has only looked up.
    pub(crate) fn looked_up(&self) -> Option<usize> {
        self.looked_up
    }

    /// What the student has done since the last call.
    pub(crate) fn take_advances(&mut self) -> Vec<Advance> {
        if let Some(lesson) = &self.lesson {
            self.looked_up.take_if(|pause| *pause != lesson.current);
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
        if let Some(lesson) = &mut self.lesson {
            let translation = words::lessons::translation(Item::of_lesson(&lesson.source));
            Rc::make_mut(&mut lesson.played).translate(&translation);
        }
        if let Some(task) = &mut self.task {
            task.translation = words::lessons::translation(Item::of_task(&task.source));
            Rc::make_mut(&mut task.prepared).translate(&task.translation);
        }
    }

    pub(super) fn set_lesson(&mut self, lesson: Option<LessonProgress>, player: &mut Player) {
        self.lesson = lesson;
        self.guide(player);
    }

    /// Makes a pause the present one. The run has yet to come to it.
    pub(super) fn aim_at(&mut self, pause: usize, player: &mut Player) {
        if let Some(lesson) = &mut self.lesson {
            lesson.current = pause;
            lesson.arrived = false;
        }
        self.guide(player);
    }

    /// Makes playing stop at the lesson's first pause after the shown moment, unless the present one is still ahead.
    pub(crate) fn aim_at_next_pause(&mut self, player: &mut Player) {
        let Some(lesson) = self.scripted(player) else {
            return;
        };
        let shown = player.playback.frame().events;
        let was_passed = lesson.arrived || lesson.pause().position.events < shown;
        let is_next = |pause: &Pause| pause.run == lesson.run && pause.position.events > shown;
        if was_passed && let Some(next) = lesson.pauses.iter().position(is_next) {
            self.aim_at(next, player);
        }
    }

    /// Records that the present pause is shown, and what this means for the student's progress.
    pub(crate) fn arrive(&mut self, player: &mut Player) {
        if let Some(lesson) = &mut self.lesson {
            self.advances.extend(lesson.arrive());
        }
        self.guide(player);
    }

    /// Chooses an answer to the question of the present step.
    pub(crate) fn guess(&mut self, answer: usize) {
        if let Some(lesson) = &mut self.lesson {
            let step = lesson.pause().step;
            Rc::make_mut(&mut lesson.guesses).insert(step, answer);
        }
    }

    /// Exchanges the shown run for that of the present pause, and keeps it for later. Returns whether it was another.
    pub(super) fn exchange_run(&mut self, player: &mut Player) -> bool {
        let Some(lesson) = &mut self.lesson else {
            return false;
        };
        let run = lesson.pause().run;
        let Some(next) = lesson.other_runs.remove(&run) else {
            return false;
        };
        lesson
            .other_runs
            .insert(lesson.run, player.replace_branches(next));
        lesson.run = run;
        lesson.pace = Rc::new(Pace::of(player.run().trace(), player.setup()));
        self.guide(player);
        true
    }

    pub(super) fn set_task(
        &mut self,
        task: TaskToOpen,
        prepared: PreparedTask,
        player: &mut Player,
    ) {
        self.task = Some(TaskProgress::new(task, prepared));
        self.guide(player);
    }

    /// The variant of the task and its judge, if the attempt has changed since the last call.
    pub(super) fn take_changed_attempt(&mut self, branches: &Branches) -> Option<(u64, &Judge)> {
        let task = self.task.as_mut()?;
        let variant = task.variant?;
        let judge = &task.judge;
        let state = (
            branches.active(),
            branches.run().recording().actions.len(),
            judge.credit().held,
        );
        let is_new = task.offered.replace(state) != Some(state);
        (is_new && !judge.student_actions().is_empty() && !judge.has_given_up())
            .then_some((variant, judge))
    }

    /// Judges what has happened in the active branch since the last call, and returns the solution if it is new. A
    /// solution that a branch has already when it becomes active counts for the student's progress, but is not new.
    pub(super) fn find_solution(&mut self, player: &mut Player) -> Option<Solution> {
        let solution = self.observe(player);
        if self.task.is_some() {
            self.guide(player);
        }
        solution
    }

    fn observe(&mut self, player: &Player) -> Option<Solution> {
        let task = self.task.as_mut()?;
        let branches = &player.branches;
        let shown = player.playback.shown();
        let branch = (branches.active(), player.rewrites());
        let is_other_branch = task.branch.replace(branch) != Some(branch);
        if is_other_branch {
            task.offered = None;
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
            let student_actions = student_actions_of(&branches.recording(branch.id)?, task);
            (!student_actions.is_empty()).then_some(EarlierAttempt {
                branch: branch.id,
                student_actions,
            })
        })
        .collect();
    attempts.reverse();
    attempts.into()
}
