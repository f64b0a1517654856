# The panel beside the cluster view, with its tables.

# The drawer and its tools
drawer = Console and tools
details = Details
events = Events
lab = Faults
story = Story
lesson = Lesson
task = Task

# What each tab is for, in a line.
story-about = See what your commands do.
lab-about = Add nodes, split the network or slow it down.
events-about = See what has happened, and go to any moment.
details-about = Inspect the data and the checked guarantees.

# What the first screen shows. One of the first two messages is followed by one of the next four.
welcome = { $nodes ->
    [one] This computer runs { $system }, and holds a catalog of which book is on which shelf.
   *[other] These { SPELL($nodes) } computers run { $system }, and each keeps a copy of a catalog that says which book is on which shelf.
}
welcome-paper = { $nodes ->
    [one] This computer holds a catalog of which book is on which shelf.
   *[other] These { SPELL($nodes) } computers each keep a copy of a catalog that says which book is on which shelf.
}
welcome-raft = They keep the copies alike with Raft, a set of rules by which they elect a leader and follow its changes.
welcome-zab = They keep the copies alike with Zab, a set of rules by which they elect a leader and follow its changes.
welcome-redis = One of them, the primary, makes each change and passes it on to the others afterwards.
welcome-one = It has the only copy, so nothing can take over if it fails.
welcome-title = One catalog, many copies
welcome-briefly = etcd copies a catalog of books to each computer. Raft keeps these copies alike.
welcome-program = Each server runs your program on a simulated network.

next-step = Next step

# The rows of a table that are in sight.
showing = { $from }–{ $to } of { GROUPED($total) }

# Logs
logs = Logs
no-entries = The logs are empty.
only-snapshot = No entries since the last snapshot.
index = #
entry = entry
compacted = ▨
compacted-hint = compacted into a snapshot
entry-hint = { $state ->
    [committed] entry { $index }, term { $term }: { $text } (committed)
    [synced] entry { $index }, term { $term }: { $text } (not yet committed)
   *[unsynced] entry { $index }, term { $term }: { $text } (not yet on disk)
}
doomed-entry-hint = { $state ->
    [committed] entry { $index }, term { $term }: { $text } (committed, about to be overwritten)
    [synced] entry { $index }, term { $term }: { $text } (not yet committed, about to be overwritten)
   *[unsynced] entry { $index }, term { $term }: { $text } (not yet on disk, about to be overwritten)
}

# Labels for log entries that do not hold a client's command. A new leader appends a no-op entry.
first-of-term = (no-op)
lease-grant = lease { $seconds } s
alarm = alarm
members = members
address = address

# Catalogs
catalogs = Catalogs
catalogs-note = number = revision on that node · – = not yet applied · ✕ = deleted
# Replaces “Catalogs” for systems other than etcd.
contents = Data on each node
no-keys = No keys yet. Try this in the console:
first-keys = first { GROUPED($count) } keys
key = key
value = value
revision = revision { $revision }
missing = –
missing-hint = not yet applied on this node
deleted = ✕
deleted-hint = deleted on this node
older-value-hint = This node still has the older value “{ $value }” from revision { $revision }
lease-hint = will be deleted when lease { $lease } expires

# What students' programs print to standard error
standard-error = Standard error
# The placeholder of a filter, which takes several strings separated by commas.
hide-lines = hide lines containing…
all-hidden = The filter hides every line near this moment.
nothing-printed = Your program has printed nothing here recently, not counting reports of its state.
printed-times = ×{ GROUPED($count) }
printed-times-hint = printed several times in a row, most recently at the time shown
