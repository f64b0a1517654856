# executed = { $node } executes { $entry } and acknowledges it at once, without waiting for its replicas.
executed = { $node } exécute { $entry } et l’acquitte aussitôt, sans attendre ses réplicas.

# written = { $node } writes { $entry } and answers OK at once, without waiting for its replicas.
written = { $node } écrit { $entry } et répond OK aussitôt, sans attendre ses réplicas.

# copies = The copies of { $entry } are still on their way from { $leader } to its replicas.
copies = Les copies de { $entry } sont encore en route de { $leader } vers ses réplicas.

# catalogs = Each replica applies { $entry } as soon as its copy arrives.
catalogs = Chaque réplica applique { $entry } dès que sa copie arrive.

# patience = Each node has a sentinel, which watches the primary. The sentinels wait { $time } for it to answer.
patience = Chaque nœud a une sentinelle, qui surveille le primaire. Les sentinelles attendent sa réponse pendant { $time }.

# suspected = { $node }'s sentinel now regards { $primary } as down, but it needs the others to agree.
suspected = La sentinelle de { $node } tient désormais { $primary } pour arrêté, mais il lui faut l’accord des autres.

# confirmed = { $node }'s sentinel learns that a quorum regards { $primary } as down.
confirmed = La sentinelle de { $node } apprend qu’un quorum tient { $primary } pour arrêté.

# authorised = A majority elects { $node }'s sentinel to carry out the failover.
authorised = Une majorité élit la sentinelle de { $node } pour mener le basculement.

# unauthorised = { $node }'s sentinel has not won enough votes to carry out a failover. It may try only once every { $time }.
unauthorised = La sentinelle de { $node } n’a pas obtenu assez de voix pour un basculement. Elle ne peut essayer que toutes les { $time }.

# no-replica = { $node }'s sentinel finds no replica that is fit to be promoted, and gives up for now.
no-replica = La sentinelle de { $node } ne trouve aucun réplica apte et renonce pour l’instant.

# selected = { $node }'s sentinel picks { $replica }, the best replica that it can reach.
selected = La sentinelle de { $node } choisit { $replica }, le meilleur réplica qu’elle joint.

# tilted = { $node }'s sentinel notices a gap in its time, so it takes no decisions for a while (TILT).
tilted = La sentinelle de { $node } remarque un saut dans le temps et ne décide rien pendant un moment (TILT).

# started-empty = { $node } still acts as a primary, although its disk had no keys.
started-empty = { $node } agit toujours en primaire, bien que son disque n’ait eu aucune clé.

# started-saved = { $node } still acts as a primary, with the keys that it last saved.
started-saved = { $node } agit toujours en primaire, avec les dernières clés qu’il a sauvegardées.

# promoted = { $node } is promoted to primary, with whatever data it has received.
promoted = { $node } est promu primaire, avec les données qu’il a reçues.

# demoted = { $node } is told to stop being a primary, and becomes a replica of { $primary }.
demoted = { $node } reçoit l’ordre de ne plus être primaire et devient un réplica de { $primary }.

# continues = { $node } now replicates { $primary }, and needs only the writes that it has missed.
continues = { $node } réplique désormais { $primary } et n’a besoin que des écritures manquées.

# needs-all = { $node } cannot continue from where { $replica } left off, so it prepares a copy of all its data.
needs-all = { $node } ne peut pas reprendre là où en est { $replica }, donc il prépare une copie de toutes ses données.

# replaced = { $node } discards all of its own data, and loads the copy from { $primary }.
replaced = { $node } jette toutes ses données et charge la copie de { $primary }.

# is-primary = { $node } is now the primary.
is-primary = { $node } est désormais le primaire.

# gap = It took { $time } until the sentinels had a working primary again.
gap = Il a fallu { $time } pour que les sentinelles retrouvent un primaire opérationnel.

# still-primary = { $node } is still the primary, and reaches { $count } of the { $of } other servers.
still-primary = { $node } reste le primaire et joint { $count } des { $of } autres serveurs.

# alone = { $node } carries on as a primary without any replica, because Redis needs no majority for a write.
alone = { $node } reste primaire sans aucun réplica, car Redis n’exige pas de majorité pour écrire.

# no-primary = No primary is running, and the sentinels lack the majority that they need to promote one.
no-primary = Aucun primaire ne tourne, et les sentinelles n’ont pas la majorité pour en promouvoir un.

# rival = { $node } still regards itself as a primary, too.
rival = { $node } se croit encore primaire, lui aussi.

# copied = { CAPITAL($entry) } is on { $count } of { $of } servers, but Redis acknowledged it without waiting for a replica.
copied = { CAPITAL($entry) } est sur { $count } serveurs sur { $of }, mais Redis l’a acquitté sans attendre de réplica.

# survived = { CAPITAL($entry) } survived, because its copy had reached { $node } in time.
survived = { CAPITAL($entry) } a survécu, car sa copie était arrivée à temps sur { $node }.

# endangered = { CAPITAL($entry) } was acknowledged, but is undecided: it is only on { $nodes }, and will be lost if a primary without it prevails.
endangered = { CAPITAL($entry) } a été acquitté, mais reste en suspens : il n’est que sur { $nodes } et sera perdu si un primaire qui ne l’a pas s’impose.

# in-transit = { CAPITAL($entry) } was acknowledged, but is undecided: no server has it, although a copy may still arrive.
in-transit = { CAPITAL($entry) } a été acquitté, mais reste en suspens : aucun serveur ne l’a, mais une copie peut encore arriver.

# lost = { CAPITAL($entry) } is lost, although Redis had told its client that the write succeeded.
lost = { CAPITAL($entry) } est perdu, alors que Redis avait annoncé à son client que l’écriture avait réussi.

# side = { $count } of { $of } sentinels
side = { $count } sentinelles sur { $of }

# caught-up = { $nodes } has caught up with the primary
caught-up = { $nodes } a rattrapé le primaire

# why-lost = By default, Redis waits neither for its replicas nor for its disk before it answers.
why-lost = Par défaut, Redis n’attend ni ses réplicas ni son disque avant de répondre.
