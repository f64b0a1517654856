//! The texts of videos and handouts.

use glassraft_explanation::narration::Subject;
use glassraft_lessons::lesson::{Pause, PlayedLesson, SpanStyle, Text};

use crate::cluster::captions::phases;
use crate::model::{StepName, VideoFormat, VideoSubject};
use crate::texts::{self, Phrase, Piece, numbers::seconds, video};

use super::names::named;

/// The name of a subject that the user can choose for a video.
pub fn subject(subject: VideoSubject) -> &'static str {
    match subject {
        VideoSubject::Write => video::this_write(),
        VideoSubject::Election => video::this_election(),
        VideoSubject::Recent => video::last_seconds(),
        VideoSubject::Lesson => video::the_lesson(),
    }
}

/// Why a subject cannot be chosen for a video.
pub fn missing(subject: VideoSubject) -> &'static str {
    match subject {
        VideoSubject::Lesson => video::none_open(),
        _ => video::none_found(),
    }
}

/// The title of a video. `written` is the subject of its write, and `lesson` the title of its lesson.
pub fn title(subject: VideoSubject, written: Option<&Subject>, lesson: &str) -> Phrase {
    match (subject, written) {
        (_, Some(written)) => video::way_of(named(written)),
        (VideoSubject::Election, _) => video::an_election().into(),
        (VideoSubject::Lesson, _) => lesson.into(),
        _ => video::the_last_seconds().into(),
    }
}

/// The few words below the picture of a step.
pub fn step(name: StepName) -> Phrase {
    match name {
        StepName::Stage(stage) => phases::title(stage).into(),
        StepName::Time(at) => video::time(seconds(at, 1)),
        StepName::Lesson(step) => video::step(step + 1),
        StepName::Question => video::question().into(),
        StepName::Remember => texts::lesson_texts::remember().into(),
    }
}

/// The name of a format, for a video with this number of steps.
pub fn format(format: VideoFormat, steps: usize) -> String {
    match format {
        VideoFormat::Gif => "GIF".to_owned(),
        VideoFormat::Mp4 => "MP4".to_owned(),
        VideoFormat::WebM => "WebM".to_owned(),
        VideoFormat::Pictures => video::pictures(steps).text(),
    }
}

/// What a format is good for.
pub fn format_note(format: VideoFormat) -> &'static str {
    match format {
        VideoFormat::Gif => video::gif_note(),
        VideoFormat::Mp4 => video::mp4_note(),
        VideoFormat::WebM => video::webm_note(),
        VideoFormat::Pictures => video::pictures_note(),
    }
}

/// A text of a lesson.
pub fn phrase(text: &Text) -> Phrase {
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

/// The first text in the video of a lesson.
pub fn opening(lesson: &PlayedLesson) -> Phrase {
    headed(lesson.title.to_string(), &lesson.intro)
}

/// The texts at a pause, one after the other.
pub fn pause(lesson: &PlayedLesson, pause: Pause) -> Vec<Phrase> {
    let step = &lesson.steps[pause.step];
    let told = headed(step.heading.to_string(), &step.part.text);
    match &step.question {
        None => vec![told],
        Some(question) if pause.answered => {
            let right = video::right_answer(question.answers[question.right].to_string());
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

/// The last text in the video of a lesson.
pub fn closing(lesson: &PlayedLesson) -> Option<Phrase> {
    let remember = std::slice::from_ref(lesson.remember.as_ref()?);
    Some(headed(texts::lesson_texts::remember().to_owned(), remember))
}
