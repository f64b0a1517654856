//! Which session a new page opens.
//!
//! - A link has priority: the page shows its run.
//! - After a reload, a crash or a step in the history the address is the one that this tab's
//!   own session has written. So that session is restored, with all branches and at the same
//!   moment.
//! - A new tab without a link continues the tab in which the user worked last, by way of its [`Bookmark`], and shows a notice.
//! - If there is no such tab, a page without a link restores the newest session that no other tab has locked, if the user did anything
//!   in it.
//! - If the page shows anything but the user's own run, that run is restored as well, and waits as it did.
//! - An embedded page restores and saves nothing: a page can embed several, and their tab has only
//!   one session.

use std::cell::RefCell;
use std::rc::Rc;

use glassraft_share::link;
use gloo::timers::callback::Timeout;
use wasm_bindgen_futures::spawn_local;

use crate::browser;
use crate::model::{
    Notice, PageView, SavedAt, Screen, SessionSummary, SessionToOpen, StorageError, TaskToOpen,
};

use super::bookmark::Bookmark;
use super::catching_up::{Newer, catch_up};
use super::database::Database;
use super::own_run::OwnRunNote;
use super::sessions::SessionStorage;
use super::tab::{self, NavigationType};

/// The longest time to wait for the database, in ms. It usually opens in a few; some browsers
/// never answer.
const DATABASE_TIMEOUT_MS: u32 = 2_000;

/// The session with which a new page starts.
#[derive(Default)]
pub struct StartupState {
    /// The session to restore; `None` for the run of the address.
    pub session: Option<SessionToOpen>,
    /// The user's own run if it has been set aside, with what the database has of it.
    pub(crate) own_run: Option<(OwnRunNote, Option<SessionToOpen>)>,
    pub notice: Option<Notice>,
    pub storage: SessionStorage,
}

/// Calls `done` with what the page starts with.
pub fn load_startup(done: impl FnOnce(StartupState) + 'static) {
    if PageView::split(&browser::fragment()).1 == PageView::Embedded {
        return done(StartupState::default());
    }
    let done = Rc::new(RefCell::new(Some(done)));
    let storage = SessionStorage::default();
    let timeout = {
        let done = Rc::clone(&done);
        let storage = storage.clone();
        Timeout::new(DATABASE_TIMEOUT_MS, move || {
            if let Some(done) = done.take() {
                // Saving starts when the database opens later.
                done(StartupState {
                    storage,
                    own_run: OwnRunNote::read().map(|note| (OwnRunNote { id: None, ..note }, None)),
                    ..StartupState::default()
                });
            }
        })
    };
    spawn_local(async move {
        let mut context = StartupContext::read().await;
        let is_plain = !context.has_link;
        let is_new_tab = context.own_id.is_none() && done.borrow().is_some();
        let resumed_at = if is_plain && is_new_tab {
            context.continue_closed_tab()
        } else {
            None
        };
        let mut state = StartupState {
            notice: resumed_at.map(Notice::Restored),
            storage,
            ..StartupState::default()
        };
        match state.restore(&context, is_plain).await {
            // The dialog of sessions says that there is no database when the user opens it.
            Ok(()) | Err(StorageError::Unavailable) => {}
            Err(error) => state.notice = Some(Notice::RestoreFailed(error)),
        }
        state.own_run = find_own_run(&state.storage, &context).await;
        drop(timeout);
        if let Some(done) = done.take() {
            done(state);
        }
    });
}

impl StartupState {
    /// Opens the database, and finds the session to restore. `is_plain` says that the page was opened without a link.
    async fn restore(
        &mut self,
        context: &StartupContext,
        is_plain: bool,
    ) -> Result<(), StorageError> {
        let database = Database::open().await?;
        let list = database.summaries().await;
        self.storage.set_database(database);
        let sessions = list?.sessions;
        let address = browser::fragment();
        let (fragment, _) = PageView::split(&address);
        if !Screen::is_cover(fragment)
            && let Some(selected) = select(&sessions, context)
        {
            self.session = read_selected(&self.storage, &selected, fragment).await?;
            if selected.show_notice {
                self.notice = Some(Notice::Restored(selected.summary.saved_at));
            }
            if self.session.is_some() && is_own_run(selected.summary) {
                return Ok(());
            }
        }
        if is_plain {
            note_last_own_run(&sessions, context);
        }
        Ok(())
    }
}

fn is_own_run(summary: &SessionSummary) -> bool {
    summary.name.is_none() && !summary.is_borrowed && summary.task().is_none()
}

/// Lets the run that the user changed last wait behind the screen, unless the tab knows of one that they have changed.
fn note_last_own_run(sessions: &[SessionSummary], context: &StartupContext) {
    if OwnRunNote::read().is_some_and(|note| note.id.is_some()) {
        return;
    }
    let last = sessions.iter().find(|summary| {
        is_own_run(summary) && summary.has_changes() && !context.locked_ids.contains(&summary.id)
    });
    if let Some(summary) = last {
        OwnRunNote::write(Some(&OwnRunNote {
            key: browser::random(),
            id: Some(summary.id.clone()),
            is_copy: !context.has_locks,
            link: String::new(),
            prepared: summary.prepared,
            playing: summary.playing,
        }));
    }
}

async fn find_own_run(
    storage: &SessionStorage,
    context: &StartupContext,
) -> Option<(OwnRunNote, Option<SessionToOpen>)> {
    let mut note = OwnRunNote::read()?;
    let Some(id) = note.id.clone() else {
        return Some((note, None));
    };
    if !context.may_keep(&id) {
        note.is_copy = true;
        OwnRunNote::write(Some(&note));
    }
    let fragment = link::fragment_of(&note.link);
    let mut saved = storage.read(&id).await.ok();
    saved.take_if(|session| !fragment.is_empty() && !catch_up(session, &fragment, Newer::Link));
    if saved.is_none() || note.is_copy {
        note.id = None;
    }
    Some((note, saved))
}

/// Reads the selected session; `None` if the fragment of the address names another run.
async fn read_selected(
    storage: &SessionStorage,
    selected: &SelectedSession<'_>,
    fragment: &str,
) -> Result<Option<SessionToOpen>, StorageError> {
    let summary = selected.summary;
    let mut saved = SessionToOpen {
        id: selected.keep_id.then(|| summary.id.clone()),
        playing: summary.playing,
        speed: summary.speed(),
        task: summary.task(),
        // A copy is worth keeping once the user does anything in it.
        prepared: if selected.keep_id {
            summary.prepared
        } else {
            summary.actions
        },
        ..storage.read(&summary.id).await?
    };
    if fragment.is_empty() {
        return Ok(Some(saved));
    }
    if fragment != summary.fragment && !catch_up(&mut saved, fragment, newer_of(summary)) {
        return Ok(None);
    }
    saved.task = TaskToOpen::of(fragment, summary.task_owner);
    Ok(Some(saved))
}

/// Whether a session or the address is newer. The address bar lags behind the tab's bookmark, so only that can tell.
fn newer_of(summary: &SessionSummary) -> Newer {
    let newest = Bookmark::of_this_tab().map(|bookmark| link::fragment_of(&bookmark.fragment));
    if newest.is_none_or(|fragment| PageView::split(&fragment).0 == summary.fragment) {
        Newer::Session
    } else {
        Newer::Link
    }
}

/// What a new page knows about its tab and the others.
struct StartupContext {
    navigation: NavigationType,
    has_link: bool,
    /// The id that this tab had before.
    own_id: Option<String>,
    /// Whether the tab's notes may be a copy of those of another tab that is still open.
    has_copied_notes: bool,
    /// Whether tabs lock their sessions.
    has_locks: bool,
    /// The ids that any tab has locked.
    locked_ids: Vec<String>,
}

impl StartupContext {
    async fn read() -> Self {
        Self {
            navigation: tab::navigation_type(),
            has_link: !PageView::split(&browser::fragment()).0.is_empty(),
            own_id: tab::stored_id(),
            has_copied_notes: tab::mark_as_open(),
            has_locks: tab::has_locks(),
            locked_ids: tab::locked_ids().await,
        }
    }

    /// Takes over the address and the notes of the tab in which the user worked last, and returns when that was.
    fn continue_closed_tab(&mut self) -> Option<SavedAt> {
        // An address that only says how to show the app, such as `#view=present`, asks for the user's own run.
        if !browser::fragment().is_empty() {
            return None;
        }
        let saved_at = Bookmark::take_over(&self.locked_ids)?;
        self.navigation = NavigationType::BackForward;
        self.has_link = true;
        self.own_id = tab::stored_id();
        self.has_copied_notes = true;
        Some(saved_at)
    }

    /// Whether this tab may go on writing to an id that it has found in its notes.
    fn may_keep(&self, id: &str) -> bool {
        if !self.has_locks {
            return !self.has_copied_notes;
        }
        // After a reload, the previous page may still hold the lock.
        let is_reloaded = self.navigation == NavigationType::Reload && !self.has_copied_notes;
        is_reloaded || !self.locked_ids.iter().any(|locked| locked == id)
    }
}

/// The session to restore.
#[derive(Debug, PartialEq)]
struct SelectedSession<'a> {
    summary: &'a SessionSummary,
    show_notice: bool,
    /// Whether the session is saved under the same id from now on. If not, another tab may have that id.
    keep_id: bool,
}

/// Selects one of the sessions, which are sorted from new to old.
fn select<'a>(
    sessions: &'a [SessionSummary],
    context: &StartupContext,
) -> Option<SelectedSession<'a>> {
    let is_locked = |summary: &SessionSummary| context.locked_ids.contains(&summary.id);
    let is_own = |summary: &&SessionSummary| Some(&summary.id) == context.own_id.as_ref();
    let mut unnamed = sessions.iter().filter(|summary| summary.name.is_none());
    if context.navigation != NavigationType::Navigate {
        let summary = unnamed.find(is_own)?;
        return Some(SelectedSession {
            summary,
            show_notice: false,
            keep_id: context.may_keep(&summary.id),
        });
    }
    if context.has_link {
        return None;
    }
    let candidates: Vec<&SessionSummary> = unnamed
        .filter(|summary| summary.has_changes() && !summary.is_borrowed && !is_locked(summary))
        .collect();
    let own = candidates.iter().copied().find(is_own);
    Some(SelectedSession {
        summary: own.or(candidates.first().copied())?,
        show_notice: true,
        keep_id: context.has_locks || own.is_some_and(|summary| context.may_keep(&summary.id)),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn summary(id: &str, actions: u64) -> SessionSummary {
        SessionSummary {
            id: id.to_owned(),
            actions,
            branches: 1,
            ..SessionSummary::default()
        }
    }

    fn context(
        navigation: NavigationType,
        has_link: bool,
        own: Option<&str>,
        held: &[&str],
    ) -> StartupContext {
        StartupContext {
            navigation,
            has_link,
            own_id: own.map(str::to_owned),
            has_copied_notes: false,
            has_locks: true,
            locked_ids: held.iter().map(|id| (*id).to_owned()).collect(),
        }
    }

    fn selected(
        sessions: &[SessionSummary],
        context: &StartupContext,
    ) -> Option<(String, bool, bool)> {
        let choice = select(sessions, context)?;
        Some((
            choice.summary.id.clone(),
            choice.show_notice,
            choice.keep_id,
        ))
    }

    #[test]
    fn a_reload_opens_the_session_of_the_tab() {
        let cards = [summary("other", 3), summary("own", 0)];
        let reload = |held| context(NavigationType::Reload, true, Some("own"), held);
        let own = Some(("own".to_owned(), false, true));
        assert_eq!(selected(&cards, &reload(&[])), own);
        assert_eq!(selected(&cards, &reload(&["own"])), own);
        let unknown = context(NavigationType::Reload, true, Some("gone"), &[]);
        assert_eq!(selected(&cards, &unknown), None);
    }

    #[test]
    fn a_duplicated_tab_gets_a_session_of_its_own() {
        let cards = [summary("own", 2)];
        let copied = context(NavigationType::BackForward, true, Some("own"), &["own"]);
        let copy = Some(("own".to_owned(), false, false));
        assert_eq!(selected(&cards, &copied), copy);
        // Browsers differ in what they call the loading of a duplicate.
        for navigation in [NavigationType::BackForward, NavigationType::Reload] {
            for (has_locks, held) in [(true, &["own"][..]), (false, &[])] {
                let duplicate = StartupContext {
                    has_copied_notes: true,
                    has_locks,
                    ..context(navigation, true, Some("own"), held)
                };
                assert_eq!(selected(&cards, &duplicate), copy);
            }
        }
    }

    #[test]
    fn a_link_has_priority() {
        let cards = [summary("own", 2)];
        let link = context(NavigationType::Navigate, true, Some("own"), &[]);
        assert_eq!(selected(&cards, &link), None);
    }

    #[test]
    fn a_page_without_a_link_opens_the_newest_unlocked_session() {
        let named = SessionSummary {
            name: Some("lecture".to_owned()),
            ..summary("named", 9)
        };
        let cards = [
            summary("held", 5),
            summary("empty", 0),
            named,
            summary("last", 1),
        ];
        let bare = |own, held| context(NavigationType::Navigate, false, own, held);
        let last = Some(("last".to_owned(), true, true));
        assert_eq!(selected(&cards, &bare(None, &["held"])), last);
        assert_eq!(selected(&cards, &bare(Some("last"), &[])), last);
        let held = Some(("held".to_owned(), true, true));
        assert_eq!(selected(&cards, &bare(None, &[])), held);
        assert_eq!(selected(&cards[1..2], &bare(None, &[])), None);
    }

    #[test]
    fn without_locks_a_tab_gets_a_copy_of_a_session_that_another_may_have() {
        let cards = [summary("other", 2), summary("own", 1)];
        let bare = |own| StartupContext {
            has_locks: false,
            ..context(NavigationType::Navigate, false, own, &[])
        };
        let copy = Some(("other".to_owned(), true, false));
        assert_eq!(selected(&cards, &bare(None)), copy);
        let own = Some(("own".to_owned(), true, true));
        assert_eq!(selected(&cards, &bare(Some("own"))), own);
    }
}
