# details = Details
details = Detalhes

# events = Events
events = Eventos

# lab = Faults
lab = Falhas

# next-step = Next step
next-step = Próximo passo

# showing = { $from }–{ $to } of { GROUPED($total) }
showing = { $from }–{ $to } de { GROUPED($total) }

# logs = Logs
logs = Logs

# no-entries = The logs are empty.
no-entries = Os logs estão vazios.

# only-snapshot = No entries since the last snapshot.
only-snapshot = Não há entradas desde o último snapshot.

# index = #
index = nº

# entry = entry
entry = entrada

# compacted = ▨
compacted = ▨

# compacted-hint = compacted into a snapshot
compacted-hint = compactada em um snapshot

# entry-hint = { $state ->
#     [committed] entry { $index }, term { $term }: { $text } (committed)
#     [synced] entry { $index }, term { $term }: { $text } (not yet committed)
#    *[unsynced] entry { $index }, term { $term }: { $text } (not yet on disk)
# }
entry-hint = { $state ->
    [committed] entrada { $index }, mandato { $term }: { $text } (efetivada)
    [synced] entrada { $index }, mandato { $term }: { $text } (ainda não efetivada)
   *[unsynced] entrada { $index }, mandato { $term }: { $text } (ainda não gravada em disco)
}

# doomed-entry-hint = { $state ->
#     [committed] entry { $index }, term { $term }: { $text } (committed, about to be overwritten)
#     [synced] entry { $index }, term { $term }: { $text } (not yet committed, about to be overwritten)
#    *[unsynced] entry { $index }, term { $term }: { $text } (not yet on disk, about to be overwritten)
# }
doomed-entry-hint = { $state ->
    [committed] entrada { $index }, mandato { $term }: { $text } (efetivada, prestes a ser sobrescrita)
    [synced] entrada { $index }, mandato { $term }: { $text } (ainda não efetivada, prestes a ser sobrescrita)
   *[unsynced] entrada { $index }, mandato { $term }: { $text } (ainda não gravada em disco, prestes a ser sobrescrita)
}

# first-of-term = (no-op)
first-of-term = (no-op)

# lease-grant = lease { $seconds } s
lease-grant = lease { $seconds } s

# alarm = alarm
alarm = alarme

# members = members
members = membros

# address = address
address = endereço

# catalogs = Catalogs
catalogs = Catálogos

# catalogs-note = number = revision on that node · – = not yet applied · ✕ = deleted
catalogs-note = número = revisão nesse nó · – = ainda não aplicada · ✕ = apagada

# contents = Data on each node
contents = Dados em cada nó

# no-keys = No keys yet. Try this in the console:
no-keys = Ainda não há chaves. Experimente no console:

# first-keys = first { GROUPED($count) } keys
first-keys = primeiras { GROUPED($count) } chaves

# key = key
key = chave

# value = value
value = valor

# revision = revision { $revision }
revision = revisão { $revision }

# missing = –
missing = –

# missing-hint = not yet applied on this node
missing-hint = ainda não aplicada neste nó

# deleted = ✕
deleted = ✕

# deleted-hint = deleted on this node
deleted-hint = apagada neste nó

# older-value-hint = This node still has the older value “{ $value }” from revision { $revision }
older-value-hint = Este nó ainda tem o valor anterior, “{ $value }”, da revisão { $revision }

# lease-hint = will be deleted when lease { $lease } expires
lease-hint = será apagada quando o lease { $lease } expirar

# standard-error = Standard error
standard-error = Saída de erro

# hide-lines = hide lines containing…
hide-lines = ocultar linhas com…

# all-hidden = The filter hides every line near this moment.
all-hidden = O filtro oculta todas as linhas próximas deste momento.

# nothing-printed = Your program has printed nothing here recently, not counting reports of its state.
nothing-printed = Seu programa não imprimiu nada aqui recentemente, sem contar os relatórios de estado.

# printed-times = ×{ GROUPED($count) }
printed-times = ×{ GROUPED($count) }

# printed-times-hint = printed several times in a row, most recently at the time shown
printed-times-hint = impressa várias vezes seguidas, a última no instante indicado

# drawer = Console and tools
drawer = Console e ferramentas

# story = Story
story = História

# lesson = Lesson
lesson = Lição

# task = Task
task = Tarefa

# story-about = See what your commands do.
story-about = Veja o que seus comandos fazem.

# lab-about = Add nodes, split the network or slow it down.
lab-about = Adicione nós, divida a rede ou deixe-a lenta.

# events-about = See what has happened, and go to any moment.
events-about = Veja o que houve e vá a qualquer momento.

# details-about = Inspect the data and the checked guarantees.
details-about = Examine os dados e as garantias verificadas.

# welcome = { $nodes ->
#     [one] This computer runs { $system }, and holds a catalog of which book is on which shelf.
#    *[other] These { SPELL($nodes) } computers run { $system }, and each keeps a copy of a catalog that says which book is on which shelf.
# }
welcome = { $nodes ->
    [1] Este computador executa o { $system } e guarda um catálogo que diz qual livro está em cada estante.
   *[other] Estes { SPELL($nodes) } computadores executam o { $system }, e cada um guarda uma cópia de um catálogo que diz qual livro está em cada estante.
}

# welcome-paper = { $nodes ->
#     [one] This computer holds a catalog of which book is on which shelf.
#    *[other] These { SPELL($nodes) } computers each keep a copy of a catalog that says which book is on which shelf.
# }
welcome-paper = { $nodes ->
    [1] Este computador guarda um catálogo que diz qual livro está em cada estante.
   *[other] Cada um destes { SPELL($nodes) } computadores guarda uma cópia de um catálogo que diz qual livro está em cada estante.
}

# welcome-raft = They keep the copies alike with Raft, a set of rules by which they elect a leader and follow its changes.
welcome-raft = Eles mantêm as cópias iguais com o Raft, um conjunto de regras para eleger um líder e seguir suas mudanças.

# welcome-zab = They keep the copies alike with Zab, a set of rules by which they elect a leader and follow its changes.
welcome-zab = Eles mantêm as cópias iguais com o Zab, um conjunto de regras para eleger um líder e seguir suas mudanças.

# welcome-redis = One of them, the primary, makes each change and passes it on to the others afterwards.
welcome-redis = Um deles, o primário, faz cada mudança e depois a repassa aos outros.

# welcome-one = It has the only copy, so nothing can take over if it fails.
welcome-one = Ele tem a única cópia, então ninguém pode assumir se ele cair.

# welcome-title = One catalog, many copies
welcome-title = Um catálogo, várias cópias

# welcome-briefly = etcd copies a catalog of books to each computer. Raft keeps these copies alike.
welcome-briefly = O etcd copia um catálogo de livros para cada máquina. O Raft mantém as cópias iguais.

# welcome-program = Each server runs your program on a simulated network.
welcome-program = Cada servidor executa o seu programa em uma rede simulada.
