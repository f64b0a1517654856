# configuration = Entry { $index } of term { $term } changes the members to { $members }.
configuration = Avec l’entrée { $index } du mandat { $term }, les membres deviennent { $members }.

# joint = Entry { $index } of term { $term } begins a change to { $members } by joint consensus.
joint = L’entrée { $index } du mandat { $term } amorce le passage à { $members } par consensus conjoint.

# snapshot = On { $nodes }, a snapshot covers the log up to index { $index }.
snapshot = Sur { $nodes }, un snapshot couvre le journal jusqu’à l’index { $index }.

# leader = { $node } acts as leader.
leader = { $node } agit en leader.

# candidate = { $node } is a candidate.
candidate = { $node } est candidat.

# variable = On { $nodes }, { $name } is { $value }.
variable = Sur { $nodes }, { $name } vaut { $value }.

# for-peer = { $index } for { $peer }
for-peer = { $index } pour { $peer }

# nodes-down = { $count ->
#     [one] { $nodes } is down.
#    *[other] { $nodes } are down.
# }
nodes-down = { $count ->
    [one] { $nodes } est en panne.
   *[other] { $nodes } sont en panne.
}
