# cluster-view = Cluster view
cluster-view = 集群视图

# modified = modified Raft
modified = 改动过的 Raft

# modified-by = { $modified }:
modified-by = { $modified }：

# log = Log
log = 日志

# catalog = Catalog
catalog = 目录

# keys = Keys
keys = 键

# services = Services
services = 服务

# nothing-on-disk = nothing on disk
nothing-on-disk = 磁盘上无数据

# kept = kept on disk
kept = 保留在磁盘上

# log-kept = log kept on disk
log-kept = 日志仍在磁盘上

# kept-short = on disk
kept-short = 已落盘

# log-kept-short = log kept
log-kept-short = 日志已落盘

# last-save = last save
last-save = 上次保存

# first-entry = no-op
first-entry = 空操作

# some-entries = { $count } of { $of }
some-entries = { $of } 条中的 { $count } 条

# old = stale
old = 旧

# empty = empty
empty = 空

# deleted = deleted
deleted = 已删除

# none = none
none = 无

# locked = locked
locked = 持锁

# waits = waiting
waits = 等待

# no-key = no { $key }
no-key = 没有 { $key }

# key-value = { $key } { $value }
key-value = { $key } { $value }

# catalog-says = Catalog: { $values }
catalog-says = 目录：{ $values }

# lost-catalog-said = Catalog before the crash: { $values }
lost-catalog-said = 崩溃前的目录：{ $values }

# lease = lease: { $seconds } s
lease = 租约 { $seconds } s

# more-keys = + { $keys ->
#     [one] 1 key
#    *[other] { $keys } keys
# }
more-keys = + { $keys } 个键

# no-keys = The catalogs are empty.
no-keys = 目录都是空的。

# crash = Click to crash it
crash = 点击让它崩溃

# restart = Click to restart it
restart = 点击让它重启

# crash-hint = click to crash it, down arrow to read or write, Shift+Enter for more
crash-hint = 点击使其崩溃，按向下键读写，按 Shift+Enter 查看更多

# restart-hint = click to restart it, Shift+Enter for more
restart-hint = 点击使其重启，按 Shift+Enter 查看更多

# no-entries = no entries
no-entries = 没有条目

# entries = { $entries ->
#     [one] 1 entry
#    *[other] { $entries } entries
# }
entries = { $entries } 个条目

# none-committed = { $entries ->
#     [one] 1 entry, not committed
#    *[other] { $entries } entries, none committed
# }
none-committed = { $entries ->
    [1] 1 个条目，未提交
   *[other] { $entries } 个条目，均未提交
}

# some-committed = { $entries } entries, { $committed } committed
some-committed = { $entries } 个条目，{ $committed } 个已提交

# all-committed = { $entries ->
#     [one] 1 entry, committed
#    *[other] { $entries } entries, all committed
# }
all-committed = { $entries ->
    [1] 1 个条目，已提交
   *[other] { $entries } 个条目，均已提交
}

# on-disks = { $system ->
#     [maelstrom] in { $copies } of { $of } logs
#    *[other] on { $copies } of { $of } disks
# }
on-disks = { $system ->
    [maelstrom] { $copies }/{ $of } 份日志
   *[other] { $copies }/{ $of } 已落盘
}

# can-commit = can commit
can-commit = 可以提交

# cannot-commit = cannot commit
cannot-commit = 无法提交

# side = { $voters } of { $of }
side = { $voters }/{ $of }

# side-voters = { $voters } of { $of } voters
side-voters = 投票成员 { $voters }/{ $of }

# new-side = { $voters } of { $of } new
new-side = 新成员 { $voters }/{ $of }

# old-side = { $voters } of { $of } old
old-side = 旧成员 { $voters }/{ $of }

# majority = a majority
majority = 多数派

# no-majority = no majority
no-majority = 未过半

# alone = isolated
alone = 已被隔离

# cut-off-with = on the same side of the partition as { $nodes }
cut-off-with = 与 { $nodes } 位于分区的同一侧

# no-such-key = no such key
no-such-key = 键不存在

# waits-for-answer = waiting …
waits-for-answer = 等待中…

# waits-for = { $requests } pending
waits-for = 等 { $requests } 个响应

# connected = connected
connected = 已连接

# client-paused = paused
client-paused = 已暂停

# a-lease = a lease
a-lease = 租约

# reconnects = reconnecting …
reconnects = 重连中…

# answered = ✓ OK
answered = ✓ OK

# failed = ✕ error
failed = ✕ 错误

# holds = holds { $name }
holds = 持有 { $name }

# queues = wants { $name }
queues = 等待 { $name }

# watches = watches { $name }
watches = 监听 { $name }

# renews = renews a lease
renews = 续约中

# caused-by-action = Caused by a user action.
caused-by-action = 由用户操作引起。

# caused-by-timer = Caused by a timer expiring.
caused-by-timer = 由计时器到期引起。

# caused-by-start = Caused by the start of the run.
caused-by-start = 由运行开始引起。

# causes-dropped = Earlier events are no longer recorded.
causes-dropped = 更早的事件已无记录。

# more-causes = … and more. Go to the last event listed to see earlier causes.
more-causes = ……还有更多。跳到列出的最后一个事件，可查看更早的起因。

# time = t = { $time } s
time = t = { $time } s

# events-dropped = { $events ->
#     [one] the oldest event is no longer recorded
#    *[other] the oldest { GROUPED($events) } events are no longer recorded
# }
events-dropped = 最早的 { GROUPED($events) } 个事件已无记录

# linearizable = ✓ linearizable: { $operations ->
#     [one] 1 operation
#    *[other] { GROUPED($operations) } operations
# }
linearizable = ✓ 线性一致：{ GROUPED($operations) } 个操作

# undecided = linearizability undecided: { $operations ->
#     [one] 1 operation
#    *[other] { GROUPED($operations) } operations
# }
undecided = 线性一致性未能判定：{ GROUPED($operations) } 个操作

# may-be-old = { $reads ->
#     [one] 1 read may be stale
#    *[other] { GROUPED($reads) } reads may be stale
# }
may-be-old = { GROUPED($reads) } 次读取可能是旧值

# broken = ✕ violated: { $promise }
broken = ✕ 违反：{ $promise }

# broken-earlier = violated earlier: { $promise }
broken-earlier = 此前违反：{ $promise }

# promise-undecided = undecided: { $promise }
promise-undecided = 未能判定：{ $promise }

# label = View
label = 视图

# hint = Press the comma key for the next view
hint = 按逗号键切换到下一个视图

# cluster = Cluster
cluster = 集群

# logs = Logs
logs = 日志

# sequence = Sequence
sequence = 时序

# switch-to = Switch to the { $view } view
switch-to = 切换到{ $view }视图

# view-key = view
view-key = 视图

# next = switch to the next view
next = 切换到下一个视图

# rules = Rules
rules = 规则

# acknowledged = { $count } of { $of } acknowledged
acknowledged = { $count }/{ $of } 已确认

# committed = committed
committed = 已提交

# votes = { $count } of { $of } votes
votes = { $count }/{ $of } 票

# pre-votes = { $count } of { $of } pre-votes
pre-votes = { $count }/{ $of } 预投票

# elected = elected
elected = 已当选

# drag-away = Drag { $node } away from the others to cut it off.
drag-away = 把 { $node } 拖离其他节点即可将其隔离。

# drag-across = Drag { $node } to another side to move it there.
drag-across = 把 { $node } 拖到另一侧即可加入该侧。

# drop-cuts = Release to cut { $node } off.
drop-cuts = 松开即可隔离 { $node }。

# drop-joins = Release to put { $node } on the same side as { $others }.
drop-joins = 松开即可把 { $node } 移到 { $others } 一侧。

# drop-heals = Release to heal the network.
drop-heals = 松开即可恢复网络。

# drop-forbidden = This task does not allow cutting links.
drop-forbidden = 此任务不允许切断链路。

# committed-by = committed by
committed-by = 提交者

# elected-by = elected by
elected-by = 选举者

# has-write = ✓ has { $value }
has-write = ✓ 有 { $value }

# vote-for = ✓ vote for { $leader }
vote-for = ✓ 投给 { $leader }

# snapshot-of = snapshot of 1 to { $index }
snapshot-of = 1 至 { $index } 的快照

# snapshot-briefly = snapshot 1–{ $index }
snapshot-briefly = 快照 1–{ $index }
