//! The experiments: charts in which every point is a run that one can open.
//!
//! [`sampling`] runs the trials in slices. [`curves`], [`costs`] and [`sites`] lay their results out as a [`drawing`], which
//! needs no browser, and [`chart`] shows that and opens its points.
//!
//! No plotting library is used. One in JavaScript, such as ECharts or Plotly, would take much of what is left of the
//! download's budget, and could not be tested natively. `plotters` writes a finished picture with fixed colours, whereas
//! ours follow the theme and the printer through the style sheet. Labels that avoid the lines and points that take the keyboard
//! would remain our work, so it would replace little more than [`scale`].

mod chart;
mod costs;
mod curves;
mod drawing;
mod labels;
mod page;
mod remaining_trials;
mod sampling;
mod saving;
mod scale;
mod settings;
mod sites;
mod table;
#[cfg(all(test, not(target_family = "wasm")))]
mod tests;
mod tile;
mod trial;

pub(crate) use chart::ExperimentChart;
pub(crate) use page::ExperimentPage;
pub(crate) use remaining_trials::finish_trials;
pub(crate) use saving::chart_file;
pub(crate) use tile::experiments_tile;
pub(crate) use trial::TrialBar;
