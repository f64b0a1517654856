//! The legend, which explains what is visible, as far as it has room. The help lists all marks.

use glassraft_base::Role;
use glassraft_component::component;
use glassraft_run::NodeState;
use glassraft_world::SystemKind;
use yew::prelude::*;

use crate::model::DisplayState;
use crate::session::{View, use_view};
use crate::texts::{self, Voice, sequence};
use crate::ui::cluster::views::geometry::Point;
use crate::ui::cluster::views::text_width::text_em;
use crate::ui::shared::widgets::px;
use crate::words;
use crate::words::legend::Mark;

use super::arrows::shape;
use super::figures::{Drawing, End, SignKind};
use super::layers::{LayerProps, chip};
use super::layout::Layout;
use super::wording::Tone;

/// The letters of the legend, as a part of the others.
const LETTERS: f64 = 0.9;

/// The width of a sample with the gap behind it, and the gap between two entries, in em.
const SAMPLE_EM: f64 = 2.1;
const GAP_EM: f64 = 1.0;

/// The maximum number of names of messages that look the same. Their arrows have labels, too.
const MAX_NAMES: usize = 3;

#[derive(Clone, Copy)]
enum Sample {
    None,
    Arrow(Tone),
    Cross,
    Chip(u64),
    Lane(Role),
}

impl Sample {
    /// The explanation of the sample. The arrows of a system that lacks Raft's messages share the general one.
    fn mark(self, system: SystemKind) -> Option<Mark> {
        let choices = match self {
            Self::None => return None,
            Self::Arrow(Tone::Vote) => [Mark::VoteRequest, Mark::Arrow],
            Self::Arrow(Tone::Entries) => [Mark::Append, Mark::Arrow],
            Self::Arrow(Tone::Yes) => [Mark::Acknowledgement, Mark::Arrow],
            Self::Arrow(Tone::No) => [Mark::Refusal, Mark::Arrow],
            Self::Arrow(Tone::Heartbeat) => [Mark::Heartbeat, Mark::Arrow],
            Self::Arrow(Tone::Client) => [Mark::Client; 2],
            Self::Arrow(_) => [Mark::Arrow; 2],
            Self::Cross => [Mark::Lost; 2],
            Self::Chip(_) => [Mark::Term, Mark::Lane],
            Self::Lane(Role::Leader) => [Mark::Leader, Mark::Lane],
            Self::Lane(Role::Candidate) => [Mark::Candidate, Mark::Lane],
            Self::Lane(Role::PreCandidate) => [Mark::PreVote, Mark::Lane],
            Self::Lane(Role::Follower) => [Mark::Follower, Mark::Lane],
        };
        choices.into_iter().find(|mark| mark.holds_in(system))
    }
}

#[component]
pub(super) fn Legend(LayerProps { drawing, layout }: &LayerProps) -> Html {
    let (voice, system) = use_view(|view| (view.voice, view.setup.system));
    let font = layout.font(LETTERS);
    // The key of the values stands below the heads.
    let start = if layout.has_values {
        layout.left + layout.em * 0.2
    } else {
        layout.em
    };
    let mut ends = vec![start; layout.legend_rows];
    let notice = modified(&use_view(View::modifications), layout).map(|text| {
        ends[0] += (text_em(&text) * 1.1 + GAP_EM) * font;
        html! {
            <text class="modified" x={px(start)} y={px(layout.bottom + layout.em * 1.2)} dy="0.36em" font-size={px(font)}
                data-testid="modified">
                { text }
            </text>
        }
    });
    let placed = entries(drawing, voice, system)
        .into_iter()
        .filter_map(|(sample, text)| {
            let width = (SAMPLE_EM + text_em(&text)) * font;
            let mut rows = ends.iter_mut().enumerate();
            let (row, end) = rows.find(|(_, end)| **end + width <= layout.size.width)?;
            let at = Point::new(*end, layout.bottom + layout.em * (1.2 + 1.4 * row as f64));
            *end += width + GAP_EM * font;
            Some(html! { <g data-mark={sample.mark(system).map(Mark::id)}>{ entry(sample, &text, at, layout) }</g> })
        });
    html! { <>{ notice }<g class="sequence-legend" font-size={px(font)} aria-hidden="true">{ for placed }</g></> }
}

/// The notice that the nodes break rules. It names them if that leaves most of the line to the legend.
fn modified(rules: &[&str], layout: &Layout) -> Option<String> {
    let short = texts::views::modified();
    let whole = format!(
        "{} {}",
        texts::views::modified_by(short).text(),
        rules.join(", ")
    );
    let fits = text_em(&whole) * layout.font(LETTERS) < layout.width() * 0.45;
    (!rules.is_empty()).then(|| if fits { whole } else { short.to_owned() })
}

/// A sample of each mark with its meaning, within 18 units of the origin.
pub(crate) fn marks_of_sequence() -> Vec<(Mark, Html)> {
    let [from, to] = [-15.0, 12.0].map(|x| Point { x, y: 0.0 });
    let line = |tone: Tone, end: End| html! { <g class={classes!("arrow", tone.class())}>{ shape(from, to, end, 15.0) }</g> };
    let arrow = |tone: Tone| line(tone, End::Arrives(0));
    let lane = |mark: Mark, class: &'static str| {
        let width = if mark == Mark::Crashed { "2" } else { "11" };
        let drawn =
            html! { <path class={classes!("lane", class)} d="M-15 0H15" stroke-width={width} /> };
        (mark, drawn)
    };
    let all = [
        (Mark::VoteRequest, arrow(Tone::Vote)),
        (Mark::Append, arrow(Tone::Entries)),
        (Mark::Acknowledgement, arrow(Tone::Yes)),
        (Mark::Refusal, arrow(Tone::No)),
        (Mark::Heartbeat, arrow(Tone::Heartbeat)),
        (Mark::Arrow, arrow(Tone::Other)),
        (
            Mark::Client,
            html! { <>{ arrow(Tone::Client) }<circle class="exchange" cy="11" r="4" /></> },
        ),
        (Mark::Arrow, line(Tone::Other, End::UnderWay)),
        (Mark::Lost, line(Tone::Other, End::Lost(0))),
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

/// The entries, the most important first.
fn entries(drawing: &Drawing, voice: Voice, system: SystemKind) -> Vec<(Sample, String)> {
    let mut entries = Vec::new();
    if drawing.left_out > 0 {
        entries.push((Sample::None, sequence::left_out(drawing.left_out).text()));
    }
    for same in drawing.names.chunk_by(|one, other| one.0 == other.0) {
        let mut names: Vec<&str> = same.iter().map(|(_, name)| name.as_str()).collect();
        if names.len() > MAX_NAMES {
            names.truncate(MAX_NAMES - 1);
            names.push("…");
        }
        entries.push((Sample::Arrow(same[0].0), names.join(", ")));
    }
    if drawing
        .lines
        .iter()
        .any(|line| matches!(line.end, End::Lost(_)))
    {
        entries.push((Sample::Cross, sequence::lost().to_owned()));
    }
    let entered = drawing.signs.iter().find_map(|sign| match sign.kind {
        SignKind::Term(term) => Some(term),
        _ => None,
    });
    let Some(term) = entered.or(drawing.first_terms.first().map(|(_, term)| *term)) else {
        return entries;
    };
    entries.push((Sample::Chip(term), words::views::term(voice, system, term)));
    for role in [
        Role::Leader,
        Role::Candidate,
        Role::PreCandidate,
        Role::Follower,
    ] {
        let mut lanes = drawing.stretches.iter().chain(&drawing.growing);
        if lanes.any(|part| part.state == Some(NodeState::Up(role))) {
            let name = words::views::role(voice, system, DisplayState::Up(role));
            entries.push((Sample::Lane(role), name.to_owned()));
        }
    }
    entries
}

fn entry(sample: Sample, text: &str, at: Point, layout: &Layout) -> Html {
    let font = layout.font(LETTERS);
    let right = |em: f64| Point {
        x: at.x + em * font,
        ..at
    };
    let drawn = match sample {
        Sample::None => html! {},
        Sample::Arrow(tone) => html! {
            <g class={classes!("arrow", tone.class())}>{ shape(at, right(1.7), End::Arrives(0), font) }</g>
        },
        Sample::Cross => {
            html! { <g class="arrow beat">{ shape(at, right(1.4), End::Lost(0), font) }</g> }
        }
        Sample::Chip(term) => chip(term, right(0.9), font * 1.3, layout.least),
        Sample::Lane(role) => html! {
            <path class={classes!("lane", role.name())} d={format!("M{:.1} {:.1}h{:.1}", right(0.3).x, at.y, font * 1.4)}
                stroke-width={px(font * 0.7)} />
        },
    };
    html! { <>{ drawn }<text class="meaning" x={px(right(SAMPLE_EM).x)} y={px(at.y)} dy="0.36em">{ text }</text></> }
}
