//! `CONFIG GET`.

use crate::address::{self, Process};
use crate::reply::Reply;
use crate::server::config::{ALIASES, DEFAULTS, is_other_name};
use crate::server::session::matches;
use crate::server::state::Server;

use super::values::listed_event_classes;

/// Lists each name that matches a pattern once, regardless of case.
pub(super) fn get(server: &Server, patterns: &[String]) -> Reply {
    let mut unlisted = settings(server);
    let mut rows = Vec::new();
    for pattern in patterns {
        let lowercase = pattern.to_lowercase();
        let found = unlisted.extract_if(.., |(name, _)| {
            matches(lowercase.as_bytes(), name.as_bytes())
        });
        for (name, value) in found {
            // Redis repeats an exact name as the client has spelled it.
            let shown = if name == lowercase { pattern } else { name };
            rows.push((shown.to_owned(), value));
        }
    }
    if rows.is_empty()
        && let Some(name) = patterns
            .iter()
            .find(|name| is_other_name(&name.to_lowercase()))
    {
        return Reply::error(format!("the simulation lacks the setting '{name}'"));
    }
    Reply::table(rows)
}

/// The value of each setting, under each of its names.
fn settings(server: &Server) -> Vec<(&'static str, String)> {
    let value = |name| {
        let stored = server.config.get(name).unwrap_or_default();
        if name == "notify-keyspace-events" {
            listed_event_classes(stored)
        } else {
            stored.to_owned()
        }
    };
    let primary = server
        .replication
        .primary
        .as_ref()
        .map(|own| address::words(own.node))
        .unwrap_or_default();
    let mut all = Vec::from_iter(DEFAULTS.iter().map(|(name, _)| (*name, value(*name))));
    all.extend(ALIASES.iter().map(|(alias, name)| (*alias, value(*name))));
    all.extend([
        ("port", Process::Server.port(server.node).to_string()),
        ("replicaof", primary.clone()),
        ("slaveof", primary),
    ]);
    all
}

/// The command of older runs, which know only the current names in lower case.
pub(super) fn get_literally(server: &Server, patterns: &[String]) -> Reply {
    let mut rows = Vec::new();
    for pattern in patterns {
        for (name, _) in DEFAULTS {
            if matches(pattern.as_bytes(), name.as_bytes()) {
                let value = server.config.get(name).unwrap_or_default();
                rows.push(((*name).to_owned(), value.to_owned()));
            }
        }
    }
    if patterns
        .iter()
        .any(|name| name.eq_ignore_ascii_case("port"))
    {
        let port = Process::Server.port(server.node);
        rows.push(("port".to_owned(), port.to_string()));
    }
    Reply::table(rows)
}
