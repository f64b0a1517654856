# leader = leader
leader = リーダー

# follower = follower
follower = フォロワー

# candidate = candidate
candidate = 候補者

# pre-candidate = pre-candidate
pre-candidate = 予備候補者

# learner = learner
learner = ラーナー

# primary = primary
primary = プライマリ

# replica = replica
replica = レプリカ

# joining = joining
joining = 参加待ち

# paused = paused
paused = 一時停止

# crashed = crashed
crashed = ダウン

# removed = removed
removed = 削除済み

# outdated = { $system ->
#     [redis] old primary
#    *[other] old leader
# }
outdated = { $system ->
    [redis] 旧プライマリ
   *[other] 旧リーダー
}

# term = { $system ->
#     [zookeeper] epoch { $term }
#     [redis] epoch { $term }
#    *[other] term { $term }
# }
term = { $system ->
    [zookeeper] エポック{ $term }
    [redis] エポック{ $term }
   *[other] 任期{ $term }
}

# of-term = { $system ->
#     [zookeeper] (epoch { $term })
#     [redis] (epoch { $term })
#    *[other] (term { $term })
# }
of-term = { $system ->
    [zookeeper] （エポック{ $term }）
    [redis] （エポック{ $term }）
   *[other] （任期{ $term }）
}

# in-term = { $voters } of { $of } in term { $term }
in-term = { $voters }/{ $of }台が任期{ $term }

# client = client
client = クライアント

# client-holds = client holds
client-holds = ロック保持

# client-queues = client wants
client-queues = ロック待ち

# client-watches = client watches
client-watches = ウォッチ中

# client-renews = client renews
client-renews = 更新中

# client-at = { $client } at { $node }
client-at = { $node }の{ $client }
