//! What the nodes of another system than etcd hold: each fact with its value on every node.

use glassraft_base::{Contents, NodeId};
use glassraft_component::component;
use yew::prelude::*;

use crate::model::DisplayState;
use crate::session::{View, use_view};
use crate::texts;
use crate::ui::shared::widgets::{clipped_key, density_class};
use crate::words::{key_label, shortened};

use super::node_header::head;

/// The maximum number of rows in a group.
const MAX_ROWS: usize = 200;

/// The longest text in a cell.
const MAX_CELL_CHARS: usize = 40;

/// A node with what it holds. A crashed node has lost its memory, and shows nothing.
#[derive(Clone, PartialEq)]
struct Holder {
    node: NodeId,
    state: DisplayState,
    contents: Option<Contents>,
}

fn holders(view: &View) -> Vec<Holder> {
    let nodes = view.throttled.frame.nodes.iter();
    nodes
        .map(|node| {
            let state = DisplayState::of(node);
            let contents = if state.is_down() {
                None
            } else {
                node.contents.clone()
            };
            Holder {
                node: node.node,
                state,
                contents,
            }
        })
        .collect()
}

/// The facts of one group: each name with the value of every node.
type Rows = Vec<(String, Vec<Option<String>>)>;

/// The groups in the order in which the nodes tell them.
fn groups(holders: &[Holder]) -> Vec<(String, Rows)> {
    let mut groups: Vec<(String, Rows)> = Vec::new();
    for (place, holder) in holders.iter().enumerate() {
        let facts = holder
            .contents
            .as_ref()
            .map(|contents| contents.facts(MAX_ROWS));
        for fact in facts.unwrap_or_default() {
            let [group, name, value] =
                [fact.group, fact.name, fact.value].map(|it| texts::told(&it));
            let rows = entry(&mut groups, group, Rows::new());
            entry(rows, name, vec![None; holders.len()])[place] = Some(value);
        }
    }
    groups
}

/// The value with this name. A new name is added at the end, with `empty`.
fn entry<T>(all: &mut Vec<(String, T)>, name: String, empty: T) -> &mut T {
    let known = all.iter().position(|(other, _)| *other == name);
    let index = known.unwrap_or(all.len());
    all.extend(known.is_none().then_some((name, empty)));
    &mut all[index].1
}

#[component]
pub(crate) fn ContentsTable() -> Html {
    let holders = use_view(holders);
    let group = |(name, rows): &(String, Rows)| {
        let rows = rows
            .iter()
            .map(|(fact, values)| row(&holders, fact, values));
        html! {
            <table key={name.clone()} class={classes!("held", density_class(holders.len()))}>
                <thead>
                    <tr>
                        <th class="key" scope="col">{ name }</th>
                        { for holders.iter().map(|holder| head(holder.node, holder.state)) }
                    </tr>
                </thead>
                <tbody>{ for rows }</tbody>
            </table>
        }
    };
    html! {
        <div class="contents scroller" data-testid="contents" tabindex="0" role="region" aria-label={texts::panel::contents()}>
            { for groups(&holders).iter().map(group) }
        </div>
    }
}

fn row(holders: &[Holder], name: &str, values: &[Option<String>]) -> Html {
    let cell = |(holder, value): (&Holder, &Option<String>)| {
        let text = value.as_deref().unwrap_or(match holder.contents {
            Some(_) => "–",
            None => "",
        });
        html! {
            <td key={holder.node.number()} data-node={holder.node.number().to_string()} title={text.to_owned()}>
                { shortened(text.as_bytes(), MAX_CELL_CHARS) }
            </td>
        }
    };
    let is_key = holders
        .iter()
        .filter_map(|holder| holder.contents.as_ref())
        .any(|contents| contents.value(name).is_some());
    let label = if is_key {
        clipped_key(&key_label(name.as_bytes(), MAX_CELL_CHARS), name.as_bytes())
    } else {
        shortened(name.as_bytes(), MAX_CELL_CHARS).into()
    };
    html! {
        <tr key={name.to_owned()} data-fact={name.to_owned()}>
            <th class="key" scope="row" title={name.to_owned()}>{ label }</th>
            { for holders.iter().zip(values).map(cell) }
        </tr>
    }
}
