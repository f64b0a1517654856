# label = The logs of the nodes
label = Os logs dos nós

# log-index = log index
log-index = índice

# catalog = catalog
catalog = catálogo

# keys = keys
keys = chaves

# configuration = config
configuration = config.

# in-old = old
in-old = antiga

# in-new = new
in-new = nova

# in-both = both
in-both = ambas

# no-op = no-op
no-op = no-op

# snapshot = snapshot
snapshot = snapshot

# as-known = matchIndex, as { $leader } knows them
as-known = matchIndex, segundo { $leader }

# committed = up to commitIndex
committed = até o commitIndex

# contradicted = conflicts with the leader
contradicted = em conflito com o líder

# unsynced = not yet on disk
unsynced = ainda não gravada

# entry-term = the entry's term
entry-term = mandato da entrada

# select = Show the nextIndex and matchIndex that { $leader } keeps
select = Mostrar os nextIndex e matchIndex que { $leader } mantém

# entry-hint = Entry { $index } of term { $term }: { $command }
entry-hint = Entrada { $index } do mandato { $term }: { $command }

# fold-hint = Entries { $first } to { $last }
fold-hint = Entradas { $first } a { $last }

# snapshot-hint = A snapshot replaces the entries up to index { $index }.
snapshot-hint = Um snapshot substitui as entradas até o índice { $index }.

# cut-between = The link between { $from } and { $to } is cut.
cut-between = O enlace entre { $from } e { $to } está cortado.

# cut-from = The link from { $from } to { $to } is cut.
cut-from = O enlace de { $from } para { $to } está cortado.

# message = { $message } from { $from } to { $to }
message = { $message } de { $from } para { $to }

# voted = { $node } is in term { $term }, in which it has voted for { $candidate }.
voted = { $node } está no mandato { $term }, no qual votou em { $candidate }.

# not-voted = { $node } is in term { $term }, in which it has not voted.
not-voted = { $node } está no mandato { $term }, no qual não votou.

# empty-log = Its log is empty.
empty-log = Seu log está vazio.

# has-entries = Its log has { $entries }.
has-entries = Seu log tem { $entries }.

# one-of-term = entry { $index } of term { $term }
one-of-term = a entrada { $index } do mandato { $term }

# several-of-term = entries { $first } to { $last } of term { $term }
several-of-term = as entradas { $first } a { $last } do mandato { $term }

# older-entries = older entries up to index { $index }
older-entries = entradas mais antigas até o índice { $index }

# entry-is = Entry { $index } is { $value }.
entry-is = A entrada { $index } é { $value }.

# unsynced-from = From index { $index } on, the log is not yet on disk.
unsynced-from = A partir do índice { $index }, o log ainda não está em disco.

# conflict-from = From index { $index } on, it conflicts with the log of { $leader }.
conflict-from = A partir do índice { $index }, ele conflita com o log de { $leader }.

# progress = Its commitIndex is { $commit }, and its lastApplied is { $applied }.
progress = Seu commitIndex é { $commit }, e seu lastApplied é { $applied }.

# stored-commit = The commitIndex on its disk is { $commit }.
stored-commit = O commitIndex em seu disco é { $commit }.

# believed = For this node, { $leader } has nextIndex { $next } and matchIndex { $matched }.
believed = Para este nó, { $leader } tem nextIndex { $next } e matchIndex { $matched }.

# alone = It is cut off from all other nodes.
alone = Ele está isolado de todos os outros nós.

# same-side = It is on one side of the partition with { $nodes }.
same-side = Ele está do mesmo lado da partição que { $nodes }.

# member-of = Its part of the joint configuration: { $part }.
member-of = Sua parte na configuração conjunta: { $part }.

# holds = Its catalog has { $value }.
holds = Seu catálogo tem { $value }.

# variables = Variables
variables = Variáveis

# next = next { $index }
next = next { $index }

# after-entry = after { $term }
after-entry = após { $term }

# last-entry = last: { $term }
last-entry = última: { $term }
