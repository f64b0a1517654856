//! The titles, labels and tables of the experiments.

mod amounts;
mod labels;
mod table;

pub use amounts::{exact_time, percent, rounded_time};
pub use labels::{
    description, failure, knob_name, knob_value, line_name, line_remark, operation, point,
    published, settings, sites, title, trial,
};
pub use table::{Cell, Table, table};
