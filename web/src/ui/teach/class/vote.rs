//! A question to the class: the view, the answers in letters large enough for the back of the room, and how many have answered. Once the
//! run has shown what happens, the votes stand beside it.

use std::rc::Rc;

use glassraft_component::component;
use glassraft_lessons::lesson::PlayedQuestion;
use yew::prelude::*;

use crate::browser::{self, use_size};
use crate::model::{ClassReport, VotePhase};
use crate::session::{LessonView, SessionCommand, View, use_store, use_view};
use crate::texts::{self, phrase};
use crate::ui::cluster::playback::ThinTimeline;
use crate::ui::cluster::rules::RuleLine;
use crate::ui::cluster::views::Views;
use crate::ui::learn::lessons::{letter, text_html};
use crate::ui::shared::widgets::{Button, Weight, phrase_html, px};

use super::dots_and_bars::{DotArea, bar, dots};

/// The width for which a view of a phone is drawn, in pixels.
pub(super) const PHONE_WIDTH: f64 = 390.0;

/// A question or an answer with more characters than this gets smaller letters, so that it fits.
const LONG_QUESTION: usize = 60;
const LONG_ANSWER: usize = 55;

/// Whether the class votes on the question of the present step, or sees its votes.
pub(crate) fn is_voting(lesson: &LessonView, class: &ClassReport) -> bool {
    let is_there = lesson.arrived || lesson.pauses[lesson.current].answered;
    let question = if is_there && !lesson.left {
        lesson.question_name()
    } else {
        None
    };
    question.is_some_and(|question| class.phase_of(&question).is_some())
}

#[derive(PartialEq, Properties)]
pub(crate) struct VoteProps {
    pub(crate) lesson: LessonView,
    pub(crate) class: Rc<ClassReport>,
}

#[component]
pub(crate) fn Vote(props: &VoteProps) -> Html {
    let VoteProps { lesson, class } = props;
    let on_next = use_store().on_click(SessionCommand::NextPause);
    let phrase = use_view(|view| view.step_heading().or_else(|| view.caption()));
    let context = use_view(View::step_text).filter(|told| !told.0.is_empty());
    let pause = lesson.pauses[lesson.current];
    let name = lesson.question_name().unwrap_or_default();
    let phase = class.phase_of(&name).unwrap_or(VotePhase::Done);
    let Some(question) = &lesson.played.steps[pause.step].question else {
        return html! {};
    };
    let sentence = phrase.as_ref().map(phrase_html);
    let text = text_html(&question.text);
    let (lead, title) = match phase {
        _ if pause.answered => (
            html! {},
            html! { <>{ text }<small data-testid="explanation">{ for context.as_ref().map(phrase_html) }</small></> },
        ),
        VotePhase::First | VotePhase::Done => match &context {
            Some(told) => (
                html! { <span class="context"><b>{ for sentence }</b>{ " · " }{ phrase_html(told) }</span> },
                text,
            ),
            None => (html! { { for sentence } }, text),
        },
        VotePhase::Second => (
            html! { <>{ texts::class::disagree() }{ texts::common::sentence_gap() }{ text }</> },
            texts::class::convince().into(),
        ),
        VotePhase::Agreed => (text, texts::class::agree().into()),
    };
    // In the second vote, the question takes further lines above the title.
    let is_long = !pause.answered
        && (phase == VotePhase::Second || texts::width(&question.text.to_string()) > LONG_QUESTION);
    let votes = if pause.answered && lesson.arrived {
        class.votes_on(&name)
    } else {
        None
    };
    html! {
        <>
            <header class={classes!("ask-head", pause.answered.then_some("shown"))}>
                if !pause.answered {
                    <p class="lead">
                        <span>{ lead }</span>
                        <span class="late">{ texts::class::late() }{ " " }<b>{ for class.address.clone() }</b></span>
                    </p>
                }
                <h2 class={classes!(is_long.then_some("long"))}>{ title }</h2>
            </header>
            <ScaledViews />
            { choices(question, pause.answered && lesson.arrived, votes) }
            if pause.answered { <RuleLine /><ThinTimeline /> } else { <Count class={Rc::clone(class)} {phase} on_next={on_next} /> }
        </>
    }
}

/// The answers. Once they are known, the right one is marked, with the votes for each.
fn choices(question: &PlayedQuestion, is_known: bool, votes: Option<&[Vec<usize>; 2]>) -> Html {
    let all = votes.into_iter().flatten().flatten();
    let most = all.copied().max().unwrap_or(0);
    let has_second = votes.is_some_and(|votes| votes[1].iter().any(|count| *count > 0));
    let row = |vote: usize, index: usize| {
        let count = votes.map_or(0, |votes| votes[vote].get(index).copied().unwrap_or(0));
        let is_last = vote == 1 || !has_second;
        html! {
            <p class={classes!("row", is_last.then_some("last"))}>
                if has_second {
                    <span class="round">
                        { if vote == 0 { texts::class::first_vote() } else { texts::class::second_vote() } }
                    </span>
                }
                { bar(count, most, if is_last { 27.0 } else { 14.0 }) }<b>{ count }</b>
            </p>
        }
    };
    let answer = |(index, text)| {
        let is_right = is_known && index == question.right;
        html! {
            <li key={index} class={classes!(is_right.then_some("right"))} data-testid={format!("choice-{}", index + 1)}>
                <b class="letter">{ letter(index) }</b>
                <div>
                    <p class="text">{ text_html(text) }if is_right { <em>{ texts::lesson_texts::right() }</em> }</p>
                    if votes.is_some() { { row(0, index) } }
                    if votes.is_some() && has_second { { row(1, index) } }
                </div>
            </li>
        }
    };
    let answers = question.answers.iter().enumerate().map(answer);
    let mut texts = question.answers.iter();
    let is_long = texts.any(|text| texts::width(&text.to_string()) > LONG_ANSWER);
    html! {
        <ol class={classes!("choices", is_known.then_some("known"), is_long.then_some("long"))} data-testid="choices">
            { for answers }
        </ol>
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct CountProps {
    pub(super) class: Rc<ClassReport>,
    pub(super) phase: VotePhase,
    pub(super) on_next: Callback<MouseEvent>,
}

/// How many have answered, and what comes next.
#[component]
pub(super) fn Count(props: &CountProps) -> Html {
    let CountProps {
        class,
        phase,
        on_next,
    } = props;
    let again = *phase == VotePhase::Second;
    let is_open = again || *phase == VotePhase::First;
    let area = DotArea {
        width: 216.0,
        height: 60.0,
        pitch: 20.0,
    };
    let answered = if again {
        phrase!(
            texts::class::AnsweredAgain,
            answered = class.answered,
            phones = class.phones
        )
    } else {
        phrase!(
            texts::class::Answered,
            answered = class.answered,
            phones = class.phones
        )
    };
    let label = match phase {
        VotePhase::First => texts::class::close_vote(),
        _ => texts::lesson_texts::show_answer(),
    };
    html! {
        <footer class="count" data-testid="count" data-answered={class.answered.to_string()} data-phones={class.phones.to_string()}>
            <div>
                if is_open {
                    <p role="status">{ phrase_html(&answered) }</p>
                    { dots(class.phones, Some(class.answered), area) }
                }
            </div>
            <Button test_id="class-next" {label} weight={Weight::Primary} class="big" onclick={on_next.clone()}>
                <kbd>{ texts::class::next_key() }</kbd>
            </Button>
        </footer>
    }
}

/// The view as on a phone, enlarged to its place: beside the answers, there is no room for the columns of a projector.
#[component]
fn ScaledViews() -> Html {
    let place = use_node_ref();
    let views = use_node_ref();
    let size = use_size(&place);
    use_effect_with((size, views.clone()), |(size, views)| {
        let scale = (size.width / PHONE_WIDTH).max(0.1);
        for (property, value) in [
            ("width", format!("{}px", px(size.width / scale))),
            ("height", format!("{}px", px(size.height / scale))),
            ("transform", format!("scale({scale:.4})")),
        ] {
            browser::set_style(views, property, &value);
        }
    });
    html! { <div class="scaled-views" ref={place}><div ref={views}><Views /></div></div> }
}
