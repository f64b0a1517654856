# stop = Stop
stop = 停止

# until = until { $condition }: { $passed } s of { GROUPED($limit) } s
until = 运行至 { $condition }：{ $passed }/{ GROUPED($limit) } 秒

# reached = Reached: { $condition } at { $seconds } s, event { GROUPED($event) }
reached = 已达到：{ $condition }，{ $seconds } 秒时，事件 { GROUPED($event) }

# timed-out = Timed out: { $reason }.
timed-out = 超时：{ $reason }。

# no-change = Nothing changes in the next { $limit } s.
no-change = 接下来的 { $limit } 秒内没有任何变化。

# no-event = Nothing happens in the next { $limit } s.
no-event = 接下来的 { $limit } 秒内什么也没发生。

# no-message = There are no messages other than heartbeats in the next { $limit } s.
no-message = 接下来的 { $limit } 秒内，除了心跳没有别的消息。

# no-role = No node changes its role in the next { $limit } s.
no-role = 接下来的 { $limit } 秒内没有节点改变角色。

# no-commit = Nothing is committed in the next { $limit } s.
no-commit = 接下来的 { $limit } 秒内没有任何提交。

# no-request = There are no requests or responses in the next { $limit } s.
no-request = 接下来的 { $limit } 秒内没有请求或响应。

# command-running = Running until “{ $command }” finishes on { $node } …
command-running = 正在运行，直到“{ $command }”在 { $node } 上执行完毕…

# command-paused = Paused while “{ $command }” is waiting on { $node }. Press Play to continue
command-paused = 已暂停，“{ $command }”仍在 { $node } 上等待。点击“播放”继续

# run-until-done = Run until done
run-until-done = 运行至完成

# run-until-done-hint = Run until all commands have finished, then pause
run-until-done-hint = 运行到所有命令执行完毕，然后暂停

# paused = The run is paused.
paused = 运行已暂停。
