//! Reads the conditions of a goal.

use std::cmp::Ordering::{Equal, Greater, Less};

use glassraft_base::{Configuration, NodeId, Role};
use glassraft_world::promises::Promise;

use super::condition::{Comparison, Condition, Entry, Field, Place};
use crate::properties::PROPERTIES;

/// The words of a text. An operator needs no spaces around it, and a log in brackets is one word.
pub(super) fn words(text: &str) -> Vec<String> {
    let is_operator = |character| "<>=!".contains(character);
    let mut spaced = String::new();
    let mut is_in_brackets = false;
    for character in text.chars() {
        is_in_brackets = character == '[' || is_in_brackets && character != ']';
        if is_operator(character) != spaced.ends_with(is_operator) {
            spaced.push(' ');
        }
        spaced.push(if is_in_brackets && character.is_whitespace() {
            ','
        } else {
            character
        });
    }
    spaced.split_whitespace().map(str::to_owned).collect()
}

/// The conditions that the words between two `and` stand for, each with whether it is to hold.
pub(super) fn clause(typed: &[String]) -> Option<Vec<(bool, Condition)>> {
    let lower: Vec<String> = typed.iter().map(|word| plain(word)).collect();
    let mut is_wanted = lower
        .iter()
        .filter(|word| *word == "not")
        .count()
        .is_multiple_of(2);
    let is_filler = |word: &&str| {
        [
            "not", "a", "the", "is", "can", "be", "become", "becomes", "gets", "an", "are",
            "there", "exist", "exists",
        ]
        .contains(word)
    };
    let words: Vec<&str> = lower
        .iter()
        .map(String::as_str)
        .filter(|word| !is_filler(word))
        .collect();
    if let [name, "leads", "term", term] | [name, "leader", "of" | "in", "term", term] = words[..] {
        if !is_wanted {
            return None;
        }
        let node = NodeId::parse(name)?;
        let in_term = Condition::Number(Field::Term, comparison("=", term)?, Place::Node(node));
        return Some(vec![
            (true, Condition::Role(node, Role::Leader)),
            (true, in_term),
        ]);
    }
    if let Some(counted) = count(&words) {
        return Some(vec![(is_wanted, counted)]);
    }
    is_wanted ^= matches!(
        words[..],
        ["no", ..] | ["log", _, "!=", _] | ["logs", "!=", ..]
    );
    Some(vec![(is_wanted, condition(&words)?)])
}

/// A word in lower case and without the mark that ends a sentence. A number that is spelt out becomes its digit.
fn plain(typed: &str) -> String {
    const NUMBERS: [&str; 10] = [
        "zero", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine",
    ];
    // Among logs, a question mark stands for any log.
    let bare = typed
        .strip_suffix(['?', '.'])
        .filter(|rest| rest.starts_with(char::is_alphabetic));
    let lower = bare.unwrap_or(typed).to_lowercase();
    NUMBERS
        .iter()
        .position(|name| *name == lower)
        .map_or(lower, |number| number.to_string())
}

/// How many nodes have a role, as people say it: `two leaders`, or `more than one leader in the same term`.
fn count(words: &[&str]) -> Option<Condition> {
    let (operator, number, counted) = match *words {
        ["split", "brain"] | ["split-brain"] => (">=", "2", &["leaders"][..]),
        ["several" | "multiple" | "second", ref rest @ ..] => (">=", "2", rest),
        ["at", "least", number, ref rest @ ..] | [number, "or", "more", ref rest @ ..] => {
            (">=", number, rest)
        }
        ["at", "most", number, ref rest @ ..] => ("<=", number, rest),
        ["more", "than", number, ref rest @ ..] => (">", number, rest),
        ["fewer" | "less", "than", number, ref rest @ ..] => ("<", number, rest),
        ["no", ref rest @ ..] => ("=", "0", rest),
        ["exactly", number, ref rest @ ..] | [number, ref rest @ ..] => ("=", number, rest),
        [] => return None,
    };
    let (["nodes" | "servers", name, ref when @ ..] | [name, ref when @ ..]) = *counted else {
        return None;
    };
    let wanted = role(name.strip_suffix('s').unwrap_or(name))?;
    let is_second_leader =
        wanted == Role::Leader && matches!((operator, number), ("=" | ">=", "2") | (">", "1"));
    match when.strip_prefix(&["elected"]).unwrap_or(when) {
        [] | ["at", "once"] | ["at", "same", "time"] | ["simultaneously"] => {
            Some(Condition::Count(wanted, comparison(operator, number)?))
        }
        [
            "in" | "of" | "for" | "with",
            "same" | "single" | "1",
            "term",
        ]
        | ["in" | "per" | "same", "term"]
            if is_second_leader =>
        {
            Some(Condition::Violated(Some(Promise::ElectionSafety)))
        }
        _ => None,
    }
}

/// A condition without its negation. A node restarts as soon as it has crashed, so no goal can ask for one that is down.
fn condition(words: &[&str]) -> Option<Condition> {
    Some(match *words {
        ["leader"] | ["leader", "elected"] => Condition::Leader(None),
        ["property" | "promise", "violated" | "broken"] | ["no", "property", "violated"] => {
            Condition::Violated(None)
        }
        [ref name @ .., "violated"] => {
            let mut all = PROPERTIES.into_iter();
            Condition::Violated(Some(
                all.find(|property| property.name().eq_ignore_ascii_case(&name.join(" ")))?,
            ))
        }
        ["committed", "entry", "lost" | "overwritten"] => Condition::CommittedIsLost,
        ["entry", ref which @ .., "lost" | "overwritten"] => Condition::Lost(entry(which)?),
        ["entry", ref which @ .., "committed"] => Condition::Committed(entry(which)?),
        ["leader", node] | ["leader", "=", node] => Condition::Leader(Some(NodeId::parse(node)?)),
        ["leaders", operator, count] => {
            Condition::Count(Role::Leader, comparison(operator, count)?)
        }
        ["candidates", operator, count] => {
            Condition::Count(Role::Candidate, comparison(operator, count)?)
        }
        ["log", node, "=" | "!=", terms] => Condition::Log(NodeId::parse(node)?, log(terms)?),
        ["logs", "=" | "!=", ref logs @ ..] => {
            let read = |word: &&str| {
                if *word == "?" {
                    Some(None)
                } else {
                    log(word).map(Some)
                }
            };
            Condition::Logs(logs.iter().map(read).collect::<Option<_>>()?)
        }
        ["joint", ref rest @ ..] => Condition::Members(None, place(rest)?),
        ["members", "=", ref rest @ ..] => {
            let (named, at) = rest.split_at(rest.iter().take_while(|word| **word != "on").count());
            Condition::Members(Some(members(named)?), place(at)?)
        }
        [node, name]
        | ["role", node, name]
        | [node, "elected", name @ "leader"]
        | [node, name @ ("wins" | "win"), "election"] => {
            Condition::Role(NodeId::parse(node)?, role(name)?)
        }
        [name, operator, number, ref rest @ ..] => {
            Condition::Number(field(name)?, comparison(operator, number)?, place(rest)?)
        }
        _ => return None,
    })
}

/// Parses a configuration: `n1 n2`, or `n1 n2 + n2 n3` with the old members first. A URL has `to` in place of the plus.
fn members(words: &[&str]) -> Option<Configuration> {
    let mut configuration = Configuration::default();
    for part in words.splitn(2, |word| ["+", "to"].contains(word)) {
        part.first()?;
        let voters = part
            .iter()
            .map(|name| NodeId::parse(name))
            .collect::<Option<_>>()?;
        configuration.outgoing = std::mem::replace(&mut configuration.voters, voters);
    }
    Some(configuration)
}

fn role(name: &str) -> Option<Role> {
    match name {
        "leader" | "leads" | "lead" | "wins" | "win" | "elected" => Some(Role::Leader),
        "candidate" => Some(Role::Candidate),
        "follower" => Some(Role::Follower),
        _ => None,
    }
}

fn field(name: &str) -> Option<Field> {
    match name {
        "term" | "currentterm" => Some(Field::Term),
        "commit" | "commitindex" => Some(Field::Commit),
        "applied" | "lastapplied" => Some(Field::Applied),
        "last" => Some(Field::Last),
        "snapshot" => Some(Field::Snapshot),
        _ => None,
    }
}

fn place(words: &[&str]) -> Option<Place> {
    match words {
        [] => Some(Place::Unnamed),
        ["on", "all"] => Some(Place::AllRunning),
        ["on", "leader"] => Some(Place::Leader),
        ["on", node] => NodeId::parse(node).map(Place::Node),
        _ => None,
    }
}

fn comparison(operator: &str, number: &str) -> Option<Comparison> {
    let orderings: &[_] = match operator {
        "=" | "==" => &[Equal],
        "!=" => &[Less, Greater],
        "<" => &[Less],
        "<=" => &[Less, Equal],
        ">" => &[Greater],
        ">=" => &[Greater, Equal],
        _ => return None,
    };
    Some(Comparison(orderings, number.parse().ok()?))
}

fn positive(word: &str) -> Option<u64> {
    word.parse().ok().filter(|number| *number > 0)
}

fn entry(words: &[&str]) -> Option<Entry> {
    let (index, rest) = words.split_first()?;
    let (term, holder) = match rest {
        [] => (None, None),
        ["term", term] | ["of" | "from", "term", term] => (Some(positive(term)?), None),
        ["of", node] => (None, Some(NodeId::parse(node)?)),
        _ => return None,
    };
    Some(Entry {
        index: positive(index)?,
        term,
        holder,
    })
}

/// Reads a log such as `124` or `[9,10]`, or `-` for an empty one.
fn log(word: &str) -> Option<Vec<u64>> {
    let inside = word
        .strip_prefix('[')
        .and_then(|rest| rest.strip_suffix(']'));
    let terms = match inside.or(word.contains(',').then_some(word)) {
        Some(list) => list.split(","),
        None if word == "-" => return Some(Vec::new()),
        None => word.split(""),
    };
    terms
        .filter(|term| !term.is_empty())
        .map(positive)
        .collect()
}
