//! Buttons that open a file.

use glassraft_component::component;
use gloo::file::callbacks::FileReader;
use web_sys::{File, HtmlInputElement};
use yew::prelude::*;

use crate::browser::{self, ReadFile};

use super::callback::callback;
use super::{Button, Weight};

/// Called with the name and the content of the chosen file, or with the file itself.
#[derive(Clone, PartialEq)]
pub(crate) enum OnFile {
    Text(Callback<ReadFile<String>>),
    Bytes(Callback<ReadFile<Vec<u8>>>),
    Unread(Callback<File>),
}

#[derive(PartialEq, Properties)]
pub(crate) struct FileButtonProps {
    /// The name for tests.
    pub(crate) test_id: &'static str,
    /// The name of the file input for tests.
    pub(crate) input_test_id: &'static str,
    #[prop_or_default]
    pub(crate) title: Option<&'static str>,
    pub(crate) label: &'static str,
    /// The file types to offer, as in HTML; `None` for all.
    #[prop_or_default]
    pub(crate) accept: Option<&'static str>,
    #[prop_or_default]
    pub(crate) weight: Weight,
    pub(crate) on_file: OnFile,
}

#[component]
pub(crate) fn FileButton(props: &FileButtonProps) -> Html {
    let input = use_node_ref();
    let reader = use_mut_ref(|| None::<FileReader>);
    let onclick = callback(&input, |input, _: MouseEvent| {
        if let Some(input) = input.cast::<HtmlInputElement>() {
            input.click();
        }
    });
    let on_file = props.on_file.clone();
    let onchange = Callback::from(move |event: Event| match &on_file {
        OnFile::Text(done) => browser::read_chosen_text(&event, &reader, done),
        OnFile::Bytes(done) => browser::read_chosen_bytes(&event, &reader, done.clone()),
        OnFile::Unread(done) => {
            if let Some(file) = browser::take_chosen(&event) {
                done.emit(file);
            }
        }
    });
    html! {
        <>
            <Button test_id={props.test_id} title={props.title} label={props.label} weight={props.weight} {onclick} />
            <input ref={input} type="file" accept={props.accept} hidden=true {onchange} data-testid={props.input_test_id} />
        </>
    }
}
