//! How the newest value spreads: from the leader's log to all disks, and from there to all catalogs.

use glassraft_core::base::{NodeId, Role};
use glassraft_core::kubernetes::{self, ObjectWrite};
use glassraft_core::narration::{Subject, Tally};
use glassraft_core::raft_log::LogEntry;
use glassraft_core::trace::{BranchId, Frame, NodeFrame};
use yew::prelude::*;

use crate::session::{
    ObjectAnswer, ObjectRequest, SessionCommand, ThrottledView, View, use_store, use_view,
};
use crate::texts::{self, Piece};
use crate::ui::entries::value;
use crate::ui::widgets::phrase_html;
use crate::words::{self, WriteStep};

/// The longest value that is named.
const MAX_CHARS: usize = 16;

/// Among so many entries, the one is found that another one replaces.
const MAX_SEARCHED: usize = 2_000;

/// A value and its way so far. The last step may still be ahead.
#[derive(Clone, Debug, PartialEq)]
struct Story {
    value: String,
    steps: Vec<WriteStep>,
    /// The object of Kubernetes that is written.
    object: Option<ObjectWrite>,
    /// The node that was asked to write it, if that is known.
    asked: Option<NodeId>,
    /// The command of kubectl behind it.
    command: Option<String>,
}

/// The index and the term of an entry.
type Place = (u64, u64);

/// The newest entry that a user has written, here or by `kubectl`, if its way can be told. It stays the one while only
/// Kubernetes writes.
#[hook]
pub(crate) fn use_written_entry() -> Option<Place> {
    let store = use_store();
    let (is_user, log_end) = use_view(|view| {
        let frame = &view.throttled.frame;
        let is_user = !view.entries.is_empty() || frame.has_kubernetes();
        let source = source(frame);
        let newest = source
            .and_then(|source| Some((source.node, source.newest_entries().next()?)))
            .map(|(node, entry)| (node, place(entry)));
        (is_user, (view.runs, view.throttled.branch, newest))
    });
    let last = use_mut_ref(|| None::<Place>);
    let found = use_memo(log_end, |_| {
        let view = store.view();
        let frame = &view.throttled.frame;
        let mut last = last.borrow_mut();
        *last = newest(frame).or(last.filter(|place| entry_at(frame, *place).is_some()));
        *last
    });
    found.filter(|_| is_user)
}

/// What tells a moment from all others.
fn shown_moment(view: &View) -> (u64, BranchId, u64) {
    let ThrottledView { branch, frame, .. } = &*view.throttled;
    (view.runs, *branch, frame.events)
}

/// The node that sends copies of its entries.
fn source(frame: &Frame) -> Option<&NodeFrame> {
    let nodes = frame.nodes.iter();
    let newest = nodes.max_by_key(|node| (node.term, node.last_index()));
    Some(frame.leader().or(newest)?)
}

fn newest(frame: &Frame) -> Option<Place> {
    let source = source(frame)?;
    let writes = || {
        source.newest_entries().filter(|entry| {
            let subject = Subject::of_entry(entry);
            let is_write = subject.value().is_some() || matches!(subject, Subject::Delete(_));
            is_write && !frame.is_background(&subject)
        })
    };
    let by_user = writes().find(|entry| !is_by_controller(frame, source, entry));
    by_user.or_else(|| writes().next()).map(place)
}

/// Controllers answer to what a user has written, and would take its place at once.
fn is_by_controller(frame: &Frame, node: &NodeFrame, entry: &LogEntry) -> bool {
    let subject = Subject::of_entry(entry);
    if frame.is_about_owned_object(&subject) {
        return true;
    }
    let Subject::Object(object) = subject else {
        return false;
    };
    let previous = replaced(node, entry, &object).map(|previous| previous.value);
    kubernetes::is_by_controller(&object.value, previous.as_deref())
}

fn place(entry: &LogEntry) -> Place {
    (entry.index(), entry.term())
}

fn entry_at(frame: &Frame, (index, term): Place) -> Option<&LogEntry> {
    let entry = source(frame)?.entry(index);
    entry.filter(|entry| entry.term() == term)
}

fn story(view: &ThrottledView, place: Place, command: Option<String>) -> Option<Story> {
    let frame = &view.frame;
    let (source, entry) = (source(frame)?, entry_at(frame, place)?);
    let index = entry.index();
    let has_entry = |node: &NodeFrame| node.has_on_disk(index, entry.term());
    let others = || frame.nodes.iter().filter(|node| node.node != source.node);
    let those = |is_one: &dyn Fn(&NodeFrame) -> bool| {
        let found = others().filter(|node| is_one(node)).map(|node| node.node);
        found.collect::<Vec<NodeId>>()
    };
    let has_applied = |node: &NodeFrame| has_entry(node) && node.applied_index() >= index;
    let is_committed = frame
        .nodes
        .iter()
        .any(|node| has_entry(node) && node.commit >= index);
    let mut steps = vec![match frame.nodes.len() {
        1 => WriteStep::Added(source.node),
        _ => WriteStep::Sent(source.node),
    }];
    let stored = those(&has_entry);
    if !stored.is_empty() {
        steps.push(WriteStep::Stored(stored));
    }
    let is_object = matches!(Subject::of_entry(entry), Subject::Object(_));
    if is_committed && is_object {
        // The story of an object is longer, and has to end in sight.
        steps.clear();
    }
    if is_committed {
        let has_copy = |node: NodeId| frame.node(node).is_some_and(|node| has_entry(node));
        let copies = Tally::of(&source.configuration.voters, has_copy);
        steps.push(WriteStep::Committed(copies));
    }
    let applied = if has_applied(source) && is_refused(source, entry) {
        WriteStep::Refused
    } else {
        WriteStep::Applied
    };
    if has_applied(source) {
        steps.push(applied(vec![source.node]));
    }
    let appliers = those(&has_applied);
    if !appliers.is_empty() {
        steps.push(applied(appliers));
    }
    let object = match Subject::of_entry(entry) {
        Subject::Object(object) => Some(*object),
        _ => None,
    };
    let request = object.as_ref().and_then(|object| request_of(view, object));
    if let Some(request) = request {
        if request.node != source.node && entry.term() == source.term {
            steps.insert(0, WriteStep::Forwarded(request.node));
        }
        // The node that was asked answers when it has applied the entry.
        steps.extend(answer(request, command.as_deref()));
    }
    let waiting = those(&|node| node.role().is_some() && !has_applied(node));
    if !waiting.is_empty() {
        steps.push(WriteStep::Waiting(waiting));
    }
    Some(Story {
        value: value(entry, MAX_CHARS),
        steps,
        object,
        asked: request.map(|request| request.node),
        command,
    })
}

fn request_of<'a>(view: &'a ThrottledView, object: &ObjectWrite) -> Option<&'a ObjectRequest> {
    let mut newest = view.object_requests.iter().rev();
    newest.find(|request| *request.object == *object)
}

/// What a user sees of an answer.
fn answer(request: &ObjectRequest, command: Option<&str>) -> Option<WriteStep> {
    match request.answer.as_ref()? {
        ObjectAnswer::Written => {
            let printed = kubernetes::printed(command?)?;
            Some(WriteStep::Printed(printed.to_owned()))
        }
        ObjectAnswer::Failed(error) => command.map(|_| WriteStep::Printed(error.clone())),
        // Its entry says so.
        ObjectAnswer::Conflict => None,
    }
}

/// The story of a newer request of a user than the one behind an entry. It has none: its leader has died, or there is
/// no majority.
fn unwritten(view: &ThrottledView, place: Place) -> Option<Story> {
    let frame = &view.frame;
    let Subject::Object(written) = Subject::of_entry(entry_at(frame, place)?) else {
        return None;
    };
    let written = request_of(view, &written)?;
    let newer = view
        .object_requests
        .iter()
        .rev()
        .take_while(|request| *request != written);
    let mut lost =
        newer.filter(|request| matches!(request.answer, None | Some(ObjectAnswer::Failed(_))));
    let held = |key: &[u8]| source(frame)?.held(key);
    let (request, command) = lost.find_map(|request| {
        let previous = held(&request.object.key);
        let command = kubernetes::command(&request.object.value, previous.as_deref());
        Some((request, command?))
    })?;
    let is_follower = frame
        .node(request.node)
        .is_some_and(|node| node.role() == Some(Role::Follower));
    let forwarded = is_follower.then_some(WriteStep::Forwarded(request.node));
    let end = answer(request, Some(&command)).unwrap_or(WriteStep::Unanswered);
    Some(Story {
        value: request.object.head.name.clone(),
        steps: forwarded.into_iter().chain([end]).collect(),
        object: Some((*request.object).clone()),
        asked: Some(request.node),
        command: Some(command),
    })
}

/// Whether an entry that is applied has written nothing, because its object was no longer as it had been read.
fn is_refused(node: &NodeFrame, entry: &LogEntry) -> bool {
    let Subject::Object(object) = Subject::of_entry(entry) else {
        return false;
    };
    let is_replaced = || {
        (entry.index() + 1..=node.last_index())
            .filter_map(|index| node.entry(index))
            .any(|newer| Subject::of_entry(newer).written_key() == Some(&*object.key))
    };
    node.held(&object.key).as_deref() != Some(&*object.value) && !is_replaced()
}

/// The command of kubectl behind an entry. `None` if it is unknown what it has replaced.
fn command(frame: &Frame, place: Place) -> Option<String> {
    let (node, entry) = (source(frame)?, entry_at(frame, place)?);
    let Subject::Object(object) = Subject::of_entry(entry) else {
        return None;
    };
    let previous = replaced(node, entry, &object).map(|previous| previous.value);
    if previous.is_none() && object.revision > 0 {
        return None;
    }
    kubernetes::command(&object.value, previous.as_deref())
}

/// The write of the value that another one replaces, if it is near enough in the log. Of several writes that expect the
/// same revision, only the first one counts.
fn replaced(node: &NodeFrame, entry: &LogEntry, object: &ObjectWrite) -> Option<Box<ObjectWrite>> {
    if object.revision == 0 {
        return None;
    }
    let write = |index: u64| match Subject::of_entry(node.entry(index)?) {
        Subject::Object(older) if older.key == object.key => Some(older),
        _ => None,
    };
    let mut older = (node.first_index..entry.index())
        .rev()
        .take(MAX_SEARCHED)
        .filter_map(write)
        .skip_while(|older| older.revision == object.revision);
    let newest = older.next()?;
    let competing = older.take_while(|older| older.revision == newest.revision);
    Some(competing.last().unwrap_or(newest))
}

#[derive(PartialEq, Properties)]
pub(crate) struct WriteStoryProps {
    pub(crate) written: Option<Place>,
}

#[component]
pub(crate) fn WriteStory(props: &WriteStoryProps) -> Html {
    let store = use_store();
    let shown = use_view(shown_moment);
    // It does not depend on what follows.
    let (runs, branch, _) = shown;
    let behind = use_memo((runs, branch, props.written), |(.., written)| {
        command(&store.view().throttled.frame, (*written)?)
    });
    let story = use_memo((shown, props.written), |(_, written)| {
        let view = store.view();
        let (view, place) = (&*view.throttled, (*written)?);
        unwritten(view, place).or_else(|| story(view, place, (*behind).clone()))
    });
    let Some(Story {
        value,
        steps,
        object,
        asked,
        command,
    }) = (*story).clone()
    else {
        return html! {};
    };
    let heading = match command {
        Some(_) => texts::kubernetes::what_kubectl_did().into(),
        None => texts::panel::spreads(Piece::Strong(value.clone())),
    };
    let condition = object
        .as_ref()
        .map(|object| words::kubernetes::condition(object, asked));
    let note = match &object {
        Some(object) => words::kubernetes::why_condition(object),
        None => texts::panel::write_note().into(),
    };
    let is_ahead = |step: &WriteStep| matches!(step, WriteStep::Waiting(_) | WriteStep::Unanswered);
    let present = steps.iter().rposition(|step| !is_ahead(step));
    let step = |(place, step): (usize, &WriteStep)| {
        let class = if is_ahead(step) {
            "ahead"
        } else if Some(place) == present {
            "present"
        } else {
            "done"
        };
        html! { <li key={place} {class} data-step={step.name()}>{ phrase_html(&words::write_step(&value, step)) }</li> }
    };
    html! {
        <div class="story" data-testid="write-story">
            <h2>{ phrase_html(&heading) }</h2>
            if let Some(command) = &command {
                <code class="kubectl">{ for command.split(' ').map(|word| html! { <><span>{ word }</span>{ " " }</> }) }</code>
            }
            <ol class="scroller" tabindex="0">
                if let Some(condition) = condition { <li class="done">{ phrase_html(&condition) }</li> }
                { for steps.iter().enumerate().map(step) }
            </ol>
            <p class="why-so">{ phrase_html(&note) }</p>
            <button type="button" class="primary" data-testid="next-step" onclick={store.on_click(SessionCommand::Step)}>
                { texts::panel::next_step() }<kbd>{ "→" }</kbd>
            </button>
        </div>
    }
}
