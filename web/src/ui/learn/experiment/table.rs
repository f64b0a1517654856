//! The numbers below a chart, each with the way into its run.

use std::rc::Rc;

use glassraft_experiments::Kind;
use yew::prelude::*;

use crate::model::Results;
use crate::session::{ExperimentCommand, Store};
use crate::texts::experiment;
use crate::ui::shared::widgets::{Button, Weight};
use crate::words::experiment::{Cell, Table};

use super::drawing::toned;

/// A piece of a line, with its colour and dashes.
pub(super) fn swatch(line: usize) -> Html {
    html! {
        <svg class="trial-chart line-swatch" aria-hidden="true">
            <line class={toned("curve", line)} x2="100%" y1="50%" y2="50%" />
        </svg>
    }
}

pub(super) fn numbers(store: &Store, results: &Results, table: &Table) -> Html {
    let kind = results.experiment.kind();
    let cell = |shown: &Cell| {
        let watch = |trial| {
            store.on_click(ExperimentCommand::Watch(
                Rc::clone(&results.experiment),
                trial,
            ))
        };
        html! {
            <td>
                if let Some(onclick) = shown.trial.map(watch) {
                    <Button test_id="watch-trial" label={shown.text.clone()} weight={Weight::Link} title={experiment::watch()}
                        {onclick} />
                } else {
                    { &shown.text }
                }
                { for shown.remarks.iter().map(|remark| html! { <>{ " " }<small>{ remark }</small></> }) }
            </td>
        }
    };
    let rows = table.rows.iter().enumerate().map(|(line, (name, cells))| html! {
        <tr>
            <th scope="row" class={toned("line-name", line)}>if kind != Kind::DataCentres { { swatch(line) } }{ name }</th>
            { for cells.iter().map(cell) }
        </tr>
    });
    html! {
        <div class="experiment-numbers" data-kind={kind.name()}>
            <table data-testid="experiment-table">
                <thead><tr>{ for table.columns.iter().map(|name| html! { <th scope="col">{ name }</th> }) }</tr></thead>
                <tbody>{ for rows }</tbody>
            </table>
        </div>
    }
}
