# title = Events
title = イベント

# list-hint = Events. Click one or use the arrow keys to jump to it. Press Enter to scroll back to the current event
list-hint = イベントの一覧。クリックか矢印キーでそのイベントへ移動し、Enterで現在のイベントまでスクロールします

# no-match = No recorded events match these filters.
no-match = この条件に合うイベントの記録はありません。

# number = #
number = #

# time = time (s)
time = 時刻/秒

# kind = kind
kind = 種類

# text = what happened
text = 内容

# broken-promise = violated { $promise }:
broken-promise = { $promise }に違反：

# node-filter = Show only events at this node, including the messages it sends and receives
node-filter = このノードのイベントだけを、送受信するメッセージも含めて表示

# all-nodes = all nodes
all-nodes = 全ノード

# kind-filter = Show only events of this kind
kind-filter = この種類のイベントだけを表示

# all-kinds = all kinds
all-kinds = 全種類

# type-filter = Show only messages of this type
type-filter = この種類のメッセージだけを表示

# all-types = all messages
all-types = 全メッセージ

# messages = messages
messages = メッセージ

# roles = roles
roles = 役割

# commits = commits
commits = コミット

# requests = requests
requests = 要求

# faults = faults and actions
faults = 障害と操作

# timers = timers
timers = タイマー

# logs = logs and disks
logs = ログとディスク

# details = Details of the current event
details = 現在のイベントの詳細

# pause-first = Pause to see an event's fields, causes and effects.
pause-first = 一時停止すると、イベントのフィールド、原因、結果を確認できます。

# no-event = No events yet.
no-event = イベントはまだありません。

# event = Event { GROUPED($number) }: { $kind }
event = イベント{ GROUPED($number) }：{ $kind }

# causes = Causes
causes = 原因

# effects = Effects
effects = 結果

# no-effects = None recorded.
no-effects = 記録はありません。

# more-effects = …and more.
more-effects = …ほか

# go-there = Go to this event
go-there = このイベントへ移動

# heartbeats = Include heartbeats
heartbeats = ハートビートを含める

# rows = rows { $rows }
rows = 行 { $rows }
