//! The columns of a real cluster. Its members do not show their logs, so the columns show what people ask in an incident.

use std::rc::Rc;

use glassraft_base::NodeId;
use glassraft_component::component;
use glassraft_run::{ClusterReport, MemberReport};
use yew::prelude::*;

use crate::session::use_view;
use crate::texts::real_cluster;
use crate::ui::cluster::views::appearance::state_class;
use crate::ui::shared::widgets::px;
use crate::words::real_cluster::{Fact, answer, behind, fill, sync};

use super::layout::Layout;

/// How many letters of a value, and of its name, have room in a column.
const VALUE_EM: f64 = 5.5;
const NAME_EM: f64 = 8.0;

#[derive(PartialEq, Properties)]
pub(super) struct MemberHealthProps {
    pub(super) layout: Rc<Layout>,
    pub(super) report: Rc<ClusterReport>,
}

#[component]
pub(super) fn MemberHealth(props: &MemberHealthProps) -> Html {
    let MemberHealthProps { layout, report } = props;
    let states: Vec<_> = use_view(|view| view.frame.nodes.iter().map(|node| node.state).collect());
    let column = |(node, member): (NodeId, &MemberReport)| {
        let index = node.index();
        let place = layout.columns.get(node.index())?;
        let top = layout.rows[place.row].card;
        let end = layout.rows[place.row].end;
        let facts = [
            (real_cluster::entries_behind(), behind(report, member)),
            (real_cluster::of_quota(), fill(member)),
            match sync(member) {
                None => (real_cluster::to_answer(), answer(member)),
                known => (real_cluster::to_sync(), known),
            },
        ];
        let start = layout.rows[place.row].log;
        let height = (end - start - 6.0) / facts.len() as f64;
        let large = (height * 0.5).min(place.width / VALUE_EM);
        let small = (height * 0.3)
            .min(place.width / NAME_EM)
            .min(layout.measures.small);
        let fact = |(line, (name, known)): (usize, (&'static str, Option<Fact>))| {
            let Fact { text, is_bad } = known?;
            Some(html! {
                <g key={name} class={is_bad.then_some("bad")}
                    transform={format!("translate({:.1} {:.1})", place.width / 2.0, start + height * line as f64 + large)}>
                    <text class="value" font-size={px(large)}>{ text }</text>
                    <text dy="1.3em" font-size={px(small)}>{ name }</text>
                </g>
            })
        };
        Some(html! {
            <g key={node.number()} class={classes!("column", "vitals", state_class(*states.get(index)?))}
                transform={format!("translate({:.1} 0)", place.x)}>
                <rect class="column-body" y={px(top)} width={px(place.width)} height={px(end - top)} rx="14" />
                <g>{ for facts.into_iter().enumerate().filter_map(fact) }</g>
            </g>
        })
    };
    html! { <g data-testid="vitals">{ for report.nodes().filter_map(column) }</g> }
}
