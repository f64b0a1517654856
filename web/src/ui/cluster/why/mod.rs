//! Asking why: the list of a moment's questions, and the parts of an answer that stand outside the picture.
//!
//! The core computes each answer, and the session keeps the open one in `View::why`. Its sentences take the place of the caption. The
//! Cluster view draws the reason of each node below that node, in `views/cluster/reasons.rs`.

mod answer;
mod list;
mod panel;
mod reason_list;

pub(crate) use answer::{AnswerButtons, SurvivalButton, has_reason, use_answer};
pub(crate) use list::{WhyButton, WhyDialog, WhyList, list_key, why_key};
pub(crate) use panel::WhyQuestions;
pub(crate) use reason_list::{ReasonList, mark_class};
