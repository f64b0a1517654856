# label = Try it yourself
label = 試してみる

# write = Write a value
write = 値を書く

# crash-leader = Crash leader
crash-leader = リーダーを落とす

# heal = Heal network
heal = 通信を復旧

# note = Drag nodes apart to partition.
note = ノードをドラッグして切り離せます。

# live-note = These actions also affect the cluster's real clients.
live-note = 本物のクライアントにも影響します。

# resume = Continue
resume = 続ける

# space-key = Space
space-key = Space

# step = step
step = コマ送り

# step-keys = back, next
step-keys = 戻る、進む

# write-key = write
write-key = 書く

# crash-keys = crash
crash-keys = 落とす

# cut-key = partition
cut-key = 分断

# heal-key = heal
heal-key = 復旧

# cut-or-heal-key = partition or heal
cut-or-heal-key = 分断／復旧

# more = more
more = その他

# step-through = Step through a write
step-through = 書き込みを順に追う
