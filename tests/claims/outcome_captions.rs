//! The caption of an outcome keeps the two facts that matter most, and captions remember the fault that was just arranged.

use glassraft_run::Run;
use glassraft_share::{Start, link};
use glassraft_world::SystemKind;

use crate::session::Store;
use crate::ui::cluster::views::static_html::{self, SCREENS};

use super::alternatives::at_rest;
use super::conclude;
use super::endings::caption;
use super::played::{Findings, check_shown};
use super::requests::act;

/// A cluster of five nodes that has written emma, after some lines in the notation of `requests.rs`.
pub(super) fn after(system: SystemKind, lines: &str) -> Store {
    let store = at_rest(system, 5, 7);
    for line in lines.split("; ") {
        act(&store, line);
    }
    store
}

/// What the lecturer does, and the whole caption that is shown then.
#[rustfmt::skip]
const CAPTIONS: &[(SystemKind, &str, &str)] = &[
    (SystemKind::Etcd, "n2$ etcdctl put x 1 &; etcdctl put x 2 &; skip",
        "x = 2 and x = 1 are committed, because a majority has stored them. x = 1 wins over x = 2, because it reached the leader later."),
    (SystemKind::Etcd, "n2$ etcdctl del x &; etcdctl put x 2 &; skip",
        "x = 2 and the deletion of x are committed, because a majority has stored them. The deletion of x wins over x = 2, because it \
        reached the leader later."),
    (SystemKind::Etcd, "kill n3 n4 n5; etcdctl put x 1 &; n3$ etcdctl put x 2 &; skip",
        "x = 2 is lost: it was sent to n3, which is down, and no log has it. With 2 of 5 voters running, nothing can be committed, \
        because a quorum needs one more."),
    (SystemKind::Etcd, "put a; skip",
        "a is committed, because a majority has stored it. All five catalogs are identical."),
    (SystemKind::Etcd, "kill n3; transfer n3; put a; skip",
        "The client at n1 cannot write a: raft proposal dropped. n1 was trying to hand over to n3, and a leader drops all writes meanwhile."),
    (SystemKind::Etcd, "reconfigure n2 n3 n4 n5 learners n1; skip",
        "The membership change is committed, so a quorum is now three of four. n1 is now a learner without a vote, but the raft crate \
        lets it go on leading."),
    (SystemKind::Etcd, "member promote n9 &; skip",
        "The client at n1 receives the list of members."),
    (SystemKind::Etcd, "cut n1 n5; skip; put a; skip",
        "a is committed, because a majority has stored it. n5 cannot reach the leader, so it keeps starting elections in ever higher terms."),
    (SystemKind::Etcd, "kill n1; put a; skip",
        "a is lost: it was sent to n1, which is down, and no log has it. n2 now leads the cluster."),
    (SystemKind::Etcd, "put a; to own disk; kill n1; skip",
        "a is committed, because n4 had it when it was elected and then committed an entry of its own term. Its client cannot know \
        that it succeeded."),
    (SystemKind::Etcd, "x=1; etcdctl del x &; skip; kill n1; skip",
        "n4 now leads the cluster. Everything that was committed survived, including the deletion of x."),
    (SystemKind::Raft, "kv put x 1 &; skip; kv del x &; skip",
        "The deletion of x is committed, because a majority has stored it. All five catalogs are identical."),
    (SystemKind::Raft, "kv put x 1 &; skip; kv del x &; skip; kill leader; skip",
        "n1 now leads the cluster. Everything that was committed survived, including the deletion of x."),
    (SystemKind::Etcd, "kill n5; put a; skip; kill n4 n3; put b; skip; n5$ put c; skip; restart n3 n4; skip; restart n5; skip",
        "n2 has brought n5 up to date. The cluster has committed 4 of the last 5 writes, and has acknowledged 3."),
    (SystemKind::Etcd, "clock n4 rate +100%; skip; kill n1; to starts an election",
        "n4 has not heard from a leader within its election timeout, so it starts an election for term 2. n4's fast clock has \
        shortened its wait."),
    (SystemKind::Etcd, "clock n4 rate +100%; skip; kill n1; skip",
        "n4 now leads the cluster. Its fast clock gave n4 a head start, but the election was safe, because n4 still needed the votes \
        of a majority."),
    (SystemKind::Etcd, "set all election-ticks 5; kill all; restart all; skip; clock leader rate -90%; to starts an election",
        "n2 has not heard from a leader within its election timeout, so it starts an election for term 3. n5's slow clock makes its \
        heartbeats less frequent."),
    (SystemKind::Etcd, "kill n1; to vote arrives; kill n2 n3; restart n3",
        "n3 restarts with what its disk has kept: term 2 and its log up to entry 3. It has also kept its vote for itself, so it cannot \
        vote for another node in term 2."),
    (SystemKind::Etcd, "kill n1; to vote arrives; kill n2; restart n2",
        "n2 restarts with what its disk has kept: term 2 and its log up to entry 3. It has also kept its vote for n3, so it cannot \
        vote for another node in term 2."),
    (SystemKind::Etcd, "kill n3; skip; restart n3",
        "n3 restarts with what its disk has kept: term 1 and its log up to entry 3. Its catalog lags behind until it learns what is \
        committed."),
    (SystemKind::Etcd, "n2$ etcdctl put /shelf/4 1 &",
        "A client asks n2 to write /shelf/4 = 1. n2 is not the leader, so it forwards the request to n1."),
    (SystemKind::Etcd, "n2$ etcdctl put y b &",
        "A client asks n2 to write y = b. n2 is not the leader, so it forwards the request to n1."),
];

#[test]
fn each_caption_is_true_and_says_what_matters() {
    let mut findings = Findings::default();
    for (system, lines, expected) in CAPTIONS {
        let store = after(*system, lines);
        let told = caption(&store);
        if told != *expected {
            findings
                .wrong
                .insert((*lines).to_owned(), format!("{lines}: “{told}”"));
        }
        check_shown(&store, &[], lines, &mut findings);
    }
    conclude("Captions", findings);
}

#[test]
fn a_new_leader_is_not_called_out_of_touch_before_its_followers_have_heard_from_it() {
    let store = after(
        SystemKind::Raft,
        "kill leader; to becomes the leader; partition n4 | n1 n2 n3 n5",
    );
    let told = caption(&store);
    assert!(store.view().frame.followed_leader().is_none(), "{told}");
    assert!(
        told.contains("partitioned") && !told.contains("out of touch"),
        "{told}"
    );
}

/// Two nodes with outdated logs keep standing, and the votes are split only once.
#[test]
fn the_caption_of_failed_elections_gives_their_main_cause() {
    let fragment =
        "#run=1.HRpcyuJhZ2RkYWVjrGA0ZDQCSGcdAxg4eksBSZ9vjECyjwUwViZGRmYmZiDNxMgEpBlAwsyMDDBxAA";
    let start = Start::of_system(SystemKind::Etcd);
    let recording = link::decode(fragment, start).expect("the link is valid");
    let mut run = Run::replay(&recording).expect("it was recorded");
    run.advance(12_500_000);
    let store = Store::still(run);
    store.show_time(12_106_654);
    assert_eq!(
        caption(&store),
        "In 5.4 s, six elections brought no lasting leader. With an outdated log, n3 and n4 could not win."
    );
}

#[test]
fn the_label_of_a_fast_clock_stays_during_an_election() {
    let store = after(
        SystemKind::Etcd,
        "clock n4 rate +100%; skip; kill n1; to votes for n4",
    );
    assert!(static_html::html(&store, SCREENS[0]).contains("voted for itself · fast clock"));
    let mut findings = Findings::default();
    check_shown(&store, &SCREENS, "a fast candidate", &mut findings);
    conclude("A fast clock", findings);
}
