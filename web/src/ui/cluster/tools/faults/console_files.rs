//! The files of the console, which `etcdctl snapshot` writes and reads.

use std::rc::Rc;

use glassraft_component::component;
use yew::prelude::*;

use crate::model::{FileError, Notice};
use crate::session::{SessionCommand, use_store, use_view};
use crate::ui::shared::widgets::{Button, FileButton, OnFile, Section, Weight};
use crate::{browser, texts};

/// A button per file for downloading it, and one for adding a file.
#[component]
pub(super) fn ConsoleFiles() -> Html {
    let store = use_store();
    let files = use_view(|view| Rc::clone(&view.files));
    let put = store.on(
        |(name, bytes): (String, Result<Vec<u8>, FileError>)| match bytes {
            Ok(bytes) => SessionCommand::AddFile(name, Rc::new(bytes)),
            Err(error) => SessionCommand::ShowNotice(Notice::UnreadableFile(error)),
        },
    );
    let row = |(name, bytes): &(String, usize)| {
        let onclick = {
            let store = store.clone();
            let name = name.clone();
            Callback::from(move |_: MouseEvent| {
                let content = store.query(|session| session.files().read(&name).cloned());
                if let Some(content) = content {
                    browser::download(
                        name.rsplit('/').next().unwrap_or(&name),
                        "application/octet-stream",
                        &content,
                    );
                }
            })
        };
        html! {
            <li key={name.clone()} data-testid="console-file">
                <Button test_id="take-file" label={name.clone()} weight={Weight::Link} {onclick} title={texts::share::download_hint()} />
                { " " }{ texts::share::bytes(*bytes).text() }
            </li>
        }
    };
    html! {
        <Section title={texts::share::console_files()} note={texts::share::console_files_note()}>
            <ul class="files">{ for files.iter().map(row) }</ul>
            <div class="button-row">
                <FileButton test_id="put-file" input_test_id="console-file-input" label={texts::share::add_file()}
                    on_file={OnFile::Bytes(put)} />
            </div>
        </Section>
    }
}
