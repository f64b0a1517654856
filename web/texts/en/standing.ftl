# The part of the panel that reports the state of the cluster and of the latest requests.

title = Where things stand

# Who leads. $nodes is one or more nodes.
leads-alone = { $system ->
    [redis] { $node } is the primary.
    [zookeeper] { $node } leads epoch { $term }.
   *[other] { $node } leads term { $term }.
}
reaches-all = { $system ->
    [redis] { $node } is the primary, and reaches every other node.
    [zookeeper] { $node } leads epoch { $term }, and reaches every other node.
   *[other] { $node } leads term { $term }, and reaches every other node.
}
reaches-members = { $node } leads term { $term }, and reaches every other member.
reaches-some = { $system ->
    [redis] { $node } is the primary, but cannot reach { $nodes }.
    [zookeeper] { $node } leads epoch { $term }, but cannot reach { $nodes }.
   *[other] { $node } leads term { $term }, but cannot reach { $nodes }.
}
non-members = { $count ->
    [one] { $nodes } is not a member.
   *[other] { $nodes } are not members.
}
no-leader = { $system ->
    [redis] There is no working primary.
   *[other] There is no working leader.
}
claims = { $system ->
    [redis] { $node } regards itself as the primary.
   *[other] { $node } regards itself as the leader.
}

# Whether the catalogs agree. $newest is the node that has applied the most.
all-identical = { $count ->
    [2] Both catalogs are identical.
   *[other] All { SPELL($count) } catalogs are identical.
}
identical = The catalogs of { $nodes } are identical.
differ = { $count ->
    [one] { $nodes }'s catalog differs from { $newest }'s.
   *[other] The catalogs of { $nodes } differ from { $newest }'s.
}

# The list of requests, and the headings of its columns, which share one line.
no-requests = Your writes, reads and deletions will be listed here.
requests = Requests, in log order
told = client was told
write = { $write } via { $node }
read = read of { $key } via { $node }
deletion = deletion of { $key } via { $node }

# What has become of a request. Redis commits nothing.
undecided = undecided
committed = committed
copied = on { $count } of { $of } servers
replaced = { $system ->
    [redis] executed, then replaced
   *[other] committed, then replaced
}
deleted = { $system ->
    [redis] executed, then deleted
   *[other] committed, then deleted
}
lost = lost
# A write or a deletion that has been refused, with the error.
no-effect = no effect: { $error }
stale = stale, because { $node } was further ahead

# What the client was told, unless that was OK or a value.
waiting = waiting
no-answer = no answer
error = error
