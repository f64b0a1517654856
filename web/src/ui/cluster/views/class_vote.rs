//! What the view shows in place of the run while a class votes on a table or a practice question.

use std::rc::Rc;

use glassraft_practice::Question;
use yew::prelude::*;

use crate::browser::Size;
use crate::model::{Figure, TableDraft, TableTopic};
use crate::session::View;

use super::log_table::figure_svg;
use super::practice_question::question_svg;

#[derive(Clone, PartialEq)]
pub(super) enum Voted {
    /// A table, with the marks of the answer that has been revealed.
    Table(Rc<TableDraft>, Option<TableTopic>),
    Question(Rc<Question>),
}

impl Voted {
    pub(super) fn of(view: &View) -> Option<Self> {
        let is_own_vote = view.projection.is_own_vote;
        match view.voted_table() {
            // A lecturer's own question may rest on terms and votes, which only the run shows.
            Some((_, revealed)) if is_own_vote && (revealed.is_none() || view.is_improvising()) => {
                None
            }
            Some((draft, revealed)) => Some(Self::Table(draft, revealed)),
            None => view.posed_question().map(Self::Question),
        }
    }

    pub(super) fn draw(&self, size: Size) -> Html {
        match self {
            Self::Table(draft, revealed) => {
                let figure = Figure::of(&draft.answered, |topic| Some(topic) == *revealed, None);
                figure_svg(&figure, 0, Some(size), &draft.table().to_string())
            }
            Self::Question(question) => question_svg(question, Some(size)),
        }
    }
}
