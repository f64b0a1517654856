//! Moving between screens. Each move is an entry in the browser's history, whereas acting in a run only rewrites one.

use std::mem::{Discriminant, discriminant};

use crate::browser;
use crate::model::{Destination, Mistake, Notice, PageView, Plan, Screen};
use crate::session::state::Session;
use crate::session::view::View;

use super::Store;
use super::initial_state::fresh_session;
use super::previous_runs::RunKey;

/// What has an entry of its own in the history.
#[derive(PartialEq)]
pub(super) enum Visit {
    Lecture,
    Quiz,
    Lesson(RunKey),
    Screen(Discriminant<Screen>, Option<Mistake>),
}

impl Store {
    pub(super) fn visit(&self, view: &View) -> Visit {
        let is_trial = matches!(view.screen, Screen::Trial(_));
        if view.lecture.plan().is_some() && view.page == PageView::Presenting && !is_trial {
            Visit::Lecture
        } else if !view.screen.shows_run() || !self.query(Session::is_guided) {
            Visit::Screen(discriminant(&view.screen), view.shown_change())
        } else if view.question().is_some() {
            Visit::Quiz
        } else {
            Visit::Lesson(self.shelf().current)
        }
    }

    pub(super) fn go(&self, destination: Destination, view: &mut View) {
        view.leave_presentation();
        let screen = match destination {
            Destination::Cluster => {
                self.return_to_own_run(view);
                if self.is_guided(view) {
                    reconnect();
                }
                Screen::Run
            }
            Destination::Learn => Screen::Learn,
            Destination::Exam => Screen::Exam,
            Destination::Teach => Screen::Teach,
        };
        self.show_screen(screen, view);
    }

    pub(super) fn show_screen(&self, screen: Screen, view: &mut View) {
        let is_destination =
            |shown: &Screen| matches!(shown, Screen::Learn | Screen::Exam | Screen::Teach);
        if matches!(view.screen, Screen::Run | Screen::Changes | Screen::Trace)
            || is_destination(&view.screen)
        {
            view.came_from = view.screen.clone();
        }
        let covered = self.shelf().covered;
        if is_destination(&screen) || view.screen.is_lesson() && !self.return_to(covered, view) {
            self.return_to_own_run(view);
        }
        view.exam.prepare_for(&screen);
        view.lecture.close_prompt();
        view.screen = screen;
    }

    pub(super) fn show_page(&self, page: PageView, view: &mut View) {
        // A slide has no run of its own to go on with.
        if view.followed_plan().is_some_and(Plan::is_at_slide) {
            self.return_to_own_run(view);
        }
        view.lecture.close_prompt();
        view.page = page;
    }

    pub(super) fn close_screen(&self, view: &mut View) {
        view.leave_presentation();
        let is_from_run = view.came_from == Screen::Run;
        let screen = match view.screen {
            Screen::Assignment(_) | Screen::Experiment(_) if is_from_run => Screen::Learn,
            Screen::Explore(_) | Screen::Practice(_) | Screen::Timing(_) if is_from_run => {
                Screen::Exam
            }
            Screen::Changes if view.came_from == Screen::Changes => Screen::Exam,
            Screen::Trace if view.came_from == Screen::Trace => Screen::Run,
            _ => view.came_from.clone(),
        };
        self.show_screen(screen, view);
    }

    /// Ends any lesson or task. A user who came by a link to it gets a new run, unless a process has the cluster.
    fn return_to_own_run(&self, view: &mut View) {
        let own = self.shelf().own;
        if self.is_guided(view) && !self.return_to(own, view) {
            if browser::is_served_live() {
                view.end_quiz();
            } else {
                self.replace_session(fresh_session(), None, view);
            }
        }
    }

    /// Makes the run of a lesson or a task the user's own. It gets a new key, so that *Back* opens the lesson again.
    pub(super) fn take_over_run(&self, view: &mut View) {
        let actions = self.query(|session| session.recording().actions.len());
        self.0.left_lesson.set(Some((view.runs, actions)));
        let mut shelf = self.shelf();
        shelf.current = browser::random();
        let replaced = shelf.get(shelf.former).filter(|run| run.id.is_some());
        view.notice = replaced.map(|_| Notice::RunReplaced.into());
    }
}

/// Follows the cluster of the process again, once the current command has written the address.
pub(super) fn reconnect() {
    wasm_bindgen_futures::spawn_local(async { browser::reload() });
}
