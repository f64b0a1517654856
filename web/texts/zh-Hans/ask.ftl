# invitation = Click a catalog to read or write.
invitation = 点击目录即可读写。

# invitation-to-tap = Tap a catalog to read or write.
invitation-to-tap = 轻点目录即可读写。

# open = Read or write…
open = 读取或写入…

# title = Ask { $node }
title = 向 { $node } 发请求

# key = Key
key = 键

# read = Read { $key }
read = 读取 { $key }

# read-own = Read { $node }'s own copy
read-own = 读取 { $node } 的本地副本

# delete = Delete { $key }
delete = 删除 { $key }

# input = Type a value, or key=value as in x=5.
input = 输入一个值，或“键=值”，如 x=5。

# no-key = The key before = is missing.
no-key = = 前面缺少键。

# no-value = The value after = is missing.
no-value = = 后面缺少值。

# several = Write one key at a time.
several = 一次只能写入一个键。

# by-majority = linearizable: a majority confirms the leader
by-majority = 线性一致读：由多数派确认领导者

# by-log = linearizable: it goes through the leader's log
by-log = 线性一致读：经过领导者的日志

# by-lease = the leader trusts its lease, and asks no majority
by-lease = 领导者依赖租约，不向多数派确认

# unsure = may not be linearizable, because a rule was changed
unsure = 规则已被修改，不一定线性一致

# serializable = serializable: quick, but may be stale
serializable = 串行读：快，但可能陈旧

# local = quick, but may be stale
local = 快，但可能陈旧

# down = { $node } is not running, so it cannot answer.
down = { $node } 没有运行，无法响应。

# paused = { $node } is paused, so it cannot answer until it resumes.
paused = { $node } 已暂停，恢复后才能响应。

# replica = { $node } is a replica, and only a primary accepts writes.
replica = { $node } 是从节点，只有主节点接受写入。
