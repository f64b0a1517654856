

# change = Making a change
change = 执行变更

# write = Writing { $value }
write = 写入 { $value }

# election = The election
election = 选举

# read = Reading { $key }
read = 读取 { $key }

# recovery = { $node }'s recovery
recovery = { $node } 的恢复

# members = The membership change
members = 成员变更

# others = Recent stories:
others = 最近的过程：

# no-story = The next write or election will appear here, step by step.
no-story = 下一次写入或选举会在这里逐步讲解。

# rule = The rule that decided
rule = 起决定作用的规则

# variables = The message and the variables
variables = 消息和变量

# only-message = The message
only-message = 消息

# other-checks = Other checks, and what the paper says
other-checks = 其他检查及论文的说法

# asked = A client sends it to { $nodes }
asked = 客户端发送给 { $nodes }

# forwarded = { $node } forwards it to the leader
forwarded = { $node } 转发给领导者

# appended = { $nodes } appends { $entry } as entry { $index }
appended = { $nodes } 将 { $entry } 追加为条目 { $index }

# stored = { $count ->
#     [one] { $nodes } stores it
#    *[other] { $nodes } store it
# }
stored = { $nodes } 将它落盘

# acknowledged = { $count ->
#     [one] { $nodes } acknowledges it
#    *[other] { $nodes } acknowledge it
# }
acknowledged = { $nodes } 的确认到达

# decided = { $nodes } acknowledges it: a majority, so it is committed
decided = 加上 { $nodes } 构成多数派：已提交

# decided-by-disk = { $nodes }'s own disk completes a majority: committed
decided-by-disk = 加上 { $nodes } 自己的磁盘构成多数派：已提交

# committed = { $nodes } commits it
committed = { $nodes } 提交它

# committed-with = { $nodes } commits it with an entry of term { $term }
committed-with = { $nodes } 随任期 { $term } 的条目一并提交它

# applied = { $count ->
#     [one] { $nodes } applies it
#    *[other] { $nodes } apply it
# }
applied = { $nodes } 应用它

# applied-and-responded = { $nodes } applies it and responds
applied-and-responded = { $nodes } 应用它并响应

# learned = { $count ->
#     [one] { $nodes } learns of the commit and applies it
#    *[other] { $nodes } learn of the commit and apply it
# }
learned = { $nodes } 得知已提交并应用它

# executed = { $count ->
#     [one] { $nodes } executes the command
#    *[other] { $nodes } execute the command
# }
executed = { $nodes } 执行命令

# responded = The client receives its response
responded = 客户端收到响应

# failed = The client's request ends in an error
failed = 客户端的请求以错误结束

# refused = { $count ->
#     [one] { $nodes } rejects it: conflict
#    *[other] { $nodes } reject it: conflict
# }
refused = { $nodes } 拒绝它：冲突

# printed = kubectl prints { $text }
printed = kubectl 输出 { $text }

# crashed = { $nodes } crashes
crashed = { $nodes } 崩溃

# lost = { $nodes } crashes and loses it
lost = { $nodes } 崩溃并丢失它

# cut-off = { $leader } is cut off from { $nodes }
cut-off = { $leader } 与 { $nodes } 断开

# reconnected = { $leader } can reach { $nodes } again
reconnected = { $leader } 与 { $nodes } 恢复连接

# healed = The network heals
healed = 网络恢复

# stepped-down = { $count ->
#     [one] { $nodes } steps down
#    *[other] { $nodes } step down
# }
stepped-down = { $nodes } 退位

# succeeded-with = { $nodes } takes over, and has the entry
succeeded-with = { $nodes } 接任，且有该条目

# succeeded-without = { $nodes } takes over without the entry
succeeded-without = { $nodes } 接任，但没有该条目

# retried = { $nodes } appends the client's retry as entry { $index }
retried = { $nodes } 将客户端的重试追加为条目 { $index }

# overwritten = { $count ->
#     [one] { $nodes } overwrites it
#    *[other] { $nodes } overwrite it
# }
overwritten = { $nodes } 覆盖它

# superseded = { $nodes } commits a conflicting entry, so this one is lost
superseded = { $nodes } 提交了冲突的条目，此条目作废

# replaced = { $count ->
#     [one] { $nodes } replaces its data with a snapshot
#    *[other] { $nodes } replace their data with a snapshot
# }
replaced = { $nodes } 用快照替换数据

# polled = { $count ->
#     [one] { $nodes } starts a PreVote round
#    *[other] { $nodes } start a PreVote round
# }
polled = { $nodes } 发起 PreVote

# stood = { $count ->
#     [one] { $nodes } starts an election
#    *[other] { $nodes } start an election
# }
stood = { $nodes } 发起选举

# stood-for = { $nodes } starts an election for term { $term }
stood-for = { $nodes } 发起任期 { $term } 的选举

# voted = { $count ->
#     [one] { $nodes } votes for { $candidate }
#    *[other] { $nodes } vote for { $candidate }
# }
voted = { $nodes } 投票给 { $candidate }

# denied = { $count ->
#     [one] { $nodes } refuses to vote for { $candidate }
#    *[other] { $nodes } refuse to vote for { $candidate }
# }
denied = { $nodes } 拒绝投票给 { $candidate }

# counted = { $count ->
#     [one] { $candidate } receives the vote of { $nodes }
#    *[other] { $candidate } receives the votes of { $nodes }
# }
counted = { $candidate } 收到 { $nodes } 的选票

# elected = { $nodes }'s vote completes a majority: { $candidate } wins
elected = 加上 { $nodes } 的选票过半：{ $candidate } 当选

# won = { $nodes } becomes the leader
won = { $nodes } 成为领导者

# promoted = { $nodes } becomes the primary
promoted = { $nodes } 成为主节点

# followed = { $count ->
#     [one] { $nodes } follows { $leader }
#    *[other] { $nodes } follow { $leader }
# }
followed = { $nodes } 跟随 { $leader }

# ignored = { $candidate }'s request is ignored by { $nodes }
ignored = { $nodes } 忽略 { $candidate } 的请求

# split = The vote in term { $term } is split
split = 任期 { $term } 的选票被瓜分

# asked-to-read = A client asks { $nodes }
asked-to-read = 客户端询问 { $nodes }

# redirected = The client is redirected to { $leader }
redirected = 客户端被重定向到 { $leader }

# moved = The client moves to { $node }
moved = 客户端转到 { $node }

# read-locally = { $nodes } answers from its own copy
read-locally = { $nodes } 用自己的副本响应

# read-appended = { $nodes } appends the read as entry { $index }
read-appended = { $nodes } 将读取追加为条目 { $index }

# asked-for-index = { $nodes } asks { $leader } how much is committed
asked-for-index = { $nodes } 向 { $leader } 询问已提交到哪里

# awaited-commit = { $nodes } must first commit in its own term
awaited-commit = { $nodes } 须先在自己的任期内提交

# checked = { $nodes } checks that it still leads
checked = { $nodes } 检查自己是否仍是领导者

# confirmed = The leader is confirmed by { $nodes }
confirmed = 领导者得到 { $nodes } 的确认

# convinced = { $nodes }'s confirmation completes a majority
convinced = 加上 { $nodes } 的确认构成多数派

# granted-index = { $nodes } replies that entry { $index } is committed
granted-index = { $nodes } 答复条目 { $index } 已提交

# had-index = { $nodes } has applied entry { $index }
had-index = { $nodes } 已应用条目 { $index }

# awaited-index = { $nodes } waits to apply entry { $index }
awaited-index = { $nodes } 等待应用条目 { $index }

# found = The client reads: { $value }
found = 客户端读到：{ $value }

# found-stale = The client reads: { $value }, which is stale
found-stale = 客户端读到：{ $value }，结果已陈旧

# restarted = { $nodes } starts with its log up to entry { $index }
restarted = { $nodes } 启动，日志截至条目 { $index }

# started-empty = { $nodes } starts with an empty log
started-empty = { $nodes } 启动，日志为空

# lagged = Its catalog lags, because it does not know what is committed
lagged = 它不知道哪些条目已提交，所以目录落后

# rejected = { $nodes } has no matching entry at index { $index }
rejected = { $nodes } 没有匹配的条目 { $index }

# backed-up = { $nodes } goes back to entry { $index }
backed-up = { $nodes } 回退到条目 { $index }

# truncated = { $nodes } deletes its log from entry { $index } on
truncated = { $nodes } 删除从条目 { $index } 起的日志

# received = { $nodes } appends { $entries }
received = { $nodes } 追加{ $entries }

# applied-up-to = { $nodes } applies its log up to entry { $index }
applied-up-to = { $nodes } 将日志应用到条目 { $index }

# caught-up = { $nodes } has caught up with the leader
caught-up = { $nodes } 已追上领导者

# configured = For { $nodes }, a majority is now { $needed } of { $of }
configured = 对 { $nodes } 而言，多数派现为 { $of } 个中的 { $needed } 个

# joint = For { $nodes }, decisions now need two majorities
joint = 对 { $nodes } 而言，现在做决定需要两个多数派

# removed = { $nodes } shuts down
removed = { $nodes } 关闭

# ahead = Still to come:
ahead = 尚未发生：

# ahead-response = A leader appends it, or the request fails
ahead-response = 领导者追加它，或请求失败

# ahead-storing = The followers store it
ahead-storing = 跟随者将它落盘

# ahead-majority = A majority acknowledges it
ahead-majority = 多数派确认它

# ahead-fate = A later leader commits or replaces it
ahead-fate = 之后的领导者提交或替换它

# ahead-applying = The leader applies it
ahead-applying = 领导者应用它

# ahead-learning = The followers learn of the commit
ahead-learning = 跟随者得知已提交

# ahead-timeout = A node starts an election
ahead-timeout = 某个节点发起选举

# ahead-votes = A candidate wins if a majority votes for it
ahead-votes = 获得过半选票的候选者当选

# ahead-overwriting = The nodes that still have it overwrite it
ahead-overwriting = 仍存有它的节点将它覆盖

# ahead-confirmation = A majority confirms the leader
ahead-confirmation = 多数派确认领导者

# ahead-result = The client receives a value or an error
ahead-result = 客户端收到值或错误

# ahead-contact = A leader makes contact
ahead-contact = 领导者与它取得联系

# ahead-catching-up = The node applies all that is committed
ahead-catching-up = 节点应用所有已提交的条目

# no-rule = No rule of Raft decides anything in this step.
no-rule = 这一步没有 Raft 规则起决定作用。

# meter-confirmed = { $count } of { $of } confirmed
meter-confirmed = { $count }/{ $of } 已确认

# meter-read = read
meter-read = 读取

# newer = { $value }, not { $newer }
newer = { $value }，而非 { $newer }

# timed-out = { $nodes }'s timer runs out first
timed-out = { $nodes } 的计时器最先到期

# deletion = Deleting { $key }
deletion = 删除 { $key }

# unanswered = The client gets no answer
unanswered = 客户端没有得到答复

# end = This is the end of the story.
end = 这个过程到此结束。

# rafts-rule = Raft's rule
rafts-rule = Raft 的规则

# details = Details
details = 详情
