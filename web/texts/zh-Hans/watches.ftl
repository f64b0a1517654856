# label = Watches and leases
label = 监听与租约

# all-rows = { GROUPED($count) }
all-rows = { GROUPED($count) }

# first-rows = the first { GROUPED($count) } of { GROUPED($total) }
first-rows = 前 { GROUPED($count) } 个，共 { GROUPED($total) } 个

# leases = Leases
leases = 租约

# no-leases = A lease deletes its keys unless a client renews it in time. To create one, type in the console:
no-leases = 客户端若不按时续约，租约就会删除它的键。要创建一个，请在控制台输入：

# lease = lease
lease = 租约

# time-left = time left
time-left = 剩余时间

# time-left-hint = The time until the lease expires unless a client renews it, by the leader's clock
time-left-hint = 若客户端不续约，租约还有多久过期（以领导者的时钟为准）

# seconds-left = { $seconds } of { GROUPED($ttl) } s
seconds-left = { $seconds }/{ GROUPED($ttl) } 秒

# unknown-time = –
unknown-time = –

# keys = keys
keys = 键

# more-keys = and { GROUPED($count) } more
more-keys = 及另外 { GROUPED($count) } 个

# kept-alive = renewed via
kept-alive = 续约节点

# kept-alive-hint = The nodes through which a client is keeping the lease alive
kept-alive-hint = 客户端通过哪些节点为此租约续约

# leader-counts = The leader, { $leader }, counts down each lease. A new leader starts again from the full TTL.
leader-counts = 每个租约都由领导者 { $leader } 倒计时。新领导者会按完整的 TTL 重新计时。

# no-leader = No lease can expire while there is no leader.
no-leader = 没有领导者时，租约不会过期。

# watches = Watches
watches = 监听

# no-watches = A watch tells a client of every change to a key. To start one, type in the console:
no-watches = 监听会把键的每次变更告知客户端。要开始监听，请在控制台输入：

# node = node
node = 节点

# watched-keys = watching
watched-keys = 监听对象

# every-key = all keys
every-key = 所有键

# seen = seen
seen = 已收到

# seen-hint = The last revision that the client received, and its node's current revision
seen-hint = 客户端最后收到的修订号，以及所连节点当前的修订号

# seen-revision = { $seen } of { $revision }
seen-revision = { $seen }/{ $revision }

# no-revision-seen = – of { $revision }
no-revision-seen = –/{ $revision }

# reconnecting = reconnecting
reconnecting = 重连中

# starting = starting
starting = 启动中

# active = active
active = 活跃
