//! An example as a series of small tables, each with its caption.

use glassraft_base::NodeId;
use glassraft_lessons::what_if::Pace;
use glassraft_logs::{Example, Fate, Held, Passage, Sentence};

use crate::model::{Answered, Asked, Figure, FigureEntry, FigureRow, Ring, state_of};
use crate::texts::{Phrase, list, log_table, phrase, told};

/// A storyboard.
#[derive(Clone, Debug, PartialEq)]
pub struct StoryPanels {
    pub title: Phrase,
    pub panels: Vec<StoryPanel>,
}

/// What has happened, and the logs afterwards.
#[derive(Clone, Debug, PartialEq)]
pub struct StoryPanel {
    pub caption: Phrase,
    pub figure: Figure,
}

/// The index and the term of the entry that a question is about.
fn entry_of(answered: &Answered, asked: Asked) -> Option<(u64, u64)> {
    let cell = asked.cell()?;
    Some((cell.index, answered.table.term_at(cell)?))
}

pub(super) fn title(answered: &Answered, asked: Asked) -> Phrase {
    let (index, term) = entry_of(answered, asked).unwrap_or_default();
    match asked {
        Asked::History => log_table::how_reached().into(),
        Asked::Leader(node) => log_table::how_elected(node),
        Asked::Loss(_) => phrase!(log_table::HowLost, index, term),
        Asked::Survival(_) => phrase!(log_table::HowKept, index, term),
    }
}

impl StoryPanels {
    /// Tells the example that answers a question about a table.
    pub fn of(answered: &Answered, asked: Asked, example: &Example) -> Self {
        let first_index = Figure::of(answered, |_| false, None).first_index;
        let panel = |passage: &Passage| StoryPanel {
            caption: paragraph(&passage.sentences),
            figure: figure(example, passage, first_index, entry_of(answered, asked)),
        };
        let passages = answered.storyboard(asked, example, Pace::Roomy);
        Self {
            title: title(answered, asked),
            panels: passages.iter().map(panel).collect(),
        }
    }
}

pub(super) fn paragraph(sentences: &[Sentence]) -> Phrase {
    let all = sentences.iter().map(sentence);
    all.reduce(Phrase::then).unwrap_or_default()
}

pub(super) fn sentence(said: &Sentence) -> Phrase {
    match said.clone() {
        Sentence::Worded(wording) => told(&wording).into(),
        Sentence::Restarts(nodes) => log_table::restarts(list(nodes)),
        Sentence::Elected {
            leader,
            term,
            voters: nodes,
        } => {
            let count = nodes.len();
            let voters = list(nodes);
            phrase!(log_table::Elected, leader, term, count, voters)
        }
        Sentence::Appends { leader, count } => phrase!(log_table::Appends, leader, count),
        Sentence::Replicates { copies, last } => {
            let receivers = |gets_all: bool| {
                let found = copies
                    .iter()
                    .filter(|(_, up_to)| (*up_to == last) == gets_all);
                let nodes: Vec<NodeId> = found.map(|(node, _)| *node).collect();
                (!nodes.is_empty()).then(|| list(nodes))
            };
            let whole = receivers(true).map(log_table::replicates).into_iter();
            let both = whole.chain(receivers(false).map(log_table::replicates_part));
            both.reduce(Phrase::then).unwrap_or_default()
        }
        Sentence::Lost => log_table::lost().into(),
        Sentence::Kept => log_table::kept().into(),
    }
}

/// The figure of a panel. As in the Logs view, the entries that conflict with the leader's log are struck. `named` is an index and a term.
fn figure(
    example: &Example,
    passage: &Passage,
    first_index: u64,
    named: Option<(u64, u64)>,
) -> Figure {
    let start = example.start();
    let nodes = &passage.nodes;
    let leading = passage
        .leader
        .map_or(&[][..], |node| &nodes[node.index()].log);
    let row = |(node, held): (NodeId, &Held)| {
        let log = &held.log;
        let conflict = (1..)
            .zip(log.iter().zip(leading))
            .find(|(_, (own, other))| own != other);
        let entry = |(index, term): (u64, &u64)| FigureEntry {
            fate: conflict
                .filter(|(from, _)| index >= *from)
                .map(|_| Fate::Doomed),
            ring: (named == Some((index, *term))).then_some(Ring::Named),
            ..FigureEntry::plain(index, *term, None)
        };
        let shown = (1..).zip(log).filter(|(index, _)| *index >= first_index);
        let state = state_of(held.leads, held.is_down);
        let mut drawn = FigureRow::new(node, state, Some(shown.map(entry).collect()));
        drawn.configurations.clone_from(&held.configurations);
        drawn.complete(held.snapshot as u64, held.is_candidate, start.members());
        drawn
    };
    Figure {
        first_index,
        rows: start.nodes().zip(nodes).map(row).collect(),
    }
}
