//! Samples of the Cluster view's marks for the legend, each within 18 units of the origin.

use glassraft_base::Role;
use glassraft_explanation::narration::Tally;
use yew::prelude::*;

use crate::model::DisplayState;
use crate::texts::{help, status, views};
use crate::ui::views::client::bubble;
use crate::ui::views::geometry::Point;
use crate::ui::views::shapes::{cross, cut_mark, node_shape, tick};
use crate::ui::views::timer::arc;
use crate::ui::widgets::MeterShape;
use crate::words::{self, ClientStatus};

use super::log::applied_mark;
use super::queues::stack;

/// The marks between the nodes, each with its meaning.
pub(crate) fn marks_of_network() -> Vec<(&'static str, Html)> {
    let link = |class: &'static str| html! { <path {class} d="M-17 0H17" /> };
    vec![
        (help::commit_notice(), tick(1.0)),
        (help::lost(), cross(1.0)),
        (
            help::cut_link(),
            html! { <>{ link("link cut") }{ cut_mark() }</> },
        ),
        (help::changed_link(), link("link changed")),
        (
            help::queue(),
            html! { <g class="queue" transform="scale(0.6)">{ stack(2) }</g> },
        ),
        (
            help::waiting_client(),
            bubble(0, &ClientStatus::Waiting(1), Point::default(), 1.0),
        ),
    ]
}

/// The marks in the column of a node, each with its meaning.
pub(crate) fn marks_of_columns() -> Vec<(&'static str, Html)> {
    let count = |class: &'static str| {
        let meter = MeterShape::unnamed(3).draw(Tally { count: 2, of: 3 }, &[]);
        html! { <g {class} transform="translate(-18 -6)">{ meter }</g> }
    };
    let rect = |class: &'static str| html! { <rect {class} x="-14" y="-11" width="28" height="22" rx="5" /> };
    let chip = |class: &'static str, text: String| html! { <g {class}>{ rect("box") }<text dy="0.36em" font-size="13">{ text }</text></g> };
    let value =
        |class: &'static str| html! { <g {class}>{ rect("value-paper") }{ rect("card-edge") }</g> };
    vec![
        (help::timer(), arc(12.0, 0.6)),
        (
            help::outdated(),
            html! { <g class="outdated">{ node_shape(DisplayState::Up(Role::Leader), 11.0) }</g> },
        ),
        (help::votes(), count("votes")),
        (views::legend_meter(), count("copies")),
        (views::legend_committed(), count("copies yes")),
        (status::compared(), rect("compared")),
        (
            help::term(),
            chip("chip term-4", words::views::short_term(4)),
        ),
        (
            help::missing(),
            html! { <g class="gap">{ rect("outline") }</g> },
        ),
        (help::older(), chip("chip term-1", "×6".to_owned())),
        (
            help::subject_row(),
            html! { <g class="subject-row">{ rect("") }</g> },
        ),
        (help::compacted(), chip("chip", String::new())),
        (help::applied(), applied_mark(0.0, 0.0, 8.0)),
        (help::source(), chip("chip term-2", "#6".to_owned())),
        (help::newest_value(), value("value new")),
        (
            help::stale_value(),
            html! { <>{ value("value old") }<path class="tag" d="M13-10v9l-9-9z" /></> },
        ),
    ]
}
