//! The dialog with the versions of a key.

use glassraft_base::etcd_api::Key;
use glassraft_base::{Micros, NodeId, kubernetes};
use glassraft_component::component;
use glassraft_run::{Frame, KeyVersion, NodeFrame};
use glassraft_world::{EventId, SystemKind};
use yew::prelude::*;

use crate::session::{SessionCommand, Store, use_store, use_view};
use crate::texts;
use crate::ui::shared::widgets::{Dialog, DialogSize, column_headers};
use crate::words::{self, readable};

/// The maximum length of the key and of its former values. The newest value is shown whole.
const MAX_CHARS: usize = 2_000;

/// The most values of a key in a system without revisions.
const MAX_VALUES: usize = 100;

/// The dialog, which shows the key only while it is open.
pub(crate) fn history(of: Option<Key>, open: bool, on_close: &Callback<()>) -> Html {
    let title = texts::history::title();
    html! {
        <Dialog {open} on_close={on_close.clone()} {title} test_id="history-dialog"
            size={DialogSize::Wide}>
            { for of.map(|of| html! { <Versions {of} on_leave={on_close.clone()} /> }) }
        </Dialog>
    }
}

#[derive(PartialEq, Properties)]
struct VersionsProps {
    of: Key,
    on_leave: Callback<()>,
}

/// The table of a key's versions, which follows the shown moment.
#[component]
fn Versions(VersionsProps { of, on_leave }: &VersionsProps) -> Html {
    let store = use_store();
    let _progress = use_view(|view| {
        let nodes = view.throttled.frame.nodes.iter();
        (
            view.runs,
            view.throttled.branch,
            Vec::from_iter(nodes.map(|node| node.applied_index())),
        )
    });
    let view = store.view();
    let table = match view.setup.system {
        SystemKind::Etcd => revisions(&store, of, on_leave),
        _ => values(&store, of, on_leave),
    };
    let Some(Table {
        node,
        own_headers,
        rows,
        is_truncated,
    }) = table
    else {
        return html! {};
    };
    // The time at which an old value was written may no longer be recorded.
    let held = if rows.is_empty() {
        view.frame.nodes.iter().find_map(|holder| holder.held(of))
    } else {
        None
    };
    let headers = [
        texts::history::value(),
        texts::history::entry(),
        texts::history::nodes(),
        texts::history::applied(),
    ]
    .map(|name| (name, None));
    html! {
        <>
            <p class="history-key" data-testid="history-key"><code>{ readable(of, MAX_CHARS) }</code></p>
            <div class="wide-table" tabindex="0" role="region" aria-label={texts::history::title()}>
                <table class="wrapping history">
                    <thead><tr>{ column_headers(&headers) }{ own_headers }</tr></thead>
                    <tbody>{ for rows }</tbody>
                </table>
            </div>
            if let Some(held) = held { { value(&held, true) } }
            <p class="note">
                { texts::history::newest_first(node).text() }
                if is_truncated { { texts::common::sentence_gap() }{ texts::history::older_are_gone() } }
            </p>
        </>
    }
}

/// The history of a key at one node.
struct Table {
    node: NodeId,
    /// The headers of the columns that only this system has.
    own_headers: Html,
    rows: Vec<Html>,
    is_truncated: bool,
}

fn revisions(store: &Store, key: &Key, on_leave: &Callback<()>) -> Option<Table> {
    let (node, history) = store.query(|session| session.keys().versions(key))?;
    let view = store.view();
    let holder = view.frame.node(node)?;
    let rows = history.versions.iter().enumerate().map(|(place, KeyVersion { version, event, at })| {
        let kv = &version.kv;
        let revision = version.kv.mod_revision;
        let number = |number: i64| (!version.deleted).then(|| number.to_string());
        let replaced = history.versions[..place].last().map_or(i64::MAX, |newer| newer.version.kv.mod_revision);
        let index = view.frame.index_of_revision(holder, revision);
        html! {
            <tr data-testid="history-row" data-mod={revision.to_string()} data-deleted={version.deleted.to_string()}>
                { written((!version.deleted).then_some(&kv.value), index, place) }
                { nodes(&view.frame, |other| (revision..replaced).contains(&other.revision)) }
                { moment(store, (*event, *at), on_leave) }
                <td class="number">{ revision }</td>
                <td class="number">{ number(kv.version) }</td>
                <td class="number">{ number(kv.create_revision) }</td>
                <td class="number">{ (kv.lease != 0).then(|| format!("{:016x}", kv.lease)) }</td>
            </tr>
        }
    });
    let own_headers = html! {
        <>
            <th scope="col" class="number" title={texts::history::revision_hint()}>{ texts::history::revision() }</th>
            { column_headers(&[(texts::history::version(), None), (texts::history::created(), None), (texts::history::lease(), None)]) }
        </>
    };
    Some(Table {
        node,
        own_headers,
        rows: rows.collect(),
        is_truncated: history.is_truncated,
    })
}

fn values(store: &Store, key: &Key, on_leave: &Callback<()>) -> Option<Table> {
    let (node, all) = store.query(|session| session.keys().values(str::from_utf8(key).ok()?))?;
    let view = store.view();
    let rows = all.iter().take(MAX_VALUES).enumerate().map(|(place, former)| {
        let text = former.value.as_deref().map(str::as_bytes);
        let index = match former.index {
            None if place == 0 => view.frame.node(node).and_then(|own| view.frame.deleted_at(own, key)),
            known => known,
        };
        let has_it = |other: &NodeFrame| view.frame.written_at(other, key) == former.index && other.held(key).as_deref() == text;
        html! {
            <tr data-testid="history-row">
                { written(text, index, place) }{ nodes(&view.frame, has_it) }{ moment(store, (former.event, former.at), on_leave) }
            </tr>
        }
    });
    Some(Table {
        node,
        own_headers: Html::default(),
        rows: rows.collect(),
        is_truncated: all.len() > MAX_VALUES,
    })
}

/// A value. The fields of an object of Kubernetes are open, or open on a click.
fn value(value: &[u8], is_newest: bool) -> Html {
    let object = words::kubernetes::fact(value).zip(kubernetes::object(value));
    let Some((fact, object)) = object else {
        return html! { { readable(value, if is_newest { usize::MAX } else { MAX_CHARS }) } };
    };
    html! {
        <details class="object-fields" open={is_newest}>
            <summary>{ fact }</summary>
            <pre>{ kubernetes::outline(&object) }</pre>
        </details>
    }
}

/// The cells of a value or a deletion, and of its entry.
fn written(text: Option<&[u8]>, index: Option<u64>, place: usize) -> Html {
    html! {
        <>
            <td class="value">
                if let Some(bytes) = text { { value(bytes, place == 0) } } else { <em>{ texts::history::deleted() }</em> }
            </td>
            <td class="number">{ index.map(|number| format!("#{number}")) }</td>
        </>
    }
}

fn nodes(frame: &Frame, has_it: impl Fn(&NodeFrame) -> bool) -> Html {
    let having = frame
        .nodes
        .iter()
        .filter(|node| node.has_catalog() && has_it(node));
    html! { <td>{ Vec::from_iter(having.map(|node| node.node.to_string())).join(" ") }</td> }
}

fn moment(store: &Store, (event, at): (EventId, Micros), on_leave: &Callback<()>) -> Html {
    let send = store.on_click(SessionCommand::GoTo(event.0 + 1));
    let go = on_leave.reform(move |click: MouseEvent| send.emit(click));
    html! {
        <td class="number">
            <button type="button" class="as-link" data-testid="history-go" onclick={go} title={texts::history::go_there_hint()}>
                { words::playback::time(at) }
            </button>
        </td>
    }
}
