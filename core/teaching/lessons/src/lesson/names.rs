//! Facts that the texts and console lines of a lesson take from the run: `{leader}`, `{term}`.
//!
//! `let NAME… = WORDS` gives names to words, so that a later step can speak of a node that was
//! the leader before: `let old = {leader}`. Each name takes one word, and the last one the rest:
//! `let near far = {followers}`. In a console line, each `{random}` is another number that depends on the seed.

use std::collections::BTreeMap;
use std::rc::Rc;

use rand::Rng as _;
use rand_pcg::Pcg32;

use glassraft_base::NodeId;
use glassraft_console::notation;
use glassraft_run::{Frame, NodeFrame};

use super::LessonError;
use super::markdown::LocatedText;
use super::renaming::Renaming;
use super::text::{Origin, Span, Text};

/// The maximum number of names that a lesson can define.
const MAX_NAMES: usize = 64;

/// The longest definition, after the names in it were replaced.
const MAX_DEFINITION_BYTES: usize = 1_024;

/// A fact of a run; `None` if there is none now.
type Fact = fn(&Frame) -> Option<String>;

/// The names that every lesson has.
const FACTS: [(&str, Fact); 7] = [
    ("leader", |frame| Some(frame.leader()?.node.to_string())),
    ("term", |frame| Some(frame.leader()?.term.to_string())),
    ("followers", |frame| {
        let leader = frame.leader()?.node;
        nodes(frame, |node| node.role().is_some() && node.node != leader)
    }),
    ("crashed", |frame| {
        nodes(frame, |node| node.role().is_none())
    }),
    ("nodes", |frame| nodes(frame, |_| true)),
    ("commit", |frame| Some(frame.max_commit().to_string())),
    ("revision", |frame| {
        let revisions = frame.nodes.iter().map(|node| node.revision);
        Some(revisions.max()?.to_string())
    }),
];

fn nodes(frame: &Frame, is_wanted: impl Fn(&NodeFrame) -> bool) -> Option<String> {
    let wanted = frame.nodes.iter().filter(|node| is_wanted(node));
    let names: Vec<_> = wanted.map(|node| node.node).collect();
    (!names.is_empty()).then(|| notation::nodes(&names))
}

/// The names that a lesson has defined so far.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Names {
    defined: BTreeMap<String, String>,
    renaming: Rc<Renaming>,
}

impl Names {
    /// An empty set of names for a variant of a task.
    pub(crate) fn with(renaming: Rc<Renaming>) -> Self {
        Self {
            defined: BTreeMap::new(),
            renaming,
        }
    }

    pub(crate) fn renaming(&self) -> &Renaming {
        &self.renaming
    }

    /// Whether each name of the original task stands for the same roles in this variant.
    pub(crate) fn correspond_to(&self, original: &Self) -> bool {
        let renamed = |text: &str| self.renaming.text(text);
        original
            .defined
            .iter()
            .all(|(name, words)| self.defined.get(&renamed(name)) == Some(&renamed(words)))
    }

    /// The node at which a line without a prompt runs: the first running one, in the order of their roles.
    pub(crate) fn prompt_node(&self, frame: &Frame) -> NodeId {
        let mut by_role = Frame::new(0);
        by_role.nodes.clone_from(&frame.nodes);
        by_role
            .nodes
            .sort_by_key(|node| self.renaming.role_index(node.node));
        glassraft_console::prompt_node(&by_role)
    }

    /// The words of a name that the lesson has defined.
    pub(super) fn get(&self, name: &str) -> Option<&str> {
        self.defined.get(name).map(String::as_str)
    }

    /// Replaces every `{random}` of the line with this number by six digits, unless the lesson has defined that name.
    pub(crate) fn draw(&self, text: &str, (seed, line): (u64, usize)) -> String {
        let mut random = Pcg32::new(seed, line as u64);
        let mut drawn = text.to_owned();
        while drawn.contains("{random}") && self.get("random").is_none() {
            drawn = drawn.replacen(
                "{random}",
                &random.gen_range(100_000..1_000_000_u32).to_string(),
                1,
            );
        }
        drawn
    }

    /// Replaces every `{name}` of a console line.
    pub(crate) fn fill(&self, line: &str, frame: &Frame) -> Result<String, String> {
        replace_names(line, &mut |name| self.value(name, frame))
    }

    /// A text of the file with the facts of a frame. `n1 n2 n3` becomes `n1, n2 and n3`.
    pub(crate) fn fill_located(
        &self,
        located: &LocatedText,
        frame: &Frame,
    ) -> Result<Text, LessonError> {
        let written = located.text.spans.clone();
        let mut facts = BTreeMap::new();
        let filled = fill_spans::<String>(&written, &self.renaming, |name| {
            let words = self.value(name, frame)?;
            facts.insert(name.to_owned(), words.clone());
            Ok(match words.rsplit_once(' ') {
                Some((first, last)) => format!("{} and {last}", first.replace(' ', ", ")),
                None => words,
            })
        });
        Ok(Text {
            spans: filled.map_err(|reason| LessonError::new(located.line, reason))?,
            origin: Some(Rc::new(Origin {
                written,
                facts,
                renaming: Rc::clone(&self.renaming),
            })),
        })
    }

    fn value(&self, name: &str, frame: &Frame) -> Result<String, String> {
        if let Some(words) = self.defined.get(name) {
            return Ok(words.clone());
        }
        let Some((_, fact)) = FACTS.iter().find(|(known, _)| *known == name) else {
            let known: Vec<&str> = FACTS.iter().map(|(known, _)| *known).collect();
            return Err(format!(
                "{{{name}}} is not defined; define it with `let', or use one of the built-in names: {}",
                known.join(", ")
            ));
        };
        let found = fact(frame).ok_or_else(|| format!("there is no {name} at this point"))?;
        // In the order of their roles, `let near far = {followers}` means the same roles in every variant of a task.
        let mut words: Vec<&str> = found.split(' ').collect();
        words.sort_by_key(|word| NodeId::parse(word).map(|node| self.renaming.role_index(node)));
        Ok(words.join(" "))
    }

    /// Defines names by what follows `let`: `NAME… = WORDS`.
    pub(crate) fn define(&mut self, definition: &str) -> Result<(), String> {
        if definition.len() > MAX_DEFINITION_BYTES {
            // Names that repeat each other would soon fill the memory.
            return Err(format!(
                "a definition can be at most {MAX_DEFINITION_BYTES} bytes long"
            ));
        }
        let usage = "expected `let NAME = WORDS'";
        let (left, right) = definition.split_once('=').ok_or(usage)?;
        let names: Vec<&str> = left.split_whitespace().collect();
        let mut words = right.split_whitespace();
        let (last, first) = names.split_last().ok_or(usage)?;
        for &name in &names {
            if !is_name(name) {
                let reason = "use only lower-case letters, digits and hyphens";
                return Err(format!("`{name}' is not a valid name; {reason}"));
            }
            if FACTS.iter().any(|(known, _)| *known == name) {
                return Err(format!(
                    "{{{name}}} is a built-in name and cannot be redefined"
                ));
            }
        }
        for &name in first {
            let word = words.next().ok_or("there are more names than words")?;
            self.defined.insert(name.to_owned(), word.to_owned());
        }
        let rest: Vec<&str> = words.collect();
        if rest.is_empty() {
            return Err("there are more names than words".to_owned());
        }
        self.defined.insert((*last).to_owned(), rest.join(" "));
        if self.defined.len() > MAX_NAMES {
            Err(format!("a lesson can define at most {MAX_NAMES} names"))
        } else {
            Ok(())
        }
    }
}

/// Renames the words in the spans of a text, and then replaces every `{name}`.
pub(super) fn fill_spans<E>(
    spans: &[Span],
    renaming: &Renaming,
    mut value: impl FnMut(&str) -> Result<String, E>,
) -> Result<Vec<Span>, E> {
    let filled = spans.iter().map(|span| {
        Ok(Span {
            text: replace_names(&renaming.text(&span.text), &mut value)?,
            style: span.style,
        })
    });
    filled.collect()
}

fn replace_names<E>(
    text: &str,
    value: &mut impl FnMut(&str) -> Result<String, E>,
) -> Result<String, E> {
    let mut filled = String::new();
    let mut rest = text;
    while let Some((before, after)) = rest.split_once('{') {
        filled.push_str(before);
        match after.split_once('}') {
            Some((name, after)) if is_name(name) => {
                filled.push_str(&value(name)?);
                rest = after;
            }
            // Other braces belong to the text, for example to a value in JSON.
            _ => {
                filled.push('{');
                rest = after;
            }
        }
    }
    filled.push_str(rest);
    Ok(filled)
}

fn is_name(text: &str) -> bool {
    let is_part = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'-';
    text.starts_with(|first: char| first.is_ascii_lowercase()) && text.bytes().all(is_part)
}
