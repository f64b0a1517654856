# leader = leader
leader = líder

# follower = follower
follower = seguidor

# candidate = candidate
candidate = candidato

# pre-candidate = pre-candidate
pre-candidate = pré-candidato

# learner = learner
learner = aprendiz

# primary = primary
primary = primário

# replica = replica
replica = réplica

# joining = joining
joining = entrando

# paused = paused
paused = pausado

# crashed = crashed
crashed = caído

# removed = removed
removed = removido

# outdated = { $system ->
#     [redis] old primary
#    *[other] old leader
# }
outdated = { $system ->
    [redis] ex-primário
   *[other] ex-líder
}

# term = { $system ->
#     [zookeeper] epoch { $term }
#     [redis] epoch { $term }
#    *[other] term { $term }
# }
term = { $system ->
    [zookeeper] época { $term }
    [redis] época { $term }
   *[other] mandato { $term }
}

# of-term = { $system ->
#     [zookeeper] (epoch { $term })
#     [redis] (epoch { $term })
#    *[other] (term { $term })
# }
of-term = { $system ->
    [zookeeper] (época { $term })
    [redis] (época { $term })
   *[other] (mandato { $term })
}

# in-term = { $voters } of { $of } in term { $term }
in-term = { $voters } de { $of } no mandato { $term }

# client = client
client = cliente

# client-holds = client holds
client-holds = cliente tem

# client-queues = client wants
client-queues = cliente quer

# client-watches = client watches
client-watches = observador

# client-renews = client renews
client-renews = cliente renova

# client-at = { $client } at { $node }
client-at = { $client } em { $node }
