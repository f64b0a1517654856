//! The narrator's latest sentence, which is the caption of a paused moment between two stops.

use glassraft_base::Micros;
use glassraft_explanation::narration::Caption;
use glassraft_world::{Action, LinkChange, ProgramEvent};

/// Which of several sentences about the same instant is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Priority {
    /// A step of a larger operation.
    Low,
    Normal,
    /// A change that the user should not miss.
    High,
}

impl Priority {
    fn of(caption: &Caption) -> Self {
        match caption {
            Caption::Persisted { .. }
            | Caption::Voted { .. }
            | Caption::MessageLost { .. }
            | Caption::Quiet(_) => Self::Low,
            // What follows matters more than how fast the network and the disks are, or than the order for it.
            Caption::Acted { action } if is_setting(action) => Self::Normal,
            Caption::Elected { .. }
            | Caption::Committed { .. }
            | Caption::LostQuorum { .. }
            | Caption::Halted { .. }
            | Caption::MembershipChanged { .. }
            | Caption::RestoredSnapshot { own: false, .. }
            | Caption::Acted { .. }
            | Caption::Crashed { .. }
            | Caption::Restarted { .. }
            | Caption::TruncatedLog { .. }
            | Caption::CaughtUp { .. }
            | Caption::StreamBroke { .. }
            | Caption::StreamEnded { .. } => Self::High,
            _ => Self::Normal,
        }
    }
}

fn is_setting(action: &Action) -> bool {
    let is_cut = |change: &LinkChange| matches!(change, LinkChange::Cut(_));
    match action {
        Action::Link { change, .. } => !is_cut(change),
        Action::Disk { .. } => true,
        _ => action.steers_nodes(),
    }
}

/// A sentence with its moment.
#[derive(Clone, Debug, PartialEq)]
pub struct TimedCaption {
    pub sentence: Caption,
    /// The virtual time of the sentence.
    pub at: Micros,
    /// The number of events at the sentence's moment. The sentence is about the last of them.
    pub events: u64,
}

impl TimedCaption {
    /// Whether the next caption of the same instant is less important: the request that fails because its node has
    /// crashed, for example. What follows from a commit is as important as the commit, and a new request is no consequence.
    pub(crate) fn outranks(&self, next: &Self) -> bool {
        self.at == next.at
            && !matches!(
                next.sentence,
                Caption::Requested { .. }
                    | Caption::Program {
                        event: ProgramEvent::Typed(_),
                        ..
                    }
            )
            && !matches!(self.sentence, Caption::Committed { .. })
            && Priority::of(&self.sentence) > Priority::of(&next.sentence)
    }
}
