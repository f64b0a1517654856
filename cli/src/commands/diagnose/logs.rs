//! Prints the nodes of a lab as a table of logs.

use std::collections::BTreeSet;

use glassraft_base::text::{self, Align};
use glassraft_diagnosis::{Index, NodeState, Role};

/// The longest log with a column for each index. Longer ones are folded: a column is then a range in which no log changes its term.
const MAX_PLAIN_COLUMNS: Index = 16;

/// The maximum number of folded columns. Earlier ones are left out.
const MAX_FOLDED_COLUMNS: usize = 8;

fn end(node: &NodeState) -> Index {
    node.first_index + node.log.len() as Index
}

fn cell(node: &NodeState, index: Index) -> String {
    match usize::try_from(index - node.first_index).map(|at| node.log.get(at)) {
        Err(_) => "#".to_owned(),
        Ok(Some(Some(term))) => term.to_string(),
        Ok(None) if node.is_log_saved => String::new(),
        Ok(_) => "?".to_owned(),
    }
}

/// The first index of each column, and the index after the last.
fn edges(nodes: &[NodeState]) -> Vec<Index> {
    let after = nodes.iter().map(end).max().unwrap_or(1);
    if after <= MAX_PLAIN_COLUMNS + 1 {
        return (1..=after).collect();
    }
    let mut all = BTreeSet::from([1]);
    for node in nodes {
        let changes = (node.first_index + 1..)
            .zip(node.log.windows(2))
            .filter(|(_, pair)| pair[0] != pair[1]);
        all.extend(
            changes
                .map(|(index, _)| index)
                .chain([node.first_index, end(node)]),
        );
    }
    let hidden = all.len().saturating_sub(MAX_FOLDED_COLUMNS + 1);
    all.into_iter().skip(hidden).collect()
}

pub(super) fn table(nodes: &[NodeState]) -> String {
    let edges = edges(nodes);
    let columns = || edges.windows(2).map(|pair| (pair[0], pair[1] - 1));
    let label = |(first, last): (Index, Index)| {
        if first == last {
            first.to_string()
        } else {
            format!("{first}-{last}")
        }
    };
    let heading = ["node", "role", "term", "vote", "index"].map(str::to_owned);
    let mut rows: Vec<Vec<String>> =
        vec![heading.into_iter().chain(columns().map(label)).collect()];
    for (number, node) in nodes.iter().enumerate() {
        let role = match node.role {
            _ if node.is_down => "down",
            Role::Follower => "follower",
            Role::Candidate => "candidate",
            Role::Leader => "leader",
        };
        let term = node.term.map_or("?".to_owned(), |term| term.to_string());
        let unvoted = if node.is_vote_saved { "-" } else { "?" };
        let vote = node
            .vote
            .map_or(unvoted.to_owned(), |vote| vote.to_string());
        let facts = [
            number.to_string(),
            role.to_owned(),
            term,
            vote,
            String::new(),
        ];
        rows.push(
            facts
                .into_iter()
                .chain(columns().map(|(first, _)| cell(node, first)))
                .collect(),
        );
    }
    let lines = text::columns(&rows, Align::Left);
    let meanings = [
        ("#", "is in a snapshot, or too far back to show"),
        ("?", "is unknown"),
    ];
    let used = meanings
        .iter()
        .filter(|(sign, _)| rows.iter().flatten().any(|text| text == sign));
    let legend: String = used
        .map(|(sign, meaning)| format!("; {sign} {meaning}"))
        .collect();
    String::from_iter(lines.iter().map(|line| format!("    {line}\n")))
        + &format!("    (Each entry is shown as its term{legend}.)\n")
}
