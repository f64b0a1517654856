# invitation = Click a catalog to read or write.
invitation = Katalog anklicken, um zu lesen oder zu schreiben.

# invitation-to-tap = Tap a catalog to read or write.
invitation-to-tap = Katalog antippen, um zu lesen oder zu schreiben.

# open = Read or write…
open = Lesen oder schreiben …

# title = Ask { $node }
title = Anfrage an { $node }

# key = Key
key = Schlüssel

# read = Read { $key }
read = { $key } lesen

# read-own = Read { $node }'s own copy
read-own = Lokale Kopie von { $node } lesen

# delete = Delete { $key }
delete = { $key } löschen

# input = Type a value, or key=value as in x=5.
input = Gib einen Wert oder Schlüssel=Wert ein, etwa x=5.

# no-key = The key before = is missing.
no-key = Vor = fehlt der Schlüssel.

# no-value = The value after = is missing.
no-value = Nach = fehlt der Wert.

# several = Write one key at a time.
several = Schreibe jeden Schlüssel einzeln.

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
replica = { $node } ist ein Replikat, und nur ein Primary nimmt Schreibzugriffe an.
