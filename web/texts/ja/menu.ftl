# node = Node { $node }
node = ノード{ $node }

# links-of-node = { $node }'s links
links-of-node = { $node }のリンク

# leadership-of-node = { $node }: transfer leadership
leadership-of-node = { $node }：リーダーを移譲

# link = Link { $a } – { $b }
link = リンク{ $a } – { $b }

# messages = Messages from { $from } to { $to }
messages = { $from }から{ $to }へのメッセージ

# message = Message
message = メッセージ

# nothing = No actions available
nothing = 今できる操作はありません

# network = Network
network = ネットワーク

# machine = Disk and clock
machine = ディスクと時計

# membership = Membership and settings
membership = メンバーと設定

# known-leader = Known leader
known-leader = 認識しているリーダー

# voted-for = Voted for
voted-for = 投票先

# nobody = nobody
nobody = なし

# on-disk = On disk
on-disk = ディスク上

# committed = Committed
committed = コミット済み

# applied = Applied
applied = 適用済み

# up-to = up to entry { $index }
up-to = エントリ{ $index }まで

# no-entry = no entry
no-entry = エントリなし

# timer = Election timer
timer = 選挙タイマー

# crash = Crash
crash = クラッシュ

# restart = Restart
restart = 再起動

# erase-disk = Erase disk
erase-disk = ディスクを消去

# pause = Pause process
pause = プロセスを一時停止

# resume = Resume process
resume = プロセスを再開

# pause-clients = Pause clients
pause-clients = クライアントを一時停止

# resume-clients = Resume clients
resume-clients = クライアントを再開

# start-election = Time out
start-election = タイムアウトさせる

# take-leadership = Take over as leader
take-leadership = リーダーを引き継ぐ

# isolate = Isolate node
isolate = 孤立させる

# heal-links = Heal all links
heal-links = 全リンクを復旧

# open-links = Cut or change a link…
open-links = リンクの切断・変更…

# cut-link-to = Cut the link to { $node }
cut-link-to = { $node }とのリンクを切断

# heal-link-to = Heal the link to { $node }
heal-link-to = { $node }とのリンクを復旧

# open-link-to = Change the link to { $node }…
open-link-to = { $node }とのリンクを変更…

# transfer-leadership = Transfer leadership…
transfer-leadership = リーダーを移譲…

# transfer-to = to { $node }
transfer-to = { $node }へ

# election-timeout = Election timeout…
election-timeout = 選挙タイムアウト…

# slow-disk = Disk: slow (0.4 to 0.8 s)
slow-disk = ディスク：低速（0.4～0.8秒）

# normal-disk = Disk: normal speed
normal-disk = ディスク：通常速度

# full-disk = Disk: full
full-disk = ディスク：満杯

# free-disk = Disk: not full
free-disk = ディスク：空きあり

# disk-settings = Disk settings…
disk-settings = ディスク設定…

# fast-clock = Clock: double speed
fast-clock = 時計：2倍速

# normal-clock = Clock: normal speed
normal-clock = 時計：通常速度

# clock-settings = Clock settings…
clock-settings = 時計の設定…

# node-settings = Settings for next start…
node-settings = 次回起動時の設定…

# cut = Cut
cut = 切断

# heal = Heal
heal = 復旧

# cut-direction = Cut only { $from } → { $to }
cut-direction = { $from } → { $to }だけ切断

# heal-direction = Heal only { $from } → { $to }
heal-direction = { $from } → { $to }だけ復旧

# slow-link = Slow (0.5 to 1 s)
slow-link = 低速（0.5～1秒）

# normal-link = Normal speed
normal-link = 通常速度

# lossy-link = Drop 30% of messages
lossy-link = メッセージの30%を失う

# lossless-link = Normal loss rate
lossless-link = 通常の消失率

# link-settings = Settings for both directions…
link-settings = 双方向の設定…

# direction-settings = Settings for { $from } → { $to }…
direction-settings = { $from } → { $to }の設定…

# deliver = Deliver now
deliver = すぐ届ける

# drop = Drop
drop = 破棄

# duplicate = Duplicate
duplicate = 重複させる

# delay = Delay…
delay = 遅延…

# hold = Hold
hold = 保留

# release = Release
release = 解放

# link-hint = { $link }: click for actions
link-hint = { $link }：クリックで操作

# join-side = Join { $node }'s side
join-side = { $node }の側に移る

# cut-outgoing = Cut everything outgoing
cut-outgoing = 送信方向をすべて切断
