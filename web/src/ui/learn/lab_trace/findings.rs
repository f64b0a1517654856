//! The panel with the verdict on one test.

use glassraft_traces::{Finding, ListedTest, Moment, Outcome, Section};
use yew::prelude::*;

use crate::browser;
use crate::model::Mistake;
use crate::session::{Store, TraceCommand};
use crate::texts::trace;
use crate::ui::shared::widgets::Select;

pub(super) fn findings(store: &Store, moment: &Moment, line: u32) -> Html {
    let mut parts = vec![test_choice(store, moment)];
    let test = &moment.tests[moment.test];
    parts.extend(test.outcome.map(outcome));
    for same in moment
        .findings
        .chunk_by(|one, next| one.section == next.section)
    {
        let content = same
            .iter()
            .map(|found| finding(store, found, line))
            .collect();
        parts.push(match same[0].section {
            Section::FirstDeparture => headed(trace::first_departure(), content),
            Section::LaterDepartures => folded(trace::later(), content),
            Section::Violation => headed(trace::first_violation(), content),
            Section::Observation if same[0].is_possibility => {
                headed(trace::possible_cause(), content)
            }
            Section::Observation => headed(trace::observation(), content),
            Section::MoreObservations => folded(trace::more_observations(), content),
        });
    }
    let limits = moment.limits.iter().map(|limit| english(limit)).collect();
    if moment.findings.is_empty() {
        parts.push(headed(trace::clean(), limits));
        return Html::from_iter(parts);
    }
    if !test.is_faulty {
        parts.push(paragraph(trace::clean().into()));
    } else if moment
        .findings
        .iter()
        .all(|it| it.section != Section::Violation)
    {
        parts.push(paragraph(trace::no_violation().into()));
    }
    parts.push(folded(trace::limits(), limits));
    Html::from_iter(parts)
}

fn outcome(of_test: Outcome) -> Html {
    let (class, text) = match of_test {
        Outcome::Failed => ("test-outcome", trace::failed()),
        Outcome::Unfinished => ("test-outcome", trace::unfinished()),
        Outcome::Passed => ("test-outcome has-passed", trace::passed()),
    };
    html! { <p {class} data-testid="trace-outcome">{ text }</p> }
}

fn test_label(test: &ListedTest) -> String {
    let mut name = test.name.clone();
    if name.is_empty() {
        name = trace::numbered_test(test.number).text();
    }
    let label = match test.outcome {
        Some(Outcome::Failed) => trace::failed_test(name),
        Some(Outcome::Unfinished) => trace::unfinished_test(name),
        _ if test.is_faulty => trace::faulty_test(name),
        _ if test.has_observations => trace::observed_test(name),
        Some(Outcome::Passed) => trace::passed_test(name),
        None => return name,
    };
    label.text()
}

/// The menu of a trace's tests; nothing if the trace has only one test without a name.
fn test_choice(store: &Store, moment: &Moment) -> Html {
    if let [only] = &moment.tests[..] {
        return english(&only.name);
    }
    let mut options = Vec::new();
    let mut lines = Vec::new();
    for test in &moment.tests {
        options.push((test.number.to_string(), test_label(test)));
        lines.push(test.line);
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
            { for [&found.title, &found.text, &found.explanation].map(|text| english(text)) }
            if found.is_possibility { <p class="possibility">{ trace::possibility() }</p> }
            if let Some(href) = link { <a {href} data-testid="trace-change">{ trace::see_change() }</a> }
        </div>
    }
}

fn headed(heading: &'static str, content: Html) -> Html {
    Html::from_iter([html! { <h2>{ heading }</h2> }, content])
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
