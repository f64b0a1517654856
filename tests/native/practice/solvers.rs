//! Answers on membership, snapshots and timing, from nothing but what the student sees.

use glassraft_lessons::timing::Outcome;
use glassraft_practice::{Message, Question, ShownNode, Value};

/// A variable of the first node, or a field of the message.
pub(super) fn field(question: &Question, name: &str) -> String {
    let message = question.message().into_iter().flat_map(Message::fields);
    let mut all = question
        .rows()
        .iter()
        .flat_map(ShownNode::facts)
        .chain(message);
    all.find(|field| field.name() == name)
        .unwrap()
        .value()
        .to_string()
}

fn numbers(text: &str) -> Vec<u64> {
    let pieces = text.split(|sign: char| !sign.is_ascii_digit());
    pieces.flat_map(str::parse).collect()
}

pub(super) fn membership(question: &Question) -> Vec<Value> {
    let group = numbers(&question.prompt().to_string());
    let has_majority = |name| {
        let members = numbers(&field(question, name));
        2 * members.iter().filter(|node| group.contains(node)).count() > members.len()
    };
    let latest = field(
        question,
        &format!("log[{}]", question.rows()[0].log().len()),
    );
    vec![Value::Flag(
        has_majority("C_new") && (latest == "C_new" || has_majority("C_old")),
    )]
}

pub(super) fn snapshot(question: &Question) -> Vec<Value> {
    let number = |name| field(question, name).parse::<u64>().unwrap();
    let log = question.rows()[0].log();
    let index = number("lastIncludedIndex");
    let own = *numbers(&question.prompt().to_string()).last().unwrap();
    let stored = log.get(usize::try_from(index).unwrap() - 1);
    let count = if number("term") < number("currentTerm") || index <= own {
        log.len() as u64 - own
    } else if stored == Some(&number("lastIncludedTerm")) {
        log.len() as u64 - index
    } else {
        0
    };
    vec![Value::Number(count)]
}

/// Real nodes play the numbers.
pub(super) fn timing(question: &Question) -> Vec<Value> {
    let mut timeouts = "timeouts".to_owned();
    let mut logs = "logs".to_owned();
    for row in question.rows() {
        timeouts += &format!(" {}", numbers(&row.facts()[0].to_string())[0]);
        logs += &format!(" {}", Value::Log(row.log().to_vec()));
    }
    let given = numbers(&question.prompt().to_string());
    let links = given[1..]
        .chunks(3)
        .map(|link| format!("n{}-n{} {}", link[0], link[1], link[2]));
    let line = Vec::from_iter(links.chain([timeouts, logs])).join("; ");
    let outcome = Outcome::of(&line.parse().unwrap()).unwrap();
    assert_eq!(outcome.reigns.len(), 1, "{line}");
    let reign = &outcome.reigns[0];
    let label = question.parts()[0].label().to_string();
    vec![
        Value::Flag(label.contains(&reign.node.to_string())),
        Value::Number(reign.from_us / 1_000),
    ]
}
