# details = Details
details = Detalles

# events = Events
events = Eventos

# lab = Faults
lab = Fallos

# next-step = Next step
next-step = Avanzar

# showing = { $from }–{ $to } of { GROUPED($total) }
showing = { $from }–{ $to } de { GROUPED($total) }

# logs = Logs
logs = Logs

# no-entries = The logs are empty.
no-entries = Los logs están vacíos.

# only-snapshot = No entries since the last snapshot.
only-snapshot = No hay entradas desde el último snapshot.

# index = #
index = #

# entry = entry
entry = entrada

# compacted = ▨
compacted = ▨

# compacted-hint = compacted into a snapshot
compacted-hint = compactada en un snapshot

# entry-hint = { $state ->
#     [committed] entry { $index }, term { $term }: { $text } (committed)
#     [synced] entry { $index }, term { $term }: { $text } (not yet committed)
#    *[unsynced] entry { $index }, term { $term }: { $text } (not yet on disk)
# }
entry-hint = { $state ->
    [committed] entrada { $index }, mandato { $term }: { $text } (confirmada)
    [synced] entrada { $index }, mandato { $term }: { $text } (aún sin confirmar)
   *[unsynced] entrada { $index }, mandato { $term }: { $text } (aún no está en disco)
}

# doomed-entry-hint = { $state ->
#     [committed] entry { $index }, term { $term }: { $text } (committed, about to be overwritten)
#     [synced] entry { $index }, term { $term }: { $text } (not yet committed, about to be overwritten)
#    *[unsynced] entry { $index }, term { $term }: { $text } (not yet on disk, about to be overwritten)
# }
doomed-entry-hint = { $state ->
    [committed] entrada { $index }, mandato { $term }: { $text } (confirmada; se sobrescribirá)
    [synced] entrada { $index }, mandato { $term }: { $text } (aún sin confirmar; se sobrescribirá)
   *[unsynced] entrada { $index }, mandato { $term }: { $text } (aún no está en disco; se sobrescribirá)
}

# first-of-term = (no-op)
first-of-term = (no-op)

# lease-grant = lease { $seconds } s
lease-grant = lease { $seconds } s

# alarm = alarm
alarm = alarma

# members = members
members = miembros

# address = address
address = dirección

# catalogs = Catalogs
catalogs = Catálogos

# catalogs-note = number = revision on that node · – = not yet applied · ✕ = deleted
catalogs-note = número = revisión en ese nodo · – = aún sin aplicar · ✕ = borrada

# contents = Data on each node
contents = Datos de cada nodo

# no-keys = No keys yet. Try this in the console:
no-keys = Aún no hay claves. Prueba esto en la consola:

# first-keys = first { GROUPED($count) } keys
first-keys = primeras { GROUPED($count) } claves

# key = key
key = clave

# value = value
value = valor

# revision = revision { $revision }
revision = revisión { $revision }

# missing = –
missing = –

# missing-hint = not yet applied on this node
missing-hint = aún sin aplicar en este nodo

# deleted = ✕
deleted = ✕

# deleted-hint = deleted on this node
deleted-hint = borrada en este nodo

# older-value-hint = This node still has the older value “{ $value }” from revision { $revision }
older-value-hint = Este nodo aún tiene el valor anterior, «{ $value }», de la revisión { $revision }

# lease-hint = will be deleted when lease { $lease } expires
lease-hint = se borrará cuando expire el lease { $lease }

# standard-error = Standard error
standard-error = Salida de error

# hide-lines = hide lines containing…
hide-lines = ocultar líneas con…

# all-hidden = The filter hides every line near this moment.
all-hidden = El filtro oculta todas las líneas cercanas a este momento.

# nothing-printed = Your program has printed nothing here recently, not counting reports of its state.
nothing-printed = Tu programa no ha escrito nada aquí recientemente, sin contar los informes de su estado.

# printed-times = ×{ GROUPED($count) }
printed-times = ×{ GROUPED($count) }

# printed-times-hint = printed several times in a row, most recently at the time shown
printed-times-hint = se imprimió varias veces seguidas, la última en el momento indicado

# drawer = Console and tools
drawer = Consola y herramientas

# story = Story
story = Relato

# lesson = Lesson
lesson = Lección

# task = Task
task = Tarea

# story-about = See what your commands do.
story-about = Mira qué hacen tus comandos.

# lab-about = Add nodes, split the network or slow it down.
lab-about = Añade nodos, divide la red o hazla lenta.

# events-about = See what has happened, and go to any moment.
events-about = Mira qué pasó y ve a cualquier momento.

# details-about = Inspect the data and the checked guarantees.
details-about = Examina los datos y las garantías verificadas.

# welcome = { $nodes ->
#     [one] This computer runs { $system }, and holds a catalog of which book is on which shelf.
#    *[other] These { SPELL($nodes) } computers run { $system }, and each keeps a copy of a catalog that says which book is on which shelf.
# }
welcome = { $nodes ->
    [one] Esta máquina ejecuta { $system } y guarda un catálogo que dice qué libro hay en cada estante.
   *[other] Estas { SPELL($nodes) } máquinas ejecutan { $system }, y cada una guarda una copia de un catálogo que dice qué libro hay en cada estante.
}

# welcome-paper = { $nodes ->
#     [one] This computer holds a catalog of which book is on which shelf.
#    *[other] These { SPELL($nodes) } computers each keep a copy of a catalog that says which book is on which shelf.
# }
welcome-paper = { $nodes ->
    [one] Esta máquina guarda un catálogo que dice qué libro hay en cada estante.
   *[other] Cada una de estas { SPELL($nodes) } máquinas guarda una copia de un catálogo que dice qué libro hay en cada estante.
}

# welcome-raft = They keep the copies alike with Raft, a set of rules by which they elect a leader and follow its changes.
welcome-raft = Mantienen iguales las copias con Raft, unas reglas para elegir un líder y seguir sus cambios.

# welcome-zab = They keep the copies alike with Zab, a set of rules by which they elect a leader and follow its changes.
welcome-zab = Mantienen iguales las copias con Zab, unas reglas para elegir un líder y seguir sus cambios.

# welcome-redis = One of them, the primary, makes each change and passes it on to the others afterwards.
welcome-redis = Una de ellas, el primario, hace cada cambio y después lo pasa a las demás.

# welcome-one = It has the only copy, so nothing can take over if it fails.
welcome-one = Tiene la única copia, así que nadie puede relevarla si falla.

# welcome-title = One catalog, many copies
welcome-title = Un catálogo, muchas copias

# welcome-briefly = etcd copies a catalog of books to each computer. Raft keeps these copies alike.
welcome-briefly = etcd copia un catálogo de libros en cada máquina. Raft mantiene iguales las copias.

# welcome-program = Each server runs your program on a simulated network.
welcome-program = Cada servidor ejecuta tu programa en una red simulada.
