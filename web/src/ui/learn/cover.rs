//! The path on a phone, where it covers the view. The phone's Back closes it, as it does every dialog.

use yew::prelude::*;

use crate::browser::use_modal;
use crate::session::use_view;
use crate::texts;

use super::path::Path;

#[derive(PartialEq, Properties)]
pub(crate) struct PathCoverProps {
    pub(crate) on_close: Callback<()>,
}

#[component]
pub(crate) fn PathCover(props: &PathCoverProps) -> Html {
    let dialog = use_modal(true);
    // What the student opens from here needs the view, and so does a notice.
    let opened = use_view(|view| (view.runs, view.notice.clone()));
    let first = use_memo((), |()| opened.clone());
    let on_close = props.on_close.clone();
    use_effect_with(*first != opened, move |has_changed| {
        if *has_changed {
            on_close.emit(());
        }
    });
    html! {
        <dialog ref={dialog} class="path-cover" data-testid="path-cover" aria-label={texts::panel::learn()}
            onclose={props.on_close.reform(|_: Event| ())}>
            <Path />
            <button type="button" data-testid="show-cluster" onclick={props.on_close.reform(|_: MouseEvent| ())}>{ texts::learn::show_cluster() }</button>
        </dialog>
    }
}
