# etcd = etcd
etcd = etcd

# etcd-about = etcd keeps copies of one catalog on several computers, so that it can do without one of them. In technical terms, it is a key-value store that replicates its data with Raft.
etcd-about = etcdは1つのカタログのコピーを複数のコンピューターに置くので、1台欠けても動きます。専門的に言えば、Raftでデータを複製するキーバリューストアです。

# etcd-forms = etcd
etcd-forms = etcd

# raft = Raft
raft = Raft

# raft-about = Raft is a consensus algorithm, a set of rules by which computers agree on the order of all changes. They elect a leader, and a change counts once the leader knows that most of them have it.
raft-about = Raftは合意アルゴリズム、つまりコンピューターどうしが変更の順序を揃えるためのルールです。リーダーを選び、過半数に届いたとリーダーが知った時点で変更が有効になります。

# raft-forms = Raft
raft-forms = Raft

# majority = Majority
majority = 過半数

# majority-about = A majority, or quorum, is more than half of the voting members, such as three of five. Any two majorities have a node in common, so they cannot decide differently.
majority-about = 過半数（クォーラム）は、5台中3台など、投票ノードの半分を超える数です。過半数どうしには必ず共通のノードがあるので、決定は食い違いません。

# majority-forms = majority, majorities, quorum
majority-forms = 過半数, クォーラム

# committed = Committed
committed = コミット済み

# committed-about = A committed entry is guaranteed to be in every future leader's log, so it is final. The leader commits a new entry once a majority has stored it.
committed-about = コミット済みのエントリは、今後のどのリーダーのログにも必ず入るので、確定しています。リーダーは、過半数が保存した新しいエントリをコミットします。

# committed-forms = commit, commits, committed
committed-forms = コミット済み, コミット

# node = Node
node = ノード

# node-about = A node is one participant in a cluster, the group of computers that keep the same data, like one of several librarians. They are called n1, n2 and so on, and a click on one crashes or restarts it.
node-about = ノードは、同じデータを持つコンピューターの集まり（クラスター）の一員で、図書館員の1人に当たります。n1、n2などと呼び、クリックするとクラッシュまたは再起動します。

# node-forms = node, nodes, cluster
node-forms = ノード, クラスター

# leader = Leader
leader = リーダー

# leader-about = The leader is the node that decides the order of writes, like a head librarian. It wears the crown, and if it fails, a majority can elect another.
leader-about = リーダーは、館長のように書き込みの順序を決めるノードです。王冠が目印で、故障しても過半数で別のリーダーを選べます。

# leader-forms = leader, leaders
leader-forms = リーダー

# follower = Follower
follower = フォロワー

# follower-about = A follower is a node that takes its entries from the leader, like an assistant who copies the head librarian's changes.
follower-about = フォロワーは、館長の変更を書き写す司書のように、リーダーからエントリを受け取るノードです。

# follower-forms = follower, followers
follower-forms = フォロワー

# primary = Primary (Redis)
primary = プライマリ（Redis）

# primary-about = The primary is the Redis server that executes writes. It passes each change on to its replicas, but answers its client without waiting for them.
primary-about = プライマリは、書き込みを実行するRedisサーバーです。変更はレプリカに伝えますが、レプリカを待たずにクライアントに応答します。

# redis-replica = Replica (Redis)
redis-replica = レプリカ（Redis）

# redis-replica-about = In Redis, a replica keeps a copy of the primary's data, which can lag behind. If the primary fails, the sentinels that watch it promote one of the replicas.
redis-replica-about = Redisのレプリカはプライマリのデータのコピーを持ちますが、その内容は遅れることがあります。プライマリが故障すると、監視しているSentinelがレプリカの1台を昇格させます。

# looking = Looking for a leader (ZooKeeper)
looking = リーダーを探索中（ZooKeeper）

# looking-about = This ZooKeeper server has no leader, so it serves no clients and exchanges votes with the others until a majority agrees on one.
looking-about = このZooKeeperサーバーにはリーダーがいないため、クライアントには応答せず、過半数が1台に合意するまで他のサーバーと票を交換します。

# candidate = Candidate
candidate = 候補者

# candidate-about = A candidate is a node that is asking for votes to become leader. It wins if a majority votes for it.
candidate-about = 候補者は、リーダーになるために票を求めているノードです。過半数の票を得ると当選します。

# candidate-forms = candidate, candidates
candidate-forms = 候補者

# pre-vote = PreVote
pre-vote = PreVote

# pre-vote-about = PreVote means asking whether one could win before starting an election. A node that is doing so is a pre-candidate.
pre-vote-about = PreVoteは、選挙を始める前に当選できそうか尋ねることです。尋ねているノードを予備候補者と呼びます。

# pre-vote-forms = PreVote
pre-vote-forms = PreVote, 予備候補者

# learner = Learner
learner = ラーナー

# learner-about = A learner is a non-voting member, which receives the log but does not count towards a majority.
learner-about = ラーナーは投票しないメンバーで、ログは受け取りますが過半数には数えません。

# learner-forms = learner, learners
learner-forms = ラーナー

# outdated = Outdated leader
outdated = 古いリーダー

# outdated-about = This node still believes that it leads, because it has not heard of the later term that others have entered.
outdated-about = 他のノードが後の任期に進んだことを知らず、まだ自分がリーダーだと思っています。

# paused = Paused node
paused = 一時停止中のノード

# paused-about = A paused node does nothing, but it keeps its memory and continues where it stopped when you resume it.
paused-about = 一時停止中のノードは何もしませんが、メモリは保たれ、再開すると続きから動きます。

# crashed = Crashed node
crashed = クラッシュしたノード

# crashed-about = A crashed node has stopped, and has lost everything that was not on its disk. Click it to restart it.
crashed-about = クラッシュしたノードは停止し、ディスクにないものをすべて失っています。クリックすると再起動します。

# term = Term
term = 任期

# term-about = A term is a numbered period that begins with an election and has at most one leader. A higher number tells a node that its own knowledge is out of date.
term-about = 任期は選挙で始まる番号付きの期間で、リーダーは多くても1台です。より大きい番号を見たノードは、自分の情報が古いと分かります。

# term-forms = term, terms
term-forms = 任期

# timer = Election timer
timer = 選挙タイマー

# timer-about = The ring shows the election timeout, which is how long a follower waits without hearing from a leader before it becomes a candidate for the post. It fills as that time passes, and starts again whenever the leader gets in touch.
timer-about = リングは選挙タイムアウト、つまりリーダーから連絡のないフォロワーが立候補するまで待つ時間を示します。時間とともに満ち、連絡が来るたびに最初に戻ります。

# timer-forms = timer, timers, election timeout
timer-forms = 選挙タイマー, 選挙タイムアウト, タイマー

# sentinel-timer = A sentinel's wait (Redis)
sentinel-timer = Sentinelの待ち時間（Redis）

# sentinel-timer-about = Each Redis node has a sentinel, a program that watches the primary. The ring fills while the primary is silent, and once it is full, this sentinel regards the primary as down.
sentinel-timer-about = Redisの各ノードには、プライマリを監視するプログラムであるSentinelがあります。リングはプライマリが沈黙している間に満ちていき、いっぱいになると、このSentinelはプライマリがダウンしたと見なします。

# silence-timer = A follower's wait (ZooKeeper)
silence-timer = フォロワーの待ち時間（ZooKeeper）

# silence-timer-about = The ring fills while a ZooKeeper follower hears nothing from its leader. Once it is full, the follower gives up and looks for another leader.
silence-timer-about = リングは、ZooKeeperのフォロワーにリーダーから連絡がない間に満ちていきます。いっぱいになると、フォロワーは見切りをつけて別のリーダーを探します。

# votes = Votes
votes = 得票数

# votes-about = The meter counts the votes that a candidate has received, and its bar marks a majority. Each node votes at most once per term.
votes-about = メーターは候補者の得票数を、線は過半数を示します。各ノードの投票は1つの任期に1回までです。

# refused-vote = Refused vote
refused-vote = 投票の拒否

# refused-vote-about = This node has refused a candidate its vote, because its own log is more up-to-date. Frames mark the last entries that it has compared.
refused-vote-about = このノードは、自分のログの方が新しいため、候補者への投票を拒否しました。枠は、比較した末尾のエントリを示します。

# acknowledgements = The leader's count
acknowledgements = リーダーの集計

# acknowledgements-about = The meter counts the nodes that have confirmed an entry or a read, including the leader, and its bar marks a majority. It turns green when the leader can go ahead.
acknowledgements-about = メーターはエントリや読み取りを確認したノードの数（リーダーを含む）を、線は過半数を示します。リーダーが先に進めるようになると緑になります。

# faulty = Faulty disk or clock
faulty = ディスクや時計の異常

# faulty-about = This label says what is wrong with the node's computer. A slow disk takes longer to store a change, a full one cannot store it at all, and a drifting clock makes timers run too fast or too slowly.
faulty-about = このラベルは、ノードのコンピューターの異常を示します。低速なディスクは変更の保存に時間がかかり、満杯のディスクはまったく保存できません。時計がドリフトすると、タイマーが速すぎたり遅すぎたりします。

# client = Client
client = クライアント

# client-about = A client is a program that reads or writes data, like a reader at the library's desk, and a click on an idle one opens its form. Its box shows the answer or that it is waiting for one, and a wire leads to the node that it has asked.
client-about = クライアントはデータを読み書きするプログラムで、窓口の利用者に当たり、何もしていないときにクリックするとフォームが開きます。枠には応答か待機中であることが表示され、配線が問い合わせ先のノードにつながります。

# client-forms = client, clients
client-forms = クライアント

# node-menu = A node's menu
node-menu = ノードのメニュー

# node-menu-about = A click on the three dots shows a node's state and more things to do with it, such as pausing it or cutting it off.
node-menu-about = 3つの点をクリックすると、ノードの状態と、一時停止や切り離しなどの操作が表示されます。

# messages = Wires and messages
messages = 配線とメッセージ

# messages-about = The wires are network connections, and each arrow on a wire is a message that points at its receiver, filled for a request and hollow for a reply. A node learns about the others only from these messages.
messages-about = 配線はネットワーク接続で、その上の矢印は受信側を指すメッセージです（塗りつぶしは要求、白抜きは応答）。ノードはメッセージでしか他のノードの様子を知ることができません。

# heartbeat = Heartbeat
heartbeat = ハートビート

# heartbeat-about = A heartbeat is the leader's regular message that keeps followers from starting an election. Like its reply, and like any message that no longer matters, it is a small mark without a label.
heartbeat-about = ハートビートは、フォロワーが選挙を始めないようリーダーが定期的に送るメッセージです。その応答や、もう意味のないメッセージと同じく、ラベルのない小さな印で表します。

# heartbeat-in-consul = A heartbeat is the leader's regular message that keeps followers from starting an election. In Consul, the small marks without a label can also be gossip.
heartbeat-in-consul = ハートビートは、フォロワーが選挙を始めないようリーダーが定期的に送るメッセージです。Consulでは、ラベルのない小さな印がゴシップの場合もあります。

# heartbeat-forms = heartbeat, heartbeats
heartbeat-forms = ハートビート

# append = AppendEntries
append = AppendEntries

# append-about = AppendEntries is the message with which a leader replicates entries, which means that it sends copies of them to a follower.
append-about = AppendEntriesは、リーダーがエントリを複製する、つまりコピーをフォロワーに送るためのメッセージです。

# append-forms = AppendEntries, replicate, replicates, replicated
append-forms = AppendEntries, 複製

# acknowledgement = Acknowledgement
acknowledgement = 確認応答

# acknowledgement-about = To acknowledge is to report success, as a follower does after storing an entry.
acknowledgement-about = 確認応答は成功の報告で、エントリを保存したフォロワーなどが返します。クライアントに返すものは成功応答と呼びます。

# acknowledgement-forms = acknowledge, acknowledges, acknowledged, acknowledgement, acknowledgements
acknowledgement-forms = 確認応答, 成功応答

# commit-notice = News of a commit
commit-notice = コミットの通知

# commit-notice-about = This message tells a follower that more entries are committed, so that it can apply them to its catalog.
commit-notice-about = さらにエントリがコミットされ、カタログに適用できることをフォロワーに伝えます。

# vote-request = RequestVote
vote-request = RequestVote

# vote-request-about = RequestVote is the message with which a candidate asks for a vote, and the reply grants or refuses it.
vote-request-about = RequestVoteは候補者が票を求めるメッセージで、応答は投票か拒否です。

# vote-request-forms = RequestVote
vote-request-forms = RequestVote

# refusal = Refusal
refusal = 拒否

# refusal-about = This reply says no, for example because the node has voted for another candidate or lacks an earlier entry.
refusal-about = 別の候補者に投票済み、手前のエントリがないなどの理由で断る応答です。

# proposal = Proposal
proposal = 提案

# proposal-about = A proposal is a client's write that a follower forwards, because only the leader may add it to the log.
proposal-about = 提案は、フォロワーが転送するクライアントの書き込みです。ログに追加できるのはリーダーだけだからです。

# read-index = Question to the leader
read-index = リーダーへの問い合わせ

# read-index-about = Before it answers a read, a follower asks the leader how far the log is committed, which is called ReadIndex. Questions about leases go to the leader too.
read-index-about = フォロワーは読み取りに答える前に、どこまでコミット済みかをリーダーに尋ねます。これがReadIndexで、リースについてもリーダーに尋ねます。

# read-index-forms = ReadIndex
read-index-forms = ReadIndex

# outside-raft = Gossip and calls (Consul)
outside-raft = ゴシップと呼び出し（Consul）

# outside-raft-about = This message is not part of Raft. Consul's servers also gossip to detect failures, and forward whole reads and writes to the leader, which sends back the result.
outside-raft-about = このメッセージはRaftのものではありません。Consulのサーバーはゴシップで障害を検出するほか、読み取りや書き込みをそのままリーダーに転送し、リーダーが結果を返します。

# lost = Lost message
lost = 消失したメッセージ

# lost-about = This message does not arrive, for example because its receiver is down.
lost-about = 宛先のダウンなどで、このメッセージは届きません。

# flagged = Held, delayed or duplicated message
flagged = 保留、遅延、重複したメッセージ

# flagged-about = Two bars mark a message that is being held, a clock marks one that is delayed, and a plus sign marks a duplicate.
flagged-about = 2本線は保留中、時計は遅延、プラス記号は重複を示します。

# queue = Waiting messages
queue = 待機中のメッセージ

# queue-about = These messages have reached a paused node, which will handle them when it resumes.
queue-about = 一時停止中のノードに届いたメッセージで、再開後に処理されます。

# changed-link = Changed link
changed-link = 設定を変えたリンク

# changed-link-about = This connection has its own settings, so it may be slower or lose more messages than the others.
changed-link-about = この接続には個別の設定があり、他より遅かったり消失が多かったりすることがあります。

# cut-link = Cut link
cut-link = 切断されたリンク

# cut-link-about = This connection is broken in both directions, or in that of the arrow, so messages are lost on it. Click a wire to cut, slow or repair it.
cut-link-about = この接続は双方向、または矢印の向きで切れていて、メッセージが失われます。配線をクリックすると、切断、低速化、修復ができます。

# cut-link-over-tcp = This connection is broken in one or both directions. TCP holds its messages back, so they can still arrive once the link is restored.
cut-link-over-tcp = この接続は片方向または双方向で切れています。TCPがメッセージを保留するので、リンクの復旧後に届くことがあります。

# partition = Partition
partition = 分断

# partition-about = A partition is a network fault that separates groups of nodes, so that they cannot hear each other. Drag a node away from the others to make one.
partition-about = 分断は、ノードが互いに通信できないグループに分かれるネットワーク障害です。ノードをドラッグして引き離すと起こせます。

# partition-forms = partition, partitioned
partition-forms = 分断

# log = Log
log = ログ

# log-about = The log is a node's numbered list of entries, one for each change, in the order that the leader chose. It is the history, whereas the catalog holds the result.
log-about = ログは、変更ごとのエントリをリーダーが決めた順に並べた、各ノードの番号付きリストです。ログは履歴で、カタログはその結果です。

# log-forms = log, logs
log-forms = ログ

# index = Index
index = インデックス

# index-about = The index is the position of an entry in the log, counted from 1.
index-about = インデックスはログの中でのエントリの位置で、1から数えます。

# index-forms = index
index-forms = インデックス

# entry = Entry
entry = エントリ

# entry-about = An entry records one change, such as /shelf/4←dune, which puts dune on shelf 4. Its box is filled once this node knows that it is committed, which means final.
entry-about = エントリは1つの変更を記録し、たとえば/shelf/4←duneは棚4にduneを置きます。コミット済み（確定）だとこのノードが知ると、箱が塗りつぶされます。

# entry-forms = entry, entries, appends
entry-forms = エントリ

# entry-term = An entry's term
entry-term = エントリの任期

# entry-term-about = The label t1 means that the leader of term 1, the period that began with the first election, created the entry. Each term has its own colour.
entry-term-about = t1は、任期1（最初の選挙で始まった期間）のリーダーが作ったエントリという意味です。色は任期ごとに異なります。

# no-op = No-op entry
no-op = no-opエントリ

# no-op-about = A no-op, short for “no operation”, is an entry without a command, so it changes no data. Every new leader adds one to its log, in order to settle what earlier leaders have left unfinished.
no-op-about = no-op（no operationの略）はコマンドのないエントリで、データを変更しません。新しいリーダーは、以前のリーダーのやり残しを片付けるために、これをログに追加します。

# no-op-in-paper = A no-op, short for “no operation”, is an entry without a command, so it changes no data. In the paper's Raft, a new leader adds one only if that option is switched on.
no-op-in-paper = no-op（no operationの略）はコマンドのないエントリで、データを変更しません。論文のRaftでは、そのオプションが有効な場合にだけ、新しいリーダーがこれを追加します。

# no-op-forms = no-op
no-op-forms = no-op

# uncommitted = Entry that is not yet committed
uncommitted = 未コミットのエントリ

# uncommitted-about = An entry is only outlined until this node learns that it is committed. Before that, the node does not apply it to its catalog.
uncommitted-about = コミット済みだとこのノードが知るまで、エントリは輪郭だけで示され、カタログにも適用されません。

# uncommitted-in-zookeeper = An entry is only outlined until this server learns that it is committed. A ZooKeeper server applies it earlier only while it serves no clients.
uncommitted-in-zookeeper = コミット済みだとこのサーバーが知るまで、エントリは輪郭だけで示されます。ZooKeeperのサーバーがそれより前に適用するのは、クライアントへのサービスを止めている間だけです。

# unsynced = Entry that is not yet on disk
unsynced = ディスクに未保存のエントリ

# unsynced-about = A hatched entry is only in the node's memory, so a crash would erase it.
unsynced-about = 斜線のエントリはメモリにしかなく、クラッシュすると消えます。

# doomed = Conflicting entry
doomed = 競合するエントリ

# doomed-about = This entry disagrees with the leader's log, so the node deletes it when the leader's entries arrive.
doomed-about = リーダーのログと食い違うため、リーダーのエントリが届くと削除されます。

# missing = Empty place
missing = 空き位置

# missing-about = This node has no entry at this position yet.
missing-about = このノードには、この位置のエントリがまだありません。

# folded = Several entries
folded = 複数のエントリ

# folded-about = Several entries are folded into one box to save room.
folded-about = 場所を節約するため、複数のエントリを1つの箱にまとめています。

# snapshot = Snapshot
snapshot = スナップショット

# snapshot-about = A snapshot is a saved catalog that replaces the start of a log, so that the log does not grow for ever.
snapshot-about = スナップショットは保存したカタログで、ログが伸び続けないよう先頭部分を置き換えます。

# snapshot-forms = snapshot, snapshots
snapshot-forms = スナップショット

# subject = Highlighted entry or node
subject = 強調されたエントリやノード

# subject-about = The entry that the text is about has a bold index, and a strong colour unless it is dashed. A frame marks the entries that a node is comparing, and a thick outline the nodes that the caption of a paused run names.
subject-about = 説明の対象のエントリはインデックスが太字になり、破線でなければ濃い色になります。枠は、ノードが比較中のエントリを示します。一時停止中は、説明に出てくるノードの輪郭が太くなります。

# applied = Last applied entry
applied = 最後に適用したエントリ

# applied-about = While committed entries are waiting, a small arrow marks the last entry whose change this node has made in its catalog. In Raft's words, to apply is to execute a committed entry on the catalog.
applied-about = コミット済みエントリが待っている間、小さな矢印が、このノードがカタログに反映した最後のエントリを示します。Raftでは、これをコミット済みエントリの適用と呼びます。

# applied-in-zookeeper = The small arrow marks the last committed entry whose change this server has made in its catalog.
applied-in-zookeeper = 小さな矢印は、このサーバーがカタログに反映した最後のコミット済みエントリを示します。

# applied-forms = apply, applies, applied
applied-forms = 適用

# catalog = Catalog
catalog = カタログ

# catalog-about = The catalog is the key-value store that each node builds from its log. It says what is on each shelf now, and every node has its own copy.
catalog-about = カタログは、各ノードがログから作るキーバリューストアです。今どの棚に何があるかを示し、ノードごとにコピーがあります。

# catalog-forms = catalog, catalogs
catalog-forms = カタログ

# key = Key
key = キー

# key-about = A key is the name under which a value is stored, such as the shelf /shelf/4.
key-about = キーは値を保存するときの名前で、たとえば棚を表す/shelf/4です。

# value = Value
value = 値

# value-about = A value is what is stored under a key, such as the book title dune. Click it to read, replace or delete it at this node.
value-about = 値は、書名duneなど、キーに保存される内容です。クリックすると、このノードで読み取り、置き換え、削除ができます。

# source = Where a value comes from
source = 値の由来

# source-about = A number such as #2 names the entry that wrote the value.
source-about = #2のような番号は、その値を書き込んだエントリを示します。

# newest = Newest value
newest = 最新の値

# newest-about = This node already has the newest value, which some other nodes still lack.
newest-about = このノードには、一部のノードにまだない最新の値があります。

# stale = Stale value
stale = 古い値

# stale-about = A stale value is out of date, because another node has already replaced it.
stale-about = 古い値は、別のノードですでに置き換えられた値です。

# stale-forms = stale
stale-forms = 古い値

# lease = Lease
lease = リース

# lease-about = A lease deletes its keys unless a client renews it within its time to live.
lease-about = リースは、クライアントが有効期間内に更新しないとキーを削除します。

# lease-forms = lease, leases
lease-forms = リース

# timeline = Timeline
timeline = タイムライン

# timeline-about = The timeline shows who has led the cluster, in simulated seconds, and the upright line is the moment that you see. Click or drag on it to go back in time.
timeline-about = タイムラインは歴代のリーダーをシミュレーション上の秒で示し、縦の線が表示中の時点です。クリックやドラッグで過去に戻れます。

# election = Election
election = 選挙

# election-about = In an election, a node asks the others to make it their leader. The timeline shows elections in purple, and other times without a leader in grey.
election-about = 選挙では、ノードが自分をリーダーにするよう他のノードに求めます。タイムラインでは選挙が紫、それ以外のリーダー不在の時間が灰色です。

# election-forms = election, elections, elect, elects, elected
election-forms = 選挙, 選出, 当選

# milestone = Marks on the timeline
milestone = タイムラインの印

# milestone-about = These mark important moments, such as a new leader (♛), a successful write (✓) or a crash (✕).
milestone-about = 新しいリーダー（♛）、書き込みの成功（✓）、クラッシュ（✕）など、重要な時点を示します。

# next-index = nextIndex
next-index = nextIndex

# next-index-about = The triangle marks nextIndex, the index of the next entry that the leader will send to this follower.
next-index-about = 三角はnextIndexで、リーダーがこのフォロワーに次に送るエントリのインデックスです。

# match-index = matchIndex
match-index = matchIndex

# match-index-about = The bar ends at matchIndex, the highest index up to which the leader knows that a follower's log matches its own.
match-index-about = バーの終わりはmatchIndexで、フォロワーのログが自分と一致するとリーダーが知っている最大のインデックスです。

# variables = A node's variables
variables = ノードの変数

# variables-about = currentTerm is the latest term that a node has seen, and votedFor is its vote in that term. commitIndex is the last entry that it knows to be committed, and lastApplied is the last that it has applied.
variables-about = currentTermはノードが知る最新の任期、votedForはその任期の投票先です。commitIndexはコミット済みと分かっている最後のエントリ、lastAppliedは最後に適用したエントリです。

# arrival = Message just received
arrival = 受信直後のメッセージ

# arrival-about = The arrow leads from the sender to the receiver of the message that this step is about.
arrival-about = 矢印は、このステップで扱うメッセージの送信元から宛先へ向かいます。

# lane = A node's line
lane = ノードの線

# lane-about = Each node has a line on which time runs from left to right. Its colour shows the node's role, and it is thin while the node is down.
lane-about = 各ノードの線では、時間が左から右へ進みます。色は役割を示し、ダウン中は細くなります。

# arrow = Message
arrow = メッセージ

# arrow-about = An arrow leads from the moment at which a message is sent to the moment at which it arrives. It ends in a dot while the message is on its way.
arrow-about = 矢印は、メッセージの送信時点から到着時点へ伸びます。届くまでは先端が点になります。

# current-step = Current step
current-step = 現在のステップ

# current-step-about = The ring marks the event that the caption is about.
current-step-about = リングは、説明の対象のイベントを示します。

# wait = Long wait
wait = 長い待ち時間

# wait-about = Little happens during this time, so the diagram shortens it.
wait-about = ほとんど何も起きない時間なので、図では縮めています。

# network-change = Change in the network
network-change = ネットワークの変化

# network-change-about = At this moment, links are cut or restored.
network-change-about = この時点で、リンクが切断または復旧されます。

# transition = Change of role
transition = 役割の変化

# transition-about = Each arrow says what makes a node change from one role to another.
transition-about = 各矢印は、ノードの役割が変わるきっかけを示します。

# views = The four views
views = 4つのビュー

# views-about = You can watch the same run in other ways. Logs puts the logs below each other, Sequence draws the messages over time, and Roles shows how a node becomes the leader.
views-about = 同じ実行を別の形でも見られます。「ログ」はログを上下に並べ、「シーケンス」はメッセージを時間に沿って描き、「役割」はノードがリーダーになるまでを示します。

# form = Add or change a book
form = 本の追加や変更

# form-about = Type a key, such as a shelf, and your own value, such as a title, and then press Add. If the key exists already, the button replaces its value.
form-about = 棚などのキーと書名などの好きな値を入力し、「追加」を押します。既存のキーなら値を置き換えます。

# read = Read a value
read = 値を読み取る

# read-about = Click a value in a catalog or type its key, and then press Read to look it up.
read-about = カタログの値をクリックするかキーを入力し、「読む」を押します。

# delete = Delete a key
delete = キーを削除

# delete-about = Click a value in a catalog or type its key, and then press Delete to remove it.
delete-about = カタログの値をクリックするかキーを入力し、「削除」を押します。

# send-to = Choose the node to ask
send-to = 送信先のノードを選ぶ

# send-to-about = “Send to” chooses the node that receives your next read or write.
send-to-about = 「送信先」で、次の読み書きを受け取るノードを選びます。

# speed = Speed
speed = 速度

# speed-about = This menu sets how fast the run plays, and how far one step goes.
speed-about = このメニューで、再生の速さと1ステップの幅を設定します。

# run-menu = Number of nodes
run-menu = ノード数

# run-menu-about = This menu adds a node, or starts a new run with another number of nodes, another system or another random seed.
run-menu-about = このメニューで、ノードを追加したり、ノード数、システム、シードを変えて新しい実行を始めたりできます。

# tools = Console and tools
tools = コンソールとツール

# tools-about = This button opens a console for commands, and tools for faults, events and details.
tools-about = このボタンで、コマンド用のコンソールと、障害、イベント、詳細のツールを開きます。

# station = A role
station = 役割

# station-about = Each box stands for one role, and holds the nodes that have it now. A node moves to another box when its role changes.
station-about = 箱はそれぞれ1つの役割を表し、今その役割を持つノードが入っています。役割が変わると、ノードは別の箱へ移ります。

# configuration = Membership entry
configuration = メンバー変更のエントリ

# configuration-about = A round entry changes which nodes belong to the cluster, and so how many make a majority.
configuration-about = 丸いエントリはクラスタに属するノードを変更し、過半数に必要な台数も変わります。

# program-node = A node that runs your program
program-node = 自作プログラムのノード

# program-node-about = Each circle is one process of your program, and a click crashes or restarts it. In a broadcast, its colour and number tell whether and when it received the message.
program-node-about = 円はそれぞれプログラムの1プロセスで、押すとクラッシュまたは再起動します。ブロードキャストでは、色と数字がメッセージを受け取ったかどうかと、その時刻を示します。

# service = Service
service = サービス

# service-about = A service is a store that Glassraft provides for your program, such as lin-kv. Your nodes use it by sending it messages.
service-about = サービスは、lin-kvなど、Glassraftがプログラムに提供するストアです。ノードはメッセージを送って利用します。

# neighbours = Link between two programs
neighbours = プログラム間のリンク

# neighbours-about = A solid line joins two neighbours, and a dashed one joins other nodes that have exchanged messages. In a broadcast, its width and number show how many messages it carries.
neighbours-about = 実線は隣接ノード同士を、破線はメッセージをやり取りしたそれ以外のノードを結びます。ブロードキャストでは、太さと数字がメッセージの量を示します。

# program-message = Your program's message
program-message = 自作プログラムのメッセージ

# program-message-about = A dot is a request that one of your nodes has sent, and a ring is a reply.
program-message-about = 点はノードが送ったリクエスト、輪はその応答です。

# stray = Message to nobody
stray = 宛先のないメッセージ

# stray-about = Your program has sent this message to a receiver that does not exist, so it never arrives.
stray-about = プログラムが存在しない宛先に送ったメッセージなので、届くことはありません。

# program-end = A program that has ended
program-end = 終了したプログラム

# program-end-about = These lines say how your program has ended on this node.
program-end-about = このノードでプログラムがどのように終了したかを示します。

# piece = A message as a piece of log
piece = ログの一部としてのメッセージ

# piece-about = The message waits above its receiver, and begins with the term of the entry that the receiver has to compare with its own. A green sign says that this check succeeds, and a red one that it fails.
piece-about = メッセージは受信ノードの上に置かれ、受信ノードが自分のものと比べるエントリの任期で始まります。緑の記号はこの検査の成功を、赤の記号は失敗を表します。

# phase = Phase
phase = フェーズ

# phase-about = The bands divide what has happened last into the phases that the panel lists. The present one is bright.
phase-about = 帯は、直前に起きたことをパネルに並ぶフェーズに区切ります。現在のフェーズは明るく表示されます。
