# failed = Through gossip, { $node } declares { $member } failed. That starts no election, because Raft has its own timers.
failed = { $node } 通过 gossip 判定 { $member } 故障。这不会引发选举，因为 Raft 有自己的计时器。

# returned = Through gossip, { $node } now regards { $member } as alive again.
returned = { $node } 通过 gossip 重新认定 { $member } 存活。

# loyal = { $node } gives { $candidate } no vote, because it regards { $leader } as its leader until its own timer expires.
loyal = 在自己的计时器到期之前，{ $node } 仍视 { $leader } 为领导者，因此不给 { $candidate } 投票。

# health = health
health = 健康状态

# about = Raft: dead servers lose their vote
about = Raft：故障服务器失去投票权

# removes = { $node }'s Autopilot removes the failed server { $member } from the configuration, which etcd would leave to an operator.
removes = { $node } 的 Autopilot 把故障服务器 { $member } 移出配置，而 etcd 会把这件事留给运维人员。

# adds = Because { $member } is alive again, { $node } adds it to the configuration, at first without a vote.
adds = { $member } 已恢复，所以 { $node } 把它加入配置，但暂不给它投票权。

# promotes = { $member } has been healthy for at least 10 s, so { $node }'s Autopilot makes it a voter again.
promotes = { $member } 已保持健康至少 10 秒，所以 { $node } 的 Autopilot 让它重新成为投票成员。

# removed = Autopilot has removed { $nodes }, so a quorum is now { SPELL($needed) } of { SPELL($of) }.
removed = Autopilot 已移除 { $nodes }，所以多数现在是 { $of } 个中的 { $needed } 个。

# restored = Autopilot lets { $nodes } vote again, so a quorum is now { SPELL($needed) } of { SPELL($of) }.
restored = Autopilot 已恢复 { $nodes } 的投票权，所以多数现在是 { $of } 个中的 { $needed } 个。

# stranger = { $node } gives no vote, because { $candidate } is not in its configuration.
stranger = { $candidate } 不在 { $node } 的配置中，所以 { $node } 不投票。

# does-not-stand = { $node } gives up on its silent leader, but starts no election, because it is not a voter.
does-not-stand = { $node } 不再等待沉默的领导者，但它不是投票成员，所以不发起选举。

# voters = { $node }'s configuration gives a vote to { $nodes }.
voters = 在 { $node } 的配置中，{ $nodes } 有投票权。
