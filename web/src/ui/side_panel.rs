//! The panel on the right, with its tabs.

use glassraft_core::world::SystemId;
use yew::prelude::*;

use crate::browser;
use crate::model::Tab;
use crate::session::{SessionCommand, Store, use_store, use_view};
use crate::texts;
use crate::ui::events::Events;
use crate::ui::lab::Lab;
use crate::ui::scenes::{SceneList, ScenePanel};
use crate::ui::tables::{CatalogTable, ContentsTable, LogTable, ProgramOutput, Promises};
use crate::ui::widgets::use_lost_focus;
use crate::words;

use super::explanation::Explanation;
use super::streams::Streams;
use super::write_story::{WriteStory, use_written_entry};

/// A button that shows a tab.
#[derive(Clone, Copy, PartialEq)]
struct TabButton {
    test_id: &'static str,
    label: &'static str,
    tab: Tab,
    is_selected: bool,
}

#[component]
pub(crate) fn Panel() -> Html {
    let store = use_store();
    let (scene, system, selected) =
        use_view(|view| (view.throttled.scene.clone(), view.setup.system, view.tab));
    // A student's program need not report its log.
    let has_logs = use_view(|view| {
        let mut nodes = view.throttled.frame.nodes.iter();
        nodes.any(|node| node.last_index() > 0)
    });
    let written = use_written_entry();
    let has_story = written.is_some();
    let panel = use_lost_focus();
    if let Some(scene) = scene {
        return html! { <section class="card panel" data-testid="panel" tabindex="-1" ref={panel}><ScenePanel {scene} /></section> };
    }
    let is_etcd = system == SystemId::Etcd;
    let has_tab = |tab: Tab| match tab {
        Tab::Streams => is_etcd,
        Tab::Write => has_story,
        _ => true,
    };
    let shown = match selected {
        Tab::Write if !has_story => Tab::Scenes,
        Tab::Streams if !is_etcd => Tab::Tables,
        tab => tab,
    };
    let is_detail = Tab::DETAILS.contains(&shown);
    let button = |tab: Tab| TabButton {
        test_id: tab.test_id(),
        label: words::panel::tab(system, tab),
        tab,
        is_selected: tab == shown,
    };
    let details = TabButton {
        test_id: "tab-details",
        label: texts::panel::details(),
        tab: if is_detail { shown } else { Tab::Tables },
        is_selected: is_detail,
    };
    let all: Vec<_> = [
        button(Tab::Scenes),
        button(Tab::Write),
        details,
        button(Tab::Lab),
    ]
    .into_iter()
    .filter(|button| has_tab(button.tab))
    .collect();
    let inner = Tab::DETAILS
        .into_iter()
        .filter(|tab| has_tab(*tab))
        .map(button);
    let content = match shown {
        Tab::Tables if system == SystemId::Maelstrom => {
            html! { <><ContentsTable />if has_logs { <LogTable /> }<ProgramOutput /><Promises /></> }
        }
        Tab::Tables if !is_etcd => {
            html! { <><ContentsTable /><LogTable /><Promises /></> }
        }
        Tab::Scenes => html! { <SceneList /> },
        Tab::Write => html! { <WriteStory {written} /> },
        Tab::Tables => html! { <><LogTable /><CatalogTable /><Promises /></> },
        Tab::Streams => html! { <Streams /> },
        Tab::Events => html! { <Events /> },
        Tab::Lab => html! { <Lab /> },
    };
    html! {
        <section class="card panel" data-testid="panel" tabindex="-1" ref={panel}>
            <Explanation />
            { tab_list(&store, "tabs", &all) }
            if is_detail { { tab_list(&store, "tabs inner", &inner.collect::<Vec<_>>()) } }
            <div class="tab-content" role="tabpanel" aria-label={words::panel::tab(system, shown)}>{ content }</div>
        </section>
    }
}

/// The tabs. They are one stop for the Tab key; arrow keys move between them.
fn tab_list(store: &Store, class: &'static str, tabs: &[TabButton]) -> Html {
    let shown = tabs.iter().position(|tab| tab.is_selected).unwrap_or(0);
    let onkeydown = {
        let (store, tabs) = (store.clone(), tabs.to_vec());
        Callback::from(move |event: KeyboardEvent| {
            let step = match event.key().as_str() {
                "ArrowRight" => 1,
                "ArrowLeft" => tabs.len() - 1,
                _ => return,
            };
            event.prevent_default();
            event.stop_propagation();
            let next = tabs[(shown + step) % tabs.len()];
            store.send(SessionCommand::ShowTab(next.tab));
            browser::focus_named(next.test_id);
        })
    };
    let button = |tab: &TabButton| {
        let is_shown = tab.is_selected;
        html! {
            <button key={tab.test_id} type="button" role="tab" data-testid={tab.test_id}
                onclick={store.on_click(SessionCommand::ShowTab(tab.tab))}
                aria-selected={is_shown.to_string()} tabindex={if is_shown { "0" } else { "-1" }}>
                { tab.label }
            </button>
        }
    };
    html! { <div {class} role="tablist" {onkeydown}>{ for tabs.iter().map(button) }</div> }
}
