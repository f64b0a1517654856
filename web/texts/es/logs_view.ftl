# label = The logs of the nodes
label = Los logs de los nodos

# log-index = log index
log-index = índice

# catalog = catalog
catalog = catálogo

# keys = keys
keys = claves

# configuration = config
configuration = config.

# in-old = old
in-old = antigua

# in-new = new
in-new = nueva

# in-both = both
in-both = ambas

# no-op = no-op
no-op = no-op

# snapshot = snapshot
snapshot = snapshot

# as-known = matchIndex, as { $leader } knows them
as-known = matchIndex, según { $leader }

# committed = up to commitIndex
committed = hasta commitIndex

# contradicted = conflicts with the leader
contradicted = en conflicto con el líder

# unsynced = not yet on disk
unsynced = aún no en disco

# entry-term = the entry's term
entry-term = mandato de la entrada

# select = Show the nextIndex and matchIndex that { $leader } keeps
select = Mostrar los nextIndex y matchIndex que mantiene { $leader }

# entry-hint = Entry { $index } of term { $term }: { $command }
entry-hint = Entrada { $index } del mandato { $term }: { $command }

# fold-hint = Entries { $first } to { $last }
fold-hint = Entradas { $first } a { $last }

# snapshot-hint = A snapshot replaces the entries up to index { $index }.
snapshot-hint = Un snapshot sustituye a las entradas hasta el índice { $index }.

# cut-between = The link between { $from } and { $to } is cut.
cut-between = El enlace entre { $from } y { $to } está cortado.

# cut-from = The link from { $from } to { $to } is cut.
cut-from = El enlace de { $from } a { $to } está cortado.

# message = { $message } from { $from } to { $to }
message = { $message } de { $from } a { $to }

# voted = { $node } is in term { $term }, in which it has voted for { $candidate }.
voted = { $node } está en el mandato { $term }, en el que ha votado por { $candidate }.

# not-voted = { $node } is in term { $term }, in which it has not voted.
not-voted = { $node } está en el mandato { $term }, en el que no ha votado.

# empty-log = Its log is empty.
empty-log = Su log está vacío.

# has-entries = Its log has { $entries }.
has-entries = Su log tiene { $entries }.

# one-of-term = entry { $index } of term { $term }
one-of-term = la entrada { $index } del mandato { $term }

# several-of-term = entries { $first } to { $last } of term { $term }
several-of-term = las entradas { $first } a { $last } del mandato { $term }

# older-entries = older entries up to index { $index }
older-entries = entradas anteriores hasta el índice { $index }

# entry-is = Entry { $index } is { $value }.
entry-is = La entrada { $index } es { $value }.

# unsynced-from = From index { $index } on, the log is not yet on disk.
unsynced-from = A partir del índice { $index }, el log aún no está en disco.

# conflict-from = From index { $index } on, it conflicts with the log of { $leader }.
conflict-from = A partir del índice { $index }, está en conflicto con el log de { $leader }.

# progress = Its commitIndex is { $commit }, and its lastApplied is { $applied }.
progress = Su commitIndex es { $commit } y su lastApplied es { $applied }.

# stored-commit = The commitIndex on its disk is { $commit }.
stored-commit = El commitIndex de su disco es { $commit }.

# believed = For this node, { $leader } has nextIndex { $next } and matchIndex { $matched }.
believed = Para este nodo, { $leader } tiene nextIndex { $next } y matchIndex { $matched }.

# alone = It is cut off from all other nodes.
alone = Está aislado de todos los demás nodos.

# same-side = It is on one side of the partition with { $nodes }.
same-side = Está en el mismo lado de la partición que { $nodes }.

# member-of = Its part of the joint configuration: { $part }.
member-of = Su parte de la configuración conjunta: { $part }.

# holds = Its catalog has { $value }.
holds = Su catálogo tiene { $value }.

# variables = Variables
variables = Variables

# next = next { $index }
next = next { $index }

# after-entry = after { $term }
after-entry = tras { $term }

# last-entry = last: { $term }
last-entry = última: { $term }
