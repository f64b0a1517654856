# What the marks, terms and controls mean. The legend, the explanations in place and the search all read this file.
#
# Each has a name under its id in `#mark=ID`, and a sentence or two under `ID-about`. A term of the glossary repeats the beginning of its
# definition there. `ID-forms` lists the words that lead to it from a caption or a lesson, with all their inflections.
# Other messages, such as `ID-in-consul`, replace the explanation in the systems that work differently.

## Words

etcd = etcd
etcd-about = etcd keeps copies of one catalog on several computers, so that it can do without one of them. In technical terms, it is a key-value store that replicates its data with Raft.
etcd-forms = etcd
raft = Raft
raft-about = Raft is a consensus algorithm, a set of rules by which computers agree on the order of all changes. They elect a leader, and a change counts once the leader knows that most of them have it.
raft-forms = Raft
majority = Majority
majority-about = A majority, or quorum, is more than half of the voting members, such as three of five. Any two majorities have a node in common, so they cannot decide differently.
majority-forms = majority, majorities, quorum
committed = Committed
committed-about = A committed entry is guaranteed to be in every future leader's log, so it is final. The leader commits a new entry once a majority has stored it.
committed-forms = commit, commits, committed

## Nodes

node = Node
node-about = A node is one participant in a cluster, the group of computers that keep the same data, like one of several librarians. They are called n1, n2 and so on, and a click on one crashes or restarts it.
node-forms = node, nodes, cluster
leader = Leader
leader-about = The leader is the node that decides the order of writes, like a head librarian. It wears the crown, and if it fails, a majority can elect another.
leader-forms = leader, leaders
follower = Follower
follower-about = A follower is a node that takes its entries from the leader, like an assistant who copies the head librarian's changes.
follower-forms = follower, followers
primary = Primary (Redis)
primary-about = The primary is the Redis server that executes writes. It passes each change on to its replicas, but answers its client without waiting for them.
redis-replica = Replica (Redis)
redis-replica-about = In Redis, a replica keeps a copy of the primary's data, which can lag behind. If the primary fails, the sentinels that watch it promote one of the replicas.
looking = Looking for a leader (ZooKeeper)
looking-about = This ZooKeeper server has no leader, so it serves no clients and exchanges votes with the others until a majority agrees on one.
candidate = Candidate
candidate-about = A candidate is a node that is asking for votes to become leader. It wins if a majority votes for it.
candidate-forms = candidate, candidates
pre-vote = PreVote
pre-vote-about = PreVote means asking whether one could win before starting an election. A node that is doing so is a pre-candidate.
pre-vote-forms = PreVote
learner = Learner
learner-about = A learner is a non-voting member, which receives the log but does not count towards a majority.
learner-forms = learner, learners
outdated = Outdated leader
outdated-about = This node still believes that it leads, because it has not heard of the later term that others have entered.
paused = Paused node
paused-about = A paused node does nothing, but it keeps its memory and continues where it stopped when you resume it.
crashed = Crashed node
crashed-about = A crashed node has stopped, and has lost everything that was not on its disk. Click it to restart it.
term = Term
term-about = A term is a numbered period that begins with an election and has at most one leader. A higher number tells a node that its own knowledge is out of date.
term-forms = term, terms
timer = Election timer
timer-about = The ring shows the election timeout, which is how long a follower waits without hearing from a leader before it becomes a candidate for the post. It fills as that time passes, and starts again whenever the leader gets in touch.
timer-forms = timer, timers, election timeout
sentinel-timer = A sentinel's wait (Redis)
sentinel-timer-about = Each Redis node has a sentinel, a program that watches the primary. The ring fills while the primary is silent, and once it is full, this sentinel regards the primary as down.
silence-timer = A follower's wait (ZooKeeper)
silence-timer-about = The ring fills while a ZooKeeper follower hears nothing from its leader. Once it is full, the follower gives up and looks for another leader.
votes = Votes
votes-about = The meter counts the votes that a candidate has received, and its bar marks a majority. Each node votes at most once per term.
refused-vote = Refused vote
refused-vote-about = This node has refused a candidate its vote, because its own log is more up-to-date. Frames mark the last entries that it has compared.
acknowledgements = The leader's count
acknowledgements-about = The meter counts the nodes that have confirmed an entry or a read, including the leader, and its bar marks a majority. It turns green when the leader can go ahead.
faulty = Faulty disk or clock
faulty-about = This label says what is wrong with the node's computer. A slow disk takes longer to store a change, a full one cannot store it at all, and a drifting clock makes timers run too fast or too slowly.
client = Client
client-about = A client is a program that reads or writes data, like a reader at the library's desk, and a click on an idle one opens its form. Its box shows the answer or that it is waiting for one, and a wire leads to the node that it has asked.
client-forms = client, clients
node-menu = A node's menu
node-menu-about = A click on the three dots shows a node's state and more things to do with it, such as pausing it or cutting it off.

## Between the nodes

messages = Wires and messages
messages-about = The wires are network connections, and each arrow on a wire is a message that points at its receiver, filled for a request and hollow for a reply. A node learns about the others only from these messages.
heartbeat = Heartbeat
heartbeat-about = A heartbeat is the leader's regular message that keeps followers from starting an election. Like its reply, and like any message that no longer matters, it is a small mark without a label.
heartbeat-in-consul = A heartbeat is the leader's regular message that keeps followers from starting an election. In Consul, the small marks without a label can also be gossip.
heartbeat-forms = heartbeat, heartbeats
append = AppendEntries
append-about = AppendEntries is the message with which a leader replicates entries, which means that it sends copies of them to a follower.
append-forms = AppendEntries, replicate, replicates, replicated
acknowledgement = Acknowledgement
acknowledgement-about = To acknowledge is to report success, as a follower does after storing an entry.
acknowledgement-forms = acknowledge, acknowledges, acknowledged, acknowledgement, acknowledgements
commit-notice = News of a commit
commit-notice-about = This message tells a follower that more entries are committed, so that it can apply them to its catalog.
vote-request = RequestVote
vote-request-about = RequestVote is the message with which a candidate asks for a vote, and the reply grants or refuses it.
vote-request-forms = RequestVote
refusal = Refusal
refusal-about = This reply says no, for example because the node has voted for another candidate or lacks an earlier entry.
proposal = Proposal
proposal-about = A proposal is a client's write that a follower forwards, because only the leader may add it to the log.
read-index = Question to the leader
read-index-about = Before it answers a read, a follower asks the leader how far the log is committed, which is called ReadIndex. Questions about leases go to the leader too.
read-index-forms = ReadIndex
outside-raft = Gossip and calls (Consul)
outside-raft-about = This message is not part of Raft. Consul's servers also gossip to detect failures, and forward whole reads and writes to the leader, which sends back the result.
lost = Lost message
lost-about = This message does not arrive, for example because its receiver is down.
flagged = Held, delayed or duplicated message
flagged-about = Two bars mark a message that is being held, a clock marks one that is delayed, and a plus sign marks a duplicate.
queue = Waiting messages
queue-about = These messages have reached a paused node, which will handle them when it resumes.
changed-link = Changed link
changed-link-about = This connection has its own settings, so it may be slower or lose more messages than the others.
cut-link = Cut link
cut-link-about = This connection is broken in both directions, or in that of the arrow, so messages are lost on it. Click a wire to cut, slow or repair it.
cut-link-over-tcp = This connection is broken in one or both directions. TCP holds its messages back, so they can still arrive once the link is restored.
partition = Partition
partition-about = A partition is a network fault that separates groups of nodes, so that they cannot hear each other. Drag a node away from the others to make one.
partition-forms = partition, partitioned

## Logs

log = Log
log-about = The log is a node's numbered list of entries, one for each change, in the order that the leader chose. It is the history, whereas the catalog holds the result.
log-forms = log, logs
index = Index
index-about = The index is the position of an entry in the log, counted from 1.
index-forms = index
entry = Entry
entry-about = An entry records one change, such as /shelf/4←dune, which puts dune on shelf 4. Its box is filled once this node knows that it is committed, which means final.
entry-forms = entry, entries, appends
entry-term = An entry's term
entry-term-about = The label t1 means that the leader of term 1, the period that began with the first election, created the entry. Each term has its own colour.
no-op = No-op entry
no-op-about = A no-op, short for “no operation”, is an entry without a command, so it changes no data. Every new leader adds one to its log, in order to settle what earlier leaders have left unfinished.
no-op-in-paper = A no-op, short for “no operation”, is an entry without a command, so it changes no data. In the paper's Raft, a new leader adds one only if that option is switched on.
no-op-forms = no-op
uncommitted = Entry that is not yet committed
uncommitted-about = An entry is only outlined until this node learns that it is committed. Before that, the node does not apply it to its catalog.
uncommitted-in-zookeeper = An entry is only outlined until this server learns that it is committed. A ZooKeeper server applies it earlier only while it serves no clients.
unsynced = Entry that is not yet on disk
unsynced-about = A hatched entry is only in the node's memory, so a crash would erase it.
doomed = Conflicting entry
doomed-about = This entry disagrees with the leader's log, so the node deletes it when the leader's entries arrive.
missing = Empty place
missing-about = This node has no entry at this position yet.
folded = Several entries
folded-about = Several entries are folded into one box to save room.
snapshot = Snapshot
snapshot-about = A snapshot is a saved catalog that replaces the start of a log, so that the log does not grow for ever.
snapshot-forms = snapshot, snapshots
subject = Highlighted entry or node
subject-about = The entry that the text is about has a bold index, and a strong colour unless it is dashed. A frame marks the entries that a node is comparing, and a thick outline the nodes that the caption of a paused run names.
applied = Last applied entry
applied-about = While committed entries are waiting, a small arrow marks the last entry whose change this node has made in its catalog. In Raft's words, to apply is to execute a committed entry on the catalog.
applied-in-zookeeper = The small arrow marks the last committed entry whose change this server has made in its catalog.
applied-forms = apply, applies, applied

## Catalogs

catalog = Catalog
catalog-about = The catalog is the key-value store that each node builds from its log. It says what is on each shelf now, and every node has its own copy.
catalog-forms = catalog, catalogs
key = Key
key-about = A key is the name under which a value is stored, such as the shelf /shelf/4.
value = Value
value-about = A value is what is stored under a key, such as the book title dune. Click it to read, replace or delete it at this node.
source = Where a value comes from
source-about = A number such as #2 names the entry that wrote the value.
newest = Newest value
newest-about = This node already has the newest value, which some other nodes still lack.
stale = Stale value
stale-about = A stale value is out of date, because another node has already replaced it.
stale-forms = stale
lease = Lease
lease-about = A lease deletes its keys unless a client renews it within its time to live.
lease-forms = lease, leases

## The timeline

timeline = Timeline
timeline-about = The timeline shows who has led the cluster, in simulated seconds, and the upright line is the moment that you see. Click or drag on it to go back in time.
election = Election
election-about = In an election, a node asks the others to make it their leader. The timeline shows elections in purple, and other times without a leader in grey.
election-forms = election, elections, elect, elects, elected
milestone = Marks on the timeline
milestone-about = These mark important moments, such as a new leader (♛), a successful write (✓) or a crash (✕).

## The other views

next-index = nextIndex
next-index-about = The triangle marks nextIndex, the index of the next entry that the leader will send to this follower.
match-index = matchIndex
match-index-about = The bar ends at matchIndex, the highest index up to which the leader knows that a follower's log matches its own.
variables = A node's variables
variables-about = currentTerm is the latest term that a node has seen, and votedFor is its vote in that term. commitIndex is the last entry that it knows to be committed, and lastApplied is the last that it has applied.
arrival = Message just received
arrival-about = The arrow leads from the sender to the receiver of the message that this step is about.
lane = A node's line
lane-about = Each node has a line on which time runs from left to right. Its colour shows the node's role, and it is thin while the node is down.
arrow = Message
arrow-about = An arrow leads from the moment at which a message is sent to the moment at which it arrives. It ends in a dot while the message is on its way.
current-step = Current step
current-step-about = The ring marks the event that the caption is about.
wait = Long wait
wait-about = Little happens during this time, so the diagram shortens it.
network-change = Change in the network
network-change-about = At this moment, links are cut or restored.
transition = Change of role
transition-about = Each arrow says what makes a node change from one role to another.
views = The four views
views-about = You can watch the same run in other ways. Logs puts the logs below each other, Sequence draws the messages over time, and Roles shows how a node becomes the leader.

## Controls, which only the search points at

form = Add or change a book
form-about = Type a key, such as a shelf, and your own value, such as a title, and then press Add. If the key exists already, the button replaces its value.
read = Read a value
read-about = Click a value in a catalog or type its key, and then press Read to look it up.
delete = Delete a key
delete-about = Click a value in a catalog or type its key, and then press Delete to remove it.
send-to = Choose the node to ask
send-to-about = “Send to” chooses the node that receives your next read or write.
speed = Speed
speed-about = This menu sets how fast the run plays, and how far one step goes.
run-menu = Number of nodes
run-menu-about = This menu adds a node, or starts a new run with another number of nodes, another system or another random seed.
tools = Console and tools
tools-about = This button opens a console for commands, and tools for faults, events and details.

## Roles, members and students' own programs

station = A role
station-about = Each box stands for one role, and holds the nodes that have it now. A node moves to another box when its role changes.
configuration = Membership entry
configuration-about = A round entry changes which nodes belong to the cluster, and so how many make a majority.
program-node = A node that runs your program
program-node-about = Each circle is one process of your program, and a click crashes or restarts it. In a broadcast, its colour and number tell whether and when it received the message.
service = Service
service-about = A service is a store that Glassraft provides for your program, such as lin-kv. Your nodes use it by sending it messages.
neighbours = Link between two programs
neighbours-about = A solid line joins two neighbours, and a dashed one joins other nodes that have exchanged messages. In a broadcast, its width and number show how many messages it carries.
program-message = Your program's message
program-message-about = A dot is a request that one of your nodes has sent, and a ring is a reply.
stray = Message to nobody
stray-about = Your program has sent this message to a receiver that does not exist, so it never arrives.
program-end = A program that has ended
program-end-about = These lines say how your program has ended on this node.
piece = A message as a piece of log
piece-about = The message waits above its receiver, and begins with the term of the entry that the receiver has to compare with its own. A green sign says that this check succeeds, and a red one that it fails.
phase = Phase
phase-about = The bands divide what has happened last into the phases that the panel lists. The present one is bright.
