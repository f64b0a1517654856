//! Movements that the browser carries out by itself, through Web Animations. Its compositor then needs no help from the page.

use serde::Serialize;
use wasm_bindgen::prelude::{JsCast, JsValue, wasm_bindgen};
use web_sys::Element;

/// The time between two positions, in ms. All animations take their steps together, so the browser draws only 30 frames a second for them.
const STEP_MS: f64 = 1_000.0 / 30.0;

// web-sys offers `animate` only among its unstable functions.
#[wasm_bindgen]
extern "C" {
    type Animatable;
    type Running;

    #[wasm_bindgen(catch, method)]
    fn animate(
        this: &Animatable,
        keyframes: &JsValue,
        timing: &JsValue,
    ) -> Result<Running, JsValue>;

    #[wasm_bindgen(method, setter, js_name = startTime)]
    fn set_start_time(this: &Running, start_ms: f64);

    #[wasm_bindgen(method)]
    fn cancel(this: &Running);
}

/// Where an element is at one point of its animation.
#[derive(Serialize)]
pub struct Keyframe {
    /// The part of the animation that has passed, from 0 to 1.
    pub offset: f64,
    /// The value of the CSS property.
    pub transform: String,
}

impl Keyframe {
    fn at(&self, offset: f64) -> Self {
        Self {
            offset,
            transform: self.transform.clone(),
        }
    }
}

#[derive(Serialize)]
struct Timing {
    duration: f64,
    easing: String,
    fill: &'static str,
}

/// An animation, which ends when it is dropped.
pub struct Animation(Running);

impl Animation {
    /// Moves an element between two readings of the browser's clock. The first of them may have passed already.
    pub fn start(
        element: &Element,
        keyframes: &[Keyframe],
        start_ms: f64,
        end_ms: f64,
    ) -> Option<Self> {
        let first_step = (start_ms / STEP_MS).round();
        let steps = ((end_ms / STEP_MS).round() - first_step).max(1.0);
        // The browser draws further frames when an animation ends. This one therefore lasts twice as long as the movement, and is
        // dropped while it stands still.
        let moving = keyframes
            .iter()
            .map(|keyframe| keyframe.at(keyframe.offset / 2.0));
        let all = Vec::from_iter(moving.chain([keyframes.last()?.at(1.0)]));
        let timing = Timing {
            duration: 2.0 * steps * STEP_MS,
            easing: format!("steps({})", 2.0 * steps),
            fill: "both",
        };
        let all = serde_wasm_bindgen::to_value(&all).ok()?;
        let timing = serde_wasm_bindgen::to_value(&timing).ok()?;
        let running = element
            .unchecked_ref::<Animatable>()
            .animate(&all, &timing)
            .ok()?;
        running.set_start_time(first_step * STEP_MS);
        Some(Self(running))
    }
}

impl Drop for Animation {
    fn drop(&mut self) {
        self.0.cancel();
    }
}
