//! *Console and tools*: the console below the picture, and the tabs above the panel.

use glassraft_component::component;
use glassraft_world::SystemKind;
use yew::prelude::*;

use crate::model::{ManualPage, Tab};
use crate::session::{SessionCommand, use_store, use_view};
use crate::ui::cluster::playback::TimeTools;
use crate::ui::cluster::programs::workloads::TestFigures;
use crate::ui::cluster::tools::console::Console;
use crate::ui::cluster::tools::details::{ContentsTable, LogTable, ProgramOutput, Promises};
use crate::ui::cluster::tools::events::Events;
use crate::ui::cluster::tools::faults::Lab;
use crate::ui::cluster::tools::watches::Streams;
use crate::ui::shared::widgets::{TabChoice, manual_link, tabs};
use crate::{texts, words};

/// The drawer with the tools. While it is closed it is only hidden, so that the console keeps an unfinished line.
#[component]
pub(crate) fn Drawer() -> Html {
    let is_open = use_view(|view| view.drawer.is_some());
    html! { <div class="drawer" data-testid="drawer" hidden={!is_open}><Console /></div> }
}

/// The row of tabs, and the line that says what the open one is for. The first tab has the panel's usual content.
#[component]
pub(crate) fn Tabs(props: &ToolProps) -> Html {
    let store = use_store();
    let (has_lesson, has_task) = use_view(|view| {
        (
            view.throttled.lesson.is_some(),
            view.throttled.task.is_some(),
        )
    });
    let buttons = Tab::ALL.map(|tab| {
        let label = match tab {
            Tab::Console if has_lesson => texts::panel::lesson(),
            Tab::Console if has_task => texts::panel::task(),
            _ => words::panel::tab(tab),
        };
        TabChoice {
            test_id: tab.test_id().into(),
            label,
            is_chosen: tab == props.tab,
            onclick: store.on_click(SessionCommand::ShowTab(tab)),
        }
    });
    // A lesson or a task introduces itself.
    let has_line = props.tab != Tab::Console || !(has_lesson || has_task);
    html! {
        <div class="tools">
            { tabs(texts::panel::drawer(), buttons) }
            if has_line {
                <p data-testid="tab-about">{ words::panel::about_tab(props.tab) }{ " " }{ manual_link(ManualPage::of_tool(props.tab)) }</p>
            }
        </div>
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct ToolProps {
    pub(crate) tab: Tab,
}

#[component]
pub(crate) fn Tool(props: &ToolProps) -> Html {
    let system = use_view(|view| view.setup.system);
    // A student's program need not report its log.
    let has_logs = use_view(|view| {
        let mut nodes = view.throttled.frame.nodes.iter();
        nodes.any(|node| node.last_index() > 0)
    });
    let content = match (props.tab, system) {
        (Tab::Lab, _) => html! { <Lab /> },
        (Tab::Events, _) => html! { <><TimeTools /><Events /></> },
        (_, SystemKind::Etcd) => html! { <><Promises /><Streams /></> },
        (_, SystemKind::Maelstrom) => {
            html! { <><TestFigures /><ContentsTable />if has_logs { <LogTable /> }<ProgramOutput /><Promises /></> }
        }
        _ => html! { <><ContentsTable />if !system.has_raft_log() { <LogTable /> }<Promises /></> },
    };
    html! { <div class="tab-content" role="group" aria-label={words::panel::tab(props.tab)}>{ content }</div> }
}
