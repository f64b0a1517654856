//! Exchanging the run for another, and returning to it.

use std::cell::RefMut;

use glassraft_lessons::scene::SceneSource;

use crate::browser;
use crate::model::{CommandError, Notice, PageView, PictureChoice, Screen, SessionToOpen};
use crate::session::shared::work::LessonOpening;
use crate::session::state::Session;
use crate::session::view::View;

use super::Store;
use super::initial_state::{first_drawer, open_fragment, stored_voice};
use super::previous_runs::{KeptRun, RunKey, Shelf};

/// Where the tab notes how to find the user's run, so that it survives a reload during a lesson.
const OWN_RUN_KEY: &str = "glassraft.own-run";

impl Store {
    pub(super) fn shelf(&self) -> RefMut<'_, Shelf> {
        self.0.shelf.borrow_mut()
    }

    /// Whether the run belongs to a lesson, a task, a lecture or an experiment rather than to the user.
    pub(super) fn is_guided(&self, view: &View) -> bool {
        let plan = view.lecture.plan();
        self.query(Session::is_guided)
            || matches!(view.screen, Screen::Trial(_))
            || plan.is_some_and(|open| open.run == Some(view.runs))
    }

    /// Sets the current session aside, and shows another one. That is saved under `id`, or under a new id.
    pub(super) fn replace_session(&self, session: Session, id: Option<String>, view: &mut View) {
        self.save_now();
        let mut shelf = self.shelf();
        let key = shelf.current;
        let saved_as = self.0.autosave.own_id();
        if !self.is_guided(view) {
            shelf.own = Some(key);
            // A run that no component has shown, such as the one before a linked lecture, is not the user's.
            if view.page != PageView::Embedded
                && self.query(Session::is_kept)
                && !self.0.listeners.borrow().is_empty()
            {
                let link = self
                    .query(|own| self.moment_fragment(own))
                    .unwrap_or_default();
                let prepared = view.throttled.prepared;
                let name = saved_as.as_deref().unwrap_or_default();
                browser::store_in_tab(OWN_RUN_KEY, &format!("{key} {prepared} {name} {link}"));
            }
        }
        shelf.current = browser::random();
        shelf.covered = view.is_covered().then_some(key);
        self.0.autosave.start_session(id);
        view.start = session.origin.start();
        view.setup = session.setup().clone().into();
        view.voice = stored_voice(view.start.system);
        view.drawer = first_drawer(&session);
        shelf.put(KeptRun {
            key,
            session: self.0.session.replace(session),
            id: saved_as,
            playing: view.playing,
            picture_choice: view.picture_choice,
            screen: Some(view.screen.clone())
                .filter(Screen::is_lesson)
                .unwrap_or(Screen::Run),
            quiz: view.question().and(view.quiz.clone()),
        });
        *self.0.linked.borrow_mut() = None;
        view.end_quiz();
        view.runs += 1;
        view.lecture.forget_run();
        view.screen = Screen::Run;
        view.playing = true;
        view.steps_through = false;
        view.notice = None;
        view.inspection = None;
        view.picture_choice.forget_lesson();
    }

    /// Sets the current session aside and shows a new one, after which *Previous run* brings the current one back.
    pub(super) fn keep_and_replace(&self, session: Session, view: &mut View) {
        let key = self.shelf().current;
        self.shelf().former = Some(key);
        self.replace_session(session, None, view);
    }

    /// Starts a run, says so and offers the way back. After several in a row, that still leads to the run before the first.
    pub(super) fn start_announced(&self, session: Session, view: &mut View) {
        if view.is_fresh() {
            self.replace_session(session, None, view);
        } else {
            self.keep_and_replace(session, view);
        }
        view.fresh_run = Some(view.runs);
        view.notice = Some(Notice::RunStarted.into());
    }

    /// Shows a run as the user left it. Returns whether it is still there.
    pub(super) fn return_to(&self, key: Option<RunKey>, view: &mut View) -> bool {
        if key == Some(self.shelf().current) {
            if !view.screen.shows_run() {
                view.screen = Screen::Run;
            }
            return true;
        }
        let Some(run) = self.shelf().take(|run| Some(run.key) == key) else {
            return false;
        };
        self.replace_session(run.session, run.id, view);
        self.shelf().current = run.key;
        view.playing = run.playing;
        view.picture_choice = run.picture_choice;
        view.screen = run.screen;
        view.quiz = run.quiz.or(view.quiz.take());
        true
    }

    /// Opens a lesson or a task. After several of them in a row, the previous run is still the one before the first.
    pub(super) fn open_guided(&self, session: Session, view: &mut View) {
        let run = &view.throttled;
        let is_left_over = self.0.left_lesson.get() == Some((view.runs, run.actions));
        let is_changed = run.actions > run.prepared || run.branches.len() > 1;
        if self.is_guided(view) || is_left_over || view.has_former && !is_changed {
            self.replace_session(session, None, view);
        } else {
            self.keep_and_replace(session, view);
        }
        view.picture_choice.choose(None);
    }

    /// Opens a generated lesson as the screen that leads back to its table, rule or question.
    pub(super) fn open_lesson_as(
        &self,
        lesson: String,
        screen: Screen,
        opening: LessonOpening,
        view: &mut View,
    ) -> Result<(), CommandError> {
        let session = Session::open_lesson(SceneSource::Text(lesson), opening)?;
        self.replace_session(session, None, view);
        view.picture_choice.choose(None);
        view.screen = screen;
        Ok(())
    }

    /// Restores the run that the user had before a reload, and sets it aside so that they can return to it.
    pub(super) async fn recover_own_run(&self) -> Option<()> {
        let stored = browser::stored_in_tab(OWN_RUN_KEY)?;
        let mut parts = stored.split(' ');
        let key = parts.next()?.parse().ok()?;
        let prepared = parts.next()?.parse().ok()?;
        let id = parts.next()?;
        let link = parts.next()?;
        let mut session = match self.storage().read(id).await {
            Ok(saved) => Session::restore(&SessionToOpen::from(saved)).ok()?,
            Err(_) => open_fragment(link).ok()?.session,
        };
        session.origin.hand_over_after(prepared);
        let mut shelf = self.shelf();
        shelf.own = Some(key);
        shelf.former = Some(key);
        shelf.put(KeptRun {
            key,
            session,
            id: (!id.is_empty()).then(|| id.to_owned()),
            playing: false,
            picture_choice: PictureChoice::default(),
            screen: Screen::Run,
            quiz: None,
        });
        Some(())
    }
}
