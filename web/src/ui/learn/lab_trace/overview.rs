//! The overview of the whole test, which is also a slider for the current line.

use std::rc::Rc;

use glassraft_traces::{Lane, Moment, Overview};
use web_sys::Element;
use yew::prelude::*;

use crate::session::{Store, TraceCommand};
use crate::texts::{duration, nodes, sequence, trace};
use crate::ui::cluster::views::OverviewLayout;

use super::legend::{Meaning, roles, with_legend};

pub(super) fn overview(
    store: &Store,
    whole: &Rc<Overview>,
    moment: &Moment,
    line: u32,
    width: f64,
) -> Html {
    let (first, last) = moment.lines;
    let clicked = Rc::clone(whole);
    let keyed = Rc::clone(whole);
    let onclick = going_to(store, move |event: MouseEvent| {
        line_of_click(
            &event,
            OverviewLayout {
                overview: &clicked,
                width,
            },
        )
    });
    let onkeydown = going_to(store, move |event: KeyboardEvent| {
        let wanted = match event.key().as_str() {
            _ if event.ctrl_key() || event.alt_key() || event.meta_key() => return None,
            "ArrowUp" => keyed.next_change(line, false).unwrap_or(first),
            "ArrowDown" => keyed.next_change(line, true).unwrap_or(last),
            "PageUp" => keyed.next_tenth(line, false).unwrap_or(first),
            "PageDown" => keyed.next_tenth(line, true).unwrap_or(last),
            "Home" => first,
            "End" => last,
            _ => return None,
        };
        event.prevent_default();
        Some(wanted)
    });
    let layout = OverviewLayout {
        overview: whole,
        width,
    };
    let spoken = format!(
        "{}, {}",
        trace::at_line(line).text(),
        duration(moment.at_us)
    );
    let slider = html! {
        <div class="trace-overview" data-testid="trace-overview" role="slider" tabindex="0" aria-label={trace::overview()}
            title={trace::overview_hint()} aria-valuemin={first.to_string()} aria-valuemax={last.to_string()}
            aria-valuenow={line.to_string()} aria-valuetext={spoken} {onclick} {onkeydown}>{ layout.draw(&moment.findings, line) }</div>
    };
    with_legend(slider, &legend(whole))
}

/// Goes to the line that an event asks for, if any.
fn going_to<E: 'static>(store: &Store, wanted: impl Fn(E) -> Option<u32> + 'static) -> Callback<E> {
    let go_to = store.on(TraceCommand::GoTo);
    Callback::from(move |event| {
        if let Some(line) = wanted(event) {
            go_to.emit(line);
        }
    })
}

fn line_of_click(event: &MouseEvent, layout: OverviewLayout<'_>) -> Option<u32> {
    let target = event.target_dyn_into::<Element>()?;
    let hit = target.closest("[data-line], .trace-overview").ok()??;
    if let Some(line) = hit.get_attribute("data-line") {
        return line.parse().ok();
    }
    let area = hit.get_bounding_client_rect();
    layout.line_at(
        f64::from(event.client_x()) - area.left(),
        f64::from(event.client_y()) - area.top(),
    )
}

/// The roles, and the marks that this test has.
fn legend(whole: &Overview) -> Vec<Meaning> {
    let mut all = roles();
    let mut add = |class, meaning, count: fn(&Lane) -> usize| {
        if whole.lanes.iter().any(|lane| count(lane) > 0) {
            all.push((class, meaning));
        }
    };
    add("entered", sequence::new_term(), |it| it.terms.len());
    add("has-crashed", nodes::crashed(), |it| it.crashes.len());
    add("unreachable", trace::unreachable(), |it| {
        it.unreachable.len()
    });
    add("unanswered", trace::open_handler(), |it| {
        it.open_handlers.len()
    });
    add("rejections", trace::rejects(), |it| it.rejections.len());
    add("commits", trace::commits(), |it| it.commits.len());
    add("apply", trace::applies_index(), |it| it.applies.len());
    all
}
