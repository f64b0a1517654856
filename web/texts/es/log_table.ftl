# title = Table of logs
title = Tabla de logs

# heading = What can happen from here?
heading = ¿Qué puede pasar desde aquí?

# edit = Edit the logs
edit = Editar los logs

# back = Back to the table
back = Volver a la tabla

# hint = Each digit is an entry's term. You can also paste a table.
hint = Cada dígito es el mandato de una entrada. También puedes pegar una tabla.

# stale = The grid shows the last table that could be read.
stale = La cuadrícula muestra la última tabla que se pudo leer.

# examples = Examples
examples = Ejemplos

# random = Random
random = Al azar

# undo = Undo
undo = Deshacer

# add-node = Add a node
add-node = Añadir nodo

# start = Start the cluster here
start = Iniciar el clúster aquí

# no-start = No cluster can start from impossible logs.
no-start = Ningún clúster puede partir de logs imposibles.

# variants = Variants
variants = Variantes

# no-op = A new leader appends a no-op entry
no-op = Un líder nuevo añade una entrada no-op

# fast-back-up = The leader goes back by whole terms
fast-back-up = El líder retrocede mandatos enteros

# append = Append an entry to the log of { $node }
append = Añadir una entrada al log de { $node }

# settings = Settings of { $node }
settings = Ajustes de { $node }

# entry = Entry { $index } of term { $term } on { $node }
entry = Entrada { $index } del mandato { $term } en { $node }

# term = Term
term = Mandato

# delete = Delete
delete = Borrar

# leads = leader
leads = líder

# down = down
down = caído

# unknown = unknown log
unknown = log desconocido

# nobody = nobody
nobody = nadie

# first-index = First index
first-index = Primer índice

# remove-node = Remove the node
remove-node = Quitar el nodo

# from-paper = Figure { $figure } of the Raft paper
from-paper = Figura { $figure } del artículo de Raft

# example-majority = A majority is not enough
example-majority = No basta con una mayoría

# example-longest = The longest log loses
example-longest = El log más largo pierde

# example-two-leaders = Lost only after several elections
example-two-leaders = Solo se pierde tras varias elecciones

# example-impossible = Impossible logs
example-impossible = Logs imposibles

# example-unknown = Two logs are unknown
example-unknown = Dos logs desconocidos

# reach = Can Raft reach these logs?
reach = ¿Puede Raft llegar a estos logs?

# reached = { $elections ->
#     [0] Yes, without any election.
#     [one] Yes, with one election.
#    *[other] Yes, with { SPELL($elections) } elections.
# }
reached = { $elections ->
    [0] Sí, sin ninguna elección.
    [one] Sí, con una elección.
   *[other] Sí, con { SPELL($elections) } elecciones.
}

# unshown = { $count ->
#     [one] This history needs a leader in term { $terms }, which the table does not show.
#    *[other] This history needs leaders in terms { $terms }, which the table does not show.
# }
unshown = { $count ->
    [one] Esta historia requiere un líder en el mandato { $terms }, que la tabla no muestra.
   *[other] Esta historia requiere líderes en los mandatos { $terms }, que la tabla no muestra.
}

# violated = No: { $property } (§{ $section }).
violated = No: { $property } (§{ $section }).

# assumed = Taken as given: { $facts }
assumed = Se da por supuesto: { $facts }

# no-history = No history was found.
no-history = No se encontró ninguna historia.

# possible = Raft *can* reach these logs.
possible = Raft *puede* llegar a estos logs.

# impossible = Raft can *never* reach these logs.
impossible = Raft *nunca* puede llegar a estos logs.

# pointless = There is no answer for impossible logs.
pointless = No hay respuesta para logs imposibles.

# leaders = Who can become leader?
leaders = ¿Quién puede ser líder?

# winners = { $nodes }.
winners = { $nodes }.

# no-winner = Nobody.
no-winner = Nadie.

# perhaps-winners = For { $nodes }, it may depend on the unknown logs.
perhaps-winners = Para { $nodes }, puede depender de los logs desconocidos.

# verdict = { $verdict ->
#     [yes] yes
#     [no] no
#    *[unknown] perhaps
# }
verdict = { $verdict ->
    [yes] sí
    [no] no
   *[unknown] quizá
}

# voters = { $nodes } would vote for it
voters = tendría el voto de { $nodes }

# few-voters = only { $nodes } would vote for it
few-voters = solo tendría el voto de { $nodes }

# no-voters = nobody else would vote for it
no-voters = nadie más le daría su voto

# open-voters = it may depend on the unknown logs
open-voters = puede depender de los logs desconocidos

# can-win = { $verdict ->
#     [yes] { $node } *can* become leader.
#     [no] { $node } *cannot* become leader.
#    *[unknown] Whether { $node } can become leader may depend on the unknown logs.
# }
can-win = { $verdict ->
    [yes] { $node } *puede* llegar a ser líder.
    [no] { $node } *no puede* llegar a ser líder.
   *[unknown] Que { $node } pueda llegar a ser líder puede depender de los logs desconocidos.
}

# longest-loses = { $node } has the longest log, and yet it *cannot* become leader.
longest-loses = { $node } tiene el log más largo y, aun así, *no puede* llegar a ser líder.

# survival = What is certain to survive if all nodes restart?
survival = ¿Qué sobrevive con certeza si todos los nodos se reinician?

# safe = { $count ->
#     [0] None of these entries.
#     [one] Entry { $first }.
#     [2] Entries { $first } and { $last }.
#    *[other] Entries { $first } to { $last }.
# }
safe = { $count ->
    [0] Ninguna de estas entradas.
    [one] La entrada { $first }.
   *[other] Las entradas { $first } a { $last }.
}

# none-known = No entry is known to be certain.
none-known = De ninguna entrada se sabe que sea segura.

# fate = { $fate ->
#     [certain] certain to survive
#     [doomed] must go
#     [depends] depends on the next leaders
#    *[unknown] undecided
# }
fate = { $fate ->
    [certain] sobrevive con certeza
    [doomed] se perderá
    [depends] depende de los próximos líderes
   *[unknown] sin determinar
}

# ask-entry = Click any entry to ask about it.
ask-entry = Haz clic en una entrada para preguntar por ella.

# loss = Can entry { $index } of term { $term } be lost?
loss = ¿Puede perderse la entrada { $index } del mandato { $term }?

# loss-answer = { $fate ->
#     [certain] No, every future leader has it.
#     [doomed] Yes, it can never be committed.
#     [depends] Yes, depending on the next leaders.
#    *[unknown] Undecided, since some logs are unknown.
# }
loss-answer = { $fate ->
    [certain] No, todo líder futuro la tendrá.
    [doomed] Sí, nunca podrá confirmarse.
    [depends] Sí, según los próximos líderes.
   *[unknown] No se sabe, pues hay logs desconocidos.
}

# entry-fate = { $fate ->
#     [certain] *Entry { $index } of term { $term }* is certain to survive.
#     [doomed] *Entry { $index } of term { $term }* can never be committed.
#     [depends] *Entry { $index } of term { $term }* can survive or be lost, depending on the next leaders.
#    *[unknown] The fate of *entry { $index } of term { $term }* is undecided, since some logs are unknown.
# }
entry-fate = { $fate ->
    [certain] La *entrada { $index } del mandato { $term }* sobrevive con certeza.
    [doomed] La *entrada { $index } del mandato { $term }* nunca podrá confirmarse.
    [depends] La *entrada { $index } del mandato { $term }* puede sobrevivir o perderse, según los próximos líderes.
   *[unknown] No se sabe qué será de la *entrada { $index } del mandato { $term }*, pues hay logs desconocidos.
}

# majority-loses = *Entry { $index } of term { $term }* is on { SPELL($holders) } of { SPELL($nodes) } nodes, and it can still be lost.
majority-loses = La *entrada { $index } del mandato { $term }* está en { SPELL($holders) } de { SPELL($nodes) } nodos y aun así puede perderse.

# repair = How does { $leader } repair the other logs?
repair = ¿Cómo repara { $leader } los demás logs?

# probes = Each pair is the prevLogIndex and prevLogTerm of a request.
probes = Cada par es el prevLogIndex y el prevLogTerm de una petición.

# repaired = { $count ->
#     [0] { $node } accepts { $accepted } and ends with { $log }.
#    *[other] { $node } refuses { $refused }, accepts { $accepted } and ends with { $log }.
# }
repaired = { $count ->
    [0] { $node } acepta { $accepted } y termina con { $log }.
   *[other] { $node } rechaza { $refused }, acepta { $accepted } y termina con { $log }.
}

# backs-up = Its nextIndex goes { $plain }, or { $fast } with the fast back-up.
backs-up = Su nextIndex pasa por { $plain }, o por { $fast } con el retroceso rápido.

# show-how = Show how
show-how = Ver cómo

# show-loss = Show the loss
show-loss = Ver la pérdida

# show-survival = Show it surviving
show-survival = Ver cómo sobrevive

# how-reached = How these logs can arise
how-reached = Cómo pueden surgir estos logs

# how-elected = How { $node } can become leader
how-elected = Cómo puede { $node } llegar a ser líder

# how-lost = How entry { $index } of term { $term } can be lost
how-lost = Cómo puede perderse la entrada { $index } del mandato { $term }

# how-kept = How entry { $index } of term { $term } survives
how-kept = Cómo sobrevive la entrada { $index } del mandato { $term }

# play = Play it on the nodes
play = Reproducir en los nodos

# elected = { $count ->
#     [0] { $leader } wins term { $term } with its own vote.
#     [one] { $leader } wins term { $term } with the vote of { $voters }.
#    *[other] { $leader } wins term { $term } with the votes of { $voters }.
# }
elected = { $count ->
    [0] { $leader } gana el mandato { $term } con su propio voto.
    [one] { $leader } gana el mandato { $term } con el voto de { $voters }.
   *[other] { $leader } gana el mandato { $term } con los votos de { $voters }.
}

# appends = { $count ->
#     [one] { $leader } appends an entry.
#    *[other] { $leader } appends { SPELL($count) } entries.
# }
appends = { $count ->
    [one] { $leader } añade una entrada.
   *[other] { $leader } añade { SPELL($count) } entradas.
}

# replicates = The leader's log reaches { $nodes }.
replicates = El log del líder llega a { $nodes }.

# replicates-part = Only a part of the leader's log reaches { $nodes }.
replicates-part = Solo una parte del log del líder llega a { $nodes }.

# lost = No log has the entry any more.
lost = Ya ningún log tiene la entrada.

# kept = Every log now has the entry.
kept = Ahora todos los logs tienen la entrada.

# restarts = This begins with a restart of { $nodes }.
restarts = Todo empieza con un reinicio de { $nodes }.

# round = Term { $term }
round = Mandato { $term }

# cover = Cover the answers
cover = Tapar las respuestas

# reveal = Reveal
reveal = Revelar

# reveal-all = Reveal all answers
reveal-all = Revelar las respuestas

# ask-class = Ask the class
ask-class = Preguntar a la clase

# vote-headline = Each row is the log of a node, and each number is the term of an entry.
vote-headline = Cada fila es el log de un nodo, y cada número, el mandato de una entrada.

# yes = Yes
yes = Sí

# no = No
no = No

# not-length = Voters compare the terms of the last entries first, and the lengths only if those are equal.
not-length = Los votantes comparan primero los mandatos de las últimas entradas y, solo si son iguales, las longitudes.

# not-best = A candidate's log must be at least as up-to-date as those of a majority, not of all nodes.
not-best = El log de un candidato debe estar al menos tan actualizado como los de una mayoría, no como los de todos.

# not-majority = An entry on a majority is not safe as long as a node without it can win an election.
not-majority = Una entrada que está en una mayoría no está a salvo mientras un nodo sin ella pueda ganar una elección.

# not-everywhere = An entry can be safe although some nodes lack it.
not-everywhere = Una entrada puede estar a salvo aunque falte en algunos nodos.

# why-safe = An entry is certain to survive if every future leader must have it.
why-safe = Una entrada sobrevive con certeza si todo líder futuro ha de tenerla.

# commit = What may { $leader } commit with these replicas?
commit = ¿Qué puede confirmar { $leader } con estas réplicas?

# backs-up-alike = Its nextIndex goes { $plain }, even with the fast back-up.
backs-up-alike = Su nextIndex pasa por { $plain }, incluso con el retroceso rápido.

# one-entry = One entry per AppendEntries
one-entry = Una entrada por AppendEntries

# manual = Nodes act only when told to
manual = Los nodos solo actúan si se les ordena

# reached-exactly = Yes, and the nodes have played a history that ends in this table.
reached-exactly = Sí, y los nodos han reproducido una historia que termina en esta tabla.

# ranking = Whose log is more up-to-date?
ranking = ¿Qué log está más actualizado?

# why = Why?
why = ¿Por qué?

# acknowledgements = Whose acknowledgements count?
acknowledgements = ¿Qué acuses de recibo cuentan?

# applications = What may be applied next?
applications = ¿Qué se puede aplicar ahora?

# commit-known = What may { $leader } commit with this matchIndex?
commit-known = ¿Qué puede confirmar { $leader } con este matchIndex?

# majority = { $votes } of { $members }
majority = { $votes } de { $members }

# majorities = votes: { $counts }
majorities = votos: { $counts }

# outside = not a member of { $members }
outside = no es miembro de { $members }

# candidate = candidate
candidate = candidato

# initial-member = initial member
initial-member = miembro inicial

# snapshot = snapshot
snapshot = snapshot

# configuration = Configuration
configuration = Configuración

# configured = entry { $index } is { $members }
configured = la entrada { $index } es { $members }

# open-fate = The fate of this entry is undecided.
open-fate = El destino de esta entrada queda sin decidir.

# example-joint = Two majorities
example-joint = Dos mayorías

# example-snapshot = The needed entries are compacted
example-snapshot = Las entradas necesarias están compactadas

# example-match = What the leader knows
example-match = Lo que sabe el líder

# more = More
more = Más

# own-configuration = Each node counts by the latest configuration in its own log. A joint one needs a majority of the old members and of the new ones, and a node that has never been a member does not stand.
own-configuration = Cada nodo cuenta según la última configuración de su propio log. Una conjunta exige mayoría de los miembros antiguos y de los nuevos, y quien nunca fue miembro no se presenta.
