//! What phones show: the view as a picture, and the texts. Phones need no simulation for that.

use glassraft_component::component;
use glassraft_lessons::lesson::{PlayedLesson, Text};
use wasm_bindgen_futures::spawn_local;
use web_sys::Element;
use yew::prelude::*;

use crate::browser::{self, Size};
use crate::model::{Item, PhoneQuestion, PhoneResult, PhoneScreen, PhoneTexts, Pieces};
use crate::session::{
    LectureState, LessonView, Store, View, pause_text, use_class, use_lecture, use_store, use_view,
};
use crate::texts::{self, Phrase, Piece, phrase};
use crate::ui::cluster::rules::DecidingRule;
use crate::ui::cluster::views::{CONTROLS, DisplayKind, picture_or_chart};
use crate::ui::learn::experiment::finish_trials;
use crate::ui::teach::slide::SlideTexts;
use crate::words;

use super::languages::{languages, send};

/// How long the view has to stand still before phones get it, in ms.
const SETTLED_MS: u32 = 120;

/// The drawing, as a CSS selector.
const DRAWING: &str = ".for-phones .picture > div > svg";

/// The view on a phone.
const SIZE: Size = Size {
    width: 390.0,
    height: 320.0,
};

/// Sends what phones show whenever the run stands still.
#[component]
pub(crate) fn ForPhones() -> Html {
    let store = use_store();
    let talk = use_lecture(|lecture, _| lecture.talk().clone());
    let shown = use_class(|class, view| {
        let lesson = view.throttled.lesson.clone();
        let moment = (view.runs, view.throttled.frame.events, view.picture);
        let look = (view.theme, languages(class, view));
        (lesson, moment, look, view.caption(), view.playing)
    });
    let place = use_node_ref();
    let drawn_in = place.clone();
    let awaits_chart = use_unfinished_chart();
    use_effect_with(
        (shown, talk, awaits_chart),
        move |((.., is_playing), ..)| {
            let make = async move |from: &Store| {
                let view = from.view();
                match SlideTexts::shown(&from.lecture(), &view) {
                    Some(slide) => Some(slide_screen(&from.lecture(), &view, &slide)),
                    None if awaits_chart || view.asks_without_picture() => {
                        screen(from, String::new())
                    }
                    None => screen(from, picture(from, &drawn_in).await?),
                }
            };
            let sending = (!is_playing).then(|| send(store, SETTLED_MS, make));
            move || drop(sending)
        },
    );
    html! { <div class="for-phones card views" aria-hidden="true" inert=true><div class="picture" ref={place} /></div> }
}

/// Whether the lesson shows a chart whose trials are still running. Until they end, phones get only the texts.
#[hook]
fn use_unfinished_chart() -> bool {
    let store = use_store();
    let chart = use_view(View::lesson_chart);
    let finished = use_state_eq(|| None);
    let set = finished.setter();
    use_effect_with(chart.clone(), move |shown| {
        if let Some(wanted) = shown.clone() {
            spawn_local(async move {
                let is_shown = || store.view().lesson_chart().as_ref() == Some(&wanted);
                finish_trials(wanted.clone(), is_shown).await;
                if is_shown() {
                    set.set(Some(wanted));
                }
            });
        }
    });
    chart.is_some() && chart != *finished
}

/// The view as an SVG file. It is drawn in the page, whose style rules give it its colours.
async fn picture(store: &Store, place: &NodeRef) -> Option<String> {
    let content = html! {
        <ContextProvider<Store> context={store.clone()}>
            { picture_or_chart(&store.view(), DisplayKind::Page, SIZE) }
        </ContextProvider<Store>>
    };
    let read = || browser::svg_file(DRAWING, CONTROLS, texts::language(), "", "");
    let root = place.cast::<Element>()?;
    browser::draw_at_once(&root, content, read).await
}

/// What the phones show; `None` without a lesson.
fn screen(store: &Store, picture: String) -> Option<PhoneScreen> {
    let view = store.view();
    let lesson = view.throttled.lesson.as_ref()?;
    let item = lesson.lesson.map(Item::Lesson);
    let mut played = (*lesson.played).clone();
    played.translate(&words::lessons::translation(item));
    let title = played.title.to_string();
    let pause = lesson.pauses[lesson.current];
    let step = &played.steps[pause.step];
    let has_come = lesson.arrived && !lesson.left;
    let question = if has_come {
        step.question.as_ref()
    } else {
        None
    };
    let result = if pause.answered {
        question.map(|question| PhoneResult {
            right: vec![question.right],
            reason: pieces_of_phrase(&pause_text(&played, pause).unwrap_or_default()),
            run: if view.asks_without_picture() {
                None
            } else {
                store.run_so_far()
            },
        })
    } else {
        None
    };
    let offered = question.map(|asked| asked.answers.len());
    let named = lesson.question_name().zip(offered);
    Some(PhoneScreen {
        lesson: name_for_votes(&store.lecture(), &view),
        texts: PhoneTexts {
            title,
            step: phrase!(
                texts::lesson_texts::Step,
                step = pause.step + 1,
                steps = lesson.played.steps.len()
            )
            .text(),
            dark: view.is_dark(),
            sentence: sentence(&view, lesson, &played),
            question: question
                .map(|question| pieces(&question.text))
                .unwrap_or_default(),
            answers: question.map_or_else(Vec::new, |question| {
                question.answers.iter().map(pieces).collect()
            }),
        },
        picture,
        question: named.map(|(name, answers)| PhoneQuestion { name, answers }),
        result,
        translations: Vec::new(),
    })
}

/// The name under which the votes are kept. Generated lessons often share a title, so that is the last resort.
fn name_for_votes(lecture: &LectureState, view: &View) -> String {
    let plan = lecture.plan().filter(|it| it.run.is_some());
    match (plan, view.exercise(), &view.throttled.lesson) {
        (Some(plan), ..) => format!("{} {}", plan.place.part, plan.lecture.title()),
        (_, Some(exercise), _) => exercise.question.id().to_string(),
        (.., Some(lesson)) => lesson
            .lesson
            .map_or_else(|| lesson.played.title.original(), |it| it.name.to_owned()),
        _ => String::new(),
    }
}

fn slide_screen(lecture: &LectureState, view: &View, slide: &SlideTexts) -> PhoneScreen {
    let mut sentence = vec![(slide.title.text(), "heading")];
    sentence.extend(slide.lines.iter().map(|(marker, text)| match marker {
        Some(sign) => (format!("{sign} {text}"), "line"),
        None => (text.to_string(), "line"),
    }));
    let plan = lecture.followed_plan(view);
    let title =
        plan.map(|it| words::lecture_parts::title(&words::lecture_parts::part(it, 0)).text());
    PhoneScreen {
        lesson: name_for_votes(lecture, view),
        texts: PhoneTexts {
            title: title.unwrap_or_default(),
            dark: view.is_dark(),
            sentence,
            ..PhoneTexts::default()
        },
        picture: String::new(),
        question: None,
        result: None,
        translations: Vec::new(),
    }
}

/// The step's heading and text, and the rule that has decided the shown moment. A question or the explanation of its
/// answer takes the room of the text. `played` is the lesson in the phone's language.
fn sentence(view: &View, lesson: &LessonView, played: &PlayedLesson) -> Pieces {
    if view.asks_without_picture() {
        return Vec::new();
    }
    let pause = lesson.pauses[lesson.current];
    let step = &played.steps[pause.step];
    let mut pieces = Vec::from_iter(
        view.step_heading()
            .map(|_| (step.heading.to_string(), "heading")),
    );
    let told = if pieces.is_empty() || !lesson.arrived {
        view.caption()
    } else {
        if step.question.is_none() {
            pause_text(played, pause)
        } else {
            None
        }
    };
    pieces.extend(told.iter().flat_map(pieces_of_phrase));
    if let Some(rule) = DecidingRule::of(view) {
        let kind = if rule.is_broken { "broken" } else { "rule" };
        pieces.extend([(rule.text().to_owned(), kind), (rule.values, "values")]);
    }
    pieces
}

pub(super) fn pieces(text: &Text) -> Pieces {
    pieces_of_phrase(&words::video::phrase(text))
}

fn pieces_of_phrase(phrase: &Phrase) -> Pieces {
    let pieces = phrase.0.iter().map(|piece| match piece {
        Piece::Text(text) => (text.clone(), ""),
        Piece::Node(node) => (node.to_string(), "node"),
        Piece::Code(text) => (text.clone(), "code"),
        Piece::Strong(text) => (text.clone(), "strong"),
        Piece::Lesson(term, _) => ((*term).to_owned(), ""),
    });
    pieces.collect()
}
