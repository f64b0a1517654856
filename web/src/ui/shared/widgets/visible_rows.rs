//! Tables that render only their visible rows. A log may have a hundred thousand.

use std::ops::Range;

use web_sys::HtmlElement;
use yew::prelude::*;

use crate::browser::{Size, use_size};

use super::px::px;

/// The height of a row before one can be measured, in CSS pixels.
const FIRST_ROW_PX: f64 = 23.0;

/// How many rows can be in sight beyond those that surely are. The first and the last may be cut, and the header may be lower than a row.
const PARTLY_VISIBLE_ROWS: usize = 3;

/// The visible rows of a table.
pub(crate) struct VisibleRows {
    /// The scrolling element.
    pub(crate) scroller: NodeRef,
    pub(crate) onscroll: Callback<Event>,
    /// The rows to render: the visible ones and a few at either end.
    pub(crate) drawn: Range<usize>,
    /// The first and the last visible row, counted from 1.
    pub(crate) seen: (usize, usize),
    row_px: f64,
}

impl VisibleRows {
    /// An empty row that is as high as all rows above the drawn ones.
    pub(crate) fn above(&self) -> Html {
        spacer("above", self.row_px * self.drawn.start as f64)
    }

    /// An empty row that is as high as all rows below the drawn ones.
    pub(crate) fn below(&self, total: usize) -> Html {
        let rows = total.saturating_sub(self.drawn.end);
        spacer("below", self.row_px * rows as f64)
    }
}

fn spacer(key: &'static str, height: f64) -> Html {
    html! {
        <tr {key} class="spacer" aria-hidden="true" hidden={height == 0.0}><td height={px(height)}></td></tr>
    }
}

/// The visible rows of a table with `total` rows. With `follows` a table that is scrolled to its
/// end stays there. When `place` changes, the table scrolls to it.
#[hook]
pub(crate) fn use_rows(total: usize, follows: bool, place: Option<usize>) -> VisibleRows {
    let scroller = use_node_ref();
    let size = use_size(&scroller);
    let row_px = use_row_height(&scroller, size, total > 0);
    let first = use_state_eq(|| 0);
    let at_end = use_state_eq(|| follows);
    let onscroll = {
        let was_at_end = *at_end;
        let first = first.setter();
        let at_end = at_end.setter();
        let scroller = scroller.clone();
        let last_top = use_mut_ref(|| 0.0);
        use_callback(
            (row_px, was_at_end),
            move |_: Event, (row_px, was_at_end)| {
                if let Some(element) = scroller.cast::<HtmlElement>() {
                    let top = f64::from(element.scroll_top());
                    let below = f64::from(element.scroll_height() - element.client_height()) - top;
                    first.set(whole(top / row_px));
                    // New rows can have come since the table scrolled to the end. Only a user scrolls up.
                    let is_up = top < last_top.replace(top);
                    at_end.set(follows && (below < *row_px || *was_at_end && !is_up));
                }
            },
        )
    };
    {
        let scroller = scroller.clone();
        use_effect_with((total, *at_end, size), move |(_, at_end, _)| {
            if *at_end && let Some(element) = scroller.cast::<HtmlElement>() {
                element.set_scroll_top(element.scroll_height());
            }
        });
    }
    // The header takes a row.
    let room = whole((size.height / row_px - 1.0).max(1.0)).max(1);
    let last_first = total.saturating_sub(room);
    let shown = if *at_end {
        last_first
    } else {
        (*first).min(last_first)
    };
    // The table scrolls only when the place changes.
    let placed = use_mut_ref(|| None::<(usize, usize)>);
    let key = place.map(|place| (place, room));
    let goes_to = if *placed.borrow() != key { place } else { None };
    let shown_first = goes_to.map_or(shown, |row| {
        shown
            .clamp(row.saturating_sub(room.saturating_sub(1)), row)
            .min(last_first)
    });
    {
        let scroller = scroller.clone();
        let first = first.setter();
        use_effect_with((key, total, size), move |(key, ..)| {
            let is_there = size.height > 0.0;
            if key.is_none() || !is_there || *placed.borrow() == *key {
                return;
            }
            *placed.borrow_mut() = *key;
            if let Some(element) = scroller.cast::<HtmlElement>() {
                first.set(shown_first);
                element.set_scroll_top(ceiled(shown_first as f64 * row_px));
            }
        });
    }
    let end = (shown_first + room).min(total);
    VisibleRows {
        scroller,
        onscroll,
        drawn: shown_first.saturating_sub(1)..(end + PARTLY_VISIBLE_ROWS).min(total),
        seen: ((shown_first + 1).min(total), end),
        row_px,
    }
}

/// The height of a row, which is the same for all.
#[hook]
fn use_row_height(scroller: &NodeRef, size: Size, has_rows: bool) -> f64 {
    let row_px = use_state_eq(|| FIRST_ROW_PX);
    let set = row_px.setter();
    use_effect_with((scroller.clone(), size, has_rows), move |(scroller, ..)| {
        let row = scroller.cast::<HtmlElement>().and_then(|element| {
            element
                .query_selector("tbody > tr:not(.spacer)")
                .ok()
                .flatten()
        });
        let height = row.map_or(0.0, |row| row.get_bounding_client_rect().height());
        if height > 0.0 {
            set.set(height);
        }
    });
    *row_px
}

/// Rounds up, so that the row is fully visible.
#[expect(
    clippy::cast_possible_truncation,
    reason = "a table of all events that are kept is some million pixels high"
)]
fn ceiled(px: f64) -> i32 {
    px.ceil() as i32
}

#[expect(
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "a height in pixels over another"
)]
fn whole(rows: f64) -> usize {
    rows as usize
}
