# proposes = { $leader } proposes { $entry } to its followers.
proposes = { $leader } propõe { $entry } aos seus seguidores.

# patience = The leader has fallen silent, but no connection has closed. Its followers wait { $time } before they give up on it.
patience = O líder silenciou, mas nenhuma conexão se fechou. Seus seguidores esperam { $time } antes de desistir dele.

# looks = { $node } looks for a leader, and begins by voting for itself.
looks = { $node } procura um líder e começa votando em si mesmo.

# disconnected = { $node } needs no timeout, because its connection to { $leader } has closed. It votes for itself.
disconnected = { $node } não espera prazo algum, pois sua conexão com { $leader } se fechou. Ele vota em si mesmo.

# timed-out = { $node } gives up on { $leader }, stops serving clients, and votes for itself.
timed-out = { $node } desiste de { $leader }, para de atender clientes e vota em si mesmo.

# abandoned = { $node } has too few followers for a majority, so it steps down and stops serving clients.
abandoned = { $node } tem poucos seguidores para uma maioria, então renuncia e para de atender clientes.

# newer = { $node } changes its vote to { $candidate }, whose history is newer.
newer = { $node } muda seu voto para { $candidate }, cujo histórico é mais recente.

# higher = { $node } changes its vote to { $candidate }, because among equal histories the higher number wins.
higher = { $node } muda seu voto para { $candidate }, pois com históricos iguais vence o maior número.

# chosen = A majority has settled on { $node }, which must synchronise its followers before it can lead.
chosen = Uma maioria escolheu { $node }, que precisa sincronizar seus seguidores antes de liderar.

# joins = { $node } learns that a majority has chosen { $leader }, and joins them.
joins = { $node } fica sabendo que uma maioria escolheu { $leader } e se junta a ela.

# diff = { $node } receives the changes that it has missed from { $leader }.
diff = { $node } recebe de { $leader } as alterações que perdeu.

# truncated = { $node } deletes the changes that are not in { $leader }'s history.
truncated = { $node } apaga as alterações que não estão no histórico de { $leader }.

# snapshot = { $node } replaces its whole history with a snapshot from { $leader }.
snapshot = { $node } substitui todo o seu histórico por um snapshot de { $leader }.

# established = A majority now has { $node }'s history, so it becomes the leader for epoch { $epoch }.
established = Uma maioria já tem o histórico de { $node }, que vira o líder da época { $epoch }.

# serves = { $node } is synchronised with { $leader }, and begins to serve clients.
serves = { $node } está sincronizado com { $leader } e passa a atender clientes.

# not-serving = Without a leader, { $nodes } will not even answer reads.
not-serving = Sem líder, nem as leituras são atendidas em { $nodes }.

# inherited = { CAPITAL($entry) } is committed, because { $leader } had it when it was elected and then synchronised a majority.
inherited = O cluster efetivou { $entry }, pois { $leader } o tinha ao ser eleito e depois sincronizou uma maioria.

# overruled = { CAPITAL($entry) } is lost, because a majority has adopted a history without it.
overruled = { CAPITAL($entry) } se perdeu, pois uma maioria adotou um histórico sem ele.

# session = session
session = sessão
