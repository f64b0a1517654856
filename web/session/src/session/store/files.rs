//! Opening a file of any kind that the app has ever written.

use std::rc::Rc;

use glassraft_assignments::is_assignment;
use glassraft_base::stdio::clean_text;
use glassraft_lessons::lecture::{LectureSource, is_lecture};
use glassraft_lessons::lesson::LessonSource;
use glassraft_lessons::task::{TaskSource, is_task};
use glassraft_share::backup::Backup;
use glassraft_share::session::read_material;
use glassraft_share::{ReadError, link, read_session, wrapped_json};
use serde::de::IgnoredAny;

use crate::browser;
use crate::model::{
    Advance, CommandError, FileError, Inspection, Notice, ProgressFile, Screen, SessionToOpen, Tab,
};
use crate::session::cluster::player::Player;
use crate::session::command::{SessionCommand, TraceCommand};
use crate::session::learn::lab_trace::TraceSource;
use crate::session::learn::lesson_preparation::LessonOpening;
use crate::session::teach::lecture::{LectureCommand, PlanCommand};
use crate::session::view::View;

use super::Store;
use super::initial_state::{open_fragment, served_file};
use super::progress::record;
use super::shelf::KeptRun;

impl Store {
    pub(super) fn open_backup(
        &self,
        backup: Rc<Backup>,
        view: &mut View,
    ) -> Result<(), CommandError> {
        let Some(recording) = backup.recording() else {
            view.notice = Some(Rc::new(Notice::UnreadableFile(FileError::Unreadable)));
            return Ok(());
        };
        let mut player = Player::open(recording, None, false)?;
        player.origin.begin_with(backup);
        self.show_opened_run(KeptRun::new(player, Screen::OwnRun), view);
        view.leave_presentation();
        view.inspection = Some(Inspection::Backup);
        view.drawer = Some(Tab::Tables);
        self.0.served_file.replace(served_file());
        Ok(())
    }

    /// Loads the file that `glassraft open` names in the address, if it does. Returns what opens it.
    pub async fn load_served_file() -> Option<SessionCommand> {
        let gone = SessionCommand::ShowNotice(Notice::UnreadableFile(FileError::Gone));
        let Some(file) = browser::get_live_file(&format!("file/{}", served_file()?)).await else {
            return Some(gone);
        };
        if browser::holds_trace(&file).await {
            let source = TraceSource {
                file,
                name: String::new(),
                served_as: Some(browser::fragment()),
            };
            return Some(SessionCommand::Trace(TraceCommand::Open(Rc::new(source))));
        }
        let Some(text) = browser::text_of(&file).await else {
            return Some(gone);
        };
        Some(match Backup::from_json(&text) {
            Some(backup) => SessionCommand::OpenBackup(Rc::new(backup)),
            None => SessionCommand::OpenFile(Rc::new(text)),
        })
    }

    pub(super) fn open_text(&self, text: &str, view: &mut View) -> Result<(), CommandError> {
        if ProgressFile::is_one(text) && !is_cut_off(text) {
            let progress = ProgressFile::read(text).map_err(CommandError::Progress)?;
            record(&Advance::Loaded(Rc::new(progress)), view);
            view.notice = Some(Rc::new(Notice::ProgressLoaded));
            return Ok(());
        }
        if is_assignment(text) {
            return self.open_assignment_file(text, view);
        }
        if is_lecture(text) {
            let source = LectureSource::Text(text.to_owned());
            let open = PlanCommand::Open(Rc::new(source));
            return self.execute_lecture(LectureCommand::Plan(open), view);
        }
        if is_task(text) {
            return self.open_task(TaskSource::Text(text.to_owned()).into(), view);
        }
        if is_lesson(text) {
            let source = LessonSource::Text(text.to_owned());
            return self.open_lesson(source, LessonOpening::Start, view);
        }
        if !text.contains('{') && self.open_link(text.trim(), view)? {
            return Ok(());
        }
        match read_session(text) {
            Ok(session) => {
                self.open_session(&SessionToOpen::new(session, read_material(text)), view)?;
            }
            Err(error) => view.notice = Some(Rc::new(refusal(text, error))),
        }
        Ok(())
    }

    /// Opens the address in a file, unless it is that of a plain run. Returns whether it was another.
    fn open_link(&self, address: &str, view: &mut View) -> Result<bool, CommandError> {
        let whole = link::fragment_of(address);
        let fragment = link::without_view(&whole);
        if let Some(opened) = self.open_linked_plan(fragment, view) {
            return opened.map(|()| true);
        }
        if self.open_cover(
            address.find('#').map_or(address, |start| &address[start..]),
            view,
        ) {
            return Ok(true);
        }
        if TaskSource::from_fragment(fragment).is_none()
            && LessonSource::from_fragment(fragment).is_none()
        {
            return Ok(false);
        }
        match open_fragment(fragment, None) {
            Ok(opened) => self.show_opened(opened, view),
            Err(error) => view.notice = Some(Rc::new(error.ignored())),
        }
        Ok(true)
    }
}

/// Why a text holds no run. The reader's own error helps only with a file that is meant to be one, and is whole.
fn refusal(text: &str, error: ReadError) -> Notice {
    let is_ours = text.contains("\"glassraft");
    match error {
        ReadError::Scenario(_) | ReadError::Session(_) if !is_ours => {
            Notice::UnreadableFile(FileError::Foreign)
        }
        ReadError::Scenario(_) | ReadError::Session(_) if is_cut_off(text) => {
            Notice::UnreadableFile(FileError::Incomplete)
        }
        ReadError::Link(_) if text.trim().contains(['\n', '<']) && !text.contains("run=") => {
            Notice::UnreadableFile(FileError::Foreign)
        }
        _ => Notice::BadFile(error),
    }
}

fn is_cut_off(json: &str) -> bool {
    serde_json::from_str::<IgnoredAny>(&clean_text(json)).is_err_and(|error| error.is_eof())
}

/// Whether a file is a lesson. One without settings counts, too, so that the error tells its author what is missing.
fn is_lesson(text: &str) -> bool {
    const MARKDOWN: [&str; 3] = ["# ", "## ", "```"];
    let is_markdown = |line: &str| MARKDOWN.iter().any(|mark| line.starts_with(mark));
    text.starts_with("---") || text.lines().any(is_markdown) && wrapped_json(text).is_none()
}
