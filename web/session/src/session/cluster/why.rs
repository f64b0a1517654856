//! When the user may ask why, and about which moment.

use glassraft_reasons::Moment;
use glassraft_world::SystemKind;

use crate::browser;
use crate::model::{CommandError, Screen};
use crate::session::view::View;
use crate::texts;

use super::player::Player;
use super::why_state::{AskedMoment, MomentId, WhyCommand};

/// How long a forecast is searched for in one frame, in ms.
const FORECAST_BUDGET_MS: f64 = 10.0;

/// The shown moment, for computing its reasons.
pub(crate) fn moment(player: &Player) -> Moment<'_> {
    Moment {
        frame: player.playback.frame(),
        trace: player.run().trace(),
        setup: player.setup(),
        now: player.playback.now(),
    }
}

impl View {
    /// Whether an answer would do a student's work, settle an open question, or tell what one node cannot know.
    pub(crate) fn withholds_answers(&self) -> bool {
        let run = &self.throttled;
        run.task.is_some() || self.question().is_some() || self.seen_by().is_some()
    }

    /// Whether the user may ask why in the picture.
    pub fn may_ask_why(&self) -> bool {
        let run = &self.throttled;
        let shows_run = matches!(
            self.screen,
            Screen::OwnRun | Screen::Lesson | Screen::Example(_) | Screen::Trial(_)
        ) && !self.shows_slide()
            && !self.asks_without_picture()
            && self.lesson_chart().is_none();
        // Nothing is known about the insides of a real cluster or of a student's program.
        let is_simulated = self.report().is_none() && self.setup.system != SystemKind::Maelstrom;
        let lesson = run.lesson.as_ref();
        shows_run
            && is_simulated
            && !self.withholds_answers()
            && lesson.is_none_or(|open| open.allows_asking(self.page))
    }

    /// Executes a command about the reasons for the shown moment.
    pub(crate) fn ask_why(
        &mut self,
        command: WhyCommand,
        player: &Player,
    ) -> Result<(), CommandError> {
        if !matches!(command, WhyCommand::Close | WhyCommand::CloseList) {
            // Work in the background, such as a replay, is about to show another moment.
            if !self.may_ask_why() || player.is_busy() {
                return Ok(());
            }
            self.prompt = None;
        }
        let asked = AskedMoment {
            id: self.moment_id(player),
            moment: moment(player),
            run: (!player.follows()).then(|| player.run()),
            is_newest: player.playback.is_live(),
        };
        self.why
            .execute(command, asked, &mut self.playing)
            .map_err(|unknown| CommandError::Line(texts::told(&unknown.wording())))
    }

    /// Searches for the forecast of the open answer for a part of one frame. Nothing moves meanwhile, so that part can be large.
    pub(crate) fn continue_forecast(&mut self) {
        if self.why.awaits_forecast() {
            let deadline_ms = browser::now_ms() + FORECAST_BUDGET_MS;
            self.why
                .continue_forecast(|| browser::now_ms() >= deadline_ms);
        }
    }

    /// Closes an answer that may no longer be true, or that may no longer be shown.
    pub(crate) fn close_outdated_answer(&mut self, player: &Player) {
        let has_moved = self.why.is_outdated_at(self.moment_id(player));
        if self.playing || has_moved || !self.may_ask_why() {
            self.why.close();
        }
    }

    fn moment_id(&self, player: &Player) -> MomentId {
        MomentId {
            run: self.runs,
            branch: player.branch(),
            position: player.playback.shown(),
        }
    }
}
