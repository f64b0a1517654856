# etcd = etcd
etcd = etcd

# etcd-about = etcd keeps copies of one catalog on several computers, so that it can do without one of them. In technical terms, it is a key-value store that replicates its data with Raft.
etcd-about = etcd guarda copias de un catálogo en varias máquinas, para poder prescindir de una de ellas. En términos técnicos, es un almacén clave-valor que replica sus datos con Raft.

# etcd-forms = etcd
etcd-forms = etcd

# raft = Raft
raft = Raft

# raft-about = Raft is a consensus algorithm, a set of rules by which computers agree on the order of all changes. They elect a leader, and a change counts once the leader knows that most of them have it.
raft-about = Raft es un algoritmo de consenso, unas reglas con las que varias máquinas acuerdan el orden de todos los cambios. Eligen un líder, y un cambio vale cuando el líder sabe que la mayoría lo tiene.

# raft-forms = Raft
raft-forms = Raft

# majority = Majority
majority = Mayoría

# majority-about = A majority, or quorum, is more than half of the voting members, such as three of five. Any two majorities have a node in common, so they cannot decide differently.
majority-about = Una mayoría, o quórum, es más de la mitad de los votantes, como tres de cinco. Dos mayorías siempre tienen un nodo en común, así que no pueden decidir cosas distintas.

# majority-forms = majority, majorities, quorum
majority-forms = mayoría, mayorías, quórum

# committed = Committed
committed = Confirmada

# committed-about = A committed entry is guaranteed to be in every future leader's log, so it is final. The leader commits a new entry once a majority has stored it.
committed-about = Una entrada confirmada estará en el log de todo líder futuro, así que es definitiva. El líder confirma una entrada nueva cuando una mayoría la ha guardado.

# committed-forms = commit, commits, committed
committed-forms = commit, confirmar, confirma, confirman, confirmó, confirmada, confirmadas, confirmado

# node = Node
node = Nodo

# node-about = A node is one participant in a cluster, the group of computers that keep the same data, like one of several librarians. They are called n1, n2 and so on, and a click on one crashes or restarts it.
node-about = Un nodo participa en un clúster, el grupo de máquinas que guardan los mismos datos, como un bibliotecario entre varios. Se llaman n1, n2, etc., y un clic en uno lo tumba o lo reinicia.

# node-forms = node, nodes, cluster
node-forms = nodo, nodos, clúster

# leader = Leader
leader = Líder

# leader-about = The leader is the node that decides the order of writes, like a head librarian. It wears the crown, and if it fails, a majority can elect another.
leader-about = El líder es el nodo que decide el orden de las escrituras, como un bibliotecario jefe. Lleva la corona y, si falla, una mayoría puede elegir a otro.

# leader-forms = leader, leaders
leader-forms = líder, líderes

# follower = Follower
follower = Seguidor

# follower-about = A follower is a node that takes its entries from the leader, like an assistant who copies the head librarian's changes.
follower-about = Un seguidor es un nodo que recibe sus entradas del líder, como un ayudante que copia los cambios del jefe.

# follower-forms = follower, followers
follower-forms = seguidor, seguidores

# primary = Primary (Redis)
primary = Primario (Redis)

# primary-about = The primary is the Redis server that executes writes. It passes each change on to its replicas, but answers its client without waiting for them.
primary-about = El primario es el servidor de Redis que ejecuta las escrituras. Pasa cada cambio a sus réplicas, pero responde a su cliente sin esperarlas.

# redis-replica = Replica (Redis)
redis-replica = Réplica (Redis)

# redis-replica-about = In Redis, a replica keeps a copy of the primary's data, which can lag behind. If the primary fails, the sentinels that watch it promote one of the replicas.
redis-replica-about = En Redis, una réplica guarda una copia de los datos del primario, que puede ir atrasada. Si el primario falla, los centinelas que lo vigilan promueven una de las réplicas.

# looking = Looking for a leader (ZooKeeper)
looking = En busca de líder (ZooKeeper)

# looking-about = This ZooKeeper server has no leader, so it serves no clients and exchanges votes with the others until a majority agrees on one.
looking-about = Este servidor de ZooKeeper no tiene líder, así que no atiende a clientes e intercambia votos con los demás hasta que una mayoría se decide por uno.

# candidate = Candidate
candidate = Candidato

# candidate-about = A candidate is a node that is asking for votes to become leader. It wins if a majority votes for it.
candidate-about = Un candidato es un nodo que pide votos para ser líder. Gana si una mayoría vota por él.

# candidate-forms = candidate, candidates
candidate-forms = candidato, candidatos

# pre-vote = PreVote
pre-vote = PreVote

# pre-vote-about = PreVote means asking whether one could win before starting an election. A node that is doing so is a pre-candidate.
pre-vote-about = PreVote consiste en preguntar si se podría ganar antes de convocar una elección. El nodo que lo hace es un precandidato.

# pre-vote-forms = PreVote
pre-vote-forms = PreVote

# learner = Learner
learner = Aprendiz

# learner-about = A learner is a non-voting member, which receives the log but does not count towards a majority.
learner-about = Un aprendiz es un miembro sin voto, que recibe el log pero no cuenta para la mayoría.

# learner-forms = learner, learners
learner-forms = aprendiz, aprendices

# outdated = Outdated leader
outdated = Líder desactualizado

# outdated-about = This node still believes that it leads, because it has not heard of the later term that others have entered.
outdated-about = Este nodo aún cree que lidera, porque no sabe que otros han pasado a un mandato posterior.

# paused = Paused node
paused = Nodo en pausa

# paused-about = A paused node does nothing, but it keeps its memory and continues where it stopped when you resume it.
paused-about = Un nodo en pausa no hace nada, pero conserva su memoria y sigue donde se quedó cuando lo reanudas.

# crashed = Crashed node
crashed = Nodo caído

# crashed-about = A crashed node has stopped, and has lost everything that was not on its disk. Click it to restart it.
crashed-about = Un nodo caído se ha detenido y ha perdido todo lo que no estaba en su disco. Haz clic en él para reiniciarlo.

# term = Term
term = Mandato

# term-about = A term is a numbered period that begins with an election and has at most one leader. A higher number tells a node that its own knowledge is out of date.
term-about = Un mandato es un periodo numerado que empieza con una elección y tiene como máximo un líder. Un número mayor indica a un nodo que lo que sabe está desactualizado.

# term-forms = term, terms
term-forms = mandato, mandatos

# timer = Election timer
timer = Temporizador de elección

# timer-about = The ring shows the election timeout, which is how long a follower waits without hearing from a leader before it becomes a candidate for the post. It fills as that time passes, and starts again whenever the leader gets in touch.
timer-about = El anillo muestra el timeout de elección, el tiempo que espera un seguidor sin noticias de un líder antes de hacerse candidato. Se llena durante esa espera y vuelve a empezar con cada contacto del líder.

# timer-forms = timer, timers, election timeout
timer-forms = temporizador, temporizadores, timeout de elección, timeouts de elección

# sentinel-timer = A sentinel's wait (Redis)
sentinel-timer = Espera de un centinela (Redis)

# sentinel-timer-about = Each Redis node has a sentinel, a program that watches the primary. The ring fills while the primary is silent, and once it is full, this sentinel regards the primary as down.
sentinel-timer-about = Cada nodo de Redis tiene un centinela, un programa que vigila al primario. El anillo se llena mientras el primario calla y, cuando se completa, este centinela da al primario por caído.

# silence-timer = A follower's wait (ZooKeeper)
silence-timer = Espera de un seguidor (ZooKeeper)

# silence-timer-about = The ring fills while a ZooKeeper follower hears nothing from its leader. Once it is full, the follower gives up and looks for another leader.
silence-timer-about = El anillo se llena mientras un seguidor de ZooKeeper no tiene noticias de su líder. Cuando se completa, el seguidor deja de esperar y busca otro líder.

# votes = Votes
votes = Votos

# votes-about = The meter counts the votes that a candidate has received, and its bar marks a majority. Each node votes at most once per term.
votes-about = El medidor cuenta los votos de un candidato, y su raya marca la mayoría. Cada nodo vota como máximo una vez por mandato.

# refused-vote = Refused vote
refused-vote = Voto denegado

# refused-vote-about = This node has refused a candidate its vote, because its own log is more up-to-date. Frames mark the last entries that it has compared.
refused-vote-about = Este nodo ha negado su voto a un candidato, porque su propio log está más actualizado. Los marcos señalan las últimas entradas, que son las que ha comparado.

# acknowledgements = The leader's count
acknowledgements = Recuento del líder

# acknowledgements-about = The meter counts the nodes that have confirmed an entry or a read, including the leader, and its bar marks a majority. It turns green when the leader can go ahead.
acknowledgements-about = El medidor cuenta los nodos que han acusado recibo de una entrada o lectura, incluido el líder, y su raya marca la mayoría. Se pone verde cuando el líder puede seguir.

# faulty = Faulty disk or clock
faulty = Disco o reloj defectuoso

# faulty-about = This label says what is wrong with the node's computer. A slow disk takes longer to store a change, a full one cannot store it at all, and a drifting clock makes timers run too fast or too slowly.
faulty-about = Esta etiqueta dice qué falla en la máquina del nodo. Un disco lento tarda más en guardar un cambio, uno lleno no puede guardarlo, y un reloj con deriva hace que los temporizadores vayan demasiado rápido o demasiado lento.

# client = Client
client = Cliente

# client-about = A client is a program that reads or writes data, like a reader at the library's desk, and a click on an idle one opens its form. Its box shows the answer or that it is waiting for one, and a wire leads to the node that it has asked.
client-about = Un cliente es un programa que lee o escribe datos, como un lector en el mostrador de la biblioteca, y un clic en uno inactivo abre su formulario. Su recuadro muestra la respuesta o que la está esperando, y un cable lleva al nodo al que preguntó.

# client-forms = client, clients
client-forms = cliente, clientes

# node-menu = A node's menu
node-menu = Menú de un nodo

# node-menu-about = A click on the three dots shows a node's state and more things to do with it, such as pausing it or cutting it off.
node-menu-about = Un clic en los tres puntos muestra el estado de un nodo y más cosas que puedes hacer con él, como pausarlo o aislarlo.

# messages = Wires and messages
messages = Cables y mensajes

# messages-about = The wires are network connections, and each arrow on a wire is a message that points at its receiver, filled for a request and hollow for a reply. A node learns about the others only from these messages.
messages-about = Los cables son conexiones de red, y cada flecha en un cable es un mensaje que apunta a su receptor: rellena si es una petición y hueca si es una respuesta. Un nodo solo sabe de los demás por estos mensajes.

# heartbeat = Heartbeat
heartbeat = Latido

# heartbeat-about = A heartbeat is the leader's regular message that keeps followers from starting an election. Like its reply, and like any message that no longer matters, it is a small mark without a label.
heartbeat-about = Un latido es el mensaje periódico del líder que evita que los seguidores convoquen una elección. Como su respuesta y todo mensaje que ya no importa, es una marquita sin rótulo.

# heartbeat-in-consul = A heartbeat is the leader's regular message that keeps followers from starting an election. In Consul, the small marks without a label can also be gossip.
heartbeat-in-consul = Un latido es el mensaje periódico del líder que evita que los seguidores convoquen una elección. En Consul, las marquitas sin rótulo también pueden ser gossip.

# heartbeat-forms = heartbeat, heartbeats
heartbeat-forms = latido, latidos

# append = AppendEntries
append = AppendEntries

# append-about = AppendEntries is the message with which a leader replicates entries, which means that it sends copies of them to a follower.
append-about = AppendEntries es el mensaje con el que un líder replica entradas, es decir, envía copias de ellas a un seguidor.

# append-forms = AppendEntries, replicate, replicates, replicated
append-forms = AppendEntries, replicar, replica, replicó, replicado, replicada

# acknowledgement = Acknowledgement
acknowledgement = Acuse de recibo

# acknowledgement-about = To acknowledge is to report success, as a follower does after storing an entry.
acknowledgement-about = Acusar recibo es avisar de que todo fue bien, como hace un seguidor tras guardar una entrada.

# acknowledgement-forms = acknowledge, acknowledges, acknowledged, acknowledgement, acknowledgements
acknowledgement-forms = acusar recibo, acusa recibo, acusan recibo, acusó recibo, acusado recibo, acuse, acuses

# commit-notice = News of a commit
commit-notice = Aviso de commit

# commit-notice-about = This message tells a follower that more entries are committed, so that it can apply them to its catalog.
commit-notice-about = Este mensaje dice a un seguidor que hay más entradas confirmadas, para que las aplique a su catálogo.

# vote-request = RequestVote
vote-request = RequestVote

# vote-request-about = RequestVote is the message with which a candidate asks for a vote, and the reply grants or refuses it.
vote-request-about = RequestVote es el mensaje con el que un candidato pide un voto, y la respuesta lo concede o lo niega.

# vote-request-forms = RequestVote
vote-request-forms = RequestVote

# refusal = Refusal
refusal = Rechazo

# refusal-about = This reply says no, for example because the node has voted for another candidate or lacks an earlier entry.
refusal-about = Esta respuesta dice que no, por ejemplo porque el nodo votó por otro candidato o le falta una entrada anterior.

# proposal = Proposal
proposal = Propuesta

# proposal-about = A proposal is a client's write that a follower forwards, because only the leader may add it to the log.
proposal-about = Una propuesta es la escritura de un cliente que un seguidor reenvía, porque solo el líder puede añadirla al log.

# read-index = Question to the leader
read-index = Pregunta al líder

# read-index-about = Before it answers a read, a follower asks the leader how far the log is committed, which is called ReadIndex. Questions about leases go to the leader too.
read-index-about = Antes de responder a una lectura, un seguidor pregunta al líder hasta dónde está confirmado el log, lo que se llama ReadIndex. Las preguntas sobre leases también van al líder.

# read-index-forms = ReadIndex
read-index-forms = ReadIndex

# outside-raft = Gossip and calls (Consul)
outside-raft = Gossip y llamadas (Consul)

# outside-raft-about = This message is not part of Raft. Consul's servers also gossip to detect failures, and forward whole reads and writes to the leader, which sends back the result.
outside-raft-about = Este mensaje no forma parte de Raft. Los servidores de Consul también usan gossip para detectar fallos y reenvían lecturas y escrituras completas al líder, que devuelve el resultado.

# lost = Lost message
lost = Mensaje perdido

# lost-about = This message does not arrive, for example because its receiver is down.
lost-about = Este mensaje no llega, por ejemplo porque su destinatario está caído.

# flagged = Held, delayed or duplicated message
flagged = Mensaje retenido, retrasado o duplicado

# flagged-about = Two bars mark a message that is being held, a clock marks one that is delayed, and a plus sign marks a duplicate.
flagged-about = Dos barras marcan un mensaje retenido; un reloj, uno retrasado; y un signo más, un duplicado.

# queue = Waiting messages
queue = Mensajes en espera

# queue-about = These messages have reached a paused node, which will handle them when it resumes.
queue-about = Estos mensajes han llegado a un nodo en pausa, que los atenderá al reanudarse.

# changed-link = Changed link
changed-link = Enlace modificado

# changed-link-about = This connection has its own settings, so it may be slower or lose more messages than the others.
changed-link-about = Esta conexión tiene ajustes propios, así que puede ser más lenta o perder más mensajes que las demás.

# cut-link = Cut link
cut-link = Enlace cortado

# cut-link-about = This connection is broken in both directions, or in that of the arrow, so messages are lost on it. Click a wire to cut, slow or repair it.
cut-link-about = Esta conexión está rota en ambos sentidos, o en el de la flecha, así que los mensajes se pierden en ella. Haz clic en un cable para cortarlo, ralentizarlo o repararlo.

# cut-link-over-tcp = This connection is broken in one or both directions. TCP holds its messages back, so they can still arrive once the link is restored.
cut-link-over-tcp = Esta conexión está rota en uno o ambos sentidos. TCP retiene sus mensajes, así que aún pueden llegar cuando se restablezca el enlace.

# partition = Partition
partition = Partición

# partition-about = A partition is a network fault that separates groups of nodes, so that they cannot hear each other. Drag a node away from the others to make one.
partition-about = Una partición es un fallo de red que separa grupos de nodos y los deja incomunicados. Arrastra un nodo lejos de los demás para crear una.

# partition-forms = partition, partitioned
partition-forms = partición, particiones

# log = Log
log = Log

# log-about = The log is a node's numbered list of entries, one for each change, in the order that the leader chose. It is the history, whereas the catalog holds the result.
log-about = El log es la lista numerada de entradas de un nodo, una por cambio, en el orden que eligió el líder. Es el historial, mientras que el catálogo guarda el resultado.

# log-forms = log, logs
log-forms = log, logs

# index = Index
index = Índice

# index-about = The index is the position of an entry in the log, counted from 1.
index-about = El índice es la posición de una entrada en el log, contada desde 1.

# index-forms = index
index-forms = índice, índices

# entry = Entry
entry = Entrada

# entry-about = An entry records one change, such as /shelf/4←dune, which puts dune on shelf 4. Its box is filled once this node knows that it is committed, which means final.
entry-about = Una entrada registra un cambio, como /shelf/4←dune, que pone dune en el estante 4. Su casilla se rellena cuando este nodo sabe que está confirmada, es decir, que es definitiva.

# entry-forms = entry, entries, appends
entry-forms = entrada, entradas

# entry-term = An entry's term
entry-term = Mandato de una entrada

# entry-term-about = The label t1 means that the leader of term 1, the period that began with the first election, created the entry. Each term has its own colour.
entry-term-about = La etiqueta t1 indica que la entrada la creó el líder del mandato 1, el periodo que empezó con la primera elección. Cada mandato tiene su color.

# no-op = No-op entry
no-op = Entrada no-op

# no-op-about = A no-op, short for “no operation”, is an entry without a command, so it changes no data. Every new leader adds one to its log, in order to settle what earlier leaders have left unfinished.
no-op-about = Una entrada no-op («ninguna operación») no lleva comando, así que no cambia ningún dato. Cada líder nuevo añade una a su log para resolver lo que los anteriores dejaron pendiente.

# no-op-in-paper = A no-op, short for “no operation”, is an entry without a command, so it changes no data. In the paper's Raft, a new leader adds one only if that option is switched on.
no-op-in-paper = Una entrada no-op («ninguna operación») no lleva comando, así que no cambia ningún dato. En el Raft del artículo, un líder nuevo solo añade una si esa opción está activada.

# no-op-forms = no-op
no-op-forms = no-op

# uncommitted = Entry that is not yet committed
uncommitted = Entrada aún sin confirmar

# uncommitted-about = An entry is only outlined until this node learns that it is committed. Before that, the node does not apply it to its catalog.
uncommitted-about = Una entrada solo tiene contorno hasta que este nodo sabe que está confirmada. Antes de eso, el nodo no la aplica a su catálogo.

# uncommitted-in-zookeeper = An entry is only outlined until this server learns that it is committed. A ZooKeeper server applies it earlier only while it serves no clients.
uncommitted-in-zookeeper = Una entrada solo tiene contorno hasta que este servidor sabe que está confirmada. Un servidor de ZooKeeper solo la aplica antes mientras no atiende a clientes.

# unsynced = Entry that is not yet on disk
unsynced = Entrada que aún no está en disco

# unsynced-about = A hatched entry is only in the node's memory, so a crash would erase it.
unsynced-about = Una entrada rayada solo está en la memoria del nodo, así que una caída la borraría.

# doomed = Conflicting entry
doomed = Entrada en conflicto

# doomed-about = This entry disagrees with the leader's log, so the node deletes it when the leader's entries arrive.
doomed-about = Esta entrada discrepa del log del líder, así que el nodo la borra cuando llegan las del líder.

# missing = Empty place
missing = Posición vacía

# missing-about = This node has no entry at this position yet.
missing-about = Este nodo aún no tiene ninguna entrada en esta posición.

# folded = Several entries
folded = Varias entradas

# folded-about = Several entries are folded into one box to save room.
folded-about = Varias entradas se agrupan en una casilla para ahorrar espacio.

# snapshot = Snapshot
snapshot = Snapshot

# snapshot-about = A snapshot is a saved catalog that replaces the start of a log, so that the log does not grow for ever.
snapshot-about = Un snapshot es un catálogo guardado que sustituye el principio de un log, para que este no crezca sin fin.

# snapshot-forms = snapshot, snapshots
snapshot-forms = snapshot, snapshots

# subject = Highlighted entry or node
subject = Entrada o nodo destacado

# subject-about = The entry that the text is about has a bold index, and a strong colour unless it is dashed. A frame marks the entries that a node is comparing, and a thick outline the nodes that the caption of a paused run names.
subject-about = La entrada de la que habla el texto tiene el índice en negrita y un color intenso, salvo que su borde sea discontinuo. Un marco señala las entradas que un nodo está comparando. Mientras la ejecución está en pausa, cada nodo que nombra el texto tiene un borde grueso.

# applied = Last applied entry
applied = Última entrada aplicada

# applied-about = While committed entries are waiting, a small arrow marks the last entry whose change this node has made in its catalog. In Raft's words, to apply is to execute a committed entry on the catalog.
applied-about = Mientras haya entradas confirmadas en espera, una flechita marca la última entrada cuyo cambio ha hecho este nodo en su catálogo. En Raft, eso se llama aplicar una entrada confirmada.

# applied-in-zookeeper = The small arrow marks the last committed entry whose change this server has made in its catalog.
applied-in-zookeeper = La flechita marca la última entrada confirmada cuyo cambio ha hecho este servidor en su catálogo.

# applied-forms = apply, applies, applied
applied-forms = aplicar, aplica, aplican, aplicó, aplicado, aplicada, aplicadas

# catalog = Catalog
catalog = Catálogo

# catalog-about = The catalog is the key-value store that each node builds from its log. It says what is on each shelf now, and every node has its own copy.
catalog-about = El catálogo es el almacén clave-valor que cada nodo construye a partir de su log. Dice qué hay ahora en cada estante, y cada nodo tiene su copia.

# catalog-forms = catalog, catalogs
catalog-forms = catálogo, catálogos

# key = Key
key = Clave

# key-about = A key is the name under which a value is stored, such as the shelf /shelf/4.
key-about = Una clave es el nombre con el que se guarda un valor, como el estante /shelf/4.

# value = Value
value = Valor

# value-about = A value is what is stored under a key, such as the book title dune. Click it to read, replace or delete it at this node.
value-about = Un valor es lo que se guarda en una clave, como el título dune. Haz clic en él para leerlo, sustituirlo o borrarlo en este nodo.

# source = Where a value comes from
source = Origen de un valor

# source-about = A number such as #2 names the entry that wrote the value.
source-about = Un número como #2 indica la entrada que escribió el valor.

# newest = Newest value
newest = Valor más reciente

# newest-about = This node already has the newest value, which some other nodes still lack.
newest-about = Este nodo ya tiene el valor más reciente, que a otros aún les falta.

# stale = Stale value
stale = Valor obsoleto

# stale-about = A stale value is out of date, because another node has already replaced it.
stale-about = Un valor obsoleto está desactualizado, porque otro nodo ya lo ha sustituido.

# stale-forms = stale
stale-forms = obsoleto, obsoleta, obsoletos, obsoletas

# lease = Lease
lease = Lease

# lease-about = A lease deletes its keys unless a client renews it within its time to live.
lease-about = Un lease borra sus claves si ningún cliente lo renueva dentro de su tiempo de vida.

# lease-forms = lease, leases
lease-forms = lease, leases

# timeline = Timeline
timeline = Línea de tiempo

# timeline-about = The timeline shows who has led the cluster, in simulated seconds, and the upright line is the moment that you see. Click or drag on it to go back in time.
timeline-about = La línea de tiempo muestra quién ha liderado el clúster, en segundos simulados, y la raya vertical es el momento que ves. Haz clic o arrastra sobre ella para volver atrás.

# election = Election
election = Elección

# election-about = In an election, a node asks the others to make it their leader. The timeline shows elections in purple, and other times without a leader in grey.
election-about = En una elección, un nodo pide a los demás que lo hagan su líder. La línea de tiempo muestra las elecciones en morado, y otros tramos sin líder, en gris.

# election-forms = election, elections, elect, elects, elected
election-forms = elección, elecciones, elegido

# milestone = Marks on the timeline
milestone = Marcas de la línea de tiempo

# milestone-about = These mark important moments, such as a new leader (♛), a successful write (✓) or a crash (✕).
milestone-about = Señalan momentos importantes, como un líder nuevo (♛), una escritura con éxito (✓) o una caída (✕).

# next-index = nextIndex
next-index = nextIndex

# next-index-about = The triangle marks nextIndex, the index of the next entry that the leader will send to this follower.
next-index-about = El triángulo marca nextIndex, el índice de la próxima entrada que el líder enviará a este seguidor.

# match-index = matchIndex
match-index = matchIndex

# match-index-about = The bar ends at matchIndex, the highest index up to which the leader knows that a follower's log matches its own.
match-index-about = La barra termina en matchIndex, el mayor índice hasta el que el líder sabe que el log de un seguidor coincide con el suyo.

# variables = A node's variables
variables = Variables de un nodo

# variables-about = currentTerm is the latest term that a node has seen, and votedFor is its vote in that term. commitIndex is the last entry that it knows to be committed, and lastApplied is the last that it has applied.
variables-about = currentTerm es el último mandato que ha visto un nodo, y votedFor, su voto en ese mandato. commitIndex es la última entrada que sabe confirmada, y lastApplied, la última que ha aplicado.

# arrival = Message just received
arrival = Mensaje recién recibido

# arrival-about = The arrow leads from the sender to the receiver of the message that this step is about.
arrival-about = La flecha va del emisor al receptor del mensaje del que trata este paso.

# lane = A node's line
lane = Línea de un nodo

# lane-about = Each node has a line on which time runs from left to right. Its colour shows the node's role, and it is thin while the node is down.
lane-about = Cada nodo tiene una línea en la que el tiempo corre de izquierda a derecha. Su color indica el rol del nodo, y es fina mientras está caído.

# arrow = Message
arrow = Mensaje

# arrow-about = An arrow leads from the moment at which a message is sent to the moment at which it arrives. It ends in a dot while the message is on its way.
arrow-about = Una flecha va del momento en que se envía un mensaje al momento en que llega. Termina en un punto mientras el mensaje está en camino.

# current-step = Current step
current-step = Paso actual

# current-step-about = The ring marks the event that the caption is about.
current-step-about = El anillo marca el evento del que habla el texto.

# wait = Long wait
wait = Espera larga

# wait-about = Little happens during this time, so the diagram shortens it.
wait-about = En este tiempo ocurre poco, así que el diagrama lo acorta.

# network-change = Change in the network
network-change = Cambio en la red

# network-change-about = At this moment, links are cut or restored.
network-change-about = En este momento se cortan o se reparan enlaces.

# transition = Change of role
transition = Cambio de rol

# transition-about = Each arrow says what makes a node change from one role to another.
transition-about = Cada flecha dice qué lleva a un nodo de un rol a otro.

# views = The four views
views = Las cuatro vistas

# views-about = You can watch the same run in other ways. Logs puts the logs below each other, Sequence draws the messages over time, and Roles shows how a node becomes the leader.
views-about = Puedes ver la misma ejecución de otras maneras. Logs pone los logs uno debajo de otro, Secuencia dibuja los mensajes en el tiempo y Roles muestra cómo un nodo llega a líder.

# form = Add or change a book
form = Añadir o cambiar un libro

# form-about = Type a key, such as a shelf, and your own value, such as a title, and then press Add. If the key exists already, the button replaces its value.
form-about = Escribe una clave, como un estante, y tu propio valor, como un título, y pulsa «Añadir». Si la clave ya existe, el botón sustituye su valor.

# read = Read a value
read = Leer un valor

# read-about = Click a value in a catalog or type its key, and then press Read to look it up.
read-about = Haz clic en un valor de un catálogo o escribe su clave, y pulsa «Leer» para consultarlo.

# delete = Delete a key
delete = Borrar una clave

# delete-about = Click a value in a catalog or type its key, and then press Delete to remove it.
delete-about = Haz clic en un valor de un catálogo o escribe su clave, y pulsa «Borrar» para quitarlo.

# send-to = Choose the node to ask
send-to = Elegir a qué nodo preguntar

# send-to-about = “Send to” chooses the node that receives your next read or write.
send-to-about = «Enviar a» elige el nodo que recibe tu próxima lectura o escritura.

# speed = Speed
speed = Velocidad

# speed-about = This menu sets how fast the run plays, and how far one step goes.
speed-about = Este menú fija la rapidez de la ejecución y cuánto avanza un paso.

# run-menu = Number of nodes
run-menu = Número de nodos

# run-menu-about = This menu adds a node, or starts a new run with another number of nodes, another system or another random seed.
run-menu-about = Este menú añade un nodo o inicia una ejecución con otro número de nodos, otro sistema u otra semilla aleatoria.

# tools = Console and tools
tools = Consola y herramientas

# tools-about = This button opens a console for commands, and tools for faults, events and details.
tools-about = Este botón abre una consola de comandos y herramientas para fallos, eventos y detalles.

# station = A role
station = Un rol

# station-about = Each box stands for one role, and holds the nodes that have it now. A node moves to another box when its role changes.
station-about = Cada recuadro representa un rol y contiene los nodos que lo tienen ahora. Un nodo pasa a otro recuadro cuando cambia de rol.

# configuration = Membership entry
configuration = Entrada de miembros

# configuration-about = A round entry changes which nodes belong to the cluster, and so how many make a majority.
configuration-about = Una entrada redonda cambia qué nodos pertenecen al clúster y, por tanto, cuántos forman una mayoría.

# program-node = A node that runs your program
program-node = Un nodo con tu programa

# program-node-about = Each circle is one process of your program, and a click crashes or restarts it. In a broadcast, its colour and number tell whether and when it received the message.
program-node-about = Cada círculo es un proceso de tu programa, y un clic lo tumba o lo reinicia. En una difusión, su color y su número dicen si recibió el mensaje y cuándo.

# service = Service
service = Servicio

# service-about = A service is a store that Glassraft provides for your program, such as lin-kv. Your nodes use it by sending it messages.
service-about = Un servicio es un almacén que Glassraft ofrece a tu programa, como lin-kv. Tus nodos lo usan enviándole mensajes.

# neighbours = Link between two programs
neighbours = Enlace entre dos programas

# neighbours-about = A solid line joins two neighbours, and a dashed one joins other nodes that have exchanged messages. In a broadcast, its width and number show how many messages it carries.
neighbours-about = Una línea continua une a dos vecinos, y una discontinua, a otros nodos que han intercambiado mensajes. En una difusión, su grosor y su número indican cuántos mensajes lleva.

# program-message = Your program's message
program-message = Mensaje de tu programa

# program-message-about = A dot is a request that one of your nodes has sent, and a ring is a reply.
program-message-about = Un punto es una petición que ha enviado uno de tus nodos, y un anillo es una respuesta.

# stray = Message to nobody
stray = Mensaje a nadie

# stray-about = Your program has sent this message to a receiver that does not exist, so it never arrives.
stray-about = Tu programa ha enviado este mensaje a un destinatario que no existe, así que nunca llega.

# program-end = A program that has ended
program-end = Un programa que ha terminado

# program-end-about = These lines say how your program has ended on this node.
program-end-about = Estas líneas dicen cómo ha terminado tu programa en este nodo.

# piece = A message as a piece of log
piece = Un mensaje como trozo de log

# piece-about = The message waits above its receiver, and begins with the term of the entry that the receiver has to compare with its own. A green sign says that this check succeeds, and a red one that it fails.
piece-about = El mensaje espera sobre su receptor y empieza con el mandato de la entrada que el receptor debe comparar con la suya. Un signo verde indica que la comprobación tiene éxito, y uno rojo, que falla.

# phase = Phase
phase = Fase

# phase-about = The bands divide what has happened last into the phases that the panel lists. The present one is bright.
phase-about = Las franjas dividen lo último que ha ocurrido en las fases que enumera el panel. La actual aparece resaltada.
