# The state of the cluster while nothing is happening. These sentences can also follow one about a crash, a pause or a partition.

no-leader = There is no leader. The next node to reach its election timeout will try to become leader.
only-node = { $leader } is the only node, and it is the leader.
leads = { $leader } is the leader.

# After the sentence about the leader: the catalogs of the nodes that are up.
no-other-node = No other node is running.
only-catalog-is-empty = Its catalog is empty.
all-are-empty = { $count ->
    [2] Both catalogs are empty.
   *[other] All { SPELL($count) } catalogs are empty.
}
all-are-same = { $count ->
    [2] Both catalogs are identical.
   *[other] All { SPELL($count) } catalogs are identical.
}
running-are-empty = The { SPELL($count) } nodes that are up have empty catalogs.
running-are-same = The { SPELL($count) } nodes that are up have identical catalogs.

# Too few voters are running; no-commit follows. If the cluster has learners, the sentence counts voters instead of nodes.
nodes-run = { $count ->
    [0] No nodes are running.
    [one] Only 1 of { $all } nodes is running.
   *[other] Only { $count } of { $all } nodes are running.
}
voters-run = { $count ->
    [0] No voters are running.
    [one] Only 1 of { $all } voters is running.
   *[other] Only { $count } of { $all } voters are running.
}
no-commit = Without a quorum, nothing can be committed.

# Leaders that cannot commit.
paused-leader = While the leader, { $leader }, is paused, it cannot commit.
unheard-leader = The leader, { $leader }, is still running, but it is out of touch with a majority and cannot commit.
old-leader = { $old } still believes it is the leader, but only { $new } can commit new writes.

# Catalogs that are missing the latest write, and the value that they still hold. “Its” is the node of the previous sentence.
its-catalog-has = Its catalog still holds { $value }.
its-catalog-lacks = Its catalog is missing the latest write.
catalog-has = { $node }'s catalog still holds { $value }.
catalog-lacks = { $node }'s catalog is missing the latest write.
catalogs-have = { SPELL($count, case: "upper") } catalogs still hold { $value }.
catalogs-lack = { SPELL($count, case: "upper") } catalogs are missing the latest write.
