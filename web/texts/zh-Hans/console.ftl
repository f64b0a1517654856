# label = Console
label = 控制台

# node = Node to run the command on
node = 执行命令的节点

# input = Command
input = 命令

# help-hint = List all commands
help-hint = 列出所有命令

# running = running…
running = 运行中…

# paused = paused: press Play to continue
paused = 已暂停：点击“播放”继续

# reading-input = waiting for input (Ctrl-D to finish)
reading-input = 等待输入（按 Ctrl-D 结束）

# end-input = End input
end-input = 结束输入

# end-input-hint = End the input (Ctrl-D)
end-input-hint = 结束输入（Ctrl-D）

# stop = Stop
stop = 停止

# stop-hint = Interrupt the command (Ctrl-C)
stop-hint = 中断命令（Ctrl-C）

# exit-status = exit status { $code }
exit-status = 退出码 { $code }
