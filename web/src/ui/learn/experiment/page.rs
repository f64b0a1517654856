//! The page of an experiment: its chart and table, beside its settings.

use std::rc::Rc;

use glassraft_component::component;
use glassraft_experiments::{Experiment, Kind, Start};
use yew::prelude::*;

use crate::browser::use_size;
use crate::model::Results;
use crate::session::use_store;
use crate::texts::numbers::grouped;
use crate::texts::{Phrase, experiment, phrase};
use crate::ui::shared::widgets::{Alone, PtrEq, use_lost_focus};
use crate::words::experiment::{description, table, title};

use super::chart::Chart;
use super::sampling::use_results;
use super::saving::save_buttons;
use super::settings::Settings;
use super::table::numbers;

#[derive(PartialEq, Properties)]
pub(crate) struct ExperimentPageProps {
    pub(crate) shown: Rc<Experiment>,
    /// Whether the experiment stands below the header, rather than on a projector or in a frame.
    pub(crate) is_full: bool,
}

#[component]
pub(crate) fn ExperimentPage(props: &ExperimentPageProps) -> Html {
    let results = use_results(&props.shown);
    let (done, planned) = results.progress();
    let progress = phrase!(
        experiment::Progress,
        part = grouped(done.into()),
        all = grouped(planned.into()),
        seed = props.shown.seed().to_string()
    );
    let content = html! {
        <>
            <Figure results={PtrEq(Rc::clone(&results))} />
            <section class="card experiment-settings" data-testid="panel" tabindex="-1">
                <Settings shown={Rc::clone(&props.shown)} />
                <p class="experiment-note" data-testid="experiment-progress">{ progress.text() }</p>
                { save_buttons(&results) }
            </section>
        </>
    };
    html! { if props.is_full { <main class="experiment">{ content }</main> } else { <Alone class="experiment">{ content }</Alone> } }
}

#[derive(PartialEq, Properties)]
struct FigureProps {
    results: PtrEq<Results>,
}

#[component]
fn Figure(props: &FigureProps) -> Html {
    let store = use_store();
    let card = use_lost_focus();
    let room = use_node_ref();
    let results = &props.results;
    let size = use_size(&room);
    let kind = results.experiment.kind();
    let figures = table(results);
    let hint = if kind == Kind::DataCentres {
        experiment::click_row()
    } else {
        experiment::click_point()
    };
    let mut note = Phrase::from(experiment::modelled()).then(figures.legend);
    let lines = results.experiment.lines();
    if lines.iter().any(|line| line.start == Start::Paper) {
        note = note.then(experiment::short_logs());
    }
    if results
        .all
        .iter()
        .any(|it| !it.series.published().is_empty())
    {
        note = note.then(experiment::assumed());
    }
    html! {
        <section class="card experiment-figure" data-testid="experiment" tabindex="-1" ref={card}>
            <h2>{ title(kind) }</h2>
            <p>{ Phrase::from(description(&results.experiment)).then(hint).text() }</p>
            <div class="experiment-chart" ref={room}>if size.width > 0.0 { <Chart results={results.clone()} {size} /> }</div>
            { numbers(&store, results, &figures) }
            <p class="experiment-note" data-testid="experiment-note">{ note.text() }</p>
        </section>
    }
}
