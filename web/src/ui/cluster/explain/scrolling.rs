//! Scrolling a list of the panel by whole rows.

use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::NodeRef;

/// A row that exceeds the list by less than this is not worth scrolling for.
const ROUNDING_PX: f64 = 0.5;

/// Scrolls a long list, but not the page, so that its `.latest` row is in sight and the top edge cuts through no other row.
/// As far as there is room, the list also shows the rows down to the one that the selector `down_to` finds.
pub(super) fn show_latest(list: &NodeRef, down_to: &str) -> Option<()> {
    let all = list.cast::<HtmlElement>()?;
    let style = all.style();
    style.remove_property("--slack").ok()?;
    let latest = all
        .query_selector(".latest")
        .ok()??
        .get_bounding_client_rect();
    let frame = all.get_bounding_client_rect();
    let origin = frame.top() - f64::from(all.scroll_top());
    let lowest = all
        .query_selector(down_to)
        .ok()??
        .get_bounding_client_rect();
    let least = lowest.bottom() - origin - frame.height() - ROUNDING_PX;
    let rows = all.query_selector_all("li, li > div > button").ok()?;
    let top = (0..rows.length())
        .filter_map(|index| rows.get(index)?.dyn_into::<HtmlElement>().ok())
        .map(|row| row.get_bounding_client_rect().top() - origin)
        .find(|top| *top >= least)
        .map_or(latest.top() - origin, |top| top.min(latest.top() - origin));
    // Without more room at its end, the list could not scroll that far.
    let slack = top + frame.height() - f64::from(all.scroll_height());
    if top > 0.0 && slack > 0.0 {
        style
            .set_property("--slack", &format!("{}px", slack.ceil()))
            .ok()?;
    }
    all.scroll_to_with_x_and_y(0.0, top);
    Some(())
}
