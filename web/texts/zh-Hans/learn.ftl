# new-here = New here?
new-here = 第一次来？

# go-on = Pick up where you left off
go-on = 接着上次继续

# up-next = Up next
up-next = 接下来

# all-done = You have completed the course
all-done = 你已学完全部课程

# begin = Start
begin = 开始

# resume = Continue
resume = 继续

# place = step { $step } of { $steps }
place = 第 { $step }/{ $steps } 步

# minutes = { $count } min
minutes = { $count } 分钟

# again = { $count ->
#     [one] Review 1 question
#    *[other] Review { $count } questions
# }
again = 复习 { $count } 道题

# test = Quiz on your lessons
test = 课程小测

# writes = Writes
writes = 写入

# elections = Elections
elections = 选举

# failures = When nodes fail
failures = 节点故障

# figures = The paper's figures
figures = 论文中的图

# clients = Clients and reads
clients = 客户端与读取

# operations = Running a cluster
operations = 集群运维

# systems = Other systems
systems = 其他系统

# systems-note = See how Redis, ZooKeeper and Consul handle the same faults, both side by side with etcd and on their own.
systems-note = 看看 Redis、ZooKeeper 和 Consul 如何应对同样的故障：既有与 etcd 的并排对比，也有单独的讲解。

# rules = Break a rule
rules = 打破规则

# rules-note = Each of these rules protects a guarantee of Raft or etcd. Break one and see what goes wrong.
rules-note = 这里的每条规则都守护着 Raft 或 etcd 的一项保证。打破一条，看看会出什么问题。

# share-done = { $done } of { $all } done
share-done = 已完成 { $done }/{ $all }

# lesson-count = { $count ->
#     [one] 1 lesson
#    *[other] { $count } lessons
# }
lesson-count = { $count } 节课

# task-count = { $count ->
#     [one] 1 task
#    *[other] { $count } tasks
# }
task-count = { $count } 个任务

# task = task
task = 任务

# done = done
done = 已完成

# next-lesson = Next lesson
next-lesson = 下一课

# next-task = Next task
next-task = 下一个任务

# to-path = Back to course
to-path = 返回课程列表

# progress = Progress
progress = 进度

# progress-note = To continue on another device, save your progress as a file and load it there. It is added to what you have done on that device.
progress-note = 要在另一台设备上继续，请把进度保存为文件，再在那台设备上载入。它会与那里已有的进度合并。

# save-progress = Save progress
save-progress = 保存进度

# load-progress = Load progress
load-progress = 载入进度

# not-stored = This browser cannot store your progress, because its storage is full or blocked. Save it as a file before you close the page.
not-stored = 浏览器的存储空间已满或被禁用，无法保存进度。请在关闭页面前把进度保存为文件。

# progress-loaded = The progress in the file has been added to yours.
progress-loaded = 文件中的进度已合并。

# bad-progress = The progress in this file cannot be loaded: { $reason }.
bad-progress = 无法载入此文件中的进度：{ $reason }。

# start-here = New to this? Start here
start-here = 初次接触？从这里开始

# resume-course = Continue the course
resume-course = 继续学习

# headline = Learn Raft, one idea at a time
headline = 一步一步学 Raft

# writes-terms = Log replication, catching up, snapshot
writes-terms = 日志复制、追赶进度、快照

# elections-terms = Quorum, term, heartbeat, split vote, PreVote
elections-terms = 法定人数、任期、心跳、选票瓜分、PreVote

# failures-terms = Failover, network partition, split brain, data loss
failures-terms = 故障转移、网络分区、脑裂、数据丢失

# figures-terms = Safety, joint consensus, log compaction
figures-terms = 安全性、联合共识、日志压缩

# clients-terms = Linearizability, retry, watch, lease, lock
clients-terms = 线性一致性、重试、监听、租约、锁

# operations-terms = Membership, latency, quorum loss, backup
operations-terms = 成员变更、延迟、失去法定人数、备份

# introduction = Read “Raft in ten minutes”
introduction = 阅读《十分钟了解 Raft》（英文）

# basics = The whole idea
basics = 整体思路

# basics-terms = Copies, elections, writes, reads and crashes, in about 25 minutes
basics-terms = 副本、选举、读写和崩溃，约 25 分钟

# etcd-basics = Read “etcd for beginners”
etcd-basics = 阅读《etcd 入门》（英文）
