//! Commands that print the state of the cluster and the trace.

use std::fmt::Write as _;

use glassraft_base::etcd_api::{Operation, Request};
use glassraft_base::kubernetes::{self, ObjectWrite};
use glassraft_base::stdio::displayed;
use glassraft_base::text::seconds;
use glassraft_base::text::{Align, columns};
use glassraft_base::{Contents, NodeId};
use glassraft_raft::RaftContents;
use glassraft_run::check::RunObserver;
use glassraft_run::{ChainEnd, Frame, NodeFrame, Run, text};
use glassraft_world::promises::Verdict;
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{Event, EventId, EventKind, SystemKind};

use crate::logs::current_table;
use crate::notation;

use super::arguments::{Arguments, LabError};
use super::command::{LabCommand, LabResult};
use super::paper::configuration_line;

const DEFAULT_LINES: usize = 20;
const MAX_LINES: usize = 1_000;

/// `show [KEY]`, `show --progress` and `show --logs`.
pub(crate) fn show(run: &Run, observer: &RunObserver, args: &mut Arguments<'_>) -> LabResult {
    let frame = args.frame();
    if args.take("--progress") {
        args.end()?;
        return progress(run.setup().system, frame).map(LabCommand::Print);
    }
    if args.take("--logs") {
        args.end()?;
        let table = current_table(run.setup().system, frame);
        let text = table.map_err(|reason| LabError::failed(reason.to_string()))?;
        return Ok(LabCommand::Print(text.to_string()));
    }
    if !args.is_empty() {
        let key = args.parse("a key", |word| Some(word.to_owned()))?;
        args.end()?;
        let mut nodes = frame.nodes.iter();
        if nodes.all(|node| node.held(key.as_bytes()).is_none()) {
            return Err(LabError::failed(format!("no node has the key `{key}'")));
        }
        return Ok(LabCommand::Print(versions(frame, &key)));
    }
    let text = format!(
        "{}, event {}; under way: {} messages, {} requests\n{}{}",
        seconds(run.now()),
        frame.events.saturating_sub(1),
        frame.in_flight.by_age().len(),
        frame.requests.len(),
        match run.setup().system {
            SystemKind::Etcd => table(&node_rows(frame)) + &configurations(frame),
            SystemKind::Raft => paper_nodes(frame),
            _ => contents(frame),
        },
        promises(run, observer),
    );
    Ok(LabCommand::Print(text))
}

/// What each leader believes about the logs of its peers.
fn progress(system: SystemKind, frame: &Frame) -> Result<String, LabError> {
    if !system.has_raft_log() {
        let message = "only the leaders of Raft, etcd and Consul report nextIndex and matchIndex";
        return Err(LabError::failed(message));
    }
    if frame.leader().is_none() {
        return Ok("there is no leader\n".to_owned());
    }
    let mut rows =
        vec![["leader", "term", "peer", "nextIndex", "matchIndex", "state"].map(str::to_owned)];
    for leader in &frame.nodes {
        let members = frame.progress_of(leader.node).iter();
        let peers = members.filter(|progress| progress.peer() != leader.node);
        rows.extend(peers.map(|progress| {
            [
                leader.node.to_string(),
                leader.term.to_string(),
                progress.peer().to_string(),
                progress.next_index().to_string(),
                progress.match_index().to_string(),
                progress.state().name().to_owned(),
            ]
        }));
    }
    Ok(table(&rows))
}

/// What each node has of a key. An object of Kubernetes is shown with its fields.
fn versions(frame: &Frame, key: &str) -> String {
    let mut texts: Vec<(Vec<String>, String)> = Vec::new();
    for node in frame.nodes.iter().filter(|node| node.role().is_some()) {
        let text = match node.held(key.as_bytes()) {
            Some(value) => {
                let object = kubernetes::object(&value);
                object.map_or_else(
                    || displayed(&String::from_utf8_lossy(&value)),
                    |object| kubernetes::outline(&object),
                )
            }
            None => "no such key".to_owned(),
        };
        match texts.iter_mut().find(|(_, known)| *known == text) {
            Some((nodes, _)) => nodes.push(node.node.to_string()),
            None => texts.push((vec![node.node.to_string()], text)),
        }
    }
    let sections = texts
        .iter()
        .map(|(nodes, text)| format!("{}:\n{}\n", nodes.join(" "), text.trim_end()));
    sections.collect()
}

/// An entry as text. The write of an object of Kubernetes is named by its purpose.
fn described(entry: &LogEntry) -> String {
    // Other systems than etcd have their commands as text.
    if let Some(command) = entry.as_command() {
        return command.to_owned();
    }
    let operation = entry
        .request()
        .and_then(|request| request.operation.as_ref());
    let write = match operation {
        Some(Operation::Txn(txn)) => ObjectWrite::of(txn),
        _ => None,
    };
    write.map_or_else(|| text::entry_text(entry), |write| write.to_string())
}

/// What the programs of another system than etcd hold.
fn contents(frame: &Frame) -> String {
    let mut text = String::new();
    for node in &frame.nodes {
        let contents = match &node.contents {
            Some(held) if node.role().is_some() => Contents::summary(held),
            _ => node.state.name().to_owned(),
        };
        let _ = writeln!(text, "{}  {contents}", node.node);
    }
    text
}

/// A header, and a row for each node.
fn node_rows(frame: &Frame) -> Vec<[String; 11]> {
    let mut rows = vec![
        [
            "node", "state", "term", "vote", "leader", "commit", "applied", "last", "synced",
            "snapshot", "revision",
        ]
        .map(str::to_owned),
    ];
    rows.extend(frame.nodes.iter().map(|node| node_row(node)));
    rows
}

/// The nodes of the paper's Raft, which has no revisions. Snapshots and configurations appear only if they are in use.
fn paper_nodes(frame: &Frame) -> String {
    let has_snapshots = frame.nodes.iter().any(|node| node.snapshot_index > 0);
    let mut rows = node_rows(frame);
    for [.., snapshot, revision] in &mut rows {
        revision.clear();
        if !has_snapshots {
            snapshot.clear();
        }
    }
    let mut text = table(&rows);
    let mut used = frame.nodes.iter().map(|node| &node.configuration);
    if used
        .any(|own| !own.outgoing.is_empty() || (1..frame.nodes.len()).contains(&own.voters.len()))
    {
        text.extend(frame.nodes.iter().map(|node| configuration_line(node)));
    }
    text
}

fn node_row(node: &NodeFrame) -> [String; 11] {
    let name = |id: Option<NodeId>| id.map_or("-".to_owned(), |id| id.to_string());
    let is_up = node.role().is_some();
    let in_memory = |number: String| if is_up { number } else { "-".to_owned() };
    let mut state = node.state.name().to_owned();
    if is_up && node.configuration.learners.contains(&node.node) {
        state.push_str(" (learner)");
    }
    [
        node.node.to_string(),
        state,
        node.term.to_string(),
        name(node.vote),
        name(node.leader),
        node.commit.to_string(),
        in_memory(node.applied.to_string()),
        node.last_index().to_string(),
        node.synced.to_string(),
        node.snapshot_index.to_string(),
        in_memory(node.revision.to_string()),
    ]
}

fn table<const N: usize>(rows: &[[String; N]]) -> String {
    let lines = columns(rows, Align::Left).into_iter();
    lines.map(|line| line + "\n").collect()
}

/// The configurations of the running nodes, unless all nodes are voters.
fn configurations(frame: &Frame) -> String {
    let all: Vec<NodeId> = frame.nodes.iter().map(|node| node.node).collect();
    let mut text = String::new();
    for node in frame.nodes.iter().filter(|node| node.role().is_some()) {
        let configuration = &node.configuration;
        let is_usual = configuration.voters == all
            && configuration.outgoing.is_empty()
            && configuration.learners.is_empty();
        // A node that has just started has not reported its configuration yet.
        let is_unknown = configuration.voters.is_empty() && configuration.learners.is_empty();
        if !is_usual && !is_unknown {
            let description = text::configuration_text(configuration);
            let _ = writeln!(text, "{} has {description}", node.node);
        }
    }
    text
}

/// The violated properties, in one line.
fn promises(run: &Run, observer: &RunObserver) -> String {
    let observer = observer.concluded();
    let events = run.trace().len();
    let checked = match observer.seen() {
        seen if seen < events => format!(" (checked up to event {seen} of {events})"),
        _ => String::new(),
    };
    let mut all = 0;
    let mut violated = Vec::new();
    let mut not_promised = String::new();
    for (promise, verdict) in observer.verdicts() {
        let is_promised = promise.is_promised_by(observer.system());
        all += usize::from(is_promised);
        let Verdict::Violated { at, .. } = verdict else {
            continue;
        };
        let broken = format!("{} broken by event {}", promise.name(), at.0);
        if is_promised {
            violated.push(broken);
        } else {
            not_promised += &format!("not promised: {broken}\n");
        }
    }
    let undecided = observer
        .undecided()
        .into_iter()
        .map(|promise| format!("{} undecided", promise.name()));
    let others: Vec<String> = violated.into_iter().chain(undecided).collect();
    let promises = match all - others.len() {
        kept if kept == all => format!("promises: all {all} kept{checked}\n"),
        kept => format!("promises: {}; {kept} kept{checked}\n", others.join(", ")),
    };
    let faults = observer
        .first_violation()
        .and_then(|(_, at)| observer.outside_faults.describe(at));
    let outside = faults.map_or_else(String::new, |text| format!("outside the model: {text}\n"));
    promises + &not_promised + &outside
}

/// `log NODE [COUNT]`: the last entries of a log.
pub(crate) fn log(args: &mut Arguments<'_>) -> LabResult {
    let node = args.node()?;
    let count = line_count(args)?;
    let node = args
        .frame()
        .node(node)
        .ok_or_else(|| LabError::failed("the node does not exist"))?;
    let mut rows = vec![["index", "term", "state", "entry"].map(str::to_owned)];
    let skipped = node.log.len().saturating_sub(count);
    for entry in node.log.iter().skip(skipped) {
        let state = match entry.index() {
            index if index <= node.commit => "committed",
            index if index <= node.synced => "synced",
            _ => "unsynced",
        };
        rows.push([
            entry.index().to_string(),
            entry.term().to_string(),
            state.to_owned(),
            described(entry),
        ]);
    }
    let mut text = String::new();
    if let Some(snapshot) = node.raft_contents().and_then(RaftContents::snapshot) {
        let index = snapshot.index;
        let term = snapshot.term;
        let members = notation::members(&snapshot.configuration);
        let _ = writeln!(
            text,
            "1 to {index}: in the snapshot, with the last term {term} and the members {members}"
        );
    } else if node.first_index > 1 {
        let _ = writeln!(text, "1 to {}: in the snapshot", node.first_index - 1);
    }
    if skipped > 0 {
        let _ = writeln!(text, "{skipped} entries before these");
    }
    text.push_str(&table(&rows));
    Ok(LabCommand::Print(text))
}

/// `messages [COUNT]`: the oldest messages in flight.
pub(crate) fn messages(args: &mut Arguments<'_>) -> LabResult {
    let count = line_count(args)?;
    let messages = args.frame().in_flight.by_age();
    let mut rows = vec![["message", "arrives", "what"].map(str::to_owned)];
    rows.extend(messages.iter().take(count).map(|message| {
        [
            message.sent.0.to_string(),
            message.arrives_at.map_or("held".to_owned(), seconds),
            text::packet_text(&message.packet),
        ]
    }));
    let mut text = table(&rows);
    if messages.len() > count {
        let _ = writeln!(text, "and {} more", messages.len() - count);
    }
    Ok(LabCommand::Print(text))
}

/// `trace [COUNT]`: the last events.
pub(crate) fn trace(run: &Run, args: &mut Arguments<'_>) -> LabResult {
    let count = line_count(args)?;
    let trace = run.trace();
    let first = EventId(trace.len().saturating_sub(count as u64));
    let events = trace.since(first);
    let lines = events.map(|(id, event)| event_line(id, event) + "\n");
    Ok(LabCommand::Print(lines.collect()))
}

/// `why EVENT`: the event, its cause, the cause of that, and so on.
pub(super) fn causes(run: &Run, id: EventId) -> LabResult {
    let trace = run.trace();
    if id.0 >= trace.len() {
        let last = trace.len().saturating_sub(1);
        let message = format!("there is no event {} yet; the latest is {last}", id.0);
        return Err(LabError::failed(message));
    }
    let Some(causes) = trace.causes(id) else {
        let oldest = trace.dropped();
        let message = format!(
            "event {} is no longer stored; the oldest available is {oldest}",
            id.0
        );
        return Err(LabError::failed(message));
    };
    let mut text = String::new();
    for cause in causes.events {
        let _ = match trace.get(cause) {
            Some(event) => writeln!(text, "{}", event_line(cause, event)),
            None => writeln!(text, "event {} was dropped", cause.0),
        };
    }
    if causes.end == ChainEnd::TooLong {
        text.push_str("… and more\n");
    }
    Ok(LabCommand::Print(text))
}

/// The line of an event. Kubernetes' transactions are named by their purpose.
fn event_line(id: EventId, event: &Event) -> String {
    let line = text::line(id, event);
    let EventKind::Requested { request, .. } = &event.kind else {
        return line;
    };
    let write = match &**request {
        Request::Txn(txn) => ObjectWrite::of(txn),
        _ => None,
    };
    // The transaction is the last part of the line, so everything from `txn:` on can be replaced by its purpose.
    match (write, line.split_once(" txn:")) {
        (Some(write), Some((start, _))) => format!("{start} {write}"),
        _ => line,
    }
}

fn line_count(args: &mut Arguments<'_>) -> Result<usize, LabError> {
    let count = if args.is_empty() {
        DEFAULT_LINES
    } else {
        args.parse("a number of lines from 1 to 1000", |word| {
            let count = word.parse().ok();
            count.filter(|count| (1..=MAX_LINES).contains(count))
        })?
    };
    args.end()?;
    Ok(count)
}
