//! The breadth-first search.
//!
//! It advances in rounds. First, jobs compute the successors of the next waiting states, and only read while they do so.
//! Then the new states are added in the order of their predecessors, so the result does not depend on how the work was divided.

use std::ops::Range;

use glassraft_raft::{NodeState, RuleChanges};

use crate::error::ExploreError;
use crate::job::{Found, Job, Successor, Target};
use crate::model_filling::Learner;
use crate::outcome::{Ending, Outcome, Progress, Way};
use crate::path_as_script;
use crate::question::{Budget, SearchProblem};
use crate::rule_coverage::{unseen, untimed};
use crate::seen_states::Seen;
use crate::state::{Cluster, Delayed, MAX_INPUTS, State};
use crate::symmetry::{NONE, id};

/// The most states in any search, so that 32 bits can number them.
const MAX_STATES: u64 = 4_000_000_000;

/// The cost of giving a real node one input, in units of work. One unit is the time to compute one successor.
const WORK_OF_INPUT: usize = 32;

/// A search that advances when it is told to.
///
/// It first allows no delayed message, then one, and so on, because most findings need none, and each
/// multiplies the number of states.
pub struct Search {
    learner: Learner,
    changes: RuleChanges,
    budget: Budget,
    /// The current bound on delayed messages, and the number of states within the one before it.
    messages: u8,
    earlier_states: usize,
    seen: Seen,
    /// The first group whose successors have not been added, and the number of states in those before it.
    next: usize,
    done: u64,
    /// The average work for a group in the last round.
    work_per_group: usize,
    ending: Option<Ending>,
}

impl Search {
    /// The work that takes a few milliseconds.
    pub const SLICE: usize = 16_384;

    /// A search that has looked only at the start.
    ///
    /// # Errors
    /// The table is impossible, or the bounds or the goal do not fit it.
    pub fn new(question: &SearchProblem, budget: Budget) -> Result<Self, ExploreError> {
        let mut search = Self {
            learner: Learner::new(question)?,
            changes: question.changes,
            budget,
            messages: 0,
            earlier_states: 0,
            seen: Seen::new(0),
            next: 0,
            done: 0,
            work_per_group: 1,
            ending: None,
        };
        search.ending = search.begin(0).err();
        Ok(search)
    }

    /// Starts again with another bound on delayed messages. Returns `Err` if the search has ended.
    fn begin(&mut self, messages: u8) -> Result<(), Ending> {
        self.messages = messages;
        self.earlier_states = self.seen.states.count;
        self.seen = Seen::new(self.learner.model.size);
        self.next = 0;
        self.done = 0;
        let start = loop {
            match self.learner.model.form(&self.learner.start) {
                Ok(form) => break form.cluster,
                Err(gap) => self.learner.fill(gap),
            }
        };
        let cluster = self.seen.add_cluster(&start);
        self.seen.add_state(cluster, Delayed::EMPTY, NONE);
        self.seen.closed = 1;
        self.check(&start)
    }

    /// Does about this much work in the caller's thread. Returns the outcome once there is one.
    pub fn advance(&mut self, work: usize) -> Option<Outcome> {
        self.advance_with(work, 1, &|jobs| jobs.iter_mut().for_each(Job::run))
    }

    /// Does about this much work, most of it in at most `parts` jobs, which `run` may run at the same time.
    pub fn advance_with(
        &mut self,
        work: usize,
        parts: usize,
        run: &dyn Fn(&mut [Job<'_>]),
    ) -> Option<Outcome> {
        if self.ending.is_none() {
            self.ending = self.round(work, parts.max(1), run).err();
        }
        let ending = self.ending.clone()?;
        let Progress { states, depth, .. } = self.progress();
        Some(Outcome {
            searched_messages: self
                .messages
                .checked_sub((ending != Ending::Exhausted).into()),
            ending,
            states,
            depth,
            bounds: self.learner.bounds,
            unseen: unseen(self.changes),
            untimed: untimed(self.changes),
        })
    }

    /// Searches to the end in the caller's thread.
    pub fn finish(&mut self) -> Outcome {
        loop {
            if let Some(outcome) = self.advance(Self::SLICE) {
                return outcome;
            }
        }
    }

    fn round(
        &mut self,
        work: usize,
        parts: usize,
        run: &dyn Fn(&mut [Job<'_>]),
    ) -> Result<(), Ending> {
        let first = self.next;
        let count = (work / self.work_per_group).clamp(1, self.seen.closed - self.next);
        let share = count.div_ceil(parts);
        let end = first + count;
        // The last round is only an estimate of this one, which is cut short if it takes far longer.
        let max_work = work.saturating_mul(4);
        let job = |from: usize| Job {
            model: &self.learner.model,
            seen: &self.seen,
            messages: self.messages.into(),
            groups: from..end.min(from + share),
            max_work: max_work / parts,
            found: Found::default(),
        };
        let mut jobs: Vec<Job<'_>> = (first..end).step_by(share).map(job).collect();
        run(&mut jobs);
        let results: Vec<Found> = jobs.into_iter().map(|done| done.found).collect();
        let mut spent = 0;
        while self.next < end && spent <= max_work {
            let found = &results[(self.next - first) / share];
            if let Some(Some(place)) = found.places.get((self.next - first) % share) {
                self.add(found, place.clone())?;
            } else {
                let learned = self.learn_successors();
                spent += learned.work;
                self.add(&learned, 0..learned.successors.len())?;
            }
            self.done += u64::from(self.seen.groups[id(self.next)].size);
            self.next += 1;
        }
        spent += results.iter().map(|found| found.work).sum::<usize>();
        self.work_per_group = 1 + spent / (self.next - first);
        if self.next == self.seen.closed {
            self.seen.closed = self.seen.groups.count;
        }
        if self.next < self.seen.closed {
            Ok(())
        } else if self.messages < self.learner.bounds.messages {
            self.begin(self.messages + 1)
        } else {
            Err(Ending::Exhausted)
        }
    }

    /// The new successors of the next group, for which real nodes may have to be asked.
    fn learn_successors(&mut self) -> Found {
        let given = self.learner.inputs_given;
        let mut work = 0;
        let found = self.learner.complete(|model, gaps| {
            let mut job = Job {
                model,
                seen: &self.seen,
                messages: self.messages.into(),
                groups: self.next..self.next + 1,
                max_work: 0,
                found: Found::default(),
            };
            job.run();
            gaps.append(&mut job.found.gaps);
            work += job.found.work;
            job.found
        });
        work += WORK_OF_INPUT * (self.learner.inputs_given - given);
        Found { work, ..found }
    }

    /// Adds those successors of a group that are still new.
    fn add(&mut self, found: &Found, place: Range<usize>) -> Result<(), Ending> {
        for &Successor {
            target,
            delayed,
            parent,
        } in &found.successors[place]
        {
            let known = match target {
                Target::Known(cluster) => Ok(cluster),
                Target::New(at) => {
                    let cluster = &found.new_clusters[at as usize];
                    self.seen.find(cluster).ok_or(cluster)
                }
            };
            if known.is_ok_and(|cluster| self.seen.variants[cluster].contains(delayed)) {
                continue;
            }
            if self.seen.states.count as u64 >= self.budget.states.min(MAX_STATES) {
                return Err(Ending::OutOfStates);
            }
            let cluster = known.unwrap_or_else(|new| self.seen.add_cluster(new));
            self.seen.add_state(cluster, delayed, parent);
            if let Err(new) = known {
                self.check(new)?;
            }
        }
        if self.bytes() > self.budget.bytes || self.learner.model.addresses.len() > MAX_INPUTS {
            return Err(Ending::OutOfMemory);
        }
        Ok(())
    }

    /// Checks the cluster of the newest state.
    fn check(&mut self, cluster: &Cluster) -> Result<(), Ending> {
        let model = &self.learner.model;
        if let Some(goal) = &self.learner.goal {
            if model.look_at(cluster, |nodes, past| goal.holds(nodes, past)) {
                return Err(Ending::Reached(self.way()));
            }
        } else if let Some(property) = model.look_at(cluster, |nodes, past| past.violation(nodes)) {
            return Err(Ending::Violation(property, self.way()));
        }
        Ok(())
    }

    fn way(&mut self) -> Box<Way> {
        let mut path: Vec<State> = self
            .seen
            .ancestors()
            .map(|state| self.seen.state(state))
            .collect();
        path.reverse();
        Box::new(path_as_script::through(
            &path,
            self.messages.into(),
            &mut self.learner,
        ))
    }

    fn bytes(&self) -> u64 {
        self.seen.bytes() + self.learner.model.bytes()
    }

    /// How far the search has come.
    #[must_use]
    pub fn progress(&self) -> Progress {
        Progress {
            states: self.seen.states.count.max(self.earlier_states) as u64,
            waiting: self.seen.states.count as u64 - self.done,
            depth: id(self.seen.ancestors().count()),
            messages: self.messages,
            bytes: self.bytes(),
        }
    }

    /// Shows the nodes of every state that has been reached within the current bound on delayed messages, under one of
    /// their renamings. Nodes that have come to the same state in different ways may be shown more than once.
    pub fn visit(&self, visitor: &mut dyn FnMut(&[&NodeState])) {
        for cluster in 0..id(self.seen.variants.count) {
            self.learner
                .model
                .look_at(&self.seen.cluster(cluster), |nodes, _| visitor(nodes));
        }
    }
}
