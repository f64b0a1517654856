# about-raft = Raft: writes wait for a majority
about-raft = Raft：書き込みは過半数を待つ

# about-sentinel = Sentinel: writes wait for no replica
about-sentinel = Sentinel：書き込みはレプリカを待たない

# about-zab = Zab: writes wait for a majority
about-zab = Zab：書き込みは過半数を待つ

# about-program = Your program decides
about-program = プログラム次第

# raft = Raft
raft = Raft

# sentinel = Sentinel
sentinel = Sentinel

# zab = Zab
zab = Zab

# its-own = custom
its-own = 独自

# log-signs-zookeeper = number = epoch · dashed = not committed · hatched = not on disk
log-signs-zookeeper = 数字＝エポック · 破線＝未コミット · 斜線＝ディスク未保存

# log-signs-redis = number = epoch of the primary that sent the command
log-signs-redis = 数字＝コマンドを送ったプライマリのエポック

# click-leader = Click the leader
click-leader = リーダーを押すと

# click-primary = Click the primary
click-primary = プライマリを押すと

# tap-leader = Tap the leader
tap-leader = リーダーを押すと

# tap-primary = Tap the primary
tap-primary = プライマリを押すと

# it-crashes = to crash it.
it-crashes = クラッシュします。

# one-started = A single server has started, so its data is not replicated.
one-started = 起動したサーバーは1台だけなので、データは複製されません。

# started = { $system ->
#     [redis] { SPELL($nodes, case: "upper") } servers have started, each with a sentinel. n1 is the primary.
#    *[other] { SPELL($nodes, case: "upper") } servers have started and are looking for a leader.
# }
started = { $system ->
    [redis] サーバーが{ $nodes }台、それぞれSentinelとともに起動しました。プライマリはn1です。
   *[other] サーバーが{ $nodes }台起動し、リーダーを探しています。
}

# program-started = { $nodes ->
#     [one] 1 node has started running your program.
#    *[other] { $nodes } nodes have started running your program.
# }
program-started = ノード{ $nodes }台でプログラムが起動しました。

# started-election = { $system ->
#     [zookeeper] { $node } times out and starts an election for epoch { $term }.
#     [redis] { $node } times out and starts an election for epoch { $term }.
#    *[other] { $node } times out and starts an election for term { $term }.
# }
started-election = { $system ->
    [zookeeper] { $node }がタイムアウトし、エポック{ $term }の選挙を始めます。
    [redis] { $node }がタイムアウトし、エポック{ $term }の選挙を始めます。
   *[other] { $node }がタイムアウトし、任期{ $term }の選挙を始めます。
}

# timed-out = { $system ->
#     [redis] { $node } has gone too long without hearing from a primary.
#    *[other] { $node } has gone too long without hearing from a leader.
# }
timed-out = { $system ->
    [redis] { $node }には、プライマリからの連絡が長く途絶えています。
   *[other] { $node }には、リーダーからの連絡が長く途絶えています。
}

# voted = { $system ->
#     [redis] { $node } votes for { $candidate } to become the primary.
#    *[other] { $node } votes for { $candidate } to become the leader.
# }
voted = { $system ->
    [redis] { $node }が、次のプライマリとして{ $candidate }に投票します。
   *[other] { $node }が、次のリーダーとして{ $candidate }に投票します。
}

# voted-in-term = { $system ->
#     [zookeeper] { $node } votes for { $candidate } in epoch { $term }.
#     [redis] { $node } votes for { $candidate } in epoch { $term }.
#    *[other] { $node } votes for { $candidate } in term { $term }.
# }
voted-in-term = { $system ->
    [zookeeper] { $node }がエポック{ $term }で{ $candidate }に投票します。
    [redis] { $node }がエポック{ $term }で{ $candidate }に投票します。
   *[other] { $node }が任期{ $term }で{ $candidate }に投票します。
}

# elected = { $system ->
#     [zookeeper] { $node } wins a majority and becomes the leader for epoch { $term }.
#    *[other] { $node } wins a majority and becomes the leader for term { $term }.
# }
elected = { $system ->
    [zookeeper] { $node }が過半数を得て、エポック{ $term }のリーダーになります。
   *[other] { $node }が過半数を得て、任期{ $term }のリーダーになります。
}

# first-primary = { $node } is the primary.
first-primary = プライマリは{ $node }です。

# promoted = The sentinels have promoted { $node } to primary for epoch { $term }.
promoted = Sentinelが{ $node }をエポック{ $term }のプライマリに昇格させました。

# follows = { $system ->
#     [zookeeper] { $node } follows { $leader } in epoch { $term }.
#     [redis] { $node } follows { $leader } in epoch { $term }.
#    *[other] { $node } follows { $leader } in term { $term }.
# }
follows = { $system ->
    [zookeeper] { $node }はエポック{ $term }で{ $leader }に従います。
    [redis] { $node }はエポック{ $term }で{ $leader }に従います。
   *[other] { $node }は任期{ $term }で{ $leader }に従います。
}

# has-no-leader = { $system ->
#     [zookeeper] { $node } knows of no leader in epoch { $term }.
#     [redis] { $node } knows of no primary in epoch { $term }.
#    *[other] { $node } knows of no leader in term { $term }.
# }
has-no-leader = { $system ->
    [zookeeper] { $node }はエポック{ $term }のリーダーを知りません。
    [redis] { $node }はエポック{ $term }のプライマリを知りません。
   *[other] { $node }は任期{ $term }のリーダーを知りません。
}

# stepped-down = { $system ->
#     [redis] { $node } is now a replica.
#    *[other] { $node } is now a follower.
# }
stepped-down = { $system ->
    [redis] { $node }はレプリカになりました。
   *[other] { $node }はフォロワーになりました。
}

# crashed = { $node } has crashed.
crashed = { $node }がクラッシュしました。

# leader-crashed = { $system ->
#     [redis] { $node }, the primary, has crashed.
#    *[other] { $node }, the leader, has crashed.
# }
leader-crashed = { $system ->
    [redis] プライマリの{ $node }がクラッシュしました。
   *[other] リーダーの{ $node }がクラッシュしました。
}

# restarted = { $node } restarts with whatever is on its disk.
restarted = { $node }がディスクに残っている内容で再起動します。

# starts = { $node } starts.
starts = { $node }が起動します。

# truncated = { $system ->
#     [redis] { $node } deletes { $entry } from its log because the entry is not in the primary's log.
#    *[other] { $node } deletes { $entry } from its log because the entry is not in the leader's log.
# }
truncated = { $system ->
    [redis] { $entry }はプライマリのログにないため、{ $node }が自分のログから削除します。
   *[other] { $entry }はリーダーのログにないため、{ $node }が自分のログから削除します。
}

# disk-full = { $node }'s disk is full.
disk-full = { $node }のディスクが満杯です。

# executes = { $node } executes { $command }.
executes = { $node }が{ $command }を実行します。

# executed = { $node } executes { $command } and replies without waiting for its replicas.
executed = { $node }が{ $command }を実行し、レプリカを待たずに応答します。

# copied = { $node } has received { $command }, which is now on { $copies } of { $of } servers.
copied = { $node }が{ $command }を受け取り、{ $of }台中{ $copies }台のサーバーにある状態になりました。

# has-command = { $node } has command { $index }.
has-command = { $node }にコマンド{ $index }が届きました。

# has-executed = { $node } has executed command { $index }.
has-executed = { $node }がコマンド{ $index }を実行しました。

# client-starts = A client starts on { $node }: { $command }
client-starts = { $node }でクライアントが起動します：{ $command }

# client-prompts = A client at { $node } is waiting for a command.
client-prompts = { $node }のクライアントがコマンドを待っています。

# client-asks = A client at { $node } sends { $command }
client-asks = { $node }のクライアントが送信します：{ $command }

# client-done = The client at { $node } is told that its command has completed.
client-done = { $node }のクライアントに、コマンドの完了が通知されます。

# client-hears = The client at { $node } receives { $output }
client-hears = { $node }のクライアントへの応答：{ $output }

# client-pauses = A client at { $node } is paused.
client-pauses = { $node }のクライアントが一時停止します。

# client-continues = The client at { $node } resumes.
client-continues = { $node }のクライアントが再開します。

# client-ends = The client at { $node } exits.
client-ends = { $node }のクライアントが終了します。

# logged = { $node }: { $line }
logged = { $node }：{ $line }

# client-cannot-tell = The client at { $node } receives an error, and cannot tell whether its command has taken effect.
client-cannot-tell = { $node }のクライアントはエラーを受け取りますが、コマンドが実行されたかどうかは分かりません。
