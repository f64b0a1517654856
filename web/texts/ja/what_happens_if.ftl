# title = What happens if …
title = こんなとき、どうなる？

# more = More questions and faults
more = その他の質問と障害

# crashes = Crashes
crashes = クラッシュ

# network = Network and elections
network = ネットワークと選挙

# clients = Clients and members
clients = クライアントとメンバー

# restart = every crashed node restarts?
restart = ダウン中のノードが再起動したら？

# resume = every paused node resumes?
resume = 一時停止中のノードが再開したら？

# heal = the network heals?
heal = ネットワークが復旧したら？

# usual-timing = timeouts, delay and loss return to normal?
usual-timing = タイムアウト、遅延、消失率が元に戻ったら？

# crash-mid-write = the leader crashes during a write?
crash-mid-write = 書き込みの途中でリーダーが落ちたら？

# both-sides = both sides of a partition get a write?
both-sides = ネットワークが分断され、両側に書き込んだら？

# split-vote = two followers time out at once?
split-vote = リーダーが落ち、フォロワー2台が同時にタイムアウトしたら？

# missed-writes = a follower misses 30 writes?
missed-writes = フォロワーが30件の書き込みを逃したら？

# crash-unsent = the leader crashes, and its last entry reaches no follower?
crash-unsent = リーダーが落ち、最後のエントリがどのフォロワーにも届かなかったら？

# crash-at-majority = the leader crashes just as a majority has stored a write?
crash-at-majority = 過半数が書き込みを保存した直後にリーダーが落ちたら？

# crash-after-ok = the leader crashes right after its OK?
crash-after-ok = OKを返した直後にリーダーが落ちたら？

# primary-after-ok = the primary crashes right after its OK?
primary-after-ok = OKを返した直後にプライマリが落ちたら？

# majority-crashes = a majority crashes, and a client writes?
majority-crashes = 過半数が落ちた状態で書き込んだら？

# all-restart = all nodes restart at once?
all-restart = 全ノードが同時に再起動したら？

# slow-leader = the leader is just slow?
slow-leader = リーダーが遅いだけだったら？

# slow-primary = the primary is just slow?
slow-primary = プライマリが遅いだけだったら？

# snapshot = a follower needs entries that the leader has discarded?
snapshot = フォロワーに必要なエントリをリーダーが破棄していたら？

# read = a client reads a value?
read = クライアントが値を読んだら？

# stale-read = a client reads an isolated node's own copy?
stale-read = 孤立したノードの手元のコピーを読んだら？

# follower-write = a client writes to a follower?
follower-write = フォロワーに書き込んだら？

# several-keys = a client writes x and y, and then deletes x?
several-keys = xとyを書き込み、xを削除したら？

# cut-leader-link = the link between the leader and a follower is cut?
cut-leader-link = リーダーとフォロワーの間のリンクが切れたら？

# cut-follower-link = the link between two followers is cut?
cut-follower-link = フォロワー同士のリンクが切れたら？

# slow-network = the network becomes very slow?
slow-network = ネットワークがとても遅くなったら？

# equal-timeouts = the leader crashes, and all timeouts are equal?
equal-timeouts = リーダーが落ち、タイムアウトがすべて同じだったら？

# short-timeouts = the election timeouts are very short?
short-timeouts = 選挙タイムアウトがとても短かったら？

# add-node = a node joins the cluster?
add-node = ノードがクラスターに加わったら？

# remove-leader = the leader is removed from the cluster?
remove-leader = リーダーをクラスターから外したら？

# waited = etcd changes its members only after they have been connected for 5 s, so the run has advanced by { $time }.
waited = etcdは接続が5秒続くまでメンバーを変更しないため、実行を{ $time }進めました。

# restarted = The other nodes now keep only a few entries in their logs. They were restarted first, because etcd reads its settings only when it starts.
restarted = 他のノードはログに少数のエントリだけを残すようになりました。etcdは起動時にしか設定を読まないため、先に再起動しました。

# removed-first = This run has a fixed number of nodes, so the node that joins was removed from the cluster first.
removed-first = この実行はノード数が固定のため、加わるノードを先にクラスターから外しました。

# replaced = Your action replaces the rest of the question. Undo brings it back.
replaced = この操作で、質問の残りの手順は取り消されます。「元に戻す」で復元できます。

# unfit = This question no longer fits the state of the cluster.
unfit = この質問は、クラスターの現在の状態には当てはまりません。

# no-leader = This needs a leader that a majority follows, but the cluster has none.
no-leader = 過半数が従うリーダーが必要ですが、このクラスターにはいません。

# too-few = etcd refuses this change, because it needs { $needed } connected voters to keep a majority, and has only { $connected }. Restart a node or heal the network first.
too-few = 過半数を保つには接続中の投票ノードが{ $needed }台必要ですが、{ $connected }台しかないため、etcdはこの変更を拒否します。先にノードを再起動するか、ネットワークを復旧してください。

# last-voter = The cluster's only voter cannot be removed.
last-voter = クラスターで唯一の投票ノードは外せません。

# refused = This does not work in the current state of the cluster: { $reason }
refused = クラスターの現在の状態では実行できません：{ $reason }

# new-size = Start a new cluster with this many nodes:
new-size = このノード数で新しいクラスタを開始：

# more-faults = Other faults and timing
more-faults = その他の障害とタイミング

# primary-mid-write = the primary crashes during a write?
primary-mid-write = 書き込みの途中でプライマリがクラッシュしたら？

# links-lost = The primary loses its links as it crashes. Had a copy got through, the write could have survived.
links-lost = プライマリはクラッシュと同時にリンクも失います。コピーが届いていれば、書き込みは残ったかもしれません。

# ask-of = Ask the same of
ask-of = 同じ質問を試す：
