//! The same few keys in every catalog.

use std::rc::Rc;

use glassraft_base::kubernetes;
use glassraft_lessons::in_sight::{WantedKeys, hidden_keys};
use glassraft_run::{Frame, NodeFrame};
use glassraft_world::SystemKind;

use crate::ui::views::data::{Instance, KeyValues, ShownValue, instances};
use crate::ui::views::named::Named;

use super::super::layout::Layout;
use super::super::measures::{LETTERS_IN_ROW, ROW_EM};

/// How much wider bold letters can be.
const BOLD: f64 = 1.2;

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

/// The shown keys, and what each node has of them. `room` is the width for a value.
pub(super) fn keys(
    frame: &Frame,
    system: SystemKind,
    layout: &Layout,
    room: f64,
    wanted: &WantedKeys,
    named: &Named,
) -> (ShownKeys, Vec<Vec<ShownValue>>) {
    let measures = &layout.measures;
    let roomy_rows = measures.card / (ROW_EM * measures.least);
    let max_rows = measures.keys;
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
    let mut values = vec![Vec::new(); frame.nodes.len()];
    let (mut rows, count) = (Vec::new(), listed.len());
    for (place, (key, of_key)) in listed.into_iter().enumerate() {
        let base = if count == 1 && !are_services {
            measures.value
        } else {
            measures.second
        };
        let span = (
            place as f64 / count as f64,
            (place + 1) as f64 / count as f64,
        );
        let height = measures.card * (span.1 - span.0);
        rows.push(CardRow {
            key,
            font: base
                .min(room / (of_key.widest_em() * BOLD))
                .min(height * if count == 1 { 0.58 } else { LETTERS_IN_ROW })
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
        others: hidden_keys(frame, &keys),
        are_same: running().map(applied).min() == running().map(applied).max(),
        rows,
    };
    (shown, values)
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
