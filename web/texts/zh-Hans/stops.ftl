# stored = { $node } has received and stored { $entry }, so it sends { $leader } an acknowledgement.
stored = { $node } 已收到 { $entry } 并落盘，于是向 { $leader } 发送确认。

# arrives = { $node }'s acknowledgement arrives.
arrives = { $node } 的确认到达。

# own-disk = { $node }'s own disk write finishes.
own-disk = { $node } 自己落盘完成。

# needs = That makes { SPELL($count) } of { SPELL($of) }, but { $node } needs { SPELL($needed) } to commit { $entry }.
needs = 现在 { $of } 个中有 { $count } 个，但 { $node } 需要 { $needed } 个才能提交 { $entry }。

# commits = That makes { SPELL($count) } of { SPELL($of) }, so { $node } commits { $entry } without waiting for { $others }.
commits = 现在 { $of } 个中有 { $count } 个，所以 { $node } 不等 { $others } 就提交 { $entry }。

# before-disk = That makes { SPELL($count) } of { SPELL($of) }, so { $node } commits { $entry } without waiting for its own disk.
before-disk = 现在 { $of } 个中有 { $count } 个，所以 { $node } 不等自己落盘就提交 { $entry }。

# majority = That makes a majority, so { $node } commits { $entry }.
majority = 这已构成多数派，所以 { $node } 提交 { $entry }。

# needs-both = { $node } cannot commit { $entry } until it has majorities of both the old and the new voters.
needs-both = 新旧投票成员都过半后，{ $node } 才能提交 { $entry }。

# has-both = { $node } now has majorities of both the old and the new voters, so it commits { $entry }.
has-both = 新旧投票成员都已过半，所以 { $node } 提交 { $entry }。

# late = { $node } did not need it, because { $entry } is already committed.
late = { $entry } 已经提交，{ $node } 无需等它。

# earlier-term = { $node } cannot commit { $entry } by counting, because the entry is from an earlier term.
earlier-term = { $entry } 来自更早的任期，所以 { $node } 不能靠计数提交它。

# also = This also commits { $entry }.
also = { $entry } 也随之提交。

# learner = It does not count towards the majority, because { $node } has no vote.
learner = { $node } 没有投票权，所以不计入多数派。

# applies = { $node } applies { $entry }, now that it is committed.
applies = { $node } 应用已提交的 { $entry }。

# responds = { $node } applies { $entry } and responds to the client.
responds = { $node } 应用 { $entry } 并响应客户端。

# learns = { $node } learns that { $entry } is committed and applies it.
learns = { $node } 得知 { $entry } 已提交，并应用它。

# vote = { $node }'s vote arrives.
vote = { $node } 的选票到达。

# few-votes = That makes { SPELL($count) } of { SPELL($of) }, but { $node } needs { SPELL($needed) } to win.
few-votes = 现在 { $of } 票中有 { $count } 票，但 { $node } 需要 { $needed } 票才能当选。

# wins = That makes { SPELL($count) } of { SPELL($of) }, so { $node } becomes the leader for term { $term }.
wins = 现在 { $of } 票中有 { $count } 票，所以 { $node } 成为任期 { $term } 的领导者。

# has-won = { $node } has already won without it.
has-won = { $node } 没有这一票也已当选。

# applies-it = { $node } applies it.
applies-it = { $node } 应用它。

# applies-it-and-responds = { $node } applies it and responds.
applies-it-and-responds = { $node } 应用它并响应。

# applies-them = { $node } applies them.
applies-them = { $node } 应用这些条目。

# learns-all = { $node } learns of the commit and applies { $entries }.
learns-all = { $node } 得知已提交，并应用{ $entries }。

# applies-all = { $node } applies { $entries }.
applies-all = { $node } 应用{ $entries }。

# receives = { $node } appends { $entries } from { $leader }.
receives = { $node } 追加来自 { $leader } 的 { $entries }。

# replaces = It appends { $leader }'s { $entries } instead.
replaces = 它改为追加 { $leader } 的{ $entries }。

# forwards = { $node } is not the leader, so it forwards the request to { $leader }.
forwards = { $node } 不是领导者，所以把请求转发给 { $leader }。

# redirects = { $node } is not the leader, so it redirects the client to { $leader }.
redirects = { $node } 不是领导者，所以把客户端重定向到 { $leader }。

# redirects-in-vain = { $node } redirects the client to { $leader }, not knowing that it is down.
redirects-in-vain = { $node } 把客户端重定向到 { $leader }，却不知道它已宕机。

# repeats = The client has repeated its request, so { $node } appends { $entry } again.
repeats = 客户端重发了请求，所以 { $node } 再次追加 { $entry }。

# no-leader = { $node } knows no leader, so the request has to wait.
no-leader = { $node } 不知道谁是领导者，所以请求只能等待。

# unreachable = But { $node } cannot reach { $leader }.
unreachable = 但 { $node } 联系不上 { $leader }。

# outnumbered = { $node } reaches only { SPELL($count) } of { SPELL($of) } voters, which is not a quorum.
outnumbered = { $of } 个投票成员中 { $node } 只能联系到 { $count } 个，不足多数。

# abandoned = The request to { $node } times out. Its client never got an OK, and cannot tell that { $entry } has been lost.
abandoned = 发给 { $node } 的请求超时。客户端从未收到 OK，也无从得知 { $entry } 已丢失。

# reads-locally = { $node } answers a read from its own copy, without asking any other node.
reads-locally = { $node } 不询问其他节点，直接用自己的副本响应读取。

# read-is-logged = Committing the read will prove that it still leads.
read-is-logged = 提交这次读取就能证明它仍是领导者。

# asks-for-index = { $node }'s copy may be stale, so it asks { $leader } how much is committed.
asks-for-index = { $node } 的副本可能已陈旧，所以它询问 { $leader } 提交到了哪里。

# checks = { $node } has committed up to entry { $index }. Before it answers, it sends heartbeats to check that it still leads.
checks = { $node } 已提交到条目 { $index }。作答之前，它先发送心跳确认自己仍是领导者。

# confirms = { $from }'s reply confirms { $node } as the leader.
confirms = { $from } 的回复确认 { $node } 是领导者。

# few-confirm = That makes { SPELL($count) } of { SPELL($of) }, but the read needs { SPELL($needed) }.
few-confirm = 现在 { $of } 个中有 { $count } 个，但读取需要 { $needed } 个。

# most-confirm = That makes a majority, so { $node } has missed no write.
most-confirm = 这已构成多数派，所以 { $node } 没有漏掉任何写入。

# grants-index = { $node } tells { $to } that the read must include entry { $index } (the read index).
grants-index = { $node } 告诉 { $to }，这次读必须包含条目 { $index }（读索引）。

# has-index = { $node } learns that the read must include entry { $index }, which it has already applied.
has-index = { $node } 得知这次读必须包含条目 { $index }，而它已经应用了该条目。

# awaits-index = { $node } learns that the read must include entry { $index }, so it waits until it has applied that entry.
awaits-index = { $node } 得知这次读必须包含条目 { $index }，所以要等到自己应用了该条目。

# stale = That is stale: { $node } already holds { $value }.
stale = 这是陈旧的结果：{ $node } 上已是 { $value }。

# stale-deleted = That is stale: { $node } has already deleted the key.
stale-deleted = 这是陈旧的结果：{ $node } 已删除该键。

# stands-again = { $node } has not won its election in time, so it starts another one, for term { $term }.
stands-again = { $node } 未能及时当选，于是再发起任期 { $term } 的选举。

# cannot-win = It cannot win while it reaches only { SPELL($count) } of { SPELL($of) } voters.
cannot-win = { $of } 个投票成员中只能联系到 { $count } 个时，它无法当选。

# ignores = { $node } has heard from its leader, { $leader }, within the election timeout, so it ignores { $candidate }'s RequestVote and stays in term { $term }.
ignores = { $node } 在选举超时之内收到过领导者 { $leader } 的消息，所以忽略 { $candidate } 的 RequestVote，留在任期 { $term }。

# leader-ignores = { $node } still regards itself as the leader, so it ignores { $candidate }'s RequestVote and stays in term { $term }.
leader-ignores = { $node } 仍认为自己是领导者，所以忽略 { $candidate } 的 RequestVote，留在任期 { $term }。

# rival = { $node } is standing in the same term.
rival = { $node } 也在同一任期参选。

# no-op = { $node } appends a no-op entry.
no-op = { $node } 追加一个空操作条目。

# split-vote = This is a split vote: { $candidates } share the votes, and none has a majority.
split-vote = 这就是选票瓜分：{ $candidates } 各得一部分选票，谁都没有过半。

# new-term = { $node } is now a follower in term { $term }.
new-term = { $node } 现在是任期 { $term } 的跟随者。

# follows = { $node } now follows { $leader } in term { $term }.
follows = { $node } 现在在任期 { $term } 跟随 { $leader }。

# falls-back = Its catalog was last saved before { $entry }, which survives in its log.
falls-back = 它上次保存目录是在 { $entry } 之前，但该条目仍在日志中。

# pending = It had not committed { $entry }, which is on { SPELL($count) } of { SPELL($of) } disks.
pending = 它尚未提交 { $entry }，{ $of } 块磁盘中有 { $count } 块存有该条目。

# last-messages = Its last messages are still on their way.
last-messages = 它最后发出的消息仍在途中。

# down = { $nodes } are now down.
down = { $nodes } 现在都已宕机。

# crashed-candidate = It had { $votes } of the { $needed } votes that it needed, and its voters do not get theirs back.
crashed-candidate = 它已得到所需 { $needed } 票中的 { $votes } 票，投给它的票不会退回。

# restarts = { $node } restarts with what its disk has kept: term { $term } and its log up to entry { $last }.
restarts = { $node } 凭磁盘上保留的内容重启：任期 { $term }，以及截至条目 { $last } 的日志。

# lags = Its catalog lags behind until it learns what is committed.
lags = 在得知哪些条目已提交之前，它的目录会暂时落后。

# more-voters = With { $nodes }, { $node }'s majority changes from { $before } of { $earlier } to { $needed } of { $voters }.
more-voters = 加入 { $nodes } 后，{ $node } 所需的多数派从 { $earlier } 个中的 { $before } 个变为 { $voters } 个中的 { $needed } 个。

# fewer-voters = Without { $nodes }, { $node }'s majority changes from { $before } of { $earlier } to { $needed } of { $voters }.
fewer-voters = 去掉 { $nodes } 后，{ $node } 所需的多数派从 { $earlier } 个中的 { $before } 个变为 { $voters } 个中的 { $needed } 个。

# adds-voter = The change would make { $node } a voter.
adds-voter = 该变更要让 { $node } 成为投票成员。

# adds-learner = The change would make { $node } a learner.
adds-learner = 该变更要让 { $node } 成为学习者。

# removes = The change would remove { $node }.
removes = 该变更要移除 { $node }。

# placeholder = { $node } cannot begin a membership change yet, so it appends an empty entry instead.
placeholder = { $node } 还不能开始成员变更，所以改为追加一个空条目。

# all-latency = All messages now take { $time }.
all-latency = 现在所有消息都需要 { $time } 才能送达。

# all-loss = On every link, { $share } of the messages are now lost.
all-loss = 现在每条链路都会丢失 { $share } 的消息。

# both-cut = The link between { $from } and { $to } is cut.
both-cut = { $from } 与 { $to } 之间的链路被切断。

# dropped = { SPELL($count, case: "upper") } messages are dropped.
dropped = { $count } 条消息被丢弃。

# both-ways = The same holds in the other direction.
both-ways = 反方向也是如此。

# many-links = In all, this applies to { $count } one-way links.
many-links = 这共涉及 { $count } 条单向链路。

# other-nodes = The same applies to { $nodes }.
other-nodes = { $nodes } 也是如此。

# stored-snapshot = { $node } has stored the snapshot, so it sends { $leader } an acknowledgement.
stored-snapshot = { $node } 已将快照落盘，于是向 { $leader } 发送确认。

# which-message = It is { $from }'s { $kind } to { $to }.
which-message = 这是 { $from } 发给 { $to } 的 { $kind }。

# sender-down = { $node } sent the message before it went down.
sender-down = 这条消息是 { $node } 停机之前发出的。

# handed-over = { $node } has told it to, in order to hand over the leadership.
handed-over = 这是 { $node } 为了移交领导权而要求的。

# reunited = { $nodes } now have a quorum.
reunited = { $nodes } 现在构成多数。

# sends-vote = { $node } has stored its vote, and sends it to { $candidate }.
sends-vote = { $node } 已把选票落盘，并发给 { $candidate }。

# unstored = It cannot acknowledge that until its disk has stored it.
unstored = 落盘之前，它不能发出确认。

# cut-from = { $node } loses its links to { $nodes }.
cut-from = { $node } 与 { $nodes } 断开了。

# cannot-send = { $node }'s messages no longer reach { $nodes }.
cannot-send = { $node } 的消息到不了 { $nodes } 了。

# cannot-hear = { $node } no longer hears from { $nodes }.
cannot-hear = { $node } 收不到 { $nodes } 的消息了。

# reaches-only = { $node } now reaches only { $nodes }.
reaches-only = { $node } 现在只能联系到 { $nodes }。

# too-late = It is too late, because { $leader } has already won term { $term }.
too-late = 但为时已晚，{ $leader } 已经赢得任期 { $term }。

# refused = The client at { $node } cannot write { $entry }: { $error }.
refused = { $node } 上的客户端无法写入 { $entry }：{ $error }。

# kept-vote = It has also kept its vote for { $candidate }, so it cannot vote for another node in term { $term }.
kept-vote = 它也保留了投给 { $candidate } 的票，因此在任期 { $term } 不能再投给其他节点。

# kept-own-vote = It has also kept its vote for itself, so it cannot vote for another node in term { $term }.
kept-own-vote = 它也保留了投给自己的票，因此在任期 { $term } 不能再投给其他节点。

# fast-clock = { $node }'s fast clock has shortened its wait.
fast-clock = { $node } 的时钟偏快，缩短了等待时间。

# slow-leader = { $leader }'s slow clock makes its heartbeats less frequent.
slow-leader = { $leader } 的时钟偏慢，心跳因此变得稀疏。
