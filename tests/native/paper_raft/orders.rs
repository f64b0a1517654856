//! Tables, stories and hand-made messages. The figures are those of the Raft paper.

use glassraft_base::{NodeId, Role};
use glassraft_explanation::narration::Narrator;
use glassraft_raft::Settings;
use glassraft_run::text::stored_words;
use glassraft_run::{Frame, Run};
use glassraft_share::{Start, link};
use glassraft_tests::{Lab, n, role, trace};
use glassraft_world::orders::{Order, Request, Setting};
use glassraft_world::promises::Promise;
use glassraft_world::{Action, ActionError, EventId, EventKind, MessageKind, SystemKind};

use super::lab::{
    BY_HAND, SECOND, assert_frame_matches_nodes, from_table, load, logs, setup, violated,
};

const FIGURE_7: &str =
    "1114455666 111445566 1114 11144556666 111445566677 1114444 11122233333; n1 leads term 8";

/// The values that the leader's nextIndex takes for each follower, until it has found where the logs match.
fn back_ups(table: &str, settings: &[Setting]) -> Vec<Vec<u64>> {
    let mut lab = from_table(table, settings);
    let mut all = vec![Vec::new(); lab.run.frame().nodes.len() - 1];
    while lab.run.now() < 5 * SECOND {
        for (tried, progress) in all.iter_mut().zip(&lab.run.frame().progress_of(n(1))[1..]) {
            if progress.match_index() == 0 && tried.last() != Some(&progress.next_index()) {
                tried.push(progress.next_index());
            }
        }
        lab.run.step();
    }
    all
}

#[test]
fn the_leader_of_figure_7_backs_up_one_by_one() {
    let expected: [&[u64]; 6] = [
        &[11, 10],
        &[11, 10, 9, 8, 7, 6, 5],
        &[11],
        &[11],
        &[11, 10, 9, 8, 7, 6],
        &[11, 10, 9, 8, 7, 6, 5, 4],
    ];
    assert_eq!(back_ups(FIGURE_7, &[]), expected);
}

#[test]
fn the_fast_back_up_skips_whole_terms() {
    let fast = [Setting::FastBackUp(true)];
    let expected: [&[u64]; 6] = [&[11, 10], &[11, 5], &[11], &[11], &[11, 8, 6], &[11, 7, 4]];
    assert_eq!(back_ups(FIGURE_7, &fast), expected);
    let cases = [("455", &[5, 4, 2][..]), ("444", &[5, 4, 2]), ("4", &[5, 2])];
    for (follower, tried) in cases {
        let table = format!("4666 {follower} 4 4 4; n1 leads term 6");
        assert_eq!(back_ups(&table, &fast)[0], tried);
    }
}

#[test]
fn extra_entries_stay_and_nothing_is_committed_until_the_first_write() {
    let mut lab = from_table(FIGURE_7, &[]);
    lab.run_for(5 * SECOND);
    let repaired =
        "1114455666 1114455666 1114455666 11144556666 111445566677 1114455666 1114455666";
    assert_eq!(logs(lab.run.frame()), repaired);
    assert_eq!(lab.run.frame().max_commit(), 0);
    lab.act(Order::Propose { count: 1 }.at(n(1)));
    lab.run_for(SECOND);
    assert_eq!(logs(lab.run.frame()), ["11144556668"; 7].join(" "));
    assert!(lab.run.frame().nodes.iter().all(|node| node.applied == 11));
    assert_eq!(violated(&mut lab.run), None);
}

#[test]
fn a_no_op_entry_commits_the_entries_of_earlier_terms() {
    for (has_no_op, expected, commit) in [(false, "11 11 11", 0), (true, "112 112 112", 3)] {
        let mut lab = from_table("11 11 1", &[Setting::NoOp(has_no_op)]);
        lab.act(Action::Campaign { node: n(1) });
        lab.run_for(2 * SECOND);
        assert_eq!(logs(lab.run.frame()), expected);
        assert_eq!(lab.run.frame().max_commit(), commit);
    }
}

#[test]
fn the_frame_after_a_load_is_the_table() {
    let table = "124 12 12 1 13; n1 leads term 4; n5 is down; commit 1; n1 nextIndex n2 3";
    let mut lab = from_table(table, &[]);
    let frame = lab.run.frame();
    assert_eq!(logs(frame), "124 12 12 1 13");
    assert_eq!(role(frame, n(1)), Some(Role::Leader));
    assert_eq!(role(frame, n(5)), None);
    assert_eq!(frame.known_commit(&frame.nodes[4]), 1);
    assert_eq!(frame.nodes[1].value("x").as_deref(), Some(&b"1.1"[..]));
    let flights = frame.in_flight.by_age();
    let packets = flights.iter().map(|it| it.packet);
    let sent: Vec<_> = packets.map(|it| (it.index, it.entries)).collect();
    assert_eq!(sent, [(2, 1), (3, 0), (3, 0), (3, 0)]);
    assert!(frame.programs.is_empty());
    assert_frame_matches_nodes(&lab.run, "after the load");

    // Only the order itself is told, and no node has decided anything.
    let loaded_at = frame.loaded_at().expect("a table was loaded");
    let mut before = lab.run.frame_after(loaded_at.0).expect("it is kept");
    let mut narrator = Narrator::at(&before);
    let told = lab.run.trace().since(loaded_at).filter(|(id, event)| {
        assert_eq!(lab.run.trace().raft_step_ending(*id), None);
        let earlier: Frame = before.clone();
        before.apply(event);
        narrator.narrate(event, &earlier, &before).is_some()
    });
    assert_eq!(told.map(|(id, _)| id).collect::<Vec<_>>(), [loaded_at]);
    lab.run_for(3 * SECOND);
    assert_eq!(violated(&mut lab.run), None);
}

fn elect(lab: &mut Lab, node: u8, term: u64, voters: &[u8]) {
    let asks = voters.iter().copied().map(n).collect();
    lab.act(Order::Stand { term, asks }.at(n(node)));
    lab.run_for(SECOND);
}

fn append(lab: &mut Lab, leader: u8) {
    lab.act(Order::Propose { count: 1 }.at(n(leader)));
    lab.run_for(SECOND);
}

fn replicate(lab: &mut Lab, leader: u8, followers: &[u8], index: u64) {
    for to in followers.iter().copied().map(n) {
        let through = Some(index);
        let once = false;
        lab.act(Order::Replicate { to, through, once }.at(n(leader)));
    }
    lab.run_for(2 * SECOND);
}

/// Figure 8 up to (c), after which S1 crashes or goes on.
fn figure_8() -> Lab {
    let mut lab = from_table("1 1 1 1 1", &BY_HAND);
    elect(&mut lab, 1, 2, &[2, 3]);
    append(&mut lab, 1);
    replicate(&mut lab, 1, &[2], 2);
    assert_eq!(logs(lab.run.frame()), "12 12 1 1 1");
    lab.crash(n(1));
    elect(&mut lab, 5, 3, &[3, 4]);
    append(&mut lab, 5);
    assert_eq!(logs(lab.run.frame()), "12 12 1 1 13");
    lab.crash(n(5));
    lab.restart(n(1));
    elect(&mut lab, 1, 4, &[2, 3]);
    append(&mut lab, 1);
    replicate(&mut lab, 1, &[2, 3], 2);
    assert_eq!(logs(lab.run.frame()), "124 12 12 1 13");
    assert_eq!(lab.run.frame().max_commit(), 0);
    lab
}

#[test]
fn figure_8_ends_as_printed_in_d() {
    let mut lab = figure_8();
    lab.crash(n(1));
    lab.restart(n(5));
    elect(&mut lab, 5, 5, &[2, 3, 4]);
    lab.restart(n(1));
    replicate(&mut lab, 5, &[1, 2, 3, 4], 2);
    assert_eq!(logs(lab.run.frame()), "13 13 13 13 13");
    assert_eq!(violated(&mut lab.run), None);
}

#[test]
fn figure_8_ends_as_printed_in_e() {
    let mut lab = figure_8();
    replicate(&mut lab, 1, &[2, 3], 3);
    assert_eq!(logs(lab.run.frame()), "124 124 124 1 13");
    assert_eq!(lab.run.frame().max_commit(), 3);
    lab.crash(n(1));
    lab.restart(n(5));
    elect(&mut lab, 5, 5, &[2, 3, 4]);
    assert_eq!(role(lab.run.frame(), n(5)), Some(Role::Candidate));
    assert_eq!(lab.run.frame().nodes[4].election_timer, None);

    // Left to themselves, the nodes elect one that has the committed entries.
    lab.act(Order::Set(Setting::Timers(true)).action());
    lab.act(Order::Set(Setting::Sending(true)).action());
    assert_eq!(lab.run.frame().raft_settings(), Settings::default());
    lab.until("a leader", |frame| frame.leader().is_some());
    assert!([n(2), n(3)].contains(&lab.leader()));
    assert_eq!(violated(&mut lab.run), None);
}

#[test]
fn a_leader_that_is_told_to_send_once_does_not_retry() {
    let mut lab = from_table("112 1 112; n1 leads term 2", &BY_HAND);
    let order = Order::Replicate {
        to: n(2),
        through: None,
        once: true,
    };
    for expected in ["112 1 112", "112 1 112", "112 112 112"] {
        lab.act(order.at(n(1)));
        lab.run_for(SECOND);
        assert_eq!(logs(lab.run.frame()), expected);
    }
    assert_eq!(lab.run.frame().messages_sent, 6);
}

fn entries_from(from: NodeId, term: u64, previous: (u64, u64), entries: &[u64]) -> Order {
    let request = Request::AppendEntries {
        term,
        prev_log_index: previous.0,
        prev_log_term: previous.1,
        entries: entries.to_vec(),
        leader_commit: 0,
    };
    Order::Hand { from, request }
}

#[test]
fn a_hand_made_message_is_a_raft_step_even_if_it_changes_nothing() {
    let mut lab = from_table("11111 11111 11111; all committed; n3 term 2", &BY_HAND);
    // A late request must not cut the log. Its supposed sender is in a later term, which violates nothing.
    elect(&mut lab, 3, 3, &[]);
    for entries in [&[1, 1][..], &[]] {
        let term = lab.run.frame().nodes[1].term;
        lab.act(entries_from(n(3), term, (1, 1), entries).at(n(2)));
        let latest = lab.run.raft_step_at(lab.run.trace().len());
        let step = latest.expect("the node has taken a step");
        let received = step.received().expect("a message was its trigger").packet;
        assert_eq!((step.node, received.from), (n(2), n(3)));
        assert_eq!(usize::from(received.entries), entries.len());
        let reply = step.reply().expect("the node answers").packet;
        assert_eq!((reply.reject, step.sent.len()), (false, 1));
    }
    lab.run_for(SECOND);
    assert_eq!(logs(lab.run.frame()), "11111 11111 11111");
    assert_eq!(violated(&mut lab.run), None);
}

#[test]
fn a_node_halts_if_a_message_cuts_off_committed_entries() {
    let mut lab = from_table("111 111 111; all committed", &BY_HAND);
    lab.act(entries_from(n(1), 2, (1, 1), &[2]).at(n(2)));
    assert_eq!(role(lab.run.frame(), n(2)), None);
    lab.restart(n(2));
    assert_eq!(logs(lab.run.frame()), "111 111 111");
}

#[test]
fn the_checks_count_a_loaded_commit_index() {
    let mut lab = from_table("11 11 1; n1 commit 2", &BY_HAND);
    lab.act(entries_from(n(3), 2, (1, 1), &[2]).at(n(2)));
    elect(&mut lab, 2, 3, &[3]);
    assert_eq!(violated(&mut lab.run), Some(Promise::LeaderCompleteness));
}

#[test]
fn nonsense_is_refused_with_a_reason() {
    let lab = from_table("12 12 1; n1 leads term 2; n3 is down", &[]);
    let fresh = Run::new(setup(2), 1).expect("the setup is valid");
    let cases = [
        (&lab.run, 2, "hand n2 request-vote 3 0 0", "to itself"),
        (&lab.run, 3, "hand n2 request-vote 3 0 0", "n3 is down"),
        (&lab.run, 2, "hand n9 request-vote 3 0 0", "no node n9"),
        (&lab.run, 2, "hand n1 request-vote 0 0 0", "at least 1"),
        (&lab.run, 2, "hand n1 append-entries 2 9 0 - 9", "index 0"),
        (&lab.run, 2, "hand n1 append-entries 2 2 2 1 0", "before it"),
        (&lab.run, 2, "hand n1 append-entries 2 2 2 3 0", "at most"),
        (
            &lab.run,
            1,
            "hand n2 append-entries 2 0 0 - 0",
            "one leader",
        ),
        (&lab.run, 1, "stand 3 n2", "a follower or a candidate"),
        (&lab.run, 2, "stand 2 n1", "higher than"),
        (&lab.run, 2, "propose 1", "not the leader"),
        (&lab.run, 1, "replicate n2 3", "within the leader's log"),
        (&lab.run, 1, "set max-entries 0", "1 to 1000"),
        (&lab.run, 1, "load -/0/-/0/-/up", "before anything else"),
        (&lab.run, 1, "dance", "does not support"),
        (&fresh, 1, "load -/0/-/0/-/up", "the number of nodes"),
        (&fresh, 1, "load 0/1/-/0/-/up -/0/-/0/-/up", "at least 1"),
        (&fresh, 1, "load 1/1/-/2/-/up -/0/-/0/-/up", "commitIndex"),
        (&fresh, 1, "load -/0/n1/0/1,1/up -/0/-/0/-/up", "a leader"),
        (&fresh, 1, "load 1/1/n1/0/2,3/up -/0/-/0/-/up", "nextIndex"),
    ];
    for (run, node, line, reason) in cases {
        let words = std::iter::once("raftctl").chain(line.split(' '));
        let node = n(node);
        let words = words.map(str::to_owned).collect();
        let checked = run.check(&stored_words::read(node, words));
        let error = checked.expect_err(line).to_string();
        assert!(error.contains(reason), "{line}: {error}");
    }
    let join = Action::Join { node: n(4) };
    assert_eq!(lab.run.check(&join), Err(ActionError::NotSupported));
    let etcd = Lab::new(2, 1).run;
    let refusal = etcd.check(&load("1 1").action());
    assert_eq!(refusal, Err(ActionError::NotSupported));
}

#[test]
fn a_story_replays_through_its_link() {
    let mut lab = figure_8();
    lab.act(entries_from(n(1), 4, (1, 1), &[2]).at(n(4)));
    lab.act(Order::Set(Setting::MaxEntries(Some(2))).action());
    lab.run_for(SECOND);
    let link = link::encode(lab.run.recording()).expect("it is short");
    let recording = link::decode(&link, Start::default()).expect("it was just made");
    assert_eq!(recording, *lab.run.recording());
    let mut replayed = Run::new(recording.setup, recording.seed).expect("the setup is valid");
    for recorded in recording.actions {
        replayed.advance(recorded.at);
        replayed.act(recorded.action).expect("it was possible");
    }
    replayed.advance(lab.run.now());
    assert_eq!(trace(&replayed), trace(&lab.run));
}

/// This also holds while a follower is down and lacks entries.
#[test]
fn an_idle_cluster_sends_only_heartbeats_and_takes_no_raft_step() {
    let mut lab = Lab::with_setup(setup(5), 1);
    lab.until("a leader", |frame| frame.followed_leader().is_some());
    lab.run_for(SECOND);
    let leader = lab.leader();
    let follower = lab.follower();
    lab.crash(follower);
    lab.type_line(leader, "put k 1");
    lab.run_for(SECOND);
    let first = EventId(lab.run.trace().len());
    lab.run_for(10 * SECOND);
    let mut heartbeats = 0;
    for (id, event) in lab.run.trace().since(first) {
        assert_eq!(lab.run.trace().raft_step_ending(id), None);
        if let EventKind::Sent { packet, .. } = &event.kind {
            assert!(SystemKind::Raft.is_heartbeat(packet), "{packet:?}");
            heartbeats += u32::from(packet.kind == MessageKind::Append);
        }
    }
    assert_eq!(heartbeats, 400);
}
