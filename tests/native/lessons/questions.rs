//! The questions of the built-in lessons are fair: without knowing Raft, a student does no better than chance.

use glassraft_lessons::lesson::PlayedQuestion;

use super::built_in::{lessons_of_one_system, play};

/// The share of right answers by which a blind strategy may beat chance.
const MAX_ADVANTAGE: f64 = 0.06;

/// What joins an answer to its reason.
const BEFORE_A_REASON: [&str; 5] = [": ", "; ", " because ", " since ", ", so "];

/// Rates an answer by its text and its position. A student guesses among the answers with the highest rating.
type Strategy = fn(&str, i64) -> i64;

const STRATEGIES: [(&str, Strategy); 7] = [
    ("shortest", |text, _| -length(text)),
    ("longest", |text, _| length(text)),
    ("first", |_, position| -position),
    ("second", |_, position| i64::from(position == 1)),
    ("last", |_, position| position),
    ("without a reason", |text, _| i64::from(!has_reason(text))),
    ("with a reason", |text, _| i64::from(has_reason(text))),
];

fn length(text: &str) -> i64 {
    text.chars().count().try_into().unwrap()
}

fn has_reason(text: &str) -> bool {
    BEFORE_A_REASON.iter().any(|words| text.contains(words))
}

/// All questions, each with the name of its lesson.
fn questions() -> Vec<(&'static str, PlayedQuestion)> {
    let mut all = Vec::new();
    for lesson in lessons_of_one_system() {
        let steps = play(lesson.source, None).unwrap().steps;
        let before = all.len();
        all.extend(
            steps
                .into_iter()
                .filter_map(|step| Some((lesson.name, step.question?))),
        );
        assert!(all.len() > before, "{} asks nothing", lesson.name);
    }
    all
}

/// The share of the questions that a strategy is expected to get right.
fn score(questions: &[(&str, PlayedQuestion)], strategy: Strategy) -> f64 {
    let mut right = 0.0;
    let mut asked = 0.0;
    for (_, question) in questions {
        let answers = question.answers.iter().zip(0..);
        let ratings: Vec<i64> = answers
            .map(|(text, position)| strategy(&text.to_string(), position))
            .collect();
        let best = ratings.iter().max().unwrap();
        if ratings[question.right] == *best {
            let ties: f64 = ratings.iter().filter(|it| *it == best).map(|_| 1.0).sum();
            right += 1.0 / ties;
        }
        asked += 1.0;
    }
    right / asked
}

#[test]
fn no_blind_strategy_is_much_better_than_chance() {
    let questions = questions();
    let chance = score(&questions, |_, _| 0);
    println!("{} questions, chance: {chance:.3}", questions.len());
    let scores = STRATEGIES.map(|(name, strategy)| (name, score(&questions, strategy)));
    println!("{scores:.3?}");
    for (name, score) in scores {
        // A strategy that is much worse than chance is as useful: it rules an answer out.
        assert!(
            (score - chance).abs() <= MAX_ADVANTAGE,
            "{name}: {score:.3}"
        );
    }
}

/// The letter of an answer does not give it away, and every wrong answer says why it is wrong.
#[test]
fn right_answers_are_spread_and_wrong_ones_have_a_reason() {
    let mut rights = [0_usize; 3];
    for (name, question) in questions() {
        rights[question.right] += 1;
        for (index, reason) in question.reasons.iter().enumerate() {
            let answer = &question.answers[index];
            assert_eq!(
                reason.is_none(),
                index == question.right,
                "{name}: {answer}"
            );
        }
    }
    let least = rights.iter().min().unwrap();
    let most = rights.iter().max().unwrap();
    assert!(most - least <= 3, "A, B and C: {rights:?}");
}
