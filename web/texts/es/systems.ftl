# about-raft = Raft: writes wait for a majority
about-raft = Raft: escribe con la mayoría

# about-sentinel = Sentinel: writes wait for no replica
about-sentinel = Sentinel: no espera a las réplicas

# about-zab = Zab: writes wait for a majority
about-zab = Zab: escribe con la mayoría

# about-program = Your program decides
about-program = Lo decide tu programa

# raft = Raft
raft = Raft

# sentinel = Sentinel
sentinel = Sentinel

# zab = Zab
zab = Zab

# its-own = custom
its-own = propio

# log-signs-zookeeper = number = epoch · dashed = not committed · hatched = not on disk
log-signs-zookeeper = número = época · a trazos = sin confirmar · rayado = solo en memoria

# log-signs-redis = number = epoch of the primary that sent the command
log-signs-redis = número = época del primario que envió el comando

# click-leader = Click the leader
click-leader = Clic en el líder

# click-primary = Click the primary
click-primary = Clic en el primario

# tap-leader = Tap the leader
tap-leader = Toca el líder

# tap-primary = Tap the primary
tap-primary = Toca el primario

# it-crashes = to crash it.
it-crashes = para tumbarlo.

# one-started = A single server has started, so its data is not replicated.
one-started = Ha arrancado un solo servidor, así que sus datos no se replican.

# started = { $system ->
#     [redis] { SPELL($nodes, case: "upper") } servers have started, each with a sentinel. n1 is the primary.
#    *[other] { SPELL($nodes, case: "upper") } servers have started and are looking for a leader.
# }
started = { $system ->
    [redis] Han arrancado { SPELL($nodes) } servidores, cada uno con su centinela. n1 es el primario.
   *[other] Han arrancado { SPELL($nodes) } servidores, que están buscando un líder.
}

# program-started = { $nodes ->
#     [one] 1 node has started running your program.
#    *[other] { $nodes } nodes have started running your program.
# }
program-started = { $nodes ->
    [one] 1 nodo ha empezado a ejecutar tu programa.
   *[other] { $nodes } nodos han empezado a ejecutar tu programa.
}

# started-election = { $system ->
#     [zookeeper] { $node } times out and starts an election for epoch { $term }.
#     [redis] { $node } times out and starts an election for epoch { $term }.
#    *[other] { $node } times out and starts an election for term { $term }.
# }
started-election = { $system ->
    [zookeeper] { $node } agota su timeout e inicia una elección para la época { $term }.
    [redis] { $node } agota su timeout e inicia una elección para la época { $term }.
   *[other] { $node } agota su timeout e inicia una elección para el mandato { $term }.
}

# timed-out = { $system ->
#     [redis] { $node } has gone too long without hearing from a primary.
#    *[other] { $node } has gone too long without hearing from a leader.
# }
timed-out = { $system ->
    [redis] { $node } lleva demasiado tiempo sin noticias de un primario.
   *[other] { $node } lleva demasiado tiempo sin noticias de un líder.
}

# voted = { $system ->
#     [redis] { $node } votes for { $candidate } to become the primary.
#    *[other] { $node } votes for { $candidate } to become the leader.
# }
voted = { $system ->
    [redis] { $node } vota por { $candidate } como primario.
   *[other] { $node } vota por { $candidate } como líder.
}

# voted-in-term = { $system ->
#     [zookeeper] { $node } votes for { $candidate } in epoch { $term }.
#     [redis] { $node } votes for { $candidate } in epoch { $term }.
#    *[other] { $node } votes for { $candidate } in term { $term }.
# }
voted-in-term = { $system ->
    [zookeeper] { $node } vota por { $candidate } en la época { $term }.
    [redis] { $node } vota por { $candidate } en la época { $term }.
   *[other] { $node } vota por { $candidate } en el mandato { $term }.
}

# elected = { $system ->
#     [zookeeper] { $node } wins a majority and becomes the leader for epoch { $term }.
#    *[other] { $node } wins a majority and becomes the leader for term { $term }.
# }
elected = { $system ->
    [zookeeper] { $node } obtiene la mayoría y pasa a ser el líder de la época { $term }.
   *[other] { $node } obtiene la mayoría y pasa a ser el líder del mandato { $term }.
}

# first-primary = { $node } is the primary.
first-primary = { $node } es el primario.

# promoted = The sentinels have promoted { $node } to primary for epoch { $term }.
promoted = Los centinelas han promovido a { $node } a primario para la época { $term }.

# follows = { $system ->
#     [zookeeper] { $node } follows { $leader } in epoch { $term }.
#     [redis] { $node } follows { $leader } in epoch { $term }.
#    *[other] { $node } follows { $leader } in term { $term }.
# }
follows = { $system ->
    [zookeeper] { $node } sigue a { $leader } en la época { $term }.
    [redis] { $node } sigue a { $leader } en la época { $term }.
   *[other] { $node } sigue a { $leader } en el mandato { $term }.
}

# has-no-leader = { $system ->
#     [zookeeper] { $node } knows of no leader in epoch { $term }.
#     [redis] { $node } knows of no primary in epoch { $term }.
#    *[other] { $node } knows of no leader in term { $term }.
# }
has-no-leader = { $system ->
    [zookeeper] { $node } no conoce a ningún líder en la época { $term }.
    [redis] { $node } no conoce a ningún primario en la época { $term }.
   *[other] { $node } no conoce a ningún líder en el mandato { $term }.
}

# stepped-down = { $system ->
#     [redis] { $node } is now a replica.
#    *[other] { $node } is now a follower.
# }
stepped-down = { $system ->
    [redis] Ahora { $node } es una réplica.
   *[other] Ahora { $node } es seguidor.
}

# crashed = { $node } has crashed.
crashed = { $node } ha caído.

# leader-crashed = { $system ->
#     [redis] { $node }, the primary, has crashed.
#    *[other] { $node }, the leader, has crashed.
# }
leader-crashed = { $system ->
    [redis] { $node }, el primario, ha caído.
   *[other] { $node }, el líder, ha caído.
}

# restarted = { $node } restarts with whatever is on its disk.
restarted = { $node } se reinicia con lo que haya en su disco.

# starts = { $node } starts.
starts = { $node } arranca.

# truncated = { $system ->
#     [redis] { $node } deletes { $entry } from its log because the entry is not in the primary's log.
#    *[other] { $node } deletes { $entry } from its log because the entry is not in the leader's log.
# }
truncated = { $system ->
    [redis] { $node } borra { $entry } de su log porque esa entrada no está en el log del primario.
   *[other] { $node } borra { $entry } de su log porque esa entrada no está en el log del líder.
}

# disk-full = { $node }'s disk is full.
disk-full = El disco de { $node } está lleno.

# executes = { $node } executes { $command }.
executes = { $node } ejecuta { $command }.

# executed = { $node } executes { $command } and replies without waiting for its replicas.
executed = { $node } ejecuta { $command } y responde sin esperar a sus réplicas.

# copied = { $node } has received { $command }, which is now on { $copies } of { $of } servers.
copied = { $node } ha recibido { $command }, que ya está en { $copies } de { $of } servidores.

# has-command = { $node } has command { $index }.
has-command = { $node } tiene el comando { $index }.

# has-executed = { $node } has executed command { $index }.
has-executed = { $node } ejecutó el comando { $index }.

# client-starts = A client starts on { $node }: { $command }
client-starts = Arranca un cliente en { $node }: { $command }

# client-prompts = A client at { $node } is waiting for a command.
client-prompts = Un cliente de { $node } espera un comando.

# client-asks = A client at { $node } sends { $command }
client-asks = Un cliente de { $node } envía { $command }

# client-done = The client at { $node } is told that its command has completed.
client-done = Al cliente de { $node } se le responde que su comando se ha completado.

# client-hears = The client at { $node } receives { $output }
client-hears = El cliente de { $node } recibe { $output }

# client-pauses = A client at { $node } is paused.
client-pauses = Un cliente de { $node } queda en pausa.

# client-continues = The client at { $node } resumes.
client-continues = El cliente de { $node } se reanuda.

# client-ends = The client at { $node } exits.
client-ends = El cliente de { $node } termina.

# logged = { $node }: { $line }
logged = { $node }: { $line }

# client-cannot-tell = The client at { $node } receives an error, and cannot tell whether its command has taken effect.
client-cannot-tell = El cliente de { $node } recibe un error y no puede saber si su orden ha surtido efecto.
