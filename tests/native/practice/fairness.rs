//! Without knowing Raft, a student does no better than chance. `--nocapture` prints the best strategies.

use std::collections::{BTreeMap, BTreeSet};

use glassraft_base::{NodeId, Wording};
use glassraft_practice::{Answer, Input, Kind, Message, Question, ShownNode, Value};

use super::questions;

const QUESTIONS: u32 = 1_000;

/// The share of right answers by which a blind strategy may beat chance.
const MAX_ADVANTAGE: f64 = 0.06;

/// Rates an option of the poll by its position. A student guesses among those with the highest rating, or the lowest.
type Rating = fn(&Question, usize) -> usize;

const RATINGS: [(&str, Rating); 6] = [
    ("length", |question, at| option(question, at).len()),
    ("sum of digits", |question, at| {
        digits(&option(question, at)).sum()
    }),
    ("words shared with the other options", |question, at| {
        let all = question.poll().options().iter().map(Wording::to_string);
        all.map(|other| common_words(&option(question, at), &other))
            .sum()
    }),
    ("words shared with the question", |question, at| {
        common_words(&option(question, at), &question.text(Wording::to_string))
    }),
    ("unchanged log", |question, at| {
        let own = Value::Log(question.rows()[0].log().to_vec());
        question.poll().answers()[at].values().contains(&own).into()
    }),
    ("length of the named logs", |question, at| {
        let text = option(question, at);
        let named = question
            .rows()
            .iter()
            .filter(|row| text.contains(&row.node().to_string()));
        named.map(|row| row.log().len()).sum()
    }),
];

/// Something that a student sees at a glance. A strategy learns the best guess for each of its values.
type Feature = fn(&Question) -> usize;

const FEATURES: [(&str, Feature); 12] = [
    ("nothing", |_| 0),
    ("the seed's last digit", |it| it.id().seed() as usize % 10),
    ("the size of the text", |it| {
        it.text(Wording::to_string).len() / 4
    }),
    ("the numbers in the prompt", |it| {
        digits(&it.prompt().to_string()).sum()
    }),
    ("the numbers in the label", |it| {
        digits(&it.parts()[0].label().to_string()).sum()
    }),
    ("the number of entries", |it| lengths(it).sum()),
    ("the first log's length", |it| lengths(it).next().unwrap()),
    ("the last log's length", |it| lengths(it).last().unwrap()),
    ("the longest log's length", |it| lengths(it).max().unwrap()),
    ("the number of terms", |it| terms(it).len()),
    ("the highest term", |it| {
        terms(it).pop_last().unwrap().try_into().unwrap()
    }),
    ("the size of the message", |it| {
        let fields = it.message().into_iter().flat_map(Message::fields);
        fields.map(|field| field.to_string().len()).sum()
    }),
];

fn option(question: &Question, at: usize) -> String {
    question.poll().options()[at].to_string()
}

fn digits(text: &str) -> impl Iterator<Item = usize> {
    text.chars()
        .filter_map(|sign| Some(sign.to_digit(10)? as usize))
}

fn common_words(one: &str, other: &str) -> usize {
    let [one, other] = [one, other].map(|text| BTreeSet::from_iter(text.split([' ', ',', '\n'])));
    one.intersection(&other).count()
}

fn lengths(question: &Question) -> impl Iterator<Item = usize> {
    question.rows().iter().map(|row| row.log().len())
}

fn terms(question: &Question) -> BTreeSet<u64> {
    question
        .rows()
        .iter()
        .flat_map(ShownNode::log)
        .copied()
        .collect()
}

fn share(part: usize, whole: usize) -> f64 {
    part as f64 / whole as f64
}

/// A strategy, the share of the questions that it gets right, and the share for random guesses.
type Score = (String, f64, f64);

fn rated(all: &[Question]) -> Vec<Score> {
    let options = all[0].poll().options().len();
    let mut scores = Vec::new();
    for (name, rating) in RATINGS {
        let mut sums = [("lowest", 0.0), ("highest", 0.0)];
        for question in all {
            let ratings: Vec<usize> = (0..options).map(|at| rating(question, at)).collect();
            let ends = [ratings.iter().min(), ratings.iter().max()];
            for ((_, sum), end) in sums.iter_mut().zip(ends) {
                let ties = ratings.iter().filter(|it| Some(*it) == end).count();
                *sum += share((ratings.get(question.poll().right()) == end).into(), ties);
            }
        }
        scores.extend(sums.map(|(end, sum)| {
            (
                format!("{end} {name}"),
                sum / all.len() as f64,
                share(1, options),
            )
        }));
    }
    scores
}

/// The strategies that learn from one half of the questions and guess the other, and those that never vary.
fn learnt(
    all: &[Question],
    features: &[(&str, Vec<usize>)],
    what: &str,
    options: usize,
    right: impl Fn(&Question) -> String,
) -> Vec<Score> {
    let rights: Vec<String> = all.iter().map(right).collect();
    let kinds: BTreeSet<&String> = rights.iter().collect();
    let constant = kinds.iter().map(|guess| {
        let hits = rights.iter().filter(|it| it == guess).count();
        (format!("{what}: always {guess}"), hits)
    });
    let by_feature = features.iter().map(|(name, values)| {
        let halves = (0..all.len()).map(|at| at < all.len() / 2);
        let keys: Vec<(bool, usize)> = halves.zip(values.iter().copied()).collect();
        let mut seen: BTreeMap<(bool, usize), BTreeMap<&String, usize>> = BTreeMap::new();
        for (key, answer) in keys.iter().zip(&rights) {
            *seen.entry(*key).or_default().entry(answer).or_default() += 1;
        }
        let hits = keys.iter().zip(&rights).filter(|((half, value), answer)| {
            let counts = seen.get(&(!half, *value)).into_iter().flatten();
            counts
                .max_by_key(|(_, count)| **count)
                .is_some_and(|(guess, _)| guess == answer)
        });
        (format!("{what}: by {name}"), hits.count())
    });
    let scored = |(name, hits)| (name, share(hits, all.len()), share(1, options));
    constant.chain(by_feature).map(scored).collect()
}

/// Whole answers that need no thought: the same choices in each part, with the log left alone or filled up.
fn without_thought(all: &[Question]) -> Vec<Score> {
    let scores = (0..8).map(|choices: usize| {
        let hits = all.iter().filter(|question| {
            let row = &question.rows()[0];
            let values = question
                .parts()
                .iter()
                .enumerate()
                .map(|(at, part)| match part.input() {
                    Input::Choice(options) if at < 2 => options[choices >> at & 1].clone(),
                    Input::Log { start, .. } => Value::Log(start.clone()),
                    Input::Choice(options) if choices < 4 => options[options.len() - 1].clone(),
                    _ => Value::Number(row.commit().unwrap()),
                });
            Answer::new(values.collect()) == *question.right()
        });
        (
            format!("unchanged log, choices {choices:03b}"),
            share(hits.count(), all.len()),
            0.25,
        )
    });
    scores.collect()
}

/// The sets of nodes whose logs have certain places in the order of their lengths: the longest, all, and so on.
fn by_lengths(all: &[Question]) -> Vec<Score> {
    let scores = (1..32).map(|places: usize| {
        let hits = all.iter().filter(|question| {
            let mut rows = question.rows().to_vec();
            rows.sort_by_key(|row| row.log().len());
            let chosen = (0..).zip(&rows).filter(|(at, _)| places >> at & 1 == 1);
            let nodes: Vec<NodeId> = chosen.map(|(_, row)| row.node()).collect();
            Answer::from(Value::Nodes(nodes)) == *question.right()
        });
        let name = format!("places {places:05b} from the longest log to the shortest");
        (name, share(hits.count(), all.len()), share(1, 31))
    });
    scores.collect()
}

fn by_timeouts(all: &[Question]) -> Score {
    let hits = all.iter().filter(|question| {
        let first = question
            .rows()
            .iter()
            .min_by_key(|row| row.facts()[0].to_string());
        option(question, question.poll().right()).starts_with(&first.unwrap().node().to_string())
    });
    (
        "the shortest timeout wins".to_owned(),
        share(hits.count(), all.len()),
        0.5,
    )
}

fn check(kind: Kind) {
    let all: Vec<Question> = questions(kind, QUESTIONS).collect();
    let options = all[0].poll().options().len();
    let features = FEATURES.map(|(name, feature)| (name, all.iter().map(feature).collect()));
    let mut scores = rated(&all);
    scores.extend(learnt(&all, &features, "option", options, |it| {
        it.poll().right().to_string()
    }));
    // The parts after the second are a log and its commitIndex, which count only within the whole answer.
    for (at, part) in all[0].parts().iter().enumerate().take(2) {
        let right = |it: &Question| it.right().values()[at].clone();
        let what = format!("part {at}");
        scores.extend(match part.input() {
            Input::Choice(choices) => learnt(&all, &features, &what, choices.len(), |it| {
                let Input::Choice(own) = it.parts()[at].input() else {
                    panic!("{}: the parts of a kind are alike", it.id());
                };
                own.iter()
                    .position(|value| *value == right(it))
                    .unwrap()
                    .to_string()
            }),
            _ => [
                learnt(&all, &features, &what, 31, |it| right(it).to_string()),
                by_lengths(&all),
            ]
            .concat(),
        });
    }
    if kind == Kind::AppendEntries {
        scores.extend(without_thought(&all));
    }
    if kind == Kind::Timing {
        scores.push(by_timeouts(&all));
    }
    scores.sort_by(|a, b| (b.1 - b.2).total_cmp(&(a.1 - a.2)));
    println!("{kind:?}, best of {}: {:.3?}", scores.len(), &scores[..6]);
    let (name, score, chance) = &scores[0];
    assert!(
        score - chance <= MAX_ADVANTAGE,
        "{name}: {score:.3} against {chance:.3}"
    );
    let texts: BTreeSet<String> = all.iter().map(|it| it.text(Wording::to_string)).collect();
    assert!(
        texts.len() > 800,
        "only {} different questions",
        texts.len()
    );
}

#[test]
fn guessing_a_vote_gains_nothing() {
    check(Kind::RequestVote);
}

#[test]
fn guessing_an_append_gains_nothing() {
    check(Kind::AppendEntries);
}

#[test]
fn guessing_a_commit_gains_nothing() {
    check(Kind::Commit);
}

#[test]
fn guessing_the_winners_gains_nothing() {
    check(Kind::Election);
}

#[test]
fn guessing_whether_logs_are_possible_gains_nothing() {
    check(Kind::Possible);
}

#[test]
fn guessing_a_repair_gains_nothing() {
    check(Kind::Repair);
}

#[test]
fn guessing_a_quorum_gains_nothing() {
    check(Kind::Membership);
}

#[test]
fn guessing_what_a_snapshot_leaves_gains_nothing() {
    check(Kind::Snapshot);
}

#[test]
fn guessing_the_timing_gains_nothing() {
    check(Kind::Timing);
}
