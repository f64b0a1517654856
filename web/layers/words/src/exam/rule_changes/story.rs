//! The harm of a change as a storyboard. Its tables are frames of the run, and its captions are read from the events.

use std::rc::Rc;

use glassraft_base::{NodeId, Role};
use glassraft_explanation::narration::Caption;
use glassraft_lessons::harm::{ChangeVerdict, Comparison, PlayedScript, Script, ScriptStep};
use glassraft_run::{Frame, NodeFrame, Run};
use glassraft_world::orders::{Order, RuleChange};
use glassraft_world::{
    Action, EventId, EventKind, Meaning, MessageFault, MessageKind, NodeEvent, ProgramEvent,
    SystemKind,
};

use crate::cluster::promises;
use crate::cluster::rules::{Rule, RuleWords as _, entries, explain};
use crate::exam::log_table::StoryPanel;
use crate::model::Figure;
use crate::texts::{
    Phrase, Piece, Voice, duration, events, list, log_table, phrase, raft_rules, rule_changes,
};

use super::verdict::{client_rule, damage, description, rule_of};

/// The most columns that remain legible in a panel of the storyboard.
const MAX_COLUMNS: usize = 4;

/// A harmful run, and the correct one beside it.
pub struct HarmStory {
    pub runs: Comparison,
    /// The panels of the storyboard: the table at the start, and then one for each step.
    pub panels: Rc<[StoryPanel]>,
    /// The outcomes with the change and without it.
    pub outcomes: [Outcome; 2],
}

/// How one of the two runs goes.
pub struct Outcome {
    /// The rule that the nodes follow, unless the decision tells it.
    pub rule: Option<String>,
    /// What happens in the decisive step. It is empty if that is the client's write.
    pub decision: Phrase,
    /// What the node has compared or changed in the decisive step.
    pub values: Vec<String>,
    pub ending: Phrase,
    /// The index of the last step of the script that the decision tells.
    pub(super) last_told: usize,
}

impl HarmStory {
    /// The story of the harm that a change does; `None` if no harm was found.
    pub fn of(change: RuleChange) -> Option<Self> {
        let runs = Comparison::of(change)?;
        let start = StoryPanel {
            caption: opening(&runs).fold(log_table::possible().text().into(), Phrase::then),
            figure: figure(runs.changed.start()),
        };
        let steps = runs
            .changed
            .steps()
            .iter()
            .enumerate()
            .map(|(index, step)| StoryPanel {
                caption: caption(&runs.script, &runs.changed, index),
                figure: figure(&step.frame),
            });
        Some(Self {
            panels: [start].into_iter().chain(steps).collect(),
            outcomes: [0, 1].map(|side| outcome(&runs, side, change)),
            runs,
        })
    }
}

/// The logs of a frame, or their last columns if they are long.
fn figure(frame: &Frame) -> Figure {
    let mut figure = Figure::of_frame(frame);
    figure.first_index += figure.columns().saturating_sub(MAX_COLUMNS) as u64;
    for entries in figure
        .rows
        .iter_mut()
        .filter_map(|row| row.entries.as_mut())
    {
        entries.retain(|entry| entry.index >= figure.first_index);
    }
    figure
}

fn outcome(runs: &Comparison, side: usize, change: RuleChange) -> Outcome {
    let played = [&runs.changed, &runs.correct][side];
    let explained = runs.decisions.as_ref().map(|steps| {
        steps
            .each_ref()
            .map(|step| explain(step, played.run().setup()))
    });
    // A change of the state machine makes no difference to the rules of Raft.
    let telling = explained.filter(|[changed, correct]| changed.sentence != correct.sentence);
    let last_told = telling
        .is_none()
        .then(|| visible_difference(runs))
        .flatten()
        .unwrap_or(runs.decisive);
    let (event, values) = match &telling {
        Some(both) => {
            let check = both[side].deciding.and_then(|rule| both[side].check(rule));
            let values = check.map(|it| it.values.clone()).unwrap_or_default();
            (Some(both[side].sentence.clone()), values)
        }
        None if runs.script.steps()[runs.decisive] == Script::WRITE => Default::default(),
        None => {
            let told =
                (runs.decisive..=last_told).map(|index| caption(&runs.script, played, index));
            (told.reduce(Phrase::then), Vec::new())
        }
    };
    // The rule is stated separately, except where a sentence explains the correct node's step, because that already gives the reason.
    let rule = match (side, &telling) {
        (0, _) => Some(description(change.into())),
        (_, Some(_)) => None,
        (_, None) => Some(correct_rule(change).to_owned()),
    };
    let ending = match ChangeVerdict::of(change) {
        ChangeVerdict::Safety(_) if played.observer().violations() == 0 => {
            rule_changes::not_violated().into()
        }
        ChangeVerdict::Safety(promise) => {
            rule_changes::violated(Piece::Strong(promises::name(promise).to_owned()))
                .then(damage(promise).unwrap_or_default())
        }
        _ => played.steps().last().map(write_result).unwrap_or_default(),
    };
    Outcome {
        rule,
        decision: event.unwrap_or_default(),
        values,
        ending,
        last_told,
    }
}

/// The first step, from the decisive one on, in which the two runs visibly differ.
fn visible_difference(runs: &Comparison) -> Option<usize> {
    let told = |run, index| caption(&runs.script, run, index);
    (runs.decisive..runs.script.steps().len())
        .take_while(|index| runs.script.steps()[*index] != Script::WRITE)
        .find(|index| told(&runs.changed, *index) != told(&runs.correct, *index))
}

pub(super) fn correct_rule(change: RuleChange) -> &'static str {
    rule_of(change.into()).map_or_else(|| client_rule(change.into()), Rule::text)
}

/// The entry that correct nodes have overwritten by the end of the decisive step, which can go on after a rejection.
pub(super) fn repair_after(runs: &Comparison) -> Option<Phrase> {
    let steps = runs.correct.steps();
    let before = steps[..runs.decisive]
        .last()
        .map_or(runs.correct.start(), |step| &step.frame);
    let mut nodes = before.nodes.iter().zip(&steps[runs.decisive].frame.nodes);
    nodes
        .find_map(|(was, is)| loss(was, is))
        .map(rule_changes::repaired)
}

fn write_result(step: &ScriptStep) -> Phrase {
    let time = duration(step.duration_us);
    if step.is_successful {
        rule_changes::written(time)
    } else {
        rule_changes::not_written(time)
    }
}

/// What the figure of the start does not show.
pub(super) fn opening(runs: &Comparison) -> impl Iterator<Item = Phrase> {
    let facts = runs.changed.start().nodes.iter().flat_map(|own| {
        let node = own.node;
        let term = own.term;
        let named_vote = runs.script.start().row(node).and_then(|row| row.vote()?);
        let known = entries(&(1..=own.commit));
        [
            (own.role() == Some(Role::Leader)).then(|| phrase!(rule_changes::Leads, node, term)),
            named_vote.map(|candidate| {
                if candidate == node {
                    phrase!(events::VotedForItself, voice = Voice::Technical, node, term)
                } else {
                    phrase!(rule_changes::HasVoted, node, candidate, term)
                }
            }),
            (own.commit > 0).then(|| phrase!(rule_changes::Knows, node, entries = known)),
        ]
    });
    facts.flatten()
}

fn caption(script: &Script, played: &PlayedScript, index: usize) -> Phrase {
    let step = &played.steps()[index];
    if script.steps()[index] == Script::WRITE {
        return Phrase::from(rule_changes::let_run()).then(write_result(step));
    }
    if step.events.is_empty() && !step.is_successful {
        return rule_changes::refused(Piece::Code(script.steps()[index].clone()));
    }
    let earlier = index.checked_sub(1).map(|last| &played.steps()[last].frame);
    let told = Told {
        run: played.run(),
        before: earlier.unwrap_or(played.start()),
        after: &step.frame,
        events: (step.events.clone())
            .filter_map(|id| Some(&played.run().trace().get(EventId(id))?.kind))
            .collect(),
    };
    let mut sentences: Vec<Phrase> = told
        .events
        .iter()
        .filter_map(|it| told.action_text(it))
        .collect();
    let nodes = told.before.nodes.iter().zip(&told.after.nodes);
    sentences.extend(nodes.filter_map(|(was, is)| loss(was, is)));
    sentences.extend(told.results());
    let voters = told.after.nodes.iter();
    sentences.extend(voters.filter_map(|own| second_vote(played, index, own)));
    sentences.extend(told.events.iter().filter_map(|it| response(it)));
    sentences.dedup();
    sentences
        .into_iter()
        .reduce(Phrase::then)
        .unwrap_or_default()
}

/// A step of a script.
struct Told<'a> {
    run: &'a Run,
    before: &'a Frame,
    after: &'a Frame,
    events: Vec<&'a EventKind>,
}

impl Told<'_> {
    /// What the script has done with an event.
    fn action_text(&self, event: &EventKind) -> Option<Phrase> {
        let (node, action) = match event {
            EventKind::Acted { node, action } => (*node, action),
            EventKind::Program {
                event: ProgramEvent::Typed(words),
                ..
            } => return Some(rule_changes::requests(Piece::Code(words.join(" ")))),
            EventKind::Program {
                event: ProgramEvent::Printed(output),
                ..
            } if output.meaning == Meaning::Retry => {
                return Some(rule_changes::retries().into());
            }
            EventKind::Node {
                node,
                event: NodeEvent::Halted { .. },
            } => return Some(rule_changes::halts(*node)),
            EventKind::Node {
                node,
                event: NodeEvent::Crashed(_),
            } if self.is_interrupted(*node) => return Some(rule_changes::interrupted(*node)),
            _ => return None,
        };
        Some(match (&**action, action.order().cloned()) {
            // A crash is told together with its restart, if there is one.
            (Action::Crash { .. }, _) if self.has_acted(&Action::Restart { node }) => return None,
            (_, Some(Order::CrashInSnapshot)) => return None,
            (Action::Restart { .. }, _) if self.has_acted(&Action::Crash { node }) => {
                rule_changes::restarts(node)
            }
            (
                Action::Message {
                    sent,
                    fault: fault @ (MessageFault::Hold | MessageFault::Release),
                },
                _,
            ) => {
                let EventKind::Sent { packet, .. } = &self.run.trace().get(*sent)?.kind else {
                    return None;
                };
                let to = packet.to;
                let term = u64::from(packet.term);
                let from = packet.from;
                match fault {
                    MessageFault::Hold => phrase!(rule_changes::Delayed, from, to),
                    _ => phrase!(rule_changes::Arrives, from, to, term),
                }
            }
            (_, Some(Order::Stand { term, .. })) => self.election(node, term)?,
            (_, Some(Order::Propose { count })) => {
                phrase!(log_table::Appends, leader = node, count)
            }
            (_, Some(Order::Replicate { to, .. })) if self.has_sent_snapshot(to) => {
                phrase!(rule_changes::SendsSnapshot, node, to)
            }
            (_, Some(Order::Replicate { to, through, .. })) => {
                phrase!(rule_changes::Sends, node, to, is_empty = through == Some(0))
            }
            _ => {
                let action = Rc::clone(action);
                crate::sentence(
                    Voice::Technical,
                    SystemKind::Raft,
                    &Caption::Acted { action },
                )
            }
        })
    }

    /// Whether a node's crash came in the middle of a snapshot.
    fn is_interrupted(&self, node: NodeId) -> bool {
        let [was, is] =
            [self.before, self.after].map(|frame| frame.nodes[node.index()].snapshot_index);
        is > was && self.has_acted(&Order::CrashInSnapshot.at(node))
    }

    fn has_acted(&self, action: &Action) -> bool {
        let mut actions = self.run.recording().actions.iter();
        actions.any(|recorded| recorded.action == *action)
    }

    fn has_sent_snapshot(&self, to: NodeId) -> bool {
        self.events.iter().any(|event| match event {
            EventKind::Sent { packet, .. } => {
                packet.kind == MessageKind::Snapshot && packet.to == to
            }
            _ => false,
        })
    }

    fn has_snapshot_arrived(&self, to: NodeId) -> bool {
        self.events.iter().any(|event| match event {
            EventKind::Delivered { packet, .. } => {
                packet.kind == MessageKind::Snapshot && packet.to == to
            }
            _ => false,
        })
    }

    /// The words for a node's candidacy; `None` if the node has won, which is told among the results.
    fn election(&self, node: NodeId, term: u64) -> Option<Phrase> {
        let own = self.after.node(node)?;
        match own.role()? {
            Role::Leader => None,
            Role::Follower => Some(phrase!(rule_changes::Loses, node, term, later = own.term)),
            _ => Some(phrase!(rule_changes::Stands, node, term = own.term)),
        }
    }

    /// Who has been elected, and what the nodes have lost, committed and applied.
    fn results(&self) -> impl Iterator<Item = Phrase> {
        let nodes = self.before.nodes.iter().zip(&self.after.nodes);
        nodes.filter_map(|(was, is)| {
            let node = is.node;
            let term = is.term;
            let [led, leads] = [was, is].map(|it| it.role() == Some(Role::Leader));
            if leads && !led {
                let voters = self.voters(node);
                let count = voters.len();
                Some(phrase!(
                    log_table::Elected,
                    leader = node,
                    term,
                    count,
                    voters = list(voters)
                ))
            } else if leads && term > was.term {
                Some(phrase!(rule_changes::Leads, node, term))
            } else if is.last_index() < was.last_index()
                && (is.log.is_empty() || is.entry(is.last_index()) == was.entry(is.last_index()))
            {
                let entries = entries(&(is.last_index() + 1..=was.last_index()));
                Some(phrase!(rule_changes::Deletes, node, entries))
            } else if is.snapshot_index > was.snapshot_index.max(was.applied)
                && self.has_snapshot_arrived(node)
            {
                Some(phrase!(
                    rule_changes::Saves,
                    node,
                    index = is.snapshot_index
                ))
            } else if is.commit > was.commit {
                let entries = entries(&(was.commit + 1..=is.commit));
                Some(phrase!(rule_changes::Commits, node, entries))
            } else {
                let entries = entries(&(was.applied + 1..=is.applied));
                (is.applied > was.applied).then(|| phrase!(raft_rules::Applies, node, entries))
            }
        })
    }

    fn voters(&self, candidate: NodeId) -> Vec<NodeId> {
        let votes = self.events.iter().filter_map(|event| match event {
            EventKind::Delivered { packet, .. } if packet.kind == MessageKind::VoteResponse => {
                (packet.to == candidate && !packet.reject).then_some(packet.from)
            }
            _ => None,
        });
        votes.collect()
    }
}

/// Tells if a node has given a second vote in one term, in the step with this index.
fn second_vote(played: &PlayedScript, index: usize, own: &NodeFrame) -> Option<Phrase> {
    let node = own.node;
    let term = own.term;
    let second = own.vote?;
    let earlier = played.steps()[..index].iter().rev().map(|step| &step.frame);
    let first = earlier
        .chain([played.start()])
        .find_map(|frame| frame.node(node).filter(|was| was.term == term)?.vote)?;
    (first != second).then(|| phrase!(rule_changes::VotedTwice, node, term, first, second))
}

/// The vote that a node has forgotten in a step, or the first entry that it has overwritten.
fn loss(was: &NodeFrame, is: &NodeFrame) -> Option<Phrase> {
    if was.vote.is_some() && is.vote.is_none() && is.term <= was.term {
        return Some(rule_changes::forgets(is.node));
    }
    (1..=was.last_index()).find_map(|index| {
        let term = was.entry(index)?.term();
        (is.entry(index)?.term() != term)
            .then(|| phrase!(rule_changes::Overwrites, node = is.node, index, term))
    })
}

fn response(event: &EventKind) -> Option<Phrase> {
    match event {
        EventKind::Program {
            event: ProgramEvent::Printed(output),
            ..
        } if output.outcome.is_some_and(|outcome| !outcome.is_failure()) => {
            Some(rule_changes::responds(Piece::Code(output.text.clone())))
        }
        _ => None,
    }
}
