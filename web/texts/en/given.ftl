# What a table states besides the terms in its logs, told to a class that votes on it.

configuration = Entry { $index } of term { $term } changes the members to { $members }.
joint = Entry { $index } of term { $term } begins a change to { $members } by joint consensus.
snapshot = On { $nodes }, a snapshot covers the log up to index { $index }.
leader = { $node } acts as leader.
candidate = { $node } is a candidate.
# $name is a variable of the paper, such as currentTerm.
variable = On { $nodes }, { $name } is { $value }.
# One item in the value of nextIndex or matchIndex.
for-peer = { $index } for { $peer }

nodes-down = { $count ->
    [one] { $nodes } is down.
   *[other] { $nodes } are down.
}
