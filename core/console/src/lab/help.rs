//! The texts of `help`, and the words that completion offers.

use std::fmt::Write as _;

use glassraft_base::BrokenRule;
use glassraft_run::systems;
use glassraft_world::SystemKind;
use glassraft_world::orders::PaperRule;

use crate::shell::grammar::Line;

/// The help for a command.
#[derive(Debug)]
pub(crate) struct Topic {
    pub(crate) command: CommandName,
    pub(crate) name: &'static str,
    /// The heading under which `help` lists the command.
    group: &'static str,
    usage: &'static [&'static str],
    summary: &'static str,
    details: &'static str,
    /// Valid lines. The tests parse them.
    pub(crate) examples: &'static [&'static str],
    /// The words that completion offers as arguments, besides nodes.
    pub(crate) words: &'static [&'static str],
}

const NODES: &str =
    "NODES is a list such as n1 n2 (or n1,n2), or one of leader, followers and all.";

const CONDITIONS: &str = "\
You can combine conditions with `and' and negate them with `not':
  leader | leader NODE | no leader | leader changes
  leader with majority                             a leader that a majority still follows
  term | commit | applied | first | last | synced | snapshot | revision   (or: commit index, …)
      = != > >= < <= NUMBER [on NODE|leader|all]   without `on', the highest value on any node
  next-index NODE | match-index NODE               the leader's nextIndex or matchIndex for NODE
      = != > >= < <= NUMBER [on NODE]              without `on', the leader with the highest term
  logs = LOG … | log NODE = LOG [from INDEX]       the terms of the entries: 1124, [9,10], - (empty) or ? (any)
  members = NODES [+ NODES] [on …] | joint [on …]  a configuration (old + new), by default the leader's
  rejections [of NODE] = != > >= < <= NUMBER       AppendEntries that have failed the consistency check
  event = != > >= < <= NUMBER                      the latest event, numbered as in `trace'
  time = != > >= < <= TIME                         the time since the start of the run
  NODE is up|down|paused|removed|ROLE              role NODE ROLE
  value KEY = VALUE [on NODE|leader|all]           value KEY missing [on …]
  logged KEY = VALUE [on …]                        the write is in a log on disk, committed or not
  majority | no majority | NODE reaches majority   ignoring paused nodes, and links that deliver nothing
  NODE has caught up                               it has applied every committed entry
  running | leaders | candidates | voters | learners = != > >= < <= NUMBER
  crashes [of NODE] | elections | [ok|completed|failed|lost] writes | [ok|completed|failed|stale] reads
      = != > >= < <= NUMBER                        so far; also `writes of VALUE', `reads at NODE'
  request NUMBER answered
  a property is violated | no property is violated       any checked property; see `show'
  finished     the last request in a test of your program has ended; see `clients finish'
  messages-per-operation | median-latency | max-latency < LIMIT      as measured in that test
  quiet        no request is pending, and all running nodes have applied the same log
`on all' means on all running nodes, and `on 3 nodes' means on exactly three of them.
`failed' counts both errors and timeouts, and a write that timed out may still take effect.
`until' also accepts conditions that span time:
  A for TIME   A has held continuously for that long
  A while B    both hold, and A counts only what began after B became true
  A then B     first A holds, then B, which counts only what began after that";

const LINKS: &str = "\
LINKS is `n1 n2' (both directions between every pair of the listed nodes), `n1 > n2' (one
direction), `n3' (all of n3's links) or `all'.";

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
    Kill: "nodes", "kill", ["kill NODES", "kill NODES between-writes", "kill [-9|-STOP|-CONT] %JOB"], "crash nodes, which lose memory and unsynced writes",
        "NODES is a list such as n1 n2 (or n1,n2), or one of leader, followers and all.\n\
         With `between-writes' (system Raft), a node crashes when it has saved its next snapshot, whether\n\
         its own or the leader's, but has not yet shortened its log.\n\
         `kill %1' interrupts a background job, like Ctrl-C. With -9, the job has no chance to clean up.\n\
         -STOP pauses the job and -CONT resumes it.", ["kill n3", "kill leader", "kill n1 n2", "kill all"], ["leader", "followers", "all"];
    Restart: "nodes", "restart", ["restart NODES"], "start stopped nodes",
        NODES, ["restart n3", "restart all"], ["all"];
    Pause: "nodes", "pause", ["pause NODES", "pause clients NODES"], "suspend nodes",
        "A paused node keeps its memory, and its clock keeps running. Incoming messages are queued.\n\
         `pause clients' suspends the client programs at these nodes instead (not available for etcd).",
        ["pause leader"], ["leader", "followers", "all"];
    Resume: "nodes", "resume", ["resume NODES", "resume clients NODES"], "resume paused nodes", NODES, ["resume all"], ["all"];
    Disk: "nodes", "disk", ["disk NODES sync TIME..TIME|slow|full|ok|lies|honest"], "change how disks behave",
        "A node halts if it tries to write to a `full' disk; `ok' frees the space again. A disk that\n\
         `lies' reports writes as synced before they are durable; `honest' undoes this. `slow' is short\n\
         for sync 400ms..800ms.",
        ["disk n2 sync 10ms..30ms", "disk n2 slow", "disk n2 full", "disk n2 ok", "disk n2 lies", "disk n2 honest"],
        ["sync", "slow", "full", "ok", "lies", "honest", "all"];
    Wipe: "nodes", "wipe", ["wipe NODES"], "erase the disks of stopped nodes",
        "NODES is a list such as n1 n2 (or n1,n2), or one of leader, followers and all.\n\
         As in etcd, a member that has lost its data refuses to start if it can reach another member.\n\
         Replace it with `etcdctl member remove' and `member add', then `restart' the node.",
        ["wipe n3"], ["all"];
    Restore: "nodes", "restore", ["restore FILE [NODES]"], "create a new cluster from a snapshot",
        "FILE is a snapshot that you saved with `etcdctl snapshot save' or added to the app. NODES\n\
         defaults to all stopped nodes, and their disks are erased first. Afterwards, start the new\n\
         cluster with `restart'. To restore one node at a time, use `etcdutl snapshot restore'.",
        ["restore backup.db", "restore backup.db n1 n2 n3"], ["all"];
    Clock: "nodes", "clock", ["clock NODES rate +20%", "clock NODES jump 5s", "clock NODES fast|slow|right"], "change how clocks run",
        "At a rate of +20%, a clock runs 20% faster than true time. `fast' means +100%, `slow' -50% and\n\
         `right' 0%. A clock can also jump forward by 1 to 1000 ticks.",
        ["clock n2 rate +20%", "clock n2 rate -5%", "clock n2 jump 5s", "clock n2 fast", "clock n2 right"],
        ["rate", "jump", "fast", "slow", "right", "all"];

    Partition: "network", "partition", ["partition NODES | NODES …", "partition leader-alone|minority|bridge|thirds"], "partition the network into groups of nodes",
        "Links between groups are cut, and all other links are healed. A node listed in two groups can\n\
         reach both, and a node that is not listed is isolated. `rest' stands for all remaining nodes.\n\
         `minority' puts the leader on the smaller side, and `bridge' leaves one node connected to both.",
        ["partition n1 n2 | n3 n4 n5", "partition n1,n2|n3,n4,n5", "partition leader | rest", "partition n1 n2 n3 | n3 n4 n5",
        "partition minority"],
        ["leader", "rest", "leader-alone", "minority", "bridge", "thirds"];
    Cut: "network", "cut", ["cut NODE NODE", "cut NODE > NODE", "cut NODE"], "cut links, so that their messages are lost",
        LINKS, ["cut n1 n2", "cut n1 > n2", "cut n1 -> n2", "cut n3", "cut leader > followers"],
        ["leader", "followers", "all"];
    Heal: "network", "heal", ["heal", "heal NODE NODE", "heal NODE > NODE"], "heal all links, or the given ones",
        LINKS, ["heal", "heal n1 n2", "heal n1 > n2"], ["all", "leader", "followers"];
    Link: "network", "link", ["link LINKS latency 40ms..120ms [even|bell|long-tail]",
        "link LINKS loss|duplicate|reorder 5%", "link LINKS bandwidth 10kB/s|unlimited", "link LINKS slow|lossy"], "change how links behave",
        "See `help cut' for LINKS. `slow' is short for latency 500ms..1s, and `lossy' for loss 30%.", ["link n1 n2 latency 40ms..120ms", "link n1 > n2 latency 40ms..120ms long-tail loss 5%",
        "link all loss 5%", "link n1 n2 duplicate 1%", "link n1 n2 reorder 2%", "link all bandwidth 10kB/s",
        "link n1 n2 slow"],
        ["slow", "lossy", "latency", "loss", "duplicate", "reorder", "bandwidth", "all", "leader", "followers"];
    Message: "network", "message", ["message NUMBER|from NODE deliver|drop|duplicate|delay TIME|hold|release", "message held NODE > NODE [RANK] release|drop",
        "message next NODE > NODE hold [COPIES]"], "interfere with a message in flight",
        "NUMBER is the event that sent the message, as listed by `messages'. `from NODE' selects all of\n\
         that node's messages in flight, and `held' one of those that are held on a link, by default the\n\
         oldest. In the system Raft, `next' holds a message as soon as it is sent, and each of its\n\
         copies can be released separately.",
        ["message 812 deliver", "message 812 drop", "message 812 duplicate", "message 812 delay 2s",
        "message 812 hold", "message 812 release", "message from leader drop"], ["from", "held", "next", "deliver", "drop", "duplicate", "delay", "hold", "release"];
    Clients: "network", "clients", ["clients COUNT [keys K] [reads 50%] [serializable 10%] [think TIME..TIME|rate N/s] [timeout TIME]", "clients off", "clients finish"],
        "run clients that send requests", "Each client sends a request, waits for the response, and pauses for its think time before it\n\
         sends the next. `rate' is an upper limit for all clients together; the actual rate is lower\n\
         because responses take time.\n\
         When you test your own program, you can also give `workload NAME', `topology NAME', `model NAME',\n\
         `availability 99%' and `strict'. `clients finish' ends the test with Maelstrom's final reads.",
        ["clients 3", "clients 3 keys 10 reads 50% think 200ms..2s", "clients 4 rate 10/s", "clients off"],
        ["off", "keys", "reads", "serializable", "think", "rate", "timeout"];

    Campaign: "raft", "campaign", ["campaign NODES"], "start an election now", NODES, ["campaign n2"], ["followers"];
    ElectionTimeout: "raft", "election-timeout", ["election-timeout NODES TICKS", "election-timeout NODES TIME..TIME|default", "election-timeout NODES TIME[,TIME…]|random [NODES TIME …]"], "set election timeouts",
        "TICKS must be between election-ticks and 2 * election-ticks - 1, which is 10 to 19 by default,\n\
         and applies to the current term. In the system Raft, a TIME restarts the timer and applies until\n\
         you say `random', as in `election-timeout n2 160ms n3 190ms'. Further times after commas are for\n\
         the node's later elections.\n\
         A range restarts the timer, and each term draws its timeout from it until you say `default'.",
        ["election-timeout n2 15", "election-timeout all 150ms..300ms"], ["followers", "all"];
    Transfer: "raft", "transfer", ["transfer NODE"], "transfer leadership to a node", "", ["transfer n3"], [];
    Set: "raft", "set", ["set NODES SETTING VALUE …"], "change settings, effective at the next restart",
        "The settings are pre-vote on|off, check-quorum on|off, read-mode read-index|lease,\n\
         election-ticks, heartbeat-ticks, snapshot-entries, catch-up-entries, max-inflight,\n\
         max-message-size 1MiB, quota 64MiB and tick 100ms.\n\
         `break RULE' makes the nodes break a rule of Raft or etcd, and `keep RULE' enforces it again.\n\
         RULE is one of:",
        ["set n2 pre-vote on", "set all check-quorum off", "set n2 read-mode lease", "set n2 snapshot-entries 100",
        "set n2 catch-up-entries 5", "set n2 max-inflight 64", "set n2 max-message-size 1MiB",
        "set all election-ticks 10 heartbeat-ticks 1", "set all break forget-vote", "set all keep forget-vote"],
        ["pre-vote", "check-quorum", "read-mode", "election-ticks", "heartbeat-ticks", "snapshot-entries",
        "catch-up-entries", "max-inflight", "max-message-size", "quota", "tick", "break", "keep", "on", "off", "read-index", "lease", "all"];
    Join: "raft", "join", ["join NODE"], "start a new node that waits to be added",
        "The node starts with an empty disk and stays idle until a leader adds it as a member. A node\n\
         from another cluster can join after `kill' and `wipe'.", ["join n6"], [];
    Member: "raft", "member", ["member add NODE [--learner] [on NODE]", "member remove|promote NODE [on NODE]",
        "member update NODE URL[,URL…] [on NODE]", "member list [on NODE]"],
        "change the cluster's membership, as in etcd",
        "The request goes to the node after `on', or by default to the node in the prompt. Add a node\n\
         first, then start it with `join'. `update' changes only the member list, so messages still\n\
         reach the node.",
        ["member add n6", "member add n6 --learner", "member promote n6", "member remove n5 on n1",
        "member update n2 http://n2.example.org:2380", "member list"],
        ["add", "remove", "promote", "update", "list", "--learner", "on"];
    Reconfigure: "raft", "reconfigure", ["reconfigure NODES [learners NODES] [on NODE]"], "propose a new set of voters",
        "All changes take effect together, through joint consensus if more than one voter changes. They\n\
         are proposed by the node after `on', or by default by the leader.",
        ["reconfigure n3 n4 n5", "reconfigure n1 n2 n3 learners n4", "reconfigure n1 n2 on n3"], ["learners", "on", "all"];

    SetRaft: "paper", "set", ["set [SETTING VALUE …]"], "change the cluster's settings, or print them",
        "The settings apply to all nodes at once:\n\
         \x20 no-op on|off               a new leader appends a no-op entry\n\
         \x20 fast-back-up on|off        a rejection carries XTerm, XIndex and XLen, so the leader skips whole terms\n\
         \x20 max-entries N|unlimited    the number of entries in one AppendEntries\n\
         \x20 timers on|off              without timers, only `stand' and `campaign' start elections\n\
         \x20 sending on|off             without it, a leader sends only when you use `replicate'\n\
         \x20 manual on|off              `on' turns both timers and sending off\n\
         \x20 members NODES              the initial configuration, before the first election; other nodes wait\n\
         \x20 snapshot-entries N|off     a node takes a snapshot whenever it has applied N more entries\n\
         \x20 read-mode log|read-index   with read-index, the leader answers `get' without a log entry\n\
         \x20 heartbeat TIME|default     the interval between heartbeats\n\
         \x20 break RULE[,RULE …]        the nodes get a rule wrong\n\
         \x20 keep RULE[,RULE …]|all     they follow it again\n\
         RULE is one of:",
        ["set", "set no-op on", "set fast-back-up on max-entries 1", "set max-entries unlimited", "set manual on",
        "set break vote-for-longest-log", "set keep all", "set members n1 n2 n3", "set snapshot-entries 5",
        "set read-mode read-index", "set heartbeat 50ms"],
        ["no-op", "fast-back-up", "max-entries", "timers", "sending", "manual", "break", "keep", "all", "on", "off", "unlimited",
        "members", "snapshot-entries", "read-mode", "read-index", "log", "heartbeat", "default"];
    Stand: "paper", "stand", ["stand NODE [term N] [asks NODES|nobody]"], "hold an election, and wait for the votes",
        "The node times out until it reaches term N, by default the next term that no node has seen. With\n\
         `asks', its other vote requests are lost. Use `set manual on' so that nothing else happens.",
        ["stand n2", "stand n2 term 4 asks n3 n4", "stand n2 asks nobody"], ["term", "asks", "nobody"];
    Propose: "paper", "propose", ["propose [NODE] [COUNT]", "propose NODE rival"], "make the leader append entries, without a client",
        "NODE defaults to the leader with the highest term, and COUNT to 1. The command waits until the\n\
         entries are on the leader's disk. Their commands follow from index and term, but `rival' appends\n\
         one entry with a different command, which matters if a term has two leaders.", ["propose", "propose 3", "propose leader 2"], ["leader"];
    Replicate: "paper", "replicate", ["replicate [NODE >] NODES [through INDEX] [once]"], "make the leader send entries, and wait for the replies",
        "The leader sends AppendEntries until NODES have its log up to INDEX, by default to its end. With\n\
         `once', it sends only one message to each. `through 0' sends a heartbeat. A node that needs\n\
         entries which the leader has discarded receives InstallSnapshot. A node outside the configuration\n\
         catches up without a vote.",
        ["replicate followers", "replicate n2 n3 once", "replicate leader > n2 n3 through 0"], ["followers", "leader", "through", "once"];
    ReconfigureRaft: "paper", "reconfigure", ["reconfigure NODES [on NODE]"], "change the members by joint consensus",
        "The leader, or the one after `on', appends the joint configuration of the old members and NODES.\n\
         Once that is committed, it appends the new configuration by itself. Each node uses the latest\n\
         configuration in its log, whether or not it is committed.",
        ["reconfigure n3 n4 n5", "reconfigure n1 n2 on n1"], ["on", "all"];
    MemberRaft: "paper", "member", ["member add|remove NODE [on NODE]", "member list [on NODE]"], "add or remove one member, or list the configurations",
        "A single-server change needs no joint configuration, but the leader must have committed an entry\n\
         of its own term, and the previous change. The nodes of a run are fixed, so use `set members' to\n\
         begin with only some of them.",
        ["member add n4", "member remove leader", "member list"], ["add", "remove", "list", "on", "leader"];
    Snapshot: "paper", "snapshot", ["snapshot NODES [through INDEX] [crash]"], "replace applied entries with a snapshot",
        "INDEX defaults to the node's lastApplied. With `crash', the node crashes after it has saved the\n\
         snapshot and before it has shortened its log.",
        ["snapshot leader", "snapshot n1 n2 through 3", "snapshot n2 crash"], ["leader", "followers", "all", "through", "crash"];
    Defer: "paper", "defer", ["defer NODES applying after INDEX|committing|finishing|nothing"], "let nodes put off a duty",
        "The paper does not say how soon a node applies entries, advances its commitIndex as leader, or\n\
         finishes joint consensus by appending the new configuration. This command stops a node before\n\
         such a duty, until you say `nothing'.",
        ["defer n2 applying after 3", "defer leader committing", "defer all nothing"],
        ["applying", "after", "committing", "finishing", "nothing", "leader", "all"];
    Hand: "paper", "hand", ["hand NODE AppendEntries [from NODE] [term N] [prevLogIndex N] [prevLogTerm N] [entries TERMS] [leaderCommit N]",
        "hand NODE RequestVote [from NODE] [term N] [lastLogIndex N] [lastLogTerm N]",
        "hand NODE InstallSnapshot [from NODE] [term N] [lastIncludedIndex N] [lastIncludedTerm N]"], "give a node a message, and print its answer",
        "TERMS are the terms of the entries, such as 224 or [9,10]. Fields that you leave out come from\n\
         the sender's state, and the sender defaults to the leader or a candidate. The message arrives at\n\
         once, and the answer travels to the sender as usual. A message that no correct node would send\n\
         can violate Raft's properties.",
        ["hand n2 AppendEntries prevLogIndex 2 prevLogTerm 1 entries 22", "hand n2 RequestVote from n3 term 5 lastLogIndex 4 lastLogTerm 2",
        "hand n2 InstallSnapshot lastIncludedIndex 3 lastIncludedTerm 2"],
        ["AppendEntries", "RequestVote", "from", "term", "prevLogIndex", "prevLogTerm", "entries", "leaderCommit", "lastLogIndex", "lastLogTerm",
        "InstallSnapshot", "lastIncludedIndex", "lastIncludedTerm"];

    Run: "time", "run", ["run TIME"], "advance simulated time", "", ["run 3s", "run 500ms"], [];
    Step: "time", "step", ["step [COUNT] [event|message|role|commit|request|change] [within TIME]"], "advance to the next event, or by COUNT events",
        "Events at the same instant are never split across steps. Stepping by message skips heartbeats\n\
         and shows what each message triggers. Without `within', the command gives up after 60 s.",
        ["step", "step 5", "step 3 message", "step role within 10s", "step 2 commits"],
        ["event", "message", "role", "commit", "request", "within"];
    Until: "time", "until", ["until CONDITION [within TIME]"], "advance until a condition holds", CONDITIONS,
        ["until leader", "until leader with majority", "until leader changes", "until no leader within 10s", "until commit >= 9 on n2",
        "until value /k = v on all and quiet", "until term > 3", "until request 7 answered", "until role n3 candidate",
        "until a property is violated within 5s", "until event >= 900", "until time >= 30s",
        "until leaders >= 2", "until no leader for 5s", "until failed writes > 0 while no majority", "until no leader then leader",
        "until next-index n3 = 5", "until rejections of n3 >= 1", "until log n2 = 1124", "until members = n3 n4 n5"],
        ["leader", "no", "not", "event", "time", "term", "commit", "applied", "last", "synced", "snapshot", "revision", "role", "value",
        "request", "quiet", "a", "property", "violated", "changes", "with", "majority", "on", "and", "within", "all", "is",
        "logged", "reaches", "running", "leaders", "candidates", "voters", "learners", "crashes", "elections", "writes", "reads",
        "ok", "completed", "failed", "lost", "stale", "for", "while", "next-index", "match-index", "rejections", "log", "logs",
        "first", "members", "joint"];
    Expect: "time", "expect", ["expect CONDITION", "expect output [%JOB] TEXT", "expect exit STATUS"], "check a condition, or a client's output or exit status", CONDITIONS,
        ["expect leader n2", "expect not value /k = v on n2", "expect n3 is down", "expect revision >= 5 on all",
        "expect no property is violated", "expect time < 1m", "expect output OK", "expect output %1 OK",
        "expect exit 0", "expect crashes <= 2", "expect stale reads = 0", "expect logged /k = v on 3 nodes",
        "expect match-index n3 >= 4 on n1", "expect rejections = 0", "expect logs = 124 12 - ? 13",
        "expect members = n1 n2 n3 + n3 n4 n5 on n4", "expect not joint"],
        ["leader", "no", "not", "event", "time", "term", "commit", "applied", "last", "synced", "snapshot", "revision", "role", "value",
        "request", "quiet", "property", "violated", "on", "and", "all", "is", "output", "exit",
        "logged", "majority", "reaches", "running", "leaders", "candidates", "voters", "learners", "crashes", "elections",
        "writes", "reads", "ok", "completed", "failed", "lost", "stale", "next-index", "match-index", "rejections", "log", "logs",
        "first", "members", "joint"];

    Show: "looking", "show", ["show [KEY]", "show --progress", "show --logs"], "print each node's state, or its value for a key",
        "Without KEY, it also reports any violated properties, in the line labelled `promises'.\n\
         A Kubernetes object is printed field by field. --progress prints the nextIndex and matchIndex\n\
         that each leader of Raft, etcd or Consul keeps for its peers. --logs prints the logs as a\n\
         table, from which you can start a new run.",
        ["show", "show /shelf/4", "show --progress", "show --logs"], ["--progress", "--logs"];
    Log: "looking", "log", ["log NODE [COUNT]"], "print the last entries of a node's log", "", ["log n2", "log leader 5"], ["leader"];
    Messages: "looking", "messages", ["messages [COUNT]"], "print the messages in flight", "", ["messages", "messages 5"], [];
    Trace: "looking", "trace", ["trace [COUNT]"], "print the most recent events", "", ["trace", "trace 50"], [];
    Why: "looking", "why",
        ["why leader", "why vote NODE", "why entry INDEX [on NODE]", "why request [NUMBER]", "why value KEY on NODE", "why EVENT"],
        "explain the present state, or print the chain of causes behind an event",
        "The answer comes first, and then a line for each node concerned, with the repair that would help.\n\
         Without a node, an entry is that of the most up-to-date log. Without a number, a request is the\n\
         latest. `trace' shows the numbers of events and of requests to etcd. In the other systems, the\n\
         commands of all clients are counted from 1.",
        ["why leader", "why vote n2", "why entry 1", "why 12"], ["leader", "vote", "entry", "request", "value", "on"];

    Sleep: "shell", "sleep", ["sleep SECONDS"], "wait in simulated time", "Durations are written as for GNU sleep, such as 0.5, 3 or 2m.", [], [];
    Timeout: "shell", "timeout", ["timeout SECONDS COMMAND"], "run a command with a time limit (exit status 124)",
        "Durations are written as for GNU timeout, such as 2, 0.5 or 1m. The options --preserve-status,\n\
         -k and -s are accepted.", [], ["etcdctl", "until"];
    Retry: "shell", "retry", ["retry SECONDS COMMAND"], "repeat a command until it succeeds",
        "Retries for at most SECONDS, with 100 ms between attempts, and shows an error only if the last\n\
         attempt fails. A write that timed out may still commit, so retrying can apply it twice.", [], ["etcdctl", "expect"];
    Wait: "shell", "wait", ["COMMAND &", "wait [%JOB]"], "run a job in the background, or wait for it",
        "Without %JOB, `wait' waits for all jobs. Jobs are numbered from 1, and numbers are never reused.", [], [];
    Jobs: "shell", "jobs", ["jobs"], "list the running background jobs", "", [], [];
    Fg: "shell", "fg", ["fg [%JOB]"], "wait for a background job", "", [], [];
    Clear: "shell", "clear", ["clear"], "clear this console", "", ["clear"], [];
    Help: "shell", "help", ["help [COMMAND]"], "print this list, or the details of a command", "", ["help", "help cut"], [];
}

impl CommandName {
    /// Whether the command takes `|`, `>` and `<` as arguments.
    pub(crate) fn takes_symbols(self) -> bool {
        matches!(
            self,
            Self::Partition
                | Self::Cut
                | Self::Heal
                | Self::Link
                | Self::Message
                | Self::Until
                | Self::Expect
                | Self::Replicate
        )
    }

    /// Whether only the paper's Raft can run the command, although no other system has a use for its name.
    pub(crate) fn is_only_for_raft(self) -> bool {
        matches!(
            self,
            Self::Stand | Self::Propose | Self::Replicate | Self::Hand
        )
    }
}

/// The help for `etcdctl`, above the lab's own commands.
const ETCDCTL: &str = "\
etcdctl put KEY VALUE       write a key
etcdctl get KEY             read a key (--prefix, --rev N, --consistency=s, …)
etcdctl del KEY             delete a key
etcdctl watch KEY &         print changes in the background; stop with `kill %1'
etcdctl --help              list all commands: txn, lease, lock, elect, member, …
etcdctl COMMAND --help      show a command's arguments and flags
etcdctl --endpoints n2 …    send the request to another node
etcdutl snapshot restore …  turn a snapshot into a data directory
etcd --data-dir DIR …       start a member; `etcd --help' lists the flags
systemctl stop etcd         stop this node's etcd; also start, restart and status
ls, mkdir, mv, cp, rm       manage snapshots and data directories
";

/// `help shell`.
const SHELL: &str = "\
A; B   A && B   A || B      run B after A, only if A succeeds, or only if it fails
NAME=VALUE   $NAME   $?     use variables; without quotes, a value is split into words
$(COMMAND)   $((rev - 1))   insert a command's output, or the result of a calculation
COMMAND | FILTER            filter with grep, egrep, head, tail, wc, or jq and a path
>/dev/null   2>&1           discard output, or join errors to it
sudo   env   sh -c '…'      run a command with other variables
docker exec NAME COMMAND    run a command at a node; also docker compose exec and kubectl exec

Loops, conditionals, functions, wildcards and redirection to files are not simulated.";

/// The commands that take a time, and then another command.
pub(crate) const RUN_ANOTHER: [&str; 2] = ["timeout", "retry"];

/// The width of the first column of `help`.
const WIDTH: usize = 26;

/// The help for the client programs of a system.
fn programs(system: SystemKind) -> &'static str {
    match system {
        SystemKind::Etcd => ETCDCTL,
        _ => systems::info(system).help,
    }
}

fn has(system: SystemKind, topic: &Topic) -> bool {
    match (topic.command, topic.group) {
        (CommandName::Campaign | CommandName::ElectionTimeout, _) => {
            matches!(system, SystemKind::Etcd | SystemKind::Raft)
        }
        (CommandName::Restore, _) | (_, "raft") => system == SystemKind::Etcd,
        (_, "paper") => system == SystemKind::Raft,
        _ => true,
    }
}

/// The commands that a system has.
pub(super) fn topics(system: SystemKind) -> impl Iterator<Item = &'static Topic> {
    let topics = TOPICS.iter();
    topics.filter(move |topic| has(system, topic))
}

/// The command that a system's console takes a name for, if only to explain that it belongs to another system.
pub(super) fn recognised(system: SystemKind, name: &str) -> Option<&'static Topic> {
    let mut named = TOPICS.iter().filter(|topic| topic.name == name);
    named.find(|topic| has(system, topic) || topic.command.is_only_for_raft())
}

/// `help`.
pub(crate) fn list(system: SystemKind) -> String {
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
    let _ = writeln!(
        text,
        "{:WIDTH$}  explain pipes, variables and wrappers",
        "help shell"
    );
    text.push_str("\nType `help COMMAND' for details.");
    text
}

/// `help COMMAND`.
pub(crate) fn about(system: SystemKind, name: &str) -> Option<String> {
    let is_client = match system {
        SystemKind::Etcd => ["etcd", "etcdctl", "etcdutl"].contains(&name),
        _ => systems::info(system).programs.contains(&name),
    };
    if is_client {
        return Some(programs(system).to_owned());
    }
    if name == "shell" {
        return Some(SHELL.to_owned());
    }
    let any = || TOPICS.iter().find(|topic| topic.name == name);
    let topic = recognised(system, name).or_else(any)?;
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
    if topic.command == CommandName::SetRaft {
        for change in PaperRule::ALL.iter().flat_map(|rule| rule.changes()) {
            let _ = writeln!(text, "  {:30} {}", change.name(), change.label());
        }
    }
    if !topic.examples.is_empty() {
        let _ = writeln!(text, "\nExamples:");
    }
    for example in topic.examples {
        let _ = writeln!(text, "  {example}");
    }
    Some(text)
}

/// Whether a line starts a client program of a system: one of its commands is not one of the lab or the shell.
#[must_use]
pub fn is_client_line(system: SystemKind, line: &str) -> bool {
    is_client(system, line) || commands(line).iter().any(|it| is_client(system, it))
}

/// Whether the last command of a line, whose exit status the line has, starts a client program.
#[must_use]
pub fn ends_with_client(system: SystemKind, line: &str) -> bool {
    let is_for_session = systems::info(system).split_line.is_some() && is_client(system, line);
    is_for_session || is_client(system, commands(line).last().map_or(line, String::as_str))
}

fn commands(line: &str) -> Vec<String> {
    Line::parse(line).map_or_else(|_| Vec::new(), |parsed| parsed.texts())
}

fn is_client(system: SystemKind, line: &str) -> bool {
    let name = command_name(line)
        .split([';', '&', '|'])
        .next()
        .unwrap_or_default();
    name.starts_with(|first| first != '#') && recognised(system, name).is_none()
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
