# configuration = Entry { $index } of term { $term } changes the members to { $members }.
configuration = 任期{ $term }のエントリ{ $index }は、メンバーを{ $members }に変更します。

# joint = Entry { $index } of term { $term } begins a change to { $members } by joint consensus.
joint = 任期{ $term }のエントリ{ $index }は、ジョイントコンセンサスで{ $members }への変更を始めます。

# snapshot = On { $nodes }, a snapshot covers the log up to index { $index }.
snapshot = { $nodes }には、インデックス{ $index }までのスナップショットがあります。

# leader = { $node } acts as leader.
leader = { $node }はリーダーとして動いています。

# candidate = { $node } is a candidate.
candidate = { $node }は候補者です。

# variable = On { $nodes }, { $name } is { $value }.
variable = { $nodes }の{ $name }は{ $value }です。

# for-peer = { $index } for { $peer }
for-peer = { $index }（{ $peer }）

# nodes-down = { $count ->
#     [one] { $nodes } is down.
#    *[other] { $nodes } are down.
# }
nodes-down = { $nodes }はダウン中です。
