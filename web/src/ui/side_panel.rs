//! The panel on the right, with its tabs.

use glassraft_core::world::SystemKind;
use yew::prelude::*;

use crate::browser;
use crate::model::Tab;
use crate::session::{SessionCommand, Store, View, use_store, use_view};
use crate::texts;
use crate::ui::events::Events;
use crate::ui::lab::Lab;
use crate::ui::learn::{Path, PathCover, QuizPanel};
use crate::ui::rules::{Catalogue, RulesPanel};
use crate::ui::scenes::ScenePanel;
use crate::ui::tables::{CatalogTable, ContentsTable, LogTable, ProgramOutput, Promises};
use crate::ui::tasks::TaskPanel;
use crate::ui::what_if::AnswersPanel;
use crate::ui::widgets::use_lost_focus;
use crate::words;

use super::explanation::Explanation;
use super::streams::Streams;
use crate::ui::workloads::TestFigures;
use crate::ui::write_story::{WriteStory, use_written_entry};

/// A button that shows a tab.
#[derive(Clone, Copy, PartialEq)]
struct TabButton {
    test_id: &'static str,
    label: &'static str,
    tab: Tab,
    is_selected: bool,
}

/// A quiz, a scene or a task takes the place of the tabs.
#[component]
pub(crate) fn Panel() -> Html {
    let (scene, task, quiz) = use_view(|view| {
        let quiz = view.quiz.clone().filter(|quiz| quiz.present.is_some());
        (
            view.throttled.scene.clone(),
            view.throttled.task.clone(),
            quiz,
        )
    });
    let is_covered = use_view(View::is_covered);
    let content = match (quiz, scene, task) {
        _ if is_covered => html! { <Tabs /> },
        (Some(quiz), Some(scene), _) => html! { <QuizPanel {quiz} {scene} /> },
        (None, Some(scene), _) => html! { <ScenePanel {scene} /> },
        (_, None, Some(task)) => html! { <TaskPanel {task} /> },
        (_, None, None) => html! { <Tabs /> },
    };
    let panel = use_lost_focus();
    html! { <section class="card panel" data-testid="panel" tabindex="-1" ref={panel}>{ content }</section> }
}

#[component]
fn Tabs() -> Html {
    let store = use_store();
    let (system, selected) = use_view(|view| {
        (
            view.setup.system_kind(),
            view.edited_table().map_or(view.tab, |_| Tab::WhatIf),
        )
    });
    let shows_change = use_view(|view| view.shown_change().is_some());
    let has_result = use_view(|view| view.quiz.is_some());
    let is_covering = use_state_eq(|| has_result && browser::is_phone());
    // A student's program need not report its log.
    let has_logs = use_view(|view| {
        let mut nodes = view.throttled.frame.nodes.iter();
        nodes.any(|node| node.last_index() > 0)
    });
    let written = use_written_entry();
    let has_story = written.is_some();
    let is_etcd = system == SystemKind::Etcd;
    let has_tab = |tab: Tab| match tab {
        Tab::Streams => is_etcd,
        Tab::Write => has_story,
        Tab::Rules => system.has_raft_log() || shows_change,
        _ => true,
    };
    let shown = match selected {
        _ if shows_change => Tab::Rules,
        Tab::Write if !has_story => Tab::Learn,
        Tab::Rules if !system.has_raft_log() => Tab::Learn,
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
        button(Tab::Learn),
        button(Tab::Write),
        button(Tab::Rules),
        button(Tab::WhatIf),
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
        Tab::Tables if system == SystemKind::Maelstrom => {
            html! { <><TestFigures /><ContentsTable />if has_logs { <LogTable /> }<ProgramOutput /><Promises /></> }
        }
        Tab::Tables if !is_etcd => {
            html! { <><ContentsTable />if !system.has_raft_log() { <LogTable /> }<Promises /></> }
        }
        Tab::Learn if *is_covering => {
            let set = is_covering.setter();
            html! { <PathCover on_close={Callback::from(move |()| set.set(false))} /> }
        }
        Tab::Learn => html! { <Path /> },
        Tab::Write => html! { <WriteStory {written} /> },
        Tab::Tables => html! { <><CatalogTable /><Promises /></> },
        Tab::Rules if shows_change => {
            html! { <div class="rules" data-testid="rules"><Catalogue /></div> }
        }
        Tab::Rules => html! { <RulesPanel /> },
        Tab::WhatIf => html! { <AnswersPanel /> },
        Tab::Streams => html! { <Streams /> },
        Tab::Events => html! { <Events /> },
        Tab::Lab => html! { <Lab /> },
    };
    let set = is_covering.setter();
    let on_click = Callback::from(move |tab: Tab| {
        set.set(tab == Tab::Learn && browser::is_phone());
    });
    html! {
        <>
            if shown != Tab::WhatIf && !shows_change { <Explanation /> }
            { tab_list(&store, "tabs", &all, &on_click) }
            if is_detail { { tab_list(&store, "tabs inner", &inner.collect::<Vec<_>>(), &on_click) } }
            <div class="tab-content" role="tabpanel" aria-label={words::panel::tab(system, shown)}>{ content }</div>
        </>
    }
}

/// The tabs. They are one stop for the Tab key; arrow keys move between them.
fn tab_list(
    store: &Store,
    class: &'static str,
    tabs: &[TabButton],
    on_click: &Callback<Tab>,
) -> Html {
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
        let (is_shown, clicked) = (tab.is_selected, tab.tab);
        let (store, on_click) = (store.clone(), on_click.clone());
        let onclick = Callback::from(move |_: MouseEvent| {
            store.send(SessionCommand::ShowTab(clicked));
            on_click.emit(clicked);
        });
        html! {
            <button key={tab.test_id} type="button" role="tab" data-testid={tab.test_id} {onclick}
                aria-selected={is_shown.to_string()} tabindex={if is_shown { "0" } else { "-1" }}>
                { tab.label }
            </button>
        }
    };
    html! { <div {class} role="tablist" {onkeydown}>{ for tabs.iter().map(button) }</div> }
}
