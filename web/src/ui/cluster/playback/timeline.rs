//! The timeline: a bar with the terms and their leaders, and marks above it.

use std::rc::Rc;

use glassraft_base::Micros;
use glassraft_component::component;
use glassraft_explanation::survival::NoReturn;
use glassraft_reasons::Question;
use glassraft_world::EventId;
use web_sys::Element;
use yew::prelude::*;

use crate::browser::use_size;
use crate::session::{SessionCommand, TimelineWindow, WhyCommand, use_clock, use_store, use_view};
use crate::texts::numbers::seconds;
use crate::ui::shared::widgets::px;
use crate::{texts, words};

use super::labels::{Mark, fits_before, marks};
use super::moments::{MomentScale, moments};
use super::no_return::{MARK_PX, NoReturnMarks, covered_by};
use super::term_bar::{Naming, ribbon};

/// The free space at both ends, in CSS pixels.
const SIDE_PX: f64 = 14.0;

/// The height of the bar, in CSS pixels.
const BAR_PX: f64 = 18.0;

/// A click this close to a mark goes to its event, in CSS pixels.
const SNAP_PX: f64 = 4.0;

/// Converts times to CSS pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Scale {
    width: f64,
    /// The time that the width stands for.
    window: Micros,
}

impl Scale {
    /// The scale of an element of this width, for a run up to `end`.
    pub(super) fn new(width: f64, end: Micros, has_lesson: bool) -> Self {
        Self {
            width: (width - 2.0 * SIDE_PX).max(1.0),
            window: window(end, has_lesson),
        }
    }

    /// Converts a duration to CSS pixels.
    pub(super) fn length(self, us: Micros) -> f64 {
        us as f64 / self.window as f64 * self.width
    }

    /// Converts a length in CSS pixels to µs.
    #[expect(
        clippy::cast_possible_truncation,
        reason = "within some windows of time"
    )]
    fn time(self, length: f64) -> i64 {
        (length / self.width * self.window as f64) as i64
    }
}

/// The time that the width stands for. In a lesson, there is room for the moments to come.
pub(super) fn window(end: Micros, has_lesson: bool) -> Micros {
    if has_lesson {
        TimelineWindow::length(end / 4 * 5)
    } else {
        TimelineWindow::length(end)
    }
}

/// The shown moment, and the start and the end of the timeline. They move slowly, so the timeline is drawn again only with the coarse time.
#[hook]
pub(super) fn use_times() -> (Micros, Micros, Micros) {
    let clock = use_store().clock();
    let _inputs = use_clock(|view, later| {
        (
            later.coarse_now,
            (!view.playing).then_some((later.window_start, later.end)),
        )
    });
    (clock.now, clock.window_start, clock.end)
}

#[derive(PartialEq, Properties)]
pub(super) struct TimelineProps {
    /// Called with `true` when a pointer goes down on the timeline, and with `false` when it lets go.
    pub(super) on_scrub: Callback<bool>,
}

#[component]
pub(super) fn Timeline(props: &TimelineProps) -> Html {
    let place = use_node_ref();
    let size = use_size(&place);
    let lesson = use_view(|view| view.throttled.lesson.clone());
    let past = use_view(|view| Rc::clone(&view.throttled.timeline));
    let (now, start, end) = use_times();
    let scale = Scale::new(size.width, end, lesson.is_some());
    let (voice, system) = use_view(|view| (view.voice, view.setup.system));
    let scrub = use_scrubbing(&place, scale, &props.on_scrub);
    let x = |at: Micros| scale.length(at.saturating_sub(start));
    let y = (size.height * 0.52).round();
    let head = x(now).min(scale.width);
    // Among the many writes of a workload, the marks would flicker.
    let near = use_view(|view| {
        (!view.playing || view.frame.workload.clients == 0)
            .then(|| view.throttled.insight.no_return.clone())
    });
    let mut points = Vec::<(NoReturn, f64)>::new();
    let mut has_label = false;
    for point in near.into_iter().flatten() {
        let left = x(point.at).round() + SIDE_PX;
        if (start..=start + scale.window).contains(&point.at)
            && points
                .iter()
                .all(|(_, other)| (left - other).abs() >= MARK_PX)
        {
            points.push((point, left));
        }
    }
    let mut covered = Vec::from_iter(points.iter().map(|(_, left)| covered_by(left - SIDE_PX)));
    covered.sort_by(|one, other| one.start.total_cmp(&other.start));
    // The moments of a lesson would cover the names.
    let naming = lesson.is_none().then_some(Naming {
        voice,
        system,
        font: 13.0,
        covered: &covered,
    });
    let drawn = match &lesson {
        Some(lesson) => {
            let moment_scale = MomentScale {
                y,
                radius: 13.0,
                end: x(end),
                width: scale.width,
            };
            moments(lesson, moment_scale, x)
        }
        None => {
            let all = marks(&past.marks, x);
            has_label = points.first().is_some_and(|(point, _)| {
                fits_before(x(point.at), texts::playback::no_return(), &all)
            });
            let shown = all.into_iter().filter(|mark| mark.x >= 0.0);
            html! { <>{ for shown.map(|mark| draw_mark(mark, y)) }{ times(now, start, (head, scale.width), y) }</> }
        }
    };
    let slider = html! {
        <div class="timeline" ref={place} data-testid="timeline" role="slider" tabindex="0"
            aria-label={texts::playback::timeline()} aria-valuemin="0" aria-valuemax={(end / 100_000).to_string()}
            aria-valuenow={(now / 100_000).to_string()} aria-valuetext={texts::views::time(seconds(now, 3)).text()}
            onpointerdown={scrub.down} onpointermove={scrub.moved} onpointerup={scrub.up}
            onpointercancel={scrub.cancel} onlostpointercapture={props.on_scrub.reform(|_| false)} onkeydown={scrub.key}>
            if size.width > 80.0 {
                <svg width={px(size.width)} height={px(size.height)} aria-hidden="true">
                    <g transform={format!("translate({SIDE_PX:.1} 0)")}>
                        <rect class="future" y={px(y - BAR_PX / 2.0)} width={px(scale.width)} height={px(BAR_PX)} rx="5" />
                        { ribbon(system, &past, end, (y, BAR_PX), naming, &x) }
                        // The part after the shown moment.
                        <rect class="pale" x={px(head)} y={px(y - BAR_PX / 2.0)} width={px((x(end) - head).max(0.0))} height={px(BAR_PX)} />
                        <g class="playhead" transform={format!("translate({head:.1} {y:.1})")}>
                            <path d="M0-10V10" /><circle cy="-10" r="3.5" />
                        </g>
                        { drawn }
                    </g>
                </svg>
            }
        </div>
    };
    html! { <>if !points.is_empty() { <NoReturnMarks {points} {has_label} /> }{ slider }</> }
}

fn draw_mark(mark: Mark, y: f64) -> Html {
    let Mark {
        event,
        x,
        text,
        class,
    } = mark;
    let label = text.map(|text| {
        html! { <text x={px(x)} y={px(y - 14.0)} data-event={event.0.to_string()}>{ text }</text> }
    });
    html! {
        <g key={event.0} class={classes!("mark", class)} data-testid="timeline-mark">
            <line x1={px(x)} x2={px(x)} y1={px(y - 13.0)} y2={px(y - BAR_PX / 2.0)} />
            <>{ label }</>
        </g>
    }
}

/// The times at the left end and at the shown moment.
fn times(now: Micros, start: Micros, (head, width): (f64, f64), y: f64) -> Html {
    /// The room for a time.
    const TEXT_PX: f64 = 62.0;
    let time = |x: f64, anchor: &'static str, at: Micros| {
        html! { <text class="axis" x={px(x)} y={px(y + 21.0)} text-anchor={anchor}>{ words::playback::time(at) }</text> }
    };
    let anchor = if head > width - TEXT_PX / 2.0 {
        "end"
    } else {
        "middle"
    };
    html! {
        <>
            if head > 1.5 * TEXT_PX { { time(0.0, "start", start) } }
            { time(head.max(TEXT_PX / 2.0), anchor, now) }
        </>
    }
}

/// The event handlers that move the playhead. A click that is neither a drag nor on a mark also asks why a node leads, or why none does.
struct Scrubbing {
    down: Callback<PointerEvent>,
    moved: Callback<PointerEvent>,
    up: Callback<PointerEvent>,
    cancel: Callback<PointerEvent>,
    key: Callback<KeyboardEvent>,
}

/// What the pointer has done since it went down on the timeline.
#[derive(Clone, Copy)]
enum Press {
    /// It is still at this horizontal position, which may be that of a mark.
    Resting {
        x: f64,
        is_on_mark: bool,
    },
    Dragging,
}

/// How far arrow keys and page keys move the playhead, in µs.
const KEY_US: Micros = 100_000;

const PAGE_US: Micros = 2_000_000;

#[hook]
fn use_scrubbing(place: &NodeRef, scale: Scale, on_scrub: &Callback<bool>) -> Scrubbing {
    let store = use_store();
    let press = use_mut_ref(|| None::<Press>);
    let time_at = {
        let store = store.clone();
        let place = place.clone();
        move |event: &PointerEvent| {
            let left = place.cast::<Element>()?.get_bounding_client_rect().left();
            let from_start = scale.time(f64::from(event.client_x()) - left - SIDE_PX);
            let start = store.clock().window_start;
            Some(start.saturating_add_signed(from_start))
        }
    };
    let seek = {
        let store = store.clone();
        let time_at = time_at.clone();
        move |event: &PointerEvent| {
            if let Some(at) = time_at(event) {
                store.send(SessionCommand::Seek(at));
            }
        }
    };
    let down = {
        let press = press.clone();
        let store = store.clone();
        let place = place.clone();
        let on_scrub = on_scrub.clone();
        Callback::from(move |event: PointerEvent| {
            if event.button() != 0 {
                return;
            }
            on_scrub.emit(true);
            if let Some(element) = place.cast::<Element>() {
                // If this fails, the drag ends at the edge of the timeline.
                let _refused = element.set_pointer_capture(event.pointer_id());
            }
            let Some(at) = time_at(&event) else {
                return;
            };
            let snap = u64::try_from(scale.time(SNAP_PX)).unwrap_or(0);
            let marked = event_of_label(&event)
                .or_else(|| marked_event(&store.view().throttled.timeline, at, snap));
            press.replace(Some(Press::Resting {
                x: event.client_x().into(),
                is_on_mark: marked.is_some(),
            }));
            store.send(match marked {
                Some(id) => SessionCommand::GoTo(id.0 + 1),
                None => SessionCommand::Seek(at),
            });
        })
    };
    let moved = {
        let press = press.clone();
        Callback::from(move |event: PointerEvent| {
            let drags = match *press.borrow() {
                Some(Press::Resting { x, .. }) => (f64::from(event.client_x()) - x).abs() > SNAP_PX,
                Some(Press::Dragging) => true,
                None => false,
            };
            if drags {
                press.replace(Some(Press::Dragging));
                seek(&event);
            }
        })
    };
    let up = {
        let press = press.clone();
        let store = store.clone();
        Callback::from(move |_: PointerEvent| {
            if let Some(Press::Resting {
                is_on_mark: false, ..
            }) = press.take()
            {
                store.send(WhyCommand::Ask(Question::Leader).into());
            }
        })
    };
    let cancel = Callback::from(move |_: PointerEvent| *press.borrow_mut() = None);
    let key = Callback::from(move |event: KeyboardEvent| {
        let now = store.clock().now;
        let command = match event.key().as_str() {
            "ArrowLeft" => SessionCommand::Seek(now.saturating_sub(KEY_US)),
            "ArrowRight" => SessionCommand::Seek(now + KEY_US),
            "PageDown" => SessionCommand::Seek(now.saturating_sub(PAGE_US)),
            "PageUp" => SessionCommand::Seek(now + PAGE_US),
            "Home" => SessionCommand::Seek(0),
            "End" => SessionCommand::ToLive,
            _ => return,
        };
        event.prevent_default();
        event.stop_propagation();
        store.send(command);
    });
    Scrubbing {
        down,
        moved,
        up,
        cancel,
        key,
    }
}

/// The event of the label under the pointer.
fn event_of_label(event: &PointerEvent) -> Option<EventId> {
    let label = event.target_dyn_into::<Element>()?;
    let id = label.get_attribute("data-event")?;
    id.parse().ok().map(EventId)
}

/// The event of the nearest mark within `snap` µs.
fn marked_event(timeline: &TimelineWindow, at: Micros, snap: Micros) -> Option<EventId> {
    let marks = timeline.marks.iter().map(|shown| shown.mark);
    let near = marks.filter(|mark| mark.at.abs_diff(at) <= snap);
    let nearest = near.min_by_key(|mark| mark.at.abs_diff(at))?;
    Some(nearest.event)
}
