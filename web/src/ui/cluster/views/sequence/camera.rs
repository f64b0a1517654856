//! Which part of the diagram is shown, and at what scale.

use std::ops::Range;

use glassraft_base::Micros;
use glassraft_explanation::sequence::{Chart, Extent, Scale, WAIT_EM};

use crate::session::LessonView;

use super::layout::Layout;

/// The room left of the first moment and right of the last, in em.
const MARGINS_EM: (f64, f64) = (1.6, 3.4);

/// If what follows is drawn, the shown moment stands at this part of the width.
const NOW_AT: f64 = 0.62;

/// A lesson shows earlier steps too, if that shrinks the diagram no further than this.
const COMFORTABLE: f64 = 0.6;

/// A short lesson or course is stretched at most this much.
const WIDEST: f64 = 2.4;

/// A course that would have to shrink further than this keeps its natural size, and scrolls.
const TIGHTEST_COURSE: f64 = 0.4;

pub(super) const NATURAL: Scale = Scale {
    elastic: 1.0,
    fixed: 1.0,
};

/// A number of events, and a time before the next event.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Moment {
    pub(super) events: u64,
    pub(super) at: Micros,
}

/// The places of the shown moment and of the end of the diagram, in px from the beginning of the chart.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Camera {
    pub(super) scale: Scale,
    pub(super) now: f64,
    pub(super) end: f64,
    /// How long nothing has happened at the end, if that is a long wait.
    pub(super) waiting: Option<Micros>,
    /// The places that the left edge can have.
    pub(super) reach: Range<f64>,
    /// The left edge that follows the shown moment.
    pub(super) following: f64,
}

impl Camera {
    /// If a course has begun at the time `since`, the diagram stays at its beginning for as long as the shown moment is in sight.
    pub(super) fn new(
        chart: &Chart,
        layout: &Layout,
        scale: Scale,
        [now, end]: [Moment; 2],
        since: Option<Micros>,
    ) -> Self {
        let axis = &chart.axis;
        let em = layout.em;
        let px = |extent: Extent| scale.of(extent) * em;
        let last = axis.last_of(end.events);
        let (reached, waiting) =
            last.map_or_else(Default::default, |point| axis.after(point, end.at));
        let end_x = px(reached);
        let now_x = match axis.last_of(now.events) {
            Some(before) if now != end => {
                let next = axis.next_after(now.events);
                let (until, x) = next.map_or((end.at, end_x), |point| (point.at, px(point.x)));
                let passed = now.at.saturating_sub(before.at) as f64;
                let part = passed / until.saturating_sub(before.at).max(1) as f64;
                px(before.x) + (x - px(before.x)) * part.min(1.0)
            }
            _ => end_x,
        };
        let first = axis.first().map_or(0.0, |point| px(point.start())) - MARGINS_EM.0 * em;
        let anchor = since.and_then(|at| {
            let [before, beginning] = axis.beside(at, end.events);
            let start = px(beginning?.start());
            // The last step of the course before stays out of sight.
            let clear = before.map_or(f64::MIN, |point| px(point.x).midpoint(start));
            Some(clear.max(start - MARGINS_EM.0 * em))
        });
        let least = anchor.unwrap_or(first);
        // The last step needs room for its entry, whereas a wait or a message under way needs little.
        let right_edge = |events: u64, x: f64| {
            let step = axis.last_of(events).map_or(0.0, |point| px(point.x));
            (step + MARGINS_EM.1 * em).max(x + em)
        };
        let furthest = (right_edge(end.events, end_x) - layout.width()).max(least);
        let wanted = match anchor {
            Some(left) if right_edge(now.events, now_x) <= left + layout.width() => left,
            _ if now == end => furthest,
            _ => now_x - NOW_AT * layout.width(),
        };
        Self {
            scale,
            now: now_x,
            end: end_x,
            waiting,
            reach: first..furthest,
            following: wanted.clamp(least, furthest),
        }
    }
}

/// The scale at which a course of this width, and the wait after it, fill the diagram.
pub(super) fn scale_of_course(width: Extent, layout: &Layout) -> Scale {
    let room = layout.width() / layout.em - MARGINS_EM.0 - width.fixed - 1.0;
    // Before the time after the last step becomes a wait, it stretches like that between two steps.
    let elastic = ((room - WAIT_EM) / width.elastic.max(1.0)).min(room / (width.elastic + WAIT_EM));
    if elastic < TIGHTEST_COURSE {
        return NATURAL;
    }
    Scale {
        elastic: elastic.min(WIDEST),
        fixed: 1.0,
    }
}

/// The scale at which the width has room for what happens between a lesson's previous pause and its current one.
pub(super) fn scale_of_lesson(chart: &Chart, layout: &Layout, lesson: &LessonView) -> Scale {
    let pause = lesson.pauses[lesson.current];
    let axis = &chart.axis;
    let Some(last) = axis.last_of(pause.position.events) else {
        return NATURAL;
    };
    let (end, _) = axis.after(last, pause.position.at);
    let room = layout.width() / layout.em - MARGINS_EM.0 - MARGINS_EM.1;
    let since = |events: u64| {
        let first = axis.next_after(events).filter(|of| of.first <= last.first);
        end.since(first.unwrap_or(last).start())
    };
    let fit = |extent: Extent| (room - extent.fixed) / extent.elastic.max(1.0);
    let earlier = lesson.pauses[..lesson.current].iter().rev();
    let mut starts = earlier
        .take_while(|other| other.run == pause.run)
        .map(|other| other.position.events)
        .chain([lesson.played.start_of(pause.run).events])
        .chain([0]);
    let needed = since(starts.next().unwrap_or(0));
    let wished = [(0, WIDEST), (starts.next().unwrap_or(0), 1.0)];
    let elastic = wished
        .map(|(events, widest)| fit(since(events)).min(widest))
        .into_iter()
        .find(|factor| *factor >= COMFORTABLE)
        .unwrap_or_else(|| fit(needed).clamp(Scale::TIGHTEST.elastic, 1.0));
    let fixed = (room - needed.elastic * elastic) / needed.fixed.max(1.0);
    Scale {
        elastic,
        fixed: if elastic > Scale::TIGHTEST.elastic {
            1.0
        } else {
            fixed.clamp(Scale::TIGHTEST.fixed, 1.0)
        },
    }
}

/// Where the user has scrolled to.
#[derive(Default)]
pub(super) struct Scroll {
    /// The left edge that the user has chosen; `None` while it follows the shown moment.
    chosen: Option<f64>,
    /// What was drawn last.
    last: Option<Shown>,
}

struct Shown {
    camera: Camera,
    left: f64,
    now: Moment,
    is_playing: bool,
    sees_now: bool,
}

impl Scroll {
    /// The left edge for the next picture. If the user has scrolled back, the diagram stays there while the run plays on, but it follows
    /// the run again after a step or when playing restarts.
    pub(super) fn follow(
        &mut self,
        camera: &Camera,
        width: f64,
        now: Moment,
        is_playing: bool,
    ) -> f64 {
        let sees = |left: f64| (left..left + width).contains(&camera.now);
        if let (Some(chosen), Some(last)) = (self.chosen, &self.last) {
            let has_moved = last.now != now && (last.sees_now || !last.is_playing);
            let has_started = is_playing && !last.is_playing;
            if last.camera.scale != camera.scale || !sees(chosen) && (has_moved || has_started) {
                self.chosen = None;
            }
        }
        let wanted = self.chosen.unwrap_or(camera.following);
        let left = wanted.clamp(camera.reach.start, camera.reach.end);
        self.last = Some(Shown {
            camera: camera.clone(),
            left,
            now,
            is_playing,
            sees_now: sees(left),
        });
        left
    }

    pub(super) fn left(&self) -> f64 {
        let drawn = self.last.as_ref().map_or(0.0, |last| last.left);
        self.chosen.unwrap_or(drawn)
    }

    /// Moves the left edge, and returns whether it could. At the newest moment, the diagram follows the run again.
    pub(super) fn move_to(&mut self, wanted: f64) -> bool {
        let Some(Shown { camera, .. }) = &self.last else {
            return false;
        };
        let before = self.left();
        let left = wanted.clamp(camera.reach.start, camera.reach.end);
        self.chosen = (left.min(camera.following) < camera.reach.end).then_some(left);
        left != before
    }

    /// Keeps the diagram where it is when another moment is shown.
    pub(super) fn stay(&mut self) {
        self.chosen = Some(self.left());
    }

    pub(super) fn release(&mut self) {
        self.chosen = None;
    }
}
