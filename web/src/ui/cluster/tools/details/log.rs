//! The logs of a system that has no Logs view: a row for each entry, with a chip for each node that has it.

use std::rc::Rc;

use glassraft_base::Role;
use glassraft_component::component;
use glassraft_explanation::narration::{Subject, Tally};
use glassraft_run::{LinkOverrides, NodeFrame};
use glassraft_world::SystemKind;
use glassraft_world::raft_log::LogEntry;
use yew::prelude::*;

use crate::model::DisplayState;
use crate::session::{View, WhyCommand, use_store, use_view};
use crate::texts::{self, Argument, phrase};
use crate::ui::cluster::entry_texts::{EntryId, command, is_doomed};
use crate::ui::shared::widgets::{Meter, VisibleRows, clipped_key, density_class, use_rows};
use crate::words;

use super::node_header::head;

/// The logs of all nodes.
#[derive(Clone)]
struct Logs {
    nodes: Vec<Rc<NodeFrame>>,
    /// How much of each log is committed.
    committed: Vec<u64>,
    links: Rc<LinkOverrides>,
    may_ask_why: bool,
}

/// By the Log Matching Property two logs with the same last entry are equal, so the other entries
/// need not be compared.
impl PartialEq for Logs {
    fn eq(&self, other: &Self) -> bool {
        let is_same = |(a, b): (&Rc<NodeFrame>, &Rc<NodeFrame>)| {
            let key = |node: &NodeFrame| (node.commit, node.synced, node.first_index, node.state);
            let is_same_log = match (a.log.last(), b.log.last()) {
                (Some(a), Some(b)) => a.ptr_eq(b),
                (a, b) => a.is_none() && b.is_none(),
            };
            Rc::ptr_eq(a, b) || is_same_log && key(a) == key(b)
        };
        self.may_ask_why == other.may_ask_why
            && self.nodes.len() == other.nodes.len()
            && self.nodes.iter().zip(&other.nodes).all(is_same)
            && self.committed == other.committed
            && self.links == other.links
    }
}

impl Logs {
    fn of(view: &View) -> Self {
        let frame = &view.throttled.frame;
        Self {
            nodes: frame.nodes.clone(),
            committed: frame
                .nodes
                .iter()
                .map(|node| frame.shown_commit(node))
                .collect(),
            links: Rc::clone(&frame.links),
            may_ask_why: view.may_ask_why(),
        }
    }

    fn leader(&self) -> Option<&Rc<NodeFrame>> {
        let is_leader = |node: &&Rc<NodeFrame>| node.role() == Some(Role::Leader);
        self.nodes
            .iter()
            .filter(is_leader)
            .max_by_key(|node| node.term)
    }
}

/// The entries of all logs by index. Where nodes have different entries, each has a row.
struct Entries {
    /// The first index.
    first: u64,
    /// The number of indices at which all nodes have the same entry or none.
    same: usize,
    /// The entries after the indexes at which all nodes agree.
    different: Vec<EntryId>,
}

impl Entries {
    /// Merges the logs of the nodes. `has_mistakes` is for a student's program, whose logs can break the Log Matching Property.
    fn of(nodes: &[Rc<NodeFrame>], has_mistakes: bool) -> Self {
        let filled = nodes.iter().filter(|node| !node.log.is_empty());
        let first = filled
            .clone()
            .map(|node| node.first_index)
            .min()
            .unwrap_or(1);
        let Some(longest) = filled.clone().max_by_key(|node| node.last_index()) else {
            return Self {
                first,
                same: 0,
                different: Vec::new(),
            };
        };
        let last = longest.last_index();
        let difference = filled
            .map(|node| first_difference(node, longest, has_mistakes))
            .min()
            .unwrap_or(last + 1);
        let at = |index: u64| {
            let mut terms: Vec<u64> = nodes
                .iter()
                .filter_map(|node| node.entry(index))
                .map(LogEntry::term)
                .collect();
            terms.sort();
            terms.dedup();
            terms.into_iter().map(move |term| EntryId { index, term })
        };
        Self {
            first,
            same: usize::try_from(difference - first).unwrap_or(0),
            different: (difference..=last).flat_map(at).collect(),
        }
    }

    fn len(&self) -> usize {
        self.same + self.different.len()
    }

    /// The index of a row, and the term if the index has several rows.
    fn get(&self, row: usize) -> Option<(u64, Option<u64>)> {
        match row.checked_sub(self.same) {
            None => Some((self.first + row as u64, None)),
            Some(row) => self
                .different
                .get(row)
                .map(|entry| (entry.index, Some(entry.term))),
        }
    }
}

/// The first index at which two logs differ, up to the end of the shorter one. By the Log Matching
/// Property all later entries differ, too.
fn first_difference(one: &NodeFrame, longest: &NodeFrame, has_mistakes: bool) -> u64 {
    let is_same = |index: u64| {
        let terms = [one, longest].map(|node| node.entry(index).map(LogEntry::term));
        terms[0] == terms[1]
    };
    let mut same = one.first_index.max(longest.first_index);
    let mut different = one.last_index() + 1;
    let end = different;
    if has_mistakes {
        same = (same..end).find(|index| !is_same(*index)).unwrap_or(end);
        different = same;
    }
    while same < different {
        let middle = u64::midpoint(same, different);
        if is_same(middle) {
            same = middle + 1;
        } else {
            different = middle;
        }
    }
    if different == end {
        longest.last_index() + 1
    } else {
        different
    }
}

#[component]
pub(crate) fn LogTable() -> Html {
    let logs = use_view(Logs::of);
    let system = use_view(|view| view.setup.system);
    let entries = use_memo((logs.clone(), system), |(logs, system)| {
        Entries::of(&logs.nodes, *system == SystemKind::Maelstrom)
    });
    let total = entries.len();
    let rows = use_rows(total, true, None);
    let on_ask = use_store().on(|entry: EntryId| WhyCommand::Ask(entry.question()));
    let (from, to) = rows.seen;
    let last = logs.nodes.iter().map(|node| node.last_index()).max();
    let index = |row: usize| {
        entries
            .get(row.saturating_sub(1))
            .map_or(0, |(index, _)| index)
    };
    let showing = (total > rows.drawn.len()).then(|| {
        phrase!(
            texts::panel::Showing,
            from = index(from),
            to = index(to),
            total = last.unwrap_or(0)
        )
        .text()
    });
    let why_empty = if last > Some(0) {
        texts::panel::only_snapshot()
    } else {
        texts::panel::no_entries()
    };
    html! {
        <div class="log" data-testid="log">
            <h2>{ texts::panel::logs() }<small>{ showing }</small></h2>
            <div class="scroller" ref={rows.scroller.clone()} onscroll={rows.onscroll.clone()} tabindex="0"
                role="region" aria-label={texts::panel::logs()}>
                <table class={classes!("logs", density_class(logs.nodes.len()))} aria-rowcount={(total + 1).to_string()}>
                    <thead>
                        <tr>
                            <th class="index" scope="col">{ texts::panel::index() }</th>
                            <th class="what" scope="col">{ texts::panel::entry() }</th>
                            { for logs.nodes.iter().map(|node| head(node.node, DisplayState::of(node))) }
                        </tr>
                    </thead>
                    <tbody>{ body(&logs, &entries, &rows, &on_ask) }</tbody>
                </table>
                <p class="empty" hidden={total > 0}>{ why_empty }</p>
            </div>
            <p class="note" data-testid="log-note">{ words::systems::log_note(system) }</p>
        </div>
    }
}

fn body(logs: &Logs, entries: &Entries, rows: &VisibleRows, on_ask: &Callback<EntryId>) -> Html {
    let drawn = rows
        .drawn
        .clone()
        .filter_map(|place| Some((place, entries.get(place)?)))
        .map(|(place, (index, term))| row(logs, place, index, term, on_ask));
    html! { <>{ rows.above() }{ for drawn }{ rows.below(entries.len()) }</> }
}

fn row(
    logs: &Logs,
    place: usize,
    index: u64,
    term: Option<u64>,
    on_ask: &Callback<EntryId>,
) -> Html {
    let is_here = |entry: &&LogEntry| term.is_none_or(|term| entry.term() == term);
    let held = logs.nodes.iter().filter_map(|node| node.entry(index));
    let entry = held.clone().find(is_here);
    let cells = logs.nodes.iter().map(|node| cell(logs, node, index, entry));
    // A leader has one entry at an index. A student's program can have two leaders in a term.
    let alike = held.filter(|held| entry.is_some_and(|entry| entry.term() == held.term()));
    let mut texts: Vec<String> = alike.map(command).collect();
    texts.dedup();
    let text = texts.join(" ≠ ");
    let what = entry.map(|entry| what(logs, entry, &text, on_ask));
    html! {
        <tr key={format!("{index} {}", term.unwrap_or(0))} aria-rowindex={(place + 2).to_string()}>
            <th class="index" scope="row">{ index }</th>
            <td class="what" title={text.clone()}>{ what }</td>
            { for cells }
        </tr>
    }
}

/// The text of an entry. If it is not committed, the meter shows its copies, and a click tells why.
fn what(logs: &Logs, logged: &LogEntry, command: &str, on_ask: &Callback<EntryId>) -> Html {
    let entry = EntryId::of(logged);
    let subject = Subject::of_entry(logged);
    // Any argument of an unknown command may be a key.
    let key = subject
        .written_key()
        .or(logged.as_command().map(str::as_bytes));
    let text = clipped_key(command, key.unwrap_or_default());
    let Some(tally) = uncommitted_copies(logs, entry) else {
        return html! { <code>{ text }</code> };
    };
    let onclick = on_ask.reform(move |_: MouseEvent| entry);
    html! {
        <div>
            if logs.may_ask_why {
                <button type="button" class="as-link" data-testid="open-entry" {onclick}><code>{ text }</code></button>
            } else {
                <code>{ text }</code>
            }
            <Meter {tally} label={words::views::side(tally, false)} />
        </div>
    }
}

/// How many voters have an entry on disk; `None` once a node knows that it is committed.
fn uncommitted_copies(logs: &Logs, entry: EntryId) -> Option<Tally> {
    let is_holder = |node: &&Rc<NodeFrame>| node.entry(entry.index).map(EntryId::of) == Some(entry);
    let holders = logs.nodes.iter().filter(is_holder);
    if holders.clone().any(|node| node.commit >= entry.index) {
        return None;
    }
    let sender = holders.max_by_key(|node| (node.role() == Some(Role::Leader), node.term))?;
    Some(Tally::of(&sender.configuration.voters, |voter| {
        let node = logs.nodes.get(voter.index());
        node.is_some_and(|own| own.has_on_disk(entry.index, entry.term))
    }))
}

fn cell(logs: &Logs, node: &NodeFrame, index: u64, shown: Option<&LogEntry>) -> Html {
    let key = node.node.number();
    if index < node.first_index {
        return html! { <td {key} class="snapshot" title={texts::panel::compacted_hint()}>{ texts::panel::compacted() }</td> };
    }
    let is_shown = |entry: &&LogEntry| shown.is_some_and(|shown| shown.term() == entry.term());
    let Some(entry) = node.entry(index).filter(is_shown) else {
        return html! { <td {key}></td> };
    };
    let leader = logs.leader();
    let term = entry.term();
    let is_committed = index <= logs.committed[node.node.index()] || node.lacks_commit();
    let is_synced = index <= node.synced;
    let is_doomed = leader.is_some_and(|leader| is_doomed(entry, node, leader, &logs.links));
    let class = classes!(
        "entry",
        format!("term-{}", term % 8),
        (!is_committed).then_some("uncommitted"),
        (!is_synced).then_some("unsynced"),
        is_doomed.then_some("doomed"),
    );
    let state = Argument::Choice(if is_committed {
        "committed"
    } else if is_synced {
        "synced"
    } else {
        "unsynced"
    });
    let text = command(entry);
    let hint = if is_doomed {
        phrase!(texts::panel::DoomedEntryHint, index, term, text, state)
    } else {
        phrase!(texts::panel::EntryHint, index, term, text, state)
    };
    let down = node.role().is_none().then_some("down");
    html! {
        <td {key} class={classes!("at", down)} data-node={key.to_string()}>
            <span {class} title={hint.text()}>{ term }</span>
        </td>
    }
}
