//! A configuration in few letters.

use glassraft_base::{Configuration, NodeId};

/// The label of a configuration: `{1,2,4}`, or `{1–3}+{3–5}` for a joint one, whose old voters come first.
pub fn members_label(configuration: &Configuration) -> String {
    match &configuration.outgoing[..] {
        [] => numbers(&configuration.voters),
        old => format!("{}+{}", numbers(old), numbers(&configuration.voters)),
    }
}

fn numbers(nodes: &[NodeId]) -> String {
    let mut parts = Vec::new();
    for run in nodes.chunk_by(|one, next| one.number() + 1 == next.number()) {
        match run {
            [first, _, .., last] => parts.push(format!("{}–{}", first.number(), last.number())),
            _ => parts.extend(run.iter().map(|node| node.number().to_string())),
        }
    }
    format!("{{{}}}", parts.join(","))
}
