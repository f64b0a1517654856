# crash = { $node } loses power.
crash = Bei { $node } fällt der Strom aus.

# restart = { $node } restarts.
restart = { $node } startet neu.

# pause = { $node } is paused, so its messages and clients must wait.
pause = { $node } ist pausiert, Nachrichten und Clients müssen also warten.

# resume = { $node } resumes.
resume = { $node } läuft weiter.

# campaign = { $node } is asked to start an election.
campaign = { $node } soll eine Wahl beginnen.

# election-timeout = For this term, { $node }'s election timeout is set to { $heartbeats } ticks.
election-timeout = Für diesen Term beträgt der Election-Timeout von { $node } { $heartbeats } Ticks.

# transfer-leader = { $node } is asked to transfer leadership to { $to }.
transfer-leader = { $node } soll die Führung an { $to } übergeben.

# options = { $node } will use the new settings the next time it starts.
options = { $node } verwendet die neuen Einstellungen ab dem nächsten Start.

# join = { $node } starts with an empty disk and waits for the leader to contact it.
join = { $node } startet mit leerer Platte und wartet, bis sich der Leader meldet.

# restore = { $node }'s disk is restored from a snapshot to form a new cluster of { $members }.
restore = Bei { $node } wird ein Snapshot eingespielt, um einen neuen Cluster aus { $members } zu bilden.

# force-new-cluster = { $node } is forced to form a new cluster of its own, and keeps the committed data on its disk.
force-new-cluster = { $node } wird gezwungen, allein einen neuen Cluster zu bilden, und behält die committeten Daten auf der Platte.

# new-cluster = { $node } is given an empty data directory to form a new cluster of { $members }.
new-cluster = { $node } erhält ein leeres Datenverzeichnis, um einen neuen Cluster aus { $members } zu bilden.

# reconfigure = { $node } is asked to propose a new configuration (voters: { $voters }).
reconfigure = { $node } soll eine neue Konfiguration vorschlagen (Voter: { $voters }).

# reconfigure-with-learners = { $node } is asked to propose a new configuration (voters: { $voters }; learners: { $learners }).
reconfigure-with-learners = { $node } soll eine neue Konfiguration vorschlagen (Voter: { $voters }; Learner: { $learners }).

# disk-sync = { $node } now takes { $time } to sync its disk.
disk-sync = Ein Sync der Platte dauert bei { $node } jetzt { $time }.

# disk-full = { $node }'s disk is full, so the node will stop the next time it has to write.
disk-full = Die Platte von { $node } ist voll, daher stoppt der Knoten, sobald er wieder schreiben muss.

# disk-free = { $node } has free disk space again.
disk-free = { $node } hat wieder Platz auf der Platte.

# disk-lies = { $node }'s disk now reports syncs before they finish, so a crash can lose data.
disk-lies = Die Platte von { $node } meldet Syncs jetzt zu früh, sodass ein Absturz Daten kosten kann.

# disk-is-honest = { $node }'s disk now reports syncs correctly.
disk-is-honest = Die Platte von { $node } meldet Syncs jetzt korrekt.

# wipe = { $node }'s disk has been erased.
wipe = Die Platte von { $node } wurde gelöscht.

# clock-correct = { $node }'s clock now runs at the correct speed.
clock-correct = Die Uhr von { $node } läuft jetzt im richtigen Tempo.

# clock-fast = { $node }'s clock now runs { $share } too fast, so its timeouts expire early.
clock-fast = Die Uhr von { $node } läuft jetzt um { $share } zu schnell, sodass Timeouts zu früh ablaufen.

# clock-slow = { $node }'s clock now runs { $share } too slow, so its timeouts expire late.
clock-slow = Die Uhr von { $node } läuft jetzt um { $share } zu langsam, sodass Timeouts zu spät ablaufen.

# clock-jump = { $node }'s clock jumps forward by { $time }.
clock-jump = Die Uhr von { $node } springt um { $time } vor.

# link-cut = The link from { $from } to { $to } is cut.
link-cut = Die Verbindung von { $from } zu { $to } ist getrennt.

# link-healed = The link from { $from } to { $to } is restored.
link-healed = Die Verbindung von { $from } zu { $to } steht wieder.

# latency = { $shape ->
#     [bell] Messages from { $from } to { $to } now take { $time }, usually near the middle of that range.
#     [long-tail] Messages from { $from } to { $to } now take { $time }, usually near the minimum.
#    *[even] Messages from { $from } to { $to } now take { $time }.
# }
latency = { $shape ->
    [bell] Nachrichten von { $from } an { $to } brauchen jetzt { $time }, meist etwa den mittleren Wert.
    [long-tail] Nachrichten von { $from } an { $to } brauchen jetzt { $time }, meist kaum mehr als das Minimum.
   *[even] Nachrichten von { $from } an { $to } brauchen jetzt { $time }.
}

# no-loss = On the link from { $from } to { $to }, no messages are lost at random.
no-loss = Auf dem Weg von { $from } zu { $to } gehen keine Nachrichten zufällig verloren.

# loss = On the link from { $from } to { $to }, { $share } of messages are lost.
loss = Auf dem Weg von { $from } zu { $to } gehen { $share } der Nachrichten verloren.

# no-duplicates = On the link from { $from } to { $to }, no messages are duplicated at random.
no-duplicates = Auf dem Weg von { $from } zu { $to } werden keine Nachrichten zufällig dupliziert.

# duplicates = On the link from { $from } to { $to }, { $share } of messages are duplicated.
duplicates = Auf dem Weg von { $from } zu { $to } werden { $share } der Nachrichten dupliziert.

# no-reordering = On the link from { $from } to { $to }, no messages are reordered at random.
no-reordering = Auf dem Weg von { $from } zu { $to } werden keine Nachrichten zufällig umgeordnet.

# reordering = On the link from { $from } to { $to }, { $share } of messages are reordered.
reordering = Auf dem Weg von { $from } zu { $to } werden { $share } der Nachrichten umgeordnet.

# unlimited-bandwidth = The link from { $from } to { $to } has unlimited bandwidth.
unlimited-bandwidth = Die Verbindung von { $from } zu { $to } hat unbegrenzte Bandbreite.

# bandwidth = The link from { $from } to { $to } is limited to { $kilobytes } kB/s.
bandwidth = Die Verbindung von { $from } zu { $to } ist auf { $kilobytes } kB/s begrenzt.

# span = { $min } to { $max }
span = { $min } bis { $max }

# isolated = No node can reach any other.
isolated = Kein Knoten erreicht einen anderen.

# one-side = Only { $nodes } can reach each other.
one-side = Nur { $nodes } erreichen einander.

# split = The network is partitioned: { $sides }.
split = Das Netz ist partitioniert: { $sides }.

# no-node = no nodes
no-node = kein Knoten

# heal = The network has healed.
heal = Das Netz ist repariert.

# deliver = A message is delivered immediately.
deliver = Eine Nachricht wird sofort zugestellt.

# drop = A message is dropped.
drop = Eine Nachricht wird verworfen.

# duplicate = A message is duplicated, and both copies arrive together.
duplicate = Eine Nachricht wird dupliziert, und beide Kopien kommen zugleich an.

# delay = A message is delayed by { $time }.
delay = Eine Nachricht wird um { $time } verzögert.

# hold = A message is held until it is released.
hold = Eine Nachricht wird bis zur Freigabe festgehalten.

# release = A message is released and delivered.
release = Eine Nachricht wird freigegeben und zugestellt.

# request = A client sends a request to { $node }.
request = Ein Client sendet eine Anfrage an { $node }.

# cancel-request = A client abandons request { $request }.
cancel-request = Ein Client gibt Anfrage { $request } auf.

# open-stream = A client opens a stream to { $node }.
open-stream = Ein Client öffnet einen Stream zu { $node }.

# send-on-stream = A client sends a request on stream { $stream }.
send-on-stream = Ein Client sendet eine Anfrage über Stream { $stream }.

# close-stream = A client closes stream { $stream }.
close-stream = Ein Client schließt Stream { $stream }.

# workload = { $clients ->
#     [0] The simulated clients stop.
#     [one] One simulated client starts.
#    *[other] { $clients } simulated clients start.
# }
workload = { $clients ->
    [0] Die simulierten Clients stoppen.
    [one] Ein simulierter Client startet.
   *[other] { $clients } simulierte Clients starten.
}

# start-program = A client starts on { $node }: { $command }.
start-program = Auf { $node } startet ein Client: { $command }.

# program = Client { $program } receives input.
program = Client { $program } erhält eine Eingabe.

# output = { $node } prints { $line }
output = { $node } gibt aus: { $line }
