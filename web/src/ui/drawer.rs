//! The drawer *Console and tools*. A chosen tool rises from it in place of the panel, so the picture keeps its height.

use glassraft_world::SystemKind;
use yew::prelude::*;

use crate::model::{ManualPage, Tab};
use crate::session::{SessionCommand, use_store, use_view};
use crate::ui::console::Console;
use crate::ui::events::Events;
use crate::ui::lab::Lab;
use crate::ui::playback::TimeTools;
use crate::ui::streams::Streams;
use crate::ui::tables::{ContentsTable, LogTable, ProgramOutput, Promises};
use crate::ui::widgets::manual_link;
use crate::ui::workloads::TestFigures;
use crate::{texts, words};

/// It is only hidden while it is closed, so that the console keeps an unfinished line.
#[component]
pub(super) fn Drawer() -> Html {
    let store = use_store();
    let (open, system) = use_view(|view| (view.drawer, view.setup.system_kind()));
    let is_offered =
        |tab: &Tab| *tab != Tab::Console && (*tab != Tab::Streams || system == SystemKind::Etcd);
    let buttons = Tab::ALL.into_iter().filter(is_offered).map(|tab| {
        let is_shown = open == Some(tab);
        let onclick = store.on_click(SessionCommand::ShowTab(if is_shown { Tab::Console } else { tab }));
        html! {
            <button type="button" data-testid={tab.test_id()} aria-pressed={is_shown.to_string()} {onclick}>
                { words::panel::tab(tab) }
            </button>
        }
    });
    html! {
        <div class="drawer" data-testid="drawer" hidden={open.is_none()}>
            <Console />
            <div class="card tools" role="group" aria-label={texts::panel::drawer()}>
                { for buttons }
                { manual_link(ManualPage::of_tool(open.unwrap_or(Tab::Console))) }
            </div>
        </div>
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct ToolProps {
    pub(super) tab: Tab,
}

#[component]
pub(super) fn Tool(props: &ToolProps) -> Html {
    let system = use_view(|view| view.setup.system_kind());
    // A student's program need not report its log.
    let has_logs = use_view(|view| {
        let mut nodes = view.throttled.frame.nodes.iter();
        nodes.any(|node| node.last_index() > 0)
    });
    let content = match (props.tab, system) {
        (Tab::Lab, _) => html! { <Lab /> },
        (Tab::Events, _) => html! { <Events /> },
        (Tab::Time, _) => html! { <TimeTools /> },
        (Tab::Streams, SystemKind::Etcd) => html! { <Streams /> },
        (_, SystemKind::Etcd) => html! { <Promises /> },
        (_, SystemKind::Maelstrom) => {
            html! { <><TestFigures /><ContentsTable />if has_logs { <LogTable /> }<ProgramOutput /><Promises /></> }
        }
        _ => html! { <><ContentsTable />if !system.has_raft_log() { <LogTable /> }<Promises /></> },
    };
    html! { <div class="tab-content" role="group" aria-label={words::panel::tab(props.tab)}>{ content }</div> }
}
