# The captions of the steps through a write or an election. $entry is a value, such as “dune”, or a phrase from entries.ftl.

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
