//! The parts of a lecture in the user's language: their titles, and the lessons that play them.

use std::rc::Rc;

use glassraft_core::lecture::{Content, Part};
use glassraft_core::scene::{SceneError, SceneSource};
use glassraft_core::share::RunStart;

use crate::model::{Plan, Punctuality, TableDraft, TableMode};
use crate::texts::{self, Phrase, lessons, phrase};

use super::{changes, learn, video, what_if};

/// The part with this index, translated.
pub(crate) fn part(plan: &Plan, index: usize) -> Part {
    plan.lecture.parts()[index].translated(&lessons::lecture_translation(plan.built_in))
}

pub(crate) fn title(part: &Part) -> Phrase {
    match &part.content {
        Content::Slide(slide) => video::phrase(&slide.title),
        Content::Lesson(source) => learn::scene_title(source).into(),
        Content::Table(table) => texts::plan::table(table.logs_only().to_string()),
        Content::Change(change) => texts::plan::change(changes::label((*change).into())),
        Content::Vote(vote) => video::phrase(&vote.question),
        _ => Phrase::default(),
    }
}

pub(crate) fn place(plan: &Plan) -> String {
    let parts = plan.lecture.parts().len();
    phrase!(texts::plan::Place, part = plan.place.part + 1, parts).text()
}

pub(crate) fn punctuality(punctuality: Punctuality) -> String {
    match punctuality {
        Punctuality::Ahead(minutes) => texts::plan::ahead(minutes).text(),
        Punctuality::OnTime => texts::plan::on_time().to_owned(),
        Punctuality::Behind(minutes) => texts::plan::behind(minutes).text(),
    }
}

/// The lesson that plays a part, and what the app has to know to draw it.
pub(crate) struct Staging {
    pub(crate) lesson: SceneSource,
    pub(crate) table: Option<Rc<TableDraft>>,
    pub(crate) table_mode: TableMode,
}

impl Staging {
    /// `None` for a slide.
    pub(crate) fn of(part: &Part) -> Result<Option<Self>, SceneError> {
        let (lesson, table, table_mode) = match &part.content {
            Content::Lesson(source) => (source.clone(), None, TableMode::Closed),
            Content::Vote(vote) => (
                SceneSource::Text(vote.lesson(texts::plan::vote())),
                None,
                TableMode::Closed,
            ),
            Content::Change(change) => {
                let mode = TableMode::ChangeLesson((*change).into());
                (SceneSource::Text(changes::vote_lesson(*change)), None, mode)
            }
            Content::Table(logs) => {
                let mut draft = TableDraft::new(&logs.to_string(), RunStart::default().seed);
                draft.voted = what_if::vote_topics(&draft.answered);
                if draft.voted.is_empty() {
                    let (line, reason) = (part.line, texts::plan::undecided().to_owned());
                    return Err(SceneError { line, reason });
                }
                let text = what_if::vote_lesson(&draft.answered, &draft.voted);
                (
                    SceneSource::Text(text),
                    Some(Rc::new(draft)),
                    TableMode::Vote,
                )
            }
            _ => return Ok(None),
        };
        Ok(Some(Self {
            lesson,
            table,
            table_mode,
        }))
    }
}
