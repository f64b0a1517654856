//! A long text gets slightly smaller letters before it has to scroll.

use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::ui::shared::widgets::{fits_height, shrink_until, use_fit};

/// The factors for the letters, best first.
const FACTORS: [&str; 5] = ["1", "0.96", "0.92", "0.88", "0.84"];

/// Fits a lesson's text to its panel. The returned reference is for the panel's body.
#[hook]
pub(crate) fn use_fitted_text() -> NodeRef {
    use_fit(fit)
}

/// Chooses the largest letters with which everything is in sight. If there are none, the explanation scrolls, and only
/// the question and the sentence to remember have to fit.
fn fit(body: &HtmlElement) {
    // Each attempt makes the browser lay the panel out, so the two most common outcomes are settled first.
    let [best, smaller @ ..] = FACTORS;
    let [.., smallest] = FACTORS;
    if shrink_until(body, &[best], shows_all) {
        return;
    }
    let _stays_set = if shrink_until(body, &[smallest], shows_all) {
        shrink_until(body, &smaller, shows_all)
    } else {
        // The more of a text is in sight, the less of it has to be scrolled.
        shrink_until(body, &FACTORS[3..], fits_height)
    };
}

fn shows_all(body: &HtmlElement) -> bool {
    fits_height(body) && shows_explanation(body)
}

/// Whether the explanation can be read to its end without scrolling.
fn shows_explanation(body: &Element) -> bool {
    let bottom = |element: &Element| element.get_bounding_client_rect().bottom();
    let explanation = body.query_selector(".explanation").ok().flatten();
    explanation.is_none_or(|text| {
        text.parent_element().is_none_or(|scroller| {
            bottom(&text) + f64::from(scroller.scroll_top()) <= bottom(&scroller) + 0.5
        })
    })
}
