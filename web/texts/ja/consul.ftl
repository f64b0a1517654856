# failed = Through gossip, { $node } declares { $member } failed. That starts no election, because Raft has its own timers.
failed = { $node }はゴシップで{ $member }を故障と判断します。Raftには独自のタイマーがあるため、これで選挙は始まりません。

# returned = Through gossip, { $node } now regards { $member } as alive again.
returned = { $node }はゴシップで、{ $member }を再び稼働中と見なします。

# loyal = { $node } gives { $candidate } no vote, because it regards { $leader } as its leader until its own timer expires.
loyal = { $node }は自分のタイマーが切れるまで{ $leader }をリーダーと見なすため、{ $candidate }に投票しません。

# health = health
health = ヘルス

# about = Raft: dead servers lose their vote
about = Raft：故障サーバーは投票権を失う

# removes = { $node }'s Autopilot removes the failed server { $member } from the configuration, which etcd would leave to an operator.
removes = { $node }のAutopilotが、故障した{ $member }を構成から削除します。etcdなら運用者に任される作業です。

# adds = Because { $member } is alive again, { $node } adds it to the configuration, at first without a vote.
adds = { $member }が復帰したので、{ $node }はまず投票権なしで構成に追加します。

# promotes = { $member } has been healthy for at least 10 s, so { $node }'s Autopilot makes it a voter again.
promotes = { $member }が10秒以上正常だったので、{ $node }のAutopilotが投票ノードに戻します。

# removed = Autopilot has removed { $nodes }, so a quorum is now { SPELL($needed) } of { SPELL($of) }.
removed = Autopilotが{ $nodes }を削除したので、過半数は{ $of }台中{ $needed }台です。

# restored = Autopilot lets { $nodes } vote again, so a quorum is now { SPELL($needed) } of { SPELL($of) }.
restored = Autopilotが{ $nodes }に投票権を戻したので、過半数は{ $of }台中{ $needed }台です。

# stranger = { $node } gives no vote, because { $candidate } is not in its configuration.
stranger = { $candidate }は{ $node }の構成に含まれないため、{ $node }は投票しません。

# does-not-stand = { $node } gives up on its silent leader, but starts no election, because it is not a voter.
does-not-stand = { $node }は応答のないリーダーを待つのをやめますが、投票ノードではないため選挙は始めません。

# voters = { $node }'s configuration gives a vote to { $nodes }.
voters = { $node }の構成では、{ $nodes }に投票権があります。
