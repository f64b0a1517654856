# about-raft = Raft: writes wait for a majority
about-raft = Raft：写入要等多数派

# about-sentinel = Sentinel: writes wait for no replica
about-sentinel = Sentinel：写入不等从节点

# about-zab = Zab: writes wait for a majority
about-zab = Zab：写入要等多数派

# about-program = Your program decides
about-program = 由你的程序决定

# raft = Raft
raft = Raft

# sentinel = Sentinel
sentinel = Sentinel

# zab = Zab
zab = Zab

# its-own = custom
its-own = 自定义

# log-signs-zookeeper = number = epoch · dashed = not committed · hatched = not on disk
log-signs-zookeeper = 数字 = 纪元 · 虚线 = 未提交 · 斜纹 = 未落盘

# log-signs-redis = number = epoch of the primary that sent the command
log-signs-redis = 数字 = 发出该命令的主节点的纪元

# click-leader = Click the leader
click-leader = 点击领导者

# click-primary = Click the primary
click-primary = 点击主节点

# tap-leader = Tap the leader
tap-leader = 轻点领导者

# tap-primary = Tap the primary
tap-primary = 轻点主节点

# it-crashes = to crash it.
it-crashes = 让它崩溃。

# one-started = A single server has started, so its data is not replicated.
one-started = 只启动了一台服务器，因此数据没有副本。

# started = { $system ->
#     [redis] { SPELL($nodes, case: "upper") } servers have started, each with a sentinel. n1 is the primary.
#    *[other] { SPELL($nodes, case: "upper") } servers have started and are looking for a leader.
# }
started = { $system ->
    [redis] { SPELL($nodes) }台服务器已启动，各配有一个哨兵。n1 是主节点。
   *[other] { SPELL($nodes) }台服务器已启动，正在寻找领导者。
}

# program-started = { $nodes ->
#     [one] 1 node has started running your program.
#    *[other] { $nodes } nodes have started running your program.
# }
program-started = { $nodes } 个节点已开始运行你的程序。

# started-election = { $system ->
#     [zookeeper] { $node } times out and starts an election for epoch { $term }.
#     [redis] { $node } times out and starts an election for epoch { $term }.
#    *[other] { $node } times out and starts an election for term { $term }.
# }
started-election = { $system ->
    [zookeeper] { $node } 超时，发起纪元 { $term } 的选举。
    [redis] { $node } 超时，发起纪元 { $term } 的选举。
   *[other] { $node } 超时，发起任期 { $term } 的选举。
}

# timed-out = { $system ->
#     [redis] { $node } has gone too long without hearing from a primary.
#    *[other] { $node } has gone too long without hearing from a leader.
# }
timed-out = { $system ->
    [redis] { $node } 太久没有收到主节点的消息。
   *[other] { $node } 太久没有收到领导者的消息。
}

# voted = { $system ->
#     [redis] { $node } votes for { $candidate } to become the primary.
#    *[other] { $node } votes for { $candidate } to become the leader.
# }
voted = { $system ->
    [redis] { $node } 投票选 { $candidate } 当主节点。
   *[other] { $node } 投票选 { $candidate } 当领导者。
}

# voted-in-term = { $system ->
#     [zookeeper] { $node } votes for { $candidate } in epoch { $term }.
#     [redis] { $node } votes for { $candidate } in epoch { $term }.
#    *[other] { $node } votes for { $candidate } in term { $term }.
# }
voted-in-term = { $system ->
    [zookeeper] { $node } 在纪元 { $term } 投票给 { $candidate }。
    [redis] { $node } 在纪元 { $term } 投票给 { $candidate }。
   *[other] { $node } 在任期 { $term } 投票给 { $candidate }。
}

# elected = { $system ->
#     [zookeeper] { $node } wins a majority and becomes the leader for epoch { $term }.
#    *[other] { $node } wins a majority and becomes the leader for term { $term }.
# }
elected = { $system ->
    [zookeeper] { $node } 赢得过半选票，成为纪元 { $term } 的领导者。
   *[other] { $node } 赢得过半选票，成为任期 { $term } 的领导者。
}

# first-primary = { $node } is the primary.
first-primary = { $node } 是主节点。

# promoted = The sentinels have promoted { $node } to primary for epoch { $term }.
promoted = 哨兵已把 { $node } 提升为纪元 { $term } 的主节点。

# follows = { $system ->
#     [zookeeper] { $node } follows { $leader } in epoch { $term }.
#     [redis] { $node } follows { $leader } in epoch { $term }.
#    *[other] { $node } follows { $leader } in term { $term }.
# }
follows = { $system ->
    [zookeeper] { $node } 在纪元 { $term } 跟随 { $leader }。
    [redis] { $node } 在纪元 { $term } 跟随 { $leader }。
   *[other] { $node } 在任期 { $term } 跟随 { $leader }。
}

# has-no-leader = { $system ->
#     [zookeeper] { $node } knows of no leader in epoch { $term }.
#     [redis] { $node } knows of no primary in epoch { $term }.
#    *[other] { $node } knows of no leader in term { $term }.
# }
has-no-leader = { $system ->
    [zookeeper] { $node } 不知道谁是纪元 { $term } 的领导者。
    [redis] { $node } 不知道谁是纪元 { $term } 的主节点。
   *[other] { $node } 不知道谁是任期 { $term } 的领导者。
}

# stepped-down = { $system ->
#     [redis] { $node } is now a replica.
#    *[other] { $node } is now a follower.
# }
stepped-down = { $system ->
    [redis] { $node } 现在是从节点。
   *[other] { $node } 现在是跟随者。
}

# crashed = { $node } has crashed.
crashed = { $node } 崩溃了。

# leader-crashed = { $system ->
#     [redis] { $node }, the primary, has crashed.
#    *[other] { $node }, the leader, has crashed.
# }
leader-crashed = { $system ->
    [redis] 主节点 { $node } 崩溃了。
   *[other] 领导者 { $node } 崩溃了。
}

# restarted = { $node } restarts with whatever is on its disk.
restarted = { $node } 重启，载入磁盘上现有的数据。

# starts = { $node } starts.
starts = { $node } 启动。

# truncated = { $system ->
#     [redis] { $node } deletes { $entry } from its log because the entry is not in the primary's log.
#    *[other] { $node } deletes { $entry } from its log because the entry is not in the leader's log.
# }
truncated = { $system ->
    [redis] { $node } 从日志中删除 { $entry }，因为主节点的日志里没有这一条。
   *[other] { $node } 从日志中删除 { $entry }，因为领导者的日志里没有这一条。
}

# disk-full = { $node }'s disk is full.
disk-full = { $node } 的磁盘已满。

# executes = { $node } executes { $command }.
executes = { $node } 执行 { $command }。

# executed = { $node } executes { $command } and replies without waiting for its replicas.
executed = { $node } 执行 { $command }，不等待从节点就作出回复。

# copied = { $node } has received { $command }, which is now on { $copies } of { $of } servers.
copied = { $node } 已收到 { $command }，现在 { $of } 台服务器中有 { $copies } 台有这条命令。

# has-command = { $node } has command { $index }.
has-command = { $node } 已有命令 { $index }。

# has-executed = { $node } has executed command { $index }.
has-executed = { $node } 已执行命令 { $index }。

# client-starts = A client starts on { $node }: { $command }
client-starts = 客户端在 { $node } 上启动：{ $command }

# client-prompts = A client at { $node } is waiting for a command.
client-prompts = { $node } 的客户端正在等待命令。

# client-asks = A client at { $node } sends { $command }
client-asks = { $node } 的客户端发送 { $command }

# client-done = The client at { $node } is told that its command has completed.
client-done = { $node } 的客户端得知命令已完成。

# client-hears = The client at { $node } receives { $output }
client-hears = { $node } 的客户端收到 { $output }

# client-pauses = A client at { $node } is paused.
client-pauses = { $node } 的客户端已暂停。

# client-continues = The client at { $node } resumes.
client-continues = { $node } 的客户端恢复运行。

# client-ends = The client at { $node } exits.
client-ends = { $node } 的客户端退出。

# logged = { $node }: { $line }
logged = { $node }：{ $line }

# client-cannot-tell = The client at { $node } receives an error, and cannot tell whether its command has taken effect.
client-cannot-tell = { $node } 上的客户端收到错误，无法知道命令是否已生效。
