# written = { $value }
written = { $value }

# placed = entry { $index } of term { $term }
placed = 任期 { $term } 的条目 { $index }

# first = the no-op entry of term { $term }
first = 任期 { $term } 的空操作条目

# deletion = the deletion of { $key }
deletion = { $key } 的删除操作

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
membership = 成员变更

# address = a member's address
address = 成员地址

# new-session = a new session
new-session = 新建会话

# end-of-session = the end of a session
end-of-session = 会话结束

# refusal = a rejected request
refusal = 被拒绝的请求

# empty = no-op
empty = 空操作

# health = the record of { $node }'s health
health = { $node } 健康状态的记录
