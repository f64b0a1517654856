# proposes = { $leader } proposes { $entry } to its followers.
proposes = { $leader }はフォロワーに{ $entry }を提案します。

# patience = The leader has fallen silent, but no connection has closed. Its followers wait { $time } before they give up on it.
patience = リーダーは沈黙していますが、接続は切れていません。フォロワーは{ $time }待ってから見切りをつけます。

# looks = { $node } looks for a leader, and begins by voting for itself.
looks = { $node }はリーダーを探し、まず自分に投票します。

# disconnected = { $node } needs no timeout, because its connection to { $leader } has closed. It votes for itself.
disconnected = { $leader }との接続が切れたので、{ $node }はタイムアウトを待たず自分に投票します。

# timed-out = { $node } gives up on { $leader }, stops serving clients, and votes for itself.
timed-out = { $node }は{ $leader }に見切りをつけ、クライアントへの応答をやめて自分に投票します。

# abandoned = { $node } has too few followers for a majority, so it steps down and stops serving clients.
abandoned = フォロワーが過半数に足りないため、{ $node }は退任してクライアントへの応答をやめます。

# newer = { $node } changes its vote to { $candidate }, whose history is newer.
newer = { $node }は、履歴がより新しい{ $candidate }に投票先を変えます。

# higher = { $node } changes its vote to { $candidate }, because among equal histories the higher number wins.
higher = 履歴が同じなら番号の大きい方が勝つため、{ $node }は{ $candidate }に投票先を変えます。

# chosen = A majority has settled on { $node }, which must synchronise its followers before it can lead.
chosen = 過半数が{ $node }に決めました。リーダーになる前にフォロワーの同期が必要です。

# joins = { $node } learns that a majority has chosen { $leader }, and joins them.
joins = { $node }は過半数が{ $leader }を選んだことを知り、それに加わります。

# diff = { $node } receives the changes that it has missed from { $leader }.
diff = { $node }は、未受信の変更を{ $leader }から受け取ります。

# truncated = { $node } deletes the changes that are not in { $leader }'s history.
truncated = { $node }は、{ $leader }の履歴にない変更を削除します。

# snapshot = { $node } replaces its whole history with a snapshot from { $leader }.
snapshot = { $node }は、履歴全体を{ $leader }のスナップショットで置き換えます。

# established = A majority now has { $node }'s history, so it becomes the leader for epoch { $epoch }.
established = 過半数が履歴を受け取ったので、{ $node }がエポック{ $epoch }のリーダーになります。

# serves = { $node } is synchronised with { $leader }, and begins to serve clients.
serves = { $node }は{ $leader }と同期し、クライアントへの応答を始めます。

# not-serving = Without a leader, { $nodes } will not even answer reads.
not-serving = リーダーがいないため、{ $nodes }は読み取りにも応答しません。

# inherited = { CAPITAL($entry) } is committed, because { $leader } had it when it was elected and then synchronised a majority.
inherited = { $leader }が当選時に持っていて過半数を同期したので、{ $entry }はコミットされました。

# overruled = { CAPITAL($entry) } is lost, because a majority has adopted a history without it.
overruled = 過半数が{ $entry }のない履歴を採用したため、それは失われました。

# session = session
session = セッション
