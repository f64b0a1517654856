//! What replaces the view: what the user has opened, or else the picture of an anomaly.

use glassraft_component::component;
use glassraft_world::SystemKind;
use yew::prelude::*;

use crate::model::Inspection;
use crate::session::{Session, SessionCommand, Store, View, use_store, use_view};
use crate::texts::{self, workloads};
use crate::ui::shared::widgets::{Button, PtrEq};

use super::programs::workloads::{Cycle, Logs, Request};
use super::real_etcd::backup::BackupView;

/// The number of shown events, if the nodes run programs.
fn shown_events(view: &View) -> Option<u64> {
    (view.setup.system == SystemKind::Maelstrom).then_some(view.throttled.frame.events)
}

#[hook]
pub(crate) fn use_inspection() -> Inspection {
    let store = use_store();
    let (chosen, events, _run) = use_view(|view| (view.inspection, shown_events(view), view.runs));
    let anomaly = || {
        store.query(|session| {
            let checks = session.programs().checks()?;
            let in_logs = checks
                .kafka
                .anomaly
                .as_ref()
                .map(|(.., at)| (Inspection::Logs, *at));
            let cycle = checks
                .transactions
                .cycle
                .as_ref()
                .map(|found| (Inspection::Cycle, found.found));
            in_logs.or(cycle).filter(|(_, at)| Some(at.0) < events)
        })
    };
    chosen
        .or_else(|| Some(anomaly()?.0))
        .unwrap_or(Inspection::Views)
}

/// What is shown in place of the view; `None` for the view itself.
pub(crate) fn inspected(store: &Store, inspection: Inspection) -> Option<Html> {
    let content = match inspection {
        Inspection::Views => return None,
        Inspection::Request(event) => html! { <><Request key={event.0} {event} /></> },
        Inspection::Backup => {
            let backup = PtrEq(store.query(Session::backup)?);
            let key = store.view().runs;
            html! { <><BackupView {key} {backup} /></> }
        }
        Inspection::Logs => html! { <Logs /> },
        Inspection::Cycle => html! { <Cycle /> },
    };
    Some(
        html! { <section class="card views inspected" data-testid="inspected">{ content }</section> },
    )
}

/// The buttons that open the backup, the logs and the cycle, if the run has them.
#[component]
pub(crate) fn InspectionButtons() -> Html {
    let store = use_store();
    let _shown = use_view(|view| (shown_events(view), view.runs));
    let has_backup = store.query(|session| session.backup().is_some());
    let (has_logs, has_cycle) = store.query(|session| {
        let checks = session.programs().checks();
        checks.map_or((false, false), |all| {
            (!all.kafka.logs.is_empty(), all.transactions.cycle.is_some())
        })
    });
    let open = |inspection| store.on_click(SessionCommand::Inspect(inspection));
    html! {
        <>
            if has_backup { <Button test_id="show-backup" label={texts::backup::show()} onclick={open(Inspection::Backup)} /> }
            if has_logs { <Button test_id="show-logs" label={workloads::show_logs()} onclick={open(Inspection::Logs)} /> }
            if has_cycle { <Button test_id="show-cycle" label={workloads::show_cycle()} onclick={open(Inspection::Cycle)} /> }
        </>
    }
}
