# label = The logs of the nodes
label = Les journaux des nœuds

# log-index = log index
log-index = index

# catalog = catalog
catalog = catalogue

# keys = keys
keys = clés

# configuration = config
configuration = config.

# in-old = old
in-old = ancienne

# in-new = new
in-new = nouvelle

# in-both = both
in-both = les deux

# no-op = no-op
no-op = no-op

# snapshot = snapshot
snapshot = snapshot

# as-known = matchIndex, as { $leader } knows them
as-known = matchIndex, selon { $leader }

# committed = up to commitIndex
committed = jusqu’à commitIndex

# contradicted = conflicts with the leader
contradicted = en conflit avec le leader

# unsynced = not yet on disk
unsynced = pas encore sur disque

# entry-term = the entry's term
entry-term = mandat de l’entrée

# select = Show the nextIndex and matchIndex that { $leader } keeps
select = Afficher les nextIndex et matchIndex que tient { $leader }

# entry-hint = Entry { $index } of term { $term }: { $command }
entry-hint = Entrée { $index } du mandat { $term } : { $command }

# fold-hint = Entries { $first } to { $last }
fold-hint = Entrées { $first } à { $last }

# snapshot-hint = A snapshot replaces the entries up to index { $index }.
snapshot-hint = Un snapshot remplace les entrées jusqu’à l’index { $index }.

# cut-between = The link between { $from } and { $to } is cut.
cut-between = Le lien entre { $from } et { $to } est coupé.

# cut-from = The link from { $from } to { $to } is cut.
cut-from = Le lien de { $from } vers { $to } est coupé.

# message = { $message } from { $from } to { $to }
message = { $message } de { $from } à { $to }

# voted = { $node } is in term { $term }, in which it has voted for { $candidate }.
voted = { $node } est au mandat { $term }, où il a voté pour { $candidate }.

# not-voted = { $node } is in term { $term }, in which it has not voted.
not-voted = { $node } est au mandat { $term }, où il n’a pas voté.

# empty-log = Its log is empty.
empty-log = Son journal est vide.

# has-entries = Its log has { $entries }.
has-entries = Son journal contient { $entries }.

# one-of-term = entry { $index } of term { $term }
one-of-term = l’entrée { $index } du mandat { $term }

# several-of-term = entries { $first } to { $last } of term { $term }
several-of-term = les entrées { $first } à { $last } du mandat { $term }

# older-entries = older entries up to index { $index }
older-entries = des entrées plus anciennes jusqu’à l’index { $index }

# entry-is = Entry { $index } is { $value }.
entry-is = L’entrée { $index } est { $value }.

# unsynced-from = From index { $index } on, the log is not yet on disk.
unsynced-from = À partir de l’index { $index }, le journal n’est pas encore sur disque.

# conflict-from = From index { $index } on, it conflicts with the log of { $leader }.
conflict-from = À partir de l’index { $index }, il est en conflit avec le journal de { $leader }.

# progress = Its commitIndex is { $commit }, and its lastApplied is { $applied }.
progress = Son commitIndex vaut { $commit } et son lastApplied { $applied }.

# stored-commit = The commitIndex on its disk is { $commit }.
stored-commit = Le commitIndex sur son disque vaut { $commit }.

# believed = For this node, { $leader } has nextIndex { $next } and matchIndex { $matched }.
believed = Pour ce nœud, { $leader } a noté nextIndex { $next } et matchIndex { $matched }.

# alone = It is cut off from all other nodes.
alone = Il est isolé de tous les autres nœuds.

# same-side = It is on one side of the partition with { $nodes }.
same-side = Il est du même côté de la partition que { $nodes }.

# member-of = Its part of the joint configuration: { $part }.
member-of = Sa part de la configuration conjointe : { $part }.

# holds = Its catalog has { $value }.
holds = Son catalogue : { $value }.

# variables = Variables
variables = Variables

# next = next { $index }
next = next { $index }

# after-entry = after { $term }
after-entry = après { $term }

# last-entry = last: { $term }
last-entry = dernière : { $term }
