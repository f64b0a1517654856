# step = Step { $step } of { $steps }
step = Paso { $step } de { $steps }

# commands = { $count ->
#     [one] 1 command
#    *[other] { $count } commands
# }
commands = { $count ->
    [one] 1 comando
   *[other] { $count } comandos
}

# right = ✓
right = ✓

# guess = your answer
guess = tu respuesta

# no-answer = no response yet
no-answer = sin respuesta

# remember = Takeaway
remember = Para recordar

# back = Back
back = Atrás

# next = Next
next = Seguir

# show-answer = Show what happens
show-answer = Ver qué pasa

# choose-answer = Choose one
choose-answer = Elige una

# no-guess = Not sure
no-guess = No sé

# no-guess-hint = See what happens without choosing an answer
no-guess-hint = Ver qué pasa sin elegir una respuesta

# skip = Skip ahead
skip = Adelantar

# play = Resume
play = Continuar

# return-to-step = Back to step { $step }
return-to-step = Volver al paso { $step }

# leave = Leave lesson
leave = Dejar la lección


# space-key = Space
space-key = Espacio

# wrong = ✕ Not quite
wrong = ✕ No es eso

# click-node = Click { $node }
click-node = Clic en { $node }

# tap-node = Tap { $node }
tap-node = Toca { $node }

# it-restarts = to restart it.
it-restarts = para reiniciarlo.

# send-write = Send a write
send-write = Enviar una escritura

# send-read = Send a read
send-read = Enviar una lectura

# hand-over = Hand over
hand-over = Ceder el mando

# to-node = to { $node }.
to-node = a { $node }.

# cut-power = Cut the power
cut-power = Cortar la luz

# to-all = to all nodes.
to-all = a todos.

# finish-chapter = Finish the chapter
finish-chapter = Terminar el capítulo

# chapter-done = You have finished the first chapter
chapter-done = Has terminado el primer capítulo

# learned-order = One leader puts all writes in order, and every node applies them to its catalog in that order.
learned-order = Un líder ordena todas las escrituras, y cada nodo las aplica a su catálogo en ese orden.

# learned-commit = A write is committed once the leader knows that a majority has it on disk, and then no crash can lose it.
learned-commit = Una escritura se confirma cuando el líder sabe que una mayoría la tiene en disco, y ya ninguna caída puede perderla.

# learned-election = When the leader fails, a majority elects a new one, which has every committed write.
learned-election = Si el líder falla, una mayoría elige a otro, que tiene todas las escrituras confirmadas.

# learned-read = A node's own catalog may be stale, so a careful read checks with a majority first.
learned-read = El catálogo propio de un nodo puede estar obsoleto, así que una lectura cuidadosa consulta antes a una mayoría.

# try-yourself = Try it on a cluster of your own
try-yourself = Pruébalo en tu propio clúster
