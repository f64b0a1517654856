//! What the exam tools remember while the user is elsewhere.

use std::rc::Rc;

use crate::model::{CommandError, Mistake, Screen, Searched, TableDraft};

use super::command::{ExamCommand, ExploreCommand};
use super::effect::{ExamContext, ExamEffect};
use super::log_table::{COVERED, TableEditor};
use super::{practice, rule_changes};

#[derive(Clone, Default)]
pub struct ExamState {
    editor: TableEditor,
    searched: Option<Rc<Searched>>,
    /// Whether the page about a changed rule hides its verdict.
    covers_verdict: bool,
}

impl ExamState {
    /// The table of logs, once its editor has been opened.
    pub fn table(&self) -> Option<&Rc<TableDraft>> {
        self.editor.draft()
    }

    /// The exhaustive search that ended last.
    pub fn searched(&self) -> Option<&Rc<Searched>> {
        self.searched.as_ref()
    }

    /// Whether the page about a changed rule hides its verdict, so that a class can be asked for it.
    pub fn covers_verdict(&self) -> bool {
        self.covers_verdict
    }

    pub(crate) fn cover_verdict(&mut self, is_covered: bool) {
        self.covers_verdict = is_covered;
    }

    /// The address of the page about a changed rule.
    pub(crate) fn change_fragment(&self, mistake: Mistake) -> String {
        mistake.to_fragment() + if self.covers_verdict { COVERED } else { "" }
    }

    pub(crate) fn execute(
        &mut self,
        command: ExamCommand,
        context: &ExamContext,
    ) -> Result<Vec<ExamEffect>, CommandError> {
        Ok(match command {
            ExamCommand::Practice(asked) => practice::execute(asked, context),
            ExamCommand::Table(table) => self.editor.execute(table, context)?,
            ExamCommand::Change(change) => {
                rule_changes::execute(change, &mut self.editor, &mut self.covers_verdict)
            }
            ExamCommand::Explore(explore) => Vec::from_iter(self.explore(explore, context.screen)),
        })
    }

    fn explore(&mut self, command: ExploreCommand, screen: &Screen) -> Option<ExamEffect> {
        match (command, screen) {
            (ExploreCommand::Show(query), _) => Some(ExamEffect::Show(Screen::Explore(query))),
            (ExploreCommand::Keep(searched), _) => {
                self.searched = Some(searched);
                None
            }
            (ExploreCommand::Play(lesson), Screen::Explore(query)) => Some(ExamEffect::play(
                lesson,
                Screen::ExploreLesson(Rc::clone(query)),
            )),
            (ExploreCommand::Play(_), _) => None,
        }
    }

    /// Opens the table in the whole fragment of an address, or else the practice in the fragment that links read. `None`
    /// if the address names neither.
    pub(crate) fn open_address(
        &mut self,
        whole: &str,
        fragment: &str,
        context: &ExamContext,
    ) -> Option<Vec<ExamEffect>> {
        if self.editor.read_address(whole) {
            Some(vec![ExamEffect::Show(Screen::Table)])
        } else {
            practice::open_address(fragment, context)
        }
    }

    /// Loads the table if the screen that is about to be shown needs it.
    pub(crate) fn prepare_for(&mut self, screen: &Screen) {
        if matches!(screen, Screen::Exam | Screen::Table) {
            self.editor.load();
        }
    }

    /// Takes the table that a lesson asks about, if it has one.
    pub(crate) fn adopt_table(&mut self, table: Option<Rc<TableDraft>>) {
        if let Some(draft) = table {
            self.editor = TableEditor::of(draft);
        }
    }

    /// The address of the table. A vote is shared as its table with covered answers.
    pub(crate) fn table_fragment(&self, screen: &Screen) -> Option<String> {
        self.editor.fragment(*screen == Screen::TableVote)
    }
}
