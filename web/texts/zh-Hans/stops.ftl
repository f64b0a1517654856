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
