//! "What happens if …": a few questions on the first screen, and all of them in a dialog.

mod dialog;
mod other_systems;
mod panel;

pub(crate) use dialog::{QUESTION_BUTTONS, QuestionList, QuestionsDialog, ask_by_key, offers};
pub(crate) use other_systems::AskElsewhere;
pub(crate) use panel::{AllQuestions, FirstQuestions};
