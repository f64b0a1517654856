//! Moving from one phase of a story to the next or to the one before.

use crate::model::Speed;

use super::playing::Played;
use super::{Playback, Source};

impl Playback {
    /// Goes to the beginning of the next phase, or to the outcome after the last one.
    pub(crate) fn skip_phase(&mut self, source: &mut Source<'_>, speed: Speed) -> Played {
        if self.told.coming.is_none() {
            return Ok(None);
        }
        self.look_ahead(source.branches, source.directions, || false);
        let Some(end) = self.end_of_caption(source, speed) else {
            return Ok(None);
        };
        self.wait.cancel();
        let halt = self.move_to(source, end, || false)?;
        self.told.unread_ms = 0.0;
        self.tell(source.branches, source.directions, speed, true);
        Ok(halt)
    }

    /// Goes back to the latest phase or outcome that has begun before the shown time. Returns `false` if there is none.
    pub(crate) fn return_to_phase(&mut self, source: &Source<'_>, speed: Speed) -> bool {
        let run = source.branches.run();
        let earlier = self.previous_caption_at(source.branches, source.directions, speed);
        let Some((frame, at)) = earlier.and_then(|at| Some((run.frame_at(at).ok()?, at))) else {
            return false;
        };
        self.show_frame(run, frame, Some(at));
        self.tell(source.branches, source.directions, speed, true);
        // An outcome follows only on a caption that has been read.
        self.told.unread_ms = 0.0;
        self.tell(source.branches, source.directions, speed, true);
        true
    }
}
