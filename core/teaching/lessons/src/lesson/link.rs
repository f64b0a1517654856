//! Links to lessons: `scene=NAME&pause=3` for a built-in one, and with the whole text in place of
//! the name for any other. The link of a run can follow, if the user has tried something out at that pause.

use glassraft_share::link;

use super::Lesson;
use super::built_in::{BuiltInLesson, built_in_lessons};

/// The parameter in the links that the app makes, which every release can open.
const STORED_KEY: &str = "scene=";
/// The parameter that the manual shows.
const TYPED_KEY: &str = "lesson=";
const PAUSE: &str = "&pause=";

/// The text of a lesson, and where it comes from.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LessonSource {
    /// A lesson that comes with the program.
    BuiltIn(&'static BuiltInLesson),
    /// The text of any other lesson. It is untrusted.
    Text(String),
}

impl LessonSource {
    /// The built-in lesson of this name.
    #[must_use]
    pub fn built_in(name: &str) -> Option<Self> {
        let mut lessons = built_in_lessons();
        lessons
            .find(|lesson| lesson.name == name)
            .map(Self::BuiltIn)
    }

    /// Whether the lesson plays on several systems.
    #[must_use]
    pub fn is_for_several(&self) -> bool {
        Lesson::parse(self.text()).is_ok_and(|lesson| lesson.systems().len() > 1)
    }

    /// The Markdown text.
    #[must_use]
    pub fn text(&self) -> &str {
        match self {
            Self::BuiltIn(lesson) => lesson.source,
            Self::Text(text) => text,
        }
    }

    /// The fragment of a URL that opens the lesson. `None` if the text is too long for a link.
    #[must_use]
    pub fn to_fragment(&self) -> Option<String> {
        let lesson = match self {
            Self::BuiltIn(lesson) => lesson.name.to_owned(),
            Self::Text(text) => link::encode_text(text).ok()?,
        };
        Some(format!("{STORED_KEY}{lesson}"))
    }

    /// Adds a pause, counted from 0, to a fragment.
    #[must_use]
    pub fn with_pause(fragment: &str, pause: usize) -> String {
        format!("{fragment}{PAUSE}{}", pause + 1)
    }

    /// Reads a fragment: the lesson, and the pause at which it opens, if one is named. `None` if
    /// the fragment is no link to a lesson.
    ///
    /// # Errors
    /// There is no such lesson, or the link is damaged.
    pub fn from_fragment(fragment: &str) -> Option<Result<(Self, Option<usize>), String>> {
        let rest = [STORED_KEY, TYPED_KEY]
            .iter()
            .find_map(|key| fragment.strip_prefix(key))?;
        let (lesson, later) = rest.split_once(PAUSE).unwrap_or((rest, ""));
        let number = later.split_once('&').map_or(later, |(first, _)| first);
        let pause = number
            .parse()
            .ok()
            .and_then(|pause: usize| pause.checked_sub(1));
        // A packed text has a dot behind its version, and a name has none.
        let source = if lesson.contains('.') {
            link::decode_text(lesson)
                .map(Self::Text)
                .map_err(|error| error.to_string())
        } else {
            Self::built_in(lesson).ok_or_else(|| format!("there is no lesson `{lesson}'"))
        };
        Some(source.map(|source| (source, pause)))
    }
}
