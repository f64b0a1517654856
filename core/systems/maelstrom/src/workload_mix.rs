//! What the clients of each workload ask, in the mix of Maelstrom's own.

use std::collections::BTreeMap;

use serde_json::Value;

use glassraft_base::{Behaviour, Change, Micros};
use glassraft_world::{Exercise, Operation, RandomStream};

use super::state::{Client, Consumer, Mix};

/// The most reads and writes in a transaction.
const MAX_TXN_LENGTH: u32 = 4;

/// After this many writes to a key, transactions use a new key in its place.
const MAX_WRITES_PER_KEY: u64 = 16;

/// The most keys that transactions use at a time. Each is twice as likely as the one before.
const MAX_ACTIVE_KEYS: u32 = 24;

/// After this time a consumer forgets its positions, as if it had crashed.
const CONSUMER_LIFE_US: Micros = 30_000_000;

/// A consumer subscribes to a log in one of this many polls, on average. The first constant applies while it has no subscription.
const FIRST_ASSIGN: u32 = 2;
const NEXT_ASSIGN: u32 = 16;

/// How long the final polls of a client go on.
const FINAL_POLLS_US: Micros = 10_000_000;

impl Mix {
    /// The words of the next request of a client.
    pub(super) fn request(
        &mut self,
        exercise: Exercise,
        next: &Operation,
        client: &mut Client,
        (random, now): (&mut RandomStream, Micros),
    ) -> Vec<String> {
        let is_read = next.value.is_none();
        let line = match exercise {
            Exercise::Kafka => self.log_request(next, &mut client.consumer, (random, now)),
            Exercise::TxnRwRegister => self.transaction("w", next.keys, random),
            Exercise::TxnListAppend => self.transaction("append", next.keys, random),
            _ if is_read => "read".to_owned(),
            Exercise::Echo => format!("echo text-{}", self.number()),
            Exercise::UniqueIds => "generate".to_owned(),
            Exercise::Broadcast => format!("broadcast {}", self.number()),
            Exercise::GSet => format!("insert {}", self.number()),
            Exercise::GCounter => format!("add {}", random.below(5)),
            Exercise::PnCounter => format!("add {}", i64::from(random.below(10)) - 5),
        };
        words(&line)
    }

    /// The words of a client's next final read; `None` when it has made all.
    pub(super) fn final_request(
        &self,
        exercise: Option<Exercise>,
        client: &mut Client,
        now: Micros,
    ) -> Option<Vec<String>> {
        if exercise.filter(|known| known.is_eventual())? != Exercise::Kafka {
            return (client.requests == 0).then(|| words("read"));
        }
        let consumer = &mut client.consumer;
        // Final polls commit nothing.
        consumer.uncommitted.clear();
        let since = *consumer.since.get_or_insert(now);
        for key in self.highest.keys() {
            consumer.positions.entry(key.clone()).or_insert(0);
        }
        let mut logs = self.highest.iter();
        let is_behind = logs.any(|(key, highest)| consumer.positions[key] <= *highest);
        let goes_on = client.requests == 0 || is_behind && now < since + FINAL_POLLS_US;
        goes_on.then(|| words(&with_offsets("poll", &consumer.positions)))
    }

    /// Notes the answer to the last request of a client of the workload.
    pub(super) fn learn(&mut self, client: &mut Client, answer: &str, behaviour: Behaviour) {
        let consumer = &mut client.consumer;
        let parsed = || serde_json::from_str::<Value>(answer).unwrap_or_default();
        match &client.sent[..] {
            [name, key, _] if name == "send" => self.note(key, answer.parse().unwrap_or(-1)),
            [name, key] if name == "committed" => {
                // Many programs list -1 if nothing is committed.
                let is_offset = |offset: &i64| *offset >= 0 || !behaviour.has(Change::ExactValues);
                let committed = parsed()[key].as_i64().filter(is_offset).unwrap_or(0);
                consumer.positions.entry(key.clone()).or_insert(committed);
            }
            [name, ..] if name == "poll" => {
                let logs = parsed();
                for (key, position) in &mut consumer.positions {
                    let messages = logs[key].as_array().into_iter().flatten();
                    if let Some(last) = messages.filter_map(|pair| pair[0].as_i64()).max() {
                        *position = last.saturating_add(1).max(*position);
                        consumer.uncommitted.insert(key.clone(), last);
                        self.note(key, last);
                    }
                }
            }
            _ => {}
        }
    }

    fn note(&mut self, key: &str, offset: i64) {
        let highest = self.highest.entry(key.to_owned()).or_insert(-1);
        *highest = offset.max(*highest);
    }

    fn number(&mut self) -> u64 {
        self.last_number += 1;
        self.last_number
    }

    fn log_request(
        &mut self,
        next: &Operation,
        consumer: &mut Consumer,
        (random, now): (&mut RandomStream, Micros),
    ) -> String {
        if now >= *consumer.since.get_or_insert(now) + CONSUMER_LIFE_US {
            *consumer = Consumer::default();
        }
        let assign = if consumer.positions.is_empty() {
            FIRST_ASSIGN
        } else {
            NEXT_ASSIGN
        };
        if !consumer.uncommitted.is_empty() {
            with_offsets("commit", &std::mem::take(&mut consumer.uncommitted))
        } else if next.value.is_some() {
            format!("send {} {}", next.key, self.number())
        } else if random.below(assign) == 0 {
            if random.below(2) == 0 {
                consumer.positions.retain(|key, _| *key == next.key);
            }
            format!("committed {}", next.key)
        } else {
            with_offsets("poll", &consumer.positions)
        }
    }

    /// A random transaction. Half of its steps read, and no value is written twice to a key.
    fn transaction(&mut self, write: &str, keys: u32, random: &mut RandomStream) -> String {
        let count = keys.min(MAX_ACTIVE_KEYS);
        while self.active_keys.len() < count as usize {
            self.last_key += 1;
            self.active_keys.push((self.last_key, 0));
        }
        let mut parts = vec!["txn".to_owned()];
        for _ in 0..=random.below(MAX_TXN_LENGTH) {
            let place = (random.below((1 << count) - 1) + 1).ilog2();
            let (key, written) = &mut self.active_keys[place as usize];
            if random.below(2) == 0 {
                parts.push(format!("r {key}"));
                continue;
            }
            if *written == MAX_WRITES_PER_KEY {
                self.last_key += 1;
                *key = self.last_key;
                *written = 0;
            }
            *written += 1;
            parts.push(format!("{write} {key} {written}"));
        }
        parts.join(" ")
    }
}

fn words(line: &str) -> Vec<String> {
    line.split(' ').map(str::to_owned).collect()
}

fn with_offsets(name: &str, offsets: &BTreeMap<String, i64>) -> String {
    let pairs = offsets
        .iter()
        .map(|(key, offset)| format!(" {key} {offset}"));
    format!("{name}{}", pairs.collect::<String>())
}
