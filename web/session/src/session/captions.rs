//! Which sentence is shown above the view, and for how long.
//!
//! Events happen faster than anyone can read, so while the run plays, each sentence stays for its reading time. It is then
//! followed by the most important one that has come meanwhile. While the user steps, every sentence is shown.
//! An outcome comes last, and stays for as long as it holds.

use std::rc::Rc;

use glassraft_base::Micros;
use glassraft_explanation::narration::Sentence;
use glassraft_explanation::outcome::Outcome;
use glassraft_world::{Action, LinkChange, ProgramEvent};

use crate::model::Speed;
use crate::texts::{Phrase, width};

/// How long even a short sentence stays while the run plays, in ms of real time.
pub const READING_MS: f64 = 1_400.0;

/// How long a sentence of high priority is protected from less important ones, in ms of real time.
const IMPORTANT_MS: f64 = 1_800.0;

/// How long it takes to read a word aloud, in ms.
const WORD_MS: f64 = 200.0;

/// In a script without blanks, a word is about this many columns wide.
const WORD_WIDTH: usize = 6;

/// How long a caption stays while the run plays, in ms. A faster speed leaves no time to read it aloud.
pub fn reading_ms(caption: &Phrase, speed: Speed) -> f64 {
    let text = caption.text();
    let words = text
        .split_whitespace()
        .count()
        .max(width(&text) / WORD_WIDTH);
    // The time of one more word makes up for the delay until the caption is drawn.
    let aloud_ms = if is_for_class(speed) {
        (words + 1) as f64 * WORD_MS
    } else {
        0.0
    };
    aloud_ms.max(READING_MS)
}

pub(super) fn is_for_class(speed: Speed) -> bool {
    speed.flight_ms() >= Speed::default().flight_ms()
}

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
    /// Whether the story needs it, however minor its kind of sentence usually is.
    pub(super) is_essential: bool,
}

impl Caption {
    fn priority(&self) -> Priority {
        if self.is_essential {
            Priority::High
        } else {
            Priority::of(&self.sentence)
        }
    }

    /// Whether the next caption of the same instant is less important: the request that fails because its node has
    /// crashed, for example. What follows from a commit is as important as the commit, and a new request is no consequence.
    pub(super) fn outranks(&self, next: &Self) -> bool {
        self.at == next.at
            && !matches!(
                next.sentence,
                Sentence::Requested { .. }
                    | Sentence::Program {
                        event: ProgramEvent::Typed(_),
                        ..
                    }
            )
            && !matches!(self.sentence, Sentence::Committed { .. })
            && self.priority() > next.priority()
    }

    /// How long it stays before the next one may replace it, in ms of real time.
    fn time_before(&self, next: &Self, reading_ms: f64, is_scripted: bool) -> f64 {
        let is_answer_to_user = !is_scripted
            && matches!(
                next.sentence,
                Sentence::Acted { .. } | Sentence::Crashed { .. } | Sentence::Restarted { .. }
            );
        let (own, other) = (self.priority(), next.priority());
        // A quiet sentence has the time of the one before it. Any other of the same instant comes before that is drawn.
        let is_unseen = self.at == next.at && !next.is_quiet() && other >= own;
        // A description of the whole cluster stops being true when something happens.
        if is_answer_to_user || is_unseen || self.is_quiet() {
            0.0
        } else if own == Priority::High && other < own {
            IMPORTANT_MS.max(reading_ms)
        } else {
            READING_MS.max(reading_ms)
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
    /// Whether the newest one is shown only at a pause.
    is_newest_minor: bool,
    /// How long it takes to read what is shown, in ms.
    pub(super) reading_ms: f64,
    /// Whether actions come from a recording, and therefore need no confirmation.
    is_scripted: bool,
    /// The outcome that holds, and the real time at which it took the place of the shown caption.
    outcome: Option<(Rc<Outcome>, Option<f64>)>,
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
        let priority = caption.priority();
        let caption = Rc::new(caption);
        self.newest = Some(Rc::clone(&caption));
        self.is_newest_minor = caption.is_tally();
        if priority == Priority::High || force {
            self.announced = Some(Rc::clone(&caption));
        }
        if force {
            return self.show_newest();
        }
        if self.is_newest_minor {
            return;
        }
        let rival = self.waiting.take();
        self.waiting = rival
            .filter(|earlier| earlier.priority() > priority)
            .or(Some(caption));
        self.update(now_ms);
    }

    /// Adds a caption that is shown only if the run pauses at it.
    pub(super) fn push_minor(&mut self, caption: Caption) {
        if self
            .newest
            .as_deref()
            .is_none_or(|newest| !newest.outranks(&caption))
        {
            (self.newest, self.is_newest_minor) = (Some(Rc::new(caption)), true);
        }
    }

    /// Sets the outcome that holds. It is shown once the important captions before it have been read.
    pub(super) fn conclude(&mut self, holding: Option<Rc<Outcome>>, now_ms: f64, is_playing: bool) {
        if self.outcome.as_ref().map(|(known, _)| known) != holding.as_ref() {
            // What has ended an outcome is told at once.
            if is_playing
                && self.outcome().is_some()
                && let Some(next) = self.waiting.take().or(self.newest.clone())
            {
                self.shown = Some((Rc::new(next.lasting()), now_ms));
            }
            self.outcome = holding.map(|new| (new, None));
        }
        let is_read = !is_playing || self.is_read(now_ms);
        if let Some((outcome, since)) = &mut self.outcome {
            self.waiting.take_if(|next| {
                !is_playing || next.events > outcome.events || next.priority() < Priority::High
            });
            self.is_newest_minor = true;
            if self.waiting.is_none() && is_read {
                since.get_or_insert(now_ms);
            }
        }
    }

    /// Prepares for the next frame on the way to an outcome. A caption that a pause has left gets its full time, because it can
    /// be worded differently in play.
    pub(super) fn play_on(&mut self, now_ms: f64, is_recorded: bool) {
        self.is_scripted = is_recorded || self.is_scripted && self.waiting.is_some();
        if let Some((_, since)) = self.shown.as_mut().filter(|(_, since)| since.is_infinite()) {
            *since = now_ms;
        }
    }

    fn is_read(&self, now_ms: f64) -> bool {
        self.shown
            .as_ref()
            .is_none_or(|(shown, since)| shown.is_quiet() || now_ms - since >= self.reading_ms)
    }

    /// The outcome to show in place of the caption.
    pub(super) fn outcome(&self) -> Option<&Rc<Outcome>> {
        self.outcome
            .as_ref()
            .and_then(|(outcome, since)| since.and(Some(outcome)))
    }

    /// Whether the run has to wait for its captions: an important one is due, or an outcome could be overtaken before it is read.
    pub(super) fn is_behind(&self, now_ms: f64) -> bool {
        let is_unread = |(_, since): &(Rc<Outcome>, Option<f64>)| {
            self.is_scripted && since.is_none_or(|at| now_ms - at < self.reading_ms)
        };
        self.waiting
            .as_ref()
            .is_some_and(|next| next.priority() == Priority::High)
            || self.outcome.as_ref().is_some_and(is_unread)
    }

    /// Shows the waiting caption once the current one has been shown long enough.
    pub(crate) fn update(&mut self, now_ms: f64) {
        let is_due = |next: &mut Rc<Caption>| {
            self.shown.as_ref().is_none_or(|(shown, since)| {
                now_ms - since >= shown.time_before(next, self.reading_ms, self.is_scripted)
            })
        };
        if let Some(next) = self.waiting.take_if(is_due) {
            self.waiting = self
                .newest
                .clone()
                .filter(|last| !Rc::ptr_eq(last, &next) && !self.is_newest_minor);
            self.shown = Some((Rc::new(next.lasting()), now_ms));
        }
    }

    /// Shows the newest caption, because the run stands still. The next one may replace it at once.
    pub(crate) fn show_newest(&mut self) {
        (self.waiting, self.is_scripted) = (None, false);
        self.shown = self.newest.clone().map(|last| (last, f64::NEG_INFINITY));
    }

    /// Shows the caption of another moment.
    pub(crate) fn replace(&mut self, caption: Option<Caption>) {
        self.outcome = None;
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
