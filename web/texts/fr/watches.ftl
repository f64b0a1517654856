# label = Watches and leases
label = Watches et baux

# all-rows = { GROUPED($count) }
all-rows = { GROUPED($count) }

# first-rows = the first { GROUPED($count) } of { GROUPED($total) }
first-rows = les { GROUPED($count) } premiers sur { GROUPED($total) }

# leases = Leases
leases = Baux

# no-leases = A lease deletes its keys unless a client renews it in time. To create one, type in the console:
no-leases = Un bail supprime ses clés si aucun client ne le renouvelle à temps. Pour en créer un, tapez dans la console :

# lease = lease
lease = bail

# time-left = time left
time-left = temps restant

# time-left-hint = The time until the lease expires unless a client renews it, by the leader's clock
time-left-hint = Le temps qui reste, selon l’horloge du leader, avant que le bail n’expire si aucun client ne le renouvelle

# seconds-left = { $seconds } of { GROUPED($ttl) } s
seconds-left = { $seconds } sur { GROUPED($ttl) } s

# unknown-time = –
unknown-time = –

# keys = keys
keys = clés

# more-keys = and { GROUPED($count) } more
more-keys = et { GROUPED($count) } de plus

# kept-alive = renewed via
kept-alive = renouvelé via

# kept-alive-hint = The nodes through which a client is keeping the lease alive
kept-alive-hint = Les nœuds par lesquels un client maintient le bail

# leader-counts = The leader, { $leader }, counts down each lease. A new leader starts again from the full TTL.
leader-counts = Le leader, { $leader }, décompte chaque bail. Un nouveau leader repart du TTL complet.

# no-leader = No lease can expire while there is no leader.
no-leader = Aucun bail ne peut expirer tant qu’il n’y a pas de leader.

# watches = Watches
watches = Watches

# no-watches = A watch tells a client of every change to a key. To start one, type in the console:
no-watches = Un watch signale à un client chaque modification d’une clé. Pour en lancer un, tapez dans la console :

# node = node
node = nœud

# watched-keys = watching
watched-keys = observe

# every-key = all keys
every-key = toutes les clés

# seen = seen
seen = vu

# seen-hint = The last revision that the client received, and its node's current revision
seen-hint = La dernière révision reçue par le client, et la révision actuelle de son nœud

# seen-revision = { $seen } of { $revision }
seen-revision = { $seen } sur { $revision }

# no-revision-seen = – of { $revision }
no-revision-seen = – sur { $revision }

# reconnecting = reconnecting
reconnecting = reconnexion

# starting = starting
starting = démarrage

# active = active
active = actif
