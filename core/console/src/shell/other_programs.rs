//! The programs that guides to the systems other than etcd use, and that are not simulated. A system's client gets every unknown
//! word, so it would otherwise answer them with its own usage.

use glassraft_base::stdio::{CommandOutput, displayed};
use glassraft_run::systems::is_request_name;
use glassraft_world::SystemKind;

use crate::admin;

use super::advice::{self, ALREADY_RUNNING, CHOOSE_NODE, LOOK};
use super::error::not_simulated;
use super::filters;

const ZOOKEEPER_STATUS: &str = "ask a server for its role with `echo srvr | nc localhost 2181', and stop or start it with `kill n1' or `restart n1'";
const FOUR_LETTER_WORD: &str = "send a four-letter word, as in `echo srvr | nc localhost 2181'";
const SENTINELS: &str =
    "each node already runs a sentinel, and `redis-cli -p 26379' connects to that of n1";
const PROCESSES: &str =
    "stop or start a node with `kill n1' or `restart n1', and see its state with `show'";
const NETWORK: &str = "cut a node off with `cut n1', and repair the network with `heal'";
const REQUESTS: &str = "type each request on a line of its own; `help' has examples";

/// The refusal of a word that names such a program.
pub(super) fn refusal(system: SystemKind, word: &str) -> Option<CommandOutput> {
    if system == SystemKind::Etcd || is_request_name(system, word) {
        return None;
    }
    let name = word.rsplit('/').next().unwrap_or(word);
    let instead = match (system, name) {
        (SystemKind::ZooKeeper, "zkServer" | "zkServer.sh" | "zkServer.cmd") => ZOOKEEPER_STATUS,
        (SystemKind::ZooKeeper, "curl" | "ncat" | "netcat" | "telnet") => FOUR_LETTER_WORD,
        (SystemKind::Redis, "redis-sentinel") => SENTINELS,
        (_, "killall" | "pkill" | "service" | "systemctl") => PROCESSES,
        (_, "iptables" | "tc") => NETWORK,
        (_, "jps") | (SystemKind::ZooKeeper, "ping" | "watch") => LOOK,
        (SystemKind::ZooKeeper, "etcd" | "etcdctl" | "etcdutl") => REQUESTS,
        (_, "dig" | "java" | "nano" | "nc" | "ncat" | "netcat" | "telnet" | "vi" | "vim") => {
            REQUESTS
        }
        _ => match advice::instead(name) {
            Some(general @ (ALREADY_RUNNING | CHOOSE_NODE | LOOK)) => general,
            // The remaining advice is about `etcdctl`.
            Some(_) => REQUESTS,
            None if looks_like_program(word) => REQUESTS,
            None => return None,
        },
    };
    let program = format!("bash: {}", displayed(word));
    let what = if filters::NAMES.contains(&word) {
        "reading a file or the keyboard"
    } else {
        "this program"
    };
    Some(not_simulated(&program, what, instead))
}

fn looks_like_program(word: &str) -> bool {
    admin::NAMES.contains(&word)
        || filters::NAMES.contains(&word)
        || word.starts_with("./")
        || word.starts_with("redis-")
        || word.contains("bin/")
        || matches!(word.rsplit_once('.'), Some((_, "sh")))
}
