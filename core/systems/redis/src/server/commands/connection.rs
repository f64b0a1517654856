//! Commands about the client's own connection.

use crate::reply::Reply;
use crate::server::session::Session;

use super::call::{Call, CommandResult, now, syntax_error, unknown_subcommand, wrong_arity};

/// The version that the simulation follows.
pub(crate) const VERSION: &str = "7.0.15";

pub(super) fn ping(call: &mut Call<'_>) -> CommandResult {
    if call.arguments.len() > 2 {
        return Err(wrong_arity("ping"));
    }
    let message = call.arguments.get(1).cloned();
    now(message.map_or(Reply::Status("PONG"), Reply::Bulk))
}

pub(super) fn echo(call: &mut Call<'_>) -> CommandResult {
    now(Reply::Bulk(call.arguments[1].clone()))
}

pub(super) fn auth(call: &mut Call<'_>) -> CommandResult {
    match call.arguments.len() {
        2 => Err(Reply::error(
            "AUTH <password> called without any password configured for the default user. Are you sure \
             your configuration is correct?",
        )),
        3 => Err(Reply::error("the simulation has no users")),
        _ => Err(syntax_error()),
    }
}

pub(super) fn quit(_: &mut Call<'_>) -> CommandResult {
    now(Reply::OK)
}

/// Forgets everything that the connection has set.
pub(super) fn reset(call: &mut Call<'_>) -> CommandResult {
    call.server
        .sessions
        .insert(call.session, Session::default());
    now(Reply::Status("RESET"))
}

pub(super) fn client(call: &mut Call<'_>) -> CommandResult {
    let action = String::from_utf8_lossy(&call.arguments[1]).to_lowercase();
    let id = i64::try_from(call.session.0).unwrap_or(i64::MAX);
    let session = call.server.sessions.entry(call.session).or_default();
    match (&*action, &call.arguments[2..]) {
        ("id", []) => now(Reply::Integer(id)),
        ("getname", []) => now(session.name.clone().map_or(Reply::Nil, Reply::Bulk)),
        ("setname", [name]) => {
            if !name.iter().all(u8::is_ascii_graphic) {
                return Err(Reply::error(
                    "Client names cannot contain spaces, newlines or special characters.",
                ));
            }
            session.name = Some(name.clone()).filter(|name| !name.is_empty());
            now(Reply::OK)
        }
        ("id" | "getname" | "setname", _) => Err(wrong_arity(&format!("client|{action}"))),
        (
            "caching" | "getredir" | "help" | "info" | "kill" | "list" | "no-evict" | "pause"
            | "reply" | "tracking" | "trackinginfo" | "unblock" | "unpause",
            _,
        ) => Err(Reply::error(format!(
            "the simulation has no CLIENT {}",
            action.to_uppercase()
        ))),
        _ => Err(unknown_subcommand(call)),
    }
}
