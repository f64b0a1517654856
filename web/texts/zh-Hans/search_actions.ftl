# add-node = Add a node
add-node = 添加节点

# add-node-about = Let a new member join the cluster.
add-node-about = 让一个新成员加入集群。

# remove-node = Remove a node
remove-node = 移除节点

# remove-node-about = Take a member other than the leader out of the cluster.
remove-node-about = 把领导者以外的一个成员移出集群。

# crash-leader = Crash the leader
crash-leader = 让领导者崩溃

# crash-leader-about = Kill the node that leads now.
crash-leader-about = 强制终止当前的领导者。

# crash-follower = Crash a follower
crash-follower = 让跟随者崩溃

# crash-follower-about = Kill one of the nodes that follow.
crash-follower-about = 强制终止一个跟随者。

# restart-nodes = Restart the crashed nodes
restart-nodes = 重启崩溃的节点

# restart-nodes-about = Bring them back with what their disks hold.
restart-nodes-about = 让它们带着磁盘上的数据恢复运行。

# pause-leader = Pause the leader
pause-leader = 暂停领导者

# pause-leader-about = Freeze its process until you resume it.
pause-leader-about = 冻结它的进程，直到你让它继续。

# resume-nodes = Resume the paused nodes
resume-nodes = 恢复暂停的节点

# resume-nodes-about = Let them continue where they stopped.
resume-nodes-about = 让它们从停下的地方继续。

# partition = Partition the network
partition = 制造网络分区

# partition-about = Split the cluster into two sides that cannot reach each other.
partition-about = 把集群分成互不连通的两侧。

# heal = Heal the network
heal = 恢复网络

# heal-about = Reconnect all links that are cut.
heal-about = 重新连通所有被切断的链路。

# write = Write a value
write = 写入一个值

# write-about = Let a client put a new value under a key.
write-about = 让客户端向一个键写入新值。

# step-through = Step through a write
step-through = 逐步查看写入

# step-through-about = Follow one write with the arrow keys, step by step.
step-through-about = 用方向键逐步跟踪一次写入。

# play = Play or pause
play = 播放或暂停

# play-about = Start or stop the simulation.
play-about = 开始或停止模拟。

# faster = Speed up
faster = 加快播放

# faster-about = Make the animation faster.
faster-about = 提高动画速度。

# slower = Slow down
slower = 放慢播放

# slower-about = Make the animation slower.
slower-about = 降低动画速度。

# undo = Undo
undo = 撤销

# undo-about = Take back your last action.
undo-about = 撤回上一个操作。

# redo = Redo
redo = 重做

# redo-about = Bring back the action that you have undone.
redo-about = 恢复被撤销的操作。

# new-run = Reset the cluster
new-run = 重置集群

# new-run-about = Start over with a new run and keep the previous one.
new-run-about = 开始一次新的运行，并保留上一次。

# view-cluster = Show the cluster view
view-cluster = 显示集群视图

# view-cluster-about = See the nodes and the messages between them.
view-cluster-about = 查看节点及其间的消息。

# view-logs = Show the Logs view
view-logs = 显示日志视图

# view-logs-about = See a row for each node and a column for each index.
view-logs-about = 每个节点一行，每个索引一列。

# view-sequence = Show the sequence diagram
view-sequence = 显示时序图

# view-sequence-about = See the messages as arrows over time.
view-sequence-about = 按时间用箭头显示消息。

# console = Open the console
console = 打开控制台

# console-about = Type commands as in a terminal.
console-about = 像在终端里一样输入命令。

# faults = Faults
faults = 故障

# faults-about = Set latency, message loss, timeouts and other settings.
faults-about = 设置延迟、消息丢失、超时等。

# details = Details
details = 详情

# details-about = See the data of every node and the checked properties.
details-about = 查看各节点的数据和所检查的性质。

# events = Events
events = 事件

# events-about = List the events of the run, each with its causes.
events-about = 列出本次运行的事件及其原因。

# watches = Watches
watches = 监听

# watches-about = List the watches and leases of this run.
watches-about = 列出本次运行的监听和租约。

# time-travel = Time travel
time-travel = 时间旅行

# time-travel-about = Rewind or jump to any moment, and compare branches.
time-travel-about = 跳到任意时刻，并比较分支。

# questions = List the class's questions
questions = 列出课堂问题

# questions-about = Choose a situation to arrange in the cluster.
questions-about = 选择要在集群中制造的情形。

# present = Present
present = 演示

# present-about = Show the picture with large text, for a projector.
present-about = 用大号文字显示画面，适合投影。

# share = Share or export
share = 分享或导出

# share-about = Share this run as a link, image, video, handout or file.
share-about = 以链接、图片、视频、讲义或文件分享本次运行。

# sessions = Sessions
sessions = 会话

# sessions-about = Save this run in the browser, or load a saved one.
sessions-about = 把本次运行保存在浏览器中，或载入已保存的运行。

# help = Shortcuts and legend
help = 快捷键与图例

# help-about = Get help with the keyboard, and see what the shapes and colours mean.
help-about = 查看键盘帮助，以及形状和颜色的含义。

# language = Change the language
language = 更改语言

# language-about = Choose English, German, Spanish, French, Portuguese, Japanese or Chinese.
language-about = 可选英语、德语、西班牙语、法语、葡萄牙语、日语或中文。

# dark-theme = Dark theme
dark-theme = 深色主题

# dark-theme-about = Switch to dark mode.
dark-theme-about = 切换到深色模式。

# light-theme = Light theme
light-theme = 浅色主题

# light-theme-about = Switch to light mode.
light-theme-about = 切换到浅色模式。

# learn = Learn
learn = 学习

# learn-about = See the whole course and your progress.
learn-about = 查看全部课程和你的进度。

# exam = Exam practice
exam = 备考练习

# exam-about = Work out the answer, and then play it on simulated nodes.
exam-about = 先推出答案，再到模拟节点上演示。

# teach = Teach
teach = 教学

# teach-about = Give a lecture, let the class vote, and set homework.
teach-about = 举办讲座、组织全班投票、布置作业。

# table = Work out a table of logs
table = 分析日志表

# table-about = Can Raft reach it? Who can win? Which entries survive? Type or paste a table, with one digit for each entry's term.
table-about = Raft 能产生它吗？谁能当选？哪些条目会保留？输入或粘贴一张表，每个数字表示一个条目的任期。

# changes = Change a rule
changes = 修改规则

# changes-about = Get a rule wrong, and watch a short run in which that does harm.
changes-about = 故意改错一条规则，再通过一段简短的运行看看它的危害。

# timing = Work out the timing
timing = 推算时序

# timing-about = Give each node's timeout and each link's delay in milliseconds.
timing-about = 以毫秒给出每个节点的超时和每条链路的延迟。

# explore = Search all states
explore = 搜索所有状态

# explore-about = Are two changes safe together? Can this entry still be lost? Let a small cluster try everything.
explore-about = 两个修改合在一起还安全吗？这个条目还会丢失吗？让一个小集群把所有情况都试一遍。

# practice = Test yourself
practice = 自测

# practice-about = You get new questions every time, with an explanation of each mistake.
practice-about = 每次都有新题目，每个错误都有讲解。

# trace = Trace of a lab
trace = 实验轨迹

# trace-about = Open the trace of your own implementation to find its bug.
trace-about = 打开你自己的实现的跟踪文件，查找其中的错误。

# system-etcd = Switch to etcd
system-etcd = 切换到 etcd

# system-etcd-about = Start over with a new run and keep the previous one.
system-etcd-about = 开始一次新的运行，并保留上一次。

# system-redis = Switch to Redis
system-redis = 切换到 Redis

# system-redis-about = Start over with a new run and keep the previous one.
system-redis-about = 开始一次新的运行，并保留上一次。

# system-zookeeper = Switch to ZooKeeper
system-zookeeper = 切换到 ZooKeeper

# system-zookeeper-about = Start over with a new run and keep the previous one.
system-zookeeper-about = 开始一次新的运行，并保留上一次。

# system-consul = Switch to Consul
system-consul = 切换到 Consul

# system-consul-about = Start over with a new run and keep the previous one.
system-consul-about = 开始一次新的运行，并保留上一次。

# system-raft = Switch to the paper's Raft
system-raft = 切换到论文中的 Raft

# system-raft-about = Start over with a new run and keep the previous one.
system-raft-about = 开始一次新的运行，并保留上一次。

# what-if-about = Arrange this situation in the cluster, and watch the answer.
what-if-about = 在集群中制造这种情形，观察结果。

# outcome = Skip to the outcome
outcome = 跳到结果

# outcome-about = Show what has come of your last action.
outcome-about = 显示上一个操作的最终结果。

# view-roles = Show the roles
view-roles = 显示角色

# view-roles-about = See the state diagram of the paper's Figure 4.
view-roles-about = 查看论文图 4 的状态图。

# view-node = See what one node knows
view-node = 查看单个节点知道什么

# view-node-about = Take its perspective, and hide everything else.
view-node-about = 采用它的视角，隐藏其余一切。

# explain-marks = Explain the picture
explain-marks = 讲解画面

# explain-marks-about = Go through everything on the screen, and read what it means.
explain-marks-about = 逐一了解画面上各项内容的含义。

# start-course = Start the course
start-course = 开始课程

# start-course-about = Open the first lesson, or the one at which you left off.
start-course-about = 打开第一课，或上次学到的那一课。

# step = Next step
step = 下一步

# step-about = Pause, and go forward by one step.
step-about = 暂停，并前进一步。

# step-back = Step back
step-back = 后退一步

# step-back-about = Pause, and go back by one step to see it again.
step-back-about = 暂停，并后退一步再看一遍。

# enlarge = Enlarge the catalogs
enlarge = 放大目录

# enlarge-about = See all keys and values of every node.
enlarge-about = 查看每个节点的所有键和值。

# library-story = Use the words of the library
library-story = 使用图书馆用语

# library-story-about = Tell the story with a head librarian, assistants and cards.
library-story-about = 用馆长、助理和卡片来讲述。
