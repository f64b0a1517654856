//! The questions about a table that a class votes on. The wrong answers are those of common misconceptions.

use std::collections::BTreeMap;

use glassraft_base::NodeId;
use glassraft_logs::{Possibility, Verdict};

use crate::model::{Answered, Asked, TableTopic};
use crate::texts::{Phrase, log_table};

use super::answers::{Card, headline, safe_entries, winners};

/// The number of answers that fit on a projector.
const MAX_CHOICES: usize = 4;

/// One of the answers to a question.
pub(super) struct Choice {
    pub(super) text: Phrase,
    pub(super) is_right: bool,
    /// What is wrong with the misconception that leads to this answer.
    pub(super) reason: Option<&'static str>,
}

/// The topics on which a class can vote, which are those with an exact answer.
pub fn vote_topics(answered: &Answered) -> Vec<TableTopic> {
    let topics = TableTopic::ALL.into_iter();
    topics
        .filter(|topic| choices(answered, *topic).len() > 1)
        .collect()
}

/// The sentence above the table: how to read it, and after the vote the answer.
pub fn vote_headline(answered: &Answered, revealed: Option<TableTopic>) -> Phrase {
    match revealed {
        None => log_table::vote_headline().into(),
        Some(TableTopic::Reach) => headline(answered, Some(Asked::History)),
        Some(topic) => {
            let card = Card::of(answered, topic);
            card.question.then(card.answer)
        }
    }
}

pub(super) fn choices(answered: &Answered, topic: TableTopic) -> Vec<Choice> {
    match (topic, answered.answers.possible()) {
        (TableTopic::Reach, Possibility::Undecided { .. }) => Vec::new(),
        (TableTopic::Reach, possibility) => {
            let is_possible = matches!(possibility, Possibility::Yes(_));
            let wrong = [(is_possible, None)];
            let text = |is_no: &bool| {
                if *is_no {
                    log_table::no()
                } else {
                    log_table::yes()
                }
                .into()
            };
            arranged(&!is_possible, wrong, text)
        }
        (_, Possibility::No(_)) => Vec::new(),
        (TableTopic::Leaders, _) => leader_choices(answered),
        (TableTopic::Survival, _) => survival_choices(answered),
    }
}

/// The right answer and the first wrong ones that differ. They are sorted, so their order gives nothing away.
fn arranged<T: Ord + Clone>(
    right: &T,
    wrong: impl IntoIterator<Item = (T, Option<&'static str>)>,
    text: impl Fn(&T) -> Phrase,
) -> Vec<Choice> {
    let mut all = BTreeMap::from([(right.clone(), None)]);
    for (answer, reason) in wrong {
        if all.len() < MAX_CHOICES {
            all.entry(answer).or_insert(reason);
        }
    }
    let choice = |(answer, reason)| Choice {
        text: text(&answer),
        is_right: answer == *right,
        reason,
    };
    all.into_iter().map(choice).collect()
}

fn leader_choices(answered: &Answered) -> Vec<Choice> {
    if !answered.nodes_with(Verdict::Unknown).is_empty() {
        return Vec::new();
    }
    let table = &answered.table;
    let right = answered.nodes_with(Verdict::Yes);
    let is_up = |node: &NodeId| table.row(*node).is_some_and(|row| !row.is_down());
    let up: Vec<NodeId> = table.nodes().filter(is_up).collect();
    // The nodes that win if they need so many votes, and voters compare logs in this way.
    let winning = |votes: usize, rank: &dyn Fn(&[u64]) -> (u64, usize)| -> Vec<NodeId> {
        let rank_of = |node: &NodeId| rank(answered.log(*node));
        let wins = |node: &NodeId| {
            up.iter()
                .filter(|voter| rank_of(voter) <= rank_of(node))
                .count()
                >= votes
        };
        up.iter().copied().filter(wins).collect()
    };
    let by_length = |log: &[u64]| (0, log.len());
    let as_in_raft = |log: &[u64]| (log.last().copied().unwrap_or(0), log.len());
    let majority = table.rows().len() / 2 + 1;
    let misconceptions = [
        (winning(majority, &by_length), Some(log_table::not_length())),
        (winning(up.len(), &as_in_raft), Some(log_table::not_best())),
        (winning(up.len(), &by_length), Some(log_table::not_length())),
    ];
    let miscounted = (1..up.len())
        .rev()
        .map(|votes| (winning(votes, &as_in_raft), None));
    // With configurations, these answers may be wrong for another reason, which is that they count all nodes.
    let wrong = misconceptions
        .into_iter()
        .chain(miscounted)
        .map(|(nodes, reason)| (nodes, if table.has_membership() { None } else { reason }));
    arranged(
        &right,
        wrong.filter(|(nodes, _)| !nodes.is_empty()),
        |nodes| winners(nodes),
    )
}

fn survival_choices(answered: &Answered) -> Vec<Choice> {
    let Some(survival) = answered.answers.survival().filter(|it| it.is_exact()) else {
        return Vec::new();
    };
    let none = answered.table.first_index() - 1;
    let nodes = answered.table.rows().len();
    let last_on = |holders: usize| {
        let held = answered
            .cells()
            .filter(|cell| answered.holders(*cell) >= holders);
        held.last().map_or(none, |cell| cell.index)
    };
    let right = survival.safe_prefix().max(none);
    let on_majority = last_on(nodes / 2 + 1);
    let on_all = last_on(nodes);
    let wrong = [
        (
            on_majority,
            (on_majority > right).then(log_table::not_majority),
        ),
        (on_all, (on_all < right).then(log_table::not_everywhere)),
        (last_on(1), None),
        (right + 1, None),
        (right.saturating_sub(1), None),
        (none, None),
    ];
    let shown = wrong
        .into_iter()
        .filter(|(last, _)| (none..=last_on(1)).contains(last));
    arranged(&right, shown, |last| safe_entries(answered, *last))
}
