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

# by-majority = Never out of date, because a majority confirms the leader first (linearizable).
by-majority = 先に過半数がリーダーを承認するので、必ず最新です（線形化可能）。

# by-log = Never out of date, because it goes through the leader's log (linearizable).
by-log = リーダーのログを経由するので、必ず最新です（線形化可能）。

# by-lease = The leader answers without asking a majority, because it was confirmed a moment ago (a lease).
by-lease = リーダーは承認されたばかりなので、過半数に尋ねずに答えます（リース）。

# unsure = It may be out of date, because a rule was changed.
unsure = ルールが変更されたため、古い値の場合があります。

# serializable = Quick, but it may be out of date (serializable).
serializable = 速いものの、古い値の場合があります（直列化可能）。

# local = Quick, but it may be out of date.
local = 速いものの、古い値の場合があります。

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

# in-steps = Write in steps
in-steps = 1歩ずつ書き込む

# cannot-delete = To delete, type a key that exists, and choose a node that runs.
cannot-delete = 削除するには、存在するキーを入力し、稼働中のノードを選んでください。

# reads = Read
reads = 読む

# needs-parent = ZooKeeper's keys form a tree, so add { $parent } first.
needs-parent = ZooKeeperのキーは木構造なので、先に{ $parent }を追加してください。
