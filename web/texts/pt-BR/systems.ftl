# about-raft = Raft: writes wait for a majority
about-raft = Raft: escritas esperam a maioria

# about-sentinel = Sentinel: writes wait for no replica
about-sentinel = Sentinel: escritas não esperam réplicas

# about-zab = Zab: writes wait for a majority
about-zab = Zab: escritas esperam a maioria

# about-program = Your program decides
about-program = Seu programa decide

# raft = Raft
raft = Raft

# sentinel = Sentinel
sentinel = Sentinel

# zab = Zab
zab = Zab

# its-own = custom
its-own = próprio

# log-signs-zookeeper = number = epoch · dashed = not committed · hatched = not on disk
log-signs-zookeeper = número = época · tracejada = não efetivada · hachurada = não gravada

# log-signs-redis = number = epoch of the primary that sent the command
log-signs-redis = número = época do primário que enviou o comando

# click-leader = Click the leader
click-leader = Clique no líder

# click-primary = Click the primary
click-primary = Clique no primário

# tap-leader = Tap the leader
tap-leader = Toque no líder

# tap-primary = Tap the primary
tap-primary = Toque no primário

# it-crashes = to crash it.
it-crashes = para derrubá-lo.

# one-started = A single server has started, so its data is not replicated.
one-started = Um único servidor iniciou, portanto seus dados não são replicados.

# started = { $system ->
#     [redis] { SPELL($nodes, case: "upper") } servers have started, each with a sentinel. n1 is the primary.
#    *[other] { SPELL($nodes, case: "upper") } servers have started and are looking for a leader.
# }
started = { $system ->
    [redis] { SPELL($nodes, case: "upper") } servidores iniciaram, cada um com um sentinela. n1 é o primário.
   *[other] { SPELL($nodes, case: "upper") } servidores iniciaram e estão procurando um líder.
}

# program-started = { $nodes ->
#     [one] 1 node has started running your program.
#    *[other] { $nodes } nodes have started running your program.
# }
program-started = { $nodes ->
    [1] 1 nó começou a rodar o seu programa.
   *[other] { $nodes } nós começaram a rodar o seu programa.
}

# started-election = { $system ->
#     [zookeeper] { $node } times out and starts an election for epoch { $term }.
#     [redis] { $node } times out and starts an election for epoch { $term }.
#    *[other] { $node } times out and starts an election for term { $term }.
# }
started-election = { $system ->
    [zookeeper] O timeout de { $node } expira, e ele inicia uma eleição para a época { $term }.
    [redis] O timeout de { $node } expira, e ele inicia uma eleição para a época { $term }.
   *[other] O timeout de { $node } expira, e ele inicia uma eleição para o mandato { $term }.
}

# timed-out = { $system ->
#     [redis] { $node } has gone too long without hearing from a primary.
#    *[other] { $node } has gone too long without hearing from a leader.
# }
timed-out = { $system ->
    [redis] { $node } passou tempo demais sem notícias de um primário.
   *[other] { $node } passou tempo demais sem notícias de um líder.
}

# voted = { $system ->
#     [redis] { $node } votes for { $candidate } to become the primary.
#    *[other] { $node } votes for { $candidate } to become the leader.
# }
voted = { $system ->
    [redis] { $node } vota em { $candidate } para primário.
   *[other] { $node } vota em { $candidate } para líder.
}

# voted-in-term = { $system ->
#     [zookeeper] { $node } votes for { $candidate } in epoch { $term }.
#     [redis] { $node } votes for { $candidate } in epoch { $term }.
#    *[other] { $node } votes for { $candidate } in term { $term }.
# }
voted-in-term = { $system ->
    [zookeeper] { $node } vota em { $candidate } na época { $term }.
    [redis] { $node } vota em { $candidate } na época { $term }.
   *[other] { $node } vota em { $candidate } no mandato { $term }.
}

# elected = { $system ->
#     [zookeeper] { $node } wins a majority and becomes the leader for epoch { $term }.
#    *[other] { $node } wins a majority and becomes the leader for term { $term }.
# }
elected = { $system ->
    [zookeeper] { $node } obtém a maioria e se torna o líder da época { $term }.
   *[other] { $node } obtém a maioria e se torna o líder do mandato { $term }.
}

# first-primary = { $node } is the primary.
first-primary = { $node } é o primário.

# promoted = The sentinels have promoted { $node } to primary for epoch { $term }.
promoted = Os sentinelas promoveram { $node } a primário na época { $term }.

# follows = { $system ->
#     [zookeeper] { $node } follows { $leader } in epoch { $term }.
#     [redis] { $node } follows { $leader } in epoch { $term }.
#    *[other] { $node } follows { $leader } in term { $term }.
# }
follows = { $system ->
    [zookeeper] { $node } segue { $leader } na época { $term }.
    [redis] { $node } segue { $leader } na época { $term }.
   *[other] { $node } segue { $leader } no mandato { $term }.
}

# has-no-leader = { $system ->
#     [zookeeper] { $node } knows of no leader in epoch { $term }.
#     [redis] { $node } knows of no primary in epoch { $term }.
#    *[other] { $node } knows of no leader in term { $term }.
# }
has-no-leader = { $system ->
    [zookeeper] { $node } não conhece nenhum líder na época { $term }.
    [redis] { $node } não conhece nenhum primário na época { $term }.
   *[other] { $node } não conhece nenhum líder no mandato { $term }.
}

# stepped-down = { $system ->
#     [redis] { $node } is now a replica.
#    *[other] { $node } is now a follower.
# }
stepped-down = { $system ->
    [redis] { $node } agora é réplica.
   *[other] { $node } agora é seguidor.
}

# crashed = { $node } has crashed.
crashed = { $node } caiu.

# leader-crashed = { $system ->
#     [redis] { $node }, the primary, has crashed.
#    *[other] { $node }, the leader, has crashed.
# }
leader-crashed = { $system ->
    [redis] { $node }, o primário, caiu.
   *[other] { $node }, o líder, caiu.
}

# restarted = { $node } restarts with whatever is on its disk.
restarted = { $node } reinicia com o que houver em seu disco.

# starts = { $node } starts.
starts = { $node } inicia.

# truncated = { $system ->
#     [redis] { $node } deletes { $entry } from its log because the entry is not in the primary's log.
#    *[other] { $node } deletes { $entry } from its log because the entry is not in the leader's log.
# }
truncated = { $system ->
    [redis] { $node } apaga { $entry } do log porque essa entrada não está no log do primário.
   *[other] { $node } apaga { $entry } do log porque essa entrada não está no log do líder.
}

# disk-full = { $node }'s disk is full.
disk-full = O disco de { $node } está cheio.

# executes = { $node } executes { $command }.
executes = { $node } executa { $command }.

# executed = { $node } executes { $command } and replies without waiting for its replicas.
executed = { $node } executa { $command } e responde sem esperar pelas réplicas.

# copied = { $node } has received { $command }, which is now on { $copies } of { $of } servers.
copied = { $node } recebeu { $command }, que agora está em { $copies } de { $of } servidores.

# has-command = { $node } has command { $index }.
has-command = { $node } tem o comando { $index }.

# has-executed = { $node } has executed command { $index }.
has-executed = { $node } executou o comando { $index }.

# client-starts = A client starts on { $node }: { $command }
client-starts = Um cliente inicia em { $node }: { $command }

# client-prompts = A client at { $node } is waiting for a command.
client-prompts = Um cliente em { $node } aguarda um comando.

# client-asks = A client at { $node } sends { $command }
client-asks = Um cliente em { $node } envia { $command }

# client-done = The client at { $node } is told that its command has completed.
client-done = O cliente em { $node } é informado de que seu comando foi concluído.

# client-hears = The client at { $node } receives { $output }
client-hears = O cliente em { $node } recebe { $output }

# client-pauses = A client at { $node } is paused.
client-pauses = Um cliente em { $node } é pausado.

# client-continues = The client at { $node } resumes.
client-continues = O cliente em { $node } volta a rodar.

# client-ends = The client at { $node } exits.
client-ends = O cliente em { $node } termina.

# logged = { $node }: { $line }
logged = { $node }: { $line }

# client-cannot-tell = The client at { $node } receives an error, and cannot tell whether its command has taken effect.
client-cannot-tell = O cliente em { $node } recebe um erro e não sabe se seu comando teve efeito.
