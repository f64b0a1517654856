//! The editor for a table of logs, which also takes questions on timing.

use std::collections::BTreeSet;
use std::rc::Rc;

use glassraft_base::{Micros, Wording};
use glassraft_console::current_table;
use glassraft_lessons::lesson::ViewKind;
use glassraft_lessons::timing::{Outcome, StepKind, Timing};
use glassraft_raft::Settings;
use glassraft_run::Run;
use glassraft_share::{Start, TableStart};
use glassraft_world::orders::Setting;

use crate::browser;
use crate::model::{CommandError, FIRST_TABLE, Notice, Prompt, Screen, TableDraft, TableTopic};
use crate::texts::told;
use crate::words::log_table::{example_lesson, repair_lesson, vote_lesson, vote_topics};

use super::command::TableCommand;
use super::effect::{ExamContext, ExamEffect};

/// The key in local storage for the text that was typed last.
const TEXT_KEY: &str = "glassraft.table";

/// The parameter of an address whose table or changed rule opens with covered answers.
pub(crate) const COVERED: &str = "&answers=covered";

/// How long the run of a question on timing has lasted if no election ends in it. By then, its setup is no longer news.
const UNEVENTFUL_US: Micros = 2_000_000;

#[derive(Clone, Default)]
pub(super) struct TableEditor {
    /// The table that is being edited; `None` until it is needed, because answering the questions about a table takes time.
    draft: Option<Rc<TableDraft>>,
}

impl TableEditor {
    pub(super) fn of(draft: Rc<TableDraft>) -> Self {
        Self { draft: Some(draft) }
    }

    pub(super) fn draft(&self) -> Option<&Rc<TableDraft>> {
        self.draft.as_ref()
    }

    pub(super) fn execute(
        &mut self,
        command: TableCommand,
        context: &ExamContext,
    ) -> Result<Vec<ExamEffect>, CommandError> {
        let mut effects = Vec::new();
        match command {
            TableCommand::Open => effects.push(ExamEffect::Show(Screen::Table)),
            TableCommand::EditLogs => effects.push(self.edit_logs(context)),
            TableCommand::Type(text) => self.change(|draft| draft.type_text(text)),
            TableCommand::Replace(text) => self.change(|draft| draft.replace(text)),
            TableCommand::Edit(edited) => self.change(|draft| draft.edit(edited)),
            TableCommand::Undo => self.change(TableDraft::undo),
            TableCommand::Ask(asked) => self.draft_mut().asked = Some(asked),
            TableCommand::Cover(topics) => self.draft_mut().cover(topics),
            TableCommand::Vary(setting) => self.vary(setting),
            TableCommand::Play => {
                let draft = self.draft_mut();
                if let Some((asked, example)) = draft.example() {
                    let lesson = example_lesson(&draft.answered, asked, &example);
                    effects.push(ExamEffect::play(lesson, Screen::TableExample));
                }
            }
            TableCommand::PlayRepair => {
                let draft = self.draft_mut();
                let lesson = repair_lesson(&draft.answered, draft.variants.fast_back_up());
                effects.extend(lesson.map(|text| ExamEffect::play(text, Screen::TableExample)));
            }
            TableCommand::AskClass => {
                let draft = self.draft_mut();
                draft.voted = vote_topics(&draft.answered);
                let lesson = vote_lesson(&draft.answered, &draft.voted);
                effects.push(ExamEffect::play(lesson, Screen::TableVote));
                effects.push(ExamEffect::OpenClass);
            }
            TableCommand::Start => {
                effects.push(start_paused(run_of(self.draft_mut(), &[]), ViewKind::Logs)?);
            }
            TableCommand::Hand(node) => {
                let manual = [Setting::Timers(false), Setting::Sending(false)];
                let run = run_of(self.draft_mut(), &manual);
                effects.push(start_paused(run, ViewKind::Logs)?);
                effects.push(ExamEffect::Ask(Prompt::Hand(node)));
            }
            TableCommand::Time(text) => effects.push(ExamEffect::Show(Screen::Timing(text.into()))),
            TableCommand::StartTimed(timing) => {
                effects.push(start_paused(
                    run_after_first_election(&timing),
                    ViewKind::Sequence,
                )?);
            }
        }
        Ok(effects)
    }

    fn edit_logs(&mut self, context: &ExamContext) -> ExamEffect {
        match current_table(context.system, context.frame) {
            Ok(table) => {
                self.change(|draft| draft.edit(Ok(table)));
                self.draft_mut().variants = variants_of(context.frame.raft_settings());
                ExamEffect::Show(Screen::Table)
            }
            Err(reason) => ExamEffect::SetNotice(Some(Notice::Refused(told(&reason)))),
        }
    }

    pub(super) fn vary(&mut self, setting: Setting) {
        let draft = self.draft_mut();
        draft.variants = draft.variants.with(setting);
    }

    /// Takes the table in the fragment of an address, and returns whether there is one.
    pub(super) fn read_address(&mut self, whole: &str) -> bool {
        let address = whole.replace(COVERED, "");
        let Some(text) = TableStart::text_in(&address) else {
            return false;
        };
        let draft = self.draft_mut();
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

    pub(super) fn fragment(&self, is_vote: bool) -> Option<String> {
        let draft = self.draft()?;
        let is_covered = is_vote || !draft.covered.is_empty();
        Some(start_of(draft).to_fragment() + if is_covered { COVERED } else { "" })
    }

    pub(super) fn load(&mut self) {
        self.draft_mut();
    }

    /// The draft, which begins as the user left it on an earlier visit.
    fn draft_mut(&mut self) -> &mut TableDraft {
        Rc::make_mut(self.draft.get_or_insert_with(|| {
            let stored = browser::stored(TEXT_KEY).filter(|text| !text.trim().is_empty());
            Rc::new(TableDraft::new(
                stored.as_deref().unwrap_or(FIRST_TABLE),
                Start::default().seed,
            ))
        }))
    }

    /// Changes the text, and keeps it for the next visit.
    fn change(&mut self, change: impl FnOnce(&mut TableDraft)) {
        let draft = self.draft_mut();
        change(draft);
        browser::store(TEXT_KEY, &draft.text);
    }
}

fn start_paused(
    started: Result<Run, Wording>,
    picture: ViewKind,
) -> Result<ExamEffect, CommandError> {
    let run = started.map_err(|reason| CommandError::Line(told(&reason)))?;
    Ok(ExamEffect::StartPaused(Box::new(run), picture))
}

/// The run of a question when its first election after all crashes is won, or just before a candidate has to try again. At time 0 there is
/// nothing to see, and with the short delays of an exam, a playing run would be over at once.
fn run_after_first_election(timing: &Timing) -> Result<Run, Wording> {
    let mut run = timing.run_through_crashes()?;
    let outcome = Outcome::of(timing)?;
    let mut candidates = BTreeSet::new();
    let retry = outcome.steps.iter().find(|step| {
        step.at_us > run.now() && step.kind == StepKind::Stands && !candidates.insert(step.node)
    });
    let failed_at = retry.map(|step| step.at_us - 1);
    let victory = outcome
        .reigns
        .iter()
        .find(|reign| reign.from_us > run.now());
    if let Some(won) = victory.filter(|reign| failed_at.is_none_or(|at| reign.from_us <= at)) {
        // Further votes may arrive at the same time as the deciding one.
        while run
            .frame()
            .leader()
            .is_none_or(|leader| leader.term < won.term)
            && run.now() <= won.from_us
            && run.step().is_some()
        {}
    } else {
        run.advance(failed_at.unwrap_or(outcome.until_us.max(UNEVENTFUL_US)));
    }
    Ok(run)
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
pub(crate) fn timing_fragment(text: &str) -> String {
    let as_typed = |_| {
        format!(
            "timing={}",
            text.replace('\n', ";").replace([' ', '&', '#'], "+")
        )
    };
    text.parse()
        .map_or_else(as_typed, |timing: Timing| timing.to_fragment())
}
