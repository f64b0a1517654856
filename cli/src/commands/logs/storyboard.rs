//! An example as text: a caption for each step, and below them the logs after each step, side by side.

use std::collections::BTreeMap;

use glassraft_base::{NodeId, Wording};
use glassraft_logs::{Example, MAX_ENTRIES, Names, Passage, Sentence};

use crate::output::WIDTH;

/// The number of spaces between two panels.
const GAP: usize = 4;

/// Names the voters, as in `with the votes of n2 and n3`.
pub(super) fn with_votes(voters: &[NodeId]) -> String {
    match voters {
        [] => "with its own vote".to_owned(),
        [voter] => format!("with the vote of {voter}"),
        _ => format!("with the votes of {}", Wording::from(voters)),
    }
}

/// What happens in a step.
pub(super) fn caption(step: &Passage) -> String {
    let appended = step.sentences.iter().find_map(|sentence| match sentence {
        Sentence::Appends { count: 1, .. } => Some("one entry".to_owned()),
        Sentence::Appends { count, .. } => Some(format!("{count} entries")),
        _ => None,
    });
    let told = step.sentences.iter().filter_map(|sentence| match sentence {
        Sentence::Worded(wording) => Some(wording.to_string()),
        Sentence::Elected {
            leader,
            term,
            voters,
        } => Some(format!(
            "{leader} wins term {term} {}, and appends {}.",
            with_votes(voters),
            appended.as_deref().unwrap_or("nothing")
        )),
        Sentence::Replicates { copies, .. } => Some(replication(copies)),
        // The election, the caveats and the title have already said these.
        Sentence::Appends { .. } | Sentence::Restarts(_) | Sentence::Lost | Sentence::Kept => None,
    });
    Vec::from_iter(told).join(" ")
}

fn replication(copies: &[(NodeId, u64)]) -> String {
    let mut receivers: BTreeMap<u64, Vec<NodeId>> = BTreeMap::new();
    for (node, through) in copies {
        receivers.entry(*through).or_default().push(*node);
    }
    let all = receivers
        .iter()
        .rev()
        .map(|(through, nodes)| format!("up to index {through} to {}", Wording::from(&nodes[..])));
    format!(
        "It replicates its log {}.",
        Vec::from_iter(all).join(", and ")
    )
}

/// The lines of the panels, which show the logs from `first_index` on.
pub(super) fn panels(
    example: &Example,
    steps: &[Passage],
    first_index: u64,
    names: &Names,
) -> Vec<String> {
    let rounds = example.rounds();
    let Some(first) = rounds.first() else {
        return Vec::new();
    };
    let digits = rounds
        .last()
        .map_or(1, |last| last.term().to_string().len());
    let panel = |title: String, logs: &[Vec<u64>], snapshots: &[usize]| -> Vec<String> {
        let rows = logs.iter().enumerate().map(|(row, log)| {
            let covered = snapshots.get(row).copied().unwrap_or(0);
            let snapshot = log[..covered]
                .last()
                .map(|term| format!("snapshot({covered},{term})"));
            let shown = Vec::from_iter(
                (1..)
                    .zip(log)
                    .skip(covered)
                    .filter(|(index, _)| *index >= first_index),
            );
            let runs = shown.chunk_by(|one, next| one.1 == next.1).map(|run| {
                match (run.len(), run[0].1) {
                    (count, term) if count > MAX_ENTRIES => format!("({count} of term {term})"),
                    (count, term) => vec![format!("{term:>digits$}"); count].join(" "),
                }
            });
            let terms: Vec<String> = snapshot.into_iter().chain(runs).collect();
            if terms.is_empty() {
                "-".to_owned()
            } else {
                terms.join(" ")
            }
        });
        [title].into_iter().chain(rows).collect()
    };
    let after = (1..).zip(steps).map(|(number, step)| {
        let held = step.nodes.iter().map(|own| (own.log.clone(), own.snapshot));
        let (logs, snapshots): (Vec<_>, Vec<_>) = held.unzip();
        panel(format!("({number})"), &logs, &snapshots)
    });
    let at_start = Vec::from_iter(
        example
            .start()
            .rows()
            .iter()
            .flat_map(|row| usize::try_from(row.snapshot())),
    );
    let all = [panel("start".to_owned(), first.logs_before(), &at_start)].into_iter();
    let nodes = example.start().nodes().map(|node| names.name(node));
    let unpadded: Vec<String> = [String::new()].into_iter().chain(nodes).collect();
    let width = unpadded
        .iter()
        .map(|name| name.chars().count())
        .max()
        .unwrap_or(0);
    let labels = Vec::from_iter(unpadded.iter().map(|name| format!("{name:width$}")));
    side_by_side(&labels, all.chain(after))
}

/// Puts as many panels beside the labels as fit, and continues below.
fn side_by_side(labels: &[String], panels: impl Iterator<Item = Vec<String>>) -> Vec<String> {
    let mut lines = Vec::new();
    let mut strip = labels.to_vec();
    for panel in panels {
        let width = GAP + panel.iter().map(String::len).max().unwrap_or(0);
        if strip != labels && strip[0].len() + width + GAP > WIDTH {
            lines.append(&mut strip);
            lines.push(String::new());
            strip = labels.to_vec();
        }
        for (line, row) in strip.iter_mut().zip(panel) {
            *line += &format!("{:width$}", " ".repeat(GAP) + &row);
        }
    }
    lines.extend(strip);
    lines
}
