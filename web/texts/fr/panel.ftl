# details = Details
details = Détails

# events = Events
events = Événements

# lab = Faults
lab = Pannes

# next-step = Next step
next-step = Étape suivante

# showing = { $from }–{ $to } of { GROUPED($total) }
showing = { $from }–{ $to } sur { GROUPED($total) }

# logs = Logs
logs = Journaux

# no-entries = The logs are empty.
no-entries = Les journaux sont vides.

# only-snapshot = No entries since the last snapshot.
only-snapshot = Aucune entrée depuis le dernier snapshot.

# index = #
index = n°

# entry = entry
entry = entrée

# compacted = ▨
compacted = ▨

# compacted-hint = compacted into a snapshot
compacted-hint = compactée dans un snapshot

# entry-hint = { $state ->
#     [committed] entry { $index }, term { $term }: { $text } (committed)
#     [synced] entry { $index }, term { $term }: { $text } (not yet committed)
#    *[unsynced] entry { $index }, term { $term }: { $text } (not yet on disk)
# }
entry-hint = { $state ->
    [committed] entrée { $index }, mandat { $term } : { $text } (validée)
    [synced] entrée { $index }, mandat { $term } : { $text } (pas encore validée)
   *[unsynced] entrée { $index }, mandat { $term } : { $text } (pas encore sur disque)
}

# doomed-entry-hint = { $state ->
#     [committed] entry { $index }, term { $term }: { $text } (committed, about to be overwritten)
#     [synced] entry { $index }, term { $term }: { $text } (not yet committed, about to be overwritten)
#    *[unsynced] entry { $index }, term { $term }: { $text } (not yet on disk, about to be overwritten)
# }
doomed-entry-hint = { $state ->
    [committed] entrée { $index }, mandat { $term } : { $text } (validée, bientôt écrasée)
    [synced] entrée { $index }, mandat { $term } : { $text } (pas encore validée, bientôt écrasée)
   *[unsynced] entrée { $index }, mandat { $term } : { $text } (pas encore sur disque, bientôt écrasée)
}

# first-of-term = (no-op)
first-of-term = (no-op)

# lease-grant = lease { $seconds } s
lease-grant = bail { $seconds } s

# alarm = alarm
alarm = alarme

# members = members
members = membres

# address = address
address = adresse

# catalogs = Catalogs
catalogs = Catalogues

# catalogs-note = number = revision on that node · – = not yet applied · ✕ = deleted
catalogs-note = nombre = révision sur ce nœud · – = pas encore appliquée · ✕ = supprimée

# contents = Data on each node
contents = Données de chaque nœud

# no-keys = No keys yet. Try this in the console:
no-keys = Il n’y a pas encore de clé. Essayez dans la console :

# first-keys = first { GROUPED($count) } keys
first-keys = { GROUPED($count) } premières clés

# key = key
key = clé

# value = value
value = valeur

# revision = revision { $revision }
revision = révision { $revision }

# missing = –
missing = –

# missing-hint = not yet applied on this node
missing-hint = pas encore appliquée sur ce nœud

# deleted = ✕
deleted = ✕

# deleted-hint = deleted on this node
deleted-hint = supprimée sur ce nœud

# older-value-hint = This node still has the older value “{ $value }” from revision { $revision }
older-value-hint = Ce nœud a encore l’ancienne valeur « { $value } », de la révision { $revision }

# lease-hint = will be deleted when lease { $lease } expires
lease-hint = sera supprimée à l’expiration du bail { $lease }

# standard-error = Standard error
standard-error = Sortie d’erreur

# hide-lines = hide lines containing…
hide-lines = masquer les lignes avec…

# all-hidden = The filter hides every line near this moment.
all-hidden = Le filtre masque toutes les lignes proches de ce moment.

# nothing-printed = Your program has printed nothing here recently, not counting reports of its state.
nothing-printed = Votre programme n’a rien écrit ici récemment, hormis d’éventuels rapports d’état.

# printed-times = ×{ GROUPED($count) }
printed-times = ×{ GROUPED($count) }

# printed-times-hint = printed several times in a row, most recently at the time shown
printed-times-hint = affichée plusieurs fois de suite, la dernière à l’instant indiqué

# drawer = Console and tools
drawer = Console et outils

# story = Story
story = Récit

# lesson = Lesson
lesson = Leçon

# task = Task
task = Exercice

# story-about = See what your commands do.
story-about = Voyez l’effet de vos commandes.

# lab-about = Add nodes, split the network or slow it down.
lab-about = Ajoutez des nœuds, coupez ou freinez le réseau.

# events-about = See what has happened, and go to any moment.
events-about = Revoyez les faits et allez à l’instant voulu.

# details-about = Inspect the data and the checked guarantees.
details-about = Examinez données et garanties vérifiées.

# welcome = { $nodes ->
#     [one] This computer runs { $system }, and holds a catalog of which book is on which shelf.
#    *[other] These { SPELL($nodes) } computers run { $system }, and each keeps a copy of a catalog that says which book is on which shelf.
# }
welcome = { $nodes ->
    [one] Cet ordinateur exécute { $system } et tient un catalogue qui dit quel livre est sur quelle étagère.
   *[other] Ces { SPELL($nodes) } ordinateurs exécutent { $system }, et chacun a une copie d’un catalogue qui dit quel livre est sur quelle étagère.
}

# welcome-paper = { $nodes ->
#     [one] This computer holds a catalog of which book is on which shelf.
#    *[other] These { SPELL($nodes) } computers each keep a copy of a catalog that says which book is on which shelf.
# }
welcome-paper = { $nodes ->
    [one] Cet ordinateur tient un catalogue qui dit quel livre est sur quelle étagère.
   *[other] Ces { SPELL($nodes) } ordinateurs ont chacun une copie d’un catalogue qui dit quel livre est sur quelle étagère.
}

# welcome-raft = They keep the copies alike with Raft, a set of rules by which they elect a leader and follow its changes.
welcome-raft = Les copies restent identiques grâce à Raft, des règles pour élire un leader et suivre ses modifications.

# welcome-zab = They keep the copies alike with Zab, a set of rules by which they elect a leader and follow its changes.
welcome-zab = Les copies restent identiques grâce à Zab, des règles pour élire un leader et suivre ses modifications.

# welcome-redis = One of them, the primary, makes each change and passes it on to the others afterwards.
welcome-redis = L’un d’eux, le primaire, fait chaque modification, puis la transmet aux autres.

# welcome-one = It has the only copy, so nothing can take over if it fails.
welcome-one = Lui seul détient les données, donc rien ne peut prendre le relais s’il tombe.

# welcome-title = One catalog, many copies
welcome-title = Un catalogue, des copies

# welcome-briefly = etcd copies a catalog of books to each computer. Raft keeps these copies alike.
welcome-briefly = etcd copie un catalogue de livres sur chaque machine. Raft garde ces copies identiques.

# welcome-program = Each server runs your program on a simulated network.
welcome-program = Chaque serveur exécute votre programme sur un réseau simulé.
