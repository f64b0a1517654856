# open = Read or write…
open = Lesen oder schreiben …

# key = Key
key = Schlüssel

# read = Read { $key }
read = { $key } lesen

# read-own = Read { $node }'s own copy of { $key }
read-own = { $key } lokal bei { $node } lesen

# delete = Delete
delete = Löschen

# by-majority = linearizable: a majority confirms the leader
by-majority = linearisierbar: Eine Mehrheit bestätigt den Leader

# by-log = linearizable: it goes through the leader's log
by-log = linearisierbar: läuft über das Log des Leaders

# by-lease = the leader trusts its lease, and asks no majority
by-lease = Der Leader vertraut seiner Lease und fragt keine Mehrheit

# unsure = may not be linearizable, because a rule was changed
unsure = wegen einer geänderten Regel vielleicht nicht linearisierbar

# serializable = serializable: quick, but may be stale
serializable = serialisierbar: schnell, aber vielleicht veraltet

# local = quick, but may be stale
local = schnell, aber vielleicht veraltet

# down = { $node } is not running, so it cannot answer.
down = { $node } läuft nicht und kann daher nicht antworten.

# paused = { $node } is paused, so it cannot answer until it resumes.
paused = { $node } ist angehalten und kann erst antworten, wenn er weiterläuft.

# replica = { $node } is a replica, and only a primary accepts writes.
replica = { $node } ist ein Replikat, und nur ein Primary nimmt Writes an.

# form = The client's request
form = Anfrage des Clients

# value = Value
value = Wert

# send-to = Send to
send-to = Senden an

# any-node = any node
any-node = beliebig

# add = Add
add = Anlegen

# replace = Replace
replace = Ersetzen

# in-steps = Write step by step
in-steps = Schrittweise schreiben

# reads = Read
reads = Lesen

# needs-parent = ZooKeeper's keys form a tree, so add { $parent } first.
needs-parent = ZooKeepers Schlüssel bilden einen Baum, daher muss zuerst { $parent } angelegt werden.
