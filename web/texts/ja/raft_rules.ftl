# append-reply = AppendEntries reply
append-reply = AppendEntries応答

# vote-reply = RequestVote reply
vote-reply = RequestVote応答

# pre-vote-reply = PreVote reply
pre-vote-reply = PreVote応答

# heartbeat = Heartbeat
heartbeat = ハートビート

# heartbeat-reply = Heartbeat reply
heartbeat-reply = ハートビート応答

# read-index-reply = ReadIndex reply
read-index-reply = ReadIndex応答

# proposal = Proposal
proposal = 提案

# no-entries = none
no-entries = なし

# no-step = Step through the run to see which rule decides what a node does.
no-step = 実行を1ステップずつ進めると、どのルールがノードの動作を決めるのかが分かります。

# question-open = The deciding rule is hidden until the question has been answered.
question-open = 決め手となるルールは、質問に答えるまで表示されません。

# extension = extension
extension = 拡張

# crate-differs = Unlike the paper and etcd, in the raft crate
crate-differs = 論文やetcdと異なり、raftクレートでは

# differs = { $system ->
#     [consul] Unlike the paper, in simulated Consul
#    *[other] Unlike the paper, in etcd
# }
differs = { $system ->
    [consul] 論文との違い（シミュレーション上のConsul）
   *[other] 論文との違い（etcd）
}

# broken = This rule is deliberately broken
broken = このルールは意図的に破られています

# still-uncommitted = Entry { $index } is on a majority but remains uncommitted, because it is from term { $term }, not from the current term { $current }.
still-uncommitted = エントリ{ $index }は過半数にありますが、現在の任期{ $current }ではなく任期{ $term }のものなので、未コミットのままです。

# checked = Checked:
checked = 確認済み：

# deciding = Deciding rule:
deciding = 決め手のルール：

# not-checked = Not checked in this step:
not-checked = このステップでは未確認：

# title-receives = { $kind ->
#     [heartbeat] { $node } receives a heartbeat
#     [reply] { $node } receives a reply from { $from }
#     [proposal] { $node } receives a proposal
#    *[other] { $node } receives { $name }
# }
title-receives = { $kind ->
    [heartbeat] { $node }がハートビートを受信
    [reply] { $node }が{ $from }の応答を受信
    [proposal] { $node }が提案を受信
   *[other] { $node }が{ $name }を受信
}

# title-timeout = { $node }'s election timer expires
title-timeout = { $node }の選挙タイマーが満了

# title-quorum = { $node } checks for a majority
title-quorum = { $node }が過半数との通信を確認

# title-synced = { $node } finishes a disk write
title-synced = { $node }がディスクへの書き込みを完了

# title-proposal = { $node } has something to replicate
title-proposal = { $node }に複製するものが発生

# title-down = { $node } goes down
title-down = { $node }がダウン

# title-start = { $node } starts
title-start = { $node }が起動

# title-other = { $node } takes a step
title-other = { $node }が1ステップ実行

# title-as-sentence = { $title }.
title-as-sentence = { $title }。

# group-append = Receiving AppendEntries
group-append = AppendEntriesの受信

# group-vote = Receiving RequestVote
group-vote = RequestVoteの受信

# group-nodes = All nodes
group-nodes = すべてのノード

# group-elections = Followers and candidates
group-elections = フォロワーと候補者

# group-sending = Leaders: sending entries
group-sending = リーダー：エントリの送信

# group-committing = Leaders: replies and commitment
group-committing = リーダー：応答とコミット

# group-snapshots = InstallSnapshot
group-snapshots = InstallSnapshot

# group-members = Joint consensus
group-members = ジョイントコンセンサス

# source = Raft paper, Figure { $figure } and { $sections }
source = Raft論文の図{ $figure }と{ $sections }

# append-term = Reject a request from an earlier term.
append-term = 以前の任期の要求は拒否します。

# append-term-short = Reject a request from an earlier term
append-term-short = 以前の任期の要求は拒否する

# committed-prefix = If prevLogIndex is below commitIndex, skip the request and acknowledge the committed entries.
committed-prefix = prevLogIndexがcommitIndexより小さければ、要求を読み飛ばし、コミット済みのエントリに確認応答を返します。

# committed-prefix-short = Skip a request that starts too early
committed-prefix-short = 開始位置が前すぎる要求は読み飛ばす

# committed-prefix-plain = If a request starts before the last committed entry, skip it and acknowledge the committed entries.
committed-prefix-plain = コミット済みのエントリの途中から始まる要求は処理せず、コミット済みの分に確認応答します。

# log-match = Reject the request unless the log has an entry at prevLogIndex whose term is prevLogTerm.
log-match = ログのprevLogIndexの位置に任期がprevLogTermのエントリがなければ、要求を拒否します。

# log-match-short = The logs must match at prevLogIndex
log-match-short = prevLogIndexでログの一致が必要

# log-match-plain = Accept entries only if the entry before them matches the leader's.
log-match-plain = 直前のエントリがリーダーのものと一致する場合だけ、エントリを受け入れます。

# conflict = At the first entry whose term differs from the leader's, delete the rest of the log.
conflict = リーダーのものと任期が異なる最初のエントリから、ログの残りを削除します。

# conflict-short = Delete from the first conflict on
conflict-short = 最初の競合以降を削除する

# append-new = Append the entries that are missing.
append-new = 足りないエントリを追加します。

# append-new-short = Append the entries that are missing
append-new-short = 足りないエントリを追加する

# follow-commit = Raise commitIndex to leaderCommit, but not beyond the last entry of this request.
follow-commit = commitIndexをleaderCommitまで進めます。ただし、この要求の最後のエントリは超えません。

# follow-commit-short = Follow the leader's commitIndex
follow-commit-short = リーダーのcommitIndexに従う

# follow-commit-plain = Learn from the leader which entries are committed.
follow-commit-plain = どのエントリがコミット済みかをリーダーから知ります。

# take-heartbeat = Accept a heartbeat without a log check, and adopt its commit index if that is higher.
take-heartbeat = ハートビートはログを調べずに受け入れ、そのコミットインデックスのほうが大きければ採用します。

# take-heartbeat-short = Adopt a heartbeat's commit index
take-heartbeat-short = ハートビートのコミットインデックスを採用

# read-index = The raft crate, unlike etcd, commits up to the index in a ReadIndex reply if the log has that entry with the leader's term.
read-index = etcdと異なり、raftクレートは、ReadIndexの応答が示すエントリがリーダーの任期のものとしてログにあれば、そこまでコミットします。

# read-index-short = The raft crate commits up to a read index
read-index-short = raftクレートはReadIndexまでコミットする

# lease = Ignore candidates for a while after hearing from the leader.
lease = リーダーから連絡を受けた後しばらくは、候補者を無視します。

# lease-short = Ignore candidates while there is a leader
lease-short = リーダーがいる間は候補者を無視する

# vote-term = Refuse a candidate from an earlier term.
vote-term = 以前の任期の候補者は拒否します。

# vote-term-short = Refuse a candidate from an earlier term
vote-term-short = 以前の任期の候補者は拒否する

# later-pre-vote = Judge a PreVote for a later term by the logs alone, and keep currentTerm and votedFor.
later-pre-vote = 後の任期に向けたPreVoteはログだけで判断し、currentTermとvotedForは変えません。

# later-pre-vote-short = A PreVote changes neither term nor vote
later-pre-vote-short = PreVoteでは任期も投票先も変えない

# later-pre-vote-plain = Judge a PreVote for a later term by the logs alone, and change neither term nor vote.
later-pre-vote-plain = 新しい任期のPreVoteはログだけで判断し、任期も投票も変えません。

# one-vote = Vote for at most one candidate in a term.
one-vote = 1つの任期で投票する候補者は、多くても1台です。

# one-vote-short = Vote only once in a term
one-vote-short = 投票は1つの任期に1回だけ

# known-leader = Refuse a candidate if this term already has a known leader.
known-leader = この任期のリーダーがすでに分かっていれば、候補者を拒否します。

# known-leader-short = Refuse if the term has a leader
known-leader-short = その任期にリーダーがいれば拒否する

# up-to-date = Vote only if the candidate's log is at least as up to date: compare the last terms, and then the lengths.
up-to-date = 候補者のログが同じかそれ以上に新しい場合にだけ投票します。まず最後の任期を、次に長さを比べます。

# up-to-date-short = The candidate's log must be up to date
up-to-date-short = 候補者のログは十分に新しいこと

# newer-term = When any message carries a later term, adopt that term, clear votedFor and become a follower.
newer-term = どのメッセージでも、後の任期が付いていればその任期を採用し、votedForを消してフォロワーになります。

# newer-term-short = Adopt a later term and follow
newer-term-short = 後の任期を採用してフォロワーになる

# newer-term-plain = When a message carries a later term, adopt that term and become a follower.
newer-term-plain = メッセージの任期が新しければ、その任期を採用してフォロワーになります。

# outdated = Ignore a reply or notice that later events have made obsolete.
outdated = その後の出来事で意味を失った応答や通知は無視します。

# outdated-short = Ignore an obsolete message
outdated-short = 意味を失ったメッセージは無視する

# apply = Apply committed entries to the state machine in order, until lastApplied reaches commitIndex.
apply = lastAppliedがcommitIndexに達するまで、コミット済みのエントリを順にステートマシンに適用します。

# apply-short = Apply committed entries in order
apply-short = コミット済みのエントリを順に適用する

# apply-plain = Apply committed entries to the catalog in log order.
apply-plain = コミット済みのエントリをログの順にカタログに適用します。

# persist = Write currentTerm, votedFor and the log to disk before replying, so that they survive a crash.
persist = クラッシュしても残るように、応答する前にcurrentTerm、votedFor、ログをディスクに書き込みます。

# persist-short = Term, vote and log survive a crash
persist-short = 任期、投票先、ログはクラッシュ後も残る

# persist-plain = Write the term, the vote and the log to disk before replying, so that they survive a crash.
persist-plain = クラッシュしても残るように、応答の前に任期、投票、ログをディスクに書き込みます。

# start = Start as a follower with what is on disk. Unless they were saved too, commitIndex and lastApplied begin again at 0.
start = ディスクの内容をもとにフォロワーとして起動します。commitIndexとlastAppliedは、保存されていなければ0からやり直します。

# start-short = Start as a follower, from disk
start-short = ディスクからフォロワーとして起動する

# start-plain = Start as a follower that knows only what is on its disk.
start-plain = ディスクの内容だけを知っているフォロワーとして起動します。

# timeout = A follower only answers requests. If a whole election timeout passes in which it neither hears from its leader nor grants a vote, it becomes a candidate.
timeout = フォロワーは要求に応えるだけです。リーダーから連絡がなく、投票もしないまま選挙タイムアウトの時間が過ぎると、候補者になります。

# timeout-short = Stand for election after a timeout
timeout-short = タイムアウトしたら立候補する

# retry = A candidate whose election times out starts another one.
retry = 選挙がタイムアウトした候補者は、次の選挙を始めます。

# retry-short = Try again after a timeout
retry-short = タイムアウトしたらやり直す

# transfer = When the leader hands over with TimeoutNow, start an election at once.
transfer = リーダーからTimeoutNowで移譲されたら、すぐに選挙を始めます。

# transfer-short = Hand over with TimeoutNow
transfer-short = TimeoutNowで移譲する

# ask-first = Before starting an election, ask with PreVote whether a majority would vote for this node.
ask-first = 選挙を始める前に、過半数がこのノードに投票してくれるかをPreVoteで尋ねます。

# ask-first-short = Ask with PreVote before an election
ask-first-short = 選挙の前にPreVoteで尋ねる

# campaign = To start an election, increment currentTerm, vote for yourself, restart the timer and send RequestVote to all other voters.
campaign = 選挙を始めるには、currentTermを1増やして自分に投票し、タイマーをリセットして、他のすべての投票ノードにRequestVoteを送ります。

# campaign-short = Start a new term and vote for yourself
campaign-short = 新しい任期を始めて自分に投票する

# campaign-plain = To start an election, begin a new term, vote for yourself and ask the other voters for their votes.
campaign-plain = 選挙を始めるには、新しい任期に入って自分に投票し、他の投票ノードに投票を求めます。

# count-votes = A candidate becomes leader once a majority has voted for it.
count-votes = 候補者は、過半数の票を得た時点でリーダーになります。

# count-votes-short = A majority of votes elects a leader
count-votes-short = 過半数の票でリーダーが決まる

# defeat = A candidate gives up once refusals have made a majority impossible.
defeat = 拒否によって過半数が得られなくなった時点で、候補者はあきらめます。

# defeat-short = Give up when a majority is impossible
defeat-short = 過半数が不可能ならあきらめる

# concede = A candidate that hears from the leader of its term becomes a follower.
concede = 同じ任期のリーダーから連絡を受けた候補者は、フォロワーになります。

# concede-short = Follow the leader of this term
concede-short = この任期のリーダーに従う

# take-office = On election, set each nextIndex just past the log and each matchIndex to 0. Send heartbeats at once, and whenever there is nothing else to send.
take-office = 当選したら、各nextIndexをログの末尾の次に、各matchIndexを0にします。ハートビートはすぐに送り、その後も他に送るものがないときに送ります。

# take-office-short = A new leader resets what it knows
take-office-short = 新しいリーダーは把握した値を初期化する

# take-office-plain = A new leader contacts every follower at once, and finds out how much of its log each one has.
take-office-plain = 新しいリーダーはすぐに各フォロワーに連絡し、自分のログをどこまで持っているかを調べます。

# propose = Append a client's command to the log, and respond only after applying it.
propose = クライアントのコマンドをログに追加し、適用してから初めて応答します。

# propose-short = Append a command to the log
propose-short = コマンドをログに追加する

# send = If the log reaches a follower's nextIndex, send the entries from there on.
send = ログがフォロワーのnextIndexに達していれば、そこから先のエントリを送ります。

# send-short = Send the entries from nextIndex on
send-short = nextIndex以降のエントリを送る

# send-plain = Send each follower the entries that it seems to lack.
send-plain = 各フォロワーに、欠けていると思われるエントリを送ります。

# probe-again = If messages to a follower may have been lost, find out again where its log matches.
probe-again = フォロワーへのメッセージが失われた可能性があれば、ログがどこまで一致するかを調べ直します。

# probe-again-short = Probe again after a possible loss
probe-again-short = 消失の可能性があれば調べ直す

# check-quorum = Step down if a majority has not been in contact recently.
check-quorum = しばらく過半数と通信できていなければ、退任します。

# check-quorum-short = Step down without a majority in contact
check-quorum-short = 過半数と通信できなければ退任する

# acknowledged = When a follower accepts entries, advance its matchIndex and nextIndex accordingly.
acknowledged = フォロワーがエントリを受け入れたら、その分だけmatchIndexとnextIndexを進めます。

# acknowledged-short = Record what a follower has stored
acknowledged-short = フォロワーが保存した範囲を記録する

# acknowledged-plain = When a follower acknowledges entries, remember that it has stored them.
acknowledged-plain = フォロワーがエントリに確認応答したら、保存済みであることを記録します。

# back-up = When a follower rejects a request because the logs differ, lower its nextIndex and try again.
back-up = ログの不一致でフォロワーが要求を拒否したら、そのnextIndexを下げて再試行します。

# back-up-short = After a rejection, lower nextIndex
back-up-short = 拒否されたらnextIndexを下げる

# back-up-plain = If a follower's log does not match, try again from an earlier entry.
back-up-plain = フォロワーのログが一致しなければ、より前のエントリからやり直します。

# majority = Find the highest index N that matchIndex shows on a majority. Continue only if N is above commitIndex.
majority = matchIndexから、過半数が持つ最大のインデックスNを求めます。NがcommitIndexより大きい場合にだけ先へ進みます。

# majority-short = A commit needs a majority
majority-short = コミットには過半数が必要

# majority-plain = A leader counts the nodes that have acknowledged an entry, and needs a majority to commit it.
majority-plain = リーダーはエントリに確認応答したノードを数え、コミットには過半数を必要とします。

# own-term = Commit entry N once a majority has acknowledged it, but only if it is from the current term. Earlier entries are committed with it.
own-term = 過半数が確認応答したエントリNを、現在の任期のものである場合にだけコミットします。それ以前のエントリも一緒にコミットされます。

# own-term-short = Count replicas only for the current term
own-term-short = レプリカを数えるのは現在の任期だけ

# own-term-plain = Once a majority has acknowledged an entry of the current term, commit it with all entries before it.
own-term-plain = 現在の任期のエントリに過半数が確認応答したら、それ以前のエントリとともにコミットします。

# compact = From time to time, save a snapshot of the state machine, and discard log entries that it covers.
compact = ときどきステートマシンのスナップショットを保存し、それに含まれるログエントリを破棄します。

# compact-short = Replace old entries by a snapshot
compact-short = 古いエントリをスナップショットに置き換える

# send-snapshot = If the entries that a follower needs have been compacted, send it the snapshot, in chunks.
send-snapshot = フォロワーに必要なエントリがコンパクション済みなら、スナップショットを分割して送ります。

# send-snapshot-short = Send a snapshot for compacted entries
send-snapshot-short = 破棄済みの分はスナップショットで送る

# snapshot-term = Reject a snapshot from an earlier term.
snapshot-term = 以前の任期のスナップショットは拒否します。

# snapshot-term-short = Reject a snapshot from an earlier term
snapshot-term-short = 以前の任期のスナップショットは拒否する

# old-snapshot = Ignore a snapshot that ends before commitIndex.
old-snapshot = commitIndexより前で終わるスナップショットは無視します。

# old-snapshot-short = Ignore a snapshot that is too old
old-snapshot-short = 古すぎるスナップショットは無視する

# old-snapshot-plain = Ignore a snapshot that ends before the last committed entry.
old-snapshot-plain = 最後のコミット済みエントリより前で終わるスナップショットは無視します。

# keep-log = If the log has the snapshot's last entry, with the same term, keep the entries after it.
keep-log = スナップショットの最後のエントリが同じ任期でログにあれば、それより後のエントリを残します。

# keep-log-short = Keep a log that matches the snapshot
keep-log-short = スナップショットと一致するログは残す

# install = Otherwise, discard the whole log, and take the state machine and the configuration from the snapshot.
install = そうでなければログ全体を破棄し、ステートマシンと構成をスナップショットから取り込みます。

# install-short = Replace log and state by the snapshot
install-short = ログと状態をスナップショットで置き換える

# enter-joint = To change the members, the leader first replicates a joint configuration with both the old and the new voters. A node uses a configuration as soon as it is in its log.
enter-joint = メンバーを変更するとき、リーダーはまず新旧両方の投票ノードを含むジョイント構成を複製します。ノードは、構成がログに入った時点でそれを使います。

# enter-joint-short = Change members through joint consensus
enter-joint-short = ジョイントコンセンサスでメンバーを変更

# both-majorities = Under a joint configuration, each election and commit needs a majority of the old voters and a majority of the new ones.
both-majorities = ジョイント構成では、どの選挙とコミットにも、旧構成の投票ノードの過半数と新構成の投票ノードの過半数が必要です。

# both-majorities-short = Both configurations need a majority
both-majorities-short = 新旧両方の構成で過半数が必要

# leave-joint = Once the joint configuration is committed, the leader replicates the new configuration alone.
leave-joint = ジョイント構成がコミットされたら、リーダーは新しい構成を単独で複製します。

# leave-joint-short = Then switch to the new configuration
leave-joint-short = その後、新しい構成に切り替える

# single-change = A change of at most one voter needs no joint configuration, because the old and new majorities always overlap.
single-change = 投票ノードの変更が1台以下なら、新旧の過半数が必ず重なるので、ジョイント構成は不要です。

# single-change-short = One voter can change in a single step
single-change-short = 投票ノード1台なら1段階で変更できる

# removed = Once the new configuration is committed, nodes outside it can shut down, and a leader outside it steps down.
removed = 新しい構成がコミットされたら、そこに含まれないノードは停止でき、含まれないリーダーは退任します。

# removed-short = A removed node withdraws
removed-short = 削除されたノードは退く

# members-only = Ignore a reply from a node outside the configuration, and a snapshot whose configuration lacks this node.
members-only = 構成に含まれないノードからの応答と、このノードを構成に含まないスナップショットは無視します。

# members-only-short = Only members take part
members-only-short = 参加するのはメンバーだけ

# note-no-reply = A request from an earlier term gets no reply, so its sender does not learn the later term from it.
note-no-reply = 以前の任期の要求には応答しないので、送信元がそこから後の任期を知ることはありません。

# note-bare-reply = The reply is not marked as a rejection. It only carries the later term, which makes the old leader step down.
note-bare-reply = 応答に拒否の印は付きません。後の任期を伝えるだけで、それによって古いリーダーは退任します。

# note-committed-prefix = The paper would check the log here and append any new entries. The leader will send those again.
note-committed-prefix = 論文ではここでログを調べ、新しいエントリがあれば追加します。それらはリーダーが再送します。

# note-hint = The rejection carries a hint: the logs cannot match beyond index { $index }.
note-hint = 拒否には、インデックス{ $index }より先ではログが一致しえないというヒントが付きます。

# note-heartbeat = A heartbeat is not an empty AppendEntries. It has no prevLogIndex, so the leader caps the commit index in it at the follower's matchIndex.
note-heartbeat = ハートビートは空のAppendEntriesではありません。prevLogIndexがないので、リーダーは載せるコミットインデックスをフォロワーのmatchIndex以下に抑えます。

# note-lease = A node that has recently heard from its leader neither replies nor adopts the later term.
note-lease = 最近リーダーから連絡を受けたノードは、応答せず、後の任期も採用しません。

# note-pre-vote = PreVote is a trial election, which keeps a node that cannot win from raising everyone's term.
note-pre-vote = PreVoteは試しの選挙で、勝てないノードが全員の任期を上げてしまうのを防ぎます。

# note-known-leader = Figure 2 would allow this vote, because votedFor is still empty.
note-known-leader = votedForがまだ空なので、図2ではこの投票が認められます。

# note-timer-reset = Adopting the later term restarts the election timer, even though the vote is refused.
note-timer-reset = 投票は拒否しますが、後の任期を採用することで選挙タイマーがリセットされます。

# note-commit-by-vote = In this run, votes and vote requests also carry a commit index, which this node adopts.
note-commit-by-vote = この実行では票と投票要求にもコミットインデックスが付いていて、このノードはそれを採用します。

# note-defeat = In the paper, a candidate ignores refusals and waits for its timer.
note-defeat = 論文では、候補者は拒否を無視してタイマーの満了を待ちます。

# note-no-op = A new leader appends a no-op entry at once, so that it can commit the entries of earlier terms.
note-no-op = 新しいリーダーは、以前の任期のエントリをコミットできるように、すぐにno-opエントリを追加します。

# note-pipelining = The leader advances nextIndex as soon as it sends entries, without waiting for the reply.
note-pipelining = リーダーは応答を待たず、エントリを送った時点でnextIndexを進めます。

# note-skip = Figure 2 lowers nextIndex by one. Here the follower's hint, index { $index } with term { $term }, lets the leader skip all entries that cannot match.
note-skip = 図2ではnextIndexを1ずつ下げます。ここではフォロワーのヒント（インデックス{ $index }、任期{ $term }）により、リーダーは一致しえないエントリをすべて飛ばせます。

# note-fall-back = nextIndex had run ahead of the replies, so it falls back to matchIndex + 1 rather than by one.
note-fall-back = nextIndexが応答より先に進んでいたので、1つ下げるのではなくmatchIndex + 1まで戻します。

# note-resend = The leader does not retry on a timer. It sends again when a heartbeat reply comes from a follower that is behind.
note-resend = リーダーはタイマーでは再試行しません。遅れているフォロワーからハートビート応答が届いたときに再送します。

# note-own-disk = The leader writes to its disk while it replicates, and counts its own replica only when that write has finished.
note-own-disk = リーダーは複製と並行して自分のディスクに書き込み、それが終わってから初めて自分のレプリカを数に入れます。

# note-check-quorum = In the paper, a leader keeps its role until it sees a later term.
note-check-quorum = 論文では、リーダーは後の任期を知るまでその役割を続けます。

# note-kept-commit = The node also keeps a commit index on disk, so it does not begin again at 0.
note-kept-commit = ノードはコミットインデックスもディスクに保存するので、0からやり直すことはありません。

# note-whole-snapshot = The snapshot travels as a single message, not in chunks.
note-whole-snapshot = スナップショットは分割されず、1つのメッセージで送られます。

# note-kept-log = The node also keeps the entries that the snapshot covers, and only treats them as committed.
note-kept-log = ノードはスナップショットに含まれるエントリも残し、コミット済みとして扱うだけです。

# note-when-applied = A configuration takes effect when the node applies it, not when it appends it.
note-when-applied = 構成が反映されるのは、ノードがそれを追加したときではなく、適用したときです。

# note-unapplied-change = A node does not stand for election while a committed configuration change is waiting to be applied.
note-unapplied-change = コミット済みの構成変更が適用を待っている間、ノードは立候補しません。

# broken-vote = This node forgets its vote when it restarts, so it can vote twice in one term.
broken-vote = このノードは再起動すると投票先を忘れるので、1つの任期に2回投票できてしまいます。

# broken-unsynced = This node acknowledges entries before they are on its disk.
broken-unsynced = このノードは、エントリをディスクに保存する前に確認応答を返します。

# broken-early = This leader responds to writes before they are committed.
broken-early = このリーダーは、書き込みがコミットされる前に応答します。

# broken-counting = This leader commits any entry that a majority has, whatever its term.
broken-counting = このリーダーは、過半数が持つエントリを任期にかかわらずコミットします。

# broken-at-once = This node changes several voters at once, without a joint configuration.
broken-at-once = このノードは、ジョイント構成を使わずに複数の投票ノードを一度に変更します。

# broken-twice = This node may apply an entry a second time after a restart.
broken-twice = このノードは、再起動後に同じエントリをもう一度適用することがあります。

# entries = { $count ->
#     [1] entry { $first }
#     [2] entries { $first } and { $last }
#    *[other] entries { $first } to { $last }
# }
entries = { $count ->
    [1] エントリ{ $first }
    [2] エントリ{ $first }と{ $last }
   *[other] エントリ{ $first }～{ $last }
}

# entries-with-values = { $entries } ({ $values })
entries-with-values = { $entries }（{ $values }）

# the-message = { $kind ->
#     [heartbeat] the heartbeat
#     [reply] the reply
#     [proposal] the proposal
#    *[other] the { $name }
# }
the-message = { $kind ->
    [heartbeat] ハートビート
    [reply] 応答
    [proposal] 提案
   *[other] { $name }
}

# rejects-old-term = { $node } rejects { $message } because { $from }'s *term { $term }* is earlier than its own *term { $current }*.
rejects-old-term = { $from }の*任期{ $term }*は自分の*任期{ $current }*より前なので、{ $node }は{ $message }を拒否します。

# ignores-old-term = { $node } ignores { $message } because { $from }'s *term { $term }* is earlier than its own *term { $current }*.
ignores-old-term = { $from }の*任期{ $term }*は自分の*任期{ $current }*より前なので、{ $node }は{ $message }を無視します。

# ignores-stranger = { $node } ignores the reply because { $from } is not in its configuration.
ignores-stranger = { $from }は自分の構成に含まれないので、{ $node }は応答を無視します。

# does-not-act = { $node } receives { $message } from { $from }, but does not act on it.
does-not-act = { $node }は{ $from }から{ $message }を受け取りますが、何もしません。

# steps-down = { $node } steps down because { $from }'s *term { $term }* is later than its own *term { $current }*.
steps-down = { $from }の*任期{ $term }*は自分の*任期{ $current }*より後なので、{ $node }は退任します。

# adopts-term = { $node } moves from *term { $current }* to *term { $term }*, which it learns from { $from }.
adopts-term = { $node }は{ $from }から*任期{ $term }*を知り、*任期{ $current }*からその任期に移ります。

# skips-committed = { $node } skips the AppendEntries because prevLogIndex { $index } is below its commitIndex { $commit }.
skips-committed = prevLogIndex { $index }が自分のcommitIndex { $commit }より小さいので、{ $node }はAppendEntriesを読み飛ばします。

# rejects-missing = { $node } rejects the AppendEntries because it has no entry { $index }: its log ends at index { $last }.
rejects-missing = { $node }のログはインデックス{ $last }までで、エントリ{ $index }がないので、AppendEntriesを拒否します。

# rejects-mismatch = { $node } rejects the AppendEntries because its entry { $index } is from *term { $own }*, not *term { $term }*.
rejects-mismatch = { $node }は、自分のエントリ{ $index }が*任期{ $term }*ではなく*任期{ $own }*のものなので、AppendEntriesを拒否します。

# rejects-compacted = { $node } rejects the AppendEntries because its snapshot ends with an entry { $index } that is not from *term { $term }*.
rejects-compacted = { $node }は、スナップショット末尾のエントリ{ $index }が*任期{ $term }*のものではないので、AppendEntriesを拒否します。

# truncates = { $node } deletes { $entries } because its entry { $index } is from *term { $own }*, but { $from }'s is from *term { $term }*.
truncates = エントリ{ $index }が自分は*任期{ $own }*、{ $from }は*任期{ $term }*のものなので、{ $node }は{ $entries }を削除します。

# appends = { $node } appends { $entries } because its log matches { $from }'s up to index { $index }.
appends = ログがインデックス{ $index }まで{ $from }と一致するので、{ $node }は{ $entries }を追加します。

# has-entries = { $node } already has { $entries }, so it accepts the AppendEntries without changing its log.
has-entries = { $node }はすでに{ $entries }を持っているので、ログを変えずにAppendEntriesを受け入れます。

# accepts-empty = { $node } accepts the empty AppendEntries because its log matches { $from }'s up to index { $index }.
accepts-empty = ログがインデックス{ $index }まで{ $from }と一致するので、{ $node }は空のAppendEntriesを受け入れます。

# learns-commit = { $node } learns from { $from } that it can commit { $entries }.
learns-commit = { $node }は、{ $entries }をコミットできることを{ $from }から知ります。

# follows = { $node } hears from { $from } and follows it as the leader of *term { $term }*.
follows = { $node }は{ $from }から連絡を受け、*任期{ $term }*のリーダーとして従います。

# ignores-candidate = { $node } ignores { $from }'s { $name } because it still regards { $leader } as its leader.
ignores-candidate = { $node }はまだ{ $leader }をリーダーと見なしているので、{ $from }の{ $name }を無視します。

# ignores-as-leader = { $node } ignores { $from }'s { $name } because it still regards itself as the leader.
ignores-as-leader = { $node }はまだ自分をリーダーと見なしているので、{ $from }の{ $name }を無視します。

# grants = { $pre ->
#     [yes] { $node } would vote for { $from } in *term { $term }* because { $from }'s log is at least as up to date as its own.
#    *[no] { $node } votes for { $from } in *term { $term }* because { $from }'s log is at least as up to date as its own.
# }
grants = { $pre ->
    [yes] { $from }のログは自分と同じかそれ以上に新しいので、{ $node }は*任期{ $term }*で{ $from }に投票できると答えます。
   *[no] { $from }のログは自分と同じかそれ以上に新しいので、{ $node }は*任期{ $term }*で{ $from }に投票します。
}

# refuses = { $pre ->
#     [yes] { $node } refuses { $from } a pre-vote
#    *[no] { $node } refuses { $from } its vote
# }
refuses = { $pre ->
    [yes] { $node }は{ $from }のPreVoteを拒否します
   *[no] { $node }は{ $from }への投票を拒否します
}

# refuses-voted = { $own ->
#     [yes] { $refuses } because it has already voted for itself in *term { $term }*.
#    *[no] { $refuses } because it has already voted for { $vote } in *term { $term }*.
# }
refuses-voted = { $own ->
    [yes] *任期{ $term }*ではすでに自分に投票したので、{ $refuses }。
   *[no] *任期{ $term }*ではすでに{ $vote }に投票したので、{ $refuses }。
}

# refuses-led = { $refuses } because { $leader } already leads *term { $term }*.
refuses-led = すでに{ $leader }が*任期{ $term }*のリーダーなので、{ $refuses }。

# refuses-last-term = { $refuses } because its own log ends in *term { $own }*, and { $from }'s only in *term { $term }*.
refuses-last-term = ログの末尾が自分は*任期{ $own }*、{ $from }はまだ*任期{ $term }*なので、{ $refuses }。

# refuses-shorter = { $refuses } because both logs end in *term { $term }*, but its own is longer: { $own } entries against { $index }.
refuses-shorter = ログの末尾はどちらも*任期{ $term }*ですが、自分のほうが長い（{ $own }件対{ $index }件）ので、{ $refuses }。

# refuses-snapshot = { $refuses } because its own snapshot is more up to date than { $from }'s log.
refuses-snapshot = 自分のスナップショットのほうが{ $from }のログより新しいので、{ $refuses }。

# refuses-old-term = { $node } refuses { $from } a pre-vote for *term { $term }* because it is already in *term { $current }*.
refuses-old-term = { $node }はすでに*任期{ $current }*にいるので、*任期{ $term }*に向けた{ $from }のPreVoteを拒否します。

# asks-first = { $node } asks the other voters whether they would elect it in *term { $term }*.
asks-first = { $node }は、*任期{ $term }*で自分を選んでくれるかを他の投票ノードに尋ねます。

# times-out-and-asks = { $node } times out and asks the other voters whether they would elect it in *term { $term }*.
times-out-and-asks = { $node }はタイムアウトし、*任期{ $term }*で自分を選んでくれるかを他の投票ノードに尋ねます。

# campaigns = { $node } starts an election for *term { $term }* and votes for itself.
campaigns = { $node }は*任期{ $term }*の選挙を始め、自分に投票します。

# times-out = { $node } times out, so it starts an election for *term { $term }* and votes for itself.
times-out = { $node }はタイムアウトしたので、*任期{ $term }*の選挙を始め、自分に投票します。

# takes-over = { $from } hands over its leadership, so { $node } starts an election for *term { $term }* at once.
takes-over = { $from }がリーダーを移譲するので、{ $node }はすぐに*任期{ $term }*の選挙を始めます。

# cannot-campaign = { $node } times out, but it must apply a configuration change before it can start an election.
cannot-campaign = { $node }はタイムアウトしますが、選挙を始める前に構成変更を適用しなければなりません。

# gets-pre-vote = { $from } would vote for { $node }, but { $node } has not counted a majority of pre-votes yet.
gets-pre-vote = { $from }は{ $node }に投票できると答えますが、{ $node }が数えたPreVoteの賛成はまだ過半数に届きません。

# misses-pre-vote = { $from } would not vote for { $node }, which keeps waiting for a majority of pre-votes.
misses-pre-vote = { $from }は{ $node }に投票できないと答え、{ $node }はPreVoteの賛成が過半数になるのを待ち続けます。

# wins-pre-vote = A majority would vote for { $node }, so it starts an election for *term { $term }*.
wins-pre-vote = 過半数が投票できると答えたので、{ $node }は*任期{ $term }*の選挙を始めます。

# gets-vote = { $node } receives { $from }'s vote, but the votes of { $voters } are not yet a majority.
gets-vote = { $node }は{ $from }の票を得ますが、{ $voters }の票ではまだ過半数に届きません。

# misses-vote = { $node } learns that { $from } has refused its vote, and keeps waiting for a majority.
misses-vote = { $node }は{ $from }に投票を拒否されたと知り、過半数の票を待ち続けます。

# wins = { $node } becomes the leader of *term { $term }* with the votes of { $voters }.
wins = { $node }は{ $voters }の票を得て、*任期{ $term }*のリーダーになります。

# wins-alone = { $node } becomes the leader of *term { $term }* because its own vote is a majority.
wins-alone = 自分の1票で過半数になるので、{ $node }は*任期{ $term }*のリーダーになります。

# gives-up = { $node } becomes a follower again because, after { $from }'s refusal, it can no longer win a majority.
gives-up = { $from }の拒否で過半数を得られなくなったので、{ $node }はフォロワーに戻ります。

# already-leads = { $node } already leads *term { $term }*, so { $from }'s reply no longer matters.
already-leads = { $node }はすでに*任期{ $term }*のリーダーなので、{ $from }の応答はもう影響しません。

# no-longer-asks = { $node } ignores { $from }'s reply because it is no longer waiting for it.
no-longer-asks = { $node }はもう{ $from }の応答を待っていないので、これを無視します。

# backs-up = { $from } has rejected prevLogIndex { $index }, so { $node } lowers { $from }'s nextIndex to { $next }.
backs-up = { $from }がprevLogIndex { $index }を拒否したので、{ $node }は{ $from }のnextIndexを{ $next }に下げます。

# backs-up-plain = { $from } reports that its log does not match at index { $index }, so { $node } goes back to entry { $next }.
backs-up-plain = { $from }のログがインデックス{ $index }で一致しないと分かったため、{ $node }はエントリ{ $next }まで戻ります。

# retries = { $from } has rejected prevLogIndex { $index }, so { $node } lowers { $from }'s nextIndex to { $next } and tries again from there.
retries = { $from }がprevLogIndex { $index }を拒否したので、{ $node }は{ $from }のnextIndexを{ $next }に下げ、そこから再試行します。

# backs-up-to-snapshot = { $from } has rejected prevLogIndex { $index } and needs entries that { $node } has compacted, so { $node } sends its snapshot.
backs-up-to-snapshot = prevLogIndex { $index }を拒否した{ $from }には破棄済みのエントリが必要なので、{ $node }はスナップショットを送ります。

# backs-up-to-snapshot-plain = { $from } needs entries that { $node } has compacted, so { $node } falls back on its snapshot.
backs-up-to-snapshot-plain = { $from }に必要なエントリを{ $node }は圧縮済みのため、{ $node }はスナップショットを使います。

# old-rejection = { $node } ignores { $from }'s rejection at index { $index } because it has moved on from that request.
old-rejection = { $node }はすでにその要求より先に進んでいるので、{ $from }によるインデックス{ $index }での拒否を無視します。

# old-acknowledgement = { $node } already knows that { $from }'s log matches its own up to index { $index }.
old-acknowledgement = { $node }は、{ $from }のログがインデックス{ $index }まで自分と一致することをすでに知っています。

# records = { $from } acknowledges the entries up to index { $index }, so { $node } raises { $from }'s matchIndex to { $index }.
records = { $from }がインデックス{ $index }までの確認応答を返したので、{ $node }は{ $from }のmatchIndexを{ $index }に上げます。

# stores = { $node } now has the entries up to index { $index } on its own disk, which counts as one replica.
stores = { $node }自身のディスクにインデックス{ $index }までのエントリが保存され、レプリカ1つとして数えられます。

# commits = { $node } commits { $entries } because it counts a majority for entry { $index }, from the current *term { $term }*.
commits = 現在の*任期{ $term }*のエントリ{ $index }が過半数にあると数えたので、{ $node }は{ $entries }をコミットします。

# commits-one = { $node } counts a majority for { $entries }, and commits it because it is from the current *term { $term }*.
commits-one = { $node }は{ $entries }が過半数にあると数え、現在の*任期{ $term }*のものなのでコミットします。

# does-not-commit = { $node } counts a majority for entry { $index }, but does not commit it because it is from *term { $term }*, not *term { $current }*.
does-not-commit = { $node }はエントリ{ $index }が過半数にあると数えますが、*任期{ $current }*ではなく*任期{ $term }*のものなのでコミットしません。

# commits-by-counting = { $node } counts a majority for entry { $index } and commits it, although it is from *term { $term }*, not *term { $current }*.
commits-by-counting = エントリ{ $index }は*任期{ $current }*ではなく*任期{ $term }*のものですが、{ $node }は過半数にあると数えてコミットします。

# proposes = { $node } appends { $entries } to its log in *term { $term }*.
proposes = { $node }は*任期{ $term }*で{ $entries }をログに追加します。

# sends = { $node } sends { $entries } to { $to }, with prevLogIndex { $index } and prevLogTerm { $term }.
sends = { $node }は、prevLogIndex { $index }とprevLogTerm { $term }を付けて、{ $entries }を{ $to }に送ります。

# probes = { $node } probes { $to }'s log with an empty AppendEntries, with prevLogIndex { $index } and prevLogTerm { $term }.
probes = { $node }は、prevLogIndex { $index }とprevLogTerm { $term }を付けた空のAppendEntriesで、{ $to }のログを調べます。

# sends-snapshot = { $node } sends { $to } its snapshot up to index { $index } because it has compacted entries that { $to } needs.
sends-snapshot = { $to }に必要なエントリは破棄済みなので、{ $node }はインデックス{ $index }までのスナップショットを{ $to }に送ります。

# probes-again = Messages to { $to } may have been lost, so { $node } will probe { $to }'s log again from nextIndex { $next }.
probes-again = { $to }へのメッセージが失われた可能性があるので、{ $node }はnextIndex { $next }から{ $to }のログを調べ直します。

# hands-over = { $node } hands over its leadership by telling { $to } to start an election at once.
hands-over = { $node }は、すぐに選挙を始めるよう{ $to }に伝えて、リーダーを移譲します。

# loses-quorum = { $node } steps down because it has not heard from a majority recently.
loses-quorum = しばらく過半数から連絡がないので、{ $node }は退任します。

# compacts = { $node } has saved a snapshot up to index { $index }, and keeps its log from index { $first } on.
compacts = { $node }はインデックス{ $index }までのスナップショットを保存し、ログはインデックス{ $first }以降を残します。

# ignores-old-snapshot = { $node } ignores the snapshot because it ends at index { $index }, below its commitIndex { $commit }.
ignores-old-snapshot = スナップショットはcommitIndex { $commit }より前のインデックス{ $index }で終わるので、{ $node }はこれを無視します。

# ignores-foreign-snapshot = { $node } ignores the snapshot because the configuration in it does not include { $node }.
ignores-foreign-snapshot = スナップショットの構成に{ $node }が含まれていないので、{ $node }はこれを無視します。

# keeps-log = { $node } keeps its log because it already has the snapshot's last entry, { $index } from *term { $term }*.
keeps-log = スナップショットの末尾にあたる*任期{ $term }*のエントリ{ $index }をすでに持っているので、{ $node }はログを残します。

# installs = { $node } replaces its log and state with { $from }'s snapshot because it lacks entry { $index } from *term { $term }*.
installs = *任期{ $term }*のエントリ{ $index }がないので、{ $node }はログと状態を{ $from }のスナップショットで置き換えます。

# enters-joint = { $node } enters joint consensus, in which it needs a majority of both the old and the new voters.
enters-joint = { $node }はジョイントコンセンサスに入り、新旧の投票ノードそれぞれの過半数が必要になります。

# leaves-joint = { $node } leaves joint consensus, so only the votes of { $voters } count from now on.
leaves-joint = { $node }はジョイントコンセンサスを抜けるので、今後は{ $voters }の票だけが数えられます。

# reconfigures = { $node } applies a configuration change, after which only the votes of { $voters } count.
reconfigures = { $node }は構成変更を適用し、以後は{ $voters }の票だけが数えられます。

# is-removed = { $node } shuts down because it has been removed from the cluster.
is-removed = { $node }はクラスターから外されたので、停止します。

# applies = { $node } applies { $entries } to its state machine.
applies = { $node }は{ $entries }をステートマシンに適用します。

# releases = { $node } finishes a disk write and sends the messages that waited for it.
releases = { $node }はディスクへの書き込みを終え、それを待っていたメッセージを送ります。

# goes-down = { $node } goes down and keeps only what is on its disk: *term { $term }*, its vote, and its log up to index { $last }.
goes-down = { $node }はダウンし、ディスク上の*任期{ $term }*、投票先、インデックス{ $last }までのログだけが残ります。

# starts = { $node } starts as a follower in *term { $term }*, and its log ends at index { $last }.
starts = { $node }は*任期{ $term }*のフォロワーとして起動します。ログはインデックス{ $last }までです。

# resumes = { $node } works through the messages that arrived while it could not run.
resumes = { $node }は、動けなかった間に届いたメッセージを順に処理します。

# holds-back = { $node } prepares a message for { $to }, but holds it back until its own disk write has finished.
holds-back = { $node }は{ $to }へのメッセージを用意しますが、自分のディスクへの書き込みが終わるまで送りません。

# group-queries = Read-only queries
group-queries = 読み取り専用クエリ

# source-section = Raft paper, { $section }
source-section = Raft論文、{ $section }

# covered = Skip the entries that the snapshot covers, because they are committed.
covered = スナップショットに含まれるエントリはコミット済みなので、読み飛ばします。

# covered-short = Skip what the snapshot covers
covered-short = スナップショットの範囲は読み飛ばす

# known-snapshot = Ignore a snapshot that is no newer than the node's own, or that contradicts a committed entry.
known-snapshot = 自分のものより新しくないスナップショットや、コミット済みのエントリと矛盾するものは無視します。

# save-snapshot = Once a snapshot is complete, save it in place of the previous one, and only then shorten the log.
save-snapshot = スナップショットがそろったら前のものと置き換えて保存し、その後でログを短縮します。

# save-snapshot-short = Save the snapshot, then shorten the log
save-snapshot-short = 保存してからログを短縮する

# recover = After a restart, load the snapshot and set commitIndex and lastApplied to its last index. Keep only entries that continue it.
recover = 再起動後はスナップショットを読み込み、commitIndexとlastAppliedをその末尾に合わせます。それに続くエントリだけを残します。

# recover-short = Start from the snapshot
recover-short = スナップショットから起動する

# recover-plain = After a restart, load the snapshot and keep only the entries that continue it.
recover-plain = 再起動後はスナップショットを読み込み、それに続くエントリだけを残します。

# latest = Use the newest configuration in the log or the snapshot, even before it is committed. If its entry is deleted, return to the previous one.
latest = コミット前でも、ログまたはスナップショットの最新の構成を使います。そのエントリが削除されたら、前の構成に戻ります。

# latest-short = Use the newest configuration
latest-short = 最新の構成を使う

# one-change = Begin a change only once the previous one is committed. A single-server change also needs a committed entry from the current term.
one-change = 前の変更がコミットされてから次を始めます。1台ずつの変更には、現在の任期のコミット済みエントリも必要です。

# one-change-short = Make one change at a time
one-change-short = 変更は一度に1つだけ

# disregard = When the members change, ignore candidates while the leader is in contact, so that removed nodes cannot depose it.
disregard = メンバーが変わる場合、削除されたノードがリーダーを退任させないよう、リーダーと連絡が取れている間は候補者を無視します。

# know-commit = Answer a query only after committing an entry from the current term, because until then commitIndex may be too low.
know-commit = 現在の任期のエントリをコミットしてからクエリに応答します。それまではcommitIndexが小さすぎる可能性があるためです。

# know-commit-short = First commit an entry of this term
know-commit-short = まず現在の任期でコミットする

# know-commit-plain = Answer a query only after committing an entry from the current term.
know-commit-plain = 現在の任期のエントリをコミットしてからクエリに応答します。

# confirm = Answer a query only once a majority has replied to messages sent after it arrived, because there may be a newer leader.
confirm = 新しいリーダーがいるかもしれないので、クエリの到着後に送ったメッセージに過半数が答えてから応答します。

# confirm-short = A majority must confirm the leader
confirm-short = 過半数がリーダーを確認する

# await-index = Ask the leader for its commit index, and answer a linearizable read only after applying the log up to this read index.
await-index = リーダーにコミットインデックスを尋ね、この読み取りインデックスまでログを適用してから、線形化可能な読み取りに応答します。

# await-index-short = Apply up to the read index, then answer
await-index-short = 読み取りインデックスまで適用後に応答する

# records-plain = { $node } learns that { $from }'s log now matches its own up to entry { $index }.
records-plain = { $node }は、{ $from }のログがエントリ{ $index }まで自分のログと一致したことを知ります。

# sends-plain = { $node } sends { $entries } to { $to }.
sends-plain = { $node }は{ $to }に{ $entries }を送ります。

# probes-plain = { $node } sets out to check how far { $to }'s log matches its own.
probes-plain = { $node }は、{ $to }のログがどこまで自分のログと一致するかを調べ始めます。

# skips-plain = { $node } skips { $from }'s outdated message, because its own log is already committed up to entry { $commit }.
skips-plain = { $node }のログはエントリ{ $commit }までコミット済みなので、{ $from }の古いメッセージを読み飛ばします。
