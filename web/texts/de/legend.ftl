# etcd = etcd
etcd = etcd

# etcd-about = etcd keeps copies of one catalog on several computers, so that it can do without one of them. In technical terms, it is a key-value store that replicates its data with Raft.
etcd-about = etcd hält Kopien eines Katalogs auf mehreren Rechnern, damit einer davon ausfallen darf. Fachlich gesagt ist es ein Key-Value-Store, der seine Daten mit Raft repliziert.

# etcd-forms = etcd
etcd-forms = etcd

# raft = Raft
raft = Raft

# raft-about = Raft is a consensus algorithm, a set of rules by which computers agree on the order of all changes. They elect a leader, and a change counts once the leader knows that most of them have it.
raft-about = Raft ist ein Konsensalgorithmus, nach dessen Regeln sich Rechner auf die Reihenfolge aller Änderungen einigen. Sie wählen einen Leader, und eine Änderung gilt, sobald er weiß, dass die meisten sie haben.

# raft-forms = Raft
raft-forms = Raft

# majority = Majority
majority = Mehrheit

# majority-about = A majority, or quorum, is more than half of the voting members, such as three of five. Any two majorities have a node in common, so they cannot decide differently.
majority-about = Eine Mehrheit, auch Quorum genannt, ist mehr als die Hälfte der Stimmberechtigten, etwa drei von fünf. Zwei Mehrheiten haben stets einen Knoten gemeinsam und können daher nicht verschieden entscheiden.

# majority-forms = majority, majorities, quorum
majority-forms = Mehrheit, Mehrheiten, Quorum

# committed = Committed
committed = Committet

# committed-about = A committed entry is guaranteed to be in every future leader's log, so it is final. The leader commits a new entry once a majority has stored it.
committed-about = Ein committeter Eintrag steht garantiert im Log jedes künftigen Leaders, ist also endgültig. Der Leader committet einen neuen Eintrag, sobald eine Mehrheit ihn gespeichert hat.

# committed-forms = commit, commits, committed
committed-forms = Commit, committen, committet, committete, committeten, committeter

# node = Node
node = Knoten

# node-about = A node is one participant in a cluster, the group of computers that keep the same data, like one of several librarians. They are called n1, n2 and so on, and a click on one crashes or restarts it.
node-about = Ein Knoten gehört zu einem Cluster, einer Gruppe von Rechnern mit denselben Daten, wie einer von mehreren Bibliothekaren. Die Knoten heißen n1, n2 und so weiter; ein Klick lässt einen abstürzen oder neu starten.

# node-forms = node, nodes, cluster
node-forms = Knoten, Knotens, Cluster, Clusters

# leader = Leader
leader = Leader

# leader-about = The leader is the node that decides the order of writes, like a head librarian. It wears the crown, and if it fails, a majority can elect another.
leader-about = Der Leader ist der Knoten, der die Reihenfolge der Writes festlegt, wie der Leiter einer Bibliothek. Er trägt die Krone, und fällt er aus, kann eine Mehrheit einen anderen wählen.

# leader-forms = leader, leaders
leader-forms = Leader, Leaders, Leadern

# follower = Follower
follower = Follower

# follower-about = A follower is a node that takes its entries from the leader, like an assistant who copies the head librarian's changes.
follower-about = Ein Follower ist ein Knoten, der seine Einträge vom Leader übernimmt, wie ein Assistent, der die Änderungen des Leiters abschreibt.

# follower-forms = follower, followers
follower-forms = Follower, Followers, Followern

# primary = Primary (Redis)
primary = Primary (Redis)

# primary-about = The primary is the Redis server that executes writes. It passes each change on to its replicas, but answers its client without waiting for them.
primary-about = Der Primary ist der Redis-Server, der Writes ausführt. Er gibt jede Änderung an seine Replikate weiter, antwortet seinem Client aber, ohne auf sie zu warten.

# redis-replica = Replica (Redis)
redis-replica = Replikat (Redis)

# redis-replica-about = In Redis, a replica keeps a copy of the primary's data, which can lag behind. If the primary fails, the sentinels that watch it promote one of the replicas.
redis-replica-about = In Redis hält ein Replikat eine Kopie der Daten des Primarys, die hinterherhinken kann. Fällt der Primary aus, befördern die Sentinels, die ihn überwachen, eines der Replikate.

# looking = Looking for a leader (ZooKeeper)
looking = Auf Leader-Suche (ZooKeeper)

# looking-about = This ZooKeeper server has no leader, so it serves no clients and exchanges votes with the others until a majority agrees on one.
looking-about = Dieser ZooKeeper-Server hat keinen Leader. Daher bedient er keine Clients und tauscht mit den anderen Stimmen aus, bis sich eine Mehrheit auf einen Leader einigt.

# candidate = Candidate
candidate = Kandidat

# candidate-about = A candidate is a node that is asking for votes to become leader. It wins if a majority votes for it.
candidate-about = Ein Kandidat ist ein Knoten, der um Stimmen bittet, um Leader zu werden. Er gewinnt, wenn eine Mehrheit für ihn stimmt.

# candidate-forms = candidate, candidates
candidate-forms = Kandidat, Kandidaten, kandidiert, kandidieren

# pre-vote = PreVote
pre-vote = PreVote

# pre-vote-about = PreVote means asking whether one could win before starting an election. A node that is doing so is a pre-candidate.
pre-vote-about = Mit PreVote fragt ein Knoten vor einer Wahl, ob er gewinnen könnte. Währenddessen ist er Vorkandidat.

# pre-vote-forms = PreVote
pre-vote-forms = PreVote

# learner = Learner
learner = Learner

# learner-about = A learner is a non-voting member, which receives the log but does not count towards a majority.
learner-about = Ein Learner ist ein Mitglied ohne Stimmrecht: Er erhält das Log, zählt aber für keine Mehrheit.

# learner-forms = learner, learners
learner-forms = Learner, Learners

# outdated = Outdated leader
outdated = Veralteter Leader

# outdated-about = This node still believes that it leads, because it has not heard of the later term that others have entered.
outdated-about = Dieser Knoten hält sich noch für den Leader, weil er nichts vom späteren Term weiß, in dem andere schon sind.

# paused = Paused node
paused = Pausierter Knoten

# paused-about = A paused node does nothing, but it keeps its memory and continues where it stopped when you resume it.
paused-about = Ein pausierter Knoten tut nichts, behält aber seinen RAM und macht an derselben Stelle weiter, wenn du ihn weiterlaufen lässt.

# crashed = Crashed node
crashed = Abgestürzter Knoten

# crashed-about = A crashed node has stopped, and has lost everything that was not on its disk. Click it to restart it.
crashed-about = Ein abgestürzter Knoten steht still und hat alles verloren, was nicht auf seiner Platte war. Ein Klick startet ihn neu.

# term = Term
term = Term

# term-about = A term is a numbered period that begins with an election and has at most one leader. A higher number tells a node that its own knowledge is out of date.
term-about = Ein Term ist ein nummerierter Zeitraum, der mit einer Wahl beginnt und höchstens einen Leader hat. An einer höheren Nummer erkennt ein Knoten, dass sein Wissen veraltet ist.

# term-forms = term, terms
term-forms = Term, Terms

# timer = Election timer
timer = Election-Timer

# timer-about = The ring shows the election timeout, which is how long a follower waits without hearing from a leader before it becomes a candidate for the post. It fills as that time passes, and starts again whenever the leader gets in touch.
timer-about = Der Ring zeigt den Election-Timeout, also wie lange ein Follower ohne Nachricht eines Leaders wartet, bevor er kandidiert. Er füllt sich in dieser Zeit und beginnt von vorn, wenn sich der Leader meldet.

# timer-forms = timer, timers, election timeout
timer-forms = Timer, Election-Timer, Election-Timeout, Election-Timeouts

# sentinel-timer = A sentinel's wait (Redis)
sentinel-timer = Wartezeit eines Sentinels (Redis)

# sentinel-timer-about = Each Redis node has a sentinel, a program that watches the primary. The ring fills while the primary is silent, and once it is full, this sentinel regards the primary as down.
sentinel-timer-about = Jeder Redis-Knoten hat einen Sentinel, ein Programm, das den Primary überwacht. Der Ring füllt sich, solange der Primary schweigt, und sobald er voll ist, hält dieser Sentinel den Primary für ausgefallen.

# silence-timer = A follower's wait (ZooKeeper)
silence-timer = Wartezeit eines Followers (ZooKeeper)

# silence-timer-about = The ring fills while a ZooKeeper follower hears nothing from its leader. Once it is full, the follower gives up and looks for another leader.
silence-timer-about = Der Ring füllt sich, solange ein ZooKeeper-Follower nichts von seinem Leader hört. Sobald der Ring voll ist, gibt der Follower auf und sucht einen anderen Leader.

# votes = Votes
votes = Stimmen

# votes-about = The meter counts the votes that a candidate has received, and its bar marks a majority. Each node votes at most once per term.
votes-about = Die Anzeige zählt die Stimmen eines Kandidaten, und ihr Strich markiert die Mehrheit. Jeder Knoten stimmt pro Term höchstens einmal ab.

# refused-vote = Refused vote
refused-vote = Verweigerte Stimme

# refused-vote-about = This node has refused a candidate its vote, because its own log is more up-to-date. Frames mark the last entries that it has compared.
refused-vote-about = Dieser Knoten hat einem Kandidaten seine Stimme verweigert, weil sein eigenes Log aktueller ist. Rahmen markieren die letzten Einträge, die er verglichen hat.

# acknowledgements = The leader's count
acknowledgements = Zählung des Leaders

# acknowledgements-about = The meter counts the nodes that have confirmed an entry or a read, including the leader, and its bar marks a majority. It turns green when the leader can go ahead.
acknowledgements-about = Die Anzeige zählt die Knoten, die einen Eintrag oder Read bestätigt haben, samt Leader, und ihr Strich markiert die Mehrheit. Sie wird grün, wenn der Leader fortfahren kann.

# faulty = Faulty disk or clock
faulty = Fehlerhafte Platte oder Uhr

# faulty-about = This label says what is wrong with the node's computer. A slow disk takes longer to store a change, a full one cannot store it at all, and a drifting clock makes timers run too fast or too slowly.
faulty-about = Diese Beschriftung sagt, was mit dem Rechner des Knotens nicht stimmt. Eine langsame Platte braucht länger, um eine Änderung zu speichern, eine volle kann sie gar nicht speichern, und eine driftende Uhr lässt Timer zu schnell oder zu langsam laufen.

# client = Client
client = Client

# client-about = A client is a program that reads or writes data, like a reader at the library's desk, and a click on an idle one opens its form. Its box shows the answer or that it is waiting for one, and a wire leads to the node that it has asked.
client-about = Ein Client ist ein Programm, das Daten liest oder schreibt, wie ein Leser am Pult der Bibliothek, und ein Klick auf einen untätigen öffnet sein Formular. Sein Kasten zeigt die Antwort oder dass er darauf wartet, und eine Leitung führt zum gefragten Knoten.

# client-forms = client, clients
client-forms = Client, Clients

# node-menu = A node's menu
node-menu = Menü eines Knotens

# node-menu-about = A click on the three dots shows a node's state and more things to do with it, such as pausing it or cutting it off.
node-menu-about = Ein Klick auf die drei Punkte zeigt den Zustand eines Knotens und was du sonst mit ihm tun kannst, etwa ihn anhalten oder abschneiden.

# messages = Wires and messages
messages = Leitungen und Nachrichten

# messages-about = The wires are network connections, and each arrow on a wire is a message that points at its receiver, filled for a request and hollow for a reply. A node learns about the others only from these messages.
messages-about = Die Leitungen sind Netzverbindungen, und jeder Pfeil darauf ist eine Nachricht, die auf ihren Empfänger zeigt: gefüllt als Anfrage, hohl als Antwort. Nur aus diesen Nachrichten erfährt ein Knoten etwas über die anderen.

# heartbeat = Heartbeat
heartbeat = Heartbeat

# heartbeat-about = A heartbeat is the leader's regular message that keeps followers from starting an election. Like its reply, and like any message that no longer matters, it is a small mark without a label.
heartbeat-about = Ein Heartbeat ist die regelmäßige Nachricht des Leaders, die Follower von einer Wahl abhält. Wie seine Antwort und jede bedeutungslos gewordene Nachricht ist er ein kleines Zeichen ohne Beschriftung.

# heartbeat-in-consul = A heartbeat is the leader's regular message that keeps followers from starting an election. In Consul, the small marks without a label can also be gossip.
heartbeat-in-consul = Ein Heartbeat ist die regelmäßige Nachricht des Leaders, die Follower von einer Wahl abhält. In Consul können die kleinen Zeichen ohne Beschriftung auch Gossip sein.

# heartbeat-forms = heartbeat, heartbeats
heartbeat-forms = Heartbeat, Heartbeats

# append = AppendEntries
append = AppendEntries

# append-about = AppendEntries is the message with which a leader replicates entries, which means that it sends copies of them to a follower.
append-about = AppendEntries ist die Nachricht, mit der ein Leader Einträge repliziert, also Kopien davon an einen Follower schickt.

# append-forms = AppendEntries, replicate, replicates, replicated
append-forms = AppendEntries, replizieren, repliziert

# acknowledgement = Acknowledgement
acknowledgement = Bestätigung

# acknowledgement-about = To acknowledge is to report success, as a follower does after storing an entry.
acknowledgement-about = Bestätigen heißt Erfolg melden, wie es ein Follower tut, nachdem er einen Eintrag gespeichert hat.

# acknowledgement-forms = acknowledge, acknowledges, acknowledged, acknowledgement, acknowledgements
acknowledgement-forms = bestätigen, bestätigt, bestätigte, bestätigten, bestätigter, Bestätigung, Bestätigungen

# commit-notice = News of a commit
commit-notice = Commit-Meldung

# commit-notice-about = This message tells a follower that more entries are committed, so that it can apply them to its catalog.
commit-notice-about = Diese Nachricht sagt einem Follower, dass weitere Einträge committet sind, sodass er sie auf seinen Katalog anwenden kann.

# vote-request = RequestVote
vote-request = RequestVote

# vote-request-about = RequestVote is the message with which a candidate asks for a vote, and the reply grants or refuses it.
vote-request-about = RequestVote ist die Nachricht, mit der ein Kandidat um eine Stimme bittet. Die Antwort gewährt oder verweigert sie.

# vote-request-forms = RequestVote
vote-request-forms = RequestVote

# refusal = Refusal
refusal = Ablehnung

# refusal-about = This reply says no, for example because the node has voted for another candidate or lacks an earlier entry.
refusal-about = Diese Antwort ist ein Nein, etwa weil der Knoten für einen anderen Kandidaten gestimmt hat oder ihm ein früherer Eintrag fehlt.

# proposal = Proposal
proposal = Vorschlag

# proposal-about = A proposal is a client's write that a follower forwards, because only the leader may add it to the log.
proposal-about = Ein Vorschlag ist der Write eines Clients, den ein Follower weiterleitet, weil nur der Leader ihn ins Log aufnehmen darf.

# read-index = Question to the leader
read-index = Frage an den Leader

# read-index-about = Before it answers a read, a follower asks the leader how far the log is committed, which is called ReadIndex. Questions about leases go to the leader too.
read-index-about = Bevor ein Follower einen Read beantwortet, fragt er den Leader, wie weit das Log committet ist; das heißt ReadIndex. Auch Fragen zu Leases gehen an den Leader.

# read-index-forms = ReadIndex
read-index-forms = ReadIndex, Read-Index

# outside-raft = Gossip and calls (Consul)
outside-raft = Gossip und Aufrufe (Consul)

# outside-raft-about = This message is not part of Raft. Consul's servers also gossip to detect failures, and forward whole reads and writes to the leader, which sends back the result.
outside-raft-about = Diese Nachricht gehört nicht zu Raft. Consuls Server erkennen Ausfälle auch per Gossip und leiten ganze Reads und Writes an den Leader weiter, der das Ergebnis zurückschickt.

# lost = Lost message
lost = Verlorene Nachricht

# lost-about = This message does not arrive, for example because its receiver is down.
lost-about = Diese Nachricht kommt nicht an, etwa weil ihr Empfänger ausgefallen ist.

# flagged = Held, delayed or duplicated message
flagged = Festgehaltene, verzögerte oder doppelte Nachricht

# flagged-about = Two bars mark a message that is being held, a clock marks one that is delayed, and a plus sign marks a duplicate.
flagged-about = Zwei Striche markieren eine festgehaltene Nachricht, eine Uhr eine verzögerte und ein Plus ein Duplikat.

# queue = Waiting messages
queue = Wartende Nachrichten

# queue-about = These messages have reached a paused node, which will handle them when it resumes.
queue-about = Diese Nachrichten haben einen pausierten Knoten erreicht, der sie bearbeitet, sobald er weiterläuft.

# changed-link = Changed link
changed-link = Geänderte Verbindung

# changed-link-about = This connection has its own settings, so it may be slower or lose more messages than the others.
changed-link-about = Diese Verbindung hat eigene Einstellungen, kann also langsamer sein oder mehr Nachrichten verlieren als die anderen.

# cut-link = Cut link
cut-link = Getrennte Verbindung

# cut-link-about = This connection is broken in both directions, or in that of the arrow, so messages are lost on it. Click a wire to cut, slow or repair it.
cut-link-about = Diese Verbindung ist in beiden Richtungen oder in der des Pfeils unterbrochen, sodass Nachrichten verloren gehen. Klicke auf eine Leitung, um sie zu trennen, zu verlangsamen oder zu reparieren.

# cut-link-over-tcp = This connection is broken in one or both directions. TCP holds its messages back, so they can still arrive once the link is restored.
cut-link-over-tcp = Diese Verbindung ist in einer oder beiden Richtungen unterbrochen. TCP hält ihre Nachrichten zurück, sodass sie noch ankommen können, wenn die Verbindung wiederhergestellt ist.

# partition = Partition
partition = Partition

# partition-about = A partition is a network fault that separates groups of nodes, so that they cannot hear each other. Drag a node away from the others to make one.
partition-about = Eine Partition ist ein Netzfehler, der Gruppen von Knoten trennt, sodass sie einander nicht hören. Zieh einen Knoten von den anderen weg, um eine zu erzeugen.

# partition-forms = partition, partitioned
partition-forms = Partition, Partitionen

# log = Log
log = Log

# log-about = The log is a node's numbered list of entries, one for each change, in the order that the leader chose. It is the history, whereas the catalog holds the result.
log-about = Das Log eines Knotens ist seine nummerierte Liste von Einträgen, einer je Änderung, in der Reihenfolge des Leaders. Es enthält den Verlauf, der Katalog dagegen das Ergebnis.

# log-forms = log, logs
log-forms = Log, Logs

# index = Index
index = Index

# index-about = The index is the position of an entry in the log, counted from 1.
index-about = Der Index ist die Position eines Eintrags im Log, ab 1 gezählt.

# index-forms = index
index-forms = Index

# entry = Entry
entry = Eintrag

# entry-about = An entry records one change, such as /shelf/4←dune, which puts dune on shelf 4. Its box is filled once this node knows that it is committed, which means final.
entry-about = Ein Eintrag hält eine Änderung fest, etwa /shelf/4←dune, was dune in Regal 4 stellt. Sein Kästchen ist gefüllt, sobald dieser Knoten weiß, dass der Eintrag committet, also endgültig ist.

# entry-forms = entry, entries, appends
entry-forms = Eintrag, Eintrags, Einträge, Einträgen

# entry-term = An entry's term
entry-term = Term eines Eintrags

# entry-term-about = The label t1 means that the leader of term 1, the period that began with the first election, created the entry. Each term has its own colour.
entry-term-about = t1 bedeutet, dass der Eintrag vom Leader von Term 1 stammt, dem Zeitraum, der mit der ersten Wahl begann. Jeder Term hat seine eigene Farbe.

# no-op = No-op entry
no-op = No-op-Eintrag

# no-op-about = A no-op, short for “no operation”, is an entry without a command, so it changes no data. Every new leader adds one to its log, in order to settle what earlier leaders have left unfinished.
no-op-about = Ein No-op, kurz für „no operation“, ist ein Eintrag ohne Befehl und ändert daher keine Daten. Jeder neue Leader fügt seinem Log einen hinzu, um abzuschließen, was frühere Leader offen ließen.

# no-op-in-paper = A no-op, short for “no operation”, is an entry without a command, so it changes no data. In the paper's Raft, a new leader adds one only if that option is switched on.
no-op-in-paper = Ein No-op, kurz für „no operation“, ist ein Eintrag ohne Befehl und ändert daher keine Daten. Im Raft des Papers hängt ein neuer Leader nur dann einen an, wenn diese Option eingeschaltet ist.

# no-op-forms = no-op
no-op-forms = No-op, No-op-Eintrag

# uncommitted = Entry that is not yet committed
uncommitted = Noch nicht committeter Eintrag

# uncommitted-about = An entry is only outlined until this node learns that it is committed. Before that, the node does not apply it to its catalog.
uncommitted-about = Ein Eintrag ist nur umrandet, bis dieser Knoten von seinem Commit erfährt. Vorher wendet der Knoten ihn nicht auf seinen Katalog an.

# uncommitted-in-zookeeper = An entry is only outlined until this server learns that it is committed. A ZooKeeper server applies it earlier only while it serves no clients.
uncommitted-in-zookeeper = Ein Eintrag ist nur umrandet, bis dieser Server von seinem Commit erfährt. Vorher wendet ein ZooKeeper-Server ihn nur an, während er keine Clients bedient.

# unsynced = Entry that is not yet on disk
unsynced = Eintrag, der noch nicht auf der Platte ist

# unsynced-about = A hatched entry is only in the node's memory, so a crash would erase it.
unsynced-about = Ein schraffierter Eintrag liegt nur im RAM des Knotens, ein Absturz würde ihn also löschen.

# doomed = Conflicting entry
doomed = Widersprechender Eintrag

# doomed-about = This entry disagrees with the leader's log, so the node deletes it when the leader's entries arrive.
doomed-about = Dieser Eintrag widerspricht dem Log des Leaders, daher löscht ihn der Knoten, wenn die Einträge des Leaders ankommen.

# missing = Empty place
missing = Leerer Platz

# missing-about = This node has no entry at this position yet.
missing-about = Dieser Knoten hat an dieser Position noch keinen Eintrag.

# folded = Several entries
folded = Zusammengefasste Einträge

# folded-about = Several entries are folded into one box to save room.
folded-about = Mehrere Einträge sind in einem Kästchen zusammengefasst, um Platz zu sparen.

# snapshot = Snapshot
snapshot = Snapshot

# snapshot-about = A snapshot is a saved catalog that replaces the start of a log, so that the log does not grow for ever.
snapshot-about = Ein Snapshot ist ein gespeicherter Katalog, der den Anfang eines Logs ersetzt, damit es nicht endlos wächst.

# snapshot-forms = snapshot, snapshots
snapshot-forms = Snapshot, Snapshots

# subject = Highlighted entry or node
subject = Hervorgehobener Eintrag oder Knoten

# subject-about = The entry that the text is about has a bold index, and a strong colour unless it is dashed. A frame marks the entries that a node is comparing, and a thick outline the nodes that the caption of a paused run names.
subject-about = Der Eintrag, von dem der Text handelt, hat einen fetten Index und eine kräftige Farbe, sofern er nicht gestrichelt ist. Ein Rahmen markiert die Einträge, die ein Knoten vergleicht. Während der Lauf angehalten ist, hat jeder Knoten, den der Text nennt, einen dicken Rand.

# applied = Last applied entry
applied = Zuletzt angewendeter Eintrag

# applied-about = While committed entries are waiting, a small arrow marks the last entry whose change this node has made in its catalog. In Raft's words, to apply is to execute a committed entry on the catalog.
applied-about = Solange committete Einträge warten, markiert ein kleiner Pfeil den letzten Eintrag, dessen Änderung dieser Knoten in seinem Katalog vorgenommen hat. In Raft heißt das, einen committeten Eintrag anzuwenden.

# applied-in-zookeeper = The small arrow marks the last committed entry whose change this server has made in its catalog.
applied-in-zookeeper = Der kleine Pfeil markiert den letzten committeten Eintrag, dessen Änderung dieser Server in seinem Katalog vorgenommen hat.

# applied-forms = apply, applies, applied
applied-forms = anwenden, anwendet, angewendet, anzuwenden, wendet

# catalog = Catalog
catalog = Katalog

# catalog-about = The catalog is the key-value store that each node builds from its log. It says what is on each shelf now, and every node has its own copy.
catalog-about = Der Katalog ist der Key-Value-Store, den jeder Knoten aus seinem Log aufbaut. Er sagt, was jetzt in jedem Regal steht, und jeder Knoten hat seine eigene Kopie.

# catalog-forms = catalog, catalogs
catalog-forms = Katalog, Katalogs, Kataloge, Katalogen

# key = Key
key = Schlüssel

# key-about = A key is the name under which a value is stored, such as the shelf /shelf/4.
key-about = Ein Schlüssel ist der Name, unter dem ein Wert gespeichert ist, etwa das Regal /shelf/4.

# value = Value
value = Wert

# value-about = A value is what is stored under a key, such as the book title dune. Click it to read, replace or delete it at this node.
value-about = Ein Wert ist das, was unter einem Schlüssel gespeichert ist, etwa der Buchtitel dune. Klick ihn an, um ihn bei diesem Knoten zu lesen, zu ersetzen oder zu löschen.

# source = Where a value comes from
source = Herkunft eines Werts

# source-about = A number such as #2 names the entry that wrote the value.
source-about = Eine Nummer wie #2 nennt den Eintrag im Log, der den Wert geschrieben hat.

# newest = Newest value
newest = Neuester Wert

# newest-about = This node already has the newest value, which some other nodes still lack.
newest-about = Dieser Knoten hat schon den neuesten Wert, der manchen anderen noch fehlt.

# stale = Stale value
stale = Veralteter Wert

# stale-about = A stale value is out of date, because another node has already replaced it.
stale-about = Ein veralteter Wert ist überholt, weil ein anderer Knoten ihn schon ersetzt hat.

# stale-forms = stale
stale-forms = veraltet, veraltete, veralteten, veralteter, Stale Read

# lease = Lease
lease = Lease

# lease-about = A lease deletes its keys unless a client renews it within its time to live.
lease-about = Eine Lease löscht ihre Schlüssel, wenn kein Client sie innerhalb ihrer Lebensdauer verlängert.

# lease-forms = lease, leases
lease-forms = Lease, Leases

# timeline = Timeline
timeline = Zeitleiste

# timeline-about = The timeline shows who has led the cluster, in simulated seconds, and the upright line is the moment that you see. Click or drag on it to go back in time.
timeline-about = Die Zeitleiste zeigt in simulierten Sekunden, wer den Cluster geführt hat, und die senkrechte Linie ist der Moment, den du siehst. Klick oder zieh darauf, um in der Zeit zurückzugehen.

# election = Election
election = Wahl

# election-about = In an election, a node asks the others to make it their leader. The timeline shows elections in purple, and other times without a leader in grey.
election-about = Bei einer Wahl bittet ein Knoten die anderen, ihn zum Leader zu machen. Die Zeitleiste zeigt Wahlen violett und andere Zeiten ohne Leader grau.

# election-forms = election, elections, elect, elects, elected
election-forms = Wahl, Wahlen

# milestone = Marks on the timeline
milestone = Marken auf der Zeitleiste

# milestone-about = These mark important moments, such as a new leader (♛), a successful write (✓) or a crash (✕).
milestone-about = Sie markieren wichtige Momente, etwa einen neuen Leader (♛), einen gelungenen Write (✓) oder einen Absturz (✕).

# next-index = nextIndex
next-index = nextIndex

# next-index-about = The triangle marks nextIndex, the index of the next entry that the leader will send to this follower.
next-index-about = Das Dreieck markiert nextIndex, den Index des nächsten Eintrags, den der Leader diesem Follower schickt.

# match-index = matchIndex
match-index = matchIndex

# match-index-about = The bar ends at matchIndex, the highest index up to which the leader knows that a follower's log matches its own.
match-index-about = Der Balken endet bei matchIndex, den höchsten Index, bis zu dem das Log eines Followers nach Kenntnis des Leaders mit dessen Log übereinstimmt.

# variables = A node's variables
variables = Variablen eines Knotens

# variables-about = currentTerm is the latest term that a node has seen, and votedFor is its vote in that term. commitIndex is the last entry that it knows to be committed, and lastApplied is the last that it has applied.
variables-about = currentTerm ist der höchste Term, den ein Knoten gesehen hat, und votedFor seine Stimme darin. commitIndex ist der letzte Eintrag, von dessen Commit er weiß, und lastApplied der letzte, den er angewendet hat.

# arrival = Message just received
arrival = Eben empfangene Nachricht

# arrival-about = The arrow leads from the sender to the receiver of the message that this step is about.
arrival-about = Der Pfeil führt vom Absender zum Empfänger der Nachricht, um die es in diesem Schritt geht.

# lane = A node's line
lane = Linie eines Knotens

# lane-about = Each node has a line on which time runs from left to right. Its colour shows the node's role, and it is thin while the node is down.
lane-about = Jeder Knoten hat eine Linie, auf der die Zeit von links nach rechts läuft. Ihre Farbe zeigt seine Rolle, und sie ist dünn, solange er aus ist.

# arrow = Message
arrow = Nachricht

# arrow-about = An arrow leads from the moment at which a message is sent to the moment at which it arrives. It ends in a dot while the message is on its way.
arrow-about = Ein Pfeil führt vom Absenden einer Nachricht zu ihrer Ankunft. Solange sie unterwegs ist, endet er in einem Punkt.

# current-step = Current step
current-step = Aktueller Schritt

# current-step-about = The ring marks the event that the caption is about.
current-step-about = Der Ring markiert das Ereignis, von dem der Text handelt.

# wait = Long wait
wait = Lange Wartezeit

# wait-about = Little happens during this time, so the diagram shortens it.
wait-about = In dieser Zeit geschieht wenig, daher kürzt das Diagramm sie ab.

# network-change = Change in the network
network-change = Änderung im Netz

# network-change-about = At this moment, links are cut or restored.
network-change-about = In diesem Moment werden Verbindungen getrennt oder repariert.

# transition = Change of role
transition = Rollenwechsel

# transition-about = Each arrow says what makes a node change from one role to another.
transition-about = Jeder Pfeil sagt, was einen Knoten von einer Rolle zur anderen bringt.

# views = The four views
views = Die vier Ansichten

# views-about = You can watch the same run in other ways. Logs puts the logs below each other, Sequence draws the messages over time, and Roles shows how a node becomes the leader.
views-about = Du kannst denselben Lauf auch anders betrachten. Logs stellt die Logs untereinander, Sequenz zeichnet die Nachrichten über die Zeit, und Rollen zeigt, wie ein Knoten Leader wird.

# form = Add or change a book
form = Buch hinzufügen oder ändern

# form-about = Type a key, such as a shelf, and your own value, such as a title, and then press Add. If the key exists already, the button replaces its value.
form-about = Gib einen Schlüssel ein, etwa ein Regal, und deinen Wert, etwa einen Titel, und drücke „Anlegen“. Gibt es den Schlüssel schon, ersetzt die Schaltfläche seinen Wert.

# read = Read a value
read = Wert lesen

# read-about = Click a value in a catalog or type its key, and then press Read to look it up.
read-about = Klick einen Wert im Katalog an oder gib seinen Schlüssel ein, und drücke dann „Lesen“.

# delete = Delete a key
delete = Schlüssel löschen

# delete-about = Click a value in a catalog or type its key, and then press Delete to remove it.
delete-about = Klick einen Wert im Katalog an oder gib seinen Schlüssel ein, und drücke dann „Löschen“.

# send-to = Choose the node to ask
send-to = Knoten für Anfragen auswählen

# send-to-about = “Send to” chooses the node that receives your next read or write.
send-to-about = „Senden an“ bestimmt den Knoten, der deinen nächsten Read oder Write erhält.

# speed = Speed
speed = Tempo

# speed-about = This menu sets how fast the run plays, and how far one step goes.
speed-about = Dieses Menü bestimmt, wie schnell der Lauf abgespielt wird und wie weit ein Schritt reicht.

# run-menu = Number of nodes
run-menu = Anzahl der Knoten

# run-menu-about = This menu adds a node, or starts a new run with another number of nodes, another system or another random seed.
run-menu-about = Dieses Menü fügt einen Knoten hinzu oder beginnt einen neuen Lauf mit anderer Knotenzahl, anderem System oder anderem Seed.

# tools = Console and tools
tools = Konsole und Tools

# tools-about = This button opens a console for commands, and tools for faults, events and details.
tools-about = Diese Schaltfläche öffnet eine Konsole für Befehle sowie Tools für Fehler, Ereignisse und Details.

# station = A role
station = Eine Rolle

# station-about = Each box stands for one role, and holds the nodes that have it now. A node moves to another box when its role changes.
station-about = Jeder Kasten steht für eine Rolle und enthält die Knoten, die sie gerade haben. Wechselt ein Knoten die Rolle, wandert er in einen anderen Kasten.

# configuration = Membership entry
configuration = Mitgliedschaftseintrag

# configuration-about = A round entry changes which nodes belong to the cluster, and so how many make a majority.
configuration-about = Ein runder Eintrag ändert, welche Knoten zum Cluster gehören, und damit, wie viele eine Mehrheit bilden.

# program-node = A node that runs your program
program-node = Ein Knoten mit deinem Programm

# program-node-about = Each circle is one process of your program, and a click crashes or restarts it. In a broadcast, its colour and number tell whether and when it received the message.
program-node-about = Jeder Kreis ist ein Prozess deines Programms, und ein Klick lässt ihn abstürzen oder startet ihn neu. Bei einem Broadcast zeigen Farbe und Zahl, ob und wann er die Nachricht erhielt.

# service = Service
service = Dienst

# service-about = A service is a store that Glassraft provides for your program, such as lin-kv. Your nodes use it by sending it messages.
service-about = Ein Dienst ist ein Speicher, den Glassraft deinem Programm bereitstellt, etwa lin-kv. Deine Knoten nutzen ihn, indem sie ihm Nachrichten senden.

# neighbours = Link between two programs
neighbours = Verbindung zwischen zwei Programmen

# neighbours-about = A solid line joins two neighbours, and a dashed one joins other nodes that have exchanged messages. In a broadcast, its width and number show how many messages it carries.
neighbours-about = Eine durchgezogene Linie verbindet zwei Nachbarn, eine gestrichelte andere Knoten, die Nachrichten ausgetauscht haben. Bei einem Broadcast zeigen Breite und Zahl, wie viele Nachrichten sie trägt.

# program-message = Your program's message
program-message = Nachricht deines Programms

# program-message-about = A dot is a request that one of your nodes has sent, and a ring is a reply.
program-message-about = Ein Punkt ist eine Anfrage, die einer deiner Knoten gesendet hat, und ein Ring ist eine Antwort.

# stray = Message to nobody
stray = Nachricht an niemanden

# stray-about = Your program has sent this message to a receiver that does not exist, so it never arrives.
stray-about = Dein Programm hat diese Nachricht an einen Empfänger gesendet, den es nicht gibt. Sie kommt daher nie an.

# program-end = A program that has ended
program-end = Ein beendetes Programm

# program-end-about = These lines say how your program has ended on this node.
program-end-about = Diese Zeilen sagen, wie dein Programm auf diesem Knoten geendet hat.

# piece = A message as a piece of log
piece = Eine Nachricht als Stück eines Logs

# piece-about = The message waits above its receiver, and begins with the term of the entry that the receiver has to compare with its own. A green sign says that this check succeeds, and a red one that it fails.
piece-about = Die Nachricht wartet über ihrem Empfänger und beginnt mit dem Term des Eintrags, den der Empfänger mit seinem eigenen vergleichen muss. Ein grünes Zeichen heißt, dass die Prüfung gelingt, ein rotes, dass sie scheitert.

# phase = Phase
phase = Phase

# phase-about = The bands divide what has happened last into the phases that the panel lists. The present one is bright.
phase-about = Die Streifen teilen das zuletzt Geschehene in die Phasen, die die Seitenleiste auflistet. Die aktuelle Phase ist hell.
