//! A plain breadth-first search over the same steps as `glassraft-explore`, to test and to measure that against.
//!
//! It keeps whole values, uses no symmetry, and delays messages whether or not they can matter. It checks no property.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::rc::Rc;

use glassraft_explore::Bounds;
use glassraft_logs::Table;
use glassraft_raft::{Envelope, Input, NodeState, Reaction, RuleChanges, Stepper};

/// The nodes and the delayed messages.
pub type PlainState = (Vec<Rc<NodeState>>, BTreeSet<Envelope>);

/// A state in the middle of a step.
#[derive(Clone, Default)]
struct Moment {
    nodes: Vec<Rc<NodeState>>,
    delayed: BTreeSet<Envelope>,
    /// The inputs that each node has had.
    histories: Vec<Rc<Vec<Input>>>,
    pending: Vec<Envelope>,
    reply_term: Option<u64>,
}

/// How the search learns what a node does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reactions {
    /// A real node gets all its inputs again, because it cannot be copied.
    Replayed,
    /// A real node is replayed only once for each state and input, and its reaction is remembered.
    Remembered,
}

struct PlainSearch {
    stepper: Stepper,
    bounds: Bounds,
    reactions: Reactions,
    known: BTreeMap<(Rc<NodeState>, Input), Reaction>,
    seen: BTreeSet<PlainState>,
    waiting: VecDeque<Moment>,
}

/// All states that new nodes reach within the bounds.
///
/// # Panics
/// No table has that number of nodes.
#[must_use]
pub fn plain_search(
    bounds: Bounds,
    changes: RuleChanges,
    reactions: Reactions,
) -> BTreeSet<PlainState> {
    let table = Table::of_logs(vec![Vec::new(); bounds.nodes.into()]).expect("few nodes");
    let mut stepper = Stepper::new(&table, changes).expect("empty logs are possible");
    let start = Moment {
        nodes: table
            .nodes()
            .map(|node| Rc::new(stepper.start(node).1.state))
            .collect(),
        histories: table.nodes().map(|_| Rc::default()).collect(),
        ..Moment::default()
    };
    let mut search = PlainSearch {
        stepper,
        bounds,
        reactions,
        known: BTreeMap::new(),
        seen: BTreeSet::new(),
        waiting: VecDeque::new(),
    };
    search.go_on(start);
    while let Some(moment) = search.waiting.pop_front() {
        if moment
            .nodes
            .iter()
            .all(|node| node.last_index() <= bounds.entries)
        {
            search.expand(&moment);
        }
    }
    search.seen
}

impl PlainSearch {
    fn expand(&mut self, moment: &Moment) {
        for (at, node) in moment.nodes.iter().enumerate() {
            for input in self.stepper.moves(node, self.bounds.room()) {
                self.give(moment, at, input);
            }
        }
        for message in &moment.delayed {
            let mut without = moment.clone();
            without.delayed.remove(message);
            self.deliver(moment, message);
            self.deliver(&without, message);
            self.go_on(without);
        }
    }

    fn react(&mut self, node: &Rc<NodeState>, history: &[Input], input: &Input) -> Reaction {
        let key = (Rc::clone(node), input.clone());
        if let Some(known) = self.known.get(&key) {
            return known.clone();
        }
        let (mut real, _) = self.stepper.start(node.node);
        for earlier in history {
            self.stepper.step(&mut real, earlier);
        }
        let reaction = self.stepper.step(&mut real, input);
        if self.reactions == Reactions::Remembered {
            self.known.insert(key, reaction.clone());
        }
        reaction
    }

    /// Returns whether the node can also crash in the middle of this.
    fn give(&mut self, moment: &Moment, at: usize, input: Input) -> bool {
        let reaction = self.react(&moment.nodes[at], &moment.histories[at], &input);

        let mut next = moment.clone();
        if let Some(reply) = input.envelope().filter(|message| message.is_reply()) {
            next.reply_term = Some(reply.term);
        }
        next.nodes[at] = Rc::new(reaction.state);
        next.pending.extend(reaction.sent);
        Rc::make_mut(&mut next.histories[at]).push(input);
        self.go_on(next);
        reaction.can_be_interrupted
    }

    fn deliver(&mut self, moment: &Moment, message: &Envelope) {
        let at = message.to.index();
        let is_in_turn =
            !message.is_reply() || moment.reply_term.is_none_or(|term| term == message.term);
        if is_in_turn
            && moment.nodes[at].role.is_some()
            && self.give(moment, at, Input::Receive(message.clone()))
        {
            self.give(moment, at, Input::ReceiveAndRestart(message.clone()));
        }
    }

    /// Tries each fate of the pending messages, and then ends the step.
    fn go_on(&mut self, mut moment: Moment) {
        if let Some(message) = moment.pending.pop() {
            self.deliver(&moment, &message);
            if moment.delayed.len() < self.bounds.messages.into() {
                let mut with = moment.clone();
                with.delayed.insert(message);
                self.go_on(with);
            }
            self.go_on(moment);
        } else if self
            .seen
            .insert((moment.nodes.clone(), moment.delayed.clone()))
        {
            moment.reply_term = None;
            self.waiting.push_back(moment);
        }
    }
}
