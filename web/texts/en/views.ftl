# The views of a run. Labels that are drawn in the picture have little room.

cluster-view = Cluster view

# The label of a run whose nodes break rules.
modified = modified Raft
# Above the names of the broken rules.
modified-by = { $modified }:

# The names beside the logs and the catalogs.
log = Log
catalog = Catalog
keys = Keys
services = Services

# In place of the log of a node without data. Redis saves its data now and then.
nothing-on-disk = nothing on disk

# Between the log and the catalog of a crashed node, which its disk has.
kept = kept on disk

# Below the log of a crashed node that will rebuild its catalog, or bring it up to date.
log-kept = log kept on disk

# The same two, in a narrow column.
kept-short = on disk
log-kept-short = log kept

# Below what is left of a crashed Redis server, which has lost all later writes.
last-save = last save

# The entry without a command that a leader appends at the start of its term.
first-entry = no-op
# In a folded row of which a node has only the first entries.
some-entries = { $count } of { $of }

# A tag on a value that other nodes have already replaced.
old = stale

# In place of a value: of an empty one, or if there is none.
empty = empty
deleted = deleted
none = none

# In place of the empty value of a lock's key, by whether its client has the lock.
locked = locked
waits = waiting

# What a screen reader says of the catalogs.
no-key = no { $key }
key-value = { $key } { $value }
catalog-says = Catalog: { $values }
lost-catalog-said = Catalog before the crash: { $values }

# How long a lease lasts if its client does not renew it.
lease = lease: { $seconds } s

# The keys that the catalogs have no room for.
more-keys = + { $keys ->
    [one] 1 key
   *[other] { $keys } keys
}

# The keys, where there is no room for them at the catalogs.
no-keys = The catalogs are empty.

# What a click on a node does, and the keys.
crash = Click to crash it
restart = Click to restart it
crash-hint = click to crash it, down arrow to read or write, Shift+Enter for more
restart-hint = click to restart it, Shift+Enter for more

# The log of a node, for screen readers. A primary of Redis waits for no majority, and commits nothing.
no-entries = no entries
entries = { $entries ->
    [one] 1 entry
   *[other] { $entries } entries
}
none-committed = { $entries ->
    [one] 1 entry, not committed
   *[other] { $entries } entries, none committed
}
some-committed = { $entries } entries, { $committed } committed
all-committed = { $entries ->
    [one] 1 entry, committed
   *[other] { $entries } entries, all committed
}

# How many nodes have an entry, after its name. It is not known what a program keeps on a disk.
on-disks = { $system ->
    [maelstrom] in { $copies } of { $of } logs
   *[other] on { $copies } of { $of } disks
}
can-commit = can commit
cannot-commit = cannot commit

# The sides of a partition, and who is on the side of a node.
side = { $voters } of { $of }
side-voters = { $voters } of { $of } voters
new-side = { $voters } of { $of } new
old-side = { $voters } of { $of } old
majority = a majority
no-majority = no majority
# For screen readers.
alone = isolated
cut-off-with = on the same side of the partition as { $nodes }

# In the box of a node's clients: the last response, or what they are waiting for.
no-such-key = no such key
waits-for-answer = waiting …
waits-for = { $requests } pending
connected = connected
client-paused = paused
a-lease = a lease
reconnects = reconnecting …
answered = ✓ OK
failed = ✕ error

# The same where there is no room for it.
holds = holds { $name }
queues = wants { $name }
watches = watches { $name }
renews = renews a lease

# The causes of an event.
caused-by-action = Caused by a user action.
caused-by-timer = Caused by a timer expiring.
caused-by-start = Caused by the start of the run.
causes-dropped = Earlier events are no longer recorded.
more-causes = … and more. Go to the last event listed to see earlier causes.

# The recorded events.
time = t = { $time } s
events-dropped = { $events ->
    [one] the oldest event is no longer recorded
   *[other] the oldest { GROUPED($events) } events are no longer recorded
}

# Whether the run has kept its guarantees.
linearizable = ✓ linearizable: { $operations ->
    [one] 1 operation
   *[other] { GROUPED($operations) } operations
}
undecided = linearizability undecided: { $operations ->
    [one] 1 operation
   *[other] { GROUPED($operations) } operations
}
may-be-old = { $reads ->
    [one] 1 read may be stale
   *[other] { GROUPED($reads) } reads may be stale
}
broken = ✕ violated: { $promise }
broken-earlier = violated earlier: { $promise }
promise-undecided = undecided: { $promise }

# The switch between the views, and the way to the rules. The names of the views have little room.

label = View
hint = Press the comma key for the next view
cluster = Cluster
logs = Logs
sequence = Sequence
switch-to = Switch to the { $view } view
# After the name of the key, when presenting.
view-key = view
# In the list of shortcuts.
next = switch to the next view
# The tab with the rules of Raft.
rules = Rules

# Below the meter of a leader or a candidate. The name of the entry follows the first.
acknowledged = { $count } of { $of } acknowledged
committed = committed
votes = { $count } of { $of } votes
pre-votes = { $count } of { $of } pre-votes
elected = elected

# While a node is being dragged.
drag-away = Drag { $node } away from the others to cut it off.
drag-across = Drag { $node } to another side to move it there.
drop-cuts = Release to cut { $node } off.
drop-joins = Release to put { $node } on the same side as { $others }.
drop-heals = Release to heal the network.
drop-forbidden = This task does not allow cutting links.
committed-by = committed by
elected-by = elected by
has-write = ✓ has { $value }
vote-for = ✓ vote for { $leader }
snapshot-of = snapshot of 1 to { $index }
snapshot-briefly = snapshot 1–{ $index }
