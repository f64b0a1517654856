# leader = leader
leader = Leader

# follower = follower
follower = Follower

# candidate = candidate
candidate = Kandidat

# pre-candidate = pre-candidate
pre-candidate = Vorkandidat

# learner = learner
learner = Learner

# primary = primary
primary = Primary

# replica = replica
replica = Replikat

# joining = joining
joining = tritt bei

# paused = paused
paused = pausiert

# crashed = crashed
crashed = abgestürzt

# removed = removed
removed = entfernt

# outdated = { $system ->
#     [redis] old primary
#    *[other] old leader
# }
outdated = { $system ->
    [redis] Ex-Primary
   *[other] Ex-Leader
}

# term = { $system ->
#     [zookeeper] epoch { $term }
#     [redis] epoch { $term }
#    *[other] term { $term }
# }
term = { $system ->
    [zookeeper] Epoche { $term }
    [redis] Epoche { $term }
   *[other] Term { $term }
}

# of-term = { $system ->
#     [zookeeper] (epoch { $term })
#     [redis] (epoch { $term })
#    *[other] (term { $term })
# }
of-term = { $system ->
    [zookeeper] (Epoche { $term })
    [redis] (Epoche { $term })
   *[other] (Term { $term })
}

# in-term = { $voters } of { $of } in term { $term }
in-term = { $voters } von { $of } in Term { $term }

# client = client
client = Client

# client-holds = client holds
client-holds = Client hat

# client-queues = client wants
client-queues = Client will

# client-watches = client watches
client-watches = Client verfolgt

# client-renews = client renews
client-renews = Client verlängert

# client-at = { $client } at { $node }
client-at = { $client } bei { $node }
