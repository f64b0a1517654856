//! The claims of the picture: its labels, counts, marks, and colours with a meaning, and what a screen reader says.
//!
//! Each check reads its elements of the view, and compares them with what the nodes hold. A text that no check has read
//! fails, too.

mod cards;
mod catalogs;
mod clients;
mod counters;
pub(super) mod element;
mod known;
mod logs;
mod logs_view;
mod messages;
mod nodes;
mod notes;
mod partition;
mod pieces;
mod rendered;
pub(super) mod rows;
mod status;
mod tokens;
mod wires;

use glassraft_lessons::lesson::{LessonSource, ViewKind};
use glassraft_run::{Frame, Run};
use glassraft_world::{EventId, Packet};
use scraper::{Html, Selector};

use crate::session::View;

use rendered::Rendered;

type Check = fn(&Rendered<'_>) -> Result<(), String>;

const CHECKS: &[Check] = &[
    nodes::check,
    status::check,
    rows::check,
    logs::check,
    catalogs::check,
    counters::check,
    messages::check,
    clients::check,
    wires::check,
    partition::check,
    notes::check,
];

const OF_LOGS_VIEW: &[Check] = &[
    logs_view::check,
    notes::check_hidden_keys,
    cards::check,
    pieces::check,
    messages::check,
    clients::check,
];

/// Checks a view. Returns what is wrong.
pub(super) fn check(html: &str, view: &View, run: &Run) -> Vec<String> {
    let html = Html::parse_fragment(html);
    let rendered = Rendered::new(&html, view, run);
    // The caption has claims of its own.
    rendered.read("header");
    let checks: &[Check] = match view.picture {
        _ if view.seen_by().is_some() => &[known::check],
        ViewKind::Roles => &[tokens::check],
        ViewKind::Logs => OF_LOGS_VIEW,
        _ => CHECKS,
    };
    let results = checks.iter().map(|check| check(&rendered));
    let mut wrong: Vec<String> = results.filter_map(Result::err).collect();
    wrong.extend(broken_links(&html));
    wrong.extend(
        rendered
            .unread()
            .map(|text| format!("no check reads “{text}”")),
    );
    wrong
}

/// Whether a label is true of a message in an earlier frame than the shown one.
pub(super) fn is_label_of(
    label: &str,
    sent: EventId,
    packet: &Packet,
    then: &Frame,
    view: &View,
    run: &Run,
) -> bool {
    let html = Html::new_fragment();
    let mut rendered = Rendered::new(&html, view, run);
    rendered.frame = then;
    messages::says(label, sent, packet, &rendered)
}

/// The links to lessons that open none.
fn broken_links(html: &Html) -> Vec<String> {
    let links = Selector::parse("a").expect("the selector is valid");
    let addresses = html.select(&links).filter_map(|link| link.attr("href"));
    let is_broken = |address: &&str| {
        let lesson = address
            .strip_prefix('#')
            .and_then(LessonSource::from_fragment);
        !matches!(lesson, Some(Ok(_)))
    };
    let broken = addresses.filter(is_broken);
    broken
        .map(|address| format!("no lesson at {address}"))
        .collect()
}
