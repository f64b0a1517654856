//! The logs: which entries a node has, their terms and values, and what is committed, on disk and about to be
//! overwritten.

use std::ops::RangeInclusive;

use glassraft_base::Role;
use glassraft_explanation::narration::Subject;
use glassraft_run::{Frame, NodeFrame, NodeState};
use glassraft_world::SystemKind;
use glassraft_world::raft_log::LogEntry;
use scraper::ElementRef;

use crate::claims::named::is_configuration;

use super::element::{
    after_key, attribute, ensure, has, has_class, inside, is_part_of, node_in, text, texts,
};
use super::nodes::known_commit;
use super::rendered::Rendered;

pub(super) fn check(rendered: &Rendered<'_>) -> Result<(), String> {
    let rows = super::rows::shown(rendered);
    for column in rendered.read(".column") {
        let node = node_in(column, "data-column")
            .and_then(|node| rendered.frame.node(node))
            .ok_or("a column of no node")?;
        let cells = inside(column, ".log-line > g:not(.applied)");
        ensure(cells.len() == rows.len(), || {
            format!("{} has other rows", node.node)
        })?;
        for (cell, row) in cells.iter().zip(&rows) {
            check_cell(*cell, rendered, node, row)
                .map_err(|error| format!("the log of {} at {row:?}: {error}", node.node))?;
        }
        check_applied(column, &cells, node, &rows)?;
        let labels = texts(column, ".kept");
        check_disk(&labels, node, rendered.view.setup.system)
            .map_err(|error| format!("the disk of {}: {error}", node.node))?;
    }
    Ok(())
}

fn check_cell(
    cell: ElementRef<'_>,
    rendered: &Rendered<'_>,
    node: &NodeFrame,
    row: &RangeInclusive<u64>,
) -> Result<(), String> {
    let first = *row.start();
    let last = node.last_index().min(*row.end());
    ensure(
        attribute(cell, "data-index") == row.end().to_string(),
        || "it is in another row".to_owned(),
    )?;
    ensure(has_class(cell, "gap") == (last < first), || {
        "the log ends elsewhere".to_owned()
    })?;
    let committed = known_commit(rendered, node);
    let said = texts(cell, "text:not(.term)").concat();
    match node.entry(last) {
        _ if last < first => {
            return ensure(text(cell).is_empty(), || "a gap has a text".to_owned());
        }
        None if last == *row.end() => {
            let whole = [
                format!("snapshot of 1 to {last}"),
                format!("snapshot 1–{last}"),
            ];
            let is_whole = whole.contains(&text(cell)) && last + 1 == node.first_index;
            return ensure(is_whole || ["", "snapshot"].contains(&&*text(cell)), || {
                format!("a snapshot says “{said}”")
            });
        }
        Some(entry) if first == *row.end() => {
            return check_entry(cell, rendered, node, (entry, committed));
        }
        _ => {}
    }
    let count = last - first + 1;
    let of = row.end() - first + 1;
    let counts = if count == of {
        [format!("{count} entries"), format!("×{count}")]
    } else {
        [format!("{count} of {of}"), format!("{count}/{of}")]
    };
    ensure(said.is_empty() || counts.contains(&said), || {
        format!("“{said}”, but it has {count}")
    })?;
    let mut terms =
        Vec::from_iter((first..=last).map(|index| node.entry(index).map(LogEntry::term)));
    terms.dedup();
    let colours = terms
        .iter()
        .rev()
        .take(12)
        .map(|own| own.map(|term| format!("term-{}", term % 8)));
    let stripes = if terms.len() > 1 {
        inside(cell, ".stripes > g")
    } else {
        vec![cell]
    };
    let drawn = stripes.iter().rev().map(|stripe| {
        stripe
            .value()
            .classes()
            .find(|class| class.starts_with("term-"))
            .map(str::to_owned)
    });
    ensure(drawn.eq(colours), || {
        format!("its colours are not those of {terms:?}")
    })?;
    let marks = [
        has_class(cell, "uncommitted"),
        has(cell, ".unsynced"),
        has_class(cell, "doomed"),
    ];
    let facts = [
        last > committed && last >= node.first_index,
        last > node.synced && last >= node.first_index,
        will_be_overwritten(rendered.frame, node, first),
    ];
    ensure(marks == facts, || {
        format!("its marks are {marks:?} instead of {facts:?}")
    })
}

/// The mark stands in the row of the last applied entry, but only while a committed entry waits to be applied.
fn check_applied(
    column: ElementRef<'_>,
    cells: &[ElementRef<'_>],
    node: &NodeFrame,
    rows: &[RangeInclusive<u64>],
) -> Result<(), String> {
    let number = |element, name| attribute(element, name).parse::<f64>().unwrap_or(f64::NAN);
    let row = rows
        .iter()
        .position(|own| own.contains(&node.applied_index().min(node.last_index())));
    let lags = node.applied_index() < node.commit.min(node.last_index());
    let expected = if lags && node.role().is_some() && has(column, ".askable") {
        row
    } else {
        None
    };
    let is_so = match (inside(column, ".applied circle").first(), expected) {
        (Some(start), Some(place)) => {
            let shape = cells[place..]
                .iter()
                .flat_map(|cell| inside(*cell, "rect"))
                .next()
                .unwrap();
            let below = number(*start, "cy") - number(shape, "y");
            let height = number(shape, "height");
            (-0.2..=1.2).contains(&(below / height))
        }
        (start, place) => start.is_none() && place.is_none(),
    };
    ensure(is_so, || {
        format!(
            "the mark of {} is not at entry {}",
            node.node,
            node.applied_index()
        )
    })
}

fn check_entry(
    cell: ElementRef<'_>,
    rendered: &Rendered<'_>,
    node: &NodeFrame,
    (entry, committed): (&LogEntry, u64),
) -> Result<(), String> {
    let index = entry.index();
    let term = entry.term();
    ensure(has_class(cell, &format!("term-{}", term % 8)), || {
        format!("it has not the colour of term {term}")
    })?;
    for shown in texts(cell, ".term") {
        let letter = if rendered.view.setup.system == SystemKind::ZooKeeper {
            'e'
        } else {
            't'
        };
        ensure(shown == format!("{letter}{term}"), || {
            format!("{shown} is not its term {term}")
        })?;
    }
    let frame = rendered.frame;
    let marks = [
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
    let key = texts(cell, ".written-key")
        .into_iter()
        .next()
        .unwrap_or_default();
    let is_whole = Subject::of_entry(entry)
        .written_key()
        .is_none_or(|own| own.starts_with(key.as_bytes()) || !key.contains('…'));
    ensure(is_whole, || format!("the key “{key}” is cut"))?;
    let number = texts(cell, ".term").concat();
    let shown = text(cell);
    let value = shown.strip_prefix(&number).unwrap_or(&shown).trim();
    ensure(value.is_empty() || names(value, entry), || {
        format!("“{value}” is not what it writes")
    })
}

/// Whether a text is the value that an entry writes, or says what else it does.
pub(super) fn names(text: &str, entry: &LogEntry) -> bool {
    let logged = entry.as_command().unwrap_or_default();
    if text == "session" && logged.contains("Session ")
        || text == "health" && logged.contains(" serfHealth=")
    {
        return true;
    }
    if let Some(configuration) = glassraft_raft::configuration_of(entry) {
        return is_configuration(text, &configuration);
    }
    match Subject::of_entry(entry) {
        Subject::Empty(_) => text == "no-op",
        Subject::Object(object) => is_part_of(text, object.head.name.as_bytes()),
        Subject::Command(command) => text.trim_start_matches('←').split(['←', ' ']).all(|part| {
            command
                .text()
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
    // The history of a Redis server can differ even in entries that it has executed.
    let differs = (node.first_index..=index).any(|at| {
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
        && node.leader == Some(leader.node)
        && node.role().is_some()
        && Some(leader.term) >= term(node, index)
        && leader.node != node.node
        && index > node.commit
        && differs
}

/// Below the log of a crashed node stands what is left of it.
fn check_disk(labels: &[String], node: &NodeFrame, system: SystemKind) -> Result<(), String> {
    for label in labels {
        let has_log = node.last_index() > 0;
        let has_whole_catalog = node.has_database && node.applied_index() >= node.last_index();
        let is_so = match label.as_str() {
            "nothing on disk" => !has_log && node.term == 0,
            other if system == SystemKind::Redis => other == "last save" && has_log,
            "log kept on disk" | "log kept" => has_log && !has_whole_catalog,
            "kept on disk" | "on disk" => has_log && has_whole_catalog,
            _ => false,
        };
        ensure(is_so && node.role().is_none(), || format!("“{label}”"))?;
    }
    Ok(())
}
