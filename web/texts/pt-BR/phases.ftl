# request = { $leader } receives { $entry } from a client and appends it.
request = { $leader } recebe { $entry } de um cliente e anexa a entrada.

# copies = { $leader } sends copies of { $entry } to its followers.
copies = { $leader } envia { $entry } em cópia aos seguidores.

# acknowledge = The followers acknowledge each copy that they store.
acknowledge = Os seguidores confirmam cada cópia que gravam.

# needs = { $leader } needs a majority, { SPELL($count) } of { SPELL($of) }.
needs = { $leader } precisa da maioria: { $count } de { $of }.

# success = With a majority, { $entry } is committed, and the client receives OK.
success = Com a maioria, o cluster efetiva { $entry }, e o cliente recebe OK.

# catalogs = Each follower that hears the news applies { $entry } to its catalog.
catalogs = Ao saber do commit, os seguidores aplicam { $entry } aos seus catálogos.

# no-heartbeats = The heartbeats have stopped.
no-heartbeats = Os heartbeats pararam.

# no-leader = There is no leader to send heartbeats.
no-leader = Não há líder para enviar heartbeats.

# random-wait = Each follower waits for a random time before it starts an election.
random-wait = Cada seguidor espera um tempo aleatório antes de iniciar uma eleição.

# wait = Each follower waits for its timer before it starts an election.
wait = Cada seguidor espera seu temporizador antes de iniciar uma eleição.

# vote = { $count ->
#     [one] { $nodes } votes for { $candidate }.
#    *[other] { $nodes } vote for { $candidate }.
# }
vote = { $count ->
    [one] { $nodes } vota em { $candidate }.
   *[other] { $nodes } votam em { $candidate }.
}

# refuse-for-log = { $count ->
#     [one] { $nodes } refuses { $candidate }, because its own log is more up-to-date.
#    *[other] { $nodes } refuse { $candidate }, because their own logs are more up-to-date.
# }
refuse-for-log = { $count ->
    [one] { $nodes } recusa { $candidate }, pois seu próprio log é mais atualizado.
   *[other] { $nodes } recusam { $candidate }, pois seus próprios logs são mais atualizados.
}

# rival = { $node } also starts an election for term { $term }.
rival = { $node } também inicia uma eleição para o mandato { $term }.

# cut-off = The heartbeats no longer reach the majority, so the election timers on that side keep running.
cut-off = Os heartbeats já não chegam à maioria, então os temporizadores desse lado continuam correndo.
