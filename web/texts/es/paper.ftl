# name = Raft, as in the paper
name = Raft, como en el artículo

# about = Figure 2, without etcd's extensions
about = La figura 2, sin las extensiones de etcd

# loaded = The nodes start with the logs of the table.
loaded = Los nodos arrancan con los logs de la tabla.

# handed = { $node } is handed a hand-made { $name } in { $from }'s name.
handed = Se entrega a { $node } un mensaje { $name } hecho a mano, en nombre de { $from }.

# propose = { $count ->
#     [one] { $node } is asked to append an entry to its log.
#    *[other] { $node } is asked to append { $count } entries to its log.
# }
propose = { $count ->
    [one] Se pide a { $node } que añada una entrada a su log.
   *[other] Se pide a { $node } que añada { $count } entradas a su log.
}

# replicate = { $node } is asked to send AppendEntries to { $to }.
replicate = Se pide a { $node } que envíe AppendEntries a { $to }.

# hold-next = The next message from { $node } to { $to } will be held until it is released.
hold-next = El próximo mensaje de { $node } a { $to } quedará retenido hasta que se libere.

# defers = From now on, { $node } puts off one of its duties.
defers = A partir de ahora, { $node } aplaza una de sus obligaciones.

# defers-nothing = { $node } no longer puts off any of its duties.
defers-nothing = { $node } ya no aplaza ninguna de sus obligaciones.

# set-no-op = { $is-on ->
#     [yes] From now on, a new leader appends a no-op entry.
#    *[no] From now on, a new leader does not append a no-op entry.
# }
set-no-op = { $is-on ->
    [yes] Desde ahora, un líder nuevo añade una entrada no-op.
   *[no] Desde ahora, un líder nuevo no añade una entrada no-op.
}

# set-fast-back-up = { $is-on ->
#     [yes] From now on, a leader can back up by a whole term after a rejection.
#    *[no] From now on, a leader goes back by one entry after a rejection.
# }
set-fast-back-up = { $is-on ->
    [yes] Desde ahora, un líder puede retroceder un mandato entero tras un rechazo.
   *[no] Desde ahora, un líder retrocede una entrada tras un rechazo.
}

# set-max-entries = { $count ->
#     [0] From now on, an AppendEntries can carry any number of entries.
#     [one] From now on, an AppendEntries carries at most one entry.
#    *[other] From now on, an AppendEntries carries at most { $count } entries.
# }
set-max-entries = { $count ->
    [0] Desde ahora, un AppendEntries puede llevar cualquier número de entradas.
    [one] Desde ahora, un AppendEntries lleva como máximo una entrada.
   *[other] Desde ahora, un AppendEntries lleva como máximo { $count } entradas.
}

# set-timers = { $is-on ->
#     [yes] The election timers are running.
#    *[no] The election timers are stopped, so a node starts an election only when it is told to.
# }
set-timers = { $is-on ->
    [yes] Los temporizadores de elección están en marcha.
   *[no] Los temporizadores de elección están parados, así que un nodo solo inicia una elección si se le ordena.
}

# set-sending = { $is-on ->
#     [yes] A leader now sends AppendEntries by itself.
#    *[no] A leader now sends AppendEntries only when it is told to.
# }
set-sending = { $is-on ->
    [yes] Ahora el líder envía AppendEntries por su cuenta.
   *[no] Ahora el líder solo envía AppendEntries si se le ordena.
}

# with-rejection = a rejection
with-rejection = un rechazo

# would-lose-committed = { $node } stops because the AppendEntries would delete entries that it has committed.
would-lose-committed = { $node } se detiene porque el AppendEntries borraría entradas que ya ha confirmado.

# beyond = Beyond Figure 2
beyond = Más allá de la figura 2

# note-conflict = With the fast back-up, the rejection also tells the leader how far to back up.
note-conflict = Con el retroceso rápido, el rechazo también indica al líder cuánto debe retroceder.

# note-past-end = { $from }'s log is too short, so the fast back-up moves nextIndex just past its end (XLen).
note-past-end = El log de { $from } es demasiado corto, así que el retroceso rápido sitúa nextIndex justo después de su final (XLen).

# note-past-term = { $node } also has entries from term { $term } (XTerm), so the fast back-up moves nextIndex just past the last of them.
note-past-term = { $node } también tiene entradas del mandato { $term } (XTerm), así que el retroceso rápido sitúa nextIndex justo después de la última de ellas.

# note-before-term = { $node } has no entry from term { $term } (XTerm), so the fast back-up moves nextIndex to where that term begins in { $from }'s log (XIndex).
note-before-term = { $node } no tiene entradas del mandato { $term } (XTerm), así que el retroceso rápido sitúa nextIndex donde empieza ese mandato en el log de { $from } (XIndex).

# note-duplicate = A client has repeated a request. The node can tell from its serial number, and does not execute it again (§8).
note-duplicate = Un cliente ha repetido una petición. El nodo lo sabe por su número de serie y no vuelve a ejecutarla (§8).

# settings = Variants of Raft
settings = Variantes de Raft

# no-op = No-op entry
no-op = Entrada no-op

# no-op-hint = whether a new leader appends a no-op entry
no-op-hint = si un líder nuevo añade una entrada no-op

# fast-back-up = Fast back-up
fast-back-up = Retroceso rápido

# fast-back-up-hint = whether a leader can skip a whole term after a rejection
fast-back-up-hint = si un líder puede saltarse un mandato entero tras un rechazo

# max-entries = Entries per message
max-entries = Entradas por mensaje

# max-entries-hint = a number, such as 1, or unlimited
max-entries-hint = un número, como 1, o unlimited

# manual = Manual mode
manual = Modo manual

# manual-hint = whether nodes start elections and send AppendEntries only when they are told to
manual-hint = si los nodos solo inician elecciones y envían AppendEntries cuando se les ordena

# manual-mode = In manual mode, nodes start elections and send AppendEntries only when they are told to.
manual-mode = En modo manual, los nodos solo inician elecciones y envían AppendEntries cuando se les ordena.

# leave-manual-mode = Let them run
leave-manual-mode = Dejarlos actuar

# hand = Make a message…
hand = Crear un mensaje…

# hand-to-node = Hand it a message…
hand-to-node = Darle un mensaje…

# hand-title = Hand-made message
hand-title = Mensaje hecho a mano

# message = message
message = mensaje

# from = from
from = de

# to = to
to = para

# entries = entries (terms)
entries = entries (mandatos)

# deliver = Deliver
deliver = Entregar

# time-out = Let { $node } time out
time-out = Agotar el timeout de { $node }

# not-a-number = { $field } must be a whole number, such as 3.
not-a-number = { $field } debe ser un número entero, como 3.

# not-terms = Give the term of each entry, such as 2 2 3, or leave the field empty.
not-terms = Indica el mandato de cada entrada, como 2 2 3, o deja el campo vacío.
