# title = Members
title = Miembros

# first-line = etcdctl endpoint status -w table
first-line = etcdctl endpoint status -w table

# leads = { $node } has been leader for { $time }, in term { $term }.
leads = { $node } es el líder desde hace { $time }, en el mandato { $term }.

# leads-longer = { $node } has been leader for at least { $time }, in term { $term }.
leads-longer = { $node } es el líder desde hace al menos { $time }, en el mandato { $term }.

# other-leads = The leader of term { $term } is a member that is not being polled.
other-leads = El líder del mandato { $term } es un miembro al que no se consulta.

# no-leader = None of the responding members knows of a leader.
no-leader = Ninguno de los miembros que responden conoce a un líder.

# nobody-answers = No member is responding: { $error }.
nobody-answers = Ningún miembro responde: { $error }.

# silent-leader = { $node } is reported to be the leader, but has not responded for { $time }.
silent-leader = { $node } figura como líder, pero lleva { $time } sin responder.

# no-space = The NOSPACE alarm is active, so the cluster is rejecting new data.
no-space = La alarma NOSPACE está activa, así que el clúster rechaza los datos nuevos.

# corrupt = The CORRUPT alarm is active, because the members' data is inconsistent.
corrupt = La alarma CORRUPT está activa porque los datos de los miembros son inconsistentes.

# is-silent = { $node } has not responded for { $time }.
is-silent = { $node } lleva { $time } sin responder.

# lags = { $node } is { GROUPED($count) } entries behind.
lags = { $node } lleva { GROUPED($count) } entradas de atraso.

# is-full = { $node }'s database is using { $percent }% of its quota.
is-full = La base de datos de { $node } ocupa el { $percent }% de su cuota.

# entries-behind = entries behind
entries-behind = entradas de atraso

# of-quota = of its quota
of-quota = de su cuota

# to-sync = to sync its log
to-sync = sync del log

# to-answer = to respond
to-answer = en responder

# name = Name
name = Nombre

# role = Role
role = Rol

# term = Term
term = Mandato

# committed = Committed
committed = Confirmadas

# applied = Applied
applied = Aplicadas

# behind = Behind
behind = Atraso

# revision = Revision
revision = Revisión

# size = Database
size = Base de datos

# in-use = …in use
in-use = …en uso

# quota = Quota
quota = Cuota

# answer = Response time
answer = Respuesta

# sync = Log sync
sync = Sync del log

# commit = Database commit
commit = Commit de la BD

# peer = Peer round trip
peer = RTT entre pares

# version = Version
version = Versión

# percent = { $percent }%
percent = { $percent }%

# at-most = ≤ { $time }
at-most = ≤ { $time }

# very-long = very long
very-long = mucho

# note = “Behind” counts the entries that a responding member has committed but this member has not yet applied. Times marked ≤ are 99th percentiles over the last minute, taken from the member's metrics.
note = «Atraso» cuenta las entradas que ha confirmado algún miembro que responde y que el miembro en cuestión aún no ha aplicado. Los tiempos marcados con ≤ son el percentil 99 del último minuto, según las métricas del miembro.

# error = { $node }: { $error }
error = { $node }: { $error }

# keys-error = Could not list the keys on { $node }: { $error }
keys-error = No se pudieron listar las claves de { $node }: { $error }

# not-asked-note = Members marked “not polled” are known only from the cluster's member list. To see their status, add their addresses to the endpoints.
not-asked-note = Los miembros marcados «sin consultar» solo se conocen por la lista de miembros del clúster. Para ver su estado, añade sus direcciones a los endpoints.

# hidden-value = hidden
hidden-value = oculto

# silent = no reply
silent = no responde

# not-asked = not polled
not-asked = sin consultar

# milliseconds = { $count } ms
milliseconds = { $count } ms

# seconds = { $count } s
seconds = { $count } s

# minutes = { $count } min
minutes = { $count } min

# hours = { $count } h
hours = { $count } h

# former-leader = None of the responding members knows of a leader that is still in office.
former-leader = Ninguno de los miembros que responden conoce a un líder que siga en el cargo.

# only-learners = Only learners are reporting, and they cannot tell whether there is still a leader.
only-learners = Solo informan aprendices, que no pueden saber si todavía hay un líder.

# mixed = These members belong to { $count } different clusters.
mixed = Estos miembros pertenecen a { $count } clústeres distintos.

# cluster = Cluster
cluster = Clúster

# mixed-note = Each cluster has its own terms, log and keys. To see the keys, attach to one cluster at a time.
mixed-note = Cada clúster tiene sus propios mandatos, su log y sus claves. Para ver las claves, conéctate a un solo clúster cada vez.

# refuses = { $node } is responding, but refuses to report its status.
refuses = { $node } responde, pero se niega a informar de su estado.

# no-status = no status
no-status = sin estado

# is-overdue = { $node } is slow to respond, so its status may be out of date.
is-overdue = { $node } tarda en responder, por lo que su estado puede estar desactualizado.
