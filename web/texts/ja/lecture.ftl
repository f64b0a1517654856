# write = Write
write = 書く値

# to-key = to
to-key = キー

# no-value = Type a value and press Enter.
no-value = 値を入力してEnterを押してください。

# no-key = Type a key.
no-key = キーを入力してください。

# no-node = No node is running, so none can take the request.
no-node = 稼働中のノードがないため、要求を受け付けられません。

# character = To use { $character } here, type the command in the console.
character = { $character }を使うには、コンソールでコマンドを入力してください。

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

# what-if = More faults
what-if = その他の障害


# slow-leader = { $system ->
#     [redis] The primary is just slow
#    *[other] The leader is just slow
# }
slow-leader = { $system ->
    [redis] プライマリが遅いだけ
   *[other] リーダーが遅いだけ
}

# all-restart = All nodes restart at once
all-restart = 全ノードが同時に再起動

# dies-after-ok = A crash follows the OK
dies-after-ok = OKの直後にクラッシュ

# needs-leader = There is no leader at the moment
needs-leader = 現在リーダーは不在です

# what-if-note = Pick one to see what happens.
what-if-note = 1つ選ぶと、何が起きるか見られます。

# type-key = type
type-key = 入力

# what-if-key = more faults
what-if-key = 他の障害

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
