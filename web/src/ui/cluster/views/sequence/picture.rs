//! The diagram as a whole.

use std::rc::Rc;

use glassraft_base::Micros;
use glassraft_component::component;
use glassraft_explanation::sequence::{Arrow, Chart, Content, Scale};
use glassraft_explanation::story::Course;
use glassraft_run::BranchId;
use glassraft_world::EventId;
use yew::prelude::*;

use crate::browser::Size;
use crate::model::{MenuTarget, PageView};
use crate::session::{Clock, LessonView, Store, View, use_clock, use_store};
use crate::texts::{self, Voice};
use crate::ui::cluster::views::display::DisplayKind;
use crate::ui::cluster::views::lesson_focus::use_named;
use crate::ui::cluster::views::message::{Label, label_of_sent};
use crate::ui::cluster::views::shapes::hatch;
use crate::ui::cluster::views::text_width::{bold_em, text_em};
use crate::ui::shared::widgets::{PtrEq, px};

use super::arrows::Usable;
use super::camera::{self, Camera, Moment};
use super::controls::{Controls, Hands};
use super::drawing::draw;
use super::excerpt::Excerpt;
use super::heads::Heads;
use super::in_flight::flying;
use super::layout::Layout;
use super::phases;
use super::viewport::Flow;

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
    course: Option<Course>,
    /// The time of the phase or the outcome that the caption is about.
    told_at: Option<Micros>,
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
            course: phases::course(view).cloned(),
            told_at: view
                .outcome()
                .map(|outcome| outcome.at)
                .or(view.phase().map(|phase| phase.at)),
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
    let modifications = view.modifications();
    let layout = use_memo(
        (
            size,
            kind,
            chart.parties(end.events),
            !modifications.is_empty(),
        ),
        |(_, _, parties, has_notice)| Layout::new(size, kind, parties.clone(), *has_notice),
    );
    let named = use_named();
    let scale = use_scale(&seen, &chart, &layout, shows_all);
    let since = seen
        .course
        .as_ref()
        .map(|course| phases::period(course).start);
    let camera = Camera::new(&chart, &layout, scale, [seen.now, end], since);
    let identity = PtrEq(Rc::clone(&chart.identity));
    // A place in another chart, or at another size, means nothing in this one.
    let _once = use_memo((identity.clone(), layout.em), |_| {
        hands.borrow_mut().scroll.release();
    });
    let width = layout.width();
    let left = (hands.borrow_mut().scroll).follow(&camera, width, seen.now, seen.is_playing);
    let excerpt = Excerpt::new(&chart, &camera, (left, width), end, &store, &named);
    let origin = excerpt.origin;
    let content = (identity, chart.revision, seen.language);
    let drawing = PtrEq(use_memo(
        (content, Rc::clone(&layout), excerpt),
        |(.., part)| {
            draw(&chart, &layout, part, &|sent, arrow| {
                label_of(&store, sent, arrow)
            })
        },
    ));
    hands.borrow_mut().drawn = Some((Rc::clone(&drawing.0), origin, width));

    let usable = is_usable.then(|| Usable {
        on_pick: controls.on_pick.clone(),
        on_entry: controls.on_entry.clone(),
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
            <svg x={px(layout.left)} width={px(width)} height={px(size.height)}>{ plot }</svg>
            <Heads layout={Rc::clone(&layout)} {is_usable} open_menu={&props.open_menu} />
            { changed_rules(&modifications, &layout) }
            if chart.axis.last_of(end.events).is_none() {
                <text x={px(size.width / 2.0)} y={px(size.height / 2.0)}>{ texts::sequence::forgotten() }</text>
            } else if !(left..=left + width).contains(&camera.now) {
                { way_back(camera.now < left, &layout, controls.on_return.clone()) }
            }
        </svg>
    }
}

/// The scale at which the diagram has room for what has happened last, or for a lesson's step.
#[hook]
fn use_scale(seen: &Seen, chart: &Chart, layout: &Layout, shows_all: bool) -> Scale {
    let store = use_store();
    let course = seen
        .course
        .as_ref()
        .map(|own| (phases::period(own), own.stages.len()));
    // The whole course is measured in advance, so that the scale stays the same from its first step to its last.
    let width = use_memo((course, seen.run, shows_all), |(course, ..)| {
        let (period, _) = course.clone()?;
        store.query(|session| session.events().width_in_chart(period, shows_all))
    });
    match (&seen.lesson, *width) {
        (_, Some(extent)) => camera::scale_of_course(extent, layout),
        (Some(lesson), None) => camera::scale_of_lesson(chart, layout, lesson),
        (None, None) => camera::NATURAL,
    }
}

/// The label of a message between two nodes, or of a call of a service.
fn label_of(store: &Store, sent: u64, arrow: &Arrow) -> Option<Label> {
    match &arrow.content {
        Content::Packet(packet) => Some(label_of_sent(store, EventId(sent), packet, &arrow.gist)),
        _ => arrow.name.as_deref().map(Label::of_program),
    }
}

/// The notice that the nodes break rules. It names them if they have room.
fn changed_rules(rules: &[&str], layout: &Layout) -> Option<Html> {
    if rules.is_empty() {
        return None;
    }
    let short = texts::views::modified();
    let whole = format!(
        "{} {}",
        texts::views::modified_by(short).text(),
        rules.join(", ")
    );
    let text = if bold_em(&whole) * layout.em < layout.width() {
        whole
    } else {
        short.to_owned()
    };
    let y = px(layout.bottom.midpoint(layout.size.height));
    Some(
        html! { <text class="modified" x={px(layout.em)} {y} dy="0.36em" data-testid="modified">{ text }</text> },
    )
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
