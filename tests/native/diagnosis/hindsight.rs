//! One node's mistake makes neither the past nor the other nodes guilty.

use glassraft_sample::sample_with;
use glassraft_tests::chaos::Dice;
use serde_json::{Value, json};

use super::by_hand::Lab;
use super::dialect::Dialect;
use super::goroutines::delay;
use super::judge;
use super::random_run::random_run;
use super::transcript::transcribe;

/// Moves some of the numbers in a value a little, and repeats some entries.
fn distort(value: &mut Value, dice: &mut Dice) {
    match value {
        Value::Number(number) => {
            *value = json!(number.as_i64().unwrap() + dice.choose(&[0, 0, 0, 0, -1, 1, -2]));
        }
        Value::Array(items) => {
            items.extend(
                items
                    .first()
                    .filter(|first| first.is_object() && dice.roll(2) == 0)
                    .cloned(),
            );
            items.iter_mut().for_each(|item| distort(item, dice));
        }
        Value::Object(fields) => fields.values_mut().for_each(|field| distort(field, dice)),
        _ => {}
    }
}

/// Any node repeats an earlier request, save or apply with other numbers. This yields second leaders, shifted and
/// replaced entries, early commits, falling terms and wrong commands.
fn misdeed(past: &[&str], nodes: u8, dice: &mut Dice) -> Option<Value> {
    let (word, field) = dice.choose(&[
        ("[{", "args"),
        ("[{", "args"),
        ("send", "args"),
        ("save", "state"),
        ("apply", "index"),
    ]);
    let models: Vec<_> = past
        .iter()
        .copied()
        .filter(|line| line.contains(word) && line.contains(field))
        .collect();
    let model = (!models.is_empty()).then(|| dice.choose(&models))?;
    let mut line: Value = serde_json::from_str(model).unwrap();
    line["t"] = Value::Null;
    line["node"] = json!(dice.choose(&Vec::from_iter(0..nodes)));
    distort(&mut line[field], dice);
    Some(line)
}

/// Wherever a correct run is cut off, and whatever the nodes do afterwards, no step before the cut is blamed.
#[test]
fn a_later_violation_never_makes_an_earlier_step_guilty() {
    let mut cases = 0;
    let mut found = 0;
    for seed in sample_with(&[2, 14, 26, 51, 69, 173], 1, 0..300) {
        let mut dice = Dice::new(seed);
        let run = random_run(seed, &mut dice);
        let nodes = run.setup().nodes;
        let mut lines = transcribe(&run);
        delay(&mut lines, dice.choose(&[0, 20]), &mut dice);
        let text = Dialect::random(&mut dice, true).write(nodes, &lines);
        let all: Vec<_> = text.lines().collect();
        for cut in (1..=12).map(|part| 1 + (all.len() - 1) * part * part / 144) {
            let past = &all[..cut];
            let misdeeds = (0..6).filter_map(|_| misdeed(past, nodes, &mut dice));
            let future: String = misdeeds.map(|line| format!("\n{line}")).collect();
            let verdict = judge(&(past.join("\n") + &future));
            let mut blamed = verdict
                .departures
                .iter()
                .map(|of| of.line)
                .chain(verdict.violation.iter().map(|of| of.line));
            assert!(
                blamed.all(|line| line as usize > cut),
                "seed {seed}, cut {cut}: {verdict:#?}{future}"
            );
            cases += 1;
            found += usize::from(!verdict.is_clean());
        }
    }
    assert!(
        found * 2 > cases,
        "only {found} of {cases} futures were wrong"
    );
}

/// After a double vote, both leaders create, send and commit their own entries, and only the voter is blamed.
#[test]
fn both_leaders_of_a_term_may_be_innocent() {
    let mut lab = Lab::new();
    for leader in [0, 2] {
        let vote = lab.ask((leader, 1), 1, &[]);
        lab.answer(vote, 1, true);
    }
    for leader in [0, 2] {
        let entries = json!([{"Term": 1, "Command": 7 + leader}]);
        let args = json!({"Term": 1, "PrevLogIndex": 0, "PrevLogTerm": 0, "Entries": entries, "LeaderCommit": 0});
        let call = lab.call((leader, 1), "AppendEntries", &args);
        lab.answer(call, 1, true);
        lab.event("apply", leader, json!({"index": 1, "command": 7 + leader}));
    }
    lab.ask((2, 1), 2, &[1]);
    assert_eq!(lab.departures(), [(11, "one-vote-per-term")]);
}

/// A leader that was elected without a committed entry may commit and apply another one in its place.
#[test]
fn a_wrongly_elected_leader_is_not_blamed_for_its_commits() {
    let mut lab = Lab::working();
    lab.apply(0, 1);
    lab.save(2, 2, 2, &[]);
    let vote = lab.ask((2, 1), 2, &[]);
    lab.save(1, 2, 2, &[1, 1]);
    let line = lab.answer(vote, 2, true);
    lab.save(2, 2, 2, &[2]);
    let call = lab.append((2, 1), 2, &[], &[2], 0);
    lab.save(1, 2, 2, &[2]);
    lab.answer(call, 2, true);
    lab.event("apply", 2, json!({"index": 1, "command": 201}));
    assert_eq!(lab.departures(), [(line, "up-to-date-log")]);
}
