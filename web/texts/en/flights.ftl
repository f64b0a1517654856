# The messages on the stage.

# What happens to a message.
held = held
doomed = will be lost: its link is cut or its receiver is down
delayed = delayed
copy = duplicate

# Why it was lost.
receiver-down = lost: its receiver is down
network-full = lost: the network is full
link-cut = lost: the link is cut
by-chance = lost on the way
dropped = dropped
no-receiver = lost: its receiver is not in the cluster
other-cluster = rejected: sender and receiver belong to different clusters
other-member = rejected: it is for the removed member that was on this node

# The short names on the way.
append = append { $index }
append-several = append { $first }–{ $last }
committed = committed
vote-request = vote? t{ $term }
pre-vote-request = would you? t{ $term }
yes = yes
no = no
no-match = no match
proposal = propose
read-index-request = read?
read-index = read at { $index }
lease-request = lease?
lease = lease
no-lease = no lease
snapshot = snapshot

# What a screen reader says.
from-to = { $name }, { $from } to { $to }
with-entries = { $entries ->
    [one] { $message }, 1 entry at index { $index }
   *[other] { $message }, { $entries } entries from index { $index }
}
rejected = { $message }, rejected
with-label = { $label }: { $message }
with-state = { $message }, { $state }

# The fields of the message under the pointer.
from = from
nodes = { $from } to { $to }
term = term
index = index
after-index = after index
of-term = of term
entries = entries
commit = commit
says = says

# The messages that wait for a paused node.
waiting = { $messages ->
    [one] 1 message waits until { $node } continues
   *[other] { $messages } messages wait until { $node } continues
}

# A message of a student's program to a receiver that does not exist.
no-such-node = { $message } goes to { $receiver }, and there is no such node
