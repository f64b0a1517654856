//! The card with one explanation, and the ring around what it explains.

use glassraft_component::component;
use glassraft_world::SystemKind;
use gloo::utils::document_element;
use icondata_lu::LuX;
use web_sys::Element;
use yew::prelude::*;

use crate::browser::{self, Size, set_style};
use crate::session::{use_clock, use_view};
use crate::texts::{self, help, phrase};
use crate::ui::cluster::views::Area;
use crate::ui::shared::widgets::Button;
use crate::ui::shared::widgets::Weight;
use crate::words::legend::{Group, Mark};

use super::elements::{element_of, marks_on_screen, shows, visible};
use super::list::reading_link;
use super::placement::place;

/// What a card avoids covering, because the user is likely to need it next.
const IMPORTANT: &str = ".picture :is(.node, .chip, .value, .node-hint), .inspector, .quick-actions, \
    .client-form, .question, .lesson-buttons, .start-here, .node-reason, .reason-list";

/// How the user has asked for an explanation.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Trigger {
    /// The pointer rests on the mark, and the card goes when it leaves.
    Hover,
    /// The Tab key has reached the mark.
    Focus,
    /// The user has clicked or searched for the mark.
    Click,
    /// The user goes through all marks on the screen.
    Tour,
}

#[derive(Clone, PartialEq)]
pub(super) struct Explained {
    pub(super) mark: Mark,
    /// The element that shows the mark; `None` if the mark is not on the screen.
    pub(super) element: Option<Element>,
    pub(super) trigger: Trigger,
}

impl Explained {
    /// The stop of the tour that comes after or before a mark, or else its first. `None` after its last stop.
    pub(super) fn on_tour(
        from: Option<Mark>,
        is_forward: bool,
        system: SystemKind,
    ) -> Option<Self> {
        let marks = marks_on_screen(system);
        let mark = if is_forward {
            marks.iter().find(|mark| Some(**mark) > from)
        } else {
            marks
                .iter()
                .rfind(|mark| Some(**mark) < from)
                .or(marks.first())
        };
        mark.map(|&mark| Self {
            mark,
            element: element_of(mark, system),
            trigger: Trigger::Tour,
        })
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct CardProps {
    pub(super) explained: Explained,
    /// Called with whether the tour should go forward.
    pub(super) on_turn: Callback<bool>,
    pub(super) on_legend: Callback<()>,
    pub(super) on_close: Callback<()>,
}

#[component]
pub(super) fn Card(props: &CardProps) -> Html {
    let Explained {
        mark,
        element,
        trigger,
    } = &props.explained;
    let card = use_node_ref();
    use_effect_with(
        (props.explained.clone(), card.clone()),
        |(explained, card)| {
            move_beside(card, explained);
        },
    );
    use_effect_with(*trigger == Trigger::Tour, |is_tour| {
        if *is_tour {
            browser::focus_named_in_place("mark-next");
        }
    });
    let system = use_view(|view| view.setup.system);
    let stops = if *trigger == Trigger::Tour {
        marks_on_screen(system)
    } else {
        Vec::new()
    };
    let place = 1 + stops.iter().filter(|stop| *stop < mark).count();
    let all = place + stops.iter().filter(|stop| *stop > mark).count();
    let is_last = place == all;
    let onwards = if is_last {
        texts::common::close()
    } else {
        texts::lesson_texts::next()
    };
    html! {
        <aside class="mark-card" ref={card} data-testid="mark-card" data-explained={mark.id()} aria-label={help::explain()}>
            <div aria-live="polite">
                <strong>
                    { mark.name() }
                    if *trigger == Trigger::Tour {
                        { " " }<small data-testid="mark-place">{ phrase!(help::TourPlace, place, all).text() }</small>
                    }
                </strong>
                <p>{ mark.about(system) }</p>
                if !mark.holds_in(system) {
                    <p class="aside">{ help::other_system() }</p>
                } else if element.is_none() && mark.group() != Group::Words {
                    <p class="aside">{ help::not_on_screen() }</p>
                }
                if *trigger == Trigger::Focus && mark.group() == Group::Nodes { <p class="aside">{ help::node_keys() }</p> }
            </div>
            { reading_link(*mark) }
            if *trigger == Trigger::Tour {
                <div class="tour-buttons">
                    <Button test_id="mark-legend" label={help::legend()} onclick={props.on_legend.reform(|_| ())} />
                    <Button test_id="mark-back" repeats=true label={texts::lesson_texts::back()}
                        onclick={props.on_turn.reform(|_| false)} />
                    <Button weight={Weight::Primary} test_id="mark-next" repeats=true label={onwards}
                        onclick={props.on_turn.reform(|_| true)} />
                </div>
            }
            if matches!(trigger, Trigger::Click | Trigger::Tour) {
                <Button test_id="mark-close" class="close" weight={Weight::Quiet} icon={LuX} is_icon_only=true
                    label={texts::common::close()} onclick={props.on_close.reform(|_| ())} />
            }
            <Ring explained={props.explained.clone()} />
        </aside>
    }
}

#[derive(PartialEq, Properties)]
struct RingProps {
    explained: Explained,
}

/// The ring follows a mark that moves, and passes to another example when its element has gone or changed.
#[component]
fn Ring(props: &RingProps) -> Html {
    let (_now, system) = use_clock(|view, clock| (clock.now, view.setup.system));
    let ring = use_node_ref();
    let Explained { mark, element, .. } = props.explained.clone();
    let moved = ring.clone();
    use_effect(move || {
        let current = element
            .filter(|first| shows(first, mark))
            .or_else(|| element_of(mark, system));
        set_style(
            &moved,
            "display",
            if current.is_some() { "block" } else { "none" },
        );
        if let Some(Area {
            x,
            y,
            width,
            height,
        }) = current.as_ref().map(area_of)
        {
            set_lengths(
                &moved,
                &[
                    ("left", x),
                    ("top", y),
                    ("width", width),
                    ("height", height),
                ],
            );
        }
    });
    html! { <div class="mark-ring" data-testid="mark-ring" ref={ring} /> }
}

fn move_beside(card: &NodeRef, explained: &Explained) {
    let Some(Area { width, height, .. }) = card.cast::<Element>().as_ref().map(area_of) else {
        return;
    };
    let root = document_element();
    let window = Size {
        width: root.client_width().into(),
        height: root.client_height().into(),
    };
    let mark = match &explained.element {
        Some(element) => {
            if matches!(explained.trigger, Trigger::Click | Trigger::Tour) {
                browser::bring_into_view(element);
            }
            area_of(element)
        }
        None => Area {
            x: window.width / 2.0,
            y: window.height / 2.0,
            width: 0.0,
            height: 0.0,
        },
    };
    let important = Vec::from_iter(visible(IMPORTANT).iter().map(area_of));
    let caption = visible(".headline .sentence").first().map(area_of);
    let Area { x, y, .. } = place(Size { width, height }, mark, caption, &important, window);
    set_lengths(card, &[("left", x), ("top", y)]);
}

fn area_of(element: &Element) -> Area {
    let rect = element.get_bounding_client_rect();
    Area {
        x: rect.x(),
        y: rect.y(),
        width: rect.width(),
        height: rect.height(),
    }
}

fn set_lengths(node: &NodeRef, lengths: &[(&str, f64)]) {
    for (property, length) in lengths {
        set_style(node, property, &format!("{length:.0}px"));
    }
}
