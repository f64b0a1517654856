//! The report about a table as cards, and its headline.

use glassraft_base::{Configuration, NodeId, Wording};
use glassraft_lessons::what_if::{Chance, Prospect, Reach, RepairKind};
use glassraft_logs::{Cell, Fate, Verdict};

use crate::model::{Answered, Asked, TableDraft, TableTopic, members_label};
use crate::texts::{Argument, Phrase, list, log_table, phrase, told};

use super::repair;

/// A question with its answer.
#[derive(Clone, Debug, PartialEq)]
pub struct Card {
    /// The name for tests.
    pub id: &'static str,
    pub topic: TableTopic,
    pub question: Phrase,
    pub answer: Phrase,
    /// The reason for the answer, what it assumes, and why it is not exact.
    pub notes: Vec<Phrase>,
    /// The labels of the examples that prove it.
    pub examples: Vec<(String, Asked)>,
}

impl Card {
    /// The ids of the cards that not every table has.
    pub const ENTRY: &str = "entry";
    pub const COMMIT: &str = "commit";
    pub const REPAIR: &str = "repair";
    pub const RANKING: &str = "ranking";
    pub const ACKNOWLEDGEMENTS: &str = "acknowledgements";
    pub const APPLICATIONS: &str = "applications";

    pub(super) fn of(answered: &Answered, topic: TableTopic) -> Self {
        let question = match topic {
            TableTopic::Reach => log_table::reach(),
            TableTopic::Leaders => log_table::leaders(),
            TableTopic::Survival => log_table::survival(),
        };
        let mut card = Self::pointless(topic.id(), topic, question.into());
        match topic {
            TableTopic::Reach => card.tell_reach(answered),
            TableTopic::Leaders if answered.report.prospects.is_empty() => {}
            TableTopic::Leaders => card.tell_leaders(answered),
            TableTopic::Survival => card.tell_survival(answered),
        }
        card.with_existing_examples(answered)
    }

    /// Keeps only the examples that exist. With unknown logs, a yes may have none.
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
            notes: vec![log_table::pointless().into()],
            examples: Vec::new(),
        }
    }

    fn tell_reach(&mut self, answered: &Answered) {
        (self.answer, self.notes) = match &answered.report.reach {
            Reach::Yes {
                elections,
                unshown_terms: unshown,
            } => {
                self.examples
                    .push((log_table::show_how().to_owned(), Asked::History));
                let note = (!unshown.is_empty()).then(|| {
                    let terms = list(unshown.iter().map(u64::to_string));
                    phrase!(log_table::Unshown, count = unshown.len(), terms)
                });
                let answer = elections
                    .map_or_else(|| log_table::reached_exactly().into(), log_table::reached);
                (answer, Vec::from_iter(note))
            }
            Reach::No(violation) => {
                let rule = violation.property();
                let answer = phrase!(
                    log_table::Violated,
                    property = told(&rule.name()),
                    section = rule.section()
                );
                let notes = vec![told(violation.wording()).into(), told(&rule.rule()).into()];
                (answer, notes)
            }
            Reach::Undecided => (log_table::no_history().into(), Vec::new()),
        };
        self.notes.extend(notes_of(&answered.report.caveats));
        let assumptions = answered.report.assumptions.iter();
        let facts = assumptions.map(|assumed| Phrase::from(told(assumed)));
        self.notes
            .extend(facts.reduce(Phrase::then).map(log_table::assumed));
    }

    fn tell_leaders(&mut self, answered: &Answered) {
        let [sure, open] = [Verdict::Yes, Verdict::Unknown].map(|it| answered.nodes_with(it));
        let perhaps = (!open.is_empty()).then(|| log_table::perhaps_winners(list(open)));
        (self.answer, self.notes) = match perhaps {
            Some(perhaps) if sure.is_empty() => (perhaps, Vec::new()),
            _ => (winners(&sure), Vec::from_iter(perhaps)),
        };
        self.notes.extend(notes_of(&answered.report.elections));
        let example = |node: NodeId| (node.to_string(), Asked::Leader(node));
        self.examples = sure.into_iter().map(example).collect();
    }

    fn tell_survival(&mut self, answered: &Answered) {
        let Some(survivors) = &answered.report.survivors else {
            return;
        };
        self.answer = if survivors.is_open {
            log_table::none_known().into()
        } else {
            safe_entries(answered, survivors.safe_prefix)
        };
        self.notes = notes_of(&survivors.caveats);
        let example = |cell| (log_table::show_how().to_owned(), Asked::Survival(cell));
        self.examples.extend(answered.last_safe().map(example));
    }

    /// The card about what the leader can commit; `None` unless the table names a leader, and all logs or its matchIndex.
    fn of_commit(answered: &Answered) -> Option<Self> {
        let found = answered.report.commit.as_ref()?;
        Some(Self {
            answer: safe_entries(answered, found.index.unwrap_or(0)),
            notes: notes_of(found.reason.as_slice()),
            ..Self::pointless(
                Self::COMMIT,
                TableTopic::Survival,
                if found.has_match_index {
                    log_table::commit_known(found.leader)
                } else {
                    log_table::commit(found.leader)
                },
            )
        })
    }

    /// A card with sentences of the core, if there are any.
    fn of_notes(id: &'static str, question: &'static str, sentences: &[Wording]) -> Option<Self> {
        (!sentences.is_empty()).then(|| Self {
            notes: notes_of(sentences),
            ..Self::pointless(id, TableTopic::Leaders, question.into())
        })
    }

    fn of_ranking(answered: &Answered) -> Option<Self> {
        let ranking = answered.report.ranking.as_ref()?;
        Some(Self {
            answer: ranking.line.clone().into(),
            ..Self::of_notes(Self::RANKING, log_table::ranking(), &ranking.reasons)?
        })
    }

    fn of_repairs(answered: &Answered) -> Option<Self> {
        let repairs = &answered.report.repairs;
        let question = log_table::repair(repairs.first()?.plain.leader());
        let mut notes = Vec::from_iter(repairs.iter().map(repair::paragraph));
        if repairs
            .iter()
            .any(|it| !matches!(it.repair_kind, RepairKind::Snapshot(_)))
        {
            notes.push(log_table::probes().into());
        }
        Some(Self {
            notes,
            ..Self::pointless(Self::REPAIR, TableTopic::Survival, question)
        })
    }

    fn of_entry(answered: &Answered, cell: Cell) -> Option<Self> {
        let fate = answered.fate(cell)?;
        let term = answered.table.term_at(cell)?;
        let examples = [
            (log_table::show_loss(), Asked::Loss(cell)),
            (log_table::show_survival(), Asked::Survival(cell)),
        ];
        let card = Self {
            id: Self::ENTRY,
            topic: TableTopic::Survival,
            question: phrase!(log_table::Loss, index = cell.index, term),
            answer: open_fate(answered, fate)
                .unwrap_or_else(|| log_table::loss_answer(fate_name(fate))),
            notes: Vec::new(),
            examples: examples
                .map(|(label, asked)| (label.to_owned(), asked))
                .into(),
        };
        Some(card.with_existing_examples(answered))
    }
}

/// Sentences of the core, in the user's language.
fn notes_of(sentences: &[Wording]) -> Vec<Phrase> {
    sentences
        .iter()
        .map(|sentence| told(sentence).into())
        .collect()
}

/// The cards on whether Raft can reach the logs, who can lead and what survives, and the card for the entry in focus. Further cards follow
/// only if no answer is covered, because they could give it away.
pub fn cards(draft: &TableDraft) -> Vec<Card> {
    let answered = &draft.answered;
    let cell = draft.asked.or_else(|| draft.focus()).and_then(Asked::cell);
    let entry = cell.and_then(|cell| Card::of_entry(answered, cell));
    let [reach, mut leaders, survival] = TableTopic::ALL.map(|topic| Card::of(answered, topic));
    let report = &answered.report;
    if let Some(Asked::Leader(node)) = draft.asked
        && let Some(prospect) = report.prospects.get(node.index())
    {
        leaders.notes.extend(notes_of(prospect.reason.as_slice()));
    }
    let further = [
        Card::of_ranking(answered),
        Card::of_notes(
            Card::ACKNOWLEDGEMENTS,
            log_table::acknowledgements(),
            &report.acknowledgements,
        ),
        Card::of_notes(
            Card::APPLICATIONS,
            log_table::applications(),
            &report.applications,
        ),
        Card::of_commit(answered),
        Card::of_repairs(answered),
    ];
    let uncovered = further
        .into_iter()
        .flatten()
        .filter(|_| draft.covered.is_empty());
    [reach, leaders, survival]
        .into_iter()
        .chain(entry)
        .chain(uncovered)
        .collect()
}

/// Some nodes as the answer to who can become leader.
pub(super) fn winners(nodes: &[NodeId]) -> Phrase {
    match nodes {
        [] => log_table::no_winner().into(),
        _ => log_table::winners(list(nodes.iter().copied())),
    }
}

/// The entries up to an index as the answer to what survives.
pub(super) fn safe_entries(answered: &Answered, last: u64) -> Phrase {
    let first = answered.table.first_index();
    phrase!(
        log_table::Safe,
        count = (last + 1).saturating_sub(first),
        first,
        last
    )
}

/// The answer to a question as a sentence of its own.
pub fn headline(answered: &Answered, asked: Option<Asked>) -> Phrase {
    let Some(asked) = asked else {
        return log_table::heading().into();
    };
    let told = match asked {
        Asked::History => None,
        Asked::Leader(node) if answered.loses_with_longest_log(node) => {
            Some(log_table::longest_loses(node))
        }
        Asked::Leader(node) => (answered.can_win(node))
            .map(|can_win| phrase!(log_table::CanWin, node, verdict = verdict_name(can_win))),
        Asked::Loss(cell) | Asked::Survival(cell) => entry_headline(answered, cell),
    };
    told.unwrap_or_else(|| match &answered.report.reach {
        Reach::Yes { .. } => log_table::possible(),
        Reach::No(_) => log_table::impossible(),
        Reach::Undecided => log_table::no_history().into(),
    })
}

fn entry_headline(answered: &Answered, cell: Cell) -> Option<Phrase> {
    let fate = answered.fate(cell)?;
    let index = cell.index;
    let term = answered.table.term_at(cell)?;
    Some(if fate == Fate::Depends && answered.is_on_majority(cell) {
        let holders = answered.holders(cell);
        let nodes = answered.table.rows().len();
        phrase!(log_table::MajorityLoses, index, term, holders, nodes)
    } else {
        open_fate(answered, fate)
            .unwrap_or_else(|| phrase!(log_table::EntryFate, index, term, fate = fate_name(fate)))
    })
}

/// The note for an entry whose fate is undecided although all logs are known, which can happen with configurations.
fn open_fate(answered: &Answered, fate: Fate) -> Option<Phrase> {
    (fate == Fate::Unknown && answered.report.are_logs_known).then(|| log_table::open_fate().into())
}

/// The votes that a node can get in each part of its configuration.
fn majorities(prospect: &Prospect, own: &Configuration) -> Phrase {
    let Some(all) = &prospect.majorities else {
        return log_table::outside(members_label(own));
    };
    log_table::majorities(list(all.iter().map(|majority| {
        let part = Configuration {
            voters: majority.members.clone(),
            ..Configuration::default()
        };
        phrase!(
            log_table::Majority,
            votes = majority.present.len(),
            members = members_label(&part)
        )
        .text()
    })))
}

/// Who would vote for a node.
pub fn beside_row(answered: &Answered, node: NodeId) -> Option<Phrase> {
    let prospect = answered.report.prospects.get(node.index())?;
    let voters = || list(prospect.voters.iter().copied());
    Some(match (prospect.chance, &prospect.voters[..]) {
        (Chance::Down, _) => log_table::down().into(),
        (Chance::Open, _) => log_table::open_voters().into(),
        _ if prospect.reason.is_some() => {
            majorities(prospect, &answered.table.configuration_of(node)?)
        }
        (Chance::Wins, []) => Phrase::default(),
        (Chance::Wins, _) => log_table::voters(voters()),
        // A node with an unknown log might vote for it, too.
        (Chance::Loses, _) if !answered.report.are_logs_known => Phrase::default(),
        (Chance::Loses, []) => log_table::no_voters().into(),
        (Chance::Loses, _) => log_table::few_voters(voters()),
    })
}

pub fn verdict(can_win: Verdict) -> String {
    log_table::verdict(verdict_name(can_win)).text()
}

pub fn fate(fate: Fate) -> String {
    log_table::fate(fate_name(fate)).text()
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
