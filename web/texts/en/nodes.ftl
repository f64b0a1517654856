# The labels of nodes and clients in the cluster view. There is room for about 14 characters.

# The roles of a node.
leader = leader
follower = follower
candidate = candidate
pre-candidate = pre-candidate
learner = learner

# The same in Redis.
primary = primary
replica = replica

# Other states of a node.
joining = joining
paused = paused
crashed = crashed
removed = removed

# A leader that does not yet know that another has been elected in a higher term.
outdated = { $system ->
    [redis] old primary
   *[other] old leader
}

# The term of a node.
term = { $system ->
    [zookeeper] epoch { $term }
    [redis] epoch { $term }
   *[other] term { $term }
}

# After the name of an entry, if others in sight are of another term.
of-term = { $system ->
    [zookeeper] (epoch { $term })
    [redis] (epoch { $term })
   *[other] (term { $term })
}

# How many voters are in the term of one of two leaders.
in-term = { $voters } of { $of } in term { $term }

# A client, and what it does with a lock, a watched key or a lease. The next line names that.
client = client
client-holds = client holds
client-queues = client wants
client-watches = client watches
client-renews = client renews
# One of several clients. $client is one of the labels above.
client-at = { $client } at { $node }
