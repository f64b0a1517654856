//! An assignment covers the run, and opens its tasks in that run's place. The number of a task's variant leads back to it.

use std::rc::Rc;

use glassraft_assignments::{Assignment, Work};
use glassraft_share::{Start, link};

use crate::browser;
use crate::model::{
    Advance, Author, CommandError, Notice, OpenAssignment, PageView, Screen, TaskOwner, TaskToOpen,
};
use crate::session::command::AssignmentCommand;
use crate::session::learn::coursework::Coursework;
use crate::session::view::View;

use super::Store;
use super::progress::record;

impl Store {
    pub(super) fn assignment(
        &self,
        command: AssignmentCommand,
        view: &mut View,
    ) -> Result<(), CommandError> {
        match command {
            AssignmentCommand::Resume(work) => self.resume_work(&work, view)?,
            AssignmentCommand::Save(work) => record(&Advance::Worked(work), view),
            AssignmentCommand::Enter(variant, given) => {
                record(&Advance::Entered(variant, given), view);
            }
            AssignmentCommand::ChangeStudent => {
                if let Screen::Assignment(open) = &mut view.screen {
                    open.author = Author::Unknown;
                }
            }
            AssignmentCommand::OpenTask(task) => self.open_own_task(task, view)?,
        }
        Ok(())
    }

    /// Opens the assignment that a fragment names, and returns whether it names one.
    pub(super) fn open_linked_assignment(&self, fragment: &str, view: &mut View) -> bool {
        match OpenAssignment::from_fragment(fragment) {
            None => return false,
            Some(Ok(open)) => self.show_assignment(open, view),
            Some(Err(reason)) => {
                view.notice = Some(Rc::new(Notice::CommandFailed(CommandError::Assignment(
                    reason,
                ))));
            }
        }
        true
    }

    pub(super) fn open_assignment_file(
        &self,
        text: &str,
        view: &mut View,
    ) -> Result<(), CommandError> {
        let assignment =
            Assignment::parse(text).map_err(|error| CommandError::Assignment(error.to_string()))?;
        self.open_linked_assignment(&assignment.to_fragment(), view);
        // Only the teacher has the file. The name from any trial run is cleared, so that the link is the one to give to the class.
        self.assignment(AssignmentCommand::ChangeStudent, view)
    }

    /// Makes a work the user's own, and shows its assignment.
    pub(super) fn resume_work(&self, work: &Work, view: &mut View) -> Result<(), CommandError> {
        let read = |it: &Work| {
            it.assignment()
                .map_err(|error| CommandError::Assignment(error.to_string()))
        };
        read(work)?;
        record(&Advance::Worked(Rc::new(work.clone())), view);
        // This browser may have a newer version of the assignment.
        let assignment = read(
            view.progress
                .work_of(work.title(), work.student())
                .unwrap_or(work),
        )?;
        let author = Author::User(work.student().to_owned());
        self.show_assignment(
            OpenAssignment {
                assignment: Rc::new(assignment),
                author,
            },
            view,
        );
        Ok(())
    }

    fn show_assignment(&self, mut open: OpenAssignment, view: &mut View) {
        let latest = view
            .progress
            .works
            .iter()
            .rfind(|work| work.is_on(&open.assignment.title));
        let begun = if open.author == Author::Unknown {
            latest
        } else {
            None
        };
        // The teacher may have corrected the text or added a part since.
        if let Some(renewed) =
            begun.and_then(|work| Work::new(&open.assignment, work.student(), browser::epoch_ms()))
        {
            open.author = Author::User(renewed.student().to_owned());
            record(&Advance::Worked(Rc::new(renewed)), view);
        }
        self.show_screen(Screen::Assignment(open), view);
        view.page = PageView::Full;
    }

    /// Returns to the task behind the assignment, or else opens the best attempt so far.
    fn open_own_task(&self, task: TaskToOpen, view: &mut View) -> Result<(), CommandError> {
        let behind = view.throttled.task.as_ref();
        if behind.is_some_and(|it| {
            (&*it.source, it.variant, it.owner) == (&task.source, task.variant, TaskOwner::User)
        }) {
            self.uncover_run(view);
            return Ok(());
        }
        let best = task.variant.and_then(|variant| {
            let (run, _) = view.progress.work_with(variant)?.attempt(variant)?;
            let recording = link::decode(run, Start::default()).ok()?;
            Coursework::open_attempt(task.clone(), recording, link::split_moment(run).1, false).ok()
        });
        let Some(attempt) = best else {
            return self.open_task(task, view);
        };
        self.show_coursework(attempt, Screen::Task, view);
        Ok(())
    }
}
