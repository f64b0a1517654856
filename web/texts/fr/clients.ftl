# writes = { $down ->
#     [yes] A client asks { $node } to write { $value }, but { $node } is down.
#    *[no] A client asks { $node } to write { $value }.
# }
writes = { $down ->
    [yes] Un client demande à { $node } d’écrire { $value }, mais { $node } est en panne.
   *[no] Un client demande à { $node } d’écrire { $value }.
}

# reads = { $down ->
#     [yes] A client asks { $node } to read { $key }, but { $node } is down.
#    *[no] A client asks { $node } to read { $key }.
# }
reads = { $down ->
    [yes] Un client demande à { $node } de lire { $key }, mais { $node } est en panne.
   *[no] Un client demande à { $node } de lire { $key }.
}

# deletes = { $down ->
#     [yes] A client asks { $node } to delete { $key }, but { $node } is down.
#    *[no] A client asks { $node } to delete { $key }.
# }
deletes = { $down ->
    [yes] Un client demande à { $node } de supprimer { $key }, mais { $node } est en panne.
   *[no] Un client demande à { $node } de supprimer { $key }.
}

# asks = { $down ->
#     [yes] A client sends { $node } a request ({ $command }), but { $node } is down.
#    *[no] A client sends { $node } a request ({ $command }).
# }
asks = { $down ->
    [yes] Un client envoie une requête à { $node } ({ $command }), mais { $node } est en panne.
   *[no] Un client envoie une requête à { $node } ({ $command }).
}

# finds = The client at { $node } reads { $value }.
finds = Le client de { $node } lit { $value }.

# finds-nothing = The client at { $node } is told that the key does not exist.
finds-nothing = Le client de { $node } apprend que la clé n’existe pas.

# hears = The client at { $node } receives OK.
hears = Le client de { $node } reçoit OK.

# hears-success = The client at { $node } receives SUCCESS: the transaction's condition held.
hears-success = Le client de { $node } reçoit SUCCESS : la condition de la transaction était remplie.

# hears-failure = The client at { $node } receives FAILURE: the transaction's condition did not hold.
hears-failure = Le client de { $node } reçoit FAILURE : la condition de la transaction n’était pas remplie.

# failed = The request to { $node } failed: { $error }.
failed = La requête à { $node } a échoué : { $error }.

# gives-up = The client at { $node } gets no answer, so the outcome is unknown: the request may take effect anyway.
gives-up = Le client de { $node } ne reçoit pas de réponse et ignore l’issue : la requête peut tout de même prendre effet.

# node-gives-up = { $node } has no answer for its client: { $error }. The request may take effect anyway.
node-gives-up = { $node } n’a pas de réponse pour son client : { $error }. La requête peut tout de même prendre effet.

# lease-expired = Lease { $lease } has expired, so { $node } proposes revoking it.
lease-expired = Le bail { $lease } a expiré, donc { $node } propose de le révoquer.

# keeps-alive = A client keeps lease { $lease } alive by renewing it regularly through { $node }.
keeps-alive = Un client maintient le bail { $lease } en le renouvelant régulièrement auprès de { $node }.

# watches = A client starts watching { $key } on { $node }.
watches = Un client commence à observer { $key } sur { $node }.

# watches-from = A client watches { $key } on { $node }, starting from revision { $revision }.
watches-from = Un client observe { $key } sur { $node } à partir de la révision { $revision }.

# queues = The client at { $node } waits its turn for { $lock } by watching the client ahead of it.
queues = Le client de { $node } attend son tour pour { $lock } en observant le client qui le précède.

# sees-changes = { $changes ->
#     [one] { $node } sends 1 change to a watcher, up to revision { $revision }.
#    *[other] { $node } sends { GROUPED($changes) } changes to a watcher, up to revision { $revision }.
# }
sees-changes = { $changes ->
    [one] { $node } envoie { $changes } changement à un observateur, jusqu’à la révision { $revision }.
   *[other] { $node } envoie { GROUPED($changes) } changements à un observateur, jusqu’à la révision { $revision }.
}

# stream-broke = A client's stream to { $node } has broken, so the client will reconnect.
stream-broke = Le flux d’un client vers { $node } s’est rompu ; le client va se reconnecter.

# stream-ended = A client's stream to { $node } has ended: { $error }.
stream-ended = Le flux d’un client vers { $node } a pris fin : { $error }.

# left-unreachable = A client could not reach { $node }.
left-unreachable = Un client n’a pas pu joindre { $node }.

# left-learner = { $node } has refused a client, because it is only a learner.
left-learner = { $node } a refusé un client, car il n’est qu’un apprenant.

# left-after-error = { $node } could not serve a client.
left-after-error = { $node } n’a pas pu servir un client.

# moves-request = The client moves to { $node } and sends its request there.
moves-request = Le client passe à { $node } et y envoie sa requête.

# moves-watch = The client moves to { $node }, where its watch continues.
moves-watch = Le client passe à { $node }, où son watch continue.

# moves-lease = The client moves to { $node } to renew its lease there.
moves-lease = Le client passe à { $node } pour y renouveler son bail.

# no-answer = The client at { $node } gets no answer in time.
no-answer = Le client de { $node } ne reçoit pas de réponse à temps.

# hears-members = The client at { $node } receives the list of members.
hears-members = Le client de { $node } reçoit la liste des membres.
