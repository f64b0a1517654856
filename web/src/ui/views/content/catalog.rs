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
use super::super::measures::DisplayKind;
use super::super::named::Named;
use super::super::text_width::{bold_em, halves, letters, text_em};
use super::services::{Instance, instances};
use super::wanted_keys::{MAX_KEYS, WantedKeys, newest_keys};

/// From this height on, a page has room for a third key.
const TALL_PX: f64 = 480.0;

/// The height of a row with room for a value and its tag, in the smallest letters.
const ROW_EM: f64 = 2.4;

/// How much wider bold letters can be.
const BOLD: f64 = 1.2;

/// The shortest cut of a value.
const MIN_CHARS: usize = 2;

/// How many keys of other systems than etcd are counted.
const MAX_COUNTED: usize = 100;

/// A value is cut rather than written in letters smaller than this part of those in the second row.
const SMALLEST: f64 = 0.5;

#[derive(Clone, Debug, Default, PartialEq)]
pub(in crate::ui::views) struct ShownKeys {
    pub(in crate::ui::views) rows: Vec<CardRow>,
    /// Whether the rows are services of Consul instead of keys.
    pub(in crate::ui::views) are_services: bool,
    /// How many more keys there are.
    pub(in crate::ui::views) others: usize,
    /// Whether all running nodes have the same of them.
    pub(in crate::ui::views) are_same: bool,
}

/// A row of all catalogs.
#[derive(Clone, Debug, PartialEq)]
pub(in crate::ui::views) struct CardRow {
    pub(in crate::ui::views) key: Rc<[u8]>,
    /// What the label says, and above it the kind of an object of Kubernetes.
    pub(in crate::ui::views) name: Rc<[u8]>,
    pub(in crate::ui::views) kind: Option<Rc<str>>,
    /// The size of the letters.
    pub(in crate::ui::views) font: f64,
    /// The top and the bottom, as parts of the catalog's height.
    pub(in crate::ui::views) span: (f64, f64),
}

/// What a node has of a key.
#[derive(Clone, Debug, Default, PartialEq)]
pub(in crate::ui::views) struct ShownValue {
    pub(in crate::ui::views) text: String,
    /// Whether the text stands for no value.
    pub(in crate::ui::views) is_absent: bool,
    pub(in crate::ui::views) freshness: Freshness,
}

/// How a value compares with those of other running nodes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(in crate::ui::views) enum Freshness {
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
    named: &Named,
) -> (ShownKeys, Vec<Vec<ShownValue>>) {
    let is_tall = layout.kind == DisplayKind::Page && layout.size.height >= TALL_PX;
    let measures = &layout.measures;
    let roomy_rows = measures.card / (ROW_EM * measures.least);
    let max_rows = match roomy_rows {
        3.0.. if is_tall && !layout.is_narrow() => MAX_KEYS,
        2.0.. => 2,
        _ => 1,
    };
    let (mut keys, services) = (wanted.first(max_rows), instances(frame));
    let is_wanted = |service: &&Instance| keys.is_empty() || named.values.contains(&service.id);
    let mut listed: Vec<_> = services
        .iter()
        .filter(is_wanted)
        .take(max_rows.max(2))
        .map(|service| KeyValues::of_service(frame, service))
        .map(|row| (Rc::clone(&row.name), row))
        .collect();
    let are_services = !listed.is_empty();
    if are_services {
        keys.clear();
    }
    let room = room - 2.0;
    let smallest = (measures.second * SMALLEST).max(measures.least);
    // A row of two lines can break a value instead of cutting it.
    let has_two_lines = roomy_rows >= keys.len() as f64;
    listed.extend(keys.iter().map(|key| {
        (
            Rc::clone(key),
            KeyValues::fitting(frame, system, key, (room, smallest), has_two_lines),
        )
    }));
    let total = total(frame, &keys) + usize::from(wanted.is_typed_new);
    let mut values = vec![Vec::new(); frame.nodes.len()];
    let (mut rows, count) = (Vec::new(), listed.len());
    let are_even = are_services || roomy_rows < count as f64 * 1.25;
    for (place, (key, of_key)) in listed.into_iter().enumerate() {
        let base = if place == 0 && !are_services {
            measures.value
        } else {
            measures.second
        };
        let span = span(place, count, are_even);
        let height = measures.card * (span.1 - span.0);
        rows.push(CardRow {
            key,
            font: base
                .min(room / (of_key.widest_em() * BOLD))
                .min(height - measures.least * 1.2)
                .min(height * 0.58)
                .max(measures.least),
            name: of_key.name,
            kind: of_key.kind,
            span,
        });
        for (of_node, value) in values.iter_mut().zip(of_key.values) {
            of_node.push(value);
        }
    }
    let running = || frame.nodes.iter().filter(|node| node.role().is_some());
    let applied = |node: &Rc<NodeFrame>| node.applied_index();
    let shown = ShownKeys {
        are_services,
        others: total.saturating_sub(keys.len()),
        are_same: running().map(applied).min() == running().map(applied).max(),
        rows,
    };
    (shown, values)
}

/// What all nodes have of one key.
#[derive(Clone, Debug, PartialEq)]
pub(in crate::ui::views) struct KeyValues {
    /// What the label says, and the kind of an object of Kubernetes.
    pub(in crate::ui::views) name: Rc<[u8]>,
    kind: Option<Rc<str>>,
    /// One for each node.
    pub(in crate::ui::views) values: Vec<ShownValue>,
}

impl KeyValues {
    pub(in crate::ui::views) fn of(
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
                        .map_or(texts::views::empty(), words::views::locked)
                        .to_owned(),
                    None => words::views::absent(was_deleted(node, key)).to_owned(),
                },
                freshness,
            });
        Self {
            name,
            kind,
            values: values.collect(),
        }
    }

    /// The same, with values that are cut until letters of this size fit into `room`.
    fn fitting(
        frame: &Frame,
        system: SystemKind,
        key: &[u8],
        (room, font): (f64, f64),
        has_two_lines: bool,
    ) -> Self {
        let cut = |chars| Self::of(frame, system, key, chars);
        let fits = |line: &str| bold_em(line.trim_end()) * font <= room;
        let in_line = letters(room, font);
        let can_be_broken = |row: &Self| {
            row.values.iter().all(|value| {
                fits(&value.text)
                    || halves(&value.text).is_some_and(|lines| lines.into_iter().all(fits))
            })
        };
        let mut shorter = (MIN_CHARS..=in_line + 1).rev().map(cut);
        has_two_lines
            .then(|| cut(2 * in_line))
            .filter(can_be_broken)
            .or_else(|| shorter.find(|row| row.values.iter().all(|value| fits(&value.text))))
            .unwrap_or_else(|| cut(in_line))
    }

    fn of_service(frame: &Frame, service: &Instance) -> Self {
        let health = || frame.nodes.iter().map(|server| service.health(server));
        let held: Vec<Held<'_>> = health()
            .map(|status| Some(status?.as_bytes().into()))
            .collect();
        let shown = health().zip(freshness(frame, SystemKind::Consul, &held));
        let values = shown.map(|(status, freshness)| ShownValue {
            text: status.unwrap_or(words::views::absent(false)).to_owned(),
            is_absent: status.is_none(),
            freshness,
        });
        Self {
            name: service.label().into_bytes().into(),
            kind: None,
            values: values.collect(),
        }
    }

    pub(in crate::ui::views) fn widest_em(&self) -> f64 {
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
pub(in crate::ui::views) fn background(frame: &Frame) -> usize {
    let newest = frame.nodes.iter().max_by_key(|node| node.applied_index());
    let of_kubernetes = newest.filter(|node| node.has_kubernetes());
    let versions = of_kubernetes.iter().flat_map(|node| node.keyspace.values());
    let written = versions.filter(|version| {
        let kv = &version.kv;
        kubernetes::is_background(&kv.key, &kv.value)
    });
    written.count()
}

/// The key that was written last has the largest row, unless all are to be even.
fn span(place: usize, rows: usize, are_even: bool) -> (f64, f64) {
    match (rows, place) {
        _ if are_even || rows == 1 => {
            (place as f64 / rows as f64, (place + 1) as f64 / rows as f64)
        }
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
