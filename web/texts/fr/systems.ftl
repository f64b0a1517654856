# about-raft = Raft: writes wait for a majority
about-raft = Raft : l’écriture attend une majorité

# about-sentinel = Sentinel: writes wait for no replica
about-sentinel = Sentinel : l’écriture n’attend aucun réplica

# about-zab = Zab: writes wait for a majority
about-zab = Zab : l’écriture attend une majorité

# about-program = Your program decides
about-program = Votre programme décide

# raft = Raft
raft = Raft

# sentinel = Sentinel
sentinel = Sentinel

# zab = Zab
zab = Zab

# its-own = custom
its-own = le vôtre

# log-signs-zookeeper = number = epoch · dashed = not committed · hatched = not on disk
log-signs-zookeeper = nombre = époque · pointillés = non validée · hachures = pas sur disque

# log-signs-redis = number = epoch of the primary that sent the command
log-signs-redis = nombre = époque du primaire qui a envoyé la commande

# click-leader = Click the leader
click-leader = Cliquez dessus

# click-primary = Click the primary
click-primary = Cliquez dessus

# tap-leader = Tap the leader
tap-leader = Touchez-le

# tap-primary = Tap the primary
tap-primary = Touchez-le

# it-crashes = to crash it.
it-crashes = pour le tuer.

# one-started = A single server has started, so its data is not replicated.
one-started = Un seul serveur a démarré ; ses données ne sont donc pas répliquées.

# started = { $system ->
#     [redis] { SPELL($nodes, case: "upper") } servers have started, each with a sentinel. n1 is the primary.
#    *[other] { SPELL($nodes, case: "upper") } servers have started and are looking for a leader.
# }
started = { $system ->
    [redis] { SPELL($nodes, case: "upper") } serveurs ont démarré, chacun avec une sentinelle. n1 est le primaire.
   *[other] { SPELL($nodes, case: "upper") } serveurs ont démarré et cherchent un leader.
}

# program-started = { $nodes ->
#     [one] 1 node has started running your program.
#    *[other] { $nodes } nodes have started running your program.
# }
program-started = { $nodes ->
    [one] 1 nœud a lancé votre programme.
   *[other] { $nodes } nœuds ont lancé votre programme.
}

# started-election = { $system ->
#     [zookeeper] { $node } times out and starts an election for epoch { $term }.
#     [redis] { $node } times out and starts an election for epoch { $term }.
#    *[other] { $node } times out and starts an election for term { $term }.
# }
started-election = { $system ->
    [zookeeper] Son délai expiré, { $node } lance une élection pour l’époque { $term }.
    [redis] Son délai expiré, { $node } lance une élection pour l’époque { $term }.
   *[other] Son délai expiré, { $node } lance une élection pour le mandat { $term }.
}

# timed-out = { $system ->
#     [redis] { $node } has gone too long without hearing from a primary.
#    *[other] { $node } has gone too long without hearing from a leader.
# }
timed-out = { $system ->
    [redis] { $node } est sans nouvelles d’un primaire depuis trop longtemps.
   *[other] { $node } est sans nouvelles d’un leader depuis trop longtemps.
}

# voted = { $system ->
#     [redis] { $node } votes for { $candidate } to become the primary.
#    *[other] { $node } votes for { $candidate } to become the leader.
# }
voted = { $system ->
    [redis] { $node } vote pour que { $candidate } devienne primaire.
   *[other] { $node } vote pour que { $candidate } devienne leader.
}

# voted-in-term = { $system ->
#     [zookeeper] { $node } votes for { $candidate } in epoch { $term }.
#     [redis] { $node } votes for { $candidate } in epoch { $term }.
#    *[other] { $node } votes for { $candidate } in term { $term }.
# }
voted-in-term = { $system ->
    [zookeeper] { $node } vote pour { $candidate } à l’époque { $term }.
    [redis] { $node } vote pour { $candidate } à l’époque { $term }.
   *[other] { $node } vote pour { $candidate } au mandat { $term }.
}

# elected = { $system ->
#     [zookeeper] { $node } wins a majority and becomes the leader for epoch { $term }.
#    *[other] { $node } wins a majority and becomes the leader for term { $term }.
# }
elected = { $system ->
    [zookeeper] { $node } obtient la majorité et devient leader pour l’époque { $term }.
   *[other] { $node } obtient la majorité et devient leader pour le mandat { $term }.
}

# first-primary = { $node } is the primary.
first-primary = { $node } est le primaire.

# promoted = The sentinels have promoted { $node } to primary for epoch { $term }.
promoted = Les sentinelles ont promu { $node } au rang de primaire pour l’époque { $term }.

# follows = { $system ->
#     [zookeeper] { $node } follows { $leader } in epoch { $term }.
#     [redis] { $node } follows { $leader } in epoch { $term }.
#    *[other] { $node } follows { $leader } in term { $term }.
# }
follows = { $system ->
    [zookeeper] { $node } suit { $leader } à l’époque { $term }.
    [redis] { $node } suit { $leader } à l’époque { $term }.
   *[other] { $node } suit { $leader } au mandat { $term }.
}

# has-no-leader = { $system ->
#     [zookeeper] { $node } knows of no leader in epoch { $term }.
#     [redis] { $node } knows of no primary in epoch { $term }.
#    *[other] { $node } knows of no leader in term { $term }.
# }
has-no-leader = { $system ->
    [zookeeper] { $node } ne connaît aucun leader à l’époque { $term }.
    [redis] { $node } ne connaît aucun primaire à l’époque { $term }.
   *[other] { $node } ne connaît aucun leader au mandat { $term }.
}

# stepped-down = { $system ->
#     [redis] { $node } is now a replica.
#    *[other] { $node } is now a follower.
# }
stepped-down = { $system ->
    [redis] { $node } est désormais un réplica.
   *[other] { $node } est désormais suiveur.
}

# crashed = { $node } has crashed.
crashed = { $node } est tombé en panne.

# leader-crashed = { $system ->
#     [redis] { $node }, the primary, has crashed.
#    *[other] { $node }, the leader, has crashed.
# }
leader-crashed = { $system ->
    [redis] { $node }, le primaire, est tombé en panne.
   *[other] { $node }, le leader, est tombé en panne.
}

# restarted = { $node } restarts with whatever is on its disk.
restarted = { $node } redémarre avec ce qui se trouve sur son disque.

# starts = { $node } starts.
starts = { $node } démarre.

# truncated = { $system ->
#     [redis] { $node } deletes { $entry } from its log because the entry is not in the primary's log.
#    *[other] { $node } deletes { $entry } from its log because the entry is not in the leader's log.
# }
truncated = { $system ->
    [redis] { $node } supprime { $entry } de son journal, car elle ne figure pas dans celui du primaire.
   *[other] { $node } supprime { $entry } de son journal, car elle ne figure pas dans celui du leader.
}

# disk-full = { $node }'s disk is full.
disk-full = Le disque de { $node } est plein.

# executes = { $node } executes { $command }.
executes = { $node } exécute { $command }.

# executed = { $node } executes { $command } and replies without waiting for its replicas.
executed = { $node } exécute { $command } et répond sans attendre ses réplicas.

# copied = { $node } has received { $command }, which is now on { $copies } of { $of } servers.
copied = { $node } a reçu { $command }, qui est maintenant sur { $copies } des { $of } serveurs.

# has-command = { $node } has command { $index }.
has-command = { $node } a la commande { $index }.

# has-executed = { $node } has executed command { $index }.
has-executed = { $node } a exécuté la commande { $index }.

# client-starts = A client starts on { $node }: { $command }
client-starts = Un client démarre sur { $node } : { $command }

# client-prompts = A client at { $node } is waiting for a command.
client-prompts = Un client de { $node } attend une commande.

# client-asks = A client at { $node } sends { $command }
client-asks = Un client de { $node } envoie { $command }

# client-done = The client at { $node } is told that its command has completed.
client-done = Le client de { $node } apprend que sa commande a abouti.

# client-hears = The client at { $node } receives { $output }
client-hears = Le client de { $node } reçoit { $output }

# client-pauses = A client at { $node } is paused.
client-pauses = Un client de { $node } est en pause.

# client-continues = The client at { $node } resumes.
client-continues = Le client de { $node } reprend.

# client-ends = The client at { $node } exits.
client-ends = Le client de { $node } se termine.

# logged = { $node }: { $line }
logged = { $node } : { $line }

# client-cannot-tell = The client at { $node } receives an error, and cannot tell whether its command has taken effect.
client-cannot-tell = Le client de { $node } reçoit une erreur et ne peut pas savoir si sa commande a pris effet.
