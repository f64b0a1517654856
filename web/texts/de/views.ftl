# cluster-view = Cluster view
cluster-view = Clusteransicht

# modified = modified Raft
modified = Raft verändert

# modified-by = { $modified }:
modified-by = { $modified }:

# log = Log
log = Log

# catalog = Catalog
catalog = Katalog

# keys = Keys
keys = Daten

# services = Services
services = Dienste

# nothing-on-disk = nothing on disk
nothing-on-disk = Platte leer

# kept = kept on disk
kept = auf Platte

# log-kept = log kept on disk
log-kept = Log auf Platte

# kept-short = on disk
kept-short = Platte

# log-kept-short = log kept
log-kept-short = Log: Platte

# last-save = last save
last-save = Sicherung

# first-entry = no-op
first-entry = No-op

# some-entries = { $count } of { $of }
some-entries = { $count } von { $of }

# old = stale
old = alt

# empty = empty
empty = leer

# deleted = deleted
deleted = gelöscht

# none = none
none = fehlt

# locked = locked
locked = gesperrt

# waits = waiting
waits = wartet

# no-key = no { $key }
no-key = ohne { $key }

# key-value = { $key } { $value }
key-value = { $key } { $value }

# catalog-says = Catalog: { $values }
catalog-says = Katalog: { $values }

# lost-catalog-said = Catalog before the crash: { $values }
lost-catalog-said = Katalog vor dem Absturz: { $values }

# lease = lease: { $seconds } s
lease = Lease: { $seconds } s

# more-keys = + { $keys ->
#     [one] 1 key
#    *[other] { $keys } keys
# }
more-keys = + { $keys } Schlüssel

# no-keys = The catalogs are empty.
no-keys = Die Kataloge sind leer.

# crash = Click to crash it
crash = Klicken, und er stürzt ab

# restart = Click to restart it
restart = Klicken, und er startet neu

# crash-hint = click to crash it, down arrow to read or write, Shift+Enter for more
crash-hint = Klick für Absturz, Pfeil ab zum Lesen oder Schreiben, Umschalt+Enter für mehr

# restart-hint = click to restart it, Shift+Enter for more
restart-hint = Klick für Neustart, Umschalt+Enter für mehr

# no-entries = no entries
no-entries = keine Einträge

# entries = { $entries ->
#     [one] 1 entry
#    *[other] { $entries } entries
# }
entries = { $entries ->
    [one] 1 Eintrag
   *[other] { $entries } Einträge
}

# none-committed = { $entries ->
#     [one] 1 entry, not committed
#    *[other] { $entries } entries, none committed
# }
none-committed = { $entries ->
    [one] 1 Eintrag, nicht committet
   *[other] { $entries } Einträge, keiner committet
}

# some-committed = { $entries } entries, { $committed } committed
some-committed = { $entries } Einträge, { $committed } committet

# all-committed = { $entries ->
#     [one] 1 entry, committed
#    *[other] { $entries } entries, all committed
# }
all-committed = { $entries ->
    [one] 1 Eintrag, committet
   *[other] { $entries } Einträge, alle committet
}

# on-disks = { $system ->
#     [maelstrom] in { $copies } of { $of } logs
#    *[other] on { $copies } of { $of } disks
# }
on-disks = { $system ->
    [maelstrom] in { $copies } von { $of } Logs
   *[other] auf { $copies } von { $of } Platten
}

# can-commit = can commit
can-commit = Commit möglich

# cannot-commit = cannot commit
cannot-commit = kein Commit

# side = { $voters } of { $of }
side = { $voters } von { $of }

# side-voters = { $voters } of { $of } voters
side-voters = { $voters } von { $of } Stimmen

# new-side = { $voters } of { $of } new
new-side = { $voters } von { $of } neuen

# old-side = { $voters } of { $of } old
old-side = { $voters } von { $of } alten

# majority = a majority
majority = Mehrheit

# no-majority = no majority
no-majority = keine Mehrheit

# alone = isolated
alone = isoliert

# cut-off-with = on the same side of the partition as { $nodes }
cut-off-with = auf derselben Seite der Partition wie { $nodes }

# no-such-key = no such key
no-such-key = kein Schlüssel

# waits-for-answer = waiting …
waits-for-answer = wartet …

# waits-for = { $requests } pending
waits-for = { $requests } offen

# connected = connected
connected = verbunden

# client-paused = paused
client-paused = pausiert

# a-lease = a lease
a-lease = eine Lease

# reconnects = reconnecting …
reconnects = verbindet …

# answered = ✓ OK
answered = ✓ OK

# failed = ✕ error
failed = ✕ Fehler

# holds = holds { $name }
holds = hat { $name }

# queues = wants { $name }
queues = will { $name }

# watches = watches { $name }
watches = verfolgt { $name }

# renews = renews a lease
renews = verlängert Lease

# caused-by-action = Caused by a user action.
caused-by-action = Ausgelöst durch eine Nutzeraktion.

# caused-by-timer = Caused by a timer expiring.
caused-by-timer = Ausgelöst durch einen abgelaufenen Timer.

# caused-by-start = Caused by the start of the run.
caused-by-start = Ausgelöst durch den Start des Laufs.

# causes-dropped = Earlier events are no longer recorded.
causes-dropped = Frühere Ereignisse sind nicht mehr aufgezeichnet.

# more-causes = … and more. Go to the last event listed to see earlier causes.
more-causes = … und weitere. Frühere Ursachen siehst du beim letzten Ereignis der Liste.

# time = t = { $time } s
time = t = { $time } s

# events-dropped = { $events ->
#     [one] the oldest event is no longer recorded
#    *[other] the oldest { GROUPED($events) } events are no longer recorded
# }
events-dropped = { $events ->
    [one] das älteste Ereignis ist nicht mehr erfasst
   *[other] die ältesten { GROUPED($events) } Ereignisse sind nicht mehr erfasst
}

# linearizable = ✓ linearizable: { $operations ->
#     [one] 1 operation
#    *[other] { GROUPED($operations) } operations
# }
linearizable = ✓ linearisierbar: { $operations ->
    [one] 1 Operation
   *[other] { GROUPED($operations) } Operationen
}

# undecided = linearizability undecided: { $operations ->
#     [one] 1 operation
#    *[other] { GROUPED($operations) } operations
# }
undecided = { $operations ->
    [one] Linearisierbarkeit offen: 1 Operation
   *[other] Linearisierbarkeit offen: { GROUPED($operations) } Operationen
}

# may-be-old = { $reads ->
#     [one] 1 read may be stale
#    *[other] { GROUPED($reads) } reads may be stale
# }
may-be-old = { $reads ->
    [one] 1 Read evtl. veraltet
   *[other] { GROUPED($reads) } Reads evtl. veraltet
}

# broken = ✕ violated: { $promise }
broken = ✕ verletzt: { $promise }

# broken-earlier = violated earlier: { $promise }
broken-earlier = zuvor verletzt: { $promise }

# promise-undecided = undecided: { $promise }
promise-undecided = offen: { $promise }

# label = View
label = Ansicht

# hint = Press the comma key for the next view
hint = Die Kommataste wechselt zur nächsten Ansicht

# cluster = Cluster
cluster = Cluster

# logs = Logs
logs = Logs

# sequence = Sequence
sequence = Sequenz

# switch-to = Switch to the { $view } view
switch-to = Zur Ansicht „{ $view }“ wechseln

# view-key = view
view-key = Ansicht

# next = switch to the next view
next = zur nächsten Ansicht wechseln

# rules = Rules
rules = Regeln

# acknowledged = { $count } of { $of } acknowledged
acknowledged = { $count } von { $of } bestätigt

# committed = committed
committed = committet

# votes = { $count } of { $of } votes
votes = { $count } von { $of } Stimmen

# pre-votes = { $count } of { $of } pre-votes
pre-votes = { $count } von { $of } PreVotes

# elected = elected
elected = gewählt

# drag-away = Drag { $node } away from the others to cut it off.
drag-away = { $node } von den anderen wegziehen, um ihn zu isolieren.

# drag-across = Drag { $node } to another side to move it there.
drag-across = { $node } auf eine andere Seite ziehen, um ihn dorthin zu verschieben.

# drop-cuts = Release to cut { $node } off.
drop-cuts = Loslassen, um { $node } zu isolieren.

# drop-joins = Release to put { $node } on the same side as { $others }.
drop-joins = Loslassen, um { $node } auf die Seite von { $others } zu stellen.

# drop-heals = Release to heal the network.
drop-heals = Loslassen, um die Partition zu beenden.

# drop-forbidden = This task does not allow cutting links.
drop-forbidden = In dieser Aufgabe dürfen keine Verbindungen getrennt werden.

# committed-by = committed by
committed-by = committet von

# elected-by = elected by
elected-by = gewählt von

# has-write = ✓ has { $value }
has-write = ✓ hat { $value }

# vote-for = ✓ vote for { $leader }
vote-for = ✓ Stimme für { $leader }

# snapshot-of = snapshot of 1 to { $index }
snapshot-of = Snapshot von 1 bis { $index }

# snapshot-briefly = snapshot 1–{ $index }
snapshot-briefly = Snapshot 1–{ $index }
