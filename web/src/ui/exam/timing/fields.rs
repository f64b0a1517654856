//! A field for each node and each link. A change rewrites the line, which thereby teaches its syntax.

use glassraft_base::{Micros, NodeId};
use glassraft_lessons::timing::{Timing, ms};
use glassraft_logs::MAX_ROWS;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::session::{Store, TableCommand};
use crate::texts::{exam, log_table};
use crate::ui::shared::widgets::Select;

pub(super) fn fields(store: &Store, timing: &Timing) -> Html {
    // `subject` begins the clause that sets the field, and `without` ends it if the field is emptied.
    let field = |subject: String,
                 times: &[Micros],
                 without: &'static str,
                 placeholder: &'static str| {
        let value = times.iter().copied().map(ms).collect::<Vec<_>>().join(" ");
        let label = subject.replace('-', " ↔ ").replace('>', " → ");
        let test_id = format!("timing-{subject}");
        let before = timing.clone();
        let onchange = store.on(move |event: Event| {
            let typed = event.target_unchecked_into::<HtmlInputElement>().value();
            let clause = format!(
                "{subject} {}",
                if typed.trim().is_empty() {
                    without
                } else {
                    &typed
                }
            );
            // A clause that cannot be parsed is appended to the line as it is, so that the error is reported there.
            let changed = before.with_clause(&clause);
            TableCommand::Time(
                changed.map_or_else(|_| format!("{before}; {clause}"), |read| read.to_string()),
            )
        });
        html! {
            <label>
                { label }<input data-testid={test_id} inputmode="decimal" autocomplete="off" {value} {placeholder} {onchange} />
            </label>
        }
    };
    let nodes: Vec<NodeId> = timing.table().nodes().collect();
    let mut timeouts = Vec::new();
    let mut delays = Vec::new();
    for &from in &nodes {
        let own = if timing.is_down(from) {
            &[]
        } else {
            timing.timeouts(from)
        };
        let is_leader = own.is_empty() && !timing.is_down(from);
        let placeholder = if is_leader {
            log_table::leads()
        } else {
            log_table::down()
        };
        timeouts.push(field(from.to_string(), own, "down", placeholder));
        for &to in nodes
            .iter()
            .filter(|to| !timing.is_down(from) && !timing.is_down(**to))
        {
            let delay = timing.delay(from, to);
            let sign = if delay == timing.delay(to, from) {
                '-'
            } else {
                '>'
            };
            if from < to || sign == '>' {
                delays.push(field(
                    format!("{from}{sign}{to}"),
                    delay.as_slice(),
                    "cut",
                    "✕",
                ));
            }
        }
    }
    let options: Vec<_> = (1..=MAX_ROWS)
        .map(|count| (count.to_string(), count.to_string()))
        .collect();
    let before = timing.clone();
    let on_select =
        store.on(move |place: usize| TableCommand::Time(before.resized(place + 1).to_string()));
    html! {
        <div class="timing-fields">
            <label class="labelled">
                { exam::nodes() }<Select test_id="timing-nodes" {options} selected={Some(nodes.len() - 1)} {on_select} />
            </label>
            <fieldset><legend>{ exam::timeouts() }</legend>{ for timeouts }</fieldset>
            if !delays.is_empty() { <fieldset><legend>{ exam::delays() }</legend>{ for delays }</fieldset> }
        </div>
    }
}
