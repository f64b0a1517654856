//! Merges the global flags in a line of the console with those of `--attach`.
//!
//! etcdctl gets all of them as variables, because it refuses a flag whose variable is set, and because other users of
//! this computer could read its arguments.

use std::collections::BTreeMap;

use super::access::{Access, FLAGS, SWITCHES};
use super::address::Address;

/// The arguments of a line.
pub(super) struct Arguments {
    /// The command, and everything else that is not a global flag.
    pub(super) words: Vec<String>,
    pub(super) flags: BTreeMap<&'static str, String>,
}

impl Arguments {
    /// # Errors
    /// A flag lacks its value, or would take the credentials to another server or replace their files.
    pub(super) fn read(typed: &[String], access: &Access) -> Result<Self, String> {
        let Self {
            words,
            flags: mut own,
        } = Self::split(typed)?;
        if words.iter().any(|word| is_discovery(word)) {
            return Err("--discovery-srv could lead to another cluster; remove it, or run the command in a terminal".to_owned());
        }
        if let Some(list) = own.get_mut("endpoints") {
            *list = attached_endpoints(list, access)?;
        }
        let mut flags = access.flags();
        for file in ["cacert", "cert", "key"] {
            if flags
                .get(file)
                .zip(own.get(file))
                .is_some_and(|(set, other)| set != other)
            {
                return Err(format!(
                    "remove --{file}, because this console uses the file that `glassraft live' was started with"
                ));
            }
        }
        if own.contains_key("user") || own.contains_key("auth-jwt-token") {
            flags.retain(|flag, _| !["user", "password", "auth-jwt-token"].contains(flag));
        }
        flags.append(&mut own);
        Ok(Self { words, flags })
    }

    fn split(typed: &[String]) -> Result<Self, String> {
        let mut words = Vec::new();
        let mut flags = BTreeMap::<_, String>::new();
        let mut rest = typed.iter();
        while let Some(word) = rest.next() {
            let (name, joined) = flag_in(word).unwrap_or_default();
            if let Some(switch) = SWITCHES.into_iter().find(|known| *known == name) {
                flags.insert(switch, joined.unwrap_or("true").to_owned());
            } else if let Some(flag) = FLAGS.into_iter().find(|known| *known == name) {
                let given = joined.or_else(|| rest.next().map(String::as_str));
                let value = given.ok_or_else(|| format!("--{flag} needs a value"))?;
                let removed = flags.remove(flag);
                let earlier = if flag == "endpoints" { removed } else { None };
                flags.insert(
                    flag,
                    earlier.map_or(value.to_owned(), |list| format!("{list},{value}")),
                );
            } else {
                words.push(word.clone());
                if word == "--" {
                    words.extend(rest.by_ref().cloned());
                }
            }
        }
        Ok(Self { words, flags })
    }
}

/// The long name of the flag in a word, and its value if that is in the same word.
pub(super) fn flag_in(word: &str) -> Option<(&str, Option<&str>)> {
    if let Some(format) = word.strip_prefix("-w") {
        return Some((
            "write-out",
            Some(format.trim_start_matches('=')).filter(|it| !it.is_empty()),
        ));
    }
    let long = word.strip_prefix("--")?;
    Some(
        long.split_once('=')
            .map_or((long, None), |(name, value)| (name, Some(value))),
    )
}

/// Whether a word is `--discovery-srv` or `-d`, which can follow short switches.
fn is_discovery(word: &str) -> bool {
    let letters = word.strip_prefix('-').unwrap_or_default();
    word.starts_with("--discovery-srv") || letters.trim_start_matches(['i', 'l']).starts_with('d')
}

/// Checks the endpoints that a line names. etcdctl sends them the password, so only those that get it anyway are allowed.
fn attached_endpoints(list: &str, access: &Access) -> Result<String, String> {
    let joined = |all: &[Address]| Vec::from_iter(all.iter().map(Address::to_string)).join(",");
    let chosen = access
        .parse_list(list)
        .map_err(|error| format!("--endpoints: {error}"))?;
    if chosen
        .iter()
        .all(|address| access.addresses.contains(address))
    {
        return Ok(joined(&chosen));
    }
    Err(format!(
        "--endpoints can name only the attached endpoints here ({}); remove it to use the member at the prompt",
        joined(&access.addresses)
    ))
}
