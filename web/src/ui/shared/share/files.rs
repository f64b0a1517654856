//! The run as a file, and its events for other tools.

use glassraft_component::component;
use yew::prelude::*;

use crate::model::{ExportFormat, Notice, SessionSummary};
use crate::session::{SessionCommand, use_store};
use crate::ui::shared::widgets::{Button, FileButton, OnFile, Section, callback};
use crate::{browser, texts};

/// Saving and opening runs.
#[component]
pub(super) fn Files() -> Html {
    let store = use_store();
    let save = callback(&store, |own, _: MouseEvent| match own.to_saved("") {
        Ok((summary, text)) => download_saved(&summary, &text),
        Err(error) => own.send(SessionCommand::ShowNotice(Notice::SaveFailed(error))),
    });
    html! {
        <Section title={texts::share::files()} note={texts::share::files_note()}>
            <div class="button-row">
                <Button test_id="save-file" label={texts::share::save()} onclick={save} />
                <OpenButton />
            </div>
        </Section>
    }
}

/// The button that opens a file of any kind that the app reads.
#[component]
pub(crate) fn OpenButton() -> Html {
    let store = use_store();
    html! {
        <FileButton test_id="open-file" input_test_id="file" label={texts::share::open()}
            accept=".json,.txt,.md,.db,.jsonl,.gz,application/json" on_file={OnFile::Unread(store.open_file())} />
    }
}

/// Downloads the text of a session, under a name without the characters that some file systems refuse.
pub(crate) fn download_saved(summary: &SessionSummary, text: &str) {
    let is_refused = |sign: char| sign.is_control() || " ./\\:*?\"<>|".contains(sign);
    let name = summary.name.as_ref().map_or_else(String::new, |own| {
        format!("-{}", own.replace(is_refused, "-"))
    });
    let (ending, media_type) = if summary.is_link() {
        ("txt", "text/plain")
    } else {
        ("json", "application/json")
    };
    browser::download(
        &format!("glassraft{name}.{ending}"),
        media_type,
        text.as_bytes(),
    );
}

/// The events for other tools.
#[component]
pub(super) fn Exports() -> Html {
    let store = use_store();
    let button = |format: ExportFormat| {
        let onclick = callback(&store, move |store, _: MouseEvent| {
            let events = store.query(|session| format.write(session.run()));
            browser::download(format.file_name(), format.media_type(), events.as_bytes());
        });
        let name = match format {
            ExportFormat::Text => texts::share::text(),
            ExportFormat::JsonLines => texts::share::json_lines(),
            ExportFormat::ShiViz => texts::share::shiviz(),
            ExportFormat::Perfetto => texts::share::perfetto(),
        };
        html! {
            <Button test_id={format.test_id()} label={name} key={format.file_name()} {onclick} />
        }
    };
    html! {
        <Section title={texts::share::events()} note={texts::share::events_note()}>
            <div class="button-row">{ for ExportFormat::ALL.into_iter().map(button) }</div>
        </Section>
    }
}
