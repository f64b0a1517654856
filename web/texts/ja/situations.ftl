# no-leader = There is no leader. The next node to reach its election timeout will try to become leader.
no-leader = リーダーは不在です。次に選挙タイムアウトを迎えたノードが立候補します。

# only-node = { $leader } is the only node, and it is the leader.
only-node = { $leader }が唯一のノードで、リーダーです。

# leads = { $leader } is the leader.
leads = リーダーは{ $leader }です。

# no-other-node = No other node is running.
no-other-node = 他に稼働中のノードはありません。

# only-catalog-is-empty = Its catalog is empty.
only-catalog-is-empty = カタログは空です。

# all-are-empty = { $count ->
#     [2] Both catalogs are empty.
#    *[other] All { SPELL($count) } catalogs are empty.
# }
all-are-empty = カタログは{ $count }台とも空です。

# all-are-same = { $count ->
#     [2] Both catalogs are identical.
#    *[other] All { SPELL($count) } catalogs are identical.
# }
all-are-same = カタログは{ $count }台とも同じです。

# running-are-empty = The { SPELL($count) } nodes that are up have empty catalogs.
running-are-empty = 稼働中の{ $count }台のカタログは空です。

# running-are-same = The { SPELL($count) } nodes that are up have identical catalogs.
running-are-same = 稼働中の{ $count }台のカタログは同じです。

# nodes-run = { $count ->
#     [0] No nodes are running.
#     [one] Only 1 of { $all } nodes is running.
#    *[other] Only { $count } of { $all } nodes are running.
# }
nodes-run = { $count ->
    [0] 稼働中のノードはありません。
   *[other] 稼働中のノードは{ $all }台中{ $count }台だけです。
}

# voters-run = { $count ->
#     [0] No voters are running.
#     [one] Only 1 of { $all } voters is running.
#    *[other] Only { $count } of { $all } voters are running.
# }
voters-run = { $count ->
    [0] 稼働中の投票ノードはありません。
   *[other] 稼働中の投票ノードは{ $all }台中{ $count }台だけです。
}

# no-commit = Without a quorum, nothing can be committed.
no-commit = クォーラムがなければ、何もコミットできません。

# paused-leader = While the leader, { $leader }, is paused, it cannot commit.
paused-leader = リーダーの{ $leader }は、一時停止中はコミットできません。

# unheard-leader = The leader, { $leader }, is still running, but it is out of touch with a majority and cannot commit.
unheard-leader = リーダーの{ $leader }は動作中ですが、過半数と連絡が取れずコミットできません。

# old-leader = { $old } still believes it is the leader, but only { $new } can commit new writes.
old-leader = { $old }はまだリーダーのつもりですが、新しい書き込みをコミットできるのは{ $new }だけです。

# its-catalog-has = Its catalog still holds { $value }.
its-catalog-has = そのカタログは{ $value }のままです。

# its-catalog-lacks = Its catalog is missing the latest write.
its-catalog-lacks = そのカタログには最新の書き込みがありません。

# catalog-has = { $node }'s catalog still holds { $value }.
catalog-has = { $node }のカタログは{ $value }のままです。

# catalog-lacks = { $node }'s catalog is missing the latest write.
catalog-lacks = { $node }のカタログには最新の書き込みがありません。

# catalogs-have = { SPELL($count, case: "upper") } catalogs still hold { $value }.
catalogs-have = { $count }台のカタログは{ $value }のままです。

# catalogs-lack = { SPELL($count, case: "upper") } catalogs are missing the latest write.
catalogs-lack = { $count }台のカタログには最新の書き込みがありません。
