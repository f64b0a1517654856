//! A run with all that belongs to it.

use std::rc::Rc;

use glassraft_base::Micros;
use glassraft_base::stdio::Files;
use glassraft_console::ConsoleEntry;
use glassraft_lessons::lesson::LessonSource;
use glassraft_reasons::Moment;
use glassraft_run::{Recording, Run};
use glassraft_share::backup::Backup;
use glassraft_share::session::lines_to_save;
use glassraft_world::{Action, Setup};

use crate::browser;
use crate::model::{CommandError, SessionToOpen, Speed};

use super::cluster::events::Events;
use super::cluster::futures_state::FuturesState;
use super::cluster::key_history::Keys;
use super::cluster::live::followed_cluster::Remote;
use super::cluster::player::Player;
use super::cluster::programs::Programs;
use super::cluster::time::pace::{US_PER_MS, whole_us};
use super::cluster::time::playback::Halt;
use super::cluster::undo::Undo;
use super::cluster::what_happens_if::Questions;
use super::cluster::{completion, why};
use super::learn::coursework::Coursework;
use super::learn::lesson_view::LessonView;
use super::view::ReplayStatus;

/// A run with all that belongs to it.
///
/// Each part owns its state, and borrows the [`Player`] to move the run. The session only passes time and the user's actions on to
/// its parts. All that can change a session is private to this layer, so components can only read one.
pub struct Session {
    pub(super) player: Player,
    pub(super) coursework: Coursework,
    pub(super) undo: Undo,
    pub(super) questions: Questions,
    pub(super) futures: FuturesState,
    /// The cluster of another process that the app follows.
    pub(super) remote: Option<Remote>,
}

impl From<(Coursework, Player)> for Session {
    fn from((coursework, player): (Coursework, Player)) -> Self {
        Self {
            player,
            coursework,
            undo: Undo::default(),
            questions: Questions::default(),
            futures: FuturesState::default(),
            remote: None,
        }
    }
}

impl From<Player> for Session {
    fn from(player: Player) -> Self {
        (Coursework::new(), player).into()
    }
}

impl From<(Remote, Player)> for Session {
    fn from((remote, player): (Remote, Player)) -> Self {
        Self {
            remote: Some(remote),
            ..player.into()
        }
    }
}

impl Session {
    /// Restores a saved session, within its lesson or task if it has one. That may take some animation frames.
    pub(super) fn restore(saved: &SessionToOpen) -> Result<Self, CommandError> {
        let run = &saved.session;
        let lesson = saved
            .material
            .as_deref()
            .and_then(LessonSource::from_fragment)
            .and_then(Result::ok);
        let mut session: Self = match (lesson, &saved.task) {
            (Some((source, pause)), _) => {
                Coursework::resume_lesson(source, pause.unwrap_or(0), run.clone())?.into()
            }
            (None, Some(task)) => Coursework::restore_task(task, run)?.into(),
            (None, None) => Player::restore(run)?.into(),
        };
        session
            .player
            .origin
            .hand_over_after(usize::try_from(saved.prepared).unwrap_or(0));
        Ok(session)
    }

    /// The whole session as plain data.
    pub(super) fn to_saved(&self, name: String) -> glassraft_share::Session {
        glassraft_share::Session {
            name,
            created_by: env!("CARGO_PKG_VERSION").to_owned(),
            notes: String::new(),

            branches: self.player.branches.save(),
            shown: Some(self.player.playback.shown()),
            typed: lines_to_save(self.player.console.history().iter()),
        }
    }

    /// Continues the work in the background, or else plays for `passed_ms` of real time. Stops at `deadline_ms` of the browser's clock.
    /// Later frames do not make up for the lost time.
    pub(super) fn advance(
        &mut self,
        passed_ms: f64,
        speed: Option<Speed>,
        deadline_ms: f64,
    ) -> Result<(), CommandError> {
        let over_budget = || browser::now_ms() >= deadline_ms;
        if self.is_busy() {
            return self.continue_work(over_budget);
        }
        let player = &mut self.player;
        if player.playback.is_gliding() {
            return player.take_step(|playback, source| playback.continue_glide(source, passed_ms));
        }
        if let Some(remote) = self.remote.as_mut().filter(|_| player.follows()) {
            if let Err(error) = remote.continue_following(
                player,
                whole_us(passed_ms * US_PER_MS),
                speed.is_some(),
                over_budget,
            ) {
                self.remote = None;
                player.followed = None;
                return Err(error);
            }
            if player.playback.is_live() {
                player.playback.pass(passed_ms);
                return Ok(());
            }
        }
        if player.play(passed_ms, speed, over_budget)? == Some(Halt::AtStop) {
            self.coursework.arrive(player);
        }
        Ok(())
    }

    /// How far the run has been replayed, if the user has to wait for that before there is anything to see.
    pub(super) fn replay_status(&self) -> Option<ReplayStatus> {
        if let Some(remote) = &self.remote {
            return (remote.is_replaying && self.player.follows()).then(|| ReplayStatus {
                at: self.player.end(),
                end: remote.follower.end(),
                overview: remote.overview.clone(),
            });
        }
        let replay = self.player.opening_replay()?;
        Some(ReplayStatus {
            at: replay.progress().at,
            end: replay.end()?,
            overview: None,
        })
    }

    /// Shows the moment that the replay of a live cluster has reached, because commands refer to the shown moment.
    pub(super) fn show_replayed(&mut self) {
        let is_replaying = self
            .remote
            .as_ref()
            .is_some_and(|remote| remote.is_replaying);
        if is_replaying && self.player.follows() {
            self.player.show_newest();
        }
    }

    /// Whether work goes on in the background.
    pub(super) fn is_busy(&self) -> bool {
        self.coursework.is_preparing() || self.player.is_busy() || self.futures.is_counting()
    }

    /// Continues the work in the background until it is done or `over_budget`.
    pub(super) fn continue_work(
        &mut self,
        over_budget: impl FnMut() -> bool,
    ) -> Result<(), CommandError> {
        if self.coursework.is_preparing() {
            self.coursework
                .continue_preparing(&mut self.player, over_budget)
        } else if self.player.is_busy() {
            self.player.continue_work(over_budget)
        } else {
            self.futures
                .advance(over_budget)
                .inspect_err(|_| self.futures.cancel())
        }
    }

    /// Completes any work that opens a lesson, a run or a branch.
    pub(super) fn finish_opening(&mut self) -> Result<(), CommandError> {
        while self.coursework.is_preparing() {
            self.continue_work(|| false)?;
        }
        self.player.finish_opening()
    }

    /// Cancels the work in the background, and stops waiting for a condition or for commands.
    pub(super) fn cancel(&mut self) {
        self.coursework.cancel_preparing();
        self.futures.cancel();
        self.player.cancel();
    }

    /// Whether the run is saved automatically, both in the address and in the browser's database.
    pub(super) fn is_kept(&self) -> bool {
        self.remote.is_none() && !self.player.origin.has_real_data()
    }

    /// Whether the app follows a real cluster, whose members report neither logs nor messages.
    pub(super) fn is_real(&self) -> bool {
        self.remote
            .as_ref()
            .is_some_and(|remote| remote.report.is_some())
    }

    pub(super) fn lesson_view(&self) -> Option<LessonView> {
        self.coursework.lesson_view(&self.player)
    }

    /// The typed lines: those of all users if the branch follows the cluster of a process.
    pub(super) fn entries(&self) -> impl Iterator<Item = &Rc<ConsoleEntry>> {
        let remote = self.remote.as_ref().filter(|_| self.player.follows());
        let own = remote.is_none().then(|| self.player.console.entries());
        let all_users = remote.map(|cluster| cluster.entries.values());
        own.into_iter()
            .flatten()
            .chain(all_users.into_iter().flatten())
    }
}

/// What components can ask beyond the view.
impl Session {
    /// The run of the active branch.
    pub fn run(&self) -> &Run {
        self.player.run()
    }

    /// Setup, seed and actions, from which the active branch can be repeated.
    pub fn recording(&self) -> &Recording {
        self.player.recording()
    }

    pub fn setup(&self) -> &Setup {
        self.player.setup()
    }

    /// The newest time of the active branch.
    pub fn end(&self) -> Micros {
        self.player.end()
    }

    pub fn events(&self) -> Events<'_> {
        Events(&self.player)
    }

    pub fn keys(&self) -> Keys<'_> {
        Keys(&self.player)
    }

    pub fn programs(&self) -> Programs<'_> {
        Programs(&self.player)
    }

    /// The shown moment, for computing its reasons.
    pub fn moment(&self) -> Moment<'_> {
        why::moment(&self.player)
    }

    pub fn backup(&self) -> Option<Rc<Backup>> {
        self.player.origin.backup().cloned()
    }

    /// The actions of a console line; `None` if the line is not a command that takes actions.
    pub fn parse_actions(&self, line: &str) -> Option<Vec<Action>> {
        glassraft_console::parse_actions(self.run(), line)
    }

    /// Whether the console accepts a line as a command of the lab.
    pub fn is_valid_line(&self, line: &str) -> bool {
        glassraft_console::is_valid_line(self.run(), line)
    }

    /// Why a line is not a valid condition.
    pub fn condition_error(&self, line: &str) -> Option<String> {
        self.player.playback.parse_condition(line).err()
    }

    /// The longest common start of all completions of a line, if that is longer than the line.
    pub fn complete(&self, line: &str) -> Option<String> {
        // What the simulation offers may not exist in a real cluster.
        completion::complete(self.run().frame(), line).filter(|_| !self.is_real())
    }

    /// The lines typed before, oldest first.
    pub fn history(&self) -> Vec<String> {
        self.player.console.history().iter().cloned().collect()
    }

    /// The files of the console.
    pub fn files(&self) -> &Files {
        self.player.console.files()
    }

    /// Why each member of a real cluster does not list its keys; empty if it does.
    pub fn catalog_errors(&self) -> Vec<String> {
        let catalogs = self
            .remote
            .iter()
            .flat_map(|remote| &remote.catalogs.members);
        catalogs.map(|catalog| catalog.error.clone()).collect()
    }

    /// The fragment of a URL that opens the solution of the task at its moment; `None` if it is too long for a link.
    pub fn solution_fragment(&self) -> Option<String> {
        self.coursework.solution_fragment(&self.player)
    }
}
