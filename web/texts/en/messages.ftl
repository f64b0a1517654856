# What the nodes send each other.

# The name of each message, in the legend and in sentences.
proposal = proposal
append = append
append-response = acknowledgement
vote-request = vote request
vote-response = vote
pre-vote-request = pre-vote request
pre-vote-response = pre-vote
heartbeat = heartbeat
heartbeat-response = heartbeat response
snapshot = snapshot
read-index = read index
read-index-response = read index response
lease-request = lease request
lease-response = lease response
timeout-now = timeout now
transfer-leader = transfer leader

# The same with what it says: “n1 sends n2 …”.
with-proposal = a proposal
with-vote = a vote
with-pre-vote = a pre-vote
with-heartbeat = a heartbeat
with-heartbeat-response = a heartbeat response
with-snapshot = a snapshot
with-lease = a lease response
with-entries = { $entries ->
    [one] entry { $last }
   *[other] entries { $first } to { $last }
}
with-commit = commit index { $index }
with-acknowledgement = an acknowledgement up to entry { $index }
with-rejection = a rejection of entry { $index }
with-refusal = a refusal
with-read-index = the read index { $index }
asking-for-read-index = a read index request
asking-for-election = a request to start an election now
asking-for-transfer = a request to transfer leadership
asking-for-vote = a vote request for term { $term }
asking-for-pre-vote = a pre-vote request for term { $term }
asking-for-lease = a lease request
