//! A table as one line of text.

use std::fmt;

use crate::membership::{joined, sides};
use crate::rank::length;
use crate::row::{Row, commit_everywhere};
use crate::table::Table;

/// Writes the table on one line, such as `124 12 12 1 13; n1 leads term 4; n5 is down`.
impl fmt::Display for Table {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut terms = self.rows.iter().filter_map(Row::log).flatten();
        let needs_brackets = terms.any(|&term| term > 9);
        let logs = self
            .rows
            .iter()
            .map(|row| log(row, self.first_index, needs_brackets));
        let mut parts = vec![logs.collect::<Vec<_>>().join(" ")];
        if self.first_index > 1 {
            parts.push(format!("first index {}", self.first_index));
        }
        parts.extend(
            self.members()
                .map(|nodes| format!("members {}", joined(nodes, " "))),
        );
        for ((term, index), configuration) in &self.changes {
            let lists = Vec::from_iter(sides(configuration).map(|side| joined(side, " ")));
            // The two lists are joined by `to` rather than `+`, because a plus would become a space in a URL.
            let kind = if lists.len() > 1 { "joint " } else { "" };
            parts.push(format!(
                "entry {index} of term {term} is {kind}{}",
                lists.join(" to ")
            ));
        }
        let settings: [fn(&Row) -> Option<String>; 7] = [
            |row| {
                (row.snapshot > 0 && !row.is_folded).then(|| format!("snapshot {}", row.snapshot))
            },
            |row| row.is_candidate.then(|| "candidate".to_owned()),
            |row| {
                let term = row.term.map(|term| format!(" term {term}"));
                (row.leads).then(|| format!("leads{}", term.unwrap_or_default()))
            },
            |row| match row.term {
                Some(term) if !row.leads => Some(format!("term {term}")),
                _ => None,
            },
            |row| match row.vote? {
                Some(candidate) => Some(format!("voted for {candidate}")),
                None => Some("voted for nobody".to_owned()),
            },
            |row| row.is_down.then(|| "down".to_owned()),
            |row| Some(format!("lastApplied {}", row.applied?)),
        ];
        for setting in settings {
            parts.extend(self.grouped(setting));
        }
        match self.common_commit() {
            Some(index) => parts.push(format!("commit {index}")),
            None => parts.extend(self.grouped(|row| Some(format!("commit {}", row.commit?)))),
        }
        for (node, row) in self.nodes().zip(&self.rows) {
            let indexes = row.next_indexes.iter();
            parts.extend(indexes.map(|(peer, index)| format!("{node} nextIndex {peer} {index}")));
            let matched: String = row
                .match_indexes
                .iter()
                .map(|(peer, index)| format!(" {peer} {index}"))
                .collect();
            parts.extend((!matched.is_empty()).then(|| format!("{node} matchIndex{matched}")));
        }
        f.write_str(&parts.join("; "))
    }
}

fn log(row: &Row, first_index: u64, needs_brackets: bool) -> String {
    let Some(log) = row.log() else {
        return "?".to_owned();
    };
    let mut terms: Vec<String> = log.iter().map(u64::to_string).collect();
    if row.is_folded {
        terms.drain(..length(row.snapshot - first_index));
        terms[0] = format!("snapshot({},{})", row.snapshot, terms[0]);
    }
    if terms.is_empty() {
        "-".to_owned()
    } else if needs_brackets {
        format!("[{}]", terms.join(","))
    } else {
        terms.concat()
    }
}

impl Table {
    /// The index with which a setting for all nodes gives each its commit index.
    fn common_commit(&self) -> Option<u64> {
        let index = self.rows.iter().filter_map(Row::commit).max()?;
        let mut rows = self.rows.clone();
        commit_everywhere(&mut rows, self.first_index, index);
        (rows == self.rows).then_some(index)
    }

    /// Each value of a setting once, after all nodes that have it.
    fn grouped(&self, setting: fn(&Row) -> Option<String>) -> Vec<String> {
        let mut groups: Vec<(String, Vec<String>)> = Vec::new();
        for (node, row) in self.nodes().zip(&self.rows) {
            let Some(value) = setting(row) else { continue };
            match groups.iter_mut().find(|(known, _)| *known == value) {
                Some((_, nodes)) => nodes.push(node.to_string()),
                None => groups.push((value, vec![node.to_string()])),
            }
        }
        let written = groups.into_iter().map(|(value, nodes)| {
            if nodes.len() == self.rows.len() && value.starts_with("term") {
                return value;
            }
            let verb = match (value.as_str(), nodes.len()) {
                ("down" | "candidate", 1) => " is",
                ("candidate", _) => return format!("{} are candidates", nodes.join(" ")),
                ("down", _) => " are",
                _ => "",
            };
            format!("{}{verb} {value}", nodes.join(" "))
        });
        written.collect()
    }
}
