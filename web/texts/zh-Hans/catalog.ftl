

# some-keys = { $shown } of { $total } keys shown
some-keys = 显示 { $total } 个键中的 { $shown } 个

# out-of-sight = more keys under Enlarge
out-of-sight = 其余的键见“放大”

# differing = { $keys }; the nodes differ on { $differing }
differing = { $keys }；节点间有 { $differing }不一致

# agreeing = { $keys }; all nodes agree
agreeing = { $keys }；所有节点一致

# enlarge = Enlarge
enlarge = 放大

# shrink = Shrink
shrink = 缩小

# filter = Filter by prefix
filter = 按前缀筛选

# only-differences = Only differences
only-differences = 仅看差异

# history-of = History of { $key }
history-of = { $key } 的历史

# by-entry = entry { $index }
by-entry = 条目 { $index }

# help = presenting: enlarge the catalogs / scroll them
help = 演示时：放大目录 / 滚动

# keys = { $keys ->
#     [one] 1 key
#    *[other] { $keys } keys
# }
keys = { $keys } 个键

# not-yet = not yet
not-yet = 尚未
