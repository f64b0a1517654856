# request = { $leader } receives { $entry } from a client and appends it.
request = { $leader } recibe { $entry } de un cliente y añade la entrada.

# copies = { $leader } sends copies of { $entry } to its followers.
copies = { $leader } envía { $entry } en copia a sus seguidores.

# acknowledge = The followers acknowledge each copy that they store.
acknowledge = Los seguidores acusan recibo de cada copia que guardan.

# needs = { $leader } needs a majority, { SPELL($count) } of { SPELL($of) }.
needs = { $leader } necesita una mayoría: { $count } de { $of }.

# success = With a majority, { $entry } is committed, and the client receives OK.
success = Con una mayoría se confirma { $entry }, y el cliente recibe OK.

# catalogs = Each follower that hears the news applies { $entry } to its catalog.
catalogs = Al enterarse del commit, los seguidores aplican { $entry } a sus catálogos.

# no-heartbeats = The heartbeats have stopped.
no-heartbeats = Los latidos han cesado.

# no-leader = There is no leader to send heartbeats.
no-leader = No hay líder que envíe latidos.

# random-wait = Each follower waits for a random time before it starts an election.
random-wait = Cada seguidor espera un tiempo aleatorio antes de iniciar una elección.

# wait = Each follower waits for its timer before it starts an election.
wait = Cada seguidor espera a su temporizador antes de iniciar una elección.

# vote = { $count ->
#     [one] { $nodes } votes for { $candidate }.
#    *[other] { $nodes } vote for { $candidate }.
# }
vote = { $count ->
    [one] { $nodes } vota por { $candidate }.
   *[other] { $nodes } votan por { $candidate }.
}

# refuse-for-log = { $voter } refuses { $candidate }, because its own log is more up-to-date.
refuse-for-log = { $voter } rechaza a { $candidate }, porque su propio log está más al día.

# rival = { $node } also starts an election for term { $term }.
rival = { $node } también inicia una elección para el mandato { $term }.

# cut-off = The heartbeats no longer reach the majority, so the election timers on that side keep running.
cut-off = Los latidos ya no llegan a la mayoría, así que los temporizadores de ese lado siguen corriendo.

# collects = { $candidate } collects votes.
collects = { $candidate } reúne votos.

# collects-majority = { $candidate } collects votes. It needs a majority, { SPELL($count) } of { SPELL($of) }, counting its own.
collects-majority = { $candidate } reúne votos. Contando el suyo, necesita una mayoría: { $count } de { $of }.

# retries = No candidate has won, so the elections go on in ever higher terms.
retries = Ningún candidato ha ganado, así que las elecciones siguen en mandatos cada vez más altos.

# stands-in-vain = { $node } cannot reach a majority, so it keeps starting elections in ever higher terms.
stands-in-vain = { $node } no llega a una mayoría, así que sigue iniciando elecciones en mandatos cada vez más altos.

# series = Each further write begins as soon as the last has succeeded, and takes the same course.
series = Cada escritura siguiente empieza en cuanto la anterior tiene éxito, y sigue el mismo curso.

# news = The client has its OK, while the news that { $entry } is committed is still on its way to the followers.
news = El cliente ya tiene su OK, mientras la noticia de que se ha confirmado { $entry } aún viaja hacia los seguidores.

# conflict = The logs conflict at index { $index }: { $node } has an entry from term { $term }, but { $leader } sends one from term { $other }.
conflict = Los logs discrepan en el índice { $index }: { $node } tiene una entrada del mandato { $term }, pero { $leader } envía una del mandato { $other }.

# snapshot = { $leader } has discarded entries that { $node } needs, so it sends a snapshot instead.
snapshot = { $leader } ha descartado entradas que { $node } necesita, así que envía un snapshot en su lugar.

# two-leaders = There are two leaders, { $old } and { $new }, but only { $new } reaches a majority and can commit.
two-leaders = Hay dos líderes, { $old } y { $new }, pero solo { $new } llega a una mayoría y puede confirmar.
