# The promises of the systems.

title = Always checked
meaning = What these promises mean
some-unchecked = Some events were no longer recorded when they were to be checked.

# Raft and etcd
election-safety = one leader per term
leader-append-only = leaders only append
log-matching = logs match
leader-completeness = leaders have all committed entries
state-machine-safety = no two nodes apply different entries
persistent-vote = one vote per term
same-revisions = same revisions on all nodes
durability = acknowledged writes stay
reliable-watch = watches miss nothing
lease-lifetime = leases end in time
linearizability = operations have an order

# The other systems
one-primary = one primary per epoch
same-history = same commands, same keys
total-order = one order of changes
prefix-property = no change is skipped
ephemeral-lifetime = ephemeral nodes end with their session
lock-delay = locks rest after a forced end

# The programs of students
unique-identifiers = identifiers are unique
same-echo = the echo is the same
complete-broadcast = all nodes know each number
exact-counter = each addition counts once
complete-set = all nodes have each element
ordered-logs = each message has its offset
isolation = transactions are isolated
availability = enough requests succeed
