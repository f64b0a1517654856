//! A trace that has been judged. A line names a moment, because lines are numbered across all tests.

use glassraft_diagnosis::{CHECKED, Departure, Test, Trace, UNSEEN, Verdict, Violation};

use crate::diagram::diagram;
use crate::logs::logs;
use crate::moment::{Finding, Moment};
use crate::steps::{Steps, event_at};

/// The fewest and the most columns of either picture.
const MIN_COLUMNS: usize = 5;
const MAX_COLUMNS: usize = 100;

#[derive(Debug)]
struct Judged {
    test: Test,
    verdict: Verdict,
    steps: Steps,
}

impl Judged {
    /// Its first finding, or else its end.
    fn opening_line(&self) -> u32 {
        let line = self.steps.findings.first().or(self.steps.lines.last());
        line.copied().unwrap_or(self.test.line)
    }
}

/// Shows a trace line by line.
#[derive(Debug)]
pub struct Viewer {
    /// Never empty, because the reader refuses a trace without tests.
    tests: Vec<Judged>,
    cut_line: Option<u32>,
}

impl Viewer {
    pub(crate) fn new(trace: Trace) -> Self {
        let judged = trace.tests.into_iter().map(|test| {
            let verdict = test.judge();
            let steps = Steps::of(&test, &verdict);
            Judged {
                test,
                verdict,
                steps,
            }
        });
        Self {
            tests: judged.collect(),
            cut_line: trace.cut_line,
        }
    }

    /// The line a given number of steps from another, within its test. A line without an event counts as the next with
    /// one, and line 0 as the first finding of the trace.
    #[must_use]
    pub fn step(&self, line: u32, by: i32) -> u32 {
        if line == 0 {
            let faulty = self.tests.iter().find(|it| !it.verdict.is_clean());
            return faulty.unwrap_or(&self.tests[0]).opening_line();
        }
        let Judged { test, steps, .. } = &self.tests[self.test_at(line)];
        let next = test
            .events
            .get(test.events.partition_point(|event| event.line < line));
        steps.walk(next.map_or(test.last_line(), |event| event.line), by)
    }

    /// What is shown at a line, with at most so many columns in the sequence diagram and in the logs.
    #[must_use]
    pub fn moment(&self, line: u32, diagram_room: usize, logs_room: usize) -> Moment {
        let place = self.test_at(line);
        let Judged {
            test,
            verdict,
            steps,
        } = &self.tests[place];
        let (event, (before, after)) = (event_at(test, line), steps.around(line));
        let (indexes, rows) = logs(test, line, logs_room.clamp(MIN_COLUMNS, MAX_COLUMNS));
        let (columns, arrows) = diagram(
            test,
            steps,
            line,
            diagram_room.clamp(MIN_COLUMNS, MAX_COLUMNS),
        );
        let listed = |it: &Judged| (it.test.name.clone().unwrap_or_default(), it.opening_line());
        Moment {
            tests: self.tests.iter().map(listed).collect(),
            faulty_tests: (0..self.tests.len())
                .filter(|at| !self.tests[*at].verdict.is_clean())
                .collect(),
            test: place,
            departures: verdict.departures.iter().map(of_departure).collect(),
            violation: verdict.violation.as_ref().map(of_violation),
            limits: self.limits(place),
            text: event.map(|it| test.describe(it)).unwrap_or_default(),
            at_us: event.map_or(0, |it| it.at_us),
            last_line: self.tests.last().map_or(0, |last| last.test.last_line()),
            can_step: (!before.is_empty(), !after.is_empty()),
            indexes,
            rows,
            columns,
            arrows,
        }
    }

    fn test_at(&self, line: u32) -> usize {
        let begun = self.tests.partition_point(|it| it.test.line <= line);
        begun.saturating_sub(1)
    }

    fn limits(&self, place: usize) -> Vec<String> {
        let cut = self.cut_line.filter(|_| place + 1 == self.tests.len());
        let mut all = vec![CHECKED.to_owned()];
        all.extend_from_slice(&self.tests[place].verdict.caveats);
        all.extend(cut.map(|line| {
            format!("The trace ends in the middle of line {line}, so it was read up to there.")
        }));
        all.push(UNSEEN.to_owned());
        all
    }
}

fn of_departure(departure: &Departure) -> Finding {
    Finding {
        line: departure.line,
        title: departure.rule.source().to_owned(),
        text: departure.text.clone(),
        demand: departure.rule.demand().to_owned(),
        change: departure.change.unwrap_or_default().to_owned(),
    }
}

fn of_violation(violation: &Violation) -> Finding {
    Finding {
        line: violation.line,
        title: violation.property.name().to_owned(),
        text: violation.text.clone(),
        demand: String::new(),
        change: String::new(),
    }
}
