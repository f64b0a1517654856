//! The panel with the verdict on one test.

use glassraft_traces::{Finding, Moment};
use yew::prelude::*;

use crate::browser;
use crate::model::Mistake;
use crate::session::{Store, TraceCommand};
use crate::texts::trace;
use crate::ui::widgets::Select;

pub(super) fn findings(store: &Store, moment: &Moment, line: u32) -> Html {
    let one = |found: &Finding| finding(store, found, line);
    let mut departures = moment.departures.iter().map(one);
    let limits = || moment.limits.iter().map(|limit| english(limit)).collect();
    let mut parts = vec![test_choice(store, moment)];
    if let Some(first) = departures.next() {
        parts.extend([heading(trace::first_departure()), first]);
    }
    match &moment.violation {
        Some(violation) => parts.extend([heading(trace::first_violation()), one(violation)]),
        None if moment.departures.is_empty() => {
            parts.extend([heading(trace::clean()), limits()]);
            return Html::from_iter(parts);
        }
        None => parts.push(paragraph(trace::no_violation().into())),
    }
    if moment.departures.len() > 1 {
        parts.push(folded(trace::later(), departures.collect()));
    }
    parts.push(folded(trace::limits(), limits()));
    Html::from_iter(parts)
}

/// Nothing if the trace has only one test without a name.
fn test_choice(store: &Store, moment: &Moment) -> Html {
    if let [(only, _)] = &moment.tests[..] {
        return english(only);
    }
    let (mut options, mut lines) = (Vec::new(), Vec::new());
    for (place, (name, line)) in moment.tests.iter().enumerate() {
        let mut text = name.clone();
        if text.is_empty() {
            text = trace::numbered_test(place + 1).text();
        }
        if moment.faulty_tests.contains(&place) {
            text = trace::faulty_test(text).text();
        }
        options.push((place.to_string(), text));
        lines.push(*line);
    }
    let on_select = store.on(move |place: usize| TraceCommand::GoTo(lines[place]));
    html! { <Select test_id="trace-test" label={trace::test()} {options} selected={Some(moment.test)} {on_select} /> }
}

fn finding(store: &Store, found: &Finding, line: u32) -> Html {
    let change = Mistake::all().find(|mistake| mistake.name() == found.change);
    let link = change.map(|mistake| browser::with_own_language(&mistake.to_fragment()));
    html! {
        <div class="finding" data-testid="trace-finding">
            <button type="button" data-testid="to-finding" aria-current={(found.line == line).then_some("step")}
                onclick={store.on_click(TraceCommand::GoTo(found.line))}>{ trace::at_line(found.line).text() }</button>
            { for [&found.title, &found.text, &found.demand].map(|text| english(text)) }
            if let Some(href) = link { <a {href} data-testid="trace-change">{ trace::see_change() }</a> }
        </div>
    }
}

fn heading(text: &'static str) -> Html {
    html! { <h2>{ text }</h2> }
}

fn folded(summary: &'static str, content: Html) -> Html {
    html! { <details><summary>{ summary }</summary>{ content }</details> }
}

pub(super) fn paragraph(content: Html) -> Html {
    html! { <p>{ content }</p> }
}

/// A text of the checker.
pub(super) fn english(text: &str) -> Html {
    html! { <p lang="en">{ text }</p> }
}
