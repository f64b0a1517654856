//! The arrows, and the other events that a keyboard can reach and a screen reader tells.

use glassraft_component::component;
use glassraft_world::EventId;
use yew::prelude::*;

use crate::session::{Store, use_store};
use crate::texts::{self, Voice};
use crate::ui::cluster::entry_texts::EntryId;
use crate::ui::cluster::views::geometry::Point;
use crate::ui::shared::widgets::px;

use super::figures::{End, Line};

/// What an arrow needs in order to respond to the user.
#[derive(Clone, PartialEq)]
pub(super) struct Usable {
    /// Called with the event to go to.
    pub(super) on_pick: Callback<u64>,
    /// Called with the entry that the user clicks.
    pub(super) on_entry: Callback<EntryId>,
    pub(super) voice: Voice,
    pub(super) language: &'static str,
}

/// The id of the element that stands for an event.
pub(super) fn element_id(event: u64) -> String {
    format!("sequence-event-{event}")
}

fn sentence(store: &Store, voice: Voice, event: u64) -> Option<String> {
    store.query(|session| {
        let row = session.events().row(EventId(event))?;
        Some(row.phrase(voice, session.setup().system).text())
    })
}

#[derive(PartialEq, Properties)]
pub(super) struct ArrowProps {
    pub(super) line: Line,
    /// The size of the letters.
    pub(super) em: f64,
    pub(super) usable: Option<Usable>,
    pub(super) is_selected: bool,
}

#[component]
pub(super) fn ArrowFigure(props: &ArrowProps) -> Html {
    let ArrowProps {
        line,
        em,
        usable,
        is_selected,
    } = props;
    let store = use_store();
    let said = use_memo(
        (line.sent, line.end, usable.clone()),
        |(sent, end, wanted)| {
            let voice = wanted.as_ref()?.voice;
            let mut sentences = vec![sentence(&store, voice, *sent)?];
            if let End::Lost(event) = end {
                sentences.extend(sentence(&store, voice, *event));
            }
            Some(sentences.join(texts::common::sentence_gap()))
        },
    );
    let (name, target) = match line.end {
        End::Arrives(event) => ("arrives", event),
        End::Lost(event) => ("lost", event),
        End::UnderWay => ("under-way", line.sent),
    };
    let class = classes!(
        "arrow",
        line.tone.class(),
        name,
        line.is_outside_raft.then_some("outside-raft"),
        line.is_current.then_some("current"),
        line.is_pale.then_some("pale"),
        is_selected.then_some("selected")
    );
    let shape = shape(
        line.from,
        line.to,
        line.end,
        em * if line.is_current { 1.3 } else { 1.0 },
    );
    let sent = line.sent.to_string();
    let Some(Usable { on_pick, .. }) = usable else {
        return html! { <g {class} data-sent={sent}>{ shape }</g> };
    };
    html! {
        <g {class} data-sent={sent} id={element_id(line.sent)} role="option" aria-selected={is_selected.to_string()}
            aria-label={(*said).clone()} onclick={on_pick.reform(move |_: MouseEvent| target)}>
            <title>{ (*said).clone() }</title>
            <path class="arrow-reach" d={way(line.from, line.to)} />
            { shape }
        </g>
    }
}

fn way(from: Point, to: Point) -> String {
    format!("M{:.1} {:.1}L{:.1} {:.1}", from.x, from.y, to.x, to.y)
}

/// A line with a head, with a cross if the message is lost, and with a dot while it is under way.
pub(super) fn shape(from: Point, to: Point, end: End, em: f64) -> Html {
    let Point { x, y } = to;
    let length = (x - from.x).hypot(y - from.y).max(0.1);
    let (tip, shaft_end) = match end {
        End::Arrives(_) => {
            let size = (em * 0.68).min(length * 0.7);
            let base = to.toward(from, size / length);
            let across = (y - base.y) * 0.45;
            let down = (base.x - x) * 0.45;
            let d = format!(
                "M{x:.1} {y:.1}L{:.1} {:.1}L{:.1} {:.1}Z",
                base.x + across,
                base.y + down,
                base.x - across,
                base.y - down
            );
            (html! { <path class="tip" {d} /> }, base)
        }
        End::Lost(_) => {
            let half = em * 0.28;
            let whole = em * 0.56;
            let d = format!(
                "M{:.1} {:.1}l{whole:.1} {whole:.1}m0 -{whole:.1}l-{whole:.1} {whole:.1}",
                x - half,
                y - half
            );
            (html! { <path class="loss" {d} /> }, to)
        }
        End::UnderWay => {
            let dot = html! { <circle class="tip" cx={px(x)} cy={px(y)} r={px(em * 0.24)} /> };
            (dot, to)
        }
    };
    html! { <><path class="shaft" d={way(from, shaft_end)} />{ tip }</> }
}

#[derive(PartialEq, Properties)]
pub(super) struct ToldProps {
    pub(super) event: u64,
    pub(super) at: Point,
    pub(super) em: f64,
    pub(super) usable: Usable,
    pub(super) is_selected: bool,
}

/// An event at a lane. It is seen only while it is selected.
#[component]
pub(super) fn Told(props: &ToldProps) -> Html {
    let ToldProps { event, at, em, .. } = *props;
    let store = use_store();
    let is_selected = props.is_selected;
    let said = sentence(&store, props.usable.voice, event);
    html! {
        <circle class={classes!("told-event", is_selected.then_some("selected"))} id={element_id(event)} role="option"
            aria-selected={is_selected.to_string()} aria-label={said} cx={px(at.x)} cy={px(at.y)} r={px(em * 0.9)} />
    }
}
