//! Which element shows which mark. The views need not know of the legend, because their classes already say what they draw.

use glassraft_world::SystemKind;
use gloo::utils::document;
use wasm_bindgen::JsCast as _;
use web_sys::Element;

use crate::words::legend::{Group, Mark};

/// The parts of the page in which marks and controls are looked for.
const PLACES: &str = ":is(.head, .whole > .views, .playback, .quick-actions)";

/// The ring around a node, and the label that says how long it still runs.
const RING: &str = ".timer-track, .timer, .time-left";

/// If an element matches several selectors, the last one counts, so special cases follow the general ones.
pub(crate) const SELECTORS: &[(Mark, &str)] = &[
    (Mark::Node, ".node"),
    (
        Mark::Leader,
        "svg:not(.without-roles) :is(.node, .card-head).leader",
    ),
    (
        Mark::Follower,
        "svg:not(.without-roles) :is(.node, .card-head).follower",
    ),
    (Mark::Primary, ":is(.node, .card-head).leader"),
    (Mark::RedisReplica, ":is(.node, .card-head).follower"),
    (
        Mark::Looking,
        ":is(.node, .card-head).candidate, .node-status.voted",
    ),
    (Mark::Candidate, ":is(.node, .card-head).candidate"),
    (Mark::PreVote, ":is(.node, .card-head).pre-candidate"),
    (Mark::Learner, ":is(.node, .card-head).learner"),
    (Mark::Outdated, ":is(.node, .card-head).outdated"),
    (Mark::Paused, ":is(.node, .card-head).paused"),
    (
        Mark::Crashed,
        ":is(.node, .card-head).crashed, .kept, .row.down .state, .lane.down, .sequence .crash",
    ),
    (Mark::Term, ".of-term, .term-chip"),
    (Mark::Timer, RING),
    (Mark::SentinelTimer, RING),
    (Mark::SilenceTimer, RING),
    (Mark::Votes, ".fronts .votes, .node-status.voted"),
    (
        Mark::Acknowledgements,
        ".fronts :is(.copies, .confirmations), .majorities",
    ),
    (Mark::Faulty, ".node-status.trouble"),
    (Mark::RefusedVote, ".node-status.refused"),
    (
        Mark::Client,
        "[data-testid=client], .idle-client, .client-label, .exchange, .arrow.of-client, .on-wire.of-request, .guest-head",
    ),
    (Mark::NodeMenu, ".head-dots"),
    (Mark::Station, ".station"),
    (Mark::ProgramNode, ".mesh-node"),
    (Mark::Service, ".mesh-service"),
    (Mark::ProgramEnd, ".ends > *"),
    (Mark::Messages, ".link-place, .message"),
    (Mark::Arrow, ".sequence .arrow"),
    (
        Mark::Heartbeat,
        ":is(.message.of-heartbeat,  .arrow.beat):not(.outside-raft)",
    ),
    (Mark::Append, ".on-wire.of-entries, .arrow.entries"),
    (
        Mark::Acknowledgement,
        ".on-wire.of-acknowledgement, .arrow.yes:not(.outside-raft)",
    ),
    (Mark::CommitNotice, ".on-wire.of-commit, .arrow.commit"),
    (
        Mark::VoteRequest,
        ".on-wire.of-vote, .routine.of-vote, .arrow.vote",
    ),
    (Mark::Refusal, ".on-wire.of-refusal, .arrow.no"),
    (Mark::Proposal, ".on-wire.of-proposal"),
    (Mark::ReadIndex, ".on-wire.of-question"),
    (Mark::OutsideRaft, ".outside-raft"),
    (Mark::Neighbours, ".mesh-link"),
    (Mark::ProgramMessage, ".mesh-message"),
    (Mark::Stray, ".stray"),
    (Mark::Lost, ".message.lost, .arrow .loss"),
    (Mark::Flagged, ".message:has(.flag)"),
    (Mark::Queue, ".message.waiting"),
    (
        Mark::ChangedLink,
        ".link-place.changed, .fault-sign.changed",
    ),
    (
        Mark::CutLink,
        ".link-place.cut, .fault-sign.cut, .mesh-link.cut",
    ),
    (Mark::Partition, ".side, .cut-line"),
    (Mark::Arrival, "g.arrival, .message-card"),
    (Mark::NetworkChange, ".network-change"),
    (Mark::Log, ".names .of-logs"),
    (Mark::Index, ".names .index, .header .index"),
    (Mark::Entry, ":is(.log-line, .logs-view, .sequence) .chip"),
    (Mark::EntryTerm, ".chip .term, .cell .number"),
    (
        Mark::Uncommitted,
        ":is(.log-line, .logs-view, .sequence) .uncommitted",
    ),
    (Mark::NoOp, ".no-op"),
    (Mark::Configuration, ".logs-view .chip.members"),
    (
        Mark::Unsynced,
        ":is(.log-line, .logs-view) .chip:has(.unsynced)",
    ),
    (Mark::Doomed, ".chip.doomed, .chip:has(.struck)"),
    (Mark::Missing, ".log-line .gap, .vacant"),
    (Mark::Folded, ".chip.stack, .chip:has(.ellipsis)"),
    (Mark::Snapshot, ".logs-view :is(.snapshot, .saved)"),
    (Mark::Subject, ".subject-row, .compared"),
    (Mark::Applied, ".applied, .applied-flag"),
    (Mark::Piece, ".piece-body"),
    (Mark::NextIndex, "path.belief"),
    (Mark::MatchIndex, "rect.belief"),
    (
        Mark::Variables,
        ".logs-view :is(.header, .row > g > text, .variables-button)",
    ),
    (
        Mark::Catalog,
        ".names .of-catalogs, .catalog-footer .summary, .card-paper",
    ),
    (Mark::Key, ".key-button, .key-name, .sole-key"),
    (Mark::Value, ".value, .stored"),
    (Mark::Source, ".value .source"),
    (Mark::Newest, ".value.new:not(.sequence *), .stored.new"),
    (Mark::Stale, ".value.old, .stored.old"),
    (Mark::Lease, ".leases, .lease-time, .lease-left"),
    (Mark::Timeline, ".timeline"),
    (Mark::Election, ".ribbon :is(.electing, .leaderless)"),
    (Mark::Milestone, ".timeline .mark"),
    (Mark::Lane, ".sequence .lane:not(.down)"),
    (Mark::CurrentStep, ".step-ring"),
    (Mark::Wait, ".sequence .band"),
    (Mark::Phase, ".phase-title"),
    (Mark::Transition, ".transition"),
    (
        Mark::Views,
        ".picture-switch:has([aria-pressed]), .next-picture",
    ),
    (Mark::Form, "[data-testid=own-value]"),
    (
        Mark::Read,
        "[data-testid=ask-reads], [data-testid=ask-read]",
    ),
    (Mark::Delete, "[data-testid=ask-delete]"),
    (Mark::SendTo, "[data-testid=ask-node]"),
    (Mark::Speed, "[data-testid=time-menu]"),
    (Mark::RunMenu, "[data-testid=run-menu]"),
    (Mark::Tools, "[data-testid=drawer-toggle]"),
];

/// The mark of which an element is a part, with the element that shows all of it.
pub(super) fn mark_at(target: &Element, system: SystemKind) -> Option<(Mark, Element)> {
    // A term in a text and an item of a view's own legend say what they stand for.
    if let Ok(Some(named)) = target.closest("[data-mark]")
        && let Some(mark) = named
            .get_attribute("data-mark")
            .and_then(|id| Mark::from_id(&id))
    {
        return Some((mark, named));
    }
    let place = target.closest(PLACES).ok()??;
    let outwards = std::iter::successors(Some(target.clone()), |inner| inner.parent_element());
    outwards
        .take_while(|element| *element != place)
        .find_map(|element| Some((own_mark(&element, system)?, element)))
}

fn own_mark(element: &Element, system: SystemKind) -> Option<Mark> {
    let found = SELECTORS.iter().rfind(|(mark, selector)| {
        is_drawn_in(*mark, system) && element.matches(selector) == Ok(true)
    });
    found.map(|(mark, _)| *mark)
}

fn is_drawn_in(mark: Mark, system: SystemKind) -> bool {
    mark.holds_in(system) && mark.group() != Group::Controls
}

/// Whether an element is still on the page as an example of a mark.
pub(super) fn shows(element: &Element, mark: Mark) -> bool {
    let is_shape = SELECTORS
        .iter()
        .any(|(known, selector)| *known == mark && element.matches(selector) == Ok(true));
    element.is_connected()
        && (is_shape
            || element
                .get_attribute("data-mark")
                .is_some_and(|id| id == mark.id()))
}

/// An example of a mark on the screen: a shape if there is one, or else a word.
pub(super) fn element_of(mark: Mark, system: SystemKind) -> Option<Element> {
    if !mark.holds_in(system) {
        return None;
    }
    let selector = SELECTORS.iter().find(|(known, _)| *known == mark);
    let shapes = selector
        .map(|(_, own)| visible(&format!("{PLACES} :is({own})")))
        .unwrap_or_default();
    let typical = shapes
        .iter()
        .find(|shape| own_mark(shape, system) == Some(mark));
    let word = || {
        visible(&format!("[data-mark={}]", mark.id()))
            .into_iter()
            .next()
    };
    typical.or(shapes.first()).cloned().or_else(word)
}

/// The marks and terms on the screen, in the order of the legend.
pub(super) fn marks_on_screen(system: SystemKind) -> Vec<Mark> {
    let all = Mark::ALL.iter().copied();
    all.filter(|mark| is_drawn_in(*mark, system) && element_of(*mark, system).is_some())
        .collect()
}

/// The elements that match a selector and take up room.
pub(super) fn visible(selector: &str) -> Vec<Element> {
    let list = document()
        .query_selector_all(selector)
        .expect("the selector is valid");
    let elements =
        (0..list.length()).filter_map(|index| list.get(index)?.dyn_into::<Element>().ok());
    elements
        .filter(|element| {
            let rect = element.get_bounding_client_rect();
            rect.width() + rect.height() > 0.0
        })
        .collect()
}
