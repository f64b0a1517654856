//! Lines that a client program of the simulation would take, and then not do. The console refuses them, so that no run
//! records one. Runs that have one already play as they did.

use glassraft_base::stdio::CommandOutput;

use glassraft_world::SystemKind;

/// Checks the words of a program that starts, or those of a line for its session.
pub(super) fn check(system: SystemKind, words: &[String]) -> Result<(), CommandOutput> {
    let texts: Vec<&str> = words.iter().map(String::as_str).collect();
    let has = |word| texts.contains(&word);
    let refusal = match (system, &texts[..]) {
        (SystemKind::Consul, ["consul", ..]) => glassraft_consul::refusal(&words[1..]),
        (SystemKind::Consul, ["curl", ..]) => glassraft_consul::curl_refusal(&words[1..]),
        (SystemKind::Redis, ["redis-server", _, ..]) => {
            Some("the simulated redis-server takes no arguments and only restarts this node's server; use \
                CONFIG SET to change its settings".to_owned())
        }
        (SystemKind::ZooKeeper, _) if has("ls") && has("-R") && has("-w") => {
            Some("the simulated ls -R cannot set watches; use `addWatch PATH'".to_owned())
        }
        _ => None,
    };
    refusal.map_or(Ok(()), |message| Err(CommandOutput::failure(message, 1)))
}
