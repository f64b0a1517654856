//! A trace that has been judged. A line names a moment, because lines are numbered across all tests.

use glassraft_diagnosis::{CHECKED, Summary, Test, Trace, UNSEEN, Verdict};

use crate::diagram::diagram;
use crate::findings::findings;
use crate::logs::logs;
use crate::moment::{ListedTest, Moment, Outcome};
use crate::overview::{Overview, overview};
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
    fn has_line(&self, line: u32) -> bool {
        let test = &self.test;
        test.line == line
            || test.end.is_some_and(|end| end.line == line)
            || test
                .events
                .binary_search_by_key(&line, |event| event.line)
                .is_ok()
    }

    /// The line at which a test opens: its most useful finding, or else its end.
    fn opening_line(&self) -> u32 {
        let line = self.steps.findings.first().or(self.steps.lines.last());
        line.copied().unwrap_or(self.test.line)
    }
}

/// Shows a trace line by line.
#[derive(Debug)]
pub struct Viewer {
    /// The tests of the trace. There is at least one, because the reader refuses a trace without tests.
    tests: Vec<Judged>,
    /// The indexes of the tests, in the order of the menu.
    order: Vec<usize>,
    cut_line: Option<u32>,
}

impl Viewer {
    pub(crate) fn new(trace: Trace) -> Self {
        let judged = trace.tests.into_iter().map(|test| {
            let verdict = test.judge();
            let found = findings(&verdict).iter().map(|it| it.line).collect();
            let steps = Steps::of(&test, found);
            Judged {
                test,
                verdict,
                steps,
            }
        });
        let tests: Vec<Judged> = judged.collect();
        let order = Summary::of(tests.iter().map(|it| &it.verdict)).order;
        Self {
            tests,
            order,
            cut_line: trace.cut_line,
        }
    }

    /// The line a given number of steps from another, within its test. A line without an event counts as the next with
    /// one, and line 0 as the most useful finding of the trace.
    #[must_use]
    pub fn step(&self, line: u32, by: i32) -> u32 {
        if line == 0 {
            return self.tests[self.order[0]].opening_line();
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
        let event = event_at(test, line);
        let (before, after) = steps.around(line);
        let (indexes, rows) = logs(test, line, logs_room.clamp(MIN_COLUMNS, MAX_COLUMNS));
        let (columns, arrows) = diagram(
            test,
            steps,
            line,
            diagram_room.clamp(MIN_COLUMNS, MAX_COLUMNS),
        );
        let first_line = test.events.first().map_or(test.line, |first| first.line);
        Moment {
            tests: self.order.iter().map(|at| self.listed(*at)).collect(),
            test: self.order.iter().position(|at| *at == place).unwrap_or(0),
            lines: (first_line, test.last_line()),
            findings: findings(verdict),
            limits: self.limits(place),
            text: event.map(|it| test.describe(it)).unwrap_or_default(),
            at_us: event.map_or(0, |it| it.at_us),
            last_line: self
                .tests
                .iter()
                .map(|it| it.test.last_line())
                .max()
                .unwrap_or(0),
            can_step: (!before.is_empty(), !after.is_empty()),
            indexes,
            rows,
            columns,
            arrows,
        }
    }

    /// The whole test that has a line, cut into about so many slices of time.
    #[must_use]
    pub fn overview(&self, line: u32, slices: usize) -> Overview {
        let Judged { test, steps, .. } = &self.tests[self.test_at(line)];
        overview(test, steps, slices)
    }

    fn listed(&self, place: usize) -> ListedTest {
        let judged = &self.tests[place];
        ListedTest {
            number: place + 1,
            name: judged.test.name.clone().unwrap_or_default(),
            line: judged.opening_line(),
            outcome: Outcome::of(judged.verdict.outcome),
            is_faulty: !judged.verdict.is_clean(),
            has_observations: !judged.verdict.observations.is_empty(),
        }
    }

    fn test_at(&self, line: u32) -> usize {
        let begun = self.tests.partition_point(|it| it.test.line <= line);
        // The lines of parallel runs are mixed.
        let owner = self.tests[..begun].iter().rposition(|it| it.has_line(line));
        owner.unwrap_or(begun.saturating_sub(1))
    }

    fn limits(&self, place: usize) -> Vec<String> {
        let cut = if place + 1 == self.tests.len() {
            self.cut_line
        } else {
            None
        };
        let mut all = vec![CHECKED.to_owned()];
        all.extend_from_slice(&self.tests[place].verdict.caveats);
        all.extend(cut.map(|line| {
            format!(
                "The trace ends in the middle of trace line {line}, so it was read up to there."
            )
        }));
        all.push(UNSEEN.to_owned());
        all
    }
}
