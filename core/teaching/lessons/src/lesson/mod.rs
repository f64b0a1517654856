//! Lessons, which play on a real run, pause and ask questions.
//!
//! A lesson is a Markdown file (`docs/scenes/README.md` describes the format). [`Lesson::parse`]
//! reads it. A [`LessonPlayer`] runs its console lines on a cluster, checks every `expect` line,
//! and returns a [`PlayedLesson`]: the run, and for each step its text and the moment at which it
//! pauses.
//!
//! A lesson is played as a whole before it is shown. Virtual time makes that fast, and then the
//! app only moves along a recorded run: forwards, back, or away from it on a branch.
//!
//! Texts and console lines take facts from the run, such as `{leader}`, so they hold for every
//! seed (`names.rs`).

mod built_in;
mod chart;
mod command;
mod error;
mod fault_recorder;
mod focus;
mod invitation;
mod limits;
mod link;
mod markdown;
mod names;
mod opening;
mod paper;
mod parse;
mod pictures;
mod played_lesson;
mod player;
mod renaming;
mod repair;
mod replay;
mod settings;
mod story;
mod text;
mod translation;
mod view_kind;
pub mod writer;

pub use built_in::{BuiltInLesson, CHECKED_SEEDS, built_in_lessons, exercises};
pub use error::LessonError;
pub use fault_recorder::{FaultRecorder, clients_line, recorded_faults};
pub use focus::Named;
pub use invitation::{Invitation, StudentAction};
pub use link::LessonSource;
pub use markdown::paragraphs;
pub use parse::{Lesson, MAX_LESSON_BYTES};
pub use played_lesson::{Pause, PlayedLesson, PlayedPart, PlayedQuestion, PlayedStep};
pub use player::LessonPlayer;
pub use repair::Repair;
pub use replay::replayed_answers;
pub use story::{Beat, BeatKind, ExampleScript};
pub use text::{Span, SpanStyle, Text};
pub use translation::Translation;
pub use view_kind::ViewKind;

// Tasks and lectures are read and prepared as lessons are.
pub(crate) use chart::{mentions_experiment, read_experiment};
pub(crate) use command::{Command, commands};
pub(crate) use markdown::{Answer, Block, BlockKind, LocatedText, Reader, blocks, line_of_text};
pub(crate) use names::Names;
pub(crate) use opening::{LOGS, NamedValue, Opening, named_values};
pub(crate) use parse::{right_answer, with_plain_blanks};
pub(crate) use renaming::Renaming;
pub(crate) use settings::{NUMBER_OF_NODES, number_of_nodes, read_systems};
