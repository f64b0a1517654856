//! Plain types that several layers of the app share: what can be opened, chosen and reported.
//!
//! They hold no state of the cluster and call no function of the browser, so every layer may use
//! them.

mod assignment;
mod class;
mod condition;
mod exercise;
mod experiment;
mod explore_query;
mod figure;
mod file_error;
mod forecast;
mod form;
mod form_field;
mod hand_made;
mod inspection;
mod lecture;
mod manual;
mod members;
mod menu;
mod node;
mod notice;
mod page;
mod path;
mod picture;
mod plan;
mod progress;
mod progress_file;
mod question_figure;
mod quiz;
mod rule_mistake;
mod saved_session;
mod screen;
mod search;
mod settings;
mod table_draft;
mod table_figure;
mod task;
mod typed_question;
mod undoable;
mod video;

pub use assignment::{Author, OpenAssignment};
pub use class::{
    ClassOrder, ClassReport, PhoneQuestion, PhoneResult, PhoneScreen, PhoneTexts, PhoneTranslation,
    Pieces, VotePhase,
};
pub use condition::{ConditionPreset, UntilResult};
pub use exercise::{Exercise, PracticeLink};
pub use experiment::{Measured, Results, TrialId, WatchedTrial};
pub use explore_query::{Query, Searched};
pub use figure::{Figure, FigureEntry, FigureRow, Ring, state_of};
pub use file_error::{FileError, MAX_FILE_MIB};
pub use forecast::{Forecast, FuturesCommand};
pub use form::{FormSubject, InputError};
pub use form_field::FormField;
pub use glassraft_explanation::sequence::as_shown;
pub use hand_made::{Call, HandMade, is_made_up};
pub use inspection::Inspection;
pub use lecture::{ClientWrite, Draft, DraftError, Prompt};
pub use manual::ManualPage;
pub use members::members_label;
pub use menu::{MenuAction, MenuTarget};
pub use node::{DisplayState, LinkFault, MessageFlag};
pub use notice::{CommandError, Notice};
pub use page::{ExportFormat, PageDialog, PageView, Tab};
pub use path::{Item, Topic, built_in_source, parsed};
pub use picture::{ViewChoice, next_picture, pictures_of};
pub use plan::{Plan, Punctuality, Talk};
pub use progress::{Advance, Day, Place, Progress};
pub use progress_file::ProgressFile;
pub use quiz::{Quiz, QuizAnswer, QuizKind, QuizQuestion, shuffle_answers};
pub use rule_mistake::Mistake;
pub use saved_session::{
    MAX_BYTES, MAX_NAMED, MAX_SESSION_NAME_CHARS, MAX_UNNAMED, SavedAt, SessionList,
    SessionMessage, SessionSummary, SessionToOpen, StorageError,
};
pub use screen::{Destination, Screen, Shareable, WayBack};
pub use search::{MAX_SEARCH_CHARS, SearchRequest, Unavailable};
pub use settings::{Speed, Theme};
pub use table_draft::{Answered, Asked, FIRST_TABLE, TableDraft, TableTopic};
pub use task::{TaskOwner, TaskToOpen};
pub use typed_question::reads_like_question;
pub use undoable::Undoable;
pub use video::{StepName, VideoFormat, VideoSubject};
