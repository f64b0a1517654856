//! How far a task has come, for the session and for the app.

use std::rc::Rc;

use glassraft_lessons::lesson::Translation;
use glassraft_lessons::task::{GoalState, Judge, PreparedTask, Solved, StudentAction, TaskSource};
use glassraft_run::BranchId;

use crate::model::{Item, TaskOwner, TaskToOpen};
use crate::words;

pub(crate) struct TaskProgress {
    pub(crate) source: Rc<TaskSource>,
    pub(crate) variant: Option<u64>,
    /// The branch, and the numbers of actions and of goals that held, when the attempt was last given to its assignment.
    pub(crate) offered: Option<(BranchId, usize, usize)>,
    /// The fragment of a URL that opens the task; `None` if it is too long for a link.
    pub(crate) fragment: Option<String>,
    pub(crate) prepared: Rc<PreparedTask>,
    /// The translation of the texts that the judge makes later.
    pub(crate) translation: Translation,
    pub(crate) owner: TaskOwner,
    pub(crate) judge: Judge,
    /// The branch that the judge follows, and how often the branches had been replaced then; `None` until the run is there.
    pub(crate) branch: Option<(BranchId, u64)>,
    pub(crate) attempts: Rc<[EarlierAttempt]>,
    /// The number of branches when the attempts were listed.
    pub(crate) branches: usize,
}

impl TaskProgress {
    pub(crate) fn new(opened: TaskToOpen, mut task: PreparedTask) -> Self {
        let translation = words::lessons::translation(Item::of_task(&opened.source));
        task.translate(&translation);
        let prepared = Rc::new(task);
        Self {
            fragment: opened.to_fragment(),
            variant: opened.variant,
            offered: None,
            source: Rc::new(opened.source),
            judge: Judge::new(Rc::clone(&prepared)),
            prepared,
            translation,
            owner: opened.owner,
            branch: None,
            attempts: Rc::default(),
            branches: 0,
        }
    }
}

/// The task as the app shows it.
#[derive(Clone, Debug, PartialEq)]
pub struct TaskView {
    pub source: Rc<TaskSource>,
    pub variant: Option<u64>,
    pub prepared: Rc<PreparedTask>,
    pub owner: TaskOwner,
    /// The goals at the shown moment.
    pub goals: Vec<GoalState>,
    /// For each goal, whether it can no longer be reached from the shown moment.
    pub lost_goals: Vec<bool>,
    /// The solution in the active branch, before or after the shown moment.
    pub solved: Option<Solved>,
    /// The goals at the moment of the solution; empty without one.
    pub goals_when_solved: Vec<GoalState>,
    /// What the student has done in the active branch.
    pub student_actions: Vec<StudentAction>,
    /// Whether the run is too long to be judged.
    pub is_too_long: bool,
    /// The student's earlier attempts, newest first.
    pub attempts: Rc<[EarlierAttempt]>,
}

impl TaskView {
    /// The task on the path; `None` for a task of the user.
    pub fn item(&self) -> Option<Item> {
        Item::of_task(&self.source)
    }
}

/// Another branch, in which the student has tried something.
#[derive(Clone, Debug, PartialEq)]
pub struct EarlierAttempt {
    pub branch: BranchId,
    pub student_actions: Vec<String>,
}
