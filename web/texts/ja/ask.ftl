# open = Read or write…
open = 読み書き…

# key = Key
key = キー

# read = Read { $key }
read = { $key }を読み取る

# read-own = Read { $node }'s own copy of { $key }
read-own = { $node }の手元の{ $key }を読む

# delete = Delete
delete = 削除

# by-majority = linearizable: a majority confirms the leader
by-majority = 線形化可能：過半数がリーダーを承認

# by-log = linearizable: it goes through the leader's log
by-log = 線形化可能：リーダーのログを経由

# by-lease = the leader trusts its lease, and asks no majority
by-lease = リーダーはリースを信頼し、過半数に確認しない

# unsure = may not be linearizable, because a rule was changed
unsure = ルールが変更されたため、線形化可能とは限らない

# serializable = serializable: quick, but may be stale
serializable = 直列化可能：速いが、古い値の場合がある

# local = quick, but may be stale
local = 速いが、古い値の場合がある

# down = { $node } is not running, so it cannot answer.
down = { $node }は動いていないため、応答できません。

# paused = { $node } is paused, so it cannot answer until it resumes.
paused = { $node }は一時停止中のため、再開するまで応答できません。

# replica = { $node } is a replica, and only a primary accepts writes.
replica = { $node }はレプリカです。書き込みを受け付けるのはプライマリだけです。

# form = The client's request
form = クライアントのリクエスト

# value = Value
value = 値

# send-to = Send to
send-to = 送信先

# any-node = any node
any-node = 任意

# add = Add
add = 追加

# replace = Replace
replace = 置換

# in-steps = Write step by step
in-steps = 1歩ずつ書き込む

# reads = Read
reads = 読む

# needs-parent = ZooKeeper's keys form a tree, so add { $parent } first.
needs-parent = ZooKeeperのキーは木構造なので、先に{ $parent }を追加してください。
