//! The steps that are possible in a state.
//!
//! No step drops a delayed message, because it could as well have been lost when it was sent or when it last arrived.

use crate::model::{Gap, Model, Transition};
use crate::state::{State, agree};
use crate::symmetry::{Id, NONE};

/// A part of a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Part {
    /// A node in this state gets an input.
    Input {
        node: Id,
        input: Id,
    },
    /// A delayed message is about to arrive.
    Released(Id),
    /// A message that was in flight at the start is about to arrive.
    Earlier(Id),
    Lost(Id),
    Delayed(Id),
}

/// A callback for the steps from a state.
pub(crate) trait Visitor {
    /// Whether the visitor wants to know the parts of each step. Otherwise they are left empty, which is faster.
    const WANTS_PARTS: bool;

    /// Visits the state to which a step leads.
    fn visit(&mut self, state: &State, parts: &[Part], gaps: &mut Vec<Gap>);
}

/// Goes through all steps from a state, by changing the state and changing it back.
pub(crate) struct Steps<'a, V> {
    model: &'a Model,
    /// How many messages can be delayed.
    room: u32,
    origin: State,
    state: State,
    /// The messages whose fate is still open.
    pending: Vec<Id>,
    /// The term of the replies that have arrived in this step. Only those of one term can, because their order
    /// would matter otherwise, and a real run does not fix it. Another order takes a delayed message.
    reply_term: Option<u64>,
    /// The delayed message whose arrival has begun this step. A copy of it may remain.
    released: Option<Id>,
    parts: Vec<Part>,
    /// What the model lacks. The steps that depend on it are left out.
    pub(crate) gaps: &'a mut Vec<Gap>,
    pub(crate) visitor: &'a mut V,
}

impl<'a, V: Visitor> Steps<'a, V> {
    pub(crate) fn new(model: &'a Model, gaps: &'a mut Vec<Gap>, visitor: &'a mut V) -> Self {
        Self {
            model,
            room: 0,
            origin: State::default(),
            state: State::default(),
            pending: Vec::new(),
            reply_term: None,
            released: None,
            parts: Vec::new(),
            gaps,
            visitor,
        }
    }

    /// Prepares for the steps from `origin`. Returns whether that state has successors.
    fn begin(&mut self, origin: &State, room: u32) -> bool {
        self.origin = *origin;
        self.state = *origin;
        self.room = room;
        let mut nodes = origin.cluster[..self.model.size].iter();
        nodes.all(|node| self.model.outlooks[*node as usize].is_within_bounds)
    }

    /// Visits the steps that do not depend on which messages are delayed. At most `room` messages are delayed after each.
    pub(crate) fn visit_moves(&mut self, origin: &State, room: u32) {
        let model = self.model;
        if !self.begin(origin, room) {
            return;
        }
        let has_rivals = model.pasts[origin.cluster[model.size]].has_had_rival_leaders();
        for (at, node) in origin.cluster[..model.size].iter().enumerate() {
            let outlook = &model.outlooks[*node as usize];
            let rival_move = if has_rivals { outlook.rival_move } else { None };
            for &input in outlook.moves.iter().chain(&rival_move) {
                self.give(at, input, Self::decide_fates);
            }
        }
        for &message in &model.earlier {
            // The message's sender is not certain, so the reply goes nowhere.
            self.with(Part::Earlier(message), |steps| {
                steps.deliver(message, Self::finish);
            });
        }
    }

    /// Visits the steps in which a delayed message arrives.
    pub(crate) fn visit_releases(&mut self, origin: &State, room: u32) {
        if !self.begin(origin, room) {
            return;
        }
        for message in origin.delayed.iter() {
            self.state.delayed = origin.delayed.without(message);
            self.released = Some(message);
            self.with(Part::Released(message), |steps| {
                steps.deliver(message, Self::decide_fates);
            });
        }
        self.released = None;
    }

    #[inline]
    fn with(&mut self, part: Part, go_on: impl FnOnce(&mut Self)) {
        if V::WANTS_PARTS {
            self.parts.push(part);
        }
        go_on(self);
        if V::WANTS_PARTS {
            self.parts.pop();
        }
    }

    /// Gives the node at an index an input, and continues the step from the resulting state.
    #[inline]
    fn give(&mut self, at: usize, input: Id, go_on: fn(&mut Self)) -> Option<&'a Transition> {
        let model = self.model;
        let node = self.state.cluster[at];
        let past = self.state.cluster[model.size];
        let pending = self.pending.len();
        let Some(transition) = model.transitions.get([node, input]) else {
            self.gaps.push(Gap::Transition([node, input]));
            return None;
        };
        if transition.evidence != NONE {
            let Some(next) = model.recorded.get([past, transition.evidence]) else {
                self.gaps.push(Gap::Recorded([past, transition.evidence]));
                return None;
            };
            self.state.cluster[model.size] = *next;
        }
        self.state.cluster[at] = transition.next;
        self.pending.extend(model.sent_in(transition).iter().rev());
        self.with(Part::Input { node, input }, go_on);
        self.pending.truncate(pending);
        self.state.cluster[at] = node;
        self.state.cluster[model.size] = past;
        Some(transition)
    }

    #[inline]
    fn deliver(&mut self, message: Id, go_on: fn(&mut Self)) {
        let address = self.model.addresses[message as usize];
        let earlier = self.reply_term;
        let is_up = self.model.outlooks[self.state.cluster[address.to] as usize].is_up;
        if !is_up
            || earlier
                .zip(address.reply_term)
                .is_some_and(|(one, other)| one != other)
        {
            return;
        }
        self.reply_term = earlier.or(address.reply_term);
        if let Some(transition) = self.give(address.to, message, go_on)
            && transition.interrupted != NONE
        {
            self.give(address.to, transition.interrupted, go_on);
        }
        self.reply_term = earlier;
    }

    /// Lets each pending message be lost, arrive, or be delayed.
    fn decide_fates(&mut self) {
        let Some(message) = self.pending.pop() else {
            return self.finish();
        };
        // The first path found to a state is the one that is shown, and it reads best with few requests, all of them answered. So
        // a request is first tried as lost, and a reply as delivered.
        let is_reply = self.model.addresses[message as usize].reply_term.is_some();
        for arrives in [is_reply, !is_reply] {
            if arrives {
                self.deliver(message, Self::decide_fates);
            } else {
                self.with(Part::Lost(message), Self::decide_fates);
            }
        }
        let delayed = self.state.delayed;
        if delayed.count() < self.room && delayed.with(message) != delayed {
            self.state.delayed = delayed.with(message);
            self.with(Part::Delayed(message), Self::decide_fates);
            self.state.delayed = delayed;
        }
        self.pending.push(message);
    }

    fn finish(&mut self) {
        let before = self.origin.delayed;
        let delayed = self.state.delayed;
        if agree(
            &self.state.cluster[..=self.model.size],
            &self.origin.cluster,
        ) && delayed
            .iter()
            .all(|message| before.iter().any(|old| old == message))
        {
            return;
        }
        self.visitor.visit(&self.state, &self.parts, self.gaps);
        if let Some(copy) = self.released
            && delayed.count() < self.room
        {
            self.state.delayed = delayed.with(copy);
            self.visitor.visit(&self.state, &self.parts, self.gaps);
            self.state.delayed = delayed;
        }
    }
}
