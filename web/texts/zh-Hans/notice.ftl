# problem = { CAPITAL($error) }.
problem = { CAPITAL($error) }。

# bad-link = { CAPITAL($error) }. A new run was started instead.
bad-link = { CAPITAL($error) }。已改为开始新的运行。

# ignored-link = { CAPITAL($error) }. The current run will continue.
ignored-link = { CAPITAL($error) }。当前的运行将继续。

# not-a-text = The file cannot be opened: { $error }.
not-a-text = 无法打开文件：{ $error }。

# unreadable-file = The browser could not read this file.
unreadable-file = 浏览器无法读取此文件。

# incomplete-file = This file is incomplete, because it ends in the middle of its content. Save or download it again.
incomplete-file = 此文件不完整，内容在中途就结束了。请重新保存或下载。

# foreign-file = This file holds no run, lesson, task or progress that Glassraft could open. Exported pictures and events are meant for other programs.
foreign-file = 此文件不含 Glassraft 能打开的运行、课程、任务或进度。导出的图片和事件供其他程序使用。

# older-run = This run was recorded by an earlier version of Glassraft. Some of its requests get different responses in this version, so it may unfold differently.
older-run = 这次运行是用较早版本的 Glassraft 记录的。其中有些请求在当前版本中会得到不同的响应，所以过程可能有所不同。

# bad-lesson = This lesson cannot be played. Line { $line }: { $reason }.
bad-lesson = 无法播放这节课。第 { $line } 行：{ $reason }。

# bad-task = This task cannot be opened. Line { $line }: { $reason }.
bad-task = 无法打开此任务。第 { $line } 行：{ $reason }。

# lesson-changed = The lesson has changed since this run was made in it, so the run is shown on its own.
lesson-changed = 此次运行创建后课程已有改动，因此单独显示该运行。

# restored = Your last session, from { $saved }, has been restored.
restored = 已恢复你上次的会话（{ $saved }）。

# usual-address-taken = Another program is using { $address }, where this browser keeps your sessions and progress. If that program is Glassraft, continue there. Otherwise, stop it and start Glassraft again.
usual-address-taken = 本浏览器把你的会话和进度保存在 { $address }，但该地址正被另一个程序占用。如果那个程序就是 Glassraft，请到那里继续；否则请先退出它，再重新启动 Glassraft。

# run-replaced = Your run has been set aside.
run-replaced = 你之前的运行已暂存。

# not-restored = Your last session could not be restored. { $reason }
not-restored = 无法恢复你上次的会话。{ $reason }

# not-saved = This session cannot be saved automatically. { $reason }
not-saved = 无法自动保存本次会话。{ $reason }

# past-changed = You changed the past, which started the branch “{ $branch }”.
past-changed = 你改变了过去，因此产生了分支“{ $branch }”。

# watched-only = You can only watch { $parent }, so your action started { $branch } in this tab.
watched-only = { $parent } 只能查看，所以你的操作在本页面中产生了 { $branch }。

# promise-broken = { $promise } was violated: { $evidence }.
promise-broken = 违反了{ $promise }：{ $evidence }。

# answer-first = Choose an answer first.
answer-first = 请先选择一个答案。

# how-to-stop-presenting = Press X to stop presenting.
how-to-stop-presenting = 按 X 退出演示。

# disconnected = The connection to the cluster was lost, so you are seeing its last known state. Reload the page to reconnect.
disconnected = 与集群的连接已断开，现在显示的是它最后的已知状态。刷新页面可重新连接。

# token-missing = This address lacks the token, so you are seeing a new simulation instead. Open the whole address that Glassraft printed when it started.
token-missing = 此地址缺少令牌，因此现在显示的是一个新的模拟。请打开 Glassraft 启动时输出的完整地址。

# phones-disconnected = The connection to the phones was lost. Finish the lesson without voting, or reload the page to reconnect.
phones-disconnected = 与手机的连接已断开。可以不投票上完这节课，或刷新页面重新连接。

# no-answer = The cluster is not responding.
no-answer = 集群没有响应。

# diverged = The run in this tab has diverged from the cluster's: { $error }. Please reload the page and report this as a bug.
diverged = 本页面中的运行与集群的运行出现了偏差：{ $error }。请刷新页面，并报告这个程序错误。

# not-possible = That is not possible: { $error }.
not-possible = 无法执行：{ $error }。

# run-too-long = This run stops here, because a longer one could not be saved. You can still go back in it, or start a new one.
run-too-long = 更长的运行将无法保存，因此本次运行到此为止。你仍可以回到之前的时刻，或开始新的运行。

# run-too-large = That is not possible, because the run would become too large to be saved.
run-too-large = 无法执行此操作，因为运行会大到无法保存。

# no-room-for-branch = This needs a new branch, but the run has no room for one. Deleting the old branch “{ $branch }” would make room.
no-room-for-branch = 此操作需要一个新分支，但本次运行已没有空间。删除旧分支“{ $branch }”可以腾出空间。

# make-room = Delete it and continue
make-room = 删除并继续

# may-only-watch = You can watch this run, but you cannot change it.
may-only-watch = 这次运行只能查看，不能更改。

# programs-cannot-go-back = Running programs cannot be rewound, so you can change a live cluster only at its latest moment.
programs-cannot-go-back = 正在运行的程序无法回退，所以只能在最新时刻更改实时集群。

# damaged-session = The saved session could not be restored ({ $error }). It is still in your list of sessions.
damaged-session = 无法恢复已保存的会话（{ $error }）。它仍保留在会话列表中。

# language-missing = This language could not be loaded. Check your connection and select it again.
language-missing = 无法加载此语言。请检查网络连接后重新选择。

# run-started = A new run has begun. The previous one still has its data.
run-started = 新的运行已开始。上一次运行的数据仍然保留。
