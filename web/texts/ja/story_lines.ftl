

# change = Making a change
change = 変更の実行

# write = Writing { $value }
write = { $value }の書き込み

# election = The election
election = 選挙

# read = Reading { $key }
read = { $key }の読み取り

# recovery = { $node }'s recovery
recovery = { $node }の復旧

# members = The membership change
members = メンバー変更

# others = Recent stories:
others = 最近の経過：

# no-story = The next write or election will appear here, step by step.
no-story = 次の書き込みや選挙の経過が、ここに順に表示されます。

# rule = The rule that decided
rule = 決め手のルール

# variables = The message and the variables
variables = メッセージと変数

# only-message = The message
only-message = メッセージ

# other-checks = Other checks, and what the paper says
other-checks = ほかの検査と論文の記述

# asked = A client sends it to { $nodes }
asked = クライアントが{ $nodes }に送信

# forwarded = { $node } forwards it to the leader
forwarded = { $node }がリーダーに転送

# appended = { $nodes } appends { $entry } as entry { $index }
appended = { $nodes }が{ $entry }をエントリ{ $index }として追加

# stored = { $count ->
#     [one] { $nodes } stores it
#    *[other] { $nodes } store it
# }
stored = { $nodes }が保存

# acknowledged = { $count ->
#     [one] { $nodes } acknowledges it
#    *[other] { $nodes } acknowledge it
# }
acknowledged = { $nodes }の確認応答が到着

# decided = { $nodes } acknowledges it: a majority, so it is committed
decided = { $nodes }で過半数に達し、コミット

# decided-by-disk = { $nodes }'s own disk completes a majority: committed
decided-by-disk = { $nodes }自身のディスクで過半数に達し、コミット

# committed = { $nodes } commits it
committed = { $nodes }がコミット

# committed-with = { $nodes } commits it with an entry of term { $term }
committed-with = { $nodes }が任期{ $term }のエントリとともにコミット

# applied = { $count ->
#     [one] { $nodes } applies it
#    *[other] { $nodes } apply it
# }
applied = { $nodes }が適用

# applied-and-responded = { $nodes } applies it and responds
applied-and-responded = { $nodes }が適用して応答

# learned = { $count ->
#     [one] { $nodes } learns of the commit and applies it
#    *[other] { $nodes } learn of the commit and apply it
# }
learned = { $nodes }がコミットを知って適用

# executed = { $count ->
#     [one] { $nodes } executes the command
#    *[other] { $nodes } execute the command
# }
executed = { $nodes }がコマンドを実行

# responded = The client receives its response
responded = クライアントが応答を受信

# failed = The client's request ends in an error
failed = クライアントのリクエストがエラーで終了

# refused = { $count ->
#     [one] { $nodes } rejects it: conflict
#    *[other] { $nodes } reject it: conflict
# }
refused = { $nodes }が競合のため拒否

# printed = kubectl prints { $text }
printed = kubectlの出力：{ $text }

# crashed = { $nodes } crashes
crashed = { $nodes }がクラッシュ

# lost = { $nodes } crashes and loses it
lost = { $nodes }がクラッシュしてエントリを失う

# cut-off = { $leader } is cut off from { $nodes }
cut-off = { $leader }が{ $nodes }から切断

# reconnected = { $leader } can reach { $nodes } again
reconnected = { $leader }が{ $nodes }と再接続

# healed = The network heals
healed = ネットワークが復旧

# stepped-down = { $count ->
#     [one] { $nodes } steps down
#    *[other] { $nodes } step down
# }
stepped-down = { $nodes }が退任

# succeeded-with = { $nodes } takes over, and has the entry
succeeded-with = エントリを持つ{ $nodes }が引き継ぐ

# succeeded-without = { $nodes } takes over without the entry
succeeded-without = エントリを持たない{ $nodes }が引き継ぐ

# retried = { $nodes } appends the client's retry as entry { $index }
retried = { $nodes }がクライアントの再試行をエントリ{ $index }として追加

# overwritten = { $count ->
#     [one] { $nodes } overwrites it
#    *[other] { $nodes } overwrite it
# }
overwritten = { $nodes }が上書き

# superseded = { $nodes } commits a conflicting entry, so this one is lost
superseded = { $nodes }が競合するエントリをコミットし、このエントリは失われる

# replaced = { $count ->
#     [one] { $nodes } replaces its data with a snapshot
#    *[other] { $nodes } replace their data with a snapshot
# }
replaced = { $nodes }がデータをスナップショットで置換

# polled = { $count ->
#     [one] { $nodes } starts a PreVote round
#    *[other] { $nodes } start a PreVote round
# }
polled = { $nodes }がPreVoteを開始

# stood = { $count ->
#     [one] { $nodes } starts an election
#    *[other] { $nodes } start an election
# }
stood = { $nodes }が選挙を開始

# stood-for = { $nodes } starts an election for term { $term }
stood-for = { $nodes }が任期{ $term }の選挙を開始

# voted = { $count ->
#     [one] { $nodes } votes for { $candidate }
#    *[other] { $nodes } vote for { $candidate }
# }
voted = { $nodes }が{ $candidate }に投票

# denied = { $count ->
#     [one] { $nodes } refuses to vote for { $candidate }
#    *[other] { $nodes } refuse to vote for { $candidate }
# }
denied = { $nodes }が{ $candidate }への投票を拒否

# counted = { $count ->
#     [one] { $candidate } receives the vote of { $nodes }
#    *[other] { $candidate } receives the votes of { $nodes }
# }
counted = { $candidate }に{ $nodes }の票が到着

# elected = { $nodes }'s vote completes a majority: { $candidate } wins
elected = { $nodes }の票で過半数に達し、{ $candidate }が当選

# won = { $nodes } becomes the leader
won = { $nodes }がリーダーになる

# promoted = { $nodes } becomes the primary
promoted = { $nodes }がプライマリになる

# followed = { $count ->
#     [one] { $nodes } follows { $leader }
#    *[other] { $nodes } follow { $leader }
# }
followed = { $nodes }が{ $leader }に従う

# ignored = { $candidate }'s request is ignored by { $nodes }
ignored = { $nodes }が{ $candidate }の要求を無視

# split = The vote in term { $term } is split
split = 任期{ $term }の選挙は票割れ

# asked-to-read = A client asks { $nodes }
asked-to-read = クライアントが{ $nodes }に問い合わせ

# redirected = The client is redirected to { $leader }
redirected = クライアントを{ $leader }に案内

# moved = The client moves to { $node }
moved = クライアントが{ $node }に移る

# read-locally = { $nodes } answers from its own copy
read-locally = { $nodes }が自身のコピーで応答

# read-appended = { $nodes } appends the read as entry { $index }
read-appended = { $nodes }が読み取りをエントリ{ $index }として追加

# asked-for-index = { $nodes } asks { $leader } how much is committed
asked-for-index = { $nodes }が{ $leader }にコミット済みの範囲を質問

# awaited-commit = { $nodes } must first commit in its own term
awaited-commit = { $nodes }はまず自身の任期でコミットが必要

# checked = { $nodes } checks that it still leads
checked = { $nodes }が今もリーダーかを確認

# confirmed = The leader is confirmed by { $nodes }
confirmed = { $nodes }がリーダーを承認

# convinced = { $nodes }'s confirmation completes a majority
convinced = { $nodes }の承認で過半数に到達

# granted-index = { $nodes } replies that entry { $index } is committed
granted-index = { $nodes }がエントリ{ $index }はコミット済みと回答

# had-index = { $nodes } has applied entry { $index }
had-index = { $nodes }はエントリ{ $index }を適用済み

# awaited-index = { $nodes } waits to apply entry { $index }
awaited-index = { $nodes }がエントリ{ $index }の適用を待つ

# found = The client reads: { $value }
found = クライアントの読み取り結果：{ $value }

# found-stale = The client reads: { $value }, which is stale
found-stale = クライアントの読み取り結果：{ $value }（古い結果）

# restarted = { $nodes } starts with its log up to entry { $index }
restarted = { $nodes }がエントリ{ $index }までのログで起動

# started-empty = { $nodes } starts with an empty log
started-empty = { $nodes }が空のログで起動

# lagged = Its catalog lags, because it does not know what is committed
lagged = コミット済みの範囲を知らないため、カタログが遅れる

# rejected = { $nodes } has no matching entry at index { $index }
rejected = { $nodes }には一致するエントリ{ $index }がない

# backed-up = { $nodes } goes back to entry { $index }
backed-up = { $nodes }がエントリ{ $index }まで戻る

# truncated = { $nodes } deletes its log from entry { $index } on
truncated = { $nodes }がエントリ{ $index }以降のログを削除

# received = { $nodes } appends { $entries }
received = { $nodes }が{ $entries }を追加

# applied-up-to = { $nodes } applies its log up to entry { $index }
applied-up-to = { $nodes }がエントリ{ $index }までログを適用

# caught-up = { $nodes } has caught up with the leader
caught-up = { $nodes }がリーダーに追いつく

# configured = For { $nodes }, a majority is now { $needed } of { $of }
configured = { $nodes }では過半数が{ $of }台中{ $needed }台になる

# joint = For { $nodes }, decisions now need two majorities
joint = { $nodes }では決定に2つの過半数が必要になる

# removed = { $nodes } shuts down
removed = { $nodes }が停止

# ahead = Still to come:
ahead = これから：

# ahead-response = A leader appends it, or the request fails
ahead-response = リーダーが追加するか、リクエストが失敗

# ahead-storing = The followers store it
ahead-storing = フォロワーが保存

# ahead-majority = A majority acknowledges it
ahead-majority = 過半数が確認応答

# ahead-fate = A later leader commits or replaces it
ahead-fate = 後のリーダーがコミットまたは置換

# ahead-applying = The leader applies it
ahead-applying = リーダーが適用

# ahead-learning = The followers learn of the commit
ahead-learning = フォロワーがコミットを知る

# ahead-timeout = A node starts an election
ahead-timeout = ノードが選挙を開始

# ahead-votes = A candidate wins if a majority votes for it
ahead-votes = 過半数の票を得た候補者が当選

# ahead-overwriting = The nodes that still have it overwrite it
ahead-overwriting = まだ持っているノードが上書き

# ahead-confirmation = A majority confirms the leader
ahead-confirmation = 過半数がリーダーを承認

# ahead-result = The client receives a value or an error
ahead-result = クライアントが値かエラーを受信

# ahead-contact = A leader makes contact
ahead-contact = リーダーから連絡が届く

# ahead-catching-up = The node applies all that is committed
ahead-catching-up = ノードがコミット済みのエントリをすべて適用

# no-rule = No rule of Raft decides anything in this step.
no-rule = このステップでRaftのルールが決めることはありません。

# meter-confirmed = { $count } of { $of } confirmed
meter-confirmed = { $of }台中{ $count }台が承認

# meter-read = read
meter-read = 読み取り

# newer = { $value }, not { $newer }
newer = { $newer }ではなく{ $value }

# timed-out = { $nodes }'s timer runs out first
timed-out = { $nodes }のタイマーが最初に切れる

# deletion = Deleting { $key }
deletion = { $key }の削除

# unanswered = The client gets no answer
unanswered = クライアントは応答なしで終了

# end = This is the end of the story.
end = 経過はここで終わりです。

# rafts-rule = Raft's rule
rafts-rule = Raftのルール

# details = Details
details = 詳細
