# open = Branches…
open = 分支…

# open-hint = Compare, rename or delete the branches of this run
open-hint = 比较、重命名或删除本次运行的分支

# title = Branches
title = 分支

# note = Acting at an earlier moment starts a new branch. If you delete a branch, any branches that grew from it are kept and attached to its parent.
note = 回到过去的某个时刻进行操作，就会产生新的分支。删除一个分支时，从它分出的分支会保留下来，并改挂到它的父分支上。

# back-to = Back to { $branch }
back-to = 返回 { $branch }

# name = Name
name = 名称

# rename-hint = Name of { $branch }. Press Enter to rename it
rename-hint = { $branch } 的名称。按 Enter 重命名

# starts-from = Starts from
starts-from = 起点

# run-start = the start
run-start = 开头

# after-start = { $parent }, at the start
after-start = { $parent } 的开头

# after-event = { $parent }, after event { GROUPED($event) }
after-event = { $parent } 的事件 { GROUPED($event) } 之后

# events = Events
events = 事件

# trace-hash = Trace hash
trace-hash = 轨迹哈希

# computing = computing…
computing = 计算中…

# actions = Actions
actions = 操作

# shown = current
shown = 当前

# show = Show
show = 显示

# delete = Delete
delete = 删除

# delete-hint = Delete this branch. You can undo this until you delete another one
delete-hint = 删除此分支。在删除下一个分支之前都可以撤销

# delete-shown-hint = Switch to another branch before you delete this one
delete-shown-hint = 请先切换到其他分支，再删除此分支

# was-deleted = Deleted “{ $branch }”.
was-deleted = 已删除“{ $branch }”。

# undo = Undo
undo = 撤销

# compare = Compare
compare = 比较

# compare-with = with
compare-with = 与

# find-difference = Find first difference
find-difference = 查找第一处差异

# only-one = There is only one branch so far. To start another, go back in time and do something different.
only-one = 目前只有一个分支。回到过去做点不同的事，就能产生新的分支。

# are-same = The branches are identical for all { GROUPED($events) } events of the shorter one.
are-same = 在较短分支的全部 { GROUPED($events) } 个事件内，两个分支完全相同。

# first-difference = The branches diverge at event { GROUPED($event) }:
first-difference = 两个分支从事件 { GROUPED($event) } 开始出现差异：

# go-there = Show in { $branch }
go-there = 在 { $branch } 中查看

# timelines = Timelines of both branches
timelines = 两个分支的时间线

# without-leader = no leader for { $seconds } s
without-leader = { $seconds } 秒无领导者

# at-end = At the end of each branch
at-end = 各分支结束时

# same-nodes = Identical in both branches: { $nodes }
same-nodes = 在两个分支中完全相同：{ $nodes }

# compute-hash = Compute hash
compute-hash = 计算哈希

# hash-of-events = of { GROUPED($events) } events:
hash-of-events = 共 { GROUPED($events) } 个事件：

# copy-hash = Copy hash
copy-hash = 复制哈希

# hash-note = The hash identifies the current branch up to its latest event, and it is the same on every machine. To compute it from the saved file, run:
hash-note = 哈希唯一标识当前分支截至最新事件的内容，在任何机器上算出来都一样。要从保存的文件计算哈希，请运行：

# crashed = { $node } crashed
crashed = { $node } 崩溃

# restarted = { $node } restarted
restarted = { $node } 重启

# paused = { $node } paused
paused = { $node } 暂停
