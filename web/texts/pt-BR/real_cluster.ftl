# title = Members
title = Membros

# first-line = etcdctl endpoint status -w table
first-line = etcdctl endpoint status -w table

# leads = { $node } has been leader for { $time }, in term { $term }.
leads = { $node } é o líder há { $time }, no mandato { $term }.

# leads-longer = { $node } has been leader for at least { $time }, in term { $term }.
leads-longer = { $node } é o líder há pelo menos { $time }, no mandato { $term }.

# other-leads = The leader of term { $term } is a member that is not being polled.
other-leads = O líder do mandato { $term } é um membro que não está sendo consultado.

# no-leader = None of the responding members knows of a leader.
no-leader = Nenhum dos membros que respondem conhece um líder.

# nobody-answers = No member is responding: { $error }.
nobody-answers = Nenhum membro está respondendo: { $error }.

# silent-leader = { $node } is reported to be the leader, but has not responded for { $time }.
silent-leader = { $node } consta como líder, mas não responde há { $time }.

# no-space = The NOSPACE alarm is active, so the cluster is rejecting new data.
no-space = O alarme NOSPACE está ativo, por isso o cluster rejeita novos dados.

# corrupt = The CORRUPT alarm is active, because the members' data is inconsistent.
corrupt = O alarme CORRUPT está ativo, porque os dados dos membros estão inconsistentes.

# is-silent = { $node } has not responded for { $time }.
is-silent = { $node } não responde há { $time }.

# lags = { $node } is { GROUPED($count) } entries behind.
lags = { $node } tem { GROUPED($count) } entradas de atraso.

# is-full = { $node }'s database is using { $percent }% of its quota.
is-full = O banco de dados de { $node } ocupa { $percent }% da cota.

# entries-behind = entries behind
entries-behind = entradas de atraso

# of-quota = of its quota
of-quota = da cota

# to-sync = to sync its log
to-sync = no sync do log

# to-answer = to respond
to-answer = para responder

# name = Name
name = Nome

# role = Role
role = Papel

# term = Term
term = Mandato

# committed = Committed
committed = Efetivadas

# applied = Applied
applied = Aplicadas

# behind = Behind
behind = Atraso

# revision = Revision
revision = Revisão

# size = Database
size = Banco

# in-use = …in use
in-use = …em uso

# quota = Quota
quota = Cota

# answer = Response time
answer = Tempo de resposta

# sync = Log sync
sync = Sync do log

# commit = Database commit
commit = Commit do banco

# peer = Peer round trip
peer = Ida e volta ao peer

# version = Version
version = Versão

# percent = { $percent }%
percent = { $percent }%

# at-most = ≤ { $time }
at-most = ≤ { $time }

# very-long = very long
very-long = muito tempo

# note = “Behind” counts the entries that a responding member has committed but this member has not yet applied. Times marked ≤ are 99th percentiles over the last minute, taken from the member's metrics.
note = “Atraso” conta as entradas que algum membro que responde já efetivou, mas que este ainda não aplicou. Os tempos marcados com ≤ são o percentil 99 do último minuto, segundo as métricas do membro.

# error = { $node }: { $error }
error = { $node }: { $error }

# keys-error = Could not list the keys on { $node }: { $error }
keys-error = Não foi possível listar as chaves em { $node }: { $error }

# not-asked-note = Members marked “not polled” are known only from the cluster's member list. To see their status, add their addresses to the endpoints.
not-asked-note = Os membros marcados com “não consultado” só são conhecidos pela lista de membros do cluster. Para ver o estado deles, inclua seus endereços nos endpoints.

# hidden-value = hidden
hidden-value = oculto

# silent = no reply
silent = sem resposta

# not-asked = not polled
not-asked = não consultado

# milliseconds = { $count } ms
milliseconds = { $count } ms

# seconds = { $count } s
seconds = { $count } s

# minutes = { $count } min
minutes = { $count } min

# hours = { $count } h
hours = { $count } h

# former-leader = None of the responding members knows of a leader that is still in office.
former-leader = Nenhum dos membros que respondem conhece um líder que ainda esteja no cargo.

# only-learners = Only learners are reporting, and they cannot tell whether there is still a leader.
only-learners = Só aprendizes estão respondendo, e eles não sabem dizer se ainda há um líder.

# mixed = These members belong to { $count } different clusters.
mixed = Estes membros pertencem a { $count } clusters diferentes.

# cluster = Cluster
cluster = Cluster

# mixed-note = Each cluster has its own terms, log and keys. To see the keys, attach to one cluster at a time.
mixed-note = Cada cluster tem seus próprios mandatos, log e chaves. Para ver as chaves, conecte-se a um cluster de cada vez.

# refuses = { $node } is responding, but refuses to report its status.
refuses = { $node } responde, mas se recusa a informar seu estado.

# no-status = no status
no-status = sem estado

# is-overdue = { $node } is slow to respond, so its status may be out of date.
is-overdue = { $node } está demorando a responder, então seu estado pode estar desatualizado.
