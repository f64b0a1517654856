# held = held
held = 保留中

# doomed = will be lost: the link is cut or the receiver is down
doomed = 消失予定：リンク切断か宛先がダウン

# delayed = delayed
delayed = 遅延

# copy = duplicate
copy = 重複

# receiver-down = lost: the receiver is down
receiver-down = 消失：宛先がダウン

# network-full = lost: the network is overloaded
network-full = 消失：ネットワークが過負荷

# link-cut = lost: the link is cut
link-cut = 消失：リンク切断

# by-chance = lost in transit
by-chance = 途中で消失

# dropped = dropped
dropped = 破棄

# no-receiver = lost: the receiver is not in the cluster
no-receiver = 消失：宛先がクラスター外

# other-cluster = rejected: the two nodes belong to different clusters
other-cluster = 拒否：別のクラスターのノード

# other-member = rejected: it was meant for a member that has been removed
other-member = 拒否：削除済みのメンバー宛て

# vote-request = vote? t{ $term }
vote-request = 投票依頼 t{ $term }

# pre-vote-request = pre-vote? t{ $term }
pre-vote-request = PreVote t{ $term }

# vote = ✓ vote
vote = ✓ 投票

# pre-vote = ✓ pre-vote
pre-vote = ✓ PreVote

# no-vote = ✕ no vote
no-vote = ✕ 投票拒否

# yes = yes
yes = 承諾

# no = no
no = 拒否

# no-match = ✕ no match
no-match = ✕ 不一致

# refused = ✕ rejected
refused = ✕ 拒否

# proposal = proposal
proposal = 提案

# forwarded-write = write { $write }
forwarded-write = 書込 { $write }

# read-index-request = ReadIndex
read-index-request = ReadIndex

# read-index = read at #{ $index }
read-index = 読取位置#{ $index }

# lease-request = lease?
lease-request = リース？

# lease = ✓ lease
lease = ✓ リース

# no-lease = ✕ no lease
no-lease = ✕ リースなし

# snapshot = snapshot #{ $index }
snapshot = 全データ #{ $index }

# timeout-now = TimeoutNow
timeout-now = TimeoutNow

# transfer = transfer
transfer = 移譲

# heartbeat = heartbeat
heartbeat = ハートビート

# reply = reply
reply = 応答

# lost-label = lost: { $label }
lost-label = 消失：{ $label }

# commit-short = commit
commit-short = コミット

# vote-request-short = vote?
vote-request-short = 投票？

# pre-vote-request-short = pre?
pre-vote-request-short = Pre？

# read-short = read?
read-short = 読取？

# cut = cut
cut = 切断

# lossy = lossy
lossy = 消失多

# slow = slow
slow = 低速

# changed = changed
changed = 変更済

# fault-from-to = { $fault } from { $from } to { $to }
fault-from-to = { $from }から{ $to }へ：{ $fault }

# from-to = { $name }, { $from } to { $to }
from-to = { $name }、{ $from }から{ $to }へ

# with-entries = { $entries ->
#     [one] { $message }, 1 entry at index { $index }
#    *[other] { $message }, { $entries } entries starting at index { $index }
# }
with-entries = { $entries ->
    [1] { $message }、インデックス{ $index }のエントリ{ $entries }件
   *[other] { $message }、インデックス{ $index }からのエントリ{ $entries }件
}

# rejected = { $message }, rejected
rejected = { $message }、拒否

# several = { $messages ->
#     [one] 1 message
#    *[other] { $messages } messages
# }
several = メッセージ{ $messages }件

# with-label = { $label }: { $message }
with-label = { $label }：{ $message }

# with-state = { $message }, { $state }
with-state = { $message }、{ $state }

# term = term
term = 任期

# index = index
index = インデックス

# after-index = previous index
after-index = 直前の位置

# of-term = log term
of-term = ログの任期

# entries = entries
entries = エントリ

# commit = commit index
commit = コミット位置

# says = answer
says = 返答

# waiting = waits for its receiver to resume
waiting = 受信側の再開待ち

# no-such-node = { $message } is addressed to { $receiver }, but there is no such node
no-such-node = { $message }の宛先は{ $receiver }ですが、そのノードは存在しません

# has-entry = ✓ has #{ $index }
has-entry = ✓ #{ $index }保存

# commit-up-to = commit #{ $index }
commit-up-to = #{ $index }コミット

# probe = has #{ $index }?
probe = #{ $index }はある？

# redirect = ask { $node }
redirect = { $node }へ
