# title = Change a rule
title = Modifier une règle

# offered = Ways to get it wrong
offered = Erreurs possibles

# clients = Clients
clients = Clients

# duplicates = Execute a client's request only once, even if the log has it twice.
duplicates = N’exécuter la requête d’un client qu’une fois, même si elle figure deux fois dans le journal.

# reads = Put reads through the log, like writes.
reads = Faire passer les lectures par le journal, comme les écritures.

# restore = Restore the rule
restore = Rétablir la règle

# verdict = { $harm ->
#     [safety] This change *can violate* { $property }.
#     [progress] This change *can stop all progress*.
#     [time] This change *only costs time*.
#    *[none] This change *did no harm* in any run that we tried.
# }
verdict = { $harm ->
    [safety] Cette modification *peut violer* la propriété { $property }.
    [progress] Cette modification *peut bloquer toute progression*.
    [time] Cette modification *ne coûte que du temps*.
   *[none] Cette modification *n’a causé aucun dommage* dans les exécutions que nous avons essayées.
}

# size = The shortest run that we found has { SPELL($nodes) } { $nodes ->
#     [one] node
#    *[other] nodes
# } and { SPELL($steps) } { $steps ->
#     [one] step.
#    *[other] steps.
# }
size = La plus courte exécution que nous ayons trouvée compte { $nodes ->
    [one] un nœud
   *[other] { SPELL($nodes) } nœuds
} et { $steps ->
    [one] une étape.
   *[other] { SPELL($steps) } étapes.
}

# with-change = With your rule, at step { $step }
with-change = Avec votre règle, à l’étape { $step }

# with-rule = With Raft's rule
with-rule = Avec la règle de Raft

# violated = In the end, { $property } is violated.
violated = À la fin, la propriété { $property } est violée.

# not-violated = No property is violated.
not-violated = Aucune propriété n’est violée.

# written = The write succeeds after { $time }.
written = L’écriture réussit au bout de { $time }.

# not-written = No write has succeeded after { $time }.
not-written = Aucune écriture n’a réussi au bout de { $time }.

# find = Let me find it myself
find = Chercher par moi-même

# ask = Ask the class first
ask = Interroger d’abord la classe

# play-etcd = Play it on etcd
play-etcd = Jouer sur etcd

# switch-on = Use it in this cluster
switch-on = Utiliser dans ce cluster

# start = Start a cluster with it
start = Démarrer un cluster ainsi

# to-table = Use it with a table
to-table = Utiliser avec un tableau

# back = Back to the rule
back = Retour à la règle

# in-table = The cluster will run modified Raft ({ $names }), but the answers are those for correct Raft.
in-table = Le cluster exécutera un Raft modifié ({ $names }), mais les réponses valent pour le Raft correct.

# set = { $is-on ->
#     [yes] From now on, the nodes run with the change { $name }.
#    *[no] From now on, the nodes run without the change { $name }.
# }
set = { $is-on ->
    [yes] Désormais, les nœuds fonctionnent avec la modification { $name }.
   *[no] Désormais, les nœuds fonctionnent sans la modification { $name }.
}

# leads = { $node } leads term { $term }.
leads = { $node } est leader du mandat { $term }.

# stands = { $node } is a candidate in term { $term }.
stands = { $node } est candidat au mandat { $term }.

# loses = { $node } stands in term { $term }, but learns of term { $later }.
loses = { $node } se présente au mandat { $term }, mais découvre le mandat { $later }.

# votes = { $node } gives { $candidate } its vote in term { $term }.
votes = { $node } vote pour { $candidate } au mandat { $term }.

# knows = { $node } has committed { $entries }.
knows = { $node } a validé { $entries }.

# sends = { $is-empty ->
#     [yes] { $node } sends a heartbeat to { $to }.
#    *[no] { $node } sends AppendEntries to { $to }.
# }
sends = { $is-empty ->
    [yes] { $node } envoie un heartbeat à { $to }.
   *[no] { $node } envoie un AppendEntries à { $to }.
}

# answers = { $accepts ->
#     [yes] { $node } accepts { $from }'s AppendEntries.
#    *[no] { $node } rejects { $from }'s AppendEntries.
# }
answers = { $accepts ->
    [yes] { $node } accepte l’AppendEntries de { $from }.
   *[no] { $node } rejette l’AppendEntries de { $from }.
}

# ignores = { $node } ignores the message from { $from }.
ignores = { $node } ignore le message de { $from }.

# writes = { $node } writes { $entries }.
writes = { $node } écrit { $entries }.

# deletes = { $node } loses { $entries }.
deletes = { $node } perd { $entries }.

# commits = { $node } commits { $entries }.
commits = { $node } valide { $entries }.

# forgets = { $node } forgets its vote.
forgets = { $node } oublie son vote.

# resets = { $node } restarts its election timer.
resets = { $node } relance son minuteur d’élection.

# halts = { $node } halts because its log would have a gap, or is too short for its commitIndex or a nextIndex.
halts = { $node } s’arrête, car son journal aurait un trou ou est trop court pour son commitIndex ou un nextIndex.

# restarts = { $node } crashes and restarts.
restarts = { $node } tombe en panne et redémarre.

# requests = A client sends { $command }.
requests = Un client envoie { $command }.

# responds = The client receives { $response }.
responds = Le client reçoit { $response }.

# let-run = The nodes now run by themselves, and a client tries to write.
let-run = Les nœuds agissent maintenant d’eux-mêmes, et un client tente d’écrire.

# question = What is the worst that this change can do?
question = Au pire, que peut provoquer cette modification ?

# choice = { $harm ->
#     [safety] It can violate a safety property
#     [progress] It can bring all progress to a halt
#     [time] It can make the cluster slower
#    *[none] It makes no real difference
# }
choice = { $harm ->
    [safety] Elle peut violer une propriété de sûreté
    [progress] Elle peut bloquer entièrement le cluster
    [time] Elle peut rendre le cluster plus lent
   *[none] Elle ne change pas grand-chose
}

# task-safety = Find a run that violates a property. The nodes act only when you tell them to, with `stand`, `propose` and `replicate`.
task-safety = Trouvez une exécution qui viole une propriété. Les nœuds n’agissent que sur votre ordre, avec `stand`, `propose` et `replicate`.

# task-progress = Get the cluster stuck, and show it with `put a 1`.
task-progress = Bloquez le cluster, puis montrez-le avec `put a 1`.

# goal-safety = A property is violated
goal-safety = Une propriété est violée

# goal-progress = A write fails despite a majority
goal-progress = Une écriture échoue malgré une majorité

# hint = Try { $lines }.
hint = Essayez { $lines }.

# two-leaders = Two nodes have led the same term.
two-leaders = Deux nœuds ont été leaders du même mandat.

# lacks-entry = A leader lacks a committed entry, so that write can be lost.
lacks-entry = Il manque à un leader une entrée validée, donc cette écriture peut être perdue.

# logs-differ = Two logs have an entry with the same index and term, but are not identical up to there.
logs-differ = Deux journaux ont une entrée de même index et de même mandat, sans être identiques jusque-là.

# states-differ = Two nodes have applied different commands at the same index.
states-differ = Deux nœuds ont appliqué des commandes différentes au même index.

# wrong-response = A client has received a response that a single computer would never have given.
wrong-response = Un client a reçu une réponse qu’un seul ordinateur n’aurait jamais donnée.

# has-voted = { $node } has voted for { $candidate } in term { $term }.
has-voted = { $node } a voté pour { $candidate } au mandat { $term }.

# retries = No response comes in time, so the client sends the same request again.
retries = La réponse tarde, donc le client renvoie la même requête.

# delayed = The message from { $from } to { $to } is delayed.
delayed = Le message de { $from } à { $to } est retardé.

# arrives = { $from }'s delayed message from term { $term } reaches { $to }.
arrives = Le message retardé de { $from }, du mandat { $term }, parvient à { $to }.

# overwrites = { $node } overwrites its entry { $index } from term { $term }.
overwrites = { $node } écrase son entrée { $index } du mandat { $term }.

# voted-twice = { $node } has now voted twice in term { $term }, first for { $first } and then for { $second }.
voted-twice = { $node } a maintenant voté deux fois au mandat { $term }, pour { $first } puis pour { $second }.

# cause = The cause is the changed rule: “{ $rule }”
cause = La cause est la règle modifiée : « { $rule } »

# demands = That property says: “{ $statement }”
demands = Cette propriété dit : « { $statement } »

# repaired = The leader thus repairs the log: { $overwrite }
repaired = Le leader répare ainsi le journal : { $overwrite }

# instructive = The ten most instructive mistakes
instructive = Les dix erreurs les plus instructives

# only-reported = Show only mistakes that real projects have made
only-reported = N’afficher que les erreurs de projets réels

# reported = Reports of this mistake:
reported = Signalements de cette erreur :

# sends-snapshot = { $node } sends its snapshot to { $to }.
sends-snapshot = { $node } envoie son snapshot à { $to }.

# saves = { $node } saves a snapshot through index { $index }.
saves = { $node } enregistre un snapshot jusqu’à l’index { $index }.

# interrupted = { $node } crashes between the two writes of a snapshot.
interrupted = { $node } tombe en panne entre les deux écritures d’un snapshot.

# task-commands = You will also need { $commands }.
task-commands = Il faudra aussi { $commands }.

# answers-query = { $node } answers a read-only query.
answers-query = { $node } répond à une lecture.

# steps-down = { $node } steps down.
steps-down = { $node } se démet.

# vote-changed = A node has voted for two candidates in one term.
vote-changed = Un nœud a voté pour deux candidats dans un même mandat.

# refused = The node refuses { $command }.
refused = Le nœud refuse { $command }.
