# The rules of Raft, and what a node does in one step. Names from the paper, such as AppendEntries and nextIndex, are not
# translated.

## The names of messages.

append-reply = AppendEntries reply
vote-reply = RequestVote reply
pre-vote-reply = PreVote reply
heartbeat = Heartbeat
heartbeat-reply = Heartbeat reply
read-index-reply = ReadIndex reply
proposal = Proposal
no-entries = none

## The panel.

no-step = Step through the run to see which rule decides what a node does.
question-open = The deciding rule is hidden until the question has been answered.
extension = extension
crate-differs = Unlike the paper and etcd, in the raft crate
differs = { $system ->
    [consul] Unlike the paper, in simulated Consul
   *[other] Unlike the paper, in etcd
}
broken = This rule is deliberately broken
still-uncommitted = Entry { $index } is on a majority but remains uncommitted, because it is from term { $term }, not from the current term { $current }.

# For screen readers, before a rule.
checked = Checked:
deciding = Deciding rule:
not-checked = Not checked in this step:

## What a step begins with.

title-receives = { $kind ->
    [heartbeat] { $node } receives a heartbeat
    [reply] { $node } receives a reply from { $from }
    [proposal] { $node } receives a proposal
   *[other] { $node } receives { $name }
}
title-timeout = { $node }'s election timer expires
title-quorum = { $node } checks for a majority
title-synced = { $node } finishes a disk write
title-proposal = { $node } has something to replicate
title-down = { $node } goes down
title-start = { $node } starts
title-other = { $node } takes a step
title-as-sentence = { $title }.

## The groups of rules, and where they come from.

group-append = Receiving AppendEntries
group-vote = Receiving RequestVote
group-nodes = All nodes
group-elections = Followers and candidates
group-sending = Leaders: sending entries
group-committing = Leaders: replies and commitment
group-snapshots = InstallSnapshot
group-members = Joint consensus
source = Raft paper, Figure { $figure } and { $sections }

## Each rule in full, and in at most 45 characters for a projector. One that names variables also has a plain form without them.

append-term = Reject a request from an earlier term.
append-term-short = Reject a request from an earlier term
committed-prefix = If prevLogIndex is below commitIndex, skip the request and acknowledge the committed entries.
committed-prefix-short = Skip a request that starts too early
committed-prefix-plain = If a request starts before the last committed entry, skip it and acknowledge the committed entries.
log-match = Reject the request unless the log has an entry at prevLogIndex whose term is prevLogTerm.
log-match-short = The logs must match at prevLogIndex
log-match-plain = Accept entries only if the entry before them matches the leader's.
conflict = At the first entry whose term differs from the leader's, delete the rest of the log.
conflict-short = Delete from the first conflict on
append-new = Append the entries that are missing.
append-new-short = Append the entries that are missing
follow-commit = Raise commitIndex to leaderCommit, but not beyond the last entry of this request.
follow-commit-short = Follow the leader's commitIndex
follow-commit-plain = Learn from the leader which entries are committed.
take-heartbeat = Accept a heartbeat without a log check, and adopt its commit index if that is higher.
take-heartbeat-short = Adopt a heartbeat's commit index
read-index = The raft crate, unlike etcd, commits up to the index in a ReadIndex reply if the log has that entry with the leader's term.
read-index-short = The raft crate commits up to a read index

lease = Ignore candidates for a while after hearing from the leader.
lease-short = Ignore candidates while there is a leader
vote-term = Refuse a candidate from an earlier term.
vote-term-short = Refuse a candidate from an earlier term
later-pre-vote = Judge a PreVote for a later term by the logs alone, and keep currentTerm and votedFor.
later-pre-vote-short = A PreVote changes neither term nor vote
later-pre-vote-plain = Judge a PreVote for a later term by the logs alone, and change neither term nor vote.
one-vote = Vote for at most one candidate in a term.
one-vote-short = Vote only once in a term
known-leader = Refuse a candidate if this term already has a known leader.
known-leader-short = Refuse if the term has a leader
up-to-date = Vote only if the candidate's log is at least as up to date: compare the last terms, and then the lengths.
up-to-date-short = The candidate's log must be up to date

newer-term = When any message carries a later term, adopt that term, clear votedFor and become a follower.
newer-term-short = Adopt a later term and follow
newer-term-plain = When a message carries a later term, adopt that term and become a follower.
outdated = Ignore a reply or notice that later events have made obsolete.
outdated-short = Ignore an obsolete message
apply = Apply committed entries to the state machine in order, until lastApplied reaches commitIndex.
apply-short = Apply committed entries in order
apply-plain = Apply committed entries to the catalog in log order.
persist = Write currentTerm, votedFor and the log to disk before replying, so that they survive a crash.
persist-short = Term, vote and log survive a crash
persist-plain = Write the term, the vote and the log to disk before replying, so that they survive a crash.
start = Start as a follower with what is on disk. Unless they were saved too, commitIndex and lastApplied begin again at 0.
start-short = Start as a follower, from disk
start-plain = Start as a follower that knows only what is on its disk.

timeout = A follower only answers requests. If a whole election timeout passes in which it neither hears from its leader nor grants a vote, it becomes a candidate.
timeout-short = Stand for election after a timeout
retry = A candidate whose election times out starts another one.
retry-short = Try again after a timeout
transfer = When the leader hands over with TimeoutNow, start an election at once.
transfer-short = Hand over with TimeoutNow
ask-first = Before starting an election, ask with PreVote whether a majority would vote for this node.
ask-first-short = Ask with PreVote before an election
campaign = To start an election, increment currentTerm, vote for yourself, restart the timer and send RequestVote to all other voters.
campaign-short = Start a new term and vote for yourself
campaign-plain = To start an election, begin a new term, vote for yourself and ask the other voters for their votes.
count-votes = A candidate becomes leader once a majority has voted for it.
count-votes-short = A majority of votes elects a leader
defeat = A candidate gives up once refusals have made a majority impossible.
defeat-short = Give up when a majority is impossible
concede = A candidate that hears from the leader of its term becomes a follower.
concede-short = Follow the leader of this term

take-office = On election, set each nextIndex just past the log and each matchIndex to 0. Send heartbeats at once, and whenever there is nothing else to send.
take-office-short = A new leader resets what it knows
take-office-plain = A new leader contacts every follower at once, and finds out how much of its log each one has.
propose = Append a client's command to the log, and respond only after applying it.
propose-short = Append a command to the log
send = If the log reaches a follower's nextIndex, send the entries from there on.
send-short = Send the entries from nextIndex on
send-plain = Send each follower the entries that it seems to lack.
probe-again = If messages to a follower may have been lost, find out again where its log matches.
probe-again-short = Probe again after a possible loss
check-quorum = Step down if a majority has not been in contact recently.
check-quorum-short = Step down without a majority in contact

acknowledged = When a follower accepts entries, advance its matchIndex and nextIndex accordingly.
acknowledged-short = Record what a follower has stored
acknowledged-plain = When a follower acknowledges entries, remember that it has stored them.
back-up = When a follower rejects a request because the logs differ, lower its nextIndex and try again.
back-up-short = After a rejection, lower nextIndex
back-up-plain = If a follower's log does not match, try again from an earlier entry.
majority = Find the highest index N that matchIndex shows on a majority. Continue only if N is above commitIndex.
majority-short = A commit needs a majority
majority-plain = A leader counts the nodes that have acknowledged an entry, and needs a majority to commit it.
own-term = Commit entry N once a majority has acknowledged it, but only if it is from the current term. Earlier entries are committed with it.
own-term-short = Count replicas only for the current term
own-term-plain = Once a majority has acknowledged an entry of the current term, commit it with all entries before it.

compact = From time to time, save a snapshot of the state machine, and discard log entries that it covers.
compact-short = Replace old entries by a snapshot
send-snapshot = If the entries that a follower needs have been compacted, send it the snapshot, in chunks.
send-snapshot-short = Send a snapshot for compacted entries
snapshot-term = Reject a snapshot from an earlier term.
snapshot-term-short = Reject a snapshot from an earlier term
old-snapshot = Ignore a snapshot that ends before commitIndex.
old-snapshot-short = Ignore a snapshot that is too old
old-snapshot-plain = Ignore a snapshot that ends before the last committed entry.
keep-log = If the log has the snapshot's last entry, with the same term, keep the entries after it.
keep-log-short = Keep a log that matches the snapshot
install = Otherwise, discard the whole log, and take the state machine and the configuration from the snapshot.
install-short = Replace log and state by the snapshot

enter-joint = To change the members, the leader first replicates a joint configuration with both the old and the new voters. A node uses a configuration as soon as it is in its log.
enter-joint-short = Change members through joint consensus
both-majorities = Under a joint configuration, each election and commit needs a majority of the old voters and a majority of the new ones.
both-majorities-short = Both configurations need a majority
leave-joint = Once the joint configuration is committed, the leader replicates the new configuration alone.
leave-joint-short = Then switch to the new configuration
single-change = A change of at most one voter needs no joint configuration, because the old and new majorities always overlap.
single-change-short = One voter can change in a single step
removed = Once the new configuration is committed, nodes outside it can shut down, and a leader outside it steps down.
removed-short = A removed node withdraws
members-only = Ignore a reply from a node outside the configuration, and a snapshot whose configuration lacks this node.
members-only-short = Only members take part

## Where the nodes depart from the paper.

note-no-reply = A request from an earlier term gets no reply, so its sender does not learn the later term from it.
note-bare-reply = The reply is not marked as a rejection. It only carries the later term, which makes the old leader step down.
note-committed-prefix = The paper would check the log here and append any new entries. The leader will send those again.
note-hint = The rejection carries a hint: the logs cannot match beyond index { $index }.
note-heartbeat = A heartbeat is not an empty AppendEntries. It has no prevLogIndex, so the leader caps the commit index in it at the follower's matchIndex.
note-lease = A node that has recently heard from its leader neither replies nor adopts the later term.
note-pre-vote = PreVote is a trial election, which keeps a node that cannot win from raising everyone's term.
note-known-leader = Figure 2 would allow this vote, because votedFor is still empty.
note-timer-reset = Adopting the later term restarts the election timer, even though the vote is refused.
note-commit-by-vote = In this run, votes and vote requests also carry a commit index, which this node adopts.
note-defeat = In the paper, a candidate ignores refusals and waits for its timer.
note-no-op = A new leader appends a no-op entry at once, so that it can commit the entries of earlier terms.
note-pipelining = The leader advances nextIndex as soon as it sends entries, without waiting for the reply.
note-skip = Figure 2 lowers nextIndex by one. Here the follower's hint, index { $index } with term { $term }, lets the leader skip all entries that cannot match.
note-fall-back = nextIndex had run ahead of the replies, so it falls back to matchIndex + 1 rather than by one.
note-resend = The leader does not retry on a timer. It sends again when a heartbeat reply comes from a follower that is behind.
note-own-disk = The leader writes to its disk while it replicates, and counts its own replica only when that write has finished.
note-check-quorum = In the paper, a leader keeps its role until it sees a later term.
note-kept-commit = The node also keeps a commit index on disk, so it does not begin again at 0.
note-whole-snapshot = The snapshot travels as a single message, not in chunks.
note-kept-log = The node also keeps the entries that the snapshot covers, and only treats them as committed.
note-when-applied = A configuration takes effect when the node applies it, not when it appends it.
note-unapplied-change = A node does not stand for election while a committed configuration change is waiting to be applied.

broken-vote = This node forgets its vote when it restarts, so it can vote twice in one term.
broken-unsynced = This node acknowledges entries before they are on its disk.
broken-early = This leader responds to writes before they are committed.
broken-counting = This leader commits any entry that a majority has, whatever its term.
broken-at-once = This node changes several voters at once, without a joint configuration.
broken-twice = This node may apply an entry a second time after a restart.

## Parts of the sentences below.

entries = { $count ->
    [1] entry { $first }
    [2] entries { $first } and { $last }
   *[other] entries { $first } to { $last }
}
entries-with-values = { $entries } ({ $values })
the-message = { $kind ->
    [heartbeat] the heartbeat
    [reply] the reply
    [proposal] the proposal
   *[other] the { $name }
}

## What a node does in a step. A sentence has at most about 110 characters.

rejects-old-term = { $node } rejects { $message } because { $from }'s *term { $term }* is earlier than its own *term { $current }*.
ignores-old-term = { $node } ignores { $message } because { $from }'s *term { $term }* is earlier than its own *term { $current }*.
ignores-stranger = { $node } ignores the reply because { $from } is not in its configuration.
does-not-act = { $node } receives { $message } from { $from }, but does not act on it.
steps-down = { $node } steps down because { $from }'s *term { $term }* is later than its own *term { $current }*.
adopts-term = { $node } moves from *term { $current }* to *term { $term }*, which it learns from { $from }.

skips-committed = { $node } skips the AppendEntries because prevLogIndex { $index } is below its commitIndex { $commit }.
rejects-missing = { $node } rejects the AppendEntries because it has no entry { $index }: its log ends at index { $last }.
rejects-mismatch = { $node } rejects the AppendEntries because its entry { $index } is from *term { $own }*, not *term { $term }*.
rejects-compacted = { $node } rejects the AppendEntries because its snapshot ends with an entry { $index } that is not from *term { $term }*.
truncates = { $node } deletes { $entries } because its entry { $index } is from *term { $own }*, but { $from }'s is from *term { $term }*.
appends = { $node } appends { $entries } because its log matches { $from }'s up to index { $index }.
has-entries = { $node } already has { $entries }, so it accepts the AppendEntries without changing its log.
accepts-empty = { $node } accepts the empty AppendEntries because its log matches { $from }'s up to index { $index }.
learns-commit = { $node } learns from { $from } that it can commit { $entries }.
follows = { $node } hears from { $from } and follows it as the leader of *term { $term }*.

ignores-candidate = { $node } ignores { $from }'s { $name } because it still regards { $leader } as its leader.
ignores-as-leader = { $node } ignores { $from }'s { $name } because it still regards itself as the leader.
grants = { $pre ->
    [yes] { $node } would vote for { $from } in *term { $term }* because { $from }'s log is at least as up to date as its own.
   *[no] { $node } votes for { $from } in *term { $term }* because { $from }'s log is at least as up to date as its own.
}
# The beginning of the five sentences after it.
refuses = { $pre ->
    [yes] { $node } refuses { $from } a pre-vote
   *[no] { $node } refuses { $from } its vote
}
refuses-voted = { $own ->
    [yes] { $refuses } because it has already voted for itself in *term { $term }*.
   *[no] { $refuses } because it has already voted for { $vote } in *term { $term }*.
}
refuses-led = { $refuses } because { $leader } already leads *term { $term }*.
refuses-last-term = { $refuses } because its own log ends in *term { $own }*, and { $from }'s only in *term { $term }*.
refuses-shorter = { $refuses } because both logs end in *term { $term }*, but its own is longer: { $own } entries against { $index }.
refuses-snapshot = { $refuses } because its own snapshot is more up to date than { $from }'s log.
refuses-old-term = { $node } refuses { $from } a pre-vote for *term { $term }* because it is already in *term { $current }*.

asks-first = { $node } asks the other voters whether they would elect it in *term { $term }*.
times-out-and-asks = { $node } times out and asks the other voters whether they would elect it in *term { $term }*.
campaigns = { $node } starts an election for *term { $term }* and votes for itself.
times-out = { $node } times out, so it starts an election for *term { $term }* and votes for itself.
takes-over = { $from } hands over its leadership, so { $node } starts an election for *term { $term }* at once.
cannot-campaign = { $node } times out, but it must apply a configuration change before it can start an election.
gets-pre-vote = { $from } would vote for { $node }, but { $node } has not counted a majority of pre-votes yet.
misses-pre-vote = { $from } would not vote for { $node }, which keeps waiting for a majority of pre-votes.
wins-pre-vote = A majority would vote for { $node }, so it starts an election for *term { $term }*.
gets-vote = { $node } receives { $from }'s vote, but the votes of { $voters } are not yet a majority.
misses-vote = { $node } learns that { $from } has refused its vote, and keeps waiting for a majority.
wins = { $node } becomes the leader of *term { $term }* with the votes of { $voters }.
wins-alone = { $node } becomes the leader of *term { $term }* because its own vote is a majority.
gives-up = { $node } becomes a follower again because, after { $from }'s refusal, it can no longer win a majority.
already-leads = { $node } already leads *term { $term }*, so { $from }'s reply no longer matters.
no-longer-asks = { $node } ignores { $from }'s reply because it is no longer waiting for it.

backs-up = { $from } has rejected prevLogIndex { $index }, so { $node } lowers { $from }'s nextIndex to { $next }.
backs-up-plain = { $from } reports that its log does not match at index { $index }, so { $node } goes back to entry { $next }.
retries = { $from } has rejected prevLogIndex { $index }, so { $node } lowers { $from }'s nextIndex to { $next } and tries again from there.
backs-up-to-snapshot = { $from } has rejected prevLogIndex { $index } and needs entries that { $node } has compacted, so { $node } sends its snapshot.
backs-up-to-snapshot-plain = { $from } needs entries that { $node } has compacted, so { $node } falls back on its snapshot.
old-rejection = { $node } ignores { $from }'s rejection at index { $index } because it has moved on from that request.
old-acknowledgement = { $node } already knows that { $from }'s log matches its own up to index { $index }.
records = { $from } acknowledges the entries up to index { $index }, so { $node } raises { $from }'s matchIndex to { $index }.
stores = { $node } now has the entries up to index { $index } on its own disk, which counts as one replica.
commits = { $node } commits { $entries } because it counts a majority for entry { $index }, from the current *term { $term }*.
commits-one = { $node } counts a majority for { $entries }, and commits it because it is from the current *term { $term }*.
does-not-commit = { $node } counts a majority for entry { $index }, but does not commit it because it is from *term { $term }*, not *term { $current }*.
commits-by-counting = { $node } counts a majority for entry { $index } and commits it, although it is from *term { $term }*, not *term { $current }*.
proposes = { $node } appends { $entries } to its log in *term { $term }*.
sends = { $node } sends { $entries } to { $to }, with prevLogIndex { $index } and prevLogTerm { $term }.
probes = { $node } probes { $to }'s log with an empty AppendEntries, with prevLogIndex { $index } and prevLogTerm { $term }.
sends-snapshot = { $node } sends { $to } its snapshot up to index { $index } because it has compacted entries that { $to } needs.
probes-again = Messages to { $to } may have been lost, so { $node } will probe { $to }'s log again from nextIndex { $next }.
hands-over = { $node } hands over its leadership by telling { $to } to start an election at once.
loses-quorum = { $node } steps down because it has not heard from a majority recently.

compacts = { $node } has saved a snapshot up to index { $index }, and keeps its log from index { $first } on.
ignores-old-snapshot = { $node } ignores the snapshot because it ends at index { $index }, below its commitIndex { $commit }.
ignores-foreign-snapshot = { $node } ignores the snapshot because the configuration in it does not include { $node }.
keeps-log = { $node } keeps its log because it already has the snapshot's last entry, { $index } from *term { $term }*.
installs = { $node } replaces its log and state with { $from }'s snapshot because it lacks entry { $index } from *term { $term }*.

enters-joint = { $node } enters joint consensus, in which it needs a majority of both the old and the new voters.
leaves-joint = { $node } leaves joint consensus, so only the votes of { $voters } count from now on.
reconfigures = { $node } applies a configuration change, after which only the votes of { $voters } count.
is-removed = { $node } shuts down because it has been removed from the cluster.

applies = { $node } applies { $entries } to its state machine.
releases = { $node } finishes a disk write and sends the messages that waited for it.
goes-down = { $node } goes down and keeps only what is on its disk: *term { $term }*, its vote, and its log up to index { $last }.
starts = { $node } starts as a follower in *term { $term }*, and its log ends at index { $last }.
resumes = { $node } works through the messages that arrived while it could not run.
holds-back = { $node } prepares a message for { $to }, but holds it back until its own disk write has finished.

## The rules of sections 6 to 8 that only the paper's Raft has.

group-queries = Read-only queries
source-section = Raft paper, { $section }
covered = Skip the entries that the snapshot covers, because they are committed.
covered-short = Skip what the snapshot covers
known-snapshot = Ignore a snapshot that is no newer than the node's own, or that contradicts a committed entry.
save-snapshot = Once a snapshot is complete, save it in place of the previous one, and only then shorten the log.
save-snapshot-short = Save the snapshot, then shorten the log
recover = After a restart, load the snapshot and set commitIndex and lastApplied to its last index. Keep only entries that continue it.
recover-short = Start from the snapshot
recover-plain = After a restart, load the snapshot and keep only the entries that continue it.
latest = Use the newest configuration in the log or the snapshot, even before it is committed. If its entry is deleted, return to the previous one.
latest-short = Use the newest configuration
one-change = Begin a change only once the previous one is committed. A single-server change also needs a committed entry from the current term.
one-change-short = Make one change at a time
disregard = When the members change, ignore candidates while the leader is in contact, so that removed nodes cannot depose it.
know-commit = Answer a query only after committing an entry from the current term, because until then commitIndex may be too low.
know-commit-short = First commit an entry of this term
know-commit-plain = Answer a query only after committing an entry from the current term.
confirm = Answer a query only once a majority has replied to messages sent after it arrived, because there may be a newer leader.
confirm-short = A majority must confirm the leader

## The rule by which any member of etcd can serve a read.

await-index = Ask the leader for its commit index, and answer a linearizable read only after applying the log up to this read index.
await-index-short = Apply up to the read index, then answer

# Captions outside the Logs view, which name none of the paper's variables.
records-plain = { $node } learns that { $from }'s log now matches its own up to entry { $index }.
sends-plain = { $node } sends { $entries } to { $to }.
probes-plain = { $node } sets out to check how far { $to }'s log matches its own.
skips-plain = { $node } skips { $from }'s outdated message, because its own log is already committed up to entry { $commit }.
