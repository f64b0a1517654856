//! What the world keeps of clients and services.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use glassraft_base::{Micros, NodeId, RequestId};
use glassraft_world::{
    EventId, Exercise, MaelstromOptions, RandomStream, ServiceMessage, Topology,
};

use super::stores::Stores;

/// The timeout of Maelstrom's own clients.
const TIMEOUT_US: Micros = 5_000_000;

/// All that talks to the nodes.
#[derive(Debug)]
pub(crate) struct Clients {
    pub(super) nodes: u8,
    /// The clients of the workload, by their number.
    pub(super) workers: BTreeMap<u32, RequestId>,
    pub(super) mix: Mix,
    /// The neighbours that each program has heard.
    pub(super) topologies: BTreeMap<NodeId, Topology>,
    /// The programs that have not confirmed their topology, with the time at which they received it.
    pub(super) unconfirmed: BTreeMap<NodeId, Micros>,
    /// The texts that users have written to keys although they look like other values, such as "5".
    pub(super) odd_texts: BTreeSet<String>,
    pub(super) stores: Stores,
    /// The messages to and from services, by the event that has sent them.
    pub(super) under_way: BTreeMap<EventId, (NodeId, Rc<ServiceMessage>)>,
    pub(super) random: RandomStream,
}

impl Clients {
    pub(super) fn new(seed: u64) -> Self {
        let mut random = RandomStream::of_client(seed, 0);
        let mix = Mix {
            last_number: 10_000 + u64::from(random.below(80_000)),
            ..Mix::default()
        };
        Self {
            nodes: 1,
            workers: BTreeMap::new(),
            mix,
            topologies: BTreeMap::new(),
            unconfirmed: BTreeMap::new(),
            odd_texts: BTreeSet::new(),
            stores: Stores::default(),
            under_way: BTreeMap::new(),
            random,
        }
    }
}

/// What the clients of a workload share.
#[derive(Debug, Default)]
pub(super) struct Mix {
    /// The last number that was sent. It has five digits, so that it can be told from a program's own numbers.
    pub(super) last_number: u64,
    /// The keys that transactions use now, each with the last value that was written to it.
    pub(super) active_keys: Vec<(u64, u64)>,
    pub(super) last_key: u64,
    /// The highest offset of each log that a client has heard of; -1 if there is none.
    pub(super) highest: BTreeMap<String, i64>,
}

/// What has to happen at some time.
#[derive(Clone, Copy, Debug)]
pub(crate) enum ClientTimer {
    /// A client gives up its request with this number.
    Deadline(RequestId, u64),
    /// A client looks whether it can send its request with this number.
    Held(RequestId, u64),
    /// The message that this event has sent to or from a service arrives.
    Service(EventId),
}

/// A client as a consumer of logs.
#[derive(Debug, Default)]
pub(super) struct Consumer {
    /// The next offset that the consumer wants of each log.
    pub(super) positions: BTreeMap<String, i64>,
    /// The highest offsets of the consumer's last poll, until it commits them.
    pub(super) uncommitted: BTreeMap<String, i64>,
    /// When the consumer began, or last forgot its positions.
    pub(super) since: Option<Micros>,
}

/// A running client.
#[derive(Debug)]
pub(crate) struct Client {
    /// The client's number in the workload; `None` for a client of the user.
    pub(super) worker: Option<u32>,
    /// Whether the client ends after its first request.
    pub(super) is_single: bool,
    /// The number of the client's requests.
    pub(super) requests: u64,
    pub(super) waits: bool,
    /// The type of the client's last request.
    pub(super) asked: String,
    /// Whether the open request names no key, so that several workloads can have answered it.
    pub(super) is_keyless: bool,
    /// Whether the client's last request was to echo a text.
    pub(super) echoes_text: bool,
    /// The time after which the client gives up a request.
    pub(super) timeout_us: Micros,
    /// A key and its value, as a client of the workload has seen them last.
    pub(super) known: Option<(String, String)>,
    /// The last request of a client of the workload.
    pub(super) sent: Vec<String>,
    /// The workload and its options, for a client of the workload.
    pub(super) test: Option<(Option<Exercise>, MaelstromOptions)>,
    /// The request that waits until the programs know their neighbours, and its event.
    pub(super) held: Option<(Rc<str>, Option<EventId>)>,
    pub(super) consumer: Consumer,
}

impl Client {
    pub(super) fn new(worker: Option<u32>, is_single: bool) -> Self {
        Self {
            worker,
            is_single,
            requests: 0,
            waits: false,
            asked: String::new(),
            is_keyless: false,
            echoes_text: false,
            timeout_us: TIMEOUT_US,
            known: None,
            sent: Vec::new(),
            test: None,
            held: None,
            consumer: Consumer::default(),
        }
    }
}
