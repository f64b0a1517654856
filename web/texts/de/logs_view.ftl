# label = The logs of the nodes
label = Die Logs der Knoten

# log-index = log index
log-index = Log-Index

# catalog = catalog
catalog = Katalog

# keys = keys
keys = Daten

# configuration = config
configuration = Konfig.

# in-old = old
in-old = alt

# in-new = new
in-new = neu

# in-both = both
in-both = beide

# no-op = no-op
no-op = No-op

# snapshot = snapshot
snapshot = Snapshot

# as-known = matchIndex, as { $leader } knows them
as-known = matchIndex aus Sicht von { $leader }

# committed = up to commitIndex
committed = bis commitIndex

# contradicted = conflicts with the leader
contradicted = widerspricht dem Leader

# unsynced = not yet on disk
unsynced = noch nicht auf Platte

# entry-term = the entry's term
entry-term = Term des Eintrags

# select = Show the nextIndex and matchIndex that { $leader } keeps
select = nextIndex und matchIndex aus Sicht von { $leader } zeigen

# entry-hint = Entry { $index } of term { $term }: { $command }
entry-hint = Eintrag { $index } aus Term { $term }: { $command }

# fold-hint = Entries { $first } to { $last }
fold-hint = Einträge { $first } bis { $last }

# snapshot-hint = A snapshot replaces the entries up to index { $index }.
snapshot-hint = Ein Snapshot ersetzt die Einträge bis Index { $index }.

# cut-between = The link between { $from } and { $to } is cut.
cut-between = Die Verbindung zwischen { $from } und { $to } ist getrennt.

# cut-from = The link from { $from } to { $to } is cut.
cut-from = Die Verbindung von { $from } zu { $to } ist getrennt.

# message = { $message } from { $from } to { $to }
message = { $message } von { $from } an { $to }

# voted = { $node } is in term { $term }, in which it has voted for { $candidate }.
voted = { $node } ist in Term { $term } und hat darin für { $candidate } gestimmt.

# not-voted = { $node } is in term { $term }, in which it has not voted.
not-voted = { $node } ist in Term { $term } und hat darin nicht abgestimmt.

# empty-log = Its log is empty.
empty-log = Sein Log ist leer.

# has-entries = Its log has { $entries }.
has-entries = Sein Log enthält { $entries }.

# one-of-term = entry { $index } of term { $term }
one-of-term = Eintrag { $index } aus Term { $term }

# several-of-term = entries { $first } to { $last } of term { $term }
several-of-term = die Einträge { $first } bis { $last } aus Term { $term }

# older-entries = older entries up to index { $index }
older-entries = ältere Einträge bis Index { $index }

# entry-is = Entry { $index } is { $value }.
entry-is = Eintrag { $index } ist { $value }.

# unsynced-from = From index { $index } on, the log is not yet on disk.
unsynced-from = Ab Index { $index } steht das Log noch nicht auf der Platte.

# conflict-from = From index { $index } on, it conflicts with the log of { $leader }.
conflict-from = Ab Index { $index } widerspricht es dem Log von { $leader }.

# progress = Its commitIndex is { $commit }, and its lastApplied is { $applied }.
progress = Sein commitIndex ist { $commit } und sein lastApplied { $applied }.

# stored-commit = The commitIndex on its disk is { $commit }.
stored-commit = Der commitIndex auf seiner Platte ist { $commit }.

# believed = For this node, { $leader } has nextIndex { $next } and matchIndex { $matched }.
believed = Für diesen Knoten hat { $leader } nextIndex { $next } und matchIndex { $matched } vermerkt.

# alone = It is cut off from all other nodes.
alone = Er ist von allen anderen Knoten isoliert.

# same-side = It is on one side of the partition with { $nodes }.
same-side = Er ist auf derselben Seite der Partition wie { $nodes }.

# member-of = Its part of the joint configuration: { $part }.
member-of = Sein Teil der Joint-Konfiguration: { $part }.

# holds = Its catalog has { $value }.
holds = Sein Katalog: { $value }.

# variables = Variables
variables = Variablen

# next = next { $index }
next = next { $index }

# after-entry = after { $term }
after-entry = nach { $term }

# last-entry = last: { $term }
last-entry = zuletzt { $term }
