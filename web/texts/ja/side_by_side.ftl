# computing = Simulating each system…
computing = 各システムを実行中…

# open-run = Explore run
open-run = この実行を開く

# other-questions = More questions:
other-questions = ほかの問い：

# ok = ✓ OK
ok = ✓ OK

# failed = ✕ error
failed = ✕ エラー

# node = { $node } { $role }
node = { $node } { $role }

# has-value = has { $value }
has-value = { $value }あり

# client-heard = client: { $answer }
client-heard = 応答：{ $answer }

# missing-value-hint = This node does not have the value
missing-value-hint = このノードには値がありません

# logged-value-hint = This node has the value in its log
logged-value-hint = このノードのログに値があります

# value-hint = This node has the value
value-hint = このノードに値があります
