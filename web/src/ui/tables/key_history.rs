//! The dialog with the versions of a key.

use glassraft_base::etcd_api::Key;
use glassraft_base::kubernetes;
use glassraft_run::KeyVersion;
use yew::prelude::*;

use crate::session::{SessionCommand, Store, use_store, use_view};
use crate::texts;
use crate::ui::widgets::{Dialog, column_headers};
use crate::words::{self, readable};

/// The maximum lengths of the shown key and values.
const MAX_KEY_CHARS: usize = 400;

const MAX_VALUE_CHARS: usize = 2_000;

/// The dialog, which shows the key only while it is open.
pub(crate) fn history(of: Option<Key>, open: bool, on_close: &Callback<()>) -> Html {
    let title = texts::history::title();
    html! {
        <Dialog {open} on_close={on_close.clone()} {title} test_id="history-dialog">
            { for of.map(|of| html! { <Versions {of} on_leave={on_close.clone()} /> }) }
        </Dialog>
    }
}

#[derive(PartialEq, Properties)]
struct VersionsProps {
    of: Key,
    on_leave: Callback<()>,
}

/// The table. It follows the shown moment.
#[component]
fn Versions(VersionsProps { of, on_leave }: &VersionsProps) -> Html {
    let store = use_store();
    let _events = use_view(|view| {
        (
            view.runs,
            view.throttled.branch,
            view.throttled.frame.events,
        )
    });
    let Some((node, history)) = store.query(|session| session.key_history(of)) else {
        return html! {};
    };
    // The time at which an old value was written may no longer be recorded.
    let view = store.view();
    let mut nodes = view.throttled.frame.nodes.iter();
    let held = nodes
        .find_map(|holder| holder.held(of))
        .filter(|_| history.versions.is_empty());
    let rows = history
        .versions
        .iter()
        .enumerate()
        .map(|(index, version)| row(&store, version, index, on_leave));
    html! {
        <>
            <p class="history-key" data-testid="history-key"><code>{ readable(of, MAX_KEY_CHARS) }</code></p>
            <div class="wide-table" tabindex="0" role="region" aria-label={texts::history::title()}>
                <table class="history">
                    <thead>
                        <tr>
                            <th scope="col" class="number" title={texts::history::revision_hint()}>{ texts::history::revision() }</th>
                            { column_headers(&[
                                (texts::history::version(), None),
                                (texts::history::created(), None),
                                (texts::history::lease(), None),
                                (texts::history::value(), None),
                                (texts::history::nodes(), None),
                                (texts::history::applied(), None),
                            ]) }
                        </tr>
                    </thead>
                    <tbody>{ for rows }</tbody>
                </table>
            </div>
            if let Some(held) = held { { value(&held, true) } }
            <p class="note">
                { texts::history::newest_first(node).text() }
                if history.is_truncated { { texts::common::sentence_gap() }{ texts::history::older_are_gone() } }
            </p>
        </>
    }
}

/// A value. The fields of an object of Kubernetes are open, or open on a click.
fn value(value: &[u8], is_open: bool) -> Html {
    let object = words::kubernetes::fact(value).zip(kubernetes::object(value));
    let Some((fact, object)) = object else {
        return html! { { readable(value, MAX_VALUE_CHARS) } };
    };
    html! {
        <details class="object-fields" open={is_open}>
            <summary>{ fact }</summary>
            <pre>{ kubernetes::outline(&object) }</pre>
        </details>
    }
}

fn row(store: &Store, version: &KeyVersion, index: usize, on_leave: &Callback<()>) -> Html {
    let KeyVersion { version, event, at } = version;
    let kv = &version.kv;
    let revision = kv.mod_revision;
    let view = store.view();
    let nodes = view.throttled.frame.nodes.iter();
    let having: Vec<String> = nodes
        .filter(|node| node.role().is_some() && node.revision >= revision)
        .map(|node| node.node.to_string())
        .collect();
    let send = store.on_click(SessionCommand::GoTo(event.0 + 1));
    let go = on_leave.reform(move |click: MouseEvent| send.emit(click));
    let number = |number: i64| (!version.deleted).then(|| number.to_string());
    let lease = (kv.lease != 0).then(|| format!("{:016x}", kv.lease));
    let value = if version.deleted {
        html! { <em>{ texts::history::deleted() }</em> }
    } else {
        value(&kv.value, index == 0)
    };
    html! {
        <tr key={index} data-testid="history-row" data-mod={revision.to_string()} data-deleted={version.deleted.to_string()}>
            <td class="number">{ revision }</td>
            <td class="number">{ number(kv.version) }</td>
            <td class="number">{ number(kv.create_revision) }</td>
            <td class="number">{ lease }</td>
            <td class="value">{ value }</td>
            <td>{ having.join(" ") }</td>
            <td class="number">
                <button type="button" class="plain" data-testid="history-go" onclick={go} title={texts::history::go_there_hint()}>
                    { words::playback::time(*at) }
                </button>
            </td>
        </tr>
    }
}
