# proposes = { $leader } proposes { $entry } to its followers.
proposes = { $leader } 向跟随者提议 { $entry }。

# patience = The leader has fallen silent, but no connection has closed. Its followers wait { $time } before they give up on it.
patience = 领导者没了动静，但连接并未关闭。跟随者会等待 { $time } 才放弃它。

# looks = { $node } looks for a leader, and begins by voting for itself.
looks = { $node } 寻找领导者，先把票投给自己。

# disconnected = { $node } needs no timeout, because its connection to { $leader } has closed. It votes for itself.
disconnected = 与 { $leader } 的连接已关闭，{ $node } 无需等待超时，把票投给自己。

# timed-out = { $node } gives up on { $leader }, stops serving clients, and votes for itself.
timed-out = { $node } 放弃 { $leader }，停止服务客户端，并把票投给自己。

# abandoned = { $node } has too few followers for a majority, so it steps down and stops serving clients.
abandoned = { $node } 的跟随者不足以构成多数，因此卸任并停止服务客户端。

# newer = { $node } changes its vote to { $candidate }, whose history is newer.
newer = { $node } 改投历史更新的 { $candidate }。

# higher = { $node } changes its vote to { $candidate }, because among equal histories the higher number wins.
higher = 历史相同时编号大者获胜，因此 { $node } 改投 { $candidate }。

# chosen = A majority has settled on { $node }, which must synchronise its followers before it can lead.
chosen = 多数节点选定了 { $node }，它必须先同步跟随者才能领导。

# joins = { $node } learns that a majority has chosen { $leader }, and joins them.
joins = { $node } 得知多数节点已选择 { $leader }，于是加入它们。

# diff = { $node } receives the changes that it has missed from { $leader }.
diff = { $node } 从 { $leader } 收到它错过的变更。

# truncated = { $node } deletes the changes that are not in { $leader }'s history.
truncated = { $node } 删除不在 { $leader } 历史中的变更。

# snapshot = { $node } replaces its whole history with a snapshot from { $leader }.
snapshot = { $node } 用 { $leader } 的快照替换自己的全部历史。

# established = A majority now has { $node }'s history, so it becomes the leader for epoch { $epoch }.
established = 多数节点已拥有 { $node } 的历史，它成为纪元 { $epoch } 的领导者。

# serves = { $node } is synchronised with { $leader }, and begins to serve clients.
serves = { $node } 已与 { $leader } 同步，开始服务客户端。

# not-serving = Without a leader, { $nodes } will not even answer reads.
not-serving = 没有领导者，{ $nodes } 连读请求也不回应。

# inherited = { CAPITAL($entry) } is committed, because { $leader } had it when it was elected and then synchronised a majority.
inherited = { $leader } 当选时拥有 { $entry }，随后同步了多数节点，因此它已提交。

# overruled = { CAPITAL($entry) } is lost, because a majority has adopted a history without it.
overruled = 多数节点采用了不含 { $entry } 的历史，因此它已丢失。

# session = session
session = 会话
