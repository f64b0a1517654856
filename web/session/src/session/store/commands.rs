//! Executing commands.

use std::cell::RefMut;
use std::rc::Rc;

use glassraft_base::NodeId;
use glassraft_lessons::lesson::{LessonSource, ViewKind};
use glassraft_lessons::questions::Arrangement;
use glassraft_run::{BranchId, StepKind};

use crate::browser;
use crate::model::{
    ClassOrder, ClientWrite, CommandError, FuturesCommand, Notice, PageView, Tab, Theme,
};
use crate::session::cluster::player::Player;
use crate::session::cluster::time::playback::Playback;
use crate::session::cluster::undo::Undo;
use crate::session::cluster::what_happens_if::skip_to_outcome;
use crate::session::cluster::why_state::WhyCommand;
use crate::session::command::SessionCommand;
use crate::session::command_properties::Properties;
use crate::session::learn::coursework::Coursework;
use crate::session::learn::lesson_preparation::LessonOpening;
use crate::session::learn::lesson_view::LessonView;
use crate::session::state::Session;
use crate::session::teach::lecture::{LectureCommand, LectureState};
use crate::session::view::{QuestionState, View};
use crate::texts::Voice;

use super::initial_state::{DRAWER_KEY, THEME_KEY, VOICE_KEY};
use super::navigation::Visit;
use super::{Store, update};

impl Store {
    /// Executes a command. If it fails, a notice says why.
    pub fn send(&self, command: SessionCommand) {
        let started_ms = browser::now_ms();
        let mut view = (*self.view()).clone();
        let command = as_invited(command, &view);
        let before = (Visit::of(&view, &self.lecture()), view.page);
        let notice = view.notice.clone();
        let properties = Properties::of(&command);
        view.notice.take_if(|shown| properties.outdates(shown));
        let result = self
            .prepare(properties, &mut view)
            .and_then(|()| self.execute(command.clone(), &mut view));
        let has_moved = (Visit::of(&view, &self.lecture()), view.page) != before;
        if has_moved {
            view.notice
                .take_if(|shown| notice.is_some_and(|old| Rc::ptr_eq(shown, &old)));
            self.change_lecture(LectureState::end_blank);
            browser::scroll_to_top();
        }
        // An iframe shares its browser history with the page around it, so an embedded app adds no entries.
        if properties.follows_address {
            self.0.address_bar.accept();
        } else if has_moved && view.page != PageView::Embedded {
            self.0.address_bar.keep_in_history();
        }
        if let Err(error) = result {
            if matches!(error, CommandError::NoRoomForBranch { .. }) {
                // The command is meant for the shown moment.
                view.playing = false;
                self.0.awaiting_room.replace(Some(command));
            }
            view.notice = Some(Rc::new(Notice::CommandFailed(error)));
        }
        if view.refusal_in_caption().is_some() {
            // The picture waits with its caption, as it does at an outcome.
            view.is_held |= std::mem::take(&mut view.playing);
        }
        self.conclude_silently(view, true);
        self.notify_of_command(properties.acts, started_ms);
    }

    /// Deletes a branch, and repeats the command that has found no room for its own.
    pub fn make_room(&self, spare: BranchId) {
        self.send(SessionCommand::DismissNotice);
        self.send(SessionCommand::DeleteBranch(spare));
        if let Some(command) = self.0.awaiting_room.take() {
            self.send(command);
        }
    }

    fn start_lesson(&self, source: &LessonSource, view: &mut View) -> Result<(), CommandError> {
        self.open_lesson(source.clone(), LessonOpening::Start, view)
    }

    fn with_undo<T>(&self, command: impl FnOnce(&mut Undo, &mut Player) -> T) -> T {
        let session = &mut *self.0.session.borrow_mut();
        command(&mut session.undo, &mut session.player)
    }

    /// Lets a vote, a quiz or a lecture take *Next* before the lesson does. Returns whether one has.
    fn lead_onwards(&self, view: &mut View) -> Result<bool, CommandError> {
        let is_voting = self.class().is_voting(view.throttled.lesson.as_ref());
        if is_voting && view.page == PageView::Presenting {
            self.order(&ClassOrder::CloseVote);
        } else if is_voting {
            // The phones are still voting, so the answer must not be played before the class has seen its votes.
            view.page = PageView::Presenting;
        } else if quiz_waits(view) {
            self.continue_quiz(view)?;
        } else if let Some(turn) = self.lecture().turn_onwards(view) {
            self.execute_lecture(LectureCommand::TurnOnwards(turn), view)?;
        } else {
            return Ok(false);
        }
        Ok(true)
    }

    /// Lets a quiz or a lecture take *Back* before the lesson does. Returns whether one has.
    fn lead_backwards(&self, view: &mut View) -> Result<bool, CommandError> {
        if view.question().is_some() {
            self.in_lesson(Coursework::return_to_question)?;
        } else if let Some(turn) = self.lecture().turn_backwards(view) {
            self.execute_lecture(LectureCommand::TurnBackwards(turn), view)?;
        } else {
            return Ok(false);
        }
        Ok(true)
    }

    /// Ends what is under way and would get in the way of a command with these properties.
    fn prepare(&self, properties: Properties, view: &mut View) -> Result<(), CommandError> {
        let mut session = self.0.session.borrow_mut();
        session.show_replayed();
        if session.player.playback.is_gliding() {
            session.player.take_step(Playback::finish_glide)?;
            // The command may begin the next step, whose animation keeps the caption that it finds.
            update(view, &mut session, true);
        }
        if properties.needs_run {
            session.finish_opening()?;
        }
        session
            .player
            .console
            .set_answers_withheld(view.withholds_answers());
        if properties.pauses {
            view.playing = false;
            view.is_held = false;
            view.why.close();
        } else if properties.acts {
            view.why.close_and_resume(&mut view.playing);
            // What a learner tries out at a lesson's pause plays to its outcome, whereas a lecturer may want to step through it.
            let is_tried_out =
                view.page != PageView::Presenting && session.player.script().is_some();
            view.playing |= view.is_held || is_tried_out;
            if view.lists_questions() {
                view.prompt = None;
            }
        }
        Ok(())
    }

    #[expect(
        clippy::too_many_lines,
        reason = "it is a table with a row for each command"
    )]
    fn execute(&self, command: SessionCommand, view: &mut View) -> Result<(), CommandError> {
        let session = || self.0.session.borrow_mut();
        let player = || RefMut::map(session(), |open| &mut open.player);
        let is_taken = match command {
            SessionCommand::TogglePlay | SessionCommand::NextPause => self.lead_onwards(view)?,
            SessionCommand::PreviousPause => self.lead_backwards(view)?,
            _ => false,
        };
        if is_taken {
            return Ok(());
        }
        match command {
            SessionCommand::TogglePlay => toggle_play(&mut session(), view)?,
            SessionCommand::SetSpeed(speed) => view.speed = speed,
            SessionCommand::Step if view.step_kind.is_none() => {
                player().step_to_phase(view.step_by())?;
            }
            SessionCommand::StepBack if view.step_kind.is_none() => {
                player().step_back_to_phase(view.step_by())?;
            }
            SessionCommand::Step | SessionCommand::SmallStep => player().step(view.step_by())?,
            SessionCommand::StepBack | SessionCommand::SmallStepBack => {
                player().step_back(view.step_by())?;
            }
            SessionCommand::Freeze => {}
            SessionCommand::SkipToOutcome => skip(&mut session(), view),
            SessionCommand::SetStepKind(kind) => view.step_kind = kind,
            SessionCommand::ShowView(picture) => view.view_choice.choose(Some(picture)),
            SessionCommand::SeeAs(node) => view.view_choice.see_as(node),
            SessionCommand::EnlargeCatalogs(is_on) => view.view_choice.enlarge_catalogs(is_on),
            SessionCommand::Seek(at) => player().seek(at)?,
            SessionCommand::GoTo(events) => player().go_to(events)?,
            SessionCommand::ShowMoment(moment) => player().show_opened(Some(moment))?,
            SessionCommand::GoToMoment(text) => view.playing = player().go_to_moment(&text)?,
            SessionCommand::ToLive => self.in_lesson(Coursework::show_latest)?,
            SessionCommand::RunUntil(condition) => {
                player().run_until(&condition, false)?;
                view.playing = true;
            }
            SessionCommand::DismissResult => player().playback.wait_mut().dismiss(),
            SessionCommand::FinishCommands => player().playback.wait_mut().start_for_commands(),
            SessionCommand::Cancel => session().cancel(),

            SessionCommand::RestartRun => self.start_run(&Rc::clone(&view.setup), view)?,
            SessionCommand::StartRun(start) => self.start_default_run(start, view)?,
            SessionCommand::StartRunWith(setup) => self.start_run(&setup, view)?,
            SessionCommand::StartFresh => self.start_fresh(view)?,
            SessionCommand::StartFreshWith(nodes) => self.start_fresh_with(nodes, view)?,
            SessionCommand::StartFreshOn(system) => self.start_fresh_on(system, view)?,
            SessionCommand::AskOf(system, question) => self.ask_of(system, question, view)?,
            SessionCommand::OpenAddress => self.open_address(view),
            SessionCommand::OpenFound(fragment) => self.open_found(&fragment, view)?,
            SessionCommand::OpenFile(text) => self.open_text(&text, view)?,
            SessionCommand::OpenBackup(backup) => self.open_backup(backup, view)?,
            SessionCommand::OpenSession(saved) => self.open_session(&saved, view)?,

            SessionCommand::OpenLesson(source) => self.start_lesson(&source, view)?,
            SessionCommand::GoOnFrom(recording, at) => self.go_on_from(&recording, at, view)?,
            SessionCommand::PlayFrom(run, at, text) => self.play_from(&run, at, text, view)?,
            SessionCommand::NextPause => view.playing = self.in_lesson(Coursework::next_pause)?,
            SessionCommand::PreviousPause => self.in_lesson(Coursework::previous_pause)?,
            SessionCommand::SwapRuns => self.swap_runs(view),
            SessionCommand::ReturnToLesson => self.in_lesson(Coursework::show_pause)?,
            SessionCommand::Guess(answer) => guess(&mut session(), answer),
            SessionCommand::LeaveLesson => self.leave_lesson(view),
            SessionCommand::Learn(learn) => self.learn(learn, view)?,
            SessionCommand::Assignment(assigned) => self.assignment(assigned, view)?,
            SessionCommand::Exam(exam) => self.execute_exam(exam, view)?,
            SessionCommand::Experiment(asked) => self.experiment(asked, view)?,
            SessionCommand::Trace(trace) => self.trace(trace, view),
            SessionCommand::Inspect(chosen) => view.inspection = Some(chosen),
            SessionCommand::Lecture(lecture) => self.execute_lecture(lecture, view)?,
            SessionCommand::Class(class) => self.execute_class(class, view)?,

            SessionCommand::SwitchBranch(branch) => {
                view.notice = None;
                self.in_lesson(|lesson, run| lesson.open_branch(branch, run))?;
            }
            SessionCommand::ShowBranchAt(branch, at) => player().show_branch_at(branch, at)?,
            SessionCommand::RenameBranch(id, name) => player().branches.rename(id, &name)?,
            SessionCommand::DeleteBranch(branch) => player().delete_branch(branch)?,
            SessionCommand::UndeleteBranch => player().undelete_branch()?,
            SessionCommand::HashBranches => player().hash_branches()?,
            SessionCommand::CompareBranches(pair) => player().compare_branches(pair)?,

            SessionCommand::ToggleNode(node) => session().toggle_node(node)?,
            SessionCommand::Act(actions) => session().act(actions)?,
            SessionCommand::Arrange(wanted) => arrange(&mut session(), wanted, view)?,
            SessionCommand::Futures(wanted) => futures(&mut session(), wanted, view)?,
            SessionCommand::Why(asked) => ask_why(&mut session(), asked, view)?,
            SessionCommand::Undo => self.with_undo(Undo::undo)?,
            SessionCommand::Redo => self.with_undo(Undo::redo)?,
            SessionCommand::SwapEndings => self.with_undo(Undo::swap_endings)?,

            SessionCommand::Ask(prompt) => view.prompt = prompt.map(Rc::new),
            SessionCommand::Form(change) => view.form_mut().execute(change),
            SessionCommand::SubmitLine(node, line) => session().submit(node, line)?,
            SessionCommand::RunLine(node, line) => {
                view.prompt = None;
                session().submit(node, line)?;
            }
            SessionCommand::Write(wanted) => write(&mut session(), &wanted, view)?,
            SessionCommand::StepThrough(wanted) => write_in_steps(&mut session(), &wanted, view)?,
            SessionCommand::ExplainLine(node, line) => explain(&mut session(), node, line, view)?,
            SessionCommand::TypeInput(id, line) => session().type_input(id, line.as_deref()),
            SessionCommand::StopCommand(id) => session().stop_command(id),
            SessionCommand::AddFile(name, bytes) => player().add_file(&name, bytes.to_vec())?,

            SessionCommand::ShowNotice(notice) => view.notice = Some(Rc::new(notice)),
            SessionCommand::DismissNotice => view.notice = None,
            SessionCommand::Search(request) => view.search = request,
            SessionCommand::ShowPage(page) => self.show_page(page, view),
            SessionCommand::Go(destination) => self.go(destination, view),
            SessionCommand::Close => self.close_screen(view),
            SessionCommand::ShowTab(tab) => set_drawer(Some(tab), view),
            SessionCommand::ToggleDrawer => toggle_drawer(view),
            SessionCommand::ToggleRoutineMessages => view.shows_all = !view.shows_all,
            SessionCommand::SetVoice(voice) => set_voice(voice, view),
            SessionCommand::SetTheme(theme) => set_theme(theme, view),
        }
        Ok(())
    }
}

/// Turns a click on a node that a lesson's invitation concerns into *Next*, which does what the invitation says.
fn as_invited(command: SessionCommand, view: &View) -> SessionCommand {
    if !matches!(command, SessionCommand::ToggleNode(node) if view.invitation_at(node).is_some()) {
        return command;
    }
    if view
        .throttled
        .lesson
        .as_ref()
        .is_some_and(LessonView::needs_guess)
    {
        return SessionCommand::ShowNotice(Notice::AnswerFirst);
    }
    focus_next();
    SessionCommand::NextPause
}

fn guess(session: &mut Session, answer: usize) {
    session.coursework.guess(answer);
    focus_next();
}

/// Gives the focus to the button that goes on with the lesson, so that the space bar does what that button says.
fn focus_next() {
    browser::blur();
    browser::focus_named_once_drawn("lesson-next");
}

fn toggle_play(session: &mut Session, view: &mut View) -> Result<(), CommandError> {
    let Session {
        coursework, player, ..
    } = session;
    view.steps_through = false;
    if view.playing {
        view.playing = false;
    } else if coursework.waits(player) {
        view.playing = coursework.next_pause(player)?;
    } else if !coursework.has_ended(player) {
        view.playing = true;
        coursework.aim_at_next_pause(player);
        player.playback.go_on();
    }
    Ok(())
}

/// Leaves the run to the arrow keys, with the panel in sight.
fn begin_stepping(view: &mut View) {
    uncover_panel(view);
    view.playing = false;
    view.is_held = false;

    view.step_kind.take_if(|kind| *kind != StepKind::Change);
    view.steps_through = true;
}

fn ask_why(session: &mut Session, asked: WhyCommand, view: &mut View) -> Result<(), CommandError> {
    view.ask_why(asked, &session.player)?;
    view.continue_forecast();
    if view.why.answer().is_some() || view.why.list().is_some() {
        // A `run` in the console would move on from the moment that the question is about.
        session.player.playback.wait_mut().hold_commands(true);
    }
    Ok(())
}

fn skip(session: &mut Session, view: &mut View) {
    if view.can_skip() || view.seen_by().is_some() {
        // No single node knows the outcome.
        view.view_choice.see_as(None);
        skip_to_outcome(&mut session.player, &session.undo);
        view.is_held |= view.playing && view.page == PageView::Presenting;
        // A live cluster cannot be hurried.
        view.playing = session.player.follows() && session.player.playback.is_live();
        view.steps_through = true;
    } else if view.throttled.actions == 0 {
        skip_to_outcome(&mut session.player, &session.undo);
    }
}

fn write(session: &mut Session, wanted: &ClientWrite, view: &mut View) -> Result<(), CommandError> {
    view.prompt = None;
    view.form_mut().note_value(&wanted.value);
    session.write(wanted)
}

fn write_in_steps(
    session: &mut Session,
    wanted: &ClientWrite,
    view: &mut View,
) -> Result<(), CommandError> {
    view.prompt = None;
    view.form_mut().note_value(&wanted.value);
    begin_stepping(view);
    // Otherwise the next Enter would press the same button, and start another write.
    browser::focus_named_once_drawn("step");

    session.step_through(wanted)
}

fn arrange(
    session: &mut Session,
    wanted: Arrangement,
    view: &mut View,
) -> Result<(), CommandError> {
    view.prompt = None;
    // A live cluster does not wait for the class.
    if matches!(wanted, Arrangement::Question(_)) && session.remote_to_act_on().is_none() {
        begin_stepping(view);
        browser::scroll_to_top();
    }
    view.playing |= view.is_held;
    session.arrange(wanted)
}

fn futures(
    session: &mut Session,
    wanted: FuturesCommand,
    view: &mut View,
) -> Result<(), CommandError> {
    begin_stepping(view);
    if matches!(wanted, FuturesCommand::Open(_) | FuturesCommand::Close) {
        browser::scroll_to_top();
    } else if !browser::is_desk() {
        browser::scroll_to_named_once_drawn("futures");
    }
    session
        .futures
        .execute(wanted, &mut session.player, &mut session.undo)
}

/// Runs a line, and shows the logs and the rules, which explain the step that it causes.
fn explain(
    session: &mut Session,
    node: NodeId,
    line: String,
    view: &mut View,
) -> Result<(), CommandError> {
    uncover_panel(view);
    view.view_choice.choose(Some(ViewKind::Logs));
    session.submit(node, line)
}

/// Whether a quiz waits for the student.
fn quiz_waits(view: &View) -> bool {
    let state = view.question_state();
    state.is_some_and(|state| state != QuestionState::Playing)
}

/// Opens or closes the console. If it is open but the page has scrolled away from it, the user wants to see it.
fn toggle_drawer(view: &mut View) {
    if view.drawer == Some(Tab::Console) && !browser::is_desk() && !browser::is_in_sight("drawer") {
        browser::scroll_to_named_once_drawn("drawer");
    } else {
        set_drawer(view.drawer.xor(Some(Tab::Console)), view);
    }
}

fn set_drawer(drawer: Option<Tab>, view: &mut View) {
    if drawer != view.drawer && !browser::is_desk() {
        match drawer {
            Some(Tab::Console) => browser::scroll_to_named_once_drawn("drawer"),
            Some(_) => browser::scroll_to_named_once_drawn("panel"),
            None => browser::scroll_to_top(),
        }
    }
    view.drawer = drawer;
    browser::store(DRAWER_KEY, drawer.map_or("", Tab::test_id));
}

/// Puts away the form and the tool that would hide the explanation of a step.
fn uncover_panel(view: &mut View) {
    view.prompt = None;
    view.drawer = view.drawer.and(Some(Tab::Console));
}

fn set_voice(voice: Voice, view: &mut View) {
    view.voice = voice;
    browser::store(VOICE_KEY, voice.name());
}

fn set_theme(theme: Theme, view: &mut View) {
    view.theme = theme;
    browser::store(THEME_KEY, theme.name());
    browser::set_root_attribute("data-theme", theme.name());
}
