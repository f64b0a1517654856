# label = The logs of the nodes
label = 各节点的日志

# log-index = log index
log-index = 日志索引

# catalog = catalog
catalog = 目录

# keys = keys
keys = 键

# configuration = config
configuration = 配置

# in-old = old
in-old = 旧

# in-new = new
in-new = 新

# in-both = both
in-both = 新旧

# no-op = no-op
no-op = 空操作

# snapshot = snapshot
snapshot = 快照

# as-known = matchIndex, as { $leader } knows them
as-known = matchIndex（据 { $leader } 所知）

# committed = up to commitIndex
committed = 截至 commitIndex

# contradicted = conflicts with the leader
contradicted = 与领导者冲突

# unsynced = not yet on disk
unsynced = 尚未落盘

# entry-term = the entry's term
entry-term = 条目的任期

# select = Show the nextIndex and matchIndex that { $leader } keeps
select = 显示 { $leader } 维护的 nextIndex 和 matchIndex

# entry-hint = Entry { $index } of term { $term }: { $command }
entry-hint = 任期 { $term } 的条目 { $index }：{ $command }

# fold-hint = Entries { $first } to { $last }
fold-hint = 条目 { $first } 至 { $last }

# snapshot-hint = A snapshot replaces the entries up to index { $index }.
snapshot-hint = 快照取代了截至索引 { $index } 的条目。

# cut-between = The link between { $from } and { $to } is cut.
cut-between = { $from } 与 { $to } 之间的链路已切断。

# cut-from = The link from { $from } to { $to } is cut.
cut-from = 从 { $from } 到 { $to } 的链路已切断。

# message = { $message } from { $from } to { $to }
message = { $from } 发给 { $to } 的 { $message }

# voted = { $node } is in term { $term }, in which it has voted for { $candidate }.
voted = { $node } 处于任期 { $term }，在该任期已投票给 { $candidate }。

# not-voted = { $node } is in term { $term }, in which it has not voted.
not-voted = { $node } 处于任期 { $term }，在该任期尚未投票。

# empty-log = Its log is empty.
empty-log = 它的日志是空的。

# has-entries = Its log has { $entries }.
has-entries = 它的日志中有{ $entries }。

# one-of-term = entry { $index } of term { $term }
one-of-term = 任期 { $term } 的条目 { $index }

# several-of-term = entries { $first } to { $last } of term { $term }
several-of-term = 任期 { $term } 的条目 { $first } 至 { $last }

# older-entries = older entries up to index { $index }
older-entries = 截至索引 { $index } 的较早条目

# entry-is = Entry { $index } is { $value }.
entry-is = 条目 { $index } 是 { $value }。

# unsynced-from = From index { $index } on, the log is not yet on disk.
unsynced-from = 从索引 { $index } 起，日志尚未落盘。

# conflict-from = From index { $index } on, it conflicts with the log of { $leader }.
conflict-from = 从索引 { $index } 起，它与 { $leader } 的日志冲突。

# progress = Its commitIndex is { $commit }, and its lastApplied is { $applied }.
progress = 它的 commitIndex 是 { $commit }，lastApplied 是 { $applied }。

# stored-commit = The commitIndex on its disk is { $commit }.
stored-commit = 它磁盘上的 commitIndex 是 { $commit }。

# believed = For this node, { $leader } has nextIndex { $next } and matchIndex { $matched }.
believed = { $leader } 为这个节点记录的 nextIndex 是 { $next }，matchIndex 是 { $matched }。

# alone = It is cut off from all other nodes.
alone = 它与其他所有节点都隔离了。

# same-side = It is on one side of the partition with { $nodes }.
same-side = 它与 { $nodes } 位于分区的同一侧。

# member-of = Its part of the joint configuration: { $part }.
member-of = 它在联合配置中所属的部分：{ $part }。

# holds = Its catalog has { $value }.
holds = 它的目录中有 { $value }。

# variables = Variables
variables = 变量

# next = next { $index }
next = next { $index }

# after-entry = after { $term }
after-entry = { $term } 之后

# last-entry = last: { $term }
last-entry = 末尾 { $term }
