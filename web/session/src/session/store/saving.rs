//! Keeping what is shown in the browser's database or in a file.

use gloo::timers::callback::Timeout;

use crate::browser;
use crate::model::{Notice, SavedAt, Screen, SessionSummary, StorageError};
use crate::session::command::SessionCommand;
use crate::session::view::View;
use crate::storage::{Fingerprint, to_text};

use super::Store;

impl Store {
    /// What is shown, under a name: its summary for the list of sessions, and the text of the file that opens it again. That text is
    /// the link to the screen, unless the screen has a run.
    pub fn to_saved(&self, name: &str) -> Result<(SessionSummary, String), StorageError> {
        let view = self.view();
        let Some(fragment) = self.screen_fragment(&view) else {
            let (summary, session) = self.saved_run(name, &view);
            return Ok((summary, self.to_text(&session)?));
        };
        let link = browser::address_with(&fragment);
        Ok((
            SessionSummary {
                fragment,
                saved_at: SavedAt(browser::epoch_ms()),
                ..SessionSummary::default()
            },
            link,
        ))
    }

    /// The text of the open run's file, which names its lesson or task.
    fn to_text(&self, saved: &glassraft_share::Session) -> Result<String, StorageError> {
        to_text(
            saved,
            self.query(|session| session.coursework.fragment())
                .as_deref(),
        )
    }

    /// The open run with its summary, under a name.
    fn saved_run(&self, name: &str, view: &View) -> (SessionSummary, glassraft_share::Session) {
        let session = self.0.session.borrow();
        let saved = session.to_saved(name.to_owned());
        // Other screens and a lecture have an address of their own.
        let run = self
            .screen_fragment(view)
            .and_then(|_| self.moment_fragment(&session));
        let summary = SessionSummary {
            fragment: run.unwrap_or_else(|| self.last_fragment()),
            task_owner: session
                .coursework
                .task()
                .map(|task| task.owner)
                .unwrap_or_default(),
            is_borrowed: !matches!(self.shelf().owner, Screen::OwnRun | Screen::Task),
            playing: view.playing || view.is_held,
            speed: view.speed.name().to_owned(),
            prepared: session.player.origin.prepared() as u64,
            ..SessionSummary::new(&saved, SavedAt(browser::epoch_ms()))
        };
        (summary, saved)
    }

    /// Schedules saving the session if it has changed.
    pub(super) fn save_soon(&self) {
        let autosave = &self.0.autosave;
        if let Some(fingerprint) = self.fingerprint()
            && let Some(delay_ms) = autosave.delay_ms(&fingerprint)
        {
            let save = self.weakly(Self::save_now);
            autosave.set_timer(Timeout::new(delay_ms, save));
        }
    }

    /// Saves the session if it has changed.
    pub(super) fn save_now(&self) {
        let autosave = &self.0.autosave;
        autosave.clear_timer();
        let Some(fingerprint) = self.fingerprint() else {
            return;
        };
        if !autosave.has_changed(&fingerprint) {
            return;
        }
        let is_complete = self.0.session.borrow().player.origin.is_complete();
        let (summary, session) = self.saved_run("", &self.view());
        let store = self.clone();
        autosave.save(
            fingerprint,
            is_complete,
            summary,
            || self.to_text(&session),
            move |error| {
                if let Some(error) = error {
                    store.send(SessionCommand::ShowNotice(Notice::SaveFailed(error)));
                }
                store.save_soon();
            },
        );
    }

    /// What identifies the session's state for saving. It is `None` during work in the background, when the session cannot be saved, for a
    /// lesson, which its address opens again, and for a run that is not kept.
    fn fingerprint(&self) -> Option<Fingerprint> {
        let view = self.view();
        let session = self.0.session.borrow();
        if session.is_busy()
            || session.player.script().is_some()
            || view.run_key != self.shelf().current
            || !session.is_kept()
        {
            return None;
        }
        drop(session);
        let clock = self.clock();
        let branches = view.throttled.branches.iter();
        Some(Fingerprint {
            run: view.runs,

            branch: view.throttled.branch,
            branches: branches
                .map(|branch| (branch.id, branch.name.clone()))
                .collect(),
            actions: view.throttled.actions,
            events: clock.frame.events,
            now: clock.now,
            end: clock.end,
            playing: view.playing,
            speed: view.speed,
        })
    }
}
