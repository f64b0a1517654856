# title = Shortcuts and legend
title = 快捷键与图例

# about = The nodes run in your browser, with a simulated network, disks and clocks. The run is encoded in the address, so the same link always reproduces the same run.
about = 节点都在你的浏览器里运行，网络、磁盘和时钟均为模拟。整次运行都编码在网址中，所以同一个链接总能重现同一次运行。

# translations = The translations were made from English by a language model. To correct a sentence, find it in the `web/texts` folder of Glassraft's source code and edit it there, as described in `CONTRIBUTING.md`. Commands and their output are not translated.
translations = 译文由语言模型从英文译出。要修正某句话，请在 Glassraft 源代码的 `web/texts` 文件夹中找到它，按 `CONTRIBUTING.md` 的说明修改。命令及其输出不作翻译。

# keys = Keyboard shortcuts
keys = 键盘快捷键

# play-or-press = play or pause, or press the focused button
play-or-press = 播放或暂停，或按下当前聚焦的按钮

# darken = blank the screen
darken = 黑屏

# step-forward = pause and step forward
step-forward = 暂停并前进一步

# step-back = pause and step back
step-back = 暂停并后退一步

# go-to-ends = jump to the start / the latest moment
go-to-ends = 跳到开头 / 最新时刻

# answer = answer a question in a lesson
answer = 回答课程中的问题

# write-or-cut = presenting: write a value / partition the network
write-or-cut = 演示时：写入一个值 / 制造网络分区

# crash-or-restart-presenting = presenting: crash the leader / restart a node / blank the screen
crash-or-restart-presenting = 演示时：让领导者崩溃 / 重启节点 / 黑屏

# type-or-ask = presenting: type a value / questions and faults
type-or-ask = 演示时：输入值 / 问题与故障

# pause-leader = presenting: pause or resume the leader
pause-leader = 演示时：暂停或恢复领导者

# start-anew = presenting: new run / previous run
start-anew = 演示时：新建运行 / 上一次运行

# speaker = presenting: open the speaker view
speaker = 演示时：打开演讲者视图

# stop-presenting = presenting: freeze the picture / stop presenting
stop-presenting = 演示时：定格画面 / 退出演示

# change-speed = speed up / slow down
change-speed = 加速 / 减速

# crash-or-restart = crash or restart that node
crash-or-restart = 让对应节点崩溃或重启

# open-menu = open the focused node's menu / read or write there
open-menu = 打开焦点节点的菜单 / 在该节点读写

# type-command = type a command in the console
type-command = 在控制台输入命令

# focus-console = focus the console (Esc to leave)
focus-console = 进入控制台（按 Esc 离开）

# complete = console: autocomplete / previous command
complete = 控制台：自动补全 / 上一条命令

# stop-command = console: interrupt a command / end its input
stop-command = 控制台：中断命令 / 结束输入

# close = close a dialog or stop waiting
close = 关闭对话框或停止等待

# show-help = show this help
show-help = 显示本帮助

# entries = Log entries
entries = 日志条目

# network = Between the nodes
network = 节点之间

# nodes = Nodes
nodes = 节点

# catalogs = Catalogs
catalogs = 目录

# time = Time
time = 时间

# words = Other words
words = 其他术语

# explain = Explain the picture
explain = 讲解画面

# hint = Point at any mark to learn what it means, or click the question mark.
hint = 指向画面的某个部分即可了解其含义，也可以点击问号。

# legend = Legend
legend = 图例

# lesson = Lesson: { $title }
lesson = 课程：{ $title }

# not-on-screen = It is not on the screen at the moment.
not-on-screen = 它目前不在画面上。

# other-system = This describes a different system from the one on the screen.
other-system = 这里说的不是画面上的这个系统。

# node-keys = Enter crashes or restarts this node, ↓ reads or writes at it, and Shift+Enter opens its menu.
node-keys = 按 Enter 使此节点崩溃或重启，按 ↓ 在此读写，按 Shift+Enter 打开菜单。

# tour-place = { $place } of { $all }
tour-place = { $place } / { $all }

# small-steps = step message by message
small-steps = 逐条消息单步执行
