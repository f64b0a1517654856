# no-node = No node is running, so none can take the request.
no-node = Es läuft kein Knoten, der die Anfrage annehmen könnte.

# character = To use { $character } here, type the command in the console.
character = Um { $character } zu verwenden, gib den Befehl in der Konsole ein.

# no-key = Type a key.
no-key = Gib einen Schlüssel ein.

# needs-slash = A ZooKeeper path must begin with `/`.
needs-slash = Ein ZooKeeper-Pfad muss mit `/` beginnen.

# has-slash = A Consul key must not begin with `/`.
has-slash = Ein Consul-Schlüssel darf nicht mit `/` beginnen.

# write-it = Write
write-it = Schreiben

# in-new-run = in a new run
in-new-run = in neuem Lauf

# other-field = switch field
other-field = Feld wechseln

# earlier = history
earlier = Verlauf

# close = close
close = schließen

# type-key = type
type-key = tippen

# what-if-key = what if …
what-if-key = was, wenn …

# anew-key = new run
anew-key = neuer Lauf

# speaker-key = notes
speaker-key = Notizen

# wake-key = resume { $node }
wake-key = { $node } fortsetzen

# run-before = brings back the previous run, with all its branches
run-before = holt den vorigen Lauf mit allen Zweigen zurück

# step-write-key = write in steps
step-write-key = schrittweise

# time-moves = Playing
time-moves = Läuft

# time-waits = Waiting for you
time-waits = Wartet auf dich

# time-is-paused = Paused
time-is-paused = Angehalten
