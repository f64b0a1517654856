//! A chart as a picture, and its trials as a table for other programs.

use std::rc::Rc;

use glassraft_experiments::{Experiment, csv_header, csv_rows};
use yew::prelude::*;

use crate::browser;
use crate::model::Results;
use crate::texts::{self, experiment};
use crate::ui::shared::widgets::{Button, callback};
use crate::words::experiment::{description, settings, title};

/// The chart on the page as an SVG file.
pub(crate) fn chart_file(shown: &Experiment) -> Option<String> {
    let about = [
        description(shown),
        settings(shown),
        experiment::modelled().to_owned(),
        format!("#{}", shown.to_fragment()),
    ];
    browser::svg_file(
        ".experiment-chart > svg",
        ".point-tip",
        texts::language(),
        title(shown.kind()),
        &about.join("\n"),
    )
}

fn save(results: &Results, ending: &str, media_type: &str, text: &str) {
    let name = format!("glassraft-{}.{ending}", results.experiment.kind().name());
    browser::download(&name, media_type, text.as_bytes());
}

/// The buttons that save the results. They wait for the last trial, so that the same address always gives the same numbers.
pub(super) fn save_buttons(results: &Rc<Results>) -> Html {
    let svg = callback(results, |saved, _| {
        if let Some(file) = chart_file(&saved.experiment) {
            save(saved, "svg", "image/svg+xml", &file);
        }
    });
    let csv = callback(results, |saved, _| {
        let mut file = csv_header(saved.experiment.kind());
        file.extend(
            saved
                .all
                .iter()
                .map(|it| csv_rows(&it.series, &it.measures)),
        );
        save(saved, "csv", "text/csv", &file);
    });
    let disabled = !results.is_complete();
    html! {
        <div class="field-buttons">
            <Button test_id="chart-svg" label={experiment::save("SVG").text()} is_disabled={disabled} onclick={svg} />
            <Button test_id="chart-csv" label={experiment::save("CSV").text()} is_disabled={disabled} onclick={csv} />
        </div>
    }
}
