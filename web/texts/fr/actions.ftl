# crash = { $node } loses power.
crash = { $node } subit une coupure de courant.

# restart = { $node } restarts.
restart = { $node } redémarre.

# pause = { $node } is paused, so its messages and clients must wait.
pause = { $node } est en pause : ses messages et ses clients doivent attendre.

# resume = { $node } resumes.
resume = { $node } reprend.

# campaign = { $node } is asked to start an election.
campaign = { $node } est invité à lancer une élection.

# election-timeout = For this term, { $node }'s election timeout is set to { $heartbeats } ticks.
election-timeout = Pour ce mandat, le délai d’élection de { $node } est fixé à { $heartbeats } ticks.

# transfer-leader = { $node } is asked to transfer leadership to { $to }.
transfer-leader = { $node } est invité à passer la main à { $to }.

# options = { $node } will use the new settings the next time it starts.
options = { $node } utilisera les nouveaux réglages à son prochain démarrage.

# join = { $node } starts with an empty disk and waits for the leader to contact it.
join = { $node } démarre avec un disque vide et attend que le leader le contacte.

# restore = { $node }'s disk is restored from a snapshot to form a new cluster of { $members }.
restore = Le disque de { $node } est restauré depuis un snapshot pour former un nouveau cluster composé de { $members }.

# force-new-cluster = { $node } is forced to form a new cluster of its own, and keeps the committed data on its disk.
force-new-cluster = { $node } est forcé de former seul un nouveau cluster, et conserve les données validées de son disque.

# new-cluster = { $node } is given an empty data directory to form a new cluster of { $members }.
new-cluster = { $node } reçoit un répertoire de données vide pour former un nouveau cluster composé de { $members }.

# reconfigure = { $node } is asked to propose a new configuration (voters: { $voters }).
reconfigure = { $node } est invité à proposer une nouvelle configuration (votants : { $voters }).

# reconfigure-with-learners = { $node } is asked to propose a new configuration (voters: { $voters }; learners: { $learners }).
reconfigure-with-learners = { $node } est invité à proposer une nouvelle configuration (votants : { $voters } ; apprenants : { $learners }).

# disk-sync = { $node } now takes { $time } to sync its disk.
disk-sync = { $node } met désormais { $time } à synchroniser son disque.

# disk-full = { $node }'s disk is full, so the node will stop the next time it has to write.
disk-full = Le disque de { $node } est plein : le nœud s’arrêtera dès qu’il devra écrire.

# disk-free = { $node } has free disk space again.
disk-free = { $node } a de nouveau de l’espace disque.

# disk-lies = { $node }'s disk now reports syncs before they finish, so a crash can lose data.
disk-lies = Le disque de { $node } confirme désormais les synchronisations avant leur fin, si bien qu’une panne peut faire perdre des données.

# disk-is-honest = { $node }'s disk now reports syncs correctly.
disk-is-honest = Le disque de { $node } confirme désormais correctement les synchronisations.

# wipe = { $node }'s disk has been erased.
wipe = Le disque de { $node } a été effacé.

# clock-correct = { $node }'s clock now runs at the correct speed.
clock-correct = L’horloge de { $node } tourne désormais à la bonne vitesse.

# clock-fast = { $node }'s clock now runs { $share } too fast, so its timeouts expire early.
clock-fast = L’horloge de { $node } est désormais trop rapide de { $share }, donc ses délais expirent trop tôt.

# clock-slow = { $node }'s clock now runs { $share } too slow, so its timeouts expire late.
clock-slow = L’horloge de { $node } est désormais trop lente de { $share }, donc ses délais expirent trop tard.

# clock-jump = { $node }'s clock jumps forward by { $time }.
clock-jump = L’horloge de { $node } avance d’un coup de { $time }.

# link-cut = The link from { $from } to { $to } is cut.
link-cut = Le lien de { $from } vers { $to } est coupé.

# link-healed = The link from { $from } to { $to } is restored.
link-healed = Le lien de { $from } vers { $to } est rétabli.

# latency = { $shape ->
#     [bell] Messages from { $from } to { $to } now take { $time }, usually near the middle of that range.
#     [long-tail] Messages from { $from } to { $to } now take { $time }, usually near the minimum.
#    *[even] Messages from { $from } to { $to } now take { $time }.
# }
latency = { $shape ->
    [bell] Les messages de { $from } à { $to } mettent désormais { $time }, le plus souvent vers le milieu de cette plage.
    [long-tail] Les messages de { $from } à { $to } mettent désormais { $time }, le plus souvent près du minimum.
   *[even] Les messages de { $from } à { $to } mettent désormais { $time }.
}

# no-loss = On the link from { $from } to { $to }, no messages are lost at random.
no-loss = Sur le lien de { $from } vers { $to }, aucun message n’est perdu au hasard.

# loss = On the link from { $from } to { $to }, { $share } of messages are lost.
loss = Sur le lien de { $from } vers { $to }, { $share } des messages sont perdus.

# no-duplicates = On the link from { $from } to { $to }, no messages are duplicated at random.
no-duplicates = Sur le lien de { $from } vers { $to }, aucun message n’est dupliqué au hasard.

# duplicates = On the link from { $from } to { $to }, { $share } of messages are duplicated.
duplicates = Sur le lien de { $from } vers { $to }, { $share } des messages sont dupliqués.

# no-reordering = On the link from { $from } to { $to }, no messages are reordered at random.
no-reordering = Sur le lien de { $from } vers { $to }, aucun message n’est réordonné au hasard.

# reordering = On the link from { $from } to { $to }, { $share } of messages are reordered.
reordering = Sur le lien de { $from } vers { $to }, { $share } des messages sont réordonnés.

# unlimited-bandwidth = The link from { $from } to { $to } has unlimited bandwidth.
unlimited-bandwidth = Le lien de { $from } vers { $to } a un débit illimité.

# bandwidth = The link from { $from } to { $to } is limited to { $kilobytes } kB/s.
bandwidth = Le lien de { $from } vers { $to } est limité à { $kilobytes } ko/s.

# span = { $min } to { $max }
span = { $min } à { $max }

# isolated = No node can reach any other.
isolated = Aucun nœud ne peut en joindre un autre.

# one-side = Only { $nodes } can reach each other.
one-side = Seuls { $nodes } peuvent communiquer.

# split = The network is partitioned: { $sides }.
split = Le réseau est partitionné : { $sides }.

# no-node = no nodes
no-node = aucun nœud

# heal = The network has healed.
heal = Le réseau est rétabli.

# deliver = A message is delivered immediately.
deliver = Un message est livré immédiatement.

# drop = A message is dropped.
drop = Un message est supprimé.

# duplicate = A message is duplicated, and both copies arrive together.
duplicate = Un message est dupliqué, et les deux copies arrivent ensemble.

# delay = A message is delayed by { $time }.
delay = Un message est retardé de { $time }.

# hold = A message is held until it is released.
hold = Un message est retenu jusqu’à sa libération.

# release = A message is released and delivered.
release = Un message est libéré, puis livré.

# request = A client sends a request to { $node }.
request = Un client envoie une requête à { $node }.

# cancel-request = A client abandons request { $request }.
cancel-request = Un client abandonne la requête { $request }.

# open-stream = A client opens a stream to { $node }.
open-stream = Un client ouvre un flux vers { $node }.

# send-on-stream = A client sends a request on stream { $stream }.
send-on-stream = Un client envoie une requête sur le flux { $stream }.

# close-stream = A client closes stream { $stream }.
close-stream = Un client ferme le flux { $stream }.

# workload = { $clients ->
#     [0] The simulated clients stop.
#     [one] One simulated client starts.
#    *[other] { $clients } simulated clients start.
# }
workload = { $clients ->
    [0] Les clients simulés s’arrêtent.
    [1] Un client simulé démarre.
   *[other] { $clients } clients simulés démarrent.
}

# start-program = A client starts on { $node }: { $command }.
start-program = Un client démarre sur { $node } : { $command }.

# program = Client { $program } receives input.
program = Le client { $program } reçoit une saisie.

# output = { $node } prints { $line }
output = { $node } affiche { $line }
