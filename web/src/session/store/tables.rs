//! The editor for a table of logs. It covers the run, and so do the lessons that it opens.

use std::rc::Rc;

use glassraft_core::base::Wording;
use glassraft_core::console::current_table;
use glassraft_core::scene::Picture;
use glassraft_core::share::{Position, RunStart, TableStart};
use glassraft_core::systems::raft::{Setting, Settings};
use glassraft_core::trace::Run;
use glassraft_lessons::timing::Timing;

use crate::browser;
use crate::model::{
    CommandError, FIRST_TABLE, Notice, Prompt, Screen, Tab, TableDraft, TableTopic,
};
use crate::session::command::TableCommand;
use crate::session::state::Session;
use crate::session::view::View;
use crate::session::work::SceneOpening;
use crate::texts::told;
use crate::words::what_if::{example_lesson, repair_lesson, vote_lesson, vote_topics};

use super::Store;

/// The key in local storage for the text that was typed last.
const TEXT_KEY: &str = "glassraft.table";

/// The parameter of an address whose table opens with covered answers.
const COVERED: &str = "&answers=covered";

impl Store {
    pub(super) fn table(&self, command: TableCommand, view: &mut View) -> Result<(), CommandError> {
        match command {
            TableCommand::Open => self.show_screen(Screen::Table, view),
            TableCommand::EditLogs => match current_table(view.setup.system_kind(), &view.frame) {
                Ok(table) => {
                    self.show_screen(Screen::Table, view);
                    change(view, |draft| draft.edit(Ok(table)));
                    draft_mut(view).variants = variants_of(view.frame.raft_settings());
                }
                Err(reason) => view.notice = Some(Rc::new(Notice::Refused(told(&reason)))),
            },
            TableCommand::Type(text) => change(view, |draft| draft.type_text(text)),
            TableCommand::Replace(text) => change(view, |draft| draft.replace(text)),
            TableCommand::Edit(edited) => change(view, |draft| draft.edit(edited)),
            TableCommand::Undo => change(view, TableDraft::undo),
            TableCommand::Ask(asked) => draft_mut(view).asked = Some(asked),
            TableCommand::Cover(topics) => draft_mut(view).cover(topics),
            TableCommand::Vary(setting) => {
                let draft = draft_mut(view);
                draft.variants = draft.variants.with(setting);
            }
            TableCommand::Play => {
                let draft = draft_mut(view);
                if let Some((asked, example)) = draft.example() {
                    let lesson = example_lesson(&draft.answered, asked, &example);
                    self.open_lesson_as(lesson, Screen::TableExample, SceneOpening::Start, view)?;
                }
            }
            TableCommand::PlayRepair => {
                let draft = draft_mut(view);
                if let Some(lesson) = repair_lesson(&draft.answered, draft.variants.fast_back_up())
                {
                    self.open_lesson_as(lesson, Screen::TableExample, SceneOpening::Start, view)?;
                }
            }
            TableCommand::AskClass => self.ask_class(view)?,
            TableCommand::Start => {
                self.start_paused(run_of(draft_mut(view), &[]), Picture::Logs, view)?;
            }
            TableCommand::Hand(node) => {
                let manual = [Setting::Timers(false), Setting::Sending(false)];
                self.start_paused(run_of(draft_mut(view), &manual), Picture::Logs, view)?;
                view.prompt = Some(Rc::new(Prompt::Hand(node)));
            }
            TableCommand::Time(text) => self.show_screen(Screen::Timing(text.into()), view),
            TableCommand::StartTimed(timing) => {
                self.start_paused(timing.run(), Picture::Sequence, view)?;
            }
        }
        Ok(())
    }

    /// Opens the editor if the page's address has a table, and returns whether it has.
    pub(super) fn open_table_in_address(&self, view: &mut View) -> bool {
        let whole = browser::whole_fragment();
        let address = whole.replace(COVERED, "");
        let Some(text) = TableStart::text_in(&address) else {
            return false;
        };
        self.show_screen(Screen::Table, view);
        let draft = draft_mut(view);
        let start = TableStart::from_address(&address).and_then(Result::ok);
        // After a reload, the text stays as it was typed.
        if draft.error.is_some()
            || start
                .as_ref()
                .is_none_or(|start| start.table() != draft.table())
        {
            draft.replace(text);
        }
        draft.variants = start.as_ref().map(TableStart::settings).unwrap_or_default();
        draft.seed = start.as_ref().map_or(draft.seed, TableStart::seed);
        draft.cover(if whole == address {
            Vec::new()
        } else {
            TableTopic::ALL.to_vec()
        });
        true
    }

    fn ask_class(&self, view: &mut View) -> Result<(), CommandError> {
        let draft = draft_mut(view);
        draft.voted = vote_topics(&draft.answered);
        let lesson = vote_lesson(&draft.answered, &draft.voted);
        self.open_lesson_as(lesson, Screen::TableVote, SceneOpening::Start, view)?;
        self.open_class_if_possible(view);
        Ok(())
    }

    fn start_paused(
        &self,
        started: Result<Run, Wording>,
        picture: Picture,
        view: &mut View,
    ) -> Result<(), CommandError> {
        let run = started.map_err(|reason| CommandError::Line(told(&reason)))?;
        let loaded = Position {
            events: run.trace().len(),
            at: run.now(),
        };
        let session = Session::open(run.recording().clone(), Some(loaded))?;
        self.keep_and_replace(session, view);
        view.picture_choice.choose(Some(picture));
        (view.playing, view.drawer) = (false, view.drawer.and(Some(Tab::Console)));
        Ok(())
    }
}

/// The draft, which begins as the user left it on an earlier visit.
pub(super) fn draft_mut(view: &mut View) -> &mut TableDraft {
    Rc::make_mut(view.table.get_or_insert_with(|| {
        let stored = browser::stored(TEXT_KEY).filter(|text| !text.trim().is_empty());
        Rc::new(TableDraft::new(
            stored.as_deref().unwrap_or(FIRST_TABLE),
            RunStart::default().seed,
        ))
    }))
}

/// Changes the text, and keeps it for the next visit.
fn change(view: &mut View, change: impl FnOnce(&mut TableDraft)) {
    let draft = draft_mut(view);
    change(draft);
    browser::store(TEXT_KEY, &draft.text);
}

/// The settings of a run that are variants of Raft. Others, such as a lesson's manual mode, are left behind.
fn variants_of(settings: Settings) -> Settings {
    Settings::default()
        .with(Setting::NoOp(settings.no_op()))
        .with(Setting::FastBackUp(settings.fast_back_up()))
}

fn run_of(draft: &TableDraft, added: &[Setting]) -> Result<Run, Wording> {
    let settings = added.iter().copied().fold(draft.variants, Settings::with);
    start_of(draft)
        .with_settings(settings)
        .run()
        .map_err(|error| error.wording().clone())
}

fn start_of(draft: &TableDraft) -> TableStart {
    TableStart::new(draft.table().clone(), draft.seed).with_settings(draft.variants)
}

/// The address of a question on timing. It keeps even a line that cannot be read.
pub(super) fn timing_fragment(text: &str) -> String {
    let as_typed = |_| {
        format!(
            "timing={}",
            text.replace('\n', ";").replace([' ', '&', '#'], "+")
        )
    };
    text.parse()
        .map_or_else(as_typed, |timing: Timing| timing.to_fragment())
}

/// The address of the table. A vote is shared as its table with covered answers.
pub(super) fn table_fragment(view: &View) -> Option<String> {
    let is_covered = view.screen == Screen::TableVote || !view.table.as_ref()?.covered.is_empty();
    Some(start_of(view.table.as_ref()?).to_fragment() + if is_covered { COVERED } else { "" })
}
