# configuration = Entry { $index } of term { $term } changes the members to { $members }.
configuration = La entrada { $index } del mandato { $term } cambia los miembros a { $members }.

# joint = Entry { $index } of term { $term } begins a change to { $members } by joint consensus.
joint = La entrada { $index } del mandato { $term } inicia el cambio a { $members } por consenso conjunto.

# snapshot = On { $nodes }, a snapshot covers the log up to index { $index }.
snapshot = En { $nodes }, un snapshot cubre el log hasta el índice { $index }.

# leader = { $node } acts as leader.
leader = { $node } actúa como líder.

# candidate = { $node } is a candidate.
candidate = { $node } es candidato.

# variable = On { $nodes }, { $name } is { $value }.
variable = En { $nodes }, { $name } vale { $value }.

# for-peer = { $index } for { $peer }
for-peer = { $index } para { $peer }

# nodes-down = { $count ->
#     [one] { $nodes } is down.
#    *[other] { $nodes } are down.
# }
nodes-down = { $count ->
    [one] { $nodes } está caído.
   *[other] { $nodes } están caídos.
}
