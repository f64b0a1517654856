# label = Watches and leases
label = Watches und Leases

# all-rows = { GROUPED($count) }
all-rows = { GROUPED($count) }

# first-rows = the first { GROUPED($count) } of { GROUPED($total) }
first-rows = die ersten { GROUPED($count) } von { GROUPED($total) }

# leases = Leases
leases = Leases

# no-leases = A lease deletes its keys unless a client renews it in time. To create one, type in the console:
no-leases = Eine Lease löscht ihre Schlüssel, wenn kein Client sie rechtzeitig verlängert. So legst du in der Konsole eine an:

# lease = lease
lease = Lease

# time-left = time left
time-left = Restzeit

# time-left-hint = The time until the lease expires unless a client renews it, by the leader's clock
time-left-hint = Die Zeit nach der Uhr des Leaders, bis die Lease abläuft, sofern kein Client sie verlängert

# seconds-left = { $seconds } of { GROUPED($ttl) } s
seconds-left = { $seconds } von { GROUPED($ttl) } s

# unknown-time = –
unknown-time = –

# keys = keys
keys = Schlüssel

# more-keys = and { GROUPED($count) } more
more-keys = und { GROUPED($count) } mehr

# kept-alive = renewed via
kept-alive = verlängert über

# kept-alive-hint = The nodes through which a client is keeping the lease alive
kept-alive-hint = Die Knoten, über die ein Client die Lease aufrechterhält

# leader-counts = The leader, { $leader }, counts down each lease. A new leader starts again from the full TTL.
leader-counts = Leader { $leader } zählt jede Lease herunter. Ein neuer Leader beginnt wieder mit der vollen TTL.

# no-leader = No lease can expire while there is no leader.
no-leader = Solange es keinen Leader gibt, kann keine Lease ablaufen.

# watches = Watches
watches = Watches

# no-watches = A watch tells a client of every change to a key. To start one, type in the console:
no-watches = Ein Watch meldet einem Client jede Änderung eines Schlüssels. So startest du in der Konsole einen:

# node = node
node = Knoten

# watched-keys = watching
watched-keys = beobachtet

# every-key = all keys
every-key = alle Schlüssel

# seen = seen
seen = gesehen

# seen-hint = The last revision that the client received, and its node's current revision
seen-hint = Die letzte Revision, die der Client erhalten hat, und die aktuelle Revision seines Knotens

# seen-revision = { $seen } of { $revision }
seen-revision = { $seen } von { $revision }

# no-revision-seen = – of { $revision }
no-revision-seen = – von { $revision }

# reconnecting = reconnecting
reconnecting = verbindet neu

# starting = starting
starting = startet

# active = active
active = aktiv
