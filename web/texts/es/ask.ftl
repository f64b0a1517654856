# invitation = Click a catalog to read or write.
invitation = Haz clic en un catálogo para leer o escribir.

# invitation-to-tap = Tap a catalog to read or write.
invitation-to-tap = Toca un catálogo para leer o escribir.

# open = Read or write…
open = Leer o escribir…

# title = Ask { $node }
title = Petición a { $node }

# key = Key
key = Clave

# read = Read { $key }
read = Leer { $key }

# read-own = Read { $node }'s own copy
read-own = Leer la copia local de { $node }

# delete = Delete { $key }
delete = Borrar { $key }

# input = Type a value, or key=value as in x=5.
input = Escribe un valor, o clave=valor, como x=5.

# no-key = The key before = is missing.
no-key = Falta la clave antes de =.

# no-value = The value after = is missing.
no-value = Falta el valor después de =.

# several = Write one key at a time.
several = Escribe las claves de una en una.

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
