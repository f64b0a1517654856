# The editor for a table of logs, and the panel that says what can happen from there. The names of the Raft paper, such
# as commitIndex and nextIndex, are not translated.

title = Table of logs
heading = What can happen from here?
edit = Edit the logs
back = Back to the table

# The editor
hint = Each digit is an entry's term. You can also paste a table.
stale = The grid shows the last table that could be read.
examples = Examples
random = Random
undo = Undo
add-node = Add a node
start = Start the cluster here
no-start = No cluster can start from impossible logs.
variants = Variants
no-op = A new leader appends a no-op entry
fast-back-up = The leader goes back by whole terms
append = Append an entry to the log of { $node }
settings = Settings of { $node }
entry = Entry { $index } of term { $term } on { $node }
term = Term
delete = Delete
leads = leader
down = down
unknown = unknown log
# In the list for votedFor.
nobody = nobody
first-index = First index
remove-node = Remove the node

# The examples
from-paper = Figure { $figure } of the Raft paper
example-majority = A majority is not enough
example-longest = The longest log loses
example-two-leaders = Lost only after several elections
example-impossible = Impossible logs
example-unknown = Two logs are unknown

# The first question
reach = Can Raft reach these logs?
reached = { $elections ->
    [0] Yes, without any election.
    [one] Yes, with one election.
   *[other] Yes, with { SPELL($elections) } elections.
}
reached-exactly = Yes, and the nodes have played a history that ends in this table.
unshown = { $count ->
    [one] This history needs a leader in term { $terms }, which the table does not show.
   *[other] This history needs leaders in terms { $terms }, which the table does not show.
}
# $property is the name of a rule, such as Log Matching.
violated = No: { $property } (§{ $section }).
# $facts are whole sentences.
assumed = Taken as given: { $facts }
no-history = No history was found.
possible = Raft *can* reach these logs.
impossible = Raft can *never* reach these logs.
# In place of the other answers.
pointless = There is no answer for impossible logs.

# The second question
leaders = Who can become leader?
winners = { $nodes }.
no-winner = Nobody.
perhaps-winners = For { $nodes }, it may depend on the unknown logs.
# Beside each row
verdict = { $verdict ->
    [yes] yes
    [no] no
   *[unknown] perhaps
}
voters = { $nodes } would vote for it
few-voters = only { $nodes } would vote for it
no-voters = nobody else would vote for it
open-voters = it may depend on the unknown logs
can-win = { $verdict ->
    [yes] { $node } *can* become leader.
    [no] { $node } *cannot* become leader.
   *[unknown] Whether { $node } can become leader may depend on the unknown logs.
}
longest-loses = { $node } has the longest log, and yet it *cannot* become leader.

# The third question
survival = What is certain to survive if all nodes restart?
safe = { $count ->
    [0] None of these entries.
    [one] Entry { $first }.
    [2] Entries { $first } and { $last }.
   *[other] Entries { $first } to { $last }.
}
none-known = No entry is known to be certain.
# The legend, and what a screen reader says of a cell.
fate = { $fate ->
    [certain] certain to survive
    [doomed] must go
    [depends] depends on the next leaders
   *[unknown] undecided
}

# A question about one entry
ask-entry = Click any entry to ask about it.
loss = Can entry { $index } of term { $term } be lost?
loss-answer = { $fate ->
    [certain] No, every future leader has it.
    [doomed] Yes, it can never be committed.
    [depends] Yes, depending on the next leaders.
   *[unknown] Undecided, since some logs are unknown.
}
entry-fate = { $fate ->
    [certain] *Entry { $index } of term { $term }* is certain to survive.
    [doomed] *Entry { $index } of term { $term }* can never be committed.
    [depends] *Entry { $index } of term { $term }* can survive or be lost, depending on the next leaders.
   *[unknown] The fate of *entry { $index } of term { $term }* is undecided, since some logs are unknown.
}
majority-loses = *Entry { $index } of term { $term }* is on { SPELL($holders) } of { SPELL($nodes) } nodes, and it can still be lost.

# If the table names a leader
repair = How does { $leader } repair the other logs?
probes = Each pair is the prevLogIndex and prevLogTerm of a request.
# $refused is a list of pairs such as (4,2), $accepted is one pair, and $log is written like 1222.
repaired = { $count ->
    [0] { $node } accepts { $accepted } and ends with { $log }.
   *[other] { $node } refuses { $refused }, accepts { $accepted } and ends with { $log }.
}
# $plain and $fast are written like 5 → 4 → 2.
backs-up = Its nextIndex goes { $plain }, or { $fast } with the fast back-up.

# The buttons that show an example
show-how = Show how
show-loss = Show the loss
show-survival = Show it surviving

# The storyboard
how-reached = How these logs can arise
how-elected = How { $node } can become leader
how-lost = How entry { $index } of term { $term } can be lost
how-kept = How entry { $index } of term { $term } survives
play = Play it on the nodes
elected = { $count ->
    [0] { $leader } wins term { $term } with its own vote.
    [one] { $leader } wins term { $term } with the vote of { $voters }.
   *[other] { $leader } wins term { $term } with the votes of { $voters }.
}
appends = { $count ->
    [one] { $leader } appends an entry.
   *[other] { $leader } appends { SPELL($count) } entries.
}
replicates = The leader's log reaches { $nodes }.
replicates-part = Only a part of the leader's log reaches { $nodes }.
lost = No log has the entry any more.
kept = Every log now has the entry.
restarts = This begins with a restart of { $nodes }.
# The heading of a step in the lesson.
round = Term { $term }

# Asking a class
cover = Cover the answers
reveal = Reveal
reveal-all = Reveal all answers
ask-class = Ask the class
vote-headline = Each row is the log of a node, and each number is the term of an entry.
yes = Yes
no = No
# Why an answer is wrong
not-length = Voters compare the terms of the last entries first, and the lengths only if those are equal.
not-best = A candidate's log must be at least as up-to-date as those of a majority, not of all nodes.
not-majority = An entry on a majority is not safe as long as a node without it can win an election.
not-everywhere = An entry can be safe although some nodes lack it.
why-safe = An entry is certain to survive if every future leader must have it.

# Further answers and variants
commit = What may { $leader } commit with these replicas?
backs-up-alike = Its nextIndex goes { $plain }, even with the fast back-up.
one-entry = One entry per AppendEntries
manual = Nodes act only when told to

# Configurations, snapshots and the rest of the state. $members is a set of nodes, written with braces.
ranking = Whose log is more up-to-date?
why = Why?
acknowledgements = Whose acknowledgements count?
applications = What may be applied next?
commit-known = What may { $leader } commit with this matchIndex?
majority = { $votes } of { $members }
majorities = votes: { $counts }
outside = not a member of { $members }
candidate = candidate
initial-member = initial member
snapshot = snapshot
configuration = Configuration
configured = entry { $index } is { $members }
open-fate = The fate of this entry is undecided.
example-joint = Two majorities
example-snapshot = The needed entries are compacted
example-match = What the leader knows
more = More
own-configuration = Each node counts by the latest configuration in its own log. A joint one needs a majority of the old members and of the new ones, and a node that has never been a member does not stand.
