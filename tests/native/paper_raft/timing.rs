//! Elections with given timeouts and delays.

use std::collections::BTreeMap;

use glassraft_lessons::timing::{End, Outcome, Timing};
use glassraft_tests::chaos::Dice;

fn read(line: &str) -> Timing {
    line.parse()
        .unwrap_or_else(|reason| panic!("{line}: {reason}"))
}

fn outcome(line: &str) -> Outcome {
    Outcome::of(&read(line)).unwrap_or_else(|reason| panic!("{line}: {reason}"))
}

#[test]
fn a_question_is_read_as_people_type_it() {
    let plain = "timeouts 160 190 240; delay 15";
    let uneven = "timeouts 160 190 240; delay 15; n1-n3 40";
    let later = "timeouts 150 160; n1 then 300; n2 then 200; delay 0";
    for (typed, meant) in [
        ("160 190 240; 15 ms delay", plain),
        (
            "| Node | Timeout |\n|---|---|\n| A | 160 |\n| B | 190 |\n| C | 240 |\ndelay 15",
            plain,
        ),
        (
            "Server\t0\t1\t2\nTimeout (s)\t0,16\t0,19\t0,24\ndelay 15",
            plain,
        ),
        ("node,timeout\n1,160\n2,190\n3,240\nrtt 30", plain),
        ("node,timeout,\n1,160,\n2,190,\n3,240,\nrtt 30", plain),
        (
            "160 190 240; delay 15; partition n3 | rest",
            "timeouts 160 190 240; delay 15; n1-n3 cut; n2-n3 cut",
        ),
        ("S0 160, S1 190, S2 240; delay 15", plain),
        ("1: 160, 2: 190, 3: 240; delay 15", plain),
        ("0.16, 0.19 and 0.24 s; delay 15,0", plain),
        ("n1 160; the others 190 and 240; delay 15", plain),
        (
            "160 190 240; delay 15; partition n1 n2 | n3",
            "timeouts 160 190 240; delay 15; n1-n3 cut; n2-n3 cut",
        ),
        (
            "160 190 240; delay 15; n3 is isolated",
            "timeouts 160 190 240; delay 15; n1-n3 cut; n2-n3 cut",
        ),
        (
            "at t = 0.5 s, B crashes; 160 190 240",
            "timeouts 160 190 240; n2 crashes at 500; delay 0",
        ),
        (
            "The followers time out after 160, 190 and 240 ms. Messages take 15 ms. Who leads, and when?",
            plain,
        ),
        ("S1=160ms, S2=190ms, S3=240ms, one-way latency 15ms", plain),
        (
            "Server 1: 0.16 s\nServer 2: 190\nServer 3: 240\nround-trip delay 30",
            plain,
        ),
        (
            "A 160 B 190 C 240, A<->B 15, B-C 15, delay between A and C 40",
            uneven,
        ),
        (
            "timeouts 160,190,240 delay 15, n1->n3 40, from n3 to n1 40",
            uneven,
        ),
        ("election-timeouts 160 190 240 with 15 ms per link", plain),
        ("timeouts 160 190 240, rtt 30 per link", plain),
        (
            "timeouts 160 190 240 with 15 ms delay and 40 ms heartbeat",
            "timeouts 160 190 240; delay 15; heartbeat 40",
        ),
        ("160 190 240; 1-3 40, others 15", uneven),
        ("A 160 B 190 C 240; AB 15 BC 15 AC 40", uneven),
        (
            "Three servers; the leader crashes; timeouts 150 160",
            "logs - - -; n3 leads; n3 is down; timeouts n1=150 n2=160; delay 0",
        ),
        ("timeouts 150 160 then 300 200", later),
        ("n1 150 then 300, n2 160 then 200", later),
        ("n1 150, n2 160, then n1 300, n2 200", later),
        (
            "3 nodes; n1 is down; timeouts 150 200; delay 7.5",
            "timeouts n2=150 n3=200; n1 down; delay 7.5",
        ),
        (
            "11 1 1; timeout 150; cut n2>n1",
            "logs 11 1 1; timeouts 150 150 150; delay 0; n2>n1 cut",
        ),
    ] {
        assert_eq!(read(typed).to_string(), meant, "{typed}");
        assert_eq!(read(meant), read(typed), "{typed}");
    }
}

#[test]
fn an_unclear_question_is_refused_with_the_reason() {
    for (line, reason) in [
        ("", "n1 needs a timeout"),
        ("timeouts 150-300", "A range"),
        ("timeouts 50, 1 s", "The unit of “50”"),
        ("timeouts 150 200; dealy 5", "“dealy” cannot be read"),
        ("timeouts 150 200; n1-n1 5", "“n1-n1 5” cannot be read"),
        ("timeouts 0 200", "“0” is out of range"),
        ("timeouts 99999999999999999999999 1", "is out of range"),
        ("timeouts 1 2 3 4 5 6 7 8 9 10", "at most 9 nodes"),
        ("logs 1 1 1; timeouts 150 200", "a cluster of size 3"),
        ("timeouts 150 200 250; n1-n2 5", "from n1 to n3 is missing"),
        ("n1 150, n2 200, n3 250; n1 is down for 500", "Only a crash"),
        ("n1 150, n2 200; n1-n2 cut after 500", "Only a crash"),
        (
            "n1 150, n2 200, n3 250; at 500 n1 crashes and n2 crashes",
            "Only a crash",
        ),
        (
            "timeouts 150 200, after 500 ms n1-n2 is cut",
            "Only a crash",
        ),
        ("n1 150, n2 200, n3 250; 500", "a cluster of size 3"),
        ("timeouts 1 200 1 500", "cannot be read"),
        ("timeouts 900, 1 200", "cannot be read"),
        ("timeouts 1,200 1,500 1,800", "cannot be read"),
        ("timeouts 150,25 160,75", "cannot be read"),
        ("timeouts 150 200; heartbeat messages 50", "cannot be read"),
        ("n1 down", "must be up"),
        ("150 200 300; n1 crashes at 100, n2 at 250", "Only a crash"),
        ("n1 leads at 100; n2 150", "cannot be read"),
        (
            "150 for n1, 200 for n2, 300 for the others",
            "cannot be read",
        ),
        ("150 200 300; A follower crashes", "cannot be read"),
        ("150 200 300; the leader crashes at 500", "Say which node"),
        ("150 200 300; n1-n2 5; n2-n1 9; delay 1", "a second value"),
        ("150 200 300; partition n1 | n2", "each node on one side"),
        ("S0 150, S1 200, S2 300; n1 down", "numbered from 0"),
        ("Node|Timeout|Rack\nA|150|1", "The column “Rack”"),
        (
            "n1 crashed; the others time out after 150",
            "how many nodes",
        ),
        ("150 200 300; n1 restarts at 9", "never restarts"),
    ] {
        let said = line.parse::<Timing>().expect_err(line).to_string();
        assert!(said.contains(reason), "{line}: {said}");
    }
}

#[test]
fn the_answer_tells_of_ties_split_votes_deposed_leaders_and_endless_elections() {
    for (line, parts) in [
        (
            "160 190 240; delay 15",
            ["n1 becomes leader of term 1 at 190 ms", "no other leader"],
        ),
        (
            "160 190 240",
            ["n1 becomes leader of term 1 at 160 ms", "no other leader"],
        ),
        (
            "150 150 300; delay 10",
            ["tie at 160 ms", "n2 wins term 1 at 170 ms"],
        ),
        (
            "150 160 then 280 190; n3 down; delay 20",
            [
                "n2 becomes leader of term 2 at 390 ms",
                "n1 and n2 split the vote",
            ],
        ),
        (
            "150 150 150; delay 10",
            ["No leader is ever", "repeat every 150 ms"],
        ),
        (
            "150 200 250; delay 140",
            ["No leader is ever", "times out again"],
        ),
        (
            "3 nodes; 150 200 250; n2 n3 down",
            ["No leader is ever", "with a majority"],
        ),
        (
            "150 400 200; delay 10; n1>n3 cut",
            [
                "from 170 ms, but steps down at 410 ms",
                "n3 becomes leader of term 2 at 420 ms",
            ],
        ),
        (
            "150 200 250; delay 10; n1 leads; n2>n1 n3>n1 cut",
            ["n1 keeps leading term 1", "no other leader"],
        ),
    ] {
        let said: String = outcome(line)
            .sentences()
            .iter()
            .map(ToString::to_string)
            .collect();
        assert!(
            parts.iter().all(|part| said.contains(part)),
            "{line}: {said}"
        );
    }
}

#[derive(Clone, Copy, PartialEq)]
enum Message {
    Ask,
    Grant,
    Beat,
    OtherReply,
}

#[derive(Clone, Default)]
struct Server {
    timeouts: Vec<u64>,
    /// To each server; `None` if the link is cut.
    delays: Vec<Option<u64>>,
    term: u64,
    has_voted: bool,
    /// 0 for a follower.
    votes: usize,
    /// When its election timer or its heartbeat timer expires.
    due: u64,
    crashes_at: Option<u64>,
    /// When it last heard from each server, and the leader of its term.
    heard: BTreeMap<usize, u64>,
    leader: Option<usize>,
}

/// The server, the term and the time of each victory, worked out millisecond by millisecond from Figure 2. With a
/// `minimum` election timeout, the servers disregard candidates as in §6.
fn victories(mut servers: Vec<Server>, minimum: Option<u64>, until: u64) -> Vec<(usize, u64, u64)> {
    let count = servers.len();
    let majority = servers.len() / 2 + 1;
    let mut post = BTreeMap::<(u64, usize), Vec<(usize, u64, Message)>>::new();
    let mut won = Vec::new();
    for now in 1..=until {
        for (me, own) in servers.iter_mut().enumerate() {
            if own.crashes_at.is_some_and(|at| at < now) {
                continue;
            }
            let mut sent = Vec::new();
            for (from, term, message) in post.remove(&(now, me)).unwrap_or_default() {
                let is_recent = |peer: &usize| {
                    own.heard
                        .get(peer)
                        .is_some_and(|at| Some(now - at) < minimum)
                };
                let knows_leader = if own.votes >= majority {
                    1 + (0..count).filter(is_recent).count() >= majority
                } else {
                    own.leader.as_ref().is_some_and(is_recent)
                };
                if message == Message::Ask && knows_leader {
                    continue;
                }
                if term >= own.term {
                    own.heard.insert(from, now);
                }
                if term > own.term {
                    own.leader = None;
                    if own.votes >= majority {
                        own.due = now + own.timeouts[0];
                    }
                    own.term = term;
                    own.has_voted = false;
                    own.votes = 0;
                }
                let mut reply = Message::OtherReply;
                match message {
                    _ if term < own.term => {}
                    Message::Ask if !own.has_voted => {
                        own.has_voted = true;
                        own.due = now + own.timeouts[0];
                        reply = Message::Grant;
                    }
                    Message::Beat => {
                        own.votes = 0;
                        own.leader = Some(from);
                        own.due = now + own.timeouts[0];
                    }
                    Message::Grant if own.votes > 0 => {
                        own.votes += 1;
                        if own.votes == majority {
                            won.push((me, term, now));
                            own.due = now;
                        }
                    }
                    _ => {}
                }
                if matches!(message, Message::Ask | Message::Beat) {
                    sent.push((from, own.term, reply));
                }
            }
            if own.due == now && own.votes >= majority {
                own.due += 50;
                sent.extend((0..count).map(|to| (to, own.term, Message::Beat)));
            } else if own.due == now {
                own.timeouts[0] = own.timeouts[1];
                own.leader = None;
                own.term += 1;
                own.has_voted = true;
                own.votes = 1;
                own.due = now + own.timeouts[0];
                sent.extend((0..count).map(|to| (to, own.term, Message::Ask)));
            }
            for (to, term, message) in sent {
                if let Some(delay) = own.delays[to] {
                    post.entry((now + delay, to))
                        .or_default()
                        .push((me, term, message));
                }
            }
        }
    }
    won
}

/// The calculation breaks ties differently and looks further ahead, so it also checks "no tie", "never" and "for ever".
#[test]
fn real_nodes_agree_with_a_calculation() {
    let mut compared = 0;
    for seed in (0..120).chain(glassraft_sample::sample(10, 120..2_120)) {
        let mut dice = Dice::new(seed);
        let count = dice.choose(&[2, 3, 4, 5]);
        let slowest = 10 + dice.roll(140);
        let mut servers = vec![Server::default(); count];
        let mut clauses = Vec::new();
        for (from, own) in (1..).zip(&mut servers) {
            own.timeouts = vec![100 + dice.roll(200), 100 + dice.roll(200)];
            own.due = own.timeouts[0];
            clauses.push(format!("n{from} {} then {}", own.due, own.timeouts[1]));
            for to in 1..=count {
                let delay = (to != from && dice.roll(16) > 0).then(|| 1 + dice.roll(slowest));
                own.delays.push(delay);
                let value = delay.map_or("cut".to_owned(), |ms| ms.to_string());
                clauses.extend((to != from).then(|| format!("n{from}>n{to} {value}")));
            }
        }
        let is_plain = seed < 120;
        if !is_plain && dice.roll(2) == 0 {
            let at = dice.roll(700);
            servers[0].crashes_at = Some(at);
            clauses.push(format!("n1 crashes at {at}"));
        }
        let mut minimum = None;
        if !is_plain && dice.roll(3) > 0 {
            // A further node has been removed, and n2 knows that only from its snapshot.
            let logs = "11 ".repeat(count);
            let gone = count + 1;
            clauses.push(format!("logs {logs}11; entry 2 removes n{gone}; commit 2; n2 snapshot 2; n{gone} 900; delay 1"));
            minimum = servers.iter().flat_map(|own| own.timeouts.clone()).min();
            for own in &mut servers {
                own.term = 1;
            }
        }
        let line = clauses.join("; ");
        let real = outcome(&line);
        let is_final = real.end != End::Open
            && (real.reigns.is_empty() || !matches!(real.end, End::Repeats { .. }));
        let known = real.until_us / 1_000 + if is_final { 3_000 } else { 0 };
        let until = real.ties.first().map_or(known, |tie| tie.at_us / 1_000 - 1);
        let reigns = real
            .reigns
            .iter()
            .map(|reign| (reign.node.index(), reign.term, reign.from_us / 1_000));
        let observed: Vec<_> = reigns.filter(|(.., at)| *at <= until).collect();
        assert_eq!(
            observed,
            victories(servers, minimum, until),
            "seed {seed}: {line}"
        );
        compared += observed.len();
    }
    assert!(compared > 100, "{compared}");
}
