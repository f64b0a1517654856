# title = Where things stand
title = 現在の状況

# leads-alone = { $system ->
#     [redis] { $node } is the primary.
#     [zookeeper] { $node } leads epoch { $term }.
#    *[other] { $node } leads term { $term }.
# }
leads-alone = { $system ->
    [redis] { $node }はプライマリです。
    [zookeeper] { $node }はエポック{ $term }のリーダーです。
   *[other] { $node }は任期{ $term }のリーダーです。
}

# reaches-all = { $system ->
#     [redis] { $node } is the primary, and reaches every other node.
#     [zookeeper] { $node } leads epoch { $term }, and reaches every other node.
#    *[other] { $node } leads term { $term }, and reaches every other node.
# }
reaches-all = { $system ->
    [redis] { $node }はプライマリで、他のすべてのノードと通信できます。
    [zookeeper] { $node }はエポック{ $term }のリーダーで、他のすべてのノードと通信できます。
   *[other] { $node }は任期{ $term }のリーダーで、他のすべてのノードと通信できます。
}

# reaches-members = { $node } leads term { $term }, and reaches every other member.
reaches-members = { $node }は任期{ $term }のリーダーで、他のすべてのメンバーと通信できます。

# reaches-some = { $system ->
#     [redis] { $node } is the primary, but cannot reach { $nodes }.
#     [zookeeper] { $node } leads epoch { $term }, but cannot reach { $nodes }.
#    *[other] { $node } leads term { $term }, but cannot reach { $nodes }.
# }
reaches-some = { $system ->
    [redis] { $node }はプライマリですが、{ $nodes }と通信できません。
    [zookeeper] { $node }はエポック{ $term }のリーダーですが、{ $nodes }と通信できません。
   *[other] { $node }は任期{ $term }のリーダーですが、{ $nodes }と通信できません。
}

# non-members = { $count ->
#     [one] { $nodes } is not a member.
#    *[other] { $nodes } are not members.
# }
non-members = { $nodes }はメンバーではありません。

# no-leader = { $system ->
#     [redis] There is no working primary.
#    *[other] There is no working leader.
# }
no-leader = { $system ->
    [redis] 機能するプライマリがいません。
   *[other] 機能するリーダーがいません。
}

# claims = { $system ->
#     [redis] { $node } regards itself as the primary.
#    *[other] { $node } regards itself as the leader.
# }
claims = { $system ->
    [redis] { $node }は自分がプライマリだと思っています。
   *[other] { $node }は自分がリーダーだと思っています。
}

# all-identical = { $count ->
#     [2] Both catalogs are identical.
#    *[other] All { SPELL($count) } catalogs are identical.
# }
all-identical = { $count }台のカタログはすべて同じです。

# identical = The catalogs of { $nodes } are identical.
identical = { $nodes }のカタログは同じです。

# differ = { $count ->
#     [one] { $nodes }'s catalog differs from { $newest }'s.
#    *[other] The catalogs of { $nodes } differ from { $newest }'s.
# }
differ = { $nodes }のカタログは{ $newest }のものと異なります。

# no-requests = Your writes, reads and deletions will be listed here.
no-requests = 書き込み、読み取り、削除がここに並びます。

# requests = Requests, in log order
requests = 要求（ログの順）

# told = client was told
told = 応答

# write = { $write } via { $node }
write = { $node }で{ $write }

# read = read of { $key } via { $node }
read = { $node }で{ $key }を読み取り

# deletion = deletion of { $key } via { $node }
deletion = { $node }で{ $key }を削除

# undecided = undecided
undecided = 未確定

# committed = committed
committed = コミット済み

# copied = on { $count } of { $of } servers
copied = { $of }台中{ $count }台に存在

# replaced = { $system ->
#     [redis] executed, then replaced
#    *[other] committed, then replaced
# }
replaced = { $system ->
    [redis] 実行後に上書き
   *[other] コミット後に上書き
}

# deleted = { $system ->
#     [redis] executed, then deleted
#    *[other] committed, then deleted
# }
deleted = { $system ->
    [redis] 実行後に削除
   *[other] コミット後に削除
}

# lost = lost
lost = 消失

# no-effect = no effect: { $error }
no-effect = 反映なし：{ $error }

# stale = stale, because { $node } was further ahead
stale = { $node }が先に進んでいたため古い値

# waiting = waiting
waiting = 待機中

# no-answer = no answer
no-answer = 応答なし

# error = error
error = エラー
