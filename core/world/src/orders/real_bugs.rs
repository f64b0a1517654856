//! Where real implementations have made these mistakes.

use super::rule_changes::RuleChange;

/// A public account of a mistake, such as an issue or the pull request that corrects it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Report {
    /// The project that made the mistake, or the guide that calls it common.
    pub project: &'static str,
    /// The address of the report.
    pub url: &'static str,
}

/// Declares the reports of each change.
macro_rules! reports {
    ($($($change:ident)|+: $($project:literal $url:literal),+;)+) => {
        impl RuleChange {
            /// The reports of this mistake that we know of.
            #[must_use]
            pub fn reports(self) -> &'static [Report] {
                match self {
                    $($(Self::$change)|+ => &[$(Report { project: $project, url: $url }),+],)+
                    _ => &[],
                }
            }
        }
    };
}

reports! {
    ClearVoteOnHeartbeat:
        "Zeebe" "https://github.com/camunda/camunda/issues/5356",
        "Redpanda" "https://github.com/redpanda-data/redpanda/pull/14",
        "CCF" "https://github.com/microsoft/CCF/pull/8094";
    ClearVoteAsLeader:
        "Hazelcast" "https://github.com/hazelcast/hazelcast/pull/16643",
        "NATS" "https://github.com/nats-io/nats-server/pull/7698";
    ClearVoteAsCandidate:
        "CCF" "https://github.com/microsoft/CCF/issues/5891";
    CountDuplicateVotes:
        "akka-raft" "https://github.com/ktoso/akka-raft/issues/45";
    LowerTerm:
        "eliben/raft" "https://github.com/eliben/raft/issues/14",
        "NebulaGraph" "https://github.com/vesoft-inc/nebula/issues/2405",
        "willemt/raft" "https://github.com/willemt/raft/pull/118";
    MatchFromRejection:
        "CCF" "https://github.com/microsoft/CCF/issues/5325";
    AcknowledgeWholeLog:
        "CCF" "https://github.com/microsoft/CCF/pull/6001",
        "RavenDB" "https://github.com/ravendb/ravendb/pull/9325";
    LowerCommitIndex:
        "PySyncObj" "https://github.com/bakwc/PySyncObj/issues/166",
        "raft-java" "https://github.com/wenweihu86/raft-java/issues/54",
        "raft.tla" "https://github.com/ongardie/raft.tla/issues/19";
    LowerMatchIndex:
        "raftos" "https://github.com/zhebrak/raftos/issues/25",
        "PySyncObj" "https://github.com/bakwc/PySyncObj/issues/167",
        "raft.tla" "https://github.com/ongardie/raft.tla/issues/18";
    BackUpAgain:
        "etcd" "https://github.com/etcd-io/etcd/pull/1207",
        "CCF" "https://github.com/microsoft/CCF/issues/5341";
    ChangeBeforeOwnCommit:
        "raft-dev" "https://groups.google.com/g/raft-dev/c/t4xj6dJTP6E",
        "Copycat" "https://github.com/atomix/copycat/issues/23",
        "Axon Server" "https://github.com/AxonIQ/axon-server-se/pull/120";
    ForgetLastIncludedTerm:
        "NuRaft" "https://github.com/eBay/NuRaft/pull/668",
        "RedisLabs/raft" "https://github.com/RedisLabs/raft/pull/14";
    DiscardLogOnSnapshot:
        "Zeebe" "https://github.com/camunda/camunda/issues/6092";
    KeepLogOnSnapshot:
        "hashicorp/raft" "https://github.com/hashicorp/raft/pull/704",
        "Zeebe" "https://github.com/camunda/camunda/issues/10202";
    ConflictInSnapshot:
        "Openraft" "https://github.com/databendlabs/openraft/issues/511";
    AppendCompactedAgain:
        "willemt/raft" "https://github.com/willemt/raft/pull/118";
    VoteByTermAndLength:
        "hashicorp/raft" "https://github.com/hashicorp/raft/issues/94",
        "Neo4j" "https://github.com/neo4j/neo4j/pull/6289",
        "dotNext" "https://github.com/dotnet/dotNext/pull/298",
        "akka-entity-replication" "https://github.com/lerna-stack/akka-entity-replication/issues/125";
    CommitByCounting:
        "LogCabin" "https://github.com/logcabin/logcabin/issues/44",
        "canonical/raft" "https://github.com/canonical/raft/issues/220",
        "PySyncObj" "https://github.com/bakwc/PySyncObj/issues/169",
        "async-raft" "https://github.com/async-raft/async-raft/issues/108",
        "NATS" "https://github.com/nats-io/nats-server/pull/7955";
    CountOldVotes:
        "akka-raft" "https://github.com/ktoso/akka-raft/issues/46",
        "little-raft" "https://github.com/andreev-io/little-raft/issues/44";
    VoteForAnyLog:
        "akka-raft" "https://github.com/ktoso/akka-raft/issues/30";
    VoteForLongestLog:
        "noraft" "https://github.com/sile/noraft/pull/22";
    TruncateAlways:
        "akka-raft" "https://github.com/ktoso/akka-raft/issues/66",
        "raftos" "https://github.com/zhebrak/raftos/issues/26",
        "CCF" "https://github.com/microsoft/CCF/pull/5991",
        "Students' Guide to Raft" "https://thesquareplanet.com/blog/students-guide-to-raft/";
    KeepTail:
        "mofa" "https://github.com/mofa-org/mofa/issues/1150";
    CommitToEndOfLog:
        "Copycat" "https://github.com/atomix/copycat/issues/265",
        "ScyllaDB" "https://github.com/scylladb/scylladb/issues/9965";
    SkipHeartbeatCheck:
        "Students' Guide to Raft" "https://thesquareplanet.com/blog/students-guide-to-raft/";
    MatchFromNextIndex:
        "adjoint-io/raft" "https://github.com/adjoint-io/raft/pull/130",
        "Students' Guide to Raft" "https://thesquareplanet.com/blog/students-guide-to-raft/";
    MatchOwnLastIndex:
        "adjoint-io/raft" "https://github.com/adjoint-io/raft/pull/86",
        "Students' Guide to Raft" "https://thesquareplanet.com/blog/students-guide-to-raft/";
    StopAtOlderTerm:
        "raftos" "https://github.com/zhebrak/raftos/pull/30";
    CommitMostFrequent:
        "akka-raft" "https://github.com/ktoso/akka-raft/issues/42";
    LeadInNewTerm:
        "willemt/raft" "https://github.com/willemt/raft/issues/10";
    ResetTimerOnOldLeader:
        "miniraft-cpp" "https://github.com/resetius/miniraft-cpp/issues/28",
        "Butane" "https://github.com/butaneprotocol/oracles/pull/32",
        "Students' Guide to Raft" "https://thesquareplanet.com/blog/students-guide-to-raft/";
    StandOnce:
        "akka-raft" "https://github.com/ktoso/akka-raft/issues/31",
        "Students' Guide to Raft" "https://thesquareplanet.com/blog/students-guide-to-raft/";
    ForgetTerm | ForgetVote:
        "akka-raft" "https://github.com/ktoso/akka-raft/issues/62";
    ReadBeforeOwnCommit:
        "RedisRaft" "https://github.com/RedisLabs/redisraft/pull/22",
        "adjoint-io/raft" "https://github.com/adjoint-io/raft/pull/54";
    OverlapChanges:
        "RedisRaft" "https://github.com/RedisLabs/redisraft/issues/17";
    KeepMatchIndex:
        "Copycat" "https://github.com/atomix/copycat/issues/29";
    KeepTimerOnVote:
        "akka-raft" "https://github.com/ktoso/akka-raft/issues/43";
    RefuseRepeatedRequest:
        "akka-raft" "https://github.com/ktoso/akka-raft/issues/29";
}
