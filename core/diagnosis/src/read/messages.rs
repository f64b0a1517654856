//! Reads requests and replies.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::value::RawValue;

use super::fields::{Field, Shape, Vocabulary, simplified};
use super::items::Items;
use super::json::{self, Object};
use super::sent::{Parts, Sent, is_compact};
use crate::entries::{CommandId, EntryId, Term};
use crate::trace::{Reply, Request, Test, What};

/// The names of further RPCs, and of further fields of RequestVote, are not kept.
const MAX_KEPT_NAMES: usize = 8;

/// Endings of names under which a lab may tell a pre-vote from a vote.
const KINDS: [&str; 5] = ["type", "kind", "phase", "stage", "mode"];

/// The recognised fields of an object, and the others.
#[derive(Default)]
struct Fields<'a> {
    known: BTreeMap<Field, (u8, &'a RawValue)>,
    others: Vec<(String, &'a RawValue)>,
}

impl<'a> Fields<'a> {
    fn of(object: Object<'a>, shape: Shape, names: &mut Vocabulary, line: u32) -> Self {
        let mut fields = Self::default();
        for (name, value) in object.0 {
            // Go writes an embedded struct as a field.
            let embedded = Some(value)
                .filter(|of| !is_compact(of))
                .and_then(Object::of);
            for (key, inner) in embedded.map_or_else(|| vec![(name, value)], |of| of.0) {
                match names.meaning(shape, &key.0, line) {
                    Some((field, rank))
                        if fields
                            .known
                            .get(&field)
                            .is_none_or(|(best, _)| rank < *best) =>
                    {
                        fields.known.insert(field, (rank, inner));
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
    /// The values of the fields of RequestVote that may mark a pre-vote.
    markers: BTreeMap<String, BTreeSet<CommandId>>,
    /// The replies whose result is a value of an enumeration, by the positions of their events.
    codes: Vec<(usize, CommandId)>,
}

impl Messages {
    /// Returns the request, and an entry in it that contradicts an earlier one.
    pub(super) fn request(
        &mut self,
        (rpc, args): (&str, Option<&RawValue>),
        line: u32,
        names: &mut Vocabulary,
        test: &mut Test,
    ) -> Result<(Request, Option<EntryId>), String> {
        let (simple, object) = (
            simplified(rpc),
            args.and_then(Object::of).unwrap_or(Object(Vec::new())),
        );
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
            (Some(Shape::Append), Some(term)) => return self.append(term, &fields, &parts, test),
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
        Ok((request, None))
    }

    /// Returns the entries. Other lists count too, because their objects have numbers in the order of the file.
    fn lists(
        &mut self,
        fields: &Fields<'_>,
        names: &mut Vocabulary,
        line: u32,
    ) -> Result<Parts, String> {
        let others = fields.others.iter().filter(|(_, value)| is_compact(value));
        let mut lists: Vec<_> = others.map(|(_, value)| (*value, None)).collect();
        lists.extend(fields.get(Field::Entries).map(|value| (value, Some(line))));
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
        term: Term,
        fields: &Fields<'_>,
        parts: &Parts,
        test: &mut Test,
    ) -> Result<(Request, Option<EntryId>), String> {
        let stated = fields.entry(Field::PrevLogIndex, Field::PrevLogTerm);
        test.habits.counts_from_zero |= !parts.is_empty() && stated.is_some_and(|id| id.index < 0);
        // A heartbeat may leave the previous entry out, and a lab may have lost its term to a snapshot.
        let has_term = |id: &EntryId| id.index > 0 && id.term >= test.habits.first_term;
        let previous = stated.filter(|id| id.index == 0 || has_term(id));
        let (last, contradiction) = match stated.filter(|id| id.index >= 0) {
            Some(id) if !parts.is_empty() => {
                let start = (id.index, has_term(&id).then_some(id.term));
                self.sent
                    .place(parts, start, &self.items, &mut test.entries)?
            }
            _ => (previous, None),
        };
        if let Some(log) = last {
            test.entries.reveal(term, log);
        }
        let leader_commit = fields.number(Field::LeaderCommit);
        Ok((
            Request::Append {
                term,
                previous,
                last,
                leader_commit,
            },
            contradiction,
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
            habits.last_index_offset = fields.number(Field::LastLogIndex).unwrap_or(0).clamp(-1, 1);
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

    /// `position` is that of the reply's event.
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
            let plain = of.get().parse::<bool>().ok();
            if plain.is_none() {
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
            let (mut counts, mut latest) = (BTreeMap::<CommandId, usize>::new(), Term::MIN);
            let (mut replies, mut voters) = (Vec::new(), BTreeSet::new());
            for &(position, code) in &self.codes {
                let event = test.events[position];
                let What::Reply {
                    call: Some(call),
                    reply,
                } = event.what
                else {
                    continue;
                };
                let (request, line) = (&test.calls[call].request, event.line);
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
