# label = Try it yourself
label = 动手试试

# write = Write a value
write = 写入一个值

# crash-leader = Crash leader
crash-leader = 让领导者崩溃

# heal = Heal network
heal = 恢复网络

# note = Drag nodes apart to partition.
note = 拖开节点即可制造分区。

# live-note = These actions also affect the cluster's real clients.
live-note = 这些操作也会影响集群的真实客户端。

# resume = Continue
resume = 继续

# space-key = Space
space-key = 空格

# step = step
step = 单步

# step-keys = back, next
step-keys = 后退、前进

# write-key = write
write-key = 写入

# crash-keys = crash
crash-keys = 崩溃

# cut-key = partition
cut-key = 分区

# heal-key = heal
heal-key = 恢复

# cut-or-heal-key = partition or heal
cut-or-heal-key = 分区或恢复

# more = more
more = 更多

# step-through = Step through a write
step-through = 逐步查看写入
