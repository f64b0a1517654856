//! A workload of simulated clients.
//!
//! Each client sends a request, waits for its end, thinks, and sends the next (a closed loop).
//! So its requests are a sequential history. Client numbers are unique in a run, and so are
//! the values of writes: a value consists of the number of the client and that of its request.
//! For a student's program, it is the number of the write.
//!
//! Each client has its own random stream.

use serde::{Deserialize, Deserializer, Serialize};

use crate::action_error::ensure_valid;
use crate::random::RandomStream;
use crate::{ActionError, DurationRange, EventId};
use glassraft_base::Micros;
use glassraft_base::json::object;

use super::{Exercise, MaelstromOptions};

const MAX_CLIENTS: u32 = 100;

const MAX_KEYS: u32 = 10_000;

/// The shortest think time and timeout: without a pause, time would not advance.
const MIN_DURATION_US: Micros = 1_000;

/// The numbers that clients write to a student's program begin after this one, so that a reader
/// tells them from keys.
const FIRST_NUMBER: u64 = 100;

/// The maximum number of requests that the clients of a broadcast send. Each read returns all numbers, so the size of a run grows
/// quadratically with the requests.
const MAX_BROADCAST_REQUESTS: u32 = 2_000;

/// A workload of simulated clients. Each sends a request, waits for its end, thinks, and sends
/// the next.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Workload {
    /// The number of clients, 0 to 100.
    pub clients: u32,
    /// The number of keys, 1 to 10 000. All clients use the same keys.
    pub keys: u32,
    /// The percentage of requests that read.
    pub read_percent: u32,
    /// The percentage of reads that are serializable.
    pub serializable_percent: u32,
    /// The think time of a client between two requests, 1 ms to 1 h.
    #[serde(deserialize_with = "object")]
    pub think: DurationRange,
    /// The time after which a client gives up a request, 1 ms to 1 h.
    pub timeout_us: Micros,
    /// Whether the clients work as those of Maelstrom's workload `lin-kv`, for which students
    /// write programs: keys and values are numbers, and half of the writes replace a value only if
    /// it is still the one that the client knows.
    #[serde(default, skip_serializing_if = "is_general")]
    pub lin_kv: bool,
    /// What the clients ask of a student's program instead, if it is for an exercise.
    #[serde(
        default,
        skip_serializing_if = "Option::is_none",
        deserialize_with = "present"
    )]
    pub exercise: Option<Exercise>,
    /// The options of a test of a student's program.
    #[serde(
        default,
        skip_serializing_if = "is_default",
        deserialize_with = "object"
    )]
    pub maelstrom: MaelstromOptions,
}

fn is_default(options: &MaelstromOptions) -> bool {
    *options == MaelstromOptions::default()
}

// Left out, so that earlier versions can read the file.
fn is_general(lin_kv: &bool) -> bool {
    !lin_kv
}

/// Reads a field that must not be `null`.
fn present<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<Exercise>, D::Error> {
    Exercise::deserialize(deserializer).map(Some)
}

impl Default for Workload {
    fn default() -> Self {
        Self {
            clients: 0,
            keys: 10,
            read_percent: 50,
            serializable_percent: 0,
            think: DurationRange {
                min_us: 200_000,
                max_us: 2_000_000,
            },
            timeout_us: 5_000_000,
            lin_kv: false,
            exercise: None,
            maelstrom: MaelstromOptions::default(),
        }
    }
}

impl Workload {
    pub(crate) fn check(&self) -> Result<(), ActionError> {
        let timeout = DurationRange {
            min_us: self.timeout_us,
            max_us: self.timeout_us,
        };
        for (is_valid, what, allowed) in [
            (self.clients <= MAX_CLIENTS, "workload.clients", "0 to 100"),
            (
                (1..=MAX_KEYS).contains(&self.keys),
                "workload.keys",
                "1 to 10000",
            ),
            (
                self.read_percent <= 100,
                "workload.read_percent",
                "0 to 100",
            ),
            (
                self.serializable_percent <= 100,
                "workload.serializable_percent",
                "0 to 100",
            ),
            (
                !self.lin_kv || self.exercise.is_none(),
                "workload.exercise",
                "absent when lin_kv is set",
            ),
            (
                self.lin_kv || self.exercise.is_some() || is_default(&self.maelstrom),
                "workload.maelstrom",
                "absent unless lin_kv or exercise is set",
            ),
            (
                self.maelstrom.availability_ppm <= 1_000_000,
                "workload.maelstrom.availability_ppm",
                "0 to 1000000",
            ),
            (
                self.think.is_valid(MIN_DURATION_US),
                "workload.think",
                "1 ms to 1 h, with the minimum first",
            ),
            (
                timeout.is_valid(MIN_DURATION_US),
                "workload.timeout_us",
                "1 ms to 1 h",
            ),
        ] {
            ensure_valid(is_valid, what, allowed)?;
        }
        Ok(())
    }
}

#[derive(Clone, Debug)]
struct WorkloadClient {
    random: RandomStream,
    requests_sent: u64,
    /// The cause of the next request: the end of the last one, or the action that started the
    /// workload.
    cause: EventId,
}

/// The clients of the present workload.
#[derive(Clone, Debug)]
pub struct WorkloadClients {
    seed: u64,
    workload: Workload,
    /// The number of the first client of the current workload.
    first: u32,
    clients: Vec<WorkloadClient>,
    /// The number that was written last to a student's program.
    last_number: u64,
    /// How many requests the current workload has sent.
    requests: u32,
}

/// What a workload client does next.
#[derive(Debug)]
pub struct Operation {
    pub key: String,
    /// The number of keys.
    pub keys: u32,
    pub exercise: Option<Exercise>,
    /// The value of a write; `None` for a read.
    pub value: Option<String>,
    /// Whether a write shall replace a known value.
    pub replaces: bool,
    /// Whether a read may be answered by any node without asking others.
    pub is_serializable: bool,
    pub timeout_us: Micros,
    pub cause: EventId,
    /// Counts the requests of the client, from a start that differs between clients.
    pub sequence: u64,
}

impl WorkloadClients {
    pub(crate) fn new(seed: u64) -> Self {
        Self {
            seed,
            workload: Workload::default(),
            first: 1,
            clients: Vec::new(),
            last_number: FIRST_NUMBER,
            requests: 0,
        }
    }

    /// Replaces the clients. Requests of the former ones go on until they end. Returns the
    /// number of each new client with its first think time.
    pub(crate) fn start(&mut self, workload: &Workload, cause: EventId) -> Vec<(u32, Micros)> {
        self.first += u32::try_from(self.clients.len()).unwrap_or(u32::MAX);
        self.workload = workload.clone();
        self.requests = 0;
        let numbers = self.first..self.first.saturating_add(workload.clients);
        self.clients = numbers
            .clone()
            .map(|number| WorkloadClient {
                random: RandomStream::of_client(self.seed, number),
                requests_sent: 0,
                cause,
            })
            .collect();
        let clients = self.clients.iter_mut();
        let think_times = clients.map(|client| client.random.draw(workload.think));
        numbers.zip(think_times).collect()
    }

    /// The options of Maelstrom's workloads.
    pub fn options(&self) -> MaelstromOptions {
        self.workload.maelstrom
    }

    /// The client with this number; `None` if it belongs to a former workload.
    fn client(&mut self, number: u32) -> Option<&mut WorkloadClient> {
        let index = number.checked_sub(self.first)?;
        self.clients.get_mut(index as usize)
    }

    /// Returns the think time before the client's next request.
    pub(crate) fn on_request_end(&mut self, number: u32, answered: EventId) -> Option<Micros> {
        self.client(number)?.cause = answered;
        self.draw_think_time(number)
    }

    /// Draws the time that a client waits before its next operation.
    pub fn draw_think_time(&mut self, number: u32) -> Option<Micros> {
        let think = self.workload.think;
        Some(self.client(number)?.random.draw(think))
    }

    /// Draws a client's next operation; `None` if the client has ended.
    pub fn next_operation(&mut self, number: u32) -> Option<Operation> {
        let Workload {
            keys,
            read_percent,
            serializable_percent,
            timeout_us,
            lin_kv,
            exercise,
            ..
        } = self.workload;
        let has_numbers = lin_kv || exercise.is_some();
        if exercise == Some(Exercise::Broadcast) && self.requests == MAX_BROADCAST_REQUESTS {
            return None;
        }
        let next_number = self.last_number + 1;
        let client = self.client(number)?;
        client.requests_sent += 1;
        let random = &mut client.random;
        let can_read = exercise.is_none_or(Exercise::is_eventual);
        let is_read = random.below(100) < read_percent && can_read;
        let key = random.below(keys);
        let is_serializable = is_read && random.below(100) < serializable_percent;
        let replaces = lin_kv && !is_read && random.below(2) == 0;
        let (key, value) = if has_numbers {
            (key.to_string(), next_number.to_string())
        } else {
            (
                format!("/k/{key}"),
                format!("c{number}-{}", client.requests_sent),
            )
        };
        let operation = Operation {
            key,
            keys,
            exercise,
            value: (!is_read).then_some(value),
            replaces,
            is_serializable,
            timeout_us,
            cause: client.cause,
            sequence: u64::from(number) + client.requests_sent,
        };
        if has_numbers && !is_read {
            self.last_number = next_number;
        }
        self.requests = self.requests.saturating_add(1);
        Some(operation)
    }
}
