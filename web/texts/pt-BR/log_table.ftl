# title = Table of logs
title = Tabela de logs

# heading = What can happen from here?
heading = O que pode acontecer agora?

# edit = Edit the logs
edit = Editar os logs

# back = Back to the table
back = Voltar à tabela

# hint = Each digit is an entry's term. You can also paste a table.
hint = Cada dígito é o mandato de uma entrada. Você também pode colar uma tabela.

# stale = The grid shows the last table that could be read.
stale = A grade mostra a última tabela que pôde ser lida.

# examples = Examples
examples = Exemplos

# random = Random
random = Sortear

# undo = Undo
undo = Desfazer

# add-node = Add a node
add-node = Adicionar nó

# start = Start the cluster here
start = Iniciar o cluster aqui

# no-start = No cluster can start from impossible logs.
no-start = Nenhum cluster pode partir de logs impossíveis.

# variants = Variants
variants = Variantes

# no-op = A new leader appends a no-op entry
no-op = Um novo líder anexa uma entrada no-op

# fast-back-up = The leader goes back by whole terms
fast-back-up = O líder recua mandatos inteiros

# append = Append an entry to the log of { $node }
append = Anexar uma entrada ao log de { $node }

# settings = Settings of { $node }
settings = Ajustes de { $node }

# entry = Entry { $index } of term { $term } on { $node }
entry = Entrada { $index } do mandato { $term } em { $node }

# term = Term
term = Mandato

# delete = Delete
delete = Apagar

# leads = leader
leads = líder

# down = down
down = fora do ar

# unknown = unknown log
unknown = log desconhecido

# nobody = nobody
nobody = ninguém

# first-index = First index
first-index = Primeiro índice

# remove-node = Remove the node
remove-node = Remover o nó

# from-paper = Figure { $figure } of the Raft paper
from-paper = Figura { $figure } do artigo do Raft

# example-majority = A majority is not enough
example-majority = A maioria não basta

# example-longest = The longest log loses
example-longest = O log mais longo perde

# example-two-leaders = Lost only after several elections
example-two-leaders = Perdida só após várias eleições

# example-impossible = Impossible logs
example-impossible = Logs impossíveis

# example-unknown = Two logs are unknown
example-unknown = Dois logs desconhecidos

# reach = Can Raft reach these logs?
reach = O Raft pode chegar a estes logs?

# reached = { $elections ->
#     [0] Yes, without any election.
#     [one] Yes, with one election.
#    *[other] Yes, with { SPELL($elections) } elections.
# }
reached = { $elections ->
    [0] Sim, sem nenhuma eleição.
    [1] Sim, com uma eleição.
    [2] Sim, com duas eleições.
   *[other] Sim, com { SPELL($elections) } eleições.
}

# unshown = { $count ->
#     [one] This history needs a leader in term { $terms }, which the table does not show.
#    *[other] This history needs leaders in terms { $terms }, which the table does not show.
# }
unshown = { $count ->
    [1] Este histórico exige um líder no mandato { $terms }, que a tabela não mostra.
   *[other] Este histórico exige líderes nos mandatos { $terms }, que a tabela não mostra.
}

# violated = No: { $property } (§{ $section }).
violated = Não: { $property } (§{ $section }).

# assumed = Taken as given: { $facts }
assumed = Premissas: { $facts }

# no-history = No history was found.
no-history = Nenhum histórico foi encontrado.

# possible = Raft *can* reach these logs.
possible = O Raft *pode* chegar a estes logs.

# impossible = Raft can *never* reach these logs.
impossible = O Raft *nunca* pode chegar a estes logs.

# pointless = There is no answer for impossible logs.
pointless = Não há resposta para logs impossíveis.

# leaders = Who can become leader?
leaders = Quem pode se tornar líder?

# winners = { $nodes }.
winners = { $nodes }.

# no-winner = Nobody.
no-winner = Ninguém.

# perhaps-winners = For { $nodes }, it may depend on the unknown logs.
perhaps-winners = Para { $nodes }, pode depender dos logs desconhecidos.

# verdict = { $verdict ->
#     [yes] yes
#     [no] no
#    *[unknown] perhaps
# }
verdict = { $verdict ->
    [yes] sim
    [no] não
   *[unknown] talvez
}

# voters = { $nodes } would vote for it
voters = teria o voto de { $nodes }

# few-voters = only { $nodes } would vote for it
few-voters = só teria o voto de { $nodes }

# no-voters = nobody else would vote for it
no-voters = ninguém mais votaria nele

# open-voters = it may depend on the unknown logs
open-voters = pode depender dos logs desconhecidos

# can-win = { $verdict ->
#     [yes] { $node } *can* become leader.
#     [no] { $node } *cannot* become leader.
#    *[unknown] Whether { $node } can become leader may depend on the unknown logs.
# }
can-win = { $verdict ->
    [yes] { $node } *pode* se tornar líder.
    [no] { $node } *não pode* se tornar líder.
   *[unknown] Pode depender dos logs desconhecidos se { $node } pode se tornar líder.
}

# longest-loses = { $node } has the longest log, and yet it *cannot* become leader.
longest-loses = { $node } tem o log mais longo e, mesmo assim, *não pode* se tornar líder.

# survival = What is certain to survive if all nodes restart?
survival = O que sobrevive com certeza se todos os nós reiniciarem?

# safe = { $count ->
#     [0] None of these entries.
#     [one] Entry { $first }.
#     [2] Entries { $first } and { $last }.
#    *[other] Entries { $first } to { $last }.
# }
safe = { $count ->
    [0] Nenhuma destas entradas.
    [1] A entrada { $first }.
   *[other] As entradas { $first } a { $last }.
}

# none-known = No entry is known to be certain.
none-known = Não se sabe de nenhuma entrada que seja garantida.

# fate = { $fate ->
#     [certain] certain to survive
#     [doomed] must go
#     [depends] depends on the next leaders
#    *[unknown] undecided
# }
fate = { $fate ->
    [certain] sobrevive com certeza
    [doomed] será perdida
    [depends] depende dos próximos líderes
   *[unknown] em aberto
}

# ask-entry = Click any entry to ask about it.
ask-entry = Clique em uma entrada para perguntar sobre ela.

# loss = Can entry { $index } of term { $term } be lost?
loss = A entrada { $index } do mandato { $term } pode se perder?

# loss-answer = { $fate ->
#     [certain] No, every future leader has it.
#     [doomed] Yes, it can never be committed.
#     [depends] Yes, depending on the next leaders.
#    *[unknown] Undecided, since some logs are unknown.
# }
loss-answer = { $fate ->
    [certain] Não, todo líder futuro a terá.
    [doomed] Sim, ela nunca poderá ser efetivada.
    [depends] Sim, dependendo dos próximos líderes.
   *[unknown] Fica em aberto, pois há logs desconhecidos.
}

# entry-fate = { $fate ->
#     [certain] *Entry { $index } of term { $term }* is certain to survive.
#     [doomed] *Entry { $index } of term { $term }* can never be committed.
#     [depends] *Entry { $index } of term { $term }* can survive or be lost, depending on the next leaders.
#    *[unknown] The fate of *entry { $index } of term { $term }* is undecided, since some logs are unknown.
# }
entry-fate = { $fate ->
    [certain] A *entrada { $index } do mandato { $term }* sobrevive com certeza.
    [doomed] A *entrada { $index } do mandato { $term }* nunca poderá ser efetivada.
    [depends] A *entrada { $index } do mandato { $term }* pode sobreviver ou se perder, dependendo dos próximos líderes.
   *[unknown] O destino da *entrada { $index } do mandato { $term }* fica em aberto, pois há logs desconhecidos.
}

# majority-loses = *Entry { $index } of term { $term }* is on { SPELL($holders) } of { SPELL($nodes) } nodes, and it can still be lost.
majority-loses = A *entrada { $index } do mandato { $term }* está em { SPELL($holders) } dos { SPELL($nodes) } nós e ainda pode se perder.

# repair = How does { $leader } repair the other logs?
repair = Como { $leader } repara os outros logs?

# probes = Each pair is the prevLogIndex and prevLogTerm of a request.
probes = Cada par é o prevLogIndex e o prevLogTerm de uma requisição.

# repaired = { $count ->
#     [0] { $node } accepts { $accepted } and ends with { $log }.
#    *[other] { $node } refuses { $refused }, accepts { $accepted } and ends with { $log }.
# }
repaired = { $count ->
    [0] { $node } aceita { $accepted } e termina com { $log }.
   *[other] { $node } recusa { $refused }, aceita { $accepted } e termina com { $log }.
}

# backs-up = Its nextIndex goes { $plain }, or { $fast } with the fast back-up.
backs-up = Seu nextIndex passa por { $plain }, ou por { $fast } com o recuo rápido.

# show-how = Show how
show-how = Ver como

# show-loss = Show the loss
show-loss = Ver a perda

# show-survival = Show it surviving
show-survival = Ver como sobrevive

# how-reached = How these logs can arise
how-reached = Como estes logs podem surgir

# how-elected = How { $node } can become leader
how-elected = Como { $node } pode se tornar líder

# how-lost = How entry { $index } of term { $term } can be lost
how-lost = Como a entrada { $index } do mandato { $term } pode se perder

# how-kept = How entry { $index } of term { $term } survives
how-kept = Como a entrada { $index } do mandato { $term } sobrevive

# play = Play it on the nodes
play = Reproduzir nos nós

# elected = { $count ->
#     [0] { $leader } wins term { $term } with its own vote.
#     [one] { $leader } wins term { $term } with the vote of { $voters }.
#    *[other] { $leader } wins term { $term } with the votes of { $voters }.
# }
elected = { $count ->
    [0] { $leader } vence no mandato { $term } com o próprio voto.
    [1] { $leader } vence no mandato { $term } com o voto de { $voters }.
   *[other] { $leader } vence no mandato { $term } com os votos de { $voters }.
}

# appends = { $count ->
#     [one] { $leader } appends an entry.
#    *[other] { $leader } appends { SPELL($count) } entries.
# }
appends = { $count ->
    [1] { $leader } anexa uma entrada.
    [2] { $leader } anexa duas entradas.
   *[other] { $leader } anexa { SPELL($count) } entradas.
}

# replicates = The leader's log reaches { $nodes }.
replicates = O log do líder chega a { $nodes }.

# replicates-part = Only a part of the leader's log reaches { $nodes }.
replicates-part = Só uma parte do log do líder chega a { $nodes }.

# lost = No log has the entry any more.
lost = Nenhum log tem mais a entrada.

# kept = Every log now has the entry.
kept = Agora todos os logs têm a entrada.

# restarts = This begins with a restart of { $nodes }.
restarts = Tudo começa com um reinício de { $nodes }.

# round = Term { $term }
round = Mandato { $term }

# cover = Cover the answers
cover = Ocultar as respostas

# reveal = Reveal
reveal = Revelar

# reveal-all = Reveal all answers
reveal-all = Revelar as respostas

# ask-class = Ask the class
ask-class = Perguntar à turma

# vote-headline = Each row is the log of a node, and each number is the term of an entry.
vote-headline = Cada linha é o log de um nó, e cada número é o mandato de uma entrada.

# yes = Yes
yes = Sim

# no = No
no = Não

# not-length = Voters compare the terms of the last entries first, and the lengths only if those are equal.
not-length = Os votantes comparam primeiro os mandatos das últimas entradas e, só se forem iguais, os comprimentos.

# not-best = A candidate's log must be at least as up-to-date as those of a majority, not of all nodes.
not-best = O log de um candidato deve estar pelo menos tão atualizado quanto os de uma maioria, e não os de todos os nós.

# not-majority = An entry on a majority is not safe as long as a node without it can win an election.
not-majority = Uma entrada que está em uma maioria não está segura enquanto um nó sem ela puder vencer uma eleição.

# not-everywhere = An entry can be safe although some nodes lack it.
not-everywhere = Uma entrada pode estar segura mesmo faltando em alguns nós.

# why-safe = An entry is certain to survive if every future leader must have it.
why-safe = Uma entrada sobrevive com certeza se todo líder futuro precisa tê-la.

# commit = What may { $leader } commit with these replicas?
commit = O que { $leader } pode efetivar com estas réplicas?

# backs-up-alike = Its nextIndex goes { $plain }, even with the fast back-up.
backs-up-alike = Seu nextIndex passa por { $plain }, mesmo com o recuo rápido.

# one-entry = One entry per AppendEntries
one-entry = Uma entrada por AppendEntries

# manual = Nodes act only when told to
manual = Os nós só agem sob comando

# reached-exactly = Yes, and the nodes have played a history that ends in this table.
reached-exactly = Sim, e os nós reproduziram um histórico que termina nesta tabela.

# ranking = Whose log is more up-to-date?
ranking = Qual log está mais atualizado?

# why = Why?
why = Por quê?

# acknowledgements = Whose acknowledgements count?
acknowledgements = Quais confirmações contam?

# applications = What may be applied next?
applications = O que pode ser aplicado a seguir?

# commit-known = What may { $leader } commit with this matchIndex?
commit-known = O que { $leader } pode efetivar com este matchIndex?

# majority = { $votes } of { $members }
majority = { $votes } de { $members }

# majorities = votes: { $counts }
majorities = votos: { $counts }

# outside = not a member of { $members }
outside = não é membro de { $members }

# candidate = candidate
candidate = candidato

# initial-member = initial member
initial-member = membro inicial

# snapshot = snapshot
snapshot = snapshot

# configuration = Configuration
configuration = Configuração

# configured = entry { $index } is { $members }
configured = a entrada { $index } é { $members }

# open-fate = The fate of this entry is undecided.
open-fate = O destino desta entrada fica em aberto.

# example-joint = Two majorities
example-joint = Duas maiorias

# example-snapshot = The needed entries are compacted
example-snapshot = As entradas necessárias foram compactadas

# example-match = What the leader knows
example-match = O que o líder sabe

# more = More
more = Mais

# own-configuration = Each node counts by the latest configuration in its own log. A joint one needs a majority of the old members and of the new ones, and a node that has never been a member does not stand.
own-configuration = Cada nó conta pela última configuração do próprio log. Uma conjunta exige maioria dos membros antigos e dos novos, e quem nunca foi membro não se candidata.
