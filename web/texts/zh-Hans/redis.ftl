# executed = { $node } executes { $entry } and acknowledges it at once, without waiting for its replicas.
executed = { $node } 执行 { $entry } 并立即确认，不等待从节点。

# written = { $node } writes { $entry } and answers OK at once, without waiting for its replicas.
written = { $node } 写入 { $entry } 并立即回复 OK，不等待从节点。

# copies = The copies of { $entry } are still on their way from { $leader } to its replicas.
copies = { $entry } 的副本还在从 { $leader } 发往从节点的途中。

# catalogs = Each replica applies { $entry } as soon as its copy arrives.
catalogs = 每个从节点一收到副本就应用 { $entry }。

# patience = Each node has a sentinel, which watches the primary. The sentinels wait { $time } for it to answer.
patience = 每个节点都有一个监视主节点的哨兵。哨兵会等待它的回复 { $time }。

# suspected = { $node }'s sentinel now regards { $primary } as down, but it needs the others to agree.
suspected = { $node } 的哨兵现在认为 { $primary } 已下线，但还需要其他哨兵同意。

# confirmed = { $node }'s sentinel learns that a quorum regards { $primary } as down.
confirmed = { $node } 的哨兵得知，法定数量的哨兵都认为 { $primary } 已下线。

# authorised = A majority elects { $node }'s sentinel to carry out the failover.
authorised = 多数哨兵推选 { $node } 的哨兵执行故障转移。

# unauthorised = { $node }'s sentinel has not won enough votes to carry out a failover. It may try only once every { $time }.
unauthorised = { $node } 的哨兵没有获得执行故障转移所需的票数。它每 { $time } 只能尝试一次。

# no-replica = { $node }'s sentinel finds no replica that is fit to be promoted, and gives up for now.
no-replica = { $node } 的哨兵找不到适合提升的从节点，暂时放弃。

# selected = { $node }'s sentinel picks { $replica }, the best replica that it can reach.
selected = { $node } 的哨兵选中 { $replica }，这是它能联系到的最佳从节点。

# tilted = { $node }'s sentinel notices a gap in its time, so it takes no decisions for a while (TILT).
tilted = { $node } 的哨兵发现时间跳变，因此暂时不做任何决定（TILT）。

# started-empty = { $node } still acts as a primary, although its disk had no keys.
started-empty = 尽管磁盘上没有任何键，{ $node } 仍充当主节点。

# started-saved = { $node } still acts as a primary, with the keys that it last saved.
started-saved = { $node } 带着上次保存的键，仍充当主节点。

# promoted = { $node } is promoted to primary, with whatever data it has received.
promoted = { $node } 带着它已收到的数据被提升为主节点。

# demoted = { $node } is told to stop being a primary, and becomes a replica of { $primary }.
demoted = { $node } 被要求不再担任主节点，成为 { $primary } 的从节点。

# continues = { $node } now replicates { $primary }, and needs only the writes that it has missed.
continues = { $node } 现在复制 { $primary }，只需补上错过的写入。

# needs-all = { $node } cannot continue from where { $replica } left off, so it prepares a copy of all its data.
needs-all = { $node } 无法从 { $replica } 中断的位置继续，因此准备全部数据的副本。

# replaced = { $node } discards all of its own data, and loads the copy from { $primary }.
replaced = { $node } 丢弃自己的全部数据，载入来自 { $primary } 的副本。

# is-primary = { $node } is now the primary.
is-primary = { $node } 现在是主节点。

# gap = It took { $time } until the sentinels had a working primary again.
gap = 经过 { $time }，哨兵才重新有了可用的主节点。

# still-primary = { $node } is still the primary, and reaches { $count } of the { $of } other servers.
still-primary = { $node } 仍是主节点，能联系到其他 { $of } 台服务器中的 { $count } 台。

# alone = { $node } carries on as a primary without any replica, because Redis needs no majority for a write.
alone = Redis 写入不需要多数，因此 { $node } 在没有从节点时仍担任主节点。

# no-primary = No primary is running, and the sentinels lack the majority that they need to promote one.
no-primary = 没有主节点在运行，哨兵也凑不齐提升新主节点所需的多数。

# rival = { $node } still regards itself as a primary, too.
rival = { $node } 也仍然认为自己是主节点。

# copied = { CAPITAL($entry) } is on { $count } of { $of } servers, but Redis acknowledged it without waiting for a replica.
copied = { $entry } 已在 { $of } 台服务器中的 { $count } 台上，但 Redis 确认时并未等待从节点。

# survived = { CAPITAL($entry) } survived, because its copy had reached { $node } in time.
survived = 副本及时到达了 { $node }，因此 { $entry } 保留了下来。

# endangered = { CAPITAL($entry) } was acknowledged, but is undecided: it is only on { $nodes }, and will be lost if a primary without it prevails.
endangered = { $entry } 已被确认，但尚无定论：它只在 { $nodes } 上，若没有它的主节点胜出就会丢失。

# in-transit = { CAPITAL($entry) } was acknowledged, but is undecided: no server has it, although a copy may still arrive.
in-transit = { $entry } 已被确认，但尚无定论：没有服务器拥有它，不过副本仍可能到达。

# lost = { CAPITAL($entry) } is lost, although Redis had told its client that the write succeeded.
lost = { $entry } 丢失了，尽管 Redis 已告诉客户端写入成功。

# side = { $count } of { $of } sentinels
side = { $of } 个哨兵中的 { $count } 个

# caught-up = { $nodes } has caught up with the primary
caught-up = { $nodes } 已追上主节点

# why-lost = By default, Redis waits neither for its replicas nor for its disk before it answers.
why-lost = 默认情况下，Redis 回复之前既不等待从节点，也不等待磁盘。
