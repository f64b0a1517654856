# title = The outcome
title = 結果

# skip = Skip to the outcome
skip = 結果まで進む

# skip-key = outcome
skip-key = 結果

# leads-all = { $leader } still leads, and reaches every voter.
leads-all = { $leader }は引き続きリーダーで、すべての投票ノードと通信できます。

# leads-most = { $leader } still leads and can commit, because { SPELL($count) } of { SPELL($of) } voters are a quorum.
leads-most = 投票ノード{ $of }台中{ $count }台は過半数なので、{ $leader }は引き続きリーダーとしてコミットできます。

# survived-one = The committed write, { $entry }, survived.
survived-one = コミット済みの書き込み（{ $entry }）は残りました。

# survived-two = Both committed writes survived.
survived-two = コミット済みの書き込みは2件とも残りました。

# survived-many = All { SPELL($count) } committed writes survived.
survived-many = コミット済みの書き込み{ $count }件はすべて残りました。

# survived-all = Every committed write survived.
survived-all = コミット済みの書き込みはすべて残りました。

# unreached = { $leader } cannot reach { $nodes }, but it still has a quorum and can commit.
unreached = { $leader }は{ $nodes }と通信できませんが、過半数があるのでコミットできます。

# caught-up = { $leader } has brought { $nodes } up to date.
caught-up = { $nodes }は{ $leader }に追いつきました。

# nothing-discarded = No entry had to be discarded.
nothing-discarded = 破棄されたエントリはありません。

# too-few = With { $count } of { $of } voters running, nothing can be committed, because a quorum needs { SPELL($missing) } more.
too-few = 動作中の投票ノードは{ $of }台中{ $count }台で、過半数にあと{ $missing }台足りないため、コミットできません。

# divided = No side has a quorum, so no write can be committed until a majority is connected again.
divided = どの側にも過半数がないため、過半数が再びつながるまでコミットできません。

# unstable = In { $time }, { SPELL($terms) } elections brought no lasting leader.
unstable = { $time }の間に{ $terms }回選挙がありましたが、リーダーは定着しませんでした。

# needs-links = Nodes that cannot reach each other keep competing, so healing the network would help.
needs-links = 互いに通信できないノードが競い続けるので、ネットワークの復旧が有効です。

# needs-timing = Raft needs random timeouts that are long enough for heartbeats and votes to get through.
needs-timing = Raftには、ハートビートと票が届くのに十分長い、ランダムなタイムアウトが必要です。

# unsettled = After { $time }, the cluster had not come to rest. Restoring its nodes, links and timing may help.
unsettled = { $time }たってもクラスタは落ち着きませんでした。ノード、リンク、タイミングを元に戻すと改善するかもしれません。

# members = The membership change is committed, so a quorum is now { SPELL($needed) } of { SPELL($of) }.
members = メンバー変更がコミットされ、過半数は{ $of }台中{ $needed }台です。

# learners = It does not count { $nodes }, because learners have no vote.
learners = { $nodes }には投票権がないので、数に入りません。

# unhealthy = etcd refuses the membership change, because it first wants enough voters to have been connected for five seconds.
unhealthy = etcdはメンバー変更を拒否します。十分な数の投票者が5秒間つながっていることが先に必要だからです。

# each-of = each of { $entries }
each-of = { $entries }

# each-of-many = each of { SPELL($count) } writes
each-of-many = { $count }件の書き込み

# committed = { CAPITAL($entry) } is committed, because a majority has stored it.
committed = 過半数が保存したので、{ $entry }はコミットされました。

# inherited = { CAPITAL($entry) } is committed, because { $leader } had it when it was elected and then committed an entry of its own term.
inherited = { $leader }が当選時に持っていて、その後自分の任期のエントリをコミットしたので、{ $entry }もコミットされました。

# repeated = { CAPITAL($entry) } is committed, because it was requested again.
repeated = 要求が再送されたので、{ $entry }はコミットされました。

# overruled = { CAPITAL($entry) } is lost, because a conflicting entry was committed instead.
overruled = 競合するエントリが代わりにコミットされたので、{ $entry }は失われました。

# discarded = { CAPITAL($entry) } is lost: it was never committed, and { $nodes } discarded it.
discarded = { $entry }は失われました。コミットされないまま、{ $nodes }が破棄しました。

# vanished = { CAPITAL($entry) } is lost, because no log has it.
vanished = どのログにもないので、{ $entry }は失われました。

# sent-to-crashed = { CAPITAL($entry) } is lost: it was sent to { $node }, which is down, and no log has it.
sent-to-crashed = 送信先の{ $node }が停止しており、どのログにもないので、{ $entry }は失われました。

# awaits-entry = { CAPITAL($entry) } is undecided until { $leader } commits an entry of its own term.
awaits-entry = { $leader }が自分の任期のエントリをコミットするまで、{ $entry }は未確定です。

# doomed = { CAPITAL($entry) } is undecided, but { $leader } lacks it, so its next commit would rule it out.
doomed = { $entry }は未確定ですが、{ $leader }にはないので、次のコミットで失われます。

# awaits-quorum = { CAPITAL($entry) } is undecided: it is on { $nodes }, and survives if the next leader to commit has it.
awaits-quorum = { $entry }は未確定です。{ $nodes }にあり、次にコミットするリーダーが持っていれば残ります。

# under-way = { CAPITAL($entry) } is undecided, because it may still reach a leader.
under-way = まだリーダーに届く可能性があるので、{ $entry }は未確定です。

# untold = Its client cannot know that it succeeded.
untold = クライアントには、成功したことがわかりません。

# current = That is the latest committed value.
current = これは最新のコミット済みの値です。

# unanswered = The read at { $node } failed rather than risk a stale value.
unanswered = { $node }での読み取りは、古い値を返す危険を避けて失敗しました。

# unanswered-down = The read failed because { $node } was unavailable, so its client has to ask another node.
unanswered-down = { $node }が応答できず読み取りは失敗したので、クライアントは別のノードに尋ねる必要があります。

# duplicate = the duplicate of { $from }'s { $kind }
duplicate = 複製された{ $from }の{ $kind }

# delayed = { $from }'s delayed { $kind }
delayed = 遅れた{ $from }の{ $kind }

# acknowledgement = acknowledgement
acknowledgement = 確認応答

# vote = vote
vote = 票

# message-lost = { CAPITAL($message) } never reached { $to }.
message-lost = { $message }は{ $to }に届きませんでした。

# message-idle = { CAPITAL($message) } has reached { $to }, and changed nothing.
message-idle = { $message }は{ $to }に届きましたが、何も変わりませんでした。

# message-counted = { CAPITAL($message) } has reached { $to }, which counts each node only once.
message-counted = { $message }は{ $to }に届きましたが、各ノードは一度しか数えられません。

# message-handled = { $to } handled { $message } like any other.
message-handled = { $to }は{ $message }を通常どおり処理しました。

# held = { $from }'s { $kind } to { $to } is still being held.
held = { $from }から{ $to }への{ $kind }は保留されたままです。

# resent = { $leader } sent { $nodes } again what had been dropped.
resent = { $leader }は、破棄された内容を{ $nodes }に再送しました。

# dropped = The cluster has carried on without what was dropped.
dropped = クラスタは、破棄されたメッセージなしで動き続けました。

# majority = Only the side with { $nodes } can commit.
majority = コミットできるのは{ $nodes }の側だけです。

# minority = Without a quorum, { $nodes } can win no election.
minority = 過半数のない{ $nodes }は選挙に勝てません。

# elections = That took { SPELL($count) } elections.
elections = 選挙は{ $count }回かかりました。

# unaware = { $node } still believes that it leads.
unaware = { $node }はまだ自分がリーダーだと思っています。

# snapshot = It sent a snapshot in place of the entries that it had discarded.
snapshot = 破棄済みのエントリの代わりに、スナップショットが送られました。

# all-committed = { CAPITAL($entries) } are committed, because a majority has stored them.
all-committed = 過半数が保存したので、{ $entries }はコミットされました。

# message-discarded = TCP discarded { $message } before Raft could see it, so { $to } received the request only once.
message-discarded = Raftに届く前にTCPが{ $message }を破棄したため、{ $to }はリクエストを1回だけ受け取りました。

# leads-now = { $leader } now leads the cluster.
leads-now = 現在のリーダーは{ $leader }です。

# gap = The cluster was without a working leader for { $time }.
gap = 機能するリーダーがいなかった時間は{ $time }です。

# deposed = { $node } returned with a higher term and deposed { $leader }, which PreVote would have prevented.
deposed = { $node }が大きい任期で復帰して{ $leader }を退任させましたが、PreVoteがあれば防げました。

# full-disk = { $leader } leads, but it cannot store another write, because its disk is full.
full-disk = { $leader }はリーダーですが、ディスクが満杯で次の書き込みを保存できません。

# too-few-disks = { $leader } cannot commit another write, because only { SPELL($count) } of { SPELL($of) } voters can store it.
too-few-disks = 保存できる投票ノードが{ $of }台中{ $count }台だけなので、{ $leader }は次の書き込みをコミットできません。

# split-votes = The votes were split in { SPELL($count) } of them.
split-votes = そのうち{ $count }回は票割れでした。

# outdated-logs = With an outdated log, { $nodes } could not win.
outdated-logs = { $nodes }はログが古く、当選できませんでした。

# no-promise = Its client never got OK, so no promise was broken.
no-promise = クライアントはOKを受け取っていないので、約束は破られていません。

# message-outdated = { CAPITAL($message) } has reached { $to }, and changed nothing, because its term is outdated.
message-outdated = { $message }は{ $to }に届きましたが、任期が古いので何も変わりませんでした。

# client-waits = A client is still waiting for its answer.
client-waits = まだ応答を待っているクライアントがあります。

# survived-deletion = Everything that was committed survived, including { $entry }.
survived-deletion = { $entry }を含め、コミット済みのものはすべて残りました。

# head-start = Its fast clock gave { $leader } a head start, but the election was safe, because { $leader } still needed the votes of a majority.
head-start = { $leader }は時計が速いため先行しましたが、過半数の票が必要なことは変わらないので、選挙は安全でした。

# each-of-many-changes = each of { SPELL($count) } writes and deletions
each-of-many-changes = { $count }件の書き込みと削除

# wins = { CAPITAL($later) } wins over { $earlier }, because it reached the leader later.
wins = 後からリーダーに届いたので、{ $earlier }ではなく{ $later }の結果が残ります。

# recent-writes = The cluster has committed { $committed } of the last { $count } writes, and has acknowledged { $acknowledged }.
recent-writes = 直近{ $count }件の書き込みのうち、コミット済みは{ $committed }件、成功を返したのは{ $acknowledged }件です。

# retried = The client has sent { $entry } { SPELL($count) } times, so it has that many entries, none of which is committed.
retried = クライアントが{ $entry }を{ $count }回送ったので、同じ数のエントリがありますが、どれもコミットされていません。

# campaigns = { $node } cannot reach the leader, so it keeps starting elections in ever higher terms.
campaigns = { $node }はリーダーと通信できないので、任期を上げながら選挙を繰り返します。

# leads-without-vote = { $leader } is now a learner without a vote, but the raft crate lets it go on leading.
leads-without-vote = { $leader }は投票権のないラーナーになりましたが、raftクレートではリーダーを続けます。

# handover = { $leader } was trying to hand over to { $node }, and a leader drops all writes meanwhile.
handover = { $leader }は{ $node }にリーダーを譲ろうとしていました。その間、リーダーは書き込みを破棄します。
