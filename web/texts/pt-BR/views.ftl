# cluster-view = Cluster view
cluster-view = Visão do cluster

# modified = modified Raft
modified = Raft modificado

# modified-by = { $modified }:
modified-by = { $modified }:

# log = Log
log = Log

# catalog = Catalog
catalog = Catálogo

# keys = Keys
keys = Chaves

# services = Services
services = Serviços

# nothing-on-disk = nothing on disk
nothing-on-disk = nada em disco

# kept = kept on disk
kept = fica em disco

# log-kept = log kept on disk
log-kept = log fica em disco

# kept-short = on disk
kept-short = em disco

# log-kept-short = log kept
log-kept-short = log em disco

# last-save = last save
last-save = dados salvos

# first-entry = no-op
first-entry = no-op

# some-entries = { $count } of { $of }
some-entries = { $count } de { $of }

# old = stale
old = antigo

# empty = empty
empty = vazio

# deleted = deleted
deleted = apagado

# none = none
none = nada

# locked = locked
locked = com lock

# waits = waiting
waits = na fila

# no-key = no { $key }
no-key = sem { $key }

# key-value = { $key } { $value }
key-value = { $key } { $value }

# catalog-says = Catalog: { $values }
catalog-says = Catálogo: { $values }

# lost-catalog-said = Catalog before the crash: { $values }
lost-catalog-said = Catálogo antes da queda: { $values }

# lease = lease: { $seconds } s
lease = lease: { $seconds } s

# more-keys = + { $keys ->
#     [one] 1 key
#    *[other] { $keys } keys
# }
more-keys = + { $keys ->
    [1] 1 chave
   *[other] { $keys } chaves
}

# no-keys = The catalogs are empty.
no-keys = Os catálogos estão vazios.

# crash = Click to crash it
crash = Clique para derrubá-lo

# restart = Click to restart it
restart = Clique para reiniciá-lo

# crash-hint = click to crash it, down arrow to read or write, Shift+Enter for more
crash-hint = clique: derrubar, seta para baixo: ler ou escrever, Shift+Enter: mais

# restart-hint = click to restart it, Shift+Enter for more
restart-hint = clique: reiniciar, Shift+Enter: mais

# no-entries = no entries
no-entries = sem entradas

# entries = { $entries ->
#     [one] 1 entry
#    *[other] { $entries } entries
# }
entries = { $entries ->
    [1] 1 entrada
   *[other] { $entries } entradas
}

# none-committed = { $entries ->
#     [one] 1 entry, not committed
#    *[other] { $entries } entries, none committed
# }
none-committed = { $entries ->
    [1] 1 entrada, não efetivada
   *[other] { $entries } entradas, nenhuma efetivada
}

# some-committed = { $entries } entries, { $committed } committed
some-committed = { $entries } entradas, efetivadas: { $committed }

# all-committed = { $entries ->
#     [one] 1 entry, committed
#    *[other] { $entries } entries, all committed
# }
all-committed = { $entries ->
    [1] 1 entrada, efetivada
   *[other] { $entries } entradas, todas efetivadas
}

# on-disks = { $system ->
#     [maelstrom] in { $copies } of { $of } logs
#    *[other] on { $copies } of { $of } disks
# }
on-disks = { $system ->
    [maelstrom] em { $copies } de { $of } logs
   *[other] em { $copies } de { $of } discos
}

# can-commit = can commit
can-commit = pode efetivar

# cannot-commit = cannot commit
cannot-commit = não pode efetivar

# side = { $voters } of { $of }
side = { $voters } de { $of }

# side-voters = { $voters } of { $of } voters
side-voters = { $voters } de { $of } votantes

# new-side = { $voters } of { $of } new
new-side = { $voters } de { $of } novos

# old-side = { $voters } of { $of } old
old-side = { $voters } de { $of } antigos

# majority = a majority
majority = maioria

# no-majority = no majority
no-majority = sem maioria

# alone = isolated
alone = isolado

# cut-off-with = on the same side of the partition as { $nodes }
cut-off-with = do mesmo lado da partição que { $nodes }

# no-such-key = no such key
no-such-key = chave ausente

# waits-for-answer = waiting …
waits-for-answer = espera…

# waits-for = { $requests } pending
waits-for = { $requests } em espera

# connected = connected
connected = conectado

# client-paused = paused
client-paused = pausado

# a-lease = a lease
a-lease = um lease

# reconnects = reconnecting …
reconnects = reconecta…

# answered = ✓ OK
answered = ✓ OK

# failed = ✕ error
failed = ✕ erro

# holds = holds { $name }
holds = tem { $name }

# queues = wants { $name }
queues = quer { $name }

# watches = watches { $name }
watches = observa { $name }

# renews = renews a lease
renews = renova um lease

# caused-by-action = Caused by a user action.
caused-by-action = Causa: uma ação do usuário.

# caused-by-timer = Caused by a timer expiring.
caused-by-timer = Causa: um timer expirou.

# caused-by-start = Caused by the start of the run.
caused-by-start = Causa: o início da execução.

# causes-dropped = Earlier events are no longer recorded.
causes-dropped = Os eventos anteriores não estão mais registrados.

# more-causes = … and more. Go to the last event listed to see earlier causes.
more-causes = … e outras. Vá ao último evento da lista para ver causas anteriores.

# time = t = { $time } s
time = t = { $time } s

# events-dropped = { $events ->
#     [one] the oldest event is no longer recorded
#    *[other] the oldest { GROUPED($events) } events are no longer recorded
# }
events-dropped = { $events ->
    [1] o evento mais antigo não está mais registrado
   *[other] os { GROUPED($events) } eventos mais antigos não estão mais registrados
}

# linearizable = ✓ linearizable: { $operations ->
#     [one] 1 operation
#    *[other] { GROUPED($operations) } operations
# }
linearizable = ✓ linearizável: { $operations ->
    [1] 1 operação
   *[other] { GROUPED($operations) } operações
}

# undecided = linearizability undecided: { $operations ->
#     [one] 1 operation
#    *[other] { GROUPED($operations) } operations
# }
undecided = linearizabilidade indefinida: { $operations ->
    [1] 1 operação
   *[other] { GROUPED($operations) } operações
}

# may-be-old = { $reads ->
#     [one] 1 read may be stale
#    *[other] { GROUPED($reads) } reads may be stale
# }
may-be-old = { $reads ->
    [1] 1 leitura talvez obsoleta
   *[other] { GROUPED($reads) } leituras talvez obsoletas
}

# broken = ✕ violated: { $promise }
broken = ✕ violação: { $promise }

# broken-earlier = violated earlier: { $promise }
broken-earlier = violação anterior: { $promise }

# promise-undecided = undecided: { $promise }
promise-undecided = indefinido: { $promise }

# label = View
label = Visão

# hint = Press the comma key for the next view
hint = Pressione a tecla de vírgula para ir à próxima visão

# cluster = Cluster
cluster = Cluster

# logs = Logs
logs = Logs

# sequence = Sequence
sequence = Sequência

# switch-to = Switch to the { $view } view
switch-to = Mudar para a visão { $view }

# view-key = view
view-key = visão

# next = switch to the next view
next = passar para a próxima visão

# rules = Rules
rules = Regras

# acknowledged = { $count } of { $of } acknowledged
acknowledged = { $count } de { $of } confirmações

# committed = committed
committed = efetivada

# votes = { $count } of { $of } votes
votes = { $count } de { $of } votos

# pre-votes = { $count } of { $of } pre-votes
pre-votes = { $count } de { $of } pré-votos

# elected = elected
elected = eleito

# drag-away = Drag { $node } away from the others to cut it off.
drag-away = Afaste { $node } dos outros para isolá-lo.

# drag-across = Drag { $node } to another side to move it there.
drag-across = Arraste { $node } até outro lado para movê-lo para lá.

# drop-cuts = Release to cut { $node } off.
drop-cuts = Solte para isolar { $node }.

# drop-joins = Release to put { $node } on the same side as { $others }.
drop-joins = Solte para pôr { $node } do mesmo lado que { $others }.

# drop-heals = Release to heal the network.
drop-heals = Solte para religar a rede.

# drop-forbidden = This task does not allow cutting links.
drop-forbidden = Esta tarefa não permite cortar enlaces.

# committed-by = committed by
committed-by = efetivada por

# elected-by = elected by
elected-by = eleito por

# has-write = ✓ has { $value }
has-write = ✓ tem { $value }

# vote-for = ✓ vote for { $leader }
vote-for = ✓ voto em { $leader }

# snapshot-of = snapshot of 1 to { $index }
snapshot-of = snapshot de 1 a { $index }

# snapshot-briefly = snapshot 1–{ $index }
snapshot-briefly = snapshot 1–{ $index }
