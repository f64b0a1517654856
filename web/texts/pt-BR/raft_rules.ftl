# append-reply = AppendEntries reply
append-reply = Resposta a AppendEntries

# vote-reply = RequestVote reply
vote-reply = Resposta a RequestVote

# pre-vote-reply = PreVote reply
pre-vote-reply = Resposta a PreVote

# heartbeat = Heartbeat
heartbeat = Heartbeat

# heartbeat-reply = Heartbeat reply
heartbeat-reply = Resposta a heartbeat

# read-index-reply = ReadIndex reply
read-index-reply = Resposta a ReadIndex

# proposal = Proposal
proposal = Proposta

# no-entries = none
no-entries = nenhuma

# no-step = Step through the run to see which rule decides what a node does.
no-step = Percorra a execução passo a passo para ver qual regra decide o que um nó faz.

# question-open = The deciding rule is hidden until the question has been answered.
question-open = A regra decisiva fica oculta até que a pergunta seja respondida.

# extension = extension
extension = extensão

# crate-differs = Unlike the paper and etcd, in the raft crate
crate-differs = Ao contrário do artigo e do etcd, no crate raft

# differs = { $system ->
#     [consul] Unlike the paper, in simulated Consul
#    *[other] Unlike the paper, in etcd
# }
differs = { $system ->
    [consul] Ao contrário do artigo, no Consul simulado
   *[other] Ao contrário do artigo, no etcd
}

# broken = This rule is deliberately broken
broken = Esta regra foi quebrada de propósito

# still-uncommitted = Entry { $index } is on a majority but remains uncommitted, because it is from term { $term }, not from the current term { $current }.
still-uncommitted = A entrada { $index } está em uma maioria, mas segue não efetivada, pois é do mandato { $term }, e não do atual, o { $current }.

# checked = Checked:
checked = Verificada:

# deciding = Deciding rule:
deciding = Regra decisiva:

# not-checked = Not checked in this step:
not-checked = Não verificada neste passo:

# title-receives = { $kind ->
#     [heartbeat] { $node } receives a heartbeat
#     [reply] { $node } receives a reply from { $from }
#     [proposal] { $node } receives a proposal
#    *[other] { $node } receives { $name }
# }
title-receives = { $kind ->
    [heartbeat] { $node } recebe um heartbeat
    [reply] { $node } recebe uma resposta de { $from }
    [proposal] { $node } recebe uma proposta
   *[other] { $node } recebe { $name }
}

# title-timeout = { $node }'s election timer expires
title-timeout = O timer de eleição de { $node } expira

# title-quorum = { $node } checks for a majority
title-quorum = { $node } verifica se tem maioria

# title-synced = { $node } finishes a disk write
title-synced = { $node } termina de gravar em disco

# title-proposal = { $node } has something to replicate
title-proposal = { $node } tem algo a replicar

# title-down = { $node } goes down
title-down = { $node } sai do ar

# title-start = { $node } starts
title-start = { $node } inicia

# title-other = { $node } takes a step
title-other = { $node } dá um passo

# title-as-sentence = { $title }.
title-as-sentence = { $title }.

# group-append = Receiving AppendEntries
group-append = Ao receber AppendEntries

# group-vote = Receiving RequestVote
group-vote = Ao receber RequestVote

# group-nodes = All nodes
group-nodes = Todos os nós

# group-elections = Followers and candidates
group-elections = Seguidores e candidatos

# group-sending = Leaders: sending entries
group-sending = Líderes: envio de entradas

# group-committing = Leaders: replies and commitment
group-committing = Líderes: respostas e commit

# group-snapshots = InstallSnapshot
group-snapshots = InstallSnapshot

# group-members = Joint consensus
group-members = Consenso conjunto

# source = Raft paper, Figure { $figure } and { $sections }
source = Artigo do Raft, Figura { $figure } e { $sections }

# append-term = Reject a request from an earlier term.
append-term = Rejeite requisições de um mandato anterior.

# append-term-short = Reject a request from an earlier term
append-term-short = Rejeite requisições de mandato anterior

# committed-prefix = If prevLogIndex is below commitIndex, skip the request and acknowledge the committed entries.
committed-prefix = Se prevLogIndex for menor que commitIndex, pule a requisição e confirme as entradas efetivadas.

# committed-prefix-short = Skip a request that starts too early
committed-prefix-short = Pule a requisição que começa cedo demais

# committed-prefix-plain = If a request starts before the last committed entry, skip it and acknowledge the committed entries.
committed-prefix-plain = Pule uma requisição que comece entre as entradas efetivadas e confirme essas entradas.

# log-match = Reject the request unless the log has an entry at prevLogIndex whose term is prevLogTerm.
log-match = Rejeite a requisição, a menos que o log tenha em prevLogIndex uma entrada cujo mandato seja prevLogTerm.

# log-match-short = The logs must match at prevLogIndex
log-match-short = Os logs devem coincidir em prevLogIndex

# log-match-plain = Accept entries only if the entry before them matches the leader's.
log-match-plain = Aceite entradas só se a anterior coincidir com a do líder.

# conflict = At the first entry whose term differs from the leader's, delete the rest of the log.
conflict = Apague o log a partir da primeira entrada cujo mandato difira do da entrada do líder.

# conflict-short = Delete from the first conflict on
conflict-short = Apague a partir do primeiro conflito

# append-new = Append the entries that are missing.
append-new = Anexe as entradas que faltam.

# append-new-short = Append the entries that are missing
append-new-short = Anexe as entradas que faltam

# follow-commit = Raise commitIndex to leaderCommit, but not beyond the last entry of this request.
follow-commit = Aumente commitIndex até leaderCommit, mas sem passar da última entrada desta requisição.

# follow-commit-short = Follow the leader's commitIndex
follow-commit-short = Acompanhe o commitIndex do líder

# follow-commit-plain = Learn from the leader which entries are committed.
follow-commit-plain = Saiba pelo líder quais entradas dele estão efetivadas.

# take-heartbeat = Accept a heartbeat without a log check, and adopt its commit index if that is higher.
take-heartbeat = Aceite um heartbeat sem verificar o log e adote o índice de commit dele, se for maior.

# take-heartbeat-short = Adopt a heartbeat's commit index
take-heartbeat-short = Adote o índice de commit do heartbeat

# read-index = The raft crate, unlike etcd, commits up to the index in a ReadIndex reply if the log has that entry with the leader's term.
read-index = O crate raft, ao contrário do etcd, efetiva até o índice de uma resposta ao ReadIndex, se essa entrada estiver no log e for do mandato do líder.

# read-index-short = The raft crate commits up to a read index
read-index-short = O crate raft efetiva até o ReadIndex

# lease = Ignore candidates for a while after hearing from the leader.
lease = Ignore os candidatos por um tempo após ter notícias do líder.

# lease-short = Ignore candidates while there is a leader
lease-short = Ignore candidatos enquanto houver líder

# vote-term = Refuse a candidate from an earlier term.
vote-term = Negue o voto a um candidato de um mandato anterior.

# vote-term-short = Refuse a candidate from an earlier term
vote-term-short = Recuse candidatos de mandato anterior

# later-pre-vote = Judge a PreVote for a later term by the logs alone, and keep currentTerm and votedFor.
later-pre-vote = Julgue um PreVote para um mandato posterior só pelos logs e mantenha currentTerm e votedFor.

# later-pre-vote-short = A PreVote changes neither term nor vote
later-pre-vote-short = Um PreVote não muda mandato nem voto

# later-pre-vote-plain = Judge a PreVote for a later term by the logs alone, and change neither term nor vote.
later-pre-vote-plain = Julgue um PreVote de um mandato posterior só pelos logs, sem mudar o mandato nem o voto.

# one-vote = Vote for at most one candidate in a term.
one-vote = Vote em no máximo um candidato por mandato.

# one-vote-short = Vote only once in a term
one-vote-short = Vote só uma vez por mandato

# known-leader = Refuse a candidate if this term already has a known leader.
known-leader = Negue o voto a um candidato se este mandato já tiver um líder conhecido.

# known-leader-short = Refuse if the term has a leader
known-leader-short = Negue o voto se o mandato já tem líder

# up-to-date = Vote only if the candidate's log is at least as up to date: compare the last terms, and then the lengths.
up-to-date = Vote só se o log do candidato estiver pelo menos tão atualizado quanto o seu: compare os últimos mandatos e depois os tamanhos.

# up-to-date-short = The candidate's log must be up to date
up-to-date-short = O log do candidato deve estar atualizado

# newer-term = When any message carries a later term, adopt that term, clear votedFor and become a follower.
newer-term = Se qualquer mensagem trouxer um mandato posterior, adote-o, limpe votedFor e torne-se seguidor.

# newer-term-short = Adopt a later term and follow
newer-term-short = Adote o mandato posterior e vire seguidor

# newer-term-plain = When a message carries a later term, adopt that term and become a follower.
newer-term-plain = Se uma mensagem trouxer um mandato posterior, adote-o e torne-se seguidor.

# outdated = Ignore a reply or notice that later events have made obsolete.
outdated = Ignore uma resposta ou um aviso que eventos posteriores tornaram obsoletos.

# outdated-short = Ignore an obsolete message
outdated-short = Ignore mensagens obsoletas

# apply = Apply committed entries to the state machine in order, until lastApplied reaches commitIndex.
apply = Aplique as entradas efetivadas à máquina de estados, em ordem, até lastApplied chegar a commitIndex.

# apply-short = Apply committed entries in order
apply-short = Aplique em ordem as entradas efetivadas

# apply-plain = Apply committed entries to the catalog in log order.
apply-plain = Aplique as entradas efetivadas ao catálogo na ordem do log.

# persist = Write currentTerm, votedFor and the log to disk before replying, so that they survive a crash.
persist = Grave currentTerm, votedFor e o log em disco antes de responder, para que sobrevivam a uma queda.

# persist-short = Term, vote and log survive a crash
persist-short = Mandato, voto e log sobrevivem a quedas

# persist-plain = Write the term, the vote and the log to disk before replying, so that they survive a crash.
persist-plain = Grave o mandato, o voto e o log em disco antes de responder, para que sobrevivam a uma queda.

# start = Start as a follower with what is on disk. Unless they were saved too, commitIndex and lastApplied begin again at 0.
start = Inicie como seguidor com o que está em disco. A menos que também tenham sido gravados, commitIndex e lastApplied recomeçam em 0.

# start-short = Start as a follower, from disk
start-short = Inicie como seguidor, a partir do disco

# start-plain = Start as a follower that knows only what is on its disk.
start-plain = Comece como um seguidor que só sabe o que está em seu disco.

# timeout = A follower only answers requests. If a whole election timeout passes in which it neither hears from its leader nor grants a vote, it becomes a candidate.
timeout = Um seguidor só responde a requisições. Se passar um timeout de eleição inteiro sem ter notícias do líder nem conceder um voto, ele se torna candidato.

# timeout-short = Stand for election after a timeout
timeout-short = Candidate-se após um timeout

# retry = A candidate whose election times out starts another one.
retry = Um candidato cuja eleição esgota o timeout inicia outra.

# retry-short = Try again after a timeout
retry-short = Tente de novo após um timeout

# transfer = When the leader hands over with TimeoutNow, start an election at once.
transfer = Quando o líder passar a liderança com TimeoutNow, inicie uma eleição imediatamente.

# transfer-short = Hand over with TimeoutNow
transfer-short = Passe a liderança com TimeoutNow

# ask-first = Before starting an election, ask with PreVote whether a majority would vote for this node.
ask-first = Antes de iniciar uma eleição, pergunte com PreVote se uma maioria votaria neste nó.

# ask-first-short = Ask with PreVote before an election
ask-first-short = Pergunte com PreVote antes da eleição

# campaign = To start an election, increment currentTerm, vote for yourself, restart the timer and send RequestVote to all other voters.
campaign = Para iniciar uma eleição, incremente currentTerm, vote em si mesmo, reinicie o timer e envie RequestVote a todos os outros votantes.

# campaign-short = Start a new term and vote for yourself
campaign-short = Inicie um novo mandato e vote em si mesmo

# campaign-plain = To start an election, begin a new term, vote for yourself and ask the other voters for their votes.
campaign-plain = Para iniciar uma eleição, comece um novo mandato, vote em si mesmo e peça o voto dos outros votantes.

# count-votes = A candidate becomes leader once a majority has voted for it.
count-votes = Um candidato se torna líder assim que uma maioria vota nele.

# count-votes-short = A majority of votes elects a leader
count-votes-short = A maioria dos votos elege um líder

# defeat = A candidate gives up once refusals have made a majority impossible.
defeat = Um candidato desiste assim que as recusas tornam a maioria impossível.

# defeat-short = Give up when a majority is impossible
defeat-short = Desista se a maioria for impossível

# concede = A candidate that hears from the leader of its term becomes a follower.
concede = Um candidato que tem notícias do líder do seu mandato se torna seguidor.

# concede-short = Follow the leader of this term
concede-short = Siga o líder deste mandato

# take-office = On election, set each nextIndex just past the log and each matchIndex to 0. Send heartbeats at once, and whenever there is nothing else to send.
take-office = Ao ser eleito, ponha cada nextIndex logo após o fim do log e cada matchIndex em 0. Envie heartbeats de imediato e sempre que não houver mais nada a enviar.

# take-office-short = A new leader resets what it knows
take-office-short = Um novo líder redefine o que sabe

# take-office-plain = A new leader contacts every follower at once, and finds out how much of its log each one has.
take-office-plain = Um novo líder contata de imediato cada seguidor e descobre quanto do seu log ele tem.

# propose = Append a client's command to the log, and respond only after applying it.
propose = Anexe ao log o comando de um cliente e só responda depois de aplicá-lo.

# propose-short = Append a command to the log
propose-short = Anexe o comando ao log

# send = If the log reaches a follower's nextIndex, send the entries from there on.
send = Se o log chegar ao nextIndex de um seguidor, envie as entradas a partir dali.

# send-short = Send the entries from nextIndex on
send-short = Envie as entradas a partir de nextIndex

# send-plain = Send each follower the entries that it seems to lack.
send-plain = Envie a cada seguidor as entradas que parecem lhe faltar.

# probe-again = If messages to a follower may have been lost, find out again where its log matches.
probe-again = Se mensagens para um seguidor podem ter se perdido, descubra de novo até onde o log dele coincide.

# probe-again-short = Probe again after a possible loss
probe-again-short = Sonde de novo após uma possível perda

# check-quorum = Step down if a majority has not been in contact recently.
check-quorum = Renuncie se não tiver tido contato recente com uma maioria.

# check-quorum-short = Step down without a majority in contact
check-quorum-short = Renuncie sem contato com uma maioria

# acknowledged = When a follower accepts entries, advance its matchIndex and nextIndex accordingly.
acknowledged = Quando um seguidor aceitar entradas, avance o matchIndex e o nextIndex dele para cobri-las.

# acknowledged-short = Record what a follower has stored
acknowledged-short = Registre o que o seguidor armazenou

# acknowledged-plain = When a follower acknowledges entries, remember that it has stored them.
acknowledged-plain = Quando um seguidor confirmar entradas, lembre que ele as gravou.

# back-up = When a follower rejects a request because the logs differ, lower its nextIndex and try again.
back-up = Quando um seguidor rejeitar uma requisição porque os logs diferem, diminua o nextIndex dele e tente de novo.

# back-up-short = After a rejection, lower nextIndex
back-up-short = Após uma rejeição, diminua nextIndex

# back-up-plain = If a follower's log does not match, try again from an earlier entry.
back-up-plain = Se o log de um seguidor não coincidir, tente desde uma entrada anterior.

# majority = Find the highest index N that matchIndex shows on a majority. Continue only if N is above commitIndex.
majority = Encontre o maior índice N que, segundo matchIndex, está em uma maioria. Só continue se N for maior que commitIndex.

# majority-short = A commit needs a majority
majority-short = Um commit exige maioria

# majority-plain = A leader counts the nodes that have acknowledged an entry, and needs a majority to commit it.
majority-plain = Um líder conta os nós que confirmaram uma entrada e precisa de uma maioria para efetivá-la.

# own-term = Commit entry N once a majority has acknowledged it, but only if it is from the current term. Earlier entries are committed with it.
own-term = Efetive a entrada N quando a maioria a confirmar, mas só se ela for do mandato atual. As entradas anteriores são efetivadas com ela.

# own-term-short = Count replicas only for the current term
own-term-short = Conte réplicas só para o mandato atual

# own-term-plain = Once a majority has acknowledged an entry of the current term, commit it with all entries before it.
own-term-plain = Quando uma maioria confirmar uma entrada do mandato atual, efetive-a com todas as anteriores.

# compact = From time to time, save a snapshot of the state machine, and discard log entries that it covers.
compact = De tempos em tempos, salve um snapshot da máquina de estados e descarte entradas do log que ele cobre.

# compact-short = Replace old entries by a snapshot
compact-short = Troque entradas antigas por um snapshot

# send-snapshot = If the entries that a follower needs have been compacted, send it the snapshot, in chunks.
send-snapshot = Se as entradas de que um seguidor precisa foram compactadas, envie-lhe o snapshot, em partes.

# send-snapshot-short = Send a snapshot for compacted entries
send-snapshot-short = Envie um snapshot no lugar do que compactou

# snapshot-term = Reject a snapshot from an earlier term.
snapshot-term = Rejeite snapshots de um mandato anterior.

# snapshot-term-short = Reject a snapshot from an earlier term
snapshot-term-short = Rejeite snapshots de mandato anterior

# old-snapshot = Ignore a snapshot that ends before commitIndex.
old-snapshot = Ignore um snapshot que termine antes de commitIndex.

# old-snapshot-short = Ignore a snapshot that is too old
old-snapshot-short = Ignore um snapshot antigo demais

# old-snapshot-plain = Ignore a snapshot that ends before the last committed entry.
old-snapshot-plain = Ignore um snapshot que termine antes da última entrada efetivada.

# keep-log = If the log has the snapshot's last entry, with the same term, keep the entries after it.
keep-log = Se o log tiver a última entrada do snapshot, com o mesmo mandato, mantenha as entradas seguintes.

# keep-log-short = Keep a log that matches the snapshot
keep-log-short = Mantenha o log que coincide com o snapshot

# install = Otherwise, discard the whole log, and take the state machine and the configuration from the snapshot.
install = Caso contrário, descarte o log inteiro e tire do snapshot a máquina de estados e a configuração.

# install-short = Replace log and state by the snapshot
install-short = Troque o log e o estado pelo snapshot

# enter-joint = To change the members, the leader first replicates a joint configuration with both the old and the new voters. A node uses a configuration as soon as it is in its log.
enter-joint = Para mudar os membros, o líder primeiro replica uma configuração conjunta, com os votantes antigos e os novos. Um nó usa uma configuração assim que ela entra no seu log.

# enter-joint-short = Change members through joint consensus
enter-joint-short = Mude os membros por consenso conjunto

# both-majorities = Under a joint configuration, each election and commit needs a majority of the old voters and a majority of the new ones.
both-majorities = Em uma configuração conjunta, cada eleição e cada commit exigem a maioria dos votantes antigos e a maioria dos novos.

# both-majorities-short = Both configurations need a majority
both-majorities-short = É preciso maioria nas duas configurações

# leave-joint = Once the joint configuration is committed, the leader replicates the new configuration alone.
leave-joint = Efetivada a configuração conjunta, o líder replica apenas a nova configuração.

# leave-joint-short = Then switch to the new configuration
leave-joint-short = Depois passe para a nova configuração

# single-change = A change of at most one voter needs no joint configuration, because the old and new majorities always overlap.
single-change = Uma mudança de no máximo um votante dispensa a configuração conjunta, pois as maiorias antiga e nova sempre se sobrepõem.

# single-change-short = One voter can change in a single step
single-change-short = Um só votante pode mudar em um passo

# removed = Once the new configuration is committed, nodes outside it can shut down, and a leader outside it steps down.
removed = Efetivada a nova configuração, os nós que ficam fora dela podem se desligar, e um líder que fique fora renuncia.

# removed-short = A removed node withdraws
removed-short = Um nó removido se retira

# members-only = Ignore a reply from a node outside the configuration, and a snapshot whose configuration lacks this node.
members-only = Ignore a resposta de um nó fora da configuração, assim como um snapshot cuja configuração não inclua este nó.

# members-only-short = Only members take part
members-only-short = Só os membros participam

# note-no-reply = A request from an earlier term gets no reply, so its sender does not learn the later term from it.
note-no-reply = Uma requisição de um mandato anterior fica sem resposta, então o remetente não descobre por ela o mandato posterior.

# note-bare-reply = The reply is not marked as a rejection. It only carries the later term, which makes the old leader step down.
note-bare-reply = A resposta não é marcada como rejeição. Ela só leva o mandato posterior, o que faz o antigo líder renunciar.

# note-committed-prefix = The paper would check the log here and append any new entries. The leader will send those again.
note-committed-prefix = Pelo artigo, aqui o log seria verificado e eventuais entradas novas seriam anexadas. O líder vai enviá-las de novo.

# note-hint = The rejection carries a hint: the logs cannot match beyond index { $index }.
note-hint = A rejeição leva uma dica: os logs não podem coincidir além do índice { $index }.

# note-heartbeat = A heartbeat is not an empty AppendEntries. It has no prevLogIndex, so the leader caps the commit index in it at the follower's matchIndex.
note-heartbeat = Um heartbeat não é um AppendEntries vazio. Ele não tem prevLogIndex, então o líder limita o índice de commit enviado ao matchIndex do seguidor.

# note-lease = A node that has recently heard from its leader neither replies nor adopts the later term.
note-lease = Um nó que teve notícias recentes do líder não responde nem adota o mandato posterior.

# note-pre-vote = PreVote is a trial election, which keeps a node that cannot win from raising everyone's term.
note-pre-vote = O PreVote é um ensaio de eleição, que impede um nó incapaz de vencer de aumentar o mandato de todos.

# note-known-leader = Figure 2 would allow this vote, because votedFor is still empty.
note-known-leader = A Figura 2 permitiria este voto, pois votedFor ainda está vazio.

# note-timer-reset = Adopting the later term restarts the election timer, even though the vote is refused.
note-timer-reset = Adotar o mandato posterior reinicia o timer de eleição, embora o voto seja negado.

# note-commit-by-vote = In this run, votes and vote requests also carry a commit index, which this node adopts.
note-commit-by-vote = Nesta execução, os votos e os pedidos de voto também levam um índice de commit, que este nó adota.

# note-defeat = In the paper, a candidate ignores refusals and waits for its timer.
note-defeat = No artigo, um candidato ignora as recusas e espera o seu timer.

# note-no-op = A new leader appends a no-op entry at once, so that it can commit the entries of earlier terms.
note-no-op = Um novo líder anexa logo uma entrada no-op, para poder efetivar as entradas de mandatos anteriores.

# note-pipelining = The leader advances nextIndex as soon as it sends entries, without waiting for the reply.
note-pipelining = O líder avança nextIndex assim que envia entradas, sem esperar a resposta.

# note-skip = Figure 2 lowers nextIndex by one. Here the follower's hint, index { $index } with term { $term }, lets the leader skip all entries that cannot match.
note-skip = A Figura 2 diminui nextIndex de um em um. Aqui, a dica do seguidor (índice { $index }, mandato { $term }) permite ao líder pular todas as entradas que não podem coincidir.

# note-fall-back = nextIndex had run ahead of the replies, so it falls back to matchIndex + 1 rather than by one.
note-fall-back = O nextIndex tinha se adiantado às respostas, então recua para matchIndex + 1 em vez de diminuir em um.

# note-resend = The leader does not retry on a timer. It sends again when a heartbeat reply comes from a follower that is behind.
note-resend = O líder não usa um timer para tentar de novo. Ele reenvia quando um seguidor atrasado responde a um heartbeat.

# note-own-disk = The leader writes to its disk while it replicates, and counts its own replica only when that write has finished.
note-own-disk = O líder grava em seu disco enquanto replica, e só conta a própria réplica quando essa gravação termina.

# note-check-quorum = In the paper, a leader keeps its role until it sees a later term.
note-check-quorum = No artigo, um líder mantém seu papel até ver um mandato posterior.

# note-kept-commit = The node also keeps a commit index on disk, so it does not begin again at 0.
note-kept-commit = O nó também guarda um índice de commit em disco, então não recomeça em 0.

# note-whole-snapshot = The snapshot travels as a single message, not in chunks.
note-whole-snapshot = O snapshot vai em uma única mensagem, e não em partes.

# note-kept-log = The node also keeps the entries that the snapshot covers, and only treats them as committed.
note-kept-log = O nó mantém também as entradas que o snapshot cobre, e apenas as considera efetivadas.

# note-when-applied = A configuration takes effect when the node applies it, not when it appends it.
note-when-applied = Uma configuração passa a valer quando o nó a aplica, e não quando a anexa.

# note-unapplied-change = A node does not stand for election while a committed configuration change is waiting to be applied.
note-unapplied-change = Um nó não se candidata enquanto uma mudança de configuração efetivada espera para ser aplicada.

# broken-vote = This node forgets its vote when it restarts, so it can vote twice in one term.
broken-vote = Este nó esquece seu voto ao reiniciar, então pode votar duas vezes no mesmo mandato.

# broken-unsynced = This node acknowledges entries before they are on its disk.
broken-unsynced = Este nó confirma entradas antes de tê-las em disco.

# broken-early = This leader responds to writes before they are committed.
broken-early = Este líder responde às escritas antes de serem efetivadas.

# broken-counting = This leader commits any entry that a majority has, whatever its term.
broken-counting = Este líder efetiva qualquer entrada que uma maioria tenha, seja qual for o mandato.

# broken-at-once = This node changes several voters at once, without a joint configuration.
broken-at-once = Este nó muda vários votantes de uma vez, sem configuração conjunta.

# broken-twice = This node may apply an entry a second time after a restart.
broken-twice = Este nó pode aplicar uma entrada pela segunda vez após reiniciar.

# entries = { $count ->
#     [1] entry { $first }
#     [2] entries { $first } and { $last }
#    *[other] entries { $first } to { $last }
# }
entries = { $count ->
    [1] a entrada { $first }
    [2] as entradas { $first } e { $last }
   *[other] as entradas { $first } a { $last }
}

# entries-with-values = { $entries } ({ $values })
entries-with-values = { $entries } ({ $values })

# the-message = { $kind ->
#     [heartbeat] the heartbeat
#     [reply] the reply
#     [proposal] the proposal
#    *[other] the { $name }
# }
the-message = { $kind ->
    [heartbeat] o heartbeat
    [reply] a resposta
    [proposal] a proposta
   *[other] o { $name }
}

# rejects-old-term = { $node } rejects { $message } because { $from }'s *term { $term }* is earlier than its own *term { $current }*.
rejects-old-term = { $node } rejeita { $message } porque o *mandato { $term }* de { $from } é anterior ao seu próprio *mandato { $current }*.

# ignores-old-term = { $node } ignores { $message } because { $from }'s *term { $term }* is earlier than its own *term { $current }*.
ignores-old-term = { $node } ignora { $message } porque o *mandato { $term }* de { $from } é anterior ao seu próprio *mandato { $current }*.

# ignores-stranger = { $node } ignores the reply because { $from } is not in its configuration.
ignores-stranger = { $node } ignora a resposta porque { $from } não está na sua configuração.

# does-not-act = { $node } receives { $message } from { $from }, but does not act on it.
does-not-act = { $node } recebe { $message } de { $from }, mas não faz nada a respeito.

# steps-down = { $node } steps down because { $from }'s *term { $term }* is later than its own *term { $current }*.
steps-down = { $node } renuncia porque o *mandato { $term }* de { $from } é posterior ao seu próprio *mandato { $current }*.

# adopts-term = { $node } moves from *term { $current }* to *term { $term }*, which it learns from { $from }.
adopts-term = { $node } passa do *mandato { $current }* para o *mandato { $term }*, do qual fica sabendo por { $from }.

# skips-committed = { $node } skips the AppendEntries because prevLogIndex { $index } is below its commitIndex { $commit }.
skips-committed = { $node } pula o AppendEntries porque prevLogIndex { $index } é menor que seu commitIndex { $commit }.

# rejects-missing = { $node } rejects the AppendEntries because it has no entry { $index }: its log ends at index { $last }.
rejects-missing = { $node } rejeita o AppendEntries porque não tem a entrada { $index }: seu log termina no índice { $last }.

# rejects-mismatch = { $node } rejects the AppendEntries because its entry { $index } is from *term { $own }*, not *term { $term }*.
rejects-mismatch = { $node } rejeita o AppendEntries porque sua entrada { $index } é do *mandato { $own }*, e não do *mandato { $term }*.

# rejects-compacted = { $node } rejects the AppendEntries because its snapshot ends with an entry { $index } that is not from *term { $term }*.
rejects-compacted = { $node } rejeita o AppendEntries porque seu snapshot termina em uma entrada { $index } que não é do *mandato { $term }*.

# truncates = { $node } deletes { $entries } because its entry { $index } is from *term { $own }*, but { $from }'s is from *term { $term }*.
truncates = { $node } apaga { $entries } porque sua entrada { $index } é do *mandato { $own }*, mas a de { $from } é do *mandato { $term }*.

# appends = { $node } appends { $entries } because its log matches { $from }'s up to index { $index }.
appends = { $node } anexa { $entries } porque seu log coincide com o de { $from } até o índice { $index }.

# has-entries = { $node } already has { $entries }, so it accepts the AppendEntries without changing its log.
has-entries = { $node } já tem { $entries }, então aceita o AppendEntries sem mudar seu log.

# accepts-empty = { $node } accepts the empty AppendEntries because its log matches { $from }'s up to index { $index }.
accepts-empty = { $node } aceita o AppendEntries vazio porque seu log coincide com o de { $from } até o índice { $index }.

# learns-commit = { $node } learns from { $from } that it can commit { $entries }.
learns-commit = { $node } fica sabendo por { $from } que pode efetivar { $entries }.

# follows = { $node } hears from { $from } and follows it as the leader of *term { $term }*.
follows = { $node } tem notícias de { $from } e passa a segui-lo como líder do *mandato { $term }*.

# ignores-candidate = { $node } ignores { $from }'s { $name } because it still regards { $leader } as its leader.
ignores-candidate = { $node } ignora o { $name } de { $from } porque ainda considera { $leader } seu líder.

# ignores-as-leader = { $node } ignores { $from }'s { $name } because it still regards itself as the leader.
ignores-as-leader = { $node } ignora o { $name } de { $from } porque ainda se considera o líder.

# grants = { $pre ->
#     [yes] { $node } would vote for { $from } in *term { $term }* because { $from }'s log is at least as up to date as its own.
#    *[no] { $node } votes for { $from } in *term { $term }* because { $from }'s log is at least as up to date as its own.
# }
grants = { $pre ->
    [yes] { $node } votaria em { $from } no *mandato { $term }* porque o log de { $from } está pelo menos tão atualizado quanto o seu.
   *[no] { $node } vota em { $from } no *mandato { $term }* porque o log de { $from } está pelo menos tão atualizado quanto o seu.
}

# refuses = { $pre ->
#     [yes] { $node } refuses { $from } a pre-vote
#    *[no] { $node } refuses { $from } its vote
# }
refuses = { $pre ->
    [yes] { $node } nega a { $from } o pré-voto
   *[no] { $node } nega a { $from } seu voto
}

# refuses-voted = { $own ->
#     [yes] { $refuses } because it has already voted for itself in *term { $term }*.
#    *[no] { $refuses } because it has already voted for { $vote } in *term { $term }*.
# }
refuses-voted = { $own ->
    [yes] { $refuses } porque já votou em si mesmo no *mandato { $term }*.
   *[no] { $refuses } porque já votou em { $vote } no *mandato { $term }*.
}

# refuses-led = { $refuses } because { $leader } already leads *term { $term }*.
refuses-led = { $refuses } porque { $leader } já lidera o *mandato { $term }*.

# refuses-last-term = { $refuses } because its own log ends in *term { $own }*, and { $from }'s only in *term { $term }*.
refuses-last-term = { $refuses } porque seu próprio log termina no *mandato { $own }*, e o de { $from }, ainda no *mandato { $term }*.

# refuses-shorter = { $refuses } because both logs end in *term { $term }*, but its own is longer: { $own } entries against { $index }.
refuses-shorter = { $refuses } porque os dois logs terminam no *mandato { $term }*, mas o seu é mais longo: { $own } entradas contra { $index }.

# refuses-snapshot = { $refuses } because its own snapshot is more up to date than { $from }'s log.
refuses-snapshot = { $refuses } porque seu próprio snapshot está mais atualizado que o log de { $from }.

# refuses-old-term = { $node } refuses { $from } a pre-vote for *term { $term }* because it is already in *term { $current }*.
refuses-old-term = { $node } nega a { $from } o pré-voto para o *mandato { $term }* porque já está no *mandato { $current }*.

# asks-first = { $node } asks the other voters whether they would elect it in *term { $term }*.
asks-first = { $node } pergunta aos outros votantes se o elegeriam no *mandato { $term }*.

# times-out-and-asks = { $node } times out and asks the other voters whether they would elect it in *term { $term }*.
times-out-and-asks = { $node } esgota o timeout e pergunta aos outros votantes se o elegeriam no *mandato { $term }*.

# campaigns = { $node } starts an election for *term { $term }* and votes for itself.
campaigns = { $node } inicia uma eleição para o *mandato { $term }* e vota em si mesmo.

# times-out = { $node } times out, so it starts an election for *term { $term }* and votes for itself.
times-out = { $node } esgota o timeout, então inicia uma eleição para o *mandato { $term }* e vota em si mesmo.

# takes-over = { $from } hands over its leadership, so { $node } starts an election for *term { $term }* at once.
takes-over = { $from } passa a liderança, então { $node } inicia de imediato uma eleição para o *mandato { $term }*.

# cannot-campaign = { $node } times out, but it must apply a configuration change before it can start an election.
cannot-campaign = { $node } esgota o timeout, mas precisa aplicar uma mudança de configuração antes de poder iniciar uma eleição.

# gets-pre-vote = { $from } would vote for { $node }, but { $node } has not counted a majority of pre-votes yet.
gets-pre-vote = { $from } votaria em { $node }, mas { $node } ainda não reuniu a maioria dos pré-votos.

# misses-pre-vote = { $from } would not vote for { $node }, which keeps waiting for a majority of pre-votes.
misses-pre-vote = { $from } não votaria em { $node }, que continua esperando a maioria dos pré-votos.

# wins-pre-vote = A majority would vote for { $node }, so it starts an election for *term { $term }*.
wins-pre-vote = Uma maioria votaria em { $node }, então ele inicia uma eleição para o *mandato { $term }*.

# gets-vote = { $node } receives { $from }'s vote, but the votes of { $voters } are not yet a majority.
gets-vote = { $node } recebe o voto de { $from }, mas os votos de { $voters } ainda não são maioria.

# misses-vote = { $node } learns that { $from } has refused its vote, and keeps waiting for a majority.
misses-vote = { $node } fica sabendo que { $from } lhe negou o voto e continua esperando uma maioria.

# wins = { $node } becomes the leader of *term { $term }* with the votes of { $voters }.
wins = { $node } se torna líder do *mandato { $term }* com os votos de { $voters }.

# wins-alone = { $node } becomes the leader of *term { $term }* because its own vote is a majority.
wins-alone = { $node } se torna líder do *mandato { $term }* porque seu próprio voto já é maioria.

# gives-up = { $node } becomes a follower again because, after { $from }'s refusal, it can no longer win a majority.
gives-up = { $node } volta a ser seguidor porque, após a recusa de { $from }, não pode mais obter maioria.

# already-leads = { $node } already leads *term { $term }*, so { $from }'s reply no longer matters.
already-leads = { $node } já lidera o *mandato { $term }*, então a resposta de { $from } não importa mais.

# no-longer-asks = { $node } ignores { $from }'s reply because it is no longer waiting for it.
no-longer-asks = { $node } ignora a resposta de { $from } porque não espera mais por ela.

# backs-up = { $from } has rejected prevLogIndex { $index }, so { $node } lowers { $from }'s nextIndex to { $next }.
backs-up = { $from } rejeitou prevLogIndex { $index }, então { $node } diminui o nextIndex de { $from } para { $next }.

# backs-up-plain = { $from } reports that its log does not match at index { $index }, so { $node } goes back to entry { $next }.
backs-up-plain = { $from } informa que seu log não coincide no índice { $index }, então { $node } recua para a entrada { $next }.

# retries = { $from } has rejected prevLogIndex { $index }, so { $node } lowers { $from }'s nextIndex to { $next } and tries again from there.
retries = { $from } rejeitou prevLogIndex { $index }, então { $node } diminui o nextIndex de { $from } para { $next } e tenta de novo dali.

# backs-up-to-snapshot = { $from } has rejected prevLogIndex { $index } and needs entries that { $node } has compacted, so { $node } sends its snapshot.
backs-up-to-snapshot = { $from } rejeitou prevLogIndex { $index } e precisa de entradas que { $node } compactou, então { $node } envia seu snapshot.

# backs-up-to-snapshot-plain = { $from } needs entries that { $node } has compacted, so { $node } falls back on its snapshot.
backs-up-to-snapshot-plain = { $from } precisa de entradas que { $node } compactou, então { $node } recorre ao seu snapshot.

# old-rejection = { $node } ignores { $from }'s rejection at index { $index } because it has moved on from that request.
old-rejection = { $node } ignora a rejeição de { $from } no índice { $index } porque já deixou essa requisição para trás.

# old-acknowledgement = { $node } already knows that { $from }'s log matches its own up to index { $index }.
old-acknowledgement = { $node } já sabe que o log de { $from } coincide com o seu até o índice { $index }.

# records = { $from } acknowledges the entries up to index { $index }, so { $node } raises { $from }'s matchIndex to { $index }.
records = { $from } confirma as entradas até o índice { $index }, então { $node } aumenta o matchIndex de { $from } para { $index }.

# stores = { $node } now has the entries up to index { $index } on its own disk, which counts as one replica.
stores = { $node } agora tem no próprio disco as entradas até o índice { $index }, o que conta como uma réplica.

# commits = { $node } commits { $entries } because it counts a majority for entry { $index }, from the current *term { $term }*.
commits = { $node } efetiva { $entries } porque conta uma maioria para a entrada { $index }, do *mandato { $term }*, o atual.

# commits-one = { $node } counts a majority for { $entries }, and commits it because it is from the current *term { $term }*.
commits-one = { $node } conta uma maioria para { $entries } e a efetiva porque ela é do *mandato { $term }*, o atual.

# does-not-commit = { $node } counts a majority for entry { $index }, but does not commit it because it is from *term { $term }*, not *term { $current }*.
does-not-commit = { $node } conta uma maioria para a entrada { $index }, mas não a efetiva porque ela é do *mandato { $term }*, e não do *mandato { $current }*.

# commits-by-counting = { $node } counts a majority for entry { $index } and commits it, although it is from *term { $term }*, not *term { $current }*.
commits-by-counting = { $node } conta uma maioria para a entrada { $index } e a efetiva, embora ela seja do *mandato { $term }*, e não do *mandato { $current }*.

# proposes = { $node } appends { $entries } to its log in *term { $term }*.
proposes = { $node } anexa { $entries } ao seu log no *mandato { $term }*.

# sends = { $node } sends { $entries } to { $to }, with prevLogIndex { $index } and prevLogTerm { $term }.
sends = { $node } envia { $entries } para { $to }, com prevLogIndex { $index } e prevLogTerm { $term }.

# probes = { $node } probes { $to }'s log with an empty AppendEntries, with prevLogIndex { $index } and prevLogTerm { $term }.
probes = { $node } sonda o log de { $to } com um AppendEntries vazio, com prevLogIndex { $index } e prevLogTerm { $term }.

# sends-snapshot = { $node } sends { $to } its snapshot up to index { $index } because it has compacted entries that { $to } needs.
sends-snapshot = { $node } envia a { $to } seu snapshot até o índice { $index } porque compactou entradas de que { $to } precisa.

# probes-again = Messages to { $to } may have been lost, so { $node } will probe { $to }'s log again from nextIndex { $next }.
probes-again = Mensagens para { $to } podem ter se perdido, então { $node } vai sondar de novo o log de { $to } a partir de nextIndex { $next }.

# hands-over = { $node } hands over its leadership by telling { $to } to start an election at once.
hands-over = { $node } passa a liderança mandando { $to } iniciar uma eleição de imediato.

# loses-quorum = { $node } steps down because it has not heard from a majority recently.
loses-quorum = { $node } renuncia porque não teve notícias recentes de uma maioria.

# compacts = { $node } has saved a snapshot up to index { $index }, and keeps its log from index { $first } on.
compacts = { $node } salvou um snapshot até o índice { $index } e mantém seu log a partir do índice { $first }.

# ignores-old-snapshot = { $node } ignores the snapshot because it ends at index { $index }, below its commitIndex { $commit }.
ignores-old-snapshot = { $node } ignora o snapshot porque ele termina no índice { $index }, abaixo do seu commitIndex { $commit }.

# ignores-foreign-snapshot = { $node } ignores the snapshot because the configuration in it does not include { $node }.
ignores-foreign-snapshot = { $node } ignora o snapshot porque a configuração contida nele não inclui { $node }.

# keeps-log = { $node } keeps its log because it already has the snapshot's last entry, { $index } from *term { $term }*.
keeps-log = { $node } mantém seu log porque já tem a última entrada do snapshot, a { $index }, do *mandato { $term }*.

# installs = { $node } replaces its log and state with { $from }'s snapshot because it lacks entry { $index } from *term { $term }*.
installs = { $node } troca seu log e seu estado pelo snapshot de { $from } porque não tem a entrada { $index } do *mandato { $term }*.

# enters-joint = { $node } enters joint consensus, in which it needs a majority of both the old and the new voters.
enters-joint = { $node } entra em consenso conjunto, no qual precisa da maioria tanto dos votantes antigos quanto dos novos.

# leaves-joint = { $node } leaves joint consensus, so only the votes of { $voters } count from now on.
leaves-joint = { $node } sai do consenso conjunto, então daqui em diante só contam os votos de { $voters }.

# reconfigures = { $node } applies a configuration change, after which only the votes of { $voters } count.
reconfigures = { $node } aplica uma mudança de configuração, após a qual só contam os votos de { $voters }.

# is-removed = { $node } shuts down because it has been removed from the cluster.
is-removed = { $node } se desliga porque foi removido do cluster.

# applies = { $node } applies { $entries } to its state machine.
applies = { $node } aplica { $entries } à sua máquina de estados.

# releases = { $node } finishes a disk write and sends the messages that waited for it.
releases = { $node } termina uma gravação em disco e envia as mensagens que esperavam por ela.

# goes-down = { $node } goes down and keeps only what is on its disk: *term { $term }*, its vote, and its log up to index { $last }.
goes-down = { $node } sai do ar e só mantém o que está em disco: o *mandato { $term }*, seu voto e seu log até o índice { $last }.

# starts = { $node } starts as a follower in *term { $term }*, and its log ends at index { $last }.
starts = { $node } inicia como seguidor no *mandato { $term }*, e seu log termina no índice { $last }.

# resumes = { $node } works through the messages that arrived while it could not run.
resumes = { $node } processa as mensagens que chegaram enquanto ele não podia executar.

# holds-back = { $node } prepares a message for { $to }, but holds it back until its own disk write has finished.
holds-back = { $node } prepara uma mensagem para { $to }, mas a retém até terminar sua própria gravação em disco.

# group-queries = Read-only queries
group-queries = Consultas somente de leitura

# source-section = Raft paper, { $section }
source-section = Artigo do Raft, { $section }

# covered = Skip the entries that the snapshot covers, because they are committed.
covered = Pule as entradas que o snapshot cobre, porque estão efetivadas.

# covered-short = Skip what the snapshot covers
covered-short = Pule o que o snapshot cobre

# known-snapshot = Ignore a snapshot that is no newer than the node's own, or that contradicts a committed entry.
known-snapshot = Ignore um snapshot que não seja mais recente que o próprio ou que contradiga uma entrada efetivada.

# save-snapshot = Once a snapshot is complete, save it in place of the previous one, and only then shorten the log.
save-snapshot = Quando um snapshot estiver completo, salve-o no lugar do anterior, e só então encurte o log.

# save-snapshot-short = Save the snapshot, then shorten the log
save-snapshot-short = Salve o snapshot e depois encurte o log

# recover = After a restart, load the snapshot and set commitIndex and lastApplied to its last index. Keep only entries that continue it.
recover = Ao reiniciar, carregue o snapshot e ajuste commitIndex e lastApplied ao seu último índice. Mantenha só as entradas que o continuam.

# recover-short = Start from the snapshot
recover-short = Inicie a partir do snapshot

# recover-plain = After a restart, load the snapshot and keep only the entries that continue it.
recover-plain = Após reiniciar, carregue o snapshot e mantenha só as entradas que o continuam.

# latest = Use the newest configuration in the log or the snapshot, even before it is committed. If its entry is deleted, return to the previous one.
latest = Use a configuração mais recente do log ou do snapshot, mesmo não efetivada. Se a entrada for apagada, volte à anterior.

# latest-short = Use the newest configuration
latest-short = Use a configuração mais recente

# one-change = Begin a change only once the previous one is committed. A single-server change also needs a committed entry from the current term.
one-change = Comece uma mudança só depois de efetivada a anterior. A mudança de um único servidor exige também uma entrada efetivada do mandato atual.

# one-change-short = Make one change at a time
one-change-short = Faça uma mudança de cada vez

# disregard = When the members change, ignore candidates while the leader is in contact, so that removed nodes cannot depose it.
disregard = Quando os membros mudam, ignore candidatos enquanto houver contato com o líder, para que nós removidos não o destituam.

# know-commit = Answer a query only after committing an entry from the current term, because until then commitIndex may be too low.
know-commit = Responda a uma consulta só após efetivar uma entrada do mandato atual, porque até lá commitIndex pode estar baixo demais.

# know-commit-short = First commit an entry of this term
know-commit-short = Efetive antes uma entrada do mandato

# know-commit-plain = Answer a query only after committing an entry from the current term.
know-commit-plain = Responda a uma consulta só após efetivar uma entrada do mandato atual.

# confirm = Answer a query only once a majority has replied to messages sent after it arrived, because there may be a newer leader.
confirm = Responda a uma consulta só quando a maioria tiver respondido a mensagens enviadas após sua chegada, porque pode haver um líder mais recente.

# confirm-short = A majority must confirm the leader
confirm-short = A maioria deve confirmar o líder

# await-index = Ask the leader for its commit index, and answer a linearizable read only after applying the log up to this read index.
await-index = Peça ao líder o índice de commit e responda a uma leitura linearizável só após aplicar o log até esse índice de leitura.

# await-index-short = Apply up to the read index, then answer
await-index-short = Aplique até o índice de leitura e responda

# records-plain = { $node } learns that { $from }'s log now matches its own up to entry { $index }.
records-plain = { $node } fica sabendo que o log de { $from } agora coincide com o seu até a entrada { $index }.

# sends-plain = { $node } sends { $entries } to { $to }.
sends-plain = { $node } envia { $entries } para { $to }.

# probes-plain = { $node } sets out to check how far { $to }'s log matches its own.
probes-plain = { $node } vai verificar até onde o log de { $to } coincide com o seu.

# skips-plain = { $node } skips { $from }'s outdated message, because its own log is already committed up to entry { $commit }.
skips-plain = { $node } ignora a mensagem obsoleta de { $from }, pois seu log já está efetivado até a entrada { $commit }.
