# outside = non-member
outside = 非成员

# votes-for = Votes for { $node }:
votes-for = { $node } 的得票：

# counts-entry = { $node }, entry { $index }:
counts-entry = { $node }，条目 { $index }：

# configuration-entry = configuration
configuration-entry = 配置

# snapshot-of-term = snapshot · term { $term }
snapshot-of-term = 快照 · 任期 { $term }

# saved = snapshot, log not yet shortened
saved = 快照，日志尚未截短

# saved-hint = A snapshot up to index { $index } is saved, but the log has not been shortened yet.
saved-hint = 截至索引 { $index } 的快照已保存，但日志尚未截短。

# snapshot-reply = InstallSnapshot reply
snapshot-reply = InstallSnapshot 回复

# joint-entry = the joint configuration
joint-entry = 联合配置

# new-entry = the new configuration
new-entry = 新配置

# menu-snapshot = Take a snapshot
menu-snapshot = 生成快照

# menu-crash = Crash in next snapshot
menu-crash = 在下次快照时崩溃

# menu-add = Add as a member
menu-add = 添加为成员

# menu-remove = Remove as a member
menu-remove = 从成员中移除

# menu-members = Change the members…
menu-members = 变更成员…

# read-mode-hint = whether reads go through the log, or the leader answers them without it
read-mode-hint = 读请求是经过日志，还是由领导者不经日志直接回答

# first-members = The initial configuration consists of { $members }.
first-members = 初始配置由 { $members } 组成。

# reconfigure = { $node } is asked to change the members to { $members }.
reconfigure = { $node } 被要求把成员变更为 { $members }。

# add = { $node } is asked to add { $member } to the members.
add = { $node } 被要求把 { $member } 添加为成员。

# remove = { $node } is asked to remove { $member } from the members.
remove = { $node } 被要求把 { $member } 从成员中移除。

# snapshot = { $node } is asked to take a snapshot.
snapshot = { $node } 被要求生成快照。

# will-crash = { $node } will crash between the two disk writes of its next snapshot.
will-crash = { $node } 将在下次快照的两次写盘之间崩溃。

# set-timeout = { $node } is given a new election timeout.
set-timeout = { $node } 的选举超时已重新设置。

# set-heartbeat = Leaders are given a new heartbeat interval.
set-heartbeat = 领导者的心跳间隔已重新设置。

# set-snapshots = From now on, a node takes a snapshot whenever lastApplied has advanced by { $count }.
set-snapshots = 从现在起，lastApplied 每增加 { $count }，节点就生成快照。

# set-no-snapshots = From now on, a node takes a snapshot only when it is told to.
set-no-snapshots = 从现在起，节点只在收到指示时生成快照。

# set-read-index = From now on, the leader answers reads without the log.
set-read-index = 从现在起，领导者不经日志直接回答读请求。

# set-read-log = From now on, reads go through the log.
set-read-log = 从现在起，读请求经过日志。

# uses = { $node } now uses the configuration of { $new }.
uses = { $node } 现在使用由 { $new } 组成的配置。

# uses-joint = { $node } now needs both a majority of { $old } and a majority of { $new }.
uses-joint = { $node } 现在同时需要 { $old } 中的多数和 { $new } 中的多数。

# switches = { $node } appends the configuration { $members } and uses it at once.
switches = { $node } 追加配置 { $members }，并立即使用它。

# completes = The joint configuration is committed, so { $node } appends the new configuration { $members }.
completes = 联合配置已提交，于是 { $node } 追加新配置 { $members }。

# resigns = { $node } steps down because the new configuration, which leaves it out, is committed.
resigns = { $node } 卸任，因为不包含它的新配置已提交。

# stores-uncounted = { $node } has stored the entries up to index { $index }, but does not count itself because it is no longer a member.
stores-uncounted = { $node } 已保存截至索引 { $index } 的条目，但它已不是成员，所以不把自己计算在内。

# interrupted = { $node } saves a snapshot up to index { $index }, but crashes before it can shorten its log.
interrupted = { $node } 保存了截至索引 { $index } 的快照，但在截短日志之前崩溃。

# starts = { $node } starts from its snapshot up to index { $index }.
starts = { $node } 从截至索引 { $index } 的快照启动。

# recovers = { $node } starts from its snapshot up to index { $index }, and only now shortens its log.
recovers = { $node } 从截至索引 { $index } 的快照启动，这时才截短日志。

# ignores = { $node } ignores the snapshot because it has already committed the entries up to index { $index }.
ignores = { $node } 忽略这份快照，因为它已提交截至索引 { $index } 的条目。

# keeps = { $node } has the snapshot's last entry, { $index } from *term { $term }*, so it discards its log only up to there.
keeps = { $node } 已有快照的最后一个条目，即*任期 { $term }* 的条目 { $index }，所以只丢弃到此为止的日志。

# contradicts-snapshot = { $node } rejects the AppendEntries because it contradicts the snapshot's last entry.
contradicts-snapshot = { $node } 拒绝 AppendEntries，因为它与快照的最后一个条目矛盾。

# title-query = { $node } receives a query
title-query = { $node } 收到查询

# awaits-commit = { $node } cannot answer the query until it has committed an entry from its own term.
awaits-commit = 在提交自己任期的条目之前，{ $node } 不能回答查询。

# awaits-majority = { $node } cannot answer the query until a majority has confirmed it as the leader.
awaits-majority = 在多数节点确认它是领导者之前，{ $node } 不能回答查询。

# answers-query = { $node } answers the query, because it has committed in its own term and a majority has confirmed it as the leader.
answers-query = { $node } 回答查询，因为它已提交自己任期的条目，且多数节点已确认它是领导者。
