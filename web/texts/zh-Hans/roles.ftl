# name = Roles
name = 角色

# down = down
down = 停机

# arrow = From { $from } to { $to }: { $reason }
arrow = 从{ $from }到{ $to }：{ $reason }

# start = starts
start = 启动

# stop = crashes or shuts down
stop = 崩溃或关闭

# timeout = hears from no leader in time
timeout = 未及时收到领导者消息

# no-winner = no winner in time
no-winner = 超时仍无人胜出

# transfer = its leader hands over to it
transfer = 领导者向它移交

# order = is told to stand
order = 被要求参选

# alone = is the only voter
alone = 是唯一的投票节点

# pre-votes = a majority would vote for it
pre-votes = 多数愿意投给它

# votes = wins a majority of the votes
votes = 赢得多数选票

# leader = hears from the leader
leader = 收到领导者消息

# higher-term = sees a higher term
higher-term = 看到更高任期

# leader-or-term = hears from the leader, or sees a higher term
leader-or-term = 收到领导者消息或看到更高任期

# refusals = is refused by too many voters
refusals = 被太多节点拒绝

# no-quorum = no longer hears from a quorum
no-quorum = 不再收到多数节点的消息

# membership = the voters change
membership = 投票节点变更

# changed-rules = follows the changed rules
changed-rules = 遵循修改后的规则

# start-as-learner = starts without a vote
start-as-learner = 以无投票权身份启动

# term-or-no-quorum = sees a higher term, or no longer hears from a quorum
term-or-no-quorum = 看到更高的任期，或不再收到多数的消息

# cut-off = cut off
cut-off = 被隔开
