//! The table of commands.

use glassraft_world::KeyAccess;

use super::call::{Call, CommandResult};
use super::{
    admin, blocking, config, connection, counters, expiry, hashes, keys, lists, objects, pubsub,
    scans, score_ranges, scripts, sets, sorted_sets, strings, substrings, transactions,
};

/// What a command does.
type Run = fn(&mut Call<'_>) -> CommandResult;

/// The place of the keys among the arguments of a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Keys {
    None,
    First,
    FirstTwo,
    All,
    AllButLast,
    EveryOther,
    /// The command changes every key there is.
    Everything,
}

pub(super) struct Command {
    pub(super) name: &'static str,
    /// The fewest arguments with the name, and whether more are possible.
    pub(super) arity: (usize, bool),
    pub(super) is_write: bool,
    pub(super) keys: Keys,
    pub(super) run: Run,
}

const fn exactly(count: usize) -> (usize, bool) {
    (count, false)
}

const fn at_least(count: usize) -> (usize, bool) {
    (count, true)
}

const fn read(name: &'static str, arity: (usize, bool), run: Run) -> Command {
    Command {
        name,
        arity,
        is_write: false,
        keys: Keys::None,
        run,
    }
}

const fn write(name: &'static str, arity: (usize, bool), keys: Keys, run: Run) -> Command {
    Command {
        name,
        arity,
        is_write: true,
        keys,
        run,
    }
}

/// The commands of the simulation.
const COMMANDS: &[Command] = &[
    // The server and the connection.
    read("ping", at_least(1), connection::ping),
    read("echo", exactly(2), connection::echo),
    read("auth", at_least(2), connection::auth),
    read("client", at_least(2), connection::client),
    read("quit", at_least(1), connection::quit),
    read("reset", exactly(1), connection::reset),
    read("select", exactly(2), keys::select),
    read("role", exactly(1), admin::role),
    read("info", at_least(1), admin::info),
    read("time", exactly(1), admin::time),
    read("config", at_least(2), config::config),
    read("replicaof", exactly(3), admin::replicaof),
    read("slaveof", exactly(3), admin::replicaof),
    read("wait", exactly(3), admin::wait),
    read("save", exactly(1), admin::save),
    read("bgsave", at_least(1), admin::save),
    read("shutdown", at_least(1), admin::shutdown),
    // Strings.
    read("get", exactly(2), strings::get),
    read("mget", at_least(2), strings::mget),
    read("strlen", exactly(2), strings::strlen),
    write("set", at_least(3), Keys::First, strings::set),
    write("setnx", exactly(3), Keys::First, strings::setnx),
    write("setex", exactly(4), Keys::First, strings::setex),
    write("psetex", exactly(4), Keys::First, strings::setex),
    write("mset", at_least(3), Keys::EveryOther, strings::mset),
    write("msetnx", at_least(3), Keys::EveryOther, strings::mset),
    write("getset", exactly(3), Keys::First, strings::getset),
    write("getdel", exactly(2), Keys::First, strings::getdel),
    write("getex", at_least(2), Keys::First, strings::getex),
    write("append", exactly(3), Keys::First, strings::append),
    read("getrange", exactly(4), substrings::getrange),
    read("substr", exactly(4), substrings::getrange),
    write("setrange", exactly(4), Keys::First, substrings::setrange),
    read("getbit", exactly(3), substrings::getbit),
    write("setbit", exactly(4), Keys::First, substrings::setbit),
    read("bitcount", at_least(2), substrings::bitcount),
    write("incr", exactly(2), Keys::First, counters::increment),
    write("decr", exactly(2), Keys::First, counters::increment),
    write("incrby", exactly(3), Keys::First, counters::increment),
    write("decrby", exactly(3), Keys::First, counters::increment),
    write(
        "incrbyfloat",
        exactly(3),
        Keys::First,
        counters::incrbyfloat,
    ),
    // Keys of any kind.
    read("exists", at_least(2), keys::exists),
    read("touch", at_least(2), keys::exists),
    read("type", exactly(2), keys::kind),
    read("keys", exactly(2), keys::keys),
    read("randomkey", exactly(1), keys::randomkey),
    read("scan", at_least(2), scans::scan),
    read("dbsize", exactly(1), keys::dbsize),
    read("object", at_least(2), objects::object),
    write("del", at_least(2), Keys::All, keys::del),
    write("unlink", at_least(2), Keys::All, keys::del),
    write("rename", exactly(3), Keys::FirstTwo, keys::rename),
    write("renamenx", exactly(3), Keys::FirstTwo, keys::rename),
    write("copy", at_least(3), Keys::FirstTwo, keys::copy),
    write("eval", at_least(3), Keys::All, scripts::eval),
    write("flushall", at_least(1), Keys::Everything, keys::flushall),
    write("flushdb", at_least(1), Keys::Everything, keys::flushall),
    read("ttl", exactly(2), expiry::ttl),
    read("pttl", exactly(2), expiry::ttl),
    read("expiretime", exactly(2), expiry::expiretime),
    read("pexpiretime", exactly(2), expiry::expiretime),
    write("expire", at_least(3), Keys::First, expiry::expire),
    write("pexpire", at_least(3), Keys::First, expiry::expire),
    write("expireat", at_least(3), Keys::First, expiry::expire),
    write("pexpireat", at_least(3), Keys::First, expiry::expire),
    write("persist", exactly(2), Keys::First, expiry::persist),
    // Lists.
    write("lpush", at_least(3), Keys::First, lists::push),
    write("rpush", at_least(3), Keys::First, lists::push),
    write("lpushx", at_least(3), Keys::First, lists::push),
    write("rpushx", at_least(3), Keys::First, lists::push),
    write("lpop", at_least(2), Keys::First, lists::pop),
    write("rpop", at_least(2), Keys::First, lists::pop),
    read("llen", exactly(2), lists::llen),
    read("lrange", exactly(4), lists::lrange),
    read("lindex", exactly(3), lists::lindex),
    read("lpos", at_least(3), lists::lpos),
    write("lset", exactly(4), Keys::First, lists::lset),
    write("lrem", exactly(4), Keys::First, lists::lrem),
    write("ltrim", exactly(4), Keys::First, lists::ltrim),
    write("linsert", exactly(5), Keys::First, lists::linsert),
    write("lmove", exactly(5), Keys::FirstTwo, lists::lmove),
    write("rpoplpush", exactly(3), Keys::FirstTwo, lists::lmove),
    write("blpop", at_least(3), Keys::AllButLast, blocking::pop),
    write("brpop", at_least(3), Keys::AllButLast, blocking::pop),
    write("blmove", exactly(6), Keys::FirstTwo, blocking::lmove_later),
    write(
        "brpoplpush",
        exactly(4),
        Keys::FirstTwo,
        blocking::lmove_later,
    ),
    // Hashes.
    write("hset", at_least(4), Keys::First, hashes::hset),
    write("hmset", at_least(4), Keys::First, hashes::hset),
    write("hsetnx", exactly(4), Keys::First, hashes::hsetnx),
    write("hdel", at_least(3), Keys::First, hashes::hdel),
    read("hget", exactly(3), hashes::hget),
    read("hmget", at_least(3), hashes::hmget),
    read("hgetall", exactly(2), hashes::hgetall),
    read("hkeys", exactly(2), hashes::hkeys),
    read("hvals", exactly(2), hashes::hvals),
    read("hlen", exactly(2), hashes::hlen),
    read("hexists", exactly(3), hashes::hexists),
    read("hstrlen", exactly(3), hashes::hstrlen),
    read("hrandfield", at_least(2), hashes::hrandfield),
    read("hscan", at_least(3), scans::hscan),
    write("hincrby", exactly(4), Keys::First, hashes::hincrby),
    write(
        "hincrbyfloat",
        exactly(4),
        Keys::First,
        hashes::hincrbyfloat,
    ),
    // Sets.
    write("sadd", at_least(3), Keys::First, sets::sadd),
    write("srem", at_least(3), Keys::First, sets::srem),
    write("spop", at_least(2), Keys::First, sets::spop),
    write("smove", exactly(4), Keys::FirstTwo, sets::smove),
    read("smembers", exactly(2), sets::smembers),
    read("sismember", exactly(3), sets::sismember),
    read("smismember", at_least(3), sets::smismember),
    read("scard", exactly(2), sets::scard),
    read("srandmember", at_least(2), sets::srandmember),
    read("sscan", at_least(3), scans::sscan),
    read("sunion", at_least(2), sets::combination),
    read("sinter", at_least(2), sets::combination),
    read("sdiff", at_least(2), sets::combination),
    read("sintercard", at_least(3), sets::sintercard),
    write(
        "sunionstore",
        at_least(3),
        Keys::First,
        sets::store_combination,
    ),
    write(
        "sinterstore",
        at_least(3),
        Keys::First,
        sets::store_combination,
    ),
    write(
        "sdiffstore",
        at_least(3),
        Keys::First,
        sets::store_combination,
    ),
    // Sorted sets.
    write("zadd", at_least(4), Keys::First, sorted_sets::zadd),
    write("zincrby", exactly(4), Keys::First, sorted_sets::zincrby),
    write("zrem", at_least(3), Keys::First, sorted_sets::zrem),
    write("zpopmin", at_least(2), Keys::First, sorted_sets::zpop),
    write("zpopmax", at_least(2), Keys::First, sorted_sets::zpop),
    read("zscore", exactly(3), sorted_sets::zscore),
    read("zmscore", at_least(3), sorted_sets::zmscore),
    read("zcard", exactly(2), sorted_sets::zcard),
    read("zrank", exactly(3), sorted_sets::zrank),
    read("zrevrank", exactly(3), sorted_sets::zrank),
    read("zscan", at_least(3), scans::zscan),
    read("zrange", at_least(4), score_ranges::zrange),
    read("zrevrange", at_least(4), score_ranges::zrange),
    read("zrangebyscore", at_least(4), score_ranges::zrange),
    read("zrevrangebyscore", at_least(4), score_ranges::zrange),
    read("zcount", exactly(4), score_ranges::zcount),
    write(
        "zremrangebyscore",
        exactly(4),
        Keys::First,
        score_ranges::zremrangebyscore,
    ),
    write(
        "zremrangebyrank",
        exactly(4),
        Keys::First,
        score_ranges::zremrangebyrank,
    ),
    // Transactions and messages.
    read("multi", exactly(1), transactions::multi),
    read("exec", exactly(1), transactions::exec),
    read("discard", exactly(1), transactions::discard),
    read("watch", at_least(2), transactions::watch),
    read("unwatch", exactly(1), transactions::unwatch),
    read("publish", exactly(3), pubsub::publish),
    read("subscribe", at_least(2), pubsub::subscribe),
    read("psubscribe", at_least(2), pubsub::subscribe),
    read("unsubscribe", at_least(1), pubsub::unsubscribe),
    read("punsubscribe", at_least(1), pubsub::unsubscribe),
    read("pubsub", at_least(2), pubsub::pubsub),
];

/// The commands that Redis has and the simulation lacks.
const LACKING: &[&str] = &[
    "acl",
    "asking",
    "bgrewriteaof",
    "bitfield",
    "bitfield_ro",
    "bitop",
    "bitpos",
    "blmpop",
    "bzmpop",
    "bzpopmax",
    "bzpopmin",
    "cluster",
    "command",
    "debug",
    "dump",
    "eval_ro",
    "evalsha",
    "evalsha_ro",
    "failover",
    "fcall",
    "fcall_ro",
    "function",
    "geoadd",
    "geodist",
    "geohash",
    "geopos",
    "georadius",
    "georadius_ro",
    "georadiusbymember",
    "georadiusbymember_ro",
    "geosearch",
    "geosearchstore",
    "hello",
    "lastsave",
    "latency",
    "lcs",
    "lmpop",
    "lolwut",
    "memory",
    "migrate",
    "module",
    "monitor",
    "move",
    "pfadd",
    "pfcount",
    "pfdebug",
    "pfmerge",
    "pfselftest",
    "psync",
    "readonly",
    "readwrite",
    "replconf",
    "restore",
    "restore-asking",
    "script",
    "slowlog",
    "sort",
    "sort_ro",
    "spublish",
    "ssubscribe",
    "sunsubscribe",
    "swapdb",
    "sync",
    "xack",
    "xadd",
    "xautoclaim",
    "xclaim",
    "xdel",
    "xgroup",
    "xinfo",
    "xlen",
    "xpending",
    "xrange",
    "xread",
    "xreadgroup",
    "xrevrange",
    "xsetid",
    "xtrim",
    "zdiff",
    "zdiffstore",
    "zinter",
    "zintercard",
    "zinterstore",
    "zlexcount",
    "zmpop",
    "zrandmember",
    "zrangebylex",
    "zrangestore",
    "zremrangebylex",
    "zrevrangebylex",
    "zunion",
    "zunionstore",
];

/// The command with this name, in lower case.
pub(super) fn find(name: &str) -> Option<&'static Command> {
    COMMANDS.iter().find(|command| command.name == name)
}

/// The names of all commands of the simulation.
pub(crate) fn command_names() -> impl Iterator<Item = &'static str> {
    COMMANDS.iter().map(|command| command.name)
}

/// What a command does with keys, if it changes any, maybe at the end of its transaction.
pub(crate) fn write_access(name: &str, arguments: &[String]) -> Option<KeyAccess> {
    if name == "multi" {
        return Some(KeyAccess::OtherWrite(None));
    }
    let command = find(name).filter(|command| command.is_write)?;
    let key = match command.keys {
        Keys::First => arguments.first().cloned(),
        _ => None,
    };
    Some(KeyAccess::OtherWrite(key))
}

/// Whether the real server has a command that the simulation lacks.
pub(super) fn is_lacking(name: &str) -> bool {
    LACKING.contains(&name)
}

/// Whether a real server or sentinel has a command with this name, in any case.
#[must_use]
pub fn is_request_name(word: &str) -> bool {
    let name = word.to_lowercase();
    find(&name).is_some() || is_lacking(&name) || name == "sentinel"
}
