//! The parts that outlive a run: the lecture, the class and the exam tools.
//!
//! Readers get a snapshot, so that none of them holds a borrow while it sends a command.

use std::rc::Rc;

use crate::session::exam::ExamState;
use crate::session::teach::class::ClassState;
use crate::session::teach::lecture::LectureState;
use crate::session::view::View;

use super::Store;
use super::plan::remember_plan;

impl Store {
    pub fn lecture(&self) -> Rc<LectureState> {
        Rc::clone(&self.0.lecture.borrow())
    }

    pub fn class(&self) -> Rc<ClassState> {
        Rc::clone(&self.0.class.borrow())
    }

    pub fn exam(&self) -> Rc<ExamState> {
        Rc::clone(&self.0.exam.borrow())
    }

    /// Changes the lecture, and keeps its plan for a reload.
    pub(super) fn change_lecture<T>(&self, change: impl FnOnce(&mut LectureState) -> T) -> T {
        let before = self.lecture();
        let result = change(Rc::make_mut(&mut self.0.lecture.borrow_mut()));
        let after = self.lecture();
        if after.plan() != before.plan() {
            remember_plan(after.plan());
        }
        result
    }

    pub(super) fn change_class<T>(&self, change: impl FnOnce(&mut ClassState) -> T) -> T {
        change(Rc::make_mut(&mut self.0.class.borrow_mut()))
    }

    pub(super) fn change_exam<T>(&self, change: impl FnOnce(&mut ExamState) -> T) -> T {
        change(Rc::make_mut(&mut self.0.exam.borrow_mut()))
    }

    /// Tells a view what the lecture and the exam tools mean for it.
    pub(super) fn project(&self, view: &mut View) {
        view.projection = self.lecture().projection(view);
        view.table = self.exam().table().cloned();
    }
}
