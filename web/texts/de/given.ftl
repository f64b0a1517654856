# configuration = Entry { $index } of term { $term } changes the members to { $members }.
configuration = Eintrag { $index } aus Term { $term } ändert die Mitglieder zu { $members }.

# joint = Entry { $index } of term { $term } begins a change to { $members } by joint consensus.
joint = Eintrag { $index } aus Term { $term } beginnt per Joint Consensus den Wechsel zu { $members }.

# snapshot = On { $nodes }, a snapshot covers the log up to index { $index }.
snapshot = Auf { $nodes } deckt ein Snapshot das Log bis Index { $index } ab.

# leader = { $node } acts as leader.
leader = { $node } handelt als Leader.

# candidate = { $node } is a candidate.
candidate = { $node } ist Kandidat.

# variable = On { $nodes }, { $name } is { $value }.
variable = Auf { $nodes } hat { $name } den Wert { $value }.

# for-peer = { $index } for { $peer }
for-peer = { $index } für { $peer }

# nodes-down = { $count ->
#     [one] { $nodes } is down.
#    *[other] { $nodes } are down.
# }
nodes-down = { $count ->
    [one] { $nodes } ist aus.
   *[other] { $nodes } sind aus.
}
