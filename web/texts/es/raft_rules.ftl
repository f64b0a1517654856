# append-reply = AppendEntries reply
append-reply = Respuesta a AppendEntries

# vote-reply = RequestVote reply
vote-reply = Respuesta a RequestVote

# pre-vote-reply = PreVote reply
pre-vote-reply = Respuesta a PreVote

# heartbeat = Heartbeat
heartbeat = Latido

# heartbeat-reply = Heartbeat reply
heartbeat-reply = Respuesta a latido

# read-index-reply = ReadIndex reply
read-index-reply = Respuesta a ReadIndex

# proposal = Proposal
proposal = Propuesta

# no-entries = none
no-entries = ninguna

# no-step = Step through the run to see which rule decides what a node does.
no-step = Recorre la ejecución paso a paso para ver qué regla decide lo que hace un nodo.

# question-open = The deciding rule is hidden until the question has been answered.
question-open = La regla decisiva queda oculta hasta que se responda la pregunta.

# extension = extension
extension = extensión

# crate-differs = Unlike the paper and etcd, in the raft crate
crate-differs = A diferencia del artículo y de etcd, en el crate raft

# differs = { $system ->
#     [consul] Unlike the paper, in simulated Consul
#    *[other] Unlike the paper, in etcd
# }
differs = { $system ->
    [consul] A diferencia del artículo, en el Consul simulado
   *[other] A diferencia del artículo, en etcd
}

# broken = This rule is deliberately broken
broken = Esta regla se incumple a propósito

# still-uncommitted = Entry { $index } is on a majority but remains uncommitted, because it is from term { $term }, not from the current term { $current }.
still-uncommitted = La entrada { $index } está en una mayoría, pero sigue sin confirmar porque es del mandato { $term } y no del actual, el { $current }.

# checked = Checked:
checked = Comprobada:

# deciding = Deciding rule:
deciding = Regla decisiva:

# not-checked = Not checked in this step:
not-checked = No comprobada en este paso:

# title-receives = { $kind ->
#     [heartbeat] { $node } receives a heartbeat
#     [reply] { $node } receives a reply from { $from }
#     [proposal] { $node } receives a proposal
#    *[other] { $node } receives { $name }
# }
title-receives = { $kind ->
    [heartbeat] { $node } recibe un latido
    [reply] { $node } recibe una respuesta de { $from }
    [proposal] { $node } recibe una propuesta
   *[other] { $node } recibe { $name }
}

# title-timeout = { $node }'s election timer expires
title-timeout = Vence el temporizador de elección de { $node }

# title-quorum = { $node } checks for a majority
title-quorum = { $node } comprueba si tiene mayoría

# title-synced = { $node } finishes a disk write
title-synced = { $node } termina de escribir en disco

# title-proposal = { $node } has something to replicate
title-proposal = { $node } tiene algo que replicar

# title-down = { $node } goes down
title-down = { $node } cae

# title-start = { $node } starts
title-start = { $node } arranca

# title-other = { $node } takes a step
title-other = { $node } da un paso

# title-as-sentence = { $title }.
title-as-sentence = { $title }.

# group-append = Receiving AppendEntries
group-append = Al recibir AppendEntries

# group-vote = Receiving RequestVote
group-vote = Al recibir RequestVote

# group-nodes = All nodes
group-nodes = Todos los nodos

# group-elections = Followers and candidates
group-elections = Seguidores y candidatos

# group-sending = Leaders: sending entries
group-sending = Líderes: envío de entradas

# group-committing = Leaders: replies and commitment
group-committing = Líderes: respuestas y commit

# group-snapshots = InstallSnapshot
group-snapshots = InstallSnapshot

# group-members = Joint consensus
group-members = Consenso conjunto

# source = Raft paper, Figure { $figure } and { $sections }
source = Artículo de Raft, figura { $figure } y { $sections }

# append-term = Reject a request from an earlier term.
append-term = Rechaza toda petición de un mandato anterior.

# append-term-short = Reject a request from an earlier term
append-term-short = Rechaza peticiones de mandatos anteriores

# committed-prefix = If prevLogIndex is below commitIndex, skip the request and acknowledge the committed entries.
committed-prefix = Si prevLogIndex es menor que commitIndex, omite la petición y acusa recibo de las entradas confirmadas.

# committed-prefix-short = Skip a request that starts too early
committed-prefix-short = Omite la petición si empieza muy atrás

# committed-prefix-plain = If a request starts before the last committed entry, skip it and acknowledge the committed entries.
committed-prefix-plain = Omite una petición que empiece entre las entradas confirmadas y acusa recibo de estas.

# log-match = Reject the request unless the log has an entry at prevLogIndex whose term is prevLogTerm.
log-match = Rechaza la petición salvo que el log tenga en prevLogIndex una entrada cuyo mandato sea prevLogTerm.

# log-match-short = The logs must match at prevLogIndex
log-match-short = Los logs deben coincidir en prevLogIndex

# log-match-plain = Accept entries only if the entry before them matches the leader's.
log-match-plain = Acepta entradas solo si la anterior coincide con la del líder.

# conflict = At the first entry whose term differs from the leader's, delete the rest of the log.
conflict = Borra el log a partir de la primera entrada cuyo mandato difiera del de la entrada del líder.

# conflict-short = Delete from the first conflict on
conflict-short = Borra a partir del primer conflicto

# append-new = Append the entries that are missing.
append-new = Añade las entradas que falten.

# append-new-short = Append the entries that are missing
append-new-short = Añade las entradas que falten

# follow-commit = Raise commitIndex to leaderCommit, but not beyond the last entry of this request.
follow-commit = Sube commitIndex hasta leaderCommit, pero sin pasar de la última entrada de esta petición.

# follow-commit-short = Follow the leader's commitIndex
follow-commit-short = Sigue el commitIndex del líder

# follow-commit-plain = Learn from the leader which entries are committed.
follow-commit-plain = Aprende del líder cuáles de sus entradas están confirmadas.

# take-heartbeat = Accept a heartbeat without a log check, and adopt its commit index if that is higher.
take-heartbeat = Acepta un latido sin comprobar el log y adopta su índice de commit si es mayor.

# take-heartbeat-short = Adopt a heartbeat's commit index
take-heartbeat-short = Adopta el índice de commit del latido

# read-index = The raft crate, unlike etcd, commits up to the index in a ReadIndex reply if the log has that entry with the leader's term.
read-index = El crate raft, a diferencia de etcd, confirma hasta el índice de una respuesta a ReadIndex si esa entrada está en el log y es del mandato del líder.

# read-index-short = The raft crate commits up to a read index
read-index-short = El crate raft confirma hasta el ReadIndex

# lease = Ignore candidates for a while after hearing from the leader.
lease = Ignora a los candidatos durante un tiempo tras tener noticias del líder.

# lease-short = Ignore candidates while there is a leader
lease-short = Ignora a los candidatos mientras haya líder

# vote-term = Refuse a candidate from an earlier term.
vote-term = Niega el voto a un candidato de un mandato anterior.

# vote-term-short = Refuse a candidate from an earlier term
vote-term-short = Rechaza candidatos de mandatos anteriores

# later-pre-vote = Judge a PreVote for a later term by the logs alone, and keep currentTerm and votedFor.
later-pre-vote = Decide un PreVote para un mandato posterior solo según los logs, y conserva currentTerm y votedFor.

# later-pre-vote-short = A PreVote changes neither term nor vote
later-pre-vote-short = Un PreVote no cambia ni mandato ni voto

# later-pre-vote-plain = Judge a PreVote for a later term by the logs alone, and change neither term nor vote.
later-pre-vote-plain = Juzga un PreVote de un mandato posterior solo por los logs, sin cambiar de mandato ni de voto.

# one-vote = Vote for at most one candidate in a term.
one-vote = Vota como máximo por un candidato en cada mandato.

# one-vote-short = Vote only once in a term
one-vote-short = Vota solo una vez por mandato

# known-leader = Refuse a candidate if this term already has a known leader.
known-leader = Niega el voto a un candidato si este mandato ya tiene un líder conocido.

# known-leader-short = Refuse if the term has a leader
known-leader-short = Niega el voto si el mandato ya tiene líder

# up-to-date = Vote only if the candidate's log is at least as up to date: compare the last terms, and then the lengths.
up-to-date = Vota solo si el log del candidato está al menos igual de actualizado: compara los últimos mandatos y luego las longitudes.

# up-to-date-short = The candidate's log must be up to date
up-to-date-short = El log del candidato debe estar actualizado

# newer-term = When any message carries a later term, adopt that term, clear votedFor and become a follower.
newer-term = Si cualquier mensaje trae un mandato posterior, adóptalo, borra votedFor y pasa a ser seguidor.

# newer-term-short = Adopt a later term and follow
newer-term-short = Adopta el mandato posterior y sé seguidor

# newer-term-plain = When a message carries a later term, adopt that term and become a follower.
newer-term-plain = Si un mensaje trae un mandato posterior, adóptalo y pasa a ser seguidor.

# outdated = Ignore a reply or notice that later events have made obsolete.
outdated = Ignora una respuesta o un aviso que hayan quedado obsoletos por eventos posteriores.

# outdated-short = Ignore an obsolete message
outdated-short = Ignora los mensajes obsoletos

# apply = Apply committed entries to the state machine in order, until lastApplied reaches commitIndex.
apply = Aplica en orden las entradas confirmadas a la máquina de estados, hasta que lastApplied alcance a commitIndex.

# apply-short = Apply committed entries in order
apply-short = Aplica en orden las entradas confirmadas

# apply-plain = Apply committed entries to the catalog in log order.
apply-plain = Aplica las entradas confirmadas al catálogo en el orden del log.

# persist = Write currentTerm, votedFor and the log to disk before replying, so that they survive a crash.
persist = Escribe currentTerm, votedFor y el log en disco antes de responder, para que sobrevivan a una caída.

# persist-short = Term, vote and log survive a crash
persist-short = Mandato, voto y log sobreviven a una caída

# persist-plain = Write the term, the vote and the log to disk before replying, so that they survive a crash.
persist-plain = Escribe el mandato, el voto y el log en disco antes de responder, para que sobrevivan a una caída.

# start = Start as a follower with what is on disk. Unless they were saved too, commitIndex and lastApplied begin again at 0.
start = Arranca como seguidor con lo que haya en disco. Salvo que también se hayan guardado, commitIndex y lastApplied vuelven a empezar en 0.

# start-short = Start as a follower, from disk
start-short = Arranca como seguidor, desde el disco

# start-plain = Start as a follower that knows only what is on its disk.
start-plain = Arranca como un seguidor que solo sabe lo que hay en su disco.

# timeout = A follower only answers requests. If a whole election timeout passes in which it neither hears from its leader nor grants a vote, it becomes a candidate.
timeout = Un seguidor solo responde a peticiones. Si pasa todo un timeout de elección sin que tenga noticias de su líder ni conceda un voto, se convierte en candidato.

# timeout-short = Stand for election after a timeout
timeout-short = Preséntate a elección tras un timeout

# retry = A candidate whose election times out starts another one.
retry = Un candidato cuya elección agota el timeout inicia otra.

# retry-short = Try again after a timeout
retry-short = Vuelve a intentarlo tras un timeout

# transfer = When the leader hands over with TimeoutNow, start an election at once.
transfer = Cuando el líder ceda el liderazgo con TimeoutNow, inicia una elección de inmediato.

# transfer-short = Hand over with TimeoutNow
transfer-short = Cede el liderazgo con TimeoutNow

# ask-first = Before starting an election, ask with PreVote whether a majority would vote for this node.
ask-first = Antes de iniciar una elección, pregunta con PreVote si una mayoría votaría por este nodo.

# ask-first-short = Ask with PreVote before an election
ask-first-short = Pregunta con PreVote antes de una elección

# campaign = To start an election, increment currentTerm, vote for yourself, restart the timer and send RequestVote to all other voters.
campaign = Para iniciar una elección, incrementa currentTerm, vota por ti, reinicia el temporizador y envía RequestVote a todos los demás votantes.

# campaign-short = Start a new term and vote for yourself
campaign-short = Inicia un mandato nuevo y vota por ti

# campaign-plain = To start an election, begin a new term, vote for yourself and ask the other voters for their votes.
campaign-plain = Para iniciar una elección, empieza un nuevo mandato, vota por ti y pide el voto a los demás votantes.

# count-votes = A candidate becomes leader once a majority has voted for it.
count-votes = Un candidato se convierte en líder en cuanto una mayoría ha votado por él.

# count-votes-short = A majority of votes elects a leader
count-votes-short = Una mayoría de votos elige al líder

# defeat = A candidate gives up once refusals have made a majority impossible.
defeat = Un candidato desiste en cuanto los votos negados hacen imposible la mayoría.

# defeat-short = Give up when a majority is impossible
defeat-short = Desiste si la mayoría es imposible

# concede = A candidate that hears from the leader of its term becomes a follower.
concede = Un candidato que tiene noticias del líder de su mandato pasa a ser seguidor.

# concede-short = Follow the leader of this term
concede-short = Sigue al líder de este mandato

# take-office = On election, set each nextIndex just past the log and each matchIndex to 0. Send heartbeats at once, and whenever there is nothing else to send.
take-office = Al ser elegido, pon cada nextIndex justo tras el final del log y cada matchIndex en 0. Envía latidos de inmediato y siempre que no haya otra cosa que enviar.

# take-office-short = A new leader resets what it knows
take-office-short = Un líder nuevo restablece lo que sabe

# take-office-plain = A new leader contacts every follower at once, and finds out how much of its log each one has.
take-office-plain = Un nuevo líder contacta de inmediato con cada seguidor y averigua cuánto de su log tiene.

# propose = Append a client's command to the log, and respond only after applying it.
propose = Añade al log el comando de un cliente y responde solo después de aplicarlo.

# propose-short = Append a command to the log
propose-short = Añade el comando al log

# send = If the log reaches a follower's nextIndex, send the entries from there on.
send = Si el log llega hasta el nextIndex de un seguidor, envíale las entradas a partir de ahí.

# send-short = Send the entries from nextIndex on
send-short = Envía las entradas a partir de nextIndex

# send-plain = Send each follower the entries that it seems to lack.
send-plain = Envía a cada seguidor las entradas que parezcan faltarle.

# probe-again = If messages to a follower may have been lost, find out again where its log matches.
probe-again = Si pueden haberse perdido mensajes a un seguidor, averigua de nuevo hasta dónde coincide su log.

# probe-again-short = Probe again after a possible loss
probe-again-short = Sondea de nuevo tras una posible pérdida

# check-quorum = Step down if a majority has not been in contact recently.
check-quorum = Renuncia si no has tenido contacto reciente con una mayoría.

# check-quorum-short = Step down without a majority in contact
check-quorum-short = Renuncia sin contacto con una mayoría

# acknowledged = When a follower accepts entries, advance its matchIndex and nextIndex accordingly.
acknowledged = Cuando un seguidor acepte entradas, avanza su matchIndex y su nextIndex en consecuencia.

# acknowledged-short = Record what a follower has stored
acknowledged-short = Anota lo que ha guardado un seguidor

# acknowledged-plain = When a follower acknowledges entries, remember that it has stored them.
acknowledged-plain = Cuando un seguidor acuse recibo de entradas, recuerda que las ha guardado.

# back-up = When a follower rejects a request because the logs differ, lower its nextIndex and try again.
back-up = Cuando un seguidor rechace una petición porque los logs difieren, baja su nextIndex y vuelve a intentarlo.

# back-up-short = After a rejection, lower nextIndex
back-up-short = Tras un rechazo, baja nextIndex

# back-up-plain = If a follower's log does not match, try again from an earlier entry.
back-up-plain = Si el log de un seguidor no coincide, reintenta desde una entrada anterior.

# majority = Find the highest index N that matchIndex shows on a majority. Continue only if N is above commitIndex.
majority = Busca el mayor índice N que, según matchIndex, esté en una mayoría. Continúa solo si N es mayor que commitIndex.

# majority-short = A commit needs a majority
majority-short = Un commit necesita una mayoría

# majority-plain = A leader counts the nodes that have acknowledged an entry, and needs a majority to commit it.
majority-plain = Un líder cuenta los nodos que han acusado recibo de una entrada y necesita una mayoría para confirmarla.

# own-term = Commit entry N once a majority has acknowledged it, but only if it is from the current term. Earlier entries are committed with it.
own-term = Confirma la entrada N cuando una mayoría acuse recibo, pero solo si es del mandato actual. Las entradas anteriores se confirman con ella.

# own-term-short = Count replicas only for the current term
own-term-short = Cuenta réplicas solo del mandato actual

# own-term-plain = Once a majority has acknowledged an entry of the current term, commit it with all entries before it.
own-term-plain = Cuando una mayoría acuse recibo de una entrada del mandato actual, confírmala con todas las anteriores.

# compact = From time to time, save a snapshot of the state machine, and discard log entries that it covers.
compact = De vez en cuando, guarda un snapshot de la máquina de estados y descarta entradas del log que este cubra.

# compact-short = Replace old entries by a snapshot
compact-short = Sustituye entradas antiguas por un snapshot

# send-snapshot = If the entries that a follower needs have been compacted, send it the snapshot, in chunks.
send-snapshot = Si las entradas que necesita un seguidor se han compactado, envíale el snapshot, por fragmentos.

# send-snapshot-short = Send a snapshot for compacted entries
send-snapshot-short = Envía un snapshot en vez de lo compactado

# snapshot-term = Reject a snapshot from an earlier term.
snapshot-term = Rechaza todo snapshot de un mandato anterior.

# snapshot-term-short = Reject a snapshot from an earlier term
snapshot-term-short = Rechaza snapshots de mandatos anteriores

# old-snapshot = Ignore a snapshot that ends before commitIndex.
old-snapshot = Ignora un snapshot que termine antes de commitIndex.

# old-snapshot-short = Ignore a snapshot that is too old
old-snapshot-short = Ignora un snapshot demasiado antiguo

# old-snapshot-plain = Ignore a snapshot that ends before the last committed entry.
old-snapshot-plain = Ignora un snapshot que termine antes de la última entrada confirmada.

# keep-log = If the log has the snapshot's last entry, with the same term, keep the entries after it.
keep-log = Si el log tiene la última entrada del snapshot, con el mismo mandato, conserva las entradas posteriores.

# keep-log-short = Keep a log that matches the snapshot
keep-log-short = Conserva el log si coincide con el snapshot

# install = Otherwise, discard the whole log, and take the state machine and the configuration from the snapshot.
install = Si no, descarta todo el log y toma del snapshot la máquina de estados y la configuración.

# install-short = Replace log and state by the snapshot
install-short = Sustituye log y estado por el snapshot

# enter-joint = To change the members, the leader first replicates a joint configuration with both the old and the new voters. A node uses a configuration as soon as it is in its log.
enter-joint = Para cambiar los miembros, el líder replica primero una configuración conjunta con los votantes antiguos y los nuevos. Un nodo usa una configuración en cuanto la tiene en su log.

# enter-joint-short = Change members through joint consensus
enter-joint-short = Cambia los miembros por consenso conjunto

# both-majorities = Under a joint configuration, each election and commit needs a majority of the old voters and a majority of the new ones.
both-majorities = Con una configuración conjunta, cada elección y cada commit necesitan una mayoría de los votantes antiguos y una mayoría de los nuevos.

# both-majorities-short = Both configurations need a majority
both-majorities-short = Hace falta mayoría en ambas configuraciones

# leave-joint = Once the joint configuration is committed, the leader replicates the new configuration alone.
leave-joint = Una vez confirmada la configuración conjunta, el líder replica la configuración nueva por sí sola.

# leave-joint-short = Then switch to the new configuration
leave-joint-short = Luego pasa a la configuración nueva

# single-change = A change of at most one voter needs no joint configuration, because the old and new majorities always overlap.
single-change = Un cambio de como máximo un votante no necesita configuración conjunta, porque las mayorías antigua y nueva siempre se solapan.

# single-change-short = One voter can change in a single step
single-change-short = Un solo votante puede cambiar en un paso

# removed = Once the new configuration is committed, nodes outside it can shut down, and a leader outside it steps down.
removed = Una vez confirmada la configuración nueva, los nodos que quedan fuera pueden apagarse, y un líder que quede fuera renuncia.

# removed-short = A removed node withdraws
removed-short = Un nodo eliminado se retira

# members-only = Ignore a reply from a node outside the configuration, and a snapshot whose configuration lacks this node.
members-only = Ignora la respuesta de un nodo ajeno a la configuración, y un snapshot cuya configuración no incluya a este nodo.

# members-only-short = Only members take part
members-only-short = Solo participan los miembros

# note-no-reply = A request from an earlier term gets no reply, so its sender does not learn the later term from it.
note-no-reply = Una petición de un mandato anterior no recibe respuesta, así que su emisor no se entera por ella del mandato posterior.

# note-bare-reply = The reply is not marked as a rejection. It only carries the later term, which makes the old leader step down.
note-bare-reply = La respuesta no va marcada como rechazo. Solo lleva el mandato posterior, que hace renunciar al antiguo líder.

# note-committed-prefix = The paper would check the log here and append any new entries. The leader will send those again.
note-committed-prefix = Según el artículo, aquí se comprobaría el log y se añadirían las entradas nuevas que hubiera. El líder las volverá a enviar.

# note-hint = The rejection carries a hint: the logs cannot match beyond index { $index }.
note-hint = El rechazo lleva una pista: los logs no pueden coincidir más allá del índice { $index }.

# note-heartbeat = A heartbeat is not an empty AppendEntries. It has no prevLogIndex, so the leader caps the commit index in it at the follower's matchIndex.
note-heartbeat = Un latido no es un AppendEntries vacío. No tiene prevLogIndex, así que el líder limita el índice de commit que envía al matchIndex del seguidor.

# note-lease = A node that has recently heard from its leader neither replies nor adopts the later term.
note-lease = Un nodo que ha tenido noticias recientes de su líder ni responde ni adopta el mandato posterior.

# note-pre-vote = PreVote is a trial election, which keeps a node that cannot win from raising everyone's term.
note-pre-vote = PreVote es una elección de prueba, que evita que un nodo que no puede ganar suba el mandato de todos.

# note-known-leader = Figure 2 would allow this vote, because votedFor is still empty.
note-known-leader = La figura 2 permitiría este voto, porque votedFor aún está vacío.

# note-timer-reset = Adopting the later term restarts the election timer, even though the vote is refused.
note-timer-reset = Adoptar el mandato posterior reinicia el temporizador de elección, aunque se niegue el voto.

# note-commit-by-vote = In this run, votes and vote requests also carry a commit index, which this node adopts.
note-commit-by-vote = En esta ejecución, los votos y las peticiones de voto llevan también un índice de commit, que este nodo adopta.

# note-defeat = In the paper, a candidate ignores refusals and waits for its timer.
note-defeat = En el artículo, un candidato ignora los votos negados y espera a su temporizador.

# note-no-op = A new leader appends a no-op entry at once, so that it can commit the entries of earlier terms.
note-no-op = Un líder nuevo añade enseguida una entrada no-op para poder confirmar las entradas de mandatos anteriores.

# note-pipelining = The leader advances nextIndex as soon as it sends entries, without waiting for the reply.
note-pipelining = El líder avanza nextIndex en cuanto envía entradas, sin esperar la respuesta.

# note-skip = Figure 2 lowers nextIndex by one. Here the follower's hint, index { $index } with term { $term }, lets the leader skip all entries that cannot match.
note-skip = La figura 2 baja nextIndex de uno en uno. Aquí, la pista del seguidor (índice { $index }, mandato { $term }) permite al líder saltarse todas las entradas que no pueden coincidir.

# note-fall-back = nextIndex had run ahead of the replies, so it falls back to matchIndex + 1 rather than by one.
note-fall-back = nextIndex se había adelantado a las respuestas, así que retrocede a matchIndex + 1 en vez de bajar en uno.

# note-resend = The leader does not retry on a timer. It sends again when a heartbeat reply comes from a follower that is behind.
note-resend = El líder no reintenta por temporizador. Vuelve a enviar cuando un seguidor rezagado responde a un latido.

# note-own-disk = The leader writes to its disk while it replicates, and counts its own replica only when that write has finished.
note-own-disk = El líder escribe en su disco mientras replica, y solo cuenta su propia réplica cuando termina esa escritura.

# note-check-quorum = In the paper, a leader keeps its role until it sees a later term.
note-check-quorum = En el artículo, un líder conserva su papel hasta que ve un mandato posterior.

# note-kept-commit = The node also keeps a commit index on disk, so it does not begin again at 0.
note-kept-commit = El nodo guarda también un índice de commit en disco, así que no vuelve a empezar en 0.

# note-whole-snapshot = The snapshot travels as a single message, not in chunks.
note-whole-snapshot = El snapshot viaja en un solo mensaje, no por fragmentos.

# note-kept-log = The node also keeps the entries that the snapshot covers, and only treats them as committed.
note-kept-log = El nodo conserva también las entradas que cubre el snapshot, y se limita a darlas por confirmadas.

# note-when-applied = A configuration takes effect when the node applies it, not when it appends it.
note-when-applied = Una configuración entra en vigor cuando el nodo la aplica, no cuando la añade.

# note-unapplied-change = A node does not stand for election while a committed configuration change is waiting to be applied.
note-unapplied-change = Un nodo no se presenta a elección mientras haya un cambio de configuración confirmado pendiente de aplicar.

# broken-vote = This node forgets its vote when it restarts, so it can vote twice in one term.
broken-vote = Este nodo olvida su voto al reiniciarse, así que puede votar dos veces en un mandato.

# broken-unsynced = This node acknowledges entries before they are on its disk.
broken-unsynced = Este nodo acusa recibo de las entradas antes de tenerlas en disco.

# broken-early = This leader responds to writes before they are committed.
broken-early = Este líder responde a las escrituras antes de que estén confirmadas.

# broken-counting = This leader commits any entry that a majority has, whatever its term.
broken-counting = Este líder confirma cualquier entrada que tenga una mayoría, sea del mandato que sea.

# broken-at-once = This node changes several voters at once, without a joint configuration.
broken-at-once = Este nodo cambia varios votantes a la vez, sin configuración conjunta.

# broken-twice = This node may apply an entry a second time after a restart.
broken-twice = Este nodo puede aplicar una entrada por segunda vez tras un reinicio.

# entries = { $count ->
#     [1] entry { $first }
#     [2] entries { $first } and { $last }
#    *[other] entries { $first } to { $last }
# }
entries = { $count ->
    [1] la entrada { $first }
    [2] las entradas { $first } y { $last }
   *[other] las entradas { $first } a { $last }
}

# entries-with-values = { $entries } ({ $values })
entries-with-values = { $entries } ({ $values })

# the-message = { $kind ->
#     [heartbeat] the heartbeat
#     [reply] the reply
#     [proposal] the proposal
#    *[other] the { $name }
# }
the-message = { $kind ->
    [heartbeat] el latido
    [reply] la respuesta
    [proposal] la propuesta
   *[other] el { $name }
}

# rejects-old-term = { $node } rejects { $message } because { $from }'s *term { $term }* is earlier than its own *term { $current }*.
rejects-old-term = { $node } rechaza { $message } porque el *mandato { $term }* de { $from } es anterior a su propio *mandato { $current }*.

# ignores-old-term = { $node } ignores { $message } because { $from }'s *term { $term }* is earlier than its own *term { $current }*.
ignores-old-term = { $node } ignora { $message } porque el *mandato { $term }* de { $from } es anterior a su propio *mandato { $current }*.

# ignores-stranger = { $node } ignores the reply because { $from } is not in its configuration.
ignores-stranger = { $node } ignora la respuesta porque { $from } no está en su configuración.

# does-not-act = { $node } receives { $message } from { $from }, but does not act on it.
does-not-act = { $node } recibe { $message } de { $from }, pero no hace nada al respecto.

# steps-down = { $node } steps down because { $from }'s *term { $term }* is later than its own *term { $current }*.
steps-down = { $node } renuncia porque el *mandato { $term }* de { $from } es posterior a su propio *mandato { $current }*.

# adopts-term = { $node } moves from *term { $current }* to *term { $term }*, which it learns from { $from }.
adopts-term = { $node } pasa del *mandato { $current }* al *mandato { $term }*, del que se entera por { $from }.

# skips-committed = { $node } skips the AppendEntries because prevLogIndex { $index } is below its commitIndex { $commit }.
skips-committed = { $node } omite el AppendEntries porque prevLogIndex { $index } es menor que su commitIndex { $commit }.

# rejects-missing = { $node } rejects the AppendEntries because it has no entry { $index }: its log ends at index { $last }.
rejects-missing = { $node } rechaza el AppendEntries porque no tiene la entrada { $index }: su log termina en el índice { $last }.

# rejects-mismatch = { $node } rejects the AppendEntries because its entry { $index } is from *term { $own }*, not *term { $term }*.
rejects-mismatch = { $node } rechaza el AppendEntries porque su entrada { $index } es del *mandato { $own }*, no del *mandato { $term }*.

# rejects-compacted = { $node } rejects the AppendEntries because its snapshot ends with an entry { $index } that is not from *term { $term }*.
rejects-compacted = { $node } rechaza el AppendEntries porque su snapshot termina en una entrada { $index } que no es del *mandato { $term }*.

# truncates = { $node } deletes { $entries } because its entry { $index } is from *term { $own }*, but { $from }'s is from *term { $term }*.
truncates = { $node } borra { $entries } porque su entrada { $index } es del *mandato { $own }*, pero la de { $from } es del *mandato { $term }*.

# appends = { $node } appends { $entries } because its log matches { $from }'s up to index { $index }.
appends = { $node } añade { $entries } porque su log coincide con el de { $from } hasta el índice { $index }.

# has-entries = { $node } already has { $entries }, so it accepts the AppendEntries without changing its log.
has-entries = { $node } ya tiene { $entries }, así que acepta el AppendEntries sin cambiar su log.

# accepts-empty = { $node } accepts the empty AppendEntries because its log matches { $from }'s up to index { $index }.
accepts-empty = { $node } acepta el AppendEntries vacío porque su log coincide con el de { $from } hasta el índice { $index }.

# learns-commit = { $node } learns from { $from } that it can commit { $entries }.
learns-commit = { $node } se entera por { $from } de que puede confirmar { $entries }.

# follows = { $node } hears from { $from } and follows it as the leader of *term { $term }*.
follows = { $node } tiene noticias de { $from } y lo sigue como líder del *mandato { $term }*.

# ignores-candidate = { $node } ignores { $from }'s { $name } because it still regards { $leader } as its leader.
ignores-candidate = { $node } ignora el { $name } de { $from } porque aún considera a { $leader } su líder.

# ignores-as-leader = { $node } ignores { $from }'s { $name } because it still regards itself as the leader.
ignores-as-leader = { $node } ignora el { $name } de { $from } porque aún se considera el líder.

# grants = { $pre ->
#     [yes] { $node } would vote for { $from } in *term { $term }* because { $from }'s log is at least as up to date as its own.
#    *[no] { $node } votes for { $from } in *term { $term }* because { $from }'s log is at least as up to date as its own.
# }
grants = { $pre ->
    [yes] { $node } votaría por { $from } en el *mandato { $term }* porque el log de { $from } está al menos tan actualizado como el suyo.
   *[no] { $node } vota por { $from } en el *mandato { $term }* porque el log de { $from } está al menos tan actualizado como el suyo.
}

# refuses = { $pre ->
#     [yes] { $node } refuses { $from } a pre-vote
#    *[no] { $node } refuses { $from } its vote
# }
refuses = { $pre ->
    [yes] { $node } niega a { $from } el prevoto
   *[no] { $node } niega a { $from } su voto
}

# refuses-voted = { $own ->
#     [yes] { $refuses } because it has already voted for itself in *term { $term }*.
#    *[no] { $refuses } because it has already voted for { $vote } in *term { $term }*.
# }
refuses-voted = { $own ->
    [yes] { $refuses } porque ya ha votado por sí mismo en el *mandato { $term }*.
   *[no] { $refuses } porque ya ha votado por { $vote } en el *mandato { $term }*.
}

# refuses-led = { $refuses } because { $leader } already leads *term { $term }*.
refuses-led = { $refuses } porque { $leader } ya lidera el *mandato { $term }*.

# refuses-last-term = { $refuses } because its own log ends in *term { $own }*, and { $from }'s only in *term { $term }*.
refuses-last-term = { $refuses } porque su propio log termina en el *mandato { $own }*, y el de { $from }, solo en el *mandato { $term }*.

# refuses-shorter = { $refuses } because both logs end in *term { $term }*, but its own is longer: { $own } entries against { $index }.
refuses-shorter = { $refuses } porque ambos logs terminan en el *mandato { $term }*, pero el suyo es más largo: { $own } entradas frente a { $index }.

# refuses-snapshot = { $refuses } because its own snapshot is more up to date than { $from }'s log.
refuses-snapshot = { $refuses } porque su propio snapshot está más actualizado que el log de { $from }.

# refuses-old-term = { $node } refuses { $from } a pre-vote for *term { $term }* because it is already in *term { $current }*.
refuses-old-term = { $node } niega a { $from } el prevoto para el *mandato { $term }* porque ya está en el *mandato { $current }*.

# asks-first = { $node } asks the other voters whether they would elect it in *term { $term }*.
asks-first = { $node } pregunta a los demás votantes si lo elegirían en el *mandato { $term }*.

# times-out-and-asks = { $node } times out and asks the other voters whether they would elect it in *term { $term }*.
times-out-and-asks = { $node } agota su timeout y pregunta a los demás votantes si lo elegirían en el *mandato { $term }*.

# campaigns = { $node } starts an election for *term { $term }* and votes for itself.
campaigns = { $node } inicia una elección para el *mandato { $term }* y vota por sí mismo.

# times-out = { $node } times out, so it starts an election for *term { $term }* and votes for itself.
times-out = { $node } agota su timeout, así que inicia una elección para el *mandato { $term }* y vota por sí mismo.

# takes-over = { $from } hands over its leadership, so { $node } starts an election for *term { $term }* at once.
takes-over = { $from } cede el liderazgo, así que { $node } inicia de inmediato una elección para el *mandato { $term }*.

# cannot-campaign = { $node } times out, but it must apply a configuration change before it can start an election.
cannot-campaign = { $node } agota su timeout, pero debe aplicar un cambio de configuración antes de poder iniciar una elección.

# gets-pre-vote = { $from } would vote for { $node }, but { $node } has not counted a majority of pre-votes yet.
gets-pre-vote = { $from } votaría por { $node }, pero { $node } aún no ha reunido una mayoría de prevotos.

# misses-pre-vote = { $from } would not vote for { $node }, which keeps waiting for a majority of pre-votes.
misses-pre-vote = { $from } no votaría por { $node }, que sigue esperando una mayoría de prevotos.

# wins-pre-vote = A majority would vote for { $node }, so it starts an election for *term { $term }*.
wins-pre-vote = Una mayoría votaría por { $node }, así que este inicia una elección para el *mandato { $term }*.

# gets-vote = { $node } receives { $from }'s vote, but the votes of { $voters } are not yet a majority.
gets-vote = { $node } recibe el voto de { $from }, pero los votos de { $voters } aún no son mayoría.

# misses-vote = { $node } learns that { $from } has refused its vote, and keeps waiting for a majority.
misses-vote = { $node } se entera de que { $from } le ha negado el voto y sigue esperando una mayoría.

# wins = { $node } becomes the leader of *term { $term }* with the votes of { $voters }.
wins = { $node } se convierte en líder del *mandato { $term }* con los votos de { $voters }.

# wins-alone = { $node } becomes the leader of *term { $term }* because its own vote is a majority.
wins-alone = { $node } se convierte en líder del *mandato { $term }* porque su propio voto ya es mayoría.

# gives-up = { $node } becomes a follower again because, after { $from }'s refusal, it can no longer win a majority.
gives-up = { $node } vuelve a ser seguidor porque, tras la negativa de { $from }, ya no puede lograr una mayoría.

# already-leads = { $node } already leads *term { $term }*, so { $from }'s reply no longer matters.
already-leads = { $node } ya lidera el *mandato { $term }*, así que la respuesta de { $from } ya no importa.

# no-longer-asks = { $node } ignores { $from }'s reply because it is no longer waiting for it.
no-longer-asks = { $node } ignora la respuesta de { $from } porque ya no la espera.

# backs-up = { $from } has rejected prevLogIndex { $index }, so { $node } lowers { $from }'s nextIndex to { $next }.
backs-up = { $from } ha rechazado prevLogIndex { $index }, así que { $node } baja el nextIndex de { $from } a { $next }.

# backs-up-plain = { $from } reports that its log does not match at index { $index }, so { $node } goes back to entry { $next }.
backs-up-plain = { $from } indica que su log no coincide en el índice { $index }, así que { $node } retrocede a la entrada { $next }.

# retries = { $from } has rejected prevLogIndex { $index }, so { $node } lowers { $from }'s nextIndex to { $next } and tries again from there.
retries = { $from } ha rechazado prevLogIndex { $index }, así que { $node } baja el nextIndex de { $from } a { $next } y reintenta desde ahí.

# backs-up-to-snapshot = { $from } has rejected prevLogIndex { $index } and needs entries that { $node } has compacted, so { $node } sends its snapshot.
backs-up-to-snapshot = { $from } ha rechazado prevLogIndex { $index } y necesita entradas que { $node } ha compactado, así que { $node } envía su snapshot.

# backs-up-to-snapshot-plain = { $from } needs entries that { $node } has compacted, so { $node } falls back on its snapshot.
backs-up-to-snapshot-plain = { $from } necesita entradas que { $node } ha compactado, así que { $node } recurre a su snapshot.

# old-rejection = { $node } ignores { $from }'s rejection at index { $index } because it has moved on from that request.
old-rejection = { $node } ignora el rechazo de { $from } en el índice { $index } porque ya ha dejado atrás esa petición.

# old-acknowledgement = { $node } already knows that { $from }'s log matches its own up to index { $index }.
old-acknowledgement = { $node } ya sabe que el log de { $from } coincide con el suyo hasta el índice { $index }.

# records = { $from } acknowledges the entries up to index { $index }, so { $node } raises { $from }'s matchIndex to { $index }.
records = { $from } acusa recibo de las entradas hasta el índice { $index }, así que { $node } sube el matchIndex de { $from } a { $index }.

# stores = { $node } now has the entries up to index { $index } on its own disk, which counts as one replica.
stores = { $node } ya tiene en su propio disco las entradas hasta el índice { $index }, lo que cuenta como una réplica.

# commits = { $node } commits { $entries } because it counts a majority for entry { $index }, from the current *term { $term }*.
commits = { $node } confirma { $entries } porque cuenta una mayoría para la entrada { $index }, del *mandato { $term }*, el actual.

# commits-one = { $node } counts a majority for { $entries }, and commits it because it is from the current *term { $term }*.
commits-one = { $node } cuenta una mayoría para { $entries } y la confirma porque es del *mandato { $term }*, el actual.

# does-not-commit = { $node } counts a majority for entry { $index }, but does not commit it because it is from *term { $term }*, not *term { $current }*.
does-not-commit = { $node } cuenta una mayoría para la entrada { $index }, pero no la confirma porque es del *mandato { $term }*, no del *mandato { $current }*.

# commits-by-counting = { $node } counts a majority for entry { $index } and commits it, although it is from *term { $term }*, not *term { $current }*.
commits-by-counting = { $node } cuenta una mayoría para la entrada { $index } y la confirma, aunque es del *mandato { $term }*, no del *mandato { $current }*.

# proposes = { $node } appends { $entries } to its log in *term { $term }*.
proposes = { $node } añade { $entries } a su log en el *mandato { $term }*.

# sends = { $node } sends { $entries } to { $to }, with prevLogIndex { $index } and prevLogTerm { $term }.
sends = { $node } envía { $entries } a { $to }, con prevLogIndex { $index } y prevLogTerm { $term }.

# probes = { $node } probes { $to }'s log with an empty AppendEntries, with prevLogIndex { $index } and prevLogTerm { $term }.
probes = { $node } sondea el log de { $to } con un AppendEntries vacío, con prevLogIndex { $index } y prevLogTerm { $term }.

# sends-snapshot = { $node } sends { $to } its snapshot up to index { $index } because it has compacted entries that { $to } needs.
sends-snapshot = { $node } envía a { $to } su snapshot hasta el índice { $index } porque ha compactado entradas que { $to } necesita.

# probes-again = Messages to { $to } may have been lost, so { $node } will probe { $to }'s log again from nextIndex { $next }.
probes-again = Pueden haberse perdido mensajes a { $to }, así que { $node } volverá a sondear el log de { $to } desde nextIndex { $next }.

# hands-over = { $node } hands over its leadership by telling { $to } to start an election at once.
hands-over = { $node } cede el liderazgo indicando a { $to } que inicie una elección de inmediato.

# loses-quorum = { $node } steps down because it has not heard from a majority recently.
loses-quorum = { $node } renuncia porque no ha tenido noticias recientes de una mayoría.

# compacts = { $node } has saved a snapshot up to index { $index }, and keeps its log from index { $first } on.
compacts = { $node } ha guardado un snapshot hasta el índice { $index } y conserva su log a partir del índice { $first }.

# ignores-old-snapshot = { $node } ignores the snapshot because it ends at index { $index }, below its commitIndex { $commit }.
ignores-old-snapshot = { $node } ignora el snapshot porque termina en el índice { $index }, por debajo de su commitIndex { $commit }.

# ignores-foreign-snapshot = { $node } ignores the snapshot because the configuration in it does not include { $node }.
ignores-foreign-snapshot = { $node } ignora el snapshot porque la configuración que contiene no incluye a { $node }.

# keeps-log = { $node } keeps its log because it already has the snapshot's last entry, { $index } from *term { $term }*.
keeps-log = { $node } conserva su log porque ya tiene la última entrada del snapshot, la { $index }, del *mandato { $term }*.

# installs = { $node } replaces its log and state with { $from }'s snapshot because it lacks entry { $index } from *term { $term }*.
installs = { $node } sustituye su log y su estado por el snapshot de { $from } porque le falta la entrada { $index } del *mandato { $term }*.

# enters-joint = { $node } enters joint consensus, in which it needs a majority of both the old and the new voters.
enters-joint = { $node } entra en consenso conjunto, donde necesita mayoría tanto de los votantes antiguos como de los nuevos.

# leaves-joint = { $node } leaves joint consensus, so only the votes of { $voters } count from now on.
leaves-joint = { $node } sale del consenso conjunto, así que desde ahora solo cuentan los votos de { $voters }.

# reconfigures = { $node } applies a configuration change, after which only the votes of { $voters } count.
reconfigures = { $node } aplica un cambio de configuración, tras el cual solo cuentan los votos de { $voters }.

# is-removed = { $node } shuts down because it has been removed from the cluster.
is-removed = { $node } se apaga porque lo han retirado del clúster.

# applies = { $node } applies { $entries } to its state machine.
applies = { $node } aplica { $entries } a su máquina de estados.

# releases = { $node } finishes a disk write and sends the messages that waited for it.
releases = { $node } termina una escritura en disco y envía los mensajes que la esperaban.

# goes-down = { $node } goes down and keeps only what is on its disk: *term { $term }*, its vote, and its log up to index { $last }.
goes-down = { $node } cae y solo conserva lo que tiene en disco: el *mandato { $term }*, su voto y su log hasta el índice { $last }.

# starts = { $node } starts as a follower in *term { $term }*, and its log ends at index { $last }.
starts = { $node } arranca como seguidor en el *mandato { $term }*, y su log termina en el índice { $last }.

# resumes = { $node } works through the messages that arrived while it could not run.
resumes = { $node } procesa los mensajes que llegaron mientras no podía ejecutarse.

# holds-back = { $node } prepares a message for { $to }, but holds it back until its own disk write has finished.
holds-back = { $node } prepara un mensaje para { $to }, pero lo retiene hasta que termine su propia escritura en disco.

# group-queries = Read-only queries
group-queries = Consultas de solo lectura

# source-section = Raft paper, { $section }
source-section = Artículo de Raft, { $section }

# covered = Skip the entries that the snapshot covers, because they are committed.
covered = Omite las entradas que cubre el snapshot, porque están confirmadas.

# covered-short = Skip what the snapshot covers
covered-short = Omite lo que cubre el snapshot

# known-snapshot = Ignore a snapshot that is no newer than the node's own, or that contradicts a committed entry.
known-snapshot = Ignora un snapshot que no sea más reciente que el propio o que contradiga una entrada confirmada.

# save-snapshot = Once a snapshot is complete, save it in place of the previous one, and only then shorten the log.
save-snapshot = Cuando un snapshot esté completo, guárdalo en lugar del anterior, y solo entonces acorta el log.

# save-snapshot-short = Save the snapshot, then shorten the log
save-snapshot-short = Guarda el snapshot y luego acorta el log

# recover = After a restart, load the snapshot and set commitIndex and lastApplied to its last index. Keep only entries that continue it.
recover = Tras un reinicio, carga el snapshot y pon commitIndex y lastApplied en su último índice. Conserva solo las entradas que lo continúan.

# recover-short = Start from the snapshot
recover-short = Arranca desde el snapshot

# recover-plain = After a restart, load the snapshot and keep only the entries that continue it.
recover-plain = Tras un reinicio, carga el snapshot y conserva solo las entradas que lo continúan.

# latest = Use the newest configuration in the log or the snapshot, even before it is committed. If its entry is deleted, return to the previous one.
latest = Usa la configuración más reciente del log o del snapshot, aun sin confirmar. Si se borra su entrada, vuelve a la anterior.

# latest-short = Use the newest configuration
latest-short = Usa la configuración más reciente

# one-change = Begin a change only once the previous one is committed. A single-server change also needs a committed entry from the current term.
one-change = Empieza un cambio solo cuando el anterior esté confirmado. El cambio de un solo servidor exige además una entrada confirmada del mandato actual.

# one-change-short = Make one change at a time
one-change-short = Haz los cambios de uno en uno

# disregard = When the members change, ignore candidates while the leader is in contact, so that removed nodes cannot depose it.
disregard = Si cambian los miembros, ignora a los candidatos mientras haya contacto con el líder, para que los nodos eliminados no lo destituyan.

# know-commit = Answer a query only after committing an entry from the current term, because until then commitIndex may be too low.
know-commit = Responde a una consulta solo tras confirmar una entrada del mandato actual, porque hasta entonces commitIndex puede ser demasiado bajo.

# know-commit-short = First commit an entry of this term
know-commit-short = Confirma antes una entrada del mandato

# know-commit-plain = Answer a query only after committing an entry from the current term.
know-commit-plain = Responde a una consulta solo tras confirmar una entrada del mandato actual.

# confirm = Answer a query only once a majority has replied to messages sent after it arrived, because there may be a newer leader.
confirm = Responde a una consulta solo cuando una mayoría haya contestado a mensajes enviados tras su llegada, porque puede haber un líder más reciente.

# confirm-short = A majority must confirm the leader
confirm-short = Una mayoría debe ratificar al líder

# await-index = Ask the leader for its commit index, and answer a linearizable read only after applying the log up to this read index.
await-index = Pide al líder su índice de commit y responde a una lectura linealizable solo tras aplicar el log hasta ese índice de lectura.

# await-index-short = Apply up to the read index, then answer
await-index-short = Aplica hasta el índice de lectura y responde

# records-plain = { $node } learns that { $from }'s log now matches its own up to entry { $index }.
records-plain = { $node } se entera de que el log de { $from } ya coincide con el suyo hasta la entrada { $index }.

# sends-plain = { $node } sends { $entries } to { $to }.
sends-plain = { $node } envía { $entries } a { $to }.

# probes-plain = { $node } sets out to check how far { $to }'s log matches its own.
probes-plain = { $node } se dispone a comprobar hasta dónde coincide el log de { $to } con el suyo.

# skips-plain = { $node } skips { $from }'s outdated message, because its own log is already committed up to entry { $commit }.
skips-plain = { $node } omite el mensaje obsoleto de { $from }, porque su log ya está confirmado hasta la entrada { $commit }.
