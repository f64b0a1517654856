//! The sentence about what is shown: above the view, and as the title of its pictures.

use glassraft_base::Micros;
use glassraft_lessons::scene::{Pause, PlayedScene, Text};

use crate::model::{PageView, Screen};
use crate::session::View;
use crate::ui::cluster::rules;
use crate::words::{self, Phrase};

/// How long a violated property stays the subject of the caption and the chart, in µs.
pub(crate) const BROKEN_SHOWN_US: Micros = 1_000_000;

/// The heading of the lesson's current step, which states its point, unless the user has left the lesson's script.
pub(crate) fn step_heading(view: &View) -> Option<Phrase> {
    let scene = view.throttled.lesson.as_ref().filter(|it| !it.left)?;
    let heading = &scene.played.steps[scene.pauses[scene.current].step].heading;
    // The sentence above a generated question is part of the question.
    let is_about_run = view.posed_question().is_none();
    is_about_run.then(|| words::video::phrase(heading))
}

/// The caption beside a lesson's panel: the heading of the step, or the first sentence that explains its answer. Between the pauses the
/// narrator speaks instead, unless it would use terms that the lesson has yet to introduce.
pub(crate) fn step_point(view: &View) -> Option<Phrase> {
    let scene = view.throttled.lesson.as_ref()?;
    let is_wanted = has_panel(view) && (scene.arrived || scene.is_for_beginners());
    if !is_wanted {
        return None;
    }
    let heading = step_heading(view)?;
    Some(answers_point(view).map_or(heading, |point| words::video::phrase(&point)))
}

/// The first sentence that explains the answer to a lesson's question, while it is the caption. The panel shows the rest.
pub(crate) fn answers_point(view: &View) -> Option<Text> {
    let scene = view.throttled.lesson.as_ref()?;
    let pause = scene.pauses[scene.current];
    let is_caption = has_panel(view) && step_heading(view).is_some() && view.why.answer().is_none();
    if !(is_caption && pause.answered && scene.arrived) {
        return None;
    }
    let question = scene.played.steps[pause.step].question.as_ref()?;
    Some(question.reveal.text.first()?.split_first_sentence().0)
}

/// Whether a lesson's panel stands beside a picture of its run.
fn has_panel(view: &View) -> bool {
    view.page != PageView::Presenting && view.screen == Screen::Run && view.lesson_chart().is_none()
}

/// What the lesson says at the pause that is shown. The projector has no panel, so this replaces the latest event.
pub(crate) fn step_text(view: &View) -> Option<Phrase> {
    let scene = view
        .throttled
        .lesson
        .as_ref()
        .filter(|scene| scene.arrived)?;
    step_heading(view).and(pause_text(&scene.played, scene.pauses[scene.current]))
}

/// The text of a step, which follows the introduction in the first one, or the explanation of its answer. `None` for a
/// step that has only a heading.
pub(crate) fn pause_text(lesson: &PlayedScene, pause: Pause) -> Option<Phrase> {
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

/// The answer to the user's question, or else what has happened and what follows from it.
pub(crate) fn current_caption(view: &View) -> Option<Phrase> {
    if let Some(answer) = view.why.answer() {
        return Some(words::why::caption(answer));
    }
    if let Some(chart) = view.lesson_chart() {
        return Some(words::experiment::title(chart.kind()).into());
    }
    if let Some((draft, revealed)) = view.voted_table() {
        return Some(words::log_table::vote_headline(&draft.answered, revealed));
    }
    if let Some(question) = view.posed_question() {
        return Some(words::practice::prompt(&question));
    }
    if let Some(report) = view.report() {
        return Some(words::real_cluster::headline(report));
    }
    if let Some(explained) = explained(view) {
        return Some(explained);
    }
    view.narration(rules::rule_caption(view))
}

/// The operations that no order explains, or the moment that helps to explain them. While the programs are paused,
/// nothing else matters to a student whose program has lost a write.
fn explained(view: &View) -> Option<Phrase> {
    let explanation = view.throttled.explanation.as_ref()?;
    let broken = explanation.at;
    let events = view.throttled.frame.events;
    let is_recent =
        view.throttled.stands_still() || view.throttled.now < broken.at + BROKEN_SHOWN_US;
    if let Some(lost) = &explanation.lost
        && events > broken.event.0
        && is_recent
    {
        return Some(words::violation::headline(lost));
    }
    let mut moments = explanation.moments.iter();
    let shown = moments.find(|moment| moment.when.event.0 + 1 == events)?;
    words::violation::moment(&shown.what)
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
                let scene = store.view().throttled.lesson.clone().unwrap();
                for (index, pause) in scene.pauses.iter().enumerate() {
                    store.show_still_pause(index);
                    let step = &scene.played.steps[pause.step];
                    let point = match &step.question {
                        Some(question) if pause.answered => &question.reveal.text[0],
                        // A vote fills the screen with its question.
                        Some(_) if step.part.text.is_empty() => continue,
                        _ => &step.part.text[0],
                    };
                    let told = super::step_text(&store.view()).unwrap_or_default().text();
                    assert!(told.contains(&point.to_string()), "{point}: {told}");
                }
            }
        }
    }
}
