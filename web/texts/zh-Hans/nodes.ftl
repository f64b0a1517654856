# leader = leader
leader = 领导者

# follower = follower
follower = 跟随者

# candidate = candidate
candidate = 候选者

# pre-candidate = pre-candidate
pre-candidate = 预候选者

# learner = learner
learner = 学习者

# primary = primary
primary = 主节点

# replica = replica
replica = 从节点

# joining = joining
joining = 加入中

# paused = paused
paused = 已暂停

# crashed = crashed
crashed = 已崩溃

# removed = removed
removed = 已移除

# outdated = { $system ->
#     [redis] old primary
#    *[other] old leader
# }
outdated = { $system ->
    [redis] 旧主节点
   *[other] 旧领导者
}

# term = { $system ->
#     [zookeeper] epoch { $term }
#     [redis] epoch { $term }
#    *[other] term { $term }
# }
term = { $system ->
    [zookeeper] 纪元 { $term }
    [redis] 纪元 { $term }
   *[other] 任期 { $term }
}

# of-term = { $system ->
#     [zookeeper] (epoch { $term })
#     [redis] (epoch { $term })
#    *[other] (term { $term })
# }
of-term = { $system ->
    [zookeeper] （纪元 { $term }）
    [redis] （纪元 { $term }）
   *[other] （任期 { $term }）
}

# in-term = { $voters } of { $of } in term { $term }
in-term = { $voters }/{ $of } 在任期 { $term }

# client = client
client = 客户端

# client-holds = client holds
client-holds = 客户端持有

# client-queues = client wants
client-queues = 客户端等待

# client-watches = client watches
client-watches = 客户端监听

# client-renews = client renews
client-renews = 客户端续约

# client-at = { $client } at { $node }
client-at = { $node } 的{ $client }
