# details = Details
details = Details

# events = Events
events = Ereignisse

# lab = Faults
lab = Fehler

# next-step = Next step
next-step = Schritt vor

# showing = { $from }–{ $to } of { GROUPED($total) }
showing = { $from }–{ $to } von { GROUPED($total) }

# logs = Logs
logs = Logs

# no-entries = The logs are empty.
no-entries = Die Logs sind leer.

# only-snapshot = No entries since the last snapshot.
only-snapshot = Keine Einträge seit dem letzten Snapshot.

# index = #
index = #

# entry = entry
entry = Eintrag

# compacted = ▨
compacted = ▨

# compacted-hint = compacted into a snapshot
compacted-hint = in einen Snapshot kompaktiert

# entry-hint = { $state ->
#     [committed] entry { $index }, term { $term }: { $text } (committed)
#     [synced] entry { $index }, term { $term }: { $text } (not yet committed)
#    *[unsynced] entry { $index }, term { $term }: { $text } (not yet on disk)
# }
entry-hint = { $state ->
    [committed] Eintrag { $index }, Term { $term }: { $text } (committet)
    [synced] Eintrag { $index }, Term { $term }: { $text } (noch nicht committet)
   *[unsynced] Eintrag { $index }, Term { $term }: { $text } (noch nicht auf Platte)
}

# doomed-entry-hint = { $state ->
#     [committed] entry { $index }, term { $term }: { $text } (committed, about to be overwritten)
#     [synced] entry { $index }, term { $term }: { $text } (not yet committed, about to be overwritten)
#    *[unsynced] entry { $index }, term { $term }: { $text } (not yet on disk, about to be overwritten)
# }
doomed-entry-hint = { $state ->
    [committed] Eintrag { $index }, Term { $term }: { $text } (committet, wird gleich überschrieben)
    [synced] Eintrag { $index }, Term { $term }: { $text } (noch nicht committet, wird gleich überschrieben)
   *[unsynced] Eintrag { $index }, Term { $term }: { $text } (noch nicht auf Platte, wird gleich überschrieben)
}

# first-of-term = (no-op)
first-of-term = (No-op)

# lease-grant = lease { $seconds } s
lease-grant = Lease { $seconds } s

# alarm = alarm
alarm = Alarm

# members = members
members = Mitglieder

# address = address
address = Adresse

# catalogs = Catalogs
catalogs = Kataloge

# catalogs-note = number = revision on that node · – = not yet applied · ✕ = deleted
catalogs-note = Zahl = Revision auf dem Knoten · – = noch nicht angewendet · ✕ = gelöscht

# contents = Data on each node
contents = Daten je Knoten

# no-keys = No keys yet. Try this in the console:
no-keys = Noch keine Schlüssel. Probier in der Konsole:

# first-keys = first { GROUPED($count) } keys
first-keys = die ersten { GROUPED($count) } Schlüssel

# key = key
key = Schlüssel

# value = value
value = Wert

# revision = revision { $revision }
revision = Revision { $revision }

# missing = –
missing = –

# missing-hint = not yet applied on this node
missing-hint = auf diesem Knoten noch nicht angewendet

# deleted = ✕
deleted = ✕

# deleted-hint = deleted on this node
deleted-hint = auf diesem Knoten gelöscht

# older-value-hint = This node still has the older value “{ $value }” from revision { $revision }
older-value-hint = Dieser Knoten hat noch den älteren Wert „{ $value }“ aus Revision { $revision }

# lease-hint = will be deleted when lease { $lease } expires
lease-hint = wird gelöscht, wenn Lease { $lease } abläuft

# standard-error = Standard error
standard-error = Fehlerausgabe

# hide-lines = hide lines containing…
hide-lines = Zeilen ausblenden mit …

# all-hidden = The filter hides every line near this moment.
all-hidden = Der Filter blendet alle Zeilen um diesen Moment aus.

# nothing-printed = Your program has printed nothing here recently, not counting reports of its state.
nothing-printed = Von Zustandsmeldungen abgesehen hat dein Programm hier zuletzt nichts ausgegeben.

# printed-times = ×{ GROUPED($count) }
printed-times = ×{ GROUPED($count) }

# printed-times-hint = printed several times in a row, most recently at the time shown
printed-times-hint = mehrmals hintereinander ausgegeben, zuletzt zur angezeigten Zeit

# drawer = Console and tools
drawer = Konsole und Tools

# story = Story
story = Ablauf

# lesson = Lesson
lesson = Lektion

# task = Task
task = Aufgabe

# story-about = See what your commands do.
story-about = Sieh, was deine Befehle tun.

# lab-about = Add nodes, split the network or slow it down.
lab-about = Ergänze Knoten, teile oder bremse das Netz.

# events-about = See what has happened, and go to any moment.
events-about = Sieh, was geschah, und spring dorthin.

# details-about = Inspect the data and the checked guarantees.
details-about = Untersuche Daten und geprüfte Garantien.

# welcome = { $nodes ->
#     [one] This computer runs { $system }, and holds a catalog of which book is on which shelf.
#    *[other] These { SPELL($nodes) } computers run { $system }, and each keeps a copy of a catalog that says which book is on which shelf.
# }
welcome = { $nodes ->
    [one] Dieser Rechner führt mit { $system } einen Katalog darüber, welches Buch in welchem Regal steht.
   *[other] Auf diesen { SPELL($nodes) } Rechnern läuft { $system }, und jeder hat eine Kopie eines Katalogs, der sagt, welches Buch in welchem Regal steht.
}

# welcome-paper = { $nodes ->
#     [one] This computer holds a catalog of which book is on which shelf.
#    *[other] These { SPELL($nodes) } computers each keep a copy of a catalog that says which book is on which shelf.
# }
welcome-paper = { $nodes ->
    [one] Dieser Rechner führt einen Katalog darüber, welches Buch in welchem Regal steht.
   *[other] Jeder dieser { SPELL($nodes) } Rechner hat eine Kopie eines Katalogs, der sagt, welches Buch in welchem Regal steht.
}

# welcome-raft = They keep the copies alike with Raft, a set of rules by which they elect a leader and follow its changes.
welcome-raft = Damit die Kopien gleich bleiben, wählen sie nach den Regeln von Raft einen Leader und folgen seinen Änderungen.

# welcome-zab = They keep the copies alike with Zab, a set of rules by which they elect a leader and follow its changes.
welcome-zab = Damit die Kopien gleich bleiben, wählen sie nach den Regeln von Zab einen Leader und folgen seinen Änderungen.

# welcome-redis = One of them, the primary, makes each change and passes it on to the others afterwards.
welcome-redis = Einer, der Primary, führt jede Änderung aus und gibt sie danach an die anderen weiter.

# welcome-one = It has the only copy, so nothing can take over if it fails.
welcome-one = Nur er hat die Daten, also kann niemand übernehmen, wenn er ausfällt.

# welcome-title = One catalog, many copies
welcome-title = Ein Katalog, viele Kopien

# welcome-briefly = etcd copies a catalog of books to each computer. Raft keeps these copies alike.
welcome-briefly = etcd kopiert einen Bücherkatalog auf jeden Rechner. Raft hält die Kopien gleich.

# welcome-program = Each server runs your program on a simulated network.
welcome-program = Jeder Server führt dein Programm in einem simulierten Netz aus.
