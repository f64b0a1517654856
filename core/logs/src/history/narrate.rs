//! Tells the steps of a history. Each sentence comes from the states before and after, and not from the plan.

use std::collections::BTreeSet;

use glassraft_base::{NodeId, Wording, wording};

use super::cluster::Cluster;
use crate::history_step::{Duty, Held, HistoryStep, Passage, Sentence};
use crate::membership::configuration_text;
use crate::table::node;

/// The most sentences in a passage, unless a single step needs more.
const MAX_SENTENCES: usize = 4;

pub(super) fn narrate(
    mut cluster: Cluster,
    history_steps: &[HistoryStep],
    names_commits: bool,
) -> Option<Vec<Passage>> {
    let mut untold = Vec::new();
    let mut passages: Vec<Passage> = Vec::new();
    for alike in history_steps.chunk_by(are_alike) {
        let before = cluster.nodes.clone();
        alike
            .iter()
            .try_for_each(|history_step| cluster.play(history_step))?;
        let change = Change {
            before: &before,
            after: &cluster.nodes,
        };
        let mut sentences = change.sentences(alike);
        if names_commits {
            sentences.extend(change.commits());
        }
        untold.extend_from_slice(alike);
        if sentences.is_empty() {
            continue;
        }
        let term = cluster.nodes.iter().map(|own| own.term).max()?;
        let leads = |own: &Held| own.leads && !own.is_down && own.term == term;
        let next = Passage {
            term,
            leader: cluster.nodes.iter().position(leads).map(node),
            history_steps: std::mem::take(&mut untold),
            sentences: sentences.into_iter().map(Sentence::Worded).collect(),
            nodes: cluster.nodes.clone(),
        };
        match passages.last_mut() {
            Some(last)
                if last.term == term
                    && last.sentences.len() + next.sentences.len() <= MAX_SENTENCES =>
            {
                last.extend(next);
            }
            _ => passages.push(next),
        }
    }
    Some(passages)
}

/// Whether two steps send the same entries to one follower after another, so that one sentence tells both.
fn are_alike(one: &HistoryStep, next: &HistoryStep) -> bool {
    let sending = |history_step: &HistoryStep| match *history_step {
        HistoryStep::Replicate {
            to,
            through,
            is_answered,
            ..
        } => Some((to, (through, is_answered))),
        _ => None,
    };
    sending(one)
        .zip(sending(next))
        .is_some_and(|(first, second)| first.0 < second.0 && first.1 == second.1)
}

struct Change<'a> {
    before: &'a [Held],
    after: &'a [Held],
}

impl Change<'_> {
    fn nodes(&self, fits: impl Fn(&Held, &Held) -> bool) -> Vec<NodeId> {
        let rows = (0..self.after.len()).filter(|&row| fits(&self.before[row], &self.after[row]));
        rows.map(node).collect()
    }

    fn sentences(&self, alike: &[HistoryStep]) -> Vec<Wording> {
        let mut all = match alike[0] {
            HistoryStep::Stand {
                node,
                term,
                ref asks,
                ..
            } => self.election(node, term, asks),
            HistoryStep::LateRequest { from, to, term, .. }
                if self.after[to.index()].term > term =>
            {
                vec![wording!(
                    "An old vote request from {from} reaches {to}, whose reply tells {from} of term {term}.",
                    from = from,
                    to = to,
                    term = self.after[to.index()].term
                )]
            }
            HistoryStep::LateRequest { from, to, .. } => vec![wording!(
                "Only now does the vote request from {from} reach {to}, which grants it.",
                from = from,
                to = to
            )],
            HistoryStep::Append { leader, .. } => vec![wording!(
                "{leader} extends its log to index {index}.",
                leader = leader,
                index = self.after[leader.index()].log.len()
            )],
            HistoryStep::Replicate {
                leader, through, ..
            } => self.replication(leader, through, alike),
            HistoryStep::Restart(node) => {
                return vec![wording!("{node} restarts as a follower.", node = node)];
            }
            HistoryStep::Crash(node) => vec![wording!("{node} goes down.", node = node)],
            HistoryStep::Configure {
                leader,
                ref configuration,
                ..
            } => vec![wording!(
                "{leader} appends the configuration {members} at index {index}.",
                leader = leader,
                members = configuration_text(configuration),
                index = self.after[leader.index()].log.len()
            )],
            HistoryStep::Snapshot(node, index) => vec![wording!(
                "{node} takes a snapshot up to index {index}.",
                node = node,
                index = index
            )],
            HistoryStep::BackUp { leader, to, .. } => vec![wording!(
                "{node} refuses the requests of {leader}, which lowers its nextIndex.",
                node = to,
                leader = leader
            )],
            HistoryStep::Defer(node, Duty::Committing) => vec![wording!(
                "From here on, {node} puts off raising its commit index.",
                node = node
            )],
            HistoryStep::Defer(node, Duty::Applying(index)) => vec![wording!(
                "{node} puts off applying the entries after index {index}.",
                node = node,
                index = index
            )],
            // The story says when the new configuration is appended.
            HistoryStep::Defer(_, Duty::Finishing) => Vec::new(),
        };
        if let HistoryStep::Stand {
            is_answered: false, ..
        }
        | HistoryStep::Replicate {
            is_answered: false, ..
        } = alike[0]
        {
            all.push(wording!("No reply arrives."));
        }
        let deposed = self.nodes(|before, after| before.leads && !after.leads);
        all.extend(deposed.into_iter().map(|node| {
            if self.after[node.index()].term > self.before[node.index()].term {
                wording!("{node} sees the later term and steps down.", node = node)
            } else {
                wording!(
                    "{node} has committed its own removal and steps down.",
                    node = node
                )
            }
        }));
        all
    }

    fn election(&self, candidate: NodeId, term: u64, asks: &[NodeId]) -> Vec<Wording> {
        let voters = self.nodes(|_, after| (after.term, after.vote) == (term, Some(candidate)));
        let refusing: Vec<NodeId> = asks
            .iter()
            .copied()
            .filter(|asked| !voters.contains(asked))
            .collect();
        let mut all = vec![if self.after[candidate.index()].leads {
            wording!(
                "{node} is elected in term {term} by {voters}.",
                node = candidate,
                term = term,
                voters = &voters[..]
            )
        } else if voters.len() > 1 {
            wording!(
                "{node} stands in term {term}, and {voters} vote for it.",
                node = candidate,
                term = term,
                voters = &voters[..]
            )
        } else {
            wording!(
                "{node} stands in term {term} and votes for itself.",
                node = candidate,
                term = term
            )
        }];
        if !refusing.is_empty() {
            all.push(wording!(
                "Its request is refused by {nodes}.",
                nodes = &refusing[..]
            ));
        }
        all
    }

    fn replication(&self, leader: NodeId, through: usize, alike: &[HistoryStep]) -> Vec<Wording> {
        let receivers = alike.iter().filter_map(|history_step| match history_step {
            HistoryStep::Replicate { to, .. } => Some(*to),
            _ => None,
        });
        let (changed, others): (Vec<NodeId>, Vec<NodeId>) =
            receivers.partition(|to| self.before[to.index()].log != self.after[to.index()].log);
        let news = (!changed.is_empty()).then(|| {
            wording!(
                "{leader} replicates its log up to index {index} to {nodes}.",
                leader = leader,
                index = through,
                nodes = &changed[..]
            )
        });
        let repetition = (!others.is_empty()).then(|| {
            wording!(
                "{leader} sends AppendEntries without new entries to {nodes}.",
                leader = leader,
                nodes = &others[..]
            )
        });
        let installed = self.nodes(|before, after| after.snapshot > before.snapshot);
        let snapshot = (!installed.is_empty()).then(|| {
            wording!(
                "{leader} sends its snapshot to {nodes}.",
                leader = leader,
                nodes = &installed[..]
            )
        });
        snapshot.into_iter().chain(news).chain(repetition).collect()
    }

    fn commits(&self) -> impl Iterator<Item = Wording> {
        let indexes: BTreeSet<usize> = self.after.iter().map(|own| own.commit).collect();
        indexes.into_iter().filter_map(|index| {
            let nodes = self.nodes(|before, after| after.commit == index && before.commit != index);
            (!nodes.is_empty()).then(|| {
                wording!(
                    "The commit index of {nodes} is now {index}.",
                    nodes = &nodes[..],
                    index = index
                )
            })
        })
    }
}
