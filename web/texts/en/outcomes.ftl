# What has come of the user's actions. An outcome consists of a few of these sentences.

title = The outcome
skip = Skip to the outcome
skip-key = outcome

# Who leads.
leads-now = { $leader } now leads the cluster.
gap = The cluster was without a working leader for { $time }.
deposed = { $node } returned with a higher term and deposed { $leader }, which PreVote would have prevented.
head-start = Its fast clock gave { $leader } a head start, but the election was safe, because { $leader } still needed the votes of a majority.
full-disk = { $leader } leads, but it cannot store another write, because its disk is full.
too-few-disks = { $leader } cannot commit another write, because only { SPELL($count) } of { SPELL($of) } voters can store it.
leads-all = { $leader } still leads, and reaches every voter.
leads-most = { $leader } still leads and can commit, because { SPELL($count) } of { SPELL($of) } voters are a quorum.
survived-one = The committed write, { $entry }, survived.
survived-two = Both committed writes survived.
survived-many = All { SPELL($count) } committed writes survived.
survived-all = Every committed write survived.
survived-deletion = Everything that was committed survived, including { $entry }.

# Partitions and recoveries. $nodes is one or more nodes.
unreached = { $leader } cannot reach { $nodes }, but it still has a quorum and can commit.
caught-up = { $leader } has brought { $nodes } up to date.
nothing-discarded = No entry had to be discarded.

# A cluster that is stuck.
too-few = With { $count } of { $of } voters running, nothing can be committed, because a quorum needs { SPELL($missing) } more.
divided = No side has a quorum, so no write can be committed until a majority is connected again.
unstable = In { $time }, { SPELL($terms) } elections brought no lasting leader.
needs-links = Nodes that cannot reach each other keep competing, so healing the network would help.
needs-timing = Raft needs random timeouts that are long enough for heartbeats and votes to get through.
split-votes = The votes were split in { SPELL($count) } of them.
outdated-logs = With an outdated log, { $nodes } could not win.
unsettled = After { $time }, the cluster had not come to rest. Restoring its nodes, links and timing may help.

# Membership changes.
members = The membership change is committed, so a quorum is now { SPELL($needed) } of { SPELL($of) }.
learners = It does not count { $nodes }, because learners have no vote.
unhealthy = etcd refuses the membership change, because it first wants enough voters to have been connected for five seconds.

# The fate of a write. $entry is its value, a phrase from entries.ftl, or one of the next three messages.
each-of = each of { $entries }
each-of-many = each of { SPELL($count) } writes
each-of-many-changes = each of { SPELL($count) } writes and deletions
committed = { CAPITAL($entry) } is committed, because a majority has stored it.
inherited = { CAPITAL($entry) } is committed, because { $leader } had it when it was elected and then committed an entry of its own term.
repeated = { CAPITAL($entry) } is committed, because it was requested again.
overruled = { CAPITAL($entry) } is lost, because a conflicting entry was committed instead.
discarded = { CAPITAL($entry) } is lost: it was never committed, and { $nodes } discarded it.
vanished = { CAPITAL($entry) } is lost, because no log has it.
sent-to-crashed = { CAPITAL($entry) } is lost: it was sent to { $node }, which is down, and no log has it.
awaits-entry = { CAPITAL($entry) } is undecided until { $leader } commits an entry of its own term.
doomed = { CAPITAL($entry) } is undecided, but { $leader } lacks it, so its next commit would rule it out.
awaits-quorum = { CAPITAL($entry) } is undecided: it is on { $nodes }, and survives if the next leader to commit has it.
under-way = { CAPITAL($entry) } is undecided, because it may still reach a leader.
no-promise = Its client never got OK, so no promise was broken.
untold = Its client cannot know that it succeeded.

# Reads.
current = That is the latest committed value.
unanswered = The read at { $node } failed rather than risk a stale value.
unanswered-down = The read failed because { $node } was unavailable, so its client has to ask another node.

# What the user has done to a message. $kind is a name such as “RequestVote”, and $message is one of the first two.
duplicate = the duplicate of { $from }'s { $kind }
delayed = { $from }'s delayed { $kind }
acknowledgement = acknowledgement
vote = vote
message-lost = { CAPITAL($message) } never reached { $to }.
message-discarded = TCP discarded { $message } before Raft could see it, so { $to } received the request only once.
message-idle = { CAPITAL($message) } has reached { $to }, and changed nothing.
message-outdated = { CAPITAL($message) } has reached { $to }, and changed nothing, because its term is outdated.
message-counted = { CAPITAL($message) } has reached { $to }, which counts each node only once.
message-handled = { $to } handled { $message } like any other.
held = { $from }'s { $kind } to { $to } is still being held.
resent = { $leader } sent { $nodes } again what had been dropped.
dropped = The cluster has carried on without what was dropped.

# These add to the sentences above.
majority = Only the side with { $nodes } can commit.
minority = Without a quorum, { $nodes } can win no election.
elections = That took { SPELL($count) } elections.
unaware = { $node } still believes that it leads.
snapshot = It sent a snapshot in place of the entries that it had discarded.

# Several writes.
all-committed = { CAPITAL($entries) } are committed, because a majority has stored them.
wins = { CAPITAL($later) } wins over { $earlier }, because it reached the leader later.
recent-writes = The cluster has committed { $committed } of the last { $count } writes, and has acknowledged { $acknowledged }.
client-waits = A client is still waiting for its answer.
retried = The client has sent { $entry } { SPELL($count) } times, so it has that many entries, none of which is committed.
campaigns = { $node } cannot reach the leader, so it keeps starting elections in ever higher terms.
leads-without-vote = { $leader } is now a learner without a vote, but the raft crate lets it go on leading.
handover = { $leader } was trying to hand over to { $node }, and a leader drops all writes meanwhile.
