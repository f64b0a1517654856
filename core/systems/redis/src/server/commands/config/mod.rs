//! `CONFIG`, which reads and changes the settings of a server.

mod get;
mod set;
mod values;

use crate::reply::Reply;
use glassraft_base::Change;

use super::call::{Call, CommandResult, now, syntax_error, unknown_subcommand, wrong_arity};

pub(super) fn config(call: &mut Call<'_>) -> CommandResult {
    let action = String::from_utf8_lossy(&call.arguments[1]).to_lowercase();
    let words: Vec<String> = call.arguments[2..]
        .iter()
        .map(|word| String::from_utf8_lossy(word).into_owned())
        .collect();
    let knows_spellings = call.server.behaviour.has(Change::RedisSettingSpellings);
    match (&*action, words.len()) {
        ("get", 1..) if knows_spellings => now(get::get(call.server, &words)),
        ("get", 1..) => now(get::get_literally(call.server, &words)),
        ("set", 2..) if words.len().is_multiple_of(2) => {
            if knows_spellings {
                set::set(&mut call.server.config, &words)?;
            } else {
                set::set_literally(&mut call.server.config, &words)?;
            }
            now(Reply::OK)
        }
        ("set", 2..) if knows_spellings => Err(syntax_error()),
        ("get" | "set", _) => Err(wrong_arity(&format!("config|{action}"))),
        ("rewrite" | "resetstat", 0) => now(Reply::OK),
        _ => Err(unknown_subcommand(call)),
    }
}
