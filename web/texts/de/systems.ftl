# about-raft = Raft: writes wait for a majority
about-raft = Raft: Writes warten auf eine Mehrheit

# about-sentinel = Sentinel: writes wait for no replica
about-sentinel = Sentinel: Writes warten auf kein Replikat

# about-zab = Zab: writes wait for a majority
about-zab = Zab: Writes warten auf eine Mehrheit

# about-program = Your program decides
about-program = Dein Programm entscheidet

# raft = Raft
raft = Raft

# sentinel = Sentinel
sentinel = Sentinel

# zab = Zab
zab = Zab

# its-own = custom
its-own = eigenes

# log-signs-zookeeper = number = epoch · dashed = not committed · hatched = not on disk
log-signs-zookeeper = Zahl = Epoche · gestrichelt = nicht committet · schraffiert = nicht auf Platte

# log-signs-redis = number = epoch of the primary that sent the command
log-signs-redis = Zahl = Epoche des Primarys, der den Befehl gesendet hat

# click-leader = Click the leader
click-leader = Leader anklicken

# click-primary = Click the primary
click-primary = Primary anklicken

# tap-leader = Tap the leader
tap-leader = Leader antippen

# tap-primary = Tap the primary
tap-primary = Primary antippen

# it-crashes = to crash it.
it-crashes = und er stürzt ab.

# one-started = A single server has started, so its data is not replicated.
one-started = Ein einzelner Server ist gestartet, seine Daten werden also nicht repliziert.

# started = { $system ->
#     [redis] { SPELL($nodes, case: "upper") } servers have started, each with a sentinel. n1 is the primary.
#    *[other] { SPELL($nodes, case: "upper") } servers have started and are looking for a leader.
# }
started = { $system ->
    [redis] { SPELL($nodes, case: "upper") } Server sind gestartet, jeder mit einem Sentinel. n1 ist Primary.
   *[other] { SPELL($nodes, case: "upper") } Server sind gestartet und suchen einen Leader.
}

# program-started = { $nodes ->
#     [one] 1 node has started running your program.
#    *[other] { $nodes } nodes have started running your program.
# }
program-started = { $nodes ->
    [one] 1 Knoten hat dein Programm gestartet.
   *[other] { $nodes } Knoten haben dein Programm gestartet.
}

# started-election = { $system ->
#     [zookeeper] { $node } times out and starts an election for epoch { $term }.
#     [redis] { $node } times out and starts an election for epoch { $term }.
#    *[other] { $node } times out and starts an election for term { $term }.
# }
started-election = { $system ->
    [zookeeper] { $node } beginnt nach einem Timeout eine Wahl für Epoche { $term }.
    [redis] { $node } beginnt nach einem Timeout eine Wahl für Epoche { $term }.
   *[other] { $node } beginnt nach einem Timeout eine Wahl für Term { $term }.
}

# timed-out = { $system ->
#     [redis] { $node } has gone too long without hearing from a primary.
#    *[other] { $node } has gone too long without hearing from a leader.
# }
timed-out = { $system ->
    [redis] { $node } hat zu lange von keinem Primary gehört.
   *[other] { $node } hat zu lange von keinem Leader gehört.
}

# voted = { $system ->
#     [redis] { $node } votes for { $candidate } to become the primary.
#    *[other] { $node } votes for { $candidate } to become the leader.
# }
voted = { $system ->
    [redis] { $node } stimmt für { $candidate } als Primary.
   *[other] { $node } stimmt für { $candidate } als Leader.
}

# voted-in-term = { $system ->
#     [zookeeper] { $node } votes for { $candidate } in epoch { $term }.
#     [redis] { $node } votes for { $candidate } in epoch { $term }.
#    *[other] { $node } votes for { $candidate } in term { $term }.
# }
voted-in-term = { $system ->
    [zookeeper] { $node } stimmt in Epoche { $term } für { $candidate }.
    [redis] { $node } stimmt in Epoche { $term } für { $candidate }.
   *[other] { $node } stimmt in Term { $term } für { $candidate }.
}

# elected = { $system ->
#     [zookeeper] { $node } wins a majority and becomes the leader for epoch { $term }.
#    *[other] { $node } wins a majority and becomes the leader for term { $term }.
# }
elected = { $system ->
    [zookeeper] { $node } gewinnt die Mehrheit und wird Leader für Epoche { $term }.
   *[other] { $node } gewinnt die Mehrheit und wird Leader für Term { $term }.
}

# first-primary = { $node } is the primary.
first-primary = { $node } ist Primary.

# promoted = The sentinels have promoted { $node } to primary for epoch { $term }.
promoted = Die Sentinels haben { $node } zum Primary für Epoche { $term } befördert.

# follows = { $system ->
#     [zookeeper] { $node } follows { $leader } in epoch { $term }.
#     [redis] { $node } follows { $leader } in epoch { $term }.
#    *[other] { $node } follows { $leader } in term { $term }.
# }
follows = { $system ->
    [zookeeper] { $node } folgt { $leader } in Epoche { $term }.
    [redis] { $node } folgt { $leader } in Epoche { $term }.
   *[other] { $node } folgt { $leader } in Term { $term }.
}

# has-no-leader = { $system ->
#     [zookeeper] { $node } knows of no leader in epoch { $term }.
#     [redis] { $node } knows of no primary in epoch { $term }.
#    *[other] { $node } knows of no leader in term { $term }.
# }
has-no-leader = { $system ->
    [zookeeper] { $node } kennt in Epoche { $term } keinen Leader.
    [redis] { $node } kennt in Epoche { $term } keinen Primary.
   *[other] { $node } kennt in Term { $term } keinen Leader.
}

# stepped-down = { $system ->
#     [redis] { $node } is now a replica.
#    *[other] { $node } is now a follower.
# }
stepped-down = { $system ->
    [redis] { $node } ist jetzt ein Replikat.
   *[other] { $node } ist jetzt Follower.
}

# crashed = { $node } has crashed.
crashed = { $node } ist abgestürzt.

# leader-crashed = { $system ->
#     [redis] { $node }, the primary, has crashed.
#    *[other] { $node }, the leader, has crashed.
# }
leader-crashed = { $system ->
    [redis] Primary { $node } ist abgestürzt.
   *[other] Leader { $node } ist abgestürzt.
}

# restarted = { $node } restarts with whatever is on its disk.
restarted = { $node } startet neu und lädt, was auf seiner Platte liegt.

# starts = { $node } starts.
starts = { $node } startet.

# truncated = { $system ->
#     [redis] { $node } deletes { $entry } from its log because the entry is not in the primary's log.
#    *[other] { $node } deletes { $entry } from its log because the entry is not in the leader's log.
# }
truncated = { $system ->
    [redis] { $node } löscht { $entry } aus seinem Log, weil der Eintrag nicht im Log des Primarys steht.
   *[other] { $node } löscht { $entry } aus seinem Log, weil der Eintrag nicht im Log des Leaders steht.
}

# disk-full = { $node }'s disk is full.
disk-full = Die Platte von { $node } ist voll.

# executes = { $node } executes { $command }.
executes = { $node } führt { $command } aus.

# executed = { $node } executes { $command } and replies without waiting for its replicas.
executed = { $node } führt { $command } aus und antwortet, ohne auf die Replikate zu warten.

# copied = { $node } has received { $command }, which is now on { $copies } of { $of } servers.
copied = { $node } hat { $command } erhalten. Der Befehl liegt nun auf { $copies } von { $of } Servern.

# has-command = { $node } has command { $index }.
has-command = { $node } hat Befehl { $index }.

# has-executed = { $node } has executed command { $index }.
has-executed = { $node } hat Befehl { $index } ausgeführt.

# client-starts = A client starts on { $node }: { $command }
client-starts = Auf { $node } startet ein Client: { $command }

# client-prompts = A client at { $node } is waiting for a command.
client-prompts = Ein Client bei { $node } wartet auf einen Befehl.

# client-asks = A client at { $node } sends { $command }
client-asks = Ein Client bei { $node } sendet { $command }

# client-done = The client at { $node } is told that its command has completed.
client-done = Der Client bei { $node } erfährt, dass sein Befehl ausgeführt wurde.

# client-hears = The client at { $node } receives { $output }
client-hears = Der Client bei { $node } erhält { $output }

# client-pauses = A client at { $node } is paused.
client-pauses = Ein Client bei { $node } ist pausiert.

# client-continues = The client at { $node } resumes.
client-continues = Der Client bei { $node } läuft weiter.

# client-ends = The client at { $node } exits.
client-ends = Der Client bei { $node } beendet sich.

# logged = { $node }: { $line }
logged = { $node }: { $line }

# client-cannot-tell = The client at { $node } receives an error, and cannot tell whether its command has taken effect.
client-cannot-tell = Der Client an { $node } erhält einen Fehler und weiß nicht, ob sein Befehl gewirkt hat.
