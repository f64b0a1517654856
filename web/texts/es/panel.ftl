# details = Details
details = Detalles

# watches = Watches
watches = Watches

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

# time = Time travel
time = Tiempo y ramas
