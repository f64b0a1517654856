# title = The outcome
title = El resultado

# skip = Skip to the outcome
skip = Saltar al resultado

# skip-key = outcome
skip-key = resultado

# leads-all = { $leader } still leads, and reaches every voter.
leads-all = { $leader } sigue liderando y llega a todos los votantes.

# leads-most = { $leader } still leads and can commit, because { SPELL($count) } of { SPELL($of) } voters are a quorum.
leads-most = { $leader } sigue liderando y puede confirmar, porque { $count } de { $of } votantes forman quórum.

# survived-one = The committed write, { $entry }, survived.
survived-one = La escritura confirmada, { $entry }, sobrevivió.

# survived-two = Both committed writes survived.
survived-two = Las dos escrituras confirmadas sobrevivieron.

# survived-many = All { SPELL($count) } committed writes survived.
survived-many = Las { $count } escrituras confirmadas sobrevivieron.

# survived-all = Every committed write survived.
survived-all = Todas las escrituras confirmadas sobrevivieron.

# unreached = { $leader } cannot reach { $nodes }, but it still has a quorum and can commit.
unreached = { $leader } no llega a { $nodes }, pero conserva el quórum y puede confirmar.

# caught-up = { $leader } has brought { $nodes } up to date.
caught-up = { $leader } ha puesto al día a { $nodes }.

# nothing-discarded = No entry had to be discarded.
nothing-discarded = No hubo que descartar ninguna entrada.

# too-few = With { $count } of { $of } voters running, nothing can be committed, because a quorum needs { SPELL($missing) } more.
too-few = Con { $count } de { $of } votantes activos no se puede confirmar nada, porque el quórum exige { $missing } más.

# divided = No side has a quorum, so no write can be committed until a majority is connected again.
divided = Ningún lado tiene quórum, así que no se confirma nada hasta que una mayoría vuelva a conectarse.

# unstable = In { $time }, { SPELL($terms) } elections brought no lasting leader.
unstable = En { $time }, { $terms } elecciones no dieron un líder duradero.

# needs-links = Nodes that cannot reach each other keep competing, so healing the network would help.
needs-links = Los nodos que no se alcanzan siguen compitiendo, así que ayudaría reparar la red.

# needs-timing = Raft needs random timeouts that are long enough for heartbeats and votes to get through.
needs-timing = Raft necesita timeouts aleatorios y lo bastante largos para que lleguen latidos y votos.

# unsettled = After { $time }, the cluster had not come to rest. Restoring its nodes, links and timing may help.
unsettled = Tras { $time }, el clúster no se había estabilizado. Puede ayudar restablecer sus nodos, enlaces y tiempos.

# members = The membership change is committed, so a quorum is now { SPELL($needed) } of { SPELL($of) }.
members = El cambio de miembros está confirmado, y el quórum es ahora { $needed } de { $of }.

# learners = It does not count { $nodes }, because learners have no vote.
learners = No cuenta a { $nodes }, porque los aprendices no votan.

# unhealthy = etcd refuses the membership change, because it first wants enough voters to have been connected for five seconds.
unhealthy = etcd rechaza el cambio de miembros, porque antes exige que suficientes votantes lleven cinco segundos conectados.

# each-of = each of { $entries }
each-of = cada una de las entradas { $entries }

# each-of-many = each of { SPELL($count) } writes
each-of-many = cada una de { $count } escrituras

# committed = { CAPITAL($entry) } is committed, because a majority has stored it.
committed = Se ha confirmado { $entry }, porque una mayoría guardó la entrada.

# inherited = { CAPITAL($entry) } is committed, because { $leader } had it when it was elected and then committed an entry of its own term.
inherited = Se ha confirmado { $entry }, porque { $leader } tenía la entrada al ser elegido y luego confirmó una de su propio mandato.

# repeated = { CAPITAL($entry) } is committed, because it was requested again.
repeated = Se ha confirmado { $entry }, porque se repitió la petición.

# overruled = { CAPITAL($entry) } is lost, because a conflicting entry was committed instead.
overruled = Se ha perdido { $entry }, porque en su lugar se confirmó una entrada en conflicto.

# discarded = { CAPITAL($entry) } is lost: it was never committed, and { $nodes } discarded it.
discarded = Se ha perdido { $entry }: nunca se confirmó y se descartó en { $nodes }.

# vanished = { CAPITAL($entry) } is lost, because no log has it.
vanished = Se ha perdido { $entry }, porque no está en ningún log.

# sent-to-crashed = { CAPITAL($entry) } is lost: it was sent to { $node }, which is down, and no log has it.
sent-to-crashed = Se ha perdido { $entry }: se envió a { $node }, que está caído, y no está en ningún log.

# awaits-entry = { CAPITAL($entry) } is undecided until { $leader } commits an entry of its own term.
awaits-entry = { CAPITAL($entry) } sigue sin decidirse hasta que { $leader } confirme una entrada de su mandato.

# doomed = { CAPITAL($entry) } is undecided, but { $leader } lacks it, so its next commit would rule it out.
doomed = { CAPITAL($entry) } sigue sin decidirse, pero falta en { $leader } y se perdería con su próximo commit.

# awaits-quorum = { CAPITAL($entry) } is undecided: it is on { $nodes }, and survives if the next leader to commit has it.
awaits-quorum = { CAPITAL($entry) } sigue sin decidirse: está en { $nodes } y sobrevive si el próximo líder que confirme tiene la entrada.

# under-way = { CAPITAL($entry) } is undecided, because it may still reach a leader.
under-way = { CAPITAL($entry) } sigue sin decidirse, porque aún puede llegar a un líder.

# untold = Its client cannot know that it succeeded.
untold = Su cliente no puede saber que tuvo éxito.

# current = That is the latest committed value.
current = Es el último valor confirmado.

# unanswered = The read at { $node } failed rather than risk a stale value.
unanswered = La lectura en { $node } falló antes que arriesgar un valor obsoleto.

# unanswered-down = The read failed because { $node } was unavailable, so its client has to ask another node.
unanswered-down = La lectura falló porque { $node } no estaba disponible, y su cliente debe preguntar a otro nodo.

# duplicate = the duplicate of { $from }'s { $kind }
duplicate = el mensaje duplicado de { $from } ({ $kind })

# delayed = { $from }'s delayed { $kind }
delayed = el mensaje retrasado de { $from } ({ $kind })

# acknowledgement = acknowledgement
acknowledgement = acuse de recibo

# vote = vote
vote = voto

# message-lost = { CAPITAL($message) } never reached { $to }.
message-lost = { CAPITAL($message) } nunca llegó a { $to }.

# message-idle = { CAPITAL($message) } has reached { $to }, and changed nothing.
message-idle = { CAPITAL($message) } llegó a { $to } y no cambió nada.

# message-counted = { CAPITAL($message) } has reached { $to }, which counts each node only once.
message-counted = { CAPITAL($message) } llegó a { $to }, que cuenta cada nodo una sola vez.

# message-handled = { $to } handled { $message } like any other.
message-handled = { $to } trató { $message } como cualquier otro.

# held = { $from }'s { $kind } to { $to } is still being held.
held = El mensaje de { $from } a { $to } ({ $kind }) sigue retenido.

# resent = { $leader } sent { $nodes } again what had been dropped.
resent = { $leader } reenvió a { $nodes } lo que se había descartado.

# dropped = The cluster has carried on without what was dropped.
dropped = El clúster ha seguido adelante sin lo descartado.

# majority = Only the side with { $nodes } can commit.
majority = Solo el lado de { $nodes } puede confirmar.

# minority = Without a quorum, { $nodes } can win no election.
minority = Sin quórum, toda elección de { $nodes } fracasa.

# elections = That took { SPELL($count) } elections.
elections = Hicieron falta { $count } elecciones.

# unaware = { $node } still believes that it leads.
unaware = { $node } aún cree que lidera.

# snapshot = It sent a snapshot in place of the entries that it had discarded.
snapshot = Envió un snapshot en lugar de las entradas que ya había descartado.

# all-committed = { CAPITAL($entries) } are committed, because a majority has stored them.
all-committed = Se han confirmado { $entries }, porque una mayoría guardó las entradas.

# message-discarded = TCP discarded { $message } before Raft could see it, so { $to } received the request only once.
message-discarded = TCP descartó { $message } antes de que llegara a Raft, así que { $to } recibió la petición una sola vez.

# leads-now = { $leader } now leads the cluster.
leads-now = { $leader } lidera ahora el clúster.

# gap = The cluster was without a working leader for { $time }.
gap = El clúster estuvo { $time } sin un líder operativo.

# deposed = { $node } returned with a higher term and deposed { $leader }, which PreVote would have prevented.
deposed = { $node } volvió con un mandato mayor y depuso a { $leader }, algo que PreVote habría evitado.

# full-disk = { $leader } leads, but it cannot store another write, because its disk is full.
full-disk = { $leader } lidera, pero no puede guardar otra escritura, porque su disco está lleno.

# too-few-disks = { $leader } cannot commit another write, because only { SPELL($count) } of { SPELL($of) } voters can store it.
too-few-disks = { $leader } no puede confirmar otra escritura, porque solo cuenta con { $count } de { $of } votantes para guardarla.

# split-votes = The votes were split in { SPELL($count) } of them.
split-votes = En { $count } de ellas se dividió el voto.

# outdated-logs = With an outdated log, { $nodes } could not win.
outdated-logs = Un log desactualizado impidió ganar a { $nodes }.

# no-promise = Its client never got OK, so no promise was broken.
no-promise = Su cliente nunca recibió OK, así que no se rompió ninguna promesa.

# message-outdated = { CAPITAL($message) } has reached { $to }, and changed nothing, because its term is outdated.
message-outdated = { CAPITAL($message) } llegó a { $to } y no cambió nada, porque su mandato ya pasó.

# client-waits = A client is still waiting for its answer.
client-waits = Un cliente sigue esperando su respuesta.

# survived-deletion = Everything that was committed survived, including { $entry }.
survived-deletion = Todo lo confirmado sobrevivió, también { $entry }.

# head-start = Its fast clock gave { $leader } a head start, but the election was safe, because { $leader } still needed the votes of a majority.
head-start = Su reloj rápido dio ventaja a { $leader }, pero la elección fue segura, porque { $leader } necesitó igualmente los votos de una mayoría.

# each-of-many-changes = each of { SPELL($count) } writes and deletions
each-of-many-changes = cada una de { $count } peticiones de escritura y borrado

# wins = { CAPITAL($later) } wins over { $earlier }, because it reached the leader later.
wins = { CAPITAL($later) } prevalece sobre { $earlier }, porque llegó después al líder.

# recent-writes = The cluster has committed { $committed } of the last { $count } writes, and has acknowledged { $acknowledged }.
recent-writes = El clúster ha confirmado { $committed } de las últimas { $count } escrituras, y ha respondido OK a { $acknowledged }.

# retried = The client has sent { $entry } { SPELL($count) } times, so it has that many entries, none of which is committed.
retried = El cliente ha enviado { $entry } { $count } veces, así que hay otras tantas entradas, y ninguna está confirmada.

# campaigns = { $node } cannot reach the leader, so it keeps starting elections in ever higher terms.
campaigns = { $node } no llega al líder, así que sigue iniciando elecciones en mandatos cada vez más altos.

# leads-without-vote = { $leader } is now a learner without a vote, but the raft crate lets it go on leading.
leads-without-vote = { $leader } es ahora un aprendiz sin voto, pero el crate raft le deja seguir como líder.

# handover = { $leader } was trying to hand over to { $node }, and a leader drops all writes meanwhile.
handover = { $leader } intentaba ceder el liderazgo a { $node }, y mientras tanto un líder descarta toda escritura.
