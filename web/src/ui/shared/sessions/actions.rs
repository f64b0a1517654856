//! Opening, saving, renaming and deleting sessions.

use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::browser;
use crate::model::{
    MAX_SESSION_NAME_CHARS, SavedAt, SessionList, SessionMessage, SessionSummary, SessionToOpen,
    StorageError,
};
use crate::session::{SessionCommand, Store};

/// The list of the dialog.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) enum ListState {
    #[default]
    Loading,
    Loaded(Rc<SessionList>),
    Failed(StorageError),
}

/// The message to show after an action.
type ActionResult = Result<Option<SessionMessage>, StorageError>;

/// The actions of the dialog. Each shows a message if necessary, and reloads the list.
#[derive(Clone, PartialEq)]
pub(super) struct SessionActions {
    pub(super) store: Store,
    pub(super) list: UseStateSetter<ListState>,
    pub(super) message: UseStateSetter<Option<SessionMessage>>,
    /// The id of the session that the user is renaming.
    pub(super) renaming: UseStateSetter<Option<String>>,
    pub(super) close: Callback<()>,
}

impl SessionActions {
    pub(super) fn reload(&self) {
        let this = self.clone();
        spawn_local(async move {
            this.list.set(match this.store.storage().list().await {
                Ok(list) => ListState::Loaded(Rc::new(list)),
                Err(error) => ListState::Failed(error),
            });
        });
    }

    fn run(&self, action: impl AsyncFnOnce(Self) -> ActionResult + 'static) {
        let this = self.clone();
        spawn_local(async move {
            let message = action(this.clone()).await;
            this.message
                .set(message.unwrap_or_else(|error| Some(SessionMessage::Failed(error))));
            this.reload();
        });
    }

    /// Saves the current session under a new name.
    pub(super) fn save_as(&self, name: String) {
        self.run(async move |this| match this.find_by_name(&name).await? {
            Some(existing) => Ok(Some(SessionMessage::Exists(existing))),
            None => this.save(String::new(), name).await,
        });
    }

    /// Saves the current session over another one.
    pub(super) fn replace(&self, existing: SessionSummary) {
        let name = existing.name.unwrap_or_default();
        self.run(async move |this| this.save(existing.id, name).await);
    }

    async fn save(&self, id: String, name: String) -> ActionResult {
        let (summary, session) = self.store.to_saved(&name);
        let summary = SessionSummary {
            id,
            name: Some(name.clone()),
            ..summary
        };
        self.store.storage().save(summary, &session).await?;
        browser::keep_storage();
        Ok(Some(SessionMessage::Saved(name)))
    }

    async fn find_by_name(&self, name: &str) -> Result<Option<SessionSummary>, StorageError> {
        let list = self.store.storage().list().await?;
        let mut sessions = list.sessions.into_iter();
        Ok(sessions.find(|summary| summary.name.as_deref() == Some(name)))
    }

    /// Opens a session in place of the current one.
    pub(super) fn open(&self, summary: SessionSummary) {
        self.run(async move |this| {
            let session = this.store.storage().read(&summary.id).await?;
            let session = SessionToOpen {
                prepared: summary.prepared,
                // A named session stays as it was saved; changes are saved under a new id.
                id: summary.name.is_none().then(|| summary.id.clone()),
                speed: summary.speed(),
                task: summary.task(),
                ..session.into()
            };
            this.store
                .send(SessionCommand::OpenSession(Rc::new(session)));
            this.close.emit(());
            Ok(None)
        });
    }

    /// Shows an input in place of the name.
    pub(super) fn begin_renaming(&self, summary: SessionSummary) {
        self.renaming.set(Some(summary.id));
    }

    pub(super) fn rename(&self, summary: SessionSummary, name: String) {
        self.run(async move |this| {
            if summary.name.as_deref() == Some(&*name) {
                return Ok(None);
            }
            if this.find_by_name(&name).await?.is_some() {
                return Err(StorageError::NameTaken(name));
            }
            let storage = this.store.storage();
            let mut session = storage.read(&summary.id).await?;
            session.name.clone_from(&name);
            let summary = SessionSummary {
                name: Some(name),
                ..summary
            };
            storage.save(summary, &session).await?;
            Ok(None)
        });
    }

    /// Deletes a session. Its text is kept for an undo, if it can be read.
    pub(super) fn delete(&self, summary: SessionSummary) {
        self.run(async move |this| {
            let storage = this.store.storage();
            let text = storage.text(&summary.id).await.ok();
            storage.delete(&summary.id).await?;
            Ok(text.map(|text| SessionMessage::Deleted(summary, text.into())))
        });
    }

    pub(super) fn undelete(&self, summary: SessionSummary, text: Rc<str>) {
        self.run(async move |this| {
            this.store.storage().save_text(summary, &text).await?;
            Ok(None)
        });
    }

    /// Downloads a session as a file.
    pub(super) fn export(&self, summary: SessionSummary) {
        self.run(async move |this| {
            let text = this.store.storage().text(&summary.id).await?;
            let name = file_name(summary.name.as_deref().unwrap_or("session"));
            browser::download(&name, "application/json", text.as_bytes());
            Ok(None)
        });
    }

    /// Saves the content of a file: a session, a scenario or a link.
    pub(super) fn import(&self, file: &str, text: Result<String, StorageError>) {
        let stem = file.rsplit_once('.').map_or(file, |(stem, _)| stem);
        let stem = shorten(stem);
        self.run(async move |this| {
            let mut session = glassraft_share::read_session(&text?).map_err(StorageError::File)?;
            if session.name.is_empty() {
                session.name = stem;
            }
            session.name = this.free_name(session.name).await?;
            let name = session.name.clone();
            let summary = SessionSummary {
                name: Some(name.clone()),
                ..SessionSummary::new(&session, SavedAt(browser::epoch_ms()))
            };
            this.store.storage().save(summary, &session).await?;
            browser::keep_storage();
            Ok(Some(SessionMessage::Imported(name)))
        });
    }

    /// The name itself if it is free, or else with a number.
    async fn free_name(&self, name: String) -> Result<String, StorageError> {
        let sessions = self.store.storage().list().await?.sessions;
        let is_free = |candidate: &String| {
            let mut taken = sessions.iter().map(|summary| summary.name.as_ref());
            taken.all(|other| other != Some(candidate))
        };
        let short = shorten(&name);
        let numbered = (2..).map(|number| format!("{short} ({number})"));
        let mut names = std::iter::once(name).chain(numbered);
        Ok(names.find(is_free).expect("the numbers do not end"))
    }
}

fn shorten(name: &str) -> String {
    name.chars().take(MAX_SESSION_NAME_CHARS).collect()
}

/// The name of an exported file, without characters that some file systems refuse.
fn file_name(name: &str) -> String {
    let replace = |char: char| match char {
        ' ' | '.' | '/' | '\\' | ':' | '*' | '?' | '"' | '<' | '>' | '|' => '-',
        char if char.is_control() => '-',
        char => char,
    };
    let portable: String = name.chars().map(replace).collect();
    format!("glassraft-{portable}.json")
}
