# etcd = etcd
etcd = etcd

# etcd-about = etcd keeps copies of one catalog on several computers, so that it can do without one of them. In technical terms, it is a key-value store that replicates its data with Raft.
etcd-about = etcd 把同一份目录的副本存在多台电脑上，少了一台也能工作。用术语来说，它是用 Raft 复制数据的键值存储。

# etcd-forms = etcd
etcd-forms = etcd

# raft = Raft
raft = Raft

# raft-about = Raft is a consensus algorithm, a set of rules by which computers agree on the order of all changes. They elect a leader, and a change counts once the leader knows that most of them have it.
raft-about = Raft 是一种共识算法，即让多台电脑就所有变更的顺序达成一致的规则。它们选出领导者，领导者得知多数电脑已有某项变更，该变更才算数。

# raft-forms = Raft
raft-forms = Raft

# majority = Majority
majority = 多数派

# majority-about = A majority, or quorum, is more than half of the voting members, such as three of five. Any two majorities have a node in common, so they cannot decide differently.
majority-about = 多数派（法定人数）指超过一半的投票成员，如五个中的三个。任意两个多数派都有共同的节点，所以不会做出不同的决定。

# majority-forms = majority, majorities, quorum
majority-forms = 多数派, 法定人数, 过半

# committed = Committed
committed = 已提交

# committed-about = A committed entry is guaranteed to be in every future leader's log, so it is final. The leader commits a new entry once a majority has stored it.
committed-about = 已提交的条目必定出现在今后每位领导者的日志中，不会再变。多数派存好新条目后，领导者就提交它。

# committed-forms = commit, commits, committed
committed-forms = 已提交, 提交

# node = Node
node = 节点

# node-about = A node is one participant in a cluster, the group of computers that keep the same data, like one of several librarians. They are called n1, n2 and so on, and a click on one crashes or restarts it.
node-about = 节点是集群（保存相同数据的一组电脑）中的一员，好比一位馆员。它们名为 n1、n2 等，点击可使其崩溃或重启。

# node-forms = node, nodes, cluster
node-forms = 节点, 集群

# leader = Leader
leader = 领导者

# leader-about = The leader is the node that decides the order of writes, like a head librarian. It wears the crown, and if it fails, a majority can elect another.
leader-about = 领导者是决定写入顺序的节点，好比馆长。它戴着王冠；如果它出故障，多数派可以另选一个。

# leader-forms = leader, leaders
leader-forms = 领导者

# follower = Follower
follower = 跟随者

# follower-about = A follower is a node that takes its entries from the leader, like an assistant who copies the head librarian's changes.
follower-about = 跟随者是从领导者接收条目的节点，好比抄录馆长变更的助理。

# follower-forms = follower, followers
follower-forms = 跟随者

# primary = Primary (Redis)
primary = 主节点（Redis）

# primary-about = The primary is the Redis server that executes writes. It passes each change on to its replicas, but answers its client without waiting for them.
primary-about = 主节点是执行写入的 Redis 服务器。它把每项变更传给从节点，但不等待它们就答复客户端。

# redis-replica = Replica (Redis)
redis-replica = 从节点（Redis）

# redis-replica-about = In Redis, a replica keeps a copy of the primary's data, which can lag behind. If the primary fails, the sentinels that watch it promote one of the replicas.
redis-replica-about = 在 Redis 中，从节点保存主节点数据的副本，这份副本可能落后。如果主节点出故障，监视它的哨兵会把一个从节点提升为主节点。

# looking = Looking for a leader (ZooKeeper)
looking = 正在寻找领导者（ZooKeeper）

# looking-about = This ZooKeeper server has no leader, so it serves no clients and exchanges votes with the others until a majority agrees on one.
looking-about = 这台 ZooKeeper 服务器没有领导者，所以不为客户端服务，而是与其他服务器交换选票，直到多数派选定一个领导者。

# candidate = Candidate
candidate = 候选者

# candidate-about = A candidate is a node that is asking for votes to become leader. It wins if a majority votes for it.
candidate-about = 候选者是为成为领导者而请求投票的节点，得票过半即当选。

# candidate-forms = candidate, candidates
candidate-forms = 候选者

# pre-vote = PreVote
pre-vote = PreVote

# pre-vote-about = PreVote means asking whether one could win before starting an election. A node that is doing so is a pre-candidate.
pre-vote-about = PreVote 指在发起选举前先询问自己能否当选。正在这样做的节点叫预候选者。

# pre-vote-forms = PreVote
pre-vote-forms = PreVote, 预候选者

# learner = Learner
learner = 学习者

# learner-about = A learner is a non-voting member, which receives the log but does not count towards a majority.
learner-about = 学习者是不投票的成员，它接收日志，但不计入多数派。

# learner-forms = learner, learners
learner-forms = 学习者

# outdated = Outdated leader
outdated = 过时的领导者

# outdated-about = This node still believes that it leads, because it has not heard of the later term that others have entered.
outdated-about = 这个节点不知道其他节点已进入之后的任期，仍以为自己是领导者。

# paused = Paused node
paused = 暂停的节点

# paused-about = A paused node does nothing, but it keeps its memory and continues where it stopped when you resume it.
paused-about = 暂停的节点什么也不做，但内存还在，恢复后会从停下的地方继续。

# crashed = Crashed node
crashed = 崩溃的节点

# crashed-about = A crashed node has stopped, and has lost everything that was not on its disk. Click it to restart it.
crashed-about = 崩溃的节点已停止运行，没落盘的内容全部丢失。点击可重启。

# term = Term
term = 任期

# term-about = A term is a numbered period that begins with an election and has at most one leader. A higher number tells a node that its own knowledge is out of date.
term-about = 任期是一段带编号的时期，从选举开始，至多有一个领导者。节点看到更高的编号，就知道自己的信息已过时。

# term-forms = term, terms
term-forms = 任期

# timer = Election timer
timer = 选举计时器

# timer-about = The ring shows the election timeout, which is how long a follower waits without hearing from a leader before it becomes a candidate for the post. It fills as that time passes, and starts again whenever the leader gets in touch.
timer-about = 圆环表示选举超时，即跟随者收不到领导者消息时，成为候选者之前等待的时间。它随时间填满，领导者每次联系都让它重新开始。

# timer-forms = timer, timers, election timeout
timer-forms = 选举计时器, 选举超时, 计时器

# sentinel-timer = A sentinel's wait (Redis)
sentinel-timer = 哨兵的等待（Redis）

# sentinel-timer-about = Each Redis node has a sentinel, a program that watches the primary. The ring fills while the primary is silent, and once it is full, this sentinel regards the primary as down.
sentinel-timer-about = 每个 Redis 节点都有一个哨兵，即监视主节点的程序。主节点没有动静时，圆环逐渐填满；一旦填满，这个哨兵就认为主节点已下线。

# silence-timer = A follower's wait (ZooKeeper)
silence-timer = 跟随者的等待（ZooKeeper）

# silence-timer-about = The ring fills while a ZooKeeper follower hears nothing from its leader. Once it is full, the follower gives up and looks for another leader.
silence-timer-about = ZooKeeper 的跟随者收不到领导者的消息时，圆环逐渐填满。一旦填满，跟随者就不再等待，转而寻找新的领导者。

# votes = Votes
votes = 选票

# votes-about = The meter counts the votes that a candidate has received, and its bar marks a majority. Each node votes at most once per term.
votes-about = 计量条显示候选者的得票数，标线表示多数派。每个节点在一个任期内至多投一票。

# refused-vote = Refused vote
refused-vote = 拒绝投票

# refused-vote-about = This node has refused a candidate its vote, because its own log is more up-to-date. Frames mark the last entries that it has compared.
refused-vote-about = 这个节点拒绝给候选者投票，因为它自己的日志比候选者的新。外框标出它所比较的末尾条目。

# acknowledgements = The leader's count
acknowledgements = 领导者的计数

# acknowledgements-about = The meter counts the nodes that have confirmed an entry or a read, including the leader, and its bar marks a majority. It turns green when the leader can go ahead.
acknowledgements-about = 计量条显示已确认某个条目或读取的节点数（含领导者），标线表示多数派。领导者可以继续时，它会变绿。

# faulty = Faulty disk or clock
faulty = 磁盘或时钟故障

# faulty-about = This label says what is wrong with the node's computer. A slow disk takes longer to store a change, a full one cannot store it at all, and a drifting clock makes timers run too fast or too slowly.
faulty-about = 这个标签说明节点所在的电脑出了什么问题。磁盘慢，保存变更就更费时；磁盘已满，就完全无法保存；时钟漂移则会让计时器走得过快或过慢。

# client = Client
client = 客户端

# client-about = A client is a program that reads or writes data, like a reader at the library's desk, and a click on an idle one opens its form. Its box shows the answer or that it is waiting for one, and a wire leads to the node that it has asked.
client-about = 客户端是读写数据的程序，好比服务台前的读者，空闲时点击它会打开表单。它的方框显示答复或正在等待，一条连线通向它所询问的节点。

# client-forms = client, clients
client-forms = 客户端

# node-menu = A node's menu
node-menu = 节点菜单

# node-menu-about = A click on the three dots shows a node's state and more things to do with it, such as pausing it or cutting it off.
node-menu-about = 点击三个点可以查看节点的状态和更多操作，如暂停或隔离它。

# messages = Wires and messages
messages = 连线和消息

# messages-about = The wires are network connections, and each arrow on a wire is a message that points at its receiver, filled for a request and hollow for a reply. A node learns about the others only from these messages.
messages-about = 连线是网络连接，线上的每个箭头是一条指向接收方的消息，实心的是请求，空心的是回复。节点只能通过这些消息了解其他节点。

# heartbeat = Heartbeat
heartbeat = 心跳

# heartbeat-about = A heartbeat is the leader's regular message that keeps followers from starting an election. Like its reply, and like any message that no longer matters, it is a small mark without a label.
heartbeat-about = 心跳是领导者定期发出的消息，让跟随者不发起选举。它和它的回复以及已无关紧要的消息一样，是没有文字的小标记。

# heartbeat-in-consul = A heartbeat is the leader's regular message that keeps followers from starting an election. In Consul, the small marks without a label can also be gossip.
heartbeat-in-consul = 心跳是领导者定期发出的消息，让跟随者不发起选举。在 Consul 中，没有文字的小标记也可能是 gossip 消息。

# heartbeat-forms = heartbeat, heartbeats
heartbeat-forms = 心跳

# append = AppendEntries
append = AppendEntries

# append-about = AppendEntries is the message with which a leader replicates entries, which means that it sends copies of them to a follower.
append-about = AppendEntries 是领导者用来复制条目的消息，也就是把条目的副本发给跟随者。

# append-forms = AppendEntries, replicate, replicates, replicated
append-forms = AppendEntries, 复制

# acknowledgement = Acknowledgement
acknowledgement = 确认

# acknowledgement-about = To acknowledge is to report success, as a follower does after storing an entry.
acknowledgement-about = 确认就是报告成功，例如跟随者存好条目后会发出确认。

# acknowledgement-forms = acknowledge, acknowledges, acknowledged, acknowledgement, acknowledgements
acknowledgement-forms = 确认

# commit-notice = News of a commit
commit-notice = 提交通知

# commit-notice-about = This message tells a follower that more entries are committed, so that it can apply them to its catalog.
commit-notice-about = 这条消息告诉跟随者又有条目已提交，可以应用到目录了。

# vote-request = RequestVote
vote-request = RequestVote

# vote-request-about = RequestVote is the message with which a candidate asks for a vote, and the reply grants or refuses it.
vote-request-about = RequestVote 是候选者请求投票的消息，回复则表示同意或拒绝。

# vote-request-forms = RequestVote
vote-request-forms = RequestVote

# refusal = Refusal
refusal = 拒绝

# refusal-about = This reply says no, for example because the node has voted for another candidate or lacks an earlier entry.
refusal-about = 这条回复表示拒绝，比如节点已投给别的候选者，或缺少前面的条目。

# proposal = Proposal
proposal = 提议

# proposal-about = A proposal is a client's write that a follower forwards, because only the leader may add it to the log.
proposal-about = 提议是跟随者转发的客户端写入，因为只有领导者才能把它加入日志。

# read-index = Question to the leader
read-index = 向领导者询问

# read-index-about = Before it answers a read, a follower asks the leader how far the log is committed, which is called ReadIndex. Questions about leases go to the leader too.
read-index-about = 跟随者在答复读取前，先问领导者日志提交到了哪里，这叫 ReadIndex。有关租约的询问也发给领导者。

# read-index-forms = ReadIndex
read-index-forms = ReadIndex

# outside-raft = Gossip and calls (Consul)
outside-raft = Gossip 与调用（Consul）

# outside-raft-about = This message is not part of Raft. Consul's servers also gossip to detect failures, and forward whole reads and writes to the leader, which sends back the result.
outside-raft-about = 这条消息不属于 Raft。Consul 的服务器还通过 gossip 检测故障，并把读写请求整个转发给领导者，由它返回结果。

# lost = Lost message
lost = 丢失的消息

# lost-about = This message does not arrive, for example because its receiver is down.
lost-about = 这条消息无法送达，比如接收方已宕机。

# flagged = Held, delayed or duplicated message
flagged = 扣留、推迟或重复的消息

# flagged-about = Two bars mark a message that is being held, a clock marks one that is delayed, and a plus sign marks a duplicate.
flagged-about = 两条竖线表示消息被扣留，时钟表示被推迟，加号表示重复。

# queue = Waiting messages
queue = 等待中的消息

# queue-about = These messages have reached a paused node, which will handle them when it resumes.
queue-about = 这些消息已到达暂停的节点，等它恢复后处理。

# changed-link = Changed link
changed-link = 改过设置的链路

# changed-link-about = This connection has its own settings, so it may be slower or lose more messages than the others.
changed-link-about = 这条连接有单独的设置，可能比其他连接更慢或丢失更多消息。

# cut-link = Cut link
cut-link = 切断的链路

# cut-link-about = This connection is broken in both directions, or in that of the arrow, so messages are lost on it. Click a wire to cut, slow or repair it.
cut-link-about = 这条连接在两个方向或箭头所指的方向上中断，消息会在这里丢失。点击连线可以切断、减慢或修复它。

# cut-link-over-tcp = This connection is broken in one or both directions. TCP holds its messages back, so they can still arrive once the link is restored.
cut-link-over-tcp = 这条连接单向或双向中断。TCP 会暂存消息，所以链路恢复后它们仍可能送达。

# partition = Partition
partition = 分区

# partition-about = A partition is a network fault that separates groups of nodes, so that they cannot hear each other. Drag a node away from the others to make one.
partition-about = 分区是把节点隔成几组、使各组互不相通的网络故障。把一个节点拖离其他节点即可制造分区。

# partition-forms = partition, partitioned
partition-forms = 分区

# log = Log
log = 日志

# log-about = The log is a node's numbered list of entries, one for each change, in the order that the leader chose. It is the history, whereas the catalog holds the result.
log-about = 日志是节点上带编号的条目列表，每次变更一条，顺序由领导者决定。日志是历史，目录则是结果。

# log-forms = log, logs
log-forms = 日志

# index = Index
index = 索引

# index-about = The index is the position of an entry in the log, counted from 1.
index-about = 索引是条目在日志中的位置，从 1 数起。

# index-forms = index
index-forms = 索引

# entry = Entry
entry = 条目

# entry-about = An entry records one change, such as /shelf/4←dune, which puts dune on shelf 4. Its box is filled once this node knows that it is committed, which means final.
entry-about = 条目记录一次变更，如 /shelf/4←dune 表示把 dune 放上 4 号书架。节点得知它已提交（不会再变）后，方框就会填上颜色。

# entry-forms = entry, entries, appends
entry-forms = 条目

# entry-term = An entry's term
entry-term = 条目的任期

# entry-term-about = The label t1 means that the leader of term 1, the period that began with the first election, created the entry. Each term has its own colour.
entry-term-about = t1 表示条目由任期 1（从第一次选举开始的时期）的领导者创建。每个任期都有自己的颜色。

# no-op = No-op entry
no-op = 空操作条目

# no-op-about = A no-op, short for “no operation”, is an entry without a command, so it changes no data. Every new leader adds one to its log, in order to settle what earlier leaders have left unfinished.
no-op-about = 空操作（no-op）是不含命令的条目，不改变数据。每位新领导者都在日志里加上一条，以了结前任未完成的工作。

# no-op-in-paper = A no-op, short for “no operation”, is an entry without a command, so it changes no data. In the paper's Raft, a new leader adds one only if that option is switched on.
no-op-in-paper = 空操作（no-op）是不含命令的条目，不改变数据。在论文版 Raft 中，只有开启该选项，新领导者才会加上一条。

# no-op-forms = no-op
no-op-forms = 空操作, no-op

# uncommitted = Entry that is not yet committed
uncommitted = 尚未提交的条目

# uncommitted-about = An entry is only outlined until this node learns that it is committed. Before that, the node does not apply it to its catalog.
uncommitted-about = 节点得知条目已提交之前，条目只画轮廓，也不会被应用到目录。

# uncommitted-in-zookeeper = An entry is only outlined until this server learns that it is committed. A ZooKeeper server applies it earlier only while it serves no clients.
uncommitted-in-zookeeper = 服务器得知条目已提交之前，条目只画轮廓。ZooKeeper 服务器只有在不服务客户端时才会提前应用它。

# unsynced = Entry that is not yet on disk
unsynced = 尚未落盘的条目

# unsynced-about = A hatched entry is only in the node's memory, so a crash would erase it.
unsynced-about = 画斜线的条目只在节点的内存里，一崩溃就会丢失。

# doomed = Conflicting entry
doomed = 冲突的条目

# doomed-about = This entry disagrees with the leader's log, so the node deletes it when the leader's entries arrive.
doomed-about = 这个条目与领导者的日志不符，领导者的条目一到，节点就会删除它。

# missing = Empty place
missing = 空位

# missing-about = This node has no entry at this position yet.
missing-about = 这个节点在此位置还没有条目。

# folded = Several entries
folded = 多个条目

# folded-about = Several entries are folded into one box to save room.
folded-about = 为节省空间，多个条目折叠在一个方框里。

# snapshot = Snapshot
snapshot = 快照

# snapshot-about = A snapshot is a saved catalog that replaces the start of a log, so that the log does not grow for ever.
snapshot-about = 快照是保存下来的目录，用来取代日志的开头部分，以免日志无限增长。

# snapshot-forms = snapshot, snapshots
snapshot-forms = 快照

# subject = Highlighted entry or node
subject = 突出显示的条目或节点

# subject-about = The entry that the text is about has a bold index, and a strong colour unless it is dashed. A frame marks the entries that a node is comparing, and a thick outline the nodes that the caption of a paused run names.
subject-about = 文字所讲的条目，其索引为粗体；只要不是虚线框，它还会显示为深色。外框标出节点正在比较的条目。暂停时，文字提到的节点带有粗边框。

# applied = Last applied entry
applied = 最后应用的条目

# applied-about = While committed entries are waiting, a small arrow marks the last entry whose change this node has made in its catalog. In Raft's words, to apply is to execute a committed entry on the catalog.
applied-about = 当有已提交的条目在等待时，小箭头标出这个节点最后一个已反映到目录里的条目。在 Raft 中，这叫作应用已提交的条目。

# applied-in-zookeeper = The small arrow marks the last committed entry whose change this server has made in its catalog.
applied-in-zookeeper = 小箭头标出这台服务器最后一个已反映到目录里的已提交条目。

# applied-forms = apply, applies, applied
applied-forms = 应用到, 已应用, 应用了

# catalog = Catalog
catalog = 目录

# catalog-about = The catalog is the key-value store that each node builds from its log. It says what is on each shelf now, and every node has its own copy.
catalog-about = 目录是每个节点根据日志建立的键值存储。它记录各书架上现在有什么，每个节点各有一份。

# catalog-forms = catalog, catalogs
catalog-forms = 目录

# key = Key
key = 键

# key-about = A key is the name under which a value is stored, such as the shelf /shelf/4.
key-about = 键是存放值所用的名称，如书架 /shelf/4。

# value = Value
value = 值

# value-about = A value is what is stored under a key, such as the book title dune. Click it to read, replace or delete it at this node.
value-about = 值是存在键下的内容，如书名 dune。点击即可在这个节点上读取、替换或删除它。

# source = Where a value comes from
source = 值的来源

# source-about = A number such as #2 names the entry that wrote the value.
source-about = #2 这样的编号指出写入该值的条目。

# newest = Newest value
newest = 最新的值

# newest-about = This node already has the newest value, which some other nodes still lack.
newest-about = 这个节点已有最新的值，而有些节点还没有。

# stale = Stale value
stale = 陈旧的值

# stale-about = A stale value is out of date, because another node has already replaced it.
stale-about = 陈旧的值已经过时，因为另一个节点已将它替换。

# stale-forms = stale
stale-forms = 陈旧

# lease = Lease
lease = 租约

# lease-about = A lease deletes its keys unless a client renews it within its time to live.
lease-about = 客户端若不在有效期内续约，租约就会删除它的键。

# lease-forms = lease, leases
lease-forms = 租约

# timeline = Timeline
timeline = 时间线

# timeline-about = The timeline shows who has led the cluster, in simulated seconds, and the upright line is the moment that you see. Click or drag on it to go back in time.
timeline-about = 时间线按模拟的秒数显示历任领导者，竖线是你看到的时刻。点击或拖动即可回到过去。

# election = Election
election = 选举

# election-about = In an election, a node asks the others to make it their leader. The timeline shows elections in purple, and other times without a leader in grey.
election-about = 在选举中，节点请求其他节点选它当领导者。时间线用紫色表示选举，用灰色表示其他没有领导者的时段。

# election-forms = election, elections, elect, elects, elected
election-forms = 选举, 选出, 当选

# milestone = Marks on the timeline
milestone = 时间线上的标记

# milestone-about = These mark important moments, such as a new leader (♛), a successful write (✓) or a crash (✕).
milestone-about = 它们标出重要时刻，如新领导者（♛）、写入成功（✓）或崩溃（✕）。

# next-index = nextIndex
next-index = nextIndex

# next-index-about = The triangle marks nextIndex, the index of the next entry that the leader will send to this follower.
next-index-about = 三角形表示 nextIndex，即领导者要发给这个跟随者的下一个条目的索引。

# match-index = matchIndex
match-index = matchIndex

# match-index-about = The bar ends at matchIndex, the highest index up to which the leader knows that a follower's log matches its own.
match-index-about = 横条的末端是 matchIndex，即领导者已知跟随者日志与自己一致的最高索引。

# variables = A node's variables
variables = 节点的变量

# variables-about = currentTerm is the latest term that a node has seen, and votedFor is its vote in that term. commitIndex is the last entry that it knows to be committed, and lastApplied is the last that it has applied.
variables-about = currentTerm 是节点见过的最新任期，votedFor 是它在该任期投的票。commitIndex 是它所知最后一个已提交的条目，lastApplied 是它最后应用的条目。

# arrival = Message just received
arrival = 刚收到的消息

# arrival-about = The arrow leads from the sender to the receiver of the message that this step is about.
arrival-about = 箭头从这一步所涉及消息的发送方指向接收方。

# lane = A node's line
lane = 节点的横线

# lane-about = Each node has a line on which time runs from left to right. Its colour shows the node's role, and it is thin while the node is down.
lane-about = 每个节点有一条线，时间从左向右流逝。颜色表示节点的角色，宕机时线会变细。

# arrow = Message
arrow = 消息

# arrow-about = An arrow leads from the moment at which a message is sent to the moment at which it arrives. It ends in a dot while the message is on its way.
arrow-about = 箭头从消息发出的时刻指向到达的时刻。消息还在途中时，末端是一个圆点。

# current-step = Current step
current-step = 当前步骤

# current-step-about = The ring marks the event that the caption is about.
current-step-about = 圆环标出说明文字所讲的事件。

# wait = Long wait
wait = 长时间等待

# wait-about = Little happens during this time, so the diagram shortens it.
wait-about = 这段时间几乎没有事情发生，所以图中把它缩短了。

# network-change = Change in the network
network-change = 网络变化

# network-change-about = At this moment, links are cut or restored.
network-change-about = 在这一刻，有链路被切断或恢复。

# transition = Change of role
transition = 角色转换

# transition-about = Each arrow says what makes a node change from one role to another.
transition-about = 每个箭头说明节点因何从一种角色转为另一种。

# views = The four views
views = 四种视图

# views-about = You can watch the same run in other ways. Logs puts the logs below each other, Sequence draws the messages over time, and Roles shows how a node becomes the leader.
views-about = 同一次运行还可以换种方式看。“日志”把各节点的日志上下排列，“时序”按时间画出消息，“角色”展示节点如何成为领导者。

# form = Add or change a book
form = 添加或修改图书

# form-about = Type a key, such as a shelf, and your own value, such as a title, and then press Add. If the key exists already, the button replaces its value.
form-about = 输入键（如书架）和你自己的值（如书名），再按“添加”。如果键已存在，该按钮会替换它的值。

# read = Read a value
read = 读取值

# read-about = Click a value in a catalog or type its key, and then press Read to look it up.
read-about = 点击目录中的值或输入它的键，再按“读取”即可查询。

# delete = Delete a key
delete = 删除键

# delete-about = Click a value in a catalog or type its key, and then press Delete to remove it.
delete-about = 点击目录中的值或输入它的键，再按“删除”即可移除。

# send-to = Choose the node to ask
send-to = 选择要询问的节点

# send-to-about = “Send to” chooses the node that receives your next read or write.
send-to-about = “发送到”用于选择由哪个节点接收下一次读写。

# speed = Speed
speed = 速度

# speed-about = This menu sets how fast the run plays, and how far one step goes.
speed-about = 这个菜单设置播放的快慢，以及每一步走多远。

# run-menu = Number of nodes
run-menu = 节点数量

# run-menu-about = This menu adds a node, or starts a new run with another number of nodes, another system or another random seed.
run-menu-about = 这个菜单可以添加节点，或换用其他节点数、系统或随机种子开始新的运行。

# tools = Console and tools
tools = 控制台和工具

# tools-about = This button opens a console for commands, and tools for faults, events and details.
tools-about = 这个按钮打开输入命令的控制台，以及故障、事件和详情工具。

# station = A role
station = 角色

# station-about = Each box stands for one role, and holds the nodes that have it now. A node moves to another box when its role changes.
station-about = 每个方框代表一种角色，里面是当前担任该角色的节点。角色改变时，节点会移到另一个方框。

# configuration = Membership entry
configuration = 成员变更条目

# configuration-about = A round entry changes which nodes belong to the cluster, and so how many make a majority.
configuration-about = 圆形条目会改变集群包含哪些节点，因而也改变多数派所需的数量。

# program-node = A node that runs your program
program-node = 运行你的程序的节点

# program-node-about = Each circle is one process of your program, and a click crashes or restarts it. In a broadcast, its colour and number tell whether and when it received the message.
program-node-about = 每个圆是你的程序的一个进程，点击可让它崩溃或重启。广播时，颜色和数字表示它是否以及何时收到了消息。

# service = Service
service = 服务

# service-about = A service is a store that Glassraft provides for your program, such as lin-kv. Your nodes use it by sending it messages.
service-about = 服务是 Glassraft 为你的程序提供的存储，如 lin-kv。节点通过向它发送消息来使用它。

# neighbours = Link between two programs
neighbours = 两个程序之间的链路

# neighbours-about = A solid line joins two neighbours, and a dashed one joins other nodes that have exchanged messages. In a broadcast, its width and number show how many messages it carries.
neighbours-about = 实线连接两个邻居，虚线连接交换过消息的其他节点。广播时，线宽和数字表示它承载了多少消息。

# program-message = Your program's message
program-message = 你的程序的消息

# program-message-about = A dot is a request that one of your nodes has sent, and a ring is a reply.
program-message-about = 圆点是某个节点发出的请求，圆环是回复。

# stray = Message to nobody
stray = 没有接收者的消息

# stray-about = Your program has sent this message to a receiver that does not exist, so it never arrives.
stray-about = 你的程序把这条消息发给了不存在的接收者，所以它永远不会到达。

# program-end = A program that has ended
program-end = 已结束的程序

# program-end-about = These lines say how your program has ended on this node.
program-end-about = 这几行说明你的程序在此节点上是如何结束的。

# piece = A message as a piece of log
piece = 作为日志片段的消息

# piece-about = The message waits above its receiver, and begins with the term of the entry that the receiver has to compare with its own. A green sign says that this check succeeds, and a red one that it fails.
piece-about = 消息停在接收者上方，开头是接收者须与自己的条目比较的那个条目的任期。绿色符号表示检查通过，红色表示失败。

# phase = Phase
phase = 阶段

# phase-about = The bands divide what has happened last into the phases that the panel lists. The present one is bright.
phase-about = 色带把最近发生的事情划分为面板中列出的各个阶段。当前阶段会高亮显示。
