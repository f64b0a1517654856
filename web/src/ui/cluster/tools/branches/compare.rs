//! Comparing two branches.

use std::rc::Rc;

use glassraft_component::component;
use glassraft_run::{Branch, BranchId, NodeComparison};
use glassraft_world::SystemKind;
use yew::prelude::*;

use crate::session::{BranchComparison, SessionCommand, use_branches, use_store, use_view};
use crate::texts::{self, Voice};
use crate::ui::shared::widgets::{Button, Select, Weight, phrase_html};
use crate::words;

use super::lanes::lanes_html;

#[derive(PartialEq, Properties)]
pub(super) struct CompareProps {
    /// Called when the user goes to a moment, which the dialog would hide.
    pub(super) on_leave: Callback<()>,
}

/// The menus for the two branches, and the result.
#[component]
pub(super) fn Compare(props: &CompareProps) -> Html {
    let store = use_store();
    let (branches, active, findings) = use_branches();
    let (voice, system) = use_view(|view| (view.voice, view.setup.system));
    let pair = use_state_eq(|| [None::<BranchId>; 2]);
    if branches.len() < 2 {
        return html! { <p class="note">{ texts::branches::only_one() }</p> };
    }
    // By default the shown branch and its parent.
    let known = |id: &BranchId| branches.iter().any(|branch| branch.id == *id);
    let parent = branches
        .iter()
        .find(|branch| branch.id == active)
        .and_then(|branch| branch.parent);
    let other = parent.or_else(|| {
        let mut others = branches.iter().map(|branch| branch.id);
        others.find(|id| *id != active)
    });
    let chosen = [
        pair[0].filter(known).or(other).unwrap_or(active),
        pair[1].filter(known).unwrap_or(active),
    ];
    let one = |side: usize, label: &'static str, test_id: &'static str| {
        let pair = pair.clone();
        let branches = Rc::clone(&branches);
        let names: Vec<_> = branches
            .iter()
            .map(|branch| (branch.id.0.to_string(), branch.name.clone()))
            .collect();
        let index = branches.iter().position(|branch| branch.id == chosen[side]);
        let on_choose = Callback::from(move |place: usize| {
            let mut new = chosen.map(Some);
            new[side] = branches.get(place).map(|branch| branch.id);
            pair.set(new);
        });
        html! {
            <label class="labelled">
                <span>{ label }</span>
                <Select {test_id} options={names} selected={index} on_select={on_choose} />
            </label>
        }
    };
    let onclick = store.on_click(SessionCommand::CompareBranches(chosen));
    let compared = findings
        .comparison
        .clone()
        .filter(|comparison| comparison.pair.iter().all(known));
    let visit = {
        let leave = props.on_leave.clone();
        Callback::from(move |(branch, events): (BranchId, u64)| {
            store.send(SessionCommand::ShowBranchAt(branch, events));
            leave.emit(());
        })
    };
    html! {
        <section class="compare">
            <div class="ask-row">
                { one(0, texts::branches::compare(), "compare-one") }
                { one(1, texts::branches::compare_with(), "compare-other") }
                <Button test_id="compare" label={texts::branches::find_difference()} weight={Weight::Primary} {onclick}
                    is_disabled={chosen[0] == chosen[1]} />
            </div>
            { compared.map(|comparison| comparison_html(&comparison, &branches, (voice, system), &visit)) }
        </section>
    }
}

fn comparison_html(
    comparison: &BranchComparison,
    branches: &[Branch],
    (voice, system): (Voice, SystemKind),
    visit: &Callback<(BranchId, u64)>,
) -> Html {
    let Some(sides) = &comparison.difference else {
        return html! {
            <p data-testid="compared" data-same={comparison.common_events.to_string()}>
                { texts::branches::are_same(comparison.common_events).text() }
            </p>
        };
    };
    let names = comparison.pair.map(|id| name_of(branches, id));
    let lines = [0, 1].map(|side| {
        let branch = comparison.pair[side];
        let events = comparison.common_events + 1;
        let onclick = visit.reform(move |_: MouseEvent| (branch, events));
        let sentence = phrase_html(&words::sentence(voice, system, &sides.sentences[side]));
        html! {
            <div class="side">
                <p>
                    <b>{ names[side] }</b>
                    { " " }
                    <Button test_id="visit" label={texts::branches::go_there(names[side]).text()} {onclick} />
                </p>
                <p>{ sentence }</p>
                <small><code>{ &sides.lines[side] }</code></small>
            </div>
        }
    });
    html! {
        <div data-testid="compared" data-event={comparison.common_events.to_string()}>
            { lanes_html(&sides.timelines, names, (voice, system)) }
            <p>{ texts::branches::first_difference(comparison.common_events).text() }</p>
            { for lines }
            <h3>{ texts::branches::at_end() }</h3>
            { differences(&sides.at_end, names) }
        </div>
    }
}

/// A row for each value that differs, and the nodes that are the same in both branches.
fn differences(nodes: &[NodeComparison], names: [&str; 2]) -> Html {
    let differing = nodes.iter().flat_map(|node| {
        let fields = node
            .fields
            .iter()
            .filter(|(_, values)| values[0] != values[1]);
        fields.map(move |(name, values)| {
            html! {
                <tr key={format!("{} {name}", node.node)}>
                    <th scope="row">{ format!("{} {name}", node.node) }</th>
                    <td>{ &values[0] }</td>
                    <td>{ &values[1] }</td>
                </tr>
            }
        })
    });
    let is_same =
        |node: &&NodeComparison| node.fields.iter().all(|(_, values)| values[0] == values[1]);
    let same: Vec<String> = nodes
        .iter()
        .filter(is_same)
        .map(|node| node.node.to_string())
        .collect();
    html! {
        <>
            <table class="wrapping" data-testid="differences">
                <thead><tr><td />{ for names.map(|name| html! { <th scope="col">{ name }</th> }) }</tr></thead>
                <tbody>{ for differing }</tbody>
            </table>
            if !same.is_empty() { <p class="note">{ texts::branches::same_nodes(texts::list(same)).text() }</p> }
        </>
    }
}

pub(super) fn name_of(branches: &[Branch], id: BranchId) -> &str {
    let found = branches.iter().find(|branch| branch.id == id);
    found.map_or("", |branch| &branch.name)
}
