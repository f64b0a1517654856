//! A picture for a file or a phone is drawn only once, so it waits for all its trials.

use std::rc::Rc;

use glassraft_experiments::Experiment;

use crate::browser;

use super::sampling::Sampling;

/// Runs the remaining trials for as long as they are wanted. Meanwhile, the app draws and takes input.
pub(crate) async fn finish_trials(experiment: Rc<Experiment>, is_wanted: impl Fn() -> bool) {
    let sampling = Sampling::new(experiment);
    while is_wanted() && sampling.advance() {
        browser::next_task().await;
    }
}
