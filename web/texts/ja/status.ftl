# left = { $seconds } s left
left = 残り{ $seconds }秒

# left-short = { $seconds } s
left-short = { $seconds }秒

# voted-for = voted for { $node }
voted-for = { $node }に投票

# voted-for-itself = voted for itself
voted-for-itself = 自分に投票

# stores-vote = storing vote for { $node }
stores-vote = { $node }への票を保存中

# stores-own-vote = storing its own vote
stores-own-vote = 自分への票を保存中

# stores-vote-short = storing
stores-vote-short = 保存中

# refused = refused { $node }
refused = { $node }を拒否

# full-disk = full disk
full-disk = ディスク満杯

# full = full
full = 満杯

# slow-disk = slow disk
slow-disk = ディスク低速

# slow = slow
slow = 低速

# fast-clock = fast clock
fast-clock = 時計が速い

# slow-clock = slow clock
slow-clock = 時計が遅い

# clock = clock
clock = 時計

# conflicts = term { $term }, not { $other }
conflicts = 任期{ $other }ではなく{ $term }

# deleted = deleted { $value }
deleted = { $value }を削除

# stepped-down = stepped down
stepped-down = 退任

# stores-entry = not yet on disk
stores-entry = ディスク未保存
