//! The logs of the workload `kafka`, as clients have heard of them up to the shown moment. Two messages at one offset
//! meet in one place.

use std::collections::BTreeMap;

use glassraft_base::RequestId;
use glassraft_component::component;
use glassraft_maelstrom::kafka::{Log, Placed};
use glassraft_world::promises::Promise;
use yew::prelude::*;

use crate::model::Inspection;
use crate::session::{SessionCommand, Store, use_store, use_view};
use crate::texts::{Phrase, Piece, phrase, workloads};
use crate::ui::shared::widgets::{inspection_head, phrase_html};
use crate::words::{key_label, readable};

const MAX_LOGS: usize = 6;

/// How many offsets of a log are shown, and how many of them may follow that of an anomaly.
const MAX_OFFSETS: usize = 8;
const AFTER_ANOMALY: usize = 3;

/// The longest key or message.
const MAX_CHARS: usize = 8;

/// The end of a log, or the part around its anomaly.
struct Excerpt {
    key: String,
    offsets: Vec<(i64, Vec<Placed>)>,
    committed: Option<i64>,
    /// The last offset that each client has polled.
    positions: BTreeMap<RequestId, i64>,
    anomaly: Option<i64>,
}

impl Excerpt {
    fn of(key: &str, log: &Log, anomaly: Option<i64>, events: u64) -> Self {
        let known = log
            .offsets
            .iter()
            .filter(|(_, all)| all[0].event.0 < events);
        let later = known
            .clone()
            .filter(|(offset, _)| anomaly.is_some_and(|wrong| **offset > wrong));
        let newest = known
            .rev()
            .skip(later.count().saturating_sub(AFTER_ANOMALY))
            .take(MAX_OFFSETS);
        let heard = |all: &[Placed]| {
            all.iter()
                .filter(|one| one.event.0 < events)
                .cloned()
                .collect()
        };
        let mut offsets: Vec<_> = newest.map(|(offset, all)| (*offset, heard(all))).collect();
        offsets.reverse();
        let commit = log.committed.iter().rfind(|(event, _)| event.0 < events);
        let polls = log.positions.iter().filter(|(event, ..)| event.0 < events);
        Self {
            key: key.to_owned(),
            offsets,
            committed: commit.map(|(_, offset)| *offset),
            positions: polls
                .map(|(_, client, offset)| (*client, *offset))
                .collect(),
            anomaly,
        }
    }

    /// The sentence about two messages at one offset.
    fn collision(&self) -> Option<Phrase> {
        let (offset, all) = self
            .offsets
            .iter()
            .find(|(offset, _)| self.anomaly == Some(*offset))?;
        let strong = |text: &str| Piece::Strong(readable(text.as_bytes(), MAX_CHARS));
        let first = strong(&all.first()?.message);
        let second = strong(&all.get(1)?.message);
        Some(phrase!(
            workloads::TwoMessages,
            offset = offset.to_string(),
            key = strong(&self.key),
            first,
            second
        ))
    }

    fn draw(&self, store: &Store) -> Html {
        let message = |placed: &Placed| {
            let text = readable(placed.message.as_bytes(), MAX_CHARS);
            let onclick = placed
                .sent
                .map(|sent| store.on_click(SessionCommand::Inspect(Inspection::Request(sent))));
            html! { <button type="button" title={workloads::follow(&text).text()} {onclick}>{ text }</button> }
        };
        let cells = self.offsets.iter().map(|(offset, all)| {
            let is_wrong = self.anomaly == Some(*offset);
            let is_committed = self.committed == Some(*offset);
            let here = self.positions.iter().filter(|(_, position)| *position == offset);
            let clients: Vec<String> = here.map(|(client, _)| format!("c{}", client.0)).collect();
            html! {
                <li key={*offset} class={classes!(is_wrong.then_some("wrong"), is_committed.then_some("committed"))}
                    data-testid={is_wrong.then_some("wrong-offset")}>
                    <small>{ offset }</small>{ for all.iter().map(message) }
                    if is_committed { <em>{ workloads::committed() }</em> }
                    if !clients.is_empty() { <small data-testid="consumers">{ workloads::consumers(clients.join(" ")).text() }</small> }
                </li>
            }
        });
        html! {
            <div key={self.key.clone()} class="kafka-log">
                <h3>{ workloads::log(key_label(self.key.as_bytes(), MAX_CHARS)).text() }</h3><ol>{ for cells }</ol>
            </div>
        }
    }
}

#[component]
pub(crate) fn Logs() -> Html {
    let store = use_store();
    let events = use_view(|view| view.throttled.frame.events);
    let found = store.query(|session| {
        let all = &session.programs().checks()?.kafka;
        let anomaly = all.anomaly.as_ref().filter(|(.., at)| at.0 < events);
        let offset_in = |key: &String| {
            anomaly
                .filter(|(of, ..)| of == key)
                .map(|(_, offset, _)| *offset)
        };
        let mut logs = Vec::from_iter(&all.logs);
        logs.sort_by_key(|(key, _)| offset_in(key).is_none());
        let shown = logs
            .iter()
            .take(MAX_LOGS)
            .map(|(key, log)| Excerpt::of(key, log, offset_in(key), events));
        Some((
            shown.collect::<Vec<_>>(),
            logs.len(),
            session.programs().shown_evidence(Promise::OrderedLogs),
        ))
    });
    let Some((excerpts, count, evidence)) = found else {
        return html! {};
    };
    let (title, note) = match (excerpts.first().and_then(Excerpt::collision), evidence) {
        (Some(collision), Some(found)) => (
            phrase_html(&collision),
            format!("{found}. {}", workloads::logs_note()),
        ),
        (_, found) => (
            found.unwrap_or_else(|| workloads::logs().to_owned()).into(),
            workloads::logs_note().to_owned(),
        ),
    };
    html! {
        <>
            { inspection_head(&store, title, &note) }
            <div class="scroller kafka-logs" data-testid="logs">
                <>{ for excerpts.iter().map(|excerpt| excerpt.draw(&store)) }</>
                if count > MAX_LOGS { <p>{ workloads::more_logs(count - MAX_LOGS).text() }</p> }
            </div>
        </>
    }
}
