# open = Read or write…
open = Ler ou escrever…

# key = Key
key = Chave

# read = Read { $key }
read = Ler { $key }

# read-own = Read { $node }'s own copy of { $key }
read-own = Ler a cópia de { $key } em { $node }

# delete = Delete
delete = Excluir

# by-majority = linearizable: a majority confirms the leader
by-majority = linearizável: uma maioria confirma o líder

# by-log = linearizable: it goes through the leader's log
by-log = linearizável: passa pelo log do líder

# by-lease = the leader trusts its lease, and asks no majority
by-lease = o líder confia no lease e não consulta a maioria

# unsure = may not be linearizable, because a rule was changed
unsure = pode não ser linearizável, pois uma regra foi alterada

# serializable = serializable: quick, but may be stale
serializable = serializável: rápida, mas pode ser obsoleta

# local = quick, but may be stale
local = rápida, mas pode ser obsoleta

# down = { $node } is not running, so it cannot answer.
down = { $node } não está em execução, então não pode responder.

# paused = { $node } is paused, so it cannot answer until it resumes.
paused = { $node } está pausado e só poderá responder quando for retomado.

# replica = { $node } is a replica, and only a primary accepts writes.
replica = { $node } é uma réplica, e só um primário aceita escritas.

# form = The client's request
form = Requisição do cliente

# value = Value
value = Valor

# send-to = Send to
send-to = Enviar para

# any-node = any node
any-node = qualquer nó

# add = Add
add = Adicionar

# replace = Replace
replace = Substituir

# in-steps = Write step by step
in-steps = Escrever por passos

# reads = Read
reads = Ler

# needs-parent = ZooKeeper's keys form a tree, so add { $parent } first.
needs-parent = As chaves do ZooKeeper formam uma árvore, então adicione { $parent } primeiro.
