//! Samples of the Cluster view's marks for the legend, each within 18 units of the origin.

use glassraft_base::Role;
use glassraft_explanation::narration::Tally;
use yew::prelude::*;

use crate::model::DisplayState;
use crate::ui::cluster::views::client::bubble;
use crate::ui::cluster::views::geometry::Point;
use crate::ui::cluster::views::head::small_head;
use crate::ui::cluster::views::timer_arc::arc;
use crate::ui::shared::widgets::MeterShape;
use crate::words::legend::Mark;
use crate::words::{self, ClientStatus};

use super::log::applied_mark;

pub(crate) fn marks_of_cluster() -> Vec<(Mark, Html)> {
    let count = |class: &'static str| {
        let meter = MeterShape::unnamed(3).draw(Tally { count: 2, of: 3 }, &[]);
        html! { <g {class} transform="translate(-18 -6)">{ meter }</g> }
    };
    let rect = |class: &'static str| html! { <rect {class} x="-14" y="-11" width="28" height="22" rx="5" /> };
    let chip = |class: &'static str, text: String| html! { <g {class}>{ rect("box") }<text dy="0.36em" font-size="13">{ text }</text></g> };
    let value = |class: &'static str| html! { <g {class}>{ rect("value-paper") }<text dy="0.36em" font-size="13">{ "a" }</text></g> };
    let entry = |class: &'static str, cover: Option<Html>| html! { <g {class}>{ rect("paper") }{ rect("box") }{ cover }</g> };
    let wire =
        |class: &'static str| html! { <path {class} d="M-16 12V-2Q-16-7-11-7H11Q16-7 16-2V12" /> };
    vec![
        (Mark::Messages, wire("wire")),
        (Mark::ChangedLink, wire("wire changed")),
        (Mark::CutLink, wire("wire cut")),
        (
            Mark::Client,
            bubble(0, &ClientStatus::Waiting(1), Point::default(), 1.0),
        ),
        (Mark::Entry, entry("chip term-1", None)),
        (Mark::Uncommitted, entry("chip term-1 uncommitted", None)),
        (
            Mark::Unsynced,
            entry("chip term-1 uncommitted", Some(rect("unsynced"))),
        ),
        (Mark::Doomed, entry("chip term-1 uncommitted doomed", None)),
        (Mark::Value, value("value")),
        (Mark::Timer, arc(12.0, 0.6)),
        (Mark::SentinelTimer, arc(12.0, 0.6)),
        (Mark::SilenceTimer, arc(12.0, 0.6)),
        (
            Mark::Outdated,
            html! { <g class="outdated">{ small_head("", DisplayState::Up(Role::Leader), 32.0) }</g> },
        ),
        (Mark::Votes, count("votes")),
        (Mark::Acknowledgements, count("copies")),
        (Mark::Acknowledgements, count("copies yes")),
        (Mark::Subject, rect("compared")),
        (
            Mark::EntryTerm,
            chip("chip term-1", words::views::short_term(1)),
        ),
        (
            Mark::Missing,
            html! { <g class="gap">{ rect("outline") }</g> },
        ),
        (Mark::Folded, chip("chip term-1", "×6".to_owned())),
        (Mark::Subject, entry("chip term-1 subject", None)),
        (Mark::Snapshot, chip("chip", String::new())),
        (Mark::Applied, applied_mark(0.0, 0.0, 8.0)),
        (
            Mark::Source,
            html! { <text dy="0.36em" font-size="13">{ "#2" }</text> },
        ),
        (Mark::Newest, value("value new")),
        (
            Mark::Stale,
            html! { <>{ value("value old") }<path class="tag" d="M13-10v9l-9-9z" /></> },
        ),
    ]
}
