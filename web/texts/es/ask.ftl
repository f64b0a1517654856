# open = Read or write…
open = Leer o escribir…

# key = Key
key = Clave

# read = Read { $key }
read = Leer { $key }

# read-own = Read { $node }'s own copy of { $key }
read-own = Leer la copia de { $key } en { $node }

# delete = Delete
delete = Borrar

# by-majority = linearizable: a majority confirms the leader
by-majority = linealizable: una mayoría ratifica al líder

# by-log = linearizable: it goes through the leader's log
by-log = linealizable: pasa por el log del líder

# by-lease = the leader trusts its lease, and asks no majority
by-lease = el líder confía en su lease y no consulta a la mayoría

# unsure = may not be linearizable, because a rule was changed
unsure = puede no ser linealizable, porque se cambió una regla

# serializable = serializable: quick, but may be stale
serializable = serializable: rápida, pero puede ser obsoleta

# local = quick, but may be stale
local = rápida, pero puede ser obsoleta

# down = { $node } is not running, so it cannot answer.
down = { $node } no está en marcha, así que no puede responder.

# paused = { $node } is paused, so it cannot answer until it resumes.
paused = { $node } está en pausa y no puede responder hasta que se reanude.

# replica = { $node } is a replica, and only a primary accepts writes.
replica = { $node } es una réplica, y solo un primario acepta escrituras.

# form = The client's request
form = Petición del cliente

# value = Value
value = Valor

# send-to = Send to
send-to = Enviar a

# any-node = any node
any-node = cualquiera

# add = Add
add = Añadir

# replace = Replace
replace = Sustituir

# in-steps = Write step by step
in-steps = Escribir por pasos

# reads = Read
reads = Leer

# needs-parent = ZooKeeper's keys form a tree, so add { $parent } first.
needs-parent = Las claves de ZooKeeper forman un árbol, así que antes hay que añadir { $parent }.
