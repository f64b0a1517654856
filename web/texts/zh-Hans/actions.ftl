# crash = { $node } loses power.
crash = { $node } 断电。

# restart = { $node } restarts.
restart = { $node } 重启。

# pause = { $node } is paused, so its messages and clients must wait.
pause = { $node } 已暂停，它的消息和客户端都只能等着。

# resume = { $node } resumes.
resume = { $node } 恢复运行。

# campaign = { $node } is asked to start an election.
campaign = 要求 { $node } 发起选举。

# election-timeout = For this term, { $node }'s election timeout is set to { $heartbeats } ticks.
election-timeout = 本任期内，{ $node } 的选举超时设为 { $heartbeats } 个 tick。

# transfer-leader = { $node } is asked to transfer leadership to { $to }.
transfer-leader = 要求 { $node } 把领导权移交给 { $to }。

# options = { $node } will use the new settings the next time it starts.
options = { $node } 将在下次启动时使用新设置。

# join = { $node } starts with an empty disk and waits for the leader to contact it.
join = { $node } 以空磁盘启动，等待领导者与它联系。

# restore = { $node }'s disk is restored from a snapshot to form a new cluster of { $members }.
restore = { $node } 的磁盘已从快照恢复，用于组建由 { $members } 构成的新集群。

# force-new-cluster = { $node } is forced to form a new cluster of its own, and keeps the committed data on its disk.
force-new-cluster = { $node } 被强制单独组建新集群，并保留磁盘上已提交的数据。

# new-cluster = { $node } is given an empty data directory to form a new cluster of { $members }.
new-cluster = { $node } 获得一个空的数据目录，用于组建由 { $members } 构成的新集群。

# reconfigure = { $node } is asked to propose a new configuration (voters: { $voters }).
reconfigure = 要求 { $node } 提议新配置（投票成员：{ $voters }）。

# reconfigure-with-learners = { $node } is asked to propose a new configuration (voters: { $voters }; learners: { $learners }).
reconfigure-with-learners = 要求 { $node } 提议新配置（投票成员：{ $voters }；学习者：{ $learners }）。

# disk-sync = { $node } now takes { $time } to sync its disk.
disk-sync = { $node } 现在刷盘一次需要 { $time }。

# disk-full = { $node }'s disk is full, so the node will stop the next time it has to write.
disk-full = { $node } 的磁盘已满，下次需要写盘时节点就会停止。

# disk-free = { $node } has free disk space again.
disk-free = { $node } 的磁盘又有空间了。

# disk-lies = { $node }'s disk now reports syncs before they finish, so a crash can lose data.
disk-lies = { $node } 的磁盘现在不等刷盘结束就报告完成，因此崩溃时可能丢失数据。

# disk-is-honest = { $node }'s disk now reports syncs correctly.
disk-is-honest = { $node } 的磁盘现在会如实报告刷盘结果。

# wipe = { $node }'s disk has been erased.
wipe = { $node } 的磁盘已被清空。

# clock-correct = { $node }'s clock now runs at the correct speed.
clock-correct = { $node } 的时钟现在走速正常。

# clock-fast = { $node }'s clock now runs { $share } too fast, so its timeouts expire early.
clock-fast = { $node } 的时钟现在偏快 { $share }，因此会提前超时。

# clock-slow = { $node }'s clock now runs { $share } too slow, so its timeouts expire late.
clock-slow = { $node } 的时钟现在偏慢 { $share }，因此会推迟超时。

# clock-jump = { $node }'s clock jumps forward by { $time }.
clock-jump = { $node } 的时钟快进了 { $time }。

# link-cut = The link from { $from } to { $to } is cut.
link-cut = 从 { $from } 到 { $to } 的链路被切断。

# link-healed = The link from { $from } to { $to } is restored.
link-healed = 从 { $from } 到 { $to } 的链路已恢复。

# latency = { $shape ->
#     [bell] Messages from { $from } to { $to } now take { $time }, usually near the middle of that range.
#     [long-tail] Messages from { $from } to { $to } now take { $time }, usually near the minimum.
#    *[even] Messages from { $from } to { $to } now take { $time }.
# }
latency = { $shape ->
    [bell] 消息从 { $from } 到 { $to } 现在需要 { $time }，通常接近这一范围的中间值。
    [long-tail] 消息从 { $from } 到 { $to } 现在需要 { $time }，通常接近最小值。
   *[even] 消息从 { $from } 到 { $to } 现在需要 { $time }。
}

# no-loss = On the link from { $from } to { $to }, no messages are lost at random.
no-loss = 从 { $from } 到 { $to } 的链路不会随机丢失消息。

# loss = On the link from { $from } to { $to }, { $share } of messages are lost.
loss = 从 { $from } 到 { $to } 的链路会丢失 { $share } 的消息。

# no-duplicates = On the link from { $from } to { $to }, no messages are duplicated at random.
no-duplicates = 从 { $from } 到 { $to } 的链路不会随机重复消息。

# duplicates = On the link from { $from } to { $to }, { $share } of messages are duplicated.
duplicates = 从 { $from } 到 { $to } 的链路上，{ $share } 的消息会重复。

# no-reordering = On the link from { $from } to { $to }, no messages are reordered at random.
no-reordering = 从 { $from } 到 { $to } 的链路不会随机打乱消息顺序。

# reordering = On the link from { $from } to { $to }, { $share } of messages are reordered.
reordering = 从 { $from } 到 { $to } 的链路上，{ $share } 的消息会乱序。

# unlimited-bandwidth = The link from { $from } to { $to } has unlimited bandwidth.
unlimited-bandwidth = 从 { $from } 到 { $to } 的链路不限带宽。

# bandwidth = The link from { $from } to { $to } is limited to { $kilobytes } kB/s.
bandwidth = 从 { $from } 到 { $to } 的链路限速为 { $kilobytes } kB/s。

# span = { $min } to { $max }
span = { $min } 至 { $max }

# isolated = No node can reach any other.
isolated = 所有节点都互不连通。

# one-side = Only { $nodes } can reach each other.
one-side = 只有 { $nodes } 相互连通。

# split = The network is partitioned: { $sides }.
split = 网络发生分区：{ $sides }。

# no-node = no nodes
no-node = 没有节点

# heal = The network has healed.
heal = 网络已恢复。

# deliver = A message is delivered immediately.
deliver = 一条消息被立即送达。

# drop = A message is dropped.
drop = 一条消息被丢弃。

# duplicate = A message is duplicated, and both copies arrive together.
duplicate = 一条消息被复制成两份，同时到达。

# delay = A message is delayed by { $time }.
delay = 一条消息被推迟 { $time }。

# hold = A message is held until it is released.
hold = 一条消息被扣留，等待放行。

# release = A message is released and delivered.
release = 一条消息获得放行并送达。

# request = A client sends a request to { $node }.
request = 客户端向 { $node } 发送请求。

# cancel-request = A client abandons request { $request }.
cancel-request = 客户端放弃请求 { $request }。

# open-stream = A client opens a stream to { $node }.
open-stream = 客户端打开一条到 { $node } 的流。

# send-on-stream = A client sends a request on stream { $stream }.
send-on-stream = 客户端通过流 { $stream } 发送请求。

# close-stream = A client closes stream { $stream }.
close-stream = 客户端关闭流 { $stream }。

# workload = { $clients ->
#     [0] The simulated clients stop.
#     [one] One simulated client starts.
#    *[other] { $clients } simulated clients start.
# }
workload = { $clients ->
    [0] 模拟客户端停止。
   *[other] { $clients } 个模拟客户端启动。
}

# start-program = A client starts on { $node }: { $command }.
start-program = 客户端在 { $node } 上启动：{ $command }。

# program = Client { $program } receives input.
program = 客户端 { $program } 收到输入。

# output = { $node } prints { $line }
output = { $node } 输出 { $line }
