//! Finds the new successors of groups of states. This is most of the work, and it only reads.

use std::ops::Range;

use crate::model::{Form, Gap, Model};
use crate::seen_states::Seen;
use crate::state::{Cluster, Delayed, State, agree, hash};
use crate::steps::{Part, Steps, Visitor};
use crate::symmetry::{Id, id};

/// The size of a job's cache of recently looked-up clusters.
const MAX_RECENT: usize = 64;

/// A share of the work, which any thread can run.
pub struct Job<'a> {
    pub(crate) model: &'a Model,
    pub(crate) seen: &'a Seen,
    /// The bound on delayed messages.
    pub(crate) messages: u32,
    pub(crate) groups: Range<usize>,
    /// The work after which the job leaves out the remaining groups.
    pub(crate) max_work: usize,
    pub(crate) found: Found,
}

/// What a job has found out.
#[derive(Default)]
pub(crate) struct Found {
    /// The states that had not been seen when the job began.
    pub(crate) successors: Vec<Successor>,
    pub(crate) new_clusters: Vec<Cluster>,
    /// For each group, where its successors are; `None` if the model had a gap.
    pub(crate) places: Vec<Option<Range<usize>>>,
    /// The gaps of the last group.
    pub(crate) gaps: Vec<Gap>,
    pub(crate) work: usize,
}

pub(crate) struct Successor {
    pub(crate) target: Target,
    pub(crate) delayed: Delayed,
    pub(crate) parent: Id,
}

/// A cluster, by its number in [`Seen`] or in [`Found::new_clusters`].
#[derive(Clone, Copy)]
pub(crate) enum Target {
    Known(Id),
    New(Id),
}

#[derive(Clone, Copy)]
struct Recent {
    cluster: Cluster,
    form: Form,
    target: Target,
    /// The last [`Collector::pass`] in which a step led here without delaying a message.
    pass: usize,
}

struct Collector<'a> {
    model: &'a Model,
    seen: &'a Seen,
    messages: u32,
    /// The states that take the current steps, each with the delayed messages that it carries along.
    parents: Vec<(Delayed, Id)>,
    /// Counts the changes of `parents`.
    pass: usize,
    recent: [Option<Recent>; MAX_RECENT],
    found: Found,
}

impl Collector<'_> {
    fn set_parents(&mut self, parents: &[(Delayed, Id)]) {
        parents.clone_into(&mut self.parents);
        self.pass += 1;
    }
}

impl Visitor for Collector<'_> {
    const WANTS_PARTS: bool = false;

    fn visit(&mut self, state: &State, _: &[Part], gaps: &mut Vec<Gap>) {
        let model = self.model;
        let found = &mut self.found;
        let words = &state.cluster[..=model.size];
        found.work += 1;
        let recent = match &mut self.recent[(hash(words) >> 40) as usize % MAX_RECENT] {
            Some(recent) if agree(words, &recent.cluster) => recent,
            slot => {
                let form = match model.form(&state.cluster) {
                    Ok(form) => form,
                    Err(gap) => return gaps.push(gap),
                };
                let target = self.seen.find(&form.cluster).map_or_else(
                    || {
                        found.new_clusters.push(form.cluster);
                        Target::New(id(found.new_clusters.len() - 1))
                    },
                    Target::Known,
                );
                slot.insert(Recent {
                    cluster: state.cluster,
                    form,
                    target,
                    pass: 0,
                })
            }
        };
        if state.delayed == Delayed::EMPTY
            && std::mem::replace(&mut recent.pass, self.pass) == self.pass
        {
            return;
        }
        let target = recent.target;
        let room = self.messages - state.delayed.count();
        let variants = match target {
            Target::Known(cluster) => Some(&self.seen.variants[cluster]),
            Target::New(_) => None,
        };
        found.work += self.parents.len() / 4;
        for &(carried, parent) in self
            .parents
            .iter()
            .take_while(|(carried, _)| carried.count() <= room)
        {
            let all = state.delayed.iter().fold(carried, Delayed::with);
            match model.delayed_in(&recent.form, &state.cluster, all) {
                Ok(Some(delayed)) if !variants.is_some_and(|known| known.contains(delayed)) => {
                    found.successors.push(Successor {
                        target,
                        delayed,
                        parent,
                    });
                }
                Ok(_) => {}
                Err(gap) => gaps.push(gap),
            }
        }
    }
}

impl Job<'_> {
    /// Finds the successors of the job's groups.
    pub fn run(&mut self) {
        let Self {
            model,
            seen,
            messages,
            ..
        } = *self;
        let mut collector = Collector {
            model,
            seen,
            messages,
            parents: Vec::new(),
            pass: 0,
            recent: [None; MAX_RECENT],
            found: Found::default(),
        };
        let mut gaps = Vec::new();
        let mut members = Vec::new();
        let mut steps = Steps::new(model, &mut gaps, &mut collector);
        for group in self.groups.clone().map(|group| seen.groups[id(group)]) {
            let cluster = seen.cluster(group.cluster);
            let first = steps.visitor.found.successors.len();
            members.clear();
            members.extend(seen.members(group));
            // The smallest sets come first, so a way delays no message that it does not need.
            members.sort_unstable();
            steps.gaps.clear();
            steps.visitor.set_parents(&members);
            let bare = State {
                cluster,
                delayed: Delayed::EMPTY,
            };
            steps.visit_moves(&bare, messages - members[0].0.count());
            for &(delayed, parent) in &members {
                steps.visitor.set_parents(&[(Delayed::EMPTY, parent)]);
                steps.visit_releases(&State { cluster, delayed }, messages);
            }
            let found = &mut steps.visitor.found;
            found.places.push(
                steps
                    .gaps
                    .is_empty()
                    .then_some(first..found.successors.len()),
            );
            found.work += members.len() + steps.gaps.len();
            if found.work > self.max_work {
                break;
            }
        }
        self.found = Found {
            gaps,
            ..collector.found
        };
    }
}
