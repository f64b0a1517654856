# Watches and leases.

label = Watches and leases
all-rows = { GROUPED($count) }
first-rows = the first { GROUPED($count) } of { GROUPED($total) }

leases = Leases
no-leases = A lease deletes its keys unless a client renews it in time. To create one, type in the console:
lease = lease
time-left = time left
time-left-hint = The time until the lease expires unless a client renews it, by the leader's clock
seconds-left = { $seconds } of { GROUPED($ttl) } s
unknown-time = –
keys = keys
more-keys = and { GROUPED($count) } more
kept-alive = renewed via
kept-alive-hint = The nodes through which a client is keeping the lease alive
leader-counts = The leader, { $leader }, counts down each lease. A new leader starts again from the full TTL.
no-leader = No lease can expire while there is no leader.

watches = Watches
no-watches = A watch tells a client of every change to a key. To start one, type in the console:
node = node
watched-keys = watching
every-key = all keys
seen = seen
seen-hint = The last revision that the client received, and its node's current revision
seen-revision = { $seen } of { $revision }
no-revision-seen = – of { $revision }
reconnecting = reconnecting
starting = starting
active = active
