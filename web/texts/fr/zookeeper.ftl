# proposes = { $leader } proposes { $entry } to its followers.
proposes = { $leader } propose { $entry } à ses suiveurs.

# patience = The leader has fallen silent, but no connection has closed. Its followers wait { $time } before they give up on it.
patience = Le leader se tait, mais aucune connexion ne s’est fermée. Ses suiveurs attendent { $time } avant de l’abandonner.

# looks = { $node } looks for a leader, and begins by voting for itself.
looks = { $node } cherche un leader et commence par voter pour lui-même.

# disconnected = { $node } needs no timeout, because its connection to { $leader } has closed. It votes for itself.
disconnected = { $node } n’attend aucun délai, car sa connexion à { $leader } s’est fermée. Il vote pour lui-même.

# timed-out = { $node } gives up on { $leader }, stops serving clients, and votes for itself.
timed-out = { $node } abandonne { $leader }, cesse de servir les clients et vote pour lui-même.

# abandoned = { $node } has too few followers for a majority, so it steps down and stops serving clients.
abandoned = { $node } a trop peu de suiveurs pour une majorité, donc il se retire et cesse de servir les clients.

# newer = { $node } changes its vote to { $candidate }, whose history is newer.
newer = { $node } reporte sa voix sur { $candidate }, dont l’historique est plus récent.

# higher = { $node } changes its vote to { $candidate }, because among equal histories the higher number wins.
higher = { $node } reporte sa voix sur { $candidate }, car à historique égal le plus grand numéro l’emporte.

# chosen = A majority has settled on { $node }, which must synchronise its followers before it can lead.
chosen = Une majorité s’est fixée sur { $node }, qui doit synchroniser ses suiveurs avant de diriger.

# joins = { $node } learns that a majority has chosen { $leader }, and joins them.
joins = { $node } apprend qu’une majorité a choisi { $leader } et s’y rallie.

# diff = { $node } receives the changes that it has missed from { $leader }.
diff = { $node } reçoit de { $leader } les modifications qu’il a manquées.

# truncated = { $node } deletes the changes that are not in { $leader }'s history.
truncated = { $node } supprime les modifications absentes de l’historique de { $leader }.

# snapshot = { $node } replaces its whole history with a snapshot from { $leader }.
snapshot = { $node } remplace tout son historique par un instantané de { $leader }.

# established = A majority now has { $node }'s history, so it becomes the leader for epoch { $epoch }.
established = Une majorité a désormais l’historique de { $node }, qui devient le leader de l’époque { $epoch }.

# serves = { $node } is synchronised with { $leader }, and begins to serve clients.
serves = { $node } est synchronisé avec { $leader } et commence à servir les clients.

# not-serving = Without a leader, { $nodes } will not even answer reads.
not-serving = Sans leader, même les lectures sont refusées sur { $nodes }.

# inherited = { CAPITAL($entry) } is committed, because { $leader } had it when it was elected and then synchronised a majority.
inherited = { CAPITAL($entry) } est validé, car { $leader } l’avait lors de son élection et a ensuite synchronisé une majorité.

# overruled = { CAPITAL($entry) } is lost, because a majority has adopted a history without it.
overruled = { CAPITAL($entry) } est perdu, car une majorité a adopté un historique qui ne le contient pas.

# session = session
session = session
