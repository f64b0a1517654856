# node = Node { $node }
node = Knoten { $node }

# links-of-node = { $node }'s links
links-of-node = Verbindungen von { $node }

# leadership-of-node = { $node }: transfer leadership
leadership-of-node = { $node }: Führung übergeben

# link = Link { $a } – { $b }
link = Verbindung { $a } – { $b }

# messages = Messages from { $from } to { $to }
messages = Nachrichten von { $from } an { $to }

# message = Message
message = Nachricht

# nothing = No actions available
nothing = Keine Aktion möglich

# network = Network
network = Netzwerk

# machine = Disk and clock
machine = Platte und Uhr

# membership = Membership and settings
membership = Mitgliedschaft und Einstellungen

# known-leader = Known leader
known-leader = Bekannter Leader

# voted-for = Voted for
voted-for = Gestimmt für

# nobody = nobody
nobody = niemand

# on-disk = On disk
on-disk = Auf der Platte

# committed = Committed
committed = Committet

# applied = Applied
applied = Angewendet

# up-to = up to entry { $index }
up-to = bis Eintrag { $index }

# no-entry = no entry
no-entry = kein Eintrag

# timer = Election timer
timer = Election-Timer

# crash = Crash
crash = Absturz

# restart = Restart
restart = Neustart

# erase-disk = Erase disk
erase-disk = Platte löschen

# pause = Pause process
pause = Prozess pausieren

# resume = Resume process
resume = Prozess fortsetzen

# pause-clients = Pause clients
pause-clients = Clients pausieren

# resume-clients = Resume clients
resume-clients = Clients fortsetzen

# start-election = Time out
start-election = Timeout auslösen

# take-leadership = Take over as leader
take-leadership = Führung übernehmen

# isolate = Isolate node
isolate = Knoten isolieren

# heal-links = Heal all links
heal-links = Verbindungen reparieren

# open-links = Cut or change a link…
open-links = Verbindung trennen, ändern …

# cut-link-to = Cut the link to { $node }
cut-link-to = Verbindung zu { $node } trennen

# heal-link-to = Heal the link to { $node }
heal-link-to = Verbindung zu { $node } reparieren

# open-link-to = Change the link to { $node }…
open-link-to = Verbindung zu { $node } ändern …

# transfer-leadership = Transfer leadership…
transfer-leadership = Führung übergeben …

# transfer-to = to { $node }
transfer-to = an { $node }

# election-timeout = Election timeout…
election-timeout = Election-Timeout …

# slow-disk = Disk: slow (0.4 to 0.8 s)
slow-disk = Platte: langsam (0,4–0,8 s)

# normal-disk = Disk: normal speed
normal-disk = Platte: normales Tempo

# full-disk = Disk: full
full-disk = Platte: voll

# free-disk = Disk: not full
free-disk = Platte: nicht voll

# disk-settings = Disk settings…
disk-settings = Platte einstellen …

# fast-clock = Clock: double speed
fast-clock = Uhr: doppeltes Tempo

# normal-clock = Clock: normal speed
normal-clock = Uhr: normales Tempo

# clock-settings = Clock settings…
clock-settings = Uhr einstellen …

# node-settings = Settings for next start…
node-settings = Nächsten Start einstellen …

# cut = Cut
cut = Trennen

# heal = Heal
heal = Reparieren

# cut-direction = Cut only { $from } → { $to }
cut-direction = Nur { $from } → { $to } trennen

# heal-direction = Heal only { $from } → { $to }
heal-direction = Nur { $from } → { $to } reparieren

# slow-link = Slow (0.5 to 1 s)
slow-link = Langsam (0,5–1 s)

# normal-link = Normal speed
normal-link = Normales Tempo

# lossy-link = Drop 30% of messages
lossy-link = 30 % Nachrichtenverlust

# lossless-link = Normal loss rate
lossless-link = Normale Verlustrate

# link-settings = Settings for both directions…
link-settings = Beide Richtungen einstellen …

# direction-settings = Settings for { $from } → { $to }…
direction-settings = { $from } → { $to } einstellen …

# deliver = Deliver now
deliver = Jetzt zustellen

# drop = Drop
drop = Verwerfen

# duplicate = Duplicate
duplicate = Duplizieren

# delay = Delay…
delay = Verzögern …

# hold = Hold
hold = Festhalten

# release = Release
release = Freigeben

# link-hint = { $link }: click for actions
link-hint = { $link }: Klick zeigt Aktionen

# join-side = Join { $node }'s side
join-side = Auf die Seite von { $node }

# cut-outgoing = Cut everything outgoing
cut-outgoing = Alles Ausgehende trennen
