//! The commands that tutorials use, line by line as the real server replies.

use std::collections::BTreeSet;

use glassraft_world::ProgramAction;

use super::lab::Lab;
use super::recording::{Step, StepKind, sections, steps};
use super::transcript::masked;

/// The commands whose replies have another order in each run: a hash table decides it.
const UNORDERED: [&str; 2] = ["KEYS", "SCAN"];

/// The parts of a reply that depend on the time since the server started.
fn without_time(line: &str) -> &str {
    line.split(",avg_ttl=").next().unwrap_or(line)
}

fn compare(step: &Step, typed: &str, printed: &str) {
    let name = typed.split(' ').next().unwrap_or_default();
    let text = |line: &str| masked(without_time(line), false);
    let mut expected: Vec<String> = step.output.iter().map(|line| text(line)).collect();
    let mut found: Vec<String> = printed.lines().map(text).collect();
    if UNORDERED.contains(&name) {
        expected.sort_unstable();
        found.sort_unstable();
    }
    assert_eq!(found, expected, "{typed}");
}

#[test]
fn commands_reply_as_recorded() {
    let mut compared = 0;
    let mut lab = Lab::new(1);
    for section in sections("commands.txt") {
        for step in steps(&section) {
            let StepKind::Typed { line, .. } = &step.kind else {
                continue;
            };
            let (_, printed) = lab.type_line("", 6379, line);
            compare(&step, line, &printed);
            compared += 1;
        }
    }
    assert!(compared > 400, "only {compared} lines were compared");
}

/// The reply to `COMMAND LIST`, without subcommands.
const REAL: &str = "\
    acl append asking auth bgrewriteaof bgsave bitcount bitfield bitfield_ro bitop bitpos blmove \
    blmpop blpop brpop brpoplpush bzmpop bzpopmax bzpopmin client cluster command config copy dbsize \
    debug decr decrby del discard dump echo eval eval_ro evalsha evalsha_ro exec exists expire \
    expireat expiretime failover fcall fcall_ro flushall flushdb function geoadd geodist geohash \
    geopos georadius georadius_ro georadiusbymember georadiusbymember_ro geosearch geosearchstore \
    get getbit getdel getex getrange getset hdel hello hexists hget hgetall hincrby hincrbyfloat \
    hkeys hlen hmget hmset hrandfield hscan hset hsetnx hstrlen hvals incr incrby incrbyfloat info \
    keys lastsave latency lcs lindex linsert llen lmove lmpop lolwut lpop lpos lpush lpushx lrange \
    lrem lset ltrim memory mget migrate module monitor move mset msetnx multi object persist pexpire \
    pexpireat pexpiretime pfadd pfcount pfdebug pfmerge pfselftest ping psetex psubscribe psync pttl \
    publish pubsub punsubscribe quit randomkey readonly readwrite rename renamenx replconf replicaof \
    reset restore restore-asking role rpop rpoplpush rpush rpushx sadd save scan scard script sdiff \
    sdiffstore select set setbit setex setnx setrange shutdown sinter sintercard sinterstore \
    sismember slaveof slowlog smembers smismember smove sort sort_ro spop spublish srandmember srem \
    sscan ssubscribe strlen subscribe substr sunion sunionstore sunsubscribe swapdb sync time touch \
    ttl type unlink unsubscribe unwatch wait watch xack xadd xautoclaim xclaim xdel xgroup xinfo \
    xlen xpending xrange xread xreadgroup xrevrange xsetid xtrim zadd zcard zcount zdiff zdiffstore \
    zincrby zinter zintercard zinterstore zlexcount zmpop zmscore zpopmax zpopmin zrandmember zrange \
    zrangebylex zrangebyscore zrangestore zrank zrem zremrangebylex zremrangebyrank zremrangebyscore \
    zrevrange zrevrangebylex zrevrangebyscore zrevrank zscan zscore zunion zunionstore";

#[test]
fn what_the_simulation_lacks_is_not_called_unknown() {
    let mut lab = Lab::new(1);
    let mut lacking = BTreeSet::new();
    for name in REAL.split(' ') {
        let name = name.to_uppercase();
        if ["QUIT", "SHUTDOWN", "SUBSCRIBE", "PSUBSCRIBE"].contains(&&*name) {
            // They end the session, or its prompt.
            continue;
        }
        let (_, printed) = lab.type_line("", 6379, &format!("{name} a b c d e f g h"));
        assert!(!printed.contains("unknown command"), "{name}: {printed}");
        if printed == format!("(error) ERR the simulation has no {name}") {
            lacking.insert(name);
        }
        lab.type_line("", 6379, "RESET");
    }
    assert!(lacking.contains("GEOADD"));
    assert!(!lacking.contains("BLPOP"));
    let (_, printed) = lab.type_line("", 6379, "NOSUCH a");
    assert!(printed.starts_with("(error) ERR unknown command 'NOSUCH'"));
}

/// What both replicas say to a command.
fn at_replicas(lab: &mut Lab, line: &str) -> [String; 2] {
    lab.wait_ms(100);
    [6380, 6381].map(|port| lab.type_line("", port, line).1)
}

#[test]
fn replicas_have_what_the_primary_has_drawn_moved_and_rounded() {
    let mut lab = Lab::new(1);
    let lines = [
        "SADD s a b c d e f",
        "SPOP s 3",
        "INCRBYFLOAT f 0.1",
        "INCRBYFLOAT f 0.2",
        "RPUSH from 1 2 3",
        "BLPOP from 0",
        "BRPOPLPUSH from to 0",
        "BLMOVE from to LEFT RIGHT 0",
        "ZADD z 1 a 2 b 3 c",
        "ZPOPMAX z",
        "GETEX f EX 100",
        "SETEX e 100 v",
        "HINCRBYFLOAT h n 1.5",
    ];
    for line in lines {
        let (_, printed) = lab.type_line("", 6379, line);
        assert!(!printed.starts_with("(error)"), "{line}: {printed}");
    }
    for line in [
        "SMEMBERS s",
        "GET f",
        "LRANGE to 0 -1",
        "ZRANGE z 0 -1",
        "TTL f",
        "TTL e",
        "HGET h n",
        "EXISTS from",
    ] {
        let (_, printed) = lab.type_line("", 6379, line);
        assert_eq!(at_replicas(&mut lab, line), [printed.clone(), printed]);
    }
    assert_eq!(lab.type_line("", 6379, "GET f").1, "\"0.3\"");
    let refused = "(error) READONLY You can't write against a read only replica.";
    assert_eq!(at_replicas(&mut lab, "BLPOP from 0"), [refused, refused]);
}

#[test]
fn clients_wait_for_an_item_in_their_order() {
    let mut lab = Lab::new(1);
    let pop = |words: &str| ProgramAction::Line(words.split(' ').map(str::to_owned).collect());
    for terminal in ["A", "B", "C"] {
        lab.type_line(terminal, 6379, "PING");
        lab.tell(terminal, 6379, pop("BLPOP jobs 0"));
        lab.wait_ms(10);
    }
    let blocked = lab.type_line("", 6379, "INFO clients").1;
    assert!(blocked.contains("blocked_clients:3"), "{blocked}");
    // The reply counts the items before the waiting clients take them.
    let (_, length) = lab.type_line("", 6379, "RPUSH jobs one two");
    assert_eq!(length, "(integer) 2");
    let popped = |item: &str| format!("1) \"jobs\"\n2) \"{item}\"");
    assert_eq!(lab.printed("A", 6379), popped("one"));
    assert_eq!(lab.printed("B", 6379), popped("two"));
    assert_eq!(lab.printed("C", 6379), "");
    // A server that becomes a replica cannot serve them.
    lab.type_line("", 6379, "REPLICAOF 127.0.0.1 6380");
    let printed = lab.printed("C", 6379);
    assert!(printed.starts_with("(error) UNBLOCKED "), "{printed}");
}
