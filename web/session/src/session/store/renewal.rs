//! How much of the view has to be renewed after the run has played.

use std::rc::Rc;

use glassraft_base::Micros;
use glassraft_world::EventId;

use crate::session::cluster::time::pace::is_notable;
use crate::session::state::Session;
use crate::session::view::View;

use super::{Store, is_same, update_caption};

/// The least time between two renewals of the throttled view, in ms.
const THROTTLE_MS: f64 = 100.0;

/// The least number of frames between two renewals while simulated clients keep writing, which changes the logs faster than they
/// can be read. That is a quarter of a second, and more on a slow device, whose frames are then left to the messages.
const HURRIED_FRAMES: u32 = 15;

/// Texts give times in tenths of a second, so a cluster at rest needs no new ones until this much time has passed, in µs.
const TEXT_RESOLUTION_US: Micros = 100_000;

/// How much of the view is renewed.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Renewal {
    Nothing,
    /// Everything but the throttled view.
    State,
    All,
}

impl Store {
    /// How much of a view is out of date after the run has played. `is_idle` says that only heartbeats and timers move.
    pub(super) fn due_renewal(&self, view: &View, is_idle: bool, now_ms: f64) -> Renewal {
        let session = &mut *self.0.session.borrow_mut();
        let has_new_caption = update_caption(view, session);
        let is_hurried = session.player.playback.frame().workload.clients > 0;
        let is_throttle_over = if is_hurried {
            self.frames_since_renewal() >= HURRIED_FRAMES
        } else {
            now_ms - self.0.throttled_at_ms.get() >= THROTTLE_MS
        };
        let is_at_rest =
            is_idle && !session.player.playback.told().awaits_outcome && session.remote.is_none();
        if has_new_caption || is_throttle_over && !(is_at_rest && is_up_to_date(view, session)) {
            Renewal::All
        } else if has_other_state(view, session)
            || !is_hurried && has_news(view.frame.events, session)
        {
            Renewal::State
        } else {
            Renewal::Nothing
        }
    }
}

/// Whether the throttled part of a view still says all there is to say.
fn is_up_to_date(view: &View, session: &Session) -> bool {
    let known = &view.throttled;
    let picture = session.player.playback.picture();
    known.now / TEXT_RESOLUTION_US == picture.now / TEXT_RESOLUTION_US
        && known.caption == picture.caption
        && !has_news(known.frame.events, session)
}

/// Whether something has changed that the user must see at once, even among the writes of simulated clients.
fn has_other_state(view: &View, session: &Session) -> bool {
    let player = &session.player;
    let states = player.playback.frame().nodes.iter().map(|node| node.state);
    let has_workload = player.playback.frame().workload.clients > 0;
    !states.eq(view.frame.nodes.iter().map(|node| node.state))
        || !has_workload && !Rc::ptr_eq(&view.replies, &player.playback.picture().replies)
        || !is_same(session.entries(), &view.entries)
        || player.notice.is_some()
        || view.live != player.playback.is_live()
        || view.busy != session.is_busy()
}

/// Whether anything but heartbeats has happened between the first `known` events and the shown moment.
fn has_news(known: u64, session: &Session) -> bool {
    let trace = session.run().trace();
    let shown = session.player.playback.frame().events;
    if shown < known || known < trace.dropped() {
        return shown != known;
    }
    trace
        .since(EventId(known))
        .take_while(|(id, _)| id.0 < shown)
        .any(|(_, event)| is_notable(trace.system(), &event.kind))
}
