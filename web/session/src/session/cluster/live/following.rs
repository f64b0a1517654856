//! Following the cluster of `glassraft live`.
//!
//! One branch repeats the run of the process, whether the app plays, is paused, or shows the past. The
//! user's actions go to the process, if the user may act. Otherwise they start a branch of the app's own.

use glassraft_base::Micros;
use glassraft_run::BranchId;
use glassraft_share::RunStart;
use glassraft_share::run_log::Reader;
use glassraft_world::Action;

use crate::browser;
use crate::model::CommandError;
use crate::session::state::Session;

use super::followed_cluster::{Remote, RemoteRequest};

/// How far the app may be behind the process, in µs. Messages come in bursts, so without a delay the run would not move evenly.
const MAX_DELAY_US: Micros = 250_000;

/// How long the app works in one frame while it catches up, in ms. Meanwhile it draws nothing that moves.
const CATCHING_UP_MS: f64 = 100.0;

/// Beyond this number of new events, the app shows only the last state.
const MAX_SHOWN_EVENTS: u64 = 5_000;

impl Session {
    /// A session that follows the cluster of a process, from its first message.
    pub(crate) fn follow(text: &str, may_act: bool) -> Result<Self, CommandError> {
        let invalid = |error: &dyn std::fmt::Display| CommandError::Line(error.to_string());
        let (first_line, rest) = text.split_once('\n').unwrap_or((text, ""));
        let reader = Reader::new(first_line).map_err(|error| invalid(&error))?;
        let start = RunStart::new(reader.setup(), reader.seed());
        let mut session = Self::new(start, reader.setup().clone())?;
        let mut remote = Remote::new(reader, session.branch(), may_act);
        remote.receive(rest).map_err(|error| invalid(&error))?;
        session.remote = Some(remote);
        session.show_members();
        Ok(session)
    }

    /// Whether the active branch follows a cluster.
    pub fn follows(&self) -> bool {
        let branch = self.branch();
        self.remote
            .as_ref()
            .is_some_and(|remote| remote.branch == branch)
    }

    /// Whether a branch follows a cluster on which the user may not act.
    pub(crate) fn only_watches(&self, branch: BranchId) -> bool {
        let remote = self.remote.as_ref();
        remote.is_some_and(|remote| remote.branch == branch && !remote.may_act)
    }

    /// The cluster, if the user acts on it now and not on the past.
    pub(crate) fn remote_to_act_on(&mut self) -> Option<&mut Remote> {
        let acts = self.playback.is_live() && self.follows();
        self.remote.as_mut().filter(|remote| acts && remote.may_act)
    }

    /// Sends actions to the process. Returns `false` if they are to be taken here.
    pub(crate) fn act_remotely(&mut self, actions: &[Action]) -> bool {
        let remote = self.remote_to_act_on();
        remote.map(|remote| remote.act(actions)).is_some()
    }

    /// The requests to send to the process.
    pub(crate) fn take_remote_requests(&mut self) -> Vec<RemoteRequest> {
        let remote = self.remote.as_mut();
        remote.map_or_else(Vec::new, |remote| std::mem::take(&mut remote.outbox))
    }

    /// Reads a message of the process.
    pub(crate) fn receive(&mut self, text: &str) -> Result<(), CommandError> {
        let Some(remote) = &mut self.remote else {
            return Ok(());
        };
        let received = remote.receive(text);
        self.show_members();
        received.map_err(|error| CommandError::Line(error.to_string()))
    }

    /// Why each member of a real cluster does not list its keys; empty if it does.
    pub fn catalog_errors(&self) -> Vec<String> {
        let catalogs = self
            .remote
            .iter()
            .flat_map(|remote| &remote.catalogs.members);
        catalogs.map(|catalog| catalog.error.clone()).collect()
    }

    /// Shows what the members of a real cluster report.
    fn show_members(&mut self) {
        if let Some(remote) = &self.remote
            && let Some(report) = &remote.report
        {
            self.playback
                .show_reported(report.frame(&remote.catalogs), report.saw_election);
        }
    }

    /// Repeats the run of the process as far as it is known. If the newest moment is shown and the app
    /// plays, time passes evenly.
    pub(crate) fn continue_following(
        &mut self,
        passed_us: Micros,
        is_playing: bool,
        mut over_budget: impl FnMut() -> bool,
    ) -> Result<(), CommandError> {
        let Some(remote) = &mut self.remote else {
            return Ok(());
        };
        if remote.report.is_some() {
            return Ok(());
        }
        let run = self.branches.run_mut();
        let end = remote.follower.end();
        let at = if self.playback.is_live() && is_playing {
            (run.now() + passed_us).max(end.saturating_sub(MAX_DELAY_US))
        } else {
            end
        };
        let is_behind = remote.is_behind(run.now());
        let deadline_ms = browser::now_ms() + CATCHING_UP_MS;
        loop {
            let advanced = remote.follower.advance(run, at, || true);
            let is_there = match advanced {
                Ok(is_there) => is_there,
                Err(error) => {
                    self.remote = None;
                    return Err(CommandError::Diverged(error));
                }
            };
            self.findings.check(&mut self.console, run);
            let is_over = if is_behind {
                browser::now_ms() >= deadline_ms
            } else {
                over_budget()
            };
            if is_there || is_over {
                break;
            }
        }
        if self.playback.is_live() {
            self.playback.drop_copy();
        }
        let new_events = self.event_count() - self.playback.frame().events;
        if self.playback.is_live() && is_playing {
            if new_events > MAX_SHOWN_EVENTS {
                self.show_newest();
            } else {
                self.catch_up();
            }
            let violation = self.console.observer().first_violation();
            self.playback
                .check_condition(self.playback.now(), violation);
        } else {
            self.playback.stay_behind(self.branches.run());
        }
        Ok(())
    }
}
