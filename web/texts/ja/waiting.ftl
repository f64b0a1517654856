# stop = Stop
stop = 停止

# until = until { $condition }: { $passed } s of { GROUPED($limit) } s
until = { $condition }まで：{ $passed } / { GROUPED($limit) }秒

# reached = Reached: { $condition } at { $seconds } s, event { GROUPED($event) }
reached = 到達：{ $condition }（{ $seconds }秒、イベント{ GROUPED($event) }）

# timed-out = Timed out: { $reason }.
timed-out = 時間切れ：{ $reason }。

# no-change = Nothing changes in the next { $limit } s.
no-change = この先{ $limit }秒間は何も変化しません。

# no-event = Nothing happens in the next { $limit } s.
no-event = この先{ $limit }秒間は何も起きません。

# no-message = There are no messages other than heartbeats in the next { $limit } s.
no-message = この先{ $limit }秒間、ハートビート以外のメッセージはありません。

# no-role = No node changes its role in the next { $limit } s.
no-role = この先{ $limit }秒間、役割が変わるノードはありません。

# no-commit = Nothing is committed in the next { $limit } s.
no-commit = この先{ $limit }秒間は何もコミットされません。

# no-request = There are no requests or responses in the next { $limit } s.
no-request = この先{ $limit }秒間は要求も応答もありません。

# command-running = Running until “{ $command }” finishes on { $node } …
command-running = { $node }で「{ $command }」が終わるまで実行中…

# command-paused = Paused while “{ $command }” is waiting on { $node }. Press Play to continue
command-paused = { $node }で「{ $command }」が待機したまま一時停止中です。「再生」で続行します

# run-until-done = Run until done
run-until-done = 完了まで実行

# run-until-done-hint = Run until all commands have finished, then pause
run-until-done-hint = すべてのコマンドが終わるまで実行して一時停止

# paused = The run is paused.
paused = 一時停止中です。
