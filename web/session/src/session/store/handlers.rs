//! Handlers with which components send commands.

use std::rc::Rc;

use glassraft_base::stdio::decode_text;
use glassraft_catalog::bbolt::is_database;
use glassraft_share::backup::{Backup, Packing, unpack};
use wasm_bindgen_futures::spawn_local;
use web_sys::{File, MouseEvent};
use yew::Callback;

use crate::browser;
use crate::model::{FileError, MAX_FILE_MIB, Notice};
use crate::session::command::{SessionCommand, TraceCommand};
use crate::session::learn::lab_trace::TraceSource;

use super::Store;

/// The backup in a packed file, or any other file as it is.
fn unpacked(file: Vec<u8>) -> Result<Vec<u8>, FileError> {
    if Packing::of(&file).is_none() {
        return Ok(file);
    }
    let most = usize::try_from(MAX_FILE_MIB << 20).unwrap_or(usize::MAX);
    unpack(&file, most).ok_or(FileError::Packed)
}

/// The command that opens a file.
async fn opening(file: File) -> Result<SessionCommand, FileError> {
    let name = file.name();
    if browser::holds_trace(&file).await {
        let source = TraceSource {
            file: file.into(),
            name,
            served_as: None,
        };
        return Ok(TraceCommand::Open(Rc::new(source)).into());
    }
    let bytes = unpacked(browser::read_whole(&file).await?)?;
    if is_database(&bytes) {
        let backup = Backup::read(&name, bytes.into(), false).map_err(FileError::Backup)?;
        Ok(SessionCommand::OpenBackup(Rc::new(backup)))
    } else {
        let text = decode_text(&bytes).map_err(FileError::NotText)?;
        Ok(SessionCommand::OpenFile(Rc::new(text)))
    }
}

impl Store {
    /// Opens a text, a backup or the trace of a lab.
    pub fn open_file(&self) -> Callback<File> {
        let own = self.clone();
        Callback::from(move |file| {
            let store = own.clone();
            spawn_local(async move {
                let notice = |error| SessionCommand::ShowNotice(Notice::UnreadableFile(error));
                store.send(opening(file).await.unwrap_or_else(notice));
            });
        })
    }

    /// A click handler that sends a command.
    pub fn on_click(&self, command: impl Into<SessionCommand>) -> Callback<MouseEvent> {
        let sent: SessionCommand = command.into();
        self.on(move |_| sent.clone())
    }

    /// A handler that sends the command for its input.
    pub fn on<T, C: Into<SessionCommand>>(
        &self,
        command: impl Fn(T) -> C + 'static,
    ) -> Callback<T> {
        let store = self.clone();
        Callback::from(move |input| store.send(command(input).into()))
    }
}
