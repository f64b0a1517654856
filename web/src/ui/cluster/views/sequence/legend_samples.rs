//! Samples of the diagram's marks for the legend.

use yew::prelude::*;

use crate::ui::cluster::views::entry::body;
use crate::ui::cluster::views::geometry::{Area, Point};
use crate::words::legend::Mark;

use super::arrows::shape;
use super::figures::End;
use super::layers::chip;
use super::wording::Tone;

/// A sample of each mark with its meaning, within 18 units of the origin.
pub(crate) fn marks_of_sequence() -> Vec<(Mark, Html)> {
    let [from, to] = [-15.0, 12.0].map(|x| Point { x, y: 0.0 });
    let line = |tone: Tone, end: End| html! { <g class={classes!("arrow", tone.class())}>{ shape(from, to, end, 15.0) }</g> };
    let arrow = |tone: Tone| line(tone, End::Arrives(0));
    let lane = |mark: Mark, class: &'static str| {
        let width = if mark == Mark::Crashed { "2" } else { "8" };
        let drawn =
            html! { <path class={classes!("lane", class)} d="M-15 0H15" stroke-width={width} /> };
        (mark, drawn)
    };
    let entry = Area::around(Point::default(), 28.0, 22.0);
    let all = [
        (Mark::Arrow, arrow(Tone::Other)),
        (
            Mark::Client,
            html! { <>{ arrow(Tone::Client) }<circle class="exchange" cy="11" r="4" /></> },
        ),
        (Mark::Arrow, line(Tone::Other, End::UnderWay)),
        (Mark::Lost, line(Tone::Other, End::Lost(0))),
        (
            Mark::Entry,
            html! { <g class="chip term-1">{ body(entry, true, false) }</g> },
        ),
        (
            Mark::Uncommitted,
            html! { <g class="chip term-1 uncommitted">{ body(entry, true, false) }</g> },
        ),
        (Mark::Term, chip(2, Point::default(), 22.0, 15.0)),
        (
            Mark::CurrentStep,
            html! { <circle class="step-ring" r="12" /> },
        ),
        (
            Mark::Wait,
            html! { <g class="band"><rect x="-12" y="-16" width="24" height="32" rx="5" /></g> },
        ),
        (
            Mark::NetworkChange,
            html! { <path class="network-change fails" d="M0-15V15" /> },
        ),
        (
            Mark::NetworkChange,
            html! { <path class="network-change" d="M0-15V15" /> },
        ),
        (Mark::Crashed, html! { <path class="crash" d="M0-12V12" /> }),
        lane(Mark::Crashed, "down"),
        lane(Mark::Paused, "paused"),
        lane(Mark::Follower, "follower"),
        lane(Mark::Candidate, "candidate"),
        lane(Mark::Leader, "leader"),
    ];
    all.map(|(meaning, mark)| {
        (
            meaning,
            html! { <g class="sequence" font-size="15" stroke-width="1.8">{ mark }</g> },
        )
    })
    .into()
}
