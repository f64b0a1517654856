# cluster-view = Cluster view
cluster-view = Vista del clúster

# modified = modified Raft
modified = Raft modificado

# modified-by = { $modified }:
modified-by = { $modified }:

# log = Log
log = Log

# catalog = Catalog
catalog = Catálogo

# keys = Keys
keys = Claves

# services = Services
services = Servicios

# nothing-on-disk = nothing on disk
nothing-on-disk = nada en disco

# kept = kept on disk
kept = sigue en disco

# log-kept = log kept on disk
log-kept = el log sigue en disco

# kept-short = on disk
kept-short = en disco

# log-kept-short = log kept
log-kept-short = log en disco

# last-save = last save
last-save = lo guardado

# first-entry = no-op
first-entry = no-op

# some-entries = { $count } of { $of }
some-entries = { $count } de { $of }

# old = stale
old = obsoleto

# empty = empty
empty = vacío

# deleted = deleted
deleted = borrada

# none = none
none = nada

# locked = locked
locked = dueño

# waits = waiting
waits = espera

# no-key = no { $key }
no-key = sin { $key }

# key-value = { $key } { $value }
key-value = { $key } { $value }

# catalog-says = Catalog: { $values }
catalog-says = Catálogo: { $values }

# lost-catalog-said = Catalog before the crash: { $values }
lost-catalog-said = Catálogo antes de la caída: { $values }

# lease = lease: { $seconds } s
lease = lease: { $seconds } s

# more-keys = + { $keys ->
#     [one] 1 key
#    *[other] { $keys } keys
# }
more-keys = + { $keys ->
    [one] 1 clave
   *[other] { $keys } claves
}

# no-keys = The catalogs are empty.
no-keys = Los catálogos están vacíos.

# crash = Click to crash it
crash = Haz clic para tumbarlo

# restart = Click to restart it
restart = Haz clic para reiniciarlo

# crash-hint = click to crash it, down arrow to read or write, Shift+Enter for more
crash-hint = clic: tumbar, flecha abajo: leer o escribir, Mayús+Enter: más

# restart-hint = click to restart it, Shift+Enter for more
restart-hint = clic: reiniciar, Mayús+Enter: más

# no-entries = no entries
no-entries = sin entradas

# entries = { $entries ->
#     [one] 1 entry
#    *[other] { $entries } entries
# }
entries = { $entries ->
    [one] 1 entrada
   *[other] { $entries } entradas
}

# none-committed = { $entries ->
#     [one] 1 entry, not committed
#    *[other] { $entries } entries, none committed
# }
none-committed = { $entries ->
    [one] 1 entrada, sin confirmar
   *[other] { $entries } entradas, ninguna confirmada
}

# some-committed = { $entries } entries, { $committed } committed
some-committed = { $entries } entradas, confirmadas: { $committed }

# all-committed = { $entries ->
#     [one] 1 entry, committed
#    *[other] { $entries } entries, all committed
# }
all-committed = { $entries ->
    [one] 1 entrada, confirmada
   *[other] { $entries } entradas, todas confirmadas
}

# on-disks = { $system ->
#     [maelstrom] in { $copies } of { $of } logs
#    *[other] on { $copies } of { $of } disks
# }
on-disks = { $system ->
    [maelstrom] en { $copies } de { $of } logs
   *[other] en { $copies } de { $of } discos
}

# can-commit = can commit
can-commit = sí confirma

# cannot-commit = cannot commit
cannot-commit = no confirma

# side = { $voters } of { $of }
side = { $voters } de { $of }

# side-voters = { $voters } of { $of } voters
side-voters = { $voters } de { $of } votantes

# new-side = { $voters } of { $of } new
new-side = { $voters } de { $of } nuevos

# old-side = { $voters } of { $of } old
old-side = { $voters } de { $of } antiguos

# majority = a majority
majority = mayoría

# no-majority = no majority
no-majority = sin mayoría

# alone = isolated
alone = aislado

# cut-off-with = on the same side of the partition as { $nodes }
cut-off-with = en el mismo lado de la partición que { $nodes }

# no-such-key = no such key
no-such-key = no existe

# waits-for-answer = waiting …
waits-for-answer = espera…

# waits-for = { $requests } pending
waits-for = { $requests } en curso

# connected = connected
connected = conectado

# client-paused = paused
client-paused = pausado

# a-lease = a lease
a-lease = un lease

# reconnects = reconnecting …
reconnects = reconecta…

# answered = ✓ OK
answered = ✓ OK

# failed = ✕ error
failed = ✕ error

# holds = holds { $name }
holds = tiene { $name }

# queues = wants { $name }
queues = pide { $name }

# watches = watches { $name }
watches = observa { $name }

# renews = renews a lease
renews = renueva un lease

# caused-by-action = Caused by a user action.
caused-by-action = Lo causó una acción del usuario.

# caused-by-timer = Caused by a timer expiring.
caused-by-timer = Lo causó un temporizador al vencer.

# caused-by-start = Caused by the start of the run.
caused-by-start = Lo causó el inicio de la ejecución.

# causes-dropped = Earlier events are no longer recorded.
causes-dropped = Los eventos anteriores ya no están grabados.

# more-causes = … and more. Go to the last event listed to see earlier causes.
more-causes = … y más. Ve al último evento de la lista para ver causas anteriores.

# time = t = { $time } s
time = t = { $time } s

# events-dropped = { $events ->
#     [one] the oldest event is no longer recorded
#    *[other] the oldest { GROUPED($events) } events are no longer recorded
# }
events-dropped = { $events ->
    [one] el evento más antiguo ya no está grabado
   *[other] los { GROUPED($events) } eventos más antiguos ya no están grabados
}

# linearizable = ✓ linearizable: { $operations ->
#     [one] 1 operation
#    *[other] { GROUPED($operations) } operations
# }
linearizable = ✓ linealizable: { $operations ->
    [one] 1 operación
   *[other] { GROUPED($operations) } operaciones
}

# undecided = linearizability undecided: { $operations ->
#     [one] 1 operation
#    *[other] { GROUPED($operations) } operations
# }
undecided = linealizabilidad sin decidir: { $operations ->
    [one] 1 operación
   *[other] { GROUPED($operations) } operaciones
}

# may-be-old = { $reads ->
#     [one] 1 read may be stale
#    *[other] { GROUPED($reads) } reads may be stale
# }
may-be-old = { $reads ->
    [one] 1 lectura quizá obsoleta
   *[other] { GROUPED($reads) } lecturas quizá obsoletas
}

# broken = ✕ violated: { $promise }
broken = ✕ se violó: { $promise }

# broken-earlier = violated earlier: { $promise }
broken-earlier = se violó antes: { $promise }

# promise-undecided = undecided: { $promise }
promise-undecided = sin decidir: { $promise }

# label = View
label = Vista

# hint = Press the comma key for the next view
hint = Pulsa la tecla de la coma para ir a la vista siguiente

# cluster = Cluster
cluster = Clúster

# logs = Logs
logs = Logs

# sequence = Sequence
sequence = Secuencia

# switch-to = Switch to the { $view } view
switch-to = Cambiar a la vista { $view }

# view-key = view
view-key = vista

# next = switch to the next view
next = pasar a la vista siguiente

# rules = Rules
rules = Reglas

# acknowledged = { $count } of { $of } acknowledged
acknowledged = { $count } de { $of } acuses

# committed = committed
committed = confirmada

# votes = { $count } of { $of } votes
votes = { $count } de { $of } votos

# pre-votes = { $count } of { $of } pre-votes
pre-votes = { $count } de { $of } prevotos

# elected = elected
elected = elegido

# drag-away = Drag { $node } away from the others to cut it off.
drag-away = Aleja { $node } de los demás para aislarlo.

# drag-across = Drag { $node } to another side to move it there.
drag-across = Arrastra { $node } a otro lado para unirlo a él.

# drop-cuts = Release to cut { $node } off.
drop-cuts = Suelta para aislar { $node }.

# drop-joins = Release to put { $node } on the same side as { $others }.
drop-joins = Suelta para poner { $node } en el mismo lado que { $others }.

# drop-heals = Release to heal the network.
drop-heals = Suelta para reparar la red.

# drop-forbidden = This task does not allow cutting links.
drop-forbidden = Esta tarea no permite cortar enlaces.

# committed-by = committed by
committed-by = confirmada por

# elected-by = elected by
elected-by = elegido por

# has-write = ✓ has { $value }
has-write = ✓ tiene { $value }

# vote-for = ✓ vote for { $leader }
vote-for = ✓ voto a { $leader }

# snapshot-of = snapshot of 1 to { $index }
snapshot-of = snapshot de 1 a { $index }

# snapshot-briefly = snapshot 1–{ $index }
snapshot-briefly = snapshot 1–{ $index }
