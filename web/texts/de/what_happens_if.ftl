# title = What happens if …
title = Was passiert, wenn …

# more = More questions and faults
more = Weitere Fragen und Fehler

# crashes = Crashes
crashes = Abstürze

# network = Network and elections
network = Netzwerk und Wahlen

# clients = Clients and members
clients = Clients und Mitglieder

# restart = every crashed node restarts?
restart = jeder abgestürzte Knoten neu startet?

# resume = every paused node resumes?
resume = jeder pausierte Knoten weiterläuft?

# heal = the network heals?
heal = das Netzwerk repariert wird?

# usual-timing = timeouts, delay and loss return to normal?
usual-timing = Timeouts, Latenz und Verlust wieder normal sind?

# crash-mid-write = the leader crashes during a write?
crash-mid-write = der Leader mitten in einem Write abstürzt?

# both-sides = both sides of a partition get a write?
both-sides = das Netzwerk zerfällt und beide Seiten einen Write erhalten?

# split-vote = two followers time out at once?
split-vote = nach einem Absturz zwei Follower zugleich einen Timeout haben?

# missed-writes = a follower misses 30 writes?
missed-writes = ein Follower 30 Writes verpasst?

# crash-unsent = the leader crashes, and its last entry reaches no follower?
crash-unsent = der Leader abstürzt und sein letzter Eintrag keinen Follower erreicht?

# crash-at-majority = the leader crashes just as a majority has stored a write?
crash-at-majority = der Leader abstürzt, sobald eine Mehrheit einen Write gespeichert hat?

# crash-after-ok = the leader crashes right after its OK?
crash-after-ok = der Leader direkt nach seinem OK abstürzt?

# primary-after-ok = the primary crashes right after its OK?
primary-after-ok = der Primary direkt nach seinem OK abstürzt?

# majority-crashes = a majority crashes, and a client writes?
majority-crashes = eine Mehrheit abstürzt und ein Client schreibt?

# all-restart = all nodes restart at once?
all-restart = alle Knoten zugleich neu starten?

# slow-leader = the leader is just slow?
slow-leader = der Leader nur langsam ist?

# slow-primary = the primary is just slow?
slow-primary = der Primary nur langsam ist?

# snapshot = a follower needs entries that the leader has discarded?
snapshot = ein Follower Einträge braucht, die der Leader verworfen hat?

# read = a client reads a value?
read = ein Client einen Wert liest?

# stale-read = a client reads an isolated node's own copy?
stale-read = ein Client die eigene Kopie eines isolierten Knotens liest?

# follower-write = a client writes to a follower?
follower-write = ein Client an einen Follower schreibt?

# several-keys = a client writes x and y, and then deletes x?
several-keys = ein Client x und y schreibt und dann x löscht?

# cut-leader-link = the link between the leader and a follower is cut?
cut-leader-link = die Verbindung zwischen dem Leader und einem Follower getrennt wird?

# cut-follower-link = the link between two followers is cut?
cut-follower-link = die Verbindung zwischen zwei Followern getrennt wird?

# slow-network = the network becomes very slow?
slow-network = das Netzwerk sehr langsam wird?

# equal-timeouts = the leader crashes, and all timeouts are equal?
equal-timeouts = der Leader abstürzt und alle Timeouts gleich sind?

# short-timeouts = the election timeouts are very short?
short-timeouts = die Election-Timeouts sehr kurz sind?

# add-node = a node joins the cluster?
add-node = ein Knoten dem Cluster beitritt?

# remove-leader = the leader is removed from the cluster?
remove-leader = der Leader aus dem Cluster entfernt wird?

# waited = etcd changes its members only after they have been connected for 5 s, so the run has advanced by { $time }.
waited = etcd ändert seine Mitglieder erst, wenn sie 5 s lang verbunden waren. Deshalb wurde der Lauf um { $time } vorgespult.

# restarted = The other nodes now keep only a few entries in their logs. They were restarted first, because etcd reads its settings only when it starts.
restarted = Die anderen Knoten behalten jetzt nur wenige Einträge im Log. Sie wurden zuvor neu gestartet, weil etcd seine Einstellungen nur beim Start liest.

# removed-first = This run has a fixed number of nodes, so the node that joins was removed from the cluster first.
removed-first = Dieser Lauf hat eine feste Zahl von Knoten. Deshalb wurde der beitretende Knoten zuvor aus dem Cluster entfernt.

# replaced = Your action replaces the rest of the question. Undo brings it back.
replaced = Diese Aktion ersetzt die restlichen Schritte der Frage. Rückgängig holt sie zurück.

# unfit = This question no longer fits the state of the cluster.
unfit = Diese Frage passt nicht mehr zum Zustand des Clusters.

# no-leader = This needs a leader that a majority follows, but the cluster has none.
no-leader = Dazu braucht es einen Leader, dem eine Mehrheit folgt, doch der Cluster hat keinen.

# too-few = etcd refuses this change, because it needs { $needed } connected voters to keep a majority, and has only { $connected }. Restart a node or heal the network first.
too-few = etcd lehnt diese Änderung ab, weil es für eine Mehrheit danach { $needed } verbundene Stimmberechtigte braucht und nur { $connected } hat. Starte erst einen Knoten neu oder repariere das Netzwerk.

# last-voter = The cluster's only voter cannot be removed.
last-voter = Der einzige Stimmberechtigte des Clusters lässt sich nicht entfernen.

# refused = This does not work in the current state of the cluster: { $reason }
refused = Das geht im jetzigen Zustand des Clusters nicht: { $reason }

# new-size = Start a new cluster with this many nodes:
new-size = Einen neuen Cluster mit so vielen Knoten starten:

# more-faults = Other faults and timing
more-faults = Weitere Fehler und Timing

# primary-mid-write = the primary crashes during a write?
primary-mid-write = der Primary mitten in einem Write abstürzt?

# links-lost = The primary loses its links as it crashes. Had a copy got through, the write could have survived.
links-lost = Der Primary verliert beim Absturz seine Verbindungen. Mit einer angekommenen Kopie hätte der Wert überleben können.

# ask-of = Ask the same of
ask-of = Dieselbe Frage an
