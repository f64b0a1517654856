# append-reply = AppendEntries reply
append-reply = AppendEntries 回复

# vote-reply = RequestVote reply
vote-reply = RequestVote 回复

# pre-vote-reply = PreVote reply
pre-vote-reply = PreVote 回复

# heartbeat = Heartbeat
heartbeat = 心跳

# heartbeat-reply = Heartbeat reply
heartbeat-reply = 心跳回复

# read-index-reply = ReadIndex reply
read-index-reply = ReadIndex 回复

# proposal = Proposal
proposal = 提案

# no-entries = none
no-entries = 无

# no-step = Step through the run to see which rule decides what a node does.
no-step = 逐步查看这次运行，就能看到节点的行为由哪条规则决定。

# question-open = The deciding rule is hidden until the question has been answered.
question-open = 回答问题之后，才会显示起决定作用的规则。

# extension = extension
extension = 扩展

# crate-differs = Unlike the paper and etcd, in the raft crate
crate-differs = 与论文和 etcd 不同，在 raft crate 中

# differs = { $system ->
#     [consul] Unlike the paper, in simulated Consul
#    *[other] Unlike the paper, in etcd
# }
differs = { $system ->
    [consul] 与论文不同，在模拟的 Consul 中
   *[other] 与论文不同，在 etcd 中
}

# broken = This rule is deliberately broken
broken = 这条规则被故意破坏了

# still-uncommitted = Entry { $index } is on a majority but remains uncommitted, because it is from term { $term }, not from the current term { $current }.
still-uncommitted = 条目 { $index } 已在多数派上，但仍未提交，因为它来自任期 { $term }，而不是当前任期 { $current }。

# checked = Checked:
checked = 已检查：

# deciding = Deciding rule:
deciding = 起决定作用的规则：

# not-checked = Not checked in this step:
not-checked = 这一步未检查：

# title-receives = { $kind ->
#     [heartbeat] { $node } receives a heartbeat
#     [reply] { $node } receives a reply from { $from }
#     [proposal] { $node } receives a proposal
#    *[other] { $node } receives { $name }
# }
title-receives = { $kind ->
    [heartbeat] { $node } 收到心跳
    [reply] { $node } 收到 { $from } 的回复
    [proposal] { $node } 收到提案
   *[other] { $node } 收到 { $name }
}

# title-timeout = { $node }'s election timer expires
title-timeout = { $node } 的选举计时器到期

# title-quorum = { $node } checks for a majority
title-quorum = { $node } 检查能否联系上多数派

# title-synced = { $node } finishes a disk write
title-synced = { $node } 完成一次写盘

# title-proposal = { $node } has something to replicate
title-proposal = { $node } 有内容要复制

# title-down = { $node } goes down
title-down = { $node } 宕机

# title-start = { $node } starts
title-start = { $node } 启动

# title-other = { $node } takes a step
title-other = { $node } 执行一步

# title-as-sentence = { $title }.
title-as-sentence = { $title }。

# group-append = Receiving AppendEntries
group-append = 收到 AppendEntries 时

# group-vote = Receiving RequestVote
group-vote = 收到 RequestVote 时

# group-nodes = All nodes
group-nodes = 所有节点

# group-elections = Followers and candidates
group-elections = 跟随者与候选者

# group-sending = Leaders: sending entries
group-sending = 领导者：发送条目

# group-committing = Leaders: replies and commitment
group-committing = 领导者：回复与提交

# group-snapshots = InstallSnapshot
group-snapshots = InstallSnapshot

# group-members = Joint consensus
group-members = 联合共识

# source = Raft paper, Figure { $figure } and { $sections }
source = Raft 论文图 { $figure } 及 { $sections }

# append-term = Reject a request from an earlier term.
append-term = 拒绝来自较早任期的请求。

# append-term-short = Reject a request from an earlier term
append-term-short = 拒绝来自较早任期的请求

# committed-prefix = If prevLogIndex is below commitIndex, skip the request and acknowledge the committed entries.
committed-prefix = 如果 prevLogIndex 小于 commitIndex，就跳过该请求，并确认已提交的条目。

# committed-prefix-short = Skip a request that starts too early
committed-prefix-short = 跳过起点过早的请求

# committed-prefix-plain = If a request starts before the last committed entry, skip it and acknowledge the committed entries.
committed-prefix-plain = 跳过从已提交条目中间开始的请求，并确认已提交的条目。

# log-match = Reject the request unless the log has an entry at prevLogIndex whose term is prevLogTerm.
log-match = 除非日志在 prevLogIndex 处有任期为 prevLogTerm 的条目，否则拒绝该请求。

# log-match-short = The logs must match at prevLogIndex
log-match-short = 日志必须在 prevLogIndex 处匹配

# log-match-plain = Accept entries only if the entry before them matches the leader's.
log-match-plain = 只有前一个条目与领导者的一致时才接受条目。

# conflict = At the first entry whose term differs from the leader's, delete the rest of the log.
conflict = 从第一个任期与领导者对应条目不同的条目起，删除余下的日志。

# conflict-short = Delete from the first conflict on
conflict-short = 从第一处冲突起全部删除

# append-new = Append the entries that are missing.
append-new = 追加缺少的条目。

# append-new-short = Append the entries that are missing
append-new-short = 追加缺少的条目

# follow-commit = Raise commitIndex to leaderCommit, but not beyond the last entry of this request.
follow-commit = 把 commitIndex 提高到 leaderCommit，但不超过本次请求的最后一个条目。

# follow-commit-short = Follow the leader's commitIndex
follow-commit-short = 跟进领导者的 commitIndex

# follow-commit-plain = Learn from the leader which entries are committed.
follow-commit-plain = 从领导者得知它的哪些条目已提交。

# take-heartbeat = Accept a heartbeat without a log check, and adopt its commit index if that is higher.
take-heartbeat = 接受心跳时不检查日志；如果其中的提交索引更高，就采用它。

# take-heartbeat-short = Adopt a heartbeat's commit index
take-heartbeat-short = 采用心跳中的提交索引

# read-index = The raft crate, unlike etcd, commits up to the index in a ReadIndex reply if the log has that entry with the leader's term.
read-index = 与 etcd 不同，如果日志中有 ReadIndex 回复所指的条目，且它来自领导者的任期，raft crate 就提交到该条目为止。

# read-index-short = The raft crate commits up to a read index
read-index-short = raft crate 会提交到读索引

# lease = Ignore candidates for a while after hearing from the leader.
lease = 收到领导者消息后的一段时间内，忽略候选者。

# lease-short = Ignore candidates while there is a leader
lease-short = 有领导者时忽略候选者

# vote-term = Refuse a candidate from an earlier term.
vote-term = 拒绝来自较早任期的候选者。

# vote-term-short = Refuse a candidate from an earlier term
vote-term-short = 拒绝来自较早任期的候选者

# later-pre-vote = Judge a PreVote for a later term by the logs alone, and keep currentTerm and votedFor.
later-pre-vote = 对于针对较晚任期的 PreVote，只根据日志来判断，currentTerm 和 votedFor 保持不变。

# later-pre-vote-short = A PreVote changes neither term nor vote
later-pre-vote-short = PreVote 既不改变任期，也不改变投票

# later-pre-vote-plain = Judge a PreVote for a later term by the logs alone, and change neither term nor vote.
later-pre-vote-plain = 只根据日志判断更晚任期的 PreVote，不改变任期和投票。

# one-vote = Vote for at most one candidate in a term.
one-vote = 一个任期内最多投票给一个候选者。

# one-vote-short = Vote only once in a term
one-vote-short = 一个任期只投一次票

# known-leader = Refuse a candidate if this term already has a known leader.
known-leader = 如果已知本任期有领导者，就拒绝候选者。

# known-leader-short = Refuse if the term has a leader
known-leader-short = 本任期已有领导者则拒绝

# up-to-date = Vote only if the candidate's log is at least as up to date: compare the last terms, and then the lengths.
up-to-date = 只有候选者的日志至少和自己的一样新，才投票给它：先比较末尾任期，再比较长度。

# up-to-date-short = The candidate's log must be up to date
up-to-date-short = 候选者的日志必须足够新

# newer-term = When any message carries a later term, adopt that term, clear votedFor and become a follower.
newer-term = 只要消息带有较晚的任期，就采用该任期，清空 votedFor，并成为跟随者。

# newer-term-short = Adopt a later term and follow
newer-term-short = 采用较晚的任期并成为跟随者

# newer-term-plain = When a message carries a later term, adopt that term and become a follower.
newer-term-plain = 消息带有更晚的任期时，采用该任期并成为跟随者。

# outdated = Ignore a reply or notice that later events have made obsolete.
outdated = 忽略因后续事件而过时的回复或通知。

# outdated-short = Ignore an obsolete message
outdated-short = 忽略过时的消息

# apply = Apply committed entries to the state machine in order, until lastApplied reaches commitIndex.
apply = 按顺序把已提交的条目应用到状态机，直到 lastApplied 达到 commitIndex。

# apply-short = Apply committed entries in order
apply-short = 按顺序应用已提交的条目

# apply-plain = Apply committed entries to the catalog in log order.
apply-plain = 按日志顺序把已提交的条目应用到目录。

# persist = Write currentTerm, votedFor and the log to disk before replying, so that they survive a crash.
persist = 回复之前先把 currentTerm、votedFor 和日志写入磁盘，这样崩溃后它们也不会丢失。

# persist-short = Term, vote and log survive a crash
persist-short = 任期、投票和日志在崩溃后仍保留

# persist-plain = Write the term, the vote and the log to disk before replying, so that they survive a crash.
persist-plain = 回复之前把任期、投票和日志写入磁盘，使其在崩溃后仍然保留。

# start = Start as a follower with what is on disk. Unless they were saved too, commitIndex and lastApplied begin again at 0.
start = 凭磁盘上的内容以跟随者身份启动。commitIndex 和 lastApplied 若未一并保存，则重新从 0 开始。

# start-short = Start as a follower, from disk
start-short = 从磁盘恢复，以跟随者身份启动

# start-plain = Start as a follower that knows only what is on its disk.
start-plain = 以跟随者身份启动，只知道磁盘上的内容。

# timeout = A follower only answers requests. If a whole election timeout passes in which it neither hears from its leader nor grants a vote, it becomes a candidate.
timeout = 跟随者只回应请求。如果在整个选举超时期间既没有收到领导者的消息，也没有投出选票，它就成为候选者。

# timeout-short = Stand for election after a timeout
timeout-short = 超时后发起竞选

# retry = A candidate whose election times out starts another one.
retry = 候选者的选举如果超时，它就再发起一次。

# retry-short = Try again after a timeout
retry-short = 超时后再试一次

# transfer = When the leader hands over with TimeoutNow, start an election at once.
transfer = 领导者用 TimeoutNow 移交领导权时，立即发起选举。

# transfer-short = Hand over with TimeoutNow
transfer-short = 用 TimeoutNow 移交领导权

# ask-first = Before starting an election, ask with PreVote whether a majority would vote for this node.
ask-first = 发起选举之前，先用 PreVote 询问多数派是否愿意投票给本节点。

# ask-first-short = Ask with PreVote before an election
ask-first-short = 选举前先用 PreVote 询问

# campaign = To start an election, increment currentTerm, vote for yourself, restart the timer and send RequestVote to all other voters.
campaign = 发起选举时，把 currentTerm 加 1，投票给自己，重置计时器，并向其他所有投票成员发送 RequestVote。

# campaign-short = Start a new term and vote for yourself
campaign-short = 开始新任期并投票给自己

# campaign-plain = To start an election, begin a new term, vote for yourself and ask the other voters for their votes.
campaign-plain = 发起选举时，进入新任期，投票给自己，并向其他投票成员请求投票。

# count-votes = A candidate becomes leader once a majority has voted for it.
count-votes = 候选者一旦获得多数派的选票，就成为领导者。

# count-votes-short = A majority of votes elects a leader
count-votes-short = 得票过半即当选领导者

# defeat = A candidate gives up once refusals have made a majority impossible.
defeat = 一旦拒绝多到不可能再得票过半，候选者就放弃。

# defeat-short = Give up when a majority is impossible
defeat-short = 不可能过半时就放弃

# concede = A candidate that hears from the leader of its term becomes a follower.
concede = 候选者如果收到本任期领导者的消息，就成为跟随者。

# concede-short = Follow the leader of this term
concede-short = 跟随本任期的领导者

# take-office = On election, set each nextIndex just past the log and each matchIndex to 0. Send heartbeats at once, and whenever there is nothing else to send.
take-office = 当选后，把每个 nextIndex 设为日志末尾的下一个位置，把每个 matchIndex 设为 0。立即发送心跳，此后没有别的内容可发时也发送心跳。

# take-office-short = A new leader resets what it knows
take-office-short = 新领导者重置自己掌握的信息

# take-office-plain = A new leader contacts every follower at once, and finds out how much of its log each one has.
take-office-plain = 新领导者立即联系每个跟随者，查明对方已有自己日志的多少内容。

# propose = Append a client's command to the log, and respond only after applying it.
propose = 把客户端的命令追加到日志，应用之后才响应。

# propose-short = Append a command to the log
propose-short = 把命令追加到日志

# send = If the log reaches a follower's nextIndex, send the entries from there on.
send = 如果日志已达到某个跟随者的 nextIndex，就发送从那里开始的条目。

# send-short = Send the entries from nextIndex on
send-short = 发送从 nextIndex 开始的条目

# send-plain = Send each follower the entries that it seems to lack.
send-plain = 向每个跟随者发送它可能缺少的条目。

# probe-again = If messages to a follower may have been lost, find out again where its log matches.
probe-again = 如果发给跟随者的消息可能已丢失，就重新查明它的日志匹配到哪里。

# probe-again-short = Probe again after a possible loss
probe-again-short = 消息可能丢失时重新探测

# check-quorum = Step down if a majority has not been in contact recently.
check-quorum = 如果最近没有与多数派取得联系，就卸任。

# check-quorum-short = Step down without a majority in contact
check-quorum-short = 联系不上多数派就卸任

# acknowledged = When a follower accepts entries, advance its matchIndex and nextIndex accordingly.
acknowledged = 跟随者接受条目后，相应推进它的 matchIndex 和 nextIndex。

# acknowledged-short = Record what a follower has stored
acknowledged-short = 记录跟随者已存储的内容

# acknowledged-plain = When a follower acknowledges entries, remember that it has stored them.
acknowledged-plain = 跟随者确认条目后，记下它已存储这些条目。

# back-up = When a follower rejects a request because the logs differ, lower its nextIndex and try again.
back-up = 跟随者因日志不一致而拒绝请求时，调低它的 nextIndex 并重试。

# back-up-short = After a rejection, lower nextIndex
back-up-short = 被拒绝后调低 nextIndex

# back-up-plain = If a follower's log does not match, try again from an earlier entry.
back-up-plain = 跟随者的日志不匹配时，从更早的条目重试。

# majority = Find the highest index N that matchIndex shows on a majority. Continue only if N is above commitIndex.
majority = 根据 matchIndex，找出多数派都已拥有的最大索引 N。只有 N 大于 commitIndex 才继续。

# majority-short = A commit needs a majority
majority-short = 提交需要多数派

# majority-plain = A leader counts the nodes that have acknowledged an entry, and needs a majority to commit it.
majority-plain = 领导者统计已确认某个条目的节点，达到多数才能提交。

# own-term = Commit entry N once a majority has acknowledged it, but only if it is from the current term. Earlier entries are committed with it.
own-term = 多数派确认条目 N 后提交它，但它必须来自当前任期。之前的条目随它一起提交。

# own-term-short = Count replicas only for the current term
own-term-short = 只为当前任期的条目统计副本

# own-term-plain = Once a majority has acknowledged an entry of the current term, commit it with all entries before it.
own-term-plain = 多数节点确认当前任期的条目后，将它连同之前的所有条目一起提交。

# compact = From time to time, save a snapshot of the state machine, and discard log entries that it covers.
compact = 不时保存状态机的快照，并丢弃快照已涵盖的日志条目。

# compact-short = Replace old entries by a snapshot
compact-short = 用快照取代旧条目

# send-snapshot = If the entries that a follower needs have been compacted, send it the snapshot, in chunks.
send-snapshot = 如果跟随者需要的条目已被压缩，就把快照分块发给它。

# send-snapshot-short = Send a snapshot for compacted entries
send-snapshot-short = 条目已压缩则发送快照

# snapshot-term = Reject a snapshot from an earlier term.
snapshot-term = 拒绝来自较早任期的快照。

# snapshot-term-short = Reject a snapshot from an earlier term
snapshot-term-short = 拒绝来自较早任期的快照

# old-snapshot = Ignore a snapshot that ends before commitIndex.
old-snapshot = 忽略在 commitIndex 之前就结束的快照。

# old-snapshot-short = Ignore a snapshot that is too old
old-snapshot-short = 忽略过旧的快照

# old-snapshot-plain = Ignore a snapshot that ends before the last committed entry.
old-snapshot-plain = 忽略在最后一个已提交条目之前就结束的快照。

# keep-log = If the log has the snapshot's last entry, with the same term, keep the entries after it.
keep-log = 如果日志中有快照的最后一个条目，且任期相同，就保留其后的条目。

# keep-log-short = Keep a log that matches the snapshot
keep-log-short = 保留与快照匹配的日志

# install = Otherwise, discard the whole log, and take the state machine and the configuration from the snapshot.
install = 否则丢弃整个日志，并采用快照中的状态机和配置。

# install-short = Replace log and state by the snapshot
install-short = 用快照取代日志和状态

# enter-joint = To change the members, the leader first replicates a joint configuration with both the old and the new voters. A node uses a configuration as soon as it is in its log.
enter-joint = 变更成员时，领导者先复制一份同时包含新旧投票成员的联合配置。配置一进入节点的日志，该节点就开始使用它。

# enter-joint-short = Change members through joint consensus
enter-joint-short = 通过联合共识变更成员

# both-majorities = Under a joint configuration, each election and commit needs a majority of the old voters and a majority of the new ones.
both-majorities = 在联合配置下，每次选举和提交都既需要旧投票成员的多数派，也需要新投票成员的多数派。

# both-majorities-short = Both configurations need a majority
both-majorities-short = 新旧配置都需要多数派

# leave-joint = Once the joint configuration is committed, the leader replicates the new configuration alone.
leave-joint = 联合配置提交之后，领导者再单独复制新配置。

# leave-joint-short = Then switch to the new configuration
leave-joint-short = 然后切换到新配置

# single-change = A change of at most one voter needs no joint configuration, because the old and new majorities always overlap.
single-change = 最多涉及一个投票成员的变更不需要联合配置，因为新旧多数派总有交集。

# single-change-short = One voter can change in a single step
single-change-short = 单个投票成员可以一步变更

# removed = Once the new configuration is committed, nodes outside it can shut down, and a leader outside it steps down.
removed = 新配置提交之后，不在其中的节点可以关闭，不在其中的领导者则卸任。

# removed-short = A removed node withdraws
removed-short = 被移除的节点退出

# members-only = Ignore a reply from a node outside the configuration, and a snapshot whose configuration lacks this node.
members-only = 忽略配置之外的节点发来的回复，也忽略配置中不含本节点的快照。

# members-only-short = Only members take part
members-only-short = 只有成员才能参与

# note-no-reply = A request from an earlier term gets no reply, so its sender does not learn the later term from it.
note-no-reply = 来自较早任期的请求得不到回复，所以发送方无法由此得知较晚的任期。

# note-bare-reply = The reply is not marked as a rejection. It only carries the later term, which makes the old leader step down.
note-bare-reply = 回复不会标记为拒绝。它只带上较晚的任期，旧领导者因此卸任。

# note-committed-prefix = The paper would check the log here and append any new entries. The leader will send those again.
note-committed-prefix = 按照论文，这里会检查日志，有新条目就追加。领导者会重发这些条目。

# note-hint = The rejection carries a hint: the logs cannot match beyond index { $index }.
note-hint = 拒绝时会附带提示：两份日志在索引 { $index } 之后不可能匹配。

# note-heartbeat = A heartbeat is not an empty AppendEntries. It has no prevLogIndex, so the leader caps the commit index in it at the follower's matchIndex.
note-heartbeat = 心跳不是空的 AppendEntries。它没有 prevLogIndex，所以领导者让其中的提交索引不超过跟随者的 matchIndex。

# note-lease = A node that has recently heard from its leader neither replies nor adopts the later term.
note-lease = 最近收到过领导者消息的节点既不回复，也不采用较晚的任期。

# note-pre-vote = PreVote is a trial election, which keeps a node that cannot win from raising everyone's term.
note-pre-vote = PreVote 是一次试选举，可以防止无法获胜的节点抬高所有节点的任期。

# note-known-leader = Figure 2 would allow this vote, because votedFor is still empty.
note-known-leader = 图 2 会允许投出这一票，因为 votedFor 仍然为空。

# note-timer-reset = Adopting the later term restarts the election timer, even though the vote is refused.
note-timer-reset = 尽管拒绝了投票，采用较晚的任期仍会重置选举计时器。

# note-commit-by-vote = In this run, votes and vote requests also carry a commit index, which this node adopts.
note-commit-by-vote = 在这次运行中，选票和投票请求也带有提交索引，本节点会采用它。

# note-defeat = In the paper, a candidate ignores refusals and waits for its timer.
note-defeat = 在论文中，候选者不理会拒绝，只等自己的计时器到期。

# note-no-op = A new leader appends a no-op entry at once, so that it can commit the entries of earlier terms.
note-no-op = 新领导者会立即追加一个空操作条目，以便提交较早任期的条目。

# note-pipelining = The leader advances nextIndex as soon as it sends entries, without waiting for the reply.
note-pipelining = 领导者一发出条目就推进 nextIndex，不等待回复。

# note-skip = Figure 2 lowers nextIndex by one. Here the follower's hint, index { $index } with term { $term }, lets the leader skip all entries that cannot match.
note-skip = 图 2 每次把 nextIndex 减 1。这里跟随者给出了提示（索引 { $index }，任期 { $term }），领导者得以跳过所有不可能匹配的条目。

# note-fall-back = nextIndex had run ahead of the replies, so it falls back to matchIndex + 1 rather than by one.
note-fall-back = nextIndex 已经跑在回复前面，所以它退回到 matchIndex + 1，而不是只减 1。

# note-resend = The leader does not retry on a timer. It sends again when a heartbeat reply comes from a follower that is behind.
note-resend = 领导者不靠计时器重试，而是在收到落后的跟随者的心跳回复时重发。

# note-own-disk = The leader writes to its disk while it replicates, and counts its own replica only when that write has finished.
note-own-disk = 领导者一边复制一边写盘，写盘完成后才把自己的副本计算在内。

# note-check-quorum = In the paper, a leader keeps its role until it sees a later term.
note-check-quorum = 在论文中，领导者会一直在任，直到看到较晚的任期。

# note-kept-commit = The node also keeps a commit index on disk, so it does not begin again at 0.
note-kept-commit = 节点还会把提交索引保存在磁盘上，所以不会重新从 0 开始。

# note-whole-snapshot = The snapshot travels as a single message, not in chunks.
note-whole-snapshot = 快照作为一条消息整体发送，不分块。

# note-kept-log = The node also keeps the entries that the snapshot covers, and only treats them as committed.
note-kept-log = 快照涵盖的条目节点也会保留，只是把它们视为已提交。

# note-when-applied = A configuration takes effect when the node applies it, not when it appends it.
note-when-applied = 配置在节点应用它时生效，而不是在追加时。

# note-unapplied-change = A node does not stand for election while a committed configuration change is waiting to be applied.
note-unapplied-change = 只要还有已提交的配置变更等待应用，节点就不会参选。

# broken-vote = This node forgets its vote when it restarts, so it can vote twice in one term.
broken-vote = 这个节点重启时会忘记自己的投票，所以可能在一个任期内投两次票。

# broken-unsynced = This node acknowledges entries before they are on its disk.
broken-unsynced = 这个节点在条目落盘之前就确认它们。

# broken-early = This leader responds to writes before they are committed.
broken-early = 这个领导者在写入提交之前就作出响应。

# broken-counting = This leader commits any entry that a majority has, whatever its term.
broken-counting = 只要多数派拥有某个条目，这个领导者就提交它，不管它来自哪个任期。

# broken-at-once = This node changes several voters at once, without a joint configuration.
broken-at-once = 这个节点不经过联合配置，一次变更多个投票成员。

# broken-twice = This node may apply an entry a second time after a restart.
broken-twice = 这个节点重启后可能把一个条目再应用一次。

# entries = { $count ->
#     [1] entry { $first }
#     [2] entries { $first } and { $last }
#    *[other] entries { $first } to { $last }
# }
entries = { $count ->
    [1] 条目 { $first }
    [2] 条目 { $first } 和 { $last }
   *[other] 条目 { $first } 至 { $last }
}

# entries-with-values = { $entries } ({ $values })
entries-with-values = { $entries }（{ $values }）

# the-message = { $kind ->
#     [heartbeat] the heartbeat
#     [reply] the reply
#     [proposal] the proposal
#    *[other] the { $name }
# }
the-message = { $kind ->
    [heartbeat] 心跳
    [reply] 回复
    [proposal] 提案
   *[other] { $name }
}

# rejects-old-term = { $node } rejects { $message } because { $from }'s *term { $term }* is earlier than its own *term { $current }*.
rejects-old-term = { $node } 拒绝 { $message }，因为 { $from } 的*任期 { $term }* 早于它自己的*任期 { $current }*。

# ignores-old-term = { $node } ignores { $message } because { $from }'s *term { $term }* is earlier than its own *term { $current }*.
ignores-old-term = { $node } 忽略 { $message }，因为 { $from } 的*任期 { $term }* 早于它自己的*任期 { $current }*。

# ignores-stranger = { $node } ignores the reply because { $from } is not in its configuration.
ignores-stranger = { $node } 忽略这条回复，因为 { $from } 不在它的配置中。

# does-not-act = { $node } receives { $message } from { $from }, but does not act on it.
does-not-act = { $node } 收到 { $from } 的 { $message }，但不作处理。

# steps-down = { $node } steps down because { $from }'s *term { $term }* is later than its own *term { $current }*.
steps-down = { $node } 卸任，因为 { $from } 的*任期 { $term }* 晚于它自己的*任期 { $current }*。

# adopts-term = { $node } moves from *term { $current }* to *term { $term }*, which it learns from { $from }.
adopts-term = { $node } 从 { $from } 那里得知*任期 { $term }*，于是从*任期 { $current }* 进入该任期。

# skips-committed = { $node } skips the AppendEntries because prevLogIndex { $index } is below its commitIndex { $commit }.
skips-committed = { $node } 跳过这条 AppendEntries，因为 prevLogIndex { $index } 小于它的 commitIndex { $commit }。

# rejects-missing = { $node } rejects the AppendEntries because it has no entry { $index }: its log ends at index { $last }.
rejects-missing = { $node } 拒绝这条 AppendEntries，因为它没有条目 { $index }：它的日志只到索引 { $last }。

# rejects-mismatch = { $node } rejects the AppendEntries because its entry { $index } is from *term { $own }*, not *term { $term }*.
rejects-mismatch = { $node } 拒绝这条 AppendEntries，因为它的条目 { $index } 来自*任期 { $own }*，而不是*任期 { $term }*。

# rejects-compacted = { $node } rejects the AppendEntries because its snapshot ends with an entry { $index } that is not from *term { $term }*.
rejects-compacted = { $node } 拒绝这条 AppendEntries，因为它的快照末尾的条目 { $index } 并非来自*任期 { $term }*。

# truncates = { $node } deletes { $entries } because its entry { $index } is from *term { $own }*, but { $from }'s is from *term { $term }*.
truncates = { $node } 删除{ $entries }，因为它的条目 { $index } 来自*任期 { $own }*，而 { $from } 的来自*任期 { $term }*。

# appends = { $node } appends { $entries } because its log matches { $from }'s up to index { $index }.
appends = { $node } 追加{ $entries }，因为它的日志直到索引 { $index } 都与 { $from } 的匹配。

# has-entries = { $node } already has { $entries }, so it accepts the AppendEntries without changing its log.
has-entries = { $node } 已有{ $entries }，所以接受这条 AppendEntries，但不改动日志。

# accepts-empty = { $node } accepts the empty AppendEntries because its log matches { $from }'s up to index { $index }.
accepts-empty = { $node } 接受这条空的 AppendEntries，因为它的日志直到索引 { $index } 都与 { $from } 的匹配。

# learns-commit = { $node } learns from { $from } that it can commit { $entries }.
learns-commit = { $node } 从 { $from } 那里得知可以提交{ $entries }。

# follows = { $node } hears from { $from } and follows it as the leader of *term { $term }*.
follows = { $node } 收到 { $from } 的消息，把它当作*任期 { $term }* 的领导者来跟随。

# ignores-candidate = { $node } ignores { $from }'s { $name } because it still regards { $leader } as its leader.
ignores-candidate = { $node } 忽略 { $from } 的 { $name }，因为它仍把 { $leader } 视为领导者。

# ignores-as-leader = { $node } ignores { $from }'s { $name } because it still regards itself as the leader.
ignores-as-leader = { $node } 忽略 { $from } 的 { $name }，因为它仍认为自己是领导者。

# grants = { $pre ->
#     [yes] { $node } would vote for { $from } in *term { $term }* because { $from }'s log is at least as up to date as its own.
#    *[no] { $node } votes for { $from } in *term { $term }* because { $from }'s log is at least as up to date as its own.
# }
grants = { $pre ->
    [yes] { $node } 愿意在*任期 { $term }* 投票给 { $from }，因为 { $from } 的日志至少和它自己的一样新。
   *[no] { $node } 在*任期 { $term }* 投票给 { $from }，因为 { $from } 的日志至少和它自己的一样新。
}

# refuses = { $pre ->
#     [yes] { $node } refuses { $from } a pre-vote
#    *[no] { $node } refuses { $from } its vote
# }
refuses = { $pre ->
    [yes] { $node } 拒绝给 { $from } 预投票
   *[no] { $node } 拒绝给 { $from } 投票
}

# refuses-voted = { $own ->
#     [yes] { $refuses } because it has already voted for itself in *term { $term }*.
#    *[no] { $refuses } because it has already voted for { $vote } in *term { $term }*.
# }
refuses-voted = { $own ->
    [yes] { $refuses }，因为它在*任期 { $term }* 已投票给自己。
   *[no] { $refuses }，因为它在*任期 { $term }* 已投票给 { $vote }。
}

# refuses-led = { $refuses } because { $leader } already leads *term { $term }*.
refuses-led = { $refuses }，因为 { $leader } 已是*任期 { $term }* 的领导者。

# refuses-last-term = { $refuses } because its own log ends in *term { $own }*, and { $from }'s only in *term { $term }*.
refuses-last-term = { $refuses }，因为它自己的日志止于*任期 { $own }*，而 { $from } 的只到*任期 { $term }*。

# refuses-shorter = { $refuses } because both logs end in *term { $term }*, but its own is longer: { $own } entries against { $index }.
refuses-shorter = { $refuses }，因为两份日志都止于*任期 { $term }*，但它自己的更长：{ $own } 个条目对 { $index } 个。

# refuses-snapshot = { $refuses } because its own snapshot is more up to date than { $from }'s log.
refuses-snapshot = { $refuses }，因为它自己的快照比 { $from } 的日志新。

# refuses-old-term = { $node } refuses { $from } a pre-vote for *term { $term }* because it is already in *term { $current }*.
refuses-old-term = { $node } 拒绝给 { $from } *任期 { $term }* 的预投票，因为它已处于*任期 { $current }*。

# asks-first = { $node } asks the other voters whether they would elect it in *term { $term }*.
asks-first = { $node } 询问其他投票成员是否愿意在*任期 { $term }* 选它。

# times-out-and-asks = { $node } times out and asks the other voters whether they would elect it in *term { $term }*.
times-out-and-asks = { $node } 超时，于是询问其他投票成员是否愿意在*任期 { $term }* 选它。

# campaigns = { $node } starts an election for *term { $term }* and votes for itself.
campaigns = { $node } 发起*任期 { $term }* 的选举，并投票给自己。

# times-out = { $node } times out, so it starts an election for *term { $term }* and votes for itself.
times-out = { $node } 超时，于是发起*任期 { $term }* 的选举，并投票给自己。

# takes-over = { $from } hands over its leadership, so { $node } starts an election for *term { $term }* at once.
takes-over = { $from } 移交领导权，于是 { $node } 立即发起*任期 { $term }* 的选举。

# cannot-campaign = { $node } times out, but it must apply a configuration change before it can start an election.
cannot-campaign = { $node } 超时了，但它必须先应用一项配置变更，才能发起选举。

# gets-pre-vote = { $from } would vote for { $node }, but { $node } has not counted a majority of pre-votes yet.
gets-pre-vote = { $from } 愿意投票给 { $node }，但 { $node } 统计到的预投票还没有过半。

# misses-pre-vote = { $from } would not vote for { $node }, which keeps waiting for a majority of pre-votes.
misses-pre-vote = { $from } 不愿投票给 { $node }，后者继续等待预投票过半。

# wins-pre-vote = A majority would vote for { $node }, so it starts an election for *term { $term }*.
wins-pre-vote = 多数派愿意投票给 { $node }，于是它发起*任期 { $term }* 的选举。

# gets-vote = { $node } receives { $from }'s vote, but the votes of { $voters } are not yet a majority.
gets-vote = { $node } 收到 { $from } 的选票，但 { $voters } 的选票还没有过半。

# misses-vote = { $node } learns that { $from } has refused its vote, and keeps waiting for a majority.
misses-vote = { $node } 得知 { $from } 拒绝投票给它，继续等待选票过半。

# wins = { $node } becomes the leader of *term { $term }* with the votes of { $voters }.
wins = { $node } 凭 { $voters } 的选票成为*任期 { $term }* 的领导者。

# wins-alone = { $node } becomes the leader of *term { $term }* because its own vote is a majority.
wins-alone = { $node } 成为*任期 { $term }* 的领导者，因为它自己的一票就已过半。

# gives-up = { $node } becomes a follower again because, after { $from }'s refusal, it can no longer win a majority.
gives-up = { $node } 重新成为跟随者，因为遭 { $from } 拒绝后，它已不可能得票过半。

# already-leads = { $node } already leads *term { $term }*, so { $from }'s reply no longer matters.
already-leads = { $node } 已是*任期 { $term }* 的领导者，所以 { $from } 的回复已无关紧要。

# no-longer-asks = { $node } ignores { $from }'s reply because it is no longer waiting for it.
no-longer-asks = { $node } 忽略 { $from } 的回复，因为它已不再等待这条回复。

# backs-up = { $from } has rejected prevLogIndex { $index }, so { $node } lowers { $from }'s nextIndex to { $next }.
backs-up = { $from } 拒绝了 prevLogIndex { $index }，于是 { $node } 把 { $from } 的 nextIndex 调低到 { $next }。

# backs-up-plain = { $from } reports that its log does not match at index { $index }, so { $node } goes back to entry { $next }.
backs-up-plain = { $from } 报告其日志在索引 { $index } 处不匹配，因此 { $node } 回退到条目 { $next }。

# retries = { $from } has rejected prevLogIndex { $index }, so { $node } lowers { $from }'s nextIndex to { $next } and tries again from there.
retries = { $from } 拒绝了 prevLogIndex { $index }，于是 { $node } 把 { $from } 的 nextIndex 调低到 { $next }，并从那里重试。

# backs-up-to-snapshot = { $from } has rejected prevLogIndex { $index } and needs entries that { $node } has compacted, so { $node } sends its snapshot.
backs-up-to-snapshot = { $from } 拒绝了 prevLogIndex { $index }，而它需要的条目已被 { $node } 压缩，于是 { $node } 发送快照。

# backs-up-to-snapshot-plain = { $from } needs entries that { $node } has compacted, so { $node } falls back on its snapshot.
backs-up-to-snapshot-plain = { $from } 需要的条目已被 { $node } 压缩，因此 { $node } 改用快照。

# old-rejection = { $node } ignores { $from }'s rejection at index { $index } because it has moved on from that request.
old-rejection = { $node } 忽略 { $from } 在索引 { $index } 处的拒绝，因为那次请求已经过时。

# old-acknowledgement = { $node } already knows that { $from }'s log matches its own up to index { $index }.
old-acknowledgement = { $node } 已经知道 { $from } 的日志直到索引 { $index } 都与自己的匹配。

# records = { $from } acknowledges the entries up to index { $index }, so { $node } raises { $from }'s matchIndex to { $index }.
records = { $from } 确认了截至索引 { $index } 的条目，于是 { $node } 把 { $from } 的 matchIndex 提高到 { $index }。

# stores = { $node } now has the entries up to index { $index } on its own disk, which counts as one replica.
stores = { $node } 自己的磁盘上现在有了截至索引 { $index } 的条目，这算作一个副本。

# commits = { $node } commits { $entries } because it counts a majority for entry { $index }, from the current *term { $term }*.
commits = { $node } 提交{ $entries }，因为按它的计数，当前*任期 { $term }* 的条目 { $index } 已过半。

# commits-one = { $node } counts a majority for { $entries }, and commits it because it is from the current *term { $term }*.
commits-one = 按 { $node } 的计数，{ $entries } 已过半，且来自当前*任期 { $term }*，于是提交它。

# does-not-commit = { $node } counts a majority for entry { $index }, but does not commit it because it is from *term { $term }*, not *term { $current }*.
does-not-commit = 按 { $node } 的计数，条目 { $index } 已过半，但它来自*任期 { $term }*，而不是*任期 { $current }*，所以不提交。

# commits-by-counting = { $node } counts a majority for entry { $index } and commits it, although it is from *term { $term }*, not *term { $current }*.
commits-by-counting = { $node } 数到条目 { $index } 已过半就提交了它，尽管它来自*任期 { $term }*，而不是*任期 { $current }*。

# proposes = { $node } appends { $entries } to its log in *term { $term }*.
proposes = { $node } 在*任期 { $term }* 向自己的日志追加{ $entries }。

# sends = { $node } sends { $entries } to { $to }, with prevLogIndex { $index } and prevLogTerm { $term }.
sends = { $node } 向 { $to } 发送{ $entries }，prevLogIndex 为 { $index }，prevLogTerm 为 { $term }。

# probes = { $node } probes { $to }'s log with an empty AppendEntries, with prevLogIndex { $index } and prevLogTerm { $term }.
probes = { $node } 用空的 AppendEntries 探测 { $to } 的日志，prevLogIndex 为 { $index }，prevLogTerm 为 { $term }。

# sends-snapshot = { $node } sends { $to } its snapshot up to index { $index } because it has compacted entries that { $to } needs.
sends-snapshot = { $node } 把截至索引 { $index } 的快照发给 { $to }，因为 { $to } 需要的条目已被它压缩。

# probes-again = Messages to { $to } may have been lost, so { $node } will probe { $to }'s log again from nextIndex { $next }.
probes-again = 发给 { $to } 的消息可能已丢失，所以 { $node } 将从 nextIndex { $next } 起重新探测 { $to } 的日志。

# hands-over = { $node } hands over its leadership by telling { $to } to start an election at once.
hands-over = { $node } 让 { $to } 立即发起选举，以此移交领导权。

# loses-quorum = { $node } steps down because it has not heard from a majority recently.
loses-quorum = { $node } 卸任，因为它最近没有收到多数派的消息。

# compacts = { $node } has saved a snapshot up to index { $index }, and keeps its log from index { $first } on.
compacts = { $node } 已保存截至索引 { $index } 的快照，并保留从索引 { $first } 起的日志。

# ignores-old-snapshot = { $node } ignores the snapshot because it ends at index { $index }, below its commitIndex { $commit }.
ignores-old-snapshot = { $node } 忽略这份快照，因为快照止于索引 { $index }，小于它的 commitIndex { $commit }。

# ignores-foreign-snapshot = { $node } ignores the snapshot because the configuration in it does not include { $node }.
ignores-foreign-snapshot = { $node } 忽略这份快照，因为其中的配置不包含 { $node }。

# keeps-log = { $node } keeps its log because it already has the snapshot's last entry, { $index } from *term { $term }*.
keeps-log = { $node } 保留日志，因为它已有快照的最后一个条目，即*任期 { $term }* 的条目 { $index }。

# installs = { $node } replaces its log and state with { $from }'s snapshot because it lacks entry { $index } from *term { $term }*.
installs = { $node } 用 { $from } 的快照取代自己的日志和状态，因为它缺少*任期 { $term }* 的条目 { $index }。

# enters-joint = { $node } enters joint consensus, in which it needs a majority of both the old and the new voters.
enters-joint = { $node } 进入联合共识，此时它同时需要新旧两组投票成员各自的多数派。

# leaves-joint = { $node } leaves joint consensus, so only the votes of { $voters } count from now on.
leaves-joint = { $node } 退出联合共识，从此只有 { $voters } 的选票才算数。

# reconfigures = { $node } applies a configuration change, after which only the votes of { $voters } count.
reconfigures = { $node } 应用一项配置变更，此后只有 { $voters } 的选票才算数。

# is-removed = { $node } shuts down because it has been removed from the cluster.
is-removed = { $node } 关闭，因为它已被移出集群。

# applies = { $node } applies { $entries } to its state machine.
applies = { $node } 向自己的状态机应用{ $entries }。

# releases = { $node } finishes a disk write and sends the messages that waited for it.
releases = { $node } 完成写盘，并发出等待这次写盘的消息。

# goes-down = { $node } goes down and keeps only what is on its disk: *term { $term }*, its vote, and its log up to index { $last }.
goes-down = { $node } 宕机，只保留磁盘上的内容：*任期 { $term }*、它的投票，以及截至索引 { $last } 的日志。

# starts = { $node } starts as a follower in *term { $term }*, and its log ends at index { $last }.
starts = { $node } 以跟随者身份启动，处于*任期 { $term }*，日志止于索引 { $last }。

# resumes = { $node } works through the messages that arrived while it could not run.
resumes = { $node } 逐一处理在它无法运行期间到达的消息。

# holds-back = { $node } prepares a message for { $to }, but holds it back until its own disk write has finished.
holds-back = { $node } 准备好了发给 { $to } 的消息，但要等自己写盘完成后才发出。

# group-queries = Read-only queries
group-queries = 只读查询

# source-section = Raft paper, { $section }
source-section = Raft 论文，{ $section }

# covered = Skip the entries that the snapshot covers, because they are committed.
covered = 跳过快照已涵盖的条目，因为它们已提交。

# covered-short = Skip what the snapshot covers
covered-short = 跳过快照已涵盖的条目

# known-snapshot = Ignore a snapshot that is no newer than the node's own, or that contradicts a committed entry.
known-snapshot = 如果快照不比自己的新，或与已提交的条目矛盾，就忽略它。

# save-snapshot = Once a snapshot is complete, save it in place of the previous one, and only then shorten the log.
save-snapshot = 快照完整后，先保存它以取代旧快照，然后才截短日志。

# save-snapshot-short = Save the snapshot, then shorten the log
save-snapshot-short = 先保存快照，再截短日志

# recover = After a restart, load the snapshot and set commitIndex and lastApplied to its last index. Keep only entries that continue it.
recover = 重启后加载快照，把 commitIndex 和 lastApplied 设为它的最后一个索引。只保留与它衔接的条目。

# recover-short = Start from the snapshot
recover-short = 从快照启动

# recover-plain = After a restart, load the snapshot and keep only the entries that continue it.
recover-plain = 重启后加载快照，只保留紧接其后的条目。

# latest = Use the newest configuration in the log or the snapshot, even before it is committed. If its entry is deleted, return to the previous one.
latest = 使用日志或快照中最新的配置，即使它尚未提交。如果该条目被删除，就退回上一份配置。

# latest-short = Use the newest configuration
latest-short = 使用最新的配置

# one-change = Begin a change only once the previous one is committed. A single-server change also needs a committed entry from the current term.
one-change = 上一次变更提交后才能开始下一次。单节点变更还要求当前任期已有条目提交。

# one-change-short = Make one change at a time
one-change-short = 一次只做一个变更

# disregard = When the members change, ignore candidates while the leader is in contact, so that removed nodes cannot depose it.
disregard = 成员发生变更时，只要与领导者保持联系就忽略候选者，以免被移除的节点迫使它卸任。

# know-commit = Answer a query only after committing an entry from the current term, because until then commitIndex may be too low.
know-commit = 提交当前任期的条目之后才回答查询，因为在此之前 commitIndex 可能偏小。

# know-commit-short = First commit an entry of this term
know-commit-short = 先提交当前任期的条目

# know-commit-plain = Answer a query only after committing an entry from the current term.
know-commit-plain = 提交当前任期的条目之后才回答查询。

# confirm = Answer a query only once a majority has replied to messages sent after it arrived, because there may be a newer leader.
confirm = 多数节点回复了查询到达后发出的消息，才回答查询，因为可能已有新的领导者。

# confirm-short = A majority must confirm the leader
confirm-short = 多数节点必须确认领导者

# await-index = Ask the leader for its commit index, and answer a linearizable read only after applying the log up to this read index.
await-index = 向领导者询问提交索引，以它为读索引，把日志应用到该处之后才响应线性一致读。

# await-index-short = Apply up to the read index, then answer
await-index-short = 先应用到读索引，再响应

# records-plain = { $node } learns that { $from }'s log now matches its own up to entry { $index }.
records-plain = { $node } 得知 { $from } 的日志到条目 { $index } 为止已与自己的一致。

# sends-plain = { $node } sends { $entries } to { $to }.
sends-plain = { $node } 向 { $to } 发送{ $entries }。

# probes-plain = { $node } sets out to check how far { $to }'s log matches its own.
probes-plain = { $node } 着手检查 { $to } 的日志与自己的一致到哪里。

# skips-plain = { $node } skips { $from }'s outdated message, because its own log is already committed up to entry { $commit }.
skips-plain = { $node } 的日志已提交到条目 { $commit }，因此跳过 { $from } 的过时消息。
