# label = Playback
label = 再生操作

# play = Play
play = 再生

# pause = Pause
pause = 一時停止

# step = Step forward
step = 1つ進む

# step-back = Step back
step-back = 1つ戻る

# go-to-start = Go to start
go-to-start = 最初へ

# go-to-newest = Go to the latest moment
go-to-newest = 最新の時点へ

# newest = Now
newest = 現在

# cancel = Stop
cancel = 停止

# branch = Branch
branch = 分岐

# step-by = Step size
step-by = ステップの単位

# change = message by message
change = メッセージを1つずつ

# event = by event
event = イベントごと

# message = by sending and receipt
message = 送信と受信ごと

# role = by role
role = 役割ごと

# commit = by commit
commit = コミットごと

# request = by request
request = リクエストごと

# pace = Speed: how long a message takes to cross the screen
pace = 速さ：メッセージが画面を横切るのにかかる時間

# slow = slow
slow = 遅い

# fast = fast
fast = 速い

# slowest-pace = 8 seconds
slowest-pace = 8秒

# slow-pace = 4 seconds
slow-pace = 4秒

# middle-pace = 2 seconds
middle-pace = 2秒

# fast-pace = 0.8 seconds
fast-pace = 0.8秒

# fastest-pace = 0.3 seconds
fastest-pace = 0.3秒

# full-pace = full speed
full-pace = 最高速

# full-speed = Full speed
full-speed = 最高速

# full-speed-hint = Run as fast as this computer allows
full-speed-hint = このコンピューターで可能な最高の速さで実行

# timeline = Timeline showing who is leader. Click or drag to jump to a moment
timeline = 誰がリーダーかを示すタイムライン。クリックやドラッグでその時点へ移動します

# seconds = { $seconds } s
seconds = { $seconds }秒

# term-of = { $term }: { $leader }
term-of = { $term }：{ $leader }

# no-leader = no leader
no-leader = リーダーなし

# no-primary = no primary
no-primary = プライマリなし

# committed = ✓ { $value }
committed = ✓ { $value }

# overwritten = ✕ entry { $index } on { $node }
overwritten = ✕ { $node }のエントリ{ $index }

# crashed = ✕ { $node }
crashed = ✕ { $node }

# restarted = ↻ { $node }
restarted = ↻ { $node }

# paused = ⏸ { $node }
paused = ⏸ { $node }

# resumed = ▶ { $node }
resumed = ▶ { $node }

# disk-changed = disk { $node }
disk-changed = { $node }ディスク

# clock-changed = clock { $node }
clock-changed = { $node }時計

# link-changed = link
link-changed = リンク

# clients-changed = clients
clients-changed = クライアント

# partitioned = ✂ partition
partitioned = ✂ 分断

# healed = healed
healed = 復旧

# you = you
you = あなた

# client = c{ $number }
client = c{ $number }

# open-request = { $request } …
open-request = { $request } …

# refused-request = { $request } ✕
refused-request = { $request } ✕

# uncertain-request = { $request } ?
uncertain-request = { $request } ?

# answered-request = { $request } → { $answer }
answered-request = { $request } → { $answer }

# operation = { $node }: { $request }
operation = { $node }：{ $request }

# unanswered-operation = { $node }: { $request } (no response)
unanswered-operation = { $node }：{ $request }（応答なし）

# operation-without-result = { $node }: { $request } → nothing
operation-without-result = { $node }：{ $request } → なし

# operation-with-result = { $node }: { $request } → { $result }
operation-with-result = { $node }：{ $request } → { $result }

# conflict = No valid order explains these responses
conflict = これらの応答を説明できる正しい順序はありません

# story = The nodes and their messages around the numbered moments
story = 番号の付いた時点の前後のノードとメッセージ

# speed = Speed
speed = 速度

# routine = Show routine messages
routine = 定常メッセージを表示

# no-return = point of no return
no-return = 後戻りしない時点

# no-return-of = The point of no return for entry { $index }
no-return-of = エントリ{ $index }が後戻りしない時点

# no-return-reason = From this step on, entry { $index } from term { $term } is certain to survive, because no node that lacks it can win a future election.
no-return-reason = このステップ以降、任期{ $term }のエントリ{ $index }は必ず残ります。これを持たないノードは今後の選挙に勝てないためです。

# no-return-early = It is not committed yet.
no-return-early = まだコミットはされていません。

# no-return-assumes = This holds whichever nodes crash and whichever messages are lost, as long as disks keep what they have synced.
no-return-assumes = ディスクが同期済みの内容を保つ限り、どのノードがクラッシュしても、どのメッセージが失われても成り立ちます。

# phase = by phase
phase = 段階ごと
