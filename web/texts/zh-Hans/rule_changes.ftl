# title = Change a rule
title = 修改规则

# offered = Ways to get it wrong
offered = 常见的错法

# clients = Clients
clients = 客户端

# duplicates = Execute a client's request only once, even if the log has it twice.
duplicates = 客户端的请求即使在日志中出现两次，也只执行一次。

# reads = Put reads through the log, like writes.
reads = 读取和写入一样，都要经过日志。

# restore = Restore the rule
restore = 恢复规则

# verdict = { $harm ->
#     [safety] This change *can violate* { $property }.
#     [progress] This change *can stop all progress*.
#     [time] This change *only costs time*.
#    *[none] This change *did no harm* in any run that we tried.
# }
verdict = { $harm ->
    [safety] 这项修改*可能违反*“{ $property }”。
    [progress] 这项修改*可能让集群完全停滞*。
    [time] 这项修改*只会多花时间*。
   *[none] 在我们试过的所有运行中，这项修改都*没有造成危害*。
}

# size = The shortest run that we found has { SPELL($nodes) } { $nodes ->
#     [one] node
#    *[other] nodes
# } and { SPELL($steps) } { $steps ->
#     [one] step.
#    *[other] steps.
# }
size = 我们找到的最短运行有 { $nodes } 个节点，共 { $steps } 步。

# with-change = With your rule, at step { $step }
with-change = 按你的规则，在第 { $step } 步

# with-rule = With Raft's rule
with-rule = 按 Raft 的规则

# violated = In the end, { $property } is violated.
violated = 最终违反了“{ $property }”。

# not-violated = No property is violated.
not-violated = 没有违反任何性质。

# written = The write succeeds after { $time }.
written = 写入在 { $time } 后成功。

# not-written = No write has succeeded after { $time }.
not-written = 过了 { $time }，仍没有任何写入成功。

# find = Let me find it myself
find = 我自己来找

# ask = Ask the class first
ask = 先问问全班

# play-etcd = Play it on etcd
play-etcd = 在 etcd 上演示

# switch-on = Use it in this cluster
switch-on = 用于当前集群

# start = Start a cluster with it
start = 用它启动集群

# to-table = Use it with a table
to-table = 用于日志表

# back = Back to the rule
back = 返回规则

# in-table = The cluster will run modified Raft ({ $names }), but the answers are those for correct Raft.
in-table = 集群将运行修改过的 Raft（{ $names }），但这里的答案针对的是正确的 Raft。

# set = { $is-on ->
#     [yes] From now on, the nodes run with the change { $name }.
#    *[no] From now on, the nodes run without the change { $name }.
# }
set = { $is-on ->
    [yes] 从现在起，各节点启用 { $name } 这项修改。
   *[no] 从现在起，各节点停用 { $name } 这项修改。
}

# leads = { $node } leads term { $term }.
leads = { $node } 是任期 { $term } 的领导者。

# stands = { $node } is a candidate in term { $term }.
stands = { $node } 是任期 { $term } 的候选者。

# loses = { $node } stands in term { $term }, but learns of term { $later }.
loses = { $node } 在任期 { $term } 参选，却得知已有任期 { $later }。

# votes = { $node } gives { $candidate } its vote in term { $term }.
votes = { $node } 在任期 { $term } 投票给 { $candidate }。

# knows = { $node } has committed { $entries }.
knows = { $node } 已提交 { $entries }。

# sends = { $is-empty ->
#     [yes] { $node } sends a heartbeat to { $to }.
#    *[no] { $node } sends AppendEntries to { $to }.
# }
sends = { $is-empty ->
    [yes] { $node } 向 { $to } 发送心跳。
   *[no] { $node } 向 { $to } 发送 AppendEntries。
}

# answers = { $accepts ->
#     [yes] { $node } accepts { $from }'s AppendEntries.
#    *[no] { $node } rejects { $from }'s AppendEntries.
# }
answers = { $accepts ->
    [yes] { $node } 接受 { $from } 的 AppendEntries。
   *[no] { $node } 拒绝 { $from } 的 AppendEntries。
}

# ignores = { $node } ignores the message from { $from }.
ignores = { $node } 忽略来自 { $from } 的消息。

# writes = { $node } writes { $entries }.
writes = { $node } 写入 { $entries }。

# deletes = { $node } loses { $entries }.
deletes = { $node } 丢失 { $entries }。

# commits = { $node } commits { $entries }.
commits = { $node } 提交 { $entries }。

# forgets = { $node } forgets its vote.
forgets = { $node } 忘了自己投过的票。

# resets = { $node } restarts its election timer.
resets = { $node } 重置选举计时器。

# halts = { $node } halts because its log would have a gap, or is too short for its commitIndex or a nextIndex.
halts = { $node } 停止运行，因为它的日志会出现空洞，或者相对于 commitIndex 或 nextIndex 太短。

# restarts = { $node } crashes and restarts.
restarts = { $node } 崩溃后重启。

# requests = A client sends { $command }.
requests = 客户端发送 { $command }。

# responds = The client receives { $response }.
responds = 客户端收到 { $response }。

# let-run = The nodes now run by themselves, and a client tries to write.
let-run = 现在各节点自动运行，一个客户端尝试写入。

# question = What is the worst that this change can do?
question = 这项修改最坏会造成什么后果？

# choice = { $harm ->
#     [safety] It can violate a safety property
#     [progress] It can bring all progress to a halt
#     [time] It can make the cluster slower
#    *[none] It makes no real difference
# }
choice = { $harm ->
    [safety] 可能违反某项安全性质
    [progress] 可能让集群完全停滞不前
    [time] 可能让集群变得更慢
   *[none] 不会有实质影响
}

# task-safety = Find a run that violates a property. The nodes act only when you tell them to, with `stand`, `propose` and `replicate`.
task-safety = 找出一次违反某项性质的运行。只有你用 `stand`、`propose` 和 `replicate` 下达指令，节点才会行动。

# task-progress = Get the cluster stuck, and show it with `put a 1`.
task-progress = 让集群陷入停滞，并用 `put a 1` 来证明。

# goal-safety = A property is violated
goal-safety = 违反某项性质

# goal-progress = A write fails despite a majority
goal-progress = 有多数派，写入却失败

# hint = Try { $lines }.
hint = 试试 { $lines }。

# two-leaders = Two nodes have led the same term.
two-leaders = 两个节点成了同一任期的领导者。

# lacks-entry = A leader lacks a committed entry, so that write can be lost.
lacks-entry = 有领导者缺少已提交的条目，该写入可能丢失。

# logs-differ = Two logs have an entry with the same index and term, but are not identical up to there.
logs-differ = 两份日志有索引和任期都相同的条目，但截至该处的内容并不相同。

# states-differ = Two nodes have applied different commands at the same index.
states-differ = 两个节点在同一索引处应用了不同的命令。

# wrong-response = A client has received a response that a single computer would never have given.
wrong-response = 客户端收到了单台计算机绝不会给出的响应。

# has-voted = { $node } has voted for { $candidate } in term { $term }.
has-voted = { $node } 在任期 { $term } 已投票给 { $candidate }。

# retries = No response comes in time, so the client sends the same request again.
retries = 响应没有及时到达，于是客户端重发同一请求。

# delayed = The message from { $from } to { $to } is delayed.
delayed = { $from } 发给 { $to } 的消息被延迟。

# arrives = { $from }'s delayed message from term { $term } reaches { $to }.
arrives = { $from } 在任期 { $term } 发出的延迟消息到达 { $to }。

# overwrites = { $node } overwrites its entry { $index } from term { $term }.
overwrites = { $node } 覆盖了自己任期 { $term } 的条目 { $index }。

# voted-twice = { $node } has now voted twice in term { $term }, first for { $first } and then for { $second }.
voted-twice = { $node } 在任期 { $term } 投了两次票，先投给 { $first }，又投给 { $second }。

# cause = The cause is the changed rule: “{ $rule }”
cause = 原因在于修改后的规则：“{ $rule }”

# demands = That property says: “{ $statement }”
demands = 该性质要求：“{ $statement }”

# repaired = The leader thus repairs the log: { $overwrite }
repaired = 领导者由此修复日志：{ $overwrite }

# instructive = The ten most instructive mistakes
instructive = 最有启发的十个错误

# only-reported = Show only mistakes that real projects have made
only-reported = 只显示真实项目犯过的错误

# reported = Reports of this mistake:
reported = 此错误的相关报告：

# sends-snapshot = { $node } sends its snapshot to { $to }.
sends-snapshot = { $node } 把快照发给 { $to }。

# saves = { $node } saves a snapshot through index { $index }.
saves = { $node } 保存了截至索引 { $index } 的快照。

# interrupted = { $node } crashes between the two writes of a snapshot.
interrupted = { $node } 在快照的两次写盘之间崩溃。

# task-commands = You will also need { $commands }.
task-commands = 还需要用到 { $commands }。

# answers-query = { $node } answers a read-only query.
answers-query = { $node } 响应了只读查询。

# steps-down = { $node } steps down.
steps-down = { $node } 卸任。

# vote-changed = A node has voted for two candidates in one term.
vote-changed = 有节点在同一任期内投票给了两个候选者。

# refused = The node refuses { $command }.
refused = 节点拒绝执行 { $command }。
