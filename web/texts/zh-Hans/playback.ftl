# label = Playback
label = 播放控制

# play = Play
play = 播放

# pause = Pause
pause = 暂停

# step = Step forward
step = 前进一步

# step-back = Step back
step-back = 后退一步

# go-to-start = Go to start
go-to-start = 跳到开头

# go-to-newest = Go to the latest moment
go-to-newest = 跳到最新时刻

# newest = Now
newest = 现在

# cancel = Stop
cancel = 停止

# branch = Branch
branch = 分支

# step-by = Step size
step-by = 步长

# change = message by message
change = 逐条消息

# event = by event
event = 按事件

# message = by sending and receipt
message = 按发送和接收

# role = by role
role = 按角色

# commit = by commit
commit = 按提交

# request = by request
request = 按请求

# pace = Speed: how long a message takes to cross the screen
pace = 速度：一条消息穿过屏幕需要多久

# slow = slow
slow = 慢

# fast = fast
fast = 快

# slowest-pace = 8 seconds
slowest-pace = 8 秒

# slow-pace = 4 seconds
slow-pace = 4 秒

# middle-pace = 2 seconds
middle-pace = 2 秒

# fast-pace = 0.8 seconds
fast-pace = 0.8 秒

# fastest-pace = 0.3 seconds
fastest-pace = 0.3 秒

# full-pace = full speed
full-pace = 全速

# full-speed = Full speed
full-speed = 全速

# full-speed-hint = Run as fast as this computer allows
full-speed-hint = 以这台电脑的最快速度运行

# timeline = Timeline showing who is leader. Click or drag to jump to a moment
timeline = 显示历任领导者的时间线。点击或拖动可跳到某个时刻

# seconds = { $seconds } s
seconds = { $seconds } s

# term-of = { $term }: { $leader }
term-of = { $term }：{ $leader }

# no-leader = no leader
no-leader = 无领导者

# no-primary = no primary
no-primary = 无主节点

# committed = ✓ { $value }
committed = ✓ { $value }

# overwritten = ✕ entry { $index } on { $node }
overwritten = ✕ { $node } 的条目 { $index }

# crashed = ✕ { $node }
crashed = ✕ { $node }

# restarted = ↻ { $node }
restarted = ↻ { $node }

# paused = ⏸ { $node }
paused = ⏸ { $node }

# resumed = ▶ { $node }
resumed = ▶ { $node }

# disk-changed = disk { $node }
disk-changed = { $node } 磁盘

# clock-changed = clock { $node }
clock-changed = { $node } 时钟

# link-changed = link
link-changed = 链路

# clients-changed = clients
clients-changed = 客户端

# partitioned = ✂ partition
partitioned = ✂ 分区

# healed = healed
healed = 恢复

# you = you
you = 你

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
unanswered-operation = { $node }：{ $request }（无响应）

# operation-without-result = { $node }: { $request } → nothing
operation-without-result = { $node }：{ $request } → 无

# operation-with-result = { $node }: { $request } → { $result }
operation-with-result = { $node }：{ $request } → { $result }

# conflict = No valid order explains these responses
conflict = 没有合法的顺序能解释这些响应

# story = The nodes and their messages around the numbered moments
story = 各编号时刻前后的节点及其消息

# speed = Speed
speed = 速度

# routine = Show routine messages
routine = 显示例行消息

# no-return = point of no return
no-return = 不可逆点

# no-return-of = The point of no return for entry { $index }
no-return-of = 条目 { $index } 的不可逆点

# no-return-reason = From this step on, entry { $index } from term { $term } is certain to survive, because no node that lacks it can win a future election.
no-return-reason = 从这一步起，任期 { $term } 的条目 { $index } 必定会保留下来，因为缺少它的节点无法赢得今后的选举。

# no-return-early = It is not committed yet.
no-return-early = 它尚未提交。

# no-return-assumes = This holds whichever nodes crash and whichever messages are lost, as long as disks keep what they have synced.
no-return-assumes = 只要磁盘保留已落盘的数据，无论哪些节点崩溃、哪些消息丢失，这都成立。

# phase = by phase
phase = 按阶段
