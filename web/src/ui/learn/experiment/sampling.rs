//! Running trials in short slices, between which the app draws and takes input.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use glassraft_experiments::{Experiment, Measure, Sample, Series, Summary};
use gloo::timers::callback::Interval;
use yew::prelude::*;

use crate::browser;
use crate::model::{Measured, Results};

/// How long trials run before the app may respond, in ms.
const SLICE_MS: f64 = 10.0;

/// The most trials in a slice, which ends it where the clock is coarse or stands still.
const MAX_SLICE_TRIALS: usize = 200;

/// How often a growing chart is drawn, in ms.
const REDRAW_MS: f64 = 150.0;

/// The most series that are remembered, which is enough for all experiments at once.
const MAX_REMEMBERED: usize = 128;

thread_local! {
    /// A cache of series, the latest last. Their measures depend on nothing else, so experiment pages, lessons and handouts share them.
    static REMEMBERED: RefCell<Vec<Rc<Growing>>> = RefCell::default();
}

struct Growing {
    series: Rc<Series>,
    sample: RefCell<Sample<Measure>>,
    spent_ms: Cell<f64>,
}

fn remembered(series: Series, trials: u32) -> Rc<Growing> {
    REMEMBERED.with_borrow_mut(|all| {
        let known = all
            .iter()
            .position(|it| *it.series == series && it.sample.borrow().size() == trials);
        let growing = match known {
            Some(index) => all.remove(index),
            None => Rc::new(Growing {
                series: Rc::new(series),
                sample: Sample::new(trials).into(),
                spent_ms: Cell::default(),
            }),
        };
        if all.len() == MAX_REMEMBERED {
            all.remove(0);
        }
        all.push(Rc::clone(&growing));
        growing
    })
}

pub(super) struct Sampling {
    experiment: Rc<Experiment>,
    all: Vec<Rc<Growing>>,
}

impl Sampling {
    pub(super) fn new(experiment: Rc<Experiment>) -> Self {
        let all = experiment
            .series()
            .into_iter()
            .map(|series| remembered(series, experiment.trials()))
            .collect();
        Self { experiment, all }
    }

    /// Runs one slice, and returns whether trials may be left. The series share time rather than trials, so that one whose
    /// elections never end does not hold up the others.
    pub(super) fn advance(&self) -> bool {
        let mut now_ms = browser::now_ms();
        let end_ms = now_ms + SLICE_MS;
        for _ in 0..MAX_SLICE_TRIALS {
            let open = self
                .all
                .iter()
                .filter(|it| !it.sample.borrow().is_complete());
            let Some(next) =
                open.min_by(|one, other| one.spent_ms.get().total_cmp(&other.spent_ms.get()))
            else {
                return false;
            };
            next.sample.borrow_mut().advance(&*next.series, || true);
            let before_ms = std::mem::replace(&mut now_ms, browser::now_ms());
            next.spent_ms
                .set(next.spent_ms.get() + (now_ms - before_ms).max(0.01));
            if now_ms >= end_ms {
                break;
            }
        }
        true
    }

    pub(super) fn results(&self) -> Results {
        let all = self.all.iter().enumerate().map(|(index, growing)| {
            let measures = growing.sample.borrow().measures().to_vec();
            Measured {
                index,
                series: Rc::clone(&growing.series),
                summary: Summary::of(&measures),
                measures,
            }
        });
        Results {
            experiment: Rc::clone(&self.experiment),
            all: all.collect(),
        }
    }
}

/// The results so far. The trials run for as long as the component is shown.
#[hook]
pub(super) fn use_results(experiment: &Rc<Experiment>) -> Rc<Results> {
    let sampling = use_memo(Rc::clone(experiment), |wanted| {
        let begun = Sampling::new(Rc::clone(wanted));
        // With one slice in advance, a line follows its slider without vanishing in between.
        begun.advance();
        begun
    });
    let drawn_at_ms = use_state(|| 0.0);
    let results = use_memo((Rc::clone(experiment), *drawn_at_ms), |_| {
        sampling.results()
    });
    use_effect_with(
        (Rc::clone(experiment), results.is_complete()),
        move |(_, is_complete)| {
            let mut due_ms = 0.0;
            // Unlike a chain of timeouts, an interval does not add the browser's minimum delay to each slice.
            let timer = (!is_complete).then(|| {
                Interval::new(0, move || {
                    if !sampling.advance() || browser::now_ms() >= due_ms {
                        due_ms = browser::now_ms() + REDRAW_MS;
                        drawn_at_ms.set(browser::now_ms());
                    }
                })
            });
            move || drop(timer)
        },
    );
    results
}
