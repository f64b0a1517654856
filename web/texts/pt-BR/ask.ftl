# invitation = Click a catalog to read or write.
invitation = Clique em um catálogo para ler ou escrever.

# invitation-to-tap = Tap a catalog to read or write.
invitation-to-tap = Toque em um catálogo para ler ou escrever.

# open = Read or write…
open = Ler ou escrever…

# title = Ask { $node }
title = Requisição a { $node }

# key = Key
key = Chave

# read = Read { $key }
read = Ler { $key }

# read-own = Read { $node }'s own copy
read-own = Ler a cópia local de { $node }

# delete = Delete { $key }
delete = Apagar { $key }

# input = Type a value, or key=value as in x=5.
input = Digite um valor, ou chave=valor, como x=5.

# no-key = The key before = is missing.
no-key = Falta a chave antes de =.

# no-value = The value after = is missing.
no-value = Falta o valor depois de =.

# several = Write one key at a time.
several = Escreva uma chave de cada vez.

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
