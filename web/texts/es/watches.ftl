# label = Watches and leases
label = Watches y leases

# all-rows = { GROUPED($count) }
all-rows = { GROUPED($count) }

# first-rows = the first { GROUPED($count) } of { GROUPED($total) }
first-rows = los primeros { GROUPED($count) } de { GROUPED($total) }

# leases = Leases
leases = Leases

# no-leases = A lease deletes its keys unless a client renews it in time. To create one, type in the console:
no-leases = Un lease borra sus claves si ningún cliente lo renueva a tiempo. Para crear uno, escribe en la consola:

# lease = lease
lease = lease

# time-left = time left
time-left = le queda

# time-left-hint = The time until the lease expires unless a client renews it, by the leader's clock
time-left-hint = El tiempo que falta para que el lease expire si ningún cliente lo renueva, según el reloj del líder

# seconds-left = { $seconds } of { GROUPED($ttl) } s
seconds-left = { $seconds } de { GROUPED($ttl) } s

# unknown-time = –
unknown-time = –

# keys = keys
keys = claves

# more-keys = and { GROUPED($count) } more
more-keys = y { GROUPED($count) } más

# kept-alive = renewed via
kept-alive = renovado vía

# kept-alive-hint = The nodes through which a client is keeping the lease alive
kept-alive-hint = Los nodos a través de los cuales un cliente mantiene vivo el lease

# leader-counts = The leader, { $leader }, counts down each lease. A new leader starts again from the full TTL.
leader-counts = El líder, { $leader }, lleva la cuenta atrás de cada lease. Un líder nuevo vuelve a empezar con el TTL completo.

# no-leader = No lease can expire while there is no leader.
no-leader = Ningún lease puede expirar mientras no haya líder.

# watches = Watches
watches = Watches

# no-watches = A watch tells a client of every change to a key. To start one, type in the console:
no-watches = Un watch avisa a un cliente de cada cambio en una clave. Para iniciar uno, escribe en la consola:

# node = node
node = nodo

# watched-keys = watching
watched-keys = observa

# every-key = all keys
every-key = todas

# seen = seen
seen = visto

# seen-hint = The last revision that the client received, and its node's current revision
seen-hint = La última revisión que recibió el cliente y la revisión actual de su nodo

# seen-revision = { $seen } of { $revision }
seen-revision = { $seen } de { $revision }

# no-revision-seen = – of { $revision }
no-revision-seen = – de { $revision }

# reconnecting = reconnecting
reconnecting = reconectando

# starting = starting
starting = iniciando

# active = active
active = activo
