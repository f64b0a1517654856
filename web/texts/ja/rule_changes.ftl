# title = Change a rule
title = ルールを変更

# offered = Ways to get it wrong
offered = ありがちな間違い

# clients = Clients
clients = クライアント

# duplicates = Execute a client's request only once, even if the log has it twice.
duplicates = クライアントの要求は、ログに2回入っていても1回だけ実行します。

# reads = Put reads through the log, like writes.
reads = 読み取りも、書き込みと同じようにログを通します。

# restore = Restore the rule
restore = ルールを元に戻す

# verdict = { $harm ->
#     [safety] This change *can violate* { $property }.
#     [progress] This change *can stop all progress*.
#     [time] This change *only costs time*.
#    *[none] This change *did no harm* in any run that we tried.
# }
verdict = { $harm ->
    [safety] この変更は「{ $property }」に*違反するおそれがあります*。
    [progress] この変更で*処理がまったく進まなくなるおそれがあります*。
    [time] この変更では*時間が余計にかかるだけです*。
   *[none] 試したどの実行でも、この変更による*害はありませんでした*。
}

# size = The shortest run that we found has { SPELL($nodes) } { $nodes ->
#     [one] node
#    *[other] nodes
# } and { SPELL($steps) } { $steps ->
#     [one] step.
#    *[other] steps.
# }
size = 見つかった最短の実行は、ノード{ $nodes }台、{ $steps }ステップです。

# with-change = With your rule, at step { $step }
with-change = 変更後のルールでは（ステップ{ $step }）

# with-rule = With Raft's rule
with-rule = Raftのルールでは

# violated = In the end, { $property } is violated.
violated = 最終的に「{ $property }」に違反します。

# not-violated = No property is violated.
not-violated = どの性質にも違反しません。

# written = The write succeeds after { $time }.
written = 書き込みは{ $time }後に成功します。

# not-written = No write has succeeded after { $time }.
not-written = { $time }たっても、書き込みは1件も成功していません。

# find = Let me find it myself
find = 自分で見つける

# ask = Ask the class first
ask = 先にクラスに出題

# play-etcd = Play it on etcd
play-etcd = etcdで再生

# switch-on = Use it in this cluster
switch-on = このクラスターで使う

# start = Start a cluster with it
start = この変更で新しく起動

# to-table = Use it with a table
to-table = ログの表で使う

# back = Back to the rule
back = ルールに戻る

# in-table = The cluster will run modified Raft ({ $names }), but the answers are those for correct Raft.
in-table = クラスターは変更したRaft（{ $names }）で動きますが、答えは正しいRaftの場合のものです。

# set = { $is-on ->
#     [yes] From now on, the nodes run with the change { $name }.
#    *[no] From now on, the nodes run without the change { $name }.
# }
set = { $is-on ->
    [yes] 今後、ノードは変更{ $name }を有効にして動きます。
   *[no] 今後、ノードは変更{ $name }を無効にして動きます。
}

# leads = { $node } leads term { $term }.
leads = { $node }は任期{ $term }のリーダーです。

# stands = { $node } is a candidate in term { $term }.
stands = { $node }は任期{ $term }の候補者です。

# loses = { $node } stands in term { $term }, but learns of term { $later }.
loses = { $node }は任期{ $term }で立候補しますが、任期{ $later }があることを知ります。

# votes = { $node } gives { $candidate } its vote in term { $term }.
votes = { $node }は任期{ $term }で{ $candidate }に投票します。

# knows = { $node } has committed { $entries }.
knows = { $node }は{ $entries }をコミット済みです。

# sends = { $is-empty ->
#     [yes] { $node } sends a heartbeat to { $to }.
#    *[no] { $node } sends AppendEntries to { $to }.
# }
sends = { $is-empty ->
    [yes] { $node }は{ $to }にハートビートを送ります。
   *[no] { $node }は{ $to }にAppendEntriesを送ります。
}

# answers = { $accepts ->
#     [yes] { $node } accepts { $from }'s AppendEntries.
#    *[no] { $node } rejects { $from }'s AppendEntries.
# }
answers = { $accepts ->
    [yes] { $node }は{ $from }のAppendEntriesを受け入れます。
   *[no] { $node }は{ $from }のAppendEntriesを拒否します。
}

# ignores = { $node } ignores the message from { $from }.
ignores = { $node }は{ $from }からのメッセージを無視します。

# writes = { $node } writes { $entries }.
writes = { $node }は{ $entries }を書き込みます。

# deletes = { $node } loses { $entries }.
deletes = { $node }は{ $entries }を失います。

# commits = { $node } commits { $entries }.
commits = { $node }は{ $entries }をコミットします。

# forgets = { $node } forgets its vote.
forgets = { $node }は誰に投票したかを忘れます。

# resets = { $node } restarts its election timer.
resets = { $node }は選挙タイマーをリセットします。

# halts = { $node } halts because its log would have a gap, or is too short for its commitIndex or a nextIndex.
halts = ログに隙間ができてしまうか、ログがcommitIndexやnextIndexに対して短すぎるため、{ $node }は停止します。

# restarts = { $node } crashes and restarts.
restarts = { $node }はクラッシュして再起動します。

# requests = A client sends { $command }.
requests = クライアントが{ $command }を送ります。

# responds = The client receives { $response }.
responds = クライアントは{ $response }を受け取ります。

# let-run = The nodes now run by themselves, and a client tries to write.
let-run = ここからはノードが自動で動き、クライアントが書き込みを試みます。

# question = What is the worst that this change can do?
question = この変更で、最悪の場合どうなるでしょうか？

# choice = { $harm ->
#     [safety] It can violate a safety property
#     [progress] It can bring all progress to a halt
#     [time] It can make the cluster slower
#    *[none] It makes no real difference
# }
choice = { $harm ->
    [safety] 安全性の性質に違反することがある
    [progress] 処理がまったく進まなくなることがある
    [time] クラスターが遅くなることがある
   *[none] 実質的には何も変わらない
}

# task-safety = Find a run that violates a property. The nodes act only when you tell them to, with `stand`, `propose` and `replicate`.
task-safety = いずれかの性質に違反する実行を見つけてください。ノードは、`stand`、`propose`、`replicate`で指示されたときだけ動きます。

# task-progress = Get the cluster stuck, and show it with `put a 1`.
task-progress = クラスターを行き詰まらせ、それを`put a 1`で示してください。

# goal-safety = A property is violated
goal-safety = いずれかの性質に違反する

# goal-progress = A write fails despite a majority
goal-progress = 過半数がいるのに書き込みが失敗する

# hint = Try { $lines }.
hint = { $lines }を試してみてください。

# two-leaders = Two nodes have led the same term.
two-leaders = 2台のノードが同じ任期のリーダーになりました。

# lacks-entry = A leader lacks a committed entry, so that write can be lost.
lacks-entry = リーダーにコミット済みのエントリがないため、その書き込みは失われかねません。

# logs-differ = Two logs have an entry with the same index and term, but are not identical up to there.
logs-differ = 2つのログに同じインデックスと任期のエントリがあるのに、そこまでの内容が一致しません。

# states-differ = Two nodes have applied different commands at the same index.
states-differ = 2台のノードが、同じインデックスで異なるコマンドを適用しました。

# wrong-response = A client has received a response that a single computer would never have given.
wrong-response = クライアントは、1台のコンピューターなら決して返さない応答を受け取りました。

# has-voted = { $node } has voted for { $candidate } in term { $term }.
has-voted = { $node }は任期{ $term }で{ $candidate }に投票済みです。

# retries = No response comes in time, so the client sends the same request again.
retries = 応答が間に合わないため、クライアントは同じリクエストを再送します。

# delayed = The message from { $from } to { $to } is delayed.
delayed = { $from }から{ $to }へのメッセージが遅れます。

# arrives = { $from }'s delayed message from term { $term } reaches { $to }.
arrives = 遅れていた{ $from }の任期{ $term }のメッセージが{ $to }に届きます。

# overwrites = { $node } overwrites its entry { $index } from term { $term }.
overwrites = { $node }は任期{ $term }のエントリ{ $index }を上書きします。

# voted-twice = { $node } has now voted twice in term { $term }, first for { $first } and then for { $second }.
voted-twice = { $node }は任期{ $term }で、{ $first }と{ $second }に2回投票しました。

# cause = The cause is the changed rule: “{ $rule }”
cause = 原因は変更したルールです。「{ $rule }」

# demands = That property says: “{ $statement }”
demands = その内容は次のとおりです。「{ $statement }」

# repaired = The leader thus repairs the log: { $overwrite }
repaired = こうしてリーダーがログを修復します。{ $overwrite }

# instructive = The ten most instructive mistakes
instructive = 特に学びの多い十の間違い

# only-reported = Show only mistakes that real projects have made
only-reported = 実際のプロジェクトで起きた間違いだけを表示

# reported = Reports of this mistake:
reported = この間違いの報告：

# sends-snapshot = { $node } sends its snapshot to { $to }.
sends-snapshot = { $node }が{ $to }にスナップショットを送ります。

# saves = { $node } saves a snapshot through index { $index }.
saves = { $node }がインデックス{ $index }までのスナップショットを保存します。

# interrupted = { $node } crashes between the two writes of a snapshot.
interrupted = { $node }がスナップショットの二つの書き込みの間にクラッシュします。

# task-commands = You will also need { $commands }.
task-commands = { $commands }も必要です。

# answers-query = { $node } answers a read-only query.
answers-query = { $node }が読み取りに応答します。

# steps-down = { $node } steps down.
steps-down = { $node }が退任します。

# vote-changed = A node has voted for two candidates in one term.
vote-changed = あるノードが同じ任期に二つの候補者へ投票しました。

# refused = The node refuses { $command }.
refused = ノードは{ $command }を拒否します。
