//! How the leader of a table repairs its followers, in words and as a lesson.

use glassraft_core::scene::Repair;
use glassraft_lessons::scene::writer::LessonWriter;

use crate::model::Answered;
use crate::texts::{Phrase, list, phrase, told, what_if};

/// What a follower does with the requests.
fn outcome(repair: &Repair) -> Phrase {
    if let Some(story) = repair.snapshot_story() {
        return told(&story).into();
    }
    let entry = |(index, term): &(u64, u64)| format!("({index},{term})");
    phrase!(
        what_if::Repaired,
        node = repair.follower(),
        count = repair.refused().len(),
        refused = list(repair.refused().iter().map(entry)),
        accepted = entry(&repair.accepted()),
        log = repair.log()
    )
}

/// A paragraph for each follower, with the course of its nextIndex for both ways of backing up.
pub(super) fn paragraphs(answered: &Answered) -> Vec<Phrase> {
    let both = answered.repairs.iter().zip(&answered.fast_repairs);
    let paragraph = |(plain, fast): (&Repair, &Repair)| {
        if plain.refused().is_empty() || plain.snapshot_story().is_some() {
            return outcome(plain);
        }
        if plain.next_indexes() == fast.next_indexes() {
            return outcome(plain).then(what_if::backs_up_alike(plain.next_indexes()));
        }
        outcome(plain).then(phrase!(
            what_if::BacksUp,
            plain = plain.next_indexes(),
            fast = fast.next_indexes()
        ))
    };
    both.map(paragraph).collect()
}

/// The lesson with a step for each follower; `None` if there is nothing to repair.
pub(crate) fn repair_lesson(answered: &Answered, has_fast_back_up: bool) -> Option<String> {
    let (repairs, settings) = if has_fast_back_up {
        (&answered.fast_repairs, "manual on fast-back-up on")
    } else {
        (&answered.repairs, "manual on")
    };
    let title = what_if::repair(repairs.first()?.leader()).text();
    let table = answered.table.to_string();
    let mut lesson = LessonWriter::new(&title, &[("logs", &table), ("settings", settings)]);
    for repair in repairs {
        let text = outcome(repair).then(what_if::probes()).text();
        lesson.step(&repair.follower().to_string(), &text, repair.lines());
    }
    Some(lesson.finish())
}
