//! What sentinels reply to clients.

use glassraft_base::NodeId;
use glassraft_world::{Action, EventId, Latency, LatencyShape, LinkChange};

use super::lab::Lab;

fn ask(lab: &mut Lab, words: &str) -> String {
    let words: Vec<&str> = words.split(' ').collect();
    lab.shell(&[&["redis-cli", "-p", "26379"], &words[..]].concat())
}

#[test]
fn a_sentinel_describes_itself() {
    let mut lab = Lab::new(1);
    assert_eq!(ask(&mut lab, "ROLE"), "1) \"sentinel\"\n2) 1) \"mymaster\"");
    let expected = "\
# Sentinel
sentinel_masters:1
sentinel_tilt:0
sentinel_tilt_since_seconds:-1
sentinel_running_scripts:0
sentinel_scripts_queue_length:0
sentinel_simulate_failure_flags:0
master0:name=mymaster,status=ok,address=127.0.0.1:6379,slaves=2,sentinels=3";
    assert_eq!(ask(&mut lab, "INFO sentinel"), expected);
    assert!(ask(&mut lab, "INFO").contains("redis_mode:sentinel\n"));
    lab.crash(6379);
    lab.wait_ms(31_000);
    let printed = lab.shell(&["redis-cli", "-p", "26380", "INFO", "sentinel"]);
    assert!(printed.contains("status=odown"), "{printed}");
}

#[test]
fn a_sentinel_describes_the_others() {
    let mut lab = Lab::new(1);
    let printed = ask(&mut lab, "SENTINEL sentinels mymaster");
    let words: Vec<&str> = printed
        .lines()
        .filter(|line| line.contains(") \""))
        .filter_map(|line| line.split('"').nth(1))
        .collect();
    // Each sentinel has 14 names with their values, as the real one.
    assert_eq!(words.len(), 2 * 2 * 14);
    let expected = [
        "name",
        "ip",
        "port",
        "runid",
        "flags",
        "link-pending-commands",
        "link-refcount",
        "last-ping-sent",
        "last-ok-ping-reply",
        "last-ping-reply",
        "down-after-milliseconds",
        "last-hello-message",
        "voted-leader",
        "voted-leader-epoch",
    ];
    let names: Vec<&str> = words[..28].iter().copied().step_by(2).collect();
    assert_eq!(names, expected);
    assert_eq!([words[5], words[9], words[25]], ["26380", "sentinel", "?"]);
    assert_eq!(words[28 + 5], "26381");
}

#[test]
fn sentinels_refuse_what_the_real_ones_refuse() {
    let mut lab = Lab::new(1);
    for (line, expected) in [
        (
            "SENTINEL",
            "ERR wrong number of arguments for 'sentinel' command",
        ),
        (
            "SENTINEL foo",
            "ERR unknown subcommand 'foo'. Try SENTINEL HELP.",
        ),
        (
            "SENTINEL sentinels",
            "ERR wrong number of arguments for 'sentinel|sentinels' command",
        ),
        (
            "SENTINEL sentinels foo",
            "ERR No such master with that name",
        ),
        ("SENTINEL ckquorum foo", "ERR No such master with that name"),
        (
            "SENTINEL set mymaster quorum",
            "ERR wrong number of arguments for 'sentinel|set' command",
        ),
        (
            "SENTINEL set mymaster quorum 0",
            "ERR Invalid argument '0' for SENTINEL SET 'quorum'",
        ),
        (
            "TIME",
            "ERR unknown command 'TIME', with args beginning with: ",
        ),
        (
            "SUBSCRIBE x",
            "ERR the simulation's sentinels have no SUBSCRIBE",
        ),
    ] {
        assert_eq!(ask(&mut lab, line), format!("(error) {expected}"), "{line}");
    }
    let quorum = "OK 3 usable Sentinels. Quorum and failover authorization can be reached";
    assert_eq!(ask(&mut lab, "SENTINEL ckquorum mymaster"), quorum);
}

/// The port of the primary, as the first sentinel knows it.
fn primary(lab: &mut Lab) -> String {
    let address = ask(lab, "SENTINEL get-master-addr-by-name mymaster");
    address.split('"').nth(3).unwrap_or_default().to_owned()
}

/// A real one was replaced after 62 s: after `down-after-milliseconds`, twice the 10 s between two reports, and up to 10 s
/// until the first report.
#[test]
fn a_primary_that_a_client_has_made_a_replica_is_replaced() {
    let mut lab = Lab::new(1);
    lab.shell(&["redis-cli", "SET", "city", "Oslo"]);
    lab.shell(&["redis-cli", "REPLICAOF", "127.0.0.1", "6380"]);
    lab.wait_ms(1_000);
    for port in ["6379", "6380", "6381"] {
        // They copy from each other, and so none of them can write.
        let role = lab.shell(&["redis-cli", "-p", port, "ROLE"]);
        assert!(role.contains("\"connected\""), "{port}: {role}");
    }
    lab.wait_ms(48_000);
    assert_eq!(primary(&mut lab), "6379");
    lab.wait_ms(18_000);
    let port = primary(&mut lab);
    assert_ne!(port, "6379");
    assert_eq!(
        lab.shell(&["redis-cli", "-p", &port, "GET", "city"]),
        "\"Oslo\""
    );
    assert_eq!(
        lab.shell(&["redis-cli", "-p", &port, "SET", "city", "Rome"]),
        "OK"
    );
    lab.wait_ms(15_000);
    assert_eq!(lab.shell(&["redis-cli", "GET", "city"]), "\"Rome\"");
}

/// A real one was led back after `failover-timeout`, at the next report.
#[test]
fn a_replica_of_a_replica_is_led_back_after_3_minutes() {
    let mut lab = Lab::new(1);
    lab.shell(&["redis-cli", "-p", "6381", "REPLICAOF", "127.0.0.1", "6380"]);
    for (wait_ms, port) in [(179_000, "6380"), (30_000, "6379")] {
        lab.wait_ms(wait_ms);
        let role = lab.shell(&["redis-cli", "-p", "6381", "ROLE"]);
        assert!(role.contains(port), "{role}");
    }
}

#[test]
fn a_failover_needs_a_good_replica() {
    let mut lab = Lab::new(1);
    lab.crash(6380);
    lab.crash(6381);
    for wait_ms in [1_000, 40_000] {
        lab.wait_ms(wait_ms);
        let expected = "(error) NOGOODSLAVE No suitable replica to promote";
        assert_eq!(ask(&mut lab, "SENTINEL FAILOVER mymaster"), expected);
    }
}

/// While the primary is up, replicas are asked for reports every 10 s, and reports count for 30 s.
#[test]
fn a_failover_over_slow_links_is_carried_out() {
    for wait_ms in [500, 3_000, 5_500, 8_000] {
        let mut lab = Lab::new(1);
        for from in NodeId::first(3) {
            for to in NodeId::first(3).filter(|to| *to != from) {
                let latency = Latency {
                    min_us: 400_000,
                    max_us: 500_000,
                    shape: LatencyShape::default(),
                };
                lab.act(Action::Link {
                    from,
                    to,
                    change: LinkChange::Latency(latency),
                });
            }
        }
        lab.wait_ms(20_000 + wait_ms);
        assert_eq!(ask(&mut lab, "SENTINEL FAILOVER mymaster"), "OK");
        lab.wait_ms(15_000);
        assert_ne!(primary(&mut lab), "6379", "after {wait_ms} ms");
    }
}

/// With a `failover-timeout` of 4 s, real ones gave up 4.2 to 5 s after `+try-failover`.
#[test]
fn an_election_takes_no_longer_than_a_failover() {
    let mut lab = Lab::new(1);
    let settings = "down-after-milliseconds 2000 failover-timeout 4000 quorum 1";
    ask(&mut lab, &format!("SENTINEL SET mymaster {settings}"));
    let since = EventId(lab.run.trace().len());
    lab.crash(6380);
    lab.crash(6381);
    lab.kill(6379);
    lab.wait_ms(60_000);
    let lines = lab.logged(since);
    let times = |start: &str| {
        let found = lines.iter().filter(|line| line.text.starts_with(start));
        found.map(|line| line.at_ms).collect::<Vec<_>>()
    };
    let begun = times("+try-failover");
    let ended = times("-failover-abort-not-elected");
    assert!(ended.len() > 3, "{ended:?}");
    for (began_at, ended_at) in begun.into_iter().zip(ended) {
        let span_ms = ended_at - began_at;
        assert!((4_000..=5_200).contains(&span_ms), "{span_ms} ms");
    }
}
