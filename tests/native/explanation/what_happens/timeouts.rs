//! `election-timeout` with a range.

use glassraft_base::TimerKind;
use glassraft_share::link;
use glassraft_tests::n;
use glassraft_world::{EventId, EventKind, NodeEvent};

use super::{SYSTEMS, cluster, type_lines};

#[test]
fn timers_expire_exactly_within_the_range_in_every_term_and_after_a_restart() {
    for system in SYSTEMS {
        for (min_ms, max_ms) in [(7, 9), (150, 300), (333, 333), (3_000, 3_100)] {
            let mut lab = cluster(system, 3, 7);
            type_lines(&mut lab, "partition n1 | n2 | n3; kill n2");
            type_lines(
                &mut lab,
                &format!("election-timeout all {min_ms}ms..{max_ms}ms; restart n2"),
            );
            lab.run_for(5_000 * max_ms);
            let mut last_at = [0; 3];
            for (_, event) in lab.run.trace().since(EventId(0)) {
                if let EventKind::Node {
                    node,
                    event: NodeEvent::TimedOut(TimerKind::Election),
                } = event.kind
                {
                    let waited_us =
                        event.at - std::mem::replace(&mut last_at[node.index()], event.at);
                    assert!(
                        (min_ms * 1_000..=max_ms * 1_000).contains(&waited_us),
                        "{system:?}: {waited_us}"
                    );
                }
            }
            assert!(
                lab.run.frame().nodes.iter().all(|node| node.term >= 5),
                "{system:?}, {min_ms}"
            );
            assert!(link::encode(lab.run.recording()).is_ok());
        }
    }
}

/// In etcd, the time for which followers ignore candidates and the period of CheckQuorum have to follow the range.
#[test]
fn a_range_that_suits_the_network_replaces_a_leader_and_keeps_the_next() {
    for system in SYSTEMS {
        for (delay, range, limit) in [
            ("1ms..5ms", "150ms..300ms", "800ms"),
            ("800ms..1s", "5s..15s", "40s"),
        ] {
            let mut lab = cluster(system, 5, 7);
            type_lines(
                &mut lab,
                &format!(
                    "until leader; election-timeout all {range}; link all latency {delay}; run 3s"
                ),
            );
            type_lines(
                &mut lab,
                &format!("until leader; kill leader; until leader within {limit}; run 3s"),
            );
            let term = lab.run.frame().leader().expect("it was waited for").term;
            type_lines(
                &mut lab,
                &format!("run 20s; expect leader and term = {term}"),
            );
        }
    }
}

#[test]
fn a_range_can_be_taken_back_and_a_bad_one_is_refused() {
    for system in SYSTEMS {
        let mut lab = cluster(system, 3, 7);
        for range in ["0ms..1s", "1s..2h", "2s..1s", "1..2"] {
            assert_ne!(
                lab.type_line(n(1), &format!("election-timeout all {range}"))
                    .exit,
                Some(0)
            );
        }
        type_lines(
            &mut lab,
            "election-timeout n2 5ms..9ms; election-timeout all default; run 800ms; expect term = 0; until leader",
        );
    }
}
