# failed = Through gossip, { $node } declares { $member } failed. That starts no election, because Raft has its own timers.
failed = { $node }はゴシップで{ $member }を故障と判断します。Raftには独自のタイマーがあるため、これで選挙は始まりません。

# returned = Through gossip, { $node } now regards { $member } as alive again.
returned = { $node }はゴシップで、{ $member }を再び稼働中と見なします。

# loyal = { $node } gives { $candidate } no vote, because it regards { $leader } as its leader until its own timer expires.
loyal = { $node }は自分のタイマーが切れるまで{ $leader }をリーダーと見なすため、{ $candidate }に投票しません。

# health = health
health = ヘルス
