# no-leader = There is no leader. The next node to reach its election timeout will try to become leader.
no-leader = 目前没有领导者。下一个选举超时的节点会去竞选。

# only-node = { $leader } is the only node, and it is the leader.
only-node = { $leader } 是唯一的节点，也是领导者。

# leads = { $leader } is the leader.
leads = { $leader } 是领导者。

# no-other-node = No other node is running.
no-other-node = 没有其他节点在运行。

# only-catalog-is-empty = Its catalog is empty.
only-catalog-is-empty = 它的目录是空的。

# all-are-empty = { $count ->
#     [2] Both catalogs are empty.
#    *[other] All { SPELL($count) } catalogs are empty.
# }
all-are-empty = { SPELL($count) }份目录都是空的。

# all-are-same = { $count ->
#     [2] Both catalogs are identical.
#    *[other] All { SPELL($count) } catalogs are identical.
# }
all-are-same = { SPELL($count) }份目录完全一致。

# running-are-empty = The { SPELL($count) } nodes that are up have empty catalogs.
running-are-empty = 运行中的{ SPELL($count) }个节点的目录都是空的。

# running-are-same = The { SPELL($count) } nodes that are up have identical catalogs.
running-are-same = 运行中的{ SPELL($count) }个节点的目录完全一致。

# nodes-run = { $count ->
#     [0] No nodes are running.
#     [one] Only 1 of { $all } nodes is running.
#    *[other] Only { $count } of { $all } nodes are running.
# }
nodes-run = { $count ->
    [0] 没有节点在运行。
   *[other] { $all } 个节点中只有 { $count } 个在运行。
}

# voters-run = { $count ->
#     [0] No voters are running.
#     [one] Only 1 of { $all } voters is running.
#    *[other] Only { $count } of { $all } voters are running.
# }
voters-run = { $count ->
    [0] 没有投票成员在运行。
   *[other] { $all } 个投票成员中只有 { $count } 个在运行。
}

# no-commit = Without a quorum, nothing can be committed.
no-commit = 达不到法定人数，就什么也提交不了。

# paused-leader = While the leader, { $leader }, is paused, it cannot commit.
paused-leader = 领导者 { $leader } 在暂停期间无法提交。

# unheard-leader = The leader, { $leader }, is still running, but it is out of touch with a majority and cannot commit.
unheard-leader = 领导者 { $leader } 仍在运行，但与多数节点失去联系，无法提交。

# old-leader = { $old } still believes it is the leader, but only { $new } can commit new writes.
old-leader = { $old } 仍以为自己是领导者，但只有 { $new } 能提交新的写入。

# its-catalog-has = Its catalog still holds { $value }.
its-catalog-has = 它的目录里仍是 { $value }。

# its-catalog-lacks = Its catalog is missing the latest write.
its-catalog-lacks = 它的目录缺少最新的写入。

# catalog-has = { $node }'s catalog still holds { $value }.
catalog-has = { $node } 的目录里仍是 { $value }。

# catalog-lacks = { $node }'s catalog is missing the latest write.
catalog-lacks = { $node } 的目录缺少最新的写入。

# catalogs-have = { SPELL($count, case: "upper") } catalogs still hold { $value }.
catalogs-have = { SPELL($count) }份目录里仍是 { $value }。

# catalogs-lack = { SPELL($count, case: "upper") } catalogs are missing the latest write.
catalogs-lack = { SPELL($count) }份目录缺少最新的写入。
