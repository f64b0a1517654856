# title = Key history
title = 键的历史

# revision = revision
revision = 修订号

# revision-hint = The mod revision, which is the store's revision after this change
revision-hint = mod revision，即这次变更之后整个存储的修订号

# version = version
version = 版本

# created = created
created = 创建于

# lease = lease
lease = 租约

# value = value
value = 值

# nodes = on nodes
nodes = 所在节点

# applied = applied at
applied = 应用时间

# deleted = deleted
deleted = 已删除

# go-there-hint = Go to this moment
go-there-hint = 跳到此时刻

# newest-first = As applied by { $node }, newest first.
newest-first = 以 { $node } 应用的为准，最新的在前。

# older-are-gone = Older versions are no longer available.
older-are-gone = 更早的版本已无法查看。

# entry = entry
entry = 条目
