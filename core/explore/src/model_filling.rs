//! Fills the gaps of the model by asking real nodes.

use std::collections::BTreeMap;

use glassraft_base::{NodeId, Role};
use glassraft_logs::Table;
use glassraft_raft::{Envelope, Input, NodeState, Reaction, SteppedNode, Stepper};

use crate::error::ExploreError;
use crate::goal::Goal;
use crate::model::{Address, Gap, Model, Outlook, Transition};
use crate::properties::{Evidence, Past};
use crate::question::{Bounds, SearchProblem};
use crate::start::earlier_messages;
use crate::state::{Cluster, cluster_of};
use crate::symmetry::{Id, NONE, Symmetry, id};

/// The most real nodes that are kept for further inputs.
const MAX_SPARE_NODES: usize = 512;

/// The memory for one log entry in a pooled value, of which the pool keeps two copies.
const ENTRY_BYTES: u64 = 32;

pub(crate) struct Learner {
    pub(crate) model: Model,
    pub(crate) table: Table,
    pub(crate) start: Cluster,
    pub(crate) goal: Option<Goal>,
    pub(crate) bounds: Bounds,
    /// How many inputs real nodes have been given.
    pub(crate) inputs_given: usize,
    stepper: Stepper,
    /// For each state of a node, the state and the input that first led to it; `None` at the start.
    origins: Vec<Option<[Id; 2]>>,
    /// The term and the role for each [`Outlook::stance`].
    stances: Vec<(u64, Option<Role>)>,
    /// Real nodes, by the state that they are in.
    spare: BTreeMap<Id, SteppedNode>,
}

impl Learner {
    pub(crate) fn new(question: &SearchProblem) -> Result<Self, ExploreError> {
        let table = question.start()?;
        let mut stepper = Stepper::new(&table, question.changes)?;
        let starts: Vec<Reaction> = table.nodes().map(|node| stepper.start(node).1).collect();
        let nodes: Vec<&NodeState> = starts.iter().map(|start| &start.state).collect();
        question.bounds.check(&nodes)?;
        let goal = question
            .goal
            .as_ref()
            .map(|goal| goal.for_start(&nodes))
            .transpose()?;
        let earlier = earlier_messages(&nodes);
        let named: Vec<NodeId> = goal.iter().flat_map(Goal::nodes).collect();
        let symmetry = Symmetry::new(stepper.nodes(), &named, |names| {
            stepper.keeps_members(names)
                && nodes
                    .iter()
                    .zip(names)
                    .all(|(node, name)| node.renamed(names) == *nodes[name.index()])
                && earlier
                    .iter()
                    .all(|message| earlier.contains(&message.renamed(names)))
        });
        let mut learner = Self {
            model: Model::new(nodes.len(), symmetry),
            table,
            start: cluster_of(&[]),
            goal,
            bounds: question.bounds,
            inputs_given: 0,
            stepper,
            origins: Vec::new(),
            stances: Vec::new(),
            spare: BTreeMap::new(),
        };
        let mut past = Past::default();
        for (at, start) in starts.iter().enumerate() {
            learner.start[at] = learner.add_node(&start.state);
            for evidence in learner.evidence(None, start) {
                past.record(&evidence);
            }
        }
        learner.start[nodes.len()] = learner.add_past(&past);
        learner.model.earlier = earlier
            .into_iter()
            .map(|message| learner.add_message(message))
            .collect();
        Ok(learner)
    }

    /// Repeats an attempt until it reports no more gaps. Each round gets one reaction further in a step.
    pub(crate) fn complete<R>(&mut self, mut attempt: impl FnMut(&Model, &mut Vec<Gap>) -> R) -> R {
        loop {
            let mut gaps = Vec::new();
            let result = attempt(&self.model, &mut gaps);
            if gaps.is_empty() {
                return result;
            }
            gaps.sort_unstable();
            gaps.dedup();
            for gap in gaps {
                self.fill(gap);
            }
        }
    }

    pub(crate) fn fill(&mut self, gap: Gap) {
        match gap {
            Gap::Transition(key) if self.model.transitions.get(key).is_some() => {}
            Gap::Transition(key) => self.add_transition(key),
            Gap::Essence([stance, message]) => {
                let (term, role) = self.stances[stance as usize];
                let envelope = self.model.inputs[message].envelope();
                let essence = envelope.and_then(|whole| self.stepper.essence(whole, term, role));
                let result = essence.map_or(NONE, |rest| self.add_message(rest));
                let row = &mut self.model.essences[stance as usize];
                let inputs = self.model.addresses.len();
                self.model.value_bytes += ((inputs - row.len()) * size_of::<Option<Id>>()) as u64;
                row.resize(inputs, None);
                row[message as usize] = Some(result);
            }
            Gap::Recorded(key @ [past, done]) => {
                let mut next = self.model.pasts[past].clone();
                for evidence in &self.model.evidence[done] {
                    next.record(evidence);
                }
                let result = self.add_past(&next);
                self.model.recorded.set(key, result);
            }
            Gap::Forgotten(key @ [past, lowest]) => {
                let mut next = self.model.pasts[past].clone();
                next.forget_before(lowest.into());
                let result = self.add_past(&next);
                self.model.forgotten.set(key, result);
            }
        }
    }

    /// Lets a real node react, and notes the result under every renaming.
    fn add_transition(&mut self, [node, input]: [Id; 2]) {
        let mut real = self.real_node(node);
        let reaction = self.give(&mut real, input);
        let known = self.origins.len();
        let next = self.add_node(&reaction.state);
        if self.spare.len() >= MAX_SPARE_NODES {
            self.spare.pop_first();
        }
        self.spare.insert(next, real);
        let done = self.evidence(Some(&self.model.nodes[node]), &reaction);
        let has_unawaited_write = reaction.has_unawaited_write;
        let interrupted = match &self.model.inputs[input] {
            Input::Receive(message) if reaction.can_be_interrupted => {
                self.add_input(&Input::ReceiveAndRestart(message.clone()))
            }
            _ => NONE,
        };
        let sent: Vec<Id> = reaction
            .sent
            .into_iter()
            .map(|message| self.add_message(message))
            .collect();
        let model = &mut self.model;
        let evidence = if done.is_empty() {
            NONE
        } else {
            model.evidence.add(&done, &model.symmetry)
        };
        for renaming in 0..model.symmetry.renamings.len() {
            let key = [
                model.nodes.image(node, renaming),
                model.inputs.image(input, renaming),
            ];
            if model.transitions.get(key).is_some() {
                continue;
            }
            let transition = Transition {
                next: model.nodes.image(next, renaming),
                evidence: model.evidence.image(evidence, renaming),
                sent: id(model.sent.len()),
                interrupted: model.inputs.image(interrupted, renaming),
                has_unawaited_write,
            };
            model.sent.push(id(sent.len()));
            let first = model.sent.len();
            model.sent.extend(
                sent.iter()
                    .map(|message| model.inputs.image(*message, renaming)),
            );
            model.sent[first..].sort_by_key(|message| model.addresses[*message as usize].to);
            if transition.next as usize >= known {
                self.origins[transition.next as usize] = Some(key);
            }
            model.transitions.set(key, transition);
        }
    }

    /// A real node in a state. Unless one is left over, it gets the inputs that first led there.
    fn real_node(&mut self, mut node: Id) -> SteppedNode {
        let mut inputs = Vec::new();
        let mut real = loop {
            if let Some(spare) = self.spare.remove(&node) {
                break spare;
            }
            let Some([before, input]) = self.origins[node as usize] else {
                self.inputs_given += 1 + self.model.nodes[node].log.len();
                break self.stepper.start(self.model.nodes[node].node).0;
            };
            inputs.push(input);
            node = before;
        };
        for input in inputs.into_iter().rev() {
            self.give(&mut real, input);
        }
        real
    }

    fn give(&mut self, real: &mut SteppedNode, input: Id) -> Reaction {
        self.inputs_given += 1;
        self.stepper.step(real, &self.model.inputs[input])
    }

    fn evidence(&self, before: Option<&NodeState>, reaction: &Reaction) -> Vec<Evidence> {
        let is_watched = |index, term| {
            self.goal
                .as_ref()
                .is_some_and(|goal| goal.watches(index, term))
        };
        let mut all = match &reaction.before_crash {
            Some(last) => vec![
                Evidence::between(before, last, is_watched),
                Evidence::between(None, &reaction.state, is_watched),
            ],
            None => vec![Evidence::between(before, &reaction.state, is_watched)],
        };
        all.retain(|evidence| *evidence != Evidence::default());
        all
    }

    fn add_node(&mut self, state: &NodeState) -> Id {
        let added = self.model.nodes.add(state, &self.model.symmetry);
        let room = self.bounds.room();
        while let Some(node) = self.model.nodes.values.get(self.origins.len()) {
            let moves = self.stepper.moves(node, room);
            self.model.value_bytes += ENTRY_BYTES
                * (node.last_index() + node.snapshot_index() + node.progress.len() as u64)
                + 4 * moves.len() as u64;
            let known = self
                .stances
                .iter()
                .position(|stance| *stance == (node.term, node.role));
            let stance = known.unwrap_or_else(|| {
                self.stances.push((node.term, node.role));
                self.model.essences.push(Vec::new());
                self.stances.len() - 1
            });
            let outlook = Outlook {
                stance: id(stance),
                lowest_term_to_lead: self
                    .stepper
                    .lowest_term_to_lead(node)
                    .try_into()
                    .unwrap_or(0),
                is_up: node.role.is_some(),
                is_within_bounds: node.last_index() <= room.entries,
                rival_move: moves
                    .contains(&Input::Propose)
                    .then(|| self.add_input(&Input::ProposeRival)),
                moves: moves.iter().map(|input| self.add_input(input)).collect(),
            };
            self.model.outlooks.push(outlook);
            self.origins.push(None);
        }
        added
    }

    fn add_message(&mut self, message: Envelope) -> Id {
        self.add_input(&Input::Receive(message))
    }

    fn add_input(&mut self, input: &Input) -> Id {
        let model = &mut self.model;
        let added = model.inputs.add(input, &model.symmetry);
        for new in &model.inputs.values[model.addresses.len()..] {
            let address = new.envelope().map(|message| Address {
                to: message.to.index(),
                reply_term: message.is_reply().then_some(message.term),
            });
            model.addresses.push(address.unwrap_or_default());
        }
        added
    }

    fn add_past(&mut self, past: &Past) -> Id {
        let model = &mut self.model;
        let added = model.pasts.add(past, &model.symmetry);
        let new = model.pasts.values.len() - model.oldest_terms.len();
        model.value_bytes += 4 * ENTRY_BYTES * (new * past.committed.len()) as u64;
        model
            .oldest_terms
            .resize(model.pasts.values.len(), past.oldest_term());
        added
    }
}
