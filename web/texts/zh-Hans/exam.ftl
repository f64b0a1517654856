# headline = Work it out, then watch it happen
headline = 先推算，再看它发生

# tables = Work out a table of logs
tables = 分析日志表

# tables-note = Can Raft reach it? Who can win? Which entries survive? Type or paste a table, with one digit for each entry's term.
tables-note = Raft 能产生它吗？谁能当选？哪些条目会保留？输入或粘贴一张表，每个数字表示一个条目的任期。

# open-table = Open with all answers
open-table = 打开并查看全部答案

# changes-note = Get a rule wrong, and watch a short run in which that does harm.
changes-note = 故意改错一条规则，再通过一段简短的运行看看它的危害。

# all-changes = All rules and changes
all-changes = 全部规则与修改

# all-rules = All rules, and what breaks without them
all-rules = 全部规则，以及缺了它们会怎样

# questions = Test yourself
questions = 自测

# questions-note = You get new questions every time, with an explanation of each mistake.
questions-note = 每次都有新题目，每个错误都有讲解。

# votes = Votes
votes = 投票

# commits = Commit
commits = 提交

# logs = Logs and their repair
logs = 日志及其修复

# not-tried = not tried yet
not-tried = 尚未尝试

# mixed = Questions of all kinds
mixed = 综合练习

# timing = Who leads, and when?
timing = 谁在何时成为领导者？

# timing-note = Give each node's timeout and each link's delay in milliseconds.
timing-note = 以毫秒给出每个节点的超时和每条链路的延迟。

# open-timing = Work out the timing
open-timing = 推算时序

# nodes = Nodes
nodes = 节点数

# timeouts = Election timeouts in ms
timeouts = 选举超时（ms）

# delays = One-way delays in ms
delays = 单向延迟（ms）

# timing-shortened = Only the first steps are shown.
timing-shortened = 仅显示最初的步骤。

# timing-far = The first candidate loses
timing-far = 第一个候选者落选

# timing-split = A split vote
timing-split = 选票瓜分

# timing-slow = The network is too slow
timing-slow = 网络太慢

# timing-deaf = The leader hears nothing
timing-deaf = 领导者收不到消息

# timing-crash = The leader crashes
timing-crash = 领导者崩溃

# choose-reading = This text has several readings. Choose the one that you mean.
choose-reading = 这段文本有多种读法，请选择你想表达的一种。

# first-reading = This text has several readings. The first one applies unless you choose another.
first-reading = 这段文本有多种读法。除非另选一种，否则采用第一种。
