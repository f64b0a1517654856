//! Which sentence is shown above the stage, and for how long.
//!
//! Events happen faster than a user can read. So an important sentence stays for a while, and less
//! important ones do not replace it. While the user steps, every sentence is shown.

use std::rc::Rc;

use glassraft_core::base::Micros;
use glassraft_core::narration::Sentence;
use glassraft_core::world::{Action, LinkChange};

/// The importance of a sentence.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Priority {
    /// A step of a larger operation.
    Low,
    Normal,
    /// A change that the user should not miss.
    High,
}

impl Priority {
    fn of(sentence: &Sentence) -> Self {
        match sentence {
            Sentence::Persisted { .. }
            | Sentence::Voted { .. }
            | Sentence::MessageLost { .. }
            | Sentence::Quiet(_) => Self::Low,
            // What follows matters more than how fast the network and the disks are, or than the order for it.
            Sentence::Acted { action } if is_setting(action) => Self::Normal,
            Sentence::Elected { .. }
            | Sentence::Committed { .. }
            | Sentence::LostQuorum { .. }
            | Sentence::Halted { .. }
            | Sentence::MembershipChanged { .. }
            | Sentence::RestoredSnapshot { own: false, .. }
            | Sentence::Acted { .. }
            | Sentence::Crashed { .. }
            | Sentence::Restarted { .. }
            | Sentence::TruncatedLog { .. }
            | Sentence::CaughtUp { .. }
            | Sentence::StreamBroke { .. }
            | Sentence::StreamEnded { .. } => Self::High,
            _ => Self::Normal,
        }
    }

    /// How long it is protected from sentences of lower priority, in ms of real time.
    fn min_display_ms(self) -> f64 {
        match self {
            Self::Low => 250.0,
            Self::Normal => 900.0,
            Self::High => 1_800.0,
        }
    }
}

fn is_setting(action: &Action) -> bool {
    let is_cut = |change: &LinkChange| matches!(change, LinkChange::Cut(_));
    match action {
        Action::Link { change, .. } => !is_cut(change),
        Action::Disk { .. } => true,
        _ => action.is_order(),
    }
}

/// A sentence with its moment.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Caption {
    pub(crate) sentence: Sentence,
    /// Its virtual time.
    pub(crate) at: Micros,
    /// The number of events at that moment. The sentence is about the last of them.
    pub(crate) events: u64,
}

impl Caption {
    /// Whether the next caption of the same instant is less important: the request that fails because its node has
    /// crashed, for example. What follows from a commit is as important as the commit.
    pub(super) fn outranks(&self, next: &Self) -> bool {
        self.at == next.at
            && !matches!(self.sentence, Sentence::Committed { .. })
            && Priority::of(&self.sentence) > Priority::of(&next.sentence)
    }
}

/// Selects the caption.
#[derive(Debug, Default)]
pub(crate) struct CaptionScheduler {
    /// The shown caption, and the real time at which it appeared, in ms.
    shown: Option<(Rc<Caption>, f64)>,
    newest: Option<Rc<Caption>>,
    /// The newest sentence for screen readers.
    announced: Option<Rc<Caption>>,
}

impl CaptionScheduler {
    /// Adds the newest caption. It replaces the shown one at once if `force` is set, if it is at
    /// least as important, or if the shown one was shown long enough.
    pub(crate) fn push(&mut self, caption: Caption, now_ms: f64, force: bool) {
        if !force
            && self
                .newest
                .as_deref()
                .is_some_and(|newest| newest.outranks(&caption))
        {
            return;
        }
        let priority = Priority::of(&caption.sentence);
        let caption = Rc::new(caption);
        self.newest = Some(Rc::clone(&caption));
        if priority == Priority::High || force {
            self.announced = Some(Rc::clone(&caption));
        }
        let gives_way = self.shown.as_ref().is_none_or(|(shown, since)| {
            let shown = Priority::of(&shown.sentence);
            priority >= shown || now_ms - since >= shown.min_display_ms()
        });
        if gives_way || force {
            self.shown = Some((caption, now_ms));
        }
    }

    /// Shows the newest caption once the current one has been shown long enough.
    pub(crate) fn update(&mut self, now_ms: f64) {
        let is_old_enough = self.shown.as_ref().is_none_or(|(shown, since)| {
            now_ms - since >= Priority::of(&shown.sentence).min_display_ms()
        });
        let is_newest = match (&self.shown, &self.newest) {
            (Some((shown, _)), Some(newest)) => Rc::ptr_eq(shown, newest),
            (_, newest) => newest.is_none(),
        };
        if is_old_enough && !is_newest {
            self.show_newest(now_ms);
        }
    }

    /// Shows the newest caption, because the run is paused.
    pub(crate) fn show_newest(&mut self, now_ms: f64) {
        if let Some(newest) = &self.newest {
            self.shown = Some((Rc::clone(newest), now_ms));
        }
    }

    /// Shows the caption of another moment. The next one may replace it at once.
    pub(crate) fn replace(&mut self, caption: Option<Caption>) {
        let caption = caption.map(Rc::new);
        self.newest.clone_from(&caption);
        self.announced.clone_from(&caption);
        self.shown = caption.map(|caption| (caption, f64::NEG_INFINITY));
    }

    /// The caption to show.
    pub(crate) fn shown(&self) -> Option<&Rc<Caption>> {
        self.shown.as_ref().map(|(caption, _)| caption)
    }

    /// The newest caption.
    pub(crate) fn newest(&self) -> Option<&Rc<Caption>> {
        self.newest.as_ref()
    }

    /// The caption for screen readers.
    pub(crate) fn announced(&self) -> Option<&Rc<Caption>> {
        self.announced.as_ref()
    }
}
