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

# by-majority = Never out of date, because a majority confirms the leader first (linearizable).
by-majority = Nunca obsoleta, pois antes uma maioria confirma o líder (linearizável).

# by-log = Never out of date, because it goes through the leader's log (linearizable).
by-log = Nunca obsoleta, pois passa pelo log do líder (linearizável).

# by-lease = The leader answers without asking a majority, because it was confirmed a moment ago (a lease).
by-lease = O líder responde sem consultar uma maioria, pois acabou de ser confirmado (um lease).

# unsure = It may be out of date, because a rule was changed.
unsure = Pode ser obsoleta, pois uma regra foi alterada.

# serializable = Quick, but it may be out of date (serializable).
serializable = Rápida, mas pode ser obsoleta (serializável).

# local = Quick, but it may be out of date.
local = Rápida, mas pode ser obsoleta.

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

# in-steps = Write in steps
in-steps = Escrever por passos

# cannot-delete = To delete, type a key that exists, and choose a node that runs.
cannot-delete = Para excluir, digite uma chave existente e escolha um nó em execução.

# reads = Read
reads = Ler

# needs-parent = ZooKeeper's keys form a tree, so add { $parent } first.
needs-parent = As chaves do ZooKeeper formam uma árvore, então adicione { $parent } primeiro.
