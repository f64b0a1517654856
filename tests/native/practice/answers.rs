//! The right answers, the feedback on wrong ones, and the textual forms.

use std::collections::BTreeSet;

use glassraft_base::Wording;
use glassraft_logs::{Answers, Possibility, Table};
use glassraft_practice::{
    Answer, Input, Kind, MAX_LOG, Question, QuestionId, Sheet, ShownNode, Value,
};
use glassraft_sample::sample_size;

use super::solvers::{self, field};
use super::{of_all_kinds, questions};

fn rank(log: &[u64]) -> (u64, u64) {
    (*log.last().unwrap(), log.len() as u64)
}

fn shared(one: &[u64], other: &[u64]) -> usize {
    one.iter().zip(other).take_while(|(a, b)| a == b).count()
}

/// Answers by the paper, from nothing but what the student sees.
fn solve(question: &Question) -> Vec<Value> {
    let number = |name| field(question, name).parse::<u64>().unwrap();
    let rows = question.rows();
    let log = question.rows()[0].log();
    match question.kind() {
        Kind::RequestVote => {
            let term = number("term");
            let own = number("currentTerm");
            let vote = field(question, "votedFor");
            let title = question.message().unwrap().title().to_string();
            let is_free = term > own || term == own && (vote == "none" || title.ends_with(&vote));
            let is_up_to_date = (number("lastLogTerm"), number("lastLogIndex")) >= rank(log);
            vec![
                Value::Flag(is_free && is_up_to_date),
                Value::Flag(term > own),
            ]
        }
        Kind::AppendEntries => solve_append(question),
        Kind::Commit => {
            let leader = rows.iter().find(|row| row.is_leader()).unwrap().log();
            let label = question.parts()[0].label().to_string();
            let index: usize = label
                .trim_matches(|it: char| !it.is_ascii_digit())
                .parse()
                .unwrap();
            assert!(number("commitIndex") < index as u64);
            let commits = (index..=leader.len()).any(|at| {
                let replicas = rows.iter().filter(|row| shared(row.log(), leader) >= at);
                leader[at - 1] == number("currentTerm") && replicas.count() >= 3
            });
            vec![Value::Flag(commits)]
        }
        Kind::Election => {
            let prompt = question.prompt().to_string();
            let up = || {
                rows.iter()
                    .filter(|it| !prompt.starts_with(&format!("{} is down", it.node())))
            };
            let votes = |own: &[u64]| up().filter(|it| rank(it.log()) <= rank(own)).count();
            let winners = up().filter(|row| votes(row.log()) >= 3);
            vec![Value::Nodes(winners.map(ShownNode::node).collect())]
        }
        Kind::Possible => {
            let table = Table::of_logs(rows.iter().map(|row| row.log().to_vec()).collect());
            let answers = Answers::of(&table.unwrap());
            assert!(!matches!(answers.possible(), Possibility::Undecided { .. }));
            vec![Value::Flag(matches!(
                answers.possible(),
                Possibility::Yes(_)
            ))]
        }
        Kind::Membership => solvers::membership(question),
        Kind::Snapshot => solvers::snapshot(question),
        Kind::Timing => solvers::timing(question),
        _ => vec![Value::Number(
            number("nextIndex") - shared(log, rows[1].log()) as u64,
        )],
    }
}

fn solve_append(question: &Question) -> Vec<Value> {
    let number = |name| field(question, name).parse::<u64>().unwrap();
    let mut log = question.rows()[0].log().to_vec();
    let mut commit = number("commitIndex");
    let term = number("term");
    let own = number("currentTerm");
    let mut index = usize::try_from(number("prevLogIndex")).unwrap();
    let is_success = term >= own && log.get(index - 1) == Some(&number("prevLogTerm"));
    if is_success {
        for entry in field(question, "entries").split(' ').flat_map(str::parse) {
            if log.get(index) != Some(&entry) {
                log.truncate(index);
                log.push(entry);
            }
            index += 1;
        }
        commit = commit.max(number("leaderCommit").min(index as u64));
    }
    vec![
        Value::Flag(is_success),
        Value::Flag(term > own),
        Value::Log(log),
        Value::Number(commit),
    ]
}

/// What a question shows is enough to answer it, and its inputs can express that answer.
#[test]
fn figure_2_gives_the_right_answer() {
    for question in of_all_kinds(sample_size(25, 100)) {
        let id = question.id();
        let poll = question.poll();
        let right = question.right();
        assert_eq!(Answer::new(solve(&question)), *right, "{id}");
        assert!(
            question.rows().iter().all(|it| it.log().len() <= MAX_LOG),
            "{id}"
        );
        for (part, value) in question.parts().iter().zip(right.values()) {
            let is_offered = match (part.input(), value) {
                (Input::Choice(values), _) => values.contains(value),
                (Input::Log { terms, .. }, Value::Log(log)) => {
                    log.iter().all(|it| terms.contains(it))
                }
                (Input::Nodes(all), Value::Nodes(nodes)) => nodes.iter().all(|it| all.contains(it)),
                _ => false,
            };
            assert!(is_offered, "{id}: {value}");
        }
        let options: BTreeSet<String> = poll.options().iter().map(Wording::to_string).collect();
        assert_eq!(options.len(), poll.answers().len(), "{id}");
        let counts: &[usize] = if id.kind() == Kind::Snapshot {
            &[3]
        } else {
            &[2, 4]
        };
        assert!(counts.contains(&options.len()), "{id}");
        assert_eq!(poll.answers()[poll.right()], *right, "{id}");
        assert_eq!(
            question.read_answer(&right.to_string()).as_ref(),
            Ok(right),
            "{id}"
        );
        assert_eq!(id.to_string().parse(), Ok(id));
        let feedback = question.judge(right);
        assert!(feedback.is_right() && feedback.mistake().is_none(), "{id}");
    }
}

/// In each question, a misconception other than one about the term gives a wrong answer, and the feedback names it.
#[test]
fn the_feedback_names_the_misconception() {
    let mut named = BTreeSet::new();
    for question in of_all_kinds(sample_size(30, 60)) {
        let id = question.id();
        let mistakes = question.mistakes();
        assert!(
            mistakes.len() > usize::from(question.message().is_some()),
            "{id}"
        );
        let feedback = question.judge(mistakes[0].answer());
        assert!(
            !feedback.is_right() && feedback.parts().contains(&false),
            "{id}"
        );
        assert_eq!(feedback.mistake(), Some(mistakes[0].wording()), "{id}");
        named.extend(mistakes.iter().map(|it| it.wording().to_string()));
    }
    assert!(named.len() >= 37, "{named:#?}");
    assert!(named.iter().all(|it| it.starts_with("You ")), "{named:#?}");
}

/// The text of a mistake fits what the student has done.
#[test]
fn voting_for_the_longer_log_is_called_that() {
    let mut seen = 0;
    for question in questions(Kind::RequestVote, 60) {
        let number = |name| field(&question, name).parse::<u64>().unwrap();
        let (last_term, last_index) = rank(question.rows()[0].log());
        let is_longer = number("lastLogIndex") > last_index && number("lastLogTerm") < last_term;
        if is_longer && number("term") > number("currentTerm") {
            let answer = question.read_answer("yes yes").unwrap();
            let feedback = question.judge(&answer);
            let mistake = feedback.mistake().map(Wording::to_string);
            assert_eq!(mistake.as_deref(), Some("You compared the lengths first."));
            assert_eq!(feedback.parts(), [false, true], "{}", question.id());
            seen += 1;
        }
    }
    assert!(seen > 2);
}

#[test]
fn answers_are_read_as_people_type_them() {
    for (kind, text, read) in [
        (Kind::RequestVote, " Yes, n ", Some("yes no")),
        (Kind::RequestVote, "yes", None),
        (Kind::RequestVote, "4 yes", None),
        (
            Kind::AppendEntries,
            "true no [1, 1, 2] 2",
            Some("yes no 112 2"),
        ),
        (Kind::AppendEntries, "no yes - 0", Some("no yes - 0")),
        (Kind::AppendEntries, "no yes 1x 0", None),
        (Kind::Commit, "no no", None),
        (Kind::Election, "S4, n1 and 3", Some("n1,n3,n4")),
        (Kind::Election, "n6", None),
        (Kind::Election, "", None),
        (Kind::Repair, "9", Some("9")),
        (Kind::Repair, "99999999999999999999", None),
    ] {
        let question = Question::of(QuestionId::new(kind, 1));
        let answer = question.read_answer(text).ok();
        assert_eq!(answer.map(|it| it.to_string()).as_deref(), read, "{text}");
        assert!(!question.judge(&Answer::new(Vec::new())).is_right());
    }
    for id in [
        "",
        "vote-1",
        "vote1-",
        "vote1-4294967296",
        "é1-1",
        "vote2-1",
    ] {
        assert!(id.parse::<QuestionId>().is_err(), "{id}");
    }
}

/// A longer sheet begins with the shorter one, variants differ, and the text fits the paper.
#[test]
fn sheets_have_variants_that_fit_the_page() {
    let [short, long] = [6, 30].map(|count| Sheet::new(7, &[], count).unwrap());
    let first = long.variant(1);
    let second = long.variant(2);
    assert_eq!(short.variant(1).questions(), &first.questions()[..6]);
    for (one, other) in first.questions().iter().zip(second.questions()) {
        assert!(one.kind() == other.kind() && one.id() != other.id());
    }
    let mixed = Sheet::new(7, Kind::ALL, 45).unwrap().variant(1);
    let text = mixed.text(Wording::to_string) + &mixed.key_text(Wording::to_string);
    assert!(
        text.lines().all(|line| line.chars().count() <= 80),
        "{text}"
    );
}
