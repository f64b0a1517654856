//! The texts of `help`, and the words that completion offers.

use std::fmt::Write as _;

use glassraft_base::BrokenRule;
use glassraft_run::systems;
use glassraft_world::SystemId;

/// The help for a command.
#[derive(Debug)]
pub(crate) struct Topic {
    pub(crate) command: CommandName,
    pub(crate) name: &'static str,
    /// Commands of one group are listed together.
    group: &'static str,
    usage: &'static [&'static str],
    summary: &'static str,
    details: &'static str,
    /// Valid lines. The tests parse them.
    pub(crate) examples: &'static [&'static str],
    /// The words that completion offers as arguments, besides nodes.
    pub(crate) words: &'static [&'static str],
}

const NODES: &str = "Nodes are n1 n2 … (or n1,n2), leader, followers, all.";

const CONDITIONS: &str = "\
Conditions can be joined with `and' and negated with `not':
  leader | leader NODE | no leader | leader changes
  leader with majority                             that a majority follows: not one that was cut off
  term | commit | applied | last | synced | snapshot | revision   (or: commit index, …)
      = != > >= < <= NUMBER [on NODE|leader|all]   (without `on': the highest of all nodes)
  event = != > >= < <= NUMBER                      the last event, numbered as in `trace'
  time = != > >= < <= TIME                         since the start of the run
  NODE is up|down|paused|removed|ROLE              role NODE ROLE
  value KEY = VALUE [on NODE|leader|all]           value KEY missing [on …]
  logged KEY = VALUE [on …]                        the write is in a log on the disk, committed or not
  majority | no majority | NODE reaches majority   by links that are not cut, to nodes that are not paused
  running | leaders | candidates | voters | learners = != > >= < <= NUMBER
  crashes [of NODE] | elections | [ok|failed|lost] writes | [ok|failed|old] reads
      = != > >= < <= NUMBER                        so far; also `writes of VALUE', `reads at NODE'
  request NUMBER answered
  a promise is broken | no promise is broken       those of Raft and etcd; see `show'
  finished     the last request of a test of your program has ended; see `clients finish'
  messages-per-operation | median-latency | max-latency < LIMIT      of that test
  quiet        no request is open, and all running nodes have applied the same log
`on all' means all running nodes, and `on 3 nodes' exactly three of them.
`until' can also follow conditions over time:
  A for TIME   A has held that long without a break
  A while B    B holds, and A counts only what has begun since B does
  A then B     A has held, and B counts only what has begun since";

const LINKS: &str = "\
LINKS are `n1 n2' (both directions, between each two of the nodes), `n1 > n2' (one
direction), `n3' (all links of n3) or `all'.";

macro_rules! topics {
    ($($command:ident: $group:literal, $name:literal, [$($usage:literal),+], $summary:literal, $details:expr,
       [$($example:literal),*], [$($word:literal),*];)+) => {
        /// The commands of the lab and of its shell. Each has a topic, because this table defines both.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub(crate) enum CommandName {
            $($command,)+
        }

        pub(crate) const TOPICS: &[Topic] = &[$(
            Topic {
                command: CommandName::$command,
                name: $name,
                group: $group,
                usage: &[$($usage),+],
                summary: $summary,
                details: $details,
                examples: &[$($example),*],
                words: &[$($word),*],
            },
        )+];
    };
}

topics! {
    Kill: "nodes", "kill", ["kill NODES", "kill [-9|-STOP|-CONT] %JOB"], "crash nodes: memory and unsynced writes are lost",
        "Nodes are n1 n2 … (or n1,n2), leader, followers, all. `kill %1' interrupts a background job,\nas Ctrl-C does; with -9 the job cannot clean up. -STOP pauses its process, and -CONT continues it.", ["kill n3", "kill leader", "kill n1 n2", "kill all"], ["leader", "followers", "all"];
    Restart: "nodes", "restart", ["restart NODES"], "start stopped nodes",
        NODES, ["restart n3", "restart all"], ["all"];
    Pause: "nodes", "pause", ["pause NODES", "pause clients NODES"], "suspend nodes",
        "A paused node keeps its memory. Messages wait for it, and its clock keeps running.\n`clients' suspends the client programs at these nodes. Systems other than etcd have them.",
        ["pause leader"], ["leader", "followers", "all"];
    Resume: "nodes", "resume", ["resume NODES", "resume clients NODES"], "continue paused nodes", NODES, ["resume all"], ["all"];
    Disk: "nodes", "disk", ["disk NODES sync TIME..TIME|slow|full|ok|lies|honest"], "change how disks behave",
        "A node whose disk is full halts when it writes. A disk that lies confirms a write before it\nis synced. `ok' ends `full', `honest' ends `lies'; `slow' is sync 400ms..800ms.",
        ["disk n2 sync 10ms..30ms", "disk n2 slow", "disk n2 full", "disk n2 ok", "disk n2 lies", "disk n2 honest"],
        ["sync", "slow", "full", "ok", "lies", "honest", "all"];
    Wipe: "nodes", "wipe", ["wipe NODES"], "erase the disks of stopped nodes",
        "Nodes are n1 n2 … (or n1,n2), leader, followers, all. As in etcd, a member without its data does not start again while\nanother member can be asked: replace it with `etcdctl member remove' and `member add', and `restart' the node.",
        ["wipe n3"], ["all"];
    Restore: "nodes", "restore", ["restore FILE [NODES]"], "create a new cluster from a snapshot",
        "FILE comes from `etcdctl snapshot save', or was added to the page. The default is all stopped\nnodes. Their disks are erased first. `etcdutl snapshot restore' does the same for one node.\n`restart' starts the new cluster.",
        ["restore backup.db", "restore backup.db n1 n2 n3"], ["all"];
    Clock: "nodes", "clock", ["clock NODES rate +20%", "clock NODES jump 5s", "clock NODES fast|slow|right"], "change how clocks run",
        "A rate of +20% is 20% faster than real time; `fast' is +100%, `slow' -50% and `right' 0%.\nA clock can jump ahead by 1 to 1000 ticks.",
        ["clock n2 rate +20%", "clock n2 rate -5%", "clock n2 jump 5s", "clock n2 fast", "clock n2 right"],
        ["rate", "jump", "fast", "slow", "right", "all"];

    Partition: "network", "partition", ["partition NODES | NODES …", "partition leader-alone|minority|bridge|thirds"], "cut the links between groups, heal all others",
        "A node in two groups reaches both; a node in none is alone. `rest' is all other nodes.\n`minority' contains the leader; `bridge' has one node that reaches both sides.",
        ["partition n1 n2 | n3 n4 n5", "partition n1,n2|n3,n4,n5", "partition leader | rest", "partition n1 n2 n3 | n3 n4 n5",
        "partition minority"],
        ["leader", "rest", "leader-alone", "minority", "bridge", "thirds"];
    Cut: "network", "cut", ["cut NODE NODE", "cut NODE > NODE", "cut NODE"], "cut links: messages are lost",
        LINKS, ["cut n1 n2", "cut n1 > n2", "cut n1 -> n2", "cut n3", "cut leader > followers"],
        ["leader", "followers", "all"];
    Heal: "network", "heal", ["heal", "heal NODE NODE", "heal NODE > NODE"], "heal all links, or some",
        LINKS, ["heal", "heal n1 n2", "heal n1 > n2"], ["all", "leader", "followers"];
    Link: "network", "link", ["link LINKS latency 40ms..120ms [even|bell|long-tail]",
        "link LINKS loss|duplicate|reorder 5%", "link LINKS bandwidth 10kB/s|unlimited", "link LINKS slow|lossy"], "change how links behave",
        "`help cut' describes LINKS. `slow' is latency 500ms..1s, `lossy' is loss 30%.", ["link n1 n2 latency 40ms..120ms", "link n1 > n2 latency 40ms..120ms long-tail loss 5%",
        "link all loss 5%", "link n1 n2 duplicate 1%", "link n1 n2 reorder 2%", "link all bandwidth 10kB/s",
        "link n1 n2 slow"],
        ["slow", "lossy", "latency", "loss", "duplicate", "reorder", "bandwidth", "all", "leader", "followers"];
    Message: "network", "message", ["message NUMBER|from NODE deliver|drop|duplicate|delay TIME|hold|release"], "change the delivery of a message",
        "NUMBER is the event that sent the message; `messages' lists them. `from' names all\nmessages of a node that are under way.",
        ["message 812 deliver", "message 812 drop", "message 812 duplicate", "message 812 delay 2s",
        "message 812 hold", "message 812 release", "message from leader drop"], ["from", "deliver", "drop", "duplicate", "delay", "hold", "release"];
    Clients: "network", "clients", ["clients COUNT [keys K] [reads 50%] [serializable 10%] [think TIME..TIME|rate N/s] [timeout TIME]", "clients off", "clients finish"],
        "run clients that send requests", "Each client sends a request, waits for the response, thinks, and sends the next one. `rate' is\nthe limit for all clients together; responses take time, so the actual rate is lower.\nFor your own program, there are also `workload NAME', `topology NAME', `model NAME', `availability 99%' and\n`strict'. `clients finish' ends such a test with Maelstrom's final reads.",
        ["clients 3", "clients 3 keys 10 reads 50% think 200ms..2s", "clients 4 rate 10/s", "clients off"],
        ["off", "keys", "reads", "serializable", "think", "rate", "timeout"];

    Campaign: "raft", "campaign", ["campaign NODES"], "start an election now", NODES, ["campaign n2"], ["followers"];
    ElectionTimeout: "raft", "election-timeout", ["election-timeout NODES TICKS"], "set the election timeout for this term",
        "From election-ticks to 2 * election-ticks - 1: 10 to 19 by default.",
        ["election-timeout n2 15"], ["followers", "all"];
    Transfer: "raft", "transfer", ["transfer NODE"], "transfer leadership to a node", "", ["transfer n3"], [];
    Set: "raft", "set", ["set NODES SETTING VALUE …"], "change settings from the next start on",
        "Settings: pre-vote and check-quorum on|off, read-mode read-index|lease, election-ticks,\nheartbeat-ticks, snapshot-entries, catch-up-entries, max-inflight, max-message-size 1MiB,\nquota 64MiB, tick 100ms.\n`break RULE' lets the nodes break a rule of Raft or etcd, and `keep RULE' ends that. Rules:",
        ["set n2 pre-vote on", "set all check-quorum off", "set n2 read-mode lease", "set n2 snapshot-entries 100",
        "set n2 catch-up-entries 5", "set n2 max-inflight 64", "set n2 max-message-size 1MiB",
        "set all election-ticks 10 heartbeat-ticks 1", "set all break forget-vote", "set all keep forget-vote"],
        ["pre-vote", "check-quorum", "read-mode", "election-ticks", "heartbeat-ticks", "snapshot-entries",
        "catch-up-entries", "max-inflight", "max-message-size", "quota", "tick", "break", "keep", "on", "off", "read-index", "lease", "all"];
    Join: "raft", "join", ["join NODE"], "start a new node that waits to be added",
        "Its disk is empty, and it does nothing until a leader knows it as a member. A node of another\ncluster can join after `kill' and `wipe'.", ["join n6"], [];
    Member: "raft", "member", ["member add NODE [--learner] [on NODE]", "member remove|promote NODE [on NODE]",
        "member update NODE URL[,URL…] [on NODE]", "member list [on NODE]"],
        "change the members of the cluster, as in etcd",
        "The prompt's node receives the request, or the node after `on'. Add a node first, then start\nit with `join'. `update' changes the member list only: messages still reach the node.",
        ["member add n6", "member add n6 --learner", "member promote n6", "member remove n5 on n1",
        "member update n2 http://n2.example.org:2380", "member list"],
        ["add", "remove", "promote", "update", "list", "--learner", "on"];
    Reconfigure: "raft", "reconfigure", ["reconfigure NODES [learners NODES] [on NODE]"], "propose another set of voters",
        "All changes take effect together, by joint consensus if more than one voter changes. The\nleader proposes them, or the node after `on'.",
        ["reconfigure n3 n4 n5", "reconfigure n1 n2 n3 learners n4", "reconfigure n1 n2 on n3"], ["learners", "on", "all"];

    Run: "time", "run", ["run TIME"], "let time pass", "", ["run 3s", "run 500ms"], [];
    Step: "time", "step", ["step [COUNT] [event|message|role|commit|request|change] [within TIME]"], "let time pass until events have happened",
        "Events of the same instant are not separated. A step by message shows what each message sets\noff, and leaves out heartbeats. Without `within', the limit is 60 s.",
        ["step", "step 5", "step 3 message", "step role within 10s", "step 2 commits"],
        ["event", "message", "role", "commit", "request", "within"];
    Until: "time", "until", ["until CONDITION [within TIME]"], "let time pass until a condition holds", CONDITIONS,
        ["until leader", "until leader with majority", "until leader changes", "until no leader within 10s", "until commit >= 9 on n2",
        "until value /k = v on all and quiet", "until term > 3", "until request 7 answered", "until role n3 candidate",
        "until a promise is broken within 5s", "until event >= 900", "until time >= 30s",
        "until leaders >= 2", "until no leader for 5s", "until failed writes > 0 while no majority", "until no leader then leader"],
        ["leader", "no", "not", "event", "time", "term", "commit", "applied", "last", "synced", "snapshot", "revision", "role", "value",
        "request", "quiet", "a", "promise", "broken", "changes", "with", "majority", "on", "and", "within", "all", "is",
        "logged", "reaches", "running", "leaders", "candidates", "voters", "learners", "crashes", "elections", "writes", "reads",
        "ok", "failed", "lost", "old", "for", "while"];
    Expect: "time", "expect", ["expect CONDITION", "expect output [%JOB] TEXT", "expect exit STATUS"], "fail unless a condition holds now, or a client got this", CONDITIONS,
        ["expect leader n2", "expect not value /k = v on n2", "expect n3 is down", "expect revision >= 5 on all",
        "expect no promise is broken", "expect time < 1m", "expect output OK", "expect output %1 OK",
        "expect exit 0", "expect crashes <= 2", "expect old reads = 0", "expect logged /k = v on 3 nodes"],
        ["leader", "no", "not", "event", "time", "term", "commit", "applied", "last", "synced", "snapshot", "revision", "role", "value",
        "request", "quiet", "promise", "broken", "on", "and", "all", "is", "output", "exit",
        "logged", "majority", "reaches", "running", "leaders", "candidates", "voters", "learners", "crashes", "elections",
        "writes", "reads", "ok", "failed", "lost", "old"];

    Show: "looking", "show", ["show [KEY]"], "print the state of the nodes, or what they have of a key",
        "Without KEY, it also says which promises are kept. An object of Kubernetes is printed with its fields.", ["show", "show /shelf/4"], [];
    Log: "looking", "log", ["log NODE [COUNT]"], "print the last entries of a log", "", ["log n2", "log leader 5"], ["leader"];
    Messages: "looking", "messages", ["messages [COUNT]"], "print the messages in flight", "", ["messages", "messages 5"], [];
    Trace: "looking", "trace", ["trace [COUNT]"], "print the last events", "", ["trace", "trace 50"], [];
    Why: "looking", "why", ["why EVENT"], "print the causes of an event", "", ["why 12"], [];

    Sleep: "shell", "sleep", ["sleep SECONDS"], "wait in virtual time", "As GNU sleep: 0.5, 3, 2m.", [], [];
    Timeout: "shell", "timeout", ["timeout SECONDS COMMAND"], "end a command after a time, with status 124",
        "As GNU timeout: 2, 0.5, 1m. --preserve-status, -k and -s are accepted.", [], ["etcdctl", "until"];
    Retry: "shell", "retry", ["retry SECONDS COMMAND"], "run a command again until it succeeds",
        "For at most SECONDS, with 100 ms between two tries. What a failed try says is shown only if it\nis the last.", [], ["etcdctl", "expect"];
    Wait: "shell", "wait", ["COMMAND &", "wait [%JOB]"], "run a background job, and wait for its end",
        "Without %JOB, `wait' waits for all jobs. Jobs are numbered from 1, and no number\nis used again.", [], [];
    Jobs: "shell", "jobs", ["jobs"], "list the running background jobs", "", [], [];
    Fg: "shell", "fg", ["fg [%JOB]"], "wait for a background job", "", [], [];
    Clear: "shell", "clear", ["clear"], "empty this console", "", ["clear"], [];
    Help: "shell", "help", ["help [COMMAND]"], "print this list, or more about a command", "", ["help", "help cut"], [];
}

impl CommandName {
    /// Whether it takes `|`, `>` and `<` as arguments.
    pub(crate) fn takes_symbols(self) -> bool {
        matches!(
            self,
            Self::Partition | Self::Cut | Self::Heal | Self::Link | Self::Until | Self::Expect
        )
    }
}

/// The help for `etcdctl`, above the lab's own commands.
const ETCDCTL: &str = "\
etcdctl put KEY VALUE       write a key
etcdctl get KEY             read a key (--prefix, --rev N, --consistency=s, …)
etcdctl del KEY             delete a key
etcdctl watch KEY &         print changes in the background; `kill %1' ends it
etcdctl --help              all commands: txn, lease, lock, elect, member, …
etcdctl COMMAND --help      the arguments and flags of a command
etcdctl --endpoints n2 …    send the request to another node
";

/// The commands that take a time, and then another command.
pub(crate) const RUN_ANOTHER: [&str; 2] = ["timeout", "retry"];

/// The width of the first column of `help`.
const WIDTH: usize = 26;

/// The help for the client programs of a system.
fn programs(system: SystemId) -> &'static str {
    match system {
        SystemId::Etcd => ETCDCTL,
        _ => systems::info(system).help,
    }
}

/// Whether a command exists only for etcd's members.
fn is_about_raft(topic: &Topic) -> bool {
    topic.command == CommandName::Restore || topic.group == "raft"
}

/// The commands that a system has.
pub(super) fn topics(system: SystemId) -> impl Iterator<Item = &'static Topic> {
    let topics = TOPICS.iter();
    topics.filter(move |topic| system == SystemId::Etcd || !is_about_raft(topic))
}

/// `help`.
pub(crate) fn list(system: SystemId) -> String {
    let mut text = programs(system).to_owned();
    let mut group = "";
    for topic in topics(system) {
        if topic.group != group {
            group = topic.group;
            text.push('\n');
        }
        let short = topic.usage[0];
        let short = if short.chars().count() <= WIDTH {
            short.to_owned()
        } else {
            format!("{} …", topic.name)
        };
        let _ = writeln!(text, "{short:WIDTH$}  {}", topic.summary);
    }
    text.push_str("\n`help COMMAND' describes a command.");
    text
}

/// `help COMMAND`.
pub(crate) fn about(system: SystemId, name: &str) -> Option<String> {
    let is_client = match system {
        SystemId::Etcd => name == "etcdctl",
        _ => systems::info(system).programs.contains(&name),
    };
    if is_client {
        return Some(programs(system).to_owned());
    }
    let topic = topic(name)?;
    let mut text = String::new();
    for usage in topic.usage {
        let _ = writeln!(text, "{usage}");
    }
    let _ = writeln!(text, "  {}", topic.summary);
    if !topic.details.is_empty() {
        let _ = writeln!(text, "\n{}", topic.details);
    }
    if topic.command == CommandName::Set {
        let lines = BrokenRule::ALL.chunks(6).map(|rules| {
            let names: Vec<&str> = rules.iter().map(|rule| rule.name()).collect();
            names.join(", ")
        });
        let _ = writeln!(text, "{}.", lines.collect::<Vec<_>>().join(",\n"));
    }
    if !topic.examples.is_empty() {
        let _ = writeln!(text, "\nFor example:");
    }
    for example in topic.examples {
        let _ = writeln!(text, "  {example}");
    }
    Some(text)
}

/// Whether a line starts a client program of a system: its first word is no command of the lab or the shell.
#[must_use]
pub fn is_client_line(system: SystemId, line: &str) -> bool {
    let name = command_name(line);
    !name.is_empty() && topics(system).all(|topic| topic.name != name)
}

/// The name of the command of a line, also if `timeout` or `retry` runs it.
#[must_use]
pub fn command_name(line: &str) -> &str {
    let mut words = line.split_whitespace().peekable();
    while words.next_if(|word| RUN_ANOTHER.contains(word)).is_some() {
        words.next();
    }
    words.next().unwrap_or_default()
}

pub(crate) fn topic(name: &str) -> Option<&'static Topic> {
    TOPICS.iter().find(|topic| topic.name == name)
}
