//! The running client programs.

use std::collections::BTreeMap;

use glassraft_base::{NodeId, RequestId};

/// A running program.
#[derive(Clone, Debug)]
pub struct Program<P, H> {
    /// The node whose server the program uses.
    pub node: NodeId,
    pub state: P,
    /// What waits for the program while it is paused.
    pub(super) held: Option<Held<H>>,
}

/// What reaches a paused program.
#[derive(Clone, Debug)]
pub(super) struct Held<H> {
    /// The messages on the program's connection.
    pub(super) heard: Vec<H>,
    /// Whether the connection was closed, because the program did not read.
    pub(super) is_closed: bool,
    /// What the user has typed.
    pub(super) typed: Vec<Typed>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Typed {
    Line(Vec<String>),
    /// The user has pressed Ctrl-C.
    Interrupt,
}

impl<H> Default for Held<H> {
    fn default() -> Self {
        Self {
            heard: Vec::new(),
            is_closed: false,
            typed: Vec::new(),
        }
    }
}

impl<P, H> Program<P, H> {
    /// Whether the user has paused the program.
    pub fn is_paused(&self) -> bool {
        self.held.is_some()
    }
}

/// All running programs.
#[derive(Clone, Debug)]
pub struct Programs<P, H> {
    running: BTreeMap<RequestId, Program<P, H>>,
    last_id: u64,
}

impl<P, H> Default for Programs<P, H> {
    fn default() -> Self {
        Self {
            running: BTreeMap::new(),
            last_id: 0,
        }
    }
}

impl<P, H> Programs<P, H> {
    /// Whether there was a program with this number.
    pub fn has_started(&self, id: RequestId) -> bool {
        id.0 <= self.last_id
    }

    /// Reserves the number of the next program.
    pub fn next_id(&mut self) -> RequestId {
        self.last_id += 1;
        RequestId(self.last_id)
    }

    /// Adds a program that has started at a node.
    pub fn insert(&mut self, id: RequestId, node: NodeId, state: P) {
        let held = None;
        self.running.insert(id, Program { node, state, held });
    }

    /// Removes a program that has ended.
    pub fn remove(&mut self, id: RequestId) -> Option<Program<P, H>> {
        self.running.remove(&id)
    }

    /// A running program.
    pub fn get(&self, id: RequestId) -> Option<&Program<P, H>> {
        self.running.get(&id)
    }

    /// A running program, to change it.
    pub fn get_mut(&mut self, id: RequestId) -> Option<&mut Program<P, H>> {
        self.running.get_mut(&id)
    }

    pub(crate) fn len(&self) -> usize {
        self.running.len()
    }

    /// All programs, by ascending number.
    pub fn iter(&self) -> impl Iterator<Item = (RequestId, &Program<P, H>)> {
        self.running.iter().map(|(id, program)| (*id, program))
    }
}
