//! Which sentence is shown above the view, and for how long.
//!
//! Events happen faster than anyone can read, so while the run plays, each sentence stays for its reading time. It is then
//! followed by the most important one that has come meanwhile. While the user steps, every sentence is shown.

use std::rc::Rc;

use glassraft_base::Micros;
use glassraft_explanation::narration::Sentence;
use glassraft_world::{Action, LinkChange};

/// How long a sentence stays while the run plays, in ms of real time.
pub const READING_MS: f64 = 1_400.0;

/// How long a sentence of high priority is protected from less important ones, in ms of real time.
const IMPORTANT_MS: f64 = 1_800.0;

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
pub struct Caption {
    pub sentence: Sentence,
    /// Its virtual time.
    pub at: Micros,
    /// The number of events at that moment. The sentence is about the last of them.
    pub events: u64,
}

impl Caption {
    /// Whether the next caption of the same instant is less important: the request that fails because its node has
    /// crashed, for example. What follows from a commit is as important as the commit.
    pub(super) fn outranks(&self, next: &Self) -> bool {
        self.at == next.at
            && !matches!(self.sentence, Sentence::Committed { .. })
            && Priority::of(&self.sentence) > Priority::of(&next.sentence)
    }

    /// How long it stays before the next one may replace it, in ms of real time.
    fn time_before(&self, next: &Self) -> f64 {
        let is_answer_to_user = matches!(
            next.sentence,
            Sentence::Acted { .. } | Sentence::Crashed { .. } | Sentence::Restarted { .. }
        );
        let (own, other) = (Priority::of(&self.sentence), Priority::of(&next.sentence));
        // A quiet sentence has the time of the one before it. Any other of the same instant comes before that is drawn.
        let is_unseen = self.at == next.at && !next.is_quiet() && other >= own;
        // A description of the whole cluster stops being true when something happens.
        if is_answer_to_user || is_unseen || self.is_quiet() {
            0.0
        } else if own == Priority::High && other < own {
            IMPORTANT_MS
        } else {
            READING_MS
        }
    }

    fn is_quiet(&self) -> bool {
        matches!(self.sentence, Sentence::Quiet(_))
    }

    /// A count of votes is shown only at a pause, because the election would be over before it is read.
    fn is_tally(&self) -> bool {
        matches!(self.sentence, Sentence::GotVote { .. })
    }

    /// The same without the number of disks, which would be out of date before it is read. The picture counts them.
    fn lasting(&self) -> Self {
        let mut lasting = self.clone();
        if let Sentence::Persisted {
            is_counted,
            unaware,
            ..
        } = &mut lasting.sentence
        {
            (*is_counted, *unaware) = (false, None);
        }
        lasting
    }
}

/// Selects the caption.
#[derive(Debug, Default)]
pub(crate) struct CaptionScheduler {
    /// The shown caption, and the real time at which it appeared, in ms.
    shown: Option<(Rc<Caption>, f64)>,
    /// The most important caption after the shown one.
    waiting: Option<Rc<Caption>>,
    newest: Option<Rc<Caption>>,
    /// The newest sentence for screen readers.
    announced: Option<Rc<Caption>>,
}

impl CaptionScheduler {
    /// Adds the newest caption. It waits until the shown one has been read, unless `force` is set.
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
        if force {
            return self.show_newest();
        }
        if caption.is_tally() {
            return;
        }
        let rival = self.waiting.take();
        self.waiting = rival
            .filter(|earlier| Priority::of(&earlier.sentence) > priority)
            .or(Some(caption));
        self.update(now_ms);
    }

    /// Shows the waiting caption once the current one has been shown long enough.
    pub(crate) fn update(&mut self, now_ms: f64) {
        let is_due = |next: &mut Rc<Caption>| {
            self.shown
                .as_ref()
                .is_none_or(|(shown, since)| now_ms - since >= shown.time_before(next))
        };
        if let Some(next) = self.waiting.take_if(is_due) {
            self.waiting = self
                .newest
                .clone()
                .filter(|last| !Rc::ptr_eq(last, &next) && !last.is_tally());
            self.shown = Some((Rc::new(next.lasting()), now_ms));
        }
    }

    /// Shows the newest caption, because the run stands still. The next one may replace it at once.
    pub(crate) fn show_newest(&mut self) {
        self.waiting = None;
        self.shown = self.newest.clone().map(|last| (last, f64::NEG_INFINITY));
    }

    /// Shows the caption of another moment.
    pub(crate) fn replace(&mut self, caption: Option<Caption>) {
        self.newest = caption.map(Rc::new);
        self.announced.clone_from(&self.newest);
        self.show_newest();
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
