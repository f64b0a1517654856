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

# applies-it = { $node } applies it.
applies-it = { $node }がそれを適用します。

# applies-it-and-responds = { $node } applies it and responds.
applies-it-and-responds = { $node }がそれを適用して応答します。

# applies-them = { $node } applies them.
applies-them = { $node }がそれらを適用します。

# learns-all = { $node } learns of the commit and applies { $entries }.
learns-all = { $node }がコミットを知り、{ $entries }を適用します。

# applies-all = { $node } applies { $entries }.
applies-all = { $node }が{ $entries }を適用します。

# receives = { $node } appends { $entries } from { $leader }.
receives = { $node }が{ $leader }から届いた{ $entries }を追加します。

# replaces = It appends { $leader }'s { $entries } instead.
replaces = 代わりに{ $leader }の{ $entries }を追加します。

# forwards = { $node } is not the leader, so it forwards the request to { $leader }.
forwards = { $node }はリーダーではないので、要求を{ $leader }に転送します。

# redirects = { $node } is not the leader, so it redirects the client to { $leader }.
redirects = { $node }はリーダーではないので、クライアントを{ $leader }に案内します。

# redirects-in-vain = { $node } redirects the client to { $leader }, not knowing that it is down.
redirects-in-vain = { $node }は{ $leader }のダウンを知らずに、クライアントをそこへ案内します。

# repeats = The client has repeated its request, so { $node } appends { $entry } again.
repeats = クライアントが要求を再送したので、{ $node }は{ $entry }をもう一度追加します。

# no-leader = { $node } knows no leader, so the request has to wait.
no-leader = { $node }はリーダーを知らないので、要求は待たされます。

# unreachable = But { $node } cannot reach { $leader }.
unreachable = しかし{ $node }から{ $leader }には届きません。

# outnumbered = { $node } reaches only { SPELL($count) } of { SPELL($of) } voters, which is not a quorum.
outnumbered = { $node }が通信できるのは投票ノード{ $of }台中{ $count }台だけで、過半数に届きません。

# abandoned = The request to { $node } times out. Its client never got an OK, and cannot tell that { $entry } has been lost.
abandoned = { $node }への要求がタイムアウトします。クライアントはOKを受け取っておらず、{ $entry }が失われたことは分かりません。

# reads-locally = { $node } answers a read from its own copy, without asking any other node.
reads-locally = { $node }はほかのノードに尋ねず、自身のコピーで読み取りに応答します。

# read-is-logged = Committing the read will prove that it still leads.
read-is-logged = この読み取りをコミットできれば、今もリーダーだと証明できます。

# asks-for-index = { $node }'s copy may be stale, so it asks { $leader } how much is committed.
asks-for-index = { $node }のコピーは古いかもしれないので、どこまでコミット済みかを{ $leader }に尋ねます。

# checks = { $node } has committed up to entry { $index }. Before it answers, it sends heartbeats to check that it still leads.
checks = { $node }はエントリ{ $index }までコミット済みです。答える前に、今もリーダーかをハートビートで確認します。

# confirms = { $from }'s reply confirms { $node } as the leader.
confirms = { $from }が応答し、{ $node }をリーダーと承認します。

# few-confirm = That makes { SPELL($count) } of { SPELL($of) }, but the read needs { SPELL($needed) }.
few-confirm = これで{ $of }台中{ $count }台ですが、読み取りには{ $needed }台必要です。

# most-confirm = That makes a majority, so { $node } has missed no write.
most-confirm = これで過半数なので、{ $node }が見逃した書き込みはありません。

# grants-index = { $node } tells { $to } that the read must include entry { $index } (the read index).
grants-index = { $node }は{ $to }に、読み取りにはエントリ{ $index }まで必要だと伝えます（読み取りインデックス）。

# has-index = { $node } learns that the read must include entry { $index }, which it has already applied.
has-index = { $node }は、読み取りにエントリ{ $index }まで必要だと知ります。そこまでは適用済みです。

# awaits-index = { $node } learns that the read must include entry { $index }, so it waits until it has applied that entry.
awaits-index = { $node }は、読み取りにエントリ{ $index }まで必要だと知り、それを適用するまで待ちます。

# stale = That is stale: { $node } already holds { $value }.
stale = これは古い結果です。{ $node }にはすでに{ $value }があります。

# stale-deleted = That is stale: { $node } has already deleted the key.
stale-deleted = これは古い結果です。{ $node }はすでにキーを削除しています。

# stands-again = { $node } has not won its election in time, so it starts another one, for term { $term }.
stands-again = { $node }は時間内に当選できなかったので、任期{ $term }の選挙を新たに始めます。

# cannot-win = It cannot win while it reaches only { SPELL($count) } of { SPELL($of) } voters.
cannot-win = 投票ノード{ $of }台中{ $count }台としか通信できない間は、当選できません。

# ignores = { $node } has heard from its leader, { $leader }, within the election timeout, so it ignores { $candidate }'s RequestVote and stays in term { $term }.
ignores = { $node }は選挙タイムアウト以内にリーダー{ $leader }から連絡を受けたので、{ $candidate }のRequestVoteを無視して任期{ $term }にとどまります。

# leader-ignores = { $node } still regards itself as the leader, so it ignores { $candidate }'s RequestVote and stays in term { $term }.
leader-ignores = { $node }は今も自分をリーダーとみなしているので、{ $candidate }のRequestVoteを無視して任期{ $term }にとどまります。

# rival = { $node } is standing in the same term.
rival = { $node }も同じ任期で立候補しています。

# no-op = { $node } appends a no-op entry.
no-op = { $node }がno-opエントリを追加します。

# split-vote = This is a split vote: { $candidates } share the votes, and none has a majority.
split-vote = 票割れです。{ $candidates }に票が分かれ、どの候補者も過半数に届きません。

# new-term = { $node } is now a follower in term { $term }.
new-term = { $node }は任期{ $term }のフォロワーになります。

# follows = { $node } now follows { $leader } in term { $term }.
follows = { $node }は任期{ $term }で{ $leader }に従います。

# falls-back = Its catalog was last saved before { $entry }, which survives in its log.
falls-back = 最後に保存したカタログに{ $entry }は未反映ですが、ログには残っています。

# pending = It had not committed { $entry }, which is on { SPELL($count) } of { SPELL($of) } disks.
pending = { $entry }は未コミットのまま、{ $of }台中{ $count }台のディスクにあります。

# last-messages = Its last messages are still on their way.
last-messages = 最後に送ったメッセージはまだ配送中です。

# down = { $nodes } are now down.
down = 現在、{ $nodes }がダウンしています。

# crashed-candidate = It had { $votes } of the { $needed } votes that it needed, and its voters do not get theirs back.
crashed-candidate = 必要な{ $needed }票のうち{ $votes }票を得ていました。投じられた票は戻りません。

# restarts = { $node } restarts with what its disk has kept: term { $term } and its log up to entry { $last }.
restarts = { $node }は、ディスクに残った任期{ $term }とエントリ{ $last }までのログで再起動します。

# lags = Its catalog lags behind until it learns what is committed.
lags = どこまでコミット済みかを知るまで、カタログは遅れたままです。

# more-voters = With { $nodes }, { $node }'s majority changes from { $before } of { $earlier } to { $needed } of { $voters }.
more-voters = { $nodes }が加わり、{ $node }にとっての過半数は{ $earlier }台中{ $before }台から{ $voters }台中{ $needed }台になります。

# fewer-voters = Without { $nodes }, { $node }'s majority changes from { $before } of { $earlier } to { $needed } of { $voters }.
fewer-voters = { $nodes }が抜け、{ $node }にとっての過半数は{ $earlier }台中{ $before }台から{ $voters }台中{ $needed }台になります。

# adds-voter = The change would make { $node } a voter.
adds-voter = { $node }を投票ノードにする変更です。

# adds-learner = The change would make { $node } a learner.
adds-learner = { $node }をラーナーにする変更です。

# removes = The change would remove { $node }.
removes = { $node }を削除する変更です。

# placeholder = { $node } cannot begin a membership change yet, so it appends an empty entry instead.
placeholder = { $node }はまだメンバーシップの変更を始められないので、代わりに空のエントリを追加します。

# all-latency = All messages now take { $time }.
all-latency = どのメッセージも届くまでに{ $time }かかるようになります。

# all-loss = On every link, { $share } of the messages are now lost.
all-loss = すべてのリンクで、メッセージの{ $share }が失われるようになります。

# both-cut = The link between { $from } and { $to } is cut.
both-cut = { $from }と{ $to }の間のリンクが切断されました。

# dropped = { SPELL($count, case: "upper") } messages are dropped.
dropped = メッセージを{ $count }件破棄します。

# both-ways = The same holds in the other direction.
both-ways = 逆方向も同様です。

# many-links = In all, this applies to { $count } one-way links.
many-links = 対象となる片方向リンクは全部で{ $count }本です。

# other-nodes = The same applies to { $nodes }.
other-nodes = { $nodes }も同様です。

# stored-snapshot = { $node } has stored the snapshot, so it sends { $leader } an acknowledgement.
stored-snapshot = { $node }がスナップショットを保存したので、{ $leader }に確認応答を送ります。

# which-message = It is { $from }'s { $kind } to { $to }.
which-message = 対象は{ $from }から{ $to }への{ $kind }です。

# sender-down = { $node } sent the message before it went down.
sender-down = このメッセージは、{ $node }が停止する前に送ったものです。

# handed-over = { $node } has told it to, in order to hand over the leadership.
handed-over = リーダーを譲るために、{ $node }がそう指示しました。

# reunited = { $nodes } now have a quorum.
reunited = これで{ $nodes }が過半数になります。

# sends-vote = { $node } has stored its vote, and sends it to { $candidate }.
sends-vote = { $node }が投票を保存し、{ $candidate }に送ります。

# unstored = It cannot acknowledge that until its disk has stored it.
unstored = ディスクに保存するまで、確認応答は送れません。

# cut-from = { $node } loses its links to { $nodes }.
cut-from = { $node }が{ $nodes }から切り離されました。

# cannot-send = { $node }'s messages no longer reach { $nodes }.
cannot-send = { $node }のメッセージが{ $nodes }に届かなくなりました。

# cannot-hear = { $node } no longer hears from { $nodes }.
cannot-hear = { $node }に{ $nodes }からのメッセージが届かなくなりました。

# reaches-only = { $node } now reaches only { $nodes }.
reaches-only = { $node }が通信できるのは{ $nodes }だけです。

# too-late = It is too late, because { $leader } has already won term { $term }.
too-late = { $leader }がすでに任期{ $term }で当選しているため、手遅れです。

# refused = The client at { $node } cannot write { $entry }: { $error }.
refused = { $node }のクライアントは{ $entry }を書き込めません：{ $error }。

# kept-vote = It has also kept its vote for { $candidate }, so it cannot vote for another node in term { $term }.
kept-vote = { $candidate }への投票も残っているので、任期{ $term }では他のノードに投票できません。

# kept-own-vote = It has also kept its vote for itself, so it cannot vote for another node in term { $term }.
kept-own-vote = 自分への投票も残っているので、任期{ $term }では他のノードに投票できません。

# fast-clock = { $node }'s fast clock has shortened its wait.
fast-clock = { $node }は時計が速いため、待ち時間が短くなりました。

# slow-leader = { $leader }'s slow clock makes its heartbeats less frequent.
slow-leader = { $leader }は時計が遅いため、ハートビートの間隔が延びています。
