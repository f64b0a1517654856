# outside = non-member
outside = kein Mitglied

# votes-for = Votes for { $node }:
votes-for = Stimmen für { $node }:

# counts-entry = { $node }, entry { $index }:
counts-entry = { $node }, Eintrag { $index }:

# configuration-entry = configuration
configuration-entry = Konfiguration

# snapshot-of-term = snapshot · term { $term }
snapshot-of-term = Snapshot · Term { $term }

# saved = snapshot, log not yet shortened
saved = Snapshot, Log noch ungekürzt

# saved-hint = A snapshot up to index { $index } is saved, but the log has not been shortened yet.
saved-hint = Ein Snapshot bis Index { $index } ist gespeichert, aber das Log ist noch ungekürzt.

# snapshot-reply = InstallSnapshot reply
snapshot-reply = InstallSnapshot-Antwort

# joint-entry = the joint configuration
joint-entry = die Joint-Konfiguration

# new-entry = the new configuration
new-entry = die neue Konfiguration

# menu-snapshot = Take a snapshot
menu-snapshot = Snapshot erstellen

# menu-crash = Crash in next snapshot
menu-crash = Absturz beim nächsten Snapshot

# menu-add = Add as a member
menu-add = Als Mitglied aufnehmen

# menu-remove = Remove as a member
menu-remove = Als Mitglied entfernen

# menu-members = Change the members…
menu-members = Mitglieder ändern …

# read-mode-hint = whether reads go through the log, or the leader answers them without it
read-mode-hint = ob Reads durch das Log gehen oder der Leader sie ohne Log beantwortet

# first-members = The initial configuration consists of { $members }.
first-members = Die erste Konfiguration besteht aus { $members }.

# reconfigure = { $node } is asked to change the members to { $members }.
reconfigure = { $node } soll die Mitglieder auf { $members } ändern.

# add = { $node } is asked to add { $member } to the members.
add = { $node } soll { $member } als Mitglied aufnehmen.

# remove = { $node } is asked to remove { $member } from the members.
remove = { $node } soll { $member } als Mitglied entfernen.

# snapshot = { $node } is asked to take a snapshot.
snapshot = { $node } soll einen Snapshot erstellen.

# will-crash = { $node } will crash between the two disk writes of its next snapshot.
will-crash = { $node } wird zwischen den beiden Plattenzugriffen für seinen nächsten Snapshot abstürzen.

# set-timeout = { $node } is given a new election timeout.
set-timeout = { $node } erhält einen neuen Election-Timeout.

# set-heartbeat = Leaders are given a new heartbeat interval.
set-heartbeat = Leader erhalten ein neues Heartbeat-Intervall.

# set-snapshots = From now on, a node takes a snapshot whenever lastApplied has advanced by { $count }.
set-snapshots = Ab jetzt erstellt ein Knoten einen Snapshot, sobald lastApplied um { $count } gestiegen ist.

# set-no-snapshots = From now on, a node takes a snapshot only when it is told to.
set-no-snapshots = Ab jetzt erstellt ein Knoten einen Snapshot nur auf Anweisung.

# set-read-index = From now on, the leader answers reads without the log.
set-read-index = Ab jetzt beantwortet der Leader Reads ohne das Log.

# set-read-log = From now on, reads go through the log.
set-read-log = Ab jetzt gehen Reads durch das Log.

# uses = { $node } now uses the configuration of { $new }.
uses = { $node } verwendet jetzt die Konfiguration aus { $new }.

# uses-joint = { $node } now needs both a majority of { $old } and a majority of { $new }.
uses-joint = { $node } braucht jetzt sowohl eine Mehrheit von { $old } als auch eine von { $new }.

# switches = { $node } appends the configuration { $members } and uses it at once.
switches = { $node } hängt die Konfiguration { $members } an und verwendet sie sofort.

# completes = The joint configuration is committed, so { $node } appends the new configuration { $members }.
completes = Die Joint-Konfiguration ist committet, daher hängt { $node } die neue Konfiguration { $members } an.

# resigns = { $node } steps down because the new configuration, which leaves it out, is committed.
resigns = { $node } tritt zurück, weil die neue Konfiguration, zu der er nicht gehört, committet ist.

# stores-uncounted = { $node } has stored the entries up to index { $index }, but does not count itself because it is no longer a member.
stores-uncounted = { $node } hat die Einträge bis Index { $index } gespeichert, zählt sich aber nicht mit, weil er kein Mitglied mehr ist.

# interrupted = { $node } saves a snapshot up to index { $index }, but crashes before it can shorten its log.
interrupted = { $node } speichert einen Snapshot bis Index { $index }, stürzt aber ab, bevor er sein Log kürzen kann.

# starts = { $node } starts from its snapshot up to index { $index }.
starts = { $node } startet mit seinem Snapshot bis Index { $index }.

# recovers = { $node } starts from its snapshot up to index { $index }, and only now shortens its log.
recovers = { $node } startet mit seinem Snapshot bis Index { $index } und kürzt erst jetzt sein Log.

# ignores = { $node } ignores the snapshot because it has already committed the entries up to index { $index }.
ignores = { $node } ignoriert den Snapshot, weil er die Einträge bis Index { $index } schon committet hat.

# keeps = { $node } has the snapshot's last entry, { $index } from *term { $term }*, so it discards its log only up to there.
keeps = { $node } hat den letzten Eintrag des Snapshots, { $index } aus *Term { $term }*, und verwirft sein Log daher nur bis dorthin.

# contradicts-snapshot = { $node } rejects the AppendEntries because it contradicts the snapshot's last entry.
contradicts-snapshot = { $node } lehnt das AppendEntries ab, weil es dem letzten Eintrag des Snapshots widerspricht.

# title-query = { $node } receives a query
title-query = { $node } erhält eine Anfrage

# awaits-commit = { $node } cannot answer the query until it has committed an entry from its own term.
awaits-commit = { $node } kann die Anfrage erst beantworten, wenn er einen Eintrag aus seinem Term committet hat.

# awaits-majority = { $node } cannot answer the query until a majority has confirmed it as the leader.
awaits-majority = { $node } kann die Anfrage erst beantworten, wenn eine Mehrheit ihn als Leader bestätigt hat.

# answers-query = { $node } answers the query, because it has committed in its own term and a majority has confirmed it as the leader.
answers-query = { $node } beantwortet die Anfrage, weil er in seinem Term committet und eine Mehrheit ihn als Leader bestätigt hat.
