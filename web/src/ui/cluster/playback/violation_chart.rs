//! A chart above the timeline: the nodes of a student's run, their messages, and the moments that explain a broken
//! promise.

use glassraft_base::{Micros, NodeId};
use glassraft_component::component;
use glassraft_run::check::Moment;
use glassraft_run::{NodeState, TimelineSpan};
use glassraft_world::SystemKind;
use yew::prelude::*;

use crate::browser::use_size;
use crate::session::{
    ChartMessage, MomentsChart as Drawn, SessionCommand, View, use_store, use_view,
};
use crate::ui::shared::widgets::px;
use crate::{texts, words};

/// The most nodes that get a lane. With more, the chart would leave no room for the view.
const MAX_LANES: usize = 15;

/// The room for names on the left, in CSS pixels.
const LEFT_PX: f64 = 34.0;

const RIGHT_PX: f64 = 14.0;

/// The height of the numbers above the lanes.
const NUMBERS_PX: f64 = 30.0;

/// The distance between two lanes, and the height of one.
const LANE_PX: f64 = 38.0;
const BAR_PX: f64 = 14.0;

/// The height of an operation.
const ROW_PX: f64 = 21.0;

/// The height of the times below.
const AXIS_PX: f64 = 18.0;

/// The width of a part of the run that is cut out.
const GAP_PX: f64 = 44.0;

/// The width of a letter, to find the side of an operation where its text has room.
const LETTER_PX: f64 = 7.6;

/// Where the times of the shown parts are, in CSS pixels.
struct Scale<'a> {
    parts: &'a [(Micros, Micros)],
    per_us: f64,
}

impl<'a> Scale<'a> {
    fn new(parts: &'a [(Micros, Micros)], width: f64) -> Self {
        let shown: Micros = parts.iter().map(|(from, to)| to - from).sum();
        let gaps = parts.len().saturating_sub(1) as f64 * GAP_PX;
        let room = (width - LEFT_PX - RIGHT_PX - gaps).max(40.0);
        Self {
            parts,
            per_us: room / shown.max(1) as f64,
        }
    }

    /// The place of a time. One that is cut out is in its gap.
    fn x(&self, at: Micros) -> f64 {
        let mut x = LEFT_PX;
        for (place, (from, to)) in self.parts.iter().enumerate() {
            if at < *from {
                let before = if place == 0 { 0.0 } else { GAP_PX / 2.0 };
                return x - before;
            }
            if at <= *to {
                return x + (at - from) as f64 * self.per_us;
            }
            x += (to - from) as f64 * self.per_us + GAP_PX;
        }
        x - GAP_PX
    }
}

/// Whether there is a chart: a promise is broken, and the user is looking back, or the programs are paused.
pub(super) fn has_story(view: &View) -> bool {
    view.throttled.explanation.is_some()
        && view.setup.system == SystemKind::Maelstrom
        && view.frame.nodes.len() <= MAX_LANES
        && (view.throttled.stands_still() || !view.live)
}

#[component]
pub(super) fn Story() -> Html {
    let store = use_store();
    let place = use_node_ref();
    let size = use_size(&place);
    let explained = use_view(|view| {
        if !has_story(view) {
            return None;
        }
        view.throttled.explanation.clone()
    });
    let key = explained.as_ref().map(|explanation| explanation.at.event);
    let queried = use_memo(key, |key| {
        key.and_then(|_| store.query(|session| session.programs().story()))
    });
    let drawn = explained.zip(queried.as_ref().as_ref());
    html! {
        <div class="moments-chart" ref={place}>
            if let Some((explanation, story)) = drawn {
                { chart(story, size.width, explanation.decisive, &explanation.moments, |moment| {
                    store.on_click(SessionCommand::GoTo(moment.when.event.0 + 1))
                }) }
            }
        </div>
    }
}

fn chart(
    story: &Drawn,
    width: f64,
    decisive: Option<usize>,
    moments: &[Moment],
    go_to: impl Fn(&Moment) -> Callback<MouseEvent>,
) -> Html {
    let scale = Scale::new(&story.parts, width);
    let lane_y = |node: usize| NUMBERS_PX + LANE_PX * node as f64 + BAR_PX / 2.0;
    let rows_y = lane_y(story.lanes.len()) - LANE_PX / 4.0;
    let end_y = rows_y + ROW_PX * story.operations.len() as f64;
    let lanes = story
        .lanes
        .iter()
        .enumerate()
        .map(|(node, spans)| lane(node, spans, lane_y(node), &scale));
    let (strong, faint): (Vec<_>, Vec<_>) = story
        .messages
        .iter()
        .partition(|message| message.kind.is_some());
    let messages = faint
        .into_iter()
        .chain(strong)
        .map(|drawn| message(drawn, lane_y, &scale));
    let operations = story.operations.iter().enumerate().map(|(row, operation)| {
        let y = rows_y + ROW_PX * row as f64;
        let end = operation.end.as_ref().map(|end| scale.x(end.when.at));
        let x = scale.x(operation.start.at);
        let length = (end.unwrap_or(width - RIGHT_PX) - x).max(3.0);
        let text = words::playback::program_operation(operation);
        let text_px = texts::width(&text) as f64 * LETTER_PX;
        let (text_x, anchor) = if x + length + text_px < width {
            (x + length + 5.0, "start")
        } else {
            (x - 5.0, "end")
        };
        html! {
            <g key={row} class="operation">
                <rect x={px(x)} y={px(y + 2.0)} width={px(length)} height={px(ROW_PX - 5.0)} rx="3" />
                <text x={px(text_x)} y={px(y + ROW_PX / 2.0)} dy="0.3em" text-anchor={anchor}>{ text }</text>
            </g>
        }
    });
    let gaps = story.parts.windows(2).map(|pair| {
        let [(_, from), (to, _)] = pair else {
            return html! {};
        };
        let x = scale.x(*from) + GAP_PX / 2.0;
        html! {
            <g class="gap">
                <rect x={px(x - GAP_PX / 2.0 + 2.0)} y={px(NUMBERS_PX - 4.0)} width={px(GAP_PX - 4.0)}
                    height={px(end_y - NUMBERS_PX + 6.0)} />
                <text x={px(x)} y={px(end_y + AXIS_PX - 5.0)} text-anchor="middle">
                    { texts::playback::seconds(texts::numbers::decimal((to - from) as f64 / 1e6, 1)).text() }
                </text>
            </g>
        }
    });
    let mut last_x = f64::MIN;
    let numbers = moments.iter().enumerate().map(|(place, moment)| {
        let at = scale.x(moment.when.at);
        // Numbers of the same time stand side by side.
        let x = at.max(last_x + 24.0);
        last_x = x;
        let is_decisive = decisive == Some(place);
        html! {
            <g key={place} class={classes!("moment", is_decisive.then_some("decisive"))} data-testid="story-moment" onclick={go_to(moment)}>
                <path d={format!("M{x:.1} 22L{at:.1} 30V{end_y:.1}")} />
                <circle cx={px(x)} cy="12" r="10" />
                <text x={px(x)} y="12" dy="0.35em" text-anchor="middle">{ place + 1 }</text>
            </g>
        }
    });
    let times = story.parts.iter().enumerate().map(|(place, (from, _))| {
        // The length of the gap stands before it.
        let x = scale.x(*from) + if place > 0 { 8.0 } else { 0.0 };
        html! { <text class="axis" x={px(x)} y={px(end_y + AXIS_PX - 5.0)}>{ words::playback::time(*from) }</text> }
    });
    html! {
        <svg width={px(width)} height={px(end_y + AXIS_PX)} role="img" aria-label={texts::playback::story()} data-testid="story">
            { for lanes }
            { for messages }
            { for operations }
            { for gaps }
            { for times }
            { for numbers }
        </svg>
    }
}

/// The states of a node, as a bar.
fn lane(node: usize, spans: &[TimelineSpan], y: f64, scale: &Scale<'_>) -> Html {
    let end = scale.parts.last().map_or(0, |(_, to)| *to);
    let ends = spans.iter().skip(1).map(|span| span.since).chain([end]);
    let start = scale.parts.first().map_or(0, |(from, _)| *from);
    let bars = spans.iter().zip(ends).filter(|(_, until)| *until > start).map(|(span, until)| {
        let from = scale.x(span.since.max(start));
        let to = scale.x(until);
        let class = match span.state {
            NodeState::Up(role) => role.name(),
            NodeState::Paused(_) => "paused",
            NodeState::Down | NodeState::Removed => "crashed",
        };
        html! {
            <rect key={span.since} class={classes!("span", class)} x={px(from)} y={px(y - BAR_PX / 2.0)}
                width={px((to - from).max(0.0))} height={px(BAR_PX)} />
        }
    });
    html! {
        <g key={node}>
            <text x="0" y={px(y)} dy="0.35em">{ format!("n{}", node + 1) }</text>
            { for bars }
        </g>
    }
}

fn message(drawn: &ChartMessage, lane_y: impl Fn(usize) -> f64, scale: &Scale<'_>) -> Html {
    let edge = |node: NodeId, other: NodeId| {
        let side = if node < other {
            BAR_PX / 2.0
        } else {
            -BAR_PX / 2.0
        };
        lane_y(node.index()) + side
    };
    let x1 = scale.x(drawn.sent_at);
    let x2 = scale.x(drawn.ended_at);
    let y1 = edge(drawn.from, drawn.to);
    let y2 = edge(drawn.to, drawn.from);
    // A lost message ends on its way.
    let reach = if drawn.is_lost { 0.6 } else { 1.0 };
    let class = drawn.kind.as_ref().map(|_| "strong");
    let text = drawn.kind.as_ref().map(|kind| {
        let x = (x1 + x2) / 2.0 + 5.0;
        let y = (y1 + y2) / 2.0;
        html! { <text x={px(x)} y={px(y)} dy="0.35em">{ kind }</text> }
    });
    html! {
        <g class={classes!("flight", class)}>
            <line x1={px(x1)} y1={px(y1)} x2={px(x1 + (x2 - x1) * reach)} y2={px(y1 + (y2 - y1) * reach)} />
            { text }
        </g>
    }
}
