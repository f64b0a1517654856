//! The answer of an exhaustive search in the user's language, with its storyboard and its lesson.

use std::rc::Rc;

use glassraft_base::Wording;
use glassraft_lessons::harm::Script;
use glassraft_lessons::lesson::writer::LessonWriter;
use glassraft_lessons::search::{Answer, Finding, Moment, Spelling};
use glassraft_raft::RuleChanges;

use crate::cluster::promises;
use crate::exam::log_table::StoryPanel;
use crate::exam::rule_changes::{damage, expect_logs};
use crate::model::{Figure, Searched};
use crate::texts::{Phrase, Piece, explore, numbers, rule_changes, told};

const SPELLING: Spelling = Spelling {
    property: promises::name,
    number: numbers::grouped,
};

#[derive(Default)]
pub struct ToldAnswer {
    pub headline: String,
    pub caveats: Vec<String>,
    /// The start of the finding, and then one for each step.
    pub panels: Rc<[StoryPanel]>,
    pub is_violation: bool,
    /// The Markdown of the lesson that plays the finding, if that has any steps.
    pub lesson: Option<String>,
}

impl ToldAnswer {
    pub fn of(searched: &Searched) -> Self {
        let answer = match Answer::new(&searched.question, &searched.outcome, SPELLING) {
            Ok(answer) => answer,
            Err(unconfirmed) => {
                return Self {
                    headline: told(&unconfirmed),
                    ..Self::default()
                };
            }
        };
        let headline = told(&answer.headline);
        let finding = answer.finding.as_ref();
        let panels = finding.map(panels).unwrap_or_default();
        Self {
            caveats: answer.caveats.iter().map(told).collect(),
            is_violation: finding.is_some_and(|found| found.violation.is_some()),
            lesson: if panels.len() > 1 {
                finding.map(|found| lesson(found, searched.question.changes, &headline, &panels))
            } else {
                None
            },
            panels: panels.into(),
            headline,
        }
    }
}

fn panels(finding: &Finding) -> Vec<StoryPanel> {
    let sentence = |wording: &Wording| Phrase::from(told(wording));
    let panel = |moment: &Moment| StoryPanel {
        caption: moment
            .caption
            .iter()
            .map(sentence)
            .reduce(Phrase::then)
            .unwrap_or_default(),
        figure: Figure::of_frame(&moment.frame),
    };
    let mut all: Vec<StoryPanel> = finding.moments.iter().map(panel).collect();
    if let Some((last, promise)) = all.last_mut().zip(finding.violation) {
        let ending = rule_changes::violated(Piece::Strong(promises::name(promise).to_owned()));
        last.caption = last
            .caption
            .clone()
            .then(ending)
            .then(damage(promise).unwrap_or_default());
    }
    all
}

fn lesson(finding: &Finding, changes: RuleChanges, heading: &str, panels: &[StoryPanel]) -> String {
    let start = finding.script.start().to_string();
    let seed = Script::SEED.to_string();
    let rules = if changes.is_empty() {
        "manual on".to_owned()
    } else {
        format!("manual on break {changes}")
    };
    let mut lesson = LessonWriter::new(
        explore::title(),
        &[("logs", &start), ("seed", &seed), ("settings", &rules)],
    );
    for (number, step) in (1..).zip(finding.script.steps()) {
        let logs = expect_logs(&finding.moments[number].frame);
        let mut lines = Vec::from_iter(Script::lines(step));
        lines.extend(["picture logs", &logs]);
        if finding.violation.is_some() && number + 1 == panels.len() {
            lines.push("expect a property is violated");
        }
        lesson.step(heading, &panels[number].caption.text(), &lines.join("\n"));
    }
    lesson.finish()
}
