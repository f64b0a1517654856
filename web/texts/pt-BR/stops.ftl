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
