//! The charts and tables, without a browser.

use std::rc::Rc;

use glassraft_experiments::Knob;

use crate::browser::Size;
use crate::model::Results;
use crate::words::experiment::{line_name, line_remark, percent, rounded_time, table};

use super::chart::draw;
use super::sampling::Sampling;

const EXPERIMENTS: [&str; 9] = [
    "failover trials=1",
    "figure-16-top trials=6",
    "figure-16-bottom trials=20",
    "failover timeout=150..150 trials=2",
    "failover timeout=2..4/30000..60000 delay=0/100..900 nodes=3/9 down=1/4 disk=0/7.5 trials=4",
    "write-cost trials=3",
    "write-cost delay=0 disk=0 slow=0 trials=1",
    "data-centres trials=3",
    "data-centres nodes=9 distance=1000 trials=1",
];

fn results_of(line: &str) -> Results {
    let sampling = Sampling::new(Rc::new(line.parse().expect(line)));
    while sampling.advance() {}
    sampling.results()
}

/// On a phone and on a projector, no text covers another, and all texts and points are inside the chart.
#[test]
fn charts_are_legible() {
    for line in EXPERIMENTS {
        let results = results_of(line);
        for (width, height) in [
            (0.0, 0.0),
            (390.0, 200.0),
            (360.0, 380.0),
            (870.0, 300.0),
            (1400.0, 700.0),
        ] {
            let drawing = draw(&results, Size { width, height });
            let is_inside = |(x, y)| {
                (-0.01..drawing.width + 0.01).contains(&x) && (0.0..drawing.height).contains(&y)
            };
            for (index, area) in drawing.taken.iter().enumerate() {
                assert!(
                    is_inside(area.at(0.0, 0.0)) && is_inside(area.at(1.0, 1.0)),
                    "{line} at {width}: {area:?}"
                );
                assert!(
                    !drawing.taken[..index]
                        .iter()
                        .any(|other| other.overlaps(*area)),
                    "{line} at {width}: {area:?}"
                );
            }
            assert!(
                drawing
                    .spots
                    .iter()
                    .flatten()
                    .all(|(place, _)| is_inside(*place)),
                "{line}"
            );
        }
    }
}

/// A time in the table is that of the trial which it opens.
#[test]
fn a_time_opens_its_own_trial() {
    for line in EXPERIMENTS {
        let results = results_of(line);
        for cell in table(&results)
            .rows
            .into_iter()
            .flat_map(|(_, cells)| cells)
        {
            if cell.text.ends_with("ms")
                && let Some(trial) = cell.trial
            {
                match results.all[trial.series]
                    .series
                    .open(trial.number)
                    .measure
                    .time_us
                {
                    Some(time_us) => assert_eq!(cell.text, rounded_time(time_us), "{line}"),
                    None => assert!(cell.text.starts_with("over"), "{line}"),
                }
            }
        }
    }
}

/// Trials without a leader are named, and each has its point.
#[test]
fn unfinished_trials_are_shown() {
    let results = results_of("failover timeout=150..150/150..300 trials=3");
    assert!(
        line_remark(&results.all[0]).is_some_and(|remark| remark.starts_with("no leader within"))
    );
    assert_eq!(line_remark(&results.all[1]), None);
    assert!(
        draw(&results, Size::default())
            .spots
            .iter()
            .all(|spots| spots.len() == 3)
    );
}

/// A kept line does not run again when another one changes, and the two are named by their difference.
#[test]
fn a_kept_line_keeps_its_trials() {
    let two = results_of("failover trials=5")
        .experiment
        .with_line_added(0)
        .with_knob(1, Knob::Nodes, 7);
    assert_eq!(
        [0, 1].map(|line| line_name(&two, line)),
        ["5 nodes", "7 nodes"]
    );
    assert_eq!(Sampling::new(Rc::new(two)).results().progress(), (5, 10));
}

/// Rounding never turns a rare event into none.
#[test]
fn rare_events_keep_their_digits() {
    let shares =
        [0, 1, 687, 9_999, 10_000].map(|part| percent(part, 10_000).replace('\u{a0}', " "));
    assert_eq!(shares, ["0 %", "0.01 %", "6.9 %", "99.99 %", "100 %"]);
}
