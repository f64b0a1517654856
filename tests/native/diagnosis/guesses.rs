//! A guess about a lab's fields is never the only ground for blame, and a flag can replace it.

use glassraft_diagnosis::FieldNames;
use serde_json::{Value, json};

use super::by_hand::{Lab, read};

#[track_caller]
fn assert_doubt(lab: &Lab, words: &str) {
    let verdict = lab.verdict(&[]);
    assert!(
        verdict.is_clean() && verdict.caveats.concat().contains(words),
        "{verdict:?}"
    );
}

/// A node wins term 1, and commits an entry. The last two of its six saves follow the first apply.
fn one_election(leader: usize) -> Lab {
    let mut lab = Lab::new();
    let follower = (leader + 1) % 3;
    let vote = i32::try_from(leader).unwrap();
    lab.elect(leader, follower, 1, &[]);
    for (before, new) in [(&[][..], &[1][..]), (&[1], &[])] {
        lab.save(leader, 1, vote, &[1]);
        let call = lab.append((leader, follower), 1, before, new, before.len());
        lab.save(follower, 1, vote, &[1]);
        lab.answer(call, 1, true);
        lab.apply(if new.is_empty() { follower } else { leader }, 1);
    }
    lab
}

/// Adds a value to each save, which changes after the first `count` of them.
fn with_extra(lab: &Lab, position: usize, count: usize, (early, late): (i32, i32)) -> Lab {
    let mut values = std::iter::repeat_n(early, count);
    lab.with("/state", |state| {
        state
            .as_array_mut()
            .unwrap()
            .insert(position, json!(values.next().unwrap_or(late)));
    })
}

/// Whoever wins the only election, no further saved number is mistaken for the term or the vote, even if that is a name.
#[test]
fn another_saved_number_is_never_blamed() {
    for leader in 0..3 {
        let plain = one_election(leader);
        for lab in [
            plain.with("/state/1", |vote| *vote = json!(format!("n{vote}"))),
            plain,
        ] {
            for values in [-1, 0, 1]
                .into_iter()
                .flat_map(|early| (0..4).map(move |late| (early, late)))
            {
                for (position, count) in [(0, 2), (0, 4), (3, 2), (3, 4)] {
                    let extended = with_extra(&lab, position, count, values);
                    assert_eq!(extended.departures(), [], "{}", extended.text());
                }
            }
        }
    }
}

/// If the verdict depends on the reading, it names the flags, and each of them settles the question.
#[test]
fn a_flag_chooses_among_the_readings() {
    let lab = with_extra(&one_election(0), 3, 4, (-1, 1));
    assert_doubt(&lab, "`--field VotedFor=2' or `--field VotedFor=4'");
    let settled = lab.verdict(&["CurrentTerm=1", "votedFor=2", "Log=3"]);
    assert!(
        settled.is_clean() && settled.caveats.is_empty(),
        "{settled:?}"
    );
    assert_eq!(lab.departures_with(&["VotedFor=4"])[0].1, "persist-vote");
    let named = lab.with("/state", |of| {
        *of = json!([{"T": of[0], "Choice": of[1], "L": of[2], "S": of[3]}]);
    });
    assert!(named.verdict(&["VotedFor=Choice"]).caveats.is_empty());
    let error = read(lab.text().as_bytes(), &["VotedFor=3"]).unwrap_err();
    assert!(error.reason.ends_with("the choices are 1, 2, 4"), "{error}");
    assert!(FieldNames::default().add("FirstIndex=one").is_err());
}

/// A lone saved 1 may be the term or the vote for node 1, until a flag says which.
#[test]
fn a_lone_number_may_be_the_term_or_the_vote() {
    let lab = one_election(1).with("/state", |of| *of = json!([of[0], of[2]]));
    assert_doubt(&lab, "`--field CurrentTerm=1'");
    assert_eq!(lab.departures_with(&["CurrentTerm=1"])[0].1, "persist-vote");
}

/// Votes that are saved rarely or never are reported as unsaved, and not as cleared.
#[test]
fn unsaved_votes_are_found() {
    for saves_once in [true, false] {
        let mut lab = Lab::new();
        for term in 1..5 {
            let candidate = term % 3;
            let voter = (term + 1) % 3;
            lab.save(candidate, term, -1, &[]);
            let vote = lab.ask((candidate, voter), term, &[]);
            lab.save(voter, term, -1, &[]);
            lab.answer(vote, term, true);
            for _ in 0..2 {
                let heartbeat = lab.append((candidate, voter), term, &[], &[], 0);
                lab.save(
                    voter,
                    term,
                    if saves_once && term == 2 { 2 } else { -1 },
                    &[],
                );
                lab.answer(heartbeat, term, true);
            }
        }
        let found = with_extra(&lab, 3, 9, (0, 9)).departures();
        assert_eq!(
            Vec::from_iter(found.iter().map(|of| of.1)),
            ["persist-vote"; 3]
        );
    }
}

/// Commands and terms may travel in two lists, and entries that cannot be read do not count as unacknowledged.
#[test]
fn entries_in_another_form_are_read_or_left_unjudged() {
    let mut lab = Lab::working();
    lab.apply(0, 1);
    lab.apply(0, 2);
    let early = [(lab.apply(0, 3), "commit-rule")];
    let with_entries = |form: Value| lab.with("/args/Entries", |entries| *entries = form.clone());
    assert_eq!(
        with_entries(json!({"Logs": [101, 102], "Terms": [1, 1]})).departures(),
        early
    );
    let renamed = with_entries(json!({"Logs": [101, 102], "Ages": [1, 1]}));
    assert_doubt(&renamed, "--field EntryTerms=");
    assert_eq!(renamed.departures_with(&["EntryTerms=Ages"]), early);
    for form in [
        json!([101, 102]),
        json!("40 bytes"),
        json!([[1, 101], [1, 102]]),
        json!({"Logs": [101, 102], "Terms": [1]}),
    ] {
        assert_doubt(&with_entries(form), "could not read the entries");
    }
}

/// A field of an entry that changes is not taken for a different command.
#[test]
fn an_entry_may_have_a_changing_field() {
    let mut lab = Lab::working();
    lab.append((0, 2), 1, &[], &[1, 1], 0);
    let mut replicas = 0..;
    let counted = lab.with("/args/Entries/0", |of| {
        *of = json!({"Term": 1, "Op": 101, "Replicas": replicas.next()});
    });
    assert_doubt(&counted, "--field Command=");
}

/// An error flag does not mean success, and neither does an error code beside the real result.
#[test]
fn an_error_is_not_taken_for_success() {
    let mut lab = Lab::working();
    let call = lab.append((0, 2), 1, &[1, 1], &[], 0);
    lab.save(2, 1, -1, &[]);
    lab.answer(call, 1, false);
    lab.apply(0, 1);
    let forms: [fn(bool) -> Value; 2] = [
        |is_ok| json!({"Term": 1, "Err": !is_ok}),
        |is_ok| json!({"Term": 1, "Err": "OK", "Matches": is_ok}),
    ];
    for form in forms {
        let changed = lab.with("/reply", |reply| {
            *reply = reply["Success"].as_bool().map_or(reply.clone(), form);
        });
        assert_eq!(changed.departures(), []);
    }
}

/// The lastLogIndex of an empty log may be a special case, or may show that the lab sends a length.
#[test]
fn an_empty_log_does_not_decide_what_last_log_index_means() {
    let mut lab = Lab::working();
    lab.elect(1, 0, 2, &[1, 1]);
    for indexes in [[-1, 2], [1, 2], [1, 3], [-1, 1]] {
        let mut stated = indexes.iter();
        let verdict = lab
            .with("/args/LastLogIndex", |index| *index = json!(stated.next()))
            .verdict(&[]);
        assert!(
            verdict.is_clean() && verdict.caveats.is_empty(),
            "{indexes:?}: {verdict:?}"
        );
    }
}

/// A negative prevLogIndex is a departure only if the log begins at 1 and the request does not include its dummy.
#[test]
fn a_negative_index_is_told_from_another_numbering() {
    let dummy = json!({"Term": 0, "Command": null});
    let entry = json!({"Term": 1, "Command": 101});
    for (entries, is_wrong) in [(json!([entry]), true), (json!([dummy, entry]), false)] {
        let mut lab = Lab::working();
        let line = lab.apply(0, 1) + 1;
        lab.call((0, 2), "AppendEntries", &json!({"Term": 1, "PrevLogIndex": -1, "PrevLogTerm": 0, "Entries": entries, "LeaderCommit": 0}));
        assert_eq!(
            lab.departures(),
            Vec::from_iter(is_wrong.then_some((line, "send-own-log")))
        );
        assert!(lab.verdict(&[]).caveats.is_empty());
    }
    let shifted =
        |previous: i32| Lab::working().with("/args/PrevLogIndex", |index| *index = json!(previous));
    assert_doubt(&shifted(-1), "from 0");
    assert_doubt(&shifted(1), "from 2");
    assert_eq!(
        shifted(-1).departures_with(&["FirstIndex=1"])[0].1,
        "send-own-log"
    );
}

/// If a crashed node still answers, what it may have done unrecorded is not held against the others.
#[test]
fn a_false_crash_makes_the_rest_doubtful() {
    let mut lab = Lab::working();
    lab.event("crash", 2, json!({}));
    let line = lab.apply(1, 3);
    assert_eq!(lab.departures()[0].0, line);
    let args = json!({"Term": 1, "LastLogIndex": 0, "LastLogTerm": 0});
    lab.event(
        "send",
        0,
        json!({"id": 9, "to": 2, "rpc": "RequestVote", "args": args}),
    );
    lab.event("return", 0, json!({"id": 9, "ok": true}));
    assert_doubt(&lab, "Persister.Copy");
}

/// A second vote without a restart shows that the first was not merely unsaved.
#[test]
fn an_unset_vote_is_not_blamed_on_persistence() {
    let mut lab = Lab::working();
    lab.elect(1, 0, 2, &[1, 1]);
    for (candidate, vote, rule) in [(0, 0, "persist-vote"), (1, 1, "one-vote-per-term")] {
        lab.save(candidate, 3, vote, &[1, 1]);
        let call = lab.ask((candidate, 2), 3, &[1, 1]);
        lab.save(2, 3, -1, &[]);
        let line = lab.answer(call, 3, true);
        assert_eq!(lab.departures(), [(line, rule)]);
        assert!(
            lab.verdict(&[]).departures[0]
                .text
                .contains("not set votedFor")
        );
    }
}
