//! Which session a new page opens.
//!
//! - A link has priority: the page shows its run.
//! - After a reload, a crash or a step in the history the address is the one that this tab's
//!   own session has written. So that session is restored, with all branches and at the same
//!   moment.
//! - A page without a link restores the newest session that no other tab has locked, if the
//!   user did anything in it, and shows a notice.
//! - If the tab showed anything but the user's own run, that run is restored as well, and waits as it did.
//! - An embedded page restores and saves nothing: a page can embed several, and their tab has only
//!   one session.

use std::cell::RefCell;
use std::rc::Rc;

use glassraft_lessons::task::TaskSource;
use glassraft_share::{Start, link};
use gloo::timers::callback::Timeout;
use wasm_bindgen_futures::spawn_local;

use crate::browser;
use crate::model::{
    Notice, PageView, Screen, SessionSummary, SessionToOpen, StorageError, TaskToOpen,
};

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
                    own_run: own_run_note().map(|note| (OwnRunNote { id: None, ..note }, None)),
                    ..StartupState::default()
                });
            }
        })
    };
    spawn_local(async move {
        let (session, notice) = match find_session(&storage).await {
            Ok(found) => found.unzip(),
            // The dialog of sessions says so when the user opens it.
            Err(StorageError::Unavailable) => (None, None),
            Err(error) => (None, Some(Some(Notice::RestoreFailed(error)))),
        };
        let own_run = find_own_run(&storage).await;
        drop(timeout);
        if let Some(done) = done.take() {
            done(StartupState {
                session,
                own_run,
                notice: notice.flatten(),
                storage,
            });
        }
    });
}

fn own_run_note() -> Option<OwnRunNote> {
    OwnRunNote::read().filter(|_| PageView::split(&browser::fragment()).1 != PageView::Embedded)
}

async fn find_own_run(storage: &SessionStorage) -> Option<(OwnRunNote, Option<SessionToOpen>)> {
    let mut note = own_run_note()?;
    let saved = match &note.id {
        Some(id) => storage.read(id).await.ok(),
        None => None,
    };
    // A duplicated tab has a copy of the note, and must not write to the same session.
    let taken = if tab::navigation_type() == NavigationType::Reload {
        Vec::new()
    } else {
        tab::locked_ids().await
    };
    note.id.take_if(|id| saved.is_none() || taken.contains(id));
    Some((note, saved))
}

/// The session to restore, with a notice if it is not obvious why.
async fn find_session(
    storage: &SessionStorage,
) -> Result<Option<(SessionToOpen, Option<Notice>)>, StorageError> {
    let address = browser::fragment();
    let (fragment, page) = PageView::split(&address);
    if page == PageView::Embedded {
        return Ok(None);
    }
    let database = Database::open().await?;
    let list = database.summaries().await;
    storage.set_database(database);
    let sessions = list?.sessions;
    if Screen::is_cover(fragment) {
        return Ok(None);
    }
    let context = StartupContext {
        navigation: tab::navigation_type(),
        has_link: !fragment.is_empty(),
        own_id: tab::stored_id(),
        has_locks: tab::has_locks(),
        locked_ids: tab::locked_ids().await,
    };
    let Some(selected) = select(&sessions, &context) else {
        return Ok(None);
    };
    let summary = selected.summary;
    let SessionToOpen {
        mut session,
        material,
        ..
    } = storage.read(&summary.id).await?;

    if context.has_link && fragment != summary.fragment {
        // The address and the session are not saved at the same time. Either can have more actions, or they are two
        // different runs.
        let run = match TaskSource::from_fragment(fragment) {
            Some(Ok((_, Some(run)))) => run,
            Some(_) => return Ok(None),
            None => link::run_in(fragment).unwrap_or(fragment),
        };
        let Ok(mut linked) = link::decode(run, Start::default()) else {
            return Ok(None);
        };
        // Runs of different behaviours cannot be compared step by step. The session is then at least as new.
        let behaviour = session.branches.setup.behaviour;
        let is_same_behaviour = linked.setup.behaviour == behaviour;
        linked.setup.behaviour = behaviour;
        let fits = if is_same_behaviour {
            session.branches.contains(&linked) || session.branches.extend_active(&linked)
        } else {
            (&linked.setup, linked.seed) == (&session.branches.setup, session.branches.seed)
        };
        // The address says to which lesson or task the run belongs, if to any.
        let is_within = material.as_ref().map_or(run == fragment, |own| {
            fragment.starts_with(&format!("{own}&"))
        });
        if !fits || !is_within && summary.task().is_none() {
            return Ok(None);
        }
    }
    let session = SessionToOpen {
        session,
        material,
        id: selected.keep_id.then(|| summary.id.clone()),
        playing: summary.playing,
        speed: summary.speed(),
        task: if context.has_link {
            TaskToOpen::of(fragment, summary.task_owner)
        } else {
            summary.task()
        },
        // A copy is worth keeping once the user does anything in it.
        prepared: if selected.keep_id {
            summary.prepared
        } else {
            summary.actions
        },
    };
    let notice = selected
        .show_notice
        .then_some(Notice::Restored(summary.saved_at));
    Ok(Some((session, notice)))
}

/// The input of [`select`].
struct StartupContext {
    navigation: NavigationType,
    has_link: bool,
    /// The id that this tab had before.
    own_id: Option<String>,
    /// Whether tabs lock their sessions.
    has_locks: bool,
    /// The ids that any tab has locked.
    locked_ids: Vec<String>,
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
            // After a reload, the previous page may still hold the lock.
            keep_id: context.navigation == NavigationType::Reload || !is_locked(summary),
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
        keep_id: context.has_locks || own.is_some(),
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
