//! Opening another run in place of the present one.

use std::mem::replace;
use std::rc::Rc;

use glassraft_assignments::is_assignment;
use glassraft_lessons::lecture::{LectureSource, is_lecture};
use glassraft_lessons::scene::SceneSource;
use glassraft_lessons::task::{TaskSource, is_task};
use glassraft_raft::Order;
use glassraft_run::{RecordedAction, Recording};
use glassraft_share::backup::Backup;
use glassraft_share::{Position, RunStart, link, read_session, wrapped_json};
use glassraft_world::Setup;

use crate::browser;
use crate::model::{
    Advance, CommandError, FileError, Inspection, Notice, OpenAssignment, PageView, ProgressFile,
    Screen, SearchRequest, SessionToOpen, Tab, TaskOwner, TaskToOpen,
};
use crate::session::command::{SessionCommand, TraceCommand};
use crate::session::learn::lab_trace::TraceSource;
use crate::session::shared::work::LessonOpening;
use crate::session::state::Session;
use crate::session::teach::lecture::{LectureCommand, PlanCommand};
use crate::session::view::View;

use super::Store;
use super::initial_state::{Opened, empty_recording, open_fragment, served_file, setup_of};
use super::navigation::reconnect;
use super::previous_runs::key_in_history;
use super::progress::record;

impl Store {
    /// Opens a lesson: on its system, or on several side by side.
    pub(super) fn open_lesson(
        &self,
        source: SceneSource,
        opening: LessonOpening,
        view: &mut View,
    ) -> Result<(), CommandError> {
        if source.is_for_several() {
            self.show_screen(Screen::SideBySide(Rc::new(source)), view);
            return Ok(());
        }
        self.open_guided(Session::open_lesson(source, opening)?, view);
        Ok(())
    }

    /// Opens a task, or returns to the unfinished attempt that the user has left.
    pub(super) fn open_task(&self, task: TaskToOpen, view: &mut View) -> Result<(), CommandError> {
        let begun = self.shelf().latest_task().and_then(|run| {
            let left = run.session.coursework.task()?;
            let is_same = (&*left.source, left.variant, left.owner)
                == (&task.source, task.variant, task.owner);
            (is_same && left.judge.solved().is_none()).then_some(run.key)
        });
        if !self.return_to(begun, view) {
            self.open_guided(Session::open_task(task)?, view);
        }
        Ok(())
    }

    pub(super) fn go_on_from(
        &self,
        recording: &Recording,
        shown: Position,
        view: &mut View,
    ) -> Result<(), CommandError> {
        self.replace_session(Session::open(recording.clone(), Some(shown))?, None, view);
        view.leave_presentation();
        view.playing = false;
        Ok(())
    }

    pub(super) fn play_from(
        &self,
        recording: &Recording,
        shown: Position,
        verdict: String,
        view: &mut View,
    ) -> Result<(), CommandError> {
        self.go_on_from(recording, shown, view)?;
        view.playing = true;
        view.notice = Some(Notice::Verdict(verdict).into());
        Ok(())
    }

    pub(super) fn start_run(&self, setup: &Setup, view: &mut View) -> Result<(), CommandError> {
        let mut recording = empty_recording(view.start, setup);
        // A table and the settings with which it was loaded belong to the start.
        let is_load = |it: &RecordedAction| matches!(Order::of(&it.action), Some(Order::Load(_)));
        recording.actions = self.query(|session| {
            let actions = &session.recording().actions;
            let last = actions.iter().position(is_load);
            last.map_or(Vec::new(), |last| actions[..=last].to_vec())
        });
        let playing = view.playing;
        self.start_announced(Session::open(recording, None)?, view);
        view.playing = playing;
        Ok(())
    }

    pub(super) fn start_default_run(
        &self,
        start: RunStart,
        view: &mut View,
    ) -> Result<(), CommandError> {
        self.start_announced(Session::fresh(start, setup_of(start))?, view);
        Ok(())
    }

    /// Opens what the address names. If that is invalid, the current run continues.
    pub(super) fn open_address(&self, view: &mut View) {
        let address = browser::fragment();
        let (fragment, page) = PageView::split(&address);
        if let Some(opened) = self.open_linked_plan(fragment, view) {
            view.picture_choice.choose_from(&browser::whole_fragment());
            view.notice = opened
                .err()
                .map(|error| Rc::new(Notice::CommandFailed(error)));
            return;
        }
        let page_before = replace(&mut view.page, page);
        if self.open_cover(fragment, view) || self.return_to(key_in_history(), view) {
            return;
        }
        if served_file().is_some() {
            return browser::reload();
        }
        if Self::is_live() {
            return reconnect();
        }
        match open_fragment(fragment) {
            Ok(opened) => {
                self.show_opened(opened, fragment, view);
                view.picture_choice.choose_from(&browser::whole_fragment());
            }
            Err(error) => {
                view.page = page_before;
                self.0.address_bar.write();
                view.notice = Some(Rc::new(error.ignored()));
            }
        }
    }

    /// Opens the screen or the search that covers the run, and returns whether the address names one.
    pub(super) fn open_cover(&self, fragment: &str, view: &mut View) -> bool {
        // Search words are read from the fragment exactly as typed. A name is read from the trimmed fragment, because a link at the end of
        // a sentence may have picked up the full stop.
        let typed = SearchRequest::from_fragment(&browser::whole_fragment());
        view.search = typed
            .filter(|request| matches!(request, SearchRequest::Words(_)))
            .or_else(|| SearchRequest::from_fragment(fragment));
        if view.search.is_some() {
            return true;
        }
        let served = (view.served_trace() == Some(fragment)).then_some(Screen::Trace);
        let Some(screen) = served.or_else(|| Screen::from_fragment(fragment)) else {
            return self.open_linked_assignment(fragment, view)
                || self.open_linked_experiment(fragment, view)
                || self.open_exam_in_address(view);
        };
        self.show_screen(screen, view);
        true
    }

    /// Opens a result of the search. A task continues where the user has left it.
    pub(super) fn open_found(&self, fragment: &str, view: &mut View) -> Result<(), CommandError> {
        if let Some(Ok((source, None))) = TaskSource::from_fragment(fragment) {
            view.leave_presentation();
            let is_open = view
                .throttled
                .task
                .as_ref()
                .is_some_and(|task| *task.source == source && task.owner == TaskOwner::User);
            if !is_open {
                return self.open_task(source.into(), view);
            }
            view.screen = Screen::Run;
        } else if let Some(screen) = Screen::from_fragment(fragment) {
            self.show_screen(screen, view);
        } else if let Some(opened) = self.open_linked_plan(fragment, view) {
            return opened;
        } else if !self.open_linked_experiment(fragment, view) {
            match open_fragment(fragment) {
                Ok(mut opened) => {
                    if let Some(Ok((_, Some(pause)))) = SceneSource::from_fragment(fragment) {
                        opened.session.coursework.look_up(pause);
                    }
                    self.show_opened(opened, fragment, view);
                }
                Err(error) => view.notice = Some(Rc::new(error.ignored())),
            }
        }
        Ok(())
    }

    fn show_opened(&self, opened: Opened, fragment: &str, view: &mut View) {
        if is_guided(fragment) {
            self.open_guided(opened.session, view);
        } else {
            self.replace_session(opened.session, None, view);
        }
        view.playing = opened.playing;
        view.notice = opened.notice.map(Rc::new).or(view.notice.take());
    }

    pub(super) fn open_backup(
        &self,
        backup: Rc<Backup>,
        view: &mut View,
    ) -> Result<(), CommandError> {
        let Some(recording) = backup.recording() else {
            view.notice = Some(Rc::new(Notice::UnreadableFile(FileError::Unreadable)));
            return Ok(());
        };
        let mut session = Session::open(recording, None)?;
        session.origin.begin_with(backup);
        self.replace_session(session, None, view);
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
        if ProgressFile::is_one(text) {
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
            return self.lecture(LectureCommand::Plan(open), view);
        }
        if is_task(text) {
            return self.open_task(TaskSource::Text(text.to_owned()).into(), view);
        }
        if is_lesson(text) {
            let source = SceneSource::Text(text.to_owned());
            return self.open_lesson(source, LessonOpening::Start, view);
        }
        if let Some(fragment) = lesson_link(text) {
            if let Some(opened) = self.open_linked_plan(&fragment, view) {
                return opened;
            }
            if self.open_linked_assignment(&fragment, view) {
                return Ok(());
            }
            match open_fragment(&fragment) {
                Ok(opened) => self.show_opened(opened, &fragment, view),
                Err(error) => view.notice = Some(Rc::new(error.ignored())),
            }
            return Ok(());
        }
        match read_session(text) {
            Ok(session) => self.open_session(&SessionToOpen::from(session), view)?,
            Err(error) => view.notice = Some(Rc::new(Notice::BadFile(error))),
        }
        Ok(())
    }

    pub(super) fn open_session(
        &self,
        saved: &SessionToOpen,
        view: &mut View,
    ) -> Result<(), CommandError> {
        self.replace_session(Session::restore(saved)?, saved.id.clone(), view);
        // The kept copy of this session would overwrite what the user does to it now.
        self.shelf()
            .take(|run| run.id.is_some() && run.id == saved.id);
        view.playing = saved.playing;
        view.speed = saved.speed.unwrap_or(view.speed);
        if saved.session.may_differ() {
            view.notice = Some(Rc::new(Notice::OlderRun));
        }
        Ok(())
    }
}

/// Whether a file is a lesson. One without settings counts, too, so that the error tells its author what is missing.
fn is_lesson(text: &str) -> bool {
    const MARKDOWN: [&str; 3] = ["# ", "## ", "```"];
    let is_markdown = |line: &str| MARKDOWN.iter().any(|mark| line.starts_with(mark));
    text.starts_with("---") || text.lines().any(is_markdown) && wrapped_json(text).is_none()
}

/// The fragment of the link in a file, if it is one to a task, a lesson, a lecture or an assignment.
fn lesson_link(text: &str) -> Option<String> {
    let address = Some(text.trim()).filter(|line| !line.contains('{'))?;
    let whole = link::fragment_of(address);
    let fragment = link::without_view(&whole);
    let is_lecture = LectureSource::from_fragment(fragment).is_some();
    let is_assigned = OpenAssignment::from_fragment(fragment).is_some();
    (is_lecture || is_assigned || is_guided(fragment)).then(|| fragment.to_owned())
}

/// Whether a fragment names a task or a lesson.
fn is_guided(fragment: &str) -> bool {
    TaskSource::from_fragment(fragment).is_some() || SceneSource::from_fragment(fragment).is_some()
}
