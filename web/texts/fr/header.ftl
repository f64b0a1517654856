# name = Glassraft
name = Glassraft

# to-panel = Skip to the panel
to-panel = Aller au panneau

# step = step { $step } of { $steps }
step = étape { $step } sur { $steps }

# real-cluster = A real etcd cluster, polled once a second
real-cluster = Un vrai cluster etcd, interrogé chaque seconde

# saved-run = Saved run: your changes stay in this tab
saved-run = Exécution enregistrée : vos actions restent dans cet onglet

# catching-up = Replaying the run so far…
catching-up = L’exécution est rejouée…

# live-cluster = Live cluster: your actions affect it directly
live-cluster = Cluster en direct : vos actions le modifient

# kubernetes-cluster = Kubernetes is using this cluster, and your actions affect it directly
kubernetes-cluster = Kubernetes utilise ce cluster, et vos actions le modifient

# watched-cluster = Live cluster, view only: your changes stay in this tab
watched-cluster = En direct, lecture seule : vos actions restent dans cet onglet

# program = { $nodes ->
#     [one] { $program }, running as a local process
#    *[other] { $program }, running as { $nodes } local processes
# }
program = { $nodes ->
    [one] { $program }, dans un processus local
   *[other] { $program }, dans { $nodes } processus locaux
}

# back-to-saved-run = Back to saved run
back-to-saved-run = Retour à l’original

# back-to-live-cluster = Back to live cluster
back-to-live-cluster = Retour au direct

# present = Present
present = Projeter

# present-hint = Show only the cluster view, with large text
present-hint = N’afficher que la vue du cluster, en gros caractères

# stop-presenting = Stop presenting (X)
stop-presenting = Ne plus projeter (X)

# share = Share
share = Partager

# share-hint = Share this run as a link, image, video, handout or file
share-hint = Partager cette exécution : lien, image, vidéo, polycopié ou fichier

# help = Shortcuts and legend
help = Raccourcis et légende

# run = { $nodes ->
#     [one] { $system }, 1 node
#    *[other] { $system }, { $nodes } nodes
# }
run = { $nodes ->
    [one] { $system }, { $nodes } nœud
   *[other] { $system }, { $nodes } nœuds
}

# nodes = Nodes
nodes = Nœuds

# seed = Seed
seed = Graine

# seed-hint = The same seed, settings and actions always produce the same run. Type a seed and press Enter.
seed-hint = La même graine, les mêmes réglages et les mêmes actions donnent toujours la même exécution. Tapez une graine, puis Entrée.

# new-run = New run
new-run = Repartir à zéro

# new-run-hint = Start over with the default settings and a new seed
new-run-hint = Repartir avec les réglages par défaut et une nouvelle graine

# restart = Restart run
restart = Recommencer

# restart-hint = Restart this run with the same settings, but without your actions
restart-hint = Recommencer cette exécution avec les mêmes réglages, mais sans vos actions

# run-before = Previous run
run-before = Exécution d’avant

# example = Example run
example = Exemple d’exécution

# run-before-hint = Bring back the run that was open before you started a new one, with all its branches
run-before-hint = Retrouver l’exécution précédente, avec toutes ses branches

# voice = Wording
voice = Vocabulaire

# technical-voice = Raft's terms
technical-voice = Termes de Raft

# library-voice = Library story
library-voice = Bibliothèque

# theme = Theme
theme = Thème

# auto-theme = Auto
auto-theme = Auto

# light-theme = Light
light-theme = Clair

# dark-theme = Dark
dark-theme = Sombre

# language = Language
language = Langue

# page-title = Glassraft: watch Raft at work
page-title = Glassraft : voir Raft à l’œuvre

# cluster = Cluster
cluster = Cluster

# learn = Learn
learn = Apprendre

# exam = Exam practice
exam = Révisions

# teach = Teach
teach = Enseigner

# menu = Menu
menu = Menu

# add-node = Add a node to this cluster
add-node = Ajouter un nœud à ce cluster
