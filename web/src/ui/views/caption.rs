//! The sentence above the view.

use yew::prelude::*;

use crate::browser::{set_style, shrink_to_fit, use_size};
use crate::model::PageView;
use crate::session::{SessionCommand, use_store, use_view};
use crate::texts;
use crate::ui::headline::{headline, question_context, step_heading};
use crate::ui::widgets::phrase_html;
use crate::words::{self, Phrase};

use super::cluster::is_mesh;
use super::readable::use_readable;
use super::text_width::text_em;

/// The number of characters in two lines on a phone, and on a small projector. Longer sentences
/// have smaller letters, because none is cut.
const TWO_LINES_ON_PHONE: usize = 64;

const TWO_LINES: usize = 104;

/// The number of characters of a heading that fit on one line in large letters.
const ONE_LINE: usize = 36;

/// The size of the letters on the button *Why?*.
const WHY_PX: f64 = 14.0;

#[derive(PartialEq, Properties)]
pub(super) struct CaptionBarProps {
    #[prop_or_default]
    pub(super) onclick: Option<Callback<MouseEvent>>,
    /// The width of the switch between the views, which depends on the language and the system.
    #[prop_or_default]
    pub(super) switch_width: f64,
}

#[component]
pub(super) fn CaptionBar(props: &CaptionBarProps) -> Html {
    let (announced, events) = use_view(|view| {
        let throttled = &view.throttled;
        (throttled.announcement.clone(), throttled.frame.events)
    });
    let (voice, system) = use_view(|view| (view.voice, view.setup.system_kind()));
    let (told, store) = (use_view(headline), use_store());
    let heading = use_view(|view| {
        (view.page == PageView::Presenting)
            .then(|| step_heading(view))
            .flatten()
    });
    let context = use_view(question_context).filter(|_| heading.is_some());
    let asking = context.is_some().then_some("asking");
    let view = store.view();
    let slowest = (view.live && is_mesh(&view)).then(|| {
        store.query(|session| {
            words::workloads::slowest_way(
                session.slowest_broadcast(view.throttled.caption.as_deref())?,
            )
        })
    });
    let sentence = use_readable(slowest.flatten().or(context).or(told));
    let length = sentence
        .as_ref()
        .map_or(0, |sentence: &Phrase| texts::width(&sentence.text()));
    let length = classes!(
        (length > TWO_LINES_ON_PHONE).then_some("long"),
        (length > TWO_LINES).then_some("very-long"),
    );
    let announcement =
        announced.map(|caption| words::sentence(voice, system, &caption.sentence).text());
    let (room, line) = (use_node_ref(), use_node_ref());
    let (around, fitted, size) = (room.clone(), line.clone(), use_size(&room));
    use_effect_with(
        (sentence.clone(), heading.clone(), size, props.switch_width),
        move |(.., switch)| {
            set_style(&around, "--switch", &format!("{switch:.0}px"));
            let why = text_em(texts::views::why()) * WHY_PX;
            set_style(&around, "--why", &format!("{why:.0}px"));
            shrink_to_fit(&fitted);
        },
    );
    html! {
        <header ref={room} class={classes!("headline", asking)} data-testid="event" data-event={events.to_string()}>
            if let Some(point) = heading {
                <h2 class={classes!("step-heading", (texts::width(&point.text()) > ONE_LINE).then_some("long"))} data-testid="step-heading">{ phrase_html(&point) }</h2>
            }
            <p ref={line} class={classes!("sentence", length)} data-testid="sentence" onclick={props.onclick.clone()}>{ for sentence.as_ref().map(phrase_html) }</p>
            <p class="unseen" role="status" aria-live="polite">{ announcement }</p>
            <Broken />
        </header>
    }
}

/// The first broken promise, which leads to its event.
#[component]
fn Broken() -> Html {
    let broken = use_view(|view| {
        let verdicts = view.throttled.promises.iter();
        let broken = verdicts.filter_map(|(promise, broken)| Some((*promise, broken.clone()?)));
        broken.min_by_key(|(_, violation)| violation.at)
    });
    let store = use_store();
    let Some((promise, violation)) = broken else {
        return html! {};
    };
    let onclick = store.on_click(SessionCommand::GoTo(violation.at.0 + 1));
    html! {
        <button type="button" class="broken" data-testid="broken" title={violation.evidence} {onclick}>
            { texts::views::broken(words::promises::name(promise)).text() }
        </button>
    }
}
