# open = Branches…
open = Ramas…

# open-hint = Compare, rename or delete the branches of this run
open-hint = Comparar, renombrar o borrar las ramas de esta ejecución

# title = Branches
title = Ramas

# note = Acting at an earlier moment starts a new branch. If you delete a branch, any branches that grew from it are kept and attached to its parent.
note = Al actuar en un momento anterior se crea una rama nueva. Si borras una rama, las que salían de ella se conservan y pasan a depender de su rama de origen.

# back-to = Back to { $branch }
back-to = Volver a { $branch }

# name = Name
name = Nombre

# rename-hint = Name of { $branch }. Press Enter to rename it
rename-hint = Nombre de { $branch }. Pulsa Enter para renombrarla

# starts-from = Starts from
starts-from = Sale de

# run-start = the start
run-start = el inicio

# after-start = { $parent }, at the start
after-start = { $parent }, al inicio

# after-event = { $parent }, after event { GROUPED($event) }
after-event = { $parent }, tras el evento { GROUPED($event) }

# events = Events
events = Eventos

# trace-hash = Trace hash
trace-hash = Hash de traza

# computing = computing…
computing = calculando…

# actions = Actions
actions = Acciones

# shown = current
shown = actual

# show = Show
show = Ver

# delete = Delete
delete = Borrar

# delete-hint = Delete this branch. You can undo this until you delete another one
delete-hint = Borrar esta rama. Puedes deshacerlo mientras no borres otra

# delete-shown-hint = Switch to another branch before you delete this one
delete-shown-hint = Cambia a otra rama antes de borrar esta

# was-deleted = Deleted “{ $branch }”.
was-deleted = Se borró «{ $branch }».

# undo = Undo
undo = Deshacer

# compare = Compare
compare = Comparar

# compare-with = with
compare-with = con

# find-difference = Find first difference
find-difference = Buscar la primera diferencia

# only-one = There is only one branch so far. To start another, go back in time and do something different.
only-one = Por ahora solo hay una rama. Para crear otra, retrocede en el tiempo y haz algo distinto.

# are-same = The branches are identical for all { GROUPED($events) } events of the shorter one.
are-same = Las ramas son idénticas en los { GROUPED($events) } eventos de la más corta.

# first-difference = The branches diverge at event { GROUPED($event) }:
first-difference = Las ramas divergen en el evento { GROUPED($event) }:

# go-there = Show in { $branch }
go-there = Ver en { $branch }

# timelines = Timelines of both branches
timelines = Líneas de tiempo de ambas ramas

# without-leader = no leader for { $seconds } s
without-leader = { $seconds } s sin líder

# at-end = At the end of each branch
at-end = Al final de cada rama

# same-nodes = Identical in both branches: { $nodes }
same-nodes = Sin diferencias entre las ramas: { $nodes }

# compute-hash = Compute hash
compute-hash = Calcular hash

# hash-of-events = of { GROUPED($events) } events:
hash-of-events = de { GROUPED($events) } eventos:

# copy-hash = Copy hash
copy-hash = Copiar hash

# hash-note = The hash identifies the current branch up to its latest event, and it is the same on every machine. To compute it from the saved file, run:
hash-note = El hash identifica la rama actual hasta su último evento y es el mismo en cualquier máquina. Para calcularlo a partir del archivo guardado, ejecuta:

# crashed = { $node } crashed
crashed = { $node } caído

# restarted = { $node } restarted
restarted = { $node } reiniciado

# paused = { $node } paused
paused = { $node } en pausa
