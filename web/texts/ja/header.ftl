# name = Glassraft
name = Glassraft

# to-panel = Skip to the panel
to-panel = パネルへ移動

# step = step { $step } of { $steps }
step = ステップ{ $step }/{ $steps }

# real-cluster = A real etcd cluster, polled once a second
real-cluster = 本物のetcdクラスター（毎秒取得）

# saved-run = Saved run: your changes stay in this tab
saved-run = 保存した実行：変更はこのタブ内のみ

# catching-up = Replaying the run so far…
catching-up = ここまでの実行を再現中…

# live-cluster = Live cluster: your actions affect it directly
live-cluster = 稼働中のクラスター：操作は直接反映されます

# kubernetes-cluster = Kubernetes is using this cluster, and your actions affect it directly
kubernetes-cluster = Kubernetesが使用中のクラスター：操作は直接反映されます

# watched-cluster = Live cluster, view only: your changes stay in this tab
watched-cluster = 稼働中のクラスター（閲覧専用）：変更はこのタブ内のみ

# program = { $nodes ->
#     [one] { $program }, running as a local process
#    *[other] { $program }, running as { $nodes } local processes
# }
program = { $program }（ローカルプロセス{ $nodes }個で実行中）

# back-to-saved-run = Back to saved run
back-to-saved-run = 保存した実行に戻る

# back-to-live-cluster = Back to live cluster
back-to-live-cluster = 稼働中のクラスターに戻る

# present = Present
present = 発表

# present-hint = Show only the cluster view, with large text
present-hint = クラスタービューだけを大きな文字で表示

# stop-presenting = Stop presenting (X)
stop-presenting = 発表を終了（X）

# share = Share
share = 共有

# share-hint = Share this run as a link, image, video, handout or file
share-hint = この実行をリンク、画像、動画、配布資料、ファイルで共有

# help = Shortcuts and legend
help = キー操作と凡例

# run = { $nodes ->
#     [one] { $system }, 1 node
#    *[other] { $system }, { $nodes } nodes
# }
run = { $system }、{ $nodes }台

# nodes = Nodes
nodes = ノード数

# seed = Seed
seed = シード

# seed-hint = The same seed, settings and actions always produce the same run. Type a seed and press Enter.
seed-hint = シード、設定、操作が同じなら、必ず同じ実行になります。シードを入力してEnterを押してください。

# new-run = New run
new-run = 新規実行

# new-run-hint = Start over with the default settings and a new seed
new-run-hint = デフォルトの設定と新しいシードで最初から始めます

# restart = Restart run
restart = 再実行

# restart-hint = Restart this run with the same settings, but without your actions
restart-hint = 設定はそのままで、操作を消して実行をやり直します

# run-before = Previous run
run-before = 前の実行

# example = Example run
example = 実行例

# run-before-hint = Bring back the run that was open before you started a new one, with all its branches
run-before-hint = 新規実行の前に開いていた実行を、すべての分岐ごと復元します

# voice = Wording
voice = 言葉づかい

# technical-voice = Raft's terms
technical-voice = Raftの用語

# library-voice = Library story
library-voice = 図書館の物語

# theme = Theme
theme = テーマ

# auto-theme = Auto
auto-theme = 自動

# light-theme = Light
light-theme = ライト

# dark-theme = Dark
dark-theme = ダーク

# language = Language
language = 言語

# page-title = Glassraft: watch Raft at work
page-title = Glassraft：Raftの動きを見る

# cluster = Cluster
cluster = クラスタ

# learn = Learn
learn = 学ぶ

# exam = Exam practice
exam = 試験対策

# teach = Teach
teach = 教える

# menu = Menu
menu = メニュー

# add-node = Add a node to this cluster
add-node = このクラスタにノードを追加
