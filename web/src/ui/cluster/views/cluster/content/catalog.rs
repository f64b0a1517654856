//! The rows of the catalogs, and what each node has in them.

use std::rc::Rc;

use glassraft_base::kubernetes;
use glassraft_lessons::visible_data::newest_index;
use glassraft_run::Frame;

use crate::ui::cluster::views::data::{Instance, KeyValues, ShownValue, instances};
use crate::ui::cluster::views::lesson_focus::Named;
use crate::ui::cluster::views::text_width::text_em;

use super::super::layout::Layout;
use super::super::measures::{LETTERS_IN_ROW, ROW_EM};
use super::listing::Listing;

/// A value has the index of its entry beside it if that leaves it this much room.
const WIDTH_BESIDE_INDEX_EM: f64 = 5.5;

/// How much wider bold letters can be.
const BOLD: f64 = 1.2;

/// The smallest font size of a value, as a part of that of a catalog's further values. A value that needs a smaller one is cut.
const SMALLEST: f64 = 0.5;

#[derive(Clone, Debug, Default, PartialEq)]
pub(in crate::ui::cluster::views) struct ShownKeys {
    pub(in crate::ui::cluster::views) rows: Vec<CardRow>,
    /// Whether the rows are services of Consul instead of keys.
    pub(in crate::ui::cluster::views) are_services: bool,
    pub(in crate::ui::cluster::views) listing: Listing,
    /// The width and the size of the letters of the marks that name entries, if they have room.
    pub(in crate::ui::cluster::views) mark: Option<(f64, f64)>,
}

/// A row of all catalogs.
#[derive(Clone, Debug, PartialEq)]
pub(in crate::ui::cluster::views) struct CardRow {
    pub(in crate::ui::cluster::views) key: Rc<[u8]>,
    /// What the label says, and above it the kind of an object of Kubernetes.
    pub(in crate::ui::cluster::views) name: Rc<[u8]>,
    pub(in crate::ui::cluster::views) kind: Option<Rc<str>>,
    /// The font size of the row's values.
    pub(in crate::ui::cluster::views) font: f64,
    /// The top and the bottom of the row, as fractions of the catalog's height.
    pub(in crate::ui::cluster::views) span: (f64, f64),
}

/// The shown keys, and what each node has of them. `room` is the width for a value.
pub(super) fn keys(
    frame: &Frame,
    layout: &Layout,
    room: f64,
    listing: Listing,
    named: &Named,
) -> (ShownKeys, Vec<Vec<ShownValue>>) {
    let measures = &layout.measures;
    let roomy_rows = measures.catalog_height / (ROW_EM * measures.least);
    let max_rows = measures.catalog_rows;
    let mut keys = listing.keys.clone();
    let services = instances(frame);
    let is_wanted = |service: &&Instance| {
        if layout.is_enlarged() {
            listing.total == 0
        } else {
            keys.is_empty() || named.values.contains(&service.id)
        }
    };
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
    let slots = if layout.is_enlarged() {
        // The rows keep their height while a filter hides some of the keys.
        listing.total.min(max_rows).max(listed.len() + keys.len())
    } else {
        listed.len() + keys.len()
    };
    let height = measures.catalog_height / slots.max(1) as f64;
    let mark_font = measures.small.min(height * 0.62).max(measures.least);
    let mark_width =
        (text_em("#") + text_em("0") * newest_index(frame).to_string().len() as f64 + 0.6)
            * mark_font;
    let mark = (!are_services && room - mark_width >= WIDTH_BESIDE_INDEX_EM * mark_font)
        .then_some((mark_width, mark_font));
    let room = room - mark.map_or(2.0, |(width, _)| width + 14.0);
    let smallest = (measures.second * SMALLEST).max(measures.least);
    // A row of two lines can break a value instead of cutting it.
    let has_two_lines = roomy_rows >= slots as f64;
    listed.extend(keys.iter().map(|key| {
        (
            Rc::clone(key),
            KeyValues::fitting(frame, key, (room, smallest), has_two_lines),
        )
    }));
    let mut values = vec![Vec::new(); frame.nodes.len()];
    let largest = if layout.is_enlarged() {
        measures.widest_value.min(height * LETTERS_IN_ROW)
    } else if slots == 1 && !are_services {
        measures.value.min(height * 0.58)
    } else {
        measures.second.min(height * LETTERS_IN_ROW)
    };
    let mut rows = Vec::new();
    for (place, (key, of_key)) in listed.into_iter().enumerate() {
        let span = (
            place as f64 / slots as f64,
            (place + 1) as f64 / slots as f64,
        );
        rows.push(CardRow {
            key,
            font: largest
                .min(room / (of_key.widest_em() * BOLD))
                .max(measures.least),
            name: of_key.name,
            kind: of_key.kind,
            span,
        });
        for (of_node, value) in values.iter_mut().zip(of_key.values) {
            of_node.push(value);
        }
    }
    let shown = ShownKeys {
        rows,
        are_services,
        listing,
        mark,
    };
    (shown, values)
}

/// How many values Kubernetes has written for itself.
pub(in crate::ui::cluster::views) fn background(frame: &Frame) -> usize {
    let newest = frame.nodes.iter().max_by_key(|node| node.applied_index());
    let of_kubernetes = newest.filter(|node| node.has_kubernetes());
    let versions = of_kubernetes.iter().flat_map(|node| node.keyspace.values());
    let written = versions.filter(|version| {
        let kv = &version.kv;
        kubernetes::is_background(&kv.key, &kv.value)
    });
    written.count()
}
