# add-node = Add a node
add-node = ノードを追加

# add-node-about = Let a new member join the cluster.
add-node-about = 新しいメンバーをクラスターに参加させます。

# remove-node = Remove a node
remove-node = ノードを削除

# remove-node-about = Take a member other than the leader out of the cluster.
remove-node-about = リーダー以外のメンバーを1台クラスターから外します。

# crash-leader = Crash the leader
crash-leader = リーダーをクラッシュさせる

# crash-leader-about = Kill the node that leads now.
crash-leader-about = 現在のリーダーを強制終了します。

# crash-follower = Crash a follower
crash-follower = フォロワーをクラッシュさせる

# crash-follower-about = Kill one of the nodes that follow.
crash-follower-about = フォロワーを1台強制終了します。

# restart-nodes = Restart the crashed nodes
restart-nodes = クラッシュしたノードを再起動

# restart-nodes-about = Bring them back with what their disks hold.
restart-nodes-about = ディスクに残っている内容で復帰させます。

# pause-leader = Pause the leader
pause-leader = リーダーを一時停止

# pause-leader-about = Freeze its process until you resume it.
pause-leader-about = 再開するまでプロセスを止めます。

# resume-nodes = Resume the paused nodes
resume-nodes = 一時停止中のノードを再開

# resume-nodes-about = Let them continue where they stopped.
resume-nodes-about = 止まったところから処理を続けさせます。

# partition = Partition the network
partition = ネットワークを分断

# partition-about = Split the cluster into two sides that cannot reach each other.
partition-about = クラスターを互いに通信できない2つの側に分けます。

# heal = Heal the network
heal = ネットワークを復旧

# heal-about = Reconnect all links that are cut.
heal-about = 切断されたリンクをすべてつなぎ直します。

# write = Write a value
write = 値を書き込む

# write-about = Let a client put a new value under a key.
write-about = クライアントがキーに新しい値を書き込みます。

# step-through = Step through a write
step-through = 書き込みを順に追う

# step-through-about = Follow one write with the arrow keys, step by step.
step-through-about = 矢印キーで1件の書き込みを1ステップずつ追います。

# play = Play or pause
play = 再生／一時停止

# play-about = Start or stop the simulation.
play-about = シミュレーションを動かしたり止めたりします。

# faster = Speed up
faster = 再生を速くする

# faster-about = Make the animation faster.
faster-about = アニメーションの速度を上げます。

# slower = Slow down
slower = 再生を遅くする

# slower-about = Make the animation slower.
slower-about = アニメーションの速度を下げます。

# undo = Undo
undo = 元に戻す

# undo-about = Take back your last action.
undo-about = 直前の操作を取り消します。

# redo = Redo
redo = やり直す

# redo-about = Bring back the action that you have undone.
redo-about = 取り消した操作をもう一度行います。

# new-run = Reset the cluster
new-run = クラスターをリセット

# new-run-about = Start over with a new run and keep the previous one.
new-run-about = 前の実行を残したまま、新しい実行を始めます。

# view-cluster = Show the cluster view
view-cluster = クラスタービューを表示

# view-cluster-about = See the nodes and the messages between them.
view-cluster-about = ノードと、その間のメッセージを表示します。

# view-logs = Show the Logs view
view-logs = ログビューを表示

# view-logs-about = See a row for each node and a column for each index.
view-logs-about = ノードを行、インデックスを列にして表示します。

# view-sequence = Show the sequence diagram
view-sequence = シーケンス図を表示

# view-sequence-about = See the messages as arrows over time.
view-sequence-about = メッセージを時間に沿った矢印で表示します。

# console = Open the console
console = コンソールを開く

# console-about = Type commands as in a terminal.
console-about = ターミナルと同じようにコマンドを入力します。

# faults = Faults
faults = 障害

# faults-about = Set latency, message loss, timeouts and other settings.
faults-about = 遅延、メッセージの損失、タイムアウトなどを設定します。

# details = Details
details = 詳細

# details-about = See the data of every node and the checked properties.
details-about = 各ノードのデータと検査される性質を表示します。

# events = Events
events = イベント

# events-about = List the events of the run, each with its causes.
events-about = 実行のイベントを原因とともに一覧にします。

# watches = Watches
watches = ウォッチ

# watches-about = List the watches and leases of this run.
watches-about = この実行のウォッチとリースを一覧にします。

# time-travel = Time travel
time-travel = 時間の移動

# time-travel-about = Rewind or jump to any moment, and compare branches.
time-travel-about = 任意の時点に移動したり、分岐を比較したりします。

# questions = List the class's questions
questions = クラスからの質問を一覧表示

# questions-about = Choose a situation to arrange in the cluster.
questions-about = クラスターで再現する状況を選びます。

# present = Present
present = 発表

# present-about = Show the picture with large text, for a projector.
present-about = プロジェクター向けに大きな文字で表示します。

# share = Share or export
share = 共有／エクスポート

# share-about = Share this run as a link, image, video, handout or file.
share-about = この実行をリンク、画像、動画、配布資料、ファイルで共有。

# sessions = Sessions
sessions = セッション

# sessions-about = Save this run in the browser, or load a saved one.
sessions-about = この実行をブラウザーに保存したり、保存した実行を開いたりします。

# help = Shortcuts and legend
help = キー操作と凡例

# help-about = Get help with the keyboard, and see what the shapes and colours mean.
help-about = キーボード操作と、形や色の意味のヘルプを表示します。

# language = Change the language
language = 言語を変更

# language-about = Choose English, German, Spanish, French, Portuguese, Japanese or Chinese.
language-about = 英語、ドイツ語、スペイン語、フランス語、ポルトガル語、日本語、中国語から選びます。

# dark-theme = Dark theme
dark-theme = ダークテーマ

# dark-theme-about = Switch to dark mode.
dark-theme-about = ダークモードに切り替えます。

# light-theme = Light theme
light-theme = ライトテーマ

# light-theme-about = Switch to light mode.
light-theme-about = ライトモードに切り替えます。

# learn = Learn
learn = 学ぶ

# learn-about = See the whole course and your progress.
learn-about = コース全体と進捗を表示します。

# exam = Exam practice
exam = 試験対策

# exam-about = Work out the answer, and then play it on simulated nodes.
exam-about = 答えを考えてから、シミュレーションのノードで再生しましょう。

# teach = Teach
teach = 教える

# teach-about = Give a lecture, let the class vote, and set homework.
teach-about = 講義をして、クラスで投票し、宿題を出しましょう。

# table = Work out a table of logs
table = ログの表を解く

# table-about = Can Raft reach it? Who can win? Which entries survive? Type or paste a table, with one digit for each entry's term.
table-about = Raftで生じうるか？当選できるのは？残るエントリは？各エントリの任期を数字にして、表を入力するか貼り付けてください。

# changes = Change a rule
changes = ルールを変更

# changes-about = Get a rule wrong, and watch a short run in which that does harm.
changes-about = ルールをわざと間違えて、それが害になる短い実行を見てみましょう。

# timing = Work out the timing
timing = タイミングを求める

# timing-about = Give each node's timeout and each link's delay in milliseconds.
timing-about = 各ノードのタイムアウトと各リンクの遅延をミリ秒で指定します。

# explore = Search all states
explore = 全状態を探索

# explore-about = Are two changes safe together? Can this entry still be lost? Let a small cluster try everything.
explore-about = 2つの変更を組み合わせても安全でしょうか。このエントリはまだ失われうるでしょうか。小さなクラスタですべて試します。

# practice = Test yourself
practice = 力試し

# practice-about = You get new questions every time, with an explanation of each mistake.
practice-about = 毎回新しい問題が出て、間違いには解説が付きます。

# trace = Trace of a lab
trace = 演習のトレース

# trace-about = Open the trace of your own implementation to find its bug.
trace-about = 自分の実装のトレースを開いてバグを探します。

# system-etcd = Switch to etcd
system-etcd = etcdに切り替える

# system-etcd-about = Start over with a new run and keep the previous one.
system-etcd-about = 前の実行を残したまま、新しい実行を始めます。

# system-redis = Switch to Redis
system-redis = Redisに切り替える

# system-redis-about = Start over with a new run and keep the previous one.
system-redis-about = 前の実行を残したまま、新しい実行を始めます。

# system-zookeeper = Switch to ZooKeeper
system-zookeeper = ZooKeeperに切り替える

# system-zookeeper-about = Start over with a new run and keep the previous one.
system-zookeeper-about = 前の実行を残したまま、新しい実行を始めます。

# system-consul = Switch to Consul
system-consul = Consulに切り替える

# system-consul-about = Start over with a new run and keep the previous one.
system-consul-about = 前の実行を残したまま、新しい実行を始めます。

# system-raft = Switch to the paper's Raft
system-raft = 論文のRaftに切り替える

# system-raft-about = Start over with a new run and keep the previous one.
system-raft-about = 前の実行を残したまま、新しい実行を始めます。

# what-if-about = Arrange this situation in the cluster, and watch the answer.
what-if-about = この状況をクラスターで再現して、答えを確かめます。

# outcome = Skip to the outcome
outcome = 結果まで進む

# outcome-about = Show what has come of your last action.
outcome-about = 直前の操作がどうなったかを表示します。

# view-roles = Show the roles
view-roles = 役割を表示

# view-roles-about = See the state diagram of the paper's Figure 4.
view-roles-about = 論文の図4の状態遷移図を表示します。

# view-node = See what one node knows
view-node = 1台のノードが知っていることを見る

# view-node-about = Take its perspective, and hide everything else.
view-node-about = その視点に立ち、ほかはすべて隠します。

# explain-marks = Explain the picture
explain-marks = 図の見方

# explain-marks-about = Go through everything on the screen, and read what it means.
explain-marks-about = 画面の要素を順にたどり、意味を確認します。

# start-course = Start the course
start-course = コースを始める

# start-course-about = Open the first lesson, or the one at which you left off.
start-course-about = 最初のレッスン、または前回の続きを開きます。

# step = Next step
step = 次のステップ

# step-about = Pause, and go forward by one step.
step-about = 一時停止して、1ステップ進みます。

# step-back = Step back
step-back = 1ステップ戻る

# step-back-about = Pause, and go back by one step to see it again.
step-back-about = 一時停止して、1ステップ前をもう一度見ます。

# enlarge = Enlarge the catalogs
enlarge = カタログを拡大

# enlarge-about = See all keys and values of every node.
enlarge-about = 各ノードのキーと値をすべて表示します。

# library-story = Use the words of the library
library-story = 図書館の言葉を使う

# library-story-about = Tell the story with a head librarian, assistants and cards.
library-story-about = 館長、司書、カードの物語として説明します。
