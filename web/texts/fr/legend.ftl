# etcd = etcd
etcd = etcd

# etcd-about = etcd keeps copies of one catalog on several computers, so that it can do without one of them. In technical terms, it is a key-value store that replicates its data with Raft.
etcd-about = etcd garde des copies d’un catalogue sur plusieurs ordinateurs, pour pouvoir se passer de l’un d’eux. En termes techniques, c’est une base clé-valeur qui réplique ses données avec Raft.

# etcd-forms = etcd
etcd-forms = etcd

# raft = Raft
raft = Raft

# raft-about = Raft is a consensus algorithm, a set of rules by which computers agree on the order of all changes. They elect a leader, and a change counts once the leader knows that most of them have it.
raft-about = Raft est un algorithme de consensus : des règles par lesquelles des ordinateurs s’accordent sur l’ordre des modifications. Ils élisent un leader, et une modification compte dès qu’il sait que la plupart d’entre eux l’ont reçue.

# raft-forms = Raft
raft-forms = Raft

# majority = Majority
majority = Majorité

# majority-about = A majority, or quorum, is more than half of the voting members, such as three of five. Any two majorities have a node in common, so they cannot decide differently.
majority-about = Une majorité, ou quorum, réunit plus de la moitié des votants, par exemple trois sur cinq. Deux majorités ont toujours un nœud en commun et ne peuvent donc pas se contredire.

# majority-forms = majority, majorities, quorum
majority-forms = majorité, majorités, quorum

# committed = Committed
committed = Entrée validée

# committed-about = A committed entry is guaranteed to be in every future leader's log, so it is final. The leader commits a new entry once a majority has stored it.
committed-about = Une entrée validée figurera dans le journal de tout futur leader : elle est donc définitive. Le leader valide une nouvelle entrée dès qu’une majorité l’a stockée.

# committed-forms = commit, commits, committed
committed-forms = valider, valide, valident, validé, validée, validées, validation, commit

# node = Node
node = Nœud

# node-about = A node is one participant in a cluster, the group of computers that keep the same data, like one of several librarians. They are called n1, n2 and so on, and a click on one crashes or restarts it.
node-about = Un nœud est, tel un bibliothécaire parmi d’autres, membre d’un cluster, un groupe d’ordinateurs qui gardent les mêmes données. Les nœuds s’appellent n1, n2 et ainsi de suite ; un clic sur l’un d’eux le met en panne ou le redémarre.

# node-forms = node, nodes, cluster
node-forms = nœud, nœuds, cluster

# leader = Leader
leader = Leader

# leader-about = The leader is the node that decides the order of writes, like a head librarian. It wears the crown, and if it fails, a majority can elect another.
leader-about = Le leader est le nœud qui décide de l’ordre des écritures, tel un bibliothécaire en chef. Il porte la couronne et, s’il tombe, une majorité peut en élire un autre.

# leader-forms = leader, leaders
leader-forms = leader, leaders

# follower = Follower
follower = Suiveur

# follower-about = A follower is a node that takes its entries from the leader, like an assistant who copies the head librarian's changes.
follower-about = Un suiveur est un nœud qui reçoit ses entrées du leader, tel un adjoint qui recopie les modifications du chef.

# follower-forms = follower, followers
follower-forms = suiveur, suiveurs

# primary = Primary (Redis)
primary = Primaire (Redis)

# primary-about = The primary is the Redis server that executes writes. It passes each change on to its replicas, but answers its client without waiting for them.
primary-about = Le primaire est le serveur Redis qui exécute les écritures. Il transmet chaque modification à ses réplicas, mais répond à son client sans les attendre.

# redis-replica = Replica (Redis)
redis-replica = Réplica (Redis)

# redis-replica-about = In Redis, a replica keeps a copy of the primary's data, which can lag behind. If the primary fails, the sentinels that watch it promote one of the replicas.
redis-replica-about = Dans Redis, un réplica garde une copie des données du primaire, qui peut être en retard. Si le primaire tombe, les sentinelles qui le surveillent promeuvent l’un des réplicas.

# looking = Looking for a leader (ZooKeeper)
looking = En quête d’un leader (ZooKeeper)

# looking-about = This ZooKeeper server has no leader, so it serves no clients and exchanges votes with the others until a majority agrees on one.
looking-about = Ce serveur ZooKeeper n’a pas de leader : il ne sert donc aucun client, et échange des votes avec les autres jusqu’à ce qu’une majorité en choisisse un.

# candidate = Candidate
candidate = Candidat

# candidate-about = A candidate is a node that is asking for votes to become leader. It wins if a majority votes for it.
candidate-about = Un candidat est un nœud qui demande des voix pour devenir leader. Il gagne si une majorité vote pour lui.

# candidate-forms = candidate, candidates
candidate-forms = candidat, candidats

# pre-vote = PreVote
pre-vote = PreVote

# pre-vote-about = PreVote means asking whether one could win before starting an election. A node that is doing so is a pre-candidate.
pre-vote-about = Avec PreVote, un nœud demande s’il pourrait gagner avant de lancer une élection. Il est alors précandidat.

# pre-vote-forms = PreVote
pre-vote-forms = PreVote

# learner = Learner
learner = Apprenant

# learner-about = A learner is a non-voting member, which receives the log but does not count towards a majority.
learner-about = Un apprenant est un membre non votant, qui reçoit le journal mais ne compte pas dans une majorité.

# learner-forms = learner, learners
learner-forms = apprenant, apprenants

# outdated = Outdated leader
outdated = Leader dépassé

# outdated-about = This node still believes that it leads, because it has not heard of the later term that others have entered.
outdated-about = Ce nœud se croit encore leader, car il ignore que d’autres sont passés à un mandat ultérieur.

# paused = Paused node
paused = Nœud en pause

# paused-about = A paused node does nothing, but it keeps its memory and continues where it stopped when you resume it.
paused-about = Un nœud en pause ne fait rien, mais il garde sa mémoire et reprend là où il en était quand vous le relancez.

# crashed = Crashed node
crashed = Nœud en panne

# crashed-about = A crashed node has stopped, and has lost everything that was not on its disk. Click it to restart it.
crashed-about = Un nœud en panne s’est arrêté et a perdu tout ce qui n’était pas sur son disque. Cliquez dessus pour le redémarrer.

# term = Term
term = Mandat

# term-about = A term is a numbered period that begins with an election and has at most one leader. A higher number tells a node that its own knowledge is out of date.
term-about = Un mandat est une période numérotée qui commence par une élection et a au plus un leader. Un numéro supérieur apprend à un nœud que ses informations sont dépassées.

# term-forms = term, terms
term-forms = mandat, mandats

# timer = Election timer
timer = Minuteur d’élection

# timer-about = The ring shows the election timeout, which is how long a follower waits without hearing from a leader before it becomes a candidate for the post. It fills as that time passes, and starts again whenever the leader gets in touch.
timer-about = L’anneau montre le délai d’élection, le temps qu’un suiveur attend sans nouvelles d’un leader avant de se porter candidat. Il se remplit pendant ce temps et repart de zéro dès que le leader se manifeste.

# timer-forms = timer, timers, election timeout
timer-forms = minuteur, minuteurs, délai d’élection, délais d’élection

# sentinel-timer = A sentinel's wait (Redis)
sentinel-timer = Attente d’une sentinelle (Redis)

# sentinel-timer-about = Each Redis node has a sentinel, a program that watches the primary. The ring fills while the primary is silent, and once it is full, this sentinel regards the primary as down.
sentinel-timer-about = Chaque nœud Redis a une sentinelle, un programme qui surveille le primaire. L’anneau se remplit tant que le primaire se tait et, une fois qu’il est plein, cette sentinelle tient le primaire pour arrêté.

# silence-timer = A follower's wait (ZooKeeper)
silence-timer = Attente d’un suiveur (ZooKeeper)

# silence-timer-about = The ring fills while a ZooKeeper follower hears nothing from its leader. Once it is full, the follower gives up and looks for another leader.
silence-timer-about = L’anneau se remplit tant qu’un suiveur ZooKeeper est sans nouvelles de son leader. Une fois l’anneau plein, le suiveur abandonne et cherche un autre leader.

# votes = Votes
votes = Voix obtenues

# votes-about = The meter counts the votes that a candidate has received, and its bar marks a majority. Each node votes at most once per term.
votes-about = La jauge compte les voix d’un candidat, et son trait marque la majorité. Chaque nœud vote au plus une fois par mandat.

# refused-vote = Refused vote
refused-vote = Vote refusé

# refused-vote-about = This node has refused a candidate its vote, because its own log is more up-to-date. Frames mark the last entries that it has compared.
refused-vote-about = Ce nœud a refusé sa voix à un candidat, car son propre journal est plus à jour. Des cadres signalent les dernières entrées, celles qu’il a comparées.

# acknowledgements = The leader's count
acknowledgements = Décompte du leader

# acknowledgements-about = The meter counts the nodes that have confirmed an entry or a read, including the leader, and its bar marks a majority. It turns green when the leader can go ahead.
acknowledgements-about = La jauge compte les nœuds qui ont confirmé une entrée ou une lecture, leader compris, et son trait marque la majorité. Elle passe au vert quand le leader peut poursuivre.

# faulty = Faulty disk or clock
faulty = Disque ou horloge en défaut

# faulty-about = This label says what is wrong with the node's computer. A slow disk takes longer to store a change, a full one cannot store it at all, and a drifting clock makes timers run too fast or too slowly.
faulty-about = Cette étiquette dit ce qui ne va pas sur l’ordinateur du nœud. Un disque lent met plus de temps à stocker une modification, un disque plein ne peut pas la stocker du tout, et une horloge qui dérive fait tourner les minuteurs trop vite ou trop lentement.

# client = Client
client = Client

# client-about = A client is a program that reads or writes data, like a reader at the library's desk, and a click on an idle one opens its form. Its box shows the answer or that it is waiting for one, and a wire leads to the node that it has asked.
client-about = Un client est un programme qui lit ou écrit des données, tel un lecteur au guichet, et un clic sur un client inactif ouvre son formulaire. Son cadre montre la réponse ou indique qu’il l’attend, et un fil mène au nœud qu’il a interrogé.

# client-forms = client, clients
client-forms = client, clients

# node-menu = A node's menu
node-menu = Menu d’un nœud

# node-menu-about = A click on the three dots shows a node's state and more things to do with it, such as pausing it or cutting it off.
node-menu-about = Un clic sur les trois points affiche l’état d’un nœud et d’autres actions, comme le suspendre ou l’isoler.

# messages = Wires and messages
messages = Fils et messages

# messages-about = The wires are network connections, and each arrow on a wire is a message that points at its receiver, filled for a request and hollow for a reply. A node learns about the others only from these messages.
messages-about = Les fils sont des connexions réseau, et chaque flèche sur un fil est un message qui pointe vers son destinataire, pleine pour une requête et creuse pour une réponse. Un nœud ne sait des autres que ce que ces messages lui apprennent.

# heartbeat = Heartbeat
heartbeat = Heartbeat

# heartbeat-about = A heartbeat is the leader's regular message that keeps followers from starting an election. Like its reply, and like any message that no longer matters, it is a small mark without a label.
heartbeat-about = Un heartbeat est le message régulier du leader qui évite que les suiveurs ne lancent une élection. Comme sa réponse et tout message devenu sans effet, c'est une petite marque sans étiquette.

# heartbeat-in-consul = A heartbeat is the leader's regular message that keeps followers from starting an election. In Consul, the small marks without a label can also be gossip.
heartbeat-in-consul = Un heartbeat est le message régulier du leader qui évite que les suiveurs ne lancent une élection. Dans Consul, les petites marques sans étiquette peuvent aussi être du gossip.

# heartbeat-forms = heartbeat, heartbeats
heartbeat-forms = heartbeat, heartbeats

# append = AppendEntries
append = AppendEntries

# append-about = AppendEntries is the message with which a leader replicates entries, which means that it sends copies of them to a follower.
append-about = AppendEntries est le message par lequel un leader réplique des entrées, c’est-à-dire en envoie des copies à un suiveur.

# append-forms = AppendEntries, replicate, replicates, replicated
append-forms = AppendEntries, répliquer, réplique, répliqué, répliquée, répliquées

# acknowledgement = Acknowledgement
acknowledgement = Acquittement

# acknowledgement-about = To acknowledge is to report success, as a follower does after storing an entry.
acknowledgement-about = Acquitter, c’est signaler un succès, comme le fait un suiveur après avoir stocké une entrée.

# acknowledgement-forms = acknowledge, acknowledges, acknowledged, acknowledgement, acknowledgements
acknowledgement-forms = acquitter, acquitte, acquittent, acquitté, acquittée, acquittées, acquittement, acquittements

# commit-notice = News of a commit
commit-notice = Annonce d’une validation

# commit-notice-about = This message tells a follower that more entries are committed, so that it can apply them to its catalog.
commit-notice-about = Ce message apprend à un suiveur que d’autres entrées sont validées, et qu’il peut les appliquer à son catalogue.

# vote-request = RequestVote
vote-request = RequestVote

# vote-request-about = RequestVote is the message with which a candidate asks for a vote, and the reply grants or refuses it.
vote-request-about = RequestVote est le message par lequel un candidat demande une voix, que la réponse accorde ou refuse.

# vote-request-forms = RequestVote
vote-request-forms = RequestVote

# refusal = Refusal
refusal = Refus

# refusal-about = This reply says no, for example because the node has voted for another candidate or lacks an earlier entry.
refusal-about = Cette réponse dit non, par exemple parce que le nœud a voté pour un autre candidat ou qu’il lui manque une entrée antérieure.

# proposal = Proposal
proposal = Proposition

# proposal-about = A proposal is a client's write that a follower forwards, because only the leader may add it to the log.
proposal-about = Une proposition est l’écriture d’un client qu’un suiveur transmet, car seul le leader peut l’ajouter au journal.

# read-index = Question to the leader
read-index = Question au leader

# read-index-about = Before it answers a read, a follower asks the leader how far the log is committed, which is called ReadIndex. Questions about leases go to the leader too.
read-index-about = Avant de répondre à une lecture, un suiveur demande au leader jusqu’où le journal est validé : c’est ReadIndex. Les questions sur les baux vont aussi au leader.

# read-index-forms = ReadIndex
read-index-forms = ReadIndex

# outside-raft = Gossip and calls (Consul)
outside-raft = Gossip et appels (Consul)

# outside-raft-about = This message is not part of Raft. Consul's servers also gossip to detect failures, and forward whole reads and writes to the leader, which sends back the result.
outside-raft-about = Ce message ne fait pas partie de Raft. Les serveurs de Consul détectent aussi les pannes par gossip et transmettent des lectures et des écritures entières au leader, qui renvoie le résultat.

# lost = Lost message
lost = Message perdu

# lost-about = This message does not arrive, for example because its receiver is down.
lost-about = Ce message n’arrive pas, par exemple parce que son destinataire est en panne.

# flagged = Held, delayed or duplicated message
flagged = Message retenu, retardé ou dupliqué

# flagged-about = Two bars mark a message that is being held, a clock marks one that is delayed, and a plus sign marks a duplicate.
flagged-about = Deux barres signalent un message retenu, une horloge un message retardé, et un signe plus un doublon.

# queue = Waiting messages
queue = Messages en attente

# queue-about = These messages have reached a paused node, which will handle them when it resumes.
queue-about = Ces messages ont atteint un nœud en pause, qui les traitera à sa reprise.

# changed-link = Changed link
changed-link = Lien modifié

# changed-link-about = This connection has its own settings, so it may be slower or lose more messages than the others.
changed-link-about = Cette connexion a ses propres réglages et peut donc être plus lente ou perdre plus de messages que les autres.

# cut-link = Cut link
cut-link = Lien coupé

# cut-link-about = This connection is broken in both directions, or in that of the arrow, so messages are lost on it. Click a wire to cut, slow or repair it.
cut-link-about = Cette connexion est rompue dans les deux sens, ou dans celui de la flèche, si bien que des messages s’y perdent. Un clic sur un fil permet de le couper, de le ralentir ou de le réparer.

# cut-link-over-tcp = This connection is broken in one or both directions. TCP holds its messages back, so they can still arrive once the link is restored.
cut-link-over-tcp = Cette connexion est rompue dans un sens ou dans les deux. TCP retient ses messages, qui peuvent donc encore arriver une fois le lien rétabli.

# partition = Partition
partition = Partition

# partition-about = A partition is a network fault that separates groups of nodes, so that they cannot hear each other. Drag a node away from the others to make one.
partition-about = Une partition est un incident réseau qui sépare des groupes de nœuds, si bien qu’ils ne communiquent plus. Faites glisser un nœud loin des autres pour en créer une.

# partition-forms = partition, partitioned
partition-forms = partition, partitions

# log = Log
log = Journal

# log-about = The log is a node's numbered list of entries, one for each change, in the order that the leader chose. It is the history, whereas the catalog holds the result.
log-about = Le journal est la liste numérotée des entrées d’un nœud, une par modification, dans l’ordre choisi par le leader. C’est l’historique, tandis que le catalogue contient le résultat.

# log-forms = log, logs
log-forms = journal, journaux

# index = Index
index = Index

# index-about = The index is the position of an entry in the log, counted from 1.
index-about = L’index est la position d’une entrée dans le journal, comptée à partir de 1.

# index-forms = index
index-forms = index

# entry = Entry
entry = Entrée

# entry-about = An entry records one change, such as /shelf/4←dune, which puts dune on shelf 4. Its box is filled once this node knows that it is committed, which means final.
entry-about = Une entrée consigne une modification, comme /shelf/4←dune, qui place dune sur l’étagère 4. Sa case est pleine dès que ce nœud la sait validée, donc définitive.

# entry-forms = entry, entries, appends
entry-forms = entrée, entrées

# entry-term = An entry's term
entry-term = Mandat d’une entrée

# entry-term-about = The label t1 means that the leader of term 1, the period that began with the first election, created the entry. Each term has its own colour.
entry-term-about = L’étiquette t1 indique une entrée créée par le leader du mandat 1, la période ouverte par la première élection. Chaque mandat a sa couleur.

# no-op = No-op entry
no-op = Entrée no-op

# no-op-about = A no-op, short for “no operation”, is an entry without a command, so it changes no data. Every new leader adds one to its log, in order to settle what earlier leaders have left unfinished.
no-op-about = Une no-op, pour « no operation », est une entrée sans commande, qui ne modifie aucune donnée. Chaque nouveau leader en ajoute une à son journal pour régler ce que ses prédécesseurs ont laissé inachevé.

# no-op-in-paper = A no-op, short for “no operation”, is an entry without a command, so it changes no data. In the paper's Raft, a new leader adds one only if that option is switched on.
no-op-in-paper = Une no-op, pour « no operation », est une entrée sans commande, qui ne modifie aucune donnée. Dans le Raft de l’article, un nouveau leader n’en ajoute une que si cette option est activée.

# no-op-forms = no-op
no-op-forms = no-op

# uncommitted = Entry that is not yet committed
uncommitted = Entrée pas encore validée

# uncommitted-about = An entry is only outlined until this node learns that it is committed. Before that, the node does not apply it to its catalog.
uncommitted-about = Une entrée n’a qu’un contour tant que ce nœud ne la sait pas validée. D’ici là, il ne l’applique pas à son catalogue.

# uncommitted-in-zookeeper = An entry is only outlined until this server learns that it is committed. A ZooKeeper server applies it earlier only while it serves no clients.
uncommitted-in-zookeeper = Une entrée n’a qu’un contour tant que ce serveur ne la sait pas validée. Un serveur ZooKeeper ne l’applique plus tôt que lorsqu’il ne sert aucun client.

# unsynced = Entry that is not yet on disk
unsynced = Entrée pas encore sur disque

# unsynced-about = A hatched entry is only in the node's memory, so a crash would erase it.
unsynced-about = Une entrée hachurée n’est que dans la mémoire du nœud, donc une panne l’effacerait.

# doomed = Conflicting entry
doomed = Entrée en conflit

# doomed-about = This entry disagrees with the leader's log, so the node deletes it when the leader's entries arrive.
doomed-about = Cette entrée contredit le journal du leader, donc le nœud la supprime quand celles du leader arrivent.

# missing = Empty place
missing = Emplacement vide

# missing-about = This node has no entry at this position yet.
missing-about = Ce nœud n’a pas encore d’entrée à cette position.

# folded = Several entries
folded = Entrées regroupées

# folded-about = Several entries are folded into one box to save room.
folded-about = Plusieurs entrées sont regroupées dans une case pour gagner de la place.

# snapshot = Snapshot
snapshot = Snapshot

# snapshot-about = A snapshot is a saved catalog that replaces the start of a log, so that the log does not grow for ever.
snapshot-about = Un snapshot est un catalogue enregistré qui remplace le début d’un journal, pour que celui-ci ne grandisse pas sans fin.

# snapshot-forms = snapshot, snapshots
snapshot-forms = snapshot, snapshots

# subject = Highlighted entry or node
subject = Entrée ou nœud en évidence

# subject-about = The entry that the text is about has a bold index, and a strong colour unless it is dashed. A frame marks the entries that a node is comparing, and a thick outline the nodes that the caption of a paused run names.
subject-about = L’entrée dont parle le texte a un index en gras et une couleur vive, sauf si elle est en pointillés. Un cadre signale les entrées qu’un nœud compare. Pendant une pause, chaque nœud que le texte nomme a un contour épais.

# applied = Last applied entry
applied = Dernière entrée appliquée

# applied-about = While committed entries are waiting, a small arrow marks the last entry whose change this node has made in its catalog. In Raft's words, to apply is to execute a committed entry on the catalog.
applied-about = Tant que des entrées validées attendent, une petite flèche signale la dernière entrée dont ce nœud a reporté la modification dans son catalogue. Dans Raft, cela s’appelle appliquer une entrée validée.

# applied-in-zookeeper = The small arrow marks the last committed entry whose change this server has made in its catalog.
applied-in-zookeeper = La petite flèche signale la dernière entrée validée dont ce serveur a reporté la modification dans son catalogue.

# applied-forms = apply, applies, applied
applied-forms = appliquer, applique, appliquent, appliqué, appliquée, appliquées

# catalog = Catalog
catalog = Catalogue

# catalog-about = The catalog is the key-value store that each node builds from its log. It says what is on each shelf now, and every node has its own copy.
catalog-about = Le catalogue est la base clé-valeur que chaque nœud construit d’après son journal. Il dit ce que porte à présent chaque étagère, et chaque nœud a sa propre copie.

# catalog-forms = catalog, catalogs
catalog-forms = catalogue, catalogues

# key = Key
key = Clé

# key-about = A key is the name under which a value is stored, such as the shelf /shelf/4.
key-about = Une clé est le nom sous lequel une valeur est stockée, comme l’étagère /shelf/4.

# value = Value
value = Valeur

# value-about = A value is what is stored under a key, such as the book title dune. Click it to read, replace or delete it at this node.
value-about = Une valeur est ce qui est stocké sous une clé, comme le titre dune. Cliquez dessus pour la lire, la remplacer ou la supprimer via ce nœud.

# source = Where a value comes from
source = Origine d’une valeur

# source-about = A number such as #2 names the entry that wrote the value.
source-about = Un numéro comme #2 désigne l’entrée qui a écrit la valeur.

# newest = Newest value
newest = Valeur la plus récente

# newest-about = This node already has the newest value, which some other nodes still lack.
newest-about = Ce nœud a déjà la valeur la plus récente, qui manque encore à d’autres.

# stale = Stale value
stale = Valeur périmée

# stale-about = A stale value is out of date, because another node has already replaced it.
stale-about = Une valeur périmée n’est plus à jour, car un autre nœud l’a déjà remplacée.

# stale-forms = stale
stale-forms = périmé, périmés, périmée, périmées

# lease = Lease
lease = Bail

# lease-about = A lease deletes its keys unless a client renews it within its time to live.
lease-about = Un bail supprime ses clés si aucun client ne le renouvelle pendant sa durée de vie.

# lease-forms = lease, leases
lease-forms = bail, baux

# timeline = Timeline
timeline = Chronologie

# timeline-about = The timeline shows who has led the cluster, in simulated seconds, and the upright line is the moment that you see. Click or drag on it to go back in time.
timeline-about = La chronologie montre qui a dirigé le cluster, en secondes simulées, et la ligne verticale est l’instant affiché. Cliquez ou glissez dessus pour remonter le temps.

# election = Election
election = Élection

# election-about = In an election, a node asks the others to make it their leader. The timeline shows elections in purple, and other times without a leader in grey.
election-about = Lors d’une élection, un nœud demande aux autres de le prendre pour leader. La chronologie montre les élections en violet, et les autres périodes sans leader en gris.

# election-forms = election, elections, elect, elects, elected
election-forms = élection, élections, élire, élit, élisent, élu

# milestone = Marks on the timeline
milestone = Repères de la chronologie

# milestone-about = These mark important moments, such as a new leader (♛), a successful write (✓) or a crash (✕).
milestone-about = Ils signalent les moments importants, comme un nouveau leader (♛), une écriture réussie (✓) ou une panne (✕).

# next-index = nextIndex
next-index = nextIndex

# next-index-about = The triangle marks nextIndex, the index of the next entry that the leader will send to this follower.
next-index-about = Le triangle marque nextIndex, l’index de la prochaine entrée que le leader enverra à ce suiveur.

# match-index = matchIndex
match-index = matchIndex

# match-index-about = The bar ends at matchIndex, the highest index up to which the leader knows that a follower's log matches its own.
match-index-about = La barre se termine à matchIndex, le plus grand index jusqu’auquel le leader sait que le journal d’un suiveur concorde avec le sien.

# variables = A node's variables
variables = Variables d’un nœud

# variables-about = currentTerm is the latest term that a node has seen, and votedFor is its vote in that term. commitIndex is the last entry that it knows to be committed, and lastApplied is the last that it has applied.
variables-about = currentTerm est le dernier mandat qu’un nœud a vu, et votedFor son vote pour ce mandat. commitIndex est la dernière entrée qu’il sait validée, et lastApplied la dernière qu’il a appliquée.

# arrival = Message just received
arrival = Message tout juste reçu

# arrival-about = The arrow leads from the sender to the receiver of the message that this step is about.
arrival-about = La flèche va de l'expéditeur au destinataire du message dont il est question à cette étape.

# lane = A node's line
lane = Ligne d’un nœud

# lane-about = Each node has a line on which time runs from left to right. Its colour shows the node's role, and it is thin while the node is down.
lane-about = Chaque nœud a une ligne où le temps s’écoule de gauche à droite. Sa couleur indique le rôle du nœud, et elle est fine tant qu’il est en panne.

# arrow = Message
arrow = Message

# arrow-about = An arrow leads from the moment at which a message is sent to the moment at which it arrives. It ends in a dot while the message is on its way.
arrow-about = Une flèche va de l’envoi d’un message à son arrivée. Elle se termine par un point tant qu’il est en route.

# current-step = Current step
current-step = Étape actuelle

# current-step-about = The ring marks the event that the caption is about.
current-step-about = L’anneau signale l’événement dont parle le texte.

# wait = Long wait
wait = Longue attente

# wait-about = Little happens during this time, so the diagram shortens it.
wait-about = Il se passe peu de choses pendant ce temps, donc le diagramme l’abrège.

# network-change = Change in the network
network-change = Changement dans le réseau

# network-change-about = At this moment, links are cut or restored.
network-change-about = À cet instant, des liens sont coupés ou rétablis.

# transition = Change of role
transition = Changement de rôle

# transition-about = Each arrow says what makes a node change from one role to another.
transition-about = Chaque flèche indique ce qui fait passer un nœud d’un rôle à un autre.

# views = The four views
views = Les quatre vues

# views-about = You can watch the same run in other ways. Logs puts the logs below each other, Sequence draws the messages over time, and Roles shows how a node becomes the leader.
views-about = Vous pouvez voir la même exécution autrement. Journaux place les journaux l’un sous l’autre, Séquence trace les messages dans le temps, et Rôles montre comment un nœud devient leader.

# form = Add or change a book
form = Ajouter ou changer un livre

# form-about = Type a key, such as a shelf, and your own value, such as a title, and then press Add. If the key exists already, the button replaces its value.
form-about = Tapez une clé, comme une étagère, et votre valeur, comme un titre, puis appuyez sur « Ajouter ». Si la clé existe déjà, le bouton remplace sa valeur.

# read = Read a value
read = Lire une valeur

# read-about = Click a value in a catalog or type its key, and then press Read to look it up.
read-about = Cliquez sur une valeur d’un catalogue ou tapez sa clé, puis appuyez sur « Lire ».

# delete = Delete a key
delete = Supprimer une clé

# delete-about = Click a value in a catalog or type its key, and then press Delete to remove it.
delete-about = Cliquez sur une valeur d’un catalogue ou tapez sa clé, puis appuyez sur « Supprimer ».

# send-to = Choose the node to ask
send-to = Choisir le nœud à interroger

# send-to-about = “Send to” chooses the node that receives your next read or write.
send-to-about = « Envoyer à » choisit le nœud qui recevra votre prochaine lecture ou écriture.

# speed = Speed
speed = Vitesse

# speed-about = This menu sets how fast the run plays, and how far one step goes.
speed-about = Ce menu règle la vitesse de l’exécution et la longueur d’une étape.

# run-menu = Number of nodes
run-menu = Nombre de nœuds

# run-menu-about = This menu adds a node, or starts a new run with another number of nodes, another system or another random seed.
run-menu-about = Ce menu ajoute un nœud, ou repart à zéro avec un autre nombre de nœuds, un autre système ou une autre graine.

# tools = Console and tools
tools = Console et outils

# tools-about = This button opens a console for commands, and tools for faults, events and details.
tools-about = Ce bouton ouvre une console pour les commandes, et des outils pour les pannes, les événements et les détails.

# station = A role
station = Un rôle

# station-about = Each box stands for one role, and holds the nodes that have it now. A node moves to another box when its role changes.
station-about = Chaque case représente un rôle et contient les nœuds qui l’ont en ce moment. Un nœud change de case quand il change de rôle.

# configuration = Membership entry
configuration = Entrée de composition

# configuration-about = A round entry changes which nodes belong to the cluster, and so how many make a majority.
configuration-about = Une entrée ronde change les nœuds qui font partie du cluster, et donc combien il en faut pour une majorité.

# program-node = A node that runs your program
program-node = Un nœud qui exécute votre programme

# program-node-about = Each circle is one process of your program, and a click crashes or restarts it. In a broadcast, its colour and number tell whether and when it received the message.
program-node-about = Chaque cercle est un processus de votre programme, et un clic le tue ou le relance. Lors d’une diffusion, sa couleur et son nombre disent s’il a reçu le message, et quand.

# service = Service
service = Service

# service-about = A service is a store that Glassraft provides for your program, such as lin-kv. Your nodes use it by sending it messages.
service-about = Un service est un stockage que Glassraft fournit à votre programme, comme lin-kv. Vos nœuds l’utilisent en lui envoyant des messages.

# neighbours = Link between two programs
neighbours = Lien entre deux programmes

# neighbours-about = A solid line joins two neighbours, and a dashed one joins other nodes that have exchanged messages. In a broadcast, its width and number show how many messages it carries.
neighbours-about = Un trait plein relie deux voisins, et un trait pointillé d’autres nœuds qui ont échangé des messages. Lors d’une diffusion, son épaisseur et son nombre indiquent combien de messages il porte.

# program-message = Your program's message
program-message = Message de votre programme

# program-message-about = A dot is a request that one of your nodes has sent, and a ring is a reply.
program-message-about = Un point est une requête envoyée par l’un de vos nœuds, et un anneau est une réponse.

# stray = Message to nobody
stray = Message sans destinataire

# stray-about = Your program has sent this message to a receiver that does not exist, so it never arrives.
stray-about = Votre programme a envoyé ce message à un destinataire qui n’existe pas ; il n’arrive donc jamais.

# program-end = A program that has ended
program-end = Un programme terminé

# program-end-about = These lines say how your program has ended on this node.
program-end-about = Ces lignes disent comment votre programme s’est terminé sur ce nœud.

# piece = A message as a piece of log
piece = Un message comme morceau de journal

# piece-about = The message waits above its receiver, and begins with the term of the entry that the receiver has to compare with its own. A green sign says that this check succeeds, and a red one that it fails.
piece-about = Le message attend au-dessus de son destinataire et commence par le mandat de l’entrée que celui-ci doit comparer à la sienne. Un signe vert indique que la vérification réussit, un signe rouge qu’elle échoue.

# phase = Phase
phase = Phase

# phase-about = The bands divide what has happened last into the phases that the panel lists. The present one is bright.
phase-about = Les bandes divisent ce qui vient de se passer selon les phases que liste le panneau. La phase en cours est mise en évidence.
