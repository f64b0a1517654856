# stored = { $node } has received and stored { $entry }, so it sends { $leader } an acknowledgement.
stored = { $node } ha recibido y guardado { $entry }, así que envía un acuse de recibo a { $leader }.

# arrives = { $node }'s acknowledgement arrives.
arrives = Llega el acuse de { $node }.

# own-disk = { $node }'s own disk write finishes.
own-disk = { $node } termina de escribir en su disco.

# needs = That makes { SPELL($count) } of { SPELL($of) }, but { $node } needs { SPELL($needed) } to commit { $entry }.
needs = Con eso suma { $count } de { $of }, pero { $node } necesita { $needed } para confirmar { $entry }.

# commits = That makes { SPELL($count) } of { SPELL($of) }, so { $node } commits { $entry } without waiting for { $others }.
commits = Ya son { $count } de { $of }, así que { $node } confirma { $entry } sin esperar a { $others }.

# before-disk = That makes { SPELL($count) } of { SPELL($of) }, so { $node } commits { $entry } without waiting for its own disk.
before-disk = Ya son { $count } de { $of }, así que { $node } confirma { $entry } sin esperar a su propio disco.

# majority = That makes a majority, so { $node } commits { $entry }.
majority = Ya hay mayoría, así que { $node } confirma { $entry }.

# needs-both = { $node } cannot commit { $entry } until it has majorities of both the old and the new voters.
needs-both = { $node } no puede confirmar { $entry } sin mayorías de los votantes antiguos y de los nuevos.

# has-both = { $node } now has majorities of both the old and the new voters, so it commits { $entry }.
has-both = { $node } ya tiene mayorías de los votantes antiguos y de los nuevos, así que confirma { $entry }.

# late = { $node } did not need it, because { $entry } is already committed.
late = { $node } no lo necesitaba, porque ya se ha confirmado { $entry }.

# earlier-term = { $node } cannot commit { $entry } by counting, because the entry is from an earlier term.
earlier-term = { $node } no puede confirmar { $entry } contando réplicas, porque es de un mandato anterior.

# also = This also commits { $entry }.
also = Eso confirma también { $entry }.

# learner = It does not count towards the majority, because { $node } has no vote.
learner = No cuenta para la mayoría, porque { $node } no vota.

# applies = { $node } applies { $entry }, now that it is committed.
applies = Tras el commit, { $node } aplica { $entry }.

# responds = { $node } applies { $entry } and responds to the client.
responds = { $node } aplica { $entry } y responde al cliente.

# learns = { $node } learns that { $entry } is committed and applies it.
learns = { $node } se entera del commit y aplica { $entry }.

# vote = { $node }'s vote arrives.
vote = Llega el voto de { $node }.

# few-votes = That makes { SPELL($count) } of { SPELL($of) }, but { $node } needs { SPELL($needed) } to win.
few-votes = Ya son { $count } de { $of }, pero { $node } necesita { $needed } para ganar.

# wins = That makes { SPELL($count) } of { SPELL($of) }, so { $node } becomes the leader for term { $term }.
wins = Ya son { $count } de { $of }, así que { $node } pasa a ser el líder del mandato { $term }.

# has-won = { $node } has already won without it.
has-won = { $node } ya ha ganado sin él.

# applies-it = { $node } applies it.
applies-it = { $node } aplica la entrada.

# applies-it-and-responds = { $node } applies it and responds.
applies-it-and-responds = { $node } aplica la entrada y responde.

# applies-them = { $node } applies them.
applies-them = { $node } aplica las entradas.

# learns-all = { $node } learns of the commit and applies { $entries }.
learns-all = { $node } se entera del commit y aplica { $entries }.

# applies-all = { $node } applies { $entries }.
applies-all = { $node } aplica { $entries }.

# receives = { $node } appends { $entries } from { $leader }.
receives = { $node } añade a su log { $entries }, que le envía { $leader }.

# replaces = It appends { $leader }'s { $entries } instead.
replaces = En su lugar añade { $entries } de { $leader }.

# forwards = { $node } is not the leader, so it forwards the request to { $leader }.
forwards = { $node } no es el líder, así que reenvía la petición a { $leader }.

# redirects = { $node } is not the leader, so it redirects the client to { $leader }.
redirects = { $node } no es el líder, así que redirige al cliente a { $leader }.

# redirects-in-vain = { $node } redirects the client to { $leader }, not knowing that it is down.
redirects-in-vain = { $node } redirige al cliente a { $leader }, sin saber que está caído.

# repeats = The client has repeated its request, so { $node } appends { $entry } again.
repeats = El cliente ha repetido su petición, así que { $node } vuelve a añadir { $entry }.

# no-leader = { $node } knows no leader, so the request has to wait.
no-leader = { $node } no conoce a ningún líder, así que la petición debe esperar.

# unreachable = But { $node } cannot reach { $leader }.
unreachable = Pero { $node } no puede llegar a { $leader }.

# outnumbered = { $node } reaches only { SPELL($count) } of { SPELL($of) } voters, which is not a quorum.
outnumbered = { $node } solo llega a { $count } de { $of } votantes, que no forman quórum.

# abandoned = The request to { $node } times out. Its client never got an OK, and cannot tell that { $entry } has been lost.
abandoned = La petición a { $node } caduca. Su cliente nunca recibió un OK y no puede saber que { $entry } se ha perdido.

# reads-locally = { $node } answers a read from its own copy, without asking any other node.
reads-locally = { $node } responde a una lectura con su propia copia, sin consultar a otro nodo.

# read-is-logged = Committing the read will prove that it still leads.
read-is-logged = Confirmar la lectura demostrará que sigue siendo el líder.

# asks-for-index = { $node }'s copy may be stale, so it asks { $leader } how much is committed.
asks-for-index = { $node } puede tener una copia obsoleta, así que pregunta a { $leader } hasta dónde se ha confirmado.

# checks = { $node } has committed up to entry { $index }. Before it answers, it sends heartbeats to check that it still leads.
checks = { $node } ha confirmado hasta la entrada { $index }. Antes de responder, comprueba con latidos que aún es líder.

# confirms = { $from }'s reply confirms { $node } as the leader.
confirms = La respuesta de { $from } ratifica a { $node } como líder.

# few-confirm = That makes { SPELL($count) } of { SPELL($of) }, but the read needs { SPELL($needed) }.
few-confirm = Con eso suma { $count } de { $of }, pero la lectura necesita { $needed }.

# most-confirm = That makes a majority, so { $node } has missed no write.
most-confirm = Ya hay mayoría, así que a { $node } no le falta ninguna escritura.

# grants-index = { $node } tells { $to } that the read must include entry { $index } (the read index).
grants-index = { $node } dice a { $to } que la lectura debe incluir la entrada { $index } (el índice de lectura).

# has-index = { $node } learns that the read must include entry { $index }, which it has already applied.
has-index = { $node } se entera de que la lectura debe incluir la entrada { $index }, que ya ha aplicado.

# awaits-index = { $node } learns that the read must include entry { $index }, so it waits until it has applied that entry.
awaits-index = { $node } se entera de que la lectura debe incluir la entrada { $index }, así que espera a haberla aplicado.

# stale = That is stale: { $node } already holds { $value }.
stale = Es un dato obsoleto: { $node } ya tiene { $value }.

# stale-deleted = That is stale: { $node } has already deleted the key.
stale-deleted = Es un dato obsoleto: { $node } ya ha borrado la clave.

# stands-again = { $node } has not won its election in time, so it starts another one, for term { $term }.
stands-again = { $node } no ha ganado su elección a tiempo, así que inicia otra para el mandato { $term }.

# cannot-win = It cannot win while it reaches only { SPELL($count) } of { SPELL($of) } voters.
cannot-win = No puede ganar mientras solo llegue a { $count } de { $of } votantes.

# ignores = { $node } has heard from its leader, { $leader }, within the election timeout, so it ignores { $candidate }'s RequestVote and stays in term { $term }.
ignores = { $node } ha sabido de su líder, { $leader }, dentro del plazo de elección, así que ignora el RequestVote de { $candidate } y sigue en el mandato { $term }.

# leader-ignores = { $node } still regards itself as the leader, so it ignores { $candidate }'s RequestVote and stays in term { $term }.
leader-ignores = { $node } aún se considera el líder, así que ignora el RequestVote de { $candidate } y sigue en el mandato { $term }.

# rival = { $node } is standing in the same term.
rival = { $node } se presenta en el mismo mandato.

# no-op = { $node } appends a no-op entry.
no-op = { $node } añade una entrada no-op.

# split-vote = This is a split vote: { $candidates } share the votes, and none has a majority.
split-vote = Es una votación dividida: { $candidates } se reparten los votos y ninguno tiene mayoría.

# new-term = { $node } is now a follower in term { $term }.
new-term = { $node } es ahora seguidor en el mandato { $term }.

# follows = { $node } now follows { $leader } in term { $term }.
follows = { $node } sigue ahora a { $leader } en el mandato { $term }.

# falls-back = Its catalog was last saved before { $entry }, which survives in its log.
falls-back = Guardó su catálogo por última vez antes de aplicar { $entry }, que se conserva en su log.

# pending = It had not committed { $entry }, which is on { SPELL($count) } of { SPELL($of) } disks.
pending = No había confirmado { $entry }, que está en { $count } de { $of } discos.

# last-messages = Its last messages are still on their way.
last-messages = Sus últimos mensajes siguen en camino.

# down = { $nodes } are now down.
down = Ahora { $nodes } están caídos.

# crashed-candidate = It had { $votes } of the { $needed } votes that it needed, and its voters do not get theirs back.
crashed-candidate = Tenía { $votes } de los { $needed } votos que necesitaba, y sus votantes no recuperan el suyo.

# restarts = { $node } restarts with what its disk has kept: term { $term } and its log up to entry { $last }.
restarts = { $node } se reinicia con lo que conserva su disco: el mandato { $term } y su log hasta la entrada { $last }.

# lags = Its catalog lags behind until it learns what is committed.
lags = Su catálogo irá atrasado hasta que sepa qué está confirmado.

# more-voters = With { $nodes }, { $node }'s majority changes from { $before } of { $earlier } to { $needed } of { $voters }.
more-voters = Con { $nodes }, la mayoría para { $node } ya no es { $before } de { $earlier }, sino { $needed } de { $voters }.

# fewer-voters = Without { $nodes }, { $node }'s majority changes from { $before } of { $earlier } to { $needed } of { $voters }.
fewer-voters = Sin { $nodes }, la mayoría para { $node } ya no es { $before } de { $earlier }, sino { $needed } de { $voters }.

# adds-voter = The change would make { $node } a voter.
adds-voter = Con él, { $node } pasaría a ser votante.

# adds-learner = The change would make { $node } a learner.
adds-learner = Con él, { $node } pasaría a ser aprendiz.

# removes = The change would remove { $node }.
removes = Con él, { $node } dejaría de ser miembro.

# placeholder = { $node } cannot begin a membership change yet, so it appends an empty entry instead.
placeholder = { $node } aún no puede iniciar un cambio de miembros, así que añade una entrada vacía en su lugar.

# all-latency = All messages now take { $time }.
all-latency = Ahora todos los mensajes tardan { $time }.

# all-loss = On every link, { $share } of the messages are now lost.
all-loss = Ahora se pierde el { $share } de los mensajes en cada enlace.

# both-cut = The link between { $from } and { $to } is cut.
both-cut = Se corta el enlace entre { $from } y { $to }.

# dropped = { SPELL($count, case: "upper") } messages are dropped.
dropped = Se descartan { $count } mensajes.

# both-ways = The same holds in the other direction.
both-ways = Lo mismo ocurre en el otro sentido.

# many-links = In all, this applies to { $count } one-way links.
many-links = En total, esto afecta a { $count } enlaces unidireccionales.

# other-nodes = The same applies to { $nodes }.
other-nodes = Lo mismo ocurre con { $nodes }.

# stored-snapshot = { $node } has stored the snapshot, so it sends { $leader } an acknowledgement.
stored-snapshot = { $node } ha guardado el snapshot, así que envía un acuse de recibo a { $leader }.

# which-message = It is { $from }'s { $kind } to { $to }.
which-message = Se trata del mensaje { $kind } de { $from } a { $to }.

# sender-down = { $node } sent the message before it went down.
sender-down = { $node } envió el mensaje antes de caer.

# handed-over = { $node } has told it to, in order to hand over the leadership.
handed-over = { $node } se lo ha pedido para cederle el liderazgo.

# reunited = { $nodes } now have a quorum.
reunited = { $nodes } tienen ahora quórum.

# sends-vote = { $node } has stored its vote, and sends it to { $candidate }.
sends-vote = { $node } ha guardado su voto y lo envía a { $candidate }.

# unstored = It cannot acknowledge that until its disk has stored it.
unstored = No puede acusar recibo hasta que su disco lo haya guardado.

# cut-from = { $node } loses its links to { $nodes }.
cut-from = { $node } queda aislado de { $nodes }.

# cannot-send = { $node }'s messages no longer reach { $nodes }.
cannot-send = Los mensajes de { $node } ya no llegan a { $nodes }.

# cannot-hear = { $node } no longer hears from { $nodes }.
cannot-hear = { $node } ya no recibe nada de { $nodes }.

# reaches-only = { $node } now reaches only { $nodes }.
reaches-only = { $node } ya solo alcanza a { $nodes }.

# too-late = It is too late, because { $leader } has already won term { $term }.
too-late = Es demasiado tarde, porque { $leader } ya ha ganado el mandato { $term }.

# refused = The client at { $node } cannot write { $entry }: { $error }.
refused = El cliente de { $node } no puede escribir { $entry }: { $error }.

# kept-vote = It has also kept its vote for { $candidate }, so it cannot vote for another node in term { $term }.
kept-vote = También conserva su voto por { $candidate }, así que no puede votar a otro nodo en el mandato { $term }.

# kept-own-vote = It has also kept its vote for itself, so it cannot vote for another node in term { $term }.
kept-own-vote = También conserva su voto por sí mismo, así que no puede votar a otro nodo en el mandato { $term }.

# fast-clock = { $node }'s fast clock has shortened its wait.
fast-clock = El reloj rápido de { $node } ha acortado su espera.

# slow-leader = { $leader }'s slow clock makes its heartbeats less frequent.
slow-leader = El reloj lento de { $leader } hace que envíe menos latidos.
