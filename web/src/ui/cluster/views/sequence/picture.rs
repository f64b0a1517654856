//! The diagram as a whole.

use std::rc::Rc;

use glassraft_base::Micros;
use glassraft_component::component;
use glassraft_explanation::sequence::Chart;
use glassraft_run::BranchId;
use yew::prelude::*;

use crate::browser::Size;
use crate::model::{MenuTarget, PageView};
use crate::session::{Clock, LessonView, View, use_clock, use_store};
use crate::texts::{self, Voice};
use crate::ui::cluster::entry_texts::key_lengths;
use crate::ui::cluster::views::display::DisplayKind;
use crate::ui::cluster::views::lesson_focus::use_named;
use crate::ui::cluster::views::node_and_message_shapes::hatch;
use crate::ui::cluster::views::text_width::text_em;
use crate::ui::shared::widgets::{PtrEq, px};
use crate::words::KnownKeys;

use super::arrows::Usable;
use super::camera::{self, Camera, Moment};
use super::controls::{Controls, Hands};
use super::drawing::{Excerpt, draw};
use super::heads::Heads;
use super::in_flight::flying;
use super::layout::Layout;
use super::legend::Legend;
use super::named_values::{Mention, mentions};
use super::viewport::Flow;

/// While the run plays, the drawing is renewed each time that the diagram has moved this far, in px.
const STRIDE_PX: f64 = 16.0;

/// The drawing counts from a multiple of this, in px.
const ORIGIN_PX: f64 = 2_048.0;

#[derive(PartialEq, Properties)]
pub(crate) struct SequencePictureProps {
    pub(crate) size: Size,
    pub(crate) kind: DisplayKind,
    /// Whether heartbeats are drawn that change nothing.
    #[prop_or_default]
    pub(crate) shows_all: bool,
    /// Whether the user can scroll the diagram and click on it. Only then does it show what follows the shown moment.
    #[prop_or_default]
    pub(crate) is_usable: bool,
    #[prop_or_default]
    pub(crate) open_menu: Callback<MenuTarget>,
}

/// All of the view that the diagram depends on.
#[derive(Clone, PartialEq)]
struct Seen {
    now: Moment,
    /// The newest moment, if what follows the shown one may be drawn.
    newest: Option<(u64, Micros)>,
    run: (u64, BranchId),
    lesson: Option<LessonView>,
    is_playing: bool,
    voice: Voice,
    language: &'static str,
}

impl Seen {
    fn of(view: &View, clock: &Clock, is_usable: bool) -> Self {
        let run = &view.throttled;
        // A lesson or a lecturer may be about to ask what happens next.
        let looks_ahead =
            is_usable && !view.live && run.lesson.is_none() && view.page != PageView::Presenting;
        Self {
            now: Moment {
                events: clock.frame.events,
                at: clock.now,
            },
            newest: looks_ahead.then_some((run.recorded, clock.end)),
            run: (view.runs, run.branch),
            lesson: run.lesson.clone(),
            is_playing: view.playing,
            voice: view.voice,
            language: view.language,
        }
    }
}

#[component]
pub(crate) fn SequencePicture(props: &SequencePictureProps) -> Html {
    let SequencePictureProps {
        size,
        kind,
        shows_all,
        is_usable,
        ..
    } = *props;
    let seen = use_clock(move |view, clock| Seen::of(view, clock, is_usable));
    let store = use_store();
    let redraw = use_force_update();
    let view = store.view();
    let clock = store.clock();
    let hands = use_mut_ref(Hands::default);
    let controls = use_memo(view.page, |_| Controls::new(&hands, &store, &redraw));
    let (chart, end) = store.query(|session| {
        let newest = seen.newest.map(|_| Moment {
            events: session.run().trace().len(),
            at: session.end(),
        });
        (
            session.events().chart(shows_all),
            newest.unwrap_or(seen.now),
        )
    });
    let layout = use_memo((size, kind, chart.parties(end.events)), |(.., parties)| {
        Layout::new(size, kind, parties.clone())
    });
    let named = use_named();
    let scale = camera::scale(&chart, &layout, seen.lesson.as_ref());
    let camera = Camera::new(&chart, &layout, scale, seen.now, end);
    let identity = PtrEq(Rc::clone(&chart.identity));
    // A place in another chart, or at another size, means nothing in this one.
    let _once = use_memo((identity.clone(), layout.em), |_| {
        hands.borrow_mut().scroll.release();
    });
    let width = layout.width();
    let left = (hands.borrow_mut().scroll).follow(&camera, width, seen.now, seen.is_playing);
    // The values that the text names are looked up only while the run is paused, because the text is about that moment.
    let still =
        (!seen.is_playing).then(|| mentions(&named, &chart, seen.now.events, &layout, &view.frame));
    let excerpt = excerpt(
        &chart,
        &camera,
        (left, width),
        end,
        &view,
        still.unwrap_or_default(),
    );
    let origin = excerpt.origin;
    let content = (identity, chart.revision, seen.language);
    let drawing = PtrEq(use_memo(
        (content, Rc::clone(&layout), excerpt),
        |(.., part)| draw(&chart, &layout, part),
    ));
    hands.borrow_mut().drawn = Some((Rc::clone(&drawing.0), origin, width));

    let usable = is_usable.then(|| Usable {
        on_pick: controls.on_pick.clone(),
        voice: seen.voice,
        language: seen.language,
    });
    let under_way = store.query(|session| {
        let frame = seen.newest.map_or(&clock.frame, |_| session.run().frame());
        let place = (end.at, camera.end - origin);
        flying(&chart, &drawing, frame, place, view.reduced_motion)
    });
    let flow = Flow {
        drawing: &drawing,
        layout: &layout,
        camera: &camera,
        origin,
        left,
        under_way,
        ahead: (seen.now != end).then(|| chart.settled(seen.now.events)),
    };
    let plot = flow.draw(usable.as_ref(), hands.borrow().selected, &controls);
    html! {
        <svg class="sequence" width={px(size.width)} height={px(size.height)}
            viewBox={format!("0 0 {} {}", px(size.width), px(size.height))}
            font-size={px(layout.em)} stroke-width={px(layout.em * 0.115)} role="group" aria-label={texts::sequence::label()}
            data-testid="sequence" data-left={px(left)} onwheel={controls.onwheel.clone()}
            onpointerdown={controls.onpointerdown.clone()} onpointermove={controls.onpointermove.clone()}>
            { hatch() }
            <Heads layout={Rc::clone(&layout)} terms={drawing.first_terms.clone()} open_menu={&props.open_menu} />
            <svg x={px(layout.left)} width={px(width)} height={px(size.height)}>{ plot }</svg>
            <Legend drawing={drawing.clone()} layout={Rc::clone(&layout)} />
            if chart.axis.last_of(end.events).is_none() {
                <text x={px(size.width / 2.0)} y={px(size.height / 2.0)}>{ texts::sequence::forgotten() }</text>
            } else if !(left..=left + width).contains(&camera.now) {
                { way_back(camera.now < left, &layout, controls.on_return.clone()) }
            }
        </svg>
    }
}

/// The part of the chart that is drawn, if `left` is at the left edge.
fn excerpt(
    chart: &Chart,
    camera: &Camera,
    (left, width): (f64, f64),
    end: Moment,
    view: &View,
    mentions: Vec<Mention>,
) -> Excerpt {
    let (least, most) = if view.playing {
        let start = (left / STRIDE_PX).floor() * STRIDE_PX;
        (start, start + STRIDE_PX)
    } else {
        (left, left)
    };
    // Steps follow each other too fast to be emphasised while the run plays, and after a long wait none is current.
    let shown = view.frame.events;
    let last = if view.playing {
        None
    } else {
        chart.axis.last_of(shown)
    };
    let current = last.filter(|point| {
        chart.axis.after(point, view.now).1.is_none()
            && view
                .stop()
                .is_none_or(|stop| point.last >= stop.events.start)
    });
    Excerpt {
        inner: most..least + width,
        outer: least..most + width,
        origin: (left / ORIGIN_PX).floor() * ORIGIN_PX,
        scale: camera.scale,
        events: chart.settled(end.events),
        current: current.map(|point| point.first..shown.min(point.last + 1)),
        is_waiting: camera.waiting.is_some(),
        mentions,
        key_lengths: key_lengths(&view.frame),
        known_keys: KnownKeys::of(&view.frame),
        voice: view.voice,
        system: view.setup.system,
    }
}

/// The button that scrolls to the shown moment. With a keyboard, any step does that.
fn way_back(is_left: bool, layout: &Layout, onclick: Callback<MouseEvent>) -> Html {
    let text = if is_left {
        texts::sequence::now_left()
    } else {
        texts::sequence::now_right()
    };
    let width = (text_em(text) + 1.4) * layout.em;
    let height = layout.em * 1.8;
    let x = if is_left {
        layout.left
    } else {
        layout.left + layout.width() - width
    };
    html! {
        <g class="way-back" role="button" transform={format!("translate({x:.1} {:.1})", layout.top())} data-testid="sequence-now" {onclick}>
            <rect width={px(width)} height={px(height)} rx={px(height / 2.0)} />
            <text x={px(width / 2.0)} y={px(height / 2.0)} dy="0.36em">{ text }</text>
        </g>
    }
}
