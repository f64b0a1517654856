//! Opening, saving, renaming and deleting sessions.

use std::cell::Cell;
use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::browser;
use crate::model::{SessionList, SessionMessage, SessionSummary, SessionToOpen, StorageError};
use crate::session::{SessionCommand, Store};
use crate::storage::to_text;
use crate::ui::shared::share::download_saved;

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
    /// Whether a new session is being saved, so that a double click cannot save it twice.
    pub(super) is_saving: Rc<Cell<bool>>,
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

    /// Saves what is shown under a new name.
    pub(super) fn save_as(&self, name: String) {
        if self.is_saving.replace(true) {
            return;
        }
        self.run(async move |this| {
            let result = match this.find_by_name(&name).await {
                Ok(None) => this.save(String::new(), name).await,
                found => found.map(|existing| existing.map(SessionMessage::Exists)),
            };
            this.is_saving.set(false);
            result
        });
    }

    /// Saves the current session over another one.
    pub(super) fn replace(&self, existing: SessionSummary) {
        let name = existing.name.unwrap_or_default();
        self.run(async move |this| this.save(existing.id, name).await);
    }

    async fn save(&self, id: String, name: String) -> ActionResult {
        let (summary, text) = self.store.to_saved(&name)?;
        let summary = SessionSummary {
            id,
            name: Some(name.clone()),
            ..summary
        };
        self.store.storage().save(summary, &text).await?;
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
            if summary.is_link() {
                this.store
                    .send(SessionCommand::OpenFile(Rc::new(summary.fragment)));
                this.close.emit(());
                return Ok(None);
            }
            let session = this.store.storage().read(&summary.id).await?;
            let session = SessionToOpen {
                prepared: summary.prepared,
                // A named session stays as it was saved; changes are saved under a new id.
                id: summary.name.is_none().then(|| summary.id.clone()),
                speed: summary.speed(),
                task: summary.task(),
                ..session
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

    /// Gives a session the name that has been typed for it.
    pub(super) fn finish_renaming(&self, summary: SessionSummary) {
        let name = browser::value_of_named("session-new-name")
            .trim()
            .to_owned();
        self.renaming.set(None);
        self.run(async move |this| {
            if name.is_empty() || summary.name.as_deref() == Some(&*name) {
                return Ok(None);
            }
            if this.find_by_name(&name).await?.is_some() {
                return Err(StorageError::NameTaken(name));
            }
            let storage = this.store.storage();
            let text = if summary.is_link() {
                storage.text(&summary.id).await?
            } else {
                let mut saved = storage.read(&summary.id).await?;
                saved.session.name.clone_from(&name);
                to_text(&saved.session, saved.material.as_deref())?
            };
            let summary = SessionSummary {
                name: Some(name),
                ..summary
            };
            storage.save(summary, &text).await?;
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
            this.store.storage().save(summary, &text).await?;
            Ok(None)
        });
    }

    /// Downloads a session as a file.
    pub(super) fn export(&self, summary: SessionSummary) {
        self.run(async move |this| {
            let text = this.store.storage().text(&summary.id).await?;
            download_saved(&summary, &text);
            Ok(None)
        });
    }
}
