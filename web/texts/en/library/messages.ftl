# The notes that the librarians send each other.

proposal = reader’s wish
append = cards
append-response = receipt
vote-request = asks for a hand
vote-response = hand
pre-vote-request = would you?
pre-vote-response = I would
heartbeat = “I am here”
heartbeat-response = “so am I”
snapshot = whole catalog
read-index = may I read?
read-index-response = read up to here
lease-request = how long is this lent?
lease-response = lent until then
timeout-now = stand at once
transfer-leader = hand over

with-proposal = a note (reader’s wish)
with-vote = a note (hand)
with-pre-vote = a note (I would)
with-heartbeat = a note (“I am here”)
with-heartbeat-response = a note (“so am I”)
with-snapshot = a note (whole catalog)
with-lease = a note (lent until then)
with-entries = { $entries ->
    [one] card { $last }
   *[other] cards { $first } to { $last }
}
with-commit = word that all cards up to { $index } are valid
with-acknowledgement = a receipt up to card { $index }
with-rejection = a rejection of card { $index }
with-refusal = a shake of the head
with-read-index = a note (read up to here)
asking-for-read-index = a note (may I read?)
asking-for-election = a note (stand at once)
asking-for-transfer = a note (hand over)
asking-for-vote = a note (asks for a hand)
asking-for-pre-vote = a note (would you?)
asking-for-lease = a note (how long is this lent?)
