//! Which fields stand beside the logs. When the width is short, they give way before the logs shrink.

use std::rc::Rc;

use glassraft_lessons::paper::has_own_members;
use glassraft_lessons::visible_data::{MAX_KEYS, WantedKeys, hidden_keys, leaders};
use glassraft_world::SystemKind;

use crate::model::PageView;
use crate::session::View;
use crate::words::systems::first_key;

use super::super::data::{Fingerprint, KeyValues};
use super::super::display::DisplayKind;
use super::super::lesson_focus::Named;
use super::fields::Field;
use super::focus::Focus;
use super::heights::Heights;
use super::labels::MAX_VALUE_CHARS;

/// The places of matchIndex and nextIndex, and of lastApplied, among the variables that appear as the room grows.
const BELIEFS_RANK: usize = 3;
const LAST_RANK: usize = 5;

/// What the text and the user ask to see.
pub(super) struct AskedFields<'a> {
    pub(super) keys: &'a WantedKeys,
    pub(super) named: &'a Named,
    pub(super) shows_variables: bool,
    /// Whether the heads have no room for the terms.
    pub(super) needs_term: bool,
}

/// The fields before the logs and after them: those that are always shown or that the text names, and then as many as fit into `room`.
pub(super) fn fitting_fields(
    view: &View,
    kind: DisplayKind,
    asked: &AskedFields<'_>,
    marked: &Focus,
    heights: &Heights,
    room: f64,
) -> [Vec<Field>; 2] {
    let AskedFields {
        keys, named: focus, ..
    } = asked;
    let frame = Fingerprint::frame(view);
    let system = view.setup.system;
    let is_presented = kind == DisplayKind::Projected || view.page == PageView::Presenting;
    // In a lesson, a key has no column while it is only in the logs, or while the text is not about data.
    let is_about_data = focus.has_catalogs || !focus.keys.is_empty() || !focus.values.is_empty();
    let is_worth_showing = |key: &Rc<[u8]>| {
        view.throttled.lesson.is_none()
            || is_about_data && frame.nodes.iter().any(|node| node.held(key).is_some())
    };
    let newest = frame.nodes.iter().max_by_key(|node| node.applied_index());
    let configuration = frame.leader().or(newest).map(|node| &node.configuration);
    let joint = configuration.filter(|configuration| !configuration.outgoing.is_empty());
    let members = has_own_members(frame)
        .then_some(Field::Configuration)
        .or(joint.cloned().map(Field::Membership));
    let beliefs = Rc::from_iter(
        frame
            .nodes
            .iter()
            .map(|node| marked.progress(frame, node.node)),
    );
    // These fields stay during an election, so that the logs do not move.
    let has_beliefs =
        frame.nodes.len() > 1 && system.has_raft_log() && system != SystemKind::Maelstrom;
    let with = |extras: usize| {
        let named = |rank: usize, field: Field| {
            let has_room = asked.shows_variables && extras >= rank;
            (has_room || focus.variables.contains(&field.name())).then_some(field)
        };
        let before = [
            (leaders(frame).count() > 1).then_some(Field::Selector),
            members.clone(),
            asked
                .needs_term
                .then_some(Field::CurrentTerm)
                .or_else(|| named(0, Field::CurrentTerm)),
            named(1, Field::VotedFor),
        ];
        let commit = is_presented.then_some(Field::CommitIndex);
        let belief = |field: Field| {
            if has_beliefs {
                named(BELIEFS_RANK, field)
            } else {
                None
            }
        };
        let numbers = [
            belief(Field::MatchIndex(Rc::clone(&beliefs))),
            belief(Field::NextIndex(Rc::clone(&beliefs))),
            commit.or_else(|| named(4, Field::CommitIndex)),
            named(LAST_RANK, Field::LastApplied),
        ];
        // Variables that the user has asked for come before the catalogs.
        let count = extras
            .saturating_sub(if asked.shows_variables { LAST_RANK } else { 0 })
            .min(MAX_KEYS);
        let mut shown = keys.first(count);
        // An empty catalog can be clicked, too.
        if shown.is_empty() && count > 0 {
            shown.push(first_key(system).as_bytes().into());
        }
        shown.retain(is_worth_showing);
        let counts =
            !heights.has_tall_header && !shown.is_empty() && hidden_keys(frame, &shown) > 0;
        let catalog = shown.into_iter().map(|key| {
            let values = KeyValues::of(frame, &key, MAX_VALUE_CHARS);
            Field::Catalog(key, values)
        });
        let after = numbers
            .into_iter()
            .flatten()
            .chain(catalog)
            .chain(counts.then_some(Field::HiddenKeys));
        [
            before.into_iter().flatten().collect::<Vec<_>>(),
            after.collect(),
        ]
    };
    let fits = |fields: &[Vec<Field>; 2]| {
        let all = fields.iter().flatten();
        all.map(|field| field.width(heights, &frame.nodes))
            .sum::<f64>()
            <= room
    };
    let mut richest_first = (1..=LAST_RANK + MAX_KEYS).rev().map(with);
    richest_first.find(fits).unwrap_or_else(|| with(0))
}
