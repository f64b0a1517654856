# title = The outcome
title = O resultado

# skip = Skip to the outcome
skip = Pular para o resultado

# skip-key = outcome
skip-key = resultado

# leads-all = { $leader } still leads, and reaches every voter.
leads-all = { $leader } continua liderando e alcança todos os votantes.

# leads-most = { $leader } still leads and can commit, because { SPELL($count) } of { SPELL($of) } voters are a quorum.
leads-most = { $leader } continua liderando e pode efetivar, pois { $count } de { $of } votantes formam um quórum.

# survived-one = The committed write, { $entry }, survived.
survived-one = A escrita efetivada, { $entry }, sobreviveu.

# survived-two = Both committed writes survived.
survived-two = As duas escritas efetivadas sobreviveram.

# survived-many = All { SPELL($count) } committed writes survived.
survived-many = Todas as { $count } escritas efetivadas sobreviveram.

# survived-all = Every committed write survived.
survived-all = Todas as escritas efetivadas sobreviveram.

# unreached = { $leader } cannot reach { $nodes }, but it still has a quorum and can commit.
unreached = { $leader } não alcança { $nodes }, mas ainda tem quórum e pode efetivar.

# caught-up = { $leader } has brought { $nodes } up to date.
caught-up = { $leader } atualizou { $nodes }.

# nothing-discarded = No entry had to be discarded.
nothing-discarded = Nenhuma entrada precisou ser descartada.

# too-few = With { $count } of { $of } voters running, nothing can be committed, because a quorum needs { SPELL($missing) } more.
too-few = Com { $count } de { $of } votantes ativos, nada pode ser efetivado, pois o quórum exige mais { $missing }.

# divided = No side has a quorum, so no write can be committed until a majority is connected again.
divided = Nenhum lado tem quórum, então nada é efetivado até que uma maioria volte a se conectar.

# unstable = In { $time }, { SPELL($terms) } elections brought no lasting leader.
unstable = Em { $time }, { $terms } eleições não produziram um líder duradouro.

# needs-links = Nodes that cannot reach each other keep competing, so healing the network would help.
needs-links = Nós que não se alcançam continuam competindo, então reparar a rede ajudaria.

# needs-timing = Raft needs random timeouts that are long enough for heartbeats and votes to get through.
needs-timing = O Raft precisa de timeouts aleatórios e longos o bastante para que heartbeats e votos cheguem.

# unsettled = After { $time }, the cluster had not come to rest. Restoring its nodes, links and timing may help.
unsettled = Após { $time }, o cluster não havia se estabilizado. Restaurar nós, links e tempos pode ajudar.

# members = The membership change is committed, so a quorum is now { SPELL($needed) } of { SPELL($of) }.
members = A mudança de membros foi efetivada, e o quórum agora é { $needed } de { $of }.

# learners = It does not count { $nodes }, because learners have no vote.
learners = Ele não conta { $nodes }, pois aprendizes não votam.

# unhealthy = etcd refuses the membership change, because it first wants enough voters to have been connected for five seconds.
unhealthy = O etcd recusa a mudança de membros, pois antes exige que votantes suficientes estejam conectados há cinco segundos.

# each-of = each of { $entries }
each-of = cada uma das entradas { $entries }

# each-of-many = each of { SPELL($count) } writes
each-of-many = cada uma de { $count } escritas

# committed = { CAPITAL($entry) } is committed, because a majority has stored it.
committed = O cluster efetivou { $entry }, pois uma maioria gravou a entrada.

# inherited = { CAPITAL($entry) } is committed, because { $leader } had it when it was elected and then committed an entry of its own term.
inherited = O cluster efetivou { $entry }, pois { $leader } tinha a entrada ao ser eleito e depois efetivou uma do próprio mandato.

# repeated = { CAPITAL($entry) } is committed, because it was requested again.
repeated = O cluster efetivou { $entry }, pois a requisição foi repetida.

# overruled = { CAPITAL($entry) } is lost, because a conflicting entry was committed instead.
overruled = O cluster perdeu { $entry }, pois uma entrada conflitante foi efetivada em seu lugar.

# discarded = { CAPITAL($entry) } is lost: it was never committed, and { $nodes } discarded it.
discarded = O cluster perdeu { $entry }: a entrada nunca foi efetivada e foi descartada em { $nodes }.

# vanished = { CAPITAL($entry) } is lost, because no log has it.
vanished = O cluster perdeu { $entry }, que não está em nenhum log.

# sent-to-crashed = { CAPITAL($entry) } is lost: it was sent to { $node }, which is down, and no log has it.
sent-to-crashed = O cluster perdeu { $entry }: o destinatário { $node } está fora do ar, e nenhum log tem a entrada.

# awaits-entry = { CAPITAL($entry) } is undecided until { $leader } commits an entry of its own term.
awaits-entry = { CAPITAL($entry) } fica em aberto até que { $leader } efetive uma entrada do seu mandato.

# doomed = { CAPITAL($entry) } is undecided, but { $leader } lacks it, so its next commit would rule it out.
doomed = { CAPITAL($entry) } está em aberto, mas falta em { $leader } e se perderia com seu próximo commit.

# awaits-quorum = { CAPITAL($entry) } is undecided: it is on { $nodes }, and survives if the next leader to commit has it.
awaits-quorum = { CAPITAL($entry) } está em aberto em { $nodes }, e sobrevive se o próximo líder a efetivar tiver a entrada.

# under-way = { CAPITAL($entry) } is undecided, because it may still reach a leader.
under-way = { CAPITAL($entry) } está em aberto, pois ainda pode chegar a um líder.

# untold = Its client cannot know that it succeeded.
untold = Seu cliente não tem como saber que deu certo.

# current = That is the latest committed value.
current = Esse é o último valor efetivado.

# unanswered = The read at { $node } failed rather than risk a stale value.
unanswered = A leitura em { $node } falhou em vez de arriscar um valor obsoleto.

# unanswered-down = The read failed because { $node } was unavailable, so its client has to ask another node.
unanswered-down = A leitura falhou porque { $node } estava indisponível, e seu cliente precisa consultar outro nó.

# duplicate = the duplicate of { $from }'s { $kind }
duplicate = a mensagem duplicada de { $from } ({ $kind })

# delayed = { $from }'s delayed { $kind }
delayed = a mensagem atrasada de { $from } ({ $kind })

# acknowledgement = acknowledgement
acknowledgement = confirmação

# vote = vote
vote = voto

# message-lost = { CAPITAL($message) } never reached { $to }.
message-lost = { CAPITAL($message) } nunca chegou a { $to }.

# message-idle = { CAPITAL($message) } has reached { $to }, and changed nothing.
message-idle = { CAPITAL($message) } chegou a { $to } e não mudou nada.

# message-counted = { CAPITAL($message) } has reached { $to }, which counts each node only once.
message-counted = { CAPITAL($message) } chegou a { $to }, que conta cada nó só uma vez.

# message-handled = { $to } handled { $message } like any other.
message-handled = { $to } tratou { $message } como qualquer outra.

# held = { $from }'s { $kind } to { $to } is still being held.
held = A mensagem de { $from } para { $to } ({ $kind }) continua retida.

# resent = { $leader } sent { $nodes } again what had been dropped.
resent = { $leader } reenviou a { $nodes } o que havia sido descartado.

# dropped = The cluster has carried on without what was dropped.
dropped = O cluster seguiu adiante sem o que foi descartado.

# majority = Only the side with { $nodes } can commit.
majority = Só o lado de { $nodes } pode efetivar.

# minority = Without a quorum, { $nodes } can win no election.
minority = Sem quórum, toda eleição de { $nodes } fracassa.

# elections = That took { SPELL($count) } elections.
elections = Foram necessárias { $count } eleições.

# unaware = { $node } still believes that it leads.
unaware = { $node } ainda acredita que lidera.

# snapshot = It sent a snapshot in place of the entries that it had discarded.
snapshot = Ele enviou um snapshot no lugar das entradas que já havia descartado.

# all-committed = { CAPITAL($entries) } are committed, because a majority has stored them.
all-committed = O cluster efetivou { $entries }, pois uma maioria gravou as entradas.

# message-discarded = TCP discarded { $message } before Raft could see it, so { $to } received the request only once.
message-discarded = O TCP descartou { $message } antes que o Raft a visse, então { $to } recebeu a requisição só uma vez.

# leads-now = { $leader } now leads the cluster.
leads-now = { $leader } agora lidera o cluster.

# gap = The cluster was without a working leader for { $time }.
gap = O cluster ficou { $time } sem um líder operante.

# deposed = { $node } returned with a higher term and deposed { $leader }, which PreVote would have prevented.
deposed = { $node } voltou com um mandato maior e depôs { $leader }, o que o PreVote teria evitado.

# full-disk = { $leader } leads, but it cannot store another write, because its disk is full.
full-disk = { $leader } lidera, mas não pode gravar outra escrita, pois seu disco está cheio.

# too-few-disks = { $leader } cannot commit another write, because only { SPELL($count) } of { SPELL($of) } voters can store it.
too-few-disks = { $leader } não pode efetivar outra escrita, pois só conta com { $count } de { $of } votantes para gravá-la.

# split-votes = The votes were split in { SPELL($count) } of them.
split-votes = Em { $count } delas, a votação ficou dividida.

# outdated-logs = With an outdated log, { $nodes } could not win.
outdated-logs = Um log desatualizado impediu a vitória de { $nodes }.

# no-promise = Its client never got OK, so no promise was broken.
no-promise = Seu cliente nunca recebeu OK, então nenhuma promessa foi quebrada.

# message-outdated = { CAPITAL($message) } has reached { $to }, and changed nothing, because its term is outdated.
message-outdated = { CAPITAL($message) } chegou a { $to } e não mudou nada, pois seu mandato já passou.

# client-waits = A client is still waiting for its answer.
client-waits = Um cliente ainda espera sua resposta.

# survived-deletion = Everything that was committed survived, including { $entry }.
survived-deletion = Tudo o que foi efetivado sobreviveu, inclusive { $entry }.

# head-start = Its fast clock gave { $leader } a head start, but the election was safe, because { $leader } still needed the votes of a majority.
head-start = O relógio rápido deu vantagem a { $leader }, mas a eleição foi segura, pois { $leader } ainda precisou dos votos de uma maioria.

# each-of-many-changes = each of { SPELL($count) } writes and deletions
each-of-many-changes = cada uma de { $count } escritas e exclusões

# wins = { CAPITAL($later) } wins over { $earlier }, because it reached the leader later.
wins = { CAPITAL($later) } prevalece sobre { $earlier }, pois chegou depois ao líder.

# recent-writes = The cluster has committed { $committed } of the last { $count } writes, and has acknowledged { $acknowledged }.
recent-writes = O cluster efetivou { $committed } das últimas { $count } escritas, e respondeu OK a { $acknowledged }.

# retried = The client has sent { $entry } { SPELL($count) } times, so it has that many entries, none of which is committed.
retried = O cliente enviou { $entry } { $count } vezes, por isso há outras tantas entradas, e nenhuma foi efetivada.

# campaigns = { $node } cannot reach the leader, so it keeps starting elections in ever higher terms.
campaigns = { $node } não alcança o líder, então continua iniciando eleições em mandatos cada vez mais altos.

# leads-without-vote = { $leader } is now a learner without a vote, but the raft crate lets it go on leading.
leads-without-vote = { $leader } agora é um aprendiz sem voto, mas o crate raft deixa que continue como líder.

# handover = { $leader } was trying to hand over to { $node }, and a leader drops all writes meanwhile.
handover = { $leader } tentava passar a liderança a { $node }, e nesse meio-tempo um líder descarta toda escrita.
