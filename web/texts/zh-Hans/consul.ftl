# failed = Through gossip, { $node } declares { $member } failed. That starts no election, because Raft has its own timers.
failed = { $node } 通过 gossip 判定 { $member } 故障。这不会引发选举，因为 Raft 有自己的计时器。

# returned = Through gossip, { $node } now regards { $member } as alive again.
returned = { $node } 通过 gossip 重新认定 { $member } 存活。

# loyal = { $node } gives { $candidate } no vote, because it regards { $leader } as its leader until its own timer expires.
loyal = 在自己的计时器到期之前，{ $node } 仍视 { $leader } 为领导者，因此不给 { $candidate } 投票。

# health = health
health = 健康状态
