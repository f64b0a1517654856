//! The parts of a lecture in the user's language: their titles, and the lessons that play them.
//!
//! Every part is a slide or a lesson. A table, a changed rule, an experiment and a vote become generated lessons, so
//! voting, the speaker view and handouts need nothing new for them.

use std::rc::Rc;

use glassraft_experiments::Experiment;
use glassraft_lessons::lecture::{Content, Part, Vote};
use glassraft_lessons::lesson::writer::LessonWriter;
use glassraft_lessons::lesson::{LessonError, LessonSource};
use glassraft_logs::Verdict;
use glassraft_share::Start;

use crate::exam::{log_table, rule_changes};
use crate::learn::{course, experiment};
use crate::model::{Plan, Punctuality, Screen, TableDraft, TableTopic};
use crate::shared::video;
use crate::texts::{self, Phrase, lessons, phrase};

/// The part with this index, translated.
pub fn part(plan: &Plan, index: usize) -> Part {
    plan.lecture.parts()[index].translated(&lessons::lecture_translation(plan.built_in))
}

pub fn title(part: &Part) -> Phrase {
    match &part.content {
        Content::Slide(slide) => video::phrase(&slide.title),
        Content::Lesson(source) => course::lesson_title(source).into(),
        Content::Table(table) => {
            // The settings follow the first semicolon.
            let line = table.to_string();
            texts::plan::table(line.split(';').next().unwrap_or_default().to_owned())
        }
        Content::Change(change) => texts::plan::change(rule_changes::label((*change).into())),
        Content::Vote(vote) => video::phrase(&vote.question),
        Content::Experiment(shown) => experiment::title(shown.kind()).into(),
    }
}

pub fn place(plan: &Plan) -> String {
    let parts = plan.lecture.parts().len();
    phrase!(texts::plan::Place, part = plan.place.part + 1, parts).text()
}

pub fn punctuality(punctuality: Punctuality) -> String {
    match punctuality {
        Punctuality::Ahead(minutes) => texts::plan::ahead(minutes).text(),
        Punctuality::OnTime => texts::plan::on_time().to_owned(),
        Punctuality::Behind(minutes) => texts::plan::behind(minutes).text(),
    }
}

/// The lesson that plays a part, and what the app has to know to draw it.
pub struct Staging {
    pub lesson: LessonSource,
    pub table: Option<Rc<TableDraft>>,
    pub screen: Screen,
}

impl Staging {
    /// The staging of a part; `None` for a slide.
    pub fn of(part: &Part) -> Result<Option<Self>, LessonError> {
        Ok(Some(match &part.content {
            Content::Lesson(source) => Self {
                lesson: source.clone(),
                table: None,
                screen: Screen::Lesson,
            },
            Content::Vote(vote) => Self::of_vote(vote),
            Content::Experiment(shown) => Self::generated(chart_lesson(shown), None),
            Content::Change(change) => Self {
                screen: Screen::ChangeLesson((*change).into()),
                ..Self::generated(rule_changes::vote_lesson(*change), None)
            },
            Content::Table(logs) => {
                let mut draft = TableDraft::new(&logs.to_string(), Start::default().seed);
                draft.voted = log_table::vote_topics(&draft.answered);
                if draft.voted.is_empty() {
                    let line = part.line;
                    let reason = texts::plan::undecided().to_owned();
                    return Err(LessonError { line, reason });
                }
                let text = log_table::vote_lesson(&draft.answered, &draft.voted);
                Self::generated(text, Some(draft))
            }
            _ => return Ok(None),
        }))
    }

    fn generated(text: String, voted: Option<TableDraft>) -> Self {
        Self {
            lesson: LessonSource::Text(text),
            screen: voted.as_ref().map_or(Screen::Lesson, |_| Screen::TableVote),
            table: voted.map(Rc::new),
        }
    }

    /// A lecturer's own question. If it asks who can be elected, its answer marks those nodes.
    fn of_vote(vote: &Vote) -> Self {
        let Some(logs) = &vote.table else {
            return Self::generated(vote.lesson(texts::plan::vote()), None);
        };
        let mut draft = TableDraft::new(&logs.to_string(), Start::default().seed);
        let headed = |heading| vote.lesson_with(heading, Some(texts::log_table::vote_headline()));
        let winners = draft.answered.nodes_with(Verdict::Yes);
        if draft.answered.is_impossible() || !vote.asks_for(&winners) {
            return Self::generated(headed(texts::plan::from_logs()), None);
        }
        draft.voted = vec![TableTopic::Leaders];
        // A further paragraph belongs to the explanation, but not to the takeaway.
        let text = headed(texts::plan::next_election()) + "\n" + texts::plan::winners_marked();
        Self::generated(text, Some(draft))
    }
}

/// A lesson of one step that shows a chart. A cluster waits behind it, in case the lecturer improvises.
fn chart_lesson(shown: &Experiment) -> String {
    let title = experiment::title(shown.kind());
    let mut lesson = LessonWriter::new(title, &[("system", "Raft")]);
    lesson.text(&experiment::description(shown));
    lesson.text(texts::experiment::modelled());
    lesson.console("until leader and quiet");
    let conditions = match shown.preset() {
        Some(_) => texts::experiment::assumed().to_owned(),
        None => experiment::settings(shown),
    };
    lesson.step(title, &conditions, &format!("chart {shown}"));
    lesson.finish()
}
