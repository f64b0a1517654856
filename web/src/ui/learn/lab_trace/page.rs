//! The trace if it has been read, and otherwise the progress, the error or the offer to open one.

use std::rc::Rc;

use glassraft_component::component;
use yew::prelude::*;

use crate::browser::{TraceError, use_root_attribute, use_size};
use crate::session::{OpenTrace, Store, TraceState, use_store, use_view};
use crate::texts::{notice, teach, trace};
use crate::ui::cluster::views::{OverviewLayout, trace_columns, trace_indexes};
use crate::ui::shared::widgets::{FileButton, OnFile, Weight, phrase_html, use_lost_focus};

use super::findings::{english, findings, paragraph};
use super::overview::overview;
use super::steps::steps;

#[component]
pub(crate) fn TracePage() -> Html {
    use_root_attribute("data-document", true);
    let store = use_store();
    let open = use_view(|view| view.trace.clone());
    let panel = use_lost_focus();
    let pictures = use_node_ref();
    let width = use_size(&pictures).width;
    let place = match open.as_ref().map(|opened| &opened.state) {
        Some(TraceState::Shown(viewer, line)) => Some((Rc::clone(viewer), *line)),
        _ => None,
    };
    let current = place.and_then(|(viewer, line)| {
        let moment = viewer.moment(line, trace_columns(width), trace_indexes(width))?;
        Some((viewer, moment, line))
    });
    // The overview takes a pass through the whole test, so it is kept from step to step.
    let test = current
        .as_ref()
        .map(|(viewer, moment, _)| (Rc::clone(viewer), moment.lines.0));
    let whole = use_memo((test, OverviewLayout::slices(width)), |(of, slices)| {
        let (viewer, line) = of.as_ref()?;
        viewer.overview(*line, *slices).map(Rc::new)
    });
    let shown = current
        .zip((*whole).as_ref())
        .map(|((_, moment, line), chart)| {
            let parts = [
                overview(&store, chart, &moment, line, width),
                steps(&store, &moment, line, width),
            ];
            (findings(&store, &moment, line), Html::from_iter(parts))
        });
    let (verdict, course) =
        shown.unwrap_or_else(|| (waiting(&store, open.as_ref()), Html::default()));
    html! {
        <main class="hub lab-trace" data-testid="trace">
            <section class="card" data-testid="panel" tabindex="-1" ref={panel}>
                <p class="file-name">{ open.as_ref().map_or("", |opened| &opened.source.name) }</p>
                { verdict }
            </section>
            <section class="card"><div class="trace-steps" ref={pictures}>{ course }</div></section>
        </main>
    }
}

fn waiting(store: &Store, open: Option<&OpenTrace>) -> Html {
    let alert = |reason: Html| html! { <div class="problem" role="alert" data-testid="trace-error">{ reason }</div> };
    let (headline, content) = match open.map(|opened| &opened.state) {
        Some(TraceState::Reading(part)) => {
            let progress =
                html! { <progress value={part.to_string()} aria-label={trace::reading()} /> };
            return html! { <><h2>{ trace::reading() }</h2>{ progress }</> };
        }
        Some(TraceState::Failed(error)) => (trace::unreadable(), alert(reason_of(error))),
        _ => (trace::title(), paragraph(trace::drop().into())),
    };
    html! {
        <>
            <h2>{ headline }</h2>
            { content }
            <FileButton test_id="open-trace" input_test_id="trace-file" label={teach::open_file()} weight={Weight::Primary}
                on_file={OnFile::Unread(store.open_file())} />
        </>
    }
}

fn reason_of(error: &TraceError) -> Html {
    match error {
        TraceError::NotLoaded => trace::not_loaded().into(),
        TraceError::Unreadable => notice::unreadable_file().into(),
        TraceError::Refused(refusal) => {
            let hint = refusal
                .needs_field
                .then(|| paragraph(phrase_html(&trace::name_field())));
            let reason = english(&notice::problem(&refusal.reason).text());
            [reason].into_iter().chain(hint).collect()
        }
    }
}
