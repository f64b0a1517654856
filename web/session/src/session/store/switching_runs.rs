//! Exchanging the run for another, and returning to it.
//!
//! Each run belongs to a screen. A new one takes the place of the user's own run only if it belongs to [`Screen::OwnRun`], which is
//! so only if the user has started it there or opened it. *Previous run* then undoes that.

use std::cell::RefMut;
use std::mem::replace;
use std::rc::Rc;

use crate::browser;
use crate::model::{Notice, PageView, Screen};
use crate::session::cluster::client_form::FormCommand;
use crate::session::cluster::player::Player;
use crate::session::learn::coursework::Coursework;
use crate::session::teach::lecture::LectureState;
use crate::session::view::View;
use crate::storage::OwnRunNote;

use super::Store;
use super::initial_state::{first_drawer, fresh_player, stored_voice};
use super::progress::record_advances;
use super::shelf::{KeptRun, RunKey, Shelf};

impl Store {
    pub(super) fn shelf(&self) -> RefMut<'_, Shelf> {
        self.0.shelf.borrow_mut()
    }

    /// Whether the open run is the user's own, even if another screen covers it.
    pub(super) fn has_own_run(&self) -> bool {
        self.shelf().owner == Screen::OwnRun
    }

    /// Changes the screen. While the user's own run is out of sight, the tab notes where to find it after a reload.
    pub(super) fn set_screen(&self, screen: Screen, view: &mut View) {
        if view.page != PageView::Embedded {
            if screen == Screen::OwnRun {
                OwnRunNote::write(None);
            } else if view.screen == Screen::OwnRun {
                self.save_now();
                OwnRunNote::write(self.own_run_note(view).as_ref());
            }
        }
        let left = replace(&mut view.screen, screen);
        let leads_back = left.shows_run() && !left.is_generated() && !view.screen.shows_run();
        if leads_back
            || matches!(
                left,
                Screen::OwnRun
                    | Screen::Learn
                    | Screen::Exam
                    | Screen::Teach
                    | Screen::Changes
                    | Screen::Trace
            )
        {
            view.came_from = left;
        }
    }

    fn own_run_note(&self, view: &View) -> Option<OwnRunNote> {
        let session = self.0.session.borrow();
        if !session.is_kept() {
            return None;
        }
        let key = self.shelf().current;
        // A run that is still being restored lacks its actions, so the note from before the reload knows more.
        let is_complete = session.player.origin.is_complete();
        if !is_complete && let Some(earlier) = OwnRunNote::read().filter(|note| note.key == key) {
            return Some(earlier);
        }
        let moment = self.moment_fragment(&session).filter(|_| is_complete);
        Some(OwnRunNote {
            key,
            id: self.0.autosave.own_id(),
            is_copy: false,
            link: view.address_of(&moment.unwrap_or_default(), PageView::Full),
            prepared: session.player.origin.prepared() as u64,
            playing: view.playing,
        })
    }

    /// Sets the open run aside, and shows another one on its screen.
    pub(super) fn show_run(&self, next: KeptRun, view: &mut View) {
        record_advances(&mut self.0.session.borrow_mut(), view);
        self.save_now();
        let was_covered = view.is_covered();
        let is_fresh = view.screen == Screen::OwnRun && view.is_fresh();
        self.set_screen(next.screen.clone(), view);
        view.start = next.session.player.origin.start();
        view.setup = next.session.setup().clone().into();
        view.voice = stored_voice(view.start.system);
        view.drawer = first_drawer(&next.session);
        let mut shelf = self.shelf();
        let left = KeptRun {
            key: replace(&mut shelf.current, next.key),
            session: self.0.session.replace(next.session),
            screen: replace(&mut shelf.owner, next.screen),
            id: self.0.autosave.own_id(),
            playing: view.playing || view.is_held,
            view_choice: Some(view.view_choice),
            quiz: view.question().and(view.quiz.clone()),
            draft: view.draft().clone(),
        };
        if shelf.owner == Screen::OwnRun && shelf.own != Some(next.key) {
            let replaced = shelf.own.replace(next.key);
            // After several clean starts in a row, *Previous run* still leads to the run before the first.
            if !is_fresh || shelf.replaced == Some(next.key) {
                shelf.replaced = replaced;
            }
        }
        shelf.covered = was_covered.then_some(left.key);
        shelf.put(left);
        self.0
            .autosave
            .storage()
            .set_aside(shelf.get(shelf.own).and_then(|own| own.id.as_deref()));
        self.0.autosave.start_session(next.id);
        *self.0.linked.borrow_mut() = None;
        view.end_quiz();
        view.quiz = next.quiz.or(view.quiz.take());
        view.runs += 1;
        view.run_key = next.key;
        view.form_mut().execute(FormCommand::Edit(next.draft));
        view.prompt = None;
        self.change_lecture(LectureState::change_run);
        view.playing = next.playing;
        view.is_held = false;
        view.steps_through = false;
        view.notice = None;
        view.inspection = None;
        match next.view_choice {
            Some(choice) => view.view_choice = choice,
            None => view.view_choice.forget_lesson(),
        }
    }

    /// Shows a run that the user has opened, with a notice if it takes the place of an own run that they have changed.
    pub(super) fn show_opened_run(&self, opened: KeptRun, view: &mut View) {
        if opened.screen != Screen::OwnRun {
            self.shelf().former = None;
            self.show_run(opened, view);
            view.view_choice.choose(None);
            return;
        }
        self.show_run(opened, view);
        let shelf = self.shelf();
        let replaced = shelf
            .get(shelf.replaced)
            .filter(|run| !run.session.player.is_unchanged());
        view.notice = replaced.map(|_| Notice::RunReplaced.into());
    }

    /// Shows a lesson or a task on this screen, in the view that it chooses.
    pub(super) fn show_coursework(
        &self,
        opened: (Coursework, Player),
        screen: Screen,
        view: &mut View,
    ) {
        self.show_opened_run(KeptRun::new(opened, screen), view);
    }

    /// Shows a run as an example that leads back to the present screen.
    pub(super) fn show_example(&self, player: Player, view: &mut View) {
        self.show_opened_run(
            KeptRun::new(player, Screen::Example(Rc::new(self.way_back(view)))),
            view,
        );
    }

    /// Starts a run, says so and offers the way back. It is the user's own only if that is what it replaces on the screen.
    pub(super) fn start_announced(&self, player: Player, view: &mut View) {
        if view.screen == Screen::OwnRun {
            self.show_run(KeptRun::new(player, Screen::OwnRun), view);
        } else {
            let former = if view.is_fresh() {
                self.shelf().former
            } else {
                view.screen.shows_run().then_some(view.run_key)
            };
            self.shelf().former = former;
            self.show_run(
                KeptRun::new(player, Screen::Example(Rc::new(self.way_back(view)))),
                view,
            );
        }
        view.fresh_run = Some(view.runs);
        view.notice = (view.screen == Screen::OwnRun).then(|| Notice::RunStarted.into());
    }

    /// Shows a run as the user left it. Returns whether it is still there.
    pub(super) fn return_to(&self, key: Option<RunKey>, view: &mut View) -> bool {
        if key == Some(self.shelf().current) {
            self.uncover_run(view);
            return true;
        }
        let kept = self.shelf().take(|run| Some(run.key) == key);
        kept.map(|run| self.show_run(run, view)).is_some()
    }

    /// Shows the open run again, if another screen covers it.
    pub(super) fn uncover_run(&self, view: &mut View) {
        if !view.screen.shows_run() {
            let owner = self.shelf().owner.clone();
            self.set_screen(owner, view);
        }
    }

    /// Shows the user's own run. A user who came by a link to something else gets a new one, unless a process has the cluster.
    pub(super) fn return_to_own_run(&self, view: &mut View) {
        let own = self.shelf().own;
        if self.has_own_run() || self.return_to(own, view) {
            return;
        }
        if browser::is_served_live() {
            view.end_quiz();
        } else {
            self.show_run(KeptRun::new(fresh_player(), Screen::OwnRun), view);
        }
    }

    /// Exchanges the run with the one that *Previous run* brings back.
    pub(super) fn swap_runs(&self, view: &mut View) {
        let previous = self.shelf().previous();
        self.shelf().former = Some(view.run_key);
        if self.return_to(previous, view) {
            view.playing = false;
        }
    }
}
