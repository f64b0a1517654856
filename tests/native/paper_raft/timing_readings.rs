//! A question on timing is answered as it was meant, whatever the order of its parts and the names of its nodes.

use glassraft_base::Behaviour;
use glassraft_lessons::timing::{Outcome, ParsedTiming, Timing};
use glassraft_run::Run;
use glassraft_tests::chaos::Dice;

/// Each with a part of its answer or its steps.
const QUESTIONS: &[(&str, &str)] = &[
    (
        "logs 11 11 11; entry 2 removes n1; n1 leads; timeouts 150 160 300; delay 10",
        "n2 becomes leader of term 2 at 190 ms",
    ),
    (
        "logs 11 11 1; entry 2 removes n3; n1 leads; timeouts 150 160 300; delay 10",
        "n2 ignores the request of n3",
    ),
    (
        "logs 11 11 1; entry 2 removes n3; n1 leads; timeouts 150 160 300; delay 10",
        "so no other leader is elected",
    ),
    (
        "logs 11 11 11; entry 2 is joint n1 n2 to n2 n3; timeouts 150 260 300; delay 10; n1-n3 30",
        "term 2 at 210 ms",
    ),
    (
        "logs 111 111 1; n1 n2 snapshot 3; timeouts 300 200 150; delay 10",
        "n2 becomes leader of term 3 at 220 ms",
    ),
    (
        "the leader n1 crashed; the followers time out after 150 and 200 ms; delay 10",
        "n2 becomes leader of term 2 at 170 ms",
    ),
    (
        "timeouts 150 200 300; delay 10; n1 leads; the leader crashes",
        "n2 becomes leader of term 2 at 220 ms",
    ),
    (
        "n2 150; n3 200; the leader crashed; delay 10",
        "n2 becomes leader of term 2 at 170 ms",
    ),
    (
        "timeouts 150 200 300; rtt 20; n1-n2 40; n1-n3 60",
        "n1 becomes leader of term 1 at 230 ms",
    ),
    (
        "11 11 1; timeouts 150 200 300; delay 10; 1-2 5; n2>n1 cut",
        "n1 becomes leader of term 2 at 170 ms",
    ),
    (
        "n1 leads; n1 crashes at 1; n2 150, n3 160; delay 5; n1-n2 40",
        "n3 becomes leader of term 2 at 175 ms",
    ),
    (
        "n1 leads; n1 crashes at 100; n2 150, n3 190; delay 5",
        "the other way, n2 wins term 2 at 215 ms",
    ),
    (
        "150 200 300; delay 10; n1 n2 crash at 400",
        "After that, no leader is ever elected",
    ),
    (
        "P1 is the leader; P1 150, P2 200, P3 300; delay 10",
        "n1 keeps leading",
    ),
    (
        "S0 leads term 4; the leader dies; S1 150; S2 200; delay 10",
        "n2 becomes leader of term 5 at 170 ms",
    ),
];

fn answer(line: &str) -> Outcome {
    line.parse()
        .and_then(|timing| Outcome::of(&timing))
        .unwrap_or_else(|reason| panic!("{line}: {reason}"))
}

fn shuffled<T>(mut all: Vec<T>, dice: &mut Dice) -> Vec<T> {
    all.sort_by_cached_key(|_| dice.roll(1_000));
    all
}

#[test]
fn each_question_gets_its_answer_in_any_order() {
    for (line, part) in QUESTIONS {
        let found = answer(line);
        let steps = found
            .steps
            .iter()
            .map(glassraft_lessons::timing::Step::wording);
        let said: String = found
            .sentences()
            .into_iter()
            .chain(steps)
            .map(|own| own.to_string())
            .collect();
        assert!(said.contains(part), "{line}: {said}");
        let timing: Timing = line.parse().unwrap();
        let orders = (0..20)
            .map(|seed| shuffled(line.split("; ").collect(), &mut Dice::new(seed)).join("; "));
        for other in orders.chain([timing.to_string()]) {
            assert_eq!(other.parse().as_ref(), Ok(&timing), "{other}");
        }
    }
}

#[test]
fn a_statement_stays_with_its_nodes_and_links() {
    for (text, meant) in [
        ("n2 and n3 are followers. n1 crashed.", "n1 down"),
        ("n2 (follower) crashed", "n2 down"),
        ("10 ms delay, n1-n2 cut", "delay 10; n1-n2 cut"),
        ("delay 10 per link, n3 down", "delay 10; n3 down"),
        ("1. delay 10\n2) n3 is down", "delay 10; n3 down"),
        ("delay 5\nDelays:\nn1-n2 40", "delay 5; n1-n2 40"),
        ("n1 1.500 s", "n1 1500"),
        ("link n1 n2 down", "n1-n2 cut"),
        ("n2 leads; the leader is isolated", "n2 leads; n2 isolated"),
        ("then 400; n1 160", "n1 160; n1 n2 n3 then 400"),
        (
            "|Link|Delay (round trip)|\n|A-B|20|\n- delay 5",
            "n1-n2 10; delay 5",
        ),
    ] {
        let read = |rest| format!("timeouts 150 200 300\n{rest}").parse::<Timing>();
        assert_eq!(read(text), Ok(read(meant).unwrap()), "{text}");
    }
}

#[test]
fn a_sentence_that_would_lose_its_meaning_is_refused() {
    for (text, cause) in [
        ("n1 crashes after the election", "n1 crashes at 100"),
        ("n1 1.500 ms", "“1500”, “1.5”"),
        ("heartbeat 10.000", "“10000”, “10”"),
        ("Delays:\nn1 40", "cannot be read"),
        ("n1 wins and crashes", "n1 crashes at 100"),
        ("one message from n1 to n2 is lost", "a cut lasts"),
        ("n1 times out, n2 crashes", "cannot be read"),
        ("n1 and a follower crash", "cannot be read"),
        ("n1-n2 cut one way", "cannot be read"),
        ("heartbeats take 10 ms", "cannot be read"),
        ("delay 10, n3 50", "its timeout or a delay"),
        ("n1 leads term 2 and is isolated", "a semicolon"),
        ("the leader is isolated", "Say which node"),
        ("Link|Delay (µs)\nA-B|500", "The unit"),
    ] {
        let read = Timing::read(&format!("timeouts 150 200 300\n{text}"));
        let said = read.expect_err(text).to_string();
        assert!(said.contains(cause), "{text}: {said}");
    }
}

#[test]
fn a_list_is_for_all_nodes_if_a_larger_cluster_would_be_unusual() {
    let line = "timeouts 150 200 250 300 350; n1 down; n2 down; n3 down; delay 10";
    assert_eq!(line.parse::<Timing>().unwrap().to_string(), line);
}

#[test]
fn an_ambiguous_question_offers_readings_that_are_clear() {
    for (line, count) in [
        ("n1 crashed; timeouts 150 200", 2),
        ("n1 n2 down; timeouts 150 200 250", 2),
        ("n1 150; timeouts 200 300", 2),
        ("timeouts 150 200 300; the leader crashed", 4),
        ("logs 11 11 1; timeouts 150 200; the leader crashed", 3),
    ] {
        let Ok(ParsedTiming::Ambiguous(all)) = Timing::read(line) else {
            panic!("{line}")
        };
        assert_eq!(all.len(), count, "{all:?}");
        for plain in all {
            assert_eq!(plain.parse::<Timing>().unwrap().to_string(), plain);
        }
    }
    let old = "timeouts 150 200; n1 down; delay 5";
    assert_eq!(Timing::line_in_address(old), format!("2 nodes; {old}"));
}

#[test]
fn a_field_of_the_form_replaces_what_the_line_gives() {
    let timing: Timing = "150 200; n1-n2 cut; n1 crashes at 9".parse().unwrap();
    let changed = ["n1-n2 7", "n1 down", "n2 90"]
        .iter()
        .try_fold(timing, |before, clause| before.with_clause(clause));
    assert_eq!(
        changed.unwrap().to_string(),
        "2 nodes; timeouts 150 90; n1 down; delay 0; n1-n2 7"
    );
}

/// The parts of a random question about nodes with these names.
fn parts(seed: u64, names: &[&str]) -> Vec<String> {
    let mut dice = Dice::new(seed);
    let mut all = vec![format!("rtt {}", 2 + dice.roll(60))];
    for name in names {
        all.push(format!("{name} {}", 100 + dice.roll(200)));
        all.push(format!("{name} then {}", 100 + dice.roll(200)));
    }
    let one = names[0];
    let two = names[1];
    let three = names[2];
    let extras = [
        format!("{one}-{two} {}", 1 + dice.roll(70)),
        format!("{two}>{one} cut"),
        format!("rtt {two}-{three} {}", 2 + dice.roll(70)),
        format!("{one} leads; the leader crashes at {}", dice.roll(300)),
        format!("{three} is down"),
        format!("members {one} {two} {three}"),
    ];
    let chosen = extras.iter().filter(|_| dice.roll(3) == 0);
    all.extend(
        chosen
            .flat_map(|extra| extra.split("; "))
            .map(str::to_owned),
    );
    all
}

#[test]
fn shuffling_the_parts_and_renaming_the_nodes_changes_no_answer_without_a_tie() {
    let styles = [
        "n1 n2 n3 n4 n5",
        "A B C D E",
        "S0 S1 S2 S3 S4",
        "P1 P2 P3 P4 P5",
    ];
    for seed in glassraft_sample::sample(60, 0..1_000) {
        let mut dice = Dice::new(seed + 1_000);
        let count = dice.choose(&[3, 4, 5]);
        let [first, second] = [(); 2].map(|()| {
            let sorted = Vec::from_iter(dice.choose(&styles).split(' ').take(count));
            let names = shuffled(sorted.clone(), &mut dice);
            let line = shuffled(parts(seed, &names), &mut dice).join("; ");
            let found = answer(&line);
            let reigns = found.reigns.iter().map(|reign| {
                let part = names
                    .iter()
                    .position(|name| *name == sorted[reign.node.index()]);
                (part, reign.term, reign.from_us, reign.until_us)
            });
            (
                found
                    .ties
                    .is_empty()
                    .then(|| (Vec::from_iter(reigns), found.end)),
                line,
            )
        });
        if let (Some(one), Some(other)) = (first.0, second.0) {
            assert_eq!(one, other, "{}\n{}", first.1, second.1);
        }
    }
}

#[test]
fn in_an_old_run_a_node_disregards_candidates_for_its_own_timeout() {
    let new = QUESTIONS[0]
        .0
        .parse::<Timing>()
        .unwrap()
        .run_through_crashes()
        .unwrap();
    for (behaviour, term) in [(Behaviour(9), 3), (Behaviour::PRESENT, 2)] {
        let mut setup = new.setup().clone();
        setup.behaviour = behaviour;
        let mut run = Run::new(setup, 1).unwrap();
        for recorded in &new.recording().actions {
            run.act(recorded.action.clone()).unwrap();
        }
        run.advance(400_000);
        assert_eq!(run.frame().leader().unwrap().term, term);
    }
}
