# leave = Leave task
leave = 退出任务

# in-topic = Task: { $topic }
in-topic = 任务：{ $topic }

# own = Task
own = 任务

# from-link = Attempt opened from a link
from-link = 从链接打开的解答

# holding = { $count ->
#     [one] 1 of { $goals } met
#    *[other] { $count } of { $goals } met
# }
holding = 已达成 { $count }/{ $goals }

# goal-holds = Met: { $goal }
goal-holds = 已达成：{ $goal }

# goal-open = Not met: { $goal }
goal-open = 未达成：{ $goal }

# goal-lost = No longer possible: { $goal }
goal-lost = 已无法达成：{ $goal }

# lost = The task can no longer be solved from here. Undo, step back or start over.
lost = 从这里已无法完成任务。请撤销、后退或重新开始。

# hint = Hint
hint = 提示

# show-hint = Show hint
show-hint = 显示提示

# another-hint = Next hint
another-hint = 下一条提示

# no-more-hints = No more hints
no-more-hints = 没有提示了

# start-again = Start over
start-again = 重新开始

# try-yourself = Try it yourself
try-yourself = 自己试试

# too-long = This run is too long to check. Please start over.
too-long = 本次运行太长，无法检查。请重新开始。

# tried = Earlier attempts
tried = 之前的尝试

# go-back = Go back
go-back = 返回

# solved = { $actions ->
#     [one] Solved in 1 action
#    *[other] Solved in { $actions } actions
# }
solved = 用 { $actions } 次操作完成

# to-beginning = Go to the moment when this goal was met
to-beginning = 跳到达成此目标的时刻

# why = Why it worked
why = 为什么能成功

# decisive = Go to the decisive moment
decisive = 跳到关键时刻

# at = at { $seconds } s
at = { $seconds } 秒时

# hand-in = Hand in
hand-in = 交作业

# hand-in-solved = { $task }: solved
hand-in-solved = { $task }：已完成

# hand-in-note = The link contains these actions and their timing, but nothing about you. Anyone who opens it sees the same run.
hand-in-note = 链接中含有这些操作及其时间，不含你的任何个人信息。任何人打开它，看到的都是同一次运行。

# hand-in-too-long = This run is too long to fit in a link. Start over and solve the task with fewer actions.
hand-in-too-long = 本次运行太长，链接装不下。请重新开始，用更少的操作完成任务。

# copy = Copy link
copy = 复制链接

# save = Save as file
save = 保存为文件

# watch = Watch a solution
watch = 观看解法

# model = One possible solution
model = 一种解法

# forbidden = Not allowed: { $actions }.
forbidden = 不允许：{ $actions }。

# no-settings = changing settings
no-settings = 更改设置

# no-members = changing members
no-members = 变更成员

# no-breaking = breaking rules
no-breaking = 破坏规则

# no-wiping = erasing disks
no-wiping = 清空磁盘

# no-clients = starting automatic clients
no-clients = 启动自动客户端
