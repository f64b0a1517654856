# label = Sequence diagram
label = シーケンス図

# events = Events in order of time. The up and down arrow keys select one, and Enter goes to its moment. Shift with the left or right arrow key scrolls.
events = 時刻順のイベントです。上下の矢印キーで選び、Enterでその時点に移動します。Shiftと左右の矢印キーでスクロールします。

# clients = clients
clients = クライアント

# numbered-client = client { $number }
numbered-client = クライアント{ $number }

# times-out = times out
times-out = タイムアウト

# loses-quorum = no quorum
loses-quorum = クォーラムなし

# votes = { $votes } of { $of } votes
votes = { $of }票中{ $votes }票

# leads = { $role } of { $term }
leads = { $term }の{ $role }

# crashes = crashes
crashes = クラッシュ

# stops = stops
stops = 停止

# restarts = restarts
restarts = 再起動

# pauses = paused
pauses = 一時停止

# resumes = resumes
resumes = 再開

# serializable-get = serializable get
serializable-get = 直列化可能なget

# swap = put { $value } if revision { $revision }
swap = リビジョン{ $revision }ならput { $value }

# timeout = timeout
timeout = タイムアウト

# unknown = outcome unknown
unknown = 結果不明

# error = error
error = エラー

# cut-off = { $nodes } cut off
cut-off = { $nodes }が孤立

# partition = partition
partition = 分断

# cut = link cut
cut = リンク切断

# repaired = link restored
repaired = リンク復旧

# healed = network heals
healed = ネットワーク復旧

# granted = granted
granted = 賛成

# refused = refused
refused = 反対

# rejected = rejected
rejected = 拒否

# lost = lost
lost = 消失

# new-term = the node's term
new-term = ノードの任期

# left-out = { $messages ->
#     [one] 1 earlier message is not drawn
#    *[other] { $messages } earlier messages are not drawn
# }
left-out = これより前のメッセージ{ $messages }件は省略

# now-left = ← now
now-left = ← 現在

# now-right = now →
now-right = 現在 →

# forgotten = This part of the run is no longer recorded.
forgotten = 実行のこの部分は、もう記録に残っていません。

# save = Save as SVG
save = SVGで保存

# majority = { $count } of { $of }
majority = { $count }/{ $of }
