//! What is left after servers were killed, and when they serve again: as `hashicorp/raft` and Consul have it.

use glassraft_base::{NodeId, Role};
use glassraft_tests::{Lab, n, role};
use glassraft_world::{Action, DiskChange, DurationRange, EventId, EventKind, MessageKind};

use super::lab::{SECOND, assert_promises, cluster, fail, run_line, succeed};

const NO_LEADER: &str = "Unexpected response code: 500 (No cluster leader)";

/// How long the syncs of n1 take from now on.
fn set_sync(lab: &mut Lab, us: u64) {
    let sync = DurationRange {
        min_us: us,
        max_us: us,
    };
    let node = n(1);
    let change = DiskChange::Sync(sync);
    lab.act(Action::Disk { node, change });
}

/// A term is led once, also if the only server forgets its vote in a crash.
#[test]
fn the_only_server_leads_once_its_vote_is_on_its_disk() {
    let mut lab = cluster(1, 1);
    succeed(&mut lab, n(1), "consul kv put city Oslo");
    lab.crash(n(1));
    set_sync(&mut lab, 60 * SECOND);
    lab.restart(n(1));
    lab.until("a candidate", |frame| {
        role(frame, n(1)) == Some(Role::Candidate)
    });
    let term = lab.run.frame().nodes[0].term;
    lab.run_for(SECOND);
    assert_eq!(role(lab.run.frame(), n(1)), Some(Role::Candidate));
    lab.crash(n(1));
    set_sync(&mut lab, SECOND / 100);
    lab.restart(n(1));
    lab.until("a leader", |frame| frame.leader().is_some());
    assert_eq!(lab.run.frame().nodes[0].term, term);
    assert_eq!(succeed(&mut lab, n(1), "consul kv get city"), "Oslo");
    assert_promises(&mut lab);
}

/// `RequestVoteRequest` and `RequestVoteResponse` have no field for it.
#[test]
fn votes_say_nothing_about_committed_entries() {
    let mut lab = cluster(3, 1);
    succeed(&mut lab, n(1), "consul kv put city Oslo");
    let leader = lab.leader();
    lab.crash(leader);
    lab.run_for(30 * SECOND);
    let events = lab.run.trace().since(EventId(0));
    let votes = events
        .filter_map(|(_, event)| match &event.kind {
            EventKind::Sent { packet, .. } => Some(packet),
            _ => None,
        })
        .filter(|packet| {
            matches!(
                packet.kind,
                MessageKind::VoteRequest | MessageKind::VoteResponse
            )
        });
    let commits: Vec<u32> = votes.map(|packet| packet.commit).collect();
    assert!(commits.len() > 4 && commits.iter().all(|commit| *commit == 0));
}

/// Every acknowledged write is kept, and needs a majority to be read.
#[test]
fn killed_servers_keep_everything_and_serve_again_as_a_majority() {
    for seed in 1..=10 {
        let mut lab = cluster(3, seed);
        succeed(&mut lab, n(1), "consul kv put city Oslo");
        for node in NodeId::first(3) {
            lab.crash(node);
        }
        lab.restart(n(1));
        for line in ["consul kv get city", "consul kv get -stale city"] {
            assert!(fail(&mut lab, n(1), line).ends_with(NO_LEADER), "{line}");
        }
        assert!(fail(&mut lab, n(1), "consul kv put city Rome").ends_with(NO_LEADER));
        lab.restart(n(2));
        // A client may have to try again until there is a leader, but never hears that the key is missing.
        loop {
            let (text, exit) = run_line(&mut lab, n(1), "consul kv get city");
            if exit == 0 {
                assert_eq!(text, "Oslo");
                break;
            }
            assert!(text.ends_with(NO_LEADER), "{text}");
        }
        succeed(&mut lab, n(2), "consul kv put city Rome");
        assert_promises(&mut lab);
    }
}

/// It does not know yet what is committed, so it leaves even stale reads to the leader.
#[test]
fn a_follower_that_has_just_started_asks_the_leader() {
    for seed in 1..=10 {
        let mut lab = cluster(3, seed);
        let follower = lab.follower();
        succeed(&mut lab, follower, "consul kv put city Oslo");
        lab.crash(follower);
        lab.restart(follower);
        assert_eq!(
            succeed(&mut lab, follower, "consul kv get -stale city"),
            "Oslo"
        );
    }
}
