//! The catalogs of a real cluster, which the picture cannot show: each key with its revision on each node.

use std::iter::zip;
use std::sync::Arc;

use glassraft_base::NodeId;
use glassraft_base::etcd_api::{KeyValue, Version};
use glassraft_base::kubernetes::{self, Head};
use glassraft_component::component;
use glassraft_run::{Keyspace, NodeFrame};
use glassraft_world::SystemKind;
use yew::prelude::*;

use crate::model::DisplayState;
use crate::session::{View, use_view};
use crate::texts::{self, phrase};
use crate::ui::shared::kept_state::use_kept_state;
use crate::ui::shared::widgets::{Button, Weight, callback, clipped_key, density_class, use_rows};
use crate::words::{self, key_label, readable, shortened};

use super::node_header::head;

/// The maximum number of listed keys.
const MAX_KEYS: usize = 1_000;

/// The maximum lengths of a key and a value in a cell, and in its tooltip.
const MAX_CELL_CHARS: usize = 48;

const MAX_TITLE_CHARS: usize = 400;

/// The maximum length of the older value of a node.
const MAX_OLD_CHARS: usize = 12;

#[derive(Clone)]
struct NodeKeys {
    run: u64,
    node: NodeId,
    state: DisplayState,
    applied: u64,
    revision: i64,
    keyspace: Keyspace,
}

/// The content of a catalog follows from the run and the applied index, so it need not be
/// compared.
impl PartialEq for NodeKeys {
    fn eq(&self, other: &Self) -> bool {
        let key = |keys: &Self| (keys.run, keys.node, keys.applied, keys.revision);
        self.state == other.state && key(self) == key(other)
    }
}

impl NodeKeys {
    fn of(frame: &NodeFrame, run: u64) -> Self {
        Self {
            run,
            node: frame.node,
            state: DisplayState::of(frame),
            applied: frame.applied,
            revision: frame.revision,
            keyspace: frame.keyspace.as_map().clone(),
        }
    }
}

fn node_keys(view: &View) -> Vec<NodeKeys> {
    let nodes = view.throttled.frame.nodes.iter();
    nodes.map(|node| NodeKeys::of(node, view.runs)).collect()
}

/// The running nodes, or all if none is running. The frame of a crashed node still has its last
/// catalog, which was only in memory.
fn counting(node_keys: &[NodeKeys]) -> impl Iterator<Item = &NodeKeys> {
    let any_up = node_keys.iter().any(|node| !node.state.is_down());
    let counts = move |node: &&NodeKeys| !any_up || !node.state.is_down();
    node_keys.iter().filter(counts)
}

/// The newest version of each key on any node, and whether there are more keys than are listed.
fn newest_versions(node_keys: &[NodeKeys]) -> (Keyspace, bool) {
    let mut nodes = counting(node_keys);
    // Of a cluster of Kubernetes, most keys are not listed.
    let limit = if nodes.any(|node| has_kubernetes(&node.keyspace)) {
        usize::MAX
    } else {
        MAX_KEYS
    };
    let mut keys = Keyspace::new();
    let mut more = false;
    for node in counting(node_keys) {
        more |= node.keyspace.len() > limit;
        // The first keys of the union are among the first keys of each catalog.
        for (key, version) in node.keyspace.iter().take(limit) {
            let known = keys.get(key).map_or(0, |known| known.kv.mod_revision);
            if known < version.kv.mod_revision {
                keys.insert(key.clone(), Arc::clone(version));
            }
        }
    }
    (keys, more)
}

fn has_kubernetes(keys: &Keyspace) -> bool {
    keys.contains_key(kubernetes::DEFAULT_NAMESPACE)
}

/// The keys without those that Kubernetes has written for itself.
fn without_background(keys: &Keyspace) -> Keyspace {
    if !has_kubernetes(keys) {
        return keys.clone();
    }
    let all = keys.iter();
    let own = all.filter(|(key, version)| !kubernetes::is_background(key, &version.kv.value));
    own.map(|(key, version)| (key.clone(), Arc::clone(version)))
        .collect()
}

#[component]
pub(crate) fn CatalogTable() -> Html {
    let node_keys = use_view(node_keys);
    let (all, more) = newest_versions(&node_keys);
    let hides_values = use_view(|view| view.report().is_some_and(|report| report.hides_values));
    // Only its value says who has written an object.
    let own = if hides_values {
        all.clone()
    } else {
        without_background(&all)
    };
    let background = all.len() - own.len();
    let shows_background = use_kept_state("background keys", false);
    let keys = if *shows_background { all } else { own };
    let total = keys.len().min(MAX_KEYS);
    let rows = use_rows(total, false, None);
    let toggle = callback(&shows_background, |shows, _: MouseEvent| {
        shows.set(!**shows);
    });
    let (from, to) = rows.seen;
    let revisions = counting(&node_keys).map(|node| node.revision);
    let revision = revisions.max().unwrap_or(1);
    let mut facts = vec![texts::panel::revision(revision).text()];
    if total > 0 {
        facts.push(phrase!(texts::panel::Showing, from, to, total).text());
    }
    if more || keys.len() > total {
        facts.push(texts::panel::first_keys(total).text());
    }
    let later = keys.values().skip(rows.drawn.start);
    let drawn =
        zip(rows.drawn.clone(), later).map(|(index, newest)| row(&node_keys, newest, index));
    html! {
        <div class="catalog" data-testid="catalog">
            <h2>{ texts::panel::catalogs() }<small>{ facts.join(" · ") }</small></h2>
            <div class="scroller" ref={rows.scroller.clone()} onscroll={rows.onscroll.clone()} tabindex="0"
                role="region" aria-label={texts::panel::catalogs()}>
                <table class={classes!("keys", density_class(node_keys.len()))} hidden={total == 0}
                    aria-rowcount={(total + 1).to_string()}>
                    <thead>
                        <tr>
                            <th class="key" scope="col">{ texts::panel::key() }</th>
                            <th class="value" scope="col">
                                { if hides_values { texts::real_cluster::hidden_value() } else { texts::panel::value() } }
                            </th>
                            { for node_keys.iter().map(|node| head(node.node, node.state)) }
                        </tr>
                    </thead>
                    <tbody>{ rows.above() }{ for drawn }{ rows.below(total) }</tbody>
                </table>
                <p class="empty" hidden={total + background > 0}>
                    { texts::panel::no_keys() }{ " " }<code>{ words::systems::example(SystemKind::Etcd) }</code>
                </p>
            </div>
            if background > 0 {
                <p class="note">
                    { texts::kubernetes::background(background).text() }{ " " }
                    <Button test_id="background-keys"
                        label={if *shows_background { texts::kubernetes::hide_them() } else { texts::kubernetes::show_them() }}
                        weight={Weight::Link} onclick={toggle} />
                </p>
            }
            <p class="note" hidden={total == 0}>{ texts::panel::catalogs_note() }</p>
        </div>
    }
}

fn row(node_keys: &[NodeKeys], newest: &Version, index: usize) -> Html {
    let kv = &newest.kv;
    let key = readable(&kv.key, MAX_TITLE_CHARS);
    let name = match Head::read(&kv.key, &kv.value) {
        Some(head) => words::kubernetes::name(&head),
        None => key_label(&kv.key, MAX_CELL_CHARS),
    };
    let value = fact(kv).unwrap_or_else(|| readable(&kv.value, MAX_CELL_CHARS));
    let lease = (kv.lease != 0).then(|| {
        let title = texts::panel::lease_hint(format!("{:016x}", kv.lease)).text();
        html! { <span class="lease" role="img" aria-label={title.clone()} {title} data-testid="key-lease">{ "◔" }</span> }
    });
    html! {
        <tr key={row_key(kv)} data-key={key.clone()} aria-rowindex={(index + 2).to_string()}>
            <th class="key" scope="row" title={key} data-testid="key"><bdi>{ clipped_key(&name, &kv.key) }</bdi></th>
            <td class="value" title={title_of(kv)}>{ lease }{ value }</td>
            { for node_keys.iter().map(|node| cell(node, newest)) }
        </tr>
    }
}

/// A unique key for a row. Escaped keys are not unique, so it uses the bytes; a long key is
/// identified by its length, its first bytes and its creation.
fn row_key(kv: &KeyValue) -> String {
    let beginning = &kv.key[..kv.key.len().min(256)];
    format!("{} {} {beginning:?}", kv.key.len(), kv.create_revision)
}

/// What is said of an object of Kubernetes: a fact, or else the revision of its last change. `None` for other values.
fn fact(kv: &KeyValue) -> Option<String> {
    Head::read(&kv.key, &kv.value)?;
    Some(
        words::kubernetes::known_fact(&kv.value)
            .unwrap_or_else(|| texts::panel::revision(kv.mod_revision).text()),
    )
}

/// The tooltip of a value, which shows its beginning. An object of Kubernetes can be a secret, so it gets only its `fact`.
fn title_of(kv: &KeyValue) -> String {
    fact(kv).unwrap_or_else(|| readable(&kv.value, MAX_TITLE_CHARS))
}

/// The revision of a key on a node. An older version is shown with its value.
fn cell(node: &NodeKeys, newest: &Version) -> Html {
    let key = node.node.number();
    let number = node.node.number().to_string();
    let down = (node.state.is_down()).then_some("down");
    let at = newest.kv.mod_revision;
    match node
        .keyspace
        .get(&newest.kv.key[..])
        .map(|version| &version.kv)
    {
        Some(kv) if kv.mod_revision < at => {
            let title = phrase!(
                texts::panel::OlderValueHint,
                value = title_of(kv),
                revision = kv.mod_revision
            )
            .text();
            let value = match fact(kv) {
                Some(fact) => shortened(fact.as_bytes(), MAX_OLD_CHARS),
                None => shortened(&kv.value, MAX_OLD_CHARS),
            };
            html! {
                <td {key} class={classes!("at", "behind", down)} {title} data-node={number}
                    data-mod={kv.mod_revision.to_string()}>
                    { value }
                </td>
            }
        }
        Some(kv) => html! {
            <td {key} class={classes!("number", "at", down)} data-node={number} data-mod={kv.mod_revision.to_string()}>
                { kv.mod_revision }
            </td>
        },
        None if node.revision == 0 => {
            html! { <td {key} data-node={number} /> }
        }
        None if node.revision >= at => html! {
            <td {key} class={classes!("number", "at", "behind", down)} data-node={number} title={texts::panel::deleted_hint()}>
                { texts::panel::deleted() }
            </td>
        },
        None => html! {
            <td {key} class={classes!("number", "at", "behind", down)} data-node={number} title={texts::panel::missing_hint()}>
                { texts::panel::missing() }
            </td>
        },
    }
}
