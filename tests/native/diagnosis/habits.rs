//! Correct labs do things that look wrong. Each is excused here, beside the mistake that it resembles.

use serde_json::{Value, json};

use super::by_hand::Lab;
use super::judge;

/// A handler may delete entries in one save and restore them in the next, but must not end without them.
#[test]
fn a_deletion_counts_only_if_it_outlasts_the_handler() {
    let mut lab = Lab::working();
    let late = lab.append((0, 1), 1, &[], &[1], 0);
    let line = lab.save(1, 1, 0, &[1]);
    let mut careless = lab.clone();
    careless.answer(late, 1, true);
    assert_eq!(careless.departures(), [(line, "delete-only-conflicts")]);
    lab.save(1, 1, 0, &[1, 1]);
    lab.answer(late, 1, true);
    assert_eq!(lab.departures(), []);
}

/// A follower may delete a conflicting entry when it rejects a request, and save that only later.
#[test]
fn a_deletion_may_be_saved_late() {
    let mut lab = Lab::new();
    lab.elect(0, 1, 1, &[]);
    lab.save(0, 1, 0, &[1]);
    lab.append((0, 1), 1, &[], &[1], 0);
    lab.event("crash", 1, json!({}));
    lab.event("start", 1, json!({}));
    lab.elect(2, 1, 2, &[]);
    lab.save(0, 2, -1, &[1]);
    lab.save(2, 2, 2, &[2]);
    let mut unasked = lab.clone();
    let line = unasked.save(0, 3, 0, &[]);
    assert_eq!(unasked.departures(), [(line, "delete-only-conflicts")]);
    let call = lab.append((2, 0), 2, &[2], &[], 0);
    lab.answer(call, 2, false);
    lab.save(0, 3, 0, &[]);
    assert_eq!(lab.departures(), []);
}

/// A vote may vanish for a moment on the way to a new term, or pass to the leader, but must not stay cleared.
#[test]
fn a_vote_may_only_give_way_to_a_later_term_or_the_leader() {
    for (then, is_correct) in [((2, -1), true), ((1, 0), true), ((1, -1), false)] {
        let mut lab = Lab::new();
        lab.elect(0, 1, 1, &[]);
        lab.save(2, 1, 2, &[]);
        let rival = lab.ask((2, 1), 1, &[]);
        lab.answer(rival, 1, false);
        let first = lab.append((0, 2), 1, &[], &[], 0);
        let line = lab.save(2, 1, -1, &[]);
        lab.save(2, then.0, then.1, &[]);
        lab.answer(first, 1, true);
        let second = lab.append((0, 2), 1, &[], &[], 0);
        lab.answer(second, then.0, then.0 == 1);
        let expected = (!is_correct).then_some((line, "one-vote-per-term"));
        assert_eq!(lab.departures(), Vec::from_iter(expected), "{then:?}");
    }
}

/// A success after a later term is stale only if its handler began in that term.
#[test]
fn an_overlapping_handler_may_have_run_first() {
    for overlaps in [true, false] {
        let mut lab = Lab::working();
        let early = overlaps.then(|| lab.append((0, 1), 1, &[1, 1], &[], 0));
        lab.save(2, 2, 2, &[]);
        let vote = lab.ask((2, 1), 2, &[]);
        lab.save(1, 2, -1, &[1, 1]);
        lab.answer(vote, 2, false);
        let heartbeat = early.unwrap_or_else(|| lab.append((0, 1), 1, &[1, 1], &[], 0));
        let line = lab.answer(heartbeat, 1, true);
        let expected = (!overlaps).then_some((line, "reject-stale-term"));
        assert_eq!(lab.departures(), Vec::from_iter(expected));
    }
}

/// An entry from an earlier term may be committed by counting if every node has it, but not if a majority has.
#[test]
fn an_old_entry_on_every_node_is_safe() {
    for followers in [&[1, 2][..], &[1]] {
        let mut lab = Lab::new();
        lab.elect(0, 1, 1, &[]);
        lab.save(0, 2, 0, &[1]);
        let vote = lab.ask((0, 1), 2, &[1]);
        lab.save(1, 2, 0, &[]);
        lab.answer(vote, 2, true);
        for &node in followers {
            let call = lab.append((0, node), 2, &[], &[1], 0);
            lab.save(node, 2, 0, &[1]);
            lab.answer(call, 2, true);
        }
        let line = lab.event("apply", 0, json!({"index": 1, "command": 101}));
        let expected = (followers.len() == 1).then_some((line, "commit-rule"));
        assert_eq!(lab.departures(), Vec::from_iter(expected));
    }
}

/// A lab may apply its commands in another form than it sends them, but not on one node only.
#[test]
fn a_translated_command_is_wrong_only_if_another_node_disagrees() {
    for (by_leader, is_correct) in [(json!("put"), true), (json!(101), false)] {
        let mut lab = Lab::working();
        lab.event("apply", 0, json!({"index": 1, "command": by_leader}));
        let call = lab.append((0, 1), 1, &[1, 1], &[], 2);
        lab.answer(call, 1, true);
        let line = lab.event("apply", 1, json!({"index": 1, "command": "put"}));
        let expected = (!is_correct).then_some((line, "apply-committed"));
        assert_eq!(lab.departures(), Vec::from_iter(expected));
    }
}

/// Pre-votes for two candidates are no double vote, whichever way a lab marks them, and the verdict names the extension.
#[test]
fn pre_vote_is_named_instead_of_blamed() {
    for (rpc, marker) in [
        ("RequestPreVote", "Unused"),
        ("PreRequestVote", "Unused"),
        ("RequestVote", "IsPreVote"),
        ("RequestVote", "Trial"),
    ] {
        let mut lab = Lab::new();
        let request =
            |is_trial| json!({"Term": 1, "LastLogIndex": 0, "LastLogTerm": 0, marker: is_trial});
        for candidate in [2, 0] {
            let call = lab.call((candidate, 1), rpc, &request(true));
            lab.answer(call, 0, true);
        }
        lab.save(0, 1, 0, &[]);
        let real = lab.call((0, 1), "RequestVote", &request(false));
        lab.save(1, 1, 0, &[]);
        lab.answer(real, 1, true);
        lab.append((0, 1), 1, &[], &[], 0);
        let verdict = judge(&lab.text());
        assert!(verdict.is_clean(), "{marker}: {verdict:?}");
        assert!(verdict.caveats.concat().contains("pre-vote"), "{marker}");
    }
}

/// Entries may travel in an RPC of the lab's own, so its commits are left unjudged, and the verdict says so.
#[test]
fn an_unknown_rpc_ends_in_cannot_tell() {
    let mut lab = Lab::working();
    let line = lab.event("apply", 0, json!({"index": 3, "command": 103}));
    assert!(lab.departures().contains(&(line, "commit-rule")));
    lab.call((0, 1), "Gossip", &json!({"Term": 1}));
    let verdict = judge(&lab.text());
    assert!(verdict.is_clean(), "{verdict:?}");
    assert!(
        verdict
            .caveats
            .concat()
            .contains("(Gossip), so we cannot tell")
    );
}

/// A log without a dummy entry may begin with one after a snapshot.
#[test]
fn a_dummy_may_appear_with_the_first_snapshot() {
    let mut lab = Lab::working();
    lab.save(0, 1, 0, &[1, 1, 1]);
    let call = lab.append((0, 1), 1, &[1, 1], &[1], 2);
    let log = json!([{"Term": 1, "Command": null}, {"Term": 1, "Command": 103}]);
    lab.event("save", 1, json!({"state": [1, 0, log]}));
    lab.answer(call, 1, true);
    let indexed =
        [(101, 1), (102, 2), (103, 3)]
            .iter()
            .fold(lab.text(), |text, (command, index)| {
                text.replace(
                    &format!(":{command}}}"),
                    &format!(":{command},\"Index\":{index}}}"),
                )
            });
    let trace = super::by_hand::read(
        indexed.replace("null}", "null,\"Index\":2}").as_bytes(),
        &[],
    )
    .unwrap();
    assert!(trace.tests[0].judge().is_clean());
    let node = &trace.tests[0].moment(u32::MAX)[1];
    assert_eq!((node.first_index, &node.log[..]), (3, &[Some(1)][..]));
}

/// Without saves, a moment has what the messages prove, and leaves the rest unknown.
#[test]
fn a_lab_without_saves_is_shown_from_its_messages() {
    let text = Lab::working().text();
    let unsaved: Vec<_> = text
        .lines()
        .filter(|line| !line.contains("\"save\""))
        .collect();
    let trace = super::by_hand::read(unsaved.join("\n").as_bytes(), &[]).unwrap();
    let verdict = trace.tests[0].judge();
    assert!(verdict.is_clean() && verdict.caveats.concat().contains("No node saved"));
    let nodes = trace.tests[0].moment(u32::MAX);
    assert_eq!(
        (nodes[1].term, nodes[1].log.len(), nodes[1].is_log_saved),
        (Some(1), 2, false)
    );
    assert_eq!((nodes[2].term, nodes[2].is_vote_saved), (None, false));
}

/// A leader may send an entry before saving it, but must not count its own replica until then.
#[test]
fn a_leader_must_save_before_it_counts_itself() {
    for saves in [true, false] {
        let mut lab = Lab::working();
        let call = lab.append((0, 1), 1, &[1, 1], &[1], 0);
        lab.save(1, 1, 0, &[1, 1, 1]);
        lab.answer(call, 1, true);
        if saves {
            lab.save(0, 1, 0, &[1, 1, 1]);
        }
        let heartbeat = lab.append((0, 1), 1, &[1, 1, 1], &[], 3);
        let line = lab.answer(heartbeat, 1, true) - 2;
        assert_eq!(
            lab.departures(),
            Vec::from_iter((!saves).then_some((line, "persist-log")))
        );
    }
}

/// A candidate cannot have an entry of the term for which it stands, and no entry has index 0.
#[test]
fn the_wrong_term_or_index_is_found() {
    let mut lab = Lab::working();
    let apply = lab.event("apply", 0, json!({"index": 0, "command": 101}));
    let request = lab.save(1, 2, 1, &[1, 1]) + 1;
    lab.ask((1, 2), 2, &[1, 2]);
    assert_eq!(
        lab.departures(),
        [(apply, "apply-in-order"), (request, "describe-own-log")]
    );
}

/// A follower may skip a request that begins with a committed entry, and may compact its whole log.
#[test]
fn committed_entries_may_be_skipped_and_compacted() {
    let mut lab = Lab::working();
    lab.save(0, 1, 0, &[1, 1, 1]);
    let outdated = lab.append((0, 1), 1, &[], &[1, 1, 1], 2);
    lab.answer(outdated, 1, true);
    for index in 1..=2 {
        lab.event("apply", 1, json!({"index": index, "command": 100 + index}));
    }
    lab.save(1, 1, 0, &[]);
    let heartbeat = lab.append((0, 1), 1, &[1, 1], &[], 2);
    lab.answer(heartbeat, 1, true);
    assert_eq!(lab.departures(), []);
}

/// A log may begin with a dummy that is gone after the first snapshot.
#[test]
fn a_dummy_may_vanish_with_the_first_snapshot() {
    let mut lab = Lab::working();
    let call = lab.append((0, 1), 1, &[1, 1], &[1], 2);
    lab.event(
        "save",
        1,
        json!({"state": [1, 0, [{"Term": 1, "Command": 103}], 2]}),
    );
    lab.answer(call, 1, true);
    let with_dummy = |text: &str| {
        let mut line: Value = serde_json::from_str(text).unwrap();
        if let Some(Value::Array(state)) = line.get_mut("state").filter(|of| of[3].is_null()) {
            state[2]
                .as_array_mut()
                .unwrap()
                .insert(0, json!({"Term": 0, "Command": null}));
            state.push(json!(-1));
        }
        format!("{line}\n")
    };
    let text: String = lab.text().lines().map(with_dummy).collect();
    let trace = super::by_hand::read(text.as_bytes(), &[]).unwrap();
    assert!(trace.tests[0].judge().is_clean());
    let node = &trace.tests[0].moment(u32::MAX)[1];
    assert_eq!((node.first_index, &node.log[..]), (3, &[Some(1)][..]));
}
