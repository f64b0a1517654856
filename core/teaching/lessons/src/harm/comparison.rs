//! The same script with a change and without it.

use glassraft_raft::RuleChanges;
use glassraft_run::{RaftStep, Run};
use glassraft_world::orders::RuleChange;
use glassraft_world::{EventId, EventKind, ProgramEvent};

use super::script::{PlayedScript, Script, ScriptStep};

/// The two runs of a change's script, and where they part.
pub struct Comparison {
    /// The script.
    pub script: Script,
    /// The script's run with the change.
    pub changed: PlayedScript,
    /// The script's run with the correct rule.
    pub correct: PlayedScript,
    /// The index of the first step that goes differently.
    pub decisive: usize,
    /// What a node does with the same input in that step, with the change and without it. `None` if the difference is
    /// another one, such as a timer that expires or the response to a client.
    pub decisions: Option<[RaftStep; 2]>,
}

impl Comparison {
    /// Plays the script of a change twice; `None` if it has none.
    #[must_use]
    pub fn of(change: RuleChange) -> Option<Self> {
        let script = Script::of(change)?;
        let none = RuleChanges::default();
        let changed = script.play(none.with(change), Script::SEED).ok()?;
        let correct = script.play(none, Script::SEED).ok()?;
        let mut pairs = changed.steps().iter().zip(correct.steps()).enumerate();
        let (decisive, decisions) = pairs.find_map(|(index, (one, other))| {
            let mut steps = raft_steps(changed.run(), one).zip(raft_steps(correct.run(), other));
            let parting = steps.find(|(first, second)| !is_alike(first, second));
            let differs = one.frame.nodes != other.frame.nodes
                || !responses(changed.run(), one).eq(responses(correct.run(), other));
            (parting.is_some() || differs).then(|| {
                let decisions = parting.filter(|(first, second)| has_same_input(first, second));
                (index, decisions.map(<[RaftStep; 2]>::from))
            })
        })?;
        Some(Self {
            script,
            changed,
            correct,
            decisive,
            decisions,
        })
    }
}

fn raft_steps(run: &Run, step: &ScriptStep) -> impl Iterator<Item = RaftStep> {
    let ended = step.events.clone();
    ended.filter_map(|id| run.raft_step_at(run.trace().raft_step_ending(EventId(id))?.end))
}

/// What the clients print in a step.
fn responses<'a>(run: &'a Run, step: &ScriptStep) -> impl Iterator<Item = &'a str> {
    let events = step
        .events
        .clone()
        .filter_map(|id| run.trace().get(EventId(id)));
    events.filter_map(|event| match &event.kind {
        EventKind::Program {
            event: ProgramEvent::Printed(output),
            ..
        } => Some(&*output.text),
        _ => None,
    })
}

fn has_same_input(one: &RaftStep, other: &RaftStep) -> bool {
    (one.node, one.at, &one.trigger) == (other.node, other.at, &other.trigger)
}

/// Whether two steps go the same way. The numbers of their events are ignored, because changing the rule takes an event.
fn is_alike(one: &RaftStep, other: &RaftStep) -> bool {
    has_same_input(one, other)
        && (&one.after, &one.progress_after) == (&other.after, &other.progress_after)
        && (&one.sent, &one.waiting) == (&other.sent, &other.waiting)
}
