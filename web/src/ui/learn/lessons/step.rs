//! The panel of the lesson that plays: the present step with its text, commands and question.
//!
//! Question, reply, sentence to remember and buttons are always in sight. The text between them gives way.

use std::rc::Rc;

use glassraft_component::component;
use glassraft_console::ConsoleEntry;
use glassraft_lessons::lesson::PlayedPart;
use web_sys::Element;
use yew::prelude::*;

use crate::browser;
use crate::model::{Destination, Item, QuizQuestion, Screen};
use crate::session::{LearnCommand, LessonView, SessionCommand, Store, View, use_store, use_view};
use crate::texts::{self, phrase};
use crate::ui::learn::rules_on_request::use_rules_on_request;
use crate::ui::shared::widgets::{Button, use_lost_focus};
use crate::words::{self, clipped};

use super::chapter_end::ChapterEnd;
use super::fit::use_fitted_text;
use super::question::question_html;
use super::text::{command_html, paragraphs, paragraphs_with_terms, remember_html, text_html};

/// The most characters of the command that summarises a step's folded list of commands.
const MAX_LINE_CHARS: usize = 80;

#[derive(PartialEq, Properties)]
pub(crate) struct LessonPanelProps {
    pub(crate) lesson: LessonView,
    /// Whether to leave out the buttons, which an embedded page has below.
    #[prop_or_default]
    pub(crate) embedded: bool,
}

#[component]
pub(crate) fn LessonPanel(props: &LessonPanelProps) -> Html {
    let store = use_store();
    let playing = use_view(|view| view.playing);
    // The commands would tell what a single node cannot know.
    let sees_all = use_view(|view| view.seen_by().is_none());
    let shown = &props.lesson;
    let pause = shown.pauses[shown.current];
    let step = &shown.played.steps[pause.step];
    let is_at_end = shown.arrived && shown.current + 1 == shown.pauses.len();
    let progress = use_view(|view| Rc::clone(&view.progress));
    let lesson = if is_at_end {
        shown.lesson.map(Item::Lesson)
    } else {
        None
    };
    // The first chapter ends with a summary, but only for a learner who has taken all of its lessons.
    let is_last_of_chapter = lesson.is_some_and(Item::ends_first_chapter);
    let left_out = Item::first_chapter()
        .find(|item| is_last_of_chapter && Some(*item) != lesson && !progress.is_done(*item));
    let next = left_out.or_else(|| lesson?.following().next());
    // The answer is known once the run has shown it.
    let answered = pause.answered && shown.arrived;
    let question = step.question.as_ref();
    let part = match question {
        Some(question) if pause.answered => &question.reveal,
        _ => &step.part,
    };
    let shown_question = if pause.answered || shown.arrived {
        question
    } else {
        None
    };
    let guess = shown.guesses.get(&pause.step).copied();
    let point = use_view(View::answers_point);
    let mut explanation = if answered { part } else { &step.part }.text.clone();
    if point.is_some()
        && let Some(first) = explanation.first_mut()
    {
        *first = first.split_first_sentence().1;
    }
    explanation.retain(|paragraph| !paragraph.to_string().is_empty());
    let is_first = pause.step == 0 && !pause.answered;
    // With a question, there is no room for the heading beside the topic of the lesson.
    let has_topic = is_first && !shown.played.intro.is_empty();
    let (is_caption, has_terms) = use_view(|view| {
        (
            view.screen == Screen::Lesson && view.lesson_chart().is_none(),
            view.explains_terms(),
        )
    });
    let has_heading = !(is_caption && !shown.left || has_topic && shown_question.is_some());
    let asked = shown_question.map(|shown| question_html(&store, shown, guess, answered));
    // The reply stands in place of the heading, and the text below explains it.
    let (reply, open) = if answered {
        (asked, None)
    } else {
        (None, asked)
    };
    let remember = if is_at_end {
        shown.played.remember.as_ref()
    } else {
        None
    };
    let is_wrong = answered && guess.is_some() && guess != question.map(|asked| asked.right);
    let comes_back = is_wrong
        && shown.lesson.is_some_and(|lesson| {
            progress.comes_back(QuizQuestion {
                lesson,
                step: pause.step,
            })
        });
    let panel = use_lost_focus();
    let body = use_fitted_text();
    let rules = use_rules_on_request();
    // In a very low window, the whole body of a step scrolls, and each pause begins at its top.
    use_effect_with((body.clone(), shown.current, answered), |(scrolled, ..)| {
        scrolled
            .cast::<Element>()
            .inspect(|element| element.set_scroll_top(0));
    });
    let is_summing_up = use_state_eq(|| false);
    let ends_chapter = is_last_of_chapter && left_out.is_none() && !shown.left && !props.embedded;
    if !ends_chapter {
        is_summing_up.set(false);
    }
    let sum_up = |is_on: bool| {
        let set = is_summing_up.setter();
        Callback::from(move |_| set.set(is_on))
    };
    if ends_chapter && *is_summing_up {
        return html! { <ChapterEnd {next} on_back={sum_up(false)} /> };
    }
    html! {
        <section class={classes!("lesson", shown.is_for_beginners().then_some("for-beginners"))} ref={panel}
            aria-label={shown.played.title.to_string()} data-testid="lesson"
            data-step={(pause.step + 1).to_string()}
            data-pause={(shown.current + 1).to_string()} data-pauses={shown.pauses.len().to_string()}
            data-arrived={shown.arrived.to_string()} data-left={shown.left.to_string()}>
            <header class="steps">
                <p>{ phrase!(texts::lesson_texts::Step, step = pause.step + 1, steps = shown.played.steps.len()).text() }</p>
                { step_marks(shown) }
            </header>
            // One region for screen readers, which always exists.
            <div class="lesson-body" ref={body} aria-live="polite">
                if let Some(reply) = reply { <h2 class="unseen">{ text_html(&step.heading) }</h2>{ reply } }
                // The key makes Yew recreate this element for each step, so that its text begins scrolled to the top.
                <div key={shown.current} class="lesson-text scroller" tabindex={(!shown.is_plain()).then_some("0")}>
                    if !answered { <h2 class={classes!((!has_heading).then_some("unseen"))}>{ text_html(&step.heading) }</h2> }
                    if has_topic { <div class="topic">{ paragraphs(&shown.played.intro) }</div> }
                    <div class="explanation" data-testid="explanation">
                        // The caption shows this sentence, but only the panel is read out.
                        if let Some(point) = point { <p class="unseen">{ text_html(&point) }</p> }
                        <>{ if has_terms { paragraphs_with_terms(&explanation) } else { paragraphs(&explanation) } }</>
                    </div>
                    if comes_back { <p class="comes-back" data-testid="comes-back">{ texts::quiz::comes_back() }</p> }
                    if sees_all && !shown.is_for_beginners() {
                        { commands(part, &step.part, answered || !pause.answered && shown.arrived) }{ rules }
                    }
                </div>
                if let Some(open) = open { { open } }
                { remember.map(remember_html) }
            </div>
            if !props.embedded { { buttons(&store, shown, playing, next, ends_chapter.then(|| sum_up(true))) } }
        </section>
    }
}

/// The commands of a step in one expandable line. `before` is the part up to the question. While the run plays
/// on, its commands have printed nothing more.
fn commands(part: &PlayedPart, before: &PlayedPart, ended: bool) -> Html {
    let Some(last) = part.entries.last() else {
        return html! {};
    };
    let command = |entry: &Rc<ConsoleEntry>| {
        let asked = before.entries.iter().find(|before| before.id == entry.id);
        match asked {
            Some(asked) if !ended => command_html(asked, true),
            _ => command_html(entry, ended),
        }
    };
    let line = last.line.lines().next().unwrap_or_default();
    html! {
        <details class="ran">
            <summary>
                <code>{ clipped(line.trim_end_matches(" &"), MAX_LINE_CHARS) }</code>
                <span>{ texts::lesson_texts::commands(part.entries.len()).text() }</span>
            </summary>
            { for part.entries.iter().map(command) }
        </details>
    }
}

/// A mark for each step: those before, the present one, and those that follow.
fn step_marks(lesson: &LessonView) -> Html {
    let present = lesson.pauses[lesson.current].step;
    let mark = |step: usize| html! { <i key={step} class={step_class(step, present)} /> };
    html! { <span class="progress" aria-hidden="true">{ for (0..lesson.played.steps.len()).map(mark) }</span> }
}

pub(crate) fn step_class(step: usize, present: usize) -> &'static str {
    match step.cmp(&present) {
        std::cmp::Ordering::Less => "done",
        std::cmp::Ordering::Equal => "present",
        std::cmp::Ordering::Greater => "ahead",
    }
}

/// The label and the command of the button that ends a lesson which nothing follows.
fn way_out(screen: &Screen) -> (String, SessionCommand) {
    let label = match screen {
        Screen::ExploreLesson(_) => texts::explore::back(),
        Screen::ChangeLesson(_) => texts::rule_changes::back(),
        Screen::TableExample | Screen::TableVote => texts::log_table::back(),
        Screen::Practice(_) => texts::practice::back(),
        _ => {
            return (
                texts::learn::to_path().to_owned(),
                SessionCommand::Go(Destination::Learn),
            );
        }
    };
    (label.to_owned(), SessionCommand::LeaveLesson)
}

/// The buttons below a step. `next` is what follows on the path, once the lesson has ended. If the chapter ends with it, `sum_up` comes
/// first.
fn buttons(
    store: &Store,
    lesson: &LessonView,
    playing: bool,
    next: Option<Item>,
    sum_up: Option<Callback<MouseEvent>>,
) -> Html {
    let pause = lesson.pauses[lesson.current];
    let is_last = lesson.current + 1 == lesson.pauses.len();
    let title = if lesson.left || sum_up.is_some() {
        None
    } else {
        next.map(words::lessons::title)
    };
    let (label, command) = match (lesson.left, lesson.arrived, playing) {
        (true, ..) => (
            texts::lesson_texts::return_to_step(pause.step + 1).text(),
            SessionCommand::ReturnToLesson,
        ),
        (_, false, true) => (
            texts::lesson_texts::skip().to_owned(),
            SessionCommand::NextPause,
        ),
        (_, false, false) => (
            texts::lesson_texts::play().to_owned(),
            SessionCommand::TogglePlay,
        ),
        (_, true, _) if is_last => match next {
            Some(next) => (
                words::course::next(next).to_owned(),
                SessionCommand::Learn(LearnCommand::Open(next)),
            ),
            None => way_out(&store.view().screen),
        },
        _ if lesson.waits_for_answer() => (
            texts::lesson_texts::show_answer().to_owned(),
            SessionCommand::NextPause,
        ),
        (_, true, _) => (
            texts::lesson_texts::next().to_owned(),
            SessionCommand::NextPause,
        ),
    };
    let is_skipping = !lesson.arrived && playing;
    // One more click on the large button must not give the answer away.
    let needs_guess = lesson.needs_guess();
    let (label, onclick) = match sum_up {
        Some(sum_up) => (texts::lesson_texts::finish_chapter().to_owned(), sum_up),
        // In a very low window, the answers may be out of sight.
        None if needs_guess => (
            texts::lesson_texts::choose_answer().to_owned(),
            Callback::from(|_| browser::scroll_to_named_once_drawn("lesson-answers")),
        ),
        None => (label, store.on_click(command)),
    };
    let is_at_start = lesson.current == 0 && !lesson.left;
    // A beginner's first screen has no button that cannot be used yet.
    let is_bare = is_at_start && lesson.is_plain();
    let has_key = !(lesson.left || needs_guess || is_last && lesson.arrived);
    html! {
        <div class="lesson-buttons">
            if !is_bare {
                <Button test_id="lesson-back" label={texts::lesson_texts::back()} repeats=true
                    onclick={store.on_click(SessionCommand::PreviousPause)} is_disabled={is_at_start && lesson.arrived} />
            }
            if needs_guess {
                <Button test_id="lesson-reveal" label={texts::lesson_texts::no_guess()} title={texts::lesson_texts::no_guess_hint()}
                    onclick={store.on_click(SessionCommand::NextPause)} />
            }
            if !(needs_guess && is_bare) {
                <button type="button" class="primary" data-testid="lesson-next" data-repeats="true" aria-disabled={needs_guess.to_string()}
                    {onclick}>
                    { label }
                    if let Some(title) = title { { " " }<small>{ title }</small> }
                    if has_key { <kbd>{ if is_skipping { "→" } else { texts::lesson_texts::space_key() } }</kbd> }
                </button>
            }
        </div>
    }
}
