# proposes = { $leader } proposes { $entry } to its followers.
proposes = { $leader } schlägt seinen Followern { $entry } vor.

# patience = The leader has fallen silent, but no connection has closed. Its followers wait { $time } before they give up on it.
patience = Der Leader schweigt, aber keine Verbindung wurde geschlossen. Seine Follower warten { $time }, bevor sie ihn aufgeben.

# looks = { $node } looks for a leader, and begins by voting for itself.
looks = { $node } sucht einen Leader und stimmt zunächst für sich selbst.

# disconnected = { $node } needs no timeout, because its connection to { $leader } has closed. It votes for itself.
disconnected = { $node } braucht keinen Timeout, denn die Verbindung zu { $leader } ist geschlossen. Es stimmt für sich selbst.

# timed-out = { $node } gives up on { $leader }, stops serving clients, and votes for itself.
timed-out = { $node } gibt { $leader } auf, bedient keine Clients mehr und stimmt für sich selbst.

# abandoned = { $node } has too few followers for a majority, so it steps down and stops serving clients.
abandoned = { $node } hat zu wenige Follower für eine Mehrheit, tritt zurück und bedient keine Clients mehr.

# newer = { $node } changes its vote to { $candidate }, whose history is newer.
newer = { $node } stimmt nun für { $candidate }, dessen Historie neuer ist.

# higher = { $node } changes its vote to { $candidate }, because among equal histories the higher number wins.
higher = { $node } stimmt nun für { $candidate }, denn bei gleicher Historie gewinnt die höhere Nummer.

# chosen = A majority has settled on { $node }, which must synchronise its followers before it can lead.
chosen = Eine Mehrheit hat sich auf { $node } geeinigt, das erst seine Follower synchronisieren muss.

# joins = { $node } learns that a majority has chosen { $leader }, and joins them.
joins = { $node } erfährt, dass eine Mehrheit { $leader } gewählt hat, und schließt sich an.

# diff = { $node } receives the changes that it has missed from { $leader }.
diff = { $node } erhält von { $leader } die verpassten Änderungen.

# truncated = { $node } deletes the changes that are not in { $leader }'s history.
truncated = { $node } löscht die Änderungen, die in der Historie von { $leader } fehlen.

# snapshot = { $node } replaces its whole history with a snapshot from { $leader }.
snapshot = { $node } ersetzt seine ganze Historie durch einen Snapshot von { $leader }.

# established = A majority now has { $node }'s history, so it becomes the leader for epoch { $epoch }.
established = Eine Mehrheit hat jetzt die Historie von { $node }, das damit Leader für Epoche { $epoch } wird.

# serves = { $node } is synchronised with { $leader }, and begins to serve clients.
serves = { $node } ist mit { $leader } synchronisiert und bedient nun Clients.

# not-serving = Without a leader, { $nodes } will not even answer reads.
not-serving = Ohne Leader bleiben bei { $nodes } selbst Reads unbeantwortet.

# inherited = { CAPITAL($entry) } is committed, because { $leader } had it when it was elected and then synchronised a majority.
inherited = { CAPITAL($entry) } ist committet, weil { $leader } es bei seiner Wahl hatte und dann eine Mehrheit synchronisiert hat.

# overruled = { CAPITAL($entry) } is lost, because a majority has adopted a history without it.
overruled = { CAPITAL($entry) } ist verloren, weil eine Mehrheit eine Historie ohne es übernommen hat.

# session = session
session = Sitzung
