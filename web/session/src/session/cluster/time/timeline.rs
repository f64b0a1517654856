//! The part of the run that the timeline shows.

use std::rc::Rc;

use glassraft_base::Micros;
use glassraft_explanation::narration::{Subject, writes_need_keys};
use glassraft_run::{MarkKind, Run, TimelineCut, TimelineMark, TimelineSpan};

use crate::session::cluster::programs::client_requests::ClientRow;

/// The length of the timeline, in µs, once the run is older.
const WINDOW_US: Micros = 20_000_000;

/// The lengths for a young run, in seconds, so that it fills most of the width.
const YOUNG_LENGTHS_S: [Micros; 10] = [2, 3, 4, 5, 6, 8, 10, 12, 14, 17];

/// The anchor moves in steps of this length, in µs. Between two steps the drawing stays the
/// same, and is only shifted.
const ANCHOR_STEP_US: Micros = 10_000_000;

/// The maximum number of marks that are shown; the oldest are left out.
const MAX_MARKS: usize = 400;

/// The maximum length of a value beside a mark. The timeline shows only some letters of it.
const MAX_VALUE_BYTES: usize = 64;

/// A mark, with what is written beside it.
#[derive(Clone, Debug, PartialEq)]
pub struct ShownMark {
    pub mark: TimelineMark,
    /// The beginning of the value that a committed put has written.
    pub value: Option<Rc<[u8]>>,
    /// The end of the put's key, if the run has several keys.
    pub key: Option<Rc<[u8]>>,
}

/// The spans and marks that can be visible until the anchor moves.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct TimelineWindow {
    /// The time that everything is drawn relative to.
    pub anchor: Micros,
    /// The spans of each node, oldest first.
    pub lanes: Vec<Vec<TimelineSpan>>,
    /// The marks, oldest first.
    pub marks: Vec<ShownMark>,
    /// The partitions of the network, oldest first.
    pub cuts: Vec<TimelineCut>,
    /// What the clients of a student's program have asked.
    pub requests: Vec<ClientRow>,
}

impl TimelineWindow {
    /// The start of the window. In a live run the newest moment is at its right end. In the
    /// past the window does not move as long as the shown moment is inside.
    pub(crate) fn start(now: Micros, end: Micros, live: bool) -> Micros {
        let newest = end.saturating_sub(WINDOW_US);
        let is_inside = (newest..=newest + WINDOW_US).contains(&now);
        if live || is_inside {
            return newest;
        }
        now.saturating_sub(WINDOW_US / 2)
    }

    /// The length of the window in a run up to `end`.
    pub fn length(end: Micros) -> Micros {
        let mut lengths = YOUNG_LENGTHS_S.iter().map(|seconds| seconds * 1_000_000);
        lengths.find(|length| end < *length).unwrap_or(WINDOW_US)
    }

    /// The part of the timeline around a window that starts at `start`, up to `end`.
    pub(crate) fn around(start: Micros, end: Micros, run: &Run) -> Self {
        let timeline = run.timeline();
        let anchor = start / ANCHOR_STEP_US * ANCHOR_STEP_US;
        let until = end.min(anchor + 2 * WINDOW_US);
        let lanes = timeline.spans.iter().map(|spans| {
            let begun_by = |time| spans.partition_point(|span| span.since <= time);
            let last = begun_by(until);
            let first = begun_by(anchor).saturating_sub(1).min(last);
            spans.range(first..last).copied().collect()
        });
        let first = timeline.marks.partition_point(|mark| mark.at < anchor);
        let last = timeline.marks.partition_point(|mark| mark.at <= until);
        let newest = first.max(last.saturating_sub(MAX_MARKS))..last;
        let names_keys = writes_need_keys(run.frame());
        let marks = timeline.marks.range(newest).filter_map(|mark| {
            let subject = committed(run, mark);
            let key = match &subject {
                Some(routine) if run.frame().is_background(routine) => return None,
                Some(Subject::Put { key, .. }) if names_keys => {
                    key.rchunks(MAX_VALUE_BYTES).next().map(Rc::from)
                }
                _ => None,
            };
            let value = subject.as_ref().and_then(name);
            Some(ShownMark {
                mark: *mark,
                value,
                key,
            })
        });
        let cuts = timeline.cuts.iter().filter(|cut| cut.since <= until);
        Self {
            anchor,
            lanes: lanes.collect(),
            marks: marks.collect(),
            cuts: cuts.cloned().collect(),
            requests: ClientRow::between(anchor, until, run),
        }
    }
}

/// What a mark's entry is about, if the node still has the entry.
fn committed(run: &Run, mark: &TimelineMark) -> Option<Subject> {
    let MarkKind::Committed { index } = mark.kind else {
        return None;
    };
    let entry = run.frame().node(mark.node)?.entry(index)?;
    Some(Subject::of_entry(entry))
}

/// The value that was written, or the name of its object.
fn name(subject: &Subject) -> Option<Rc<[u8]>> {
    let name = match subject {
        Subject::Put { value, .. } => &value[..],
        Subject::Object(object) => object.head.name.as_bytes(),
        _ => return None,
    };
    Some(name.iter().copied().take(MAX_VALUE_BYTES).collect())
}
