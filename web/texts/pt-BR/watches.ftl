# label = Watches and leases
label = Watches e leases

# all-rows = { GROUPED($count) }
all-rows = { GROUPED($count) }

# first-rows = the first { GROUPED($count) } of { GROUPED($total) }
first-rows = os primeiros { GROUPED($count) } de { GROUPED($total) }

# leases = Leases
leases = Leases

# no-leases = A lease deletes its keys unless a client renews it in time. To create one, type in the console:
no-leases = Um lease exclui suas chaves se nenhum cliente o renovar a tempo. Para criar um, digite no console:

# lease = lease
lease = lease

# time-left = time left
time-left = tempo restante

# time-left-hint = The time until the lease expires unless a client renews it, by the leader's clock
time-left-hint = Quanto falta, pelo relógio do líder, para o lease expirar se nenhum cliente o renovar

# seconds-left = { $seconds } of { GROUPED($ttl) } s
seconds-left = { $seconds } de { GROUPED($ttl) } s

# unknown-time = –
unknown-time = –

# keys = keys
keys = chaves

# more-keys = and { GROUPED($count) } more
more-keys = e mais { GROUPED($count) }

# kept-alive = renewed via
kept-alive = renovado via

# kept-alive-hint = The nodes through which a client is keeping the lease alive
kept-alive-hint = Os nós pelos quais um cliente mantém o lease ativo

# leader-counts = The leader, { $leader }, counts down each lease. A new leader starts again from the full TTL.
leader-counts = O líder, { $leader }, faz a contagem regressiva de cada lease. Um novo líder recomeça do TTL inteiro.

# no-leader = No lease can expire while there is no leader.
no-leader = Enquanto não houver líder, nenhum lease pode expirar.

# watches = Watches
watches = Watches

# no-watches = A watch tells a client of every change to a key. To start one, type in the console:
no-watches = Um watch avisa um cliente de cada mudança em uma chave. Para iniciar um, digite no console:

# node = node
node = nó

# watched-keys = watching
watched-keys = observa

# every-key = all keys
every-key = todas as chaves

# seen = seen
seen = viu

# seen-hint = The last revision that the client received, and its node's current revision
seen-hint = A última revisão que o cliente recebeu e a revisão atual do nó dele

# seen-revision = { $seen } of { $revision }
seen-revision = { $seen } de { $revision }

# no-revision-seen = – of { $revision }
no-revision-seen = – de { $revision }

# reconnecting = reconnecting
reconnecting = reconectando

# starting = starting
starting = iniciando

# active = active
active = ativo
