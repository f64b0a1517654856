# Clients' requests, and the responses that they receive.

# Requests. $down says whether the node is down.
writes = { $down ->
    [yes] A client asks { $node } to write { $value }, but { $node } is down.
   *[no] A client asks { $node } to write { $value }.
}
reads = { $down ->
    [yes] A client asks { $node } to read { $key }, but { $node } is down.
   *[no] A client asks { $node } to read { $key }.
}
deletes = { $down ->
    [yes] A client asks { $node } to delete { $key }, but { $node } is down.
   *[no] A client asks { $node } to delete { $key }.
}
# Any other request. $command is code, such as “lease grant 30”, or a phrase, such as “a membership change”.
asks = { $down ->
    [yes] A client sends { $node } a request ({ $command }), but { $node } is down.
   *[no] A client sends { $node } a request ({ $command }).
}

# Responses. OK, SUCCESS and FAILURE are what etcdctl prints, so they are not translated.
finds = The client at { $node } reads { $value }.
finds-nothing = The client at { $node } is told that the key does not exist.
hears = The client at { $node } receives OK.
hears-success = The client at { $node } receives SUCCESS: the transaction's condition held.
hears-failure = The client at { $node } receives FAILURE: the transaction's condition did not hold.

# Errors.
failed = The request to { $node } failed: { $error }.
# After a timeout the outcome is unknown: the request may have taken effect already, may do so later, or may never.
gives-up = The client at { $node } gets no answer, so the outcome is unknown: the request may take effect anyway.
node-gives-up = { $node } has no answer for its client: { $error }. The request may take effect anyway.

# Leases.
lease-expired = Lease { $lease } has expired, so { $node } proposes revoking it.
keeps-alive = A client keeps lease { $lease } alive by renewing it regularly through { $node }.

# Watches.
watches = A client starts watching { $key } on { $node }.
watches-from = A client watches { $key } on { $node }, starting from revision { $revision }.
queues = The client at { $node } waits its turn for { $lock } by watching the client ahead of it.
sees-changes = { $changes ->
    [one] { $node } sends 1 change to a watcher, up to revision { $revision }.
   *[other] { $node } sends { GROUPED($changes) } changes to a watcher, up to revision { $revision }.
}

# The end of a stream.
stream-broke = A client's stream to { $node } has broken, so the client will reconnect.
stream-ended = A client's stream to { $node } has ended: { $error }.

# A client with several endpoints moves: first why it has left a node, and then what it does at the next.
left-unreachable = A client could not reach { $node }.
left-learner = { $node } has refused a client, because it is only a learner.
left-after-error = { $node } could not serve a client.
moves-request = The client moves to { $node } and sends its request there.
moves-watch = The client moves to { $node }, where its watch continues.
moves-lease = The client moves to { $node } to renew its lease there.
no-answer = The client at { $node } gets no answer in time.
hears-members = The client at { $node } receives the list of members.
