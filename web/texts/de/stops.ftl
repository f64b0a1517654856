# stored = { $node } has received and stored { $entry }, so it sends { $leader } an acknowledgement.
stored = { $node } hat { $entry } erhalten und gespeichert und sendet { $leader } deshalb eine Bestätigung.

# arrives = { $node }'s acknowledgement arrives.
arrives = Die Bestätigung von { $node } kommt an.

# own-disk = { $node }'s own disk write finishes.
own-disk = { $node } hat selbst fertig gespeichert.

# needs = That makes { SPELL($count) } of { SPELL($of) }, but { $node } needs { SPELL($needed) } to commit { $entry }.
needs = Das macht { $count } von { $of }, doch { $node } braucht { $needed }, um { $entry } zu committen.

# commits = That makes { SPELL($count) } of { SPELL($of) }, so { $node } commits { $entry } without waiting for { $others }.
commits = Das macht { $count } von { $of }, also committet { $node } { $entry }, ohne auf { $others } zu warten.

# before-disk = That makes { SPELL($count) } of { SPELL($of) }, so { $node } commits { $entry } without waiting for its own disk.
before-disk = Das macht { $count } von { $of }, also committet { $node } { $entry }, ohne auf die eigene Platte zu warten.

# majority = That makes a majority, so { $node } commits { $entry }.
majority = Das ist eine Mehrheit, also committet { $node } { $entry }.

# needs-both = { $node } cannot commit { $entry } until it has majorities of both the old and the new voters.
needs-both = { $node } kann { $entry } erst mit Mehrheiten der alten und der neuen Voter committen.

# has-both = { $node } now has majorities of both the old and the new voters, so it commits { $entry }.
has-both = { $node } hat nun Mehrheiten der alten und der neuen Voter und committet { $entry }.

# late = { $node } did not need it, because { $entry } is already committed.
late = { $node } war darauf nicht angewiesen und führt { $entry } schon als committet.

# earlier-term = { $node } cannot commit { $entry } by counting, because the entry is from an earlier term.
earlier-term = { $node } kann { $entry } nicht durch Zählen committen, denn der Eintrag stammt aus einem früheren Term.

# also = This also commits { $entry }.
also = Das committet auch { $entry }.

# learner = It does not count towards the majority, because { $node } has no vote.
learner = Für die Mehrheit zählt das nicht, denn { $node } hat keine Stimme.

# applies = { $node } applies { $entry }, now that it is committed.
applies = Nach dem Commit wendet { $node } { $entry } an.

# responds = { $node } applies { $entry } and responds to the client.
responds = { $node } wendet { $entry } an und antwortet dem Client.

# learns = { $node } learns that { $entry } is committed and applies it.
learns = { $node } erfährt vom Commit und wendet { $entry } an.

# vote = { $node }'s vote arrives.
vote = Die Stimme von { $node } kommt an.

# few-votes = That makes { SPELL($count) } of { SPELL($of) }, but { $node } needs { SPELL($needed) } to win.
few-votes = Das macht { $count } von { $of }, doch { $node } braucht { $needed } zum Sieg.

# wins = That makes { SPELL($count) } of { SPELL($of) }, so { $node } becomes the leader for term { $term }.
wins = Das macht { $count } von { $of }, also wird { $node } Leader für Term { $term }.

# has-won = { $node } has already won without it.
has-won = { $node } hat schon ohne sie gewonnen.
