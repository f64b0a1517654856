# held = held
held = 已扣留

# doomed = will be lost: the link is cut or the receiver is down
doomed = 将丢失：链路已切断或接收方已宕机

# delayed = delayed
delayed = 已推迟

# copy = duplicate
copy = 重复

# receiver-down = lost: the receiver is down
receiver-down = 丢失：接收方已宕机

# network-full = lost: the network is overloaded
network-full = 丢失：网络过载

# link-cut = lost: the link is cut
link-cut = 丢失：链路已切断

# by-chance = lost in transit
by-chance = 途中丢失

# dropped = dropped
dropped = 已丢弃

# no-receiver = lost: the receiver is not in the cluster
no-receiver = 丢失：接收方不在集群中

# other-cluster = rejected: the two nodes belong to different clusters
other-cluster = 被拒收：两个节点属于不同集群

# other-member = rejected: it was meant for a member that has been removed
other-member = 被拒收：原定的接收方已被移除

# vote-request = vote? t{ $term }
vote-request = 请投票 t{ $term }

# pre-vote-request = pre-vote? t{ $term }
pre-vote-request = 预投票？t{ $term }

# vote = ✓ vote
vote = ✓ 选票

# pre-vote = ✓ pre-vote
pre-vote = ✓ 预投票

# no-vote = ✕ no vote
no-vote = ✕ 不投票

# yes = yes
yes = 同意

# no = no
no = 拒绝

# no-match = ✕ no match
no-match = ✕ 不匹配

# refused = ✕ rejected
refused = ✕ 拒绝

# proposal = proposal
proposal = 提议

# forwarded-write = write { $write }
forwarded-write = 写入 { $write }

# read-index-request = ReadIndex
read-index-request = ReadIndex

# read-index = read at #{ $index }
read-index = 读索引 #{ $index }

# lease-request = lease?
lease-request = 租约？

# lease = ✓ lease
lease = ✓ 租约

# no-lease = ✕ no lease
no-lease = ✕ 无租约

# snapshot = snapshot #{ $index }
snapshot = 快照 #{ $index }

# timeout-now = TimeoutNow
timeout-now = TimeoutNow

# transfer = transfer
transfer = 移交

# heartbeat = heartbeat
heartbeat = 心跳

# reply = reply
reply = 回复

# lost-label = lost: { $label }
lost-label = 丢失：{ $label }

# commit-short = commit
commit-short = 提交

# vote-request-short = vote?
vote-request-short = 投票？

# pre-vote-request-short = pre?
pre-vote-request-short = 预投？

# read-short = read?
read-short = 读？

# cut = cut
cut = 切断

# lossy = lossy
lossy = 丢包

# slow = slow
slow = 慢

# changed = changed
changed = 已更改

# fault-from-to = { $fault } from { $from } to { $to }
fault-from-to = 从 { $from } 到 { $to }：{ $fault }

# from-to = { $name }, { $from } to { $to }
from-to = { $name }，从 { $from } 到 { $to }

# with-entries = { $entries ->
#     [one] { $message }, 1 entry at index { $index }
#    *[other] { $message }, { $entries } entries starting at index { $index }
# }
with-entries = { $message }，从索引 { $index } 起的 { $entries } 个条目

# rejected = { $message }, rejected
rejected = { $message }，已拒绝

# several = { $messages ->
#     [one] 1 message
#    *[other] { $messages } messages
# }
several = { $messages } 条消息

# with-label = { $label }: { $message }
with-label = { $label }：{ $message }

# with-state = { $message }, { $state }
with-state = { $message }，{ $state }

# term = term
term = 任期

# index = index
index = 索引

# after-index = previous index
after-index = 前一索引

# of-term = log term
of-term = 日志任期

# entries = entries
entries = 条目

# commit = commit index
commit = 提交索引

# says = answer
says = 答复

# waiting = waits for its receiver to resume
waiting = 等待接收方恢复

# no-such-node = { $message } is addressed to { $receiver }, but there is no such node
no-such-node = { $message } 发往 { $receiver }，但该节点不存在

# has-entry = ✓ has #{ $index }
has-entry = ✓ 已有 #{ $index }

# commit-up-to = commit #{ $index }
commit-up-to = 提交 #{ $index }

# probe = has #{ $index }?
probe = 有 #{ $index } 吗？

# redirect = ask { $node }
redirect = 请找 { $node }
