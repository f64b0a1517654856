# no-node = No node is running, so none can take the request.
no-node = 没有节点在运行，无法接收请求。

# character = To use { $character } here, type the command in the console.
character = 要使用 { $character }，请在控制台中输入命令。

# no-key = Type a key.
no-key = 请输入键。

# needs-slash = A ZooKeeper path must begin with `/`.
needs-slash = ZooKeeper 的路径必须以 `/` 开头。

# has-slash = A Consul key must not begin with `/`.
has-slash = Consul 的键不能以 `/` 开头。

# write-it = Write
write-it = 写入

# in-new-run = in a new run
in-new-run = 在新运行中

# other-field = switch field
other-field = 切换输入框

# earlier = history
earlier = 历史

# close = close
close = 关闭

# type-key = type
type-key = 输入

# what-if-key = what if …
what-if-key = 如果…

# anew-key = new run
anew-key = 新建运行

# speaker-key = notes
speaker-key = 备注

# wake-key = resume { $node }
wake-key = 恢复 { $node }

# run-before = brings back the previous run, with all its branches
run-before = 可找回上一次运行及其所有分支

# step-write-key = write in steps
step-write-key = 分步写入

# time-moves = Playing
time-moves = 播放中

# time-waits = Waiting for you
time-waits = 等待操作

# time-is-paused = Paused
time-is-paused = 已暂停
