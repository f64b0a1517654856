# etcd = etcd
etcd = etcd

# etcd-about = etcd keeps copies of one catalog on several computers, so that it can do without one of them. In technical terms, it is a key-value store that replicates its data with Raft.
etcd-about = O etcd guarda cópias de um catálogo em vários computadores, para poder funcionar sem um deles. Em termos técnicos, é um banco chave-valor que replica seus dados com o Raft.

# etcd-forms = etcd
etcd-forms = etcd

# raft = Raft
raft = Raft

# raft-about = Raft is a consensus algorithm, a set of rules by which computers agree on the order of all changes. They elect a leader, and a change counts once the leader knows that most of them have it.
raft-about = O Raft é um algoritmo de consenso, um conjunto de regras com que computadores combinam a ordem de todas as mudanças. Eles elegem um líder, e uma mudança vale quando o líder sabe que a maioria a tem.

# raft-forms = Raft
raft-forms = Raft

# majority = Majority
majority = Maioria

# majority-about = A majority, or quorum, is more than half of the voting members, such as three of five. Any two majorities have a node in common, so they cannot decide differently.
majority-about = Uma maioria, ou quórum, é mais da metade dos votantes, como três de cinco. Duas maiorias sempre têm um nó em comum, então não podem decidir coisas diferentes.

# majority-forms = majority, majorities, quorum
majority-forms = maioria, maiorias, quórum

# committed = Committed
committed = Efetivada

# committed-about = A committed entry is guaranteed to be in every future leader's log, so it is final. The leader commits a new entry once a majority has stored it.
committed-about = Uma entrada efetivada estará no log de todo líder futuro, então é definitiva. O líder efetiva uma entrada nova depois que a maioria a grava.

# committed-forms = commit, commits, committed
committed-forms = commit, efetivar, efetiva, efetivam, efetivou, efetivada, efetivadas, efetivado

# node = Node
node = Nó do cluster

# node-about = A node is one participant in a cluster, the group of computers that keep the same data, like one of several librarians. They are called n1, n2 and so on, and a click on one crashes or restarts it.
node-about = Um nó participa de um cluster, o grupo de computadores que guardam os mesmos dados, como um bibliotecário entre vários. Eles se chamam n1, n2 etc., e um clique em um deles o derruba ou reinicia.

# node-forms = node, nodes, cluster
node-forms = nó, nós, cluster

# leader = Leader
leader = Líder

# leader-about = The leader is the node that decides the order of writes, like a head librarian. It wears the crown, and if it fails, a majority can elect another.
leader-about = O líder é o nó que decide a ordem das escritas, como um bibliotecário-chefe. Ele usa a coroa e, se falhar, a maioria pode eleger outro.

# leader-forms = leader, leaders
leader-forms = líder, líderes

# follower = Follower
follower = Seguidor

# follower-about = A follower is a node that takes its entries from the leader, like an assistant who copies the head librarian's changes.
follower-about = Um seguidor é um nó que recebe suas entradas do líder, como um auxiliar que copia as mudanças do chefe.

# follower-forms = follower, followers
follower-forms = seguidor, seguidores

# primary = Primary (Redis)
primary = Primário (Redis)

# primary-about = The primary is the Redis server that executes writes. It passes each change on to its replicas, but answers its client without waiting for them.
primary-about = O primário é o servidor Redis que executa as escritas. Ele repassa cada mudança às suas réplicas, mas responde ao cliente sem esperar por elas.

# redis-replica = Replica (Redis)
redis-replica = Réplica (Redis)

# redis-replica-about = In Redis, a replica keeps a copy of the primary's data, which can lag behind. If the primary fails, the sentinels that watch it promote one of the replicas.
redis-replica-about = No Redis, uma réplica guarda uma cópia dos dados do primário, que pode ficar atrasada. Se o primário falhar, os sentinelas que o vigiam promovem uma das réplicas.

# looking = Looking for a leader (ZooKeeper)
looking = Procurando um líder (ZooKeeper)

# looking-about = This ZooKeeper server has no leader, so it serves no clients and exchanges votes with the others until a majority agrees on one.
looking-about = Este servidor ZooKeeper está sem líder, então não atende clientes e troca votos com os outros até que a maioria escolha um.

# candidate = Candidate
candidate = Candidato

# candidate-about = A candidate is a node that is asking for votes to become leader. It wins if a majority votes for it.
candidate-about = Um candidato é um nó que pede votos para ser líder. Ele vence se a maioria votar nele.

# candidate-forms = candidate, candidates
candidate-forms = candidato, candidatos

# pre-vote = PreVote
pre-vote = PreVote

# pre-vote-about = PreVote means asking whether one could win before starting an election. A node that is doing so is a pre-candidate.
pre-vote-about = PreVote é perguntar se seria possível vencer antes de convocar uma eleição. O nó que faz isso é um pré-candidato.

# pre-vote-forms = PreVote
pre-vote-forms = PreVote

# learner = Learner
learner = Aprendiz

# learner-about = A learner is a non-voting member, which receives the log but does not count towards a majority.
learner-about = Um aprendiz é um membro sem voto, que recebe o log, mas não conta para a maioria.

# learner-forms = learner, learners
learner-forms = aprendiz, aprendizes

# outdated = Outdated leader
outdated = Líder desatualizado

# outdated-about = This node still believes that it leads, because it has not heard of the later term that others have entered.
outdated-about = Este nó ainda acredita que lidera, pois não soube que outros passaram a um mandato posterior.

# paused = Paused node
paused = Nó pausado

# paused-about = A paused node does nothing, but it keeps its memory and continues where it stopped when you resume it.
paused-about = Um nó pausado não faz nada, mas mantém a memória e continua de onde parou quando você o retoma.

# crashed = Crashed node
crashed = Nó fora do ar

# crashed-about = A crashed node has stopped, and has lost everything that was not on its disk. Click it to restart it.
crashed-about = Um nó que caiu está parado e perdeu tudo o que não estava em disco. Clique nele para reiniciá-lo.

# term = Term
term = Mandato

# term-about = A term is a numbered period that begins with an election and has at most one leader. A higher number tells a node that its own knowledge is out of date.
term-about = Um mandato é um período numerado que começa com uma eleição e tem no máximo um líder. Um número maior indica ao nó que o que ele sabe está desatualizado.

# term-forms = term, terms
term-forms = mandato, mandatos

# timer = Election timer
timer = Timer de eleição

# timer-about = The ring shows the election timeout, which is how long a follower waits without hearing from a leader before it becomes a candidate for the post. It fills as that time passes, and starts again whenever the leader gets in touch.
timer-about = O anel mostra o timeout de eleição, que é quanto tempo um seguidor espera sem notícias de um líder antes de se candidatar. Ele se enche durante essa espera e recomeça a cada contato do líder.

# timer-forms = timer, timers, election timeout
timer-forms = timer, timers, timeout de eleição, timeouts de eleição

# sentinel-timer = A sentinel's wait (Redis)
sentinel-timer = Espera de um sentinela (Redis)

# sentinel-timer-about = Each Redis node has a sentinel, a program that watches the primary. The ring fills while the primary is silent, and once it is full, this sentinel regards the primary as down.
sentinel-timer-about = Cada nó do Redis tem um sentinela, um programa que vigia o primário. O anel se enche enquanto o primário está em silêncio e, quando se completa, este sentinela considera o primário fora do ar.

# silence-timer = A follower's wait (ZooKeeper)
silence-timer = Espera de um seguidor (ZooKeeper)

# silence-timer-about = The ring fills while a ZooKeeper follower hears nothing from its leader. Once it is full, the follower gives up and looks for another leader.
silence-timer-about = O anel se enche enquanto um seguidor do ZooKeeper não tem notícias do seu líder. Quando o anel se completa, o seguidor desiste e procura outro líder.

# votes = Votes
votes = Votos

# votes-about = The meter counts the votes that a candidate has received, and its bar marks a majority. Each node votes at most once per term.
votes-about = O medidor conta os votos de um candidato, e o traço marca a maioria. Cada nó vota no máximo uma vez por mandato.

# refused-vote = Refused vote
refused-vote = Voto negado

# refused-vote-about = This node has refused a candidate its vote, because its own log is more up-to-date. Frames mark the last entries that it has compared.
refused-vote-about = Este nó negou seu voto a um candidato, pois seu próprio log está mais atualizado. As molduras marcam as últimas entradas, que ele comparou.

# acknowledgements = The leader's count
acknowledgements = Contagem do líder

# acknowledgements-about = The meter counts the nodes that have confirmed an entry or a read, including the leader, and its bar marks a majority. It turns green when the leader can go ahead.
acknowledgements-about = O medidor conta os nós que confirmaram uma entrada ou leitura, incluindo o líder, e o traço marca a maioria. Ele fica verde quando o líder pode prosseguir.

# faulty = Faulty disk or clock
faulty = Disco ou relógio com defeito

# faulty-about = This label says what is wrong with the node's computer. A slow disk takes longer to store a change, a full one cannot store it at all, and a drifting clock makes timers run too fast or too slowly.
faulty-about = Este rótulo diz o que há de errado com o computador do nó. Um disco lento demora mais para gravar uma mudança, um disco cheio não consegue gravá-la, e um relógio com desvio faz os timers correrem rápido ou devagar demais.

# client = Client
client = Cliente

# client-about = A client is a program that reads or writes data, like a reader at the library's desk, and a click on an idle one opens its form. Its box shows the answer or that it is waiting for one, and a wire leads to the node that it has asked.
client-about = Um cliente é um programa que lê ou escreve dados, como um leitor no balcão da biblioteca, e um clique em um cliente ocioso abre seu formulário. Sua caixa mostra a resposta ou que ele está à espera dela, e um fio leva ao nó que ele consultou.

# client-forms = client, clients
client-forms = cliente, clientes

# node-menu = A node's menu
node-menu = Menu de um nó

# node-menu-about = A click on the three dots shows a node's state and more things to do with it, such as pausing it or cutting it off.
node-menu-about = Um clique nos três pontos mostra o estado de um nó e mais coisas que você pode fazer com ele, como pausá-lo ou isolá-lo.

# messages = Wires and messages
messages = Fios e mensagens

# messages-about = The wires are network connections, and each arrow on a wire is a message that points at its receiver, filled for a request and hollow for a reply. A node learns about the others only from these messages.
messages-about = Os fios são conexões de rede, e cada seta em um fio é uma mensagem que aponta para o destinatário: cheia se é um pedido e vazada se é uma resposta. Um nó só sabe dos outros por essas mensagens.

# heartbeat = Heartbeat
heartbeat = Heartbeat

# heartbeat-about = A heartbeat is the leader's regular message that keeps followers from starting an election. Like its reply, and like any message that no longer matters, it is a small mark without a label.
heartbeat-about = Um heartbeat é a mensagem periódica do líder que evita que os seguidores convoquem uma eleição. Como sua resposta e toda mensagem que já não importa, é uma pequena marca sem rótulo.

# heartbeat-in-consul = A heartbeat is the leader's regular message that keeps followers from starting an election. In Consul, the small marks without a label can also be gossip.
heartbeat-in-consul = Um heartbeat é a mensagem periódica do líder que evita que os seguidores convoquem uma eleição. No Consul, as pequenas marcas sem rótulo também podem ser gossip.

# heartbeat-forms = heartbeat, heartbeats
heartbeat-forms = heartbeat, heartbeats

# append = AppendEntries
append = AppendEntries

# append-about = AppendEntries is the message with which a leader replicates entries, which means that it sends copies of them to a follower.
append-about = AppendEntries é a mensagem com que o líder replica entradas, ou seja, envia cópias delas a um seguidor.

# append-forms = AppendEntries, replicate, replicates, replicated
append-forms = AppendEntries, replicar, replica, replicou, replicado, replicada

# acknowledgement = Acknowledgement
acknowledgement = Confirmação

# acknowledgement-about = To acknowledge is to report success, as a follower does after storing an entry.
acknowledgement-about = Confirmar é avisar que deu certo, como faz um seguidor após gravar uma entrada.

# acknowledgement-forms = acknowledge, acknowledges, acknowledged, acknowledgement, acknowledgements
acknowledgement-forms = confirmar, confirma, confirmam, confirmou, confirmada, confirmadas, confirmação, confirmações

# commit-notice = News of a commit
commit-notice = Aviso de commit

# commit-notice-about = This message tells a follower that more entries are committed, so that it can apply them to its catalog.
commit-notice-about = Esta mensagem diz a um seguidor que há mais entradas efetivadas, para que ele as aplique ao catálogo.

# vote-request = RequestVote
vote-request = RequestVote

# vote-request-about = RequestVote is the message with which a candidate asks for a vote, and the reply grants or refuses it.
vote-request-about = RequestVote é a mensagem com que um candidato pede um voto, e a resposta o concede ou nega.

# vote-request-forms = RequestVote
vote-request-forms = RequestVote

# refusal = Refusal
refusal = Recusa

# refusal-about = This reply says no, for example because the node has voted for another candidate or lacks an earlier entry.
refusal-about = Esta resposta diz não, por exemplo porque o nó votou em outro candidato ou não tem uma entrada anterior.

# proposal = Proposal
proposal = Proposta

# proposal-about = A proposal is a client's write that a follower forwards, because only the leader may add it to the log.
proposal-about = Uma proposta é a escrita de um cliente que um seguidor encaminha, pois só o líder pode anexá-la ao log.

# read-index = Question to the leader
read-index = Pergunta ao líder

# read-index-about = Before it answers a read, a follower asks the leader how far the log is committed, which is called ReadIndex. Questions about leases go to the leader too.
read-index-about = Antes de responder a uma leitura, o seguidor pergunta ao líder até onde o log está efetivado, o que se chama ReadIndex. Perguntas sobre leases também vão ao líder.

# read-index-forms = ReadIndex
read-index-forms = ReadIndex

# outside-raft = Gossip and calls (Consul)
outside-raft = Gossip e chamadas (Consul)

# outside-raft-about = This message is not part of Raft. Consul's servers also gossip to detect failures, and forward whole reads and writes to the leader, which sends back the result.
outside-raft-about = Esta mensagem não faz parte do Raft. Os servidores do Consul também usam gossip para detectar falhas e encaminham leituras e escritas inteiras ao líder, que devolve o resultado.

# lost = Lost message
lost = Mensagem perdida

# lost-about = This message does not arrive, for example because its receiver is down.
lost-about = Esta mensagem não chega, por exemplo porque o destinatário está fora do ar.

# flagged = Held, delayed or duplicated message
flagged = Mensagem retida, atrasada ou duplicada

# flagged-about = Two bars mark a message that is being held, a clock marks one that is delayed, and a plus sign marks a duplicate.
flagged-about = Duas barras marcam uma mensagem retida; um relógio, uma atrasada; e um sinal de mais, uma duplicada.

# queue = Waiting messages
queue = Mensagens em espera

# queue-about = These messages have reached a paused node, which will handle them when it resumes.
queue-about = Estas mensagens chegaram a um nó pausado, que vai tratá-las quando for retomado.

# changed-link = Changed link
changed-link = Enlace alterado

# changed-link-about = This connection has its own settings, so it may be slower or lose more messages than the others.
changed-link-about = Esta conexão tem ajustes próprios, então pode ser mais lenta ou perder mais mensagens que as outras.

# cut-link = Cut link
cut-link = Enlace cortado

# cut-link-about = This connection is broken in both directions, or in that of the arrow, so messages are lost on it. Click a wire to cut, slow or repair it.
cut-link-about = Esta conexão está rompida nos dois sentidos, ou no da seta, então as mensagens se perdem nela. Clique em um fio para cortá-lo, deixá-lo lento ou consertá-lo.

# cut-link-over-tcp = This connection is broken in one or both directions. TCP holds its messages back, so they can still arrive once the link is restored.
cut-link-over-tcp = Esta conexão está rompida em um ou nos dois sentidos. O TCP retém as mensagens, então elas ainda podem chegar quando o enlace for restabelecido.

# partition = Partition
partition = Partição

# partition-about = A partition is a network fault that separates groups of nodes, so that they cannot hear each other. Drag a node away from the others to make one.
partition-about = Uma partição é uma falha de rede que separa grupos de nós e os deixa sem contato. Arraste um nó para longe dos outros para criar uma.

# partition-forms = partition, partitioned
partition-forms = partição, partições

# log = Log
log = Log

# log-about = The log is a node's numbered list of entries, one for each change, in the order that the leader chose. It is the history, whereas the catalog holds the result.
log-about = O log é a lista numerada de entradas de um nó, uma por mudança, na ordem que o líder escolheu. Ele é o histórico, enquanto o catálogo guarda o resultado.

# log-forms = log, logs
log-forms = log, logs

# index = Index
index = Índice

# index-about = The index is the position of an entry in the log, counted from 1.
index-about = O índice é a posição de uma entrada no log, contada a partir de 1.

# index-forms = index
index-forms = índice, índices

# entry = Entry
entry = Entrada

# entry-about = An entry records one change, such as /shelf/4←dune, which puts dune on shelf 4. Its box is filled once this node knows that it is committed, which means final.
entry-about = Uma entrada registra uma mudança, como /shelf/4←dune, que põe dune na estante 4. Sua caixa é preenchida quando este nó sabe que ela foi efetivada, ou seja, é definitiva.

# entry-forms = entry, entries, appends
entry-forms = entrada, entradas, anexa

# entry-term = An entry's term
entry-term = Mandato de uma entrada

# entry-term-about = The label t1 means that the leader of term 1, the period that began with the first election, created the entry. Each term has its own colour.
entry-term-about = O rótulo t1 indica que a entrada foi criada pelo líder do mandato 1, o período iniciado com a primeira eleição. Cada mandato tem sua cor.

# no-op = No-op entry
no-op = Entrada no-op

# no-op-about = A no-op, short for “no operation”, is an entry without a command, so it changes no data. Every new leader adds one to its log, in order to settle what earlier leaders have left unfinished.
no-op-about = Uma entrada no-op (“nenhuma operação”) não tem comando, então não altera dados. Todo novo líder acrescenta uma ao seu log para resolver o que os anteriores deixaram pendente.

# no-op-in-paper = A no-op, short for “no operation”, is an entry without a command, so it changes no data. In the paper's Raft, a new leader adds one only if that option is switched on.
no-op-in-paper = Uma entrada no-op (“nenhuma operação”) não tem comando, então não altera dados. No Raft do artigo, um novo líder só acrescenta uma se essa opção estiver ativada.

# no-op-forms = no-op
no-op-forms = no-op

# uncommitted = Entry that is not yet committed
uncommitted = Entrada ainda não efetivada

# uncommitted-about = An entry is only outlined until this node learns that it is committed. Before that, the node does not apply it to its catalog.
uncommitted-about = Uma entrada só tem contorno até este nó saber que ela foi efetivada. Antes disso, o nó não a aplica ao catálogo.

# uncommitted-in-zookeeper = An entry is only outlined until this server learns that it is committed. A ZooKeeper server applies it earlier only while it serves no clients.
uncommitted-in-zookeeper = Uma entrada só tem contorno até este servidor saber que ela foi efetivada. Um servidor ZooKeeper só a aplica antes disso enquanto não atende clientes.

# unsynced = Entry that is not yet on disk
unsynced = Entrada que ainda não está em disco

# unsynced-about = A hatched entry is only in the node's memory, so a crash would erase it.
unsynced-about = Uma entrada hachurada só está na memória do nó, então uma queda a apagaria.

# doomed = Conflicting entry
doomed = Entrada conflitante

# doomed-about = This entry disagrees with the leader's log, so the node deletes it when the leader's entries arrive.
doomed-about = Esta entrada diverge do log do líder, então o nó a apaga quando chegam as do líder.

# missing = Empty place
missing = Posição vazia

# missing-about = This node has no entry at this position yet.
missing-about = Este nó ainda não tem entrada nesta posição.

# folded = Several entries
folded = Várias entradas

# folded-about = Several entries are folded into one box to save room.
folded-about = Várias entradas são agrupadas em uma caixa para poupar espaço.

# snapshot = Snapshot
snapshot = Snapshot

# snapshot-about = A snapshot is a saved catalog that replaces the start of a log, so that the log does not grow for ever.
snapshot-about = Um snapshot é um catálogo salvo que substitui o início de um log, para que este não cresça sem fim.

# snapshot-forms = snapshot, snapshots
snapshot-forms = snapshot, snapshots

# subject = Highlighted entry or node
subject = Entrada ou nó em destaque

# subject-about = The entry that the text is about has a bold index, and a strong colour unless it is dashed. A frame marks the entries that a node is comparing, and a thick outline the nodes that the caption of a paused run names.
subject-about = A entrada de que o texto fala tem o índice em negrito e uma cor forte, a menos que esteja tracejada. Uma moldura marca as entradas que um nó está comparando. Enquanto a execução está pausada, cada nó que o texto cita tem um contorno grosso.

# applied = Last applied entry
applied = Última entrada aplicada

# applied-about = While committed entries are waiting, a small arrow marks the last entry whose change this node has made in its catalog. In Raft's words, to apply is to execute a committed entry on the catalog.
applied-about = Enquanto houver entradas efetivadas à espera, uma setinha marca a última entrada cuja alteração este nó fez no seu catálogo. No Raft, isso se chama aplicar uma entrada efetivada.

# applied-in-zookeeper = The small arrow marks the last committed entry whose change this server has made in its catalog.
applied-in-zookeeper = A setinha marca a última entrada efetivada cuja alteração este servidor fez no seu catálogo.

# applied-forms = apply, applies, applied
applied-forms = aplicar, aplica, aplicam, aplicou, aplicado, aplicada, aplicadas

# catalog = Catalog
catalog = Catálogo

# catalog-about = The catalog is the key-value store that each node builds from its log. It says what is on each shelf now, and every node has its own copy.
catalog-about = O catálogo é o banco chave-valor que cada nó monta a partir do log. Ele diz o que há agora em cada estante, e cada nó tem sua cópia.

# catalog-forms = catalog, catalogs
catalog-forms = catálogo, catálogos

# key = Key
key = Chave

# key-about = A key is the name under which a value is stored, such as the shelf /shelf/4.
key-about = Uma chave é o nome sob o qual se guarda um valor, como a estante /shelf/4.

# value = Value
value = Valor

# value-about = A value is what is stored under a key, such as the book title dune. Click it to read, replace or delete it at this node.
value-about = Um valor é o que se guarda em uma chave, como o título dune. Clique nele para lê-lo, substituí-lo ou excluí-lo neste nó.

# source = Where a value comes from
source = Origem de um valor

# source-about = A number such as #2 names the entry that wrote the value.
source-about = Um número como #2 indica a entrada que escreveu o valor.

# newest = Newest value
newest = Valor mais recente

# newest-about = This node already has the newest value, which some other nodes still lack.
newest-about = Este nó já tem o valor mais recente, que ainda falta a outros.

# stale = Stale value
stale = Valor obsoleto (antigo)

# stale-about = A stale value is out of date, because another node has already replaced it.
stale-about = Um valor obsoleto está desatualizado, pois outro nó já o substituiu.

# stale-forms = stale
stale-forms = obsoleto, obsoleta, obsoletos, obsoletas

# lease = Lease
lease = Lease

# lease-about = A lease deletes its keys unless a client renews it within its time to live.
lease-about = Um lease exclui suas chaves se nenhum cliente o renovar dentro do seu tempo de vida.

# lease-forms = lease, leases
lease-forms = lease, leases

# timeline = Timeline
timeline = Linha do tempo

# timeline-about = The timeline shows who has led the cluster, in simulated seconds, and the upright line is the moment that you see. Click or drag on it to go back in time.
timeline-about = A linha do tempo mostra quem liderou o cluster, em segundos simulados, e o traço vertical é o momento que você vê. Clique ou arraste nela para voltar no tempo.

# election = Election
election = Eleição

# election-about = In an election, a node asks the others to make it their leader. The timeline shows elections in purple, and other times without a leader in grey.
election-about = Em uma eleição, um nó pede aos outros que o tornem líder. A linha do tempo mostra as eleições em roxo, e outros períodos sem líder, em cinza.

# election-forms = election, elections, elect, elects, elected
election-forms = eleição, eleições, eleger, elege, elegem, eleito

# milestone = Marks on the timeline
milestone = Marcas na linha do tempo

# milestone-about = These mark important moments, such as a new leader (♛), a successful write (✓) or a crash (✕).
milestone-about = Indicam momentos importantes, como um novo líder (♛), uma escrita bem-sucedida (✓) ou uma queda (✕).

# next-index = nextIndex
next-index = nextIndex

# next-index-about = The triangle marks nextIndex, the index of the next entry that the leader will send to this follower.
next-index-about = O triângulo marca o nextIndex, o índice da próxima entrada que o líder enviará a este seguidor.

# match-index = matchIndex
match-index = matchIndex

# match-index-about = The bar ends at matchIndex, the highest index up to which the leader knows that a follower's log matches its own.
match-index-about = A barra termina no matchIndex, o maior índice até o qual o líder sabe que o log de um seguidor coincide com o seu.

# variables = A node's variables
variables = Variáveis de um nó

# variables-about = currentTerm is the latest term that a node has seen, and votedFor is its vote in that term. commitIndex is the last entry that it knows to be committed, and lastApplied is the last that it has applied.
variables-about = currentTerm é o último mandato que o nó viu, e votedFor, seu voto nesse mandato. commitIndex é a última entrada que ele sabe estar efetivada, e lastApplied, a última que aplicou.

# arrival = Message just received
arrival = Mensagem recém-recebida

# arrival-about = The arrow leads from the sender to the receiver of the message that this step is about.
arrival-about = A seta vai do remetente ao destinatário da mensagem de que trata este passo.

# lane = A node's line
lane = Linha de um nó

# lane-about = Each node has a line on which time runs from left to right. Its colour shows the node's role, and it is thin while the node is down.
lane-about = Cada nó tem uma linha em que o tempo corre da esquerda para a direita. A cor indica o papel do nó, e a linha é fina enquanto ele está fora do ar.

# arrow = Message
arrow = Mensagem

# arrow-about = An arrow leads from the moment at which a message is sent to the moment at which it arrives. It ends in a dot while the message is on its way.
arrow-about = Uma seta vai do momento em que a mensagem é enviada ao momento em que chega. Ela termina em um ponto enquanto a mensagem está a caminho.

# current-step = Current step
current-step = Passo atual

# current-step-about = The ring marks the event that the caption is about.
current-step-about = O anel marca o evento de que o texto fala.

# wait = Long wait
wait = Espera longa

# wait-about = Little happens during this time, so the diagram shortens it.
wait-about = Pouco acontece neste período, então o diagrama o encurta.

# network-change = Change in the network
network-change = Mudança na rede

# network-change-about = At this moment, links are cut or restored.
network-change-about = Neste momento, enlaces são cortados ou religados.

# transition = Change of role
transition = Mudança de papel

# transition-about = Each arrow says what makes a node change from one role to another.
transition-about = Cada seta diz o que leva um nó de um papel a outro.

# views = The four views
views = As quatro visões

# views-about = You can watch the same run in other ways. Logs puts the logs below each other, Sequence draws the messages over time, and Roles shows how a node becomes the leader.
views-about = Você pode ver a mesma execução de outras formas. Logs põe os logs um abaixo do outro, Sequência desenha as mensagens ao longo do tempo e Papéis mostra como um nó se torna líder.

# form = Add or change a book
form = Adicionar ou alterar um livro

# form-about = Type a key, such as a shelf, and your own value, such as a title, and then press Add. If the key exists already, the button replaces its value.
form-about = Digite uma chave, como uma estante, e um valor seu, como um título, e pressione “Adicionar”. Se a chave já existir, o botão substitui o valor dela.

# read = Read a value
read = Ler um valor

# read-about = Click a value in a catalog or type its key, and then press Read to look it up.
read-about = Clique em um valor de um catálogo ou digite sua chave, e pressione “Ler” para consultá-lo.

# delete = Delete a key
delete = Excluir uma chave

# delete-about = Click a value in a catalog or type its key, and then press Delete to remove it.
delete-about = Clique em um valor de um catálogo ou digite sua chave, e pressione “Excluir” para removê-lo.

# send-to = Choose the node to ask
send-to = Escolher o nó a consultar

# send-to-about = “Send to” chooses the node that receives your next read or write.
send-to-about = “Enviar para” escolhe o nó que recebe sua próxima leitura ou escrita.

# speed = Speed
speed = Velocidade

# speed-about = This menu sets how fast the run plays, and how far one step goes.
speed-about = Este menu define a rapidez da execução e quanto um passo avança.

# run-menu = Number of nodes
run-menu = Número de nós

# run-menu-about = This menu adds a node, or starts a new run with another number of nodes, another system or another random seed.
run-menu-about = Este menu adiciona um nó ou inicia uma execução com outro número de nós, outro sistema ou outra semente aleatória.

# tools = Console and tools
tools = Console e ferramentas

# tools-about = This button opens a console for commands, and tools for faults, events and details.
tools-about = Este botão abre um console de comandos e ferramentas para falhas, eventos e detalhes.

# station = A role
station = Um papel

# station-about = Each box stands for one role, and holds the nodes that have it now. A node moves to another box when its role changes.
station-about = Cada caixa representa um papel e contém os nós que o têm agora. Um nó passa para outra caixa quando muda de papel.

# configuration = Membership entry
configuration = Entrada de membros

# configuration-about = A round entry changes which nodes belong to the cluster, and so how many make a majority.
configuration-about = Uma entrada redonda muda quais nós pertencem ao cluster e, portanto, quantos formam uma maioria.

# program-node = A node that runs your program
program-node = Um nó com o seu programa

# program-node-about = Each circle is one process of your program, and a click crashes or restarts it. In a broadcast, its colour and number tell whether and when it received the message.
program-node-about = Cada círculo é um processo do seu programa, e um clique o derruba ou reinicia. Em um broadcast, a cor e o número dizem se e quando ele recebeu a mensagem.

# service = Service
service = Serviço

# service-about = A service is a store that Glassraft provides for your program, such as lin-kv. Your nodes use it by sending it messages.
service-about = Um serviço é um armazenamento que o Glassraft oferece ao seu programa, como lin-kv. Seus nós o usam enviando mensagens a ele.

# neighbours = Link between two programs
neighbours = Ligação entre dois programas

# neighbours-about = A solid line joins two neighbours, and a dashed one joins other nodes that have exchanged messages. In a broadcast, its width and number show how many messages it carries.
neighbours-about = Uma linha contínua une dois vizinhos, e uma tracejada une outros nós que trocaram mensagens. Em um broadcast, a largura e o número mostram quantas mensagens ela leva.

# program-message = Your program's message
program-message = Mensagem do seu programa

# program-message-about = A dot is a request that one of your nodes has sent, and a ring is a reply.
program-message-about = Um ponto é uma requisição que um dos seus nós enviou, e um anel é uma resposta.

# stray = Message to nobody
stray = Mensagem para ninguém

# stray-about = Your program has sent this message to a receiver that does not exist, so it never arrives.
stray-about = Seu programa enviou esta mensagem a um destinatário que não existe, por isso ela nunca chega.

# program-end = A program that has ended
program-end = Um programa que terminou

# program-end-about = These lines say how your program has ended on this node.
program-end-about = Estas linhas dizem como o seu programa terminou neste nó.

# piece = A message as a piece of log
piece = Uma mensagem como trecho de log

# piece-about = The message waits above its receiver, and begins with the term of the entry that the receiver has to compare with its own. A green sign says that this check succeeds, and a red one that it fails.
piece-about = A mensagem espera acima do destinatário e começa com o mandato da entrada que ele deve comparar com a sua. Um sinal verde indica que a verificação passa, e um vermelho, que falha.

# phase = Phase
phase = Fase

# phase-about = The bands divide what has happened last into the phases that the panel lists. The present one is bright.
phase-about = As faixas dividem o que aconteceu por último nas fases que o painel lista. A atual aparece destacada.
