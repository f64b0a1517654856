//! The meter of a majority: a box for each voter, and a bar after the box that makes the majority.

use glassraft_component::component;
use glassraft_explanation::narration::Tally;
use yew::prelude::*;

use super::px::px;

/// The space between two boxes.
const GAP_PX: f64 = 3.0;

/// How the boxes of a meter are arranged.
#[derive(Clone, Copy)]
pub(crate) struct MeterShape {
    /// The distance from one box to the next, across and down.
    pub(crate) pitch: (f64, f64),
    pub(crate) per_row: usize,
    /// The size of the names in the boxes.
    pub(crate) font: f64,
}

impl MeterShape {
    /// The width that the bar adds to a row.
    pub(crate) const BAR_PX: f64 = 4.0;

    pub(crate) fn unnamed(per_row: usize) -> Self {
        Self {
            pitch: (11.0, 13.0),
            per_row,
            font: 0.0,
        }
    }

    pub(crate) fn width(self) -> f64 {
        self.per_row as f64 * self.pitch.0 + Self::BAR_PX
    }

    /// The meter from its upper left corner. `names` go into the first boxes.
    pub(crate) fn draw(self, tally: Tally, names: &[String]) -> Html {
        let (across, down) = self.pitch;
        let pip = |place: usize| {
            let is_after_bar = (tally.majority()..self.per_row).contains(&place);
            let x = (place % self.per_row) as f64 * across
                + if is_after_bar { Self::BAR_PX } else { 0.0 };
            let y = (place / self.per_row) as f64 * down;
            html! {
                <g key={place} class={classes!("pip", (place < tally.count).then_some("on"))}>
                    <rect x={px(x + GAP_PX / 2.0)} y={px(y + GAP_PX / 2.0)} width={px(across - GAP_PX)} height={px(down - GAP_PX)}
                        rx={px(across / 7.0)} />
                    if let Some(name) = names.get(place) {
                        <text x={px(x + across / 2.0)} y={px(y + down / 2.0)} dy="0.36em" font-size={px(self.font)}>{ name }</text>
                    }
                </g>
            }
        };
        let bar = tally.majority() as f64 * across + Self::BAR_PX / 2.0;
        html! {
            <g class="meter">
                <>{ for (0..tally.of).map(pip) }</>
                <path class="majority" d={format!("M{bar:.1} -1V{:.1}", down + 1.0)} />
            </g>
        }
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct MeterProps {
    pub(crate) tally: Tally,
    /// The text for screen readers.
    pub(crate) label: String,
}

/// A meter in a line of text.
#[component]
pub(crate) fn Meter(props: &MeterProps) -> Html {
    let shape = MeterShape::unnamed(props.tally.of);
    let width = shape.width();
    html! {
        <svg class="inline-meter" width={px(width)} height="18" viewBox={format!("0 -2.5 {} 18", px(width))}
            role="img" aria-label={props.label.clone()}>
            { shape.draw(props.tally, &[]) }
        </svg>
    }
}
