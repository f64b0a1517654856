# crash = { $node } loses power.
crash = { $node }の電源が落ちます。

# restart = { $node } restarts.
restart = { $node }が再起動します。

# pause = { $node } is paused, so its messages and clients must wait.
pause = { $node }が一時停止したため、メッセージもクライアントも待たされます。

# resume = { $node } resumes.
resume = { $node }が再開します。

# campaign = { $node } is asked to start an election.
campaign = { $node }に選挙の開始を指示します。

# election-timeout = For this term, { $node }'s election timeout is set to { $heartbeats } ticks.
election-timeout = この任期では、{ $node }の選挙タイムアウトを{ $heartbeats }ティックにします。

# transfer-leader = { $node } is asked to transfer leadership to { $to }.
transfer-leader = { $node }に、{ $to }へのリーダー移譲を指示します。

# options = { $node } will use the new settings the next time it starts.
options = { $node }は次回の起動から新しい設定を使います。

# join = { $node } starts with an empty disk and waits for the leader to contact it.
join = { $node }が空のディスクで起動し、リーダーからの連絡を待ちます。

# restore = { $node }'s disk is restored from a snapshot to form a new cluster of { $members }.
restore = { $node }のディスクをスナップショットから復元し、{ $members }からなる新しいクラスターを作ります。

# force-new-cluster = { $node } is forced to form a new cluster of its own, and keeps the committed data on its disk.
force-new-cluster = { $node }だけの新しいクラスターを強制的に作ります。ディスク上のコミット済みデータは残ります。

# new-cluster = { $node } is given an empty data directory to form a new cluster of { $members }.
new-cluster = { $node }に空のデータディレクトリを与え、{ $members }からなる新しいクラスターを作ります。

# reconfigure = { $node } is asked to propose a new configuration (voters: { $voters }).
reconfigure = { $node }に新しい構成（投票ノード：{ $voters }）の提案を指示します。

# reconfigure-with-learners = { $node } is asked to propose a new configuration (voters: { $voters }; learners: { $learners }).
reconfigure-with-learners = { $node }に新しい構成（投票ノード：{ $voters }、ラーナー：{ $learners }）の提案を指示します。

# disk-sync = { $node } now takes { $time } to sync its disk.
disk-sync = { $node }のディスクの同期に{ $time }かかるようになりました。

# disk-full = { $node }'s disk is full, so the node will stop the next time it has to write.
disk-full = { $node }のディスクが満杯になったため、次に書き込みが必要になった時点で停止します。

# disk-free = { $node } has free disk space again.
disk-free = { $node }のディスクに空きが戻りました。

# disk-lies = { $node }'s disk now reports syncs before they finish, so a crash can lose data.
disk-lies = { $node }のディスクが同期の完了前に完了を報告するようになり、クラッシュでデータを失うおそれがあります。

# disk-is-honest = { $node }'s disk now reports syncs correctly.
disk-is-honest = { $node }のディスクが同期を正しく報告するようになりました。

# wipe = { $node }'s disk has been erased.
wipe = { $node }のディスクが消去されました。

# clock-correct = { $node }'s clock now runs at the correct speed.
clock-correct = { $node }の時計が正しい速さで進むようになりました。

# clock-fast = { $node }'s clock now runs { $share } too fast, so its timeouts expire early.
clock-fast = { $node }の時計が{ $share }速く進むので、タイムアウトが早まります。

# clock-slow = { $node }'s clock now runs { $share } too slow, so its timeouts expire late.
clock-slow = { $node }の時計が{ $share }遅く進むので、タイムアウトが遅れます。

# clock-jump = { $node }'s clock jumps forward by { $time }.
clock-jump = { $node }の時計が一気に{ $time }進みます。

# link-cut = The link from { $from } to { $to } is cut.
link-cut = { $from }から{ $to }へのリンクが切断されました。

# link-healed = The link from { $from } to { $to } is restored.
link-healed = { $from }から{ $to }へのリンクが復旧しました。

# latency = { $shape ->
#     [bell] Messages from { $from } to { $to } now take { $time }, usually near the middle of that range.
#     [long-tail] Messages from { $from } to { $to } now take { $time }, usually near the minimum.
#    *[even] Messages from { $from } to { $to } now take { $time }.
# }
latency = { $shape ->
    [bell] { $from }から{ $to }へのメッセージに{ $time }かかるようになりました（多くは範囲の中央付近）。
    [long-tail] { $from }から{ $to }へのメッセージに{ $time }かかるようになりました（多くは最小値付近）。
   *[even] { $from }から{ $to }へのメッセージに{ $time }かかるようになりました。
}

# no-loss = On the link from { $from } to { $to }, no messages are lost at random.
no-loss = { $from }から{ $to }へのリンクでは、メッセージがランダムに失われることはありません。

# loss = On the link from { $from } to { $to }, { $share } of messages are lost.
loss = { $from }から{ $to }へのリンクでは、メッセージの{ $share }が失われます。

# no-duplicates = On the link from { $from } to { $to }, no messages are duplicated at random.
no-duplicates = { $from }から{ $to }へのリンクでは、メッセージがランダムに重複することはありません。

# duplicates = On the link from { $from } to { $to }, { $share } of messages are duplicated.
duplicates = { $from }から{ $to }へのリンクでは、メッセージの{ $share }が重複します。

# no-reordering = On the link from { $from } to { $to }, no messages are reordered at random.
no-reordering = { $from }から{ $to }へのリンクでは、メッセージの順序がランダムに入れ替わることはありません。

# reordering = On the link from { $from } to { $to }, { $share } of messages are reordered.
reordering = { $from }から{ $to }へのリンクでは、メッセージの{ $share }で順序が入れ替わります。

# unlimited-bandwidth = The link from { $from } to { $to } has unlimited bandwidth.
unlimited-bandwidth = { $from }から{ $to }へのリンクの帯域幅は無制限です。

# bandwidth = The link from { $from } to { $to } is limited to { $kilobytes } kB/s.
bandwidth = { $from }から{ $to }へのリンクは{ $kilobytes } kB/sに制限されます。

# span = { $min } to { $max }
span = { $min }～{ $max }

# isolated = No node can reach any other.
isolated = どのノードも他のノードと通信できません。

# one-side = Only { $nodes } can reach each other.
one-side = 互いに通信できるのは{ $nodes }だけです。

# split = The network is partitioned: { $sides }.
split = ネットワークが分断されました：{ $sides }。

# no-node = no nodes
no-node = ノードなし

# heal = The network has healed.
heal = ネットワークが復旧しました。

# deliver = A message is delivered immediately.
deliver = メッセージをすぐに届けます。

# drop = A message is dropped.
drop = メッセージを破棄します。

# duplicate = A message is duplicated, and both copies arrive together.
duplicate = メッセージが重複し、2通が同時に届きます。

# delay = A message is delayed by { $time }.
delay = メッセージを{ $time }遅らせます。

# hold = A message is held until it is released.
hold = メッセージを、解放されるまで保留します。

# release = A message is released and delivered.
release = 保留中のメッセージを解放して届けます。

# request = A client sends a request to { $node }.
request = クライアントが{ $node }に要求を送ります。

# cancel-request = A client abandons request { $request }.
cancel-request = クライアントが要求{ $request }を取りやめます。

# open-stream = A client opens a stream to { $node }.
open-stream = クライアントが{ $node }へのストリームを開きます。

# send-on-stream = A client sends a request on stream { $stream }.
send-on-stream = クライアントがストリーム{ $stream }で要求を送ります。

# close-stream = A client closes stream { $stream }.
close-stream = クライアントがストリーム{ $stream }を閉じます。

# workload = { $clients ->
#     [0] The simulated clients stop.
#     [one] One simulated client starts.
#    *[other] { $clients } simulated clients start.
# }
workload = { $clients ->
    [0] 模擬クライアントが停止します。
   *[other] 模擬クライアントが{ $clients }個起動します。
}

# start-program = A client starts on { $node }: { $command }.
start-program = { $node }でクライアントが起動します：{ $command }。

# program = Client { $program } receives input.
program = クライアント{ $program }が入力を受け取ります。

# output = { $node } prints { $line }
output = { $node }の出力：{ $line }
