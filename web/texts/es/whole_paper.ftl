# outside = non-member
outside = no miembro

# votes-for = Votes for { $node }:
votes-for = Votos de { $node }:

# counts-entry = { $node }, entry { $index }:
counts-entry = { $node }, entrada { $index }:

# configuration-entry = configuration
configuration-entry = configuración

# snapshot-of-term = snapshot · term { $term }
snapshot-of-term = snapshot · mandato { $term }

# saved = snapshot, log not yet shortened
saved = snapshot, log aún sin acortar

# saved-hint = A snapshot up to index { $index } is saved, but the log has not been shortened yet.
saved-hint = Hay un snapshot guardado hasta el índice { $index }, pero el log sigue sin acortar.

# snapshot-reply = InstallSnapshot reply
snapshot-reply = Respuesta a InstallSnapshot

# joint-entry = the joint configuration
joint-entry = la configuración conjunta

# new-entry = the new configuration
new-entry = la configuración nueva

# menu-snapshot = Take a snapshot
menu-snapshot = Tomar un snapshot

# menu-crash = Crash in next snapshot
menu-crash = Tumbar en el próximo snapshot

# menu-add = Add as a member
menu-add = Añadir a los miembros

# menu-remove = Remove as a member
menu-remove = Quitar de los miembros

# menu-members = Change the members…
menu-members = Cambiar los miembros…

# read-mode-hint = whether reads go through the log, or the leader answers them without it
read-mode-hint = si las lecturas pasan por el log o el líder las responde sin él

# first-members = The initial configuration consists of { $members }.
first-members = La configuración inicial consta de { $members }.

# reconfigure = { $node } is asked to change the members to { $members }.
reconfigure = Se pide a { $node } que cambie los miembros a { $members }.

# add = { $node } is asked to add { $member } to the members.
add = Se pide a { $node } que añada a { $member } a los miembros.

# remove = { $node } is asked to remove { $member } from the members.
remove = Se pide a { $node } que quite a { $member } de los miembros.

# snapshot = { $node } is asked to take a snapshot.
snapshot = Se pide a { $node } que tome un snapshot.

# will-crash = { $node } will crash between the two disk writes of its next snapshot.
will-crash = { $node } se caerá entre las dos escrituras en disco de su próximo snapshot.

# set-timeout = { $node } is given a new election timeout.
set-timeout = { $node } recibe un nuevo timeout de elección.

# set-heartbeat = Leaders are given a new heartbeat interval.
set-heartbeat = Los líderes reciben un nuevo intervalo entre latidos.

# set-snapshots = From now on, a node takes a snapshot whenever lastApplied has advanced by { $count }.
set-snapshots = Desde ahora, un nodo toma un snapshot cada vez que lastApplied avanza en { $count }.

# set-no-snapshots = From now on, a node takes a snapshot only when it is told to.
set-no-snapshots = Desde ahora, un nodo toma un snapshot solo cuando se le pide.

# set-read-index = From now on, the leader answers reads without the log.
set-read-index = Desde ahora, el líder responde a las lecturas sin el log.

# set-read-log = From now on, reads go through the log.
set-read-log = Desde ahora, las lecturas pasan por el log.

# uses = { $node } now uses the configuration of { $new }.
uses = { $node } usa ahora la configuración de { $new }.

# uses-joint = { $node } now needs both a majority of { $old } and a majority of { $new }.
uses-joint = { $node } necesita ahora una mayoría de { $old } y otra de { $new }.

# switches = { $node } appends the configuration { $members } and uses it at once.
switches = { $node } añade la configuración { $members } y la usa de inmediato.

# completes = The joint configuration is committed, so { $node } appends the new configuration { $members }.
completes = La configuración conjunta está confirmada, así que { $node } añade la configuración nueva { $members }.

# resigns = { $node } steps down because the new configuration, which leaves it out, is committed.
resigns = { $node } renuncia porque la configuración nueva, que lo excluye, está confirmada.

# stores-uncounted = { $node } has stored the entries up to index { $index }, but does not count itself because it is no longer a member.
stores-uncounted = { $node } ha guardado las entradas hasta el índice { $index }, pero no se cuenta porque ya no es miembro.

# interrupted = { $node } saves a snapshot up to index { $index }, but crashes before it can shorten its log.
interrupted = { $node } guarda un snapshot hasta el índice { $index }, pero se cae antes de acortar su log.

# starts = { $node } starts from its snapshot up to index { $index }.
starts = { $node } arranca desde su snapshot hasta el índice { $index }.

# recovers = { $node } starts from its snapshot up to index { $index }, and only now shortens its log.
recovers = { $node } arranca desde su snapshot hasta el índice { $index }, y solo ahora acorta su log.

# ignores = { $node } ignores the snapshot because it has already committed the entries up to index { $index }.
ignores = { $node } ignora el snapshot porque ya ha confirmado las entradas hasta el índice { $index }.

# keeps = { $node } has the snapshot's last entry, { $index } from *term { $term }*, so it discards its log only up to there.
keeps = { $node } tiene la última entrada del snapshot, la { $index }, del *mandato { $term }*, así que solo descarta su log hasta ahí.

# contradicts-snapshot = { $node } rejects the AppendEntries because it contradicts the snapshot's last entry.
contradicts-snapshot = { $node } rechaza el AppendEntries porque contradice la última entrada del snapshot.

# title-query = { $node } receives a query
title-query = { $node } recibe una consulta

# awaits-commit = { $node } cannot answer the query until it has committed an entry from its own term.
awaits-commit = { $node } no puede responder a la consulta hasta confirmar una entrada de su mandato.

# awaits-majority = { $node } cannot answer the query until a majority has confirmed it as the leader.
awaits-majority = { $node } no puede responder a la consulta hasta que una mayoría lo ratifique como líder.

# answers-query = { $node } answers the query, because it has committed in its own term and a majority has confirmed it as the leader.
answers-query = { $node } responde a la consulta porque ha confirmado una entrada de su mandato y una mayoría lo ratifica como líder.
