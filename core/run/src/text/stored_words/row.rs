//! The word for a row of a table.

use glassraft_base::{Configuration, NodeId};
use glassraft_world::orders::LoadedNode;

use super::values::{list, number, read_list, read_optional};

/// The row as one word, such as `1,2,4/4/n1/1/4,4,3/up`, with the first six fields in their order. The others follow by name
/// where they are needed, as in `/snapshot=2`, and a configuration by its index, as in `/3=n1,n2+n2,n3`.
pub(super) fn write(row: &LoadedNode) -> String {
    let log = list(&row.log);
    let vote = list(row.vote.as_slice());
    let next_index = list(row.next_index.as_deref().unwrap_or_default());
    let state = if row.is_down { "down" } else { "up" };
    let LoadedNode { term, commit, .. } = row;
    let mut fields = vec![format!("{log}/{term}/{vote}/{commit}/{next_index}/{state}")];
    let named = [
        ("members", row.members.as_deref().map(list)),
        (
            "snapshot",
            (row.snapshot > 0).then(|| row.snapshot.to_string()),
        ),
        (
            "applied",
            (row.last_applied() < *commit).then(|| row.last_applied().to_string()),
        ),
        ("match", row.match_index.as_deref().map(list)),
        ("votes", row.votes.as_deref().map(list)),
    ];
    for (name, given) in named {
        fields.extend(given.map(|value| format!("{name}={value}")));
    }
    for (index, members) in &row.configurations {
        let old = list(&members.outgoing);
        let new = list(&members.voters);
        fields.push(format!("{index}={old}+{new}"));
    }
    fields.join("/")
}

pub(super) fn read(word: &str) -> Option<LoadedNode> {
    let fields: Vec<&str> = word.split('/').collect();
    let [
        log,
        term,
        vote,
        commit,
        next,
        state @ ("up" | "down"),
        ref named @ ..,
    ] = fields[..]
    else {
        return None;
    };
    let mut row = LoadedNode {
        log: read_list(log, number)?,
        term: number(term)?,
        vote: read_optional(vote, NodeId::parse)?,
        commit: number(commit)?,
        next_index: read_optional(next, |all| read_list(all, number))?,
        is_down: state == "down",
        members: None,
        configurations: Vec::new(),
        snapshot: 0,
        applied: None,
        match_index: None,
        votes: None,
    };
    let nodes = |names| read_list(names, NodeId::parse);
    for field in named {
        match field.split_once('=')? {
            ("members", names) => row.members = Some(nodes(names)?),
            ("snapshot", index) => row.snapshot = number(index)?,
            ("applied", index) => row.applied = Some(number(index)?),
            ("match", indexes) => row.match_index = Some(read_list(indexes, number)?),
            ("votes", names) => row.votes = Some(nodes(names)?),
            (index, names) => {
                let (old, new) = names.split_once('+')?;
                let members = Configuration {
                    outgoing: nodes(old)?,
                    voters: nodes(new)?,
                    learners: Vec::new(),
                };
                row.configurations.push((number(index)?, members));
            }
        }
    }
    Some(row)
}
