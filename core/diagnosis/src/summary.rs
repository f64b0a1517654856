//! Puts the tests of one or more traces in the order in which a student should read them.

use std::collections::BTreeMap;

use crate::verdict::{Finding, Topic, Verdict};

/// An overview of many verdicts. A test is a position among these.
#[derive(Clone, Debug)]
pub struct Summary<'a> {
    /// All tests: those that failed, then the others with findings, then the rest.
    pub order: Vec<usize>,
    /// Each kind of finding once, in the order of the first test that has it.
    pub mistakes: Vec<Mistake<'a>>,
}

/// The findings of one kind.
#[derive(Clone, Debug)]
pub struct Mistake<'a> {
    /// The finding in the first of the tests.
    pub example: Finding<'a>,
    /// The tests that have this mistake, in the summary's order.
    pub tests: Vec<usize>,
}

impl<'a> Summary<'a> {
    /// Sorts and groups these verdicts.
    #[must_use]
    pub fn of(verdicts: impl IntoIterator<Item = &'a Verdict>) -> Self {
        let tests: Vec<_> = verdicts.into_iter().map(|of| (of, of.findings())).collect();
        let mut order: Vec<_> = (0..tests.len()).collect();
        order.sort_by_key(|test| {
            let (verdict, findings) = &tests[*test];
            let seems_fine = verdict.observations.is_empty() && verdict.violation.is_none();
            (
                !verdict.outcome.is_failure(),
                seems_fine,
                findings.is_empty(),
            )
        });
        let mut mistakes = Vec::new();
        let mut places = BTreeMap::<Topic, usize>::new();
        for &test in &order {
            for &example in &tests[test].1 {
                let place = *places.entry(example.topic()).or_insert(mistakes.len());
                if place == mistakes.len() {
                    mistakes.push(Mistake {
                        example,
                        tests: Vec::new(),
                    });
                }
                mistakes[place].tests.push(test);
            }
        }
        Self { order, mistakes }
    }
}
