# title = Members
title = Membres

# first-line = etcdctl endpoint status -w table
first-line = etcdctl endpoint status -w table

# leads = { $node } has been leader for { $time }, in term { $term }.
leads = { $node } est leader depuis { $time }, au mandat { $term }.

# leads-longer = { $node } has been leader for at least { $time }, in term { $term }.
leads-longer = { $node } est leader depuis au moins { $time }, au mandat { $term }.

# other-leads = The leader of term { $term } is a member that is not being polled.
other-leads = Le leader du mandat { $term } est un membre qui n’est pas interrogé.

# no-leader = None of the responding members knows of a leader.
no-leader = Aucun des membres qui répondent ne connaît de leader.

# nobody-answers = No member is responding: { $error }.
nobody-answers = Aucun membre ne répond : { $error }.

# silent-leader = { $node } is reported to be the leader, but has not responded for { $time }.
silent-leader = { $node } est désigné comme leader, mais ne répond plus depuis { $time }.

# no-space = The NOSPACE alarm is active, so the cluster is rejecting new data.
no-space = L’alarme NOSPACE est active : le cluster rejette les nouvelles données.

# corrupt = The CORRUPT alarm is active, because the members' data is inconsistent.
corrupt = L’alarme CORRUPT est active, car les données des membres sont incohérentes.

# is-silent = { $node } has not responded for { $time }.
is-silent = { $node } ne répond plus depuis { $time }.

# lags = { $node } is { GROUPED($count) } entries behind.
lags = { $node } a { GROUPED($count) } entrées de retard.

# is-full = { $node }'s database is using { $percent }% of its quota.
is-full = La base de { $node } occupe { $percent } % de son quota.

# entries-behind = entries behind
entries-behind = entrées de retard

# of-quota = of its quota
of-quota = de son quota

# to-sync = to sync its log
to-sync = sync du journal

# to-answer = to respond
to-answer = pour répondre

# name = Name
name = Nom

# role = Role
role = Rôle

# term = Term
term = Mandat

# committed = Committed
committed = Validé

# applied = Applied
applied = Appliqué

# behind = Behind
behind = Retard

# revision = Revision
revision = Révision

# size = Database
size = Base

# in-use = …in use
in-use = …utilisée

# quota = Quota
quota = Quota

# answer = Response time
answer = Temps de réponse

# sync = Log sync
sync = Sync du journal

# commit = Database commit
commit = Commit de la base

# peer = Peer round trip
peer = Aller-retour pairs

# version = Version
version = Version

# percent = { $percent }%
percent = { $percent } %

# at-most = ≤ { $time }
at-most = ≤ { $time }

# very-long = very long
very-long = très long

# note = “Behind” counts the entries that a responding member has committed but this member has not yet applied. Times marked ≤ are 99th percentiles over the last minute, taken from the member's metrics.
note = « Retard » compte les entrées qu’un membre joignable a validées, mais que ce membre-ci n’a pas encore appliquées. Les durées marquées ≤ sont des 99e centiles sur la dernière minute, tirés des métriques du membre.

# error = { $node }: { $error }
error = { $node } : { $error }

# keys-error = Could not list the keys on { $node }: { $error }
keys-error = Impossible de lister les clés de { $node } : { $error }

# not-asked-note = Members marked “not polled” are known only from the cluster's member list. To see their status, add their addresses to the endpoints.
not-asked-note = Les membres marqués « non interrogé » ne sont connus que par la liste des membres du cluster. Pour voir leur état, ajoutez leur adresse aux endpoints.

# hidden-value = hidden
hidden-value = masquée

# silent = no reply
silent = sans réponse

# not-asked = not polled
not-asked = non interrogé

# milliseconds = { $count } ms
milliseconds = { $count } ms

# seconds = { $count } s
seconds = { $count } s

# minutes = { $count } min
minutes = { $count } min

# hours = { $count } h
hours = { $count } h

# former-leader = None of the responding members knows of a leader that is still in office.
former-leader = Aucun des membres qui répondent ne connaît de leader encore en fonction.

# only-learners = Only learners are reporting, and they cannot tell whether there is still a leader.
only-learners = Seuls des apprenants répondent, et ils ne peuvent pas savoir s’il y a encore un leader.

# mixed = These members belong to { $count } different clusters.
mixed = Ces membres appartiennent à { $count } clusters différents.

# cluster = Cluster
cluster = Cluster

# mixed-note = Each cluster has its own terms, log and keys. To see the keys, attach to one cluster at a time.
mixed-note = Chaque cluster a ses propres mandats, son journal et ses clés. Pour voir les clés, connectez-vous à un seul cluster à la fois.

# refuses = { $node } is responding, but refuses to report its status.
refuses = { $node } répond, mais refuse de communiquer son état.

# no-status = no status
no-status = état inconnu

# is-overdue = { $node } is slow to respond, so its status may be out of date.
is-overdue = { $node } tarde à répondre, donc son état n’est peut-être plus à jour.
