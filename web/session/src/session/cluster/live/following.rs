//! Following the cluster of `glassraft live`.
//!
//! One branch repeats the run of the process, whether the app plays, is paused, or shows the past. The
//! user's actions go to the process, if the user may act. Otherwise they start a branch of the app's own.

use glassraft_base::Micros;
use glassraft_share::run_log::Reader;

use crate::browser;
use crate::model::CommandError;
use crate::session::cluster::player::{Followed, Player};

use super::followed_cluster::Remote;

/// How far the app may be behind the process, in µs. Messages come in bursts, so without a delay the run would not move evenly.
const MAX_DELAY_US: Micros = 250_000;

/// How long the app works in one frame while it catches up, in ms. Meanwhile it draws nothing that moves.
const CATCHING_UP_MS: f64 = 100.0;

/// Beyond this number of new events, the app shows only the last state.
const MAX_SHOWN_EVENTS: u64 = 5_000;

impl Remote {
    /// A cluster after the first message of its process, and the player that follows it.
    pub(crate) fn follow(text: &str, may_act: bool) -> Result<(Self, Player), CommandError> {
        let (first_line, rest) = text.split_once('\n').unwrap_or((text, ""));
        let reader =
            Reader::new(first_line).map_err(|error| CommandError::Line(error.to_string()))?;
        let mut player = Player::new(reader.setup().clone(), reader.seed())?;
        player.followed = Some(Followed {
            branch: player.branch(),
            may_act,
        });
        player.measure_room();
        let mut remote = Self::new(reader);
        remote.receive(rest, &mut player)?;
        // A short run is ready before the first picture.
        remote.continue_following(&mut player, 0, true, || true)?;
        Ok((remote, player))
    }

    /// Reads a message of the process, and shows what the members of a real cluster report.
    pub(crate) fn receive(&mut self, text: &str, player: &mut Player) -> Result<(), CommandError> {
        let received = self.read(text);
        if let Some(report) = &self.report {
            player
                .playback
                .show_reported(report.frame(&self.catalogs), report.saw_election);
        }
        received.map_err(|error| CommandError::Line(error.to_string()))
    }

    /// Repeats the run of the process as far as it is known. If the newest moment is shown and the app plays, time passes evenly.
    pub(crate) fn continue_following(
        &mut self,
        player: &mut Player,
        passed_us: Micros,
        is_playing: bool,
        mut over_budget: impl FnMut() -> bool,
    ) -> Result<(), CommandError> {
        if self.report.is_some() {
            return Ok(());
        }
        let keeps_up = player.playback.is_live() && is_playing;
        let run = player.branches.run_mut();
        let end = self.follower.end();
        let at = if keeps_up {
            (run.now() + passed_us).max(end.saturating_sub(MAX_DELAY_US))
        } else {
            end
        };
        let is_behind = self.is_behind(run.now());
        let deadline_ms = browser::now_ms() + CATCHING_UP_MS;
        loop {
            let is_there = self
                .follower
                .advance(run, at, || true)
                .map_err(CommandError::Diverged)?;
            player.findings.check(&mut player.console, run);
            let is_over = if is_behind {
                browser::now_ms() >= deadline_ms
            } else {
                over_budget()
            };
            if is_there || is_over {
                break;
            }
        }
        if player.playback.is_live() {
            player.playback.drop_copy();
        }
        let now = player.end();
        let was_replaying = self.is_replaying;
        self.is_replaying =
            keeps_up && (self.is_far_behind(now) || was_replaying && self.is_behind(now));
        if self.is_replaying {
            return Ok(());
        }
        if keeps_up {
            if player.event_count() - player.playback.frame().events > MAX_SHOWN_EVENTS {
                player.show_newest();
            } else {
                player.catch_up();
            }
            let violation = player.console.observer().first_violation();
            player
                .playback
                .check_condition(player.playback.now(), violation);
        } else {
            player.playback.stay_behind(player.branches.run());
        }
        Ok(())
    }
}
