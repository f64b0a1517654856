//! Recognises the fields of Figure 2 under the names that labs give them.

use std::collections::{BTreeMap, BTreeSet};

/// A field, a saved value or a convention that the checks need.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Field {
    Term,
    LastLogIndex,
    LastLogTerm,
    PreVote,
    VoteGranted,
    PrevLogIndex,
    PrevLogTerm,
    Entries,
    LeaderCommit,
    Success,
    LastIncludedIndex,
    LastIncludedTerm,
    EntryTerm,
    Command,
    EntryTerms,
    CurrentTerm,
    VotedFor,
    Log,
    SnapshotIndex,
    FirstIndex,
    LastLogOffset,
}

/// Each field with its name, and its other spellings in lower case and without underscores.
const SPELLINGS: [(Field, &str, &str); 21] = [
    (
        Field::Term,
        "Term",
        "candidateterm leaderterm followerterm currentterm curterm currterm replyterm responseterm senderterm",
    ),
    (
        Field::LastLogIndex,
        "LastLogIndex",
        "candidatelastlogindex lastlogidx lastindex",
    ),
    (
        Field::LastLogTerm,
        "LastLogTerm",
        "candidatelastlogterm lastterm",
    ),
    (Field::PreVote, "PreVote", "isprevote pre ispre preelection"),
    (
        Field::VoteGranted,
        "VoteGranted",
        "voted granted votegrant votegrand isvoted",
    ),
    (
        Field::PrevLogIndex,
        "PrevLogIndex",
        "prelogindex prevlogidx prelogidx previndex previouslogindex",
    ),
    (
        Field::PrevLogTerm,
        "PrevLogTerm",
        "prelogterm prevterm previouslogterm",
    ),
    (Field::Entries, "Entries", "logs log logentries"),
    (
        Field::LeaderCommit,
        "LeaderCommit",
        "leadercommitindex leadercommitidx committedindex commitindex",
    ),
    (
        Field::Success,
        "Success",
        "succeed succeeded succ issuccess err",
    ),
    (
        Field::LastIncludedIndex,
        "LastIncludedIndex",
        "lastincludeindex lastincludedidx lastincludedlogindex lastsnapshotindex snapshotindex lastindex",
    ),
    (
        Field::LastIncludedTerm,
        "LastIncludedTerm",
        "lastincludeterm lastincludedindexterm lastincludedlogterm lastsnapshotterm snapshotterm lastterm",
    ),
    (
        Field::EntryTerm,
        "EntryTerm",
        "term commandterm logterm termreceived",
    ),
    (Field::Command, "Command", "data cmd"),
    (
        Field::EntryTerms,
        "EntryTerms",
        "terms logterms entriesterms entriesterm",
    ),
    (Field::CurrentTerm, "CurrentTerm", ""),
    (Field::VotedFor, "VotedFor", ""),
    (Field::Log, "Log", ""),
    (Field::SnapshotIndex, "SnapshotIndex", ""),
    (Field::FirstIndex, "FirstIndex", ""),
    (Field::LastLogOffset, "LastLogOffset", ""),
];

/// Whether a field is one that the checks do not need: a node's number, the chunk of a snapshot, or a hint.
pub(super) fn is_ignored(simple: &str) -> bool {
    let names = "candidateid leaderid responseid correlationid data offset done xterm xindex xlen nexttryindex";
    names.split(' ').any(|name| name == simple)
        || simple.contains("conflict")
        || simple.contains("heartbeat")
}

impl Field {
    pub(super) fn name(self) -> &'static str {
        SPELLINGS[self as usize].1
    }
}

/// An object whose fields have meanings.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Shape {
    Vote,
    VoteReply,
    Append,
    AppendReply,
    Snapshot,
    SnapshotReply,
    Entry,
}

impl Shape {
    /// The fields of this kind of object, and how many of the first ones the checks need.
    fn fields(self) -> (&'static [Field], usize) {
        use Field::{
            Command, Entries, EntryTerm, EntryTerms, LastIncludedIndex, LastIncludedTerm,
            LastLogIndex, LastLogTerm, LeaderCommit, PreVote, PrevLogIndex, PrevLogTerm, Success,
            Term, VoteGranted,
        };
        match self {
            Self::Vote => (&[Term, LastLogIndex, LastLogTerm, PreVote], 3),
            Self::VoteReply => (&[VoteGranted, Term], 1),
            Self::Append => (
                &[
                    Term,
                    PrevLogIndex,
                    PrevLogTerm,
                    Entries,
                    LeaderCommit,
                    EntryTerms,
                ],
                5,
            ),
            Self::AppendReply => (&[Success, Term], 1),
            Self::Snapshot => (&[Term, LastIncludedIndex, LastIncludedTerm], 3),
            Self::SnapshotReply => (&[Term], 0),
            Self::Entry => (&[EntryTerm, Command], 1),
        }
    }

    fn description(self) -> &'static str {
        match self {
            Self::Vote => "RequestVote",
            Self::VoteReply => "the reply to RequestVote",
            Self::Append => "AppendEntries",
            Self::AppendReply => "the reply to AppendEntries",
            Self::Snapshot => "InstallSnapshot",
            Self::SnapshotReply => "the reply to InstallSnapshot",
            Self::Entry => "an entry",
        }
    }
}

pub(super) fn simplified(name: &str) -> String {
    name.to_lowercase().replace('_', "")
}

/// The names that a user has given to fields that are not recognised.
#[derive(Clone, Debug, Default)]
pub struct FieldNames {
    /// The fields with the names that the user has given them. An empty name says that the lab does not have the field.
    given: Vec<(Field, String)>,
}

impl FieldNames {
    /// Adds a text such as `Entries=Batch`. Nothing after the sign says that the lab has no such field.
    ///
    /// # Errors
    /// The text has no `=`, does not begin with a field of the paper, or gives an impossible number.
    pub fn add(&mut self, text: &str) -> Result<(), String> {
        let (ours, theirs) = text.split_once('=').ok_or_else(|| {
            format!("`{text}' should be the paper's name and then yours, as in `Entries=Batch'")
        })?;
        let found = SPELLINGS
            .iter()
            .find(|(_, name, _)| simplified(name) == simplified(ours.trim()));
        let (field, ..) = found.ok_or_else(|| {
            let names = SPELLINGS.map(|(_, name, _)| name).join(", ");
            format!("`{ours}' is not one of the fields {names}")
        })?;
        let numbers: &[&str] = match field {
            Field::FirstIndex => &["0", "1", "2"],
            Field::LastLogOffset => &["-1", "0", "1"],
            _ => &[],
        };
        if !numbers.is_empty() && !numbers.contains(&theirs.trim()) {
            return Err(format!(
                "{} must be one of the numbers {}",
                field.name(),
                numbers.join(", ")
            ));
        }
        self.given.push((*field, simplified(theirs.trim())));
        Ok(())
    }

    /// What the user has last said about a field.
    pub(super) fn value(&self, field: Field) -> Option<&str> {
        let (_, text) = self.given.iter().rfind(|(of, _)| *of == field)?;
        Some(text)
    }

    pub(super) fn number(&self, field: Field) -> Option<i64> {
        self.value(field)?.parse().ok()
    }

    /// The meaning of a name. Of two names with the same meaning, the one with the lower rank counts.
    pub(super) fn meaning(&self, shape: Shape, name: &str) -> Option<(Field, u8)> {
        let simple = simplified(name);
        let fields = shape.fields().0;
        let rank = |field: Field| {
            let (_, own, others) = SPELLINGS[field as usize];
            if self
                .given
                .iter()
                .any(|(of, given)| *of == field && *given == simple)
            {
                Some(0)
            } else if simplified(own) == simple {
                Some(1)
            } else {
                let position = others.split(' ').position(|other| other == simple)?;
                u8::try_from(position + 2).ok()
            }
        };
        let ranked = fields
            .iter()
            .filter_map(|field| Some((*field, rank(*field)?)));
        ranked.min_by_key(|(_, place)| *place)
    }
}

/// How many different names one kind of object may have.
const MAX_NAMES: usize = 256;

/// The names that a trace has used so far.
#[derive(Debug, Default)]
pub(super) struct Vocabulary {
    pub(super) given: FieldNames,
    seen: BTreeMap<Shape, Seen>,
}

#[derive(Debug, Default)]
struct Seen {
    /// The line of the first object of this kind.
    line: u32,
    names: BTreeMap<String, Option<(Field, u8)>>,
}

impl Vocabulary {
    pub(super) fn meaning(&mut self, shape: Shape, name: &str, line: u32) -> Option<(Field, u8)> {
        let seen = self.seen.entry(shape).or_insert_with(|| Seen {
            line,
            ..Seen::default()
        });
        if let Some(meaning) = seen.names.get(name) {
            return *meaning;
        }
        let meaning = self.given.meaning(shape, name);
        if seen.names.len() < MAX_NAMES {
            seen.names.insert(name.to_owned(), meaning);
        }
        meaning
    }

    /// The needed fields that the lab does not have, as in its early parts.
    ///
    /// # Errors
    /// Another field may be one of them. The error has the line and the reason.
    pub(super) fn missing(&self) -> Result<BTreeSet<&'static str>, (u32, String)> {
        let mut missing = BTreeSet::new();
        let mut doubts = Vec::new();
        let mut line = None;
        for (shape, seen) in &self.seen {
            let (fields, needed) = shape.fields();
            let is_unclear = |(name, meaning): &(&String, &Option<_>)| {
                meaning.is_none() && !is_ignored(&simplified(name))
            };
            let unclear: Vec<&str> = seen
                .names
                .iter()
                .filter(is_unclear)
                .map(|(name, _)| name.as_str())
                .collect();
            let mut absent = fields[..needed].to_vec();
            absent.retain(|field| {
                seen.names
                    .values()
                    .flatten()
                    .all(|(found, _)| found != field)
            });
            missing.extend(absent.iter().map(|field| field.name()));
            absent.retain(|field| !self.given.given.contains(&(*field, String::new())));
            if !absent.is_empty() && !unclear.is_empty() {
                line.get_or_insert(seen.line);
                doubts.push((absent[0], doubt(*shape, &absent, &unclear)));
            }
        }
        let Some(first) = line else {
            return Ok(missing);
        };
        let texts: Vec<_> = doubts.iter().map(|(_, text)| text.as_str()).collect();
        let reason = format!(
            "{}. If the lab lacks a field, leave the name out, as in `--field {}='",
            texts.join(". Likewise, "),
            doubts[0].0.name()
        );
        Err((first, reason))
    }
}

/// Says which fields of an object were not found, and which flags may name them.
fn doubt(shape: Shape, absent: &[Field], unclear: &[&str]) -> String {
    let mut free = unclear.to_vec();
    let mut guesses = BTreeMap::new();
    // Each round may leave a single candidate for a field that had several.
    for &field in absent.iter().cycle().take(absent.len().pow(2)) {
        let is_only_choice = absent.len() == 1 && unclear.len() == 1;
        let mut fitting = free.clone();
        fitting.retain(|name| is_only_choice || resembles(field, name));
        if let [name] = fitting[..] {
            guesses.insert(field, name);
            free.retain(|other| *other != name);
        }
    }
    let names: Vec<_> = absent.iter().map(|field| field.name()).collect();
    let flags: Vec<_> = absent
        .iter()
        .map(|field| {
            format!(
                "--field {}={}",
                field.name(),
                guesses.get(field).unwrap_or(&"NAME")
            )
        })
        .collect();
    format!(
        "{} has no field that is recognised as {}. If {} among the unrecognised fields ({}), say so, as in `{}'",
        shape.description(),
        names.join(" or "),
        if absent.len() == 1 {
            "it is"
        } else {
            "they are"
        },
        unclear.join(", "),
        flags.join(" ")
    )
}

/// Whether a name has a word for each part of a field's meaning.
fn resembles(field: Field, name: &str) -> bool {
    const EARLIER: &str = "pre prior before last";
    const INDEX: &str = "index idx";
    const TERM: &str = "term epoch";
    let simple = simplified(name);
    let has = |words: &str| words.split(' ').any(|word| simple.contains(word));
    match field {
        Field::Term => has(TERM) && !has(EARLIER),
        Field::EntryTerm | Field::LastLogTerm | Field::LastIncludedTerm => has(TERM),
        Field::LastLogIndex | Field::LastIncludedIndex => has(INDEX) && !has(TERM),
        Field::PrevLogIndex => has(EARLIER) && has(INDEX) && !has(TERM) && !has("commit"),
        Field::PrevLogTerm => has(EARLIER) && has(TERM),
        Field::Entries => has("entr log batch") && !has(INDEX) && !has(TERM),
        Field::LeaderCommit => has("commit"),
        _ => has("vote grant succ accept agree ok result") && !has(INDEX) && !has(TERM),
    }
}
