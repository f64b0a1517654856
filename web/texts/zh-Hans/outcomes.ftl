# title = The outcome
title = 结果

# skip = Skip to the outcome
skip = 跳到结果

# skip-key = outcome
skip-key = 结果

# leads-all = { $leader } still leads, and reaches every voter.
leads-all = { $leader } 仍是领导者，能联系到所有投票节点。

# leads-most = { $leader } still leads and can commit, because { SPELL($count) } of { SPELL($of) } voters are a quorum.
leads-most = { $of } 个投票节点中的 { $count } 个已构成多数，{ $leader } 仍是领导者，可以提交。

# survived-one = The committed write, { $entry }, survived.
survived-one = 已提交的写入（{ $entry }）得以保留。

# survived-two = Both committed writes survived.
survived-two = 两次已提交的写入都得以保留。

# survived-many = All { SPELL($count) } committed writes survived.
survived-many = { $count } 次已提交的写入全部得以保留。

# survived-all = Every committed write survived.
survived-all = 已提交的写入全部得以保留。

# unreached = { $leader } cannot reach { $nodes }, but it still has a quorum and can commit.
unreached = { $leader } 联系不到 { $nodes }，但仍有多数，可以提交。

# caught-up = { $leader } has brought { $nodes } up to date.
caught-up = { $nodes } 已追上 { $leader }。

# nothing-discarded = No entry had to be discarded.
nothing-discarded = 没有条目被丢弃。

# too-few = With { $count } of { $of } voters running, nothing can be committed, because a quorum needs { SPELL($missing) } more.
too-few = { $of } 个投票节点中有 { $count } 个在运行，距多数还差 { $missing } 个，无法提交。

# divided = No side has a quorum, so no write can be committed until a majority is connected again.
divided = 任何一侧都没有多数，在多数节点重新连通之前无法提交写入。

# unstable = In { $time }, { SPELL($terms) } elections brought no lasting leader.
unstable = { $time }内的 { $terms } 次选举都没有产生稳定的领导者。

# needs-links = Nodes that cannot reach each other keep competing, so healing the network would help.
needs-links = 互相联系不到的节点不断竞争，恢复网络会有帮助。

# needs-timing = Raft needs random timeouts that are long enough for heartbeats and votes to get through.
needs-timing = Raft 需要随机且足够长的超时，让心跳和选票来得及送达。

# unsettled = After { $time }, the cluster had not come to rest. Restoring its nodes, links and timing may help.
unsettled = { $time }后集群仍未稳定。恢复节点、链路和时间设置可能会有帮助。

# members = The membership change is committed, so a quorum is now { SPELL($needed) } of { SPELL($of) }.
members = 成员变更已提交，多数现在是 { $of } 个中的 { $needed } 个。

# learners = It does not count { $nodes }, because learners have no vote.
learners = 学习者没有投票权，因此不计入 { $nodes }。

# unhealthy = etcd refuses the membership change, because it first wants enough voters to have been connected for five seconds.
unhealthy = etcd 拒绝了成员变更，因为它要求先有足够的投票者已连接满五秒。

# each-of = each of { $entries }
each-of = { $entries }

# each-of-many = each of { SPELL($count) } writes
each-of-many = { $count } 次写入

# committed = { CAPITAL($entry) } is committed, because a majority has stored it.
committed = 多数节点已存储，因此 { $entry } 已提交。

# inherited = { CAPITAL($entry) } is committed, because { $leader } had it when it was elected and then committed an entry of its own term.
inherited = { $leader } 当选时持有该条目，随后又提交了本任期的条目，因此 { $entry } 已提交。

# repeated = { CAPITAL($entry) } is committed, because it was requested again.
repeated = 请求被重新发送，因此 { $entry } 已提交。

# overruled = { CAPITAL($entry) } is lost, because a conflicting entry was committed instead.
overruled = 与之冲突的条目已被提交，因此 { $entry } 已丢失。

# discarded = { CAPITAL($entry) } is lost: it was never committed, and { $nodes } discarded it.
discarded = { $entry } 已丢失：它从未被提交，已被 { $nodes } 丢弃。

# vanished = { CAPITAL($entry) } is lost, because no log has it.
vanished = 没有任何日志包含 { $entry }，因此它已丢失。

# sent-to-crashed = { CAPITAL($entry) } is lost: it was sent to { $node }, which is down, and no log has it.
sent-to-crashed = { $entry } 已丢失：接收它的 { $node } 已停机，且没有任何日志包含它。

# awaits-entry = { CAPITAL($entry) } is undecided until { $leader } commits an entry of its own term.
awaits-entry = 在 { $leader } 提交自己任期的条目之前，{ $entry } 尚无定论。

# doomed = { CAPITAL($entry) } is undecided, but { $leader } lacks it, so its next commit would rule it out.
doomed = { $entry } 尚无定论，但 { $leader } 没有它，下一次提交就会将它排除。

# awaits-quorum = { CAPITAL($entry) } is undecided: it is on { $nodes }, and survives if the next leader to commit has it.
awaits-quorum = { $entry } 尚无定论：它在 { $nodes } 上，若下一个提交的领导者持有它，就能保留。

# under-way = { CAPITAL($entry) } is undecided, because it may still reach a leader.
under-way = { $entry } 尚无定论，因为它仍可能到达领导者。

# untold = Its client cannot know that it succeeded.
untold = 客户端无从得知写入已成功。

# current = That is the latest committed value.
current = 这是最新提交的值。

# unanswered = The read at { $node } failed rather than risk a stale value.
unanswered = { $node } 上的读取宁可失败，也不冒返回旧值的风险。

# unanswered-down = The read failed because { $node } was unavailable, so its client has to ask another node.
unanswered-down = { $node } 不可用，读取失败，客户端须改问其他节点。

# duplicate = the duplicate of { $from }'s { $kind }
duplicate = { $from } 被复制的消息（{ $kind }）

# delayed = { $from }'s delayed { $kind }
delayed = { $from } 被延迟的消息（{ $kind }）

# acknowledgement = acknowledgement
acknowledgement = 确认

# vote = vote
vote = 选票

# message-lost = { CAPITAL($message) } never reached { $to }.
message-lost = { $message }未能到达 { $to }。

# message-idle = { CAPITAL($message) } has reached { $to }, and changed nothing.
message-idle = { $message }已到达 { $to }，没有带来任何变化。

# message-counted = { CAPITAL($message) } has reached { $to }, which counts each node only once.
message-counted = { $message }已到达 { $to }，但每个节点只计一次。

# message-handled = { $to } handled { $message } like any other.
message-handled = { $to } 照常处理了 { $message }。

# held = { $from }'s { $kind } to { $to } is still being held.
held = { $from } 发给 { $to } 的消息（{ $kind }）仍被扣留。

# resent = { $leader } sent { $nodes } again what had been dropped.
resent = { $leader } 向 { $nodes } 重发了被丢弃的内容。

# dropped = The cluster has carried on without what was dropped.
dropped = 没有被丢弃的那些消息，集群照样继续运行。

# majority = Only the side with { $nodes } can commit.
majority = 只有 { $nodes } 一侧能提交。

# minority = Without a quorum, { $nodes } can win no election.
minority = { $nodes } 没有多数，无法赢得选举。

# elections = That took { SPELL($count) } elections.
elections = 为此进行了 { $count } 次选举。

# unaware = { $node } still believes that it leads.
unaware = { $node } 仍以为自己是领导者。

# snapshot = It sent a snapshot in place of the entries that it had discarded.
snapshot = 领导者发送了快照，以代替已丢弃的条目。

# all-committed = { CAPITAL($entries) } are committed, because a majority has stored them.
all-committed = 多数节点已存储，因此 { $entries } 已提交。

# message-discarded = TCP discarded { $message } before Raft could see it, so { $to } received the request only once.
message-discarded = TCP 在 Raft 看到之前就丢弃了 { $message }，所以 { $to } 只收到一次请求。

# leads-now = { $leader } now leads the cluster.
leads-now = 现在由 { $leader } 领导集群。

# gap = The cluster was without a working leader for { $time }.
gap = 集群有 { $time }没有可用的领导者。

# deposed = { $node } returned with a higher term and deposed { $leader }, which PreVote would have prevented.
deposed = { $node } 带着更高的任期回来，迫使 { $leader } 退位，而 PreVote 本可避免这一点。

# full-disk = { $leader } leads, but it cannot store another write, because its disk is full.
full-disk = { $leader } 是领导者，但磁盘已满，无法保存新的写入。

# too-few-disks = { $leader } cannot commit another write, because only { SPELL($count) } of { SPELL($of) } voters can store it.
too-few-disks = { $of } 个投票节点中只有 { $count } 个能落盘，{ $leader } 无法提交新的写入。

# split-votes = The votes were split in { SPELL($count) } of them.
split-votes = 其中 { $count } 次选票被瓜分。

# outdated-logs = With an outdated log, { $nodes } could not win.
outdated-logs = { $nodes } 的日志过旧，无法当选。

# no-promise = Its client never got OK, so no promise was broken.
no-promise = 客户端从未收到 OK，因此没有违背任何承诺。

# message-outdated = { CAPITAL($message) } has reached { $to }, and changed nothing, because its term is outdated.
message-outdated = { $message }已到达 { $to }，但任期已过时，没有带来任何变化。

# client-waits = A client is still waiting for its answer.
client-waits = 还有客户端在等待回复。

# survived-deletion = Everything that was committed survived, including { $entry }.
survived-deletion = 已提交的内容全部得以保留，包括{ $entry }。

# head-start = Its fast clock gave { $leader } a head start, but the election was safe, because { $leader } still needed the votes of a majority.
head-start = 时钟偏快让 { $leader } 抢得先机，但它仍需多数选票，因此选举是安全的。

# each-of-many-changes = each of { SPELL($count) } writes and deletions
each-of-many-changes = { $count } 次写入和删除

# wins = { CAPITAL($later) } wins over { $earlier }, because it reached the leader later.
wins = { $later } 较晚到达领导者，因此取代了 { $earlier }。

# recent-writes = The cluster has committed { $committed } of the last { $count } writes, and has acknowledged { $acknowledged }.
recent-writes = 最近 { $count } 次写入中，集群提交了 { $committed } 次，确认了 { $acknowledged } 次。

# retried = The client has sent { $entry } { SPELL($count) } times, so it has that many entries, none of which is committed.
retried = 客户端把 { $entry } 发送了 { $count } 次，因此有同样多的条目，但都未提交。

# campaigns = { $node } cannot reach the leader, so it keeps starting elections in ever higher terms.
campaigns = { $node } 联系不到领导者，于是在越来越高的任期中不断发起选举。

# leads-without-vote = { $leader } is now a learner without a vote, but the raft crate lets it go on leading.
leads-without-vote = { $leader } 现在是没有投票权的学习者，但 raft crate 仍让它继续担任领导者。

# handover = { $leader } was trying to hand over to { $node }, and a leader drops all writes meanwhile.
handover = { $leader } 正在把领导权移交给 { $node }，其间领导者会丢弃所有写入。
