//! The panel of the lesson that plays.

mod chapter_end;
mod fit;
mod question;
mod step;
mod text;

pub(crate) use fit::use_fitted_text;
pub(crate) use question::{LessonQuestion, letter, question_html};
pub(crate) use step::{LessonPanel, step_class};
pub(crate) use text::{command_html, paragraphs, remember_html, text_html};
