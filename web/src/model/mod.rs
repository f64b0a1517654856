//! Plain types that several layers of the page share: what can be opened, chosen and reported.
//!
//! They hold no state of the cluster and call no function of the browser, so every layer may use
//! them.

mod assignment;
mod class;
mod condition;
mod exercise;
mod figure;
mod file_error;
mod form;
mod form_field;
mod hand_made;
mod inspection;
mod lecture;
mod members;
mod menu;
mod mistake;
mod node;
mod notice;
mod page;
mod path;
mod picture;
mod plan;
mod progress;
mod progress_file;
mod query;
mod question_figure;
mod quiz;
mod saved_session;
mod screen;
mod settings;
mod table_draft;
mod table_figure;
mod task;
mod video;

pub(crate) use assignment::{Author, OpenAssignment};
pub(crate) use class::{
    ClassOrder, ClassReport, PhoneQuestion, PhoneResult, PhoneScreen, PhoneTexts, PhoneTranslation,
    Pieces, VotePhase,
};
pub(crate) use condition::{ConditionPreset, UntilResult};
pub(crate) use exercise::{Exercise, PracticeLink};
pub(crate) use figure::{Figure, FigureEntry, FigureRow, Ring, state_of};
pub(crate) use file_error::{FileError, MAX_FILE_MIB};
pub(crate) use form::{FormSubject, InputError};
pub(crate) use form_field::FormField;
pub(crate) use glassraft_explanation::sequence::as_shown;
pub(crate) use hand_made::{Call, HandMade, is_made_up};
pub(crate) use inspection::Inspection;
pub(crate) use lecture::{Draft, DraftError, Prompt, WhatIf};
pub(crate) use members::members_label;
pub(crate) use menu::{MembershipChange, MenuAction, MenuTarget};
pub(crate) use mistake::Mistake;
pub(crate) use node::{DisplayState, MessageFlag};
pub(crate) use notice::{CommandError, Notice};
pub(crate) use page::{ExportFormat, PageDialog, PageView, Tab};
pub(crate) use path::{Item, Topic, parsed};
pub(crate) use picture::{PictureChoice, next_picture, pictures_of};
pub(crate) use plan::{Plan, Punctuality, Talk};
pub(crate) use progress::{Advance, Day, Place, Progress};
pub(crate) use progress_file::ProgressFile;
pub(crate) use query::{Query, Searched};
pub(crate) use quiz::{Question, Quiz, QuizAnswer, QuizKind, shuffle_answers};
pub(crate) use saved_session::{
    MAX_BYTES, MAX_NAMED, MAX_SESSION_NAME_CHARS, MAX_UNNAMED, SavedAt, SessionList,
    SessionMessage, SessionSummary, SessionToOpen, StorageError,
};
pub(crate) use screen::{Destination, Screen};
pub(crate) use settings::{Speed, Theme, Voice};
pub(crate) use table_draft::{Answered, Asked, FIRST_TABLE, TableDraft, TableTopic};
pub(crate) use task::{TaskOwner, TaskToOpen};
pub(crate) use video::{StepName, VideoFormat, VideoSubject};
