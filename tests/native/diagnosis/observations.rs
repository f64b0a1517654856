//! Tests that hang or are too slow, although they may break no rule.

use glassraft_diagnosis::{Finding, Observation};
use serde_json::{Value, json};

use super::judge;

/// A trace of three nodes in which time passes.
#[derive(Default)]
struct Timed {
    lines: Vec<Value>,
    ms: usize,
}

impl Timed {
    fn new() -> Self {
        let mut lab = Self::default();
        for node in 0..3 {
            lab.event("start", node, json!({}));
        }
        lab
    }

    /// Node 0 leads term 1, and all have applied its first entry.
    fn led() -> Self {
        let mut lab = Self::new();
        lab.vote((0, 1), 1, true);
        lab.append(1, (0, 0), 0, true)
            .append(1, (0, 1), 0, true)
            .append(2, (0, 1), 1, true);
        for node in 0..3 {
            lab.event("apply", node, json!({"index": 1, "command": 1}));
        }
        lab
    }

    fn event(&mut self, kind: &str, node: usize, mut fields: Value) -> &mut Self {
        fields["t"] = json!(self.ms * 1000);
        fields["ev"] = json!(kind);
        fields["node"] = json!(node);
        self.lines.push(fields);
        self
    }

    /// The handler never ends if the reply is null.
    fn call(
        &mut self,
        (from, to): (usize, usize),
        rpc: &str,
        args: &Value,
        reply: &Value,
    ) -> &mut Self {
        let id = self.lines.len();
        self.event(
            "send",
            from,
            json!({"id": id, "to": to, "rpc": rpc, "args": args}),
        );
        self.event("recv", to, json!({"id": id}));
        if !reply.is_null() {
            self.event("reply", to, json!({"id": id, "reply": reply}));
            self.event("return", from, json!({"id": id, "ok": true}));
        }
        self
    }

    fn vote(&mut self, link: (usize, usize), term: usize, is_granted: bool) -> &mut Self {
        self.call(
            link,
            "RequestVote",
            &candidacy(term),
            &json!({"Term": term, "VoteGranted": is_granted}),
        )
    }

    /// Node 0 sends the entries after the first index and up to the second.
    fn append(
        &mut self,
        to: usize,
        span: (usize, usize),
        commit: usize,
        is_accepted: bool,
    ) -> &mut Self {
        self.call(
            (0, to),
            "AppendEntries",
            &entries(1, span, commit),
            &json!({"Term": 1, "Success": is_accepted}),
        )
    }

    fn beat(&mut self, link: (usize, usize), term: usize) -> &mut Self {
        self.call(
            link,
            "AppendEntries",
            &entries(term, (0, 0), 0),
            &json!({"Term": term, "Success": true}),
        )
    }

    fn wait(&mut self, ms: usize) -> &mut Self {
        self.ms += ms;
        self
    }

    /// Twenty rounds, counted from 1, with a pause before each.
    fn rounds(mut self, ms: usize, round: fn(&mut Self, usize) -> &mut Self) -> Self {
        for number in 1..=20 {
            round(self.wait(ms), number);
        }
        self
    }

    /// Without a result, the trace has version 1.
    fn text(&self, has_failed: Option<bool>) -> String {
        let begin =
            json!({"ev": "begin", "nodes": 3, "version": 1 + usize::from(has_failed.is_some())});
        let end =
            has_failed.map(|failed| json!({"t": self.ms * 1000, "ev": "end", "failed": failed}));
        [begin]
            .iter()
            .chain(&self.lines)
            .chain(&end)
            .map(|line| format!("{line}\n"))
            .collect()
    }

    fn first(&self, has_failed: Option<bool>) -> Option<Observation> {
        judge(&self.text(has_failed))
            .observations
            .into_iter()
            .next()
    }

    fn kind(&self, has_failed: Option<bool>) -> Option<(&'static str, bool)> {
        self.first(has_failed)
            .map(|of| (of.kind.name(), of.is_possibility))
    }
}

fn candidacy(term: usize) -> Value {
    json!({"Term": term, "LastLogIndex": 0, "LastLogTerm": 0})
}

fn entries(term: usize, (previous, last): (usize, usize), commit: usize) -> Value {
    let list: Vec<_> = (previous + 1..=last)
        .map(|index| json!({"Term": 1, "Command": index}))
        .collect();
    json!({"Term": term, "PrevLogIndex": previous, "PrevLogTerm": previous.min(1), "Entries": list, "LeaderCommit": commit})
}

fn unanswered(lab: &mut Timed, round: usize) -> &mut Timed {
    lab.call((1, 2), "RequestVote", &candidacy(round + 1), &Value::Null)
}

/// The sign comes first unless the test passed, and the manual lists it.
#[track_caller]
fn is_strong(kind: &'static str, lab: &Timed) {
    let found = [Some(true), None, Some(false)].map(|result| lab.kind(result));
    assert_eq!(found, [Some((kind, false)), Some((kind, false)), None]);
    assert!(include_str!("../../../core/diagnosis/README.md").contains(&format!("`{kind}`")));
}

/// The sign is a possibility, and only in a test that failed.
#[track_caller]
fn is_weak(kind: &'static str, lab: &Timed) {
    let found = [Some(true), None, Some(false)].map(|result| lab.kind(result));
    assert_eq!(found, [Some((kind, true)), None, None]);
}

/// The last act of a deadlocked node chooses the usual causes, and its effects are not reported.
#[test]
fn a_deadlock_names_the_last_act() {
    let applying = Timed::led().rounds(300, unanswered);
    is_strong("deadlock", &applying);
    assert!(applying.first(None).unwrap().causes.contains("applyCh"));
    let mut lab = Timed::led();
    lab.append(2, (5, 5), 1, false);
    let act = format!(
        "reject the AppendEntries in trace line {}.",
        lab.lines.len()
    );
    let verdict = judge(&lab.rounds(300, unanswered).text(Some(true)));
    assert_eq!(verdict.observations.len(), 1);
    let Finding::Observation(first) = verdict.findings()[0] else {
        panic!("{verdict:?}")
    };
    assert!(
        first.node == 2 && first.text.contains("for 5.7 s") && first.text.ends_with(&act),
        "{first:?}"
    );
}

/// Nodes that all stop at the first snapshot leave no unanswered request, but a deadlock is still suggested.
#[test]
fn a_standstill_at_a_snapshot_is_a_possible_deadlock() {
    let mut lab = Timed::led();
    for node in 0..3 {
        lab.event("apply", node, json!({"index": 9, "command": 9}));
    }
    let named = lab
        .text(None)
        .replacen('{', r#"{"test":"TestSnapshotBasic","#, 1);
    let first = &judge(&named).observations[0];
    assert!(first.is_possibility && first.causes.contains("applyCh"));
}

/// Each way in which elections fail has its own sign.
#[test]
fn endless_elections_are_told_apart() {
    let new = |ms, round| Timed::new().rounds(ms, round);
    is_strong(
        "unused-majority",
        &new(300, |lab, term| lab.vote((0, 1), term, true)),
    );
    is_strong(
        "timer-reset-on-refusal",
        &new(300, |lab, term| lab.vote((0, 1), term, false)),
    );
    is_strong(
        "silent-candidate",
        &new(300, |lab, _| lab.vote((0, 1), 1, false)),
    );
    is_strong(
        "votes-refused",
        &new(300, |lab, term| {
            lab.vote((term % 3, (term + 1) % 3), term, false)
        }),
    );
    is_strong(
        "split-votes",
        &new(300, |lab, term| {
            lab.vote((0, 1), term, false)
                .vote((1, 0), term, false)
                .vote((2, 0), term, false)
        }),
    );
    is_strong(
        "missing-field",
        &new(300, |lab, term| {
            lab.call(
                (0, 1),
                "RequestVote",
                &candidacy(term),
                &json!({"Term": term}),
            )
        }),
    );
    assert_eq!(
        Timed::new().wait(5000).kind(Some(true)),
        Some(("no-election", false))
    );
}

/// When leaders keep changing, the heartbeats show whether the leader or the follower is at fault.
#[test]
fn deposed_leaders_are_told_apart() {
    fn reign(lab: &mut Timed, term: usize) -> &mut Timed {
        let link = (term % 2, (term + 1) % 2);
        lab.vote(link, term, true)
            .beat(link, term)
            .wait(100)
            .beat(link, term)
    }
    for (kind, ms) in [("timer-not-reset", 50), ("missing-heartbeats", 400)] {
        let lab = Timed::new().rounds(ms, reign);
        let found = [Some(true), None, Some(false)].map(|result| lab.kind(result));
        assert_eq!(found, [Some((kind, false)), Some((kind, true)), None]);
    }
}

/// Each stage at which an entry can get stuck has its own sign.
#[test]
fn stuck_entries_are_told_apart() {
    let led = |round| Timed::led().rounds(100, round);
    is_strong(
        "no-backtracking",
        &led(|lab, _| lab.append(1, (9, 10), 1, false)),
    );
    is_strong(
        "slow-backtracking",
        &led(|lab, round| lab.append(1, (50 - round, 50), 1, false)),
    );
    is_strong(
        "rejection-ignored",
        &led(|lab, round| lab.append(1, (round + 5, round + 6), 1, false)),
    );
    is_strong(
        "not-committed",
        &led(|lab, round| lab.append(1, (round.min(2), 2), 1, true)),
    );
    is_strong(
        "not-applied",
        &led(|lab, round| lab.append(1, (round.min(2), 2), round.min(2), true)),
    );
    is_strong(
        "stale-leader",
        &led(|lab, _| {
            lab.call(
                (0, 1),
                "AppendEntries",
                &entries(1, (1, 1), 1),
                &json!({"Term": 2, "Success": false}),
            )
        }),
    );
    is_strong(
        "repeated-snapshot",
        &led(|lab, _| {
            let args = json!({"Term": 1, "LastIncludedIndex": 1, "LastIncludedTerm": 1});
            lab.call((0, 1), "InstallSnapshot", &args, &json!({"Term": 1}))
        }),
    );
}

/// A reused reply comes before the rejections that it hides.
#[test]
fn a_reused_reply_comes_before_its_effect() {
    let lab = Timed::led().rounds(100, |lab, _| {
        let send = lab.lines.len();
        lab.append(1, (9, 10), 1, false).lines[send]["reused"] = json!(true);
        lab
    });
    is_strong("reused-reply", &lab);
}

/// What labs that pass also do is only a possibility, and so is a fault from which the cluster has recovered.
#[test]
fn weak_signs_need_a_failure() {
    is_weak(
        "frequent-heartbeats",
        &Timed::led().rounds(10, |lab, _| lab.append(1, (1, 1), 1, true)),
    );
    is_weak(
        "resent-entries",
        &Timed::led().rounds(100, |lab, _| lab.append(1, (0, 1), 1, true)),
    );
    is_weak(
        "not-replicated",
        &Timed::new().rounds(100, |lab, _| lab.beat((0, 1), 1)),
    );
    let mut repaired =
        Timed::led().rounds(100, |lab, round| lab.append(1, (22 - round, 21), 1, false));
    is_weak("slow-backtracking", repaired.append(1, (1, 21), 1, true));
}

/// A healthy cluster gives no sign even if its test failed, and a handler that a crash ends is not stuck.
#[test]
fn a_healthy_cluster_has_no_observation() {
    let mut crashed = Timed::led();
    crashed
        .call(
            (0, 2),
            "AppendEntries",
            &entries(1, (1, 1), 1),
            &Value::Null,
        )
        .event("crash", 2, json!({}));
    let healthy = crashed.rounds(200, |lab, _| lab.append(1, (1, 1), 1, true));
    assert_eq!(healthy.kind(Some(true)), None);
}

/// A node that never comes up is not told that its election timer is at fault.
#[test]
fn a_node_that_does_not_start_is_named() {
    let mut lab = Timed::led();
    is_strong(
        "not-started",
        lab.event("start", 2, json!({})).wait(4000).beat((0, 1), 1),
    );
    assert_eq!(lab.beat((0, 2), 1).kind(None), None);
    let mut first = Timed::default();
    assert_eq!(
        first.event("start", 0, json!({})).kind(None),
        Some(("not-started", true))
    );
}

/// A trace may break off during elections from which the cluster would have recovered.
#[test]
fn contested_elections_are_certain_only_after_a_failure() {
    let lab = Timed::led().rounds(300, |lab, round| {
        lab.vote((0, 1), round + 1, false)
            .vote((1, 0), round + 1, false)
            .vote((2, 0), round + 1, false)
    });
    assert_eq!(lab.kind(Some(true)), Some(("split-votes", false)));
    assert_eq!(lab.kind(None), Some(("split-votes", true)));
}

/// A candidate that has heard of a later term is right to ignore its votes.
#[test]
fn late_votes_are_no_unused_majority() {
    let lab = Timed::new().rounds(300, |lab, round| {
        let refusal = json!({"Term": 2 * round + 1, "VoteGranted": false});
        lab.call((0, 2), "RequestVote", &candidacy(2 * round), &refusal)
            .vote((0, 1), 2 * round, true)
    });
    let found = judge(&lab.text(Some(true))).observations;
    assert!(found.iter().all(|of| of.kind.name() != "unused-majority"));
}

/// A cluster that works can still exceed the tester's limits on time and bytes.
#[test]
fn the_limits_of_the_tester_are_possibilities() {
    is_weak(
        "time-limit",
        Timed::led().wait(121_000).append(1, (1, 1), 1, true),
    );
    let lab = Timed::led().rounds(10, |lab, _| {
        lab.call(
            (0, 1),
            "AppendEntries",
            &entries(1, (1, 2), 1),
            &Value::Null,
        )
    });
    let named = lab
        .text(Some(true))
        .replacen('{', r#"{"test":"TestBytes","#, 1);
    assert!(
        judge(&named).observations[0]
            .text
            .starts_with("Of 22 requests with entries, 19 repeated")
    );
}
