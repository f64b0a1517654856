# writes = { $down ->
#     [yes] A client asks { $node } to write { $value }, but { $node } is down.
#    *[no] A client asks { $node } to write { $value }.
# }
writes = { $down ->
    [yes] Ein Client bittet { $node }, { $value } zu schreiben, doch { $node } ist aus.
   *[no] Ein Client bittet { $node }, { $value } zu schreiben.
}

# reads = { $down ->
#     [yes] A client asks { $node } to read { $key }, but { $node } is down.
#    *[no] A client asks { $node } to read { $key }.
# }
reads = { $down ->
    [yes] Ein Client bittet { $node }, { $key } zu lesen, doch { $node } ist aus.
   *[no] Ein Client bittet { $node }, { $key } zu lesen.
}

# deletes = { $down ->
#     [yes] A client asks { $node } to delete { $key }, but { $node } is down.
#    *[no] A client asks { $node } to delete { $key }.
# }
deletes = { $down ->
    [yes] Ein Client bittet { $node }, { $key } zu löschen, doch { $node } ist aus.
   *[no] Ein Client bittet { $node }, { $key } zu löschen.
}

# asks = { $down ->
#     [yes] A client sends { $node } a request ({ $command }), but { $node } is down.
#    *[no] A client sends { $node } a request ({ $command }).
# }
asks = { $down ->
    [yes] Ein Client sendet { $node } eine Anfrage ({ $command }), doch { $node } ist aus.
   *[no] Ein Client sendet { $node } eine Anfrage ({ $command }).
}

# finds = The client at { $node } reads { $value }.
finds = Der Client bei { $node } liest { $value }.

# finds-nothing = The client at { $node } is told that the key does not exist.
finds-nothing = Der Client bei { $node } erfährt, dass es den Schlüssel nicht gibt.

# hears = The client at { $node } receives OK.
hears = Der Client bei { $node } erhält OK.

# hears-success = The client at { $node } receives SUCCESS: the transaction's condition held.
hears-success = Der Client bei { $node } erhält SUCCESS: Die Bedingung der Transaktion war erfüllt.

# hears-failure = The client at { $node } receives FAILURE: the transaction's condition did not hold.
hears-failure = Der Client bei { $node } erhält FAILURE: Die Bedingung der Transaktion war nicht erfüllt.

# failed = The request to { $node } failed: { $error }.
failed = Die Anfrage an { $node } scheitert: { $error }.

# gives-up = The client at { $node } gets no answer, so the outcome is unknown: the request may take effect anyway.
gives-up = Der Client bei { $node } erhält keine Antwort. Der Ausgang ist ungewiss: Die Anfrage kann trotzdem wirksam werden.

# node-gives-up = { $node } has no answer for its client: { $error }. The request may take effect anyway.
node-gives-up = { $node } hat keine Antwort für seinen Client: { $error }. Die Anfrage kann trotzdem wirksam werden.

# lease-expired = Lease { $lease } has expired, so { $node } proposes revoking it.
lease-expired = Lease { $lease } ist abgelaufen, also schlägt { $node } vor, sie zu widerrufen.

# keeps-alive = A client keeps lease { $lease } alive by renewing it regularly through { $node }.
keeps-alive = Ein Client erhält Lease { $lease } aufrecht, indem er sie regelmäßig über { $node } verlängert.

# watches = A client starts watching { $key } on { $node }.
watches = Ein Client beobachtet ab jetzt { $key } auf { $node }.

# watches-from = A client watches { $key } on { $node }, starting from revision { $revision }.
watches-from = Ein Client beobachtet { $key } auf { $node } ab Revision { $revision }.

# queues = The client at { $node } waits its turn for { $lock } by watching the client ahead of it.
queues = Der Client bei { $node } wartet auf { $lock } und beobachtet dazu den Client vor sich.

# sees-changes = { $changes ->
#     [one] { $node } sends 1 change to a watcher, up to revision { $revision }.
#    *[other] { $node } sends { GROUPED($changes) } changes to a watcher, up to revision { $revision }.
# }
sees-changes = { $changes ->
    [one] { $node } sendet einem Beobachter 1 Änderung, bis Revision { $revision }.
   *[other] { $node } sendet einem Beobachter { GROUPED($changes) } Änderungen, bis Revision { $revision }.
}

# stream-broke = A client's stream to { $node } has broken, so the client will reconnect.
stream-broke = Der Stream eines Clients zu { $node } ist abgerissen, der Client verbindet sich also neu.

# stream-ended = A client's stream to { $node } has ended: { $error }.
stream-ended = Der Stream eines Clients zu { $node } ist beendet: { $error }.

# left-unreachable = A client could not reach { $node }.
left-unreachable = Ein Client konnte { $node } nicht erreichen.

# left-learner = { $node } has refused a client, because it is only a learner.
left-learner = { $node } ist nur ein Learner und hat einen Client deshalb abgewiesen.

# left-after-error = { $node } could not serve a client.
left-after-error = { $node } konnte einen Client nicht bedienen.

# moves-request = The client moves to { $node } and sends its request there.
moves-request = Der Client wechselt zu { $node } und sendet seine Anfrage dorthin.

# moves-watch = The client moves to { $node }, where its watch continues.
moves-watch = Der Client wechselt zu { $node } und setzt seinen Watch dort fort.

# moves-lease = The client moves to { $node } to renew its lease there.
moves-lease = Der Client wechselt zu { $node }, um seine Lease dort zu verlängern.

# no-answer = The client at { $node } gets no answer in time.
no-answer = Der Client bei { $node } erhält nicht rechtzeitig eine Antwort.

# hears-members = The client at { $node } receives the list of members.
hears-members = Der Client bei { $node } erhält die Liste der Mitglieder.
