//! The line below the catalogs: what they do not show, or else that they can be clicked.

use std::rc::Rc;

use yew::prelude::*;

use crate::browser;
use crate::model::{PageView, Tab};
use crate::session::{SessionCommand, use_store, use_view};
use crate::texts;
use crate::ui::views::display::DisplayKind;
use crate::words::{self, readable};

use super::content::{Content, background};
use super::layout::Layout;

/// The longest key in the line.
const MAX_KEY_CHARS: usize = 24;

#[derive(PartialEq, Properties)]
pub(super) struct NoteProps {
    pub(super) layout: Rc<Layout>,
    pub(super) content: Rc<Content>,
}

#[component]
pub(super) fn Note(props: &NoteProps) -> Html {
    let store = use_store();
    let invitation = if browser::is_touch_screen() {
        texts::ask::invitation_to_tap()
    } else {
        texts::ask::invitation()
    };
    let has_tabs = use_view(|view| {
        let throttled = &view.throttled;
        view.page == PageView::Full && throttled.lesson.is_none() && throttled.task.is_none()
    });
    let NoteProps { layout, content } = props;
    let counts = has_tabs && !layout.is_narrow() && layout.kind != DisplayKind::Projected;
    let revision = use_view(|view| {
        let revisions = view.throttled.frame.nodes.iter().map(|node| node.revision);
        (view.runs, revisions.max())
    });
    let background = *use_memo((revision, counts), |_| {
        if counts {
            background(&store.view().throttled.frame)
        } else {
            0
        }
    });
    let keys = &content.keys;
    if !layout.has_note {
        return html! {};
    }
    if layout.is_narrow() {
        let names = keys.rows.iter().map(|row| {
            let name = readable(&row.name, MAX_KEY_CHARS);
            let kind = row.kind.as_ref();
            kind.map_or(name.clone(), |kind| format!("{kind} {name}"))
        });
        let text = if keys.rows.is_empty() && keys.others > 0 {
            // The newest catalog can be empty, and an older one not.
            return html! {};
        } else if has_tabs && keys.rows.iter().all(|row| row.kind.is_none()) {
            invitation.to_owned()
        } else {
            words::views::shown_keys(&names.collect::<Vec<_>>())
        };
        return html! { <p class="keys-note">{ text }</p> };
    }
    if keys.others == 0 {
        return html! { if has_tabs { <p class="keys-note invitation">{ invitation }</p> } };
    }
    let onclick = store.on_click(SessionCommand::ShowTab(Tab::Tables));
    if background > 0 {
        return html! {
            <p class="keys-note" data-background={background.to_string()}>
                { texts::kubernetes::background(background).text() }{ " " }
                <button type="button" class="plain" data-testid="more-keys" {onclick}>{ texts::kubernetes::see_catalog() }</button>
            </p>
        };
    }
    let text = words::views::more_keys(keys.others, keys.are_same);
    html! {
        <p class="keys-note">
            if has_tabs {
                <button type="button" class="plain" data-testid="more-keys" {onclick}>{ text }</button>
            } else {
                { text }
            }
        </p>
    }
}
