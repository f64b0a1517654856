//! The sequence diagram of a question. Unlike the Sequence view, it gives each moment a column that bears its exact time.

use std::collections::BTreeMap;

use glassraft_base::{Micros, NodeId};
use glassraft_lessons::timing::{Flight, Outcome, StepKind, Timing, ms};
use glassraft_world::MessageKind;
use yew::prelude::*;

use crate::texts::{log_table, sequence};
use crate::ui::shared::widgets::px;

/// The room for the names of the nodes, and the distance between two lanes, in px.
const MARGIN_PX: f64 = 56.0;

/// The columns share the width of the page, but each has between [`MARGIN_PX`] and this much.
const MAX_PITCH_PX: f64 = 220.0;

struct Columns {
    /// The first event and the time of each column.
    starts: Vec<(u64, Micros)>,
    pitch: f64,
}

impl Columns {
    /// Assigns the events to columns. A message that takes no time arrives in the next column, so that its arrow does not cover that of the
    /// reply.
    fn of(outcome: &Outcome, flights: &[&Flight], end: u64, room: f64) -> Self {
        let mut moments = BTreeMap::new();
        for step in &outcome.steps {
            moments.insert(step.event, (step.at_us, 0));
        }
        for Flight { sent, arrival, .. } in flights {
            moments.insert(sent.0, (sent.1, 0));
            moments.extend(arrival.map(|(event, at)| (event, (at, sent.0))));
        }
        let mut columns = vec![(0, 0)];
        for (&event, &(at, sent)) in moments.range(..end) {
            if columns
                .last()
                .is_none_or(|(first, time)| *time < at || *first < sent)
            {
                columns.push((event, at));
            }
        }
        let pitch = (room - 2.0 * MARGIN_PX) / (columns.len().max(2) - 1) as f64;
        Self {
            starts: columns,
            pitch: pitch.clamp(MARGIN_PX, MAX_PITCH_PX).floor(),
        }
    }

    fn x(&self, event: u64) -> f64 {
        MARGIN_PX
            + self.pitch * (self.starts.partition_point(|(first, _)| *first <= event) - 1) as f64
    }
}

fn y(node: NodeId) -> f64 {
    MARGIN_PX * f64::from(node.number())
}

fn path(class: String, d: String) -> Html {
    html! { <path {class} {d} /> }
}

fn text(class: &'static str, x: f64, y: f64, words: &str) -> Html {
    html! { <text {class} x={px(x)} y={px(y)} dy="0.36em">{ words }</text> }
}

/// Draws the events before `end`. It scrolls if it needs more than `room` px.
pub(super) fn diagram(timing: &Timing, outcome: &Outcome, end: u64, room: f64) -> Html {
    let is_shown = |flight: &&Flight| {
        flight.arrival.unwrap_or(flight.sent).0 < end && !timing.is_down(flight.packet.to)
    };
    let flights: Vec<&Flight> = outcome.flights.iter().filter(is_shown).collect();
    let columns = Columns::of(outcome, &flights, end, room);
    let table = timing.table();
    let width = columns.x(end) + MARGIN_PX;
    let height = MARGIN_PX * (table.rows().len() as f64 + 0.4);
    let mut below = vec![text("", 14.0, 10.0, "ms")];
    let mut above = Vec::new();
    for &(first, at) in &columns.starts {
        let x = columns.x(first);
        below.extend([
            path("moment".into(), format!("M{x} 22V{height}")),
            text("time", x, 10.0, &ms(at)),
        ]);
    }
    // Each role lasts to the node's crash or the end of the lane, until the next one covers it.
    let lane = |role: &str, x: f64, node| {
        let crash = outcome
            .steps
            .iter()
            .find(|step| (step.node, step.kind) == (node, StepKind::Crashes) && step.event < end);
        let right = match crash {
            Some(step) if role != "down" => columns.x(step.event),
            _ => width,
        };
        path(format!("lane {role}"), format!("M{x} {}H{right}", y(node)))
    };
    for (node, row) in table.nodes().zip(table.rows()) {
        let roles = [
            (row.is_down(), "down"),
            (row.leads(), "leader"),
            (row.is_candidate(), "candidate"),
        ];
        let role = roles
            .iter()
            .find(|(holds, _)| *holds)
            .map_or("", |(_, name)| name);
        below.extend([
            lane(role, MARGIN_PX, node),
            text("remark", 14.0, y(node), &node.to_string()),
        ]);
    }
    for step in outcome.steps.iter().take_while(|step| step.event < end) {
        let x = columns.x(step.event);
        let level = y(step.node);
        let role = match step.kind {
            StepKind::Stands => {
                above.push(html! {
                    <g class={format!("term-chip term-{}", step.term % 8)}>
                        <rect class="box" x={px(x - 13.0)} y={px(level - 10.0)} width="26" height="20" rx="4" />
                        { text("", x, level, &step.term.to_string()) }
                    </g>
                });
                "candidate"
            }
            StepKind::Wins(_) => {
                above.push(text("remark leads", x, level - 19.0, log_table::leads()));
                "leader"
            }
            StepKind::StepsDown => "",
            StepKind::Crashes => {
                above.push(text("remark", x, level - 19.0, log_table::down()));
                "down"
            }
            _ => continue,
        };
        below.push(lane(role, x, step.node));
    }
    below.extend(flights.iter().map(|flight| arrow(flight, &columns)));
    let tones = [
        ("vote", "RequestVote"),
        ("yes", sequence::granted()),
        ("no", sequence::refused()),
        ("entries", "AppendEntries"),
    ];
    html! {
        <>
            <div class="picture" tabindex="0" role="img" aria-label={sequence::label()} data-testid="timing-diagram">
                <svg class="sequence" width={px(width)} height={px(height)}>{ for below.into_iter().chain(above) }</svg>
            </div>
            <ul class="table-legend sequence" aria-hidden="true">
                { for tones.map(|(tone, name)| html! { <li class={classes!("arrow", tone)}>{ name }</li> }) }
            </ul>
        </>
    }
}

/// Draws the arrow of a message. If the message is lost, the arrow ends in a cross less than half-way to the next lane.
fn arrow(flight: &Flight, columns: &Columns) -> Html {
    let packet = flight.packet;
    let tone = match packet.kind {
        MessageKind::VoteRequest => "vote",
        _ if packet.reject => "no",
        MessageKind::VoteResponse => "yes",
        kind if kind.is_response() => "beat",
        _ => "entries",
    };
    let x = columns.x(flight.sent.0);
    let rise = y(packet.to) - y(packet.from);
    let run = flight
        .arrival
        .map_or(MARGIN_PX, |(event, _)| columns.x(event) - x);
    let (length, class, end) = match flight.arrival {
        Some(_) => (run.hypot(rise) - 6.0, "tip", "l-10 -4v8z"),
        None => (32.0, "loss", "m-5 0h10m-5 -5v10"),
    };
    html! {
        <g class={classes!("arrow", tone)}
            transform={format!("translate({x} {}) rotate({:.2})", y(packet.from), rise.atan2(run).to_degrees())}>
            { path("shaft".into(), format!("M0 0H{length:.1}")) }
            { path(class.into(), format!("M{length:.1} 0{end}")) }
        </g>
    }
}
