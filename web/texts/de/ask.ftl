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

# by-majority = Never out of date, because a majority confirms the leader first (linearizable).
by-majority = Nie veraltet, weil erst eine Mehrheit den Leader bestätigt (linearisierbar).

# by-log = Never out of date, because it goes through the leader's log (linearizable).
by-log = Nie veraltet, weil es über das Log des Leaders läuft (linearisierbar).

# by-lease = The leader answers without asking a majority, because it was confirmed a moment ago (a lease).
by-lease = Der Leader antwortet, ohne eine Mehrheit zu fragen, weil er eben erst bestätigt wurde (Lease).

# unsure = It may be out of date, because a rule was changed.
unsure = Vielleicht veraltet, weil eine Regel geändert wurde.

# serializable = Quick, but it may be out of date (serializable).
serializable = Schnell, aber vielleicht veraltet (serialisierbar).

# local = Quick, but it may be out of date.
local = Schnell, aber vielleicht veraltet.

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

# in-steps = Write in steps
in-steps = Schrittweise schreiben

# cannot-delete = To delete, type a key that exists, and choose a node that runs.
cannot-delete = Zum Löschen braucht es einen vorhandenen Schlüssel und einen laufenden Knoten.

# reads = Read
reads = Lesen

# needs-parent = ZooKeeper's keys form a tree, so add { $parent } first.
needs-parent = ZooKeepers Schlüssel bilden einen Baum, daher muss zuerst { $parent } angelegt werden.
