# title = Members
title = 成员

# first-line = etcdctl endpoint status -w table
first-line = etcdctl endpoint status -w table

# leads = { $node } has been leader for { $time }, in term { $term }.
leads = { $node } 是任期 { $term } 的领导者，已在任 { $time }。

# leads-longer = { $node } has been leader for at least { $time }, in term { $term }.
leads-longer = { $node } 是任期 { $term } 的领导者，已在任至少 { $time }。

# other-leads = The leader of term { $term } is a member that is not being polled.
other-leads = 任期 { $term } 的领导者是一个未被轮询的成员。

# no-leader = None of the responding members knows of a leader.
no-leader = 有响应的成员都不知道谁是领导者。

# nobody-answers = No member is responding: { $error }.
nobody-answers = 所有成员都没有响应：{ $error }。

# silent-leader = { $node } is reported to be the leader, but has not responded for { $time }.
silent-leader = 据报告 { $node } 是领导者，但它已有 { $time } 没有响应。

# no-space = The NOSPACE alarm is active, so the cluster is rejecting new data.
no-space = NOSPACE 告警已触发，集群正在拒绝新数据。

# corrupt = The CORRUPT alarm is active, because the members' data is inconsistent.
corrupt = 各成员的数据不一致，触发了 CORRUPT 告警。

# is-silent = { $node } has not responded for { $time }.
is-silent = { $node } 已有 { $time } 没有响应。

# lags = { $node } is { GROUPED($count) } entries behind.
lags = { $node } 落后 { GROUPED($count) } 个条目。

# is-full = { $node }'s database is using { $percent }% of its quota.
is-full = { $node } 的数据库已用掉配额的 { $percent }%。

# entries-behind = entries behind
entries-behind = 落后条目数

# of-quota = of its quota
of-quota = 配额占用

# to-sync = to sync its log
to-sync = 日志刷盘耗时

# to-answer = to respond
to-answer = 响应耗时

# name = Name
name = 名称

# role = Role
role = 角色

# term = Term
term = 任期

# committed = Committed
committed = 已提交

# applied = Applied
applied = 已应用

# behind = Behind
behind = 落后

# revision = Revision
revision = 修订号

# size = Database
size = 数据库

# in-use = …in use
in-use = …已使用

# quota = Quota
quota = 配额

# answer = Response time
answer = 响应时间

# sync = Log sync
sync = 日志刷盘

# commit = Database commit
commit = 数据库提交

# peer = Peer round trip
peer = 成员间往返

# version = Version
version = 版本

# percent = { $percent }%
percent = { $percent }%

# at-most = ≤ { $time }
at-most = ≤ { $time }

# very-long = very long
very-long = 很久

# note = “Behind” counts the entries that a responding member has committed but this member has not yet applied. Times marked ≤ are 99th percentiles over the last minute, taken from the member's metrics.
note = “落后”是指某个有响应的成员已提交、而此成员尚未应用的条目数。标有 ≤ 的时间是最近一分钟的第 99 百分位数，取自该成员的监控指标。

# error = { $node }: { $error }
error = { $node }：{ $error }

# keys-error = Could not list the keys on { $node }: { $error }
keys-error = 无法列出 { $node } 上的键：{ $error }

# not-asked-note = Members marked “not polled” are known only from the cluster's member list. To see their status, add their addresses to the endpoints.
not-asked-note = 标有“未轮询”的成员只是从集群的成员列表中得知的。要查看它们的状态，请把它们的地址加入端点列表。

# hidden-value = hidden
hidden-value = 已隐藏

# silent = no reply
silent = 无响应

# not-asked = not polled
not-asked = 未轮询

# milliseconds = { $count } ms
milliseconds = { $count } ms

# seconds = { $count } s
seconds = { $count } 秒

# minutes = { $count } min
minutes = { $count } 分钟

# hours = { $count } h
hours = { $count } 小时

# former-leader = None of the responding members knows of a leader that is still in office.
former-leader = 有响应的成员都不知道有仍在任的领导者。

# only-learners = Only learners are reporting, and they cannot tell whether there is still a leader.
only-learners = 只有学习者在报告状态，而它们无法判断是否还有领导者。

# mixed = These members belong to { $count } different clusters.
mixed = 这些成员分属 { $count } 个不同的集群。

# cluster = Cluster
cluster = 集群

# mixed-note = Each cluster has its own terms, log and keys. To see the keys, attach to one cluster at a time.
mixed-note = 每个集群都有自己的任期、日志和键。要查看键，请每次只连接一个集群。

# refuses = { $node } is responding, but refuses to report its status.
refuses = { $node } 有响应，但拒绝报告自己的状态。

# no-status = no status
no-status = 状态未知

# is-overdue = { $node } is slow to respond, so its status may be out of date.
is-overdue = { $node } 响应迟缓，其状态可能已过时。
