//! Modal dialogs.

use glassraft_component::component;
use icondata_lu::LuX;
use yew::prelude::*;

use crate::browser::{is_closed_by_user, use_modal};
use crate::model::{ManualPage, Notice};
use crate::session::use_view;
use crate::texts;
use crate::ui::shared::dates;

use super::button::{Button, Weight};
use super::manual_link::manual_link;
use super::phrase::phrase_html;

/// How wide a dialog is.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum DialogSize {
    Small,
    #[default]
    Usual,
    Wide,
    Full,
}

impl DialogSize {
    fn name(self) -> &'static str {
        match self {
            Self::Small => "small",
            Self::Usual => "usual",
            Self::Wide => "wide",
            Self::Full => "full",
        }
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct DialogContentProps {
    /// Called when the dialog is no longer needed.
    pub(crate) on_done: Callback<()>,
}

#[derive(PartialEq, Properties)]
pub(crate) struct DialogProps {
    pub(crate) open: bool,
    pub(crate) on_close: Callback<()>,
    pub(crate) title: &'static str,
    /// The name for tests.
    pub(crate) test_id: &'static str,
    #[prop_or_default]
    pub(crate) manual: Option<ManualPage>,
    #[prop_or_default]
    pub(crate) size: DialogSize,
    /// The content. It is rendered only while the dialog is open.
    pub(crate) children: Html,
}

/// A modal dialog. It covers the app's notice, so it shows the current problem itself.
#[component]
pub(crate) fn Dialog(props: &DialogProps) -> Html {
    let notice = use_view(|view| {
        let notice = view.notice.as_ref();
        notice.filter(|notice| notice.is_problem()).cloned()
    });
    let dialog = use_modal(props.open);
    let close = props.on_close.reform(|_: MouseEvent| ());
    let on_close = props.on_close.clone();
    let onclose = Callback::from(move |event: Event| {
        if is_closed_by_user(&event) {
            on_close.emit(());
        }
    });
    let title_id = format!("{}-title", props.test_id);
    let alert = notice.map(|notice: std::rc::Rc<Notice>| {
        html! { <p class="problem" role="alert">{ phrase_html(&dates::notice(&notice)) }</p> }
    });
    html! {
        <dialog ref={dialog} {onclose} data-size={props.size.name()}
            aria-labelledby={title_id.clone()} data-testid={props.test_id} data-open={props.open.to_string()}>
            <header>
                <h2 id={title_id}>{ props.title }</h2>
                <Button label={texts::common::close()} icon={LuX} is_icon_only=true weight={Weight::Quiet} onclick={close} />
                { props.manual.map(manual_link) }
            </header>
            if props.open {
                { alert }
                { props.children.clone() }
            }
        </dialog>
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct DialogButtonProps {
    /// The names of the button and of the dialog for tests.
    pub(crate) test_ids: [&'static str; 2],
    pub(crate) label: &'static str,
    #[prop_or_default]
    pub(crate) manual: Option<ManualPage>,
    #[prop_or_default]
    pub(crate) size: DialogSize,
    pub(crate) children: Html,
}

/// A button that opens a dialog with the same title.
#[component]
pub(crate) fn DialogButton(props: &DialogButtonProps) -> Html {
    let is_open = use_state_eq(|| false);
    let show = use_callback(is_open.setter(), |open, set| set.set(open));
    let [button, dialog] = props.test_ids;
    html! {
        <>
            <Button test_id={button} label={props.label} onclick={show.reform(|_| true)} />
            <Dialog open={*is_open} on_close={show.reform(|()| false)} title={props.label} test_id={dialog} manual={props.manual}
                size={props.size}>
                { props.children.clone() }
            </Dialog>
        </>
    }
}
