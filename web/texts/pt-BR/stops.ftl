# stored = { $node } has received and stored { $entry }, so it sends { $leader } an acknowledgement.
stored = { $node } recebeu e gravou { $entry }, então envia uma confirmação a { $leader }.

# arrives = { $node }'s acknowledgement arrives.
arrives = Chega a confirmação de { $node }.

# own-disk = { $node }'s own disk write finishes.
own-disk = { $node } termina de gravar no próprio disco.

# needs = That makes { SPELL($count) } of { SPELL($of) }, but { $node } needs { SPELL($needed) } to commit { $entry }.
needs = Isso dá { $count } de { $of }, mas { $node } precisa de { $needed } para efetivar { $entry }.

# commits = That makes { SPELL($count) } of { SPELL($of) }, so { $node } commits { $entry } without waiting for { $others }.
commits = Já são { $count } de { $of }, então { $node } efetiva { $entry } sem esperar por { $others }.

# before-disk = That makes { SPELL($count) } of { SPELL($of) }, so { $node } commits { $entry } without waiting for its own disk.
before-disk = Já são { $count } de { $of }, então { $node } efetiva { $entry } sem esperar pelo próprio disco.

# majority = That makes a majority, so { $node } commits { $entry }.
majority = Isso forma a maioria, então { $node } efetiva { $entry }.

# needs-both = { $node } cannot commit { $entry } until it has majorities of both the old and the new voters.
needs-both = { $node } só pode efetivar { $entry } com a maioria dos votantes antigos e a dos novos.

# has-both = { $node } now has majorities of both the old and the new voters, so it commits { $entry }.
has-both = { $node } já tem a maioria dos votantes antigos e a dos novos, então efetiva { $entry }.

# late = { $node } did not need it, because { $entry } is already committed.
late = { $node } não precisava disso, pois já se efetivou { $entry }.

# earlier-term = { $node } cannot commit { $entry } by counting, because the entry is from an earlier term.
earlier-term = { $node } não pode efetivar { $entry } por contagem, pois a entrada é de um mandato anterior.

# also = This also commits { $entry }.
also = Isso também efetiva { $entry }.

# learner = It does not count towards the majority, because { $node } has no vote.
learner = Isso não conta para a maioria, pois { $node } não vota.

# applies = { $node } applies { $entry }, now that it is committed.
applies = Após o commit, { $node } aplica { $entry }.

# responds = { $node } applies { $entry } and responds to the client.
responds = { $node } aplica { $entry } e responde ao cliente.

# learns = { $node } learns that { $entry } is committed and applies it.
learns = { $node } fica sabendo do commit e aplica { $entry }.

# vote = { $node }'s vote arrives.
vote = Chega o voto de { $node }.

# few-votes = That makes { SPELL($count) } of { SPELL($of) }, but { $node } needs { SPELL($needed) } to win.
few-votes = Já são { $count } de { $of }, mas { $node } precisa de { $needed } para vencer.

# wins = That makes { SPELL($count) } of { SPELL($of) }, so { $node } becomes the leader for term { $term }.
wins = Já são { $count } de { $of }, então { $node } se torna o líder do mandato { $term }.

# has-won = { $node } has already won without it.
has-won = { $node } já venceu sem ele.

# applies-it = { $node } applies it.
applies-it = { $node } aplica a entrada.

# applies-it-and-responds = { $node } applies it and responds.
applies-it-and-responds = { $node } aplica a entrada e responde.

# applies-them = { $node } applies them.
applies-them = { $node } aplica as entradas.

# learns-all = { $node } learns of the commit and applies { $entries }.
learns-all = { $node } fica sabendo do commit e aplica { $entries }.

# applies-all = { $node } applies { $entries }.
applies-all = { $node } aplica { $entries }.

# receives = { $node } appends { $entries } from { $leader }.
receives = { $node } anexa { $entries }, que recebeu de { $leader }.

# replaces = It appends { $leader }'s { $entries } instead.
replaces = No lugar, anexa { $entries } de { $leader }.

# forwards = { $node } is not the leader, so it forwards the request to { $leader }.
forwards = { $node } não é o líder, então encaminha a requisição a { $leader }.

# redirects = { $node } is not the leader, so it redirects the client to { $leader }.
redirects = { $node } não é o líder, então redireciona o cliente para { $leader }.

# redirects-in-vain = { $node } redirects the client to { $leader }, not knowing that it is down.
redirects-in-vain = { $node } redireciona o cliente para { $leader }, sem saber que este está fora do ar.

# repeats = The client has repeated its request, so { $node } appends { $entry } again.
repeats = O cliente repetiu a requisição, então { $node } anexa { $entry } de novo.

# no-leader = { $node } knows no leader, so the request has to wait.
no-leader = { $node } não conhece nenhum líder, então a requisição precisa esperar.

# unreachable = But { $node } cannot reach { $leader }.
unreachable = Mas { $node } não consegue alcançar { $leader }.

# outnumbered = { $node } reaches only { SPELL($count) } of { SPELL($of) } voters, which is not a quorum.
outnumbered = { $node } alcança só { $count } de { $of } votantes, o que não forma um quórum.

# abandoned = The request to { $node } times out. Its client never got an OK, and cannot tell that { $entry } has been lost.
abandoned = A requisição a { $node } expira. Seu cliente nunca recebeu um OK e não tem como saber que { $entry } se perdeu.

# reads-locally = { $node } answers a read from its own copy, without asking any other node.
reads-locally = { $node } responde a uma leitura com a própria cópia, sem consultar outro nó.

# read-is-logged = Committing the read will prove that it still leads.
read-is-logged = Efetivar a leitura provará que ele ainda lidera.

# asks-for-index = { $node }'s copy may be stale, so it asks { $leader } how much is committed.
asks-for-index = A cópia de { $node } pode estar obsoleta, então ele pergunta a { $leader } quanto já foi efetivado.

# checks = { $node } has committed up to entry { $index }. Before it answers, it sends heartbeats to check that it still leads.
checks = { $node } efetivou até a entrada { $index }. Antes de responder, envia heartbeats para verificar se ainda lidera.

# confirms = { $from }'s reply confirms { $node } as the leader.
confirms = A resposta de { $from } confirma { $node } como líder.

# few-confirm = That makes { SPELL($count) } of { SPELL($of) }, but the read needs { SPELL($needed) }.
few-confirm = Isso dá { $count } de { $of }, mas a leitura precisa de { $needed }.

# most-confirm = That makes a majority, so { $node } has missed no write.
most-confirm = Isso forma a maioria, então não falta nenhuma escrita a { $node }.

# grants-index = { $node } tells { $to } that the read must include entry { $index } (the read index).
grants-index = { $node } diz a { $to } que a leitura deve incluir a entrada { $index } (o índice de leitura).

# has-index = { $node } learns that the read must include entry { $index }, which it has already applied.
has-index = { $node } fica sabendo que a leitura deve incluir a entrada { $index }, que já aplicou.

# awaits-index = { $node } learns that the read must include entry { $index }, so it waits until it has applied that entry.
awaits-index = { $node } fica sabendo que a leitura deve incluir a entrada { $index }, e por isso espera até aplicá-la.

# stale = That is stale: { $node } already holds { $value }.
stale = Isso está obsoleto: { $node } já tem { $value }.

# stale-deleted = That is stale: { $node } has already deleted the key.
stale-deleted = Isso está obsoleto: { $node } já excluiu a chave.

# stands-again = { $node } has not won its election in time, so it starts another one, for term { $term }.
stands-again = { $node } não venceu a eleição a tempo, então inicia outra, para o mandato { $term }.

# cannot-win = It cannot win while it reaches only { SPELL($count) } of { SPELL($of) } voters.
cannot-win = Ele não pode vencer enquanto alcançar só { $count } de { $of } votantes.

# ignores = { $node } has heard from its leader, { $leader }, within the election timeout, so it ignores { $candidate }'s RequestVote and stays in term { $term }.
ignores = { $node } ouviu seu líder, { $leader }, dentro do prazo de eleição, então ignora o RequestVote de { $candidate } e fica no mandato { $term }.

# leader-ignores = { $node } still regards itself as the leader, so it ignores { $candidate }'s RequestVote and stays in term { $term }.
leader-ignores = { $node } ainda se considera o líder, então ignora o RequestVote de { $candidate } e fica no mandato { $term }.

# rival = { $node } is standing in the same term.
rival = { $node } concorre no mesmo mandato.

# no-op = { $node } appends a no-op entry.
no-op = { $node } anexa uma entrada no-op.

# split-vote = This is a split vote: { $candidates } share the votes, and none has a majority.
split-vote = É uma votação dividida: { $candidates } repartem os votos, e nenhum tem maioria.

# new-term = { $node } is now a follower in term { $term }.
new-term = { $node } agora é seguidor no mandato { $term }.

# follows = { $node } now follows { $leader } in term { $term }.
follows = { $node } agora segue { $leader } no mandato { $term }.

# falls-back = Its catalog was last saved before { $entry }, which survives in its log.
falls-back = Ele gravou o catálogo pela última vez antes de aplicar { $entry }, que continua no log.

# pending = It had not committed { $entry }, which is on { SPELL($count) } of { SPELL($of) } disks.
pending = Ele não tinha efetivado { $entry }, que está em { $count } de { $of } discos.

# last-messages = Its last messages are still on their way.
last-messages = Suas últimas mensagens ainda estão a caminho.

# down = { $nodes } are now down.
down = Agora { $nodes } estão fora do ar.

# crashed-candidate = It had { $votes } of the { $needed } votes that it needed, and its voters do not get theirs back.
crashed-candidate = Ele tinha { $votes } dos { $needed } votos necessários, e quem votou nele não recebe o voto de volta.

# restarts = { $node } restarts with what its disk has kept: term { $term } and its log up to entry { $last }.
restarts = { $node } reinicia com o que ficou no disco: o mandato { $term } e o log até a entrada { $last }.

# lags = Its catalog lags behind until it learns what is committed.
lags = Seu catálogo fica atrasado até ele saber o que foi efetivado.

# more-voters = With { $nodes }, { $node }'s majority changes from { $before } of { $earlier } to { $needed } of { $voters }.
more-voters = Com { $nodes }, a maioria para { $node } passa de { $before } em { $earlier } para { $needed } em { $voters }.

# fewer-voters = Without { $nodes }, { $node }'s majority changes from { $before } of { $earlier } to { $needed } of { $voters }.
fewer-voters = Sem { $nodes }, a maioria para { $node } passa de { $before } em { $earlier } para { $needed } em { $voters }.

# adds-voter = The change would make { $node } a voter.
adds-voter = Com ela, { $node } passaria a ser votante.

# adds-learner = The change would make { $node } a learner.
adds-learner = Com ela, { $node } passaria a ser aprendiz.

# removes = The change would remove { $node }.
removes = Com ela, { $node } deixaria de ser membro.

# placeholder = { $node } cannot begin a membership change yet, so it appends an empty entry instead.
placeholder = { $node } ainda não pode iniciar uma mudança de membros, então anexa uma entrada vazia no lugar.

# all-latency = All messages now take { $time }.
all-latency = Agora todas as mensagens levam { $time }.

# all-loss = On every link, { $share } of the messages are now lost.
all-loss = Em cada enlace, { $share } das mensagens agora se perdem.

# both-cut = The link between { $from } and { $to } is cut.
both-cut = O enlace entre { $from } e { $to } é cortado.

# dropped = { SPELL($count, case: "upper") } messages are dropped.
dropped = São descartadas { $count } mensagens.

# both-ways = The same holds in the other direction.
both-ways = O mesmo vale no sentido oposto.

# many-links = In all, this applies to { $count } one-way links.
many-links = Ao todo, isso vale para { $count } enlaces unidirecionais.

# other-nodes = The same applies to { $nodes }.
other-nodes = O mesmo vale para { $nodes }.

# stored-snapshot = { $node } has stored the snapshot, so it sends { $leader } an acknowledgement.
stored-snapshot = { $node } gravou o snapshot, então envia uma confirmação a { $leader }.

# which-message = It is { $from }'s { $kind } to { $to }.
which-message = Trata-se da mensagem { $kind } de { $from } para { $to }.

# sender-down = { $node } sent the message before it went down.
sender-down = { $node } enviou a mensagem antes de cair.

# handed-over = { $node } has told it to, in order to hand over the leadership.
handed-over = { $node } pediu isso para lhe passar a liderança.

# reunited = { $nodes } now have a quorum.
reunited = { $nodes } agora têm quórum.

# sends-vote = { $node } has stored its vote, and sends it to { $candidate }.
sends-vote = { $node } gravou seu voto e o envia a { $candidate }.

# unstored = It cannot acknowledge that until its disk has stored it.
unstored = Ele só pode confirmar depois que o disco terminar a gravação.

# cut-from = { $node } loses its links to { $nodes }.
cut-from = { $node } fica isolado de { $nodes }.

# cannot-send = { $node }'s messages no longer reach { $nodes }.
cannot-send = As mensagens de { $node } não chegam mais a { $nodes }.

# cannot-hear = { $node } no longer hears from { $nodes }.
cannot-hear = { $node } não recebe mais nada de { $nodes }.

# reaches-only = { $node } now reaches only { $nodes }.
reaches-only = { $node } agora só alcança { $nodes }.

# too-late = It is too late, because { $leader } has already won term { $term }.
too-late = É tarde demais, pois { $leader } já venceu o mandato { $term }.

# refused = The client at { $node } cannot write { $entry }: { $error }.
refused = O cliente em { $node } não consegue gravar { $entry }: { $error }.

# kept-vote = It has also kept its vote for { $candidate }, so it cannot vote for another node in term { $term }.
kept-vote = Também manteve seu voto em { $candidate }, então não pode votar em outro nó no mandato { $term }.

# kept-own-vote = It has also kept its vote for itself, so it cannot vote for another node in term { $term }.
kept-own-vote = Também manteve seu voto em si mesmo, então não pode votar em outro nó no mandato { $term }.

# fast-clock = { $node }'s fast clock has shortened its wait.
fast-clock = O relógio rápido de { $node } encurtou sua espera.

# slow-leader = { $leader }'s slow clock makes its heartbeats less frequent.
slow-leader = O relógio lento de { $leader } torna seus heartbeats menos frequentes.
