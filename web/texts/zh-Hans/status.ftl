# left = { $seconds } s left
left = 还剩 { $seconds } 秒

# left-short = { $seconds } s
left-short = { $seconds } 秒

# voted-for = voted for { $node }
voted-for = 投给 { $node }

# voted-for-itself = voted for itself
voted-for-itself = 投给自己

# stores-vote = storing vote for { $node }
stores-vote = 正在保存给 { $node } 的票

# stores-own-vote = storing its own vote
stores-own-vote = 正在保存自己的票

# stores-vote-short = storing
stores-vote-short = 保存中

# refused = refused { $node }
refused = 拒绝了 { $node }

# full-disk = full disk
full-disk = 磁盘已满

# full = full
full = 已满

# slow-disk = slow disk
slow-disk = 磁盘慢

# slow = slow
slow = 慢

# fast-clock = fast clock
fast-clock = 时钟偏快

# slow-clock = slow clock
slow-clock = 时钟偏慢

# clock = clock
clock = 时钟

# conflicts = term { $term }, not { $other }
conflicts = 任期 { $term }，而非 { $other }

# deleted = deleted { $value }
deleted = 已删除 { $value }

# stepped-down = stepped down
stepped-down = 已卸任

# stores-entry = not yet on disk
stores-entry = 尚未写入磁盘
