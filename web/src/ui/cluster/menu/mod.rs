//! The menu of a node, a link or a message: everything that the user can do with it now.

mod items;
mod message;
mod place;

pub(crate) use items::{companions, is_allowed};
pub(crate) use message::{message_card, sent_message};

use glassraft_component::component;
use glassraft_lessons::questions::{Arrangement, MembershipChange};
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, KeyboardEvent};
use yew::prelude::*;

use crate::browser::{self, release_focus};
use crate::model::MenuTarget;
use crate::session::{LectureCommand, SessionCommand, use_store, use_view};
use crate::ui::cluster::actions::open_form;
use crate::ui::shared::form::Form;
use crate::ui::shared::widgets::use_escape;
use crate::{texts, words};

use items::{MenuChoice, MenuItem, items};
use place::place;

impl OpenMenu {
    pub(crate) fn new(target: MenuTarget, at: (f64, f64)) -> Self {
        Self {
            target,
            from: target,
            at,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct OpenMenu {
    pub(crate) target: MenuTarget,
    /// The subject of the first menu, if this one was opened from another.
    pub(crate) from: MenuTarget,
    /// The position in the view, in CSS pixels.
    pub(crate) at: (f64, f64),
}

#[derive(PartialEq, Properties)]
pub(crate) struct MenuProps {
    pub(crate) open: OpenMenu,
    /// Called with the next menu to open, or `None` to close this one.
    pub(crate) on_change: Callback<Option<MenuTarget>>,
}

/// The open menu. The user moves through it with the arrow keys, and closes it with Escape or a click elsewhere.
#[component]
pub(crate) fn Menu(props: &MenuProps) -> Html {
    let store = use_store();
    let list = use_node_ref();
    let target = props.open.target;
    let possible = use_view(move |view| items(target, view));
    // The items stay where they were when the menu opened, and those that are no longer possible are disabled.
    let shown = use_memo(target, |_| items(target, &store.view()));
    let is_empty = shown.is_empty() && !matches!(target, MenuTarget::Form(_));
    {
        let list = list.clone();
        use_effect_with((target, is_empty), move |_| focus(&list, 0));
    }
    let contents = match target {
        MenuTarget::Message(sent) => sent_message(&store, sent),
        _ => None,
    };
    let close = props.on_change.reform(|()| None::<MenuTarget>);
    let choose = {
        let on_change = props.on_change.clone();
        Callback::from(move |choice: MenuChoice| match choice {
            MenuChoice::Act(actions) => {
                on_change.emit(None);
                store.send(SessionCommand::Act(actions));
            }
            MenuChoice::Ask(prompt) => {
                on_change.emit(None);
                store.send(SessionCommand::Lecture(LectureCommand::Ask(Some(prompt))));
            }
            MenuChoice::Request(node) => {
                on_change.emit(None);
                open_form(&store, node, None);
            }
            MenuChoice::Remove(node) => {
                on_change.emit(None);
                store.send(SessionCommand::Arrange(Arrangement::Members(
                    MembershipChange::Remove(node),
                )));
            }
            MenuChoice::SeeAs(node) => {
                on_change.emit(None);
                store.send(SessionCommand::SeeAs(Some(node)));
            }
            MenuChoice::Open(next) => on_change.emit(Some(next)),
        })
    };
    let onkeydown = {
        let list = list.clone();
        let close = close.clone();
        Callback::from(move |event: KeyboardEvent| {
            if !matches!(target, MenuTarget::Form(_)) {
                on_key(&event, &list, &close);
            }
        })
    };
    use_escape(&list, true, close.clone());
    let row = |(place, item): (usize, &MenuItem)| {
        let current = possible.iter().find(|other| other.action == item.action);
        let onclick = current.map(|MenuItem { choice, .. }| {
            let choose = choose.clone();
            let chosen = choice.clone();
            Callback::from(move |event: MouseEvent| {
                choose.emit(chosen.clone());
                if matches!(
                    chosen,
                    MenuChoice::Act(_) | MenuChoice::Remove(_) | MenuChoice::SeeAs(_)
                ) {
                    release_focus(&event);
                }
            })
        });
        html! {
            <button key={place} type="button" role="menuitem" tabindex="-1" class={classes!(item.starts_group.then_some("group"))}
                data-testid={format!("menu-{}", item.action.test_id())} aria-disabled={current.is_none().then_some("true")} {onclick}>
                { words::menu::item(item.action) }
            </button>
        }
    };
    // A menu is placed again when its size changes, as when a form reports a problem.
    let _size = browser::use_size(&list);
    let placed = list.clone();
    let at = props.open.at;
    use_effect(move || place(&placed, at).unwrap_or_default());
    let form = match target {
        MenuTarget::Form(subject) => Some(html! { <Form {subject} on_done={close.clone()} /> }),
        _ => None,
    };
    let (class, role) = match form {
        None => ("menu", "menu"),
        Some(_) => ("menu of-form", "dialog"),
    };
    let closing = close.clone();
    let onclick = Callback::from(move |event: MouseEvent| {
        closing.emit(());
        release_focus(&event);
    });
    let oncontextmenu = close.reform(|event: MouseEvent| event.prevent_default());
    html! {
        <>
        <div class="menu-back" onclick={onclick.clone()} {oncontextmenu} />
        <div class="menu-place">
            <div {class} {role} ref={list} {onkeydown}
                data-testid="menu" aria-label={words::menu::title(target)} aria-describedby={contents.is_some().then_some("menu-contents")}>
                if let Some(contents) = contents {
                    <div id="menu-contents" aria-hidden="true">{ contents }</div>
                } else {
                    <p class="menu-title" aria-hidden="true">{ words::menu::title(target) }</p>
                }
                <div class="menu-items">{ for shown.iter().enumerate().map(row) }</div>
                <>{ form }</>
                if is_empty {
                    <button type="button" role="menuitem" aria-disabled="true" tabindex="-1" {onclick}>{ texts::menu::nothing() }</button>
                }
            </div>
        </div>
        </>
    }
}

fn on_key(event: &KeyboardEvent, list: &NodeRef, close: &Callback<()>) {
    let step = match event.key().as_str() {
        "ArrowDown" => 1,
        "ArrowUp" => -1,
        "Home" => return take(event, || focus(list, 0)),
        "End" => return take(event, || focus(list, -1)),
        "Tab" => return take(event, || close.emit(())),
        _ => return,
    };
    take(event, || focus(list, focused(list) + step));
}

fn take(event: &KeyboardEvent, act: impl FnOnce()) {
    event.prevent_default();
    event.stop_propagation();
    act();
}

fn rows(list: &NodeRef) -> Vec<HtmlElement> {
    let Some(list) = list.cast::<HtmlElement>() else {
        return Vec::new();
    };
    let Ok(found) = list.query_selector_all("[role=menuitem], .form-row input, .form-row select")
    else {
        return Vec::new();
    };
    (0..found.length())
        .filter_map(|place| found.get(place)?.dyn_into().ok())
        .collect()
}

fn focused(list: &NodeRef) -> i64 {
    let has_focus = |row: &HtmlElement| row.matches(":focus").unwrap_or(false);
    let place = rows(list).iter().position(has_focus);
    place.map_or(-1, |place| i64::try_from(place).unwrap_or(0))
}

/// Focuses a row. The first one follows after the last.
fn focus(list: &NodeRef, place: i64) {
    let rows = rows(list);
    let count = i64::try_from(rows.len()).unwrap_or(0);
    if count == 0 {
        return;
    }
    let place = usize::try_from(place.rem_euclid(count)).unwrap_or(0);
    browser::focus_in_place(&rows[place]);
}
