# request = { $leader } receives { $entry } from a client and appends it.
request = { $leader }がクライアントから{ $entry }を受け取り、ログに追加します。

# copies = { $leader } sends copies of { $entry } to its followers.
copies = { $leader }が{ $entry }のコピーをフォロワーに送ります。

# acknowledge = The followers acknowledge each copy that they store.
acknowledge = コピーを保存したフォロワーが確認応答を送ります。

# needs = { $leader } needs a majority, { SPELL($count) } of { SPELL($of) }.
needs = { $leader }には過半数の{ $of }台中{ $count }台が必要です。

# success = With a majority, { $entry } is committed, and the client receives OK.
success = 過半数に達して{ $entry }がコミットされ、クライアントがOKを受け取ります。

# catalogs = Each follower that hears the news applies { $entry } to its catalog.
catalogs = コミットを知ったフォロワーから、{ $entry }をカタログに適用します。

# no-heartbeats = The heartbeats have stopped.
no-heartbeats = ハートビートが途絶えました。

# no-leader = There is no leader to send heartbeats.
no-leader = ハートビートを送るリーダーがいません。

# random-wait = Each follower waits for a random time before it starts an election.
random-wait = 各フォロワーは、ランダムな時間だけ待ってから選挙を始めます。

# wait = Each follower waits for its timer before it starts an election.
wait = 各フォロワーは、タイマーが切れてから選挙を始めます。

# vote = { $count ->
#     [one] { $nodes } votes for { $candidate }.
#    *[other] { $nodes } vote for { $candidate }.
# }
vote = { $nodes }の{ $count }台が{ $candidate }に投票します。

# refuse-for-log = { $voter } refuses { $candidate }, because its own log is more up-to-date.
refuse-for-log = { $voter }は、自分のログのほうが新しいので{ $candidate }を拒否します。

# rival = { $node } also starts an election for term { $term }.
rival = { $node }も任期{ $term }の選挙を始めます。

# cut-off = The heartbeats no longer reach the majority, so the election timers on that side keep running.
cut-off = ハートビートが過半数に届かなくなったため、そちら側の選挙タイマーは進み続けます。

# collects = { $candidate } collects votes.
collects = { $candidate }が票を集めています。

# collects-majority = { $candidate } collects votes. It needs a majority, { SPELL($count) } of { SPELL($of) }, counting its own.
collects-majority = { $candidate }が票を集めています。自分の票を含め、過半数の{ $of }票中{ $count }票が必要です。

# retries = No candidate has won, so the elections go on in ever higher terms.
retries = どの候補者も勝てなかったので、任期を上げながら選挙が続きます。

# stands-in-vain = { $node } cannot reach a majority, so it keeps starting elections in ever higher terms.
stands-in-vain = { $node }は過半数と通信できないので、任期を上げながら選挙を繰り返します。

# series = Each further write begins as soon as the last has succeeded, and takes the same course.
series = 続く書き込みは、前の書き込みが成功するとすぐに始まり、同じ道をたどります。

# news = The client has its OK, while the news that { $entry } is committed is still on its way to the followers.
news = クライアントはOKを受け取りましたが、{ $entry }がコミットされたという知らせは、まだフォロワーに向かっている途中です。

# conflict = The logs conflict at index { $index }: { $node } has an entry from term { $term }, but { $leader } sends one from term { $other }.
conflict = インデックス{ $index }でログが食い違っています。{ $node }のエントリは任期{ $term }のものですが、{ $leader }は任期{ $other }のエントリを送っています。

# snapshot = { $leader } has discarded entries that { $node } needs, so it sends a snapshot instead.
snapshot = { $leader }は{ $node }に必要なエントリを破棄済みなので、代わりにスナップショットを送ります。

# two-leaders = There are two leaders, { $old } and { $new }, but only { $new } reaches a majority and can commit.
two-leaders = リーダーは{ $old }と{ $new }の2つですが、過半数と通信してコミットできるのは{ $new }だけです。
