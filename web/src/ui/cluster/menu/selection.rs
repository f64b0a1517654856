//! What is selected in a view, and which menu is open for it.

use gloo::utils::document;
use web_sys::Element;
use yew::prelude::*;

use crate::browser;
use crate::model::MenuTarget;
use crate::session::use_view;

#[derive(Clone, Copy, PartialEq)]
pub(crate) struct Selection {
    pub(crate) subject: MenuTarget,
    /// The menu of the subject, or a further one that has been opened from there.
    pub(crate) menu: MenuTarget,
    /// Whether the subject is in the right half of the window, where a sheet would usually cover it.
    pub(super) is_on_right: bool,
    /// Whether the keyboard has selected the subject, which then gets the focus back. After a click, the space bar is meant for the run,
    /// and must not crash a node.
    had_focus: bool,
}

impl Selection {
    fn of(subject: MenuTarget) -> Self {
        let selector = format!("[data-testid='{}']", subject.test_id());
        let element = document().query_selector(&selector).ok().flatten();
        let middle = document()
            .document_element()
            .map_or(0, |page| page.client_width() / 2);
        let is_on_right = |own: &Element| own.get_bounding_client_rect().left() > f64::from(middle);
        Self {
            subject,
            menu: subject,
            is_on_right: element.as_ref().is_some_and(is_on_right),
            had_focus: element.is_some_and(|own| own.matches(":focus-visible") == Ok(true)),
        }
    }
}

/// The selection, the callback that selects something, and the one that opens a further menu or, with `None`, ends the selection.
#[hook]
pub(crate) fn use_selection() -> (
    Option<Selection>,
    Callback<MenuTarget>,
    Callback<Option<MenuTarget>>,
) {
    let selection = use_state_eq(|| None::<Selection>);
    // The nodes and messages of another run are other things, even if they have the same names.
    let clear = selection.setter();
    let run = use_view(|view| view.runs);
    use_effect_with(run, move |_| clear.set(None));
    let select = use_callback(selection.setter(), |subject, set| {
        set.set(Some(Selection::of(subject)));
    });
    let change = use_callback(selection.clone(), |next: Option<MenuTarget>, state| {
        let Some(present) = **state else {
            return;
        };
        state.set(next.map(|menu| Selection { menu, ..present }));
        if next.is_none() && present.had_focus {
            browser::focus_named(&present.subject.test_id());
        }
    });
    (*selection, select, change)
}
