# details = Details
details = Detalhes

# watches = Watches
watches = Watches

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

# time = Time travel
time = Tempo e ramos
