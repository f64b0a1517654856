//! An example as a series of small tables, each with its caption.

use glassraft_core::base::NodeId;
use glassraft_core::logs::{Example, Fate, Round, Row};

use crate::model::{Answered, Asked, Figure, FigureEntry, FigureRow, Ring, state_of};
use crate::texts::{Phrase, list, phrase, what_if};

use super::answers::notes_of;

/// A storyboard.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Story {
    pub(crate) title: Phrase,
    pub(crate) panels: Vec<StoryPanel>,
}

/// What has happened, and the logs afterwards.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct StoryPanel {
    pub(crate) caption: Phrase,
    pub(crate) figure: Figure,
}

/// The parts of a round, in their order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Phase {
    Election,
    Append,
    Replication,
}

/// The phases in which something happens.
pub(super) fn phases(round: &Round) -> impl Iterator<Item = Phase> {
    let append = (round.appends() > 0).then_some(Phase::Append);
    let replication = (!round.copies().is_empty()).then_some(Phase::Replication);
    [Some(Phase::Election), append, replication]
        .into_iter()
        .flatten()
}

/// What each panel tells: a round, and some of its phases. A single round has room for a panel per phase.
fn outline(example: &Example) -> Vec<(&Round, Vec<Phase>)> {
    match example.rounds() {
        [only] => phases(only).map(|phase| (only, vec![phase])).collect(),
        rounds => rounds
            .iter()
            .map(|round| (round, phases(round).collect()))
            .collect(),
    }
}

/// The index and the term of the entry that a question is about.
fn entry_of(answered: &Answered, asked: Asked) -> Option<(u64, u64)> {
    let cell = asked.cell()?;
    Some((cell.index, answered.table.term_at(cell)?))
}

pub(super) fn title(answered: &Answered, asked: Asked) -> Phrase {
    let (index, term) = entry_of(answered, asked).unwrap_or_default();
    match asked {
        Asked::History => what_if::how_reached().into(),
        Asked::Leader(node) => what_if::how_elected(node),
        Asked::Loss(_) => phrase!(what_if::HowLost, index, term),
        Asked::Survival(_) => phrase!(what_if::HowKept, index, term),
    }
}

/// That some nodes restart first.
pub(super) fn restarts(nodes: &[NodeId]) -> Option<Phrase> {
    (!nodes.is_empty()).then(|| what_if::restarts(list(nodes.iter().copied())))
}

/// What has become of the entry at the end.
pub(super) fn ending(asked: Asked) -> Option<&'static str> {
    match asked {
        Asked::History | Asked::Leader(_) => None,
        Asked::Loss(_) => Some(what_if::lost()),
        Asked::Survival(_) => Some(what_if::kept()),
    }
}

impl Story {
    /// Tells the example that answers a question about a table.
    pub(crate) fn of(answered: &Answered, asked: Asked, example: &Example) -> Self {
        let (title, entry) = (title(answered, asked), entry_of(answered, asked));

        let panel = |(round, phases): (&Round, Vec<Phase>)| {
            let sentences = phases.iter().flat_map(|phase| sentences(round, *phase));
            let logs = logs_after(round, phases.last().copied().unwrap_or(Phase::Election));
            StoryPanel {
                caption: sentences.reduce(Phrase::then).unwrap_or_default(),
                figure: figure(
                    example,
                    Some(round.leader()),
                    &logs,
                    answered.table.first_index(),
                    entry,
                ),
            }
        };
        let has_passages = !example.passages().is_empty();
        let mut panels: Vec<_> = if has_passages {
            passage_panels(
                example,
                Figure::of(answered, |_| false, None).first_index,
                entry,
            )
        } else {
            outline(example).into_iter().map(panel).collect()
        };
        if let (Some(first), Some(restarts)) =
            (panels.first_mut(), restarts(&answered.restarted(asked)))
        {
            first.caption = restarts.then(first.caption.clone());
        }
        if let (Some(last), Some(ending)) =
            (panels.last_mut(), ending(asked).filter(|_| !has_passages))
        {
            last.caption = last.caption.clone().then(ending);
        }
        Self { title, panels }
    }
}

/// The panels for a table with settings, in which several nodes may lead, or none.
fn passage_panels(
    example: &Example,
    first_index: u64,
    named: Option<(u64, u64)>,
) -> Vec<StoryPanel> {
    let panels = example.passages().iter().map(|passage| {
        let logs: Vec<Vec<u64>> = passage.nodes.iter().map(|own| own.log.clone()).collect();
        let mut nodes = example.start().nodes().zip(&passage.nodes);
        let leader = nodes.find(|(_, own)| own.leads && !own.is_down && own.term == passage.term);
        let mut drawn = figure(
            example,
            leader.map(|(node, _)| node),
            &logs,
            first_index,
            named,
        );
        for (row, own) in drawn.rows.iter_mut().zip(&passage.nodes) {
            row.state = state_of(own.leads, own.is_down);
            row.configurations.clone_from(&own.configurations);
            row.complete(
                own.snapshot as u64,
                own.is_candidate,
                example.start().members(),
            );
        }
        StoryPanel {
            caption: notes_of(&passage.sentences)
                .into_iter()
                .reduce(Phrase::then)
                .unwrap_or_default(),
            figure: drawn,
        }
    });
    panels.collect()
}

pub(super) fn sentences(round: &Round, phase: Phase) -> Vec<Phrase> {
    let leader = round.leader();
    match phase {
        Phase::Election => {
            let (count, voters) = (round.voters().len(), list(round.voters().iter().copied()));
            vec![phrase!(
                what_if::Elected,
                leader,
                term = round.term(),
                count,
                voters
            )]
        }
        Phase::Append => vec![phrase!(what_if::Appends, leader, count = round.appends())],
        Phase::Replication => {
            let last = round.logs_after()[leader.index()].len() as u64;
            let receivers = |gets_all: bool| {
                let copies = round
                    .copies()
                    .iter()
                    .filter(|(_, up_to)| (*up_to == last) == gets_all);
                let nodes: Vec<NodeId> = copies.map(|(node, _)| *node).collect();
                (!nodes.is_empty()).then(|| list(nodes))
            };
            let whole = receivers(true).map(what_if::replicates);
            whole
                .into_iter()
                .chain(receivers(false).map(what_if::replicates_part))
                .collect()
        }
    }
}

/// The logs at the end of a phase, from index 1.
fn logs_after(round: &Round, phase: Phase) -> Vec<Vec<u64>> {
    let leader = round.leader().index();
    let mut logs = round.logs_before().to_vec();
    match phase {
        Phase::Election => {}
        Phase::Append => logs[leader].clone_from(&round.logs_after()[leader]),
        Phase::Replication => logs = round.logs_after().to_vec(),
    }
    logs
}

/// As in the Logs view, the entries that conflict with the leader's log are struck. `named` is an index and a term.
fn figure(
    example: &Example,
    leader: Option<NodeId>,
    logs: &[Vec<u64>],
    first_index: u64,
    named: Option<(u64, u64)>,
) -> Figure {
    let (start, leading) = (
        example.start(),
        leader.map_or(&[][..], |node| &logs[node.index()]),
    );
    let row = |(node, log): (NodeId, &Vec<u64>)| {
        let conflict = (1..)
            .zip(log.iter().zip(leading))
            .find(|(_, (own, other))| own != other);
        let entry = |(index, term): (u64, &u64)| FigureEntry {
            fate: conflict
                .filter(|(from, _)| index >= *from)
                .map(|_| Fate::Doomed),
            ring: (named == Some((index, *term))).then_some(Ring::Named),
            ..FigureEntry::plain(index, *term, None)
        };
        let shown = (1..).zip(log).filter(|(index, _)| *index >= first_index);
        FigureRow::new(
            node,
            state_of(
                Some(node) == leader,
                start.row(node).is_some_and(Row::is_down),
            ),
            Some(shown.map(entry).collect()),
        )
    };
    Figure {
        first_index,
        rows: start.nodes().zip(logs).map(row).collect(),
    }
}
