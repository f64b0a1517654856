# step = Step { $step } of { $steps }
step = 第 { $step }/{ $steps } 步

# commands = { $count ->
#     [one] 1 command
#    *[other] { $count } commands
# }
commands = { $count } 条命令

# right = ✓
right = ✓

# guess = your answer
guess = 你的选择

# no-answer = no response yet
no-answer = 暂无响应

# remember = Takeaway
remember = 要点

# back = Back
back = 上一步

# next = Next
next = 下一步

# show-answer = Show what happens
show-answer = 揭晓结果

# choose-answer = Choose one
choose-answer = 请选一项

# no-guess = Not sure
no-guess = 不确定

# no-guess-hint = See what happens without choosing an answer
no-guess-hint = 不作答，直接看结果

# skip = Skip ahead
skip = 快进

# play = Resume
play = 继续播放

# return-to-step = Back to step { $step }
return-to-step = 回到第 { $step } 步

# leave = Leave lesson
leave = 退出本课


# space-key = Space
space-key = 空格

# wrong = ✕ Not quite
wrong = ✕ 不太对

# click-node = Click { $node }
click-node = 点击 { $node }

# tap-node = Tap { $node }
tap-node = 点按 { $node }

# it-restarts = to restart it.
it-restarts = 让它重启。

# send-write = Send a write
send-write = 发送写入

# send-read = Send a read
send-read = 发送读请求

# hand-over = Hand over
hand-over = 移交领导权

# to-node = to { $node }.
to-node = 给 { $node }。

# cut-power = Cut the power
cut-power = 切断电源

# to-all = to all nodes.
to-all = （所有节点）

# finish-chapter = Finish the chapter
finish-chapter = 完成本章

# chapter-done = You have finished the first chapter
chapter-done = 第一章已学完

# learned-order = One leader puts all writes in order, and every node applies them to its catalog in that order.
learned-order = 一个领导者为所有写入排序，每个节点都按此顺序把它们应用到目录。

# learned-commit = A write is committed once the leader knows that a majority has it on disk, and then no crash can lose it.
learned-commit = 领导者得知多数派已把写入存盘后，写入即被提交，此后任何崩溃都不会让它丢失。

# learned-election = When the leader fails, a majority elects a new one, which has every committed write.
learned-election = 领导者失效后，多数派会选出新的领导者，它拥有所有已提交的写入。

# learned-read = A node's own catalog may be stale, so a careful read checks with a majority first.
learned-read = 节点自己的目录可能陈旧，所以谨慎的读会先向多数派确认。

# try-yourself = Try it on a cluster of your own
try-yourself = 在自己的集群上试一试
