# open = Read or write…
open = 读取或写入…

# key = Key
key = 键

# read = Read { $key }
read = 读取 { $key }

# read-own = Read { $node }'s own copy of { $key }
read-own = 读取 { $node } 本地的 { $key }

# delete = Delete
delete = 删除

# by-majority = Never out of date, because a majority confirms the leader first (linearizable).
by-majority = 先由多数派确认领导者，所以绝不会过时（线性一致）。

# by-log = Never out of date, because it goes through the leader's log (linearizable).
by-log = 经过领导者的日志，所以绝不会过时（线性一致）。

# by-lease = The leader answers without asking a majority, because it was confirmed a moment ago (a lease).
by-lease = 领导者刚被确认过，所以不询问多数派就作答（租约）。

# unsure = It may be out of date, because a rule was changed.
unsure = 规则已被修改，所以可能过时。

# serializable = Quick, but it may be out of date (serializable).
serializable = 快，但可能过时（串行读）。

# local = Quick, but it may be out of date.
local = 快，但可能过时。

# down = { $node } is not running, so it cannot answer.
down = { $node } 没有运行，无法响应。

# paused = { $node } is paused, so it cannot answer until it resumes.
paused = { $node } 已暂停，恢复后才能响应。

# replica = { $node } is a replica, and only a primary accepts writes.
replica = { $node } 是从节点，只有主节点接受写入。

# form = The client's request
form = 客户端的请求

# value = Value
value = 值

# send-to = Send to
send-to = 发送到

# any-node = any node
any-node = 任一节点

# add = Add
add = 添加

# replace = Replace
replace = 替换

# in-steps = Write in steps
in-steps = 逐步写入

# cannot-delete = To delete, type a key that exists, and choose a node that runs.
cannot-delete = 要删除，请输入已存在的键，并选择正在运行的节点。

# reads = Read
reads = 读取

# needs-parent = ZooKeeper's keys form a tree, so add { $parent } first.
needs-parent = ZooKeeper 的键构成一棵树，请先添加 { $parent }。
