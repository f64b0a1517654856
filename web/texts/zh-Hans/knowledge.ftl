# see = See what { $node } knows
see = 查看 { $node } 知道什么

# reveal = Seen by { $node }. Show everything
reveal = { $node } 的视角。显示全部

# key = while presenting, show what one node knows, or everything again
key = 演示时显示单个节点所知，或恢复显示全部

# noticed = What { $node } has noticed
noticed = { $node } 察觉到的事

# hint = Click another node to see what that one knows.
hint = 点击其他节点，查看它知道什么。

# follows = { $node } keeps hearing from { $leader }, so it believes that { $leader } leads term { $term }.
follows = { $node } 持续收到 { $leader } 的消息，因此认为 { $leader } 是任期 { $term } 的领导者。

# silence = { $node } no longer hears from { $leader }. It cannot tell whether { $leader } has crashed, is cut off or is merely slow.
silence = { $node } 不再收到 { $leader } 的消息。它无法判断 { $leader } 是崩溃了、被隔离了，还是只是变慢了。

# leaderless = { $node } knows no leader, and waits to hear from one.
leaderless = { $node } 不知道谁是领导者，正在等待消息。

# stands = { $node } waits for more votes. It cannot tell whether they are late or will never come.
stands = { $node } 在等待更多选票。它无法判断选票是迟到了，还是永远不会来。

# leads = { $node } has recently heard from a quorum, and believes that it still leads term { $term }.
leads = { $node } 最近收到过多数节点的消息，认为自己仍是任期 { $term } 的领导者。

# unheard = { $node } has not heard from a quorum lately. It cannot tell whether the others have elected a new leader.
unheard = { $node } 最近没有收到多数节点的消息。它无法判断其他节点是否已选出新的领导者。

# paused = { $node } is paused, and notices nothing.
paused = { $node } 已暂停，察觉不到任何事。

# down = { $node } is down. Of all that it knew, only what is on its disk remains.
down = { $node } 已停机。它所知道的，只剩磁盘上的内容。

# just-now = heard from just now
just-now = 刚刚有消息

# ago = last heard from { $time } ago
ago = 上次消息在 { $time }前

# as-leader = { $heard }, as the leader of term { $term }
as-leader = { $heard }，当时是任期 { $term } 的领导者

# as-candidate = { $heard }, as a candidate in term { $term }
as-candidate = { $heard }，当时是任期 { $term } 的候选人

# never = not heard from since startup
never = 启动以来没有消息

# never-short = no news
never-short = 无消息

# acknowledged = has acknowledged the log up to entry { $index }
acknowledged = 已确认到条目 { $index }

# silent = { $node } no longer hears from { $leader }.
silent = { $node } 不再收到 { $leader } 的消息。
