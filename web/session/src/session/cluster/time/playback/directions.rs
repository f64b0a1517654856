//! What the rest of the app asks of playback.

use std::rc::Rc;

use glassraft_base::Micros;
use glassraft_share::Position;

use crate::session::cluster::time::pace::Pace;
use crate::texts::Voice;

/// How the run is to be played and told. By default, the user is free to act, but has not done so yet.
#[derive(Default)]
pub(crate) struct Directions {
    /// The voice of the captions, on which their reading time depends.
    pub(crate) voice: Voice,
    /// The first event that is the user's doing. Only what follows it has outcomes.
    pub(crate) first_own_event: Option<u64>,
    /// The script, if the run was recorded beforehand to be shown piece by piece.
    pub(crate) script: Option<Script>,
    /// Whether another process drives the run, so that its newest moment keeps real time.
    pub(crate) is_followed: bool,
    /// If only what one node knows is shown, the time at which that node last noticed something.
    pub(crate) noticed_at: Option<Micros>,
    /// Whether the user waits for time to pass, even if nothing is under way.
    pub(crate) is_waited_for: bool,
    /// Whether playing stops at each outcome until the user goes on.
    pub(crate) holds_at_outcomes: bool,
}

/// A recorded run that is explained at its pauses, so its captions stay only briefly.
#[derive(Clone)]
pub(crate) struct Script {
    /// The moment at which playing has to pause next.
    pub(crate) stop: Option<Position>,
    /// The latest time that has been reached. What follows must not be given away.
    pub(crate) reached: Micros,
    pub(crate) pace: Rc<Pace>,
}

impl Directions {
    /// The moment at which playing has to pause next.
    pub(crate) fn stop(&self) -> Option<Position> {
        self.script.as_ref()?.stop
    }
}
