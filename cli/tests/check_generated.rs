//! `glassraft check` on generated histories: correct ones, ones with an anomaly, and small ones that brute force can judge.

use std::fs;
use std::path::Path;

use glassraft_tests::chaos::XorShift;

use crate::process::{output, text};

/// What an operation did. A missing key has the empty value.
#[derive(Clone, Debug)]
enum Done {
    Read(String),
    Write(String),
    Append(String),
    Cas(String, String),
    /// The register did not have this value.
    Mismatch(String),
}

impl Done {
    /// The value afterwards, if the operation is possible.
    fn apply(&self, value: &str) -> Option<String> {
        match self {
            Self::Read(seen) => (seen == value).then(|| seen.clone()),
            Self::Write(new) => Some(new.clone()),
            Self::Append(more) => Some(format!("{value}{more}")),
            Self::Cas(old, new) => (old == value).then(|| new.clone()),
            Self::Mismatch(old) => (old != value).then(|| value.to_owned()),
        }
    }
}

#[derive(Clone, Debug)]
struct Call {
    start: u64,
    end: u64,
    done: Done,
    /// `ok`, `fail` or `info`.
    outcome: &'static str,
}

/// A history of one key.
#[derive(Clone, Debug)]
struct History {
    /// Whether it has `:append` instead of `:cas`.
    is_kv: bool,
    /// In the order in which they took effect.
    calls: Vec<Call>,
}

impl History {
    /// A correct history with this many different values. One write in `lossy` times out, and half of these happen.
    fn correct(random: &mut XorShift, length: u64, values: u64, lossy: u64) -> Self {
        let is_kv = random.roll(2) == 0;
        let overlap = 1 + random.roll(20);
        let mut value = String::new();
        let mut calls = Vec::new();
        for number in 0..length {
            let [new, other] = [number % values, random.roll(values)].map(|n| {
                if n == 1 {
                    String::new()
                } else {
                    format!("<{n}>")
                }
            });
            let done = match random.roll(6) {
                0 | 1 => Done::Read(value.clone()),
                2 => Done::Write(new),
                _ if is_kv => Done::Append(new),
                3 => Done::Write(new),
                4 if other != value => Done::Mismatch(other),
                _ => Done::Cas(value.clone(), new),
            };
            let times_out =
                !matches!(done, Done::Read(_) | Done::Mismatch(_)) && random.roll(lossy) == 0;
            if !times_out || random.roll(2) == 0 {
                value = done.apply(&value).unwrap();
            }
            let at = 100 + 10 * number;
            let start = at - random.roll(overlap);
            let end = at + random.roll(overlap);
            calls.push(Call {
                start,
                end,
                done,
                outcome: if times_out { "info" } else { "ok" },
            });
        }
        Self { is_kv, calls }
    }

    /// Inserts operations, one after another, before the one at `place`. They overlap no other operation.
    fn with(&self, place: usize, inserted: &[(Done, &'static str)]) -> Self {
        let mut history = self.clone();
        for call in &mut history.calls[place..] {
            call.start += 1_000;
            call.end += 1_000;
        }
        for (at, (done, outcome)) in (self.calls[place].end + 100..).zip(inserted.iter().cloned()) {
            history.calls.push(Call {
                start: at,
                end: at,
                done,
                outcome,
            });
        }
        history
    }

    fn text(&self) -> String {
        let edn = |value: &str| {
            if value.is_empty() {
                "nil".to_owned()
            } else {
                format!("{value:?}")
            }
        };
        let (key, read, write) = if self.is_kv {
            (":key 1", "get", "put")
        } else {
            ("", "read", "write")
        };
        let mut events = Vec::new();
        for (process, call) in self.calls.iter().enumerate() {
            let (name, value, outcome) = match &call.done {
                Done::Read(value) => (read, edn(value), call.outcome),
                Done::Write(value) => (write, edn(value), call.outcome),
                Done::Append(value) => ("append", edn(value), call.outcome),
                Done::Cas(old, new) => {
                    ("cas", format!("[{} {}]", edn(old), edn(new)), call.outcome)
                }
                Done::Mismatch(old) => ("cas", format!("[{} 0]", edn(old)), "fail"),
            };
            for (at, kind) in [(2 * call.start, "invoke"), (2 * call.end + 1, outcome)] {
                events.push((
                    at,
                    format!(
                        "{{:process {process} :type :{kind} :f :{name} {key} :value {value}}}\n"
                    ),
                ));
            }
        }
        events.sort();
        events.into_iter().map(|(_, line)| line).collect()
    }
}

/// Tries every order that respects real time, with and without each operation that timed out.
fn has_order(calls: &[Call], value: &str) -> bool {
    let certain = calls.iter().filter(|call| call.outcome == "ok");
    certain.map(|call| call.end).min().is_none_or(|first_end| {
        (0..calls.len())
            .filter(|next| calls[*next].start <= first_end)
            .any(|next| {
                let after = calls[next].done.apply(value);
                after.is_some_and(|after| {
                    has_order(&[&calls[..next], &calls[next + 1..]].concat(), &after)
                })
            })
    })
}

/// Checks that each history is found linearizable or not, as expected. The files stay if one is not.
fn assert_verdicts(name: &str, cases: &[(History, bool)]) {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    fs::create_dir_all(&folder).unwrap();
    for batch in cases.chunks(200) {
        let files: Vec<String> = (0..batch.len())
            .map(|n| format!("{}/{n}", folder.display()))
            .collect();
        let mut arguments = vec!["check"];
        for (file, (history, _)) in files.iter().zip(batch) {
            fs::write(file, history.text()).unwrap();
            arguments.push(file);
        }
        let output = output(&arguments, b"");
        let has_failure = batch.iter().any(|(_, is_linearizable)| !is_linearizable);
        assert_eq!(
            output.status.code(),
            Some(has_failure.into()),
            "{}",
            text(&output.stderr)
        );
        assert_eq!(text(&output.stdout).lines().count(), batch.len());
        for (line, (_, is_linearizable)) in text(&output.stdout).lines().zip(batch) {
            let expected = if *is_linearizable {
                "\tlinearizable"
            } else {
                "\tnot linearizable"
            };
            assert!(line.ends_with(expected), "{line}");
        }
    }
    fs::remove_dir_all(folder).unwrap();
}

#[test]
fn brute_force_agrees_on_small_histories() {
    let mut random = XorShift::new(1);
    let mut cases = Vec::new();
    for round in 0..4_000 {
        let mut history = History::correct(&mut random, 7, 3 + round % 5, 2 + round % 3);
        // An operation that happens at another time may or may not leave an order.
        for call in &mut history.calls {
            if random.roll(3) == 0 {
                call.start = 90 + random.roll(90);
                call.end = call.start + random.roll(10);
            }
        }
        let verdict = has_order(&history.calls, "");
        cases.push((history, verdict));
    }
    let correct = cases.iter().filter(|(_, verdict)| *verdict).count();
    assert!((1_000..3_000).contains(&correct), "{correct}");
    assert_verdicts("small-histories", &cases);
}

#[test]
fn correct_histories_pass_and_each_injected_anomaly_is_found() {
    let read = |value: &str| (Done::Read(value.into()), "ok");
    let write = |value: &str, outcome| (Done::Write(value.into()), outcome);
    let append = |value: &str| (Done::Append(value.into()), "ok");
    let mut random = XorShift::new(2);
    let mut cases = Vec::new();
    for _ in 0..40 {
        let history = History::correct(&mut random, 100, 100, 20);
        // Each follows a write of "a".
        let mut anomalies = vec![
            vec![read("nobody wrote this")],
            vec![write("b", "ok"), read("a")],
            vec![write("refused", "fail"), read("refused")],
            vec![read("future"), write("future", "ok")],
            vec![write("b", "info"), read("b"), read("a")],
            vec![
                write("twice", "info"),
                read("twice"),
                write("b", "ok"),
                read("twice"),
            ],
        ];
        if history.is_kv {
            anomalies.extend(
                ["ac", "abbc", "acb"].map(|seen| vec![append("b"), append("c"), read(seen)]),
            );
        } else {
            anomalies.push(vec![(Done::Cas("a".into(), "b".into()), "ok"); 2]);
            anomalies.push(vec![(Done::Mismatch("a".into()), "ok"), read("a")]);
        }
        // Just before a write, the inserted operations do not affect the rest of the history.
        let is_write = |call: &Call| matches!(call.done, Done::Write(_)) && call.outcome == "ok";
        let resumed = history.calls[40..].iter().position(is_write).unwrap() + 40;
        let with = |inserted: &[(Done, &'static str)]| {
            history.with(resumed, &[&[write("a", "ok")], inserted].concat())
        };
        cases.push((with(&[read("a")]), true));
        cases.extend(anomalies.iter().map(|anomaly| (with(anomaly), false)));
    }
    assert_verdicts("anomalies", &cases);
}
