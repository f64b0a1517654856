# open = Branches…
open = 分岐…

# open-hint = Compare, rename or delete the branches of this run
open-hint = この実行の分岐の比較、名前変更、削除

# title = Branches
title = 分岐

# note = Acting at an earlier moment starts a new branch. If you delete a branch, any branches that grew from it are kept and attached to its parent.
note = 過去の時点で操作すると、新しい分岐ができます。分岐を削除しても、そこから派生した分岐は残り、親の分岐に付け替えられます。

# back-to = Back to { $branch }
back-to = { $branch }に戻る

# name = Name
name = 名前

# rename-hint = Name of { $branch }. Press Enter to rename it
rename-hint = { $branch }の名前。Enterで変更します

# starts-from = Starts from
starts-from = 起点

# run-start = the start
run-start = 最初

# after-start = { $parent }, at the start
after-start = { $parent }の開始時

# after-event = { $parent }, after event { GROUPED($event) }
after-event = { $parent }のイベント{ GROUPED($event) }の後

# events = Events
events = イベント

# trace-hash = Trace hash
trace-hash = ハッシュ

# computing = computing…
computing = 計算中…

# actions = Actions
actions = 操作

# shown = current
shown = 表示中

# show = Show
show = 表示

# delete = Delete
delete = 削除

# delete-hint = Delete this branch. You can undo this until you delete another one
delete-hint = この分岐を削除します。次に別の分岐を削除するまでは元に戻せます

# delete-shown-hint = Switch to another branch before you delete this one
delete-shown-hint = この分岐を削除するには、先に別の分岐に切り替えてください

# was-deleted = Deleted “{ $branch }”.
was-deleted = 「{ $branch }」を削除しました。

# undo = Undo
undo = 元に戻す

# compare = Compare
compare = 比較元

# compare-with = with
compare-with = 比較先

# find-difference = Find first difference
find-difference = 最初の違いを探す

# only-one = There is only one branch so far. To start another, go back in time and do something different.
only-one = 分岐はまだ1つだけです。過去に戻って別の操作をすると、新しい分岐ができます。

# are-same = The branches are identical for all { GROUPED($events) } events of the shorter one.
are-same = 短いほうの分岐のイベント{ GROUPED($events) }件すべてで、両者は一致しています。

# first-difference = The branches diverge at event { GROUPED($event) }:
first-difference = 2つの分岐はイベント{ GROUPED($event) }で分かれます：

# go-there = Show in { $branch }
go-there = { $branch }で表示

# timelines = Timelines of both branches
timelines = 両方の分岐のタイムライン

# without-leader = no leader for { $seconds } s
without-leader = リーダー不在{ $seconds }秒

# at-end = At the end of each branch
at-end = 各分岐の終了時点

# same-nodes = Identical in both branches: { $nodes }
same-nodes = 両方の分岐で同じ：{ $nodes }

# compute-hash = Compute hash
compute-hash = ハッシュを計算

# hash-of-events = of { GROUPED($events) } events:
hash-of-events = イベント{ GROUPED($events) }件分：

# copy-hash = Copy hash
copy-hash = ハッシュをコピー

# hash-note = The hash identifies the current branch up to its latest event, and it is the same on every machine. To compute it from the saved file, run:
hash-note = ハッシュは現在の分岐を最新のイベントまで識別する値で、どのマシンでも同じになります。保存したファイルから計算するには、次を実行します：

# crashed = { $node } crashed
crashed = { $node } がクラッシュ

# restarted = { $node } restarted
restarted = { $node } が再起動

# paused = { $node } paused
paused = { $node } が一時停止
