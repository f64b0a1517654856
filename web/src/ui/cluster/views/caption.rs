//! The sentence above the view.

use glassraft_component::component;
use glassraft_explanation::story::Rank;
use glassraft_world::SystemKind;
use yew::prelude::*;

use crate::browser::{is_desk, set_style, shrink_further, shrink_to_fit, use_size};
use crate::model::PageView;
use crate::session::{LessonView, SessionCommand, View, use_store, use_view};
use crate::texts;
use crate::ui::cluster::why::{AnswerButtons, SurvivalButton, use_answer};
use crate::ui::shared::widgets::{caption_html, phrase_html};
use crate::words::{self, Phrase};

use super::caption_delay::use_readable;
use super::cluster::is_mesh;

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
    let events = use_view(|view| view.throttled.frame.events);
    let announcement = use_view(announcement);
    let has_answer = use_answer().is_some();
    let awaits_forecast = use_view(|view| view.why.awaits_forecast());
    let has_awaited = use_mut_ref(|| false);
    let leader = use_view(|view| {
        if view.seen_by().is_some() {
            return None;
        }
        view.frame.leader().map(|own| own.node)
    });
    let told = use_view(View::caption);
    let store = use_store();
    let heading = use_view(heading);
    let point = use_view(|view| {
        let lesson = view.throttled.lesson.as_ref();
        let is_silent =
            view.step_heading().is_some() && lesson.is_some_and(LessonView::is_for_beginners);
        match view.page {
            _ if view.why.answer().is_some() => None,
            PageView::Presenting => view.step_text().or(is_silent.then(Phrase::default)),
            _ => view.step_point(),
        }
    });
    let view = store.view();
    let slowest = (view.live && is_mesh(&view)).then(|| {
        store.query(|session| {
            words::workloads::slowest_way(
                session
                    .programs()
                    .slowest_broadcast(view.throttled.caption.as_deref())?,
            )
        })
    });
    let room = use_node_ref();
    let line = use_node_ref();
    let around = room.clone();
    let fitted = line.clone();
    let size = use_size(&room);
    // Where the panel's introduction is out of sight, a short one takes the place of a visitor's first caption.
    let is_introduced = use_view(is_first_screen) && size.width > 0.0 && !is_desk();
    let readable = use_readable(slowest.flatten().or(point).or(told));
    let sentence = is_introduced
        .then(|| texts::panel::welcome_briefly().into())
        .or(readable);
    let has_terms = view.explains_terms();
    use_effect_with(
        (
            sentence.clone(),
            heading.clone(),
            size,
            props.switch_width,
            awaits_forecast,
        ),
        move |(.., switch, _)| {
            set_style(&around, "--switch", &format!("{switch:.0}px"));
            // A late forecast takes the room that was kept for it, so the letters of the reason keep their size.
            if has_awaited.replace(awaits_forecast) && has_answer {
                shrink_further(&fitted);
            } else {
                shrink_to_fit(&fitted);
            }
        },
    );
    let onclick = if has_answer {
        None
    } else {
        props.onclick.clone()
    };
    html! {
        <header ref={room} class="headline" data-testid="event" data-event={events.to_string()}>
            if let Some(title) = heading {
                <h2 class="step-heading" data-testid="step-heading">{ phrase_html(&title) }</h2>
            }
            <p ref={line} class="sentence" data-testid="sentence" {onclick}>
                <>{ for sentence.as_ref().map(|words| caption_html(words, leader, has_terms)) }</>
                if awaits_forecast { <span class="forecast-room" data-testid="forecast-room" /> }
                if has_answer { <AnswerButtons /> } else { <SurvivalButton /> }
            </p>
            <p class="unseen" role="status" aria-live="polite">{ announcement.as_ref().map(Phrase::text) }</p>
            <Broken />
        </header>
    }
}

/// What a screen reader says of the caption.
fn announcement(view: &View) -> Option<Phrase> {
    if let Some(refusal) = view.refusal_in_caption() {
        return Some(refusal);
    }
    if let Some(answer) = view.why.answer() {
        return Some(words::why::spoken(answer));
    }
    // Only the story is read out while the run plays, because a screen reader could not keep up with more.
    let is_story =
        view.outcome().is_some() || view.phase().is_some_and(|phase| phase.rank > Rank::Traffic);
    // The panel reads out a lesson.
    ((is_story || !view.playing || view.seen_by().is_some()) && view.step_point().is_none())
        .then(|| view.narration(view.stop_caption()))?
}

/// The heading of a presented lesson's step. Above an answer, the question takes its place.
fn heading(view: &View) -> Option<Phrase> {
    if view.page != PageView::Presenting {
        return None;
    }
    let of_step = view.step_heading()?;
    Some(
        view.why
            .answer()
            .map_or(of_step, |answer| words::why::title(answer)),
    )
}

fn is_first_screen(view: &View) -> bool {
    let run = &view.throttled;
    let is_fresh = run.prepared > 0
        && run.lesson.is_none()
        && run.task.is_none()
        && run.perception.is_none()
        && view.why.answer().is_none()
        && view.is_untouched();
    is_fresh
        && view.page == PageView::Full
        && view.setup.system == SystemKind::Etcd
        && view.nodes() > 1
}

/// The first broken promise, which leads to its event.
#[component]
fn Broken() -> Html {
    let broken = use_view(|view| {
        let verdicts = view.throttled.promises.iter();
        let broken = verdicts.filter_map(|(promise, broken)| Some((*promise, broken.clone()?)));
        let (promise, first) = broken.min_by_key(|(_, violation)| violation.at)?;
        let is_past = first.time < view.now && view.has_restored_rules();
        (!view.shows_safeguard() && view.seen_by().is_none()).then_some((promise, first, is_past))
    });
    let store = use_store();
    let Some((promise, violation, is_past)) = broken else {
        return html! {};
    };
    let onclick = store.on_click(SessionCommand::GoTo(violation.at.0 + 1));
    let name = words::promises::name(promise);
    let label = if is_past {
        texts::views::broken_earlier(name)
    } else {
        texts::views::broken(name)
    };
    html! {
        <button type="button" class={classes!("broken", is_past.then_some("earlier"))} data-testid="broken"
            title={violation.evidence} {onclick}>
            { label.text() }
            { for violation.outside_faults.iter().map(|fault| format!(" ({})", texts::told(&fault.label()))) }
        </button>
    }
}
