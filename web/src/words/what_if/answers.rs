//! The answers about a table, and its headline.

use glassraft_core::base::{NodeId, Wording};
use glassraft_core::logs::{Cell, Fate, Possibility, Verdict};

use crate::model::{Answered, Asked, TableDraft, TableTopic};
use crate::texts::{Argument, Phrase, list, phrase, told, what_if};

use super::repair;

/// A question with its answer.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Card {
    /// The name for tests.
    pub(crate) id: &'static str,
    pub(crate) topic: TableTopic,
    pub(crate) question: Phrase,
    pub(crate) answer: Phrase,
    /// The reason for the answer, what it assumes, and why it is not exact.
    pub(crate) notes: Vec<Phrase>,
    /// The labels of the examples that prove it.
    pub(crate) examples: Vec<(String, Asked)>,
}

impl Card {
    /// The ids of the cards that not every table has.
    pub(crate) const ENTRY: &str = "entry";
    pub(crate) const COMMIT: &str = "commit";
    pub(crate) const REPAIR: &str = "repair";

    pub(super) fn of(answered: &Answered, topic: TableTopic) -> Self {
        let question = match topic {
            TableTopic::Reach => what_if::reach(),
            TableTopic::Leaders => what_if::leaders(),
            TableTopic::Survival => what_if::survival(),
        };
        let mut card = Self::pointless(topic.id(), topic, question.into());
        match topic {
            TableTopic::Reach => card.tell_reach(answered),
            _ if answered.is_impossible() => {}
            TableTopic::Leaders => card.tell_leaders(answered),
            TableTopic::Survival => card.tell_survival(answered),
        }
        card.with_existing_examples(answered)
    }

    /// With unknown logs, a yes may have no example.
    fn with_existing_examples(mut self, answered: &Answered) -> Self {
        self.examples
            .retain(|(_, asked)| answered.example(*asked).is_some());
        self
    }

    fn pointless(id: &'static str, topic: TableTopic, question: Phrase) -> Self {
        Self {
            id,
            topic,
            question,
            answer: Phrase::default(),
            notes: vec![what_if::pointless().into()],
            examples: Vec::new(),
        }
    }

    fn tell_reach(&mut self, answered: &Answered) {
        (self.answer, self.notes) = match answered.answers.possible() {
            Possibility::Yes(history) => {
                let (elections, unshown) =
                    (history.example().rounds().len(), history.unshown_terms());
                self.examples
                    .push((what_if::show_how().to_owned(), Asked::History));
                let note = (!unshown.is_empty()).then(|| {
                    let terms = list(unshown.iter().map(u64::to_string));
                    phrase!(what_if::Unshown, count = unshown.len(), terms)
                });
                // A count of rounds would omit the elections that nobody wins.
                let answer = if history.example().passages().is_empty() {
                    what_if::reached(elections)
                } else {
                    what_if::reached_exactly().into()
                };
                (answer, Vec::from_iter(note))
            }
            Possibility::No(violation) => {
                let rule = violation.property();
                let answer = phrase!(
                    what_if::Violated,
                    property = told(&rule.name()),
                    section = rule.section()
                );
                let notes = vec![told(violation.wording()).into(), told(&rule.rule()).into()];
                (answer, notes)
            }
            Possibility::Undecided { .. } => (what_if::no_history().into(), Vec::new()),
        };
        self.notes.extend(notes_of(&answered.answers.caveats()));
        let assumptions = answered.answers.assumptions().iter();
        let facts = assumptions.map(|assumed| Phrase::from(told(assumed)));
        self.notes
            .extend(facts.reduce(Phrase::then).map(what_if::assumed));
    }

    fn tell_leaders(&mut self, answered: &Answered) {
        let [sure, open] = [Verdict::Yes, Verdict::Unknown].map(|it| answered.nodes_with(it));
        let perhaps = (!open.is_empty()).then(|| what_if::perhaps_winners(list(open)));
        (self.answer, self.notes) = match perhaps {
            Some(perhaps) if sure.is_empty() => (perhaps, Vec::new()),
            _ => (winners(&sure), Vec::from_iter(perhaps)),
        };
        let example = |node: NodeId| (node.to_string(), Asked::Leader(node));
        self.examples = sure.into_iter().map(example).collect();
    }

    fn tell_survival(&mut self, answered: &Answered) {
        let Some(survival) = answered.answers.survival() else {
            return;
        };
        self.answer = if survival.is_exact() || answered.last_safe().is_some() {
            safe_entries(answered, survival.safe_prefix())
        } else {
            what_if::none_known().into()
        };
        self.notes = notes_of(&survival.caveats());
        let example = |cell| (what_if::show_how().to_owned(), Asked::Survival(cell));
        self.examples.extend(answered.last_safe().map(example));
    }

    /// `None` unless the table names a leader, and all logs are known.
    fn of_commit(answered: &Answered) -> Option<Self> {
        let found = answered.answers.committable()?;
        Some(Self {
            answer: safe_entries(answered, found.index.unwrap_or(0)),
            notes: notes_of(found.reason().as_slice()),
            ..Self::pointless(
                Self::COMMIT,
                TableTopic::Survival,
                what_if::commit(found.leader),
            )
        })
    }

    fn of_repairs(answered: &Answered) -> Option<Self> {
        let question = what_if::repair(answered.repairs.first()?.leader());
        let mut notes = repair::paragraphs(answered);
        notes.push(what_if::probes().into());
        Some(Self {
            notes,
            ..Self::pointless(Self::REPAIR, TableTopic::Survival, question)
        })
    }

    fn of_entry(answered: &Answered, cell: Cell) -> Option<Self> {
        let (fate, term) = (answered.fate(cell)?, answered.table.term_at(cell)?);
        let examples = [
            (what_if::show_loss(), Asked::Loss(cell)),
            (what_if::show_survival(), Asked::Survival(cell)),
        ];
        let card = Self {
            id: Self::ENTRY,
            topic: TableTopic::Survival,
            question: phrase!(what_if::Loss, index = cell.index, term),
            answer: what_if::loss_answer(fate_name(fate)),
            notes: Vec::new(),
            examples: examples
                .map(|(label, asked)| (label.to_owned(), asked))
                .into(),
        };
        Some(card.with_existing_examples(answered))
    }
}

/// Sentences of the core, in the user's language.
pub(super) fn notes_of(sentences: &[Wording]) -> Vec<Phrase> {
    sentences
        .iter()
        .map(|sentence| told(sentence).into())
        .collect()
}

/// The three questions, the one about the entry in focus, and those about the leader unless they give an answer away.
pub(crate) fn cards(draft: &TableDraft) -> Vec<Card> {
    let answered = &draft.answered;
    let cell = draft.asked.or_else(|| draft.focus()).and_then(Asked::cell);
    let entry = cell.and_then(|cell| Card::of_entry(answered, cell));
    let topics = TableTopic::ALL.map(|topic| Card::of(answered, topic));
    let of_leader = [Card::of_commit(answered), Card::of_repairs(answered)]
        .into_iter()
        .flatten()
        .filter(|_| draft.covered.is_empty() && !answered.is_impossible());
    topics.into_iter().chain(entry).chain(of_leader).collect()
}

/// Some nodes as the answer to who can become leader.
pub(super) fn winners(nodes: &[NodeId]) -> Phrase {
    match nodes {
        [] => what_if::no_winner().into(),
        _ => what_if::winners(list(nodes.iter().copied())),
    }
}

/// The entries up to an index as the answer to what survives.
pub(super) fn safe_entries(answered: &Answered, last: u64) -> Phrase {
    let first = answered.table.first_index();
    phrase!(
        what_if::Safe,
        count = (last + 1).saturating_sub(first),
        first,
        last
    )
}

/// The answer to a question as a sentence of its own.
pub(crate) fn headline(answered: &Answered, asked: Option<Asked>) -> Phrase {
    let Some(asked) = asked else {
        return what_if::heading().into();
    };
    let told = match asked {
        Asked::History => None,
        Asked::Leader(node) if answered.loses_with_longest_log(node) => {
            Some(what_if::longest_loses(node))
        }
        Asked::Leader(node) => (answered.can_win(node))
            .map(|can_win| phrase!(what_if::CanWin, node, verdict = verdict_name(can_win))),
        Asked::Loss(cell) | Asked::Survival(cell) => entry_headline(answered, cell),
    };
    told.unwrap_or_else(|| match answered.answers.possible() {
        Possibility::Yes(_) => what_if::possible(),
        Possibility::No(_) => what_if::impossible(),
        Possibility::Undecided { .. } => what_if::no_history().into(),
    })
}

fn entry_headline(answered: &Answered, cell: Cell) -> Option<Phrase> {
    let (fate, index, term) = (
        answered.fate(cell)?,
        cell.index,
        answered.table.term_at(cell)?,
    );
    Some(if fate == Fate::Depends && answered.is_on_majority(cell) {
        let (holders, nodes) = (answered.holders(cell), answered.table.rows().len());
        phrase!(what_if::MajorityLoses, index, term, holders, nodes)
    } else {
        phrase!(what_if::EntryFate, index, term, fate = fate_name(fate))
    })
}

/// Who would vote for a node.
pub(crate) fn beside_row(answered: &Answered, node: NodeId) -> Option<Phrase> {
    let candidate = answered.answers.candidates().get(node.index())?;
    let voters = || list(candidate.voters().iter().copied());
    Some(match (candidate.can_win(), candidate.voters()) {
        _ if answered.table.row(node)?.is_down() => what_if::down().into(),
        (Verdict::Unknown, _) => what_if::open_voters().into(),
        (Verdict::Yes, []) => Phrase::default(),
        (Verdict::Yes, _) => what_if::voters(voters()),
        // A node with an unknown log might vote for it, too.
        (Verdict::No, _) if answered.table.rows().iter().any(|row| row.log().is_none()) => {
            Phrase::default()
        }
        (Verdict::No, []) => what_if::no_voters().into(),
        (Verdict::No, _) => what_if::few_voters(voters()),
    })
}

pub(crate) fn verdict(can_win: Verdict) -> String {
    what_if::verdict(verdict_name(can_win)).text()
}

pub(crate) fn fate(fate: Fate) -> String {
    what_if::fate(fate_name(fate)).text()
}

fn verdict_name(can_win: Verdict) -> Argument {
    Argument::Choice(match can_win {
        Verdict::Yes => "yes",
        Verdict::No => "no",
        Verdict::Unknown => "unknown",
    })
}

fn fate_name(fate: Fate) -> Argument {
    Argument::Choice(match fate {
        Fate::Certain => "certain",
        Fate::Doomed => "doomed",
        Fate::Depends => "depends",
        Fate::Unknown => "unknown",
    })
}
