# leader = leader
leader = líder

# follower = follower
follower = seguidor

# candidate = candidate
candidate = candidato

# pre-candidate = pre-candidate
pre-candidate = precandidato

# learner = learner
learner = aprendiz

# primary = primary
primary = primario

# replica = replica
replica = réplica

# joining = joining
joining = uniéndose

# paused = paused
paused = pausado

# crashed = crashed
crashed = caído

# removed = removed
removed = eliminado

# outdated = { $system ->
#     [redis] old primary
#    *[other] old leader
# }
outdated = { $system ->
    [redis] exprimario
   *[other] exlíder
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
in-term = { $voters } de { $of } en mandato { $term }

# client = client
client = cliente

# client-holds = client holds
client-holds = dueño de

# client-queues = client wants
client-queues = en cola de

# client-watches = client watches
client-watches = observa

# client-renews = client renews
client-renews = renueva

# client-at = { $client } at { $node }
client-at = { $client } en { $node }
