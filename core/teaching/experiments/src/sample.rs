//! Collects the measures of numbered trials, in slices that the caller schedules.
//!
//! A trial runs on a bare world without a trace, and opening it repeats its actions in an ordinary run.

/// Runs that differ only in their random numbers.
pub trait Trials {
    /// What is kept of one run. It must also be able to say that the run did not finish.
    type Measure;

    /// Runs one trial. The same number always gives the same measure.
    fn measure(&self, number: u32) -> Self::Measure;
}

/// The measures so far, in the order of their trials.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sample<M> {
    measures: Vec<M>,
    size: u32,
}

impl<M> Sample<M> {
    /// An empty sample that is complete after so many trials.
    #[must_use]
    pub fn new(size: u32) -> Self {
        Self {
            measures: Vec::new(),
            size,
        }
    }

    /// Runs further trials, and asks after each whether to pause.
    pub fn advance(
        &mut self,
        trials: &impl Trials<Measure = M>,
        mut should_pause: impl FnMut() -> bool,
    ) {
        for number in (0..self.size).skip(self.measures.len()) {
            self.measures.push(trials.measure(number));
            if should_pause() {
                break;
            }
        }
    }

    /// The measures so far. The position of each is the number of its trial.
    #[must_use]
    pub fn measures(&self) -> &[M] {
        &self.measures
    }

    /// The number of trials that the sample has once it is complete.
    #[must_use]
    pub fn size(&self) -> u32 {
        self.size
    }

    /// Whether all trials have run.
    #[must_use]
    pub fn is_complete(&self) -> bool {
        self.measures.len() == self.size as usize
    }
}
