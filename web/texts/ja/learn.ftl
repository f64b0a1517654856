# new-here = New here?
new-here = 初めての方へ

# go-on = Pick up where you left off
go-on = 前回の続きから

# up-next = Up next
up-next = 次はこちら

# all-done = You have completed the course
all-done = コースを修了しました

# begin = Start
begin = 始める

# resume = Continue
resume = 続ける

# place = step { $step } of { $steps }
place = ステップ{ $step }/{ $steps }

# minutes = { $count } min
minutes = { $count }分

# again = { $count ->
#     [one] Review 1 question
#    *[other] Review { $count } questions
# }
again = { $count }問を復習

# test = Quiz on your lessons
test = レッスンの小テスト

# writes = Writes
writes = 書き込み

# elections = Elections
elections = 選挙

# failures = When nodes fail
failures = ノードの障害

# figures = The paper's figures
figures = 論文の図

# clients = Clients and reads
clients = クライアントと読み取り

# operations = Running a cluster
operations = クラスターの運用

# systems = Other systems
systems = 他のシステム

# systems-note = See how Redis, ZooKeeper and Consul handle the same faults, both side by side with etcd and on their own.
systems-note = Redis、ZooKeeper、Consulが同じ障害にどう対処するかを、etcdとの比較と単独の両方で見ていきます。

# rules = Break a rule
rules = ルールを破る

# rules-note = Each of these rules protects a guarantee of Raft or etcd. Break one and see what goes wrong.
rules-note = どのルールも、Raftやetcdの保証を守っています。1つ破って、何が起きるか見てみましょう。

# share-done = { $done } of { $all } done
share-done = { $done }/{ $all }完了

# lesson-count = { $count ->
#     [one] 1 lesson
#    *[other] { $count } lessons
# }
lesson-count = レッスン{ $count }件

# task-count = { $count ->
#     [one] 1 task
#    *[other] { $count } tasks
# }
task-count = 課題{ $count }件

# task = task
task = 課題

# done = done
done = 完了

# next-lesson = Next lesson
next-lesson = 次のレッスン

# next-task = Next task
next-task = 次の課題

# to-path = Back to course
to-path = コースに戻る

# progress = Progress
progress = 進捗

# progress-note = To continue on another device, save your progress as a file and load it there. It is added to what you have done on that device.
progress-note = 別の端末で続けるには、進捗をファイルに保存して、その端末で読み込んでください。その端末の進捗に追加されます。

# save-progress = Save progress
save-progress = 進捗を保存

# load-progress = Load progress
load-progress = 進捗を読み込む

# not-stored = This browser cannot store your progress, because its storage is full or blocked. Save it as a file before you close the page.
not-stored = ストレージが満杯かブロックされているため、このブラウザーには進捗を保存できません。ページを閉じる前にファイルに保存してください。

# progress-loaded = The progress in the file has been added to yours.
progress-loaded = ファイルの進捗を追加しました。

# bad-progress = The progress in this file cannot be loaded: { $reason }.
bad-progress = このファイルの進捗は読み込めません：{ $reason }。

# start-here = New to this? Start here
start-here = 初めての方はこちら

# resume-course = Continue the course
resume-course = コースを続ける

# headline = Learn Raft, one idea at a time
headline = Raftをひとつずつ学ぶ

# writes-terms = Log replication, catching up, snapshot
writes-terms = ログの複製、遅れの回復、スナップショット

# elections-terms = Quorum, term, heartbeat, split vote, PreVote
elections-terms = クォーラム、任期、ハートビート、票割れ、PreVote

# failures-terms = Failover, network partition, split brain, data loss
failures-terms = フェイルオーバー、ネットワーク分断、スプリットブレイン、データ損失

# figures-terms = Safety, joint consensus, log compaction
figures-terms = 安全性、ジョイントコンセンサス、ログコンパクション

# clients-terms = Linearizability, retry, watch, lease, lock
clients-terms = 線形化可能性、再試行、ウォッチ、リース、ロック

# operations-terms = Membership, latency, quorum loss, backup
operations-terms = メンバーシップ、遅延、クォーラムの喪失、バックアップ

# introduction = Read “Raft in ten minutes”
introduction = 「10分でわかるRaft」を読む（英語）

# basics = The whole idea
basics = 全体像

# basics-terms = Copies, elections, writes, reads and crashes, in about 25 minutes
basics-terms = コピー、選挙、読み書き、クラッシュを約25分で

# etcd-basics = Read “etcd for beginners”
etcd-basics = 「etcd入門」を読む（英語）
