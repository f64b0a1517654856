# request = { $leader } receives { $entry } from a client and appends it.
request = { $leader } 从客户端收到 { $entry }，并追加到日志。

# copies = { $leader } sends copies of { $entry } to its followers.
copies = { $leader } 把 { $entry } 的副本发给跟随者。

# acknowledge = The followers acknowledge each copy that they store.
acknowledge = 跟随者保存副本后发出确认。

# needs = { $leader } needs a majority, { SPELL($count) } of { SPELL($of) }.
needs = { $leader } 需要多数，即 { $of } 个中的 { $count } 个。

# success = With a majority, { $entry } is committed, and the client receives OK.
success = 达到多数后，{ $entry } 已提交，客户端收到 OK。

# catalogs = Each follower that hears the news applies { $entry } to its catalog.
catalogs = 跟随者得知已提交后，把 { $entry } 应用到各自的目录。

# no-heartbeats = The heartbeats have stopped.
no-heartbeats = 心跳停止了。

# no-leader = There is no leader to send heartbeats.
no-leader = 没有领导者发送心跳。

# random-wait = Each follower waits for a random time before it starts an election.
random-wait = 每个跟随者各等待一段随机的时间，再发起选举。

# wait = Each follower waits for its timer before it starts an election.
wait = 每个跟随者等到自己的计时器到期，再发起选举。

# vote = { $count ->
#     [one] { $nodes } votes for { $candidate }.
#    *[other] { $nodes } vote for { $candidate }.
# }
vote = { $nodes } 给 { $candidate } 投了 { $count } 票。

# refuse-for-log = { $voter } refuses { $candidate }, because its own log is more up-to-date.
refuse-for-log = { $voter } 的日志更新，因此拒绝 { $candidate }。

# rival = { $node } also starts an election for term { $term }.
rival = { $node } 也发起任期 { $term } 的选举。

# cut-off = The heartbeats no longer reach the majority, so the election timers on that side keep running.
cut-off = 心跳不再到达多数节点，因此那一侧的选举计时器持续计时。

# collects = { $candidate } collects votes.
collects = { $candidate } 正在收集选票。

# collects-majority = { $candidate } collects votes. It needs a majority, { SPELL($count) } of { SPELL($of) }, counting its own.
collects-majority = { $candidate } 正在收集选票。算上自己的一票，它需要多数，即 { $of } 票中的 { $count } 票。

# retries = No candidate has won, so the elections go on in ever higher terms.
retries = 没有候选者获胜，于是选举在越来越高的任期中继续。

# stands-in-vain = { $node } cannot reach a majority, so it keeps starting elections in ever higher terms.
stands-in-vain = { $node } 联系不到多数派，于是在越来越高的任期中不断发起选举。

# series = Each further write begins as soon as the last has succeeded, and takes the same course.
series = 之后的每次写入都在上一次成功后立即开始，过程相同。

# news = The client has its OK, while the news that { $entry } is committed is still on its way to the followers.
news = 客户端已收到 OK，而 { $entry } 已提交的消息还在发往跟随者的路上。

# conflict = The logs conflict at index { $index }: { $node } has an entry from term { $term }, but { $leader } sends one from term { $other }.
conflict = 日志在索引 { $index } 处冲突：{ $node } 的条目来自任期 { $term }，而 { $leader } 发来的条目来自任期 { $other }。

# snapshot = { $leader } has discarded entries that { $node } needs, so it sends a snapshot instead.
snapshot = { $leader } 已丢弃 { $node } 需要的条目，因此改为发送快照。

# two-leaders = There are two leaders, { $old } and { $new }, but only { $new } reaches a majority and can commit.
two-leaders = 现在有 { $old } 和 { $new } 两个领导者，但只有 { $new } 能联系到多数派并提交。
