# The messages in flight in the cluster view.

# What happens to a message.
held = held
doomed = will be lost: the link is cut or the receiver is down
delayed = delayed
copy = duplicate
waiting = waits for its receiver to resume

# Why it was lost.
receiver-down = lost: the receiver is down
network-full = lost: the network is overloaded
link-cut = lost: the link is cut
by-chance = lost in transit
dropped = dropped
no-receiver = lost: the receiver is not in the cluster
other-cluster = rejected: the two nodes belong to different clusters
other-member = rejected: it was meant for a member that has been removed

# The label on a message, of about 11 characters at most. “#4” is the entry at index 4, and “t2” is term 2.
# The names in CamelCase are not translated.
has-entry = ✓ has #{ $index }
commit-up-to = commit #{ $index }
# An AppendEntries without entries checks whether the follower's log has this one.
probe = has #{ $index }?
vote-request = vote? t{ $term }
pre-vote-request = pre-vote? t{ $term }
vote = ✓ vote
pre-vote = ✓ pre-vote
no-vote = ✕ no vote
no-match = ✕ no match
refused = ✕ rejected
proposal = proposal
# A client's write that a follower passes on to the leader, such as “dune” or “x←5”.
forwarded-write = write { $write }
read-index-request = ReadIndex
read-index = read at #{ $index }
lease-request = lease?
lease = ✓ lease
no-lease = ✕ no lease
snapshot = snapshot #{ $index }
timeout-now = TimeoutNow
transfer = transfer
heartbeat = heartbeat
reply = reply
lost-label = lost: { $label }

# The same labels on a short wire, in about 6 characters.
commit-short = commit
vote-request-short = vote?
pre-vote-request-short = pre?
read-short = read?

# The sign of a fault on a wire, in about 7 characters.
cut = cut
lossy = lossy
slow = slow
changed = changed
# For screen readers. $fault is one of the four words above.
fault-from-to = { $fault } from { $from } to { $to }

# What a screen reader says.
from-to = { $name }, { $from } to { $to }
with-entries = { $entries ->
    [one] { $message }, 1 entry at index { $index }
   *[other] { $message }, { $entries } entries starting at index { $index }
}
rejected = { $message }, rejected
several = { $messages ->
    [one] 1 message
   *[other] { $messages } messages
}
with-label = { $label }: { $message }
with-state = { $message }, { $state }

# The fields of the message under the pointer.
term = term
index = index
# Of an AppendEntries: the index of the entry before the new ones, which the paper calls prevLogIndex.
after-index = previous index
# The term of the entry at that index: prevLogTerm or lastLogTerm in the paper.
of-term = log term
entries = entries
commit = commit index
# Its value is “yes” or “no”.
says = answer
yes = yes
no = no

# A student's program has sent a message to a receiver that does not exist.
no-such-node = { $message } is addressed to { $receiver }, but there is no such node
redirect = ask { $node }
