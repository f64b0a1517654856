# title = Events
title = 事件

# list-hint = Events. Click one or use the arrow keys to jump to it. Press Enter to scroll back to the current event
list-hint = 事件列表。点击或用方向键跳到某个事件，按 Enter 滚动回当前事件

# no-match = No recorded events match these filters.
no-match = 已记录的事件中没有符合筛选条件的。

# number = #
number = #

# time = time (s)
time = 时间（秒）

# kind = kind
kind = 类别

# text = what happened
text = 发生了什么

# broken-promise = violated { $promise }:
broken-promise = 违反{ $promise }：

# node-filter = Show only events at this node, including the messages it sends and receives
node-filter = 只显示此节点上的事件，包括它收发的消息

# all-nodes = all nodes
all-nodes = 所有节点

# kind-filter = Show only events of this kind
kind-filter = 只显示此类别的事件

# all-kinds = all kinds
all-kinds = 所有类别

# type-filter = Show only messages of this type
type-filter = 只显示此类型的消息

# all-types = all messages
all-types = 所有消息

# messages = messages
messages = 消息

# roles = roles
roles = 角色

# commits = commits
commits = 提交

# requests = requests
requests = 请求

# faults = faults and actions
faults = 故障与操作

# timers = timers
timers = 计时器

# logs = logs and disks
logs = 日志与磁盘

# details = Details of the current event
details = 当前事件的详情

# pause-first = Pause to see an event's fields, causes and effects.
pause-first = 暂停后可查看事件的字段、起因和后续。

# no-event = No events yet.
no-event = 还没有事件。

# event = Event { GROUPED($number) }: { $kind }
event = 事件 { GROUPED($number) }：{ $kind }

# causes = Causes
causes = 起因

# effects = Effects
effects = 后续

# no-effects = None recorded.
no-effects = 没有记录。

# more-effects = …and more.
more-effects = ……还有更多。

# go-there = Go to this event
go-there = 跳到此事件

# heartbeats = Include heartbeats
heartbeats = 包含心跳

# rows = rows { $rows }
rows = 行 { $rows }
