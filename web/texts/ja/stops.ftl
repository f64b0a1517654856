# stored = { $node } has received and stored { $entry }, so it sends { $leader } an acknowledgement.
stored = { $node }が{ $entry }を受信して保存したので、{ $leader }に確認応答を送ります。

# arrives = { $node }'s acknowledgement arrives.
arrives = { $node }の確認応答が届きます。

# own-disk = { $node }'s own disk write finishes.
own-disk = { $node }自身のディスク書き込みが完了します。

# needs = That makes { SPELL($count) } of { SPELL($of) }, but { $node } needs { SPELL($needed) } to commit { $entry }.
needs = これで{ $of }台中{ $count }台ですが、{ $node }が{ $entry }をコミットするには{ $needed }台必要です。

# commits = That makes { SPELL($count) } of { SPELL($of) }, so { $node } commits { $entry } without waiting for { $others }.
commits = これで{ $of }台中{ $count }台なので、{ $node }は{ $others }を待たずに{ $entry }をコミットします。

# before-disk = That makes { SPELL($count) } of { SPELL($of) }, so { $node } commits { $entry } without waiting for its own disk.
before-disk = これで{ $of }台中{ $count }台なので、{ $node }は自身のディスクを待たずに{ $entry }をコミットします。

# majority = That makes a majority, so { $node } commits { $entry }.
majority = これで過半数なので、{ $node }は{ $entry }をコミットします。

# needs-both = { $node } cannot commit { $entry } until it has majorities of both the old and the new voters.
needs-both = 新旧両方の投票ノードで過半数を得るまで、{ $node }は{ $entry }をコミットできません。

# has-both = { $node } now has majorities of both the old and the new voters, so it commits { $entry }.
has-both = 新旧両方の投票ノードで過半数を得たので、{ $node }は{ $entry }をコミットします。

# late = { $node } did not need it, because { $entry } is already committed.
late = { $entry }はコミット済みなので、{ $node }はこれを待つ必要がありませんでした。

# earlier-term = { $node } cannot commit { $entry } by counting, because the entry is from an earlier term.
earlier-term = { $entry }は以前の任期のものなので、{ $node }は数えるだけではコミットできません。

# also = This also commits { $entry }.
also = これにより{ $entry }もコミットされます。

# learner = It does not count towards the majority, because { $node } has no vote.
learner = { $node }には投票権がないため、過半数には数えません。

# applies = { $node } applies { $entry }, now that it is committed.
applies = { $node }がコミット済みの{ $entry }を適用します。

# responds = { $node } applies { $entry } and responds to the client.
responds = { $node }が{ $entry }を適用し、クライアントに応答します。

# learns = { $node } learns that { $entry } is committed and applies it.
learns = { $node }が{ $entry }のコミットを知り、適用します。

# vote = { $node }'s vote arrives.
vote = { $node }の票が届きます。

# few-votes = That makes { SPELL($count) } of { SPELL($of) }, but { $node } needs { SPELL($needed) } to win.
few-votes = これで{ $of }票中{ $count }票ですが、{ $node }の当選には{ $needed }票必要です。

# wins = That makes { SPELL($count) } of { SPELL($of) }, so { $node } becomes the leader for term { $term }.
wins = これで{ $of }票中{ $count }票なので、{ $node }が任期{ $term }のリーダーになります。

# has-won = { $node } has already won without it.
has-won = { $node }はこの票を待たずに当選しています。
