//! `check perf`: writes at a fixed rate for a minute, and measures the latency (`check.go`,
//! `pkg/report`).

use std::ops::ControlFlow::{self, Break, Continue};

use bytes::Bytes;

use crate::etcdctl::client::{Client, ClientEvent};
use crate::etcdctl::command_line::ParsedCommand;
use crate::etcdctl::exit::{BAD_FEATURE, ERROR, INVALID_INPUT};
use crate::etcdctl::program::{Program, ProgramResult};
use glassraft_base::Micros;
use glassraft_base::etcd_api::{
    CompactionRequest, DefragmentRequest, DeleteRangeRequest, PutRequest, RangeRequest, Request,
    Response,
};
use glassraft_base::stdio::CommandOutput;
use glassraft_base::text::decimal_seconds;

use super::kv::prefix_range;

const DURATION_S: u64 = 60;
const DURATION_US: Micros = DURATION_S * 1_000_000;

/// The interval of the lines of the progress bar. On a terminal, etcdctl draws them over each other.
const PROGRESS_US: Micros = 1_000_000;

/// The width of the progress bar with its texts (`pb/v3`).
const PROGRESS_WIDTH: usize = 100;

/// The size of a key without the prefix.
const KEY_BYTES: usize = 256;
const VALUE_BYTES: usize = 1_024;

/// The names of each load, its writes per second, and its number of clients.
const LOADS: [([&str; 2], u64, usize); 4] = [
    (["s", "small"], 150, 50),
    (["m", "medium"], 1_000, 200),
    (["l", "large"], 8_000, 500),
    (["xl", "xLarge"], 15_000, 1_000),
];

/// The limit of the lab for writes per second. Each write is an action, and a recording keeps
/// 100 000 of them.
const MAX_RATE: u64 = 1_000;

pub(crate) fn check_perf(command: &ParsedCommand<'_>) -> ProgramResult {
    let load = command.flags.get("load").unwrap_or("s");
    let invalid = |text| CommandOutput::failure(text, BAD_FEATURE);
    let known = LOADS.iter().find(|(names, ..)| names.contains(&load));
    let (_, rate, clients) =
        *known.ok_or_else(|| invalid(format!("Error: unknown load option {load}")))?;
    if rate > MAX_RATE {
        let text = format!(
            "Error: {rate} writes per second is too many; the simulation's limit is {MAX_RATE}"
        );
        return Err(invalid(text));
    }
    let prefix = command.flags.get("prefix");
    Ok(Box::new(CheckPerf {
        prefix: prefix.unwrap_or("/etcdctl-check-perf/").to_owned(),
        rate,
        clients,
        compact: command.flags.is_set("auto-compact"),
        defragment: command.flags.is_set("auto-defrag"),
        phase: Phase::FindKeys,
        started_at: 0,
        ended_at: 0,
        sent: 0,
        progress_lines: 0,
        latencies_us: Vec::new(),
        errors: Vec::new(),
    }))
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Phase {
    /// Checks that no key has the prefix.
    FindKeys,
    Write,
    Delete,
    Compact,
    Defragment,
}

#[derive(Debug)]
struct CheckPerf {
    prefix: String,
    /// Writes per second.
    rate: u64,
    /// The limit for concurrent writes.
    clients: usize,
    compact: bool,
    defragment: bool,
    phase: Phase,
    /// The start of the first write.
    started_at: Micros,
    /// The end of the last write.
    ended_at: Micros,
    sent: u64,
    /// How many lines of the progress bar were printed.
    progress_lines: u64,
    latencies_us: Vec<Micros>,
    /// Each error with its count.
    errors: Vec<(String, u64)>,
}

impl Program for CheckPerf {
    fn next(&mut self, event: ClientEvent, client: &mut Client<'_>) -> ControlFlow<i32> {
        match event {
            ClientEvent::Started => {
                client.disable_timeout();
                let (key, range_end) = prefix_range(&self.prefix);
                client.send(Request::Range(RangeRequest {
                    key,
                    range_end,
                    limit: 1,
                    ..RangeRequest::default()
                }))
            }
            ClientEvent::Response(result, sent) if self.phase == Phase::Write => {
                match &*result {
                    Ok(_) => self.latencies_us.push(client.now() - sent.at),
                    Err(error) => self.count_error(error.to_string()),
                }
                self.ended_at = client.now();
                self.write(client)
            }
            ClientEvent::TimerExpired => self.write(client),
            ClientEvent::Response(result, _) => {
                let response = client.response(&result)?;
                self.start_next_phase(response, client)
            }
            _ => Continue(()),
        }
    }
}

impl CheckPerf {
    fn count_error(&mut self, error: String) {
        match self.errors.iter_mut().find(|(known, _)| *known == error) {
            Some((_, count)) => *count += 1,
            None => self.errors.push((error, 1)),
        }
    }

    /// Sends the writes that are due, and prints the progress.
    fn write(&mut self, client: &mut Client<'_>) -> ControlFlow<i32> {
        let now = client.now();
        let elapsed = now - self.started_at;
        while self.progress_lines * PROGRESS_US <= elapsed.min(DURATION_US - 1) {
            client.print(&progress(self.progress_lines));
            self.progress_lines += 1;
        }
        let total = self.rate * DURATION_S;
        let due = (elapsed * self.rate / 1_000_000 + 1).min(total);
        while self.sent < due && client.open_requests() < self.clients {
            let put = self.next_put();
            client.send(put)?;
        }
        if elapsed >= DURATION_US {
            if client.open_requests() > 0 {
                return Continue(());
            }
            client.print(&progress(DURATION_S));
            self.phase = Phase::Delete;
            let (key, range_end) = prefix_range(&self.prefix);
            return client.send(Request::DeleteRange(DeleteRangeRequest {
                key,
                range_end,
                prev_kv: false,
            }));
        }
        let mut next = self.progress_lines * PROGRESS_US;
        if self.sent < total && client.open_requests() < self.clients {
            next = next.min((self.sent * 1_000_000).div_ceil(self.rate));
        }
        let next = self.started_at + next.min(DURATION_US);
        client.wait_until(next.max(now + 1))
    }

    /// The next write, with a key of its own.
    fn next_put(&mut self) -> Request {
        let mut key = format!("{}{:x}/", self.prefix, self.sent);
        self.sent += 1;
        let padding = self.prefix.len() + KEY_BYTES - key.len();
        key.push_str(&".".repeat(padding));
        Request::Put(PutRequest {
            key: key.into(),
            value: Bytes::from_static(&[0; VALUE_BYTES]),
            ..PutRequest::default()
        })
    }

    fn start_next_phase(
        &mut self,
        response: &Response,
        client: &mut Client<'_>,
    ) -> ControlFlow<i32> {
        match (self.phase, response) {
            (Phase::FindKeys, Response::Range(range)) if !range.kvs.is_empty() => {
                let prefix = &self.prefix;
                let message = format!(
                    "prefix {prefix:?} has keys. Delete with etcdctl del --prefix {prefix} first"
                );
                client.fail(message, INVALID_INPUT)
            }
            (Phase::FindKeys, _) => {
                self.phase = Phase::Write;
                self.started_at = client.now();
                self.ended_at = self.started_at;
                client.print("\n");
                self.write(client)
            }
            (Phase::Delete, _) if self.compact => {
                self.phase = Phase::Compact;
                let revision = response.header().map_or(0, |header| header.revision);
                client.print(&format!("Compacting with revision {revision}"));
                client.send(Request::Compaction(CompactionRequest {
                    revision,
                    physical: true,
                }))
            }
            (Phase::Delete | Phase::Compact, _) if self.defragment => {
                self.phase = Phase::Defragment;
                let first = client.endpoints().first();
                let endpoint = first.map_or(String::new(), |endpoint| endpoint.text.clone());
                client.print(&format!("Defragmenting {endpoint:?}"));
                client.send(Request::Defragment(DefragmentRequest {}))
            }
            _ => self.print_result(client),
        }
    }

    fn print_result(&self, client: &mut Client<'_>) -> ControlFlow<i32> {
        let mut passed = self.errors.is_empty();
        if !passed {
            client.print("FAIL: too many errors");
            for (error, count) in &self.errors {
                client.print(&format!("FAIL: ERROR({error}) -> {count}"));
            }
        }
        let latencies = &self.latencies_us;
        let count = (latencies.len() as u64).max(1);
        let rate = latencies.len() as u64 * 1_000_000 / (self.ended_at - self.started_at).max(1);
        let slowest = latencies.iter().copied().max().unwrap_or(0);
        let mean = latencies.iter().sum::<u64>() / count;
        let squares = latencies.iter().map(|us| us.abs_diff(mean).pow(2));
        let deviation = (squares.sum::<u64>() / count).isqrt();
        let seconds = |us| format!("{}s", decimal_seconds(us));
        let mut print = |is_good: bool, good: String, bad: String| {
            passed &= is_good;
            client.print(if is_good { &good } else { &bad });
        };
        print(
            rate * 10 > self.rate * 9,
            format!("PASS: Throughput is {} writes/s", rate + 1),
            format!("FAIL: Throughput too low: {} writes/s", rate + 1),
        );
        print(
            slowest <= 500_000,
            format!("PASS: Slowest request took {}", seconds(slowest)),
            format!("Slowest request took too long: {}", seconds(slowest)),
        );
        print(
            deviation <= 100_000,
            format!("PASS: Stddev is {}", seconds(deviation)),
            format!("Stddev too high: {}", seconds(deviation)),
        );
        client.print(if passed { "PASS" } else { "FAIL" });
        Break(if passed { 0 } else { ERROR })
    }
}

/// A line of the progress bar.
fn progress(seconds: u64) -> String {
    let counters = format!("{seconds} / {DURATION_S}");
    let hundredths = (seconds * 100_000 / DURATION_S + 5) / 10;
    let speed = if seconds == 0 { "?" } else { "1" };
    let rest = format!("{}.{:02}% {speed} p/s", hundredths / 100, hundredths % 100);
    let width = PROGRESS_WIDTH - counters.len() - rest.len() - "  []".len();
    let filled = (width as u64 * seconds).div_ceil(DURATION_S);
    let bar: String = (1..=width as u64)
        .map(|cell| match cell {
            _ if seconds == DURATION_S || cell < filled => '-',
            _ if cell == filled => '>',
            _ => '_',
        })
        .collect();
    format!("{counters} [{bar}] {rest}")
}
