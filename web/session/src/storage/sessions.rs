//! Saving, reading and deleting sessions.

use std::cell::RefCell;
use std::rc::Rc;

use glassraft_share::session;

use crate::model::{
    MAX_BYTES, MAX_NAMED, MAX_UNNAMED, SessionList, SessionSummary, SessionToOpen, StorageError,
};

use super::database::Database;
use super::tab::{self, SessionLock};

/// The saved sessions of this browser, as one tab sees them. A clone is the same storage.
#[derive(Clone, Default)]
pub struct SessionStorage(Rc<Inner>);

#[derive(Default)]
struct Inner {
    /// The database; `None` until it is open, and if the browser has none.
    database: RefCell<Option<Rc<Database>>>,
    lock: SessionLock,
    /// The lock on the user's own run while another one is shown, so that no tab takes or deletes it.
    set_aside: SessionLock,
}

impl SessionStorage {
    pub(super) fn set_database(&self, database: Database) {
        *self.0.database.borrow_mut() = Some(Rc::new(database));
    }

    pub(super) fn is_open(&self) -> bool {
        self.0.database.borrow().is_some()
    }

    fn database(&self) -> Result<Rc<Database>, StorageError> {
        let database = self.0.database.borrow().clone();
        database.ok_or(StorageError::Unavailable)
    }

    /// The lock on the id of this tab's session.
    pub(super) fn lock(&self) -> &SessionLock {
        &self.0.lock
    }

    /// Keeps the session with this id for this tab while it shows another one, or none.
    pub(crate) fn set_aside(&self, id: Option<&str>) {
        if id.unwrap_or_default() != self.0.set_aside.id() {
            self.0.set_aside.hold(id.unwrap_or_default().to_owned());
        }
    }

    /// All sessions but those of this tab.
    pub async fn list(&self) -> Result<SessionList, StorageError> {
        let mut list = self.database()?.summaries().await?;
        let own_ids = [self.0.lock.id(), self.0.set_aside.id()];
        list.sessions
            .retain(|summary| !own_ids.contains(&summary.id));
        Ok(list)
    }

    /// Reads a session.
    pub async fn read(&self, id: &str) -> Result<SessionToOpen, StorageError> {
        let text = self.text(id).await?;
        let saved = session::read(&text).map_err(StorageError::Damaged)?;
        Ok(SessionToOpen::new(saved, session::read_material(&text)))
    }

    /// Reads the text of a session, which is the content of a session file.
    pub async fn text(&self, id: &str) -> Result<String, StorageError> {
        self.database()?.text(id).await
    }

    /// Saves the text of a named session: over that of `summary.id`, or as a new one if the id is empty.
    pub async fn save(&self, mut summary: SessionSummary, text: &str) -> Result<(), StorageError> {
        if summary.id.is_empty() {
            let sessions = self.database()?.summaries().await?.sessions;
            let named = sessions.iter().filter(|session| session.name.is_some());
            if named.count() >= MAX_NAMED {
                return Err(StorageError::TooMany);
            }
            summary.id = tab::new_id();
        }
        self.put(&summary, text).await
    }

    pub(super) async fn put(
        &self,
        summary: &SessionSummary,
        text: &str,
    ) -> Result<(), StorageError> {
        if text.len() > MAX_BYTES {
            return Err(StorageError::TooLarge(text.len()));
        }
        self.database()?.put(summary, text).await
    }

    /// Deletes a session.
    pub async fn delete(&self, id: &str) -> Result<(), StorageError> {
        self.database()?.delete(&[id.to_owned()]).await
    }

    /// Deletes unnamed sessions beyond [`MAX_UNNAMED`], but none that a tab has locked: first those in which the user
    /// did nothing, then the oldest.
    pub(super) async fn delete_old(&self) -> Result<(), StorageError> {
        let database = self.database()?;
        let sessions = database.summaries().await?.sessions;
        let mut unnamed: Vec<_> = sessions
            .into_iter()
            .filter(|summary| summary.name.is_none())
            .collect();
        unnamed.sort_by_key(|summary| !summary.has_changes());
        let old = unnamed.into_iter().skip(MAX_UNNAMED);
        let mut ids: Vec<String> = old.map(|old| old.id).collect();
        if ids.is_empty() {
            return Ok(());
        }
        let mut locked = tab::locked_ids().await;
        // Without locks, only this tab's own sessions are known to be in use.
        locked.extend([self.0.lock.id(), self.0.set_aside.id()]);
        ids.retain(|id| !locked.contains(id));
        database.delete(&ids).await
    }
}

/// The text of a session file, after checking that it can be read again.
pub fn to_text(
    session: &glassraft_share::Session,
    material: Option<&str>,
) -> Result<String, StorageError> {
    session::check(session).map_err(StorageError::ExceedsLimits)?;
    let mut text = String::new();
    // Writing to a string cannot fail.
    let _infallible = session::write_with_material(&mut text, session, material);
    Ok(text)
}
