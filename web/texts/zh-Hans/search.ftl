# title = Search
title = 搜索

# key = Ctrl-K
key = Ctrl-K

# placeholder = Ask in your own words
placeholder = 用自己的话提问

# scope = Search the lessons, the manual and the app's actions, or try an example.
scope = 搜索课程、手册和应用中的操作，或试试示例。

# loading = The search is loading…
loading = 正在加载搜索…

# failed = The search could not be loaded. Check your connection.
failed = 无法加载搜索，请检查网络连接。

# only-english = Only the English texts could be loaded.
only-english = 只加载了英文内容。

# retry = Try again
retry = 重试

# count = { $count ->
#     [one] 1 result
#    *[other] { $count } results
# }
count = { $count } 个结果

# nothing = Nothing fits these words. Try fewer or different ones.
nothing = 没有找到相符的内容，请减少或更换关键词。

# partial = The closest result fits only some of your words, so it may not answer you.
partial = 最接近的结果只与部分关键词相符，可能无法回答你的问题。

# new-cluster = This starts a new etcd cluster, and your run is kept.
new-cluster = 这会启动一个新的 etcd 集群，并保留你当前的运行。

# offer = Search for an answer
offer = 搜索答案

# example-term = What is split brain?
example-term = 什么是脑裂？

# example-failure = What happens when the leader crashes?
example-failure = 领导者崩溃后会怎样？

# example-reason = Why does Raft need a majority?
example-reason = 为什么需要多数派？

# example-action = Add a node
example-action = 添加节点

# lesson = Lesson
lesson = 课程

# task = Task
task = 任务

# experiment = Experiment
experiment = 实验

# what-if = Try it
what-if = 试一试

# change = Rule change
change = 规则改动

# term = Glossary
term = 术语表

# manual = Manual
manual = 手册

# action = Action
action = 操作

# manual-hint = Opens the English manual in a new tab
manual-hint = 在新标签页中打开英文手册

# no-manual = This single file does not include the manual.
no-manual = 单文件版本不包含手册。

# unknown = The address names an action or a question that does not exist.
unknown = 地址中的操作或问题不存在。

# in-task = During a task, the search does not act on the cluster for you.
in-task = 做任务时，搜索不会替你操作集群。

# not-here = This is not available on this screen.
not-here = 此界面不提供这项功能。

# other-system = This is not available for the system that is running.
other-system = 当前运行的系统不提供这项功能。

# outside = This is not available for a cluster that runs outside the browser.
outside = 在浏览器之外运行的集群不提供这项功能。

# unfit = This is not possible in the cluster as it is now.
unfit = 集群的当前状态不允许这样做。

# no-leader = There is no leader at the moment.
no-leader = 目前没有领导者。

# full = The cluster has no room for another node.
full = 集群无法再容纳更多节点。

# no-outsider = This run has a fixed number of nodes, so only a running non-member can join. Remove a node first, or start a larger cluster.
no-outsider = 本次运行的节点数固定，因此只有正在运行的非成员才能加入。请先移除一个节点，或启动更大的集群。

# needless = This would change nothing at the moment.
needless = 目前这样做不会有任何变化。

# mark = On the screen
mark = 画面元素
