//! A table of logs while it is edited: the typed text, the answers about it, and which of them are shown.

use std::rc::Rc;

use glassraft_core::base::{NodeId, Wording};
use glassraft_core::logs::{
    Answers, Cell, Effort, Example, Fate, Possibility, Row, Table, TableError, Verdict,
};
use glassraft_core::scene::Repair;
use glassraft_core::systems::raft::Settings;
use glassraft_lessons::scene::replayed_answers;
use glassraft_lessons::timing::Timing;

/// The maximum number of changes that can be undone.
const MAX_UNDONE: usize = 100;

/// The table with which the editor opens for the first time.
pub(crate) const FIRST_TABLE: &str = "1122224 1113 11222 1 112222";

/// One of the three questions about a table.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum TableTopic {
    /// Whether Raft can reach the logs.
    Reach,
    /// Who can become leader.
    Leaders,
    /// Which entries survive.
    Survival,
}

impl TableTopic {
    /// In the order of the panel.
    pub(crate) const ALL: [Self; 3] = [Self::Reach, Self::Leaders, Self::Survival];

    /// The name for tests.
    pub(crate) fn id(self) -> &'static str {
        match self {
            Self::Reach => "reach",
            Self::Leaders => "leaders",
            Self::Survival => "survival",
        }
    }
}

/// What the headline and the storyboard are about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Asked {
    /// How the logs can arise.
    History,
    /// Whether a node can become leader.
    Leader(NodeId),
    /// How an entry can be lost.
    Loss(Cell),
    /// How an entry can survive.
    Survival(Cell),
}

impl Asked {
    pub(crate) fn topic(self) -> TableTopic {
        match self {
            Self::History => TableTopic::Reach,
            Self::Leader(_) => TableTopic::Leaders,
            Self::Loss(_) | Self::Survival(_) => TableTopic::Survival,
        }
    }

    pub(crate) fn cell(self) -> Option<Cell> {
        match self {
            Self::Loss(cell) | Self::Survival(cell) => Some(cell),
            Self::History | Self::Leader(_) => None,
        }
    }
}

/// A table with the answers about it.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Answered {
    pub(crate) table: Table,
    pub(crate) answers: Answers,
    /// How the leader repairs its followers, without and with the fast back-up. Both list the same followers.
    pub(crate) repairs: Vec<Repair>,
    pub(crate) fast_repairs: Vec<Repair>,
}

impl Answered {
    pub(crate) fn of(table: Table) -> Self {
        Self {
            answers: replayed_answers(&table, Effort::Quick),
            repairs: Repair::all(&table, false),
            fast_repairs: Repair::all(&table, true),
            table,
        }
    }

    pub(crate) fn is_impossible(&self) -> bool {
        matches!(self.answers.possible(), Possibility::No(_))
    }

    /// The known log of a node. An unknown one has no entries to show.
    pub(crate) fn log(&self, node: NodeId) -> &[u64] {
        let row = self.table.row(node);
        row.and_then(|row| row.log()).unwrap_or_default()
    }

    /// The nodes that are down, and that the example for a question restarts before it begins.
    pub(crate) fn restarted(&self, asked: Asked) -> Vec<NodeId> {
        let is_down = |node: &NodeId| self.table.row(*node).is_some_and(Row::is_down);
        let nodes = self.table.nodes().filter(is_down);
        nodes
            .filter(|_| asked.topic() == TableTopic::Survival)
            .collect()
    }

    /// The cells with an entry that is not compacted, by index and then by node.
    pub(crate) fn cells(&self) -> impl Iterator<Item = Cell> {
        let indexes = (self.table.first_index()..).take(self.longest());
        indexes
            .flat_map(|index| self.table.nodes().map(move |node| Cell { node, index }))
            .filter(|cell| {
                self.table.term_at(*cell).is_some()
                    && cell.index > self.table.rows()[cell.node.index()].snapshot()
            })
    }

    /// The number of entries in the longest log.
    pub(crate) fn longest(&self) -> usize {
        let lengths = self.table.nodes().map(|node| self.log(node).len());
        lengths.max().unwrap_or(0)
    }

    /// The number of nodes that have the entry of a cell.
    pub(crate) fn holders(&self, cell: Cell) -> usize {
        let term = self.table.term_at(cell);
        let has_it = |node: &NodeId| {
            self.table.term_at(Cell {
                node: *node,
                ..cell
            }) == term
        };
        self.table.nodes().filter(has_it).count()
    }

    /// With configurations, a majority of all nodes means nothing.
    pub(crate) fn is_on_majority(&self, cell: Cell) -> bool {
        2 * self.holders(cell) > self.table.rows().len() && !self.table.has_membership()
    }

    pub(crate) fn fate(&self, cell: Cell) -> Option<Fate> {
        self.answers.survival()?.fate(cell)
    }

    pub(crate) fn can_win(&self, node: NodeId) -> Option<Verdict> {
        Some(self.answers.candidates().get(node.index())?.can_win())
    }

    /// The nodes with this answer to whether they can become leader.
    pub(crate) fn nodes_with(&self, verdict: Verdict) -> Vec<NodeId> {
        let nodes = self.table.nodes();
        nodes
            .filter(|node| self.can_win(*node) == Some(verdict))
            .collect()
    }

    /// The last of the entries that are certain to survive.
    pub(crate) fn last_safe(&self) -> Option<Cell> {
        let safe = self
            .cells()
            .filter(|cell| self.fate(*cell) == Some(Fate::Certain));
        safe.last()
    }

    /// Whether a node is up, and yet cannot win with the longest log of all.
    pub(crate) fn loses_with_longest_log(&self, node: NodeId) -> bool {
        let is_shorter = |other| other == node || self.log(other).len() < self.log(node).len();
        self.can_win(node) == Some(Verdict::No)
            && !self.table.has_membership()
            && self.table.row(node).is_some_and(|row| !row.is_down())
            && self.table.rows().iter().all(|row| row.log().is_some())
            && self.table.nodes().all(is_shorter)
    }

    /// The question about an entry that has an example.
    pub(crate) fn about(&self, cell: Cell) -> Asked {
        match self.fate(cell) {
            Some(Fate::Certain) => Asked::Survival(cell),
            _ => Asked::Loss(cell),
        }
    }

    /// The question whose answer is the most likely to surprise a student.
    pub(crate) fn most_telling(&self) -> Asked {
        if !matches!(self.answers.possible(), Possibility::Yes(_)) {
            return Asked::History;
        }
        let is_unsafe = |cell: &Cell| {
            matches!(self.fate(*cell), Some(Fate::Depends | Fate::Doomed))
                && self.is_on_majority(*cell)
        };
        let mut nodes = self.table.nodes();
        (self.cells().find(is_unsafe).map(Asked::Loss))
            .or_else(|| {
                nodes
                    .find(|node| self.loses_with_longest_log(*node))
                    .map(Asked::Leader)
            })
            .or_else(|| self.last_safe().map(Asked::Survival))
            .unwrap_or(Asked::History)
    }

    /// The example for a question whose answer is yes, unless nothing happens in it.
    pub(crate) fn example(&self, asked: Asked) -> Option<Example> {
        let example = match (asked, self.answers.possible()) {
            (Asked::History, Possibility::Yes(history)) => Some(history.example().clone()),
            (Asked::History, _) => None,
            (Asked::Leader(node), _) => self.answers.candidates().get(node.index())?.example(),
            (Asked::Loss(cell), _) => self.answers.survival()?.example_of_loss(cell),
            (Asked::Survival(cell), _) => self.answers.survival()?.example_of_survival(cell),
        };
        example.filter(|example| !example.rounds().is_empty() || !example.passages().is_empty())
    }
}

/// The state of the editor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct TableDraft {
    pub(crate) text: String,
    /// Why the text cannot be read. The other fields then belong to the last text that could.
    pub(crate) error: Option<TableError>,
    /// Why the last change in the grid was not made.
    pub(crate) refusal: Option<TableError>,
    /// How ambiguous input was read.
    pub(crate) remarks: Vec<Wording>,
    /// What the text calls each node.
    pub(crate) labels: Vec<Option<String>>,
    pub(crate) answered: Rc<Answered>,
    /// What the user has asked about.
    pub(crate) asked: Option<Asked>,
    /// The topics whose answers are hidden.
    pub(crate) covered: Vec<TableTopic>,
    /// The topics of the last vote, one for each of the first steps of its lesson.
    pub(crate) voted: Vec<TableTopic>,
    /// The variants of Raft and the seed with which a cluster starts from the table.
    pub(crate) variants: Settings,
    pub(crate) seed: u64,
    /// The texts to which *Undo* returns, oldest first.
    earlier: Vec<String>,
    /// Whether the last change was typed. A series of such changes is undone at once.
    is_typing: bool,
}

impl TableDraft {
    pub(crate) fn new(text: &str, seed: u64) -> Self {
        let first = FIRST_TABLE.parse().expect("the first table is valid");
        let mut draft = Self {
            text: String::new(),
            error: None,
            refusal: None,
            remarks: Vec::new(),
            labels: Vec::new(),
            answered: Rc::new(Answered::of(first)),
            asked: None,
            covered: Vec::new(),
            voted: Vec::new(),
            variants: Settings::default(),
            seed,
            earlier: Vec::new(),
            is_typing: false,
        };
        draft.read(text.to_owned());
        draft
    }

    pub(crate) fn table(&self) -> &Table {
        &self.answered.table
    }

    /// The node for a hand-made message: the one that the user has asked about, or else the first follower that is up.
    pub(crate) fn receiver(&self) -> Option<NodeId> {
        let (table, chosen) = (self.table(), self.asked);
        let running = table
            .nodes()
            .zip(table.rows())
            .filter(|(_, row)| !row.is_down() && table.rows().len() > 1);
        running
            .min_by_key(|(node, row)| (chosen != Some(Asked::Leader(*node)), row.leads()))
            .map(|(node, _)| node)
    }

    /// Takes the text of the field after a keystroke.
    pub(crate) fn type_text(&mut self, text: String) {
        if !std::mem::replace(&mut self.is_typing, true) {
            self.remember();
        }
        self.read(text);
    }

    /// Takes a whole new text.
    pub(crate) fn replace(&mut self, text: String) {
        if text != self.text {
            self.remember();
        }
        self.is_typing = false;
        self.read(text);
    }

    /// Takes the result of a change in the grid.
    pub(crate) fn edit(&mut self, edited: Result<Table, TableError>) {
        match edited {
            Ok(table) => self.replace(table.to_string()),
            Err(error) => self.refusal = Some(error),
        }
    }

    pub(crate) fn can_undo(&self) -> bool {
        !self.earlier.is_empty()
    }

    pub(crate) fn undo(&mut self) {
        if let Some(text) = self.earlier.pop() {
            self.is_typing = false;
            self.read(text);
        }
    }

    fn remember(&mut self) {
        if self.earlier.len() == MAX_UNDONE {
            self.earlier.remove(0);
        }
        self.earlier.push(self.text.clone());
    }

    fn read(&mut self, text: String) {
        (self.error, self.refusal) = (None, None);
        match Table::read(&text) {
            // Timeouts would be taken for terms.
            Ok(_) if Timing::is_meant_by(&text) => {}
            Ok(reading) => {
                self.remarks = reading.remarks().to_vec();
                self.labels = reading.labels().to_vec();
                if reading.table() != self.table() {
                    self.answered = Rc::new(Answered::of(reading.into_table()));
                    self.asked = None;
                }
            }
            Err(error) => self.error = Some(error),
        }
        self.text = text;
    }

    /// Hides the answers on these topics, and shows the others.
    pub(crate) fn cover(&mut self, topics: Vec<TableTopic>) {
        if topics.len() > self.covered.len() {
            self.asked = None;
        }
        self.covered = topics;
    }

    pub(crate) fn shows(&self, topic: TableTopic) -> bool {
        !self.covered.contains(&topic)
    }

    /// What the headline is about. It gives no covered answer away.
    pub(crate) fn focus(&self) -> Option<Asked> {
        match self.asked {
            Some(asked) => Some(asked).filter(|_| self.shows(asked.topic())),
            None => self
                .covered
                .is_empty()
                .then(|| self.answered.most_telling()),
        }
    }

    /// The example for the storyboard, with its question. If the headline has none, it is the history.
    pub(crate) fn example(&self) -> Option<(Asked, Example)> {
        let history = self.shows(TableTopic::Reach).then_some(Asked::History);
        let mut questions = self.focus().into_iter().chain(history);
        questions.find_map(|asked| Some((asked, self.answered.example(asked)?)))
    }
}
