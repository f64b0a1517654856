# cluster-view = Cluster view
cluster-view = Vue du cluster

# modified = modified Raft
modified = Raft modifié

# modified-by = { $modified }:
modified-by = { $modified } :

# log = Log
log = Journal

# catalog = Catalog
catalog = Catalogue

# keys = Keys
keys = Clés

# services = Services
services = Services

# nothing-on-disk = nothing on disk
nothing-on-disk = rien sur disque

# kept = kept on disk
kept = sur disque

# log-kept = log kept on disk
log-kept = journal sur disque

# kept-short = on disk
kept-short = sur disque

# log-kept-short = log kept
log-kept-short = journal gardé

# last-save = last save
last-save = sauvegarde

# first-entry = no-op
first-entry = no-op

# some-entries = { $count } of { $of }
some-entries = { $count } sur { $of }

# old = stale
old = périmée

# empty = empty
empty = vide

# deleted = deleted
deleted = supprimée

# none = none
none = rien

# locked = locked
locked = détenu

# waits = waiting
waits = attend

# no-key = no { $key }
no-key = pas de { $key }

# key-value = { $key } { $value }
key-value = { $key } { $value }

# catalog-says = Catalog: { $values }
catalog-says = Catalogue : { $values }

# lost-catalog-said = Catalog before the crash: { $values }
lost-catalog-said = Catalogue avant la panne : { $values }

# lease = lease: { $seconds } s
lease = bail : { $seconds } s

# more-keys = + { $keys ->
#     [one] 1 key
#    *[other] { $keys } keys
# }
more-keys = + { $keys ->
    [one] { $keys } clé
   *[other] { $keys } clés
}

# no-keys = The catalogs are empty.
no-keys = Les catalogues sont vides.

# crash = Click to crash it
crash = Cliquez pour le tuer

# restart = Click to restart it
restart = Cliquez pour le redémarrer

# crash-hint = click to crash it, down arrow to read or write, Shift+Enter for more
crash-hint = clic pour le tuer, flèche bas pour lire ou écrire, Maj+Entrée pour le menu

# restart-hint = click to restart it, Shift+Enter for more
restart-hint = clic pour le redémarrer, Maj+Entrée pour le menu

# no-entries = no entries
no-entries = aucune entrée

# entries = { $entries ->
#     [one] 1 entry
#    *[other] { $entries } entries
# }
entries = { $entries ->
    [one] { $entries } entrée
   *[other] { $entries } entrées
}

# none-committed = { $entries ->
#     [one] 1 entry, not committed
#    *[other] { $entries } entries, none committed
# }
none-committed = { $entries ->
    [1] 1 entrée, non validée
   *[other] { $entries } entrées, aucune validée
}

# some-committed = { $entries } entries, { $committed } committed
some-committed = { $committed ->
    [one] { $entries } entrées, { $committed } validée
   *[other] { $entries } entrées, { $committed } validées
}

# all-committed = { $entries ->
#     [one] 1 entry, committed
#    *[other] { $entries } entries, all committed
# }
all-committed = { $entries ->
    [1] 1 entrée, validée
   *[other] { $entries } entrées, toutes validées
}

# on-disks = { $system ->
#     [maelstrom] in { $copies } of { $of } logs
#    *[other] on { $copies } of { $of } disks
# }
on-disks = { $system ->
    [maelstrom] dans { $copies }/{ $of } journaux
   *[other] sur { $copies }/{ $of } disques
}

# can-commit = can commit
can-commit = peut valider

# cannot-commit = cannot commit
cannot-commit = ne valide plus

# side = { $voters } of { $of }
side = { $voters } sur { $of }

# side-voters = { $voters } of { $of } voters
side-voters = { $voters } votants sur { $of }

# new-side = { $voters } of { $of } new
new-side = { $voters }/{ $of } nouveaux

# old-side = { $voters } of { $of } old
old-side = { $voters }/{ $of } anciens

# majority = a majority
majority = majorité

# no-majority = no majority
no-majority = sans majorité

# alone = isolated
alone = isolé

# cut-off-with = on the same side of the partition as { $nodes }
cut-off-with = du même côté de la partition que { $nodes }

# no-such-key = no such key
no-such-key = clé absente

# waits-for-answer = waiting …
waits-for-answer = attend…

# waits-for = { $requests } pending
waits-for = { $requests } en cours

# connected = connected
connected = connecté

# client-paused = paused
client-paused = en pause

# a-lease = a lease
a-lease = un bail

# reconnects = reconnecting …
reconnects = reconnexion…

# answered = ✓ OK
answered = ✓ OK

# failed = ✕ error
failed = ✕ erreur

# holds = holds { $name }
holds = détient { $name }

# queues = wants { $name }
queues = veut { $name }

# watches = watches { $name }
watches = observe { $name }

# renews = renews a lease
renews = renouvelle un bail

# caused-by-action = Caused by a user action.
caused-by-action = Provoqué par une action de l’utilisateur.

# caused-by-timer = Caused by a timer expiring.
caused-by-timer = Provoqué par l’expiration d’un minuteur.

# caused-by-start = Caused by the start of the run.
caused-by-start = Provoqué par le début de l’exécution.

# causes-dropped = Earlier events are no longer recorded.
causes-dropped = Les événements antérieurs ne sont plus conservés.

# more-causes = … and more. Go to the last event listed to see earlier causes.
more-causes = … et d’autres. Allez au dernier événement listé pour voir les causes antérieures.

# time = t = { $time } s
time = t = { $time } s

# events-dropped = { $events ->
#     [one] the oldest event is no longer recorded
#    *[other] the oldest { GROUPED($events) } events are no longer recorded
# }
events-dropped = { $events ->
    [1] le premier événement n’est plus conservé
   *[other] les { GROUPED($events) } premiers événements ne sont plus conservés
}

# linearizable = ✓ linearizable: { $operations ->
#     [one] 1 operation
#    *[other] { GROUPED($operations) } operations
# }
linearizable = ✓ linéarisable : { $operations ->
    [one] { $operations } opération
   *[other] { GROUPED($operations) } opérations
}

# undecided = linearizability undecided: { $operations ->
#     [one] 1 operation
#    *[other] { GROUPED($operations) } operations
# }
undecided = linéarisabilité indécise : { $operations ->
    [one] { $operations } opération
   *[other] { GROUPED($operations) } opérations
}

# may-be-old = { $reads ->
#     [one] 1 read may be stale
#    *[other] { GROUPED($reads) } reads may be stale
# }
may-be-old = { $reads ->
    [one] { $reads } lecture peut être périmée
   *[other] { GROUPED($reads) } lectures peuvent être périmées
}

# broken = ✕ violated: { $promise }
broken = ✕ violation : { $promise }

# broken-earlier = violated earlier: { $promise }
broken-earlier = violation antérieure : { $promise }

# promise-undecided = undecided: { $promise }
promise-undecided = verdict indécis : { $promise }

# label = View
label = Vue

# hint = Press the comma key for the next view
hint = Appuyez sur la virgule pour passer à la vue suivante

# cluster = Cluster
cluster = Cluster

# logs = Logs
logs = Journaux

# sequence = Sequence
sequence = Séquence

# switch-to = Switch to the { $view } view
switch-to = Passer à la vue { $view }

# view-key = view
view-key = vue

# next = switch to the next view
next = passer à la vue suivante

# rules = Rules
rules = Règles

# acknowledged = { $count } of { $of } acknowledged
acknowledged = { $count }/{ $of } acquittements

# committed = committed
committed = validée

# votes = { $count } of { $of } votes
votes = { $count } voix sur { $of }

# pre-votes = { $count } of { $of } pre-votes
pre-votes = { $count }/{ $of } pré-votes

# elected = elected
elected = élu

# drag-away = Drag { $node } away from the others to cut it off.
drag-away = Éloignez { $node } des autres pour l’isoler.

# drag-across = Drag { $node } to another side to move it there.
drag-across = Faites glisser { $node } vers un autre côté pour l’y placer.

# drop-cuts = Release to cut { $node } off.
drop-cuts = Relâchez pour isoler { $node }.

# drop-joins = Release to put { $node } on the same side as { $others }.
drop-joins = Relâchez pour placer { $node } du même côté que { $others }.

# drop-heals = Release to heal the network.
drop-heals = Relâchez pour rétablir le réseau.

# drop-forbidden = This task does not allow cutting links.
drop-forbidden = Cet exercice ne permet pas de couper des liens.

# committed-by = committed by
committed-by = validée par

# elected-by = elected by
elected-by = élu par

# has-write = ✓ has { $value }
has-write = ✓ a { $value }

# vote-for = ✓ vote for { $leader }
vote-for = ✓ vote pour { $leader }

# snapshot-of = snapshot of 1 to { $index }
snapshot-of = snapshot de 1 à { $index }

# snapshot-briefly = snapshot 1–{ $index }
snapshot-briefly = snapshot 1–{ $index }
