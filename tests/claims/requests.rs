//! What a class asks for, played at the default speed. `transcripts/requests.txt` has the captions with their times, to be read aloud.

use glassraft_base::NodeId;
use glassraft_lessons::questions::WhatIf;
use glassraft_world::{MessageKind, SystemKind};

use crate::session::Store;

use super::answers::step;
use super::endings::{caption, whole_caption};
use super::transcript::Transcript;

const FRAME_MS: u32 = 25;

/// The number of nodes, what the lecturer does, and what the captions have to say, in that order and with the last part in the
/// outcome. Besides lines of the console, there are `play` up to the outcome, `skip`, `to WORDS` for steps up to a caption, `add`
/// for the question about a new node, and `entry`, `ack` or `vote` with what happens to that message. `KEY=VALUE` is a whole
/// write at the leader.
#[rustfmt::skip]
const REQUESTS: &[(u8, &str, &str)] = &[
    (5, "kill n1; to two of five; kill candidate", "election timeout | now leads | Both committed writes survived"),
    (5, "kill all; restart n3 n4 n5", "survived"),
    (5, "partition n1 n2 | n3 | n4 n5; put b; play; partition n1 n2 n3 | n4 n5", "No side | undecided | now have a quorum | b is committed"),
    (5, "n2$ put a; n3$ put b", "b and a are committed | a wins over b"),
    (5, "get; kill n1", "The read failed because n1 | now leads"),
    (5, "kill n5; put a; put b; skip; restart n5; to n5 now follows; kill n1", "All four committed writes survived"),
    (5, "partition n5 | rest; skip; add", "four of six"),
    (5, "partition n4 n5 | rest; skip; add", "etcd refuses"),
    (5, "kill n3 n4 n5; skip; add", "etcd refuses"),
    (5, "put a; to has received; ack duplicate", "counts each node only once | a is committed"),
    (5, "kill n1; to vote arrives; vote delay 900ms", "delayed vote | survived"),
    (5, "pause n1; play; resume n1; get", "without a working leader | up to date"),
    (5, "partition n5 | rest; put b; play; n5$ etcdctl get /shelf/4 --consistency=s &", "Only the side | is stale"),
    (4, "partition n1 n2 | rest", "No side has a quorum"),
    (5, "partition n1 n2 | rest; put a; play; n3$ put b; play; heal", "a is lost | b is committed | deletes a | n1 and n2 discarded it"),
    (5, "kill n3 n4 n5; put a; play; restart n3", "needs one more | undecided | a is committed | cannot know that it succeeded"),
    (5, "n2$ put a; message from n2 duplicate", "TCP discarded the duplicate of n2 | a is committed"),
    (5, "put a; entry drop", "again what had been dropped"),
    (5, "transfer n3", "hand over | n1 steps down because | n3 now leads"),
    (5, "kill n5; play; etcdctl del /shelf/4 &; play; restart n5", "four of five | deletion | brought n5 up to date"),
    (5, "kill n1; n3$ put b", "b is lost, because no log has it"),
    (5, "put a; to own disk; message from n1 drop; kill n1", "a is lost, because a conflicting"),
    (5, "put a; to own disk; kill n1", "n1 sent the message before | had it when it was elected | Every committed write survived"),
    (5, "partition n5 | rest; n5$ get; n2$ get", "reads emma | The read at n5 failed"),
    (5, "kill n1; skip; put b", "sent to n1, which is down"),
    (5, "a=1; b=2; c=3; d=4; partition n5 | rest; skip; e=5; f=6; g=7; a=8; n5$ etcdctl get a --consistency=s &", "is stale"),
    (5, "x=1; y=2; z=3; kill leader; play; x=4; y=5; restart all; play; kill leader; play; z=6; x=7; restart all; skip; \
        partition leader | rest; play; y=8; heal; play; z=9; x=10; kill leader",
        "All five committed | brought n1 up to date | All seven committed | Only the side | No entry had | All twelve committed"),
    (5, "cut n1 -> n2; cut n1 -> n3; cut n1 -> n4; cut n1 -> n5",
        "no longer reach n2, n3, n4 and n5 | no longer reach the majority | now leads"),
    (5, "cut n1 n3; cut n1 n4; cut n1 n5", "n1 now reaches only n2 | leads"),
    (5, "kill n1; to sends it to; vote hold; play; kill leader; play; vote release", "still being held | its term is outdated"),
    (5, "disk n3 slow; skip; put a; to until its disk; kill n3", "It loses one entry | a is committed"),
    (5, "disk n1 slow; skip; put a", "acknowledge each copy | receives OK | a is committed"),
    (5, "disk n4 full; disk n5 full; put a; play; disk n3 full", "a is committed | only two of five voters can store it"),
    (5, "kill n3; put a; skip; restart n3; transfer n3", "hand over | n3 now leads"),
    (5, "n4$ put a", "forwards | sends copies | receives OK | a is committed"),
    (5, "kill n1; n2$ put a", "A client asks n2 | a is lost | never got OK, so no promise was broken"),
    (5, "partition n5 | rest; skip; to starts an election; heal", "a healthy leader | which PreVote would have prevented"),
    (3, "kill n3; put a; skip; kill n1; restart n3; campaign n3", "ignores n3 | n2 now leads"),
    (3, "pause n2; put a; play; resume n2", "receives OK | up to date"),
    (1, "put a", "receives OK | a is committed"),
    (2, "kill n2; put a", "needs one more | undecided"),
    (5, "disk n1 full; play; put a", "cannot store another write | stops because its disk is full | cannot know that it succeeded"),
    (5, "cut followers > n1", "no longer hears from n2, n3, n4 and n5 | steps down | now leads"),
    (3, "n2$ get", "check that it still leads | reads emma"),
    (3, "kill n1; restart n1", "heartbeats have stopped | survived"),
    (7, "kill n1 n2 n3", "n1, n2 and n3 are now down | collects votes | survived"),
    (3, "put a; to commits; kill n1", "has crashed | now leads | survived"),
    (5, "kill n1; skip; restart n1; campaign n1", "too late | up to date"),
    (5, "kill n1; skip; restart n1", "n1 now follows | up to date"),
    (5, "pause n1; put a; to becomes the leader; to learns that; resume n1", "n1 appends a | n1 steps down | a is lost"),
    (3, "etcdctl --endpoints n1,n2,n3 lock door &; skip; kill n1", "could not reach n1 | moves to n2 to renew its lease | now leads | moves to n2"),
    (5, "etcdctl --endpoints n1,n3 watch /shelf/4 &; kill n1", "moves to n3, where its watch continues | now leads"),
    (3, "etcdctl --endpoints n2,n3 get /shelf/4 &; kill n2", "moves to n3 and sends its request | reads emma"),
    (7, "kill n5 n6 n7; put a", "a is committed"),
];

/// Plays up to the outcome, and returns each caption with the time for which it was shown.
fn play(store: &Store) -> Vec<(String, u32)> {
    let mut seen = vec![(caption(store), 0)];
    while store.view().outcome().is_none() {
        store.play_still(FRAME_MS.into());
        let text = caption(store);
        let last = seen.len() - 1;
        seen[last].1 += FRAME_MS;
        if text != seen[last].0 {
            seen.push((text, 0));
        }
        assert!(total_ms(&seen) < 120_000, "{seen:#?}");
    }
    seen
}

fn total_ms(seen: &[(String, u32)]) -> u32 {
    seen.iter().map(|(_, ms)| ms).sum()
}

/// The captions that were too brief. The first was read while the run was paused, and the last stays.
fn hurried(seen: &[(String, u32)]) -> impl Iterator<Item = &(String, u32)> {
    seen[..seen.len() - 1]
        .iter()
        .skip(1)
        .filter(|(text, ms)| (*ms as usize) < 200 * text.split(' ').count())
}

fn write(store: &Store, key: &str, value: &str) {
    let leader = store.view().frame.leader().expect("there is one").node;
    store.type_still(leader, &format!("etcdctl put {key} {value} &"));
    store.skip_still();
    let said = caption(store);
    let rest = said.strip_prefix(&format!(
        "{key} = {value} is committed, because a majority has stored it."
    ));
    assert!(
        rest.is_some_and(|more| more.is_empty() || more.contains("identical")),
        "{said}"
    );
}

pub(super) fn act(store: &Store, line: &str) {
    let (prompt, command) = line.split_once("$ ").unwrap_or(("n1", line));
    let message = |kind| {
        store
            .view()
            .frame
            .in_flight
            .by_age()
            .iter()
            .rfind(|it| it.packet.kind == kind && !it.packet.reject)
            .expect(line)
            .sent
            .0
    };
    let typed = match command.split_once(' ').unwrap_or((command, "")) {
        ("skip", _) => return store.skip_still(),
        (pair, "") if let Some((key, value)) = pair.split_once('=') => {
            return write(store, key, value);
        }
        ("add", _) => return store.ask_still(WhatIf::AddNode),
        ("to", words) => {
            return assert!(
                (0..50).any(|_| step(store) && caption(store).contains(words)),
                "{line}"
            );
        }
        ("put", value) => format!("etcdctl put /shelf/4 {value} &"),
        ("get", _) => "etcdctl get /shelf/4 &".to_owned(),
        ("ack", fault) => format!("message {} {fault}", message(MessageKind::AppendResponse)),
        ("entry", fault) => format!("message {} {fault}", message(MessageKind::Append)),
        ("vote", fault) => format!("message {} {fault}", message(MessageKind::VoteResponse)),
        ("kill", "candidate") => format!("kill {}", store.view().stop().expect(line).node()),
        _ => command.to_owned(),
    };
    store.type_still(NodeId::parse(prompt).expect(line), &typed);
}

#[test]
fn the_captions_of_each_request_make_its_point_and_can_be_read_aloud() {
    let mut faults = Vec::new();
    let mut transcript = Transcript::default();
    for (nodes, lines, points) in REQUESTS {
        let store = Store::stepping_through(SystemKind::Etcd, *nodes, 7);
        let mut told = String::new();
        store.skip_still();
        transcript.heading(&format!("{nodes} nodes"));
        for line in lines.split("; ").chain(["play"]) {
            if line != "play" {
                transcript.action(line);
                act(&store, line);
                continue;
            }
            let seen = play(&store);
            faults
                .extend(hurried(&seen).map(|(text, ms)| format!("{lines}: {ms} ms for “{text}”")));
            for (text, ms) in seen {
                // The caption of the paused run gives way with the first frame.
                if ms > FRAME_MS {
                    transcript.caption(&text, ms);
                }
                told += &text;
            }
            transcript.outcome(&whole_caption(&store));
            told += &whole_caption(&store);
            store.pause_still();
        }
        let rest = points
            .split(" | ")
            .try_fold(told.as_str(), |left, point| Some(left.split_once(point)?.1));
        if rest.is_none()
            || !points
                .rsplit(" | ")
                .take(1)
                .all(|last| whole_caption(&store).contains(last))
        {
            faults.push(format!("{lines}: the captions miss “{points}”"));
        }
    }
    transcript.check("requests");
    assert!(faults.is_empty(), "{faults:#?}");
}

#[test]
fn an_action_at_an_outcome_begins_a_new_story_also_in_the_past() {
    for seed in 0..4 {
        println!("seed {seed}");
        let store = Store::stepping_through(SystemKind::Etcd, 5, seed);
        store.skip_still();
        for key in ["a", "b", "c", "d", "e", "f"] {
            write(&store, key, "1");
            assert!(
                store.view().notice.is_none(),
                "seed {seed}: {key} has started a branch"
            );
        }
        let has_returned = (0..60).any(|_| {
            store.step_still(false);
            store.view().outcome().is_some() && caption(&store).starts_with("e = 1")
        });
        assert!(has_returned, "seed {seed}");
        write(&store, "g", "1");
    }
}
