# step = Step { $step } of { $steps }
step = ステップ{ $step }/{ $steps }

# commands = { $count ->
#     [one] 1 command
#    *[other] { $count } commands
# }
commands = コマンド{ $count }件

# right = ✓
right = ✓

# guess = your answer
guess = あなたの予想

# no-answer = no response yet
no-answer = 応答待ち

# remember = Takeaway
remember = まとめ

# back = Back
back = 戻る

# next = Next
next = 次へ

# show-answer = Show what happens
show-answer = 結果を見る

# choose-answer = Choose one
choose-answer = 1つ選択

# no-guess = Not sure
no-guess = わからない

# no-guess-hint = See what happens without choosing an answer
no-guess-hint = 答えを選ばずに結果を見ます

# skip = Skip ahead
skip = 次の区切りへ

# play = Resume
play = 再生を続ける

# return-to-step = Back to step { $step }
return-to-step = ステップ{ $step }に戻る

# leave = Leave lesson
leave = レッスン終了


# space-key = Space
space-key = Space

# wrong = ✕ Not quite
wrong = ✕ 残念

# click-node = Click { $node }
click-node = { $node }を押すと

# tap-node = Tap { $node }
tap-node = { $node }をタップで

# it-restarts = to restart it.
it-restarts = 再起動します。

# send-write = Send a write
send-write = 書き込みを送る

# send-read = Send a read
send-read = 読み取りを送る

# hand-over = Hand over
hand-over = 交代する

# to-node = to { $node }.
to-node = （{ $node }へ）

# cut-power = Cut the power
cut-power = 電源を切る

# to-all = to all nodes.
to-all = （全ノード）

# finish-chapter = Finish the chapter
finish-chapter = この章を終える

# chapter-done = You have finished the first chapter
chapter-done = 最初の章が終わりました

# learned-order = One leader puts all writes in order, and every node applies them to its catalog in that order.
learned-order = 1台のリーダーがすべての書き込みの順序を決め、各ノードはその順にカタログへ適用します。

# learned-commit = A write is committed once the leader knows that a majority has it on disk, and then no crash can lose it.
learned-commit = 過半数がディスクに保存したとリーダーが知ると書き込みはコミットされ、クラッシュしても失われません。

# learned-election = When the leader fails, a majority elects a new one, which has every committed write.
learned-election = リーダーが故障すると、コミット済みの書き込みをすべて持つノードを過半数が新たに選びます。

# learned-read = A node's own catalog may be stale, so a careful read checks with a majority first.
learned-read = ノード自身のカタログは古い場合があるので、慎重な読み取りは先に過半数に確認します。

# try-yourself = Try it on a cluster of your own
try-yourself = 自分のクラスタで試す
