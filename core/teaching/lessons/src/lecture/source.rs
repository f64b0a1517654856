//! Where a lecture comes from, and links to it: `lecture=NAME&part=3&pause=2` for a built-in one, and with the whole text
//! in place of the name for any other.

use glassraft_share::link;

const LECTURE: &str = "lecture=";

/// A lecture that comes with the program.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BuiltInLecture {
    /// The name of the lecture's file without `.md`, for links and the command line.
    pub name: &'static str,
    /// The text of the lecture's file.
    pub source: &'static str,
}

macro_rules! lecture {
    ($name:literal) => {
        BuiltInLecture {
            name: $name,
            source: include_str!(concat!("../../../../../docs/lectures/", $name, ".md")),
        }
    };
}

static LECTURES: [BuiltInLecture; 4] = [
    lecture!("raft-in-15-minutes"),
    lecture!("raft-in-45-minutes"),
    lecture!("sections-6-to-8-in-60-minutes"),
    lecture!("the-raft-paper-in-90-minutes"),
];

/// The built-in lectures, shortest first.
pub fn built_in_lectures() -> impl Iterator<Item = &'static BuiltInLecture> + Clone {
    LECTURES.iter()
}

/// The text of a lecture, and where it comes from.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LectureSource {
    /// A lecture that comes with the program.
    BuiltIn(&'static BuiltInLecture),
    /// The text of any other lecture. It is untrusted.
    Text(String),
}

/// A place in a lecture. Both numbers count from 0 here, and from 1 in a link.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LecturePlace {
    pub part: usize,
    /// The pause within the part.
    pub pause: usize,
}

impl LecturePlace {
    /// Adds the place to the fragment of a lecture.
    #[must_use]
    pub fn add_to(self, fragment: &str) -> String {
        let part = self.part + 1;
        let pause = self.pause + 1;
        format!("{fragment}&part={part}&pause={pause}")
    }
}

impl LectureSource {
    /// The built-in lecture of this name.
    #[must_use]
    pub fn built_in(name: &str) -> Option<Self> {
        let named = built_in_lectures().find(|it| it.name.eq_ignore_ascii_case(name));
        named.map(Self::BuiltIn)
    }

    /// The Markdown text.
    #[must_use]
    pub fn text(&self) -> &str {
        match self {
            Self::BuiltIn(lecture) => lecture.source,
            Self::Text(text) => text,
        }
    }

    /// The fragment of a URL that opens the lecture. `None` if the text is too long for a link.
    #[must_use]
    pub fn to_fragment(&self) -> Option<String> {
        Some(match self {
            Self::BuiltIn(lecture) => format!("{LECTURE}{}", lecture.name),
            Self::Text(text) => format!("{LECTURE}{}", link::encode_text(text).ok()?),
        })
    }

    /// Reads a fragment. `None` if it is no link to a lecture.
    ///
    /// # Errors
    /// There is no such lecture, or the link is damaged.
    pub fn from_fragment(fragment: &str) -> Option<Result<(Self, LecturePlace), String>> {
        let mut parameters = fragment.strip_prefix(LECTURE)?.split('&');
        let named = parameters.next()?;
        let index = |key: &str| {
            let number = |it: &str| it.strip_prefix(key)?.parse::<usize>().ok()?.checked_sub(1);
            parameters.clone().find_map(number).unwrap_or(0)
        };
        let part = index("part=");
        let pause = index("pause=");
        // A packed text has a dot after its version, whereas a name has none.
        let found = if named.contains('.') {
            let unpacked = link::decode_text(named).map(Self::Text);
            unpacked.map_err(|error| error.to_string())
        } else {
            Self::built_in(named).ok_or_else(|| {
                let names = LECTURES.map(|it| it.name).join(", ");
                format!("there is no lecture `{named}'; the built-in ones are {names}")
            })
        };
        Some(found.map(|source| (source, LecturePlace { part, pause })))
    }
}
