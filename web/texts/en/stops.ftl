# The captions of the steps. $entry is a value, such as “dune”, or a phrase from entries.ftl.

stored = { $node } has received and stored { $entry }, so it sends { $leader } an acknowledgement.

# One of these two is followed by a sentence of the next group.
arrives = { $node }'s acknowledgement arrives.
own-disk = { $node }'s own disk write finishes.

# $node is the leader, which knows that $count of its $of voters have the entry.
needs = That makes { SPELL($count) } of { SPELL($of) }, but { $node } needs { SPELL($needed) } to commit { $entry }.
commits = That makes { SPELL($count) } of { SPELL($of) }, so { $node } commits { $entry } without waiting for { $others }.
before-disk = That makes { SPELL($count) } of { SPELL($of) }, so { $node } commits { $entry } without waiting for its own disk.
majority = That makes a majority, so { $node } commits { $entry }.
needs-both = { $node } cannot commit { $entry } until it has majorities of both the old and the new voters.
has-both = { $node } now has majorities of both the old and the new voters, so it commits { $entry }.
late = { $node } did not need it, because { $entry } is already committed.
earlier-term = { $node } cannot commit { $entry } by counting, because the entry is from an earlier term.
also = This also commits { $entry }.

# $node is a learner.
learner = It does not count towards the majority, because { $node } has no vote.

# After the commit.
applies = { $node } applies { $entry }, now that it is committed.
responds = { $node } applies { $entry } and responds to the client.
learns = { $node } learns that { $entry } is committed and applies it.

# The first of these is followed by one of the others.
vote = { $node }'s vote arrives.
few-votes = That makes { SPELL($count) } of { SPELL($of) }, but { $node } needs { SPELL($needed) } to win.
wins = That makes { SPELL($count) } of { SPELL($of) }, so { $node } becomes the leader for term { $term }.
has-won = { $node } has already won without it.

# These follow a sentence about the same entries.
applies-it = { $node } applies it.
applies-it-and-responds = { $node } applies it and responds.
applies-them = { $node } applies them.

# $entries is a phrase such as “entries 3 to 32”.
learns-all = { $node } learns of the commit and applies { $entries }.
applies-all = { $node } applies { $entries }.
receives = { $node } appends { $entries } from { $leader }.
replaces = It appends { $leader }'s { $entries } instead.

# Requests that a node cannot serve by itself.
forwards = { $node } is not the leader, so it forwards the request to { $leader }.
redirects = { $node } is not the leader, so it redirects the client to { $leader }.
redirects-in-vain = { $node } redirects the client to { $leader }, not knowing that it is down.
repeats = The client has repeated its request, so { $node } appends { $entry } again.
no-leader = { $node } knows no leader, so the request has to wait.
unreachable = But { $node } cannot reach { $leader }.
outnumbered = { $node } reaches only { SPELL($count) } of { SPELL($of) } voters, which is not a quorum.
abandoned = The request to { $node } times out. Its client never got an OK, and cannot tell that { $entry } has been lost.

# Reads.
reads-locally = { $node } answers a read from its own copy, without asking any other node.
read-is-logged = Committing the read will prove that it still leads.
asks-for-index = { $node }'s copy may be stale, so it asks { $leader } how much is committed.
checks = { $node } has committed up to entry { $index }. Before it answers, it sends heartbeats to check that it still leads.
confirms = { $from }'s reply confirms { $node } as the leader.
few-confirm = That makes { SPELL($count) } of { SPELL($of) }, but the read needs { SPELL($needed) }.
most-confirm = That makes a majority, so { $node } has missed no write.
grants-index = { $node } tells { $to } that the read must include entry { $index } (the read index).
has-index = { $node } learns that the read must include entry { $index }, which it has already applied.
awaits-index = { $node } learns that the read must include entry { $index }, so it waits until it has applied that entry.
stale = That is stale: { $node } already holds { $value }.
stale-deleted = That is stale: { $node } has already deleted the key.

# Elections.
stands-again = { $node } has not won its election in time, so it starts another one, for term { $term }.
cannot-win = It cannot win while it reaches only { SPELL($count) } of { SPELL($of) } voters.
fast-clock = { $node }'s fast clock has shortened its wait.
slow-leader = { $leader }'s slow clock makes its heartbeats less frequent.
ignores = { $node } has heard from its leader, { $leader }, within the election timeout, so it ignores { $candidate }'s RequestVote and stays in term { $term }.
leader-ignores = { $node } still regards itself as the leader, so it ignores { $candidate }'s RequestVote and stays in term { $term }.
rival = { $node } is standing in the same term.
no-op = { $node } appends a no-op entry.
split-vote = This is a split vote: { $candidates } share the votes, and none has a majority.
new-term = { $node } is now a follower in term { $term }.
follows = { $node } now follows { $leader } in term { $term }.

# Crashes and restarts.
falls-back = Its catalog was last saved before { $entry }, which survives in its log.
pending = It had not committed { $entry }, which is on { SPELL($count) } of { SPELL($of) } disks.
last-messages = Its last messages are still on their way.
down = { $nodes } are now down.
# Follows “n3 has crashed.”, if n3 was a candidate.
crashed-candidate = It had { $votes } of the { $needed } votes that it needed, and its voters do not get theirs back.
restarts = { $node } restarts with what its disk has kept: term { $term } and its log up to entry { $last }.
kept-vote = It has also kept its vote for { $candidate }, so it cannot vote for another node in term { $term }.
kept-own-vote = It has also kept its vote for itself, so it cannot vote for another node in term { $term }.
lags = Its catalog lags behind until it learns what is committed.
stored-snapshot = { $node } has stored the snapshot, so it sends { $leader } an acknowledgement.

# A new configuration, with or without some voters.
more-voters = With { $nodes }, { $node }'s majority changes from { $before } of { $earlier } to { $needed } of { $voters }.
fewer-voters = Without { $nodes }, { $node }'s majority changes from { $before } of { $earlier } to { $needed } of { $voters }.
adds-voter = The change would make { $node } a voter.
adds-learner = The change would make { $node } a learner.
removes = The change would remove { $node }.
placeholder = { $node } cannot begin a membership change yet, so it appends an empty entry instead.

# The same change in several places. The last three follow the sentence about one of them.
all-latency = All messages now take { $time }.
all-loss = On every link, { $share } of the messages are now lost.
both-cut = The link between { $from } and { $to } is cut.
dropped = { SPELL($count, case: "upper") } messages are dropped.
both-ways = The same holds in the other direction.
many-links = In all, this applies to { $count } one-way links.
other-nodes = The same applies to { $nodes }.

# After the user has delayed or dropped a message. $kind is its name, such as RequestVote.
which-message = It is { $from }'s { $kind } to { $to }.

# These add the reason for a step, or its consequence.
sender-down = { $node } sent the message before it went down.
handed-over = { $node } has told it to, in order to hand over the leadership.
reunited = { $nodes } now have a quorum.

# What waits for a disk, and several cut links at one node.
sends-vote = { $node } has stored its vote, and sends it to { $candidate }.
unstored = It cannot acknowledge that until its disk has stored it.
cut-from = { $node } loses its links to { $nodes }.
cannot-send = { $node }'s messages no longer reach { $nodes }.
cannot-hear = { $node } no longer hears from { $nodes }.
reaches-only = { $node } now reaches only { $nodes }.
too-late = It is too late, because { $leader } has already won term { $term }.
refused = The client at { $node } cannot write { $entry }: { $error }.
