# label = Console
label = コンソール

# node = Node to run the command on
node = コマンドを実行するノード

# input = Command
input = コマンド

# help-hint = List all commands
help-hint = 全コマンドを表示

# running = running…
running = 実行中…

# paused = paused: press Play to continue
paused = 一時停止中：「再生」で続行

# reading-input = waiting for input (Ctrl-D to finish)
reading-input = 入力待ち（Ctrl-Dで終了）

# end-input = End input
end-input = 入力終了

# end-input-hint = End the input (Ctrl-D)
end-input-hint = 入力を終了（Ctrl-D）

# stop = Stop
stop = 停止

# stop-hint = Interrupt the command (Ctrl-C)
stop-hint = コマンドを中断（Ctrl-C）

# exit-status = exit status { $code }
exit-status = 終了コード{ $code }
