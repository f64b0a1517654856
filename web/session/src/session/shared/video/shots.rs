//! The pictures of a video: where it stands still, and the motion in between.

use glassraft_explanation::narration::Subject;
use glassraft_explanation::story::Phase;
use glassraft_run::Run;
use glassraft_share::Position;

use crate::model::{StepName, VideoSubject};
use crate::session::cluster::time::pace::Pace;
use crate::texts::Phrase;

use super::sentences::causes;

/// How long a picture of the motion is shown, in ms. GIF counts in hundredths of a second.
pub const PICTURE_MS: u32 = 50;

/// How long a message flies, in ms.
const FLIGHT_MS: f64 = 900.0;

/// The maximum number of pictures that move: 35 s. A video that would have more moves faster.
pub(super) const MAX_MOVING: usize = 700;

/// How long a video stands still at a fault or a repair, in ms.
pub(super) const CAUSE_MS: u32 = 1_200;

/// The maximum total time for which a video stands still at faults and repairs, in ms. If there are many, each is shown more briefly.
const MAX_CAUSES_MS: u32 = 30_000;

/// A picture of a video.
#[derive(Clone, Debug, PartialEq)]
pub struct Shot {
    pub(super) moment: Position,
    /// In a lesson, the pause at which the picture is taken, or to which it leads.
    pub pause: Option<usize>,
    /// What is written above the view in place of the sentence about the moment.
    pub text: Option<Phrase>,
    /// How long the picture is shown.
    pub ms: u32,
    /// The name of the step, if the picture shows one.
    pub step: Option<StepName>,
    /// The step of the app that the picture shows, whose caption it has.
    pub(crate) still: Option<Phase>,
    /// Whether the picture shows a fault or a repair between two steps, which explains the pictures after it.
    pub(super) is_cause: bool,
}

impl Shot {
    /// A picture that is shown as briefly as any can be.
    pub(super) fn at(moment: Position) -> Self {
        Self {
            moment,
            pause: None,
            text: None,
            ms: PICTURE_MS,
            step: None,
            still: None,
            is_cause: false,
        }
    }

    /// The moment of the run.
    pub fn moment(&self) -> Position {
        self.moment
    }

    fn moves(&self) -> bool {
        self.ms == PICTURE_MS
    }
}

/// The pictures of a video, in their order. It has at least one step.
#[derive(Clone, Debug, PartialEq)]
pub struct Video {
    pub subject: VideoSubject,
    /// What is written, in the video of a write.
    pub written: Option<Subject>,
    pub shots: Vec<Shot>,
}

impl Video {
    /// Leaves out pictures of the motion until `max_moving` are left.
    pub(super) fn new(subject: VideoSubject, mut shots: Vec<Shot>, max_moving: usize) -> Self {
        let held: u32 = shots.iter().map(|shot| u32::from(shot.is_cause)).sum();
        for shot in shots.iter_mut().filter(|shot| shot.is_cause) {
            shot.ms = (MAX_CAUSES_MS / held).clamp(PICTURE_MS, CAUSE_MS);
        }
        let moving = shots.iter().filter(|shot| shot.moves()).count();
        let faster = moving.div_ceil(max_moving).max(1);
        let mut places = (0..faster).cycle();
        shots.retain(|shot| !shot.moves() || places.next() == Some(0));
        Self {
            subject,
            written: None,
            shots,
        }
    }

    /// How long the video plays, in ms.
    pub fn duration_ms(&self) -> u32 {
        self.shots.iter().map(|shot| shot.ms).sum()
    }

    /// The steps, each with the index of its picture.
    pub fn steps(&self) -> impl Iterator<Item = (usize, StepName)> {
        let shots = self.shots.iter().enumerate();
        shots.filter_map(|(index, shot)| Some((index, shot.step?)))
    }
}

/// The pictures between two moments, without these. Each fault gets a picture of its own, because a node that crashes
/// and restarts at once would otherwise fall between two pictures.
pub(super) fn motion(run: &Run, pace: &Pace, from: Position, to: Position) -> Vec<Shot> {
    let times = pace.times((from.at, to.at), FLIGHT_MS, PICTURE_MS.into());
    let shot = |at| {
        let events = run.event_count_at(at).ok()?;
        Some(Shot::at(Position { events, at }))
    };
    let cause = |moment| Shot {
        is_cause: true,
        ..Shot::at(moment)
    };
    let mut shots: Vec<Shot> = causes(run, from, to).into_iter().map(cause).collect();
    shots.extend(times.into_iter().filter_map(shot));
    shots.sort_by_key(|each| (each.moment.events, each.moment.at));
    shots
}
