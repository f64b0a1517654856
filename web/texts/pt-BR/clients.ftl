# writes = { $down ->
#     [yes] A client asks { $node } to write { $value }, but { $node } is down.
#    *[no] A client asks { $node } to write { $value }.
# }
writes = { $down ->
    [yes] Um cliente pede que { $node } escreva { $value }, mas { $node } está fora do ar.
   *[no] Um cliente pede que { $node } escreva { $value }.
}

# reads = { $down ->
#     [yes] A client asks { $node } to read { $key }, but { $node } is down.
#    *[no] A client asks { $node } to read { $key }.
# }
reads = { $down ->
    [yes] Um cliente pede que { $node } leia { $key }, mas { $node } está fora do ar.
   *[no] Um cliente pede que { $node } leia { $key }.
}

# deletes = { $down ->
#     [yes] A client asks { $node } to delete { $key }, but { $node } is down.
#    *[no] A client asks { $node } to delete { $key }.
# }
deletes = { $down ->
    [yes] Um cliente pede que { $node } apague { $key }, mas { $node } está fora do ar.
   *[no] Um cliente pede que { $node } apague { $key }.
}

# asks = { $down ->
#     [yes] A client sends { $node } a request ({ $command }), but { $node } is down.
#    *[no] A client sends { $node } a request ({ $command }).
# }
asks = { $down ->
    [yes] Um cliente envia uma requisição a { $node } ({ $command }), mas { $node } está fora do ar.
   *[no] Um cliente envia uma requisição a { $node } ({ $command }).
}

# finds = The client at { $node } reads { $value }.
finds = O cliente em { $node } lê { $value }.

# finds-nothing = The client at { $node } is told that the key does not exist.
finds-nothing = O cliente em { $node } é informado de que a chave não existe.

# hears = The client at { $node } receives OK.
hears = O cliente em { $node } recebe OK.

# hears-success = The client at { $node } receives SUCCESS: the transaction's condition held.
hears-success = O cliente em { $node } recebe SUCCESS: a condição da transação foi satisfeita.

# hears-failure = The client at { $node } receives FAILURE: the transaction's condition did not hold.
hears-failure = O cliente em { $node } recebe FAILURE: a condição da transação não foi satisfeita.

# failed = The request to { $node } failed: { $error }.
failed = A requisição a { $node } falhou: { $error }.

# gives-up = The client at { $node } gets no answer, so the outcome is unknown: the request may take effect anyway.
gives-up = O cliente em { $node } fica sem resposta e não sabe o resultado: mesmo assim, a requisição pode ter efeito.

# node-gives-up = { $node } has no answer for its client: { $error }. The request may take effect anyway.
node-gives-up = { $node } deixa seu cliente sem resposta: { $error }. Mesmo assim, a requisição pode ter efeito.

# lease-expired = Lease { $lease } has expired, so { $node } proposes revoking it.
lease-expired = O lease { $lease } expirou, então { $node } propõe revogá-lo.

# keeps-alive = A client keeps lease { $lease } alive by renewing it regularly through { $node }.
keeps-alive = Um cliente mantém o lease { $lease } ativo, renovando-o regularmente por meio de { $node }.

# watches = A client starts watching { $key } on { $node }.
watches = Um cliente começa a observar { $key } em { $node }.

# watches-from = A client watches { $key } on { $node }, starting from revision { $revision }.
watches-from = Um cliente observa { $key } em { $node } a partir da revisão { $revision }.

# queues = The client at { $node } waits its turn for { $lock } by watching the client ahead of it.
queues = O cliente em { $node } espera a vez de obter { $lock }, observando o cliente à sua frente.

# sees-changes = { $changes ->
#     [one] { $node } sends 1 change to a watcher, up to revision { $revision }.
#    *[other] { $node } sends { GROUPED($changes) } changes to a watcher, up to revision { $revision }.
# }
sees-changes = { $changes ->
    [1] { $node } envia 1 mudança a um observador, até a revisão { $revision }.
   *[other] { $node } envia { GROUPED($changes) } mudanças a um observador, até a revisão { $revision }.
}

# stream-broke = A client's stream to { $node } has broken, so the client will reconnect.
stream-broke = O stream de um cliente com { $node } caiu, e o cliente vai se reconectar.

# stream-ended = A client's stream to { $node } has ended: { $error }.
stream-ended = O stream de um cliente com { $node } terminou: { $error }.

# left-unreachable = A client could not reach { $node }.
left-unreachable = Um cliente não conseguiu alcançar { $node }.

# left-learner = { $node } has refused a client, because it is only a learner.
left-learner = { $node } recusou um cliente, porque é apenas um aprendiz.

# left-after-error = { $node } could not serve a client.
left-after-error = { $node } não conseguiu atender um cliente.

# moves-request = The client moves to { $node } and sends its request there.
moves-request = O cliente passa para { $node } e envia sua requisição para lá.

# moves-watch = The client moves to { $node }, where its watch continues.
moves-watch = O cliente passa para { $node }, onde continua observando.

# moves-lease = The client moves to { $node } to renew its lease there.
moves-lease = O cliente passa para { $node } para renovar seu lease ali.

# no-answer = The client at { $node } gets no answer in time.
no-answer = O cliente em { $node } não recebe resposta a tempo.

# hears-members = The client at { $node } receives the list of members.
hears-members = O cliente em { $node } recebe a lista de membros.
