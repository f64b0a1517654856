//! A long text gets slightly smaller letters before it has to scroll.

use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::browser;
use crate::ui::shared::widgets::{fits_height, set_fit, shrink_until, use_fit};

/// The factors for the letters in a panel of the usual height, best first.
const USUAL: [&str; 4] = ["1", "0.96", "0.92", "0.88"];

/// The factors that are tried next, in a panel that takes more of a phone's screen from the picture.
const TALL: [&str; 3] = ["0.92", "0.88", "0.84"];

/// Fits a lesson's text to its panel. The returned reference is for the panel's body.
#[hook]
pub(crate) fn use_fitted_text() -> NodeRef {
    use_fit(fit)
}

/// Chooses the largest letters with which everything is in sight. If there are none, the explanation scrolls, and only
/// the question and the sentence to remember have to fit.
fn fit(body: &HtmlElement) {
    // A beginner's text scrolls beneath the picture, which it never takes room from.
    if browser::is_text_beneath_picture() && body.matches(".for-beginners > *") == Ok(true) {
        return set_fit(body, USUAL[0]);
    }
    let attempt = |is_tall: bool, factors: &[&str], fits: fn(&HtmlElement) -> bool| {
        let _never_fails = body.toggle_attribute_with_force("data-tall", is_tall);
        shrink_until(body, factors, fits)
    };
    // Each attempt makes the browser lay the panel out, so the two most common outcomes are settled first.
    let [best, smaller @ ..] = USUAL;
    let [.., smallest] = TALL;
    if attempt(false, &[best], shows_all) {
        return;
    }
    let _stays_set = if attempt(true, &[smallest], shows_all) {
        attempt(false, &smaller, shows_all) || attempt(true, &TALL, shows_all)
    } else {
        attempt(false, &USUAL, fits_height) || attempt(true, &TALL, fits_height)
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
