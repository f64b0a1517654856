//! What clients can ask a sentinel.

use bytes::Bytes;

use crate::address::{HOST, Process};
use crate::effects::Effects;
use crate::reply::Reply;
use glassraft_base::Change;
use glassraft_world::RandomStream;

use super::state::{MASTER, Sentinel, id};

/// The commands that real sentinels have besides those here.
const LACKING: [&str; 11] = [
    "acl",
    "auth",
    "client",
    "command",
    "hello",
    "psubscribe",
    "publish",
    "punsubscribe",
    "shutdown",
    "subscribe",
    "unsubscribe",
];

/// The subcommands of `SENTINEL` with the number of their arguments. `set` can have more.
const ACTIONS: [(&str, usize); 12] = [
    ("ckquorum", 1),
    ("failover", 1),
    ("flushconfig", 0),
    ("get-master-addr-by-name", 1),
    ("master", 1),
    ("masters", 0),
    ("myid", 0),
    ("pending-scripts", 0),
    ("replicas", 1),
    ("sentinels", 1),
    ("set", 3),
    ("slaves", 1),
];

/// The subcommands that real sentinels have besides those here.
const LACKING_ACTIONS: [&str; 9] = [
    "config",
    "debug",
    "help",
    "info-cache",
    "is-master-down-by-addr",
    "monitor",
    "remove",
    "reset",
    "simulate-failure",
];

/// The options of `SENTINEL SET`.
const OPTIONS: [&str; 4] = [
    "down-after-milliseconds",
    "failover-timeout",
    "parallel-syncs",
    "quorum",
];

/// The options that real sentinels have besides those here.
const LACKING_OPTIONS: [&str; 6] = [
    "auth-pass",
    "auth-user",
    "client-reconfig-script",
    "master-reboot-down-after-period",
    "notification-script",
    "rename-command",
];

impl Sentinel {
    /// Executes a command of a client.
    pub(crate) fn execute(
        &mut self,
        command: &[Bytes],
        now_ms: u64,
        random: &mut RandomStream,
        effects: &mut Effects,
    ) -> Reply {
        let owned: Vec<String> = command
            .iter()
            .map(|word| String::from_utf8_lossy(word).into_owned())
            .collect();
        let words: Vec<&str> = owned.iter().map(String::as_str).collect();
        let name = words[0].to_lowercase();
        match (&*name, &words[1..]) {
            ("ping", _) => Reply::Status("PONG"),
            ("role", []) => {
                let names = Reply::Array(vec![Reply::text(MASTER)]);
                Reply::Array(vec![Reply::text("sentinel"), names])
            }
            ("info", sections) => Reply::Text(self.info(sections)),
            ("sentinel", [action, arguments @ ..]) => match check(action, arguments.len()) {
                Ok(action) => self.run_action(&action, arguments, now_ms, random, effects),
                Err(error) => error,
            },
            ("role" | "sentinel", _) => wrong_arity(&name),
            (name, _) if LACKING.contains(&name) => lacking(name),
            _ => Reply::unknown_command(&words),
        }
    }

    fn run_action(
        &mut self,
        action: &str,
        arguments: &[&str],
        now_ms: u64,
        random: &mut RandomStream,
        effects: &mut Effects,
    ) -> Reply {
        let is_known = arguments.first().is_none_or(|name| *name == MASTER);
        match action {
            "masters" => Reply::Array(vec![self.describe_primary(now_ms)]),
            "myid" => Reply::text(id(self.node).to_string()),
            // The configuration file always has the newest state, and there are no scripts.
            "flushconfig" => Reply::OK,
            "pending-scripts" => Reply::Array(Vec::new()),
            "get-master-addr-by-name" if !is_known => Reply::Nil,
            _ if !is_known => Reply::error("No such master with that name"),
            "get-master-addr-by-name" => {
                let port = Process::Server.port(self.primary_for_clients());
                Reply::Array(vec![Reply::text(HOST), Reply::text(port.to_string())])
            }
            "master" => self.describe_primary(now_ms),
            "replicas" | "slaves" => self.describe_replicas(now_ms),
            "sentinels" => self.describe_sentinels(now_ms),
            "ckquorum" => self.check_quorum(),
            "failover" if self.failover.is_some() => {
                Reply::Error("INPROG Failover already in progress".to_owned())
            }
            "failover"
                if self.behaviour.has(Change::SentinelGoodReplica)
                    && self.select_replica(now_ms).is_none() =>
            {
                Reply::Error("NOGOODSLAVE No suitable replica to promote".to_owned())
            }
            "failover" => {
                effects.log(format!("Executing user requested FAILOVER of '{MASTER}'"));
                self.start_failover(true, now_ms, random, effects);
                Reply::OK
            }
            _ => self.set(&arguments[1..]),
        }
    }

    fn set(&mut self, settings: &[&str]) -> Reply {
        for pair in settings.chunks(2) {
            let mut option = pair[0].to_owned();
            if self.behaviour.has(Change::RedisSettingSpellings) {
                option.make_ascii_lowercase();
                if LACKING_OPTIONS.contains(&&*option) {
                    return lacking(&option);
                }
                if pair.len() < 2 || !OPTIONS.contains(&&*option) {
                    return unknown_option(pair[0]);
                }
            }
            let [name, value] = pair else {
                return wrong_arity("sentinel|set");
            };
            let Some(number) = value.parse::<u32>().ok().filter(|number| *number > 0) else {
                return Reply::error(format!(
                    "Invalid argument '{value}' for SENTINEL SET '{name}'"
                ));
            };
            let current = &mut self.memory.settings;
            match &*option {
                "down-after-milliseconds" => current.down_after_ms = number.into(),
                "failover-timeout" => current.failover_timeout_ms = number.into(),
                "quorum" => current.quorum = number as usize,
                "parallel-syncs" => current.parallel_syncs = number as usize,
                _ => return unknown_option(name),
            }
        }
        Reply::OK
    }

    fn check_quorum(&self) -> Reply {
        let peers = self.peers.values();
        let usable = 1 + peers.filter(|peer| !peer.health.is_down()).count();
        let has_quorum = usable >= self.memory.settings.quorum;
        let has_majority = usable >= self.majority();
        if has_quorum && has_majority {
            return Reply::Text(format!(
                "OK {usable} usable Sentinels. Quorum and failover authorization can be reached"
            ));
        }
        let mut text = format!("NOQUORUM {usable} usable Sentinels.");
        if !has_quorum {
            text +=
                " Not enough available Sentinels to reach the specified quorum for this master.";
        }
        if !has_majority {
            text +=
                " Not enough available Sentinels to reach the majority and authorize a failover";
        }
        Reply::Error(text)
    }
}

/// The name of a subcommand, if it exists and has the right number of arguments.
fn check(typed: &str, count: usize) -> Result<String, Reply> {
    let name = typed.to_lowercase();
    if LACKING_ACTIONS.contains(&&*name) {
        return Err(lacking(&format!("sentinel {name}")));
    }
    let known = ACTIONS.iter().find(|(known, _)| *known == name);
    let Some((_, needed)) = known else {
        return Err(Reply::error(format!(
            "unknown subcommand '{typed}'. Try SENTINEL HELP."
        )));
    };
    if count == *needed || name == "set" && count > *needed {
        Ok(name)
    } else {
        Err(wrong_arity(&format!("sentinel|{name}")))
    }
}

fn unknown_option(name: &str) -> Reply {
    Reply::error(format!(
        "Unknown option or number of arguments for SENTINEL SET '{name}'"
    ))
}

fn wrong_arity(name: &str) -> Reply {
    Reply::error(format!("wrong number of arguments for '{name}' command"))
}

fn lacking(name: &str) -> Reply {
    let name = name.to_uppercase();
    Reply::error(format!("the simulation's sentinels have no {name}"))
}
