//! The bands of the phases that the panel lists.

use std::ops::Range;

use glassraft_base::Micros;
use glassraft_explanation::sequence::{Axis, Scale};
use glassraft_explanation::story::{Course, CourseStage};

use crate::session::View;

/// How far a band reaches beyond its first or last step at most, which is enough for an entry there, and the least, in em.
const REACH_EM: f64 = 2.9;
const CLEARANCE_EM: f64 = 0.2;

/// How far a border lies within the width of a long wait.
const BESIDE_WAIT_EM: f64 = 0.5;

/// The phases up to the end of the diagram.
#[derive(Clone, Default, PartialEq)]
pub(super) struct Phases {
    pub(super) stages: Vec<CourseStage>,
    /// The place of the present stage among them; `None` once the outcome is there.
    pub(super) present: Option<usize>,
    ends_at: Option<Micros>,
}

/// What has happened last. Simulated clients have no phases, and their messages would fill those of the user's action.
pub(super) fn course(view: &View) -> Option<&Course> {
    let known = view.throttled.insight.course.as_ref()?;
    (known.begun > 0 && view.frame.workload.clients == 0).then_some(known)
}

/// The times of a course. One that has no end in sight lasts for ever.
pub(super) fn period(course: &Course) -> Range<Micros> {
    course.stages[0].at..course.ends_at.unwrap_or(Micros::MAX)
}

impl Phases {
    pub(super) fn until(view: &View, end: Micros) -> Self {
        let Some(course) = course(view) else {
            return Self::default();
        };
        let drawn = course
            .stages
            .partition_point(|stage| stage.at <= end)
            .max(course.begun);
        Self {
            stages: course.stages[..drawn].to_vec(),
            present: view.outcome().is_none().then(|| course.begun - 1),
            ends_at: course.ends_at.filter(|at| *at <= end),
        }
    }

    /// The places of the bands in a chart of so many events, in em. The last one is open unless a step follows it.
    pub(super) fn places(&self, axis: &Axis, scale: Scale, events: u64) -> Vec<Range<f64>> {
        let end = self
            .ends_at
            .filter(|at| axis.beside(*at, events)[1].is_some());
        let mut edges = Vec::from_iter(
            self.stages
                .iter()
                .map(|stage| edge(axis, scale, stage.at, events)),
        );
        edges.push(end.map_or(f64::INFINITY, |at| edge(axis, scale, at, events)));
        edges
            .windows(2)
            .map(|pair| pair[0]..pair[1].max(pair[0]))
            .collect()
    }
}

/// The place of the border before all that happens from a time on. Later steps hardly move it.
fn edge(axis: &Axis, scale: Scale, at: Micros, events: u64) -> f64 {
    let [before, next] = axis.beside(at, events);
    let next_x = next.map_or(f64::INFINITY, |point| scale.of(point.start()));
    let Some(before) = before else {
        return f64::NEG_INFINITY;
    };
    let before_x = scale.of(before.x);
    let (reached, wait) = axis.after(before, next.map_or(at, |point| point.at));
    // A phase that begins with a step leaves the wait before that to the phase before it, and any other phase has the wait.
    if next.is_some_and(|point| point.at == at) {
        return match wait {
            Some(_) => scale.of(reached) - BESIDE_WAIT_EM,
            None => before_x.midpoint(next_x).max(next_x - REACH_EM),
        };
    }
    if wait.is_some() {
        return scale.of(before.end()) + BESIDE_WAIT_EM;
    }
    let passed = scale.of(axis.after(before, at).0.since(before.end()));
    (before_x + passed.min(REACH_EM) + CLEARANCE_EM)
        .min(before_x.midpoint(next_x).max(next_x - CLEARANCE_EM))
}
