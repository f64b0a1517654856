# proposes = { $leader } proposes { $entry } to its followers.
proposes = { $leader } propone { $entry } a sus seguidores.

# patience = The leader has fallen silent, but no connection has closed. Its followers wait { $time } before they give up on it.
patience = El líder calla, pero no se ha cerrado ninguna conexión. Sus seguidores esperan { $time } antes de abandonarlo.

# looks = { $node } looks for a leader, and begins by voting for itself.
looks = { $node } busca un líder y empieza votándose a sí mismo.

# disconnected = { $node } needs no timeout, because its connection to { $leader } has closed. It votes for itself.
disconnected = { $node } no espera ningún plazo, porque su conexión con { $leader } se ha cerrado. Se vota a sí mismo.

# timed-out = { $node } gives up on { $leader }, stops serving clients, and votes for itself.
timed-out = { $node } abandona a { $leader }, deja de atender a clientes y se vota a sí mismo.

# abandoned = { $node } has too few followers for a majority, so it steps down and stops serving clients.
abandoned = { $node } no tiene seguidores suficientes para una mayoría, así que renuncia y deja de atender a clientes.

# newer = { $node } changes its vote to { $candidate }, whose history is newer.
newer = { $node } cambia su voto a { $candidate }, cuyo historial es más reciente.

# higher = { $node } changes its vote to { $candidate }, because among equal histories the higher number wins.
higher = { $node } cambia su voto a { $candidate }, porque con historiales iguales gana el número más alto.

# chosen = A majority has settled on { $node }, which must synchronise its followers before it can lead.
chosen = Una mayoría se ha decidido por { $node }, que debe sincronizar a sus seguidores antes de liderar.

# joins = { $node } learns that a majority has chosen { $leader }, and joins them.
joins = { $node } se entera de que una mayoría ha elegido a { $leader } y se suma.

# diff = { $node } receives the changes that it has missed from { $leader }.
diff = { $node } recibe de { $leader } los cambios que le faltan.

# truncated = { $node } deletes the changes that are not in { $leader }'s history.
truncated = { $node } borra los cambios que no están en el historial de { $leader }.

# snapshot = { $node } replaces its whole history with a snapshot from { $leader }.
snapshot = { $node } sustituye todo su historial por una instantánea de { $leader }.

# established = A majority now has { $node }'s history, so it becomes the leader for epoch { $epoch }.
established = Una mayoría tiene ya el historial de { $node }, que pasa a ser el líder de la época { $epoch }.

# serves = { $node } is synchronised with { $leader }, and begins to serve clients.
serves = { $node } está sincronizado con { $leader } y empieza a atender a clientes.

# not-serving = Without a leader, { $nodes } will not even answer reads.
not-serving = Sin líder, en { $nodes } no se atienden ni las lecturas.

# inherited = { CAPITAL($entry) } is committed, because { $leader } had it when it was elected and then synchronised a majority.
inherited = Se ha confirmado { $entry }, porque { $leader } lo tenía al ser elegido y luego sincronizó a una mayoría.

# overruled = { CAPITAL($entry) } is lost, because a majority has adopted a history without it.
overruled = Se ha perdido { $entry }, porque una mayoría adoptó un historial que no lo tiene.

# session = session
session = sesión
