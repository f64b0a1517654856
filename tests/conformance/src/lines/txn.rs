//! Random transactions in etcdctl's syntax.

use glassraft_tests::recordings::Random;

use super::line::Line;
use super::session::{add_flags, choose, lease};

/// Keys in the syntax of transactions, without quotes.
const KEYS: [&str; 10] = [
    "a",
    "a/1",
    "a/2",
    "b",
    "c",
    "a b",
    "ключ",
    "\\x00",
    "\\xff\\xfe",
    "q\\\"q",
];

const VALUES: [&str; 12] = [
    "",
    "1",
    "2",
    "two words",
    "a\\nb",
    "\\x00\\xff",
    "\\r\\n",
    "\\t",
    "\\u00e9",
    "\\101",
    "'",
    "é",
];

/// A transaction with its here-document. Some are invalid.
pub(crate) fn txn(random: &mut Random) -> Line {
    let mut line = Line::of("txn");
    add_flags(random, &mut line, 10, &["-i"]);
    add_flags(random, &mut line, 2, &["--interactive=false", "extra"]);
    let mut document = Vec::new();
    for part in 0..3 {
        for _ in 0..random.below(3) {
            document.push(match part {
                0 => compare(random),
                _ => operation(random),
            });
        }
        document.push(String::new());
    }
    if random.chance(3) {
        document.truncate(random.index(document.len() + 1));
    }
    line.document = Some(document);
    line
}

fn compare(random: &mut Random) -> String {
    // `lease` is left out: etcdctl panics with it, while the simulated one supports it.
    const TARGETS: [&str; 18] = [
        "value", "val", "version", "ver", "create", "c", "cre", "mod", "m", "mod", "value",
        "value", "version", "create", "mod", "foo", "", "VALUE",
    ];
    const RESULTS: [&str; 10] = ["=", "=", "=", "!=", "<", ">", "<", ">", "==", "<="];
    let target = choose(random, &TARGETS);
    let key = choose(random, &KEYS);
    let result = choose(random, &RESULTS);
    let with = if target.starts_with('v') && !target.starts_with("ver") {
        choose(random, &VALUES).to_owned()
    } else {
        match random.below(12) {
            0 => choose(random, &["x", "", "-1", "9223372036854775808", "1.5"]).to_owned(),
            _ => random.below(12).to_string(),
        }
    };
    match random.below(30) {
        0 => format!("{target}({key}) {result} \"{with}\""),
        1 => format!("{target}(\"{key}\"){result}\"{with}\""),
        2 => format!("{target}(\"{key}\") {result} {with}"),
        3 => format!("{target} (\"{key}\") {result} \"{with}\""),
        4 => format!("  {target}(\"{key}\") {result} \"{with}\"  "),
        5 => format!("{target}(\"{key}\") {result} \"{with}\" more"),
        6 => format!("{target}(`{key}`) {result} `{with}`"),
        _ => format!("{target}(\"{key}\") {result} \"{with}\""),
    }
}

fn quoted(random: &mut Random, text: &str) -> String {
    match random.below(12) {
        // etcdctl handles single quotes by bytes, and can split a character.
        0 if text.is_ascii() => format!("'{text}'"),
        1 => text.to_owned(),
        2 => format!("\"{text}"),
        _ => format!("\"{text}\""),
    }
}

fn operation(random: &mut Random) -> String {
    const FLAGS: [&str; 14] = [
        "--prefix",
        "--prev-kv",
        "--from-key",
        "--keys-only",
        "--limit=1",
        "--rev=2",
        "--sort-by=VERSION",
        "--order=DESCEND",
        "--print-value-only",
        "--ignore-value",
        "-w json",
        "--bogus",
        "--hex",
        "--consistency=s",
    ];
    let command = match random.below(40) {
        0 => choose(
            random,
            &["", "foo", "PUT", "txn", "del", "watch", "get", "pu"],
        ),
        1..=18 => "put",
        19..=30 => "get",
        _ => "del",
    };
    let key = choose(random, &KEYS);
    let mut words = vec![command.to_owned(), quoted(random, key)];
    if command == "put" && random.chance(97) {
        let value = choose(random, &VALUES);
        words.push(quoted(random, value));
    } else if random.chance(10) {
        let end = choose(random, &KEYS);
        words.push(quoted(random, end));
    }
    if command == "put" && random.chance(15) {
        words.push(format!("--lease={}", lease(random)));
    }
    if random.chance(30) {
        let flag = choose(
            random,
            match command {
                "put" => &FLAGS[1..2],
                "get" => &FLAGS[..],
                _ => &FLAGS[..2],
            },
        );
        words.push(flag.to_owned());
    }
    words.join(" ")
}
