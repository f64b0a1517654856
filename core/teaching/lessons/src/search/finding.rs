//! A run that the search has found, replayed on a simulated cluster.

use glassraft_base::{Wording, wording};
use glassraft_explore::Way;
use glassraft_raft::{Members, NodeState, RuleChanges, configuration_of};
use glassraft_run::{Frame, NodeFrame};
use glassraft_share::{Position, link};
use glassraft_world::promises::{Promise, Verdict};
use glassraft_world::raft_log::LogEntry;

use super::captions::caption;
use crate::harm::{PlayedScript, Script};

/// A run in which real nodes have done what the search predicted.
pub struct Finding {
    /// The run's table and its console lines.
    pub script: Script,
    /// The start, and then the end of each step.
    pub moments: Vec<Moment>,
    /// The property that the run violates. On the way to a goal, it is the one that held longest.
    pub violation: Option<Promise>,
    played: PlayedScript,
}

/// A panel of a storyboard.
#[derive(Debug)]
pub struct Moment {
    /// The sentences that say what has happened since the previous moment.
    pub caption: Vec<Wording>,
    /// The cluster.
    pub frame: Frame,
}

impl Finding {
    /// Plays a way; `None` unless the nodes end as predicted and the run's own checks report the `expected` violation.
    #[must_use]
    pub fn replay(way: &Way, changes: RuleChanges, expected: Option<Promise>) -> Option<Self> {
        let script = Script::new(way.start.clone(), way.steps.clone());
        let mut played = script.play(changes, Script::SEED).ok()?;
        let ends_alike = way.end.iter().all(|predicted| {
            let own = played.run().frame().node(predicted.node);
            own.is_some_and(|real| is_alike(real, predicted))
        });
        if !ends_alike
            || expected.is_some_and(|promise| played.observer().verdict(promise).is_held())
        {
            return None;
        }
        let moments = moments(&script, &played);
        // A recording ends with its last action, so one without any effect makes the link include the whole last step.
        played.play("heal");
        Some(Self {
            moments,
            violation: expected.or_else(|| last_violated(&played)),
            script,
            played,
        })
    }

    /// What the run's checks say about the violation, in English.
    #[must_use]
    pub fn evidence(&self) -> Option<&str> {
        match self.played.observer().verdict(self.violation?) {
            Verdict::Violated { evidence, .. } => Some(evidence),
            Verdict::Held => None,
        }
    }

    /// The fragment of a URL that shows the logs at the end of the run; `None` if the run is too long for one.
    #[must_use]
    pub fn link(&self) -> Option<String> {
        let run = self.played.run();
        let end = Position {
            events: run.trace().len(),
            at: run.now(),
        };
        let whole = link::encode(run.recording()).ok()?;
        Some(link::with_picture(&link::with_moment(&whole, end), "logs"))
    }
}

impl Moment {
    /// A node's snapshot, and then the term of each entry, with its configuration if it has one.
    #[must_use]
    pub fn cells(node: &NodeFrame) -> Vec<String> {
        let snapshot = (node.snapshot_index > 0)
            .then(|| format!("(snapshot through {})", node.snapshot_index));
        let entries = node
            .log
            .as_vector()
            .iter()
            .map(|entry| match configuration_of(entry) {
                Some(configuration) => {
                    format!("{}{{{}}}", entry.term(), Members::of(&configuration))
                }
                None => entry.term().to_string(),
            });
        snapshot.into_iter().chain(entries).collect()
    }

    /// The term of each entry that a node has in its log, after those that it has discarded.
    #[must_use]
    pub fn terms(node: &NodeFrame) -> Vec<u64> {
        let entries = (1..=node.last_index()).filter_map(|index| node.entry(index));
        entries.map(LogEntry::term).collect()
    }
}

/// Whether a real node is in the predicted state. A node that is down has only its log to show.
fn is_alike(real: &NodeFrame, predicted: &NodeState) -> bool {
    real.role() == predicted.role
        && (real.snapshot_index, real.first_index - 1, real.last_index())
            == (
                predicted.snapshot_index(),
                predicted.discarded.0,
                predicted.last_index(),
            )
        && predicted.terms().ends_with(&Moment::terms(real))
        && predicted
            .members
            .is_none_or(|members| members == Members::of(&real.configuration))
        && (predicted.role.is_none()
            || (real.term, real.vote, real.commit)
                == (predicted.term, predicted.vote, predicted.commit))
}

fn last_violated(played: &PlayedScript) -> Option<Promise> {
    let violations = played
        .observer()
        .verdicts()
        .filter_map(|(promise, verdict)| match verdict {
            Verdict::Violated { at, .. } => Some((promise, *at)),
            Verdict::Held => None,
        });
    violations
        .max_by_key(|(_, at)| *at)
        .map(|(promise, _)| promise)
}

fn moments(script: &Script, played: &PlayedScript) -> Vec<Moment> {
    let mut before = played.start();
    let opening = if before.nodes.iter().all(|node| {
        node.term == 0
            && node.role().is_some()
            && node.configuration.voters.len() == before.nodes.len()
    }) {
        wording!("All nodes start with empty logs.")
    } else {
        wording!(
            "The nodes start from the table “{table}”.",
            table = script.start().to_string()
        )
    };
    let mut all = vec![Moment {
        caption: vec![opening],
        frame: before.clone(),
    }];
    for step in played.steps() {
        all.push(Moment {
            caption: caption(played.run(), before, step),
            frame: step.frame.clone(),
        });
        before = &step.frame;
    }
    all
}
