//! The table of all marks.

use glassraft_base::Role;
use glassraft_world::SystemKind;

use crate::model::{DisplayState, Item};
use crate::texts::{Voice, help, legend};
use crate::views;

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
#[derive(PartialEq)]
enum Scope {
    Any,
    Raft,
}

macro_rules! marks {
    ($($mark:ident: $id:literal, $name:ident, $about:ident, $group:ident, $scope:ident, $lesson:expr;)+) => {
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

            /// The explanation, in a sentence or two.
            pub fn about(self) -> &'static str {
                match self { $(Self::$mark => legend::$about(),)+ }
            }

            pub fn group(self) -> Group {
                match self { $(Self::$mark => Group::$group,)+ }
            }

            fn scope(self) -> Scope {
                match self { $(Self::$mark => Scope::$scope,)+ }
            }

            fn lesson_name(self) -> Option<&'static str> {
                match self { $(Self::$mark => $lesson,)+ }
            }
        }
    };
}

marks! {
    Etcd: "etcd", etcd, etcd_about, Words, Any, Some("one-value-then-five-copies");
    Raft: "raft", raft, raft_about, Words, Any, Some("one-value-then-five-copies");
    Majority: "majority", majority, majority_about, Words, Any, Some("why-a-majority");
    Committed: "committed", committed, committed_about, Words, Raft, Some("parts-of-a-cluster");
    Node: "node", node, node_about, Nodes, Any, Some("one-value-then-five-copies");
    Leader: "leader", leader, leader_about, Nodes, Raft, Some("parts-of-a-cluster");
    Follower: "follower", follower, follower_about, Nodes, Raft, Some("parts-of-a-cluster");
    Candidate: "candidate", candidate, candidate_about, Nodes, Raft, Some("an-election");
    PreVote: "pre-vote", pre_vote, pre_vote_about, Nodes, Raft, Some("a-node-asks-first");
    Learner: "learner", learner, learner_about, Nodes, Raft, Some("a-node-joins");
    Outdated: "outdated", outdated, outdated_about, Nodes, Raft, Some("minority-cannot-write");
    Paused: "paused", paused, paused_about, Nodes, Any, Some("a-leader-returns");
    Crashed: "crashed", crashed, crashed_about, Nodes, Any, Some("the-leader-dies");
    Term: "term", term, term_about, Nodes, Raft, Some("an-election");
    Timer: "timer", timer, timer_about, Nodes, Raft, Some("an-election");
    Votes: "votes", votes, votes_about, Nodes, Raft, Some("an-election");
    Acknowledgements: "acknowledgements", acknowledgements, acknowledgements_about, Nodes, Raft, Some("a-write-becomes-durable");
    Client: "client", client, client_about, Nodes, Any, Some("parts-of-a-cluster");
    NodeMenu: "node-menu", node_menu, node_menu_about, Nodes, Any, None;
    Messages: "messages", messages, messages_about, Network, Any, Some("parts-of-a-cluster");
    Arrow: "arrow", arrow, arrow_about, Network, Any, None;
    Heartbeat: "heartbeat", heartbeat, heartbeat_about, Network, Raft, Some("an-election");
    Append: "append", append, append_about, Network, Raft, Some("a-write-becomes-durable");
    Acknowledgement: "acknowledgement", acknowledgement, acknowledgement_about, Network, Raft, Some("a-write-becomes-durable");
    CommitNotice: "commit-notice", commit_notice, commit_notice_about, Network, Raft, Some("a-write-becomes-durable");
    VoteRequest: "vote-request", vote_request, vote_request_about, Network, Raft, Some("an-election");
    Refusal: "refusal", refusal, refusal_about, Network, Raft, Some("a-log-is-repaired");
    Proposal: "proposal", proposal, proposal_about, Network, Raft, Some("parts-of-a-cluster");
    ReadIndex: "read-index", read_index, read_index_about, Network, Raft, Some("a-stale-read");
    Lost: "lost", lost, lost_about, Network, Any, Some("a-timeout-is-not-a-no");
    Flagged: "flagged", flagged, flagged_about, Network, Any, None;
    Queue: "queue", queue, queue_about, Network, Any, Some("a-leader-returns");
    ChangedLink: "changed-link", changed_link, changed_link_about, Network, Any, Some("the-cost-of-a-write");
    CutLink: "cut-link", cut_link, cut_link_about, Network, Any, Some("minority-cannot-write");
    Partition: "partition", partition, partition_about, Network, Any, Some("minority-cannot-write");
    Arrival: "arrival", arrival, arrival_about, Network, Any, None;
    NetworkChange: "network-change", network_change, network_change_about, Network, Any, Some("minority-cannot-write");
    Log: "log", log, log_about, Logs, Raft, Some("parts-of-a-cluster");
    Index: "index", index, index_about, Logs, Raft, Some("figure-6");
    Entry: "entry", entry, entry_about, Logs, Raft, Some("parts-of-a-cluster");
    EntryTerm: "entry-term", entry_term, entry_term_about, Logs, Raft, Some("an-election");
    Uncommitted: "uncommitted", uncommitted, uncommitted_about, Logs, Raft, Some("parts-of-a-cluster");
    NoOp: "no-op", no_op, no_op_about, Logs, Raft, Some("an-election");
    Unsynced: "unsynced", unsynced, unsynced_about, Logs, Any, Some("a-write-becomes-durable");
    Doomed: "doomed", doomed, doomed_about, Logs, Raft, Some("an-entry-is-overwritten");
    Missing: "missing", missing, missing_about, Logs, Any, Some("a-slow-follower");
    Folded: "folded", folded, folded_about, Logs, Any, None;
    Snapshot: "snapshot", snapshot, snapshot_about, Logs, Raft, Some("a-slow-follower");
    Subject: "subject", subject, subject_about, Logs, Any, None;
    Applied: "applied", applied, applied_about, Logs, Raft, Some("parts-of-a-cluster");
    NextIndex: "next-index", next_index, next_index_about, Logs, Raft, Some("a-log-is-repaired");
    MatchIndex: "match-index", match_index, match_index_about, Logs, Raft, Some("a-log-is-repaired");
    Variables: "variables", variables, variables_about, Logs, Raft, Some("figure-6");
    Catalog: "catalog", catalog, catalog_about, Catalogs, Raft, Some("one-value-then-five-copies");
    Key: "key", key, key_about, Catalogs, Any, Some("one-value-then-five-copies");
    Value: "value", value, value_about, Catalogs, Any, Some("one-value-then-five-copies");
    Source: "source", source, source_about, Catalogs, Raft, Some("parts-of-a-cluster");
    Newest: "newest", newest, newest_about, Catalogs, Any, Some("a-stale-read");
    Stale: "stale", stale, stale_about, Catalogs, Any, Some("a-stale-read");
    Lease: "lease", lease, lease_about, Catalogs, Raft, Some("a-lock-outlives-its-holder");
    Timeline: "timeline", timeline, timeline_about, Time, Any, None;
    Election: "election", election, election_about, Time, Raft, Some("an-election");
    Milestone: "milestone", milestone, milestone_about, Time, Any, None;
    Lane: "lane", lane, lane_about, Time, Any, None;
    CurrentStep: "current-step", current_step, current_step_about, Time, Any, None;
    Wait: "wait", wait, wait_about, Time, Any, None;
    Transition: "transition", transition, transition_about, Time, Raft, Some("an-election");
    Form: "form", form, form_about, Controls, Any, None;
    Read: "read", read, read_about, Controls, Any, None;
    Delete: "delete", delete, delete_about, Controls, Any, None;
    SendTo: "send-to", send_to, send_to_about, Controls, Any, None;
    Speed: "speed", speed, speed_about, Controls, Any, None;
    RunMenu: "run-menu", run_menu, run_menu_about, Controls, Any, None;
    Tools: "tools", tools, tools_about, Controls, Any, None;
}

impl Mark {
    pub fn from_id(id: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|mark| mark.id() == id)
    }

    /// The lesson that teaches the idea behind the mark. What only concerns the app has none.
    pub fn lesson(self) -> Option<Item> {
        Item::lesson(self.lesson_name()?)
    }

    /// The name in a system that may have words of its own for the roles.
    pub fn name_in(self, system: SystemKind) -> &'static str {
        let role = match self {
            Self::Leader if !self.holds_in(system) => Role::Leader,
            Self::Follower if !self.holds_in(system) => Role::Follower,
            _ => return self.name(),
        };
        views::role(Voice::Technical, system, DisplayState::Up(role))
    }

    /// Whether the explanation is true of a system.
    pub fn holds_in(self, system: SystemKind) -> bool {
        self.scope() == Scope::Any || system.has_raft_log()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_text_has_its_mark_and_every_named_lesson_exists() {
        let file = include_str!("../../../../texts/en/legend.ftl");
        let ids = Vec::from_iter(
            file.lines()
                .filter_map(|line| Some(line.split_once("-about = ")?.0)),
        );
        assert_eq!(ids.len(), Mark::ALL.len());
        for id in ids {
            let mark = Mark::from_id(id).expect(id);
            assert_eq!(mark.lesson().map(Item::name), mark.lesson_name());
            assert!(
                mark.about().matches(". ").count() <= 1,
                "{id} has more than two sentences"
            );
        }
    }

    #[test]
    fn the_explanation_of_a_term_repeats_the_beginning_of_its_definition_in_the_glossary() {
        let glossary = include_str!("../../../../../docs/glossary.md")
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
                    mark.about().to_lowercase().contains(&beginning),
                    "{term}: {beginning}"
                );
                compared += 1;
            }
        }
        assert!(compared >= 20, "{compared}");
    }
}
