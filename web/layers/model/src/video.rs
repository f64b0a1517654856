//! What a video or a handout is about, and how a video is saved.

use glassraft_base::Micros;
use glassraft_explanation::story::Stage;

/// The part of a run that is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VideoSubject {
    /// The last write that began.
    Write,
    /// The last election that began.
    Election,
    /// The last seconds.
    Recent,
    /// The lesson that is open.
    Lesson,
}

impl VideoSubject {
    /// All subjects, in the order in which the app offers them.
    pub const ALL: [Self; 4] = [Self::Write, Self::Election, Self::Recent, Self::Lesson];

    /// The name in files, and for tests.
    pub fn name(self) -> &'static str {
        match self {
            Self::Write => "write",
            Self::Election => "election",
            Self::Recent => "seconds",
            Self::Lesson => "lesson",
        }
    }
}

/// What has happened at a moment at which a video stands still.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StepName {
    /// A step of the app, in this stage of a write or an election.
    Stage(Stage),
    /// Any other moment.
    Time(Micros),
    /// A pause in the step of a lesson with this index.
    Lesson(usize),
    /// The question of the step before, which the next one answers.
    Question,
    /// The sentence with which a lesson ends.
    Remember,
}

/// The kind of a video's file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VideoFormat {
    Gif,
    Mp4,
    WebM,
    /// A PNG picture of each step, in one archive.
    Pictures,
}

impl VideoFormat {
    /// All formats, in the order in which the app offers them.
    pub const ALL: [Self; 4] = [Self::Gif, Self::Mp4, Self::WebM, Self::Pictures];

    /// The end of the file's name.
    pub fn extension(self) -> &'static str {
        match self {
            Self::Gif => "gif",
            Self::Mp4 => "mp4",
            Self::WebM => "webm",
            Self::Pictures => "zip",
        }
    }

    pub fn media_type(self) -> &'static str {
        match self {
            Self::Gif => "image/gif",
            Self::Mp4 => "video/mp4",
            Self::WebM => "video/webm",
            Self::Pictures => "application/zip",
        }
    }
}
