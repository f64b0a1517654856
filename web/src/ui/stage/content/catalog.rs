//! The same few keys in every catalog.

use std::borrow::Cow;
use std::rc::Rc;

use glassraft_core::base::Role;
use glassraft_core::etcd_api::lock_name;
use glassraft_core::kubernetes::{self, Head};
use glassraft_core::narration::Subject;
use glassraft_core::trace::{Frame, NodeFrame};
use glassraft_core::world::SystemKind;

use crate::texts;
use crate::words::{self, beginning, ending};

use super::super::layout::Layout;
use super::super::measures::StageKind;
use super::super::text_width::{letters, text_em};
use super::wanted_keys::{MAX_KEYS, WantedKeys, newest_keys};

/// From this height on, a page has room for a third key.
const TALL_PX: f64 = 480.0;

/// Below this height, a phone has room for one.
const LOW_PX: f64 = 300.0;

/// How much wider bold letters can be.
const BOLD: f64 = 1.2;

/// How many keys of other systems than etcd are counted.
const MAX_COUNTED: usize = 100;

/// A value is cut rather than written in letters smaller than this part of those in the second row.
const SMALLEST: f64 = 0.5;

#[derive(Clone, Debug, Default, PartialEq)]
pub(in crate::ui::stage) struct ShownKeys {
    pub(in crate::ui::stage) rows: Vec<CardRow>,
    /// How many more there are.
    pub(in crate::ui::stage) others: usize,
    /// Whether all running nodes have the same of them.
    pub(in crate::ui::stage) are_same: bool,
}

/// A row of all catalogs.
#[derive(Clone, Debug, PartialEq)]
pub(in crate::ui::stage) struct CardRow {
    pub(in crate::ui::stage) key: Rc<[u8]>,
    /// What the label says, and above it the kind of an object of Kubernetes.
    pub(in crate::ui::stage) name: Rc<[u8]>,
    pub(in crate::ui::stage) kind: Option<Rc<str>>,
    /// The size of the letters.
    pub(in crate::ui::stage) font: f64,
    /// The top and the bottom, as parts of the catalog's height.
    pub(in crate::ui::stage) span: (f64, f64),
}

/// What a node has of a key.
#[derive(Clone, Debug, Default, PartialEq)]
pub(in crate::ui::stage) struct ShownValue {
    pub(in crate::ui::stage) text: String,
    /// Whether the text stands for no value.
    pub(in crate::ui::stage) is_absent: bool,
    pub(in crate::ui::stage) freshness: Freshness,
}

/// How a value compares with those of other running nodes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(in crate::ui::stage) enum Freshness {
    /// All have the same.
    #[default]
    Same,
    New,
    Old,
}

type Held<'a> = Option<Cow<'a, [u8]>>;

/// The shown keys, and what each node has of them. `room` is the width for a value.
pub(super) fn keys(
    frame: &Frame,
    system: SystemKind,
    layout: &Layout,
    room: f64,
    wanted: &WantedKeys,
) -> (ShownKeys, Vec<Vec<ShownValue>>) {
    let is_tall = layout.kind == StageKind::Page && layout.size.height >= TALL_PX;
    let max_rows = if is_tall && !layout.is_narrow() {
        MAX_KEYS
    } else if layout.is_narrow() && layout.size.height < LOW_PX {
        1
    } else {
        2
    };
    let keys = wanted.first(max_rows);
    let total = total(frame, &keys) + usize::from(wanted.is_typed_new);
    let mut values = vec![Vec::new(); frame.nodes.len()];
    let mut rows = Vec::new();
    for (place, key) in keys.iter().enumerate() {
        let base = match place {
            0 => layout.measures.value,
            _ => layout.measures.second,
        };
        let room = room - 2.0;
        let max_chars = letters(room, layout.measures.second * SMALLEST);
        let of_key = KeyValues::of(frame, system, key, max_chars);
        rows.push(CardRow {
            key: Rc::clone(key),
            font: base.min(room / (of_key.widest_em() * BOLD)),
            name: of_key.name,
            kind: of_key.kind,
            span: span(place, keys.len()),
        });
        for (of_node, value) in values.iter_mut().zip(of_key.values) {
            of_node.push(value);
        }
    }
    let running = || frame.nodes.iter().filter(|node| node.role().is_some());
    let applied = |node: &Rc<NodeFrame>| node.applied_index();
    let shown = ShownKeys {
        others: total.saturating_sub(rows.len()),
        are_same: running().map(applied).min() == running().map(applied).max(),
        rows,
    };
    (shown, values)
}

/// What all nodes have of one key.
#[derive(Clone, Debug, PartialEq)]
pub(in crate::ui::stage) struct KeyValues {
    /// What the label says, and the kind of an object of Kubernetes.
    pub(in crate::ui::stage) name: Rc<[u8]>,
    kind: Option<Rc<str>>,
    /// One for each node.
    pub(in crate::ui::stage) values: Vec<ShownValue>,
}

impl KeyValues {
    pub(in crate::ui::stage) fn of(
        frame: &Frame,
        system: SystemKind,
        key: &[u8],
        max_chars: usize,
    ) -> Self {
        let held: Vec<Held<'_>> = frame.nodes.iter().map(|node| node.held(key)).collect();
        let (kind, name) = if frame.has_kubernetes() {
            label_of_object(key, &held)
        } else {
            (None, label(key))
        };
        let texts = texts(&legible(frame, key, &held), max_chars);
        let shown = texts.into_iter().zip(freshness(frame, system, &held));
        let values = shown
            .zip(&frame.nodes)
            .map(|((text, freshness), node)| ShownValue {
                is_absent: text.is_none(),
                text: match text {
                    Some(text) if !text.is_empty() => text,
                    Some(_) => node
                        .has_lock(key)
                        .map_or(texts::stage::empty(), words::stage::locked)
                        .to_owned(),
                    None => words::stage::absent(was_deleted(node, key)).to_owned(),
                },
                freshness,
            });
        Self {
            name,
            kind,
            values: values.collect(),
        }
    }

    pub(in crate::ui::stage) fn widest_em(&self) -> f64 {
        let widths = self.values.iter().map(|value| text_em(&value.text));
        widths.fold(0.5, f64::max)
    }
}

/// What the label of a key says. The key of a lock ends with the identifier of a lease, which says nothing to a reader.
fn label(key: &[u8]) -> Rc<[u8]> {
    lock_name(key).unwrap_or(key).into()
}

/// The kind and the name of an object of Kubernetes.
fn label_of_object(key: &[u8], held: &[Held<'_>]) -> (Option<Rc<str>>, Rc<[u8]>) {
    let values = held.iter().flatten();
    let mut heads = values.filter_map(|value| Head::read(key, value));
    match heads.next() {
        Some(head) => (Some(head.kind.into()), head.name.into_bytes().into()),
        // A deleted object has left its key.
        None => (
            None,
            kubernetes::name_of(key).map_or_else(|| label(key), |name| name.as_bytes().into()),
        ),
    }
}

/// The values as people read them: of an object of Kubernetes one fact, or else the revision of its last change. That is
/// also shown if the fact does not tell an old object from a new one.
fn legible<'a>(frame: &Frame, key: &[u8], held: &[Held<'a>]) -> Vec<Held<'a>> {
    let mut values = held.iter().flatten();
    if !values.any(|value| Head::read(key, value).is_some()) {
        return held.to_vec();
    }
    let facts: Vec<Option<String>> = held
        .iter()
        .map(|value| words::kubernetes::known_fact(value.as_ref()?))
        .collect();
    let nodes = || held.iter().zip(&facts);
    let hides_difference = nodes().any(|(value, fact)| {
        nodes().any(|(other, same)| {
            value.is_some() && other.is_some() && same == fact && other != value
        })
    });
    let shown = frame
        .nodes
        .iter()
        .zip(facts)
        .zip(held)
        .map(|((node, fact), value)| {
            value.as_ref()?;
            let text = fact.filter(|_| !hides_difference).or_else(|| {
                let version = node.keyspace.get(key)?;
                Some(texts::panel::revision(version.kv.mod_revision).text())
            });
            Some(text.unwrap_or_default().into_bytes().into())
        });
    shown.collect()
}

/// How many values Kubernetes has written for itself.
pub(in crate::ui::stage) fn background(frame: &Frame) -> usize {
    let newest = frame.nodes.iter().max_by_key(|node| node.applied_index());
    let of_kubernetes = newest.filter(|node| node.has_kubernetes());
    let versions = of_kubernetes.iter().flat_map(|node| node.keyspace.values());
    let written = versions.filter(|version| {
        let kv = &version.kv;
        kubernetes::is_background(&kv.key, &kv.value)
    });
    written.count()
}

/// The key that was written last has the largest row.
fn span(place: usize, rows: usize) -> (f64, f64) {
    match (rows, place) {
        (1, _) => (0.0, 1.0),
        (2, 0) => (0.0, 0.6),
        (2, _) => (0.6, 1.0),
        (_, 0) => (0.0, 0.46),
        (_, 1) => (0.46, 0.73),
        _ => (0.73, 1.0),
    }
}

fn total(frame: &Frame, shown: &[Rc<[u8]>]) -> usize {
    let is_etcd = frame.nodes.iter().all(|node| node.contents.is_none());
    if is_etcd {
        frame
            .nodes
            .iter()
            .map(|node| node.keyspace.len())
            .max()
            .unwrap_or(0)
    } else {
        // A key that is only in a log counts if it is shown.
        let is_held = |key: &[u8]| frame.nodes.iter().any(|node| node.held(key).is_some());
        let keys = newest_keys(frame, MAX_COUNTED).into_iter();
        keys.filter(|key| shown.contains(key) || is_held(key))
            .count()
    }
}

/// The values as texts of at most `max_chars`. They are cut at their ends, but if they differ only there, at their
/// beginnings.
fn texts(held: &[Held<'_>], max_chars: usize) -> Vec<Option<String>> {
    let cut = |cut: fn(&[u8], usize) -> String| {
        let texts = held
            .iter()
            .map(|value| value.as_ref().map(|value| cut(value, max_chars)));
        texts.collect::<Vec<_>>()
    };
    let starts = cut(beginning);
    let hides_difference = held.iter().zip(&starts).any(|(value, text)| {
        let mut others = held.iter().zip(&starts);
        others.any(|(other, same)| same == text && other != value)
    });
    if hides_difference {
        cut(ending)
    } else {
        starts
    }
}

fn freshness(frame: &Frame, system: SystemKind, held: &[Held<'_>]) -> Vec<Freshness> {
    let nodes = || frame.nodes.iter().zip(held);
    let running = || nodes().filter(|(node, _)| node.role().is_some());
    // An old primary of Redis loses its writes, however many it has, also once it knows the new epoch.
    let epoch = |node: &NodeFrame| {
        if system == SystemKind::Redis {
            (node.term, node.role() == Some(Role::Leader))
        } else {
            (0, false)
        }
    };
    let newest = running()
        .max_by_key(|(node, _)| (epoch(node), node.applied_index()))
        .map(|(_, value)| value);
    let differs = running().any(|(_, value)| Some(value) != newest);
    let of = |(node, value): (&Rc<NodeFrame>, &Held<'_>)| {
        if !differs || node.role().is_none() {
            Freshness::Same
        } else if Some(value) == newest {
            Freshness::New
        } else {
            Freshness::Old
        }
    };
    nodes().map(of).collect()
}

/// Whether the last entry about a key deletes what an earlier one has written. A write alone does not say that the node
/// ever had the key: it can have a condition.
fn was_deleted(node: &NodeFrame, key: &[u8]) -> bool {
    let entries = node.newest_entries();
    let applied = entries.filter(|entry| entry.index() <= node.applied_index());
    let mut subjects = applied
        .map(Subject::of_entry)
        .filter(|subject| subject.written_key() == Some(key));
    let deletes = |subject: Subject| {
        matches!(subject, Subject::Delete(_) | Subject::Command(_)) && subject.value().is_none()
    };
    subjects.next().is_some_and(deletes) && subjects.any(|subject| subject.value().is_some())
}
