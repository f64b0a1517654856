//! What a message says of itself, for those who only watch.

use serde::Deserialize;
use serde_json::Value;

/// The sender and the type of a message, in the words of the program.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub struct MessageLine {
    /// The sender. A program can leave it out, or pass on a message under the name of its first sender.
    pub src: Option<String>,
    #[serde(default)]
    pub dest: Option<String>,
    pub body: TypedBody,
}

/// The body of a message, without the fields that belong to its type.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub struct TypedBody {
    /// The type of the message; empty if it has none.
    #[serde(default, rename = "type")]
    pub kind: String,
    /// The number of a request.
    #[serde(default)]
    pub msg_id: Option<Value>,
    /// The number of the request that the message answers.
    #[serde(default)]
    pub in_reply_to: Option<Value>,
}

impl MessageLine {
    /// Reads the line of a message; `None` if it is none.
    #[must_use]
    pub fn parse(line: &str) -> Option<Self> {
        serde_json::from_str(line).ok()
    }
}

/// The whole numbers in a line of JSON, also within its texts, but not those that pair requests and replies.
pub fn numbers_in(line: &str) -> impl Iterator<Item = u64> {
    let parts = line.split_inclusive([',', '{', '}']);
    let own =
        parts.filter(|part| !part.contains("\"msg_id\"") && !part.contains("\"in_reply_to\""));
    let runs = own.flat_map(|part| part.split(|letter: char| !letter.is_ascii_digit()));
    runs.filter_map(|digits| digits.parse().ok())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_program_has_types_of_its_own() {
        let line = r#"{"dest": "n2", "body": {"term": 3, "type": "pre_vote"}}"#;
        let line = MessageLine::parse(line).expect("the line is a message");
        assert_eq!((line.src, &*line.body.kind), (None, "pre_vote"));
        assert_eq!(MessageLine::parse("hello"), None);
    }
}
