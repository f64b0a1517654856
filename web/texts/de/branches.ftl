# open = Branches…
open = Zweige …

# open-hint = Compare, rename or delete the branches of this run
open-hint = Die Zweige dieses Laufs vergleichen, umbenennen oder löschen

# title = Branches
title = Zweige

# note = Acting at an earlier moment starts a new branch. If you delete a branch, any branches that grew from it are kept and attached to its parent.
note = Greifst du zu einem früheren Zeitpunkt ein, beginnt ein neuer Zweig. Löschst du einen Zweig, bleiben die von ihm ausgehenden Zweige erhalten und hängen dann an seinem Elternzweig.

# back-to = Back to { $branch }
back-to = Zurück zu { $branch }

# name = Name
name = Name

# rename-hint = Name of { $branch }. Press Enter to rename it
rename-hint = Name von { $branch }. Zum Umbenennen Enter drücken

# starts-from = Starts from
starts-from = Beginnt bei

# run-start = the start
run-start = Start

# after-start = { $parent }, at the start
after-start = { $parent }, am Start

# after-event = { $parent }, after event { GROUPED($event) }
after-event = { $parent }, nach Ereignis { GROUPED($event) }

# events = Events
events = Ereignisse

# trace-hash = Trace hash
trace-hash = Trace-Hash

# computing = computing…
computing = rechnet …

# actions = Actions
actions = Aktionen

# shown = current
shown = aktuell

# show = Show
show = Zeigen

# delete = Delete
delete = Löschen

# delete-hint = Delete this branch. You can undo this until you delete another one
delete-hint = Diesen Zweig löschen. Das lässt sich rückgängig machen, bis du einen weiteren löschst

# delete-shown-hint = Switch to another branch before you delete this one
delete-shown-hint = Wechsle zu einem anderen Zweig, bevor du diesen löschst

# was-deleted = Deleted “{ $branch }”.
was-deleted = „{ $branch }“ wurde gelöscht.

# undo = Undo
undo = Rückgängig

# compare = Compare
compare = Vergleiche

# compare-with = with
compare-with = mit

# find-difference = Find first difference
find-difference = Ersten Unterschied finden

# only-one = There is only one branch so far. To start another, go back in time and do something different.
only-one = Bisher gibt es nur einen Zweig. Für einen weiteren gehst du in der Zeit zurück und machst etwas anders.

# are-same = The branches are identical for all { GROUPED($events) } events of the shorter one.
are-same = Die Zweige stimmen in allen { GROUPED($events) } Ereignissen des kürzeren überein.

# first-difference = The branches diverge at event { GROUPED($event) }:
first-difference = Die Zweige trennen sich bei Ereignis { GROUPED($event) }:

# go-there = Show in { $branch }
go-there = In { $branch } ansehen

# timelines = Timelines of both branches
timelines = Zeitleisten beider Zweige

# without-leader = no leader for { $seconds } s
without-leader = { $seconds } s ohne Leader

# at-end = At the end of each branch
at-end = Am Ende jedes Zweigs

# same-nodes = Identical in both branches: { $nodes }
same-nodes = In beiden Zweigen gleich: { $nodes }

# compute-hash = Compute hash
compute-hash = Hash berechnen

# hash-of-events = of { GROUPED($events) } events:
hash-of-events = über { GROUPED($events) } Ereignisse:

# copy-hash = Copy hash
copy-hash = Hash kopieren

# hash-note = The hash identifies the current branch up to its latest event, and it is the same on every machine. To compute it from the saved file, run:
hash-note = Der Hash kennzeichnet den aktuellen Zweig bis zu seinem letzten Ereignis und ist auf jedem Rechner gleich. Aus der gespeicherten Datei berechnest du ihn so:

# crashed = { $node } crashed
crashed = { $node } abgestürzt

# restarted = { $node } restarted
restarted = { $node } neu gestartet

# paused = { $node } paused
paused = { $node } pausiert
