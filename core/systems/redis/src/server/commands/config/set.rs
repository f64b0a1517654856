//! `CONFIG SET`.

use crate::reply::Reply;
use crate::server::config::{ALIASES, CHANGEABLE, Config, DEFAULTS, is_other_name};

use super::values::{self, NOT_AN_INTEGER};

const ONLY_DEFAULT: &str = "the simulation has only the default";

/// Applies all pairs of a name and a value, or none. Like Redis, it checks every name before any value.
pub(super) fn set(config: &mut Config, words: &[String]) -> Result<(), Reply> {
    let mut named = Vec::new();
    for [typed, value] in words.as_chunks().0 {
        let lowercase = typed.to_lowercase();
        let alias = ALIASES.iter().find(|(older, _)| *older == lowercase);
        let setting = find(alias.map_or(typed, |(_, name)| name))?;
        if lowercase == "databases" {
            return Err(failure(typed, "can't set immutable config"));
        }
        if named.iter().any(|(earlier, _, _)| *earlier == lowercase) {
            return Err(failure(typed, "duplicate parameter"));
        }
        named.push((lowercase, setting, value));
    }
    let mut changed = config.clone();
    for (spelling, (name, default), text) in named {
        let value = values::parse(name, default, text).map_err(|why| failure(&spelling, &why))?;
        if value != default && !CHANGEABLE.contains(&name) {
            return Err(failure(&spelling, ONLY_DEFAULT));
        }
        changed.set(name, value);
    }
    *config = changed;
    Ok(())
}

/// The command of older runs, which know one spelling of each value and keep the pairs before an invalid one.
pub(super) fn set_literally(config: &mut Config, words: &[String]) -> Result<(), Reply> {
    for [typed, value] in words.as_chunks().0 {
        let value = value.as_str();
        let (name, default) = find(typed)?;
        if !CHANGEABLE.contains(&name) {
            return Err(failure(typed, ONLY_DEFAULT));
        }
        let is_valid = match default {
            "yes" | "no" => matches!(value, "yes" | "no"),
            _ => default.parse::<u64>().is_err() || value.parse::<u32>().is_ok(),
        };
        if !is_valid {
            return Err(failure(typed, NOT_AN_INTEGER));
        }
        config.set(name, value.to_owned());
    }
    Ok(())
}

/// The name and the default of a simulated setting.
fn find(typed: &str) -> Result<(&'static str, &'static str), Reply> {
    let lowercase = typed.to_lowercase();
    match DEFAULTS.iter().find(|(name, _)| *name == lowercase) {
        Some(setting) => Ok(*setting),
        None if is_other_name(&lowercase) => Err(failure(typed, "the simulation lacks it")),
        None => Err(Reply::error(format!(
            "Unknown option or number of arguments for CONFIG SET - '{typed}'"
        ))),
    }
}

fn failure(name: &str, why: &str) -> Reply {
    Reply::error(format!(
        "CONFIG SET failed (possibly related to argument '{name}') - {why}"
    ))
}
