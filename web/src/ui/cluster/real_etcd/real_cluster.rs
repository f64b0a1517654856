//! The page of a real cluster: what its members report, and a console.

use glassraft_base::etcd_api::StatusResponse;
use glassraft_component::component;
use glassraft_run::{ClusterReport, MemberReport};
use glassraft_world::SystemKind;
use yew::prelude::*;

use crate::model::DisplayState;
use crate::session::{Session, use_store, use_view};
use crate::texts::numbers::grouped;
use crate::texts::{phrase, real_cluster};
use crate::ui::cluster::tools::console::Console;
use crate::ui::cluster::tools::details::CatalogTable;
use crate::ui::cluster::views::Views;
use crate::words::real_cluster::{
    Fact, answer, behind, cluster, commit, fill, peer, sync, unknown_role,
};
use crate::words::{self, size};

#[component]
pub(crate) fn Attached() -> Html {
    let may_act = use_view(|view| {
        let cluster = view.throttled.cluster.as_ref();
        cluster.is_some_and(|cluster| cluster.may_act)
    });
    let knows_keys = use_view(|view| view.frame.nodes.iter().any(|node| node.revision > 0));
    let is_mixed = use_view(|view| view.report().is_some_and(|report| report.is_mixed()));
    html! {
        <main class="attached">
            <Views />
            if may_act { <Console /> }
            <section class="card panel"><Members />if knows_keys && !is_mixed { <CatalogTable /> }</section>
        </main>
    }
}

#[component]
fn Members() -> Html {
    let store = use_store();
    let (shown, voice) = use_view(|view| (view.report().cloned(), view.voice));
    let Some(report) = shown else {
        return html! {};
    };
    let frame = store.view().frame.clone();
    let roles = report.nodes().map(|(node, member)| {
        let state = frame.node(node).map(|known| DisplayState::of(known));
        let role = match state.filter(|known| !known.is_down()) {
            Some(known) => words::views::role(voice, SystemKind::Etcd, known),
            None => unknown_role(member),
        };
        Some(Fact {
            text: role.to_owned(),
            is_bad: !member.error.is_empty(),
        })
    });
    let mut rows = facts(&report);
    rows.insert(1, (real_cluster::role(), roles.collect()));
    let cell = |known: Option<Fact>| {
        let Fact { text, is_bad } = known.unwrap_or_default();
        html! { <td class={is_bad.then_some("bad")} title={text.clone()}>{ text }</td> }
    };
    let known = rows
        .into_iter()
        .filter(|(_, cells)| cells.iter().any(Option::is_some));
    let body = known.map(|(name, cells)| html! { <tr key={name}><th scope="row">{ name }</th>{ for cells.into_iter().map(cell) }</tr> });
    let of_keys = store.query(Session::catalog_errors);
    let silent = report
        .nodes()
        .filter(|(_, member)| !member.error.is_empty());
    let errors =
        silent.map(|(node, member)| phrase!(real_cluster::Error, node, error = &member.error));
    let refusals = report
        .nodes()
        .zip(of_keys)
        .filter(|((_, member), error)| member.status.is_some() && !error.is_empty());
    let problems = errors
        .chain(refusals.map(|((node, _), error)| phrase!(real_cluster::KeysError, node, error)));
    html! {
        <div class="wide-table members" data-testid="members" tabindex="0" role="region" aria-label={real_cluster::title()}>
            <table>
                <thead><tr>
                    <th scope="col">{ real_cluster::title() }</th>
                    { for report.nodes().map(|(node, member)| html! {
                        <th scope="col" title={member.url.clone()}>{ node.to_string() }</th>
                    }) }
                </tr></thead>
                <tbody>{ for body }</tbody>
            </table>
            <div>{ for problems.map(|problem| html! { <p class="note bad">{ problem.text() }</p> }) }</div>
            if report.is_mixed() { <p class="note bad">{ real_cluster::mixed_note() }</p> }
            if !report.members.iter().all(MemberReport::is_asked) { <p class="note">{ real_cluster::not_asked_note() }</p> }
            <p class="note">{ real_cluster::note() }</p>
        </div>
    }
}

/// The rows of the table, each with a cell for each member.
fn facts(report: &ClusterReport) -> Vec<(&'static str, Vec<Option<Fact>>)> {
    let all = |fact: &dyn Fn(&MemberReport) -> Option<Fact>| {
        report.members.iter().map(fact).collect::<Vec<_>>()
    };
    let stated = |fact: fn(&StatusResponse) -> String| {
        all(&|member| Some(fact(member.status.as_ref()?).into()))
    };
    vec![
        (
            real_cluster::name(),
            all(&|member| (!member.name.is_empty()).then(|| member.name.clone().into())),
        ),
        (
            real_cluster::cluster(),
            all(&|member| cluster(report, member)),
        ),
        (
            real_cluster::term(),
            stated(|status| grouped(status.raft_term)),
        ),
        (
            real_cluster::committed(),
            stated(|status| grouped(status.raft_index)),
        ),
        (
            real_cluster::applied(),
            all(&|member| Some(grouped(member.applied()?).into())),
        ),
        (
            real_cluster::behind(),
            all(&|member| behind(report, member)),
        ),
        (
            real_cluster::revision(),
            all(&|member| Some(grouped(member.revision()?.unsigned_abs()).into())),
        ),
        (
            real_cluster::size(),
            stated(|status| size(status.db_size.unsigned_abs())),
        ),
        (
            real_cluster::in_use(),
            all(&|member| {
                let bytes = member.status.as_ref()?.db_size_in_use.unsigned_abs();
                (bytes > 0).then(|| size(bytes).into())
            }),
        ),
        (
            real_cluster::quota(),
            all(&|member| {
                Some(Fact {
                    text: size(member.quota_bytes()?),
                    ..fill(member)?
                })
            }),
        ),
        (real_cluster::answer(), all(&answer)),
        (real_cluster::sync(), all(&sync)),
        (real_cluster::commit(), all(&commit)),
        (real_cluster::peer(), all(&peer)),
        (
            real_cluster::version(),
            stated(|status| status.version.clone()),
        ),
    ]
}
