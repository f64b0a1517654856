# writes = { $down ->
#     [yes] A client asks { $node } to write { $value }, but { $node } is down.
#    *[no] A client asks { $node } to write { $value }.
# }
writes = { $down ->
    [yes] Un cliente pide a { $node } que escriba { $value }, pero { $node } está caído.
   *[no] Un cliente pide a { $node } que escriba { $value }.
}

# reads = { $down ->
#     [yes] A client asks { $node } to read { $key }, but { $node } is down.
#    *[no] A client asks { $node } to read { $key }.
# }
reads = { $down ->
    [yes] Un cliente pide a { $node } que lea { $key }, pero { $node } está caído.
   *[no] Un cliente pide a { $node } que lea { $key }.
}

# deletes = { $down ->
#     [yes] A client asks { $node } to delete { $key }, but { $node } is down.
#    *[no] A client asks { $node } to delete { $key }.
# }
deletes = { $down ->
    [yes] Un cliente pide a { $node } que borre { $key }, pero { $node } está caído.
   *[no] Un cliente pide a { $node } que borre { $key }.
}

# asks = { $down ->
#     [yes] A client sends { $node } a request ({ $command }), but { $node } is down.
#    *[no] A client sends { $node } a request ({ $command }).
# }
asks = { $down ->
    [yes] Un cliente envía a { $node } una petición ({ $command }), pero { $node } está caído.
   *[no] Un cliente envía a { $node } una petición ({ $command }).
}

# finds = The client at { $node } reads { $value }.
finds = El cliente de { $node } lee { $value }.

# finds-nothing = The client at { $node } is told that the key does not exist.
finds-nothing = Al cliente de { $node } se le responde que la clave no existe.

# hears = The client at { $node } receives OK.
hears = El cliente de { $node } recibe OK.

# hears-success = The client at { $node } receives SUCCESS: the transaction's condition held.
hears-success = El cliente de { $node } recibe SUCCESS: la condición de la transacción se cumplió.

# hears-failure = The client at { $node } receives FAILURE: the transaction's condition did not hold.
hears-failure = El cliente de { $node } recibe FAILURE: la condición de la transacción no se cumplió.

# failed = The request to { $node } failed: { $error }.
failed = La petición a { $node } falló: { $error }.

# gives-up = The client at { $node } gets no answer, so the outcome is unknown: the request may take effect anyway.
gives-up = El cliente de { $node } se queda sin respuesta y no conoce el resultado: la petición puede surtir efecto de todos modos.

# node-gives-up = { $node } has no answer for its client: { $error }. The request may take effect anyway.
node-gives-up = { $node } deja a su cliente sin respuesta: { $error }. La petición puede surtir efecto de todos modos.

# lease-expired = Lease { $lease } has expired, so { $node } proposes revoking it.
lease-expired = El lease { $lease } ha expirado, así que { $node } propone revocarlo.

# keeps-alive = A client keeps lease { $lease } alive by renewing it regularly through { $node }.
keeps-alive = Un cliente mantiene vivo el lease { $lease } renovándolo periódicamente a través de { $node }.

# watches = A client starts watching { $key } on { $node }.
watches = Un cliente empieza a observar { $key } en { $node }.

# watches-from = A client watches { $key } on { $node }, starting from revision { $revision }.
watches-from = Un cliente observa { $key } en { $node } a partir de la revisión { $revision }.

# queues = The client at { $node } waits its turn for { $lock } by watching the client ahead of it.
queues = El cliente de { $node } espera su turno para { $lock } observando al cliente que lo precede.

# sees-changes = { $changes ->
#     [one] { $node } sends 1 change to a watcher, up to revision { $revision }.
#    *[other] { $node } sends { GROUPED($changes) } changes to a watcher, up to revision { $revision }.
# }
sees-changes = { $changes ->
    [one] { $node } envía 1 cambio a un observador, hasta la revisión { $revision }.
   *[other] { $node } envía { GROUPED($changes) } cambios a un observador, hasta la revisión { $revision }.
}

# stream-broke = A client's stream to { $node } has broken, so the client will reconnect.
stream-broke = El flujo de un cliente con { $node } se ha cortado, así que el cliente volverá a conectarse.

# stream-ended = A client's stream to { $node } has ended: { $error }.
stream-ended = El flujo de un cliente con { $node } ha terminado: { $error }.

# left-unreachable = A client could not reach { $node }.
left-unreachable = Un cliente no pudo comunicarse con { $node }.

# left-learner = { $node } has refused a client, because it is only a learner.
left-learner = { $node } ha rechazado a un cliente porque solo es un aprendiz.

# left-after-error = { $node } could not serve a client.
left-after-error = { $node } no pudo atender a un cliente.

# moves-request = The client moves to { $node } and sends its request there.
moves-request = El cliente pasa a { $node } y envía allí su petición.

# moves-watch = The client moves to { $node }, where its watch continues.
moves-watch = El cliente pasa a { $node }, donde sigue observando.

# moves-lease = The client moves to { $node } to renew its lease there.
moves-lease = El cliente pasa a { $node } para renovar allí su lease.

# no-answer = The client at { $node } gets no answer in time.
no-answer = El cliente de { $node } no recibe respuesta a tiempo.

# hears-members = The client at { $node } receives the list of members.
hears-members = El cliente de { $node } recibe la lista de miembros.
