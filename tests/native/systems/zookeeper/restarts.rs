//! What is left after servers were killed (`kill -9`), and when they serve again. The same was done to ZooKeeper 3.8.0 with
//! the settings of `zoo_sample.cfg`, and each step had the result that is expected here.

use glassraft_base::NodeId;
use glassraft_tests::{Lab, n, printed};
use glassraft_world::{Setup, SystemKind};

const SECOND: u64 = 1_000_000;

fn ensemble(seed: u64) -> Lab {
    let mut lab = Lab::with_setup(Setup::of_system(SystemKind::ZooKeeper), seed);
    lab.until("a leader", |frame| frame.leader().is_some());
    lab.run_for(SECOND);
    lab
}

/// The last line that a command of `zkCli.sh` prints at a server.
fn run(lab: &mut Lab, node: NodeId, command: &str) -> String {
    let port = 2180 + u16::from(node.number());
    let line = format!("zkCli.sh -server 127.0.0.1:{port} {command}");
    let text = printed(&lab.type_line(n(1), &line));
    text.lines().last().unwrap_or_default().to_owned()
}

#[test]
fn killed_servers_keep_everything_and_serve_again_as_a_majority() {
    for seed in 1..=5 {
        let mut lab = ensemble(seed);
        assert_eq!(run(&mut lab, n(1), "create /a 1"), "Created /a");
        for node in NodeId::first(3) {
            lab.crash(node);
        }
        lab.restart(n(1));
        lab.run_for(5 * SECOND);
        let lost = "KeeperErrorCode = ConnectionLoss for";
        assert_eq!(run(&mut lab, n(1), "get /a"), format!("{lost} /a"));
        assert_eq!(run(&mut lab, n(1), "create /b 1"), format!("{lost} /b"));
        lab.restart(n(2));
        lab.run_for(SECOND);
        for node in [n(1), n(2)] {
            assert_eq!(run(&mut lab, node, "get /a"), "1");
        }
        assert_eq!(run(&mut lab, n(1), "create /b 1"), "Created /b");
        lab.restart(n(3));
        lab.run_for(SECOND);
        assert_eq!(run(&mut lab, n(3), "get /b"), "1");
    }
}

#[test]
fn one_killed_server_misses_nothing() {
    for is_leader in [true, false] {
        let mut lab = ensemble(1);
        assert_eq!(run(&mut lab, n(1), "create /a 1"), "Created /a");
        let killed = if is_leader {
            lab.leader()
        } else {
            lab.follower()
        };
        lab.crash(killed);
        lab.run_for(SECOND);
        let mut others = NodeId::first(3).filter(|node| *node != killed);
        let other = others.next().expect("two are left");
        assert_eq!(run(&mut lab, other, "get /a"), "1");
        assert_eq!(run(&mut lab, other, "create /b 1"), "Created /b");
        lab.restart(killed);
        lab.run_for(SECOND);
        assert_eq!(run(&mut lab, killed, "get /b"), "1");
    }
}
