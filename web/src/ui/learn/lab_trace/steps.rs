//! The current line, the controls that move to another one, and the two pictures.

use glassraft_traces::{Cell, Moment};
use icondata_core::Icon;
use icondata_lu::{LuChevronLeft, LuChevronRight};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::session::{Store, TraceCommand};
use crate::texts::{duration, logs_view, playback, sequence, trace};
use crate::ui::cluster::views::{trace_diagram, trace_logs};
use crate::ui::shared::widgets::Button;

use super::findings::english;
use super::legend::{roles, with_legend};

pub(super) fn steps(store: &Store, moment: &Moment, line: u32, width: f64) -> Html {
    // A disabled button would lose the focus.
    let step = |by: i32,
                test_id: &'static str,
                sign: Icon,
                label: &'static str,
                is_possible: bool| {
        html! {
            <Button {test_id} {label} icon={sign} is_icon_only=true is_idle={!is_possible} repeats=true
                onclick={store.on_click(TraceCommand::Step(by))} />
        }
    };
    let onchange = store.on(move |event: Event| {
        let field = event.target_unchecked_into::<HtmlInputElement>();
        let wanted = field.value().trim().parse().unwrap_or(line);
        // If the line stays the same, nothing else would replace what was typed.
        field.set_value(&line.to_string());
        TraceCommand::GoTo(wanted.max(1))
    });
    let mut marks = vec![
        ("logged", trace::applied()),
        ("logged unapplied", trace::not_applied()),
        ("logged requested", trace::named()),
        ("unknown", trace::unknown()),
    ];
    if moment
        .rows
        .iter()
        .any(|row| row.cells.contains(&Cell::Snapshot))
    {
        marks.push(("unknown covered", logs_view::snapshot()));
    }
    let mut arrows = roles();
    arrows.extend([
        ("arrow vote", "RequestVote"),
        ("arrow entries", "AppendEntries"),
        ("previous", "prevLogIndex"),
        ("arrow yes", trace::accepted()),
        ("arrow no", sequence::rejected()),
        ("lost", sequence::lost()),
        ("entered", sequence::new_term()),
        ("save", trace::saves()),
        ("apply", trace::applies()),
    ]);
    let logs = trace_logs(moment, logs_view::label());
    let diagram = trace_diagram(moment, line, width, &store.on(TraceCommand::GoTo));
    html! {
        <>
            <div class="trace-controls">
                { step(-1, "trace-back", LuChevronLeft, playback::step_back(), moment.can_step.0) }
                { step(1, "trace-step", LuChevronRight, playback::step(), moment.can_step.1) }
                <label>
                    { trace::line() }
                    <input data-testid="trace-line" inputmode="numeric" autocomplete="off" value={line.to_string()} {onchange} />
                    <span>{ format!("/ {} · {}", moment.last_line, duration(moment.at_us)) }</span>
                </label>
                <div role="status" data-testid="trace-text">{ english(&moment.text) }</div>
            </div>
            { for [with_legend(diagram, &arrows), with_legend(logs, &marks)] }
        </>
    }
}
