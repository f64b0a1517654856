//! The one script that the simulation knows.

use crate::reply::Reply;

use super::call::{Call, CommandResult, now, word};

/// The script by which clients release a lock only if it is still theirs. The simulation has no Lua.
const RELEASE: &str =
    "if redis.call('get',KEYS[1])==ARGV[1] then return redis.call('del',KEYS[1]) else return 0 end";

pub(super) fn eval(call: &mut Call<'_>) -> CommandResult {
    let squeeze = |text: &[u8]| {
        let text = String::from_utf8_lossy(text).replace('"', "'");
        text.split_whitespace().collect::<String>()
    };
    let [_, script, _, key, token] = call.arguments else {
        return Err(no_lua());
    };
    if squeeze(script) != squeeze(RELEASE.as_bytes()) {
        return Err(no_lua());
    }
    let is_mine = call.server.data.string(key, call.now_ms)? == Some(token);
    let key = key.clone();
    if is_mine && call.server.data.delete(&key) {
        call.changed([word("DEL"), key]);
        return now(Reply::Integer(1));
    }
    now(Reply::Integer(0))
}

fn no_lua() -> Reply {
    Reply::error(format!(
        "the simulation has no Lua, and knows this script only: {RELEASE}"
    ))
}
