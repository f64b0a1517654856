//! The catalogs: their values, which are new or old, and what stands in place of a value.

use std::borrow::Cow;

use glassraft_base::Role;
use glassraft_explanation::narration::Subject;
use glassraft_run::{Frame, NodeFrame, Run};
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{EventId, EventKind, NodeEvent, RestoredState, SystemKind};
use scraper::ElementRef;

use super::element::{attribute, ensure, has, has_class, inside, is_part_of, node_in, text, texts};
use super::rendered::Rendered;

pub(super) fn check(rendered: &Rendered<'_>) -> Result<(), String> {
    // The tooltip has the whole key.
    let names = rendered.read(".names .key-name title");
    let mut keys: Vec<String> = Vec::new();
    for name in names.into_iter().map(text) {
        if !keys.contains(&name) {
            keys.push(name);
        }
    }
    let are_services = !rendered.peek(".names.services").is_empty();
    ensure(are_services || keys.is_sorted(), || {
        format!("{keys:?} are not sorted")
    })?;
    for column in rendered.read(".column") {
        let node = node_in(column, "data-column")
            .and_then(|node| rendered.frame.node(node))
            .ok_or("a column of no node")?;
        let values = inside(column, ".value");
        ensure(values.len() == keys.len(), || {
            format!("{} values for {keys:?}", values.len())
        })?;
        for (value, key) in values.into_iter().zip(&keys) {
            let result = if are_services {
                check_service(value, key, node)
            } else {
                check_value(value, key.as_bytes(), rendered, node)
            };
            result.map_err(|error| format!("{key} at {}: {error}", node.node))?;
        }
    }
    Ok(())
}

/// “search (n1)” has the worst status that the server's table lists for that service or for its node.
fn check_service(element: ElementRef<'_>, label: &str, server: &NodeFrame) -> Result<(), String> {
    let (name, node) = label
        .trim_end_matches(')')
        .split_once(" (")
        .ok_or("it names no instance")?;
    let facts: Vec<_> = server
        .contents
        .iter()
        .flat_map(|contents| contents.facts(usize::MAX))
        .collect();
    let listed = |of: &str| {
        let found = facts
            .iter()
            .find(|fact| fact.name.to_string() == format!("{of} on {node}"));
        found.map(|fact| fact.value.to_string())
    };
    let checks = [listed("serfHealth"), listed(&format!("service:{name}"))];
    let worst = ["critical", "warning"]
        .into_iter()
        .find(|status| checks.iter().flatten().any(|check| check == status));
    let expected = listed(name).map_or("none", |_| worst.unwrap_or("passing"));
    let shown = texts(element, ".turns text").concat();
    ensure(shown == expected, || {
        format!("“{shown}”, but it is {expected}")
    })
}

/// What a node has of a key; nothing if it is down, and has to build its catalog again.
fn held<'a>(node: &'a NodeFrame, key: &[u8]) -> Option<Cow<'a, [u8]>> {
    node.held(key)
}

fn check_value(
    element: ElementRef<'_>,
    key: &[u8],
    rendered: &Rendered<'_>,
    node: &NodeFrame,
) -> Result<(), String> {
    let frame = rendered.frame;
    let own = held(node, key);
    let shown = texts(element, ".turns text").concat();
    let is_so = match (shown.as_str(), &own) {
        (_, None) if !node.has_catalog() => shown.is_empty(),
        ("none", None) => !has_class(element, "old"),
        ("not yet", None) => has_class(element, "old"),
        ("deleted", None) => was_deleted(rendered.run, frame, node, key),
        ("empty", Some(value)) if value.is_empty() => true,
        ("locked", Some(_)) => node.has_lock(key) == Some(true),
        ("waiting", Some(_)) => node.has_lock(key) == Some(false),
        (_, Some(value)) => is_part_of(&shown, value) || frame.has_kubernetes(),
        (_, None) => false,
    };
    ensure(is_so, || {
        let own = own
            .as_ref()
            .map(|value| String::from_utf8_lossy(value).into_owned());
        format!("“{shown}” is shown, but it has {own:?}")
    })?;
    ensure(has_class(element, "absent") == own.is_none(), || {
        format!("“{shown}” looks as if it were a value")
    })?;
    check_source(element, key, rendered, node)?;
    let runs = node.role().is_some() && node.has_catalog();
    let holders = frame.nodes.iter().filter(|other| other.has_catalog());
    let newest_node = match rendered.run.setup().system {
        // The primary with the highest epoch overwrites all others.
        SystemKind::Redis => holders.clone().max_by_key(|other| {
            let is_primary = other.role() == Some(Role::Leader);
            (
                other.role().is_some(),
                other.term,
                is_primary,
                other.applied_index(),
            )
        }),
        _ => holders
            .clone()
            .max_by_key(|other| (other.applied_index(), other.role().is_some())),
    };
    let newest = newest_node.map(|other| held(other, key));
    let differ = holders
        .clone()
        .any(|other| other.role().is_some() && Some(held(other, key)) != newest);
    let own_entry = own
        .as_ref()
        .and(attribute(element, "data-source").parse().ok());
    let is_newest = Some(own) == newest;
    let is_ahead = rendered.run.setup().system != SystemKind::Redis
        && own_entry > newest_node.map(|other| other.applied_index());
    let is_old = node.has_catalog() && !is_ahead && !is_newest;
    ensure(has_class(element, "old") == is_old, || {
        format!("“{shown}” is shown as old: {}", !is_old)
    })?;
    ensure(
        has_class(element, "new") == (runs && differ && is_newest && !is_ahead),
        || format!("“{shown}” is shown as new"),
    )?;
    let tags = texts(element, ".tag");
    ensure(
        tags.iter().all(|tag| tag == "stale") && tags.is_empty() != (is_old && shown != "not yet"),
        || format!("the tags of “{shown}” are {tags:?}"),
    )
}

/// The mark of a value names an applied entry that has changed its key, in the colour of that entry's term.
fn check_source(
    element: ElementRef<'_>,
    key: &[u8],
    rendered: &Rendered<'_>,
    node: &NodeFrame,
) -> Result<(), String> {
    let events = (0..rendered.frame.events).filter_map(|id| rendered.run.trace().get(EventId(id)));
    let version = node.keyspace.get(key);
    let applied_at = Vec::from_iter(events.filter_map(|event| {
        match &event.kind {
            EventKind::Node {
                event: NodeEvent::Applied { index, changes },
                ..
            } => changes
                .iter()
                .any(|change| {
                    version.map_or(change.deleted && change.kv.key == key, |own| own == change)
                })
                .then_some(*index),
            _ => None,
        }
    }));
    let writes = |entry: &LogEntry| Subject::of_entry(entry).written_key() == Some(key);
    let Ok(index) = attribute(element, "data-source").parse::<u64>() else {
        let is_in_log = node
            .log
            .iter()
            .any(|entry| entry.index() <= node.applied_index() && writes(entry));
        return ensure(held(node, key).is_none() || !is_in_log, || {
            "its entry is not named".to_owned()
        });
    };
    // A node reports its contents at the end of a step, so until then they belong to the log that it has just discarded.
    let step = (0..rendered.frame.events).rev().map_while(|id| {
        rendered
            .run
            .trace()
            .get(EventId(id + 1))
            .filter(|next| !next.is_first_of_step())?;
        rendered.run.trace().get(EventId(id))
    });
    let mut own_events = step.filter(|event| event.node() == node.node);
    if own_events.any(|event| {
        matches!(
            event.kind,
            EventKind::Node {
                event: NodeEvent::LogReset { .. } | NodeEvent::Started { .. },
                ..
            }
        )
    }) {
        return Ok(());
    }
    let is_so = match (&node.contents, node.entry(index)) {
        (None, _) => applied_at.contains(&index),
        (_, None) => index < node.first_index || node.role().is_none(),
        // A sequential node of ZooKeeper has a longer name than its command says, and a session can release a key of Consul.
        (_, Some(entry)) => Subject::of_entry(entry)
            .written_key()
            .is_none_or(|named| key.starts_with(named)),
    };
    let has_colour = node
        .entry(index)
        .is_none_or(|entry| has(element, &format!(".source.term-{}", entry.term() % 8)));
    let has_number = texts(element, ".source text")
        .iter()
        .all(|mark| *mark == format!("#{index}"));
    // A server of ZooKeeper applies its whole log when it starts.
    let last = if rendered.run.setup().system == SystemKind::ZooKeeper {
        node.last_index()
    } else {
        node.applied_index()
    };
    let is_applied = index <= last || node.role().is_none();
    ensure(is_so && has_colour && has_number && is_applied, || {
        format!(
            "it does not come from entry {index}, {:?}, in a log from {} to {last}",
            node.entry(index),
            node.first_index
        )
    })
}

/// Whether a node has deleted a key that it had.
fn was_deleted(run: &Run, frame: &Frame, node: &NodeFrame, key: &[u8]) -> bool {
    let mut had_key = false;
    let mut is_deleted = false;
    let events = (0..frame.events).filter_map(|id| run.trace().get(EventId(id)));
    for event in events {
        let event = match &event.kind {
            EventKind::Node { node: at, event } if *at == node.node => event,
            _ => continue,
        };
        match event {
            NodeEvent::Applied { changes, index } => {
                // The paper's Raft reports its contents once for all entries that it applies together.
                let written = if node.has_paper_raft() {
                    node.entry(*index).map(Subject::of_entry)
                } else {
                    None
                };
                had_key |= written.is_some_and(|write| {
                    write.written_key() == Some(key) && write.value().is_some()
                });
                let last = changes.iter().rfind(|version| version.kv.key == key);
                is_deleted = last.map_or(is_deleted, |version| version.deleted);
            }
            NodeEvent::Restored(state) => is_deleted = ends_deleted(state, key),
            // The disk can have more than the node had read from it.
            NodeEvent::Crashed(disk) => {
                let state = disk.database.as_ref();
                is_deleted = state.map_or(is_deleted, |state| ends_deleted(state, key));
            }
            NodeEvent::Updated(contents) => {
                let key = String::from_utf8_lossy(key);
                let has_key = contents.value(&key).is_some();
                is_deleted = !has_key && (had_key || is_deleted);
                had_key = has_key;
            }
            _ => {}
        }
    }
    is_deleted
}

/// Whether the last version of a key deletes it.
fn ends_deleted(state: &RestoredState, key: &[u8]) -> bool {
    let versions = state.versions.iter();
    let last = versions.filter(|version| version.kv.key == key).last();
    last.is_some_and(|version| version.deleted)
}
