# details = Details
details = 详情

# events = Events
events = 事件

# lab = Faults
lab = 故障

# next-step = Next step
next-step = 下一步

# showing = { $from }–{ $to } of { GROUPED($total) }
showing = { $from }–{ $to }，共 { GROUPED($total) }

# logs = Logs
logs = 日志

# no-entries = The logs are empty.
no-entries = 日志为空。

# only-snapshot = No entries since the last snapshot.
only-snapshot = 上次快照之后还没有新条目。

# index = #
index = #

# entry = entry
entry = 条目

# compacted = ▨
compacted = ▨

# compacted-hint = compacted into a snapshot
compacted-hint = 已压缩进快照

# entry-hint = { $state ->
#     [committed] entry { $index }, term { $term }: { $text } (committed)
#     [synced] entry { $index }, term { $term }: { $text } (not yet committed)
#    *[unsynced] entry { $index }, term { $term }: { $text } (not yet on disk)
# }
entry-hint = { $state ->
    [committed] 条目 { $index }，任期 { $term }：{ $text }（已提交）
    [synced] 条目 { $index }，任期 { $term }：{ $text }（尚未提交）
   *[unsynced] 条目 { $index }，任期 { $term }：{ $text }（尚未落盘）
}

# doomed-entry-hint = { $state ->
#     [committed] entry { $index }, term { $term }: { $text } (committed, about to be overwritten)
#     [synced] entry { $index }, term { $term }: { $text } (not yet committed, about to be overwritten)
#    *[unsynced] entry { $index }, term { $term }: { $text } (not yet on disk, about to be overwritten)
# }
doomed-entry-hint = { $state ->
    [committed] 条目 { $index }，任期 { $term }：{ $text }（已提交，即将被覆盖）
    [synced] 条目 { $index }，任期 { $term }：{ $text }（尚未提交，即将被覆盖）
   *[unsynced] 条目 { $index }，任期 { $term }：{ $text }（尚未落盘，即将被覆盖）
}

# first-of-term = (no-op)
first-of-term = （空操作）

# lease-grant = lease { $seconds } s
lease-grant = 租约 { $seconds } 秒

# alarm = alarm
alarm = 告警

# members = members
members = 成员

# address = address
address = 地址

# catalogs = Catalogs
catalogs = 目录

# catalogs-note = number = revision on that node · – = not yet applied · ✕ = deleted
catalogs-note = 数字 = 该节点上的修订号 · – = 尚未应用 · ✕ = 已删除

# contents = Data on each node
contents = 各节点的数据

# no-keys = No keys yet. Try this in the console:
no-keys = 还没有键。可以在控制台中试试：

# first-keys = first { GROUPED($count) } keys
first-keys = 前 { GROUPED($count) } 个键

# key = key
key = 键

# value = value
value = 值

# revision = revision { $revision }
revision = 修订号 { $revision }

# missing = –
missing = –

# missing-hint = not yet applied on this node
missing-hint = 此节点尚未应用

# deleted = ✕
deleted = ✕

# deleted-hint = deleted on this node
deleted-hint = 此节点上已删除

# older-value-hint = This node still has the older value “{ $value }” from revision { $revision }
older-value-hint = 此节点上仍是修订号 { $revision } 的旧值“{ $value }”

# lease-hint = will be deleted when lease { $lease } expires
lease-hint = 将在租约 { $lease } 过期时删除

# standard-error = Standard error
standard-error = 标准错误

# hide-lines = hide lines containing…
hide-lines = 隐藏含以下内容的行…

# all-hidden = The filter hides every line near this moment.
all-hidden = 此刻前后的所有行都被筛选条件隐藏了。

# nothing-printed = Your program has printed nothing here recently, not counting reports of its state.
nothing-printed = 除状态报告外，你的程序最近没有在这里输出任何内容。

# printed-times = ×{ GROUPED($count) }
printed-times = ×{ GROUPED($count) }

# printed-times-hint = printed several times in a row, most recently at the time shown
printed-times-hint = 连续输出了多次，显示的是最近一次的时间

# drawer = Console and tools
drawer = 控制台和工具

# story = Story
story = 经过

# lesson = Lesson
lesson = 课程

# task = Task
task = 任务

# story-about = See what your commands do.
story-about = 看看你的命令做了什么。

# lab-about = Add nodes, split the network or slow it down.
lab-about = 添加节点，让网络分区或变慢。

# events-about = See what has happened, and go to any moment.
events-about = 查看发生过的事，跳到任意时刻。

# details-about = Inspect the data and the checked guarantees.
details-about = 查看数据和所检查的保证。

# welcome = { $nodes ->
#     [one] This computer runs { $system }, and holds a catalog of which book is on which shelf.
#    *[other] These { SPELL($nodes) } computers run { $system }, and each keeps a copy of a catalog that says which book is on which shelf.
# }
welcome = { $nodes ->
    [1] 这台电脑运行 { $system }，存有一份目录，记录哪本书在哪个书架上。
   *[other] 这 { $nodes } 台电脑运行 { $system }，各存有一份目录副本，记录哪本书在哪个书架上。
}

# welcome-paper = { $nodes ->
#     [one] This computer holds a catalog of which book is on which shelf.
#    *[other] These { SPELL($nodes) } computers each keep a copy of a catalog that says which book is on which shelf.
# }
welcome-paper = { $nodes ->
    [1] 这台电脑存有一份目录，记录哪本书在哪个书架上。
   *[other] 这 { $nodes } 台电脑各存有一份目录副本，记录哪本书在哪个书架上。
}

# welcome-raft = They keep the copies alike with Raft, a set of rules by which they elect a leader and follow its changes.
welcome-raft = 它们靠 Raft 这套规则保持副本一致：选出领导者，并跟随它的变更。

# welcome-zab = They keep the copies alike with Zab, a set of rules by which they elect a leader and follow its changes.
welcome-zab = 它们靠 Zab 这套规则保持副本一致：选出领导者，并跟随它的变更。

# welcome-redis = One of them, the primary, makes each change and passes it on to the others afterwards.
welcome-redis = 其中一台是主节点，它先执行变更，再传给其他电脑。

# welcome-one = It has the only copy, so nothing can take over if it fails.
welcome-one = 目录仅此一份，一旦它出故障，谁也无法接替。

# welcome-title = One catalog, many copies
welcome-title = 一份目录，多个副本

# welcome-briefly = etcd copies a catalog of books to each computer. Raft keeps these copies alike.
welcome-briefly = etcd 在每台电脑上存一份图书目录，Raft 让它们保持一致。

# welcome-program = Each server runs your program on a simulated network.
welcome-program = 每台服务器都在模拟网络上运行你的程序。
