//! A text in lines, for a picture. SVG breaks none by itself.

use crate::texts::{Phrase, Piece, unbreakable};
use crate::ui::cluster::views::text_em;

/// The distance of two lines, in em.
pub(super) const LEADING: f64 = 1.18;

/// The sizes of letters that are tried.
const FONTS: [f64; 8] = [44.0, 38.0, 33.0, 29.0, 26.0, 23.0, 20.0, 16.0];

/// How much wider bold letters are.
const BOLD: f64 = 1.14;

/// A part of a line, with the name of its style.
pub(super) type Span = (String, &'static str);

/// The largest letters in which a text has room, and its lines. What has no room in the smallest is left out.
pub(super) fn fit(text: &Phrase, width: f64, height: f64) -> (f64, Vec<Vec<Span>>) {
    let words = words(text);
    let mut fitted = (0.0, Vec::new());
    for font in FONTS {
        let mut all = lines(&words, width / font);
        let room = (1..).take_while(|count| f64::from(*count) * font * LEADING <= height);
        let cut = all.split_off(room.count().min(all.len()));
        if !cut.is_empty()
            && let Some(last) = all.last_mut()
        {
            last.push(("…".to_owned(), ""));
        }
        fitted = (font, all);
        if cut.is_empty() {
            break;
        }
    }
    fitted
}

/// The words, each with the space after it. One can have several styles: a name and its comma.
fn words(text: &Phrase) -> Vec<Vec<Span>> {
    let mut letters = text.0.iter().flat_map(|piece| {
        let style = match piece {
            Piece::Node(_) => "node-name",
            Piece::Strong(_) => "strong",
            Piece::Code(_) => "code",
            Piece::Text(_) | Piece::Lesson(..) => "",
        };
        let whole = Phrase::from(piece.clone()).text();
        Vec::from_iter(whole.chars().map(|letter| (letter, style)))
    });
    let styled = |word: &str| {
        let own = Vec::from_iter(letters.by_ref().take(word.chars().count()));
        let spans = own.chunk_by(|(_, one), (_, next)| one == next);
        let span =
            |same: &[(char, _)]| (same.iter().map(|(letter, _)| letter).collect(), same[0].1);
        spans.map(span).collect()
    };
    unbreakable(&text.text()).map(styled).collect()
}

fn lines(words: &[Vec<Span>], width_em: f64) -> Vec<Vec<Span>> {
    let em = |(part, style): &Span| text_em(part) * if style.is_empty() { 1.0 } else { BOLD };
    let mut all: Vec<Vec<Span>> = Vec::new();
    let mut free = 0.0;
    for word in words {
        let needed: f64 = word.iter().map(em).sum();
        match all.last_mut() {
            Some(line) if needed <= free => line.extend_from_slice(word),
            _ => {
                all.push(word.clone());
                free = width_em;
            }
        }
        let ends_line = word.iter().any(|(part, _)| part.ends_with('\n'));
        free = if ends_line { 0.0 } else { free - needed };
    }
    all
}

#[cfg(test)]
mod tests {
    use super::*;

    fn texts(lines: &[Vec<Span>]) -> Vec<String> {
        let text = |line: &Vec<Span>| line.iter().map(|(part, _)| part.as_str()).collect();
        lines.iter().map(text).collect()
    }

    #[test]
    fn a_value_keeps_its_comma_and_a_heading_its_line() {
        let text = Phrase::from("Cut\nn2 has ")
            .and(Piece::Strong("emma".to_owned()))
            .and(", too");
        let lines = lines(&words(&text), 7.0);
        assert_eq!(texts(&lines), ["Cut\n", "n2 has ", "emma, too"]);
    }

    #[test]
    fn a_longer_text_has_smaller_letters_and_is_cut_at_last() {
        let fitted = |words: usize| fit(&"word ".repeat(words).into(), 1_200.0, 130.0);
        assert_eq!(fitted(10).0, FONTS[0]);
        let (font, whole) = fitted(60);
        assert!(font < FONTS[0] && texts(&whole).concat() == "word ".repeat(60));
        assert!(texts(&fitted(1_000).1).concat().ends_with('…'));
    }
}
