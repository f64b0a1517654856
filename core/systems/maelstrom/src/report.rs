//! What a program says of itself: a line of JSON on standard error, with every field optional.

use std::any::Any;

use serde::Deserialize;
use serde_json::{Map, Value, json};

use glassraft_base::{Fact, NodeContents, Role, wording};
use glassraft_world::raft_log::{Command, Effect, LogEntry};

/// A report as the program prints it.
#[derive(Debug, Default, PartialEq, Deserialize)]
#[serde(default)]
pub(super) struct ReportLine {
    role: Option<String>,
    term: Option<u64>,
    commit: Option<u64>,
    /// The index of the first entry in `log`. Those before it have not changed since the last report.
    first: Option<u64>,
    log: Option<Vec<(u64, Value)>>,
}

impl ReportLine {
    /// Reads a line; `None` if it is any other text.
    pub(super) fn parse(line: &str) -> Option<Self> {
        let report: Self = serde_json::from_str(line).ok()?;
        (report != Self::default()).then_some(report)
    }

    /// Why a line that looks like a report is not one.
    pub(super) fn mistake(line: &str) -> Option<String> {
        let fields: Map<String, Value> = serde_json::from_str(line).ok()?;
        let mut names = ["role", "term", "commit", "log"].iter();
        names.find(|name| fields.contains_key(**name))?;
        let error = serde_json::from_str::<Self>(line).err()?;
        Some(error.to_string())
    }

    /// How many entries come before the reported ones.
    pub(super) fn kept(&self) -> u64 {
        self.first.unwrap_or(1).saturating_sub(1)
    }

    /// The entries after the first `kept` ones. `None` if the program does not report its log.
    pub(super) fn entries(&self, kept: usize) -> Option<Vec<LogEntry>> {
        let entry = |(index, (term, text)): (u64, &(u64, Value))| {
            let text = text
                .as_str()
                .map_or_else(|| text.to_string(), str::to_owned);
            let command = match text.as_str() {
                "noop" => Command::no_op(),
                // Traces have always had no-break spaces here.
                _ => Command::new(Effect::Other, &[text.replace(' ', "\u{a0}")]),
            };
            LogEntry::of_command(index, *term, command)
        };
        let log = self.log.as_ref()?;
        Some((kept as u64 + 1..).zip(log).map(entry).collect())
    }

    /// The report, with the length of the whole log, if that is known.
    pub(super) fn with_length(self, length: Option<usize>) -> Report {
        Report {
            role: self.role,
            term: self.term,
            commit: self.commit,
            entries: length,
        }
    }
}

/// The last report of a program. The entries of its log have events of their own.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Report {
    pub role: Option<String>,
    pub term: Option<u64>,
    /// How many entries are committed.
    pub commit: Option<u64>,
    /// How many entries the log has.
    pub entries: Option<usize>,
}

impl Report {
    /// Whether a line of standard error is a report.
    #[must_use]
    pub fn is_report(line: &str) -> bool {
        ReportLine::parse(line).is_some()
    }

    /// The role, if it is one of Raft's.
    pub fn raft_role(&self) -> Option<Role> {
        Some(match self.role.as_deref()? {
            "leader" => Role::Leader,
            "candidate" => Role::Candidate,
            "follower" | "nascent" => Role::Follower,
            _ => return None,
        })
    }
}

impl NodeContents for Report {
    fn summary(&self) -> String {
        let mut fields = Vec::new();
        fields.extend(self.role.as_ref().map(|role| format!("role={role}")));
        fields.extend(self.term.map(|term| format!("term={term}")));
        fields.extend(self.commit.map(|commit| format!("commit={commit}")));
        fields.extend(self.entries.map(|entries| format!("entries={entries}")));
        fields.join(" ")
    }

    fn facts(&self, _: usize) -> Vec<Fact> {
        let mut facts = Vec::new();
        let role = self.role.clone();
        facts.extend(role.map(|role| Fact::new(wording!("Program"), wording!("role"), role)));
        facts.extend(
            self.term
                .map(|term| Fact::new(wording!("Program"), wording!("term"), term.to_string())),
        );
        let commit = self.commit.map(|commit| commit.to_string());
        facts.extend(
            commit.map(|commit| Fact::new(wording!("Program"), wording!("commit"), commit)),
        );
        facts
    }

    fn value(&self, _: &str) -> Option<String> {
        None
    }

    fn is_ready(&self) -> bool {
        true
    }

    fn equals(&self, other: &dyn NodeContents) -> bool {
        let other: &dyn Any = other;
        other.downcast_ref() == Some(self)
    }
}

/// Shortens the reports of a process. Most repeat a log that has hardly changed, and would soon fill the record of the run.
#[derive(Clone, Debug, Default)]
pub struct ReportShortener {
    log: Vec<Value>,
}

impl ReportShortener {
    /// Shortens a report to those entries that have changed since the last one. `None` if there is nothing to leave out.
    pub fn shorten(&mut self, line: &str) -> Option<String> {
        if ReportLine::parse(line)?.first.is_some() {
            // The next whole log is passed on as it is.
            self.log.clear();
            return None;
        }
        let mut fields: Map<String, Value> = serde_json::from_str(line).ok()?;
        let Some(Value::Array(log)) = fields.remove("log") else {
            return None;
        };
        let entries = self.log.iter().zip(&log);
        let same = entries.take_while(|(old, new)| old == new).count();
        let new = log[same..].to_vec();
        self.log = log;
        fields.insert("first".to_owned(), json!(same + 1));
        fields.insert("log".to_owned(), new.into());
        Some(Value::from(fields).to_string())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_report_is_one() {
        let report = ReportLine::parse(r#"{"role":"leader","term":2,"log":[[1,"write 3"]]}"#)
            .expect("the line is a report")
            .with_length(Some(1));
        assert_eq!(report.summary(), "role=leader term=2 entries=1");
        assert_eq!(report.raft_role(), Some(Role::Leader));
        for other in ["became leader", "{}", "[1]", "7", r#"{"other":1}"#] {
            assert_eq!(ReportLine::parse(other), None, "{other}");
        }
    }

    #[test]
    fn a_log_is_not_repeated() {
        let mut shortener = ReportShortener::default();
        let mut shorten = |report: Value| {
            let shorter = shortener.shorten(&report.to_string())?;
            serde_json::from_str::<Value>(&shorter).ok()
        };
        assert_eq!(
            shorten(json!({"term": 1, "log": [[1, "a"], [1, "b"]]})),
            Some(json!({"term": 1, "first": 1, "log": [[1, "a"], [1, "b"]]}))
        );
        assert_eq!(
            shorten(json!({"term": 2, "log": [[1, "a"], [2, "c"]]})),
            Some(json!({"term": 2, "first": 2, "log": [[2, "c"]]}))
        );
        for other in [
            json!("hello"),
            json!({"term": 3}),
            json!({"first": 1, "log": []}),
        ] {
            assert_eq!(shorten(other), None);
        }
        assert_eq!(
            shorten(json!({"log": [[1, "a"]]})),
            Some(json!({"first": 1, "log": [[1, "a"]]}))
        );
    }
}
