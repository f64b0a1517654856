# open = Branches…
open = Ramos…

# open-hint = Compare, rename or delete the branches of this run
open-hint = Comparar, renomear ou excluir os ramos desta execução

# title = Branches
title = Ramos

# note = Acting at an earlier moment starts a new branch. If you delete a branch, any branches that grew from it are kept and attached to its parent.
note = Agir em um momento anterior cria um novo ramo. Se você excluir um ramo, os que nasceram dele são mantidos e ligados ao ramo de origem.

# back-to = Back to { $branch }
back-to = Voltar a { $branch }

# name = Name
name = Nome

# rename-hint = Name of { $branch }. Press Enter to rename it
rename-hint = Nome de { $branch }. Tecle Enter para renomear

# starts-from = Starts from
starts-from = Origem

# run-start = the start
run-start = o início

# after-start = { $parent }, at the start
after-start = { $parent }, no início

# after-event = { $parent }, after event { GROUPED($event) }
after-event = { $parent }, após o evento { GROUPED($event) }

# events = Events
events = Eventos

# trace-hash = Trace hash
trace-hash = Hash do trace

# computing = computing…
computing = calculando…

# actions = Actions
actions = Ações

# shown = current
shown = atual

# show = Show
show = Exibir

# delete = Delete
delete = Excluir

# delete-hint = Delete this branch. You can undo this until you delete another one
delete-hint = Excluir este ramo. Dá para desfazer até você excluir outro

# delete-shown-hint = Switch to another branch before you delete this one
delete-shown-hint = Mude para outro ramo antes de excluir este

# was-deleted = Deleted “{ $branch }”.
was-deleted = “{ $branch }” foi excluído.

# undo = Undo
undo = Desfazer

# compare = Compare
compare = Comparar

# compare-with = with
compare-with = com

# find-difference = Find first difference
find-difference = Achar a primeira diferença

# only-one = There is only one branch so far. To start another, go back in time and do something different.
only-one = Por enquanto só há um ramo. Para criar outro, volte no tempo e faça algo diferente.

# are-same = The branches are identical for all { GROUPED($events) } events of the shorter one.
are-same = Os ramos são idênticos em todos os { GROUPED($events) } eventos do mais curto.

# first-difference = The branches diverge at event { GROUPED($event) }:
first-difference = Os ramos divergem no evento { GROUPED($event) }:

# go-there = Show in { $branch }
go-there = Mostrar em { $branch }

# timelines = Timelines of both branches
timelines = Linhas do tempo dos dois ramos

# without-leader = no leader for { $seconds } s
without-leader = sem líder por { $seconds } s

# at-end = At the end of each branch
at-end = No fim de cada ramo

# same-nodes = Identical in both branches: { $nodes }
same-nodes = Sem diferença entre os ramos: { $nodes }

# compute-hash = Compute hash
compute-hash = Calcular hash

# hash-of-events = of { GROUPED($events) } events:
hash-of-events = de { GROUPED($events) } eventos:

# copy-hash = Copy hash
copy-hash = Copiar hash

# hash-note = The hash identifies the current branch up to its latest event, and it is the same on every machine. To compute it from the saved file, run:
hash-note = O hash identifica o ramo atual até o último evento e é o mesmo em qualquer máquina. Para calculá-lo a partir do arquivo salvo, execute:

# crashed = { $node } crashed
crashed = { $node } caiu

# restarted = { $node } restarted
restarted = { $node } reiniciado

# paused = { $node } paused
paused = { $node } pausado
