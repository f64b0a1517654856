//! The sentence about what is shown: above the view, and as the title of its pictures.

use glassraft_core::base::Micros;

use crate::session::{SceneView, View};
use crate::ui::rules;
use crate::words::{self, Phrase};

/// A broken promise is the subject of the page for this long, in µs.
pub(crate) const BROKEN_SHOWN_US: Micros = 1_000_000;

/// The heading of the lesson's current step, which states its point, unless the user has left the lesson's script.
pub(crate) fn step_heading(view: &View) -> Option<Phrase> {
    let scene = view.throttled.scene.as_ref().filter(|it| !it.left)?;
    let heading = &scene.played.steps[scene.pauses[scene.current].step].heading;
    // The sentence above a table or a generated question is part of the question.
    let is_about_run = view.voted_table().is_none() && view.posed_question().is_none();
    is_about_run.then(|| words::video::phrase(heading))
}

/// The text that leads up to the open question, which often makes no sense without it.
pub(crate) fn question_context(view: &View) -> Option<Phrase> {
    let scene = view
        .throttled
        .scene
        .as_ref()
        .filter(|it| it.waits_for_answer())?;
    let paragraphs = &scene.played.steps[scene.pauses[scene.current].step]
        .part
        .text;
    step_heading(view).and(
        paragraphs
            .iter()
            .map(words::video::phrase)
            .reduce(Phrase::then),
    )
}

/// What stands above a question on which the class votes.
pub(crate) fn above_vote(view: &View) -> Option<Phrase> {
    step_heading(view).or_else(|| headline(view))
}

/// What has happened, and what follows from it.
pub(crate) fn headline(view: &View) -> Option<Phrase> {
    if let Some((draft, revealed)) = view.voted_table() {
        return Some(words::what_if::vote_headline(&draft.answered, revealed));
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
    if let Some(step) = rules::headline(view) {
        return Some(step);
    }
    let caption = view.throttled.caption.as_ref()?;
    let system = view.setup.system_kind();
    let sentence = words::sentence(view.voice, system, &caption.sentence);
    let mut nodes = view.throttled.frame.nodes.iter();
    let has_pre_vote = view.setup.options.pre_vote
        || nodes.any(|node| {
            let options = node.next_options.as_ref();
            options.is_some_and(|options| options.pre_vote)
        });
    let situation = &view.throttled.situation;
    let consequence = words::after(system, &caption.sentence, situation, has_pre_vote);
    // What follows is often the answer.
    let scene = view.throttled.scene.as_ref();
    let after = consequence.filter(|_| !scene.is_some_and(SceneView::waits_for_answer));
    Some(match after {
        Some(after) => sentence.then(after),
        None => sentence,
    })
}

/// The operations that no order explains, or the moment that helps to explain them. While the programs are paused,
/// nothing else matters to a student whose program has lost a write.
fn explained(view: &View) -> Option<Phrase> {
    let explanation = view.throttled.explanation.as_ref()?;
    let (broken, events) = (explanation.at, view.throttled.frame.events);
    let is_recent =
        view.throttled.stands_still() || view.throttled.now < broken.at + BROKEN_SHOWN_US;
    if let Some(lost) = &explanation.lost
        && events > broken.event.0
        && is_recent
    {
        return Some(words::explanation::headline(lost));
    }
    let mut moments = explanation.moments.iter();
    let shown = moments.find(|moment| moment.when.event.0 + 1 == events)?;
    words::explanation::moment(&shown.what)
}
