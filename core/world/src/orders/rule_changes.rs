//! The changes, by the rule that each of them changes.

use std::fmt;

use glassraft_base::{Wording, wording};

/// Declares the rules, and the changes of each with their names, labels and descriptions. A link applies its
/// changes in this order, so a new one goes at the end, after the semicolon, where it names its rule.
macro_rules! changes {
    ($($(#[$about:meta])+ $rule:ident $rule_name:literal {
        $($change:ident $name:literal: $label:expr, $description:expr;)+
    })+; $($late:ident $late_name:literal in $late_rule:ident: $late_label:expr, $late_description:expr;)+) => {
        /// A rule of Figure 2 of the paper, or of its sections 6 to 8.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum PaperRule { $($(#[$about])+ $rule),+ }

        /// A way to get a rule of the paper's Raft wrong. Some of them do no harm.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum RuleChange {
            $($(#[doc = concat!("`", $name, "`")] $change),+),+,
            $(#[doc = concat!("`", $late_name, "`")] $late),+
        }

        impl PaperRule {
            /// All rules, in the order in which they are shown.
            pub const ALL: &[Self] = &[$(Self::$rule),+];

            /// A name that is the same in every language.
            #[must_use]
            pub fn name(self) -> &'static str {
                match self { $(Self::$rule => $rule_name),+ }
            }
        }

        impl RuleChange {
            /// All changes. New ones are added at the end, and [`PaperRule::changes`] groups them by rule.
            pub const ALL: &[Self] = &[$($(Self::$change),+),+, $(Self::$late),+];

            /// The name in the console, in lessons, in links and on the command line. It never changes.
            #[must_use]
            pub fn name(self) -> &'static str {
                match self { $($(Self::$change => $name),+),+, $(Self::$late => $late_name),+ }
            }

            /// The rule that this change affects.
            #[must_use]
            pub fn rule(self) -> PaperRule {
                match self { $($(Self::$change)|+ => PaperRule::$rule),+, $(Self::$late => PaperRule::$late_rule),+ }
            }

            /// A few words for a menu.
            #[must_use]
            pub fn label(self) -> Wording {
                match self { $($(Self::$change => $label),+),+, $(Self::$late => $late_label),+ }
            }

            /// One sentence that says what a changed node does.
            #[must_use]
            pub fn description(self) -> Wording {
                match self { $($(Self::$change => $description),+),+, $(Self::$late => $late_description),+ }
            }
        }
    };
}

changes! {
    /// The receiver of AppendEntries rejects a request from an earlier term.
    AppendTerm "append-term" {
        AcceptOldLeader "accept-old-leader": wording!("Accept an old leader"),
            wording!("A follower handles an AppendEntries from an earlier term as if it came from the current leader.");
    }
    /// The receiver of AppendEntries makes the consistency check.
    LogMatch "log-match" {
        SkipPrevLogTerm "skip-prev-log-term": wording!("Ignore prevLogTerm"),
            wording!("A follower checks that it has an entry at prevLogIndex, but not the term of that entry.");
        SkipLogCheck "skip-log-check": wording!("Skip the consistency check"),
            wording!("A follower skips the consistency check, and halts if the new entries would leave a gap in its log.");
        AppendAtEnd "append-at-end": wording!("Append at the end, unchecked"),
            wording!("A follower skips the consistency check, and if its log is too short, it puts the new entries at the end.");
        SkipHeartbeatCheck "skip-heartbeat-check": wording!("Accept every heartbeat"),
            wording!("A follower skips the consistency check if the AppendEntries has no entries.");
    }
    /// A conflict deletes the entry and all that follow it.
    Conflict "conflict" {
        TruncateAlways "truncate-always": wording!("Truncate without a conflict"),
            wording!("A follower deletes everything after the last entry that an AppendEntries names, even if nothing conflicts.");
        TruncateNever "truncate-never": wording!("Never truncate"),
            wording!("A follower keeps its conflicting entries, but still reports success.");
        KeepTail "keep-tail": wording!("Overwrite, but keep the rest"),
            wording!("A follower overwrites conflicting entries, but keeps the entries that follow those of the request.");
    }
    /// A follower appends the entries that it lacks.
    AppendNew "append-new" {
        AppendAgain "append-again": wording!("Append entries again"),
            wording!("A follower adds all entries of a request to the end of its log, even those that it already has.");
    }
    /// A follower raises its commitIndex.
    FollowCommit "follow-commit" {
        TakeLeaderCommit "take-leader-commit": wording!("Take leaderCommit as it is"),
            wording!("A follower raises its commitIndex to leaderCommit, even beyond the last new entry.");
        CommitToEndOfLog "commit-to-end-of-log": wording!("Commit up to the end of the log"),
            wording!("A follower limits leaderCommit by the end of its log instead of the last new entry.");
        CommitOnRejection "commit-on-rejection": wording!("Commit despite a failed check"),
            wording!("A follower raises its commitIndex towards leaderCommit even if the consistency check fails.");
    }
    /// The receiver of RequestVote refuses a request from an earlier term.
    VoteTerm "vote-term" {
        VoteInOldTerm "vote-in-old-term": wording!("Vote for an old candidate"),
            wording!("A node handles a RequestVote from an earlier term as if it came from the current term.");
    }
    /// A node has one vote in each term.
    OneVote "one-vote" {
        VoteTwice "vote-twice": wording!("Vote more than once"),
            wording!("A follower grants its vote even if it has already voted for another candidate in this term.");
        RefuseRepeatedRequest "refuse-repeated-request": wording!("Refuse a repeated request"),
            wording!("A node that has voted refuses every further request in this term, even from the same candidate.");
    }
    /// The election restriction.
    UpToDate "up-to-date" {
        VoteForAnyLog "vote-for-any-log": wording!("Vote for any log"),
            wording!("A node grants its vote without comparing the logs.");
        VoteForLongestLog "vote-for-longest-log": wording!("Vote for the longest log"),
            wording!("A voter compares only the lengths of the logs, and ignores their last terms.");
        VoteByLastTerm "vote-by-last-term": wording!("Compare only the last terms"),
            wording!("A voter compares only the last terms of the logs, and ignores their lengths.");
        VoteForBetterLogOnly "vote-for-better-log-only": wording!("Refuse an equal log"),
            wording!("A node votes only for a candidate whose log is strictly more up-to-date than its own.");
    }
    /// A node that sees a higher term adopts it, and becomes a follower.
    NewerTerm "newer-term" {
        KeepLeading "keep-leading": wording!("Never step down"),
            wording!("A leader ignores every message from a higher term.");
        LeadInNewTerm "lead-in-new-term": wording!("Keep leading in the new term"),
            wording!("A leader that sees a higher term adopts it, but remains leader.");
        KeepVoteInNewTerm "keep-vote-in-new-term": wording!("Keep the vote in a new term"),
            wording!("A node that adopts a higher term does not clear votedFor.");
    }
    /// A node applies the committed entries.
    Apply "apply" {
        ApplyUncommitted "apply-uncommitted": wording!("Apply before the commit"),
            wording!("A follower applies entries as soon as they are in its log.");
    }
    /// currentTerm, votedFor and the log are on disk before a node replies.
    Persist "persist" {
        ForgetVote "forget-vote": wording!("Forget the vote"),
            wording!("A node restarts without votedFor.");
        ForgetTerm "forget-term": wording!("Forget the term"),
            wording!("A node restarts in term 0, without votedFor.");
        ForgetLog "forget-log": wording!("Forget the log"),
            wording!("A node loses its whole log when it crashes.");
        ForgetLastEntry "forget-last-entry": wording!("Lose the end of the log"),
            wording!("A node loses the last entry of its log whenever it crashes.");
        AcknowledgeUnsynced "acknowledge-unsynced": wording!("Acknowledge before the disk"),
            wording!("A follower acknowledges entries before they are on its disk.");
    }
    /// A node starts with a commitIndex of 0 and an empty state machine.
    Start "start" {
        KeepCommitIndex "keep-commit-index": wording!("Keep commitIndex on disk"),
            wording!("A node keeps its commitIndex across a crash, and applies those entries as soon as it restarts.");
        ApplyTwice "apply-twice": wording!("Apply entries twice"),
            wording!("A node keeps its keys across a crash, but applies its whole log to them again.");
    }
    /// A follower that neither hears from a leader nor grants a vote starts an election.
    Timeout "timeout" {
        ResetTimerOnAnyMessage "reset-timer-on-any-message": wording!("Reset the timer on any message"),
            wording!("Every message that a node receives resets its election timer.");
        ResetTimerOnRefusedVote "reset-timer-on-refused-vote": wording!("Reset the timer on a refused vote"),
            wording!("A RequestVote resets the election timer even if the node refuses its vote.");
        ShortTimeout "short-timeout": wording!("Time out too early"),
            wording!("A node waits for only a tenth of its election timeout.");
    }
    /// A candidate starts another election after a random timeout.
    Retry "retry" {
        StandOnce "stand-once": wording!("Never start again"),
            wording!("A candidate never times out, so it waits until it wins or another node deposes it.");
        FixedTimeout "fixed-timeout": wording!("Use a fixed timeout"),
            wording!("Every node always uses the shortest election timeout instead of a random one.");
    }
    /// A candidate raises its term, and votes for itself.
    Campaign "campaign" {
        StandInSameTerm "stand-in-same-term": wording!("Stand in the same term"),
            wording!("A node that starts an election keeps its current term, unless that is 0.");
        NoSelfVote "no-self-vote": wording!("Do not vote for oneself"),
            wording!("A candidate does not count its own vote, so it needs more votes from the others.");
    }
    /// A candidate wins with the votes of a majority.
    CountVotes "count-votes" {
        WinWithFewerVotes "win-with-fewer-votes": wording!("Win without a majority"),
            wording!("A candidate becomes leader with one vote fewer than a majority.");
        CountOldVotes "count-old-votes": wording!("Count votes from earlier terms"),
            wording!("A candidate also counts votes that were granted to it in earlier terms.");
    }
    /// A candidate follows the leader of its term.
    Concede "concede" {
        IgnoreNewLeader "ignore-new-leader": wording!("Ignore the new leader"),
            wording!("A candidate ignores AppendEntries from the leader of its own term.");
    }
    /// A new leader initialises nextIndex and matchIndex, and sends heartbeats.
    TakeOffice "take-office" {
        NoHeartbeats "no-heartbeats": wording!("Send no heartbeats"),
            wording!("A leader sends nothing after its election or while it is idle.");
        NextIndexFromStart "next-index-from-start": wording!("Start nextIndex at 1"),
            wording!("A new leader sets every nextIndex to 1, so it sends its whole log.");
        MatchIndexFromEnd "match-index-from-end": wording!("Start matchIndex at the end"),
            wording!("A new leader sets every matchIndex to its own last index.");
    }
    /// A leader appends a client's command, and responds once it has applied it.
    Propose "propose" {
        AnswerEarly "answer-early": wording!("Respond before the commit"),
            wording!("A leader responds to a write as soon as it has appended the entry.");
        AnswerByIndex "answer-by-index": wording!("Respond by index alone"),
            wording!("A node reports success once it has applied any entry at the index that it gave the command.");
    }
    /// A leader sends the entries from nextIndex on.
    Send "send" {
        SendWithHeartbeats "send-with-heartbeats": wording!("Send only with heartbeats"),
            wording!("A leader sends entries only when it is elected and when its heartbeat timer expires.");
    }
    /// A success raises nextIndex and matchIndex.
    Acknowledged "acknowledged" {
        MatchOwnLastIndex "match-own-last-index": wording!("Set matchIndex to the last index"),
            wording!("After a success, a leader sets matchIndex to its own last index, whatever the request contained.");
        MatchFromNextIndex "match-from-next-index": wording!("Derive matchIndex from nextIndex"),
            wording!("After a success, a leader adds the number of entries to the current nextIndex, and sets matchIndex just below it.");
        CountOldAcknowledgements "count-old-acknowledgements": wording!("Count replies from earlier terms"),
            wording!("A leader also counts successes that answer its requests of earlier terms.");
    }
    /// A rejection lowers nextIndex.
    BackUp "back-up" {
        NeverBackUp "never-back-up": wording!("Never back up"),
            wording!("A leader leaves nextIndex unchanged when the consistency check fails.");
    }
    /// A leader commits what a majority has.
    Majority "majority" {
        CommitWithFewerReplicas "commit-with-fewer-replicas": wording!("Commit without a majority"),
            wording!("A leader commits an entry with one replica fewer than a majority.");
        WaitForAllReplicas "wait-for-all-replicas": wording!("Wait for all replicas"),
            wording!("A leader commits an entry only when every node has it.");
    }
    /// A leader counts replicas only for the entries of its own term.
    OwnTerm "own-term" {
        CommitByCounting "commit-by-counting": wording!("Commit older terms by counting"),
            wording!("A leader commits an entry from an earlier term as soon as a majority has it.");
        StopAtOlderTerm "stop-at-older-term": wording!("Stop at an older term"),
            wording!("A leader searches upwards from its commitIndex, and gives up at the first entry from an earlier term.");
    }
    /// The state machine executes each command of a client once (§8).
    Duplicates "duplicates" {
        NoDuplicateFilter "no-duplicate-filter": wording!("Do not filter duplicates"),
            wording!("A node executes every entry, even if it has already executed that request.");
        FilterOnArrival "filter-on-arrival": wording!("Filter duplicates only on arrival"),
            wording!("A leader filters out requests that it has already applied, but nobody checks again when an entry is applied.");
    }
    /// A read goes through the log, or has two safeguards (§8).
    Reads "reads" {
        ReadLocally "read-locally": wording!("Read at any node"),
            wording!("Every node answers reads from its own state machine, without using the log.");
        ReadAtLeader "read-at-leader": wording!("Read at the leader"),
            wording!("A leader answers reads from its own state machine, without using the log.");
        ReadBeforeOwnCommit "read-before-own-commit": wording!("Read before the first commit"),
            wording!("A leader answers read-only queries before it has committed an entry from its own term.");
        ReadWithoutConfirmation "read-without-confirmation": wording!("Read without heartbeats"),
            wording!("A leader answers read-only queries without asking a majority whether it still leads.");
        CountEarlierHeartbeats "count-earlier-heartbeats": wording!("Count earlier heartbeats"),
            wording!("A leader lets any reply confirm a read-only query, even if it sent the request before the query arrived.");
    }
    /// A change of several members goes through a joint configuration, which needs two majorities (§6).
    JointConsensus "joint-consensus" {
        SwitchDirectly "switch-directly": wording!("Skip joint consensus"),
            wording!("A leader appends the new configuration directly, however many members change.");
        CountOldMembersOnly "count-old-members-only": wording!("Count only the old members"),
            wording!("Under a joint configuration, a majority of the old members decides alone.");
        CountNewMembersOnly "count-new-members-only": wording!("Count only the new members"),
            wording!("Under a joint configuration, a majority of the new members decides alone.");
        LeaveJointEarly "leave-joint-early": wording!("Leave joint consensus early"),
            wording!("A leader appends the new configuration before the joint one is committed.");
    }
    /// A node uses the latest configuration in its log (§6).
    LatestConfiguration "latest-configuration" {
        UseCommittedConfiguration "use-committed-configuration": wording!("Wait for the commit of a configuration"),
            wording!("A node uses a configuration only while it knows that the entry is committed.");
        KeepOverwrittenConfiguration "keep-overwritten-configuration": wording!("Keep an overwritten configuration"),
            wording!("A node goes on using a configuration whose entry has been overwritten.");
        ForgetConfiguration "forget-configuration": wording!("Forget the configuration"),
            wording!("A node restarts with the initial configuration, whatever its log says.");
    }
    /// A leader begins a membership change only when no other can be under way.
    OneChange "one-change" {
        ChangeBeforeOwnCommit "change-before-own-commit": wording!("Change members before the first commit"),
            wording!("A leader adds or removes a member before it has committed an entry from its own term.");
        OverlapChanges "overlap-changes": wording!("Let membership changes overlap"),
            wording!("A leader begins a membership change before the previous one is committed.");
    }
    /// A node that is being removed serves until that is committed, but neither counts nor disrupts (§6).
    RemovedNodes "removed-nodes" {
        CountRemovedLeader "count-removed-leader": wording!("Count a removed leader"),
            wording!("A leader outside the new configuration still counts its own replica.");
        ResignBeforeCommit "resign-before-commit": wording!("Step down too early"),
            wording!("A leader outside the new configuration steps down as soon as that entry is in its log.");
        StandOnlyAsMember "stand-only-as-member": wording!("Stand only as a member"),
            wording!("A node outside its latest configuration never stands, even if that entry is not committed.");
        HearRemovedNodes "hear-removed-nodes": wording!("Listen to removed nodes"),
            wording!("A node handles a RequestVote from outside its configuration even while it hears from a leader.");
    }
    /// A snapshot replaces applied entries, and keeps all that a node still needs of them (§7).
    TakeSnapshot "take-snapshot" {
        ForgetLastIncludedTerm "forget-last-included-term": wording!("Forget lastIncludedTerm"),
            wording!("In elections, a node whose whole log is in its snapshot takes its last term to be 0.");
        SnapshotWithoutSessions "snapshot-without-sessions": wording!("Leave out the serial numbers"),
            wording!("A snapshot lacks the serial numbers of the clients.");
        SnapshotWithoutConfiguration "snapshot-without-configuration": wording!("Leave out the configuration"),
            wording!("A snapshot lacks the configuration, so a node falls back to the initial one.");
        SnapshotUncommitted "snapshot-uncommitted": wording!("Include uncommitted entries"),
            wording!("A node takes a snapshot of its whole log, including entries that are not committed.");
        ShortenBeforeSaving "shorten-before-saving": wording!("Shorten the log first"),
            wording!("A node shortens its log before it saves the snapshot, so a crash between the two loses the effect of those entries.");
    }
    /// The receiver of InstallSnapshot keeps exactly the entries that follow the snapshot, and loads its state.
    InstallSnapshot "install-snapshot" {
        DiscardLogOnSnapshot "discard-log-on-snapshot": wording!("Always discard the log"),
            wording!("A follower that installs a snapshot discards its whole log, even if the snapshot covers only a prefix of it.");
        KeepLogOnSnapshot "keep-log-on-snapshot": wording!("Keep a log that does not match"),
            wording!("A follower saves and acknowledges a snapshot that its log does not match, but goes on with that log.");
        KeepTailOnSnapshot "keep-tail-on-snapshot": wording!("Keep entries after a conflict"),
            wording!("A follower keeps the entries after a snapshot even if its log conflicts with the snapshot.");
        InstallOldSnapshot "install-old-snapshot": wording!("Install an outdated snapshot"),
            wording!("A follower installs a snapshot that is older than its own, and thus moves backwards.");
        SkipSnapshotState "skip-snapshot-state": wording!("Do not load the snapshot"),
            wording!("A node moves lastApplied to the end of a snapshot without loading it into its state machine.");
    }
    /// A leader sends its snapshot in place of discarded entries, and goes on after its last index.
    SendSnapshot "send-snapshot" {
        MatchEndAfterSnapshot "match-end-after-snapshot": wording!("Overrate an installed snapshot"),
            wording!("When a follower acknowledges a snapshot, the leader sets its matchIndex to the end of its own log.");
    }
    /// A follower skips the entries of an AppendEntries that its snapshot covers.
    CompactedPrefix "compacted-prefix" {
        ConflictInSnapshot "conflict-in-snapshot": wording!("Take compacted entries for a conflict"),
            wording!("A follower that has compacted the entry at prevLogIndex sees a conflict, and deletes its log.");
        AppendCompactedAgain "append-compacted-again": wording!("Append compacted entries again"),
            wording!("If an AppendEntries begins within its snapshot, a follower puts all of its entries after the snapshot.");
    };

    ClearVoteOnHeartbeat "clear-vote-on-heartbeat" in OneVote: wording!("Clear the vote on a heartbeat"),
        wording!("A follower clears votedFor whenever an AppendEntries of its own term arrives.");
    ClearVoteAsCandidate "clear-vote-as-candidate" in Concede: wording!("Clear the vote after losing"),
        wording!("A candidate clears votedFor when it follows the leader of its own term.");
    ClearVoteAsLeader "clear-vote-as-leader" in NewerTerm: wording!("Step down in the same term"),
        wording!("A leader steps down on a RequestVote of its own term, and clears votedFor as it would in a higher term.");
    CountDuplicateVotes "count-duplicate-votes" in CountVotes: wording!("Count a vote twice"),
        wording!("A candidate counts replies instead of voters, so a duplicated vote counts twice.");
    LowerTerm "lower-term" in NewerTerm: wording!("Go back to an earlier term"),
        wording!("A node adopts the term of a late refusal, even if that is lower than its currentTerm.");
    MatchFromRejection "match-from-rejection" in BackUp: wording!("Take matchIndex from a rejection"),
        wording!("A follower names its last index in a rejection, and the leader stores that hint in matchIndex.");
    AcknowledgeWholeLog "acknowledge-whole-log" in AppendNew: wording!("Acknowledge the whole log"),
        wording!("A follower's success reports the end of its own log instead of the last entry of the request.");
    LowerCommitIndex "lower-commit-index" in FollowCommit: wording!("Let commitIndex fall"),
        wording!("A follower copies leaderCommit even if it is lower than its commitIndex.");
    LowerMatchIndex "lower-match-index" in Acknowledged: wording!("Let matchIndex fall"),
        wording!("A leader lets a late success lower matchIndex and nextIndex.");
    BackUpAgain "back-up-again" in BackUp: wording!("Back up on a late rejection"),
        wording!("A leader lowers nextIndex for every rejection, even for a late or duplicated one.");
    VoteByTermAndLength "vote-by-term-and-length" in UpToDate: wording!("Demand both term and length"),
        wording!("A voter demands both a last term and a last index that are at least its own.");
    CommitMostFrequent "commit-most-frequent" in Majority: wording!("Commit the most frequent index"),
        wording!("A leader commits up to the most frequent matchIndex instead of the median, and takes the lowest in a tie.");
    ResetTimerOnOldLeader "reset-timer-on-old-leader" in Timeout: wording!("Reset the timer for an old leader"),
        wording!("An AppendEntries from an earlier term resets the election timer, although the node rejects it.");
    KeepTimerOnVote "keep-timer-on-vote" in Timeout: wording!("Keep the timer after a vote"),
        wording!("A node does not reset its election timer when it grants its vote.");
    KeepTimerOnRejection "keep-timer-on-rejection" in Timeout: wording!("Keep the timer after a failed check"),
        wording!("A follower does not reset its election timer when the consistency check fails.");
    TermFromLog "term-from-log" in Persist: wording!("Take the term from the log"),
        wording!("A node restarts in the term of its last entry, and forgets any vote from a later term.");
    VoteUnsynced "vote-unsynced" in Persist: wording!("Vote before the disk"),
        wording!("A node grants its vote before votedFor is on its disk.");
    DeleteBeforeWriting "delete-before-writing" in Persist: wording!("Delete first, then write again"),
        wording!("A follower deletes the entries after prevLogIndex and then writes them again, so a crash between the two loses them.");
    KeepLastApplied "keep-last-applied" in Start: wording!("Keep lastApplied on disk"),
        wording!("A node skips the entries that it executed before a crash, although its state machine has lost them.");
    SkipOwnVotedFor "skip-own-voted-for" in Campaign: wording!("Stand without setting votedFor"),
        wording!("A candidate counts its own vote, but does not record it in votedFor.");
    KeepCountedVotes "keep-counted-votes" in Campaign: wording!("Keep the votes of the last election"),
        wording!("A candidate that starts another election keeps the votes that it has counted so far.");
    CountRefusals "count-refusals" in CountVotes: wording!("Count refusals as votes"),
        wording!("A candidate counts every reply of its term as a vote, without looking at voteGranted.");
    KeepMatchIndex "keep-match-index" in TakeOffice: wording!("Keep the old matchIndex"),
        wording!("A leader that is elected again keeps matchIndex from the last term that it led.");
    NumberAtLeader "number-at-leader" in Duplicates: wording!("Let the leader number requests"),
        wording!("Each leader numbers the requests from 0, and the duplicate filter uses these numbers instead of the clients' own.");
    ForgetSessions "forget-sessions" in Duplicates: wording!("Forget clients in a new term"),
        wording!("A node forgets the serial numbers of all clients when it applies the first entry of a term.");
    ClaimCurrentTerm "claim-current-term" in Campaign: wording!("Send currentTerm as lastLogTerm"),
        wording!("A candidate sends its currentTerm as lastLogTerm, instead of the term of its last entry.");
    SaveVoteBeforeTerm "save-vote-before-term" in Persist: wording!("Save the vote before the term"),
        wording!("A node saves votedFor before currentTerm, so a crash between the two leaves the new vote in the old term.");
    IgnoreTermInReply "ignore-term-in-reply" in NewerTerm: wording!("Ignore the term of a reply"),
        wording!("A node adopts a higher term only from a request, and ignores a reply that has one.");
    KeepNextIndex "keep-next-index" in TakeOffice: wording!("Keep the old nextIndex"),
        wording!("A leader that is elected again keeps nextIndex from the last term that it led, and halts if that lies beyond its log.");
    SnapshotWithCurrentTerm "snapshot-with-current-term" in TakeSnapshot: wording!("Save currentTerm as lastIncludedTerm"),
        wording!("A node records its currentTerm in a snapshot, instead of the term of the last included entry.");
    SnapshotFromOldLeader "snapshot-from-old-leader" in InstallSnapshot: wording!("Accept an old leader's snapshot"),
        wording!("A follower handles an InstallSnapshot from an earlier term as if it came from the current leader.");
    IgnoreSnapshotReply "ignore-snapshot-reply" in SendSnapshot: wording!("Do not advance after a snapshot"),
        wording!("A leader leaves nextIndex and matchIndex unchanged when a follower acknowledges a snapshot.");
}

impl PaperRule {
    /// The changes of this rule.
    pub fn changes(self) -> impl Iterator<Item = RuleChange> {
        let all = RuleChange::ALL.iter().copied();
        all.filter(move |change| change.rule() == self)
    }
}

impl RuleChange {
    /// The changes with which a list begins. Each teaches another rule, and has a short run.
    pub const INSTRUCTIVE: [Self; 10] = [
        Self::ForgetVote,
        Self::ClearVoteOnHeartbeat,
        Self::VoteForLongestLog,
        Self::CommitByCounting,
        Self::SkipPrevLogTerm,
        Self::TruncateAlways,
        Self::CommitToEndOfLog,
        Self::ChangeBeforeOwnCommit,
        Self::DiscardLogOnSnapshot,
        Self::ReadBeforeOwnCommit,
    ];

    /// The change with this name.
    #[must_use]
    pub fn from_name(name: &str) -> Option<Self> {
        let mut all = Self::ALL.iter().copied();
        all.find(|change| change.name() == name)
    }
}

impl fmt::Display for RuleChange {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}
