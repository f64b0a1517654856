//! The linearizability of a run, from the requests of its clients.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use crate::check::history::{ClientHistory, ClientOperation, OperationOutcome};
use glassraft_base::etcd_api::{Request, RestoreConfig};
use glassraft_base::{NodeId, RequestId};
use glassraft_world::{Action, Event, EventId, EventKind, founded_cluster};

use super::checker::{Linearizability, LinearizabilityChecker};
use super::effect::Outcome;
use super::keys::KeySpan;
use super::requests;
use super::smallest_conflict::{Operation, smallest_conflict};

/// How many of the first operations on a key are shown if they contradict its having been missing.
const MAX_FIRST_SHOWN: usize = 16;

/// A request that has not ended.
#[derive(Clone, Debug)]
struct OpenRequest {
    start: u64,
    cluster: usize,
    request: Rc<Request>,
}

/// The nodes that were restored from the same snapshot, or the first nodes of the run.
#[derive(Clone, Debug, Default)]
struct Cluster {
    /// The restore with which the cluster began; `None` for the first nodes of the run.
    restored_from: Option<RestoreConfig>,
    restored_nodes: Vec<NodeId>,
    checker: LinearizabilityChecker,
}

/// Judges what the clients of a run see, while it advances. Times are numbers of events.
///
/// Nodes restored from a snapshot form a cluster with keys of its own, so each cluster is judged by
/// itself. If a node joins while there are several, it is not known which one adds it, and the rest of
/// the run is undecided.
#[derive(Clone, Debug)]
pub struct ClientChecker {
    clusters: Vec<Cluster>,
    /// When nodes were restored, and to which cluster.
    restored: Vec<(EventId, NodeId, usize)>,
    open: BTreeMap<RequestId, OpenRequest>,
    is_undecided: bool,
}

impl Default for ClientChecker {
    fn default() -> Self {
        Self {
            clusters: vec![Cluster::default()],
            restored: Vec::new(),
            open: BTreeMap::new(),
            is_undecided: false,
        }
    }
}

impl ClientChecker {
    /// Whether the operations are linearizable in every cluster.
    #[must_use]
    pub fn verdict(&self) -> Linearizability {
        let verdicts = || {
            self.clusters
                .iter()
                .map(|cluster| cluster.checker.verdict())
        };
        let has_no_order =
            |verdict: &Linearizability| matches!(verdict, Linearizability::No { .. });
        let no = verdicts().find(has_no_order);
        let is_undecided =
            || self.is_undecided || verdicts().any(|verdict| verdict == Linearizability::Undecided);
        match no {
            Some(no) => no,
            None if is_undecided() => Linearizability::Undecided,
            None => Linearizability::Yes,
        }
    }

    /// Whether an order explains all responses that were followed, even those whose verdict waits for a request in flight.
    pub(crate) fn has_order(&self) -> bool {
        self.clusters
            .iter()
            .all(|cluster| cluster.checker.has_order())
    }

    /// Whether an order explains the responses that have their verdict already.
    pub(crate) fn has_settled_order(&self) -> bool {
        self.clusters
            .iter()
            .all(|cluster| cluster.checker.verdict() == Linearizability::Yes)
    }

    /// Whether a client has done something that cannot be judged.
    pub(crate) fn has_given_up(&self) -> bool {
        self.is_undecided
    }

    /// The number of operations that ended with a response.
    #[must_use]
    pub fn judged(&self) -> u64 {
        let clusters = self.clusters.iter();
        clusters.map(|cluster| cluster.checker.judged()).sum()
    }

    /// Leaves the rest of the run undecided, because a client does what cannot be judged.
    pub(crate) fn give_up(&mut self) {
        self.is_undecided = true;
        self.open.clear();
    }

    /// Adds the next event.
    pub fn observe(&mut self, id: EventId, event: &Event) {
        match &event.kind {
            EventKind::Requested {
                id: number,
                node,
                request,
                ..
            } if !self.is_undecided => self.start(id, *number, *node, request),
            EventKind::Responded {
                id: number,
                node,
                result,
                unknown,
            } => {
                let Some(open) = self.open.remove(number) else {
                    return;
                };
                let is_same_cluster = self.cluster_at(*node, id) == open.cluster;
                let outcome = match &**result {
                    Ok(response) if is_same_cluster => {
                        Outcome::Ok(requests::seen(&open.request, response))
                    }
                    Err(error) if !unknown && !error.may_follow_write() => Outcome::Failed,
                    _ => Outcome::Unknown,
                };
                let checker = &mut self.clusters[open.cluster].checker;
                checker.end(open.start, id.0, outcome);
            }
            EventKind::Acted { action, .. } => match &**action {
                Action::Join { .. } if self.clusters.len() > 1 => self.is_undecided = true,
                _ if let Some(config) = founded_cluster(action) => {
                    self.restore(id, action.node(), &config);
                }
                _ => {}
            },
            _ => {}
        }
    }

    fn start(&mut self, id: EventId, number: RequestId, node: NodeId, request: &Rc<Request>) {
        let spans = requests::spans(request);
        if spans.is_empty() {
            return;
        }
        let Some(effects) = requests::possible(request) else {
            self.give_up();
            return;
        };
        let cluster = self.cluster_at(node, id);
        let checker = &mut self.clusters[cluster].checker;
        checker.start(id.0, &spans, effects);
        let open = OpenRequest {
            start: id.0,
            cluster,
            request: Rc::clone(request),
        };
        self.open.insert(number, open);
    }

    /// The cluster of a node at an event.
    fn cluster_at(&self, node: NodeId, at: EventId) -> usize {
        let mut restored = self.restored.iter().rev();
        let last = restored.find(|(event, restored, _)| *restored == node && *event <= at);
        last.map_or(0, |(_, _, cluster)| *cluster)
    }

    fn restore(&mut self, id: EventId, node: NodeId, config: &RestoreConfig) {
        // A node that is restored again has lost its data, so it starts another cluster.
        let mut clusters = self.clusters.iter();
        let known = clusters.position(|cluster| {
            cluster.restored_from.as_ref() == Some(config)
                && !cluster.restored_nodes.contains(&node)
        });
        let number = known.unwrap_or(self.clusters.len());
        if known.is_none() {
            self.clusters.push(Cluster {
                restored_from: Some(config.clone()),
                restored_nodes: Vec::new(),
                checker: LinearizabilityChecker::with_unknown_start(),
            });
        }
        self.clusters[number].restored_nodes.push(node);
        self.restored.push((id, node, number));
    }

    /// The fewest operations that show why a history is not linearizable, in the order of their
    /// starts. `at` is the event of the verdict ([`Linearizability::No`]).
    #[must_use]
    pub fn find_conflict<'a>(
        &self,
        history: &'a ClientHistory,
        at: EventId,
    ) -> Vec<&'a ClientOperation> {
        let cluster_of =
            |operation: &ClientOperation| self.cluster_at(operation.node, operation.start.event);
        let mut ended = history.operations().rev();
        let last = ended.find(|operation| up_to(operation, at).end == at.0);
        let Some(last) = last else {
            return Vec::new();
        };
        let operations: Vec<(&ClientOperation, Operation)> = history
            .operations()
            .filter(|operation| operation.start.event <= at)
            .filter(|operation| cluster_of(operation) == cluster_of(last))
            .map(|operation| (operation, up_to(operation, at)))
            .filter(|(_, operation)| !operation.spans.is_empty())
            .collect();
        let connected = connected(&operations, requests::spans(&last.request));
        let mut starts = smallest_conflict(&connected);
        if starts.is_empty() && connected.iter().any(appends) {
            // An earlier value would explain the results of these appends, but the key had none.
            let done = connected.iter().filter(|it| it.outcome != Outcome::Failed);
            starts.extend(done.map(|operation| operation.start));
        } else if starts.is_empty() {
            // An earlier value would explain these responses too.
            let done = connected
                .iter()
                .filter(|it| matches!(it.outcome, Outcome::Ok(_)));
            starts.extend(done.take(MAX_FIRST_SHOWN).map(|operation| operation.start));
        }
        let shown = operations
            .iter()
            .filter(|(_, operation)| starts.contains(&operation.start));
        shown.map(|(operation, _)| *operation).collect()
    }
}

fn appends(operation: &Operation) -> bool {
    let mut effects = operation.effects.iter();
    effects.any(|effect| effect.appended_key().is_some())
}

/// The operations on the keys in `spans`, and on those connected to them by an operation on several
/// keys.
fn connected(
    operations: &[(&ClientOperation, Operation)],
    mut spans: Vec<KeySpan>,
) -> Vec<Operation> {
    loop {
        let is_connected = |operation: &&Operation| {
            let mut own = operation.spans.iter();
            own.any(|own| spans.iter().any(|span| span.overlaps(own)))
        };
        let connected: Vec<Operation> = operations
            .iter()
            .map(|(_, operation)| operation)
            .filter(is_connected)
            .cloned()
            .collect();
        let reached: BTreeSet<KeySpan> = connected
            .iter()
            .flat_map(|operation| &operation.spans)
            .cloned()
            .collect();
        if reached.len() == spans.len() {
            return connected;
        }
        spans = reached.into_iter().collect();
    }
}

/// An operation as its client knows it after the event `at`.
fn up_to(operation: &ClientOperation, at: EventId) -> Operation {
    let end = operation.end.as_ref().filter(|end| end.when.event <= at);
    let outcome = match end.map(|end| (end.outcome, &*end.result)) {
        Some((OperationOutcome::Ok, Ok(response))) => {
            Outcome::Ok(requests::seen(&operation.request, response))
        }
        Some((OperationOutcome::Failed, _)) => Outcome::Failed,
        _ => Outcome::Unknown,
    };
    Operation {
        start: operation.start.event.0,
        end: end.map_or(u64::MAX, |end| end.when.event.0),
        spans: requests::spans(&operation.request),
        outcome,
        effects: requests::possible(&operation.request).unwrap_or_default(),
    }
}
