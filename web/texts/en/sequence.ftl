# The Sequence view. The names of Raft's messages and the commands of clients are not translated.

# For screen readers.
label = Sequence diagram
events = Events in order of time. The up and down arrow keys select one, and Enter goes to its moment. Shift with the left or right arrow key scrolls.

# The lanes of the workload's clients.
clients = clients
numbered-client = client { $number }

# The labels at a node. They should be very short.
times-out = times out
loses-quorum = no quorum
votes = { $votes } of { $of } votes
# For example, “leader of term 3”.
leads = { $role } of { $term }
crashes = crashes
stops = stops
restarts = restarts
pauses = paused
resumes = resumes

# The labels at a client.
serializable-get = serializable get
swap = put { $value } if revision { $revision }
timeout = timeout
unknown = outcome unknown
error = error

# The labels at a change of the network.
cut-off = { $nodes } cut off
partition = partition
cut = link cut
repaired = link restored
healed = network heals

# The legends of labs and of timing questions.
granted = granted
refused = refused
rejected = rejected
lost = lost
new-term = the node's term
left-out = { $messages ->
    [one] 1 earlier message is not drawn
   *[other] { $messages } earlier messages are not drawn
}

# The button that scrolls back to the current moment.
now-left = ← now
now-right = now →

forgotten = This part of the run is no longer recorded.

# Below the diagram.
save = Save as SVG
# Above an entry that the leader commits, with so many of all voters.
majority = { $count } of { $of }
