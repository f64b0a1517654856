//! Reads requests and replies.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::value::RawValue;

use super::fields::{Field, Shape, Vocabulary, is_ignored, simplified};
use super::items::Items;
use super::json::{self, Object};
use super::numbering::Numbering;
use super::request_entries::{Parts, Sent, is_compact, zip};
use crate::entries::{CommandId, EntryId, Index, Term};
use crate::trace::{Oddity, Reply, Request, Test, What};

/// How many names of other RPCs, and of other fields of RequestVote, are kept.
const MAX_KEPT_NAMES: usize = 8;

/// Endings of names under which a lab may tell a pre-vote from a vote.
const KINDS: [&str; 5] = ["type", "kind", "phase", "stage", "mode"];

/// The recognised fields of an object, and the others.
#[derive(Default)]
struct Fields<'a> {
    known: BTreeMap<Field, (u8, &'a RawValue)>,
    others: Vec<(String, &'a RawValue)>,
    /// Whether the result is named as an error, so that `true` need not mean success.
    is_error: bool,
}

impl<'a> Fields<'a> {
    fn of(object: Object<'a>, shape: Shape, names: &mut Vocabulary, line: u32) -> Self {
        let mut fields = Self::default();
        for (name, value) in object.0 {
            // Go writes an embedded struct as a field.
            let embedded = Some(value)
                .filter(|of| !is_compact(of))
                .and_then(Object::of);
            // Unless a list turns up within it, such a struct holds entries in a form that cannot be read.
            if embedded.as_ref().is_some_and(|of| !of.0.is_empty())
                && matches!(
                    names.given.meaning(shape, &name.0),
                    Some((Field::Entries, _))
                )
            {
                fields
                    .known
                    .entry(Field::Entries)
                    .or_insert((u8::MAX, value));
            }
            for (key, inner) in embedded.map_or_else(|| vec![(name, value)], |of| of.0) {
                match names.meaning(shape, &key.0, line) {
                    Some((field, rank))
                        if fields
                            .known
                            .get(&field)
                            .is_none_or(|(best, _)| rank < *best) =>
                    {
                        if field == Field::Success {
                            fields.is_error = key.0.eq_ignore_ascii_case("err");
                        }
                        let replaced = fields.known.insert(field, (rank, inner));
                        fields.others.extend(
                            replaced
                                .filter(|(_, old)| is_compact(old))
                                .map(|(_, old)| (String::new(), old)),
                        );
                    }
                    _ => fields.others.push((key.0.into_owned(), inner)),
                }
            }
        }
        fields
    }

    fn get(&self, field: Field) -> Option<&'a RawValue> {
        self.known.get(&field).map(|(_, value)| *value)
    }

    fn number(&self, field: Field) -> Option<i64> {
        json::number(self.get(field)?)
    }

    fn has_other_list(&self) -> bool {
        self.others
            .iter()
            .any(|(_, value)| is_compact(value) || value.get().starts_with("[{"))
    }

    fn has_snapshot(&self) -> bool {
        self.others.iter().any(|(name, value)| {
            let is_set = match value.get() {
                r#""""# | r#""0 bytes""# => false,
                text => text == "true" || text.starts_with('"'),
            };
            is_set && (simplified(name).contains("snap") || simplified(name) == "data")
        })
    }

    fn entry(&self, index: Field, term: Field) -> Option<EntryId> {
        Some(EntryId {
            term: self.number(term)?,
            index: self.number(index)?,
        })
    }
}

/// Recognises an RPC by its name, or else by its fields.
fn shape_of(rpc: &str, args: &Object<'_>, names: &Vocabulary) -> Option<Shape> {
    let kinds = [
        ("vote", Shape::Vote, Field::LastLogIndex),
        ("appendentr", Shape::Append, Field::PrevLogIndex),
        ("snapshot", Shape::Snapshot, Field::LastIncludedIndex),
    ];
    let has = |shape, field| {
        args.0.iter().any(|(name, _)| {
            names
                .given
                .meaning(shape, &name.0)
                .is_some_and(|(found, rank)| found == field && rank < 2)
        })
    };
    let by_name = kinds.iter().find(|(part, ..)| rpc.contains(part));
    let by_fields = || {
        kinds
            .iter()
            .rev()
            .find(|(_, shape, field)| has(*shape, *field))
    };
    by_name.or_else(by_fields).map(|(_, shape, _)| *shape)
}

/// What is needed only while a test is read.
#[derive(Debug, Default)]
pub(super) struct Messages {
    pub(super) items: Items,
    sent: Sent,
    numbering: Numbering,
    /// The values of the fields of RequestVote that may mark a pre-vote.
    markers: BTreeMap<String, BTreeSet<CommandId>>,
    /// The replies whose result is a value of an enumeration, by the positions of their events.
    codes: Vec<(usize, CommandId)>,
}

impl Messages {
    pub(super) fn request(
        &mut self,
        (rpc, args): (&str, Option<&RawValue>),
        line: u32,
        names: &mut Vocabulary,
        test: &mut Test,
    ) -> Result<(Request, Option<Oddity>), String> {
        let simple = simplified(rpc);
        let object = args.and_then(Object::of).unwrap_or(Object(Vec::new()));
        let shape = shape_of(&simple, &object, names);
        let fields = match shape {
            Some(known) => Fields::of(object, known, names, line),
            None => Fields {
                others: object
                    .0
                    .into_iter()
                    .map(|(name, of)| (name.0.into_owned(), of))
                    .collect(),
                ..Fields::default()
            },
        };
        let parts = self.lists(&fields, names, line)?;
        let is_marked = fields
            .get(Field::PreVote)
            .is_some_and(|of| of.get() == "true");
        if is_marked || simple.contains("pre") && simple.contains("vote") {
            test.habits.has_pre_vote = true;
            return Ok((Request::PreVote, None));
        }
        let request = match (shape, fields.number(Field::Term)) {
            (Some(Shape::Append), Some(term)) => {
                return self.append((term, line), &fields, &parts, names, test);
            }
            (Some(Shape::Vote), Some(term)) => {
                self.note_markers(&fields, test);
                Request::Vote {
                    term,
                    last: fields.entry(Field::LastLogIndex, Field::LastLogTerm),
                }
            }
            (Some(Shape::Snapshot), Some(term)) => Request::Snapshot {
                term,
                last: fields.entry(Field::LastIncludedIndex, Field::LastIncludedTerm),
            },
            _ => {
                if test.habits.other_rpcs.len() < MAX_KEPT_NAMES {
                    test.habits.other_rpcs.insert(rpc.to_owned());
                }
                Request::Other { name: rpc.into() }
            }
        };
        let carries_more = shape == Some(Shape::Snapshot) && fields.has_other_list();
        Ok((request, carries_more.then_some(Oddity::CarriesMore)))
    }

    /// Reads the lists of a request, and returns its entries. Other lists count too, because their objects are numbered in file order.
    fn lists(
        &mut self,
        fields: &Fields<'_>,
        names: &mut Vocabulary,
        line: u32,
    ) -> Result<Parts, String> {
        let zipped = fields
            .get(Field::EntryTerms)
            .and_then(|terms| zip(fields.get(Field::Entries)?, terms));
        let others = fields.others.iter().filter(|(_, value)| is_compact(value));
        let mut lists: Vec<_> = others.map(|(_, value)| (*value, None)).collect();
        lists.extend(
            zipped
                .as_deref()
                .or(fields.get(Field::Entries))
                .map(|value| (value, Some(line))),
        );
        lists.sort_by_key(|(value, _)| value.get().as_ptr());
        let mut entries = Parts::new();
        for (value, sent_in) in lists {
            let parts = self.sent.read(value, &mut self.items, names, sent_in)?;
            if sent_in.is_some() {
                entries = parts;
            }
        }
        Ok(entries)
    }

    fn append(
        &mut self,
        (term, line): (Term, u32),
        fields: &Fields<'_>,
        parts: &Parts,
        names: &Vocabulary,
        test: &mut Test,
    ) -> Result<(Request, Option<Oddity>), String> {
        let stated = fields.entry(Field::PrevLogIndex, Field::PrevLogTerm);
        let is_before_log = stated
            .zip(self.sent.first(parts, &self.items))
            .is_some_and(|start| {
                self.numbering
                    .is_before_log(start, names.given.number(Field::FirstIndex), test)
            });
        // A heartbeat may leave the previous entry out, and a lab may have lost its term to a snapshot.
        let has_term = |id: &EntryId| id.index > 0 && id.term >= test.habits.first_term;
        let previous = stated.filter(|id| id.index == 0 || has_term(id));
        let (last, oddity) = match stated {
            Some(id) if is_before_log => {
                let count = parts.iter().map(|part| part.len() as Index).sum();
                (
                    None,
                    Some(Oddity::BeforeLog {
                        previous: id.index,
                        count,
                    }),
                )
            }
            Some(id) if !parts.is_empty() => {
                let start = (id.index, has_term(&id).then_some(id.term));
                let (end, contradiction) =
                    self.sent
                        .place(parts, start, line, &self.items, &mut test.entries)?;
                (end, contradiction.map(Oddity::Contradicts))
            }
            _ => (previous, None),
        };
        test.habits.has_unreadable_entries |= if parts.is_empty() {
            let is_empty = |of: &RawValue| {
                of.get().starts_with('[')
                    || is_compact(of)
                    || ["null", r#""""#, r#""0 bytes""#].contains(&of.get())
            };
            fields.has_other_list() || !fields.get(Field::Entries).is_none_or(is_empty)
        } else {
            last.is_none() && !is_before_log
        };
        let leader_commit = fields.number(Field::LeaderCommit);
        Ok((
            Request::Append {
                term,
                previous,
                last,
                leader_commit,
            },
            fields
                .has_snapshot()
                .then_some(Oddity::CarriesMore)
                .or(oddity),
        ))
    }

    fn note_markers(&mut self, fields: &Fields<'_>, test: &mut Test) {
        let habits = &mut test.habits;
        if test
            .calls
            .iter()
            .all(|call| !matches!(call.request, Request::Vote { .. }))
        {
            habits.first_term = fields.number(Field::Term).unwrap_or(1).min(1);
            habits.empty_log_index = fields.number(Field::LastLogIndex).unwrap_or(0).clamp(-1, 1);
        }
        for (name, value) in &fields.others {
            let is_kind = KINDS.iter().any(|kind| simplified(name).ends_with(kind));
            if (is_kind || ["true", "false"].contains(&value.get()))
                && self.markers.len() < MAX_KEPT_NAMES
            {
                let values = self.markers.entry(name.clone()).or_default();
                values.insert(self.items.command(value));
                if values.len() > 1 {
                    habits.unclear_votes = Some(name.clone());
                }
            }
        }
    }

    /// Reads the reply to a request. `position` is that of the reply's event.
    pub(super) fn reply(
        &mut self,
        request: &Request,
        value: &RawValue,
        (line, position): (u32, usize),
        names: &mut Vocabulary,
    ) -> Reply {
        let shape = match request {
            Request::Vote { .. } | Request::PreVote => Shape::VoteReply,
            Request::Append { .. } => Shape::AppendReply,
            Request::Snapshot { .. } => Shape::SnapshotReply,
            Request::Other { .. } => return Reply::default(),
        };
        let fields = Object::of(value)
            .map(|object| Fields::of(object, shape, names, line))
            .unwrap_or_default();
        // In some labs, success only means that the term was accepted.
        let has_conflict = fields
            .others
            .iter()
            .any(|(name, of)| of.get() == "true" && simplified(name).contains("conflict"));
        let result = fields
            .get(Field::Success)
            .or(fields.get(Field::VoteGranted));
        let is_accepted = result.and_then(|of| {
            let plain = if fields.is_error {
                None
            } else {
                of.get().parse::<bool>().ok()
            };
            // Beside an error code, an unrecognised flag may be the real result.
            let is_rival = |(name, other): &(String, &RawValue)| {
                other.get().parse::<bool>().is_ok() && !is_ignored(&simplified(name))
            };
            let is_doubtful = fields.is_error
                && names.given.value(Field::Success).is_none()
                && fields.others.iter().any(is_rival);
            if plain.is_none() && !is_doubtful && !has_conflict {
                self.codes.push((position, self.items.command(of)));
            }
            plain.map(|is_true| is_true && !has_conflict)
        });
        Reply {
            term: fields.number(Field::Term),
            is_accepted,
        }
    }

    /// Finds out which value of an enumeration means yes: the usual reply to a request that must be accepted. Other values
    /// stay unknown, because they may mean yes too.
    pub(super) fn decode_results(&self, test: &mut Test) {
        for name in ["RequestVote", "AppendEntries"] {
            let mut counts = BTreeMap::<CommandId, usize>::new();
            let mut latest = Term::MIN;
            let mut replies = Vec::new();
            let mut voters = BTreeSet::new();
            for &(position, code) in &self.codes {
                let event = test.events[position];
                let What::Reply {
                    call: Some(call),
                    reply,
                } = event.what
                else {
                    continue;
                };
                let request = &test.calls[call].request;
                let line = event.line;
                latest = latest.max(request.term().max(reply.term).unwrap_or(latest));
                let must_accept = match *request {
                    _ if request.name() != name => continue,
                    Request::Append { term, previous, .. } => {
                        term == latest && previous.is_some_and(|id| id.index == 0)
                    }
                    // A node that has done nothing yet has no reason to refuse its vote.
                    _ => {
                        voters.insert(event.node)
                            && !test
                                .calls
                                .iter()
                                .any(|of| of.from == event.node && of.line < line)
                    }
                };
                *counts.entry(code).or_default() += usize::from(must_accept);
                replies.push((position, code));
            }
            let total: usize = counts.values().sum();
            for (position, code) in replies {
                if let What::Reply { reply, .. } = &mut test.events[position].what
                    && counts[&code] * 2 > total
                {
                    reply.is_accepted = Some(true);
                }
            }
        }
    }
}
