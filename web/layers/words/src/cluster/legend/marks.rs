//! The table of all marks.

use glassraft_lessons::lesson::ViewKind;
use glassraft_world::SystemKind;

use crate::model::{Item, ManualPage};
use crate::texts::{help, legend};

/// A section of the legend.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Group {
    Words,
    Nodes,
    Network,
    Logs,
    Catalogs,
    Time,
    /// Buttons and fields, which have labels and so are explained only when the search points at them.
    Controls,
}

impl Group {
    /// The sections that the legend lists, each with its heading.
    pub fn listed() -> [(Self, &'static str); 6] {
        [
            (Self::Nodes, help::nodes()),
            (Self::Network, help::network()),
            (Self::Logs, help::entries()),
            (Self::Catalogs, help::catalogs()),
            (Self::Time, help::time()),
            (Self::Words, help::words()),
        ]
    }
}

/// The systems of which an explanation is true.
enum Scope {
    Any,
    Etcd,
    Consul,
    EtcdOrConsul,
    Raft,
    /// The systems that commit entries by a majority, which are those with Raft and ZooKeeper.
    Quorum,
    /// The systems that have the Roles view.
    WithRoles,
    Redis,
    ZooKeeper,
    /// Students' own programs.
    Program,
}

/// Where the user can learn more about a mark.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reading {
    /// The lesson that teaches the idea behind the mark.
    Lesson(Item),
    /// The part of the manual that describes a mark which concerns only the app.
    Manual(ManualPage),
}

fn lesson(name: &str) -> Reading {
    Reading::Lesson(Item::lesson(name).expect("the table names only built-in lessons"))
}

macro_rules! marks {
    ($($mark:ident: $id:literal, $name:ident, $about:ident, $group:ident, $scope:ident, $reading:expr;)+) => {
        /// Something on the screen that a beginner may ask about.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum Mark {
            $($mark,)+
        }

        impl Mark {
            /// All marks, in the order of the legend.
            pub const ALL: &[Self] = &[$(Self::$mark,)+];

            /// The name in `#mark=ID`.
            pub fn id(self) -> &'static str {
                match self { $(Self::$mark => $id,)+ }
            }

            pub fn name(self) -> &'static str {
                match self { $(Self::$mark => legend::$name(),)+ }
            }

            fn usual_explanation(self) -> &'static str {
                match self { $(Self::$mark => legend::$about(),)+ }
            }

            pub fn group(self) -> Group {
                match self { $(Self::$mark => Group::$group,)+ }
            }

            fn scope(self) -> Scope {
                match self { $(Self::$mark => Scope::$scope,)+ }
            }

            pub fn reading(self) -> Reading {
                match self { $(Self::$mark => $reading,)+ }
            }
        }
    };
}

marks! {
    Etcd: "etcd", etcd, etcd_about, Words, Etcd, lesson("one-value-then-five-copies");
    Raft: "raft", raft, raft_about, Words, Raft, lesson("one-value-then-five-copies");
    Majority: "majority", majority, majority_about, Words, Quorum, lesson("why-a-majority");
    Committed: "committed", committed, committed_about, Words, Quorum, lesson("parts-of-a-cluster");
    Node: "node", node, node_about, Nodes, Any, lesson("one-value-then-five-copies");
    Leader: "leader", leader, leader_about, Nodes, Quorum, lesson("parts-of-a-cluster");
    Follower: "follower", follower, follower_about, Nodes, Quorum, lesson("parts-of-a-cluster");
    Primary: "primary", primary, primary_about, Nodes, Redis, lesson("redis-an-old-primary-returns");
    RedisReplica: "redis-replica", redis_replica, redis_replica_about, Nodes, Redis, lesson("redis-wait-is-no-promise");
    Looking: "looking", looking, looking_about, Nodes, ZooKeeper, lesson("zookeeper-an-old-read");
    Candidate: "candidate", candidate, candidate_about, Nodes, Raft, lesson("an-election");
    PreVote: "pre-vote", pre_vote, pre_vote_about, Nodes, Etcd, lesson("a-node-asks-first");
    Learner: "learner", learner, learner_about, Nodes, EtcdOrConsul, lesson("a-node-joins");
    Outdated: "outdated", outdated, outdated_about, Nodes, Raft, lesson("minority-cannot-write");
    Paused: "paused", paused, paused_about, Nodes, Any, lesson("a-leader-returns");
    Crashed: "crashed", crashed, crashed_about, Nodes, Any, lesson("the-leader-dies");
    Term: "term", term, term_about, Nodes, Raft, lesson("an-election");
    Timer: "timer", timer, timer_about, Nodes, Raft, lesson("an-election");
    SentinelTimer: "sentinel-timer", sentinel_timer, sentinel_timer_about, Nodes, Redis, lesson("redis-an-old-primary-returns");
    SilenceTimer: "silence-timer", silence_timer, silence_timer_about, Nodes, ZooKeeper, lesson("cut-off-with-a-client");
    Votes: "votes", votes, votes_about, Nodes, Raft, lesson("an-election");
    RefusedVote: "refused-vote", refused_vote, refused_vote_about, Nodes, Raft, lesson("which-log-is-newer");
    Acknowledgements: "acknowledgements", acknowledgements, acknowledgements_about, Nodes, Quorum, lesson("a-write-becomes-durable");
    Faulty: "faulty", faulty, faulty_about, Nodes, Any, lesson("a-stalled-disk");
    Client: "client", client, client_about, Nodes, Any, lesson("parts-of-a-cluster");
    NodeMenu: "node-menu", node_menu, node_menu_about, Nodes, Any, Reading::Manual(ManualPage::Faults);
    Station: "station", station, station_about, Nodes, WithRoles, lesson("an-election");
    ProgramNode: "program-node", program_node, program_node_about, Nodes, Program, Reading::Manual(ManualPage::OwnNodes);
    Service: "service", service, service_about, Nodes, Program, Reading::Manual(ManualPage::OwnNodes);
    ProgramEnd: "program-end", program_end, program_end_about, Nodes, Program, Reading::Manual(ManualPage::OwnNodes);
    Messages: "messages", messages, messages_about, Network, Any, lesson("parts-of-a-cluster");
    Arrow: "arrow", arrow, arrow_about, Network, Any, Reading::Manual(ManualPage::Views);
    Heartbeat: "heartbeat", heartbeat, heartbeat_about, Network, Raft, lesson("an-election");
    Append: "append", append, append_about, Network, Raft, lesson("a-write-becomes-durable");
    Acknowledgement: "acknowledgement", acknowledgement, acknowledgement_about, Network, Raft, lesson("a-write-becomes-durable");
    CommitNotice: "commit-notice", commit_notice, commit_notice_about, Network, Raft, lesson("a-write-becomes-durable");
    VoteRequest: "vote-request", vote_request, vote_request_about, Network, Raft, lesson("an-election");
    Refusal: "refusal", refusal, refusal_about, Network, Raft, lesson("a-log-is-repaired");
    Proposal: "proposal", proposal, proposal_about, Network, Etcd, lesson("parts-of-a-cluster");
    ReadIndex: "read-index", read_index, read_index_about, Network, Etcd, lesson("a-stale-read");
    OutsideRaft: "outside-raft", outside_raft, outside_raft_about, Network, Consul, lesson("consul-three-kinds-of-reads");
    Lost: "lost", lost, lost_about, Network, Any, lesson("a-timeout-is-not-a-no");
    Flagged: "flagged", flagged, flagged_about, Network, Any, Reading::Manual(ManualPage::Faults);
    Queue: "queue", queue, queue_about, Network, Any, lesson("a-leader-returns");
    ChangedLink: "changed-link", changed_link, changed_link_about, Network, Any, lesson("the-cost-of-a-write");
    CutLink: "cut-link", cut_link, cut_link_about, Network, Any, lesson("minority-cannot-write");
    Partition: "partition", partition, partition_about, Network, Any, lesson("minority-cannot-write");
    Arrival: "arrival", arrival, arrival_about, Network, Any, Reading::Manual(ManualPage::Views);
    NetworkChange: "network-change", network_change, network_change_about, Network, Any, lesson("minority-cannot-write");
    Neighbours: "neighbours", neighbours, neighbours_about, Network, Program, Reading::Manual(ManualPage::OwnNodes);
    ProgramMessage: "program-message", program_message, program_message_about, Network, Program, Reading::Manual(ManualPage::OwnNodes);
    Stray: "stray", stray, stray_about, Network, Program, Reading::Manual(ManualPage::OwnNodes);
    Log: "log", log, log_about, Logs, Quorum, lesson("parts-of-a-cluster");
    Index: "index", index, index_about, Logs, Raft, lesson("figure-6");
    Entry: "entry", entry, entry_about, Logs, Quorum, lesson("parts-of-a-cluster");
    EntryTerm: "entry-term", entry_term, entry_term_about, Logs, Raft, lesson("an-election");
    Uncommitted: "uncommitted", uncommitted, uncommitted_about, Logs, Quorum, lesson("parts-of-a-cluster");
    NoOp: "no-op", no_op, no_op_about, Logs, Raft, lesson("an-election");
    Configuration: "configuration", configuration, configuration_about, Logs, Raft, lesson("a-node-joins");
    Unsynced: "unsynced", unsynced, unsynced_about, Logs, Any, lesson("a-write-becomes-durable");
    Doomed: "doomed", doomed, doomed_about, Logs, Raft, lesson("an-entry-is-overwritten");
    Missing: "missing", missing, missing_about, Logs, Any, lesson("a-slow-follower");
    Folded: "folded", folded, folded_about, Logs, Any, Reading::Manual(ManualPage::Faults);
    Snapshot: "snapshot", snapshot, snapshot_about, Logs, Raft, lesson("a-slow-follower");
    Subject: "subject", subject, subject_about, Logs, Any, Reading::Manual(ManualPage::Stepping);
    Applied: "applied", applied, applied_about, Logs, Quorum, lesson("parts-of-a-cluster");
    Piece: "piece", piece, piece_about, Logs, Raft, lesson("a-log-is-repaired");
    NextIndex: "next-index", next_index, next_index_about, Logs, Raft, lesson("a-log-is-repaired");
    MatchIndex: "match-index", match_index, match_index_about, Logs, Raft, lesson("a-log-is-repaired");
    Variables: "variables", variables, variables_about, Logs, Raft, lesson("figure-6");
    Catalog: "catalog", catalog, catalog_about, Catalogs, Quorum, lesson("one-value-then-five-copies");
    Key: "key", key, key_about, Catalogs, Any, lesson("one-value-then-five-copies");
    Value: "value", value, value_about, Catalogs, Any, lesson("one-value-then-five-copies");
    Source: "source", source, source_about, Catalogs, Quorum, lesson("parts-of-a-cluster");
    Newest: "newest", newest, newest_about, Catalogs, Any, lesson("a-stale-read");
    Stale: "stale", stale, stale_about, Catalogs, Any, lesson("a-stale-read");
    Lease: "lease", lease, lease_about, Catalogs, Etcd, lesson("a-lock-outlives-its-holder");
    Timeline: "timeline", timeline, timeline_about, Time, Any, Reading::Manual(ManualPage::Time);
    Election: "election", election, election_about, Time, Raft, lesson("an-election");
    Milestone: "milestone", milestone, milestone_about, Time, Any, Reading::Manual(ManualPage::Time);
    Lane: "lane", lane, lane_about, Time, Any, Reading::Manual(ManualPage::Views);
    Phase: "phase", phase, phase_about, Time, Any, Reading::Manual(ManualPage::Views);
    CurrentStep: "current-step", current_step, current_step_about, Time, Any, Reading::Manual(ManualPage::Views);
    Wait: "wait", wait, wait_about, Time, Any, Reading::Manual(ManualPage::Views);
    Transition: "transition", transition, transition_about, Time, WithRoles, lesson("an-election");
    Views: "views", views, views_about, Words, WithRoles, Reading::Manual(ManualPage::Views);
    Form: "form", form, form_about, Controls, Any, Reading::Manual(ManualPage::Requests);
    Read: "read", read, read_about, Controls, Any, Reading::Manual(ManualPage::Requests);
    Delete: "delete", delete, delete_about, Controls, Any, Reading::Manual(ManualPage::Requests);
    SendTo: "send-to", send_to, send_to_about, Controls, Any, Reading::Manual(ManualPage::Requests);
    Speed: "speed", speed, speed_about, Controls, Any, Reading::Manual(ManualPage::Time);
    RunMenu: "run-menu", run_menu, run_menu_about, Controls, Any, Reading::Manual(ManualPage::App);
    Tools: "tools", tools, tools_about, Controls, Any, Reading::Manual(ManualPage::Tools);
}

impl Mark {
    pub fn from_id(id: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|mark| mark.id() == id)
    }

    /// The explanation while a system is shown, in a sentence or two.
    pub fn about(self, system: SystemKind) -> &'static str {
        match (self, system) {
            (Self::CutLink, _) if system.is_alternative() => legend::cut_link_over_tcp(),
            (Self::Heartbeat, SystemKind::Consul) => legend::heartbeat_in_consul(),
            (Self::Uncommitted, SystemKind::ZooKeeper) => legend::uncommitted_in_zookeeper(),
            (Self::Applied, SystemKind::ZooKeeper) => legend::applied_in_zookeeper(),
            (Self::NoOp, SystemKind::Raft) => legend::no_op_in_paper(),
            _ => self.usual_explanation(),
        }
    }

    /// Whether the explanation is true of a system.
    pub fn holds_in(self, system: SystemKind) -> bool {
        match self.scope() {
            Scope::Any => true,
            Scope::WithRoles => ViewKind::Roles.can_show(system),
            Scope::Etcd => system == SystemKind::Etcd,
            Scope::Consul => system == SystemKind::Consul,
            Scope::EtcdOrConsul => matches!(system, SystemKind::Etcd | SystemKind::Consul),
            Scope::Raft => system.has_raft_log(),
            Scope::Quorum => system.has_raft_log() || system == SystemKind::ZooKeeper,
            Scope::Program => system == SystemKind::Maelstrom,
            Scope::Redis => system == SystemKind::Redis,
            Scope::ZooKeeper => system == SystemKind::ZooKeeper,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_text_has_its_mark_and_every_named_lesson_exists() {
        let file = include_str!("../../../../../texts/en/legend.ftl");
        let ids = Vec::from_iter(
            file.lines()
                .filter_map(|line| Some(line.split_once("-about = ")?.0)),
        );
        assert_eq!(ids.len(), Mark::ALL.len());
        for id in ids {
            let mark = Mark::from_id(id).expect(id);
            // This panics if the table names a lesson that does not exist.
            mark.reading();
            assert!(
                mark.usual_explanation().matches(". ").count() <= 1,
                "{id} has more than two sentences"
            );
        }
    }

    #[test]
    fn the_explanation_of_a_term_repeats_the_beginning_of_its_definition_in_the_glossary() {
        let glossary = include_str!("../../../../../../docs/glossary.md")
            .replace("\n  ", " ")
            .replace('[', "");
        let mut compared = 0;
        for (names, definition) in glossary
            .lines()
            .filter_map(|line| line.strip_prefix("- **")?.split_once(":** "))
        {
            let beginning = definition
                .split(['.', ',', ']', '*'])
                .next()
                .unwrap()
                .to_lowercase();
            let term = match names.split(", ").next().unwrap() {
                "Acknowledge" => "Acknowledgement",
                "Apply" => "Last applied entry",
                "Election timeout" => "Election timer",
                "Quorum" => "Majority",
                same => same,
            };
            if let Some(mark) = Mark::ALL.iter().find(|mark| mark.name() == term) {
                assert!(
                    mark.usual_explanation().to_lowercase().contains(&beginning),
                    "{term}: {beginning}"
                );
                compared += 1;
            }
        }
        assert!(compared >= 20, "{compared}");
    }
}
