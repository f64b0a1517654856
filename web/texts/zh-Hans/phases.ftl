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

# refuse-for-log = { $count ->
#     [one] { $nodes } refuses { $candidate }, because its own log is more up-to-date.
#    *[other] { $nodes } refuse { $candidate }, because their own logs are more up-to-date.
# }
refuse-for-log = { $nodes } 这 { $count } 个节点的日志更新，因此拒绝 { $candidate }。

# rival = { $node } also starts an election for term { $term }.
rival = { $node } 也发起任期 { $term } 的选举。

# cut-off = The heartbeats no longer reach the majority, so the election timers on that side keep running.
cut-off = 心跳不再到达多数节点，因此那一侧的选举计时器持续计时。
