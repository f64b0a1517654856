# computing = Simulating each system…
computing = 正在模拟各个系统…

# open-run = Explore run
open-run = 查看运行

# other-questions = More questions:
other-questions = 更多问题：

# ok = ✓ OK
ok = ✓ OK

# failed = ✕ error
failed = ✕ 错误

# node = { $node } { $role }
node = { $node } { $role }

# has-value = has { $value }
has-value = 有 { $value }

# client-heard = client: { $answer }
client-heard = 客户端：{ $answer }

# missing-value-hint = This node does not have the value
missing-value-hint = 此节点没有这个值

# logged-value-hint = This node has the value in its log
logged-value-hint = 此节点的日志里有这个值

# value-hint = This node has the value
value-hint = 此节点有这个值
