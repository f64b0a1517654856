//! Opening another run in place of the present one.

use std::mem::replace;
use std::rc::Rc;

use glassraft_lessons::lesson::LessonSource;
use glassraft_lessons::task::TaskSource;
use glassraft_run::{RecordedAction, Recording};
use glassraft_share::{Position, Start, link};
use glassraft_world::Setup;
use glassraft_world::orders::Order;

use crate::browser;
use crate::model::{
    CommandError, Notice, PageView, Screen, SearchRequest, SessionToOpen, TaskOwner, TaskToOpen,
};
use crate::session::cluster::first_run::fresh;
use crate::session::cluster::player::Player;
use crate::session::exam::COVERED;
use crate::session::learn::coursework::Coursework;
use crate::session::learn::lesson_preparation::LessonOpening;
use crate::session::view::View;

use super::Store;
use super::history_note::HistoryNote;
use super::initial_state::{Opened, empty_recording, open_fragment, served_file, setup_of};
use super::navigation::reconnect;

impl Store {
    /// Opens a lesson: on its system, or on several side by side.
    pub(super) fn open_lesson(
        &self,
        source: LessonSource,
        opening: LessonOpening,
        view: &mut View,
    ) -> Result<(), CommandError> {
        if source.is_for_several() {
            self.show_screen(Screen::SideBySide(Rc::new(source)), view);
            return Ok(());
        }
        self.show_coursework(
            Coursework::open_lesson(source, opening)?,
            Screen::Lesson,
            view,
        );
        Ok(())
    }

    /// Opens a task, or returns to the unfinished attempt that the user has left.
    pub(super) fn open_task(&self, task: TaskToOpen, view: &mut View) -> Result<(), CommandError> {
        let begun = self.shelf().latest_task().and_then(|run| {
            let left = run.session.coursework.task()?;
            let is_same = (&*left.source, left.variant, left.owner)
                == (&task.source, task.variant, task.owner);
            (is_same && left.judge.solved().is_none()).then_some(run.key)
        });
        if !self.return_to(begun, view) {
            self.show_coursework(Coursework::open_task(task)?, Screen::Task, view);
        }
        Ok(())
    }

    pub(super) fn go_on_from(
        &self,
        recording: &Recording,
        shown: Position,
        view: &mut View,
    ) -> Result<(), CommandError> {
        self.show_example(Player::open(recording.clone(), Some(shown), false)?, view);
        view.leave_presentation();
        view.playing = false;
        Ok(())
    }

    pub(super) fn play_from(
        &self,
        recording: &Recording,
        shown: Position,
        verdict: String,
        view: &mut View,
    ) -> Result<(), CommandError> {
        self.go_on_from(recording, shown, view)?;
        view.playing = true;
        view.notice = Some(Notice::Verdict(verdict).into());
        Ok(())
    }

    pub(super) fn start_run(&self, setup: &Setup, view: &mut View) -> Result<(), CommandError> {
        let mut recording = empty_recording(view.start, setup);
        // A table and the settings with which it was loaded belong to the start.
        let is_load = |it: &RecordedAction| matches!(it.action.order(), Some(Order::Load(_)));
        recording.actions = self.query(|session| {
            let actions = &session.recording().actions;
            let last = actions.iter().position(is_load);
            last.map_or(Vec::new(), |last| actions[..=last].to_vec())
        });
        let playing = view.playing || view.is_held;
        self.start_announced(Player::open(recording, None, false)?, view);
        view.playing = playing;
        Ok(())
    }

    pub(super) fn start_default_run(
        &self,
        start: Start,
        view: &mut View,
    ) -> Result<(), CommandError> {
        self.start_announced(fresh(setup_of(start), start.seed)?, view);
        Ok(())
    }

    /// Opens what the address names. If that is invalid, the current run continues.
    pub(super) fn open_address(&self, view: &mut View) {
        let address = browser::fragment();
        let (fragment, page) = PageView::split(&address);
        let note = HistoryNote::read();
        if let Some(opened) = self.open_linked_plan(fragment, view) {
            let resume = |known: HistoryNote| known.resume_lesson(&mut self.0.session.borrow_mut());
            view.view_choice.choose_from(&browser::whole_fragment());
            view.notice = opened
                .and_then(|()| note.map_or(Ok(()), resume))
                .err()
                .map(|error| Rc::new(Notice::CommandFailed(error)));
            return;
        }
        let page_before = replace(&mut view.page, page);
        if self.open_cover_of_address(note.as_ref(), view)
            || self.return_to(note.as_ref().map(|known| known.run), view)
        {
            return;
        }
        if served_file().is_some() {
            return browser::reload();
        }
        if Self::is_live() {
            return reconnect();
        }
        match open_fragment(fragment, note.as_ref()) {
            Ok(opened) => {
                self.show_opened(opened, view);
                view.view_choice.choose_from(&browser::whole_fragment());
            }
            Err(error) => {
                view.page = page_before;
                self.0.address_bar.write();
                view.notice = Some(Rc::new(error.ignored()));
            }
        }
    }

    /// Opens the screen or the search that the browser's address names, as the note says that the user left it. Returns whether the
    /// address names one.
    pub(super) fn open_cover_of_address(
        &self,
        note: Option<&HistoryNote>,
        view: &mut View,
    ) -> bool {
        let is_cover = self.open_cover(&browser::whole_fragment(), view);
        if is_cover && let Some(known) = note {
            known.resume_exercise(view);
        }
        is_cover
    }

    /// Opens the screen or the search that covers the run, and returns whether the address names one.
    pub(super) fn open_cover(&self, address: &str, view: &mut View) -> bool {
        let trimmed = link::fragment_of(address);
        let (fragment, _) = PageView::split(&trimmed);
        // Search words are read from the fragment exactly as typed. A name is read from the trimmed fragment, because a link at the end of
        // a sentence may have picked up the full stop.
        let typed = SearchRequest::from_fragment(address);
        view.search = typed
            .filter(|request| request.first_words().is_some())
            .or_else(|| SearchRequest::from_fragment(fragment));
        if view.search.is_some() {
            return true;
        }
        let served = (view.served_trace() == Some(fragment)).then_some(Screen::Trace);
        let Some(screen) = served.or_else(|| Screen::from_fragment(fragment)) else {
            return self.open_linked_assignment(fragment, view)
                || self.open_linked_experiment(fragment, view)
                || self.open_linked_exam(address, view);
        };
        self.change_exam(|exam| {
            exam.cover_verdict(fragment.contains(COVERED) || view.page == PageView::Presenting);
        });
        self.show_screen(screen, view);
        true
    }

    /// Opens a result of the search. A task continues where the user has left it.
    pub(super) fn open_found(&self, fragment: &str, view: &mut View) -> Result<(), CommandError> {
        if let Some(Ok((source, None))) = TaskSource::from_fragment(fragment) {
            view.leave_presentation();
            let is_open = view
                .throttled
                .task
                .as_ref()
                .is_some_and(|task| *task.source == source && task.owner == TaskOwner::User);
            if !is_open {
                return self.open_task(source.into(), view);
            }
            self.uncover_run(view);
        } else if let Some(screen) = Screen::from_fragment(fragment) {
            self.show_screen(screen, view);
        } else if let Some(opened) = self.open_linked_plan(fragment, view) {
            return opened;
        } else if !self.open_linked_experiment(fragment, view) {
            match open_fragment(fragment, None) {
                Ok(mut opened) => {
                    if let Some(Ok((_, Some(pause)))) = LessonSource::from_fragment(fragment) {
                        opened.run.session.coursework.look_up(pause);
                    }
                    self.show_opened(opened, view);
                }
                Err(error) => view.notice = Some(Rc::new(error.ignored())),
            }
        }
        Ok(())
    }

    pub(super) fn show_opened(&self, opened: Opened, view: &mut View) {
        self.show_opened_run(opened.run, view);
        view.speed = opened.speed.unwrap_or(view.speed);
        view.notice = opened.notice.map(Rc::new).or(view.notice.take());
    }

    pub(super) fn open_session(
        &self,
        saved: &SessionToOpen,
        view: &mut View,
    ) -> Result<(), CommandError> {
        self.show_opened(Opened::saved(saved, None)?, view);
        // The kept copy of this session would overwrite what the user does to it now.
        self.shelf()
            .take(|run| run.id.is_some() && run.id == saved.id);
        Ok(())
    }
}
