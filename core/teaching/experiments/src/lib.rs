//! Many runs from one start, with a measure of each.
//!
//! A trial is a pure function of its number. A [`Sample`] therefore keeps only the measures, and any trial can be run
//! again when the user opens it.
//!
//! An [`Experiment`] consists of [`Series`] of trials, and a [`Summary`] has the statistics of one.
//!
//! - `settings.rs`, `knob.rs`, `figure16.rs`: what can be set, the sliders, and the presets;
//! - `notation.rs`, `parameter.rs`, `span.rs`, `csv.rs`: experiments and their results as text;
//! - `failover.rs`, `cost.rs`, `sites.rs`: the trials, which share `cluster.rs` and `request.rs`.
#![cfg_attr(doc, doc = concat!("\n", include_str!("../README.md")))]

mod cluster;
mod cost;
mod csv;
mod experiment;
mod failover;
mod figure16;
mod knob;
mod notation;
mod parameter;
mod request;
mod sample;
mod series;
mod settings;
mod sites;
mod span;
mod summary;

pub use cost::Operation;
pub use csv::{csv_header, csv_rows};
pub use experiment::{Experiment, MAX_LINES};
pub use figure16::{Preset, Published};
pub use knob::Knob;
pub use notation::MAX_CHART_TRIALS;
pub use parameter::Parameter;
pub use sample::{Sample, Trials};
pub use series::{Case, OpenedTrial, Series};
pub use settings::{Kind, Settings, Start};
pub use span::{Span, ms};
pub use summary::{Measure, Point, Summary};
