//! The numbered moments of a lesson on a timeline. Those to come have a number only, so that nothing
//! is given away.

use glassraft_base::Micros;
use yew::prelude::*;

use crate::session::LessonView;
use crate::ui::shared::widgets::px;

/// Where and how the moments are drawn.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct MomentScale {
    pub(super) y: f64,
    pub(super) radius: f64,
    /// The ends of what was played, and of the timeline.
    pub(super) end: f64,
    pub(super) width: f64,
}

/// Draws the moments of a lesson's steps. `to_x` converts times to CSS pixels.
pub(super) fn moments(
    lesson: &LessonView,
    scale: MomentScale,
    to_x: impl Fn(Micros) -> f64,
) -> Html {
    let MomentScale {
        radius, end, width, ..
    } = scale;
    let present = lesson.pauses[lesson.current].step;
    let steps = lesson.played.steps.iter().enumerate();
    let all = steps.map(|(index, step)| {
        let class = match index.cmp(&present) {
            std::cmp::Ordering::Less => "done",
            std::cmp::Ordering::Equal => "present",
            std::cmp::Ordering::Greater => "ahead",
        };
        let ahead = index.saturating_sub(present) as f64;
        let remaining = (lesson.played.steps.len() - present) as f64;
        let x = match class {
            "ahead" => end + (width - end) * ahead / remaining,
            _ => to_x(step.part.end.at).min(end),
        };
        (x, class)
    });
    let pitch = 2.0 * radius + 3.0;
    let mut free_from = 0.0;
    let moments = all.enumerate().map(|(index, (exact_x, class))| {
        // Moments of the same instant stand side by side, and each leaves room for those after it.
        let later = (lesson.played.steps.len() - 1 - index) as f64;
        let x = exact_x.min(width - later * pitch).max(free_from);
        free_from = x + pitch;
        html! {
            <g key={index} class={classes!("moment", class)} transform={format!("translate({x:.1} {:.1})", scale.y)}>
                <circle r={px(radius)} />
                <text dy="0.36em" font-size={px(radius * 1.1)}>{ index + 1 }</text>
            </g>
        }
    });
    moments.collect()
}
