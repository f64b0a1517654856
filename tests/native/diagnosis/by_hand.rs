//! Writes short traces line by line, for behaviour that our own nodes do not have.

use std::collections::BTreeMap;

use glassraft_diagnosis::{FieldNames, ReadError, Reader, Trace, Verdict};
use serde_json::{Value, json};

pub(super) fn read(text: &[u8], names: &[&str]) -> Result<Trace, ReadError> {
    let mut fields = FieldNames::default();
    for name in names {
        fields.add(name).expect("the field exists");
    }
    let mut reader = Reader::new(fields);
    // Pieces end in the middle of lines and of characters.
    text.chunks(7).try_for_each(|piece| reader.feed(piece))?;
    reader.finish()
}

/// A lab of three nodes that saves `[term, vote, log]`. An entry's command is 100 times its term plus its index.
#[derive(Clone, Default)]
pub(super) struct Lab {
    lines: Vec<Value>,
    calls: BTreeMap<usize, (usize, usize)>,
}

fn entries(first: usize, terms: &[usize]) -> Vec<Value> {
    let entry =
        |(index, term): (usize, &usize)| json!({"Term": term, "Command": 100 * term + index});
    (first..).zip(terms).map(entry).collect()
}

impl Lab {
    pub(super) fn new() -> Self {
        let mut lab = Self::default();
        lab.lines.push(json!({"t": 0, "ev": "begin", "nodes": 3}));
        for node in 0..3 {
            lab.event("start", node, json!({}));
        }
        lab
    }

    /// Node 0 leads term 1 with the vote of node 1, and both have two entries.
    pub(super) fn working() -> Self {
        let mut lab = Self::new();
        lab.elect(0, 1, 1, &[]);
        lab.save(0, 1, 0, &[1, 1]);
        let call = lab.append((0, 1), 1, &[], &[1, 1], 0);
        lab.save(1, 1, 0, &[1, 1]);
        lab.answer(call, 1, true);
        lab
    }

    /// Returns the number of the line.
    pub(super) fn event(&mut self, kind: &str, node: usize, mut fields: Value) -> usize {
        fields["t"] = json!(self.lines.len());
        fields["ev"] = json!(kind);
        fields["node"] = json!(node);
        self.lines.push(fields);
        self.lines.len()
    }

    pub(super) fn save(&mut self, node: usize, term: usize, vote: i32, log: &[usize]) -> usize {
        self.event(
            "save",
            node,
            json!({"state": [term, vote, entries(1, log)]}),
        )
    }

    /// Sends a request, and lets its handler begin.
    pub(super) fn call(&mut self, (from, to): (usize, usize), rpc: &str, args: &Value) -> usize {
        let id = self.calls.len() + 1;
        self.calls.insert(id, (from, to));
        self.event(
            "send",
            from,
            json!({"id": id, "to": to, "rpc": rpc, "args": args}),
        );
        self.event("recv", to, json!({"id": id}));
        id
    }

    pub(super) fn ask(&mut self, link: (usize, usize), term: usize, log: &[usize]) -> usize {
        let args = json!({"Term": term, "LastLogIndex": log.len(), "LastLogTerm": log.last().unwrap_or(&0)});
        self.call(link, "RequestVote", &args)
    }

    pub(super) fn append(
        &mut self,
        link: (usize, usize),
        term: usize,
        before: &[usize],
        new: &[usize],
        commit: usize,
    ) -> usize {
        let args = json!({
            "Term": term,
            "PrevLogIndex": before.len(),
            "PrevLogTerm": before.last().unwrap_or(&0),
            "Entries": entries(before.len() + 1, new),
            "LeaderCommit": commit,
        });
        self.call(link, "AppendEntries", &args)
    }

    /// Ends a handler and delivers its reply, whose line it returns.
    pub(super) fn answer(&mut self, id: usize, term: usize, is_accepted: bool) -> usize {
        let (from, to) = self.calls[&id];
        let is_append = |line: &Value| line["id"] == id && line["rpc"] == "AppendEntries";
        let result = if self.lines.iter().any(is_append) {
            "Success"
        } else {
            "VoteGranted"
        };
        let line = self.event(
            "reply",
            to,
            json!({"id": id, "reply": {"Term": term, result: is_accepted}}),
        );
        self.event("return", from, json!({"id": id, "ok": true}));
        line
    }

    /// A candidate wins with the vote of a node that has the same log.
    pub(super) fn elect(&mut self, candidate: usize, voter: usize, term: usize, log: &[usize]) {
        let vote = i32::try_from(candidate).unwrap();
        self.save(candidate, term, vote, log);
        let call = self.ask((candidate, voter), term, log);
        self.save(voter, term, vote, log);
        self.answer(call, term, true);
    }

    pub(super) fn text(&self) -> String {
        self.lines.iter().map(|line| format!("{line}\n")).collect()
    }

    /// A copy of the lab, after a change to a field of each line that has it.
    pub(super) fn with(&self, field: &str, change: impl FnMut(&mut Value)) -> Self {
        let mut lab = self.clone();
        lab.lines
            .iter_mut()
            .filter_map(|line| line.pointer_mut(field))
            .for_each(change);
        lab
    }

    /// The node applies the entry of term 1 at this index.
    pub(super) fn apply(&mut self, node: usize, index: usize) -> usize {
        self.event(
            "apply",
            node,
            json!({"index": index, "command": 100 + index}),
        )
    }

    pub(super) fn verdict(&self, names: &[&str]) -> Verdict {
        read(self.text().as_bytes(), names)
            .expect("the trace is valid")
            .tests[0]
            .judge()
    }

    /// The line and the rule of each departure.
    pub(super) fn departures(&self) -> Vec<(usize, &'static str)> {
        self.departures_with(&[])
    }

    pub(super) fn departures_with(&self, names: &[&str]) -> Vec<(usize, &'static str)> {
        let verdict = self.verdict(names);
        let found = verdict.departures.iter();
        found.map(|of| (of.line as usize, of.rule.name())).collect()
    }
}
