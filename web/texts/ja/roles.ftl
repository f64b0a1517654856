# name = Roles
name = 役割

# down = down
down = 停止

# arrow = From { $from } to { $to }: { $reason }
arrow = { $from }から{ $to }へ：{ $reason }

# start = starts
start = 起動

# stop = crashes or shuts down
stop = クラッシュまたは停止

# timeout = hears from no leader in time
timeout = リーダーから連絡がない

# no-winner = no winner in time
no-winner = 時間内に勝者なし

# transfer = its leader hands over to it
transfer = リーダーから譲られる

# order = is told to stand
order = 立候補を指示される

# alone = is the only voter
alone = 唯一の投票ノード

# pre-votes = a majority would vote for it
pre-votes = 過半数が投票する見込み

# votes = wins a majority of the votes
votes = 過半数の票を得る

# leader = hears from the leader
leader = リーダーから連絡が来る

# higher-term = sees a higher term
higher-term = より大きい任期を知る

# leader-or-term = hears from the leader, or sees a higher term
leader-or-term = リーダーか、より大きい任期を知る

# refusals = is refused by too many voters
refusals = 拒否する票が多すぎる

# no-quorum = no longer hears from a quorum
no-quorum = 過半数から応答がない

# membership = the voters change
membership = 投票ノードの変更

# changed-rules = follows the changed rules
changed-rules = 変更後の規則に従う

# start-as-learner = starts without a vote
start-as-learner = 投票権なしで起動

# term-or-no-quorum = sees a higher term, or no longer hears from a quorum
term-or-no-quorum = 大きい任期を見る、または過半数の応答が途絶える

# cut-off = cut off
cut-off = 分断
