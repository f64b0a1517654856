//! How the leader of a table repairs its followers, in words and as a lesson.

use glassraft_lessons::lesson::Repair;
use glassraft_lessons::lesson::writer::LessonWriter;
use glassraft_lessons::what_if::{RepairKind, Repaired};

use crate::model::Answered;
use crate::texts::{Phrase, list, log_table, phrase, told};

/// What a follower does with the requests.
fn outcome(repair: &Repair) -> Phrase {
    if let Some(story) = repair.snapshot_story() {
        return told(&story).into();
    }
    let entry = |(index, term): &(u64, u64)| format!("({index},{term})");
    phrase!(
        log_table::Repaired,
        node = repair.follower(),
        count = repair.refused().len(),
        refused = list(repair.refused().iter().map(entry)),
        accepted = entry(&repair.accepted()),
        log = repair.log()
    )
}

/// The paragraph for a follower, with the course of its nextIndex for both ways of backing up.
pub(super) fn paragraph(repaired: &Repaired) -> Phrase {
    let said = outcome(&repaired.plain);
    let [plain, fast] = [&repaired.plain, &repaired.fast].map(Repair::next_indexes);
    match repaired.repair_kind {
        RepairKind::Snapshot(_) | RepairKind::Accepts => said,
        RepairKind::BacksUpAlike => said.then(log_table::backs_up_alike(plain)),
        RepairKind::BacksUp => said.then(phrase!(log_table::BacksUp, plain, fast)),
    }
}

/// The lesson with a step for each follower; `None` if there is nothing to repair.
pub fn repair_lesson(answered: &Answered, has_fast_back_up: bool) -> Option<String> {
    let both = answered.report.repairs.iter();
    let (repairs, settings): (Vec<&Repair>, _) = if has_fast_back_up {
        (
            both.map(|it| &it.fast).collect(),
            "manual on fast-back-up on",
        )
    } else {
        (both.map(|it| &it.plain).collect(), "manual on")
    };
    let title = log_table::repair(repairs.first()?.leader()).text();
    let table = answered.table.to_string();
    let mut lesson = LessonWriter::new(&title, &[("logs", &table), ("settings", settings)]);
    for repair in repairs {
        let text = outcome(repair).then(log_table::probes()).text();
        lesson.step(&repair.follower().to_string(), &text, repair.lines());
    }
    Some(lesson.finish())
}
