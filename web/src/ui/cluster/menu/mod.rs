//! What the user has selected: a node, a link or a message, with its state and everything that can be done with it now.
//!
//! In a wide window, the menu takes the place of the story in the panel. Elsewhere it is a sheet at the bottom.

mod focus;
mod items;
mod message;
mod node_state;
mod sections;
mod selection;

pub(crate) use items::{companions, is_allowed};
pub(crate) use message::{message_card, sent_message};
#[cfg(all(test, not(target_family = "wasm")))]
pub(crate) use node_state::node_facts;
pub(crate) use selection::use_selection;

use glassraft_component::component;
use glassraft_lessons::questions::{Arrangement, MembershipChange};
use gloo::utils::document;
use icondata_lu::{LuChevronRight, LuX};
use yew::prelude::*;

use crate::browser::{self, release_focus};
use crate::model::MenuTarget;
use crate::session::{SessionCommand, Store, use_store, use_traffic, use_view};
use crate::ui::cluster::actions::open_form;
use crate::ui::shared::form::Form;
use crate::ui::shared::widgets::{Button, Weight, icon, use_escape};
use crate::{texts, words};

use items::{MenuChoice, MenuItem, items};
use node_state::State;
use sections::Section;
use selection::Selection;

/// The id of the panel's element into which a menu is drawn.
pub(crate) const PLACE_IN_PANEL: &str = "menu-in-panel";

#[derive(PartialEq, Properties)]
pub(crate) struct MenuProps {
    pub(crate) selection: Selection,
    /// Called with the next menu to open, or `None` to close this one.
    pub(crate) on_change: Callback<Option<MenuTarget>>,
}

/// The open menu, in its place. It closes after an action, so that the story can tell what follows.
#[component]
pub(crate) fn Menu(props: &MenuProps) -> Html {
    let is_desk = browser::use_desk();
    let contents = html! { <Contents selection={props.selection} on_change={&props.on_change} /> };
    if is_desk && let Some(place) = document().get_element_by_id(PLACE_IN_PANEL) {
        return create_portal(contents, place);
    }
    let close = props.on_change.clone();
    let onclick = move |event: MouseEvent| {
        close.emit(None);
        release_focus(&event);
    };
    let class = classes!(
        "menu-sheet",
        props.selection.is_on_right.then_some("on-left")
    );
    html! { <><div class="menu-back" {onclick} /><div {class}>{ contents }</div></> }
}

#[component]
fn Contents(props: &MenuProps) -> Html {
    let store = use_store();
    let menu = use_node_ref();
    let target = props.selection.menu;
    let possible = use_traffic(move |view, clock| items(target, view, clock));
    // While the run plays, the items stay where they are, and those that are no longer possible are disabled. They are renewed when the
    // user acts or moves through time.
    let moment = use_view(|view| {
        let run = &view.throttled;
        (
            view.runs,
            run.actions,
            (!view.playing).then_some(run.frame.events),
        )
    });
    let shown = use_memo((target, moment), |_| {
        items(target, &store.view(), &store.clock())
    });
    let is_form = matches!(target, MenuTarget::Form(_));
    use_effect_with((menu.clone(), target), |(element, _)| {
        focus::focus_first(element);
    });
    let close = props.on_change.reform(|()| None);
    use_escape(&menu, true, close.clone());
    let element = menu.clone();
    let onkeydown = move |event: KeyboardEvent| {
        if !is_form {
            focus::on_key(&event, &element);
        }
    };
    let row = |item: &MenuItem| {
        let current = possible.iter().find(|other| other.action == item.action);
        let onclick = current.map(|own| on_choice(&store, own.choice.clone(), &props.on_change));
        let id = format!("menu-{}", item.action.test_id());
        let section = Section::of(target, item.action);
        let leads_on = section != Section::Common && section.title().is_none();
        html! {
            <Button key={id.clone()} test_id={id.clone()} label={words::menu::item(item.action)} is_idle={current.is_none()}
                icon={leads_on.then_some(LuChevronRight)} onclick={onclick.unwrap_or_default()} />
        }
    };
    let sections = Section::ALL.map(|section| {
        let own = shown
            .iter()
            .filter(|item| Section::of(target, item.action) == section);
        draw_section(section, own.map(row).collect())
    });
    let closing = close.clone();
    let on_close = move |event: MouseEvent| {
        closing.emit(());
        release_focus(&event);
    };
    let title = words::menu::title(target);
    html! {
        <section class={classes!("menu", is_form.then_some("of-form"))} data-testid="menu" aria-label={title.clone()}
            ref={menu} {onkeydown}>
            <header>
                <h2>{ title }</h2>
                <Button test_id="close-menu" label={texts::common::close()} icon={LuX} is_icon_only=true weight={Weight::Quiet}
                    onclick={on_close} />
            </header>
            { match target {
                MenuTarget::Node(node) => html! { <State {node} /> },
                MenuTarget::Message(sent) => sent_message(&store, sent).unwrap_or_default(),
                MenuTarget::Form(subject) => html! { <Form {subject} on_done={close} /> },
                _ => Html::default(),
            } }
            <div class="menu-items">{ for sections }</div>
            if shown.is_empty() && !is_form { <p class="note">{ texts::menu::nothing() }</p> }
        </section>
    }
}

fn draw_section(section: Section, rows: Vec<Html>) -> Html {
    if rows.is_empty() {
        return Html::default();
    }
    let class = if section == Section::Common {
        "menu-buttons"
    } else {
        "menu-rows"
    };
    let rows = html! { <div {class}>{ for rows }</div> };
    match section.title() {
        Some(title) => {
            html! { <details name="menu-section"><summary>{ title }{ icon(LuChevronRight) }</summary>{ rows }</details> }
        }
        None => rows,
    }
}

/// What a click on an item does.
fn on_choice(
    store: &Store,
    choice: MenuChoice,
    on_change: &Callback<Option<MenuTarget>>,
) -> Callback<MouseEvent> {
    let store = store.clone();
    let on_change = on_change.clone();
    Callback::from(move |event: MouseEvent| {
        let act = |command: SessionCommand| {
            on_change.emit(None);
            store.send(command);
            release_focus(&event);
        };
        match choice.clone() {
            MenuChoice::Act(actions) => act(SessionCommand::Act(actions)),
            MenuChoice::Remove(node) => act(SessionCommand::Arrange(Arrangement::Members(
                MembershipChange::Remove(node),
            ))),
            MenuChoice::SeeAs(node) => act(SessionCommand::SeeAs(Some(node))),
            MenuChoice::Ask(prompt) => {
                on_change.emit(None);
                store.send(SessionCommand::Ask(Some(prompt)));
            }
            MenuChoice::Request(node) => {
                on_change.emit(None);
                open_form(&store, node);
            }
            MenuChoice::Open(next) => on_change.emit(Some(next)),
        }
    })
}
