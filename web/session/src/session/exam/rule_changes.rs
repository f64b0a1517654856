//! The page about a changed rule.

use glassraft_world::orders::{RuleChange, Setting};

use crate::model::Screen;
use crate::words::rule_changes::{harm_lesson, harm_task, vote_lesson};

use super::command::ChangeCommand;
use super::effect::ExamEffect;
use super::log_table::TableEditor;

pub(super) fn execute(
    command: ChangeCommand,
    editor: &mut TableEditor,
    covers_verdict: &mut bool,
) -> Vec<ExamEffect> {
    match command {
        ChangeCommand::Show(mistake) => vec![ExamEffect::Show(Screen::Change(mistake))],
        ChangeCommand::Cover(is_covered) => {
            *covers_verdict = is_covered;
            Vec::new()
        }
        ChangeCommand::ShowAll => vec![ExamEffect::Show(Screen::Changes)],
        ChangeCommand::Play(change) => {
            Vec::from_iter(harm_lesson(change).map(|lesson| play(lesson, change)))
        }
        ChangeCommand::AskClass(change) => {
            vec![play(vote_lesson(change), change), ExamEffect::OpenClass]
        }
        ChangeCommand::Find(change) => Vec::from_iter(harm_task(change).map(ExamEffect::OpenTask)),
        ChangeCommand::UseInTable(change) => {
            editor.vary(Setting::Break(change));
            vec![ExamEffect::Show(Screen::Table)]
        }
        ChangeCommand::Switch(mistake, is_on) => vec![ExamEffect::Switch(mistake, is_on)],
    }
}

fn play(lesson: String, change: RuleChange) -> ExamEffect {
    ExamEffect::play(lesson, Screen::ChangeLesson(change.into()))
}
