# cluster-view = Cluster view
cluster-view = クラスタービュー

# modified = modified Raft
modified = 改変版Raft

# modified-by = { $modified }:
modified-by = { $modified }：

# log = Log
log = ログ

# catalog = Catalog
catalog = カタログ

# keys = Keys
keys = キー

# services = Services
services = サービス

# nothing-on-disk = nothing on disk
nothing-on-disk = ディスクは空

# kept = kept on disk
kept = ディスクに保持

# log-kept = log kept on disk
log-kept = ログは保存済み

# kept-short = on disk
kept-short = 保存済み

# log-kept-short = log kept
log-kept-short = ログ保存済

# last-save = last save
last-save = 最後の保存

# first-entry = no-op
first-entry = no-op

# some-entries = { $count } of { $of }
some-entries = { $of }件中{ $count }件

# old = stale
old = 旧

# empty = empty
empty = 空

# deleted = deleted
deleted = 削除済み

# none = none
none = なし

# locked = locked
locked = 保持中

# waits = waiting
waits = 待機

# no-key = no { $key }
no-key = { $key }なし

# key-value = { $key } { $value }
key-value = { $key } { $value }

# catalog-says = Catalog: { $values }
catalog-says = カタログ：{ $values }

# lost-catalog-said = Catalog before the crash: { $values }
lost-catalog-said = クラッシュ前のカタログ：{ $values }

# lease = lease: { $seconds } s
lease = リース{ $seconds }秒

# more-keys = + { $keys ->
#     [one] 1 key
#    *[other] { $keys } keys
# }
more-keys = ほか{ $keys }キー

# no-keys = The catalogs are empty.
no-keys = カタログは空です。

# crash = Click to crash it
crash = クリックするとクラッシュします

# restart = Click to restart it
restart = クリックすると再起動します

# crash-hint = click to crash it, down arrow to read or write, Shift+Enter for more
crash-hint = クリックでクラッシュ、下矢印キーで読み書き、Shift+Enterでその他の操作

# restart-hint = click to restart it, Shift+Enter for more
restart-hint = クリックで再起動、Shift+Enterでその他の操作

# no-entries = no entries
no-entries = エントリなし

# entries = { $entries ->
#     [one] 1 entry
#    *[other] { $entries } entries
# }
entries = エントリ{ $entries }件

# none-committed = { $entries ->
#     [one] 1 entry, not committed
#    *[other] { $entries } entries, none committed
# }
none-committed = エントリ{ $entries }件、コミット済みなし

# some-committed = { $entries } entries, { $committed } committed
some-committed = エントリ{ $entries }件、{ $committed }件コミット済み

# all-committed = { $entries ->
#     [one] 1 entry, committed
#    *[other] { $entries } entries, all committed
# }
all-committed = エントリ{ $entries }件、全件コミット済み

# on-disks = { $system ->
#     [maelstrom] in { $copies } of { $of } logs
#    *[other] on { $copies } of { $of } disks
# }
on-disks = { $system ->
    [maelstrom] ログ{ $copies }/{ $of }台
   *[other] ディスク{ $copies }/{ $of }台
}

# can-commit = can commit
can-commit = コミット可

# cannot-commit = cannot commit
cannot-commit = コミット不可

# side = { $voters } of { $of }
side = { $voters }/{ $of }台

# side-voters = { $voters } of { $of } voters
side-voters = 投票ノード{ $voters }/{ $of }台

# new-side = { $voters } of { $of } new
new-side = 新{ $voters }/{ $of }台

# old-side = { $voters } of { $of } old
old-side = 旧{ $voters }/{ $of }台

# majority = a majority
majority = 過半数

# no-majority = no majority
no-majority = 過半数割れ

# alone = isolated
alone = 孤立

# cut-off-with = on the same side of the partition as { $nodes }
cut-off-with = 分断で{ $nodes }と同じ側

# no-such-key = no such key
no-such-key = キーなし

# waits-for-answer = waiting …
waits-for-answer = 待機中…

# waits-for = { $requests } pending
waits-for = { $requests }件待ち

# connected = connected
connected = 接続中

# client-paused = paused
client-paused = 一時停止

# a-lease = a lease
a-lease = リース

# reconnects = reconnecting …
reconnects = 再接続中…

# answered = ✓ OK
answered = ✓ OK

# failed = ✕ error
failed = ✕ エラー

# holds = holds { $name }
holds = { $name }保持

# queues = wants { $name }
queues = { $name }待ち

# watches = watches { $name }
watches = { $name }をウォッチ

# renews = renews a lease
renews = リース更新中

# caused-by-action = Caused by a user action.
caused-by-action = 原因はユーザーの操作です。

# caused-by-timer = Caused by a timer expiring.
caused-by-timer = 原因はタイマーの満了です。

# caused-by-start = Caused by the start of the run.
caused-by-start = 原因は実行の開始です。

# causes-dropped = Earlier events are no longer recorded.
causes-dropped = これより前のイベントの記録はありません。

# more-causes = … and more. Go to the last event listed to see earlier causes.
more-causes = …ほか。さらに前の原因は、一覧の最後のイベントに移動すると見られます。

# time = t = { $time } s
time = t = { $time }秒

# events-dropped = { $events ->
#     [one] the oldest event is no longer recorded
#    *[other] the oldest { GROUPED($events) } events are no longer recorded
# }
events-dropped = 最も古いイベント{ GROUPED($events) }件の記録はありません

# linearizable = ✓ linearizable: { $operations ->
#     [one] 1 operation
#    *[other] { GROUPED($operations) } operations
# }
linearizable = ✓ 線形化可能：操作{ GROUPED($operations) }件

# undecided = linearizability undecided: { $operations ->
#     [one] 1 operation
#    *[other] { GROUPED($operations) } operations
# }
undecided = 線形化可能性は未判定：操作{ GROUPED($operations) }件

# may-be-old = { $reads ->
#     [one] 1 read may be stale
#    *[other] { GROUPED($reads) } reads may be stale
# }
may-be-old = 読み取り{ GROUPED($reads) }件は古い値の可能性

# broken = ✕ violated: { $promise }
broken = ✕ 違反：{ $promise }

# broken-earlier = violated earlier: { $promise }
broken-earlier = 以前の違反：{ $promise }

# promise-undecided = undecided: { $promise }
promise-undecided = 未判定：{ $promise }

# label = View
label = ビュー

# hint = Press the comma key for the next view
hint = カンマキーで次のビューに切り替えます

# cluster = Cluster
cluster = クラスター

# logs = Logs
logs = ログ

# sequence = Sequence
sequence = シーケンス

# switch-to = Switch to the { $view } view
switch-to = { $view }ビューに切り替える

# view-key = view
view-key = ビュー

# next = switch to the next view
next = 次のビューに切り替える

# rules = Rules
rules = ルール

# acknowledged = { $count } of { $of } acknowledged
acknowledged = 確認応答 { $count }/{ $of }

# committed = committed
committed = コミット済み

# votes = { $count } of { $of } votes
votes = { $of }票中{ $count }票

# pre-votes = { $count } of { $of } pre-votes
pre-votes = PreVote { $count }/{ $of }

# elected = elected
elected = 当選

# drag-away = Drag { $node } away from the others to cut it off.
drag-away = { $node }を他のノードから離すと孤立します。

# drag-across = Drag { $node } to another side to move it there.
drag-across = { $node }を別の側へドラッグすると、そちらに移ります。

# drop-cuts = Release to cut { $node } off.
drop-cuts = ドロップすると{ $node }が孤立します。

# drop-joins = Release to put { $node } on the same side as { $others }.
drop-joins = ドロップすると{ $node }が{ $others }と同じ側に移ります。

# drop-heals = Release to heal the network.
drop-heals = ドロップすると分断が解消します。

# drop-forbidden = This task does not allow cutting links.
drop-forbidden = この課題ではリンクを切断できません。

# committed-by = committed by
committed-by = コミットしたノード

# elected-by = elected by
elected-by = 選出したノード

# has-write = ✓ has { $value }
has-write = ✓ { $value }あり

# vote-for = ✓ vote for { $leader }
vote-for = ✓ { $leader }に投票

# snapshot-of = snapshot of 1 to { $index }
snapshot-of = 1〜{ $index }のスナップショット

# snapshot-briefly = snapshot 1–{ $index }
snapshot-briefly = スナップショット1–{ $index }
