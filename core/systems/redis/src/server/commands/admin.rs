//! Commands about the server and its replication.

use crate::address::{HOST, Process};
use crate::data;
use crate::reply::Reply;
use crate::server::session::Waiting;
use glassraft_base::{Change, NodeId};

use super::call::{Call, CommandResult, not_an_integer, now, syntax_error, word};

/// How often the server looks for clients that have waited long enough: `hz` is 10.
pub(super) const TIMEOUT_STEP_MS: u64 = 100;

pub(super) fn role(call: &mut Call<'_>) -> CommandResult {
    now(call.server.role())
}

pub(super) fn info(call: &mut Call<'_>) -> CommandResult {
    let sections: Vec<String> = call.arguments[1..]
        .iter()
        .map(|name| String::from_utf8_lossy(name).to_lowercase())
        .collect();
    now(Reply::Text(call.server.info(&sections, call.now_ms)))
}

/// The time of the server's clock, in seconds and in µs behind them.
pub(super) fn time(call: &mut Call<'_>) -> CommandResult {
    let seconds = call.now_ms / 1_000;
    let rest_us = call.now_ms % 1_000 * 1_000;
    let numbers = [seconds, rest_us].map(|number| Reply::text(number.to_string()));
    now(Reply::Array(numbers.to_vec()))
}

pub(super) fn replicaof(call: &mut Call<'_>) -> CommandResult {
    let [_, host, port] = call.arguments else {
        return Err(syntax_error());
    };
    let knows_spellings = call.server.behaviour.has(Change::RedisSettingSpellings);
    let primary = if host.eq_ignore_ascii_case(b"no") && port.eq_ignore_ascii_case(b"one") {
        None
    } else if knows_spellings {
        let node = resolve(host, port)?;
        let current = call.server.replication.primary.as_ref();
        // Redis compares the host as text, so `localhost` counts as a new address.
        let is_usual_address = host == HOST.as_bytes() && node.number() <= call.server.nodes;
        if is_usual_address && current.is_some_and(|own| own.node == node) {
            return now(Reply::Status("OK Already connected to specified master"));
        }
        Some(node)
    } else {
        Some(server_at(host, port).ok_or_else(|| {
            Reply::error(format!(
                "the simulation has no server at {HOST}:{}",
                show(port)
            ))
        })?)
    };
    let epoch = call.server.epoch;
    call.server
        .set_primary(primary, epoch, "a client", call.now_ms, call.effects);
    now(Reply::OK)
}

/// Like [`server_at`], but also knows `localhost`, and says which part of an address is wrong.
fn resolve(host: &[u8], port: &[u8]) -> Result<NodeId, Reply> {
    if data::parse(port).is_none_or(|number| u16::try_from(number).is_err()) {
        return Err(Reply::error("Invalid master port"));
    }
    let ip = if host.eq_ignore_ascii_case(b"localhost") {
        HOST.as_bytes()
    } else {
        host
    };
    server_at(ip, port).ok_or_else(|| {
        let address = format!("{}:{}", show(host), show(port));
        Reply::error(format!(
            "the simulation has no server at {address}; its servers are all on {HOST}"
        ))
    })
}

fn show(text: &[u8]) -> String {
    String::from_utf8_lossy(text).into_owned()
}

/// The node whose server has this address. A port without a server gives a node that does not exist.
fn server_at(host: &[u8], port: &[u8]) -> Option<NodeId> {
    let port: u16 = std::str::from_utf8(port).ok()?.parse().ok()?;
    if host != HOST.as_bytes() {
        return None;
    }
    match Process::at_port(port) {
        Some((Process::Server, node)) => Some(node),
        // Where nothing listens, the connection is refused.
        _ => NodeId::new(u8::MAX),
    }
}

/// `WAIT`: waits until enough replicas have acknowledged the writes of this client.
pub(super) fn wait(call: &mut Call<'_>) -> CommandResult {
    if call.server.is_replica() {
        return Err(Reply::error(
            "WAIT cannot be used with replica instances. Please also note that since Redis 4.0 if a \
             replica is configured to be writable (which is not the default) writes to replicas are \
             just local and are not propagated.",
        ));
    }
    let mut replicas = call.integer(1)?;
    let timeout_ms = call.integer(2)?;
    if call.server.behaviour.has(Change::RedisSettingSpellings) {
        replicas = replicas.max(0);
    }
    let replicas = usize::try_from(replicas).map_err(|_| not_an_integer())?;
    let Ok(timeout_ms) = u64::try_from(timeout_ms) else {
        return Err(Reply::error("timeout is negative"));
    };
    let session = call.server.sessions.entry(call.session).or_default();
    let offset = session.written;
    let count = call.server.replication.count_acknowledged(offset);
    if count >= replicas || !call.may_wait {
        return now(Reply::count(count));
    }
    session.waiting = Some(Waiting {
        replicas,
        offset,
        until_ms: (timeout_ms > 0)
            .then(|| (call.now_ms + timeout_ms + 1).next_multiple_of(TIMEOUT_STEP_MS)),
    });
    call.server
        .feed(["REPLCONF", "GETACK", "*"].map(word).to_vec());
    Ok(None)
}

pub(super) fn save(call: &mut Call<'_>) -> CommandResult {
    call.server.save_to_disk(call.now_ms);
    now(if call.name().starts_with("bg") {
        Reply::Status("Background saving started")
    } else {
        Reply::OK
    })
}

/// Ends the program. There is no reply: the connection closes.
pub(super) fn shutdown(call: &mut Call<'_>) -> CommandResult {
    let saves = match call.arguments.get(1) {
        None => true,
        Some(option) if option.eq_ignore_ascii_case(b"SAVE") => true,
        Some(option) if option.eq_ignore_ascii_case(b"NOSAVE") => false,
        Some(_) => return Err(syntax_error()),
    };
    call.effects.log("User requested shutdown...");
    if saves {
        call.effects
            .log("Saving the final RDB snapshot before exiting.");
        call.server.save_to_disk(call.now_ms);
        call.effects.log("DB saved on disk");
    }
    call.effects.log("Redis is now ready to exit, bye bye...");
    call.server.is_shut_down = true;
    Ok(None)
}
