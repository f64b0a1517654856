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

# applies-it = { $node } applies it.
applies-it = { $node } wendet den Eintrag an.

# applies-it-and-responds = { $node } applies it and responds.
applies-it-and-responds = { $node } wendet den Eintrag an und antwortet.

# applies-them = { $node } applies them.
applies-them = { $node } wendet die Einträge an.

# learns-all = { $node } learns of the commit and applies { $entries }.
learns-all = { $node } erfährt vom Commit und wendet { $entries } an.

# applies-all = { $node } applies { $entries }.
applies-all = { $node } wendet { $entries } an.

# receives = { $node } appends { $entries } from { $leader }.
receives = { $node } übernimmt von { $leader } { $entries } in sein Log.

# replaces = It appends { $leader }'s { $entries } instead.
replaces = Stattdessen hängt er { $entries } von { $leader } an.

# forwards = { $node } is not the leader, so it forwards the request to { $leader }.
forwards = { $node } ist nicht Leader und leitet die Anfrage deshalb an { $leader } weiter.

# redirects = { $node } is not the leader, so it redirects the client to { $leader }.
redirects = { $node } ist nicht Leader und verweist den Client deshalb an { $leader }.

# redirects-in-vain = { $node } redirects the client to { $leader }, not knowing that it is down.
redirects-in-vain = { $node } verweist den Client an { $leader }, ohne von dessen Ausfall zu wissen.

# repeats = The client has repeated its request, so { $node } appends { $entry } again.
repeats = Der Client hat seine Anfrage wiederholt, also hängt { $node } { $entry } erneut an.

# no-leader = { $node } knows no leader, so the request has to wait.
no-leader = { $node } kennt keinen Leader, also muss die Anfrage warten.

# unreachable = But { $node } cannot reach { $leader }.
unreachable = Aber { $node } erreicht { $leader } nicht.

# outnumbered = { $node } reaches only { SPELL($count) } of { SPELL($of) } voters, which is not a quorum.
outnumbered = { $node } erreicht nur { $count } von { $of } Votern, also kein Quorum.

# abandoned = The request to { $node } times out. Its client never got an OK, and cannot tell that { $entry } has been lost.
abandoned = Die Anfrage an { $node } läuft ab. Ihr Client hat nie ein OK erhalten und kann nicht wissen, dass { $entry } verloren ist.

# reads-locally = { $node } answers a read from its own copy, without asking any other node.
reads-locally = { $node } beantwortet einen Read aus seiner Kopie, ohne andere Knoten zu fragen.

# read-is-logged = Committing the read will prove that it still leads.
read-is-logged = Der Commit des Reads wird beweisen, dass er noch Leader ist.

# asks-for-index = { $node }'s copy may be stale, so it asks { $leader } how much is committed.
asks-for-index = Die Kopie von { $node } kann veraltet sein, also fragt er { $leader }, wie viel committet ist.

# checks = { $node } has committed up to entry { $index }. Before it answers, it sends heartbeats to check that it still leads.
checks = { $node } hat bis Eintrag { $index } committet. Vor der Antwort prüft er mit Heartbeats, ob er noch Leader ist.

# confirms = { $from }'s reply confirms { $node } as the leader.
confirms = Die Antwort von { $from } bestätigt { $node } als Leader.

# few-confirm = That makes { SPELL($count) } of { SPELL($of) }, but the read needs { SPELL($needed) }.
few-confirm = Das macht { $count } von { $of }, doch der Read braucht { $needed }.

# most-confirm = That makes a majority, so { $node } has missed no write.
most-confirm = Das ist eine Mehrheit, also hat { $node } keinen Write verpasst.

# grants-index = { $node } tells { $to } that the read must include entry { $index } (the read index).
grants-index = { $node } teilt { $to } mit, dass der Read Eintrag { $index } enthalten muss (Read-Index).

# has-index = { $node } learns that the read must include entry { $index }, which it has already applied.
has-index = { $node } erfährt, dass der Read Eintrag { $index } enthalten muss, den er schon angewendet hat.

# awaits-index = { $node } learns that the read must include entry { $index }, so it waits until it has applied that entry.
awaits-index = { $node } erfährt, dass der Read Eintrag { $index } enthalten muss, und wartet, bis er ihn angewendet hat.

# stale = That is stale: { $node } already holds { $value }.
stale = Das ist veraltet: { $node } hat schon { $value }.

# stale-deleted = That is stale: { $node } has already deleted the key.
stale-deleted = Das ist veraltet: { $node } hat den Schlüssel schon gelöscht.

# stands-again = { $node } has not won its election in time, so it starts another one, for term { $term }.
stands-again = { $node } hat seine Wahl nicht rechtzeitig gewonnen und beginnt deshalb eine neue für Term { $term }.

# cannot-win = It cannot win while it reaches only { SPELL($count) } of { SPELL($of) } voters.
cannot-win = Solange er nur { $count } von { $of } Votern erreicht, kann er nicht gewinnen.

# ignores = { $node } has heard from its leader, { $leader }, within the election timeout, so it ignores { $candidate }'s RequestVote and stays in term { $term }.
ignores = { $node } hat innerhalb des Wahl-Timeouts von seinem Leader { $leader } gehört, ignoriert also das RequestVote von { $candidate } und bleibt in Term { $term }.

# leader-ignores = { $node } still regards itself as the leader, so it ignores { $candidate }'s RequestVote and stays in term { $term }.
leader-ignores = { $node } hält sich noch für den Leader, ignoriert also das RequestVote von { $candidate } und bleibt in Term { $term }.

# rival = { $node } is standing in the same term.
rival = { $node } kandidiert im selben Term.

# no-op = { $node } appends a no-op entry.
no-op = { $node } hängt einen No-op-Eintrag an.

# split-vote = This is a split vote: { $candidates } share the votes, and none has a majority.
split-vote = Das ist ein Patt: { $candidates } teilen sich die Stimmen, und keiner hat eine Mehrheit.

# new-term = { $node } is now a follower in term { $term }.
new-term = { $node } ist jetzt Follower in Term { $term }.

# follows = { $node } now follows { $leader } in term { $term }.
follows = { $node } folgt jetzt { $leader } in Term { $term }.

# falls-back = Its catalog was last saved before { $entry }, which survives in its log.
falls-back = Sein zuletzt gespeicherter Katalog enthält { $entry } noch nicht, sein Log aber schon.

# pending = It had not committed { $entry }, which is on { SPELL($count) } of { SPELL($of) } disks.
pending = Er hatte { $entry } nicht committet; der Eintrag liegt auf { $count } von { $of } Platten.

# last-messages = Its last messages are still on their way.
last-messages = Seine letzten Nachrichten sind noch unterwegs.

# down = { $nodes } are now down.
down = { $nodes } sind jetzt aus.

# crashed-candidate = It had { $votes } of the { $needed } votes that it needed, and its voters do not get theirs back.
crashed-candidate = Er hatte { $votes } der { $needed } nötigen Stimmen, und seine Wähler bekommen ihre nicht zurück.

# restarts = { $node } restarts with what its disk has kept: term { $term } and its log up to entry { $last }.
restarts = { $node } startet neu mit dem, was auf seiner Platte steht: Term { $term } und sein Log bis Eintrag { $last }.

# lags = Its catalog lags behind until it learns what is committed.
lags = Sein Katalog hinkt hinterher, bis er erfährt, was committet ist.

# more-voters = With { $nodes }, { $node }'s majority changes from { $before } of { $earlier } to { $needed } of { $voters }.
more-voters = Mit { $nodes } braucht { $node } für die Mehrheit { $needed } von { $voters } statt { $before } von { $earlier }.

# fewer-voters = Without { $nodes }, { $node }'s majority changes from { $before } of { $earlier } to { $needed } of { $voters }.
fewer-voters = Ohne { $nodes } braucht { $node } für die Mehrheit { $needed } von { $voters } statt { $before } von { $earlier }.

# adds-voter = The change would make { $node } a voter.
adds-voter = Damit würde { $node } zum Voter.

# adds-learner = The change would make { $node } a learner.
adds-learner = Damit würde { $node } zum Learner.

# removes = The change would remove { $node }.
removes = Damit würde { $node } entfernt.

# placeholder = { $node } cannot begin a membership change yet, so it appends an empty entry instead.
placeholder = { $node } kann noch keine Mitgliedschaftsänderung beginnen und hängt stattdessen einen leeren Eintrag an.

# all-latency = All messages now take { $time }.
all-latency = Alle Nachrichten brauchen jetzt { $time }.

# all-loss = On every link, { $share } of the messages are now lost.
all-loss = Auf jeder Verbindung gehen jetzt { $share } der Nachrichten verloren.

# both-cut = The link between { $from } and { $to } is cut.
both-cut = Die Verbindung zwischen { $from } und { $to } ist getrennt.

# dropped = { SPELL($count, case: "upper") } messages are dropped.
dropped = { SPELL($count, case: "upper") } Nachrichten werden verworfen.

# both-ways = The same holds in the other direction.
both-ways = Dasselbe gilt in der Gegenrichtung.

# many-links = In all, this applies to { $count } one-way links.
many-links = Insgesamt gilt das für { $count } gerichtete Verbindungen.

# other-nodes = The same applies to { $nodes }.
other-nodes = Dasselbe gilt für { $nodes }.

# stored-snapshot = { $node } has stored the snapshot, so it sends { $leader } an acknowledgement.
stored-snapshot = { $node } hat den Snapshot gespeichert und sendet { $leader } deshalb eine Bestätigung.

# which-message = It is { $from }'s { $kind } to { $to }.
which-message = Betroffen ist die Nachricht { $kind } von { $from } an { $to }.

# sender-down = { $node } sent the message before it went down.
sender-down = { $node } hat die Nachricht vor seinem Ausfall gesendet.

# handed-over = { $node } has told it to, in order to hand over the leadership.
handed-over = { $node } hat ihn dazu aufgefordert, um die Führung zu übergeben.

# reunited = { $nodes } now have a quorum.
reunited = { $nodes } haben jetzt ein Quorum.

# sends-vote = { $node } has stored its vote, and sends it to { $candidate }.
sends-vote = { $node } hat seine Stimme gespeichert und sendet sie an { $candidate }.

# unstored = It cannot acknowledge that until its disk has stored it.
unstored = Bestätigen darf er erst, wenn seine Platte das gespeichert hat.

# cut-from = { $node } loses its links to { $nodes }.
cut-from = { $node } ist von { $nodes } getrennt.

# cannot-send = { $node }'s messages no longer reach { $nodes }.
cannot-send = Die Nachrichten von { $node } erreichen { $nodes } nicht mehr.

# cannot-hear = { $node } no longer hears from { $nodes }.
cannot-hear = { $node } hört nichts mehr von { $nodes }.

# reaches-only = { $node } now reaches only { $nodes }.
reaches-only = { $node } erreicht nur noch { $nodes }.

# too-late = It is too late, because { $leader } has already won term { $term }.
too-late = Das ist zu spät, denn { $leader } hat Term { $term } schon gewonnen.

# refused = The client at { $node } cannot write { $entry }: { $error }.
refused = Der Client an { $node } kann { $entry } nicht schreiben: { $error }.

# kept-vote = It has also kept its vote for { $candidate }, so it cannot vote for another node in term { $term }.
kept-vote = Auch seine Stimme für { $candidate } ist erhalten, daher kann er in Term { $term } keinen anderen Knoten wählen.

# kept-own-vote = It has also kept its vote for itself, so it cannot vote for another node in term { $term }.
kept-own-vote = Auch seine Stimme für sich selbst ist erhalten, daher kann er in Term { $term } keinen anderen Knoten wählen.

# fast-clock = { $node }'s fast clock has shortened its wait.
fast-clock = Die schnelle Uhr von { $node } hat die Wartezeit verkürzt.

# slow-leader = { $leader }'s slow clock makes its heartbeats less frequent.
slow-leader = Wegen seiner langsamen Uhr sendet { $leader } seltener Heartbeats.
