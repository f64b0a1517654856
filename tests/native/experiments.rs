//! The three experiments, compared with published figures, with arithmetic, and with the runs behind their points.

use glassraft_experiments::{
    Case, Experiment, Kind, Measure, Operation, Preset, Published, Sample, Series, Summary,
    Trials as _,
};
use glassraft_run::Run;
use glassraft_sample::sample_size;
use glassraft_share::{Start, link};
use glassraft_world::{Action, EventId, EventKind, NodeEvent, ProgramEvent};

fn read(line: &str) -> Experiment {
    line.parse()
        .unwrap_or_else(|reason| panic!("{line}: {reason}"))
}

fn summarise(series: &Series, trials: u32) -> Summary {
    let mut sample = Sample::new(trials);
    while !sample.is_complete() {
        sample.advance(series, || true);
    }
    Summary::of(sample.measures())
}

fn failover(settings: &str, trials: u32) -> Summary {
    summarise(&read(&format!("failover {settings}")).series()[0], trials)
}

/// The probability of a split vote in Ongaro's dissertation. The delay is a fraction of the range of timeouts.
fn split_vote_probability(nodes: i32, up: i32, delay: f64) -> f64 {
    let choices = |k| {
        (1..=k)
            .map(|i| f64::from(up - k + i) / f64::from(i))
            .product::<f64>()
    };
    (up - nodes / 2..=up)
        .map(|k| choices(k) * delay.powi(k) * (1.0 - delay).powi(up - k))
        .sum()
}

/// With 3 to 9 nodes and any minority down, the rate is within 3.5 standard errors of the formula.
#[test]
fn split_votes_follow_ongaros_formula() {
    const TRIALS: u32 = 500;
    assert!((split_vote_probability(5, 4, 0.2) - 0.181).abs() < 0.001);
    for nodes in (3..=9).take(sample_size(3, 7)) {
        for down in 1..=(nodes - 1) / 2 {
            let expected = split_vote_probability(nodes, nodes - down, 0.2);
            let settings = format!("nodes={nodes} down={down} delay=30 seed={nodes}{down}");
            let found = failover(&settings, TRIALS).split_vote_rate();
            let error = (expected * (1.0 - expected) / f64::from(TRIALS)).sqrt();
            assert!(
                (found - expected).abs() < 3.5 * error,
                "{settings}: {found}, not {expected}"
            );
        }
    }
}

/// Both means are within 10 % of those that Ongaro simulated.
#[test]
fn a_wide_area_network_has_ongaros_means() {
    for (down, expected_us) in [(1, 475_000), (2, 650_000)] {
        let found = failover(&format!("down={down} timeout=300..600 delay=30..40"), 1_000);
        let mean_us = found.mean_us().unwrap();
        assert_eq!(found.unfinished, 0);
        assert!(
            mean_us.abs_diff(expected_us) < expected_us / 10,
            "{mean_us}"
        );
    }
}

/// The presets stay near the paper's figures, which no other settings claim.
#[test]
fn figure_16_resembles_the_papers() {
    let mut compared = 0;
    for series in Preset::ALL.iter().flat_map(|it| it.experiment().series()) {
        for figure in series.published() {
            compared += 1;
            let found = |trials| summarise(&series, trials);
            let (ours_us, theirs_us) = match *figure {
                Published::Median(us) => (found(300).median().unwrap().time_us, us),
                Published::Mean(us) => (found(300).mean_us().unwrap(), us),
                Published::Slowest(us) => (found(1_000).slowest().unwrap().time_us, us),
                Published::Over(us) => {
                    assert_eq!((found(10).unfinished, series.limit_us()), (10, us));
                    continue;
                }
            };
            assert!(
                (theirs_us / 2..theirs_us * 3 / 2).contains(&ours_us),
                "{figure:?}: {ours_us}"
            );
        }
    }
    assert_eq!(compared, 5);
    assert!(
        read("figure-16-top nodes=7")
            .series()
            .iter()
            .all(|it| it.published().is_empty())
    );
}

/// On the same network, only timeouts that are too short depose a working leader.
#[test]
fn short_timeouts_cause_needless_elections() {
    assert!(failover("timeout=12..24 delay=2..15", 100).disturbed > 30);
    assert_eq!(failover("timeout=150..300 delay=2..15", 100).disturbed, 0);
}

/// Measures a run anew from its whole trace, apart from the messages.
fn measure_of(run: &Run, series: &Series) -> Measure {
    let mut start_us = 0;
    let mut response_us = None;
    let mut victories = Vec::new();
    let mut last_term = 0;
    for (_, traced) in run.trace().since(EventId(0)) {
        match &traced.kind {
            EventKind::Acted { action, .. } if matches!(**action, Action::Crash { .. }) => {
                start_us = traced.at;
            }
            EventKind::Program { event, .. } => match event {
                ProgramEvent::Started(_) => start_us = traced.at,
                ProgramEvent::Printed(output)
                    if output.outcome.is_some_and(|it| !it.is_failure()) =>
                {
                    response_us = Some(traced.at - start_us);
                }
                _ => {}
            },
            EventKind::Node {
                node,
                event:
                    NodeEvent::Became {
                        term: term @ 2..,
                        leader,
                        ..
                    },
            } => {
                last_term = last_term.max(*term);
                victories.extend((*leader == Some(*node)).then_some((traced.at - start_us, *term)));
            }
            _ => {}
        }
    }
    if series.case() != Case::Failover {
        return Measure {
            time_us: response_us,
            ..Measure::default()
        };
    }
    Measure {
        time_us: victories.first().map(|(us, _)| *us),
        messages: 0,
        is_split_vote: victories.iter().all(|(_, term)| *term != 2),
        needless_elections: victories
            .first()
            .map_or(0, |(_, term)| (last_term - term).try_into().unwrap()),
    }
}

/// Through its link, each trial shows its measure to the microsecond, even at the limits of the settings.
#[test]
fn each_point_is_a_run() {
    for line in [
        "failover trials=10 nodes=3/4/9 down=1/1/4",
        "failover trials=20 timeout=12..24 delay=7.5/2..15/3..8 disk=0/0/0..4",
        "failover trials=2 timeout=2/2..60000/60000 delay=0/1500/0..1500 start=paper",
        "figure-16-top trials=3",
        "figure-16-bottom trials=5 nodes=8 down=3",
        "write-cost trials=1",
        "write-cost trials=1 delay=1500 disk=1500 slow=1500",
        "data-centres trials=3",
        "data-centres trials=1 nodes=4 delay=0 disk=0 distance=0",
        "data-centres trials=1 nodes=9 delay=0..1500 disk=1500 distance=1500",
    ] {
        let experiment = read(line);
        for series in experiment.series() {
            for number in 0..experiment.trials() {
                let trial = series.open(number);
                let plotted = series.measure(number);
                let address = link::encode(trial.run.recording()).unwrap();
                let mut run =
                    Run::replay(&link::decode(&address, Start::default()).unwrap()).unwrap();
                run.advance(trial.end_us + plotted.time_us.map_or(0, |_| series.watch_us()));
                let expected = Measure {
                    messages: 0,
                    ..plotted
                };
                assert_eq!(measure_of(&run, &series), expected, "{line}: {address}");
            }
        }
    }
}

/// With fixed times, a request takes one round trip to the fastest majority, and two messages for each follower.
#[test]
fn requests_cost_what_arithmetic_says() {
    for (delay, disk, slow) in [(10, 3, 50), (0, 0, 0), (700, 1_500, 1_500)] {
        for series in read(&format!("write-cost delay={delay} disk={disk} slow={slow}")).series() {
            let nodes = u32::from(series.settings().nodes);
            let trip = if nodes > 1 { 2 * delay } else { 0 };
            let all = 2 * (nodes - 1);
            let (time_ms, messages) = match (series.case(), nodes) {
                (Case::Cost(Operation::LocalRead), _) => (0, 0),
                (Case::Cost(Operation::LinearizableRead), _) => (trip, all),
                (Case::Cost(Operation::SlowMajority), _)
                | (Case::Cost(Operation::SlowFollower), 2) => (trip + 2 * slow + disk, all),
                _ => (trip + disk, all),
            };
            let found = series.measure(0);
            assert_eq!(
                (found.time_us, found.messages),
                (Some(time_ms * 1_000), messages),
                "{:?}, {nodes} nodes",
                series.case()
            );
        }
    }
}

/// A write stays within a site that has a majority, and only three sites survive the loss of any one.
#[test]
fn three_sites_survive_each_failure_at_a_price() {
    let near = Some(4_000);
    let far = Some(62_000);
    for (nodes, expected) in [
        (5, [near, None, near, None, near, far, far, far, far]),
        (6, [near, None, far, None, None, far, far, far, far]),
    ] {
        let all = read(&format!("data-centres nodes={nodes} delay=1")).series();
        for number in 0..10 {
            assert_eq!(
                Vec::from_iter(all.iter().map(|it| it.measure(number).time_us)),
                expected
            );
        }
        assert!(
            all.iter()
                .map(Series::has_majority)
                .eq(expected.map(|it| it.is_some()))
        );
    }
}

/// Unfinished trials push the median up, and leave the slowest time unknown.
#[test]
fn unfinished_trials_rank_last() {
    let times = [None, Some(60), Some(10), None, Some(20)];
    let summary = Summary::of(&times.map(|time_us| Measure {
        time_us,
        ..Measure::default()
    }));
    assert_eq!(
        summary.median().map(|it| (it.time_us, it.trial)),
        Some((60, 1))
    );
    assert_eq!(
        (summary.unfinished, summary.slowest(), summary.mean_us()),
        (2, None, Some(30))
    );
}

/// Wherever a slider stands, the line and the address read as the same experiment.
#[test]
fn each_position_of_a_slider_has_an_address() {
    let others = [
        "figure-16-top seed=7",
        "failover nodes=9 down=4 timeout=2..60000 trials=5",
    ]
    .map(read);
    for start in Kind::ALL.map(Experiment::new).into_iter().chain(others) {
        for knob in start.kind().knobs() {
            for stop in knob.stops(&start.lines()[0]) {
                let moved = start.with_line_added(0).with_knob(0, *knob, stop);
                assert_eq!(knob.value(&moved.lines()[0]), stop);
                assert_eq!(read(&moved.to_string()), moved);
                assert_eq!(
                    Experiment::from_fragment(&(moved.to_fragment() + "&lang=de")),
                    Some(Ok(moved))
                );
            }
        }
    }
}

/// Usual spellings are read, and anything doubtful is refused with its reason.
#[test]
fn settings_are_never_guessed() {
    for same in [
        "timeout=150-300",
        "timeout=150ms–300ms",
        "--delay 10.0 --nodes=5",
    ] {
        assert_eq!(read(&format!("failover {same}")), read("failover"));
    }
    for (settings, expected) in [
        ("delay=7,5", "such as 7.5"),
        ("delay=1s", "milliseconds"),
        ("disk=NaN", "milliseconds"),
        ("timeout=300..150", "lower end first"),
        ("timeout=150...300", "such as 150..300"),
        ("timeout=0", "from 2 to 60000"),
        ("nodes=2", "from 3 to 9"),
        ("down=2 nodes=4", "At most 1"),
        ("down=6", "At most 2"),
        ("down=0", "from 1 to 2"),
        ("trials=10001", "from 1 to 10000"),
        ("seed=1 seed=2", "twice"),
        ("nodes=3/5 delay=1/2/3", "one for each line"),
        ("delay=1/2/3/4/5/6/7", "up to 6"),
    ] {
        let message = format!("failover {settings}")
            .parse::<Experiment>()
            .unwrap_err()
            .to_string();
        assert!(message.contains(expected), "{settings}: {message}");
    }
}
