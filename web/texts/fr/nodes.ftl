# leader = leader
leader = leader

# follower = follower
follower = suiveur

# candidate = candidate
candidate = candidat

# pre-candidate = pre-candidate
pre-candidate = précandidat

# learner = learner
learner = apprenant

# primary = primary
primary = primaire

# replica = replica
replica = réplica

# joining = joining
joining = arrivant

# paused = paused
paused = en pause

# crashed = crashed
crashed = en panne

# removed = removed
removed = retiré

# outdated = { $system ->
#     [redis] old primary
#    *[other] old leader
# }
outdated = { $system ->
    [redis] ex-primaire
   *[other] ex-leader
}

# term = { $system ->
#     [zookeeper] epoch { $term }
#     [redis] epoch { $term }
#    *[other] term { $term }
# }
term = { $system ->
    [zookeeper] époque { $term }
    [redis] époque { $term }
   *[other] mandat { $term }
}

# of-term = { $system ->
#     [zookeeper] (epoch { $term })
#     [redis] (epoch { $term })
#    *[other] (term { $term })
# }
of-term = { $system ->
    [zookeeper] (époque { $term })
    [redis] (époque { $term })
   *[other] (mandat { $term })
}

# in-term = { $voters } of { $of } in term { $term }
in-term = { $voters }/{ $of } au mandat { $term }

# client = client
client = client

# client-holds = client holds
client-holds = détient

# client-queues = client wants
client-queues = demande

# client-watches = client watches
client-watches = observe

# client-renews = client renews
client-renews = renouvelle

# client-at = { $client } at { $node }
client-at = { $client } sur { $node }
