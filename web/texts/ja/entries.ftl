# written = { $value }
written = { $value }

# placed = entry { $index } of term { $term }
placed = 任期{ $term }のエントリ{ $index }

# first = the no-op entry of term { $term }
first = 任期{ $term }のno-opエントリ

# deletion = the deletion of { $key }
deletion = { $key }の削除

# read = { $command }
read = { $command }

# transaction = { $command }
transaction = { $command }

# compaction = { $command }
compaction = { $command }

# grant = { $command }
grant = { $command }

# revocation = { $command }
revocation = { $command }

# alarm = { $command }
alarm = { $command }

# membership = a membership change
membership = メンバーシップの変更

# address = a member's address
address = メンバーのアドレス

# new-session = a new session
new-session = 新しいセッション

# end-of-session = the end of a session
end-of-session = セッションの終了

# refusal = a rejected request
refusal = 拒否された要求

# empty = no-op
empty = no-op

# health = the record of { $node }'s health
health = { $node }のヘルスの記録
