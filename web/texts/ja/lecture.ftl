# no-node = No node is running, so none can take the request.
no-node = 稼働中のノードがないため、要求を受け付けられません。

# character = To use { $character } here, type the command in the console.
character = { $character }を使うには、コンソールでコマンドを入力してください。

# no-key = Type a key.
no-key = キーを入力してください。

# needs-slash = A ZooKeeper path must begin with `/`.
needs-slash = ZooKeeperのパスは`/`で始める必要があります。

# has-slash = A Consul key must not begin with `/`.
has-slash = Consulのキーは`/`で始めることができません。

# write-it = Write
write-it = 書き込む

# in-new-run = in a new run
in-new-run = 新規実行で

# other-field = switch field
other-field = 欄の切替

# earlier = history
earlier = 入力履歴

# close = close
close = 閉じる

# type-key = type
type-key = 入力

# what-if-key = what if …
what-if-key = もしも…

# anew-key = new run
anew-key = 新規実行

# speaker-key = notes
speaker-key = ノート

# wake-key = resume { $node }
wake-key = { $node }を再開

# run-before = brings back the previous run, with all its branches
run-before = 前の実行をすべての分岐ごと復元

# step-write-key = write in steps
step-write-key = ステップ実行

# time-moves = Playing
time-moves = 再生中

# time-waits = Waiting for you
time-waits = 操作待ち

# time-is-paused = Paused
time-is-paused = 一時停止中
