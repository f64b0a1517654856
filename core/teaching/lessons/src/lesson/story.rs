//! An example from the analysis of a table as a lesson, so that real nodes can play it.
//!
//! The lines only say who times out, who hears of it, and how far a leader replicates. The nodes decide the rest, and
//! the `expect` lines compare the result with the example.

use std::ops::Range;

use glassraft_base::NodeId;
use glassraft_console::notation;
use glassraft_logs::{Example, HistoryStep, Passage, Round, Row, Sentence, Table};

use super::parse::MAX_STEPS;
use super::replay::{actions, batches, stand_line};
use super::writer::{LessonWriter, manual_start, setting_lines};

/// An example as console lines.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ExampleScript {
    start: Table,
    beats: Vec<Beat>,
}

/// One step of a story.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Beat {
    kind: BeatKind,
    rounds: Range<usize>,
    restarted: Vec<NodeId>,
    passages: Range<usize>,
    /// The lines that act, and those that check the result.
    history_steps: String,
    checks: String,
}

/// What happens in a [`Beat`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BeatKind {
    /// Nothing happens, because the example has no round.
    Start,
    /// The leader of the round is elected.
    Election,
    /// The leader appends entries.
    Append,
    /// The leader replicates its log.
    Copies,
    /// One or more whole rounds, in an example that has more beats than a lesson has steps. In the history of a
    /// table with settings, every beat is of this kind, and may also be a part of a round or lie between two.
    Rounds,
}

impl Beat {
    /// What happens in the beat.
    #[must_use]
    pub fn kind(&self) -> BeatKind {
        self.kind
    }

    /// The indices of the beat's rounds in the example. Only [`BeatKind::Rounds`] can have several.
    #[must_use]
    pub fn rounds(&self) -> Range<usize> {
        self.rounds.clone()
    }

    /// The nodes that restart before an election: the previous leader, unless it is a voter and steps down by itself,
    /// and nodes that were down.
    #[must_use]
    pub fn restarted(&self) -> &[NodeId] {
        &self.restarted
    }

    /// The indices of the beat's passages in the example.
    #[must_use]
    pub fn passages(&self) -> Range<usize> {
        self.passages.clone()
    }

    /// The console lines, which end with `expect` lines for the leader and the logs.
    #[must_use]
    pub fn lines(&self) -> String {
        format!("{}{}", self.history_steps, self.checks)
    }
}

impl ExampleScript {
    /// The story of an example.
    #[must_use]
    pub fn of(example: &Example) -> Self {
        let start = example.start().clone();
        let mut teller = Teller {
            first_index: start.first_index(),
            leader: None,
            down: start
                .nodes()
                .filter(|node| start.row(*node).is_some_and(Row::is_down))
                .collect(),
        };
        let told = example
            .passages()
            .iter()
            .enumerate()
            .map(|(index, passage)| {
                // Addresses and the JSON depend on the lines of a round, which are shorter than those of its steps.
                if example.is_told_by_rounds() {
                    teller.beat(example, index, passage)
                } else {
                    of_passage(example, index, passage)
                }
            });
        let all: Vec<Beat> = told.collect();
        let beats = match all.len() {
            0 => vec![at_start(&start)],
            1..=MAX_STEPS => all,
            _ => {
                let by_round =
                    Vec::from_iter(all.chunk_by(|_, next| {
                        matches!(next.kind, BeatKind::Append | BeatKind::Copies)
                    }));
                let groups = by_round.chunks(by_round.len().div_ceil(MAX_STEPS));
                groups
                    .filter_map(|group| group.concat().into_iter().reduce(merged))
                    .collect()
            }
        };
        Self { start, beats }
    }

    /// The beats: at least one, and no more than a lesson can have steps.
    #[must_use]
    pub fn beats(&self) -> &[Beat] {
        &self.beats
    }

    /// The lines with which a lesson sets up the story.
    #[must_use]
    pub fn settings(&self) -> String {
        setting_lines(&manual_start(&self.start.to_string()))
    }

    /// The text of a lesson with one step for each beat. `caption` returns the heading and the text of a step, which are
    /// Markdown, like `intro`.
    #[must_use]
    pub fn lesson(
        &self,
        title: &str,
        intro: &str,
        mut caption: impl FnMut(&Beat) -> (String, String),
    ) -> String {
        let mut lesson = LessonWriter::new(title, &manual_start(&self.start.to_string()));
        lesson.text(intro);
        for beat in &self.beats {
            let (heading, text) = caption(beat);
            lesson.step(&heading, &text, &beat.lines());
        }
        lesson.finish()
    }
}

fn at_start(start: &Table) -> Beat {
    let logs = start
        .rows()
        .iter()
        .map(|row| row.log().map_or("?".to_owned(), notation::log));
    Beat {
        kind: BeatKind::Start,
        rounds: 0..0,
        passages: 0..0,
        restarted: Vec::new(),
        history_steps: String::new(),
        checks: format!(
            "expect no leader\n{}",
            expect_logs(logs, start.first_index())
        ),
    }
}

fn of_passage(example: &Example, index: usize, passage: &Passage) -> Beat {
    let rounds_before = |term| {
        example
            .rounds()
            .partition_point(|round| round.term() < term)
    };
    let restarted = passage
        .history_steps
        .iter()
        .filter_map(|history_step| match history_step {
            HistoryStep::Restart(node) => Some(*node),
            _ => None,
        });
    let mut history_steps: String = passage
        .history_steps
        .iter()
        .flat_map(actions)
        .map(|(_, lines)| lines)
        .collect();
    let whole = passage.nodes.iter().map(|own| match own.snapshot {
        0 => notation::log(&own.log),
        _ => "?".to_owned(),
    });
    let mut checks = expect_logs(whole, 1);
    for (node, own) in example
        .start()
        .nodes()
        .zip(&passage.nodes)
        .filter(|(_, own)| own.snapshot > 0)
    {
        checks += &format!(
            "expect log {node} = {} from {}\n",
            notation::log(&own.log[own.snapshot..]),
            own.snapshot + 1
        );
    }
    if index + 1 == example.passages().len() {
        // Whoever plays on from here should find ordinary nodes.
        let mut all = example
            .passages()
            .iter()
            .flat_map(|each| &each.history_steps);
        if all.any(|history_step| matches!(history_step, HistoryStep::Defer(..))) {
            history_steps += "defer all nothing\n";
        }
        for (node, own) in example
            .start()
            .nodes()
            .zip(&passage.nodes)
            .filter(|(_, own)| !own.is_down)
        {
            checks += &format!(
                "expect term = {} on {node} and commit = {} on {node}\n",
                own.term, own.commit
            );
        }
    }
    Beat {
        kind: BeatKind::Rounds,
        rounds: rounds_before(passage.term)..rounds_before(passage.term + 1),
        restarted: restarted.collect(),
        passages: index..index + 1,
        history_steps,
        checks,
    }
}

/// Two successive beats as one, which checks only its end, so that the lesson stays within its size.
fn merged(first: Beat, second: Beat) -> Beat {
    Beat {
        kind: BeatKind::Rounds,
        rounds: first.rounds.start..second.rounds.end,
        passages: first.passages.start..second.passages.end,
        restarted: first.restarted,
        history_steps: first.history_steps + &second.history_steps,
        checks: second.checks,
    }
}

pub(super) fn expect_logs(logs: impl Iterator<Item = String>, first_index: u64) -> String {
    let all = logs.collect::<Vec<_>>().join(" ");
    match first_index {
        1 => format!("expect logs = {all}\n"),
        _ => format!("expect logs = {all} from {first_index}\n"),
    }
}

/// Writes the rounds one after the other.
struct Teller {
    first_index: u64,
    /// The leader of the previous round.
    leader: Option<NodeId>,
    down: Vec<NodeId>,
}

impl Teller {
    fn beat(&mut self, example: &Example, index: usize, passage: &Passage) -> Beat {
        let rounds = example.rounds();
        let term = passage.term;
        let position = rounds.partition_point(|round| round.term() < term);
        let round = &rounds[position];
        let leader = round.leader();
        let hidden = usize::try_from(self.first_index - 1).unwrap_or(usize::MAX);
        let shown = passage
            .nodes
            .iter()
            .map(|own| notation::log(own.log.get(hidden..).unwrap_or_default()));
        let mut beat = Beat {
            kind: BeatKind::Election,
            rounds: position..position + 1,
            passages: index..index + 1,
            restarted: Vec::new(),
            history_steps: String::new(),
            checks: format!(
                "expect leader {leader} and term = {term}\n{}",
                expect_logs(shown, self.first_index)
            ),
        };
        match passage.sentences[..] {
            [Sentence::Appends { count, .. }] => {
                let lines = batches(count).map(|batch| format!("propose {leader} {batch}\n"));
                beat.kind = BeatKind::Append;
                beat.history_steps = lines.collect();
            }
            [Sentence::Replicates { last, .. }] => {
                beat.kind = BeatKind::Copies;
                beat.history_steps = replication(round);
                let holders = receivers(round, last);
                let is_last = position + 1 == rounds.len();
                // Followers learn of a commit only from a further message, and the story would end without one.
                if is_last && round.appends() > 0 && holders.len() >= passage.nodes.len() / 2 {
                    beat.history_steps +=
                        &format!("replicate {leader} > {}\n", notation::nodes(&holders));
                    beat.checks += &format!("expect commit = {last} on {leader}\n");
                }
            }
            _ => (beat.restarted, beat.history_steps) = self.election(round),
        }
        beat
    }

    /// The nodes that restart, and the lines up to the end of the election.
    fn election(&mut self, round: &Round) -> (Vec<NodeId>, String) {
        let leader = round.leader();
        let voters = round.voters();
        // Otherwise the previous leader would go on taking itself for the leader, and could not stand again.
        let deposed = self
            .leader
            .replace(leader)
            .filter(|old| !voters.contains(old));
        let mut lines = deposed.map_or_else(String::new, |old| format!("kill {old}\n"));
        let is_needed = |node: &mut NodeId| {
            *node == leader
                || voters.contains(node)
                || round.copies().iter().any(|(to, _)| to == node)
        };
        let restarted: Vec<NodeId> = self.down.extract_if(.., is_needed).chain(deposed).collect();
        if !restarted.is_empty() {
            lines += &format!("restart {}\n", notation::nodes(&restarted));
        }
        lines += &stand_line(leader, round.term(), voters);
        (restarted, lines)
    }
}

/// The nodes that get the leader's log up to exactly this index.
fn receivers(round: &Round, through: u64) -> Vec<NodeId> {
    let copies = round.copies().iter().filter(|(_, last)| *last == through);
    copies.map(|(node, _)| *node).collect()
}

/// One line for each index up to which the leader replicates.
fn replication(round: &Round) -> String {
    let mut ends: Vec<u64> = round.copies().iter().map(|(_, through)| *through).collect();
    ends.sort();
    ends.dedup();
    let lines = ends.iter().map(|&through| {
        let nodes = notation::nodes(&receivers(round, through));
        format!("replicate {} > {nodes} through {through}\n", round.leader())
    });
    lines.collect()
}
