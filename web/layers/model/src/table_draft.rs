//! A table of logs while it is edited: the typed text, the answers about it, and which of them are shown.

use std::rc::Rc;

use glassraft_base::{NodeId, Wording};
use glassraft_lessons::timing::Timing;
pub use glassraft_lessons::what_if::{Answered, Asked, TableTopic};
use glassraft_logs::{Example, Table, TableError};
use glassraft_raft::Settings;

/// The maximum number of changes that can be undone.
const MAX_UNDONE: usize = 100;

/// The table with which the editor opens for the first time.
pub const FIRST_TABLE: &str = "1122224 1113 11222 1 112222";

/// The state of the editor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TableDraft {
    pub text: String,
    /// Why the text cannot be read. The other fields then belong to the last text that could.
    pub error: Option<TableError>,
    /// Why the last change in the grid was not made.
    pub refusal: Option<TableError>,
    /// How ambiguous input was read.
    pub remarks: Vec<Wording>,
    /// The readings of ambiguous input in the plain notation, beginning with the one that is answered.
    pub choices: Vec<String>,
    /// What the text calls each node.
    pub labels: Vec<Option<String>>,
    pub answered: Rc<Answered>,
    /// What the user has asked about.
    pub asked: Option<Asked>,
    /// The topics whose answers are hidden.
    pub covered: Vec<TableTopic>,
    /// The topics of the last vote, one for each of the first steps of its lesson.
    pub voted: Vec<TableTopic>,
    /// The variants of Raft and the seed with which a cluster starts from the table.
    pub variants: Settings,
    pub seed: u64,
    /// The texts to which *Undo* returns, oldest first.
    earlier: Vec<String>,
    /// Whether the last change was typed. A series of such changes is undone at once.
    is_typing: bool,
}

impl TableDraft {
    pub fn new(text: &str, seed: u64) -> Self {
        let first = FIRST_TABLE.parse().expect("the first table is valid");
        let mut draft = Self {
            text: String::new(),
            error: None,
            refusal: None,
            remarks: Vec::new(),
            choices: Vec::new(),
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

    pub fn table(&self) -> &Table {
        &self.answered.table
    }

    /// The node for a hand-made message: the one that the user has asked about, or else the first follower that is up.
    pub fn receiver(&self) -> Option<NodeId> {
        let table = self.table();
        let chosen = self.asked;
        let running = table
            .nodes()
            .zip(table.rows())
            .filter(|(_, row)| !row.is_down() && table.rows().len() > 1);
        running
            .min_by_key(|(node, row)| (chosen != Some(Asked::Leader(*node)), row.leads()))
            .map(|(node, _)| node)
    }

    /// Takes the text of the field after a keystroke.
    pub fn type_text(&mut self, text: String) {
        if !std::mem::replace(&mut self.is_typing, true) {
            self.remember();
        }
        self.read(text);
    }

    /// Takes a whole new text.
    pub fn replace(&mut self, text: String) {
        if text != self.text {
            self.remember();
        }
        self.is_typing = false;
        self.read(text);
    }

    /// Takes the result of a change in the grid.
    pub fn edit(&mut self, edited: Result<Table, TableError>) {
        match edited {
            Ok(table) => self.replace(table.to_string()),
            Err(error) => self.refusal = Some(error),
        }
    }

    pub fn can_undo(&self) -> bool {
        !self.earlier.is_empty()
    }

    pub fn undo(&mut self) {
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
        self.error = None;
        self.refusal = None;
        match Table::read(&text) {
            // A question on timing can also parse as a table, with its timeouts mistaken for terms, so that reading is ignored.
            Ok(_) if Timing::is_meant_by(&text) => {}
            Ok(reading) => {
                self.remarks = reading.remarks().to_vec();
                self.choices = reading.choices();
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
    pub fn cover(&mut self, topics: Vec<TableTopic>) {
        if topics.len() > self.covered.len() {
            self.asked = None;
        }
        self.covered = topics;
    }

    pub fn shows(&self, topic: TableTopic) -> bool {
        !self.covered.contains(&topic)
    }

    /// What the headline is about. It gives no covered answer away.
    pub fn focus(&self) -> Option<Asked> {
        match self.asked {
            Some(asked) => self.shows(asked.topic()).then_some(asked),
            None => self
                .covered
                .is_empty()
                .then(|| self.answered.most_telling()),
        }
    }

    /// The example for the storyboard, with its question. If the headline has none, it is the history.
    pub fn example(&self) -> Option<(Asked, Example)> {
        let history = self.shows(TableTopic::Reach).then_some(Asked::History);
        let mut questions = self.focus().into_iter().chain(history);
        questions.find_map(|asked| Some((asked, self.answered.example(asked)?)))
    }
}
