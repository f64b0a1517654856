//! The tables of leases and watches.

use std::collections::BTreeMap;
use std::rc::Rc;

use glassraft_base::etcd_api::{WatchCreateRequest, prefix_range_end};
use glassraft_base::{Micros, NodeId, RequestId};
use glassraft_component::component;
use glassraft_run::{Frame, LeaseTimer};
use yew::prelude::*;

use crate::session::{ThrottledView, use_view};
use crate::texts::{self, numbers::seconds, phrase};
use crate::ui::shared::widgets::{PtrEq, clipped_key, column_headers};
use crate::words::key_label;

/// The maximum number of listed leases, and of listed watches.
const MAX_LISTED: usize = 200;

/// The maximum number of listed keys of a lease.
const MAX_KEYS: usize = 5;

/// The maximum length of a key.
const MAX_KEY_CHARS: usize = 48;

/// A lease as the leader, the catalogs and the clients see it.
#[derive(Clone, Debug, Default, PartialEq)]
struct Lease {
    /// The lease's timer; `None` without a leader, because the leader counts the time.
    timer: Option<LeaseTimer>,
    keys: Vec<Vec<u8>>,
    /// The nodes through which clients keep the lease alive.
    kept_alive_at: Vec<String>,
}

fn leases(frame: &Frame) -> BTreeMap<i64, Lease> {
    let mut leases: BTreeMap<i64, Lease> = BTreeMap::new();
    if let Some(leader) = frame.leader() {
        for (id, timer) in leader.lease_timers.iter() {
            leases.entry(id).or_default().timer = Some(*timer);
        }
    }
    // The node with the newest catalog; running nodes have priority.
    let nodes = frame.nodes.iter().rev();
    let newest = nodes.max_by_key(|node| (node.role().is_some(), node.revision));
    for version in newest.iter().flat_map(|node| node.keyspace.values()) {
        if version.kv.lease != 0 {
            let lease = leases.entry(version.kv.lease).or_default();
            lease.keys.push(version.kv.key.to_vec());
        }
    }
    for stream in frame.streams.values() {
        for client_lease in stream.leases.alive(frame.at) {
            let lease = leases.entry(client_lease.lease).or_default();
            lease.kept_alive_at.push(stream.node.to_string());
        }
    }
    leases
}

/// A watch as its client sees it.
#[derive(Clone, Debug, PartialEq)]
struct Watch {
    stream: RequestId,
    node: NodeId,
    create: WatchCreateRequest,
    number: Option<i64>,
    is_broken: bool,
    /// The revision of the node's catalog.
    revision: i64,
}

fn watches(frame: &Frame) -> Vec<Watch> {
    let mut watches = Vec::new();
    for (id, stream) in frame.streams.iter() {
        let revision = frame.node(stream.node).map_or(1, |node| node.revision);
        watches.extend(stream.watchers.iter().map(|watcher| Watch {
            stream: *id,
            node: stream.node,
            create: watcher.create.clone(),
            number: watcher.watch_id,
            is_broken: stream.is_broken,
            revision,
        }));
    }
    watches
}

#[component]
pub(crate) fn Streams() -> Html {
    let view = use_view(|view| PtrEq(Rc::clone(&view.throttled)));
    html! {
        <div class="streams" tabindex="0" role="region" aria-label={texts::watches::label()}>
            { lease_table(&view) }
            { watch_table(&view) }
        </div>
    }
}

fn lease_table(view: &ThrottledView) -> Html {
    let leases = leases(&view.frame);
    let leader = view.frame.leader().map(|leader| leader.node);
    let total = leases.len();
    let note = match (total, leader) {
        (0, _) => String::new(),
        (_, None) => texts::watches::no_leader().to_owned(),
        (_, Some(leader)) => texts::watches::leader_counts(leader).text(),
    };
    let rows = leases.iter().take(MAX_LISTED);
    html! {
        <section data-testid="leases">
            <h2>{ texts::watches::leases() }<small>{ listed(total) }</small></h2>
            <div class="wide-table">
                <table class="lease-list" hidden={total == 0}>
                    <thead>
                        <tr>{ column_headers(&[
                            (texts::watches::lease(), None),
                            (texts::watches::time_left(), Some(texts::watches::time_left_hint())),
                            (texts::watches::keys(), None),
                            (texts::watches::kept_alive(), Some(texts::watches::kept_alive_hint())),
                        ]) }</tr>
                    </thead>
                    <tbody>{ for rows.map(|(id, lease)| lease_row(*id, lease, view.now)) }</tbody>
                </table>
            </div>
            <p class="empty" hidden={total > 0}>{ texts::watches::no_leases() }{ " " }<code>{ "etcdctl lease grant 30" }</code></p>
            <p class="note" hidden={note.is_empty()}>{ note }</p>
        </section>
    }
}

/// How many of all rows are listed.
fn listed(total: usize) -> Option<String> {
    let text = match total {
        0 => return None,
        1..=MAX_LISTED => texts::watches::all_rows(total),
        _ => phrase!(texts::watches::FirstRows, count = MAX_LISTED, total),
    };
    Some(text.text())
}

fn lease_row(id: i64, lease: &Lease, now: Micros) -> Html {
    let hex = format!("{id:016x}");
    let left = lease.timer.map(|time| {
        let left_us = time.expires_at.saturating_sub(now);
        let whole_us = time.expires_at.saturating_sub(time.renewed_at).max(1);
        let text = phrase!(texts::watches::SecondsLeft, seconds = seconds(left_us, 1), ttl = time.ttl_s).text();
        html! {
            <>
                <progress max={whole_us.to_string()} value={left_us.to_string()} aria-label={text.clone()}></progress>
                <span>{ text }</span>
            </>
        }
    });
    let more = lease.keys.len().saturating_sub(MAX_KEYS);
    let more = (more > 0).then(|| html! { <div>{ texts::watches::more_keys(more).text() }</div> });
    html! {
        <tr key={id.to_string()} data-testid="lease-row" data-lease={hex.clone()}>
            <th scope="row">{ hex }</th>
            <td class="left">{ left.unwrap_or_else(|| html! { { texts::watches::unknown_time() } }) }</td>
            <td class="lease-keys">
                { for lease.keys.iter().take(MAX_KEYS).map(|key| leased_key(key)) }{ more }
            </td>
            <td>{ lease.kept_alive_at.join(" ") }</td>
        </tr>
    }
}

fn watch_table(view: &ThrottledView) -> Html {
    let watches = watches(&view.frame);
    let total = watches.len();
    html! {
        <section data-testid="watches">
            <h2>{ texts::watches::watches() }<small>{ listed(total) }</small></h2>
            <div class="wide-table">
                <table class="watch-list" hidden={total == 0}>
                    <thead>
                        <tr>{ column_headers(&[
                            (texts::watches::node(), None),
                            (texts::watches::watched_keys(), None),
                            (texts::watches::seen(), Some(texts::watches::seen_hint())),
                            ("", None),
                        ]) }</tr>
                    </thead>
                    <tbody>{ for watches.iter().take(MAX_LISTED).map(watch_row) }</tbody>
                </table>
            </div>
            <p class="empty" hidden={total > 0}>{ texts::watches::no_watches() }{ " " }<code>{ "etcdctl watch --prefix /shelf" }</code></p>
        </section>
    }
}

/// A unique key for a row.
fn row_key(watch: &Watch) -> String {
    let create = &watch.create;
    format!(
        "{} {:?} {:?} {:?} {}",
        watch.stream.0, watch.number, create.key, create.range_end, create.start_revision
    )
}

fn watch_row(watch: &Watch) -> Html {
    // The client continues after the last revision that it received. It is below 0 if there is none.
    let seen = watch.create.start_revision - 1;
    let seen_revision = if seen < 0 {
        texts::watches::no_revision_seen(watch.revision)
    } else {
        phrase!(
            texts::watches::SeenRevision,
            seen,
            revision = watch.revision
        )
    };
    let state = if watch.is_broken {
        texts::watches::reconnecting()
    } else if watch.number.is_none() {
        texts::watches::starting()
    } else {
        texts::watches::active()
    };
    html! {
        <tr key={row_key(watch)} data-testid="watch-row"
            data-node={watch.node.number().to_string()} data-seen={seen.to_string()}>
            <th scope="row">{ watch.node.to_string() }</th>
            <td>{ range(&watch.create) }</td>
            <td class="number">{ seen_revision.text() }</td>
            <td>{ state }</td>
        </tr>
    }
}

fn leased_key(key: &[u8]) -> Html {
    let label = key_label(key, MAX_KEY_CHARS);
    html! { <div title={label.clone()}>{ clipped_key(&label, key) }</div> }
}

/// The watched keys.
fn range(create: &WatchCreateRequest) -> String {
    let key = &create.key;
    let end = &create.range_end;
    let name = |bytes: &[u8]| key_label(bytes, MAX_KEY_CHARS);
    match &end[..] {
        b"" => name(key),
        b"\0" if matches!(&key[..], b"" | b"\0") => texts::watches::every_key().to_owned(),
        b"\0" => format!("≥ {}", name(key)),
        end if *end == prefix_range_end(key)[..] => format!("{}*", name(key)),
        end => format!("{} … {}", name(key), name(end)),
    }
}
