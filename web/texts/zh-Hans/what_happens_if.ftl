# title = What happens if …
title = 如果这样，会发生什么？

# more = More questions and faults
more = 更多问题与故障

# crashes = Crashes
crashes = 崩溃

# network = Network and elections
network = 网络与选举

# clients = Clients and members
clients = 客户端与成员

# restart = every crashed node restarts?
restart = 宕机的节点重启？

# resume = every paused node resumes?
resume = 暂停的节点继续运行？

# heal = the network heals?
heal = 网络恢复？

# usual-timing = timeouts, delay and loss return to normal?
usual-timing = 超时、延迟和丢包恢复正常？

# crash-mid-write = the leader crashes during a write?
crash-mid-write = 领导者在写入中途崩溃？

# both-sides = both sides of a partition get a write?
both-sides = 网络分区，两侧都收到写入？

# split-vote = two followers time out at once?
split-vote = 领导者崩溃后，两个跟随者同时超时？

# missed-writes = a follower misses 30 writes?
missed-writes = 一个跟随者错过 30 次写入？

# crash-unsent = the leader crashes, and its last entry reaches no follower?
crash-unsent = 领导者崩溃，最后一个条目没有到达任何跟随者？

# crash-at-majority = the leader crashes just as a majority has stored a write?
crash-at-majority = 多数节点刚存下写入，领导者就崩溃？

# crash-after-ok = the leader crashes right after its OK?
crash-after-ok = 领导者刚回复 OK 就崩溃？

# primary-after-ok = the primary crashes right after its OK?
primary-after-ok = 主节点刚回复 OK 就崩溃？

# majority-crashes = a majority crashes, and a client writes?
majority-crashes = 多数节点崩溃后，客户端写入？

# all-restart = all nodes restart at once?
all-restart = 所有节点同时重启？

# slow-leader = the leader is just slow?
slow-leader = 领导者只是很慢？

# slow-primary = the primary is just slow?
slow-primary = 主节点只是很慢？

# snapshot = a follower needs entries that the leader has discarded?
snapshot = 跟随者需要的条目已被领导者丢弃？

# read = a client reads a value?
read = 客户端读取一个值？

# stale-read = a client reads an isolated node's own copy?
stale-read = 客户端读取被隔离节点的本地副本？

# follower-write = a client writes to a follower?
follower-write = 客户端向跟随者写入？

# several-keys = a client writes x and y, and then deletes x?
several-keys = 客户端写入 x 和 y，再删除 x？

# cut-leader-link = the link between the leader and a follower is cut?
cut-leader-link = 领导者与一个跟随者之间的链路被切断？

# cut-follower-link = the link between two followers is cut?
cut-follower-link = 两个跟随者之间的链路被切断？

# slow-network = the network becomes very slow?
slow-network = 网络变得很慢？

# equal-timeouts = the leader crashes, and all timeouts are equal?
equal-timeouts = 领导者崩溃，且所有超时都相同？

# short-timeouts = the election timeouts are very short?
short-timeouts = 选举超时非常短？

# add-node = a node joins the cluster?
add-node = 一个节点加入集群？

# remove-leader = the leader is removed from the cluster?
remove-leader = 领导者被移出集群？

# waited = etcd changes its members only after they have been connected for 5 s, so the run has advanced by { $time }.
waited = 成员保持连接 5 秒后 etcd 才允许变更，因此运行已快进 { $time }。

# restarted = The other nodes now keep only a few entries in their logs. They were restarted first, because etcd reads its settings only when it starts.
restarted = 其他节点的日志现在只保留少量条目。由于 etcd 只在启动时读取设置，这些节点已先行重启。

# removed-first = This run has a fixed number of nodes, so the node that joins was removed from the cluster first.
removed-first = 本次运行的节点数固定，因此先把要加入的节点移出了集群。

# replaced = Your action replaces the rest of the question. Undo brings it back.
replaced = 此操作取代了该问题余下的步骤。撤销即可恢复。

# unfit = This question no longer fits the state of the cluster.
unfit = 这个问题已不适用于集群的当前状态。

# no-leader = This needs a leader that a majority follows, but the cluster has none.
no-leader = 这需要一个得到多数节点跟随的领导者，但集群中没有。

# too-few = etcd refuses this change, because it needs { $needed } connected voters to keep a majority, and has only { $connected }. Restart a node or heal the network first.
too-few = etcd 拒绝此变更：保持多数需要 { $needed } 个已连接的投票成员，而现在只有 { $connected } 个。请先重启节点或恢复网络。

# last-voter = The cluster's only voter cannot be removed.
last-voter = 无法移除集群中唯一的投票成员。

# refused = This does not work in the current state of the cluster: { $reason }
refused = 在集群的当前状态下无法完成：{ $reason }

# new-size = Start a new cluster with this many nodes:
new-size = 以此节点数启动新集群：

# more-faults = Other faults and timing
more-faults = 其他故障与时序

# primary-mid-write = the primary crashes during a write?
primary-mid-write = 主节点在写入途中崩溃？

# links-lost = The primary loses its links as it crashes. Had a copy got through, the write could have survived.
links-lost = 主节点崩溃时也失去了链路。如果有副本送达，这次写入本可能保留下来。

# ask-of = Ask the same of
ask-of = 同样的问题问
