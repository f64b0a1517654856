//! Extracts the text and the tables from HTML. Pasted text must work without a further download, and a full parser would
//! not fit into the app's first load.

use std::mem::take;

use pulldown_cmark::{Event, Parser};

use super::links;

/// The elements that begin a new line.
const BLOCKS: &str =
    "html body table tr td th p div br ul ol li dt dd pre blockquote h1 h2 h3 h4 h5 h6";

/// The longest entity, such as `&eacute;`.
const MAX_ENTITY_BYTES: usize = 34;

/// The most columns that one cell can span.
const MAX_SPAN: usize = 16;

/// The rows of a table.
type Rows = Vec<Vec<String>>;

enum Token<'a> {
    Text(String),
    /// The name in lower case, which begins with `/` in an end tag, and the attributes.
    Tag(String, &'a str),
}

/// Whether a whole file is HTML, rather than a table with HTML in its cells.
pub(super) fn is_document(text: &str) -> bool {
    let first = text.trim_start().strip_prefix('<').and_then(tag);
    first.is_some_and(|(name, ..)| {
        name.starts_with(['!', '?'])
            || ["meta", "head", "style"].contains(&&*name)
            || is_block(&name)
    })
}

fn is_block(name: &str) -> bool {
    BLOCKS
        .split(' ')
        .any(|block| block == name.trim_start_matches('/'))
}

/// Splits what follows a `<` into name, attributes and text. An address in angle brackets is not a tag.
fn tag(part: &str) -> Option<(String, &str, &str)> {
    let (inside, after) = part.split_once('>')?;
    let (word, attributes) = inside
        .split_once(char::is_whitespace)
        .unwrap_or((inside, ""));
    let name = word.trim_end_matches('/');
    let is_tag = !name.is_empty() && !name.contains(['=', '@', '#']) && !name.contains(":/");
    is_tag.then(|| (name.to_ascii_lowercase(), attributes, after))
}

fn tokens(html: &str) -> Vec<Token<'_>> {
    let mut parts = html.split('<');
    let mut all = vec![Token::Text(decoded(parts.next().unwrap_or_default()))];
    let mut target = Vec::new();
    let mut is_hidden = false;
    let shown = |found: Vec<String>| {
        found
            .into_iter()
            .map(|link| Token::Text(format!(" <#{link}> ")))
    };
    for part in parts {
        let Some((name, attributes, after)) = tag(part) else {
            all.extend((!is_hidden).then(|| Token::Text(format!("<{}", decoded(part)))));
            continue;
        };
        // The target of an anchor follows its text, which may be a name.
        if name == "a" || name == "/a" || is_block(&name) {
            all.extend(shown(take(&mut target)));
        }
        target.extend(links::find(&decoded(attributes)));
        if ["script", "style", "title"].contains(&name.trim_start_matches('/')) {
            is_hidden = !name.starts_with('/');
        }
        all.extend(is_block(&name).then(|| Token::Text("\n".to_owned())));
        all.push(Token::Tag(name, attributes));
        all.extend((!is_hidden).then(|| Token::Text(decoded(after))));
    }
    all.extend(shown(target));
    all
}

/// Replaces entities. Markdown has the same ones, so its parser knows them all.
fn decoded(text: &str) -> String {
    let mut parts = text.split('&');
    let mut plain = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let is_name = |name: &str| {
            name.len() < MAX_ENTITY_BYTES
                && name
                    .chars()
                    .all(|it| it.is_ascii_alphanumeric() || it == '#')
        };
        let Some((name, rest)) = part.split_once(';').filter(|(name, _)| is_name(name)) else {
            plain.extend(["&", part]);
            continue;
        };
        for event in Parser::new(&format!("&{name};")) {
            if let Event::Text(signs) = event {
                plain.push_str(&signs);
            }
        }
        plain.push_str(rest);
    }
    plain
}

/// The visible text, and the links that anchors point to.
pub(super) fn text(html: &str) -> String {
    let texts = tokens(html).into_iter().filter_map(|token| match token {
        Token::Text(text) => Some(text),
        Token::Tag(..) => None,
    });
    texts.collect::<String>().replace('\u{a0}', " ")
}

/// The outermost tables. A table within a cell counts as the text of that cell.
pub(super) fn tables(html: &str) -> Vec<Rows> {
    let mut all = Vec::new();
    let mut rows = Rows::new();
    let mut row = Vec::<String>::new();
    let mut depth = 0_usize;
    let mut column = 0;
    // The last tag closes a table that was copied without its end.
    for token in tokens(html)
        .into_iter()
        .chain([Token::Tag("/table".to_owned(), "")])
    {
        match token {
            Token::Text(text) => {
                if let Some(cell) = row.get_mut(column) {
                    cell.push_str(&text);
                }
            }
            Token::Tag(name, attributes) => match (&*name, depth) {
                ("table", _) => depth += 1,
                ("/table", 1) => {
                    rows.push(take(&mut row));
                    all.push(take(&mut rows));
                    depth = 0;
                }
                ("/table", 2..) => depth -= 1,
                ("tr", 1) if !row.is_empty() => rows.push(take(&mut row)),
                ("td" | "th", 1) => {
                    column = row.len();
                    row.resize(column + span(attributes).unwrap_or(1), String::new());
                }
                _ => {}
            },
        }
    }
    for cell in all.iter_mut().flatten().flatten() {
        *cell = cell
            .split_ascii_whitespace()
            .collect::<Vec<_>>()
            .join(" ")
            .replace('\u{a0}', " ");
    }
    all
}

fn span(attributes: &str) -> Option<usize> {
    let value = attributes
        .split_once("colspan=")?
        .1
        .trim_start_matches(['"', '\'']);
    let digits = value.split(|sign: char| !sign.is_ascii_digit()).next()?;
    Some(digits.parse::<usize>().ok()?.clamp(1, MAX_SPAN))
}
