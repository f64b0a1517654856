//! What a lesson says about its shown pause.

use glassraft_lessons::lesson::{Pause, PlayedLesson, Text};

use crate::model::{PageView, Screen};
use crate::session::view::View;
use crate::words::{self, Phrase};

impl View {
    /// The heading of the lesson's current step, which states its point, unless the user has left the lesson's script.
    pub fn step_heading(&self) -> Option<Phrase> {
        let lesson = self.throttled.lesson.as_ref().filter(|it| !it.left)?;
        let heading = &lesson.played.steps[lesson.pauses[lesson.current].step].heading;
        // The sentence above a generated question is part of the question.
        let is_about_run = self.posed_question().is_none();
        is_about_run.then(|| words::video::phrase(heading))
    }

    /// The caption beside a lesson's panel: the heading of the step, or the first sentence that explains its answer. Between the pauses the
    /// narrator speaks instead, unless it would use terms that the lesson has yet to introduce.
    pub fn step_point(&self) -> Option<Phrase> {
        let lesson = self.throttled.lesson.as_ref()?;
        let is_wanted = self.has_panel() && (lesson.arrived || lesson.is_for_beginners());
        if !is_wanted {
            return None;
        }
        let heading = self.step_heading()?;
        Some(
            self.answers_point()
                .map_or(heading, |point| words::video::phrase(&point)),
        )
    }

    /// The first sentence that explains the answer to a lesson's question, while it is the caption. The panel shows the rest.
    pub fn answers_point(&self) -> Option<Text> {
        let lesson = self.throttled.lesson.as_ref()?;
        let pause = lesson.pauses[lesson.current];
        let is_caption =
            self.has_panel() && self.step_heading().is_some() && self.why.answer().is_none();
        if !(is_caption && pause.answered && lesson.arrived) {
            return None;
        }
        let question = lesson.played.steps[pause.step].question.as_ref()?;
        Some(question.reveal.text.first()?.split_first_sentence().0)
    }

    /// Whether a lesson's panel stands beside a picture of its run.
    fn has_panel(&self) -> bool {
        self.page != PageView::Presenting
            && self.screen == Screen::Lesson
            && self.lesson_chart().is_none()
    }

    /// What the lesson says at the pause that is shown. The projector has no panel, so this replaces the latest event.
    pub fn step_text(&self) -> Option<Phrase> {
        let lesson = self
            .throttled
            .lesson
            .as_ref()
            .filter(|lesson| lesson.arrived)?;
        self.step_heading()
            .and(pause_text(&lesson.played, lesson.pauses[lesson.current]))
    }
}

/// The text of a step, which follows the introduction in the first one, or the explanation of its answer. `None` for a
/// step that has only a heading.
pub fn pause_text(lesson: &PlayedLesson, pause: Pause) -> Option<Phrase> {
    let step = &lesson.steps[pause.step];
    let answered = if pause.answered {
        step.question.as_ref()
    } else {
        None
    };
    let part = answered.map_or(&step.part, |question| &question.reveal);
    let joined = |texts: &[Text]| texts.iter().map(words::video::phrase).reduce(Phrase::then);
    let intro = if pause.step == 0 && !pause.answered {
        joined(&lesson.intro)
    } else {
        None
    };
    // Even without an explanation, an answer does not stand under an unrelated event.
    let text = joined(&part.text).or(step.question.as_ref().map(|_| Phrase::default()));
    intro
        .into_iter()
        .chain(text)
        .reduce(|first, second| first.and("\n").and(second))
}

#[cfg(all(test, not(target_family = "wasm")))]
mod tests {
    use glassraft_lessons::lecture::{Lecture, built_in_lectures};

    use crate::session::Store;
    use crate::words::lecture_parts::Staging;

    #[test]
    fn no_pause_of_a_lecture_is_captioned_by_the_latest_event() {
        for known in built_in_lectures() {
            let lecture = Lecture::parse(known.source).unwrap();
            for staging in lecture
                .parts()
                .iter()
                .filter_map(|part| Staging::of(part).unwrap())
            {
                let store = Store::still_lesson(staging.lesson);
                let lesson = store.view().throttled.lesson.clone().unwrap();
                for (index, pause) in lesson.pauses.iter().enumerate() {
                    store.show_still_pause(index);
                    let step = &lesson.played.steps[pause.step];
                    let point = match &step.question {
                        Some(question) if pause.answered => &question.reveal.text[0],
                        // A vote fills the screen with its question.
                        Some(_) if step.part.text.is_empty() => continue,
                        _ => &step.part.text[0],
                    };
                    let told = store.view().step_text().unwrap_or_default().text();
                    assert!(told.contains(&point.to_string()), "{point}: {told}");
                }
            }
        }
    }
}
