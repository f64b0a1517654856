# new-here = New here?
new-here = Vous débutez ?

# go-on = Pick up where you left off
go-on = Reprendre où vous en étiez

# up-next = Up next
up-next = À suivre

# all-done = You have completed the course
all-done = Vous avez terminé le cours

# begin = Start
begin = Commencer

# resume = Continue
resume = Continuer

# place = step { $step } of { $steps }
place = étape { $step } sur { $steps }

# minutes = { $count } min
minutes = { $count } min

# again = { $count ->
#     [one] Review 1 question
#    *[other] Review { $count } questions
# }
again = { $count ->
    [one] Réviser 1 question
   *[other] Réviser { $count } questions
}

# test = Quiz on your lessons
test = Quiz sur vos leçons

# writes = Writes
writes = Écritures

# elections = Elections
elections = Élections

# failures = When nodes fail
failures = Pannes

# figures = The paper's figures
figures = Les figures de l’article

# clients = Clients and reads
clients = Côté client

# operations = Running a cluster
operations = Exploitation

# systems = Other systems
systems = Autres systèmes

# systems-note = See how Redis, ZooKeeper and Consul handle the same faults, both side by side with etcd and on their own.
systems-note = Voyez comment Redis, ZooKeeper et Consul réagissent aux mêmes incidents, à côté d’etcd ou chacun séparément.

# rules = Break a rule
rules = Violer une règle

# rules-note = Each of these rules protects a guarantee of Raft or etcd. Break one and see what goes wrong.
rules-note = Chacune de ces règles protège une garantie de Raft ou d’etcd. Enfreignez-en une et voyez ce qui tourne mal.

# share-done = { $done } of { $all } done
share-done = Fait : { $done } sur { $all }

# lesson-count = { $count ->
#     [one] 1 lesson
#    *[other] { $count } lessons
# }
lesson-count = { $count ->
    [1] 1 leçon
   *[other] { $count } leçons
}

# task-count = { $count ->
#     [one] 1 task
#    *[other] { $count } tasks
# }
task-count = { $count ->
    [1] 1 exercice
   *[other] { $count } exercices
}

# task = task
task = exercice

# done = done
done = fait

# next-lesson = Next lesson
next-lesson = Leçon suivante

# next-task = Next task
next-task = Exercice suivant

# to-path = Back to course
to-path = Retour au cours

# progress = Progress
progress = Progression

# progress-note = To continue on another device, save your progress as a file and load it there. It is added to what you have done on that device.
progress-note = Pour continuer sur un autre appareil, enregistrez votre progression dans un fichier et chargez-le sur celui-ci. Elle s’ajoute à ce que vous y avez déjà fait.

# save-progress = Save progress
save-progress = Enregistrer la progression

# load-progress = Load progress
load-progress = Charger la progression

# not-stored = This browser cannot store your progress, because its storage is full or blocked. Save it as a file before you close the page.
not-stored = Ce navigateur ne peut pas conserver votre progression, car son stockage est plein ou bloqué. Enregistrez-la dans un fichier avant de fermer la page.

# progress-loaded = The progress in the file has been added to yours.
progress-loaded = La progression du fichier a été ajoutée à la vôtre.

# bad-progress = The progress in this file cannot be loaded: { $reason }.
bad-progress = Impossible de charger la progression de ce fichier : { $reason }.

# start-here = New to this? Start here
start-here = Débuter pas à pas

# resume-course = Continue the course
resume-course = Reprendre le cours

# headline = Learn Raft, one idea at a time
headline = Apprendre Raft, une idée à la fois

# writes-terms = Log replication, catching up, snapshot
writes-terms = Réplication, rattrapage, snapshot

# elections-terms = Quorum, term, heartbeat, split vote, PreVote
elections-terms = Quorum, mandat, heartbeat, partage des voix, PreVote

# failures-terms = Failover, network partition, split brain, data loss
failures-terms = Basculement, partition réseau, split brain, perte de données

# figures-terms = Safety, joint consensus, log compaction
figures-terms = Sûreté, consensus conjoint, compactage

# clients-terms = Linearizability, retry, watch, lease, lock
clients-terms = Linéarisabilité, nouvel essai, watch, bail, verrou

# operations-terms = Membership, latency, quorum loss, backup
operations-terms = Membres, latence, perte du quorum, sauvegarde

# introduction = Read “Raft in ten minutes”
introduction = Lire « Raft en dix minutes » (en anglais)

# basics = The whole idea
basics = L’idée générale

# basics-terms = Copies, elections, writes, reads and crashes, in about 25 minutes
basics-terms = Copies, élections, écritures, lectures et pannes, en 25 min environ

# etcd-basics = Read “etcd for beginners”
etcd-basics = Lire « etcd pour débutants » (en anglais)
