# The messages in flight in the cluster view.

# What happens to a message.
held = held
doomed = will be lost: the link is cut or the receiver is down
delayed = delayed
copy = duplicate

# Why it was lost.
receiver-down = lost: the receiver is down
network-full = lost: the network is overloaded
link-cut = lost: the link is cut
by-chance = lost in transit
dropped = dropped
no-receiver = lost: the receiver is not in the cluster
other-cluster = rejected: the two nodes belong to different clusters
other-member = rejected: it was meant for a member that has been removed

# The label beside a message, of about 14 characters at most. RequestVote, PreVote and ReadIndex are not translated.
# “t2” is term 2.
append = append { $index }
append-several = append { $first }–{ $last }
vote-request = RequestVote t{ $term }
pre-vote-request = PreVote t{ $term }
yes = yes
no = no
no-match = no match
proposal = proposal
read-index-request = ReadIndex
read-index = read at { $index }
lease-request = lease?
lease = lease
no-lease = no lease
snapshot = snapshot

# What a screen reader says.
from-to = { $name }, { $from } to { $to }
with-entries = { $entries ->
    [one] { $message }, 1 entry at index { $index }
   *[other] { $message }, { $entries } entries starting at index { $index }
}
rejected = { $message }, rejected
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

# The messages that are queued at a paused node.
waiting = { $messages ->
    [one] 1 message is waiting for { $node } to resume
   *[other] { $messages } messages are waiting for { $node } to resume
}

# A student's program has sent a message to a receiver that does not exist.
no-such-node = { $message } is addressed to { $receiver }, but there is no such node

# What a message says, in about 18 characters at most.
has-entry = { $node } has entry { $index }
vote-from = vote from { $node }
pre-vote-from = pre-vote from { $node }
entry-committed = entry { $index } committed
