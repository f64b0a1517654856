# configuration = Entry { $index } of term { $term } changes the members to { $members }.
configuration = A entrada { $index } do mandato { $term } muda os membros para { $members }.

# joint = Entry { $index } of term { $term } begins a change to { $members } by joint consensus.
joint = A entrada { $index } do mandato { $term } inicia a mudança para { $members } por consenso conjunto.

# snapshot = On { $nodes }, a snapshot covers the log up to index { $index }.
snapshot = Em { $nodes }, um snapshot cobre o log até o índice { $index }.

# leader = { $node } acts as leader.
leader = { $node } atua como líder.

# candidate = { $node } is a candidate.
candidate = { $node } é candidato.

# variable = On { $nodes }, { $name } is { $value }.
variable = Em { $nodes }, { $name } vale { $value }.

# for-peer = { $index } for { $peer }
for-peer = { $index } para { $peer }

# nodes-down = { $count ->
#     [one] { $nodes } is down.
#    *[other] { $nodes } are down.
# }
nodes-down = { $count ->
    [1] { $nodes } está fora do ar.
   *[other] { $nodes } estão fora do ar.
}
