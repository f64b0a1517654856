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

# refuse-for-log = { $voter } refuses { $candidate }, because its own log is more up-to-date.
refuse-for-log = { $voter } recusa { $candidate }, pois seu próprio log é mais atualizado.

# rival = { $node } also starts an election for term { $term }.
rival = { $node } também inicia uma eleição para o mandato { $term }.

# cut-off = The heartbeats no longer reach the majority, so the election timers on that side keep running.
cut-off = Os heartbeats já não chegam à maioria, então os temporizadores desse lado continuam correndo.

# collects = { $candidate } collects votes.
collects = { $candidate } reúne votos.

# collects-majority = { $candidate } collects votes. It needs a majority, { SPELL($count) } of { SPELL($of) }, counting its own.
collects-majority = { $candidate } reúne votos. Contando o próprio, precisa da maioria: { $count } de { $of }.

# retries = No candidate has won, so the elections go on in ever higher terms.
retries = Nenhum candidato venceu, então as eleições continuam em mandatos cada vez mais altos.

# stands-in-vain = { $node } cannot reach a majority, so it keeps starting elections in ever higher terms.
stands-in-vain = { $node } não alcança uma maioria, então continua iniciando eleições em mandatos cada vez mais altos.

# series = Each further write begins as soon as the last has succeeded, and takes the same course.
series = Cada nova escrita começa assim que a anterior dá certo, e segue o mesmo caminho.

# news = The client has its OK, while the news that { $entry } is committed is still on its way to the followers.
news = O cliente já tem seu OK, enquanto a notícia do commit de { $entry } ainda está a caminho dos seguidores.

# conflict = The logs conflict at index { $index }: { $node } has an entry from term { $term }, but { $leader } sends one from term { $other }.
conflict = Os logs divergem no índice { $index }: { $node } tem uma entrada do mandato { $term }, mas { $leader } envia uma do mandato { $other }.

# snapshot = { $leader } has discarded entries that { $node } needs, so it sends a snapshot instead.
snapshot = { $leader } descartou entradas de que { $node } precisa, então envia um snapshot no lugar delas.

# two-leaders = There are two leaders, { $old } and { $new }, but only { $new } reaches a majority and can commit.
two-leaders = Há dois líderes, { $old } e { $new }, mas só { $new } alcança uma maioria e pode efetivar.
