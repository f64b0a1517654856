# label = Watches and leases
label = ウォッチとリース

# all-rows = { GROUPED($count) }
all-rows = { GROUPED($count) }

# first-rows = the first { GROUPED($count) } of { GROUPED($total) }
first-rows = { GROUPED($total) }件中、最初の{ GROUPED($count) }件

# leases = Leases
leases = リース

# no-leases = A lease deletes its keys unless a client renews it in time. To create one, type in the console:
no-leases = リースは、クライアントが期限内に更新しないとキーを削除します。作成するには、コンソールに次を入力します：

# lease = lease
lease = リース

# time-left = time left
time-left = 残り

# time-left-hint = The time until the lease expires unless a client renews it, by the leader's clock
time-left-hint = クライアントが更新しない場合にリースが失効するまでの時間（リーダーの時計による）

# seconds-left = { $seconds } of { GROUPED($ttl) } s
seconds-left = { $seconds } / { GROUPED($ttl) }秒

# unknown-time = –
unknown-time = –

# keys = keys
keys = キー

# more-keys = and { GROUPED($count) } more
more-keys = ほか{ GROUPED($count) }個

# kept-alive = renewed via
kept-alive = 更新ノード

# kept-alive-hint = The nodes through which a client is keeping the lease alive
kept-alive-hint = クライアントがリースの維持に使っているノード

# leader-counts = The leader, { $leader }, counts down each lease. A new leader starts again from the full TTL.
leader-counts = リーダーの{ $leader }が各リースの残り時間を数えます。新しいリーダーはTTLを最初から数え直します。

# no-leader = No lease can expire while there is no leader.
no-leader = リーダーが不在の間、リースは失効しません。

# watches = Watches
watches = ウォッチ

# no-watches = A watch tells a client of every change to a key. To start one, type in the console:
no-watches = ウォッチは、キーの変更をすべてクライアントに知らせます。始めるには、コンソールに次を入力します：

# node = node
node = ノード

# watched-keys = watching
watched-keys = 対象

# every-key = all keys
every-key = 全キー

# seen = seen
seen = 受信済み

# seen-hint = The last revision that the client received, and its node's current revision
seen-hint = クライアントが最後に受け取ったリビジョンと、接続先ノードの現在のリビジョン

# seen-revision = { $seen } of { $revision }
seen-revision = { $seen } / { $revision }

# no-revision-seen = – of { $revision }
no-revision-seen = – / { $revision }

# reconnecting = reconnecting
reconnecting = 再接続中

# starting = starting
starting = 開始中

# active = active
active = 有効
