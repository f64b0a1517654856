# label = Sequence diagram
label = 时序图

# events = Events in order of time. The up and down arrow keys select one, and Enter goes to its moment. Shift with the left or right arrow key scrolls.
events = 按时间排列的事件。用上下方向键选择事件，按 Enter 跳到它发生的时刻。按住 Shift 再按左右方向键可以滚动。

# clients = clients
clients = 客户端

# numbered-client = client { $number }
numbered-client = 客户端 { $number }

# times-out = times out
times-out = 超时

# loses-quorum = no quorum
loses-quorum = 不足法定人数

# votes = { $votes } of { $of } votes
votes = { $votes }/{ $of } 票

# leads = { $role } of { $term }
leads = { $term } 的{ $role }

# crashes = crashes
crashes = 崩溃

# stops = stops
stops = 停止

# restarts = restarts
restarts = 重启

# pauses = paused
pauses = 已暂停

# resumes = resumes
resumes = 继续

# serializable-get = serializable get
serializable-get = 串行 get

# swap = put { $value } if revision { $revision }
swap = 修订号为 { $revision } 则 put { $value }

# timeout = timeout
timeout = 超时

# unknown = outcome unknown
unknown = 结果未知

# error = error
error = 错误

# cut-off = { $nodes } cut off
cut-off = { $nodes } 被隔离

# partition = partition
partition = 分区

# cut = link cut
cut = 链路切断

# repaired = link restored
repaired = 链路恢复

# healed = network heals
healed = 网络恢复

# granted = granted
granted = 同意投票

# refused = refused
refused = 拒绝投票

# rejected = rejected
rejected = 被拒绝

# lost = lost
lost = 丢失

# new-term = the node's term
new-term = 节点的任期

# left-out = { $messages ->
#     [one] 1 earlier message is not drawn
#    *[other] { $messages } earlier messages are not drawn
# }
left-out = 有 { $messages } 条较早的消息未画出

# now-left = ← now
now-left = ← 现在

# now-right = now →
now-right = 现在 →

# forgotten = This part of the run is no longer recorded.
forgotten = 这段运行的记录已不再保留。

# save = Save as SVG
save = 保存为 SVG

# majority = { $count } of { $of }
majority = { $count }/{ $of }
