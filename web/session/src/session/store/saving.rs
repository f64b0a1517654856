//! Keeping the run in the address and in the browser's database.

use glassraft_practice::LessonForm;
use glassraft_share::link;
use gloo::timers::callback::Timeout;

use crate::browser;
use crate::model::{Notice, PageView, SavedAt, Screen, SessionSummary, TaskOwner};
use crate::session::command::SessionCommand;
use crate::session::exam::timing_fragment;
use crate::session::shared::work::Work;
use crate::session::state::Session;
use crate::session::view::View;
use crate::storage::Fingerprint;

use super::previous_runs::OWN_TASK;
use super::{RunLink, Store};

impl Session {
    /// Whether a lesson or a task is open, or being prepared.
    pub(super) fn is_guided(&self) -> bool {
        self.coursework.is_open() || matches!(self.work, Some(Work::Scene(_)))
    }

    /// Whether the run is saved automatically, both in the address and in the browser's database.
    pub(super) fn is_kept(&self) -> bool {
        self.remote.is_none() && !self.origin.has_real_data()
    }
}

/// The fragment of the screen, unless that of the run stands for it.
pub(super) fn cover_fragment(view: &View) -> Option<String> {
    match &view.screen {
        Screen::Table | Screen::TableVote => view.exam.table_fragment(&view.screen),
        Screen::Timing(text) => Some(timing_fragment(text)),
        Screen::Explore(query) => Some(query.to_fragment()),
        Screen::Experiment(experiment) => Some(experiment.to_fragment()),
        Screen::Change(mistake) => Some(mistake.to_fragment()),
        Screen::Practice(exercise) if exercise.lesson != Some(LessonForm::Watch) => {
            Some(exercise.to_fragment())
        }
        Screen::Assignment(open) => open.to_fragment(),
        Screen::SideBySide(source) => source.to_fragment(),
        Screen::Trace if view.served_trace().is_some() => view.served_trace().map(str::to_owned),
        other => other.name().map(str::to_owned),
    }
}

impl Store {
    /// Writes what is shown to the address: the run, or the lesson. While it is paused, the link
    /// holds the moment.
    pub(super) fn update_address(&self, session: &Session, view: &View) {
        self.note_run_in_history(session);
        if let Some(plan) = view.followed_plan() {
            let place = plan.place.add_to(&plan.fragment);
            return self.0.address_bar.set(view.address_of(&place, view.page));
        }
        if let Some(cover) = cover_fragment(view) {
            self.0.exceeds_link.set(false);
            return self.0.address_bar.set(view.page.add_to(&cover));
        }
        // The address of a live page opens the cluster again, and that of a served file the file.
        if session.remote.is_some() || session.origin.backup().is_some() {
            let file = self.0.served_file.borrow();
            let address = file.as_ref().map_or_else(
                || view.page.add_to("").replace('&', ""),
                |name| format!("file={name}"),
            );
            self.0.address_bar.set(address);
        }
        if session.is_busy() || session.remote.is_some() {
            return;
        }
        let fragment = if view.playing {
            session
                .lesson_fragment()
                .or_else(|| session.coursework.with_task(self.run_fragment(session)?))
        } else {
            self.moment_fragment(session)
        };
        self.0.exceeds_link.set(fragment.is_none());
        if !session.origin.has_real_data()
            && let Some(fragment) = fragment
        {
            self.0
                .address_bar
                .set(view.address_of(&fragment, view.page));
        }
    }

    pub(super) fn note_run_in_history(&self, session: &Session) {
        let task = session
            .coursework
            .task()
            .filter(|task| task.owner == TaskOwner::User);
        let state = format!("{}{}", self.shelf().current, task.map_or("", |_| OWN_TASK));
        self.0.address_bar.set_state(state);
    }

    /// The address that opens the run.
    pub fn address(&self) -> String {
        if !self.0.session.borrow().is_kept() {
            self.address_of_moment(PageView::Full)
        } else {
            browser::address_with(&self.0.address_bar.fragment())
        }
    }

    /// The address that opens the shown moment in this `PageView`. If it is too long for a link,
    /// this is the last one that was not.
    pub fn address_of_moment(&self, page: PageView) -> String {
        if let Some(cover) = cover_fragment(&self.view()) {
            return browser::address_with(&page.add_to(&cover));
        }
        let session = self.0.session.borrow();
        let moment = if session.is_busy() {
            None
        } else {
            self.moment_fragment(&session)
        };
        let fragment = moment.unwrap_or_else(|| self.last_fragment());
        browser::address_with(&self.view().address_of(&fragment, page))
    }

    /// The last fragment, without the view of the run and without the `PageView`.
    fn last_fragment(&self) -> String {
        let fragment = link::fragment_of(&self.0.address_bar.fragment());
        PageView::split(&fragment).0.to_owned()
    }

    /// The lesson at its present pause, or the run at the shown moment; `None` if it is too long for
    /// a link.
    pub(super) fn moment_fragment(&self, session: &Session) -> Option<String> {
        session.lesson_fragment().or_else(|| {
            let run = self.run_fragment(session)?;
            session
                .coursework
                .with_task(link::with_moment(&run, session.playback.shown()))
        })
    }

    /// Setup, seed and actions of the run; `None` if they are too long for a link.
    fn run_fragment(&self, session: &Session) -> Option<String> {
        let branch = session.branch();
        let actions = session.recording().actions.len();
        let mut linked = self.0.linked.borrow_mut();
        let rewrites = session.undo.rewrites;
        let is_same = |link: &RunLink| {
            (link.branch, link.actions, link.rewrites) == (branch, actions, rewrites)
        };
        if !linked.as_ref().is_some_and(is_same) {
            *linked = Some(RunLink {
                branch,
                actions,
                rewrites,
                fragment: link::encode(session.recording()).ok(),
            });
        }
        linked.as_ref().and_then(|link| link.fragment.clone())
    }

    /// The current session with its summary, under a name.
    pub fn to_saved(&self, name: &str) -> (SessionSummary, glassraft_share::Session) {
        let session = self.0.session.borrow().to_saved(name.to_owned());
        let view = self.view();
        // Other screens and a lecture have an address of their own.
        let is_covered = !view.screen.shows_run() || view.followed_plan().is_some();
        let run = is_covered
            .then(|| self.moment_fragment(&self.0.session.borrow()))
            .flatten();
        let fragment = run.unwrap_or_else(|| self.last_fragment());
        let summary = SessionSummary {
            fragment,
            task_owner: view
                .throttled
                .task
                .as_ref()
                .map(|task| task.owner)
                .unwrap_or_default(),
            playing: view.playing,
            speed: view.speed.name().to_owned(),
            prepared: self.0.session.borrow().origin.prepared() as u64,
            ..SessionSummary::new(&session, SavedAt(browser::epoch_ms()))
        };
        (summary, session)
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
        let is_complete = self.0.session.borrow().origin.is_complete();
        let (summary, session) = self.to_saved("");
        let store = self.clone();
        autosave.save(fingerprint, is_complete, summary, &session, move |error| {
            if let Some(error) = error {
                store.send(SessionCommand::ShowNotice(Notice::SaveFailed(error)));
            }
            store.save_soon();
        });
    }

    /// What identifies the session's state for saving. It is `None` during work in the background, when the session cannot be saved, for a
    /// lesson, which its address opens again, and for a run that is not kept.
    fn fingerprint(&self) -> Option<Fingerprint> {
        let view = self.view();
        let session = self.0.session.borrow();
        if session.is_busy() || session.scripted().is_some() || !session.is_kept() {
            return None;
        }
        drop(session);
        let branches = view.throttled.branches.iter();
        Some(Fingerprint {
            run: view.runs,
            has_task: view.throttled.task.is_some(),
            branch: view.throttled.branch,
            branches: branches
                .map(|branch| (branch.id, branch.name.clone()))
                .collect(),
            actions: view.throttled.actions,
            events: view.frame.events,
            now: view.now,
            end: view.end,
            playing: view.playing,
            speed: view.speed,
        })
    }
}
