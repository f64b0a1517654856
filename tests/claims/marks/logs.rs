//! The logs: which entries a node has, their terms and values, and what is committed, on disk and about to be
//! overwritten.

use glassraft_base::Role;
use glassraft_explanation::narration::Subject;
use glassraft_run::{Frame, NodeFrame, NodeState};
use glassraft_world::raft_log::LogEntry;
use scraper::ElementRef;

use crate::claims::named::is_configuration;

use super::element::{
    after_key, attribute, ensure, has, has_class, inside, is_part_of, node_in, text, texts,
};
use super::nodes::known_commit;
use super::rendered::{Rendered, is_acknowledged};

pub(super) fn check(rendered: &Rendered<'_>) -> Result<(), String> {
    rendered.read(".log-line");
    for column in rendered.read(".column") {
        let node = node_in(column, "data-column")
            .and_then(|node| rendered.frame.node(node))
            .ok_or("a column of no node")?;
        let last_indices = rendered.frame.nodes.iter().map(|other| other.last_index());
        let cells = inside(column, ".log-line > g:not(.applied)");
        check_log(&cells, rendered, node, last_indices.max().unwrap_or(0))
            .map_err(|error| format!("the log of {}: {error}", node.node))?;
        for label in inside(column, ".index text") {
            let above: u64 = attribute(label, "data-above").parse().unwrap_or(0);
            let held = above.min(node.last_index());
            let is_range = held > 1 && has(column, &format!(".stack[data-index='{above}']"));
            let expected = format!("{}{held}", if is_range { "1–" } else { "" });
            ensure(text(label) == expected, || {
                format!("“{}” stands above {expected}", text(label))
            })?;
        }
        let labels = texts(column, ".kept");
        check_disk(&labels, node).map_err(|error| format!("the disk of {}: {error}", node.node))?;
    }
    Ok(())
}

/// A viewer takes the log to have the shown entries, and all older ones in the stack.
fn check_log(
    cells: &[ElementRef<'_>],
    rendered: &Rendered<'_>,
    node: &NodeFrame,
    newest: u64,
) -> Result<(), String> {
    let frame = rendered.frame;
    let committed = known_commit(rendered, node);
    let mut next = 1;
    for cell in cells {
        let index: u64 = attribute(*cell, "data-index").parse().unwrap_or(0);
        // Nodes that have none of the older entries have a gap in place of the stack.
        let stands_for_older = next == 1 && index > 1 && !has_class(*cell, "chip");
        let is_stack = has_class(*cell, "stack");
        if is_stack {
            ensure(next == 1, || format!("a stack follows after {}", next - 1))?;
        } else if !stands_for_older && !frame.has_kubernetes() {
            ensure(index == next, || {
                format!("entry {index} follows after {}", next - 1)
            })?;
        }
        next = index + 1;
        match node.entry(index) {
            Some(entry) if !is_stack => {
                check_entry(*cell, rendered, node, (entry, committed))
                    .map_err(|error| format!("entry {index}: {error}"))?;
            }
            Some(_) => {}
            None => {
                let has_some = index < node.first_index || is_stack && node.last_index() > 0;
                ensure(has_class(*cell, "gap") != has_some, || {
                    format!("entry {index} is shown, but there is none")
                })?;
            }
        }
    }
    ensure(
        cells.is_empty() || next == newest + 1 || frame.has_kubernetes(),
        || format!("the last shown entry is {}, and not {newest}", next - 1),
    )
}

fn check_entry(
    cell: ElementRef<'_>,
    rendered: &Rendered<'_>,
    node: &NodeFrame,
    (entry, committed): (&LogEntry, u64),
) -> Result<(), String> {
    let (index, term) = (entry.index(), entry.term());
    ensure(has_class(cell, &format!("term-{}", term % 8)), || {
        format!("it has not the colour of term {term}")
    })?;
    for shown in texts(cell, ".term") {
        ensure(shown == format!("t{term}"), || {
            format!("{shown} is not its term {term}")
        })?;
    }
    let frame = rendered.frame;
    let is_awaited = frame.nodes.iter().any(|leader| {
        (leader.role(), leader.term, Some(leader.node))
            == (Some(Role::Leader), node.term, node.leader)
            && leader.entry(index).map(LogEntry::term) == Some(term)
            && rendered.frame.progress(leader.node, node.node).is_some()
            && !is_acknowledged(rendered, leader, node.node, index)
    });
    let is_stored = rendered.view.setup.system_kind().has_raft_log()
        && (node.commit + 1..=node.synced).contains(&index);
    let marks = [
        (
            "unacknowledged",
            has(cell, ".unacknowledged"),
            is_stored && is_awaited,
        ),
        (
            "committed",
            !has_class(cell, "uncommitted"),
            index <= committed,
        ),
        ("on disk", !has(cell, ".unsynced"), index <= node.synced),
        (
            "about to be overwritten",
            has_class(cell, "doomed"),
            will_be_overwritten(frame, node, index),
        ),
    ];
    for (mark, is_shown, is_so) in marks {
        ensure(is_shown == is_so, || {
            format!("“{mark}” is {is_so}, but shown as {is_shown}")
        })?;
    }
    let number = texts(cell, ".term").concat();
    let shown = text(cell);
    let value = shown.strip_prefix(&number).unwrap_or(&shown).trim();
    ensure(value.is_empty() || names(value, entry), || {
        format!("“{value}” is not what it writes")
    })
}

/// Whether a text is the value that an entry writes, or says what else it does.
pub(super) fn names(text: &str, entry: &LogEntry) -> bool {
    if let Some(configuration) = glassraft_raft::configuration_of(entry) {
        return is_configuration(text, &configuration);
    }
    match Subject::of_entry(entry) {
        Subject::Empty(_) => text == "no-op",
        Subject::Object(object) => is_part_of(text, object.head.name.as_bytes()),
        Subject::Command(command) => text.split(['←', ' ']).all(|part| {
            command
                .split(' ')
                .any(|word| is_part_of(part, word.as_bytes()))
        }),
        subject => subject.value().is_none_or(|value| {
            after_key(text, subject.written_key()).is_some_and(|rest| is_part_of(rest, value))
        }),
    }
}

/// The newest leader has another log from some entry on, and reaches the node. Then it replaces that entry, and all that
/// follow.
fn will_be_overwritten(frame: &Frame, node: &NodeFrame, index: u64) -> bool {
    let leaders = frame
        .nodes
        .iter()
        .filter(|other| other.role() == Some(Role::Leader));
    let Some(leader) = leaders.max_by_key(|leader| leader.term) else {
        return false;
    };
    let is_cut = |from, to| frame.links.get(from, to).cut;
    let is_reached = !is_cut(leader.node, node.node) && !is_cut(node.node, leader.node);
    let term = |of: &NodeFrame, at| of.entry(at).map(LogEntry::term);
    let differs = (node.commit + 1..=index).any(|at| {
        let newer = term(leader, at);
        newer.is_some() && newer != term(node, at)
    });
    let can_send = matches!(leader.state, NodeState::Up(_));
    let are_two_clusters = [&**leader, node].iter().any(|it| {
        let voters = it
            .configuration
            .voters
            .iter()
            .chain(&it.configuration.outgoing);
        it.role() == Some(Role::Leader) && it.snapshot_index > 0 && voters.eq([&it.node])
    });
    can_send
        && !are_two_clusters
        && is_reached
        && node.role().is_some()
        && leader.term > 0
        && leader.node != node.node
        && differs
}

/// Below the log of a crashed node stands what is left of it.
fn check_disk(labels: &[String], node: &NodeFrame) -> Result<(), String> {
    for label in labels {
        let has_log = node.last_index() > 0;
        let is_so = match label.as_str() {
            "disk erased" | "nothing on disk" => !has_log && node.term == 0,
            "log kept on disk" | "log on disk" => has_log && !node.has_database,
            "kept on disk" | "on disk" => has_log && node.has_database,
            _ => false,
        };
        ensure(is_so && node.role().is_none(), || format!("“{label}”"))?;
    }
    Ok(())
}
