# invitation = Click a catalog to read or write.
invitation = カタログをクリックすると読み書きできます。

# invitation-to-tap = Tap a catalog to read or write.
invitation-to-tap = カタログをタップすると読み書きできます。

# open = Read or write…
open = 読み書き…

# title = Ask { $node }
title = { $node }へのリクエスト

# key = Key
key = キー

# read = Read { $key }
read = { $key }を読み取る

# read-own = Read { $node }'s own copy
read-own = { $node }の手元の値を読み取る

# delete = Delete { $key }
delete = { $key }を削除

# input = Type a value, or key=value as in x=5.
input = 値、またはx=5のようにキー=値を入力します。

# no-key = The key before = is missing.
no-key = =の前にキーがありません。

# no-value = The value after = is missing.
no-value = =の後に値がありません。

# several = Write one key at a time.
several = キーは1つずつ書き込んでください。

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
