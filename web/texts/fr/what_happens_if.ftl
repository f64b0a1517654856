# title = What happens if …
title = Que se passe-t-il si…

# more = More questions and faults
more = Autres questions et pannes

# crashes = Crashes
crashes = Pannes

# network = Network and elections
network = Réseau et élections

# clients = Clients and members
clients = Clients et membres

# restart = every crashed node restarts?
restart = chaque nœud en panne redémarre ?

# resume = every paused node resumes?
resume = chaque nœud en pause reprend ?

# heal = the network heals?
heal = le réseau est rétabli ?

# usual-timing = timeouts, delay and loss return to normal?
usual-timing = les délais, la latence et les pertes redeviennent normaux ?

# crash-mid-write = the leader crashes during a write?
crash-mid-write = le leader tombe au milieu d’une écriture ?

# both-sides = both sides of a partition get a write?
both-sides = le réseau se scinde et que chaque côté reçoit une écriture ?

# split-vote = two followers time out at once?
split-vote = les délais de deux suiveurs expirent ensemble après une panne ?

# missed-writes = a follower misses 30 writes?
missed-writes = un suiveur manque 30 écritures ?

# crash-unsent = the leader crashes, and its last entry reaches no follower?
crash-unsent = le leader tombe et que sa dernière entrée n’atteint aucun suiveur ?

# crash-at-majority = the leader crashes just as a majority has stored a write?
crash-at-majority = le leader tombe dès qu’une majorité a stocké une écriture ?

# crash-after-ok = the leader crashes right after its OK?
crash-after-ok = le leader tombe juste après son OK ?

# primary-after-ok = the primary crashes right after its OK?
primary-after-ok = le primaire tombe juste après son OK ?

# majority-crashes = a majority crashes, and a client writes?
majority-crashes = une majorité tombe et qu’un client écrit ?

# all-restart = all nodes restart at once?
all-restart = tous les nœuds redémarrent ensemble ?

# slow-leader = the leader is just slow?
slow-leader = le leader est simplement lent ?

# slow-primary = the primary is just slow?
slow-primary = le primaire est simplement lent ?

# snapshot = a follower needs entries that the leader has discarded?
snapshot = un suiveur a besoin d’entrées que le leader a supprimées ?

# read = a client reads a value?
read = un client lit une valeur ?

# stale-read = a client reads an isolated node's own copy?
stale-read = un client lit la copie locale d’un nœud isolé ?

# follower-write = a client writes to a follower?
follower-write = un client écrit sur un suiveur ?

# several-keys = a client writes x and y, and then deletes x?
several-keys = un client écrit x et y, puis supprime x ?

# cut-leader-link = the link between the leader and a follower is cut?
cut-leader-link = le lien entre le leader et un suiveur est coupé ?

# cut-follower-link = the link between two followers is cut?
cut-follower-link = le lien entre deux suiveurs est coupé ?

# slow-network = the network becomes very slow?
slow-network = le réseau devient très lent ?

# equal-timeouts = the leader crashes, and all timeouts are equal?
equal-timeouts = le leader tombe et que tous les délais sont égaux ?

# short-timeouts = the election timeouts are very short?
short-timeouts = les délais d’élection sont très courts ?

# add-node = a node joins the cluster?
add-node = un nœud rejoint le cluster ?

# remove-leader = the leader is removed from the cluster?
remove-leader = le leader est retiré du cluster ?

# waited = etcd changes its members only after they have been connected for 5 s, so the run has advanced by { $time }.
waited = etcd ne change ses membres qu’après 5 s de connexion, si bien que l’exécution a avancé de { $time }.

# restarted = The other nodes now keep only a few entries in their logs. They were restarted first, because etcd reads its settings only when it starts.
restarted = Les autres nœuds ne gardent plus que quelques entrées. Ils ont d’abord été redémarrés, car etcd ne lit ses réglages qu’au démarrage.

# removed-first = This run has a fixed number of nodes, so the node that joins was removed from the cluster first.
removed-first = Cette exécution a un nombre fixe de nœuds, si bien que le nœud qui arrive a d’abord été retiré du cluster.

# replaced = Your action replaces the rest of the question. Undo brings it back.
replaced = Cette action remplace la suite de la question. Annuler la rétablit.

# unfit = This question no longer fits the state of the cluster.
unfit = Cette question ne correspond plus à l’état du cluster.

# no-leader = This needs a leader that a majority follows, but the cluster has none.
no-leader = Il faut un leader suivi par une majorité, mais le cluster n’en a pas.

# too-few = etcd refuses this change, because it needs { $needed } connected voters to keep a majority, and has only { $connected }. Restart a node or heal the network first.
too-few = etcd refuse ce changement, car il lui faut { $needed } votants connectés pour garder une majorité et il n’en a que { $connected }. Redémarrez d’abord un nœud ou rétablissez le réseau.

# last-voter = The cluster's only voter cannot be removed.
last-voter = Le seul votant du cluster ne peut pas être retiré.

# refused = This does not work in the current state of the cluster: { $reason }
refused = Cela ne fonctionne pas dans l’état actuel du cluster : { $reason }

# new-size = Start a new cluster with this many nodes:
new-size = Démarrer un nouveau cluster avec ce nombre de nœuds :

# more-faults = Other faults and timing
more-faults = Autres pannes et délais

# primary-mid-write = the primary crashes during a write?
primary-mid-write = le primaire tombe en panne au milieu d’une écriture ?

# links-lost = The primary loses its links as it crashes. Had a copy got through, the write could have survived.
links-lost = Le primaire perd ses liens en tombant. Si une copie était passée, l’écriture aurait pu survivre.

# ask-of = Ask the same of
ask-of = Poser la même question à
