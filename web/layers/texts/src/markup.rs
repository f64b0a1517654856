//! Marks in texts: `` `code` ``, `*a value*` and `[a term](the lesson that explains it)`, as in Markdown.
//!
//! An argument can have such signs in itself, so it is enclosed in characters that mean nothing else.

use glassraft_base::NodeId;

use super::phrase::{Phrase, Piece};

/// Begins a piece of an argument. The next character is its kind.
const START: char = '\u{e000}';

const END: char = '\u{e001}';

const TEXT: char = 't';
const NODE: char = 'n';
const CODE: char = 'c';
const STRONG: char = 's';

/// A phrase as an argument.
pub(super) fn write(phrase: &Phrase) -> String {
    let mut marked = String::new();
    for piece in &phrase.0 {
        let (kind, text) = match piece {
            Piece::Text(text) => (TEXT, text.as_str()),
            Piece::Node(node) => (NODE, &*node.to_string()),
            Piece::Code(text) => (CODE, text.as_str()),
            Piece::Strong(text) => (STRONG, text.as_str()),
            Piece::Lesson(term, lesson) => {
                marked.push_str(&format!("[{term}]({lesson})"));
                continue;
            }
        };
        marked.extend([START, kind]);
        marked.extend(text.chars().filter(|letter| ![START, END].contains(letter)));
        marked.push(END);
    }
    marked
}

/// A text as the beginning of a sentence. Names and code keep their letters.
pub(super) fn capitalized(marked: &str) -> String {
    let is_text = marked.chars().take(2).eq([START, TEXT]);
    let start = if is_text {
        START.len_utf8() + TEXT.len_utf8()
    } else {
        0
    };
    let (mark, text) = marked.split_at(start);
    let mut letters = text.chars();
    match letters.next() {
        Some(first) if first != START => {
            format!("{mark}{}{}", first.to_uppercase(), letters.as_str())
        }
        _ => marked.to_owned(),
    }
}

/// The phrase of a formatted message.
pub(super) fn read(marked: &str) -> Phrase {
    let mut phrase = Phrase::default();
    let mut rest = marked;
    while let Some(place) = rest.find([START, '`', '*', '[']) {
        let (before, found) = rest.split_at(place);
        phrase.push(before.into());
        rest = match piece(found) {
            Some((piece, after)) => {
                phrase.push(piece);
                after
            }
            // The sign stands for itself.
            None => {
                let (sign, after) = found.split_at(found.chars().next().map_or(0, char::len_utf8));
                phrase.push(sign.into());
                after
            }
        };
    }
    phrase.push(rest.into());
    phrase
}

/// The piece at the beginning of a text, and what follows.
fn piece(marked: &str) -> Option<(Piece, &str)> {
    let mut letters = marked.chars();
    match letters.next()? {
        START => {
            let kind = letters.next()?;
            let (text, after) = letters.as_str().split_once(END)?;
            let piece = match kind {
                NODE => Piece::Node(text.strip_prefix('n')?.parse().ok().and_then(NodeId::new)?),
                CODE => Piece::Code(text.to_owned()),
                STRONG => Piece::Strong(text.to_owned()),
                _ => Piece::from(text),
            };
            Some((piece, after))
        }
        '`' => {
            let (code, after) = letters.as_str().split_once('`')?;
            Some((Piece::Code(code.to_owned()), after))
        }
        '*' => {
            let (value, after) = letters.as_str().split_once('*')?;
            Some((Piece::Strong(value.to_owned()), after))
        }
        _ => {
            let (term, rest) = letters.as_str().split_once("](")?;
            let (lesson, after) = rest.split_once(')')?;
            Some((Piece::Lesson(term.to_owned(), lesson.to_owned()), after))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn marks_become_pieces() {
        let node = NodeId::new(2).expect("the number is valid");
        let value = Piece::Strong("*dune* `x".to_owned());
        let marked = format!(
            "{} has {} ([PreVote](a-node-asks-first)): `put`",
            write(&node.into()),
            write(&value.clone().into())
        );
        let expected = vec![
            Piece::Node(node),
            Piece::from(" has "),
            value,
            Piece::from(" ("),
            Piece::Lesson("PreVote".to_owned(), "a-node-asks-first".to_owned()),
            Piece::from("): "),
            Piece::Code("put".to_owned()),
        ];
        assert_eq!(read(&marked).0, expected);
    }

    #[test]
    fn a_lonely_sign_stands_for_itself() {
        assert_eq!(read("2 * 3 [a]").text(), "2 * 3 [a]");
    }
}
