//! An assignment, and its link.

use glassraft_lessons::lesson::Text;
use glassraft_share::link;
use sha2::{Digest as _, Sha256};

use crate::part::{Part, Points};
use crate::review::Name;

pub(crate) const PARAMETER: &str = "assignment=";

/// What students are asked to type, and from which their variants derive.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Identifier {
    /// The student's full name.
    #[default]
    Name,
    /// The student number.
    Number,
    /// The student's email address.
    Email,
}

/// Tasks and generated questions that are handed in together.
#[derive(Clone, Debug, Default)]
pub struct Assignment {
    pub title: String,
    pub identifier: Identifier,
    /// The teacher's words to the class.
    pub intro: Vec<Text>,
    pub parts: Vec<Part>,
    /// The file without its solutions.
    pub(crate) public_text: String,
}

/// Assignments are equal if students cannot tell them apart.
impl PartialEq for Assignment {
    fn eq(&self, other: &Self) -> bool {
        self.public_text == other.public_text
    }
}

impl Assignment {
    /// The points of all parts together.
    #[must_use]
    pub fn points(&self) -> Points {
        Points(self.parts.iter().map(|part| part.points.0).sum())
    }

    /// The number of a student's variant of a part. Case, punctuation and the order of the names do not matter.
    #[must_use]
    pub fn variant(&self, student: &str, part: &Part) -> u64 {
        let keys = [
            title_key(&self.title),
            Name::new(student).key(),
            part.subject.key(),
        ];
        let hash = Sha256::digest(keys.join("\n"));
        hash.iter()
            .take(6)
            .fold(0, |number, byte| (number << 8) | u64::from(*byte))
    }

    /// The fragment of the URL that the class gets. It contains no solutions.
    #[must_use]
    pub fn to_fragment(&self) -> String {
        let packed =
            link::encode_text(&self.public_text).expect("the longest assignment fits a link");
        format!("{PARAMETER}{packed}")
    }
}

/// The key that tells an assignment from others, derived from its title.
pub(crate) fn title_key(title: &str) -> String {
    title.to_lowercase().split_whitespace().collect()
}

/// The text that a fragment holds in this parameter; `None` if it begins with another one.
pub(crate) fn unpack(fragment: &str, parameter: &str) -> Option<Result<String, String>> {
    let packed = fragment.strip_prefix(parameter)?.split('&').next()?;
    Some(link::decode_text(packed).map_err(|error| error.to_string()))
}
