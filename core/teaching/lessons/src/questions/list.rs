//! The questions, each with its name, its needs and its script.
//!
//! A script that needs a leader begins when the cluster has settled. `cast.rs` explains the names in braces.

use glassraft_world::SystemKind;

use super::outcome::Preparation;
use super::point::Point;
use super::voters::Need::{
    self, Answering, Connections, Crashed, Cut, Leader, Not, OtherDelay, OtherLoss, OtherTimeouts,
    OtherTiming, Outnumbered, Outsider, OwnEntry, Paused, PlainElections, Removable, Room, Running,
    Spare, Steady, SyncsFirst, System, Value, Working,
};
use Step::{AddNewcomer, Expect, If, Line, RemoveLeader, Repeat, Settle, Show, Tell};

/// A step of a script.
#[derive(Clone, Copy, Debug)]
pub(super) enum Step {
    /// A line of the console, typed at the current leader unless it has a prompt. It has to succeed.
    Line(&'static str),
    /// A line that may fail in part.
    Try(&'static str),
    Repeat(u32, &'static str),
    If(Need, &'static [Step]),
    /// Waits until a leader has brought the working voters up to date.
    Settle,
    /// The class watches from the latest action on. Without this step, that is the last one of the script.
    Show,
    Tell(Preparation),
    /// The script is rehearsed until it makes this point here.
    Expect(Point),
    /// Adds a member to etcd as soon as it accepts that, or shows its refusal. `RemoveLeader` removes one in the same way.
    AddNewcomer,
    RemoveLeader,
}

const ETCD: Need = System(SystemKind::Etcd);
const RAFT: Need = System(SystemKind::Raft);
const WHOLE: Need = Not(&Cut);

const WRITE: Step = Line("{write}");
/// Drops the leader's messages where possible: those that already wait at a paused node cannot be dropped.
const LOSE_MESSAGES: Step = Step::Try("message from {leader} drop");
const FIRST_VALUE: Step = If(Not(&Value), &[WRITE, Settle]);
/// A leader changes the members only after it has committed an entry from its own term.
const OWN_ENTRY: Step = If(Not(&OwnEntry), &[WRITE, Settle]);

macro_rules! questions {
    ($($(#[$doc:meta])+ $question:ident, $name:literal, $needs:expr, $script:expr;)+) => {
        /// A question of the class.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum WhatIf {
            $($(#[$doc])+ $question,)+
        }

        impl WhatIf {
            /// All questions, in the order in which they are offered. Those that end a fault come first.
            pub const ALL: &[Self] = &[$(Self::$question,)+];

            /// The name for texts and tests.
            #[must_use]
            pub fn name(self) -> &'static str {
                match self {
                    $(Self::$question => $name,)+
                }
            }

            pub(super) fn needs(self) -> &'static [Need] {
                match self {
                    $(Self::$question => const { &$needs },)+
                }
            }

            pub(super) fn script(self) -> &'static [Step] {
                match self {
                    $(Self::$question => const { &$script },)+
                }
            }
        }
    };
}

questions! {
    /// The crashed nodes restart.
    Restart, "restart", [Crashed], [Line("restart all")];
    /// The paused nodes resume.
    Resume, "resume", [Paused], [Line("resume all")];
    /// All cut links heal.
    Heal, "heal", [Cut], [Line("heal")];
    /// Timeouts, delay and loss return to those of the setup.
    UsualTiming, "usual-timing", [OtherTiming], [
        If(OtherLoss, &[Line("link all loss {loss}")]),
        If(OtherDelay, &[Line("link all latency {latency}")]),
        If(OtherTimeouts, &[Line("election-timeout all default")]),
    ];
    /// The leader crashes while a write is on its way to the followers.
    CrashMidWrite, "crash-mid-write", [Steady, Spare, SyncsFirst], [
        Line("{write} &"),
        Line("until logged {key} = {value} on {leader}"),
        Line("kill {leader}"),
    ];
    /// The network splits, each side gets a write, and the network heals.
    BothSides, "both-sides", [Steady, Spare, WHOLE], [
        // One follower wins before the old leader notices the partition, and without a rival.
        If(PlainElections, &[Line("election-timeout {followers} 19"), Line("election-timeout {follower} 11")]),
        Line("partition {minority} | rest"),
        Show,
        Line("run 1ms"),
        // This client would otherwise repeat its write at the new leader.
        If(RAFT, &[Line("{leader}$ timeout 0.9 {write} &"), Line("run 900ms")]),
        If(ETCD, &[Line("{leader}$ {write} &")]),
        Settle,
        WRITE,
        Expect(Point::TwoLeaders),
        Settle,
        Line("heal"),
    ];
    /// The leader crashes, and two followers time out at once.
    SplitVote, "split-vote", [Steady, Spare, SyncsFirst, PlainElections], [
        Line("kill {leader}"),
        // By then no follower still trusts the leader, and none has timed out.
        Line("election-timeout {followers} 19"),
        Line("run 1300ms"),
        Line("campaign {second} {follower}"),
        Show,
        Expect(Point::SplitVote),
    ];
    /// A follower is down during 30 writes.
    MissedWrites, "missed-writes", [Steady, Spare], [
        Line("kill {follower}"),
        Repeat(30, "{write}"),
        Settle,
        Line("restart {follower}"),
    ];
    /// The leader crashes with the only replica of a write, and returns later.
    CrashUnsent, "crash-unsent", [Steady, Spare, SyncsFirst], [
        Line("{write} &"),
        Line("until logged {key} = {value} on {leader}"),
        // This client would otherwise repeat its write at the new leader.
        If(RAFT, &[Line("kill -9 %1")]),
        LOSE_MESSAGES,
        Line("kill {leader}"),
        Show,
        Settle,
        If(Not(&OwnEntry), &[WRITE, Settle]),
        Line("restart {leader}"),
    ];
    /// The leader crashes when a majority has stored a write, but before it knows so.
    CrashAtMajority, "crash-at-majority", [Steady, Spare, SyncsFirst], [
        Line("{write} &"),
        Line("until logged {key} = {value} on {quorum} nodes"),
        Line("kill {leader}"),
    ];
    /// The leader crashes right after its OK.
    CrashAfterOk, "crash-after-ok", [Leader, WHOLE], [
        WRITE,
        // The leader's last messages would tell the others about the write.
        If(Connections, &[Line("cut {leader}")]),
        If(REDIS, &[Tell(Preparation::LinksLost)]),
        If(Not(&Connections), &[LOSE_MESSAGES]),
        Line("kill {leader}"),
    ];
    /// A majority crashes, and the leader gets a write.
    MajorityCrashes, "majority-crashes", [Steady, Outnumbered], [
        Line("kill {most}"),
        Show,
        Line("run 1ms"),
        Line("{leader}$ {write} &"),
    ];
    /// All nodes crash, and restart together.
    AllRestart, "all-restart", [Running], [Line("kill all"), Show, Line("sleep 4"), Line("restart all")];
    /// The leader is paused.
    SlowLeader, "slow-leader", [Leader], [Line("pause {leader}")];
    /// A follower misses entries that the others have discarded.
    Snapshot, "snapshot", [Steady, Spare], [
        Line("kill {follower}"),
        If(ETCD, &[
            Line("set {others} snapshot-entries 10 catch-up-entries 2"),
            Line("kill {others}"),
            Line("restart {others}"),
            Tell(Preparation::Restarted),
            Settle,
        ]),
        Repeat(15, "{write}"),
        Settle,
        If(RAFT, &[Line("snapshot {others}")]),
        // No message with the missing entries is under way any more.
        Line("run 500ms"),
        Line("restart {follower}"),
    ];
    /// A client reads.
    Read, "read", [Steady], [
        FIRST_VALUE,
        If(ETCD, &[Line("{follower}$ etcdctl get {key} &")]),
        If(RAFT, &[Line("kv get {key} &")]),
    ];
    /// A client reads the own copy of a node that has been cut off during a write.
    StaleRead, "stale-read", [Steady, Spare, WHOLE], [
        FIRST_VALUE,
        Line("partition {follower} | rest"),
        WRITE,
        Settle,
        If(ETCD, &[Line("{follower}$ etcdctl get {key} --consistency=s &")]),
        If(RAFT, &[Line("{follower}$ kv get {key} --local &")]),
    ];
    /// A client writes to a follower.
    FollowerWrite, "follower-write", [Steady, Working(2)], [Line("{follower}$ {write} &")];
    /// A client writes two keys, and deletes the first.
    SeveralKeys, "several-keys", [Steady], [
        Line("{client} put x 5"),
        Show,
        Settle,
        Line("{client} put y 7"),
        Settle,
        Line("{client} del x &"),
    ];
    /// The link between the leader and a follower is cut.
    CutLeaderLink, "cut-leader-link", [Steady, Working(2)], [Line("cut {leader} {follower}")];
    /// The link between two followers is cut, and the leader gets a write.
    CutFollowerLink, "cut-follower-link", [Steady, Working(3)], [Line("cut {second} {follower}"), Show, Line("run 1ms"), Line("{write} &")];
    /// All messages take 0.5 to 1 s, and the leader gets a write.
    SlowNetwork, "slow-network", [Steady, Working(2)], [Line("link all slow"), Show, Line("run 1ms"), Line("{write} &")];
    /// All timeouts become equal, and the leader crashes.
    EqualTimeouts, "equal-timeouts", [Steady, Spare], [
        Line("kill {leader}"),
        // A heartbeat that arrived later would restart one of the timers.
        Line("run {delay}"),
        Line("election-timeout all 1s..1s"),
    ];
    /// The timeouts become shorter than the time between two heartbeats.
    ShortTimeouts, "short-timeouts", [Steady, Working(2)], [Line("election-timeout all 50ms..100ms")];
    /// A node joins the cluster.
    AddNode, "add-node", [Answering, Room], [
        If(ETCD, &[AddNewcomer]),
        If(RAFT, &[
            OWN_ENTRY,
            If(Not(&Outsider), &[Line("member remove {follower}"), Tell(Preparation::RemovedFirst), Settle]),
            Line("member add {outsider} &"),
        ]),
    ];
    /// The leader is removed from the cluster.
    RemoveLeader, "remove-leader", [Steady, Removable], [
        If(ETCD, &[RemoveLeader]),
        If(RAFT, &[OWN_ENTRY, Line("member remove {leader} &")]),
    ];
}

const REDIS: Need = System(SystemKind::Redis);

/// Redis answers at once, so the middle of a write is the time in which its copies are on their way.
#[rustfmt::skip]
const CRASH_MID_WRITE_ELSEWHERE: &[Step] = &[
    If(REDIS, &[WRITE, Show, Line("run 100us"), Line("cut {leader}"), Tell(Preparation::LinksLost)]),
    If(Not(&REDIS), &[Line("{write} &"), Line("until logged {key} = {value} on 1 nodes")]),
    Line("kill {leader}"),
];

#[rustfmt::skip]
const BOTH_SIDES_ELSEWHERE: &[Step] = &[
    FIRST_VALUE,
    // A client cannot open a session without a majority.
    If(System(SystemKind::ZooKeeper), &[Line("get {key}"), Settle]),
    Line("partition {minority} | rest"), Show, Line("run 1ms"),
    Step::Try("{leader}$ {write}"), Settle,
    WRITE, Settle,
    Line("heal"),
];

impl WhatIf {
    /// The script for a healthy cluster of Redis, ZooKeeper or Consul, if the usual one needs etcd or the paper's Raft.
    pub(super) fn script_for_alternatives(self) -> Option<&'static [Step]> {
        match self {
            Self::CrashMidWrite => Some(CRASH_MID_WRITE_ELSEWHERE),
            Self::BothSides => Some(BOTH_SIDES_ELSEWHERE),
            _ => None,
        }
    }

    /// Whether a new cluster of any system can answer the question.
    #[must_use]
    pub fn is_comparable(self) -> bool {
        self.script_for_alternatives().is_some()
            || matches!(
                self,
                Self::CrashAfterOk | Self::SlowLeader | Self::AllRestart
            )
    }

    /// Whether the question's script is only lines, which work in every system and can be sent to a live cluster.
    #[must_use]
    pub fn is_portable(self) -> bool {
        !self
            .needs()
            .iter()
            .any(|need| matches!(need, Steady | Answering))
    }

    pub(super) fn needs_leader(self) -> bool {
        self.needs()
            .iter()
            .any(|need| matches!(need, Steady | Answering | Leader))
    }
}
