# title = Table of logs
title = 日志表

# heading = What can happen from here?
heading = 接下来可能发生什么？

# edit = Edit the logs
edit = 编辑日志

# back = Back to the table
back = 返回表格

# hint = Each digit is an entry's term. You can also paste a table.
hint = 每位数字是一个条目的任期。也可以直接粘贴表格。

# stale = The grid shows the last table that could be read.
stale = 网格显示的是最近一次能读懂的表格。

# examples = Examples
examples = 示例

# random = Random
random = 随机

# undo = Undo
undo = 撤销

# add-node = Add a node
add-node = 添加节点

# start = Start the cluster here
start = 从这里启动集群

# no-start = No cluster can start from impossible logs.
no-start = 集群无法从不可能出现的日志启动。

# variants = Variants
variants = 变体

# no-op = A new leader appends a no-op entry
no-op = 新领导者追加空操作条目

# fast-back-up = The leader goes back by whole terms
fast-back-up = 领导者按整个任期回退

# append = Append an entry to the log of { $node }
append = 向 { $node } 的日志追加条目

# settings = Settings of { $node }
settings = { $node } 的设置

# entry = Entry { $index } of term { $term } on { $node }
entry = { $node } 上任期 { $term } 的条目 { $index }

# term = Term
term = 任期

# delete = Delete
delete = 删除

# leads = leader
leads = 领导者

# down = down
down = 宕机

# unknown = unknown log
unknown = 日志未知

# nobody = nobody
nobody = 无

# first-index = First index
first-index = 起始索引

# remove-node = Remove the node
remove-node = 移除节点

# from-paper = Figure { $figure } of the Raft paper
from-paper = Raft 论文的图 { $figure }

# example-majority = A majority is not enough
example-majority = 光有多数派还不够

# example-longest = The longest log loses
example-longest = 最长的日志落选

# example-two-leaders = Lost only after several elections
example-two-leaders = 几次选举之后才丢失

# example-impossible = Impossible logs
example-impossible = 不可能出现的日志

# example-unknown = Two logs are unknown
example-unknown = 两份日志未知

# reach = Can Raft reach these logs?
reach = Raft 能产生这些日志吗？

# reached = { $elections ->
#     [0] Yes, without any election.
#     [one] Yes, with one election.
#    *[other] Yes, with { SPELL($elections) } elections.
# }
reached = { $elections ->
    [0] 能，无需任何选举。
   *[other] 能，经过{ SPELL($elections) }次选举即可。
}

# unshown = { $count ->
#     [one] This history needs a leader in term { $terms }, which the table does not show.
#    *[other] This history needs leaders in terms { $terms }, which the table does not show.
# }
unshown = 这段历史要求任期 { $terms } 有过领导者，而表中没有体现。

# violated = No: { $property } (§{ $section }).
violated = 不能：违反“{ $property }”（§{ $section }）。

# assumed = Taken as given: { $facts }
assumed = 前提：{ $facts }

# no-history = No history was found.
no-history = 没有找到相应的历史。

# possible = Raft *can* reach these logs.
possible = Raft *能*产生这些日志。

# impossible = Raft can *never* reach these logs.
impossible = Raft *绝不会*产生这些日志。

# pointless = There is no answer for impossible logs.
pointless = 日志不可能出现，也就没有答案。

# leaders = Who can become leader?
leaders = 谁能成为领导者？

# winners = { $nodes }.
winners = { $nodes }。

# no-winner = Nobody.
no-winner = 谁都不能。

# perhaps-winners = For { $nodes }, it may depend on the unknown logs.
perhaps-winners = { $nodes } 能否当选，可能取决于未知的日志。

# verdict = { $verdict ->
#     [yes] yes
#     [no] no
#    *[unknown] perhaps
# }
verdict = { $verdict ->
    [yes] 能
    [no] 不能
   *[unknown] 也许
}

# voters = { $nodes } would vote for it
voters = { $nodes } 会投票给它

# few-voters = only { $nodes } would vote for it
few-voters = 只有 { $nodes } 会投票给它

# no-voters = nobody else would vote for it
no-voters = 其他节点都不会投票给它

# open-voters = it may depend on the unknown logs
open-voters = 可能取决于未知的日志

# can-win = { $verdict ->
#     [yes] { $node } *can* become leader.
#     [no] { $node } *cannot* become leader.
#    *[unknown] Whether { $node } can become leader may depend on the unknown logs.
# }
can-win = { $verdict ->
    [yes] { $node } *能*成为领导者。
    [no] { $node } *不能*成为领导者。
   *[unknown] { $node } 能否成为领导者，可能取决于未知的日志。
}

# longest-loses = { $node } has the longest log, and yet it *cannot* become leader.
longest-loses = { $node } 的日志最长，却*不能*成为领导者。

# survival = What is certain to survive if all nodes restart?
survival = 如果所有节点都重启，哪些条目一定会保留？

# safe = { $count ->
#     [0] None of these entries.
#     [one] Entry { $first }.
#     [2] Entries { $first } and { $last }.
#    *[other] Entries { $first } to { $last }.
# }
safe = { $count ->
    [0] 这些条目都不一定会保留。
    [1] 条目 { $first }。
   *[other] 条目 { $first } 到 { $last }。
}

# none-known = No entry is known to be certain.
none-known = 没有已知一定会保留的条目。

# fate = { $fate ->
#     [certain] certain to survive
#     [doomed] must go
#     [depends] depends on the next leaders
#    *[unknown] undecided
# }
fate = { $fate ->
    [certain] 一定保留
    [doomed] 注定丢失
    [depends] 取决于之后的领导者
   *[unknown] 无法判定
}

# ask-entry = Click any entry to ask about it.
ask-entry = 点击任一条目，查看它的去留。

# loss = Can entry { $index } of term { $term } be lost?
loss = 任期 { $term } 的条目 { $index } 可能丢失吗？

# loss-answer = { $fate ->
#     [certain] No, every future leader has it.
#     [doomed] Yes, it can never be committed.
#     [depends] Yes, depending on the next leaders.
#    *[unknown] Undecided, since some logs are unknown.
# }
loss-answer = { $fate ->
    [certain] 不可能，今后的每个领导者都有它。
    [doomed] 可能，而且它永远无法提交。
    [depends] 可能，这取决于之后的领导者。
   *[unknown] 有些日志未知，无法判定。
}

# entry-fate = { $fate ->
#     [certain] *Entry { $index } of term { $term }* is certain to survive.
#     [doomed] *Entry { $index } of term { $term }* can never be committed.
#     [depends] *Entry { $index } of term { $term }* can survive or be lost, depending on the next leaders.
#    *[unknown] The fate of *entry { $index } of term { $term }* is undecided, since some logs are unknown.
# }
entry-fate = { $fate ->
    [certain] *任期 { $term } 的条目 { $index }* 一定会保留。
    [doomed] *任期 { $term } 的条目 { $index }* 永远无法提交。
    [depends] *任期 { $term } 的条目 { $index }* 可能保留，也可能丢失，这取决于之后的领导者。
   *[unknown] 有些日志未知，无法判定*任期 { $term } 的条目 { $index }* 的去留。
}

# majority-loses = *Entry { $index } of term { $term }* is on { SPELL($holders) } of { SPELL($nodes) } nodes, and it can still be lost.
majority-loses = { SPELL($nodes) }个节点中有{ SPELL($holders) }个存有*任期 { $term } 的条目 { $index }*，但它仍可能丢失。

# repair = How does { $leader } repair the other logs?
repair = { $leader } 如何修复其他日志？

# probes = Each pair is the prevLogIndex and prevLogTerm of a request.
probes = 每一对数字是一个请求的 prevLogIndex 和 prevLogTerm。

# repaired = { $count ->
#     [0] { $node } accepts { $accepted } and ends with { $log }.
#    *[other] { $node } refuses { $refused }, accepts { $accepted } and ends with { $log }.
# }
repaired = { $count ->
    [0] { $node } 接受 { $accepted }，最终日志为 { $log }。
   *[other] { $node } 拒绝 { $refused }，接受 { $accepted }，最终日志为 { $log }。
}

# backs-up = Its nextIndex goes { $plain }, or { $fast } with the fast back-up.
backs-up = 它的 nextIndex 依次为 { $plain }；启用快速回退时为 { $fast }。

# show-how = Show how
show-how = 演示过程

# show-loss = Show the loss
show-loss = 演示丢失

# show-survival = Show it surviving
show-survival = 演示保留

# how-reached = How these logs can arise
how-reached = 这些日志如何产生

# how-elected = How { $node } can become leader
how-elected = { $node } 如何成为领导者

# how-lost = How entry { $index } of term { $term } can be lost
how-lost = 任期 { $term } 的条目 { $index } 如何丢失

# how-kept = How entry { $index } of term { $term } survives
how-kept = 任期 { $term } 的条目 { $index } 如何保留下来

# play = Play it on the nodes
play = 在节点上演示

# elected = { $count ->
#     [0] { $leader } wins term { $term } with its own vote.
#     [one] { $leader } wins term { $term } with the vote of { $voters }.
#    *[other] { $leader } wins term { $term } with the votes of { $voters }.
# }
elected = { $count ->
    [0] { $leader } 凭自己的一票在任期 { $term } 当选。
   *[other] { $leader } 凭 { $voters } 的选票在任期 { $term } 当选。
}

# appends = { $count ->
#     [one] { $leader } appends an entry.
#    *[other] { $leader } appends { SPELL($count) } entries.
# }
appends = { $leader } 追加{ SPELL($count) }个条目。

# replicates = The leader's log reaches { $nodes }.
replicates = 领导者的日志复制到了 { $nodes }。

# replicates-part = Only a part of the leader's log reaches { $nodes }.
replicates-part = 领导者的日志只有一部分复制到了 { $nodes }。

# lost = No log has the entry any more.
lost = 任何日志里都不再有这个条目。

# kept = Every log now has the entry.
kept = 现在每份日志里都有这个条目。

# restarts = This begins with a restart of { $nodes }.
restarts = 首先，{ $nodes } 重启。

# round = Term { $term }
round = 任期 { $term }

# cover = Cover the answers
cover = 遮住答案

# reveal = Reveal
reveal = 揭晓

# reveal-all = Reveal all answers
reveal-all = 揭晓全部答案

# ask-class = Ask the class
ask-class = 向全班提问

# vote-headline = Each row is the log of a node, and each number is the term of an entry.
vote-headline = 每行是一个节点的日志，每个数字是一个条目的任期。

# yes = Yes
yes = 是

# no = No
no = 否

# not-length = Voters compare the terms of the last entries first, and the lengths only if those are equal.
not-length = 投票者先比较最后一个条目的任期，任期相同时才比较长度。

# not-best = A candidate's log must be at least as up-to-date as those of a majority, not of all nodes.
not-best = 候选者的日志只需与多数派的至少一样新，不必比得过所有节点。

# not-majority = An entry on a majority is not safe as long as a node without it can win an election.
not-majority = 只要缺少某个条目的节点还能当选，这个条目即使已在多数派上也不安全。

# not-everywhere = An entry can be safe although some nodes lack it.
not-everywhere = 即使有些节点缺少某个条目，它也可能是安全的。

# why-safe = An entry is certain to survive if every future leader must have it.
why-safe = 如果今后的每个领导者都必然有某个条目，它就一定会保留。

# commit = What may { $leader } commit with these replicas?
commit = 凭这些副本，{ $leader } 可以提交什么？

# backs-up-alike = Its nextIndex goes { $plain }, even with the fast back-up.
backs-up-alike = 即使快速回退，其 nextIndex 也是 { $plain }。

# one-entry = One entry per AppendEntries
one-entry = 每条 AppendEntries 一个条目

# manual = Nodes act only when told to
manual = 节点只按指令行动

# reached-exactly = Yes, and the nodes have played a history that ends in this table.
reached-exactly = 能，节点已经重放出一段以这张表结束的历史。

# ranking = Whose log is more up-to-date?
ranking = 谁的日志比较新？

# why = Why?
why = 为什么？

# acknowledgements = Whose acknowledgements count?
acknowledgements = 谁的确认算数？

# applications = What may be applied next?
applications = 接下来可以应用什么？

# commit-known = What may { $leader } commit with this matchIndex?
commit-known = 按此 matchIndex，{ $leader } 可以提交什么？

# majority = { $votes } of { $members }
majority = { $members } 中 { $votes } 票

# majorities = votes: { $counts }
majorities = 得票：{ $counts }

# outside = not a member of { $members }
outside = 不是 { $members } 的成员

# candidate = candidate
candidate = 候选者

# initial-member = initial member
initial-member = 初始成员

# snapshot = snapshot
snapshot = 快照

# configuration = Configuration
configuration = 配置

# configured = entry { $index } is { $members }
configured = 条目 { $index } 是 { $members }

# open-fate = The fate of this entry is undecided.
open-fate = 此条目的去留尚无定论。

# example-joint = Two majorities
example-joint = 两个多数

# example-snapshot = The needed entries are compacted
example-snapshot = 所需条目已被压缩

# example-match = What the leader knows
example-match = 领导者所知道的

# more = More
more = 更多

# own-configuration = Each node counts by the latest configuration in its own log. A joint one needs a majority of the old members and of the new ones, and a node that has never been a member does not stand.
own-configuration = 每个节点按自己日志中最新的配置计票。联合配置需要新旧成员各自的多数，从未成为成员的节点不参选。
