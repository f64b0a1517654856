# node = Node { $node }
node = 节点 { $node }

# links-of-node = { $node }'s links
links-of-node = { $node } 的链路

# leadership-of-node = { $node }: transfer leadership
leadership-of-node = { $node }：移交领导权

# link = Link { $a } – { $b }
link = 链路 { $a } – { $b }

# messages = Messages from { $from } to { $to }
messages = 从 { $from } 到 { $to } 的消息

# message = Message
message = 消息

# nothing = No actions available
nothing = 没有可用的操作

# network = Network
network = 网络

# machine = Disk and clock
machine = 磁盘和时钟

# membership = Membership and settings
membership = 成员和设置

# known-leader = Known leader
known-leader = 已知的领导者

# voted-for = Voted for
voted-for = 投票给

# nobody = nobody
nobody = 无

# on-disk = On disk
on-disk = 已写入磁盘

# committed = Committed
committed = 已提交

# applied = Applied
applied = 已应用

# up-to = up to entry { $index }
up-to = 到条目 { $index }

# no-entry = no entry
no-entry = 没有条目

# timer = Election timer
timer = 选举计时器

# crash = Crash
crash = 崩溃

# restart = Restart
restart = 重启

# erase-disk = Erase disk
erase-disk = 清空磁盘

# pause = Pause process
pause = 暂停进程

# resume = Resume process
resume = 恢复进程

# pause-clients = Pause clients
pause-clients = 暂停客户端

# resume-clients = Resume clients
resume-clients = 恢复客户端

# start-election = Time out
start-election = 立即超时

# take-leadership = Take over as leader
take-leadership = 接任领导者

# isolate = Isolate node
isolate = 隔离节点

# heal-links = Heal all links
heal-links = 恢复所有链路

# open-links = Cut or change a link…
open-links = 切断或调整链路…

# cut-link-to = Cut the link to { $node }
cut-link-to = 切断到 { $node } 的链路

# heal-link-to = Heal the link to { $node }
heal-link-to = 恢复到 { $node } 的链路

# open-link-to = Change the link to { $node }…
open-link-to = 调整到 { $node } 的链路…

# transfer-leadership = Transfer leadership…
transfer-leadership = 移交领导权…

# transfer-to = to { $node }
transfer-to = 给 { $node }

# election-timeout = Election timeout…
election-timeout = 选举超时…

# slow-disk = Disk: slow (0.4 to 0.8 s)
slow-disk = 磁盘：慢速（0.4 至 0.8 秒）

# normal-disk = Disk: normal speed
normal-disk = 磁盘：正常速度

# full-disk = Disk: full
full-disk = 磁盘：已满

# free-disk = Disk: not full
free-disk = 磁盘：未满

# disk-settings = Disk settings…
disk-settings = 磁盘设置…

# fast-clock = Clock: double speed
fast-clock = 时钟：两倍速

# normal-clock = Clock: normal speed
normal-clock = 时钟：正常速度

# clock-settings = Clock settings…
clock-settings = 时钟设置…

# node-settings = Settings for next start…
node-settings = 下次启动的设置…

# cut = Cut
cut = 切断

# heal = Heal
heal = 恢复

# cut-direction = Cut only { $from } → { $to }
cut-direction = 只切断 { $from } → { $to }

# heal-direction = Heal only { $from } → { $to }
heal-direction = 只恢复 { $from } → { $to }

# slow-link = Slow (0.5 to 1 s)
slow-link = 慢速（0.5 至 1 秒）

# normal-link = Normal speed
normal-link = 正常速度

# lossy-link = Drop 30% of messages
lossy-link = 丢弃 30% 的消息

# lossless-link = Normal loss rate
lossless-link = 正常丢包率

# link-settings = Settings for both directions…
link-settings = 双向设置…

# direction-settings = Settings for { $from } → { $to }…
direction-settings = { $from } → { $to } 的设置…

# deliver = Deliver now
deliver = 立即送达

# drop = Drop
drop = 丢弃

# duplicate = Duplicate
duplicate = 复制

# delay = Delay…
delay = 推迟…

# hold = Hold
hold = 扣留

# release = Release
release = 放行

# link-hint = { $link }: click for actions
link-hint = { $link }：点击进行操作

# join-side = Join { $node }'s side
join-side = 加入 { $node } 一侧

# cut-outgoing = Cut everything outgoing
cut-outgoing = 切断所有发出方向
