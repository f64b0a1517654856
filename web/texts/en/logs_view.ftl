# The Logs view. The names of the Raft paper, such as nextIndex and commitIndex, are not translated.

label = The logs of the nodes

# The headings. Each has room for about ten letters.
log-index = log index
catalog = catalog
keys = keys
configuration = config

# Below "config": the halves of a joint configuration in which a node votes.
in-old = old
in-new = new
in-both = both

# In the cell of the entry with which a leader begins its term, and in the block of a snapshot.
no-op = no-op
snapshot = snapshot

# The legend. The first follows "nextIndex".
as-known = matchIndex, as { $leader } knows them
committed = up to commitIndex
contradicted = conflicts with the leader
unsynced = not yet on disk
entry-term = the entry's term

# The button in the row of each of several leaders.
select = Show the nextIndex and matchIndex that { $leader } keeps

# Tooltips.
entry-hint = Entry { $index } of term { $term }: { $command }
fold-hint = Entries { $first } to { $last }
snapshot-hint = A snapshot replaces the entries up to index { $index }.
cut-between = The link between { $from } and { $to } is cut.
cut-from = The link from { $from } to { $to } is cut.

# What a screen reader says of a card, before its fields.
message = { $message } from { $from } to { $to }

# What a screen reader says of a row.
voted = { $node } is in term { $term }, in which it has voted for { $candidate }.
not-voted = { $node } is in term { $term }, in which it has not voted.
empty-log = Its log is empty.
has-entries = Its log has { $entries }.
one-of-term = entry { $index } of term { $term }
several-of-term = entries { $first } to { $last } of term { $term }
older-entries = older entries up to index { $index }
entry-is = Entry { $index } is { $value }.
unsynced-from = From index { $index } on, the log is not yet on disk.
conflict-from = From index { $index } on, it conflicts with the log of { $leader }.
progress = Its commitIndex is { $commit }, and its lastApplied is { $applied }.
stored-commit = The commitIndex on its disk is { $commit }.
believed = For this node, { $leader } has nextIndex { $next } and matchIndex { $matched }.
alone = It is cut off from all other nodes.
same-side = It is on one side of the partition with { $nodes }.
member-of = Its part of the joint configuration: { $part }.
holds = Its catalog has { $value }.

# The button that shows the variables and a message's fields, and the marker of a nextIndex.
variables =  Variables
next = next { $index }

# In a message: the term, such as “t3”, of the entry before the new ones, and that of a candidate's last entry.
after-entry =  after { $term }
last-entry = last: { $term }
