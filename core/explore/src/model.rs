//! What is known so far about how the nodes react. These are plain numbers, which several threads can read at once.

use std::cmp::Ordering;

use hashbrown::HashTable;

use glassraft_raft::{Input, NodeState};

use crate::properties::{Evidence, Past};
use crate::state::{Cluster, Delayed, MAX_NODES, State, hash};
use crate::symmetry::{Id, NONE, Pool, Symmetry};

/// The known results of a function of two numbers. Those with the same first number lie close together.
pub(crate) struct Memo<T> {
    tables: Vec<HashTable<(Id, T)>>,
    bytes: u64,
}

impl<T> Memo<T> {
    fn new() -> Self {
        Self {
            tables: Vec::new(),
            bytes: 0,
        }
    }

    #[inline]
    pub(crate) fn get(&self, [first, second]: [Id; 2]) -> Option<&T> {
        let found = self
            .tables
            .get(first as usize)?
            .find(hash(&[second]), |(known, _)| *known == second);
        found.map(|(_, result)| result)
    }

    /// Adds a result that is not known yet.
    pub(crate) fn set(&mut self, [first, second]: [Id; 2], result: T) {
        let count = self.tables.len().max(first as usize + 1);
        self.tables.resize_with(count, HashTable::new);
        let table = &mut self.tables[first as usize];
        let before = table.allocation_size();
        table.insert_unique(hash(&[second]), (second, result), |(known, _)| {
            hash(&[*known])
        });
        self.bytes += (table.allocation_size() - before) as u64;
    }
}

/// The canonical form of a cluster, which stands for all clusters with the same future, apart from the names of the nodes.
#[derive(Clone, Copy, Default)]
pub(crate) struct Form {
    pub(crate) cluster: Cluster,
    /// A bit for each renaming that leads to this form.
    renamings: u128,
}

/// A result that the model lacks, with its key in the table of that name.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Gap {
    Transition([Id; 2]),
    Essence([Id; 2]),
    Recorded([Id; 2]),
    Forgotten([Id; 2]),
}

/// How a node in some state reacts to an input.
pub(crate) struct Transition {
    pub(crate) next: Id,
    pub(crate) evidence: Id,
    pub(crate) sent: Id,
    /// If the node replies before its disk has synced, or saves a snapshot, the input in which it crashes halfway.
    pub(crate) interrupted: Id,
    pub(crate) has_unawaited_write: bool,
}

/// What follows from the state of a node.
pub(crate) struct Outlook {
    pub(crate) moves: Vec<Id>,
    /// A further move once a term has had two leaders, so that their entries can differ.
    pub(crate) rival_move: Option<Id>,
    pub(crate) lowest_term_to_lead: u32,
    /// A number for the node's term and its role together.
    pub(crate) stance: Id,
    pub(crate) is_up: bool,
    /// Whether the state is within the bounds. A changed rule can let a log outgrow them, and such a state is checked, but has no
    /// successors.
    pub(crate) is_within_bounds: bool,
}

/// Where a message goes.
#[derive(Clone, Copy, Default)]
pub(crate) struct Address {
    pub(crate) to: usize,
    /// The message's term, if it is a reply.
    pub(crate) reply_term: Option<u64>,
}

pub(crate) struct Model {
    pub(crate) size: usize,
    pub(crate) symmetry: Symmetry,
    pub(crate) nodes: Pool<NodeState>,
    pub(crate) inputs: Pool<Input>,
    /// What a node does in one transition, before and after a crash.
    pub(crate) evidence: Pool<Vec<Evidence>>,
    pub(crate) pasts: Pool<Past>,
    /// The outlook of each state in `nodes`.
    pub(crate) outlooks: Vec<Outlook>,
    /// The address of each of the `inputs`.
    pub(crate) addresses: Vec<Address>,
    /// The oldest term of each of the `pasts`.
    pub(crate) oldest_terms: Vec<u64>,
    /// The lists to which [`Transition::sent`] points, each after its length.
    pub(crate) sent: Vec<Id>,
    /// The messages that were in flight at the start.
    pub(crate) earlier: Vec<Id>,
    /// The known transitions, by the state of a node and an input.
    pub(crate) transitions: Memo<Transition>,
    /// What can still matter of a message, by the stance of its receiver and the message.
    pub(crate) essences: Vec<Vec<Option<Id>>>,
    /// The history that results from adding the evidence of a transition to one of the `pasts`.
    pub(crate) recorded: Memo<Id>,
    /// What remains of a past, by the past and the lowest term that a node can lead.
    pub(crate) forgotten: Memo<Id>,
    /// An estimate of the memory for the logs and moves in the pools, and for `essences`.
    pub(crate) value_bytes: u64,
}

impl Model {
    pub(crate) fn new(size: usize, symmetry: Symmetry) -> Self {
        Self {
            size,
            nodes: Pool::new(&symmetry, NodeState::renamed),
            inputs: Pool::new(&symmetry, Input::renamed),
            evidence: Pool::new(&symmetry, |all: &Vec<Evidence>, names| {
                all.iter().map(|evidence| evidence.renamed(names)).collect()
            }),
            pasts: Pool::new(&symmetry, Past::renamed),
            symmetry,
            outlooks: Vec::new(),
            addresses: Vec::new(),
            oldest_terms: Vec::new(),
            sent: Vec::new(),
            earlier: Vec::new(),
            transitions: Memo::new(),
            essences: Vec::new(),
            recorded: Memo::new(),
            forgotten: Memo::new(),
            value_bytes: 0,
        }
    }

    #[inline]
    pub(crate) fn sent_in(&self, transition: &Transition) -> &[Id] {
        let at = transition.sent as usize;
        &self.sent[at + 1..][..self.sent[at] as usize]
    }

    /// Calls a function with the nodes and the past of a state.
    pub(crate) fn look_at<R>(
        &self,
        state: &[Id],
        look: impl FnOnce(&[&NodeState], &Past) -> R,
    ) -> R {
        let mut nodes = [&self.nodes[state[0]]; MAX_NODES];
        for (node, number) in nodes.iter_mut().zip(&state[..self.size]) {
            *node = &self.nodes[*number];
        }
        look(&nodes[..self.size], &self.pasts[state[self.size]])
    }

    /// The least of the renamed forms of a cluster, without the part of its past that no longer matters.
    pub(crate) fn form(&self, cluster: &Cluster) -> Result<Form, Gap> {
        let terms = cluster[..self.size]
            .iter()
            .map(|node| self.outlooks[*node as usize].lowest_term_to_lead);
        let mut past = cluster[self.size];
        let lowest = terms.fold(u32::MAX, u32::min);
        if self.oldest_terms[past as usize] < lowest.into() {
            let key = [past, lowest];
            past = *self.forgotten.get(key).ok_or(Gap::Forgotten(key))?;
        }
        let mut least = Form {
            cluster: *cluster,
            renamings: 1,
        };
        least.cluster[self.size] = past;
        for (renaming, sources) in self.symmetry.sources.iter().enumerate().skip(1) {
            // The first word rules out most forms.
            if self.nodes.image(cluster[sources[0]], renaming) > least.cluster[0] {
                continue;
            }
            let mut renamed = *cluster;
            for (node, &source) in renamed.iter_mut().zip(sources) {
                *node = self.nodes.image(cluster[source], renaming);
            }
            renamed[self.size] = self.pasts.image(past, renaming);
            match renamed.cmp(&least.cluster) {
                Ordering::Less => {
                    least = Form {
                        cluster: renamed,
                        renamings: 1 << renaming,
                    }
                }
                Ordering::Equal => least.renamings |= 1 << renaming,
                Ordering::Greater => {}
            }
        }
        Ok(least)
    }

    /// What can still matter of the messages that are delayed in a cluster, under the names of its form.
    ///
    /// It is `None` if one of them cannot matter at all, because losing that message leads to the same state.
    #[inline]
    pub(crate) fn delayed_in(
        &self,
        form: &Form,
        cluster: &Cluster,
        delayed: Delayed,
    ) -> Result<Option<Delayed>, Gap> {
        let mut least = None;
        let mut renamings = form.renamings;
        while renamings != 0 {
            let mut renamed = Delayed::EMPTY;
            for message in delayed.iter() {
                let receiver = cluster[self.addresses[message as usize].to];
                let stance = self.outlooks[receiver as usize].stance;
                let known = self.essences[stance as usize].get(message as usize);
                let essence = known
                    .copied()
                    .flatten()
                    .ok_or(Gap::Essence([stance, message]))?;
                if essence == NONE {
                    return Ok(None);
                }
                renamed = renamed.with(
                    self.inputs
                        .image(essence, renamings.trailing_zeros() as usize),
                );
            }
            least = Some(renamed.min(least.unwrap_or(renamed)));
            renamings &= renamings - 1;
        }
        // Of two messages with the same essence, one is enough.
        Ok(least.filter(|set| set.count() == delayed.count()))
    }

    /// The state that the search keeps in place of this one, if it keeps any.
    pub(crate) fn representative(&self, state: &State) -> Result<Option<State>, Gap> {
        let form = self.form(&state.cluster)?;
        let kept = self.delayed_in(&form, &state.cluster, state.delayed)?;
        Ok(kept.map(|delayed| State {
            cluster: form.cluster,
            delayed,
        }))
    }

    pub(crate) fn bytes(&self) -> u64 {
        let pools =
            self.nodes.bytes() + self.inputs.bytes() + self.evidence.bytes() + self.pasts.bytes();
        let memos = self.transitions.bytes + self.recorded.bytes + self.forgotten.bytes;
        self.value_bytes + pools + memos + 4 * self.sent.capacity() as u64
    }
}
