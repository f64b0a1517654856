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

# append = append { $index }
append = 追加{ $index }

# append-several = append { $first }–{ $last }
append-several = 追加{ $first }–{ $last }

# vote-request = RequestVote t{ $term }
vote-request = RequestVote t{ $term }

# pre-vote-request = PreVote t{ $term }
pre-vote-request = PreVote t{ $term }

# yes = yes
yes = 承諾

# no = no
no = 拒否

# no-match = no match
no-match = 不一致

# proposal = proposal
proposal = 提案

# read-index-request = ReadIndex
read-index-request = ReadIndex

# read-index = read at { $index }
read-index = 読取位置{ $index }

# lease-request = lease?
lease-request = リース？

# lease = lease
lease = リース

# no-lease = no lease
no-lease = リースなし

# snapshot = snapshot
snapshot = 全データ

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

# waiting = { $messages ->
#     [one] 1 message is waiting for { $node } to resume
#    *[other] { $messages } messages are waiting for { $node } to resume
# }
waiting = メッセージ{ $messages }件が{ $node }の再開を待っています

# no-such-node = { $message } is addressed to { $receiver }, but there is no such node
no-such-node = { $message }の宛先は{ $receiver }ですが、そのノードは存在しません

# has-entry = { $node } has entry { $index }
has-entry = { $node }がエントリ{ $index }を保存

# vote-from = vote from { $node }
vote-from = { $node }の票

# pre-vote-from = pre-vote from { $node }
pre-vote-from = { $node }のPreVote

# entry-committed = entry { $index } committed
entry-committed = エントリ{ $index }コミット済み
