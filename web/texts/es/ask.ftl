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

# by-majority = Never out of date, because a majority confirms the leader first (linearizable).
by-majority = Nunca obsoleta, porque antes una mayoría ratifica al líder (linealizable).

# by-log = Never out of date, because it goes through the leader's log (linearizable).
by-log = Nunca obsoleta, porque pasa por el log del líder (linealizable).

# by-lease = The leader answers without asking a majority, because it was confirmed a moment ago (a lease).
by-lease = El líder responde sin preguntar a una mayoría, porque acaba de ser ratificado (un lease).

# unsure = It may be out of date, because a rule was changed.
unsure = Puede ser obsoleta, porque se cambió una regla.

# serializable = Quick, but it may be out of date (serializable).
serializable = Rápida, pero puede ser obsoleta (serializable).

# local = Quick, but it may be out of date.
local = Rápida, pero puede ser obsoleta.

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

# in-steps = Write in steps
in-steps = Escribir por pasos

# cannot-delete = To delete, type a key that exists, and choose a node that runs.
cannot-delete = Para eliminar, escribe una clave que exista y elige un nodo en marcha.

# reads = Read
reads = Leer

# needs-parent = ZooKeeper's keys form a tree, so add { $parent } first.
needs-parent = Las claves de ZooKeeper forman un árbol, así que antes hay que añadir { $parent }.
