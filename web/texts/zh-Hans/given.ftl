# configuration = Entry { $index } of term { $term } changes the members to { $members }.
configuration = 任期 { $term } 的条目 { $index } 把成员改为 { $members }。

# joint = Entry { $index } of term { $term } begins a change to { $members } by joint consensus.
joint = 任期 { $term } 的条目 { $index } 开始通过联合共识把成员改为 { $members }。

# snapshot = On { $nodes }, a snapshot covers the log up to index { $index }.
snapshot = { $nodes } 的快照覆盖到索引 { $index }。

# leader = { $node } acts as leader.
leader = { $node } 担任领导者。

# candidate = { $node } is a candidate.
candidate = { $node } 是候选者。

# variable = On { $nodes }, { $name } is { $value }.
variable = { $nodes } 的 { $name } 为 { $value }。

# for-peer = { $index } for { $peer }
for-peer = { $index }（{ $peer }）

# nodes-down = { $count ->
#     [one] { $nodes } is down.
#    *[other] { $nodes } are down.
# }
nodes-down = { $nodes } 已宕机。
