//! The texts of films and handouts.

use glassraft_core::narration::Subject;
use glassraft_core::scene::{Pause, PlayedScene, SpanStyle, Text};
use glassraft_core::world::SystemKind;

use crate::model::{FilmFormat, FilmSubject, StepName};
use crate::texts::{self, Phrase, Piece, film, numbers::seconds, phrase};

use super::shared::named;

/// What can be chosen.
pub(crate) fn subject(subject: FilmSubject) -> &'static str {
    match subject {
        FilmSubject::Write => film::this_write(),
        FilmSubject::Election => film::this_election(),
        FilmSubject::Recent => film::last_seconds(),
        FilmSubject::Lesson => film::the_lesson(),
    }
}

/// Why it cannot be chosen.
pub(crate) fn missing(subject: FilmSubject) -> &'static str {
    match subject {
        FilmSubject::Lesson => film::none_open(),
        _ => film::none_found(),
    }
}

/// The title of a film. `written` is the subject of its write, and `lesson` the title of its scene.
pub(crate) fn title(subject: FilmSubject, written: Option<&Subject>, lesson: &str) -> Phrase {
    match (subject, written) {
        (_, Some(written)) => film::way_of(named(written)),
        (FilmSubject::Election, _) => film::an_election().into(),
        (FilmSubject::Lesson, _) => lesson.into(),
        _ => film::the_last_seconds().into(),
    }
}

/// The few words below the picture of a step.
pub(crate) fn step(system: SystemKind, name: StepName) -> Phrase {
    match name {
        StepName::Logged => film::logged(system),
        StepName::Copies(count) => phrase!(film::Copies, count, system),
        StepName::Majority(count) => film::majority(count),
        StepName::Committed => film::committed().into(),
        StepName::Applied(count) => film::applied(count),
        StepName::Failed => film::failed().into(),
        StepName::Fault => film::fault().into(),
        StepName::Asks(node) => film::asks(node),
        StepName::Votes(node) => film::votes(node),
        StepName::Refuses(node) => film::refuses(node),
        StepName::Leads(node) => film::leads(node),
        StepName::Time(at) => film::time(seconds(at, 1)),
        StepName::Lesson(step) => film::step(step + 1),
        StepName::Question => film::question().into(),
        StepName::Remember => texts::scenes::remember().into(),
    }
}

/// The name of a format, for a film with this number of steps.
pub(crate) fn format(format: FilmFormat, steps: usize) -> String {
    match format {
        FilmFormat::Gif => "GIF".to_owned(),
        FilmFormat::Mp4 => "MP4".to_owned(),
        FilmFormat::WebM => "WebM".to_owned(),
        FilmFormat::Pictures => film::pictures(steps).text(),
    }
}

/// What a format is good for.
pub(crate) fn format_note(format: FilmFormat) -> &'static str {
    match format {
        FilmFormat::Gif => film::gif_note(),
        FilmFormat::Mp4 => film::mp4_note(),
        FilmFormat::WebM => film::webm_note(),
        FilmFormat::Pictures => film::pictures_note(),
    }
}

/// A text of a scene.
pub(crate) fn phrase(text: &Text) -> Phrase {
    let pieces = text.spans.iter().map(|span| match span.style {
        SpanStyle::Plain => Piece::Text(span.text.clone()),
        SpanStyle::Strong => Piece::Strong(span.text.clone()),
        SpanStyle::Code => Piece::Code(span.text.clone()),
    });
    Phrase(pieces.collect())
}

/// A heading on a line of its own, and paragraphs below it.
fn headed(heading: String, paragraphs: &[Text]) -> Phrase {
    let first = Phrase::from(Piece::Strong(heading)).and("\n");
    let add = |all: Phrase, paragraph| all.and(phrase(paragraph)).then("");
    paragraphs.iter().fold(first, add)
}

/// The first text in the film of a lesson.
pub(crate) fn opening(scene: &PlayedScene) -> Phrase {
    headed(scene.title.to_string(), &scene.intro)
}

/// The texts at a pause, one after the other.
pub(crate) fn pause(scene: &PlayedScene, pause: Pause) -> Vec<Phrase> {
    let step = &scene.steps[pause.step];
    let told = headed(step.heading.to_string(), &step.part.text);
    match &step.question {
        None => vec![told],
        Some(question) if pause.answered => {
            let right = film::right_answer(question.answers[question.right].to_string());
            vec![headed(right.text(), &question.reveal.text)]
        }
        Some(question) => {
            let asked = Phrase::from(Piece::Strong(question.text.to_string()));
            let add = |all: Phrase, (letter, answer): (char, &Text)| {
                all.and(format!("\n{letter}: ")).and(phrase(answer))
            };
            vec![told, ('A'..='Z').zip(&question.answers).fold(asked, add)]
        }
    }
}

/// The last text in the film of a lesson.
pub(crate) fn closing(scene: &PlayedScene) -> Option<Phrase> {
    let remember = std::slice::from_ref(scene.remember.as_ref()?);
    Some(headed(texts::scenes::remember().to_owned(), remember))
}
