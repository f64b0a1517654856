# title = Where things stand
title = 当前状况

# leads-alone = { $system ->
#     [redis] { $node } is the primary.
#     [zookeeper] { $node } leads epoch { $term }.
#    *[other] { $node } leads term { $term }.
# }
leads-alone = { $system ->
    [redis] { $node } 是主节点。
    [zookeeper] { $node } 是纪元 { $term } 的领导者。
   *[other] { $node } 是任期 { $term } 的领导者。
}

# reaches-all = { $system ->
#     [redis] { $node } is the primary, and reaches every other node.
#     [zookeeper] { $node } leads epoch { $term }, and reaches every other node.
#    *[other] { $node } leads term { $term }, and reaches every other node.
# }
reaches-all = { $system ->
    [redis] { $node } 是主节点，能联系到其他所有节点。
    [zookeeper] { $node } 是纪元 { $term } 的领导者，能联系到其他所有节点。
   *[other] { $node } 是任期 { $term } 的领导者，能联系到其他所有节点。
}

# reaches-members = { $node } leads term { $term }, and reaches every other member.
reaches-members = { $node } 是任期 { $term } 的领导者，能联系到其他所有成员。

# reaches-some = { $system ->
#     [redis] { $node } is the primary, but cannot reach { $nodes }.
#     [zookeeper] { $node } leads epoch { $term }, but cannot reach { $nodes }.
#    *[other] { $node } leads term { $term }, but cannot reach { $nodes }.
# }
reaches-some = { $system ->
    [redis] { $node } 是主节点，但联系不到 { $nodes }。
    [zookeeper] { $node } 是纪元 { $term } 的领导者，但联系不到 { $nodes }。
   *[other] { $node } 是任期 { $term } 的领导者，但联系不到 { $nodes }。
}

# non-members = { $count ->
#     [one] { $nodes } is not a member.
#    *[other] { $nodes } are not members.
# }
non-members = { $nodes } 不是成员。

# no-leader = { $system ->
#     [redis] There is no working primary.
#    *[other] There is no working leader.
# }
no-leader = { $system ->
    [redis] 没有可用的主节点。
   *[other] 没有可用的领导者。
}

# claims = { $system ->
#     [redis] { $node } regards itself as the primary.
#    *[other] { $node } regards itself as the leader.
# }
claims = { $system ->
    [redis] { $node } 认为自己是主节点。
   *[other] { $node } 认为自己是领导者。
}

# all-identical = { $count ->
#     [2] Both catalogs are identical.
#    *[other] All { SPELL($count) } catalogs are identical.
# }
all-identical = { $count } 份目录完全一致。

# identical = The catalogs of { $nodes } are identical.
identical = { $nodes } 的目录一致。

# differ = { $count ->
#     [one] { $nodes }'s catalog differs from { $newest }'s.
#    *[other] The catalogs of { $nodes } differ from { $newest }'s.
# }
differ = { $nodes } 的目录与 { $newest } 的不同。

# no-requests = Your writes, reads and deletions will be listed here.
no-requests = 你的写入、读取和删除会列在这里。

# requests = Requests, in log order
requests = 请求（按日志顺序）

# told = client was told
told = 答复

# write = { $write } via { $node }
write = 在 { $node } 写入 { $write }

# read = read of { $key } via { $node }
read = 在 { $node } 读取 { $key }

# deletion = deletion of { $key } via { $node }
deletion = 在 { $node } 删除 { $key }

# undecided = undecided
undecided = 尚无定论

# committed = committed
committed = 已提交

# copied = on { $count } of { $of } servers
copied = 在 { $of } 台服务器中的 { $count } 台上

# replaced = { $system ->
#     [redis] executed, then replaced
#    *[other] committed, then replaced
# }
replaced = { $system ->
    [redis] 已执行，随后被覆盖
   *[other] 已提交，随后被覆盖
}

# deleted = { $system ->
#     [redis] executed, then deleted
#    *[other] committed, then deleted
# }
deleted = { $system ->
    [redis] 已执行，随后被删除
   *[other] 已提交，随后被删除
}

# lost = lost
lost = 已丢失

# no-effect = no effect: { $error }
no-effect = 未生效：{ $error }

# stale = stale, because { $node } was further ahead
stale = 已过时，因为 { $node } 的进度更新

# waiting = waiting
waiting = 等待中

# no-answer = no answer
no-answer = 没有答复

# error = error
error = 错误
