# stored = { $node } has received and stored { $entry }, so it sends { $leader } an acknowledgement.
stored = { $node } ha recibido y guardado { $entry }, así que envía un acuse de recibo a { $leader }.

# arrives = { $node }'s acknowledgement arrives.
arrives = Llega el acuse de { $node }.

# own-disk = { $node }'s own disk write finishes.
own-disk = { $node } termina de escribir en su disco.

# needs = That makes { SPELL($count) } of { SPELL($of) }, but { $node } needs { SPELL($needed) } to commit { $entry }.
needs = Con eso suma { $count } de { $of }, pero { $node } necesita { $needed } para confirmar { $entry }.

# commits = That makes { SPELL($count) } of { SPELL($of) }, so { $node } commits { $entry } without waiting for { $others }.
commits = Ya son { $count } de { $of }, así que { $node } confirma { $entry } sin esperar a { $others }.

# before-disk = That makes { SPELL($count) } of { SPELL($of) }, so { $node } commits { $entry } without waiting for its own disk.
before-disk = Ya son { $count } de { $of }, así que { $node } confirma { $entry } sin esperar a su propio disco.

# majority = That makes a majority, so { $node } commits { $entry }.
majority = Ya hay mayoría, así que { $node } confirma { $entry }.

# needs-both = { $node } cannot commit { $entry } until it has majorities of both the old and the new voters.
needs-both = { $node } no puede confirmar { $entry } sin mayorías de los votantes antiguos y de los nuevos.

# has-both = { $node } now has majorities of both the old and the new voters, so it commits { $entry }.
has-both = { $node } ya tiene mayorías de los votantes antiguos y de los nuevos, así que confirma { $entry }.

# late = { $node } did not need it, because { $entry } is already committed.
late = { $node } no lo necesitaba, porque ya se ha confirmado { $entry }.

# earlier-term = { $node } cannot commit { $entry } by counting, because the entry is from an earlier term.
earlier-term = { $node } no puede confirmar { $entry } contando réplicas, porque es de un mandato anterior.

# also = This also commits { $entry }.
also = Eso confirma también { $entry }.

# learner = It does not count towards the majority, because { $node } has no vote.
learner = No cuenta para la mayoría, porque { $node } no vota.

# applies = { $node } applies { $entry }, now that it is committed.
applies = Tras el commit, { $node } aplica { $entry }.

# responds = { $node } applies { $entry } and responds to the client.
responds = { $node } aplica { $entry } y responde al cliente.

# learns = { $node } learns that { $entry } is committed and applies it.
learns = { $node } se entera del commit y aplica { $entry }.

# vote = { $node }'s vote arrives.
vote = Llega el voto de { $node }.

# few-votes = That makes { SPELL($count) } of { SPELL($of) }, but { $node } needs { SPELL($needed) } to win.
few-votes = Ya son { $count } de { $of }, pero { $node } necesita { $needed } para ganar.

# wins = That makes { SPELL($count) } of { SPELL($of) }, so { $node } becomes the leader for term { $term }.
wins = Ya son { $count } de { $of }, así que { $node } pasa a ser el líder del mandato { $term }.

# has-won = { $node } has already won without it.
has-won = { $node } ya ha ganado sin él.
