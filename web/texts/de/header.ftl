# name = Glassraft
name = Glassraft

# to-panel = Skip to the panel
to-panel = Zum Seitenbereich springen

# step = step { $step } of { $steps }
step = Schritt { $step }/{ $steps }

# real-cluster = A real etcd cluster, polled once a second
real-cluster = Ein echter etcd-Cluster, jede Sekunde abgefragt

# saved-run = Saved run: your changes stay in this tab
saved-run = Gespeicherter Lauf: Änderungen bleiben in diesem Tab

# catching-up = Replaying the run so far…
catching-up = Der Lauf wird nachgespielt …

# live-cluster = Live cluster: your actions affect it directly
live-cluster = Live-Cluster: Deine Aktionen wirken direkt

# kubernetes-cluster = Kubernetes is using this cluster, and your actions affect it directly
kubernetes-cluster = Kubernetes nutzt diesen Cluster, und deine Aktionen wirken direkt

# watched-cluster = Live cluster, view only: your changes stay in this tab
watched-cluster = Live-Cluster, nur Ansicht: Änderungen bleiben in diesem Tab

# program = { $nodes ->
#     [one] { $program }, running as a local process
#    *[other] { $program }, running as { $nodes } local processes
# }
program = { $nodes ->
    [one] { $program }, als lokaler Prozess
   *[other] { $program }, als { $nodes } lokale Prozesse
}

# back-to-saved-run = Back to saved run
back-to-saved-run = Zum gespeicherten Lauf

# back-to-live-cluster = Back to live cluster
back-to-live-cluster = Zurück zum Live-Cluster

# present = Present
present = Vortrag

# present-hint = Show only the cluster view, with large text
present-hint = Nur die Clusteransicht zeigen, mit großer Schrift

# stop-presenting = Stop presenting (X)
stop-presenting = Vortrag beenden (X)

# share = Share
share = Teilen

# share-hint = Share this run as a link, image, video, handout or file
share-hint = Diesen Lauf als Link, Bild, Video, Handout oder Datei teilen

# help = Shortcuts and legend
help = Tasten und Legende

# run = { $nodes ->
#     [one] { $system }, 1 node
#    *[other] { $system }, { $nodes } nodes
# }
run = { $system }, { $nodes } Knoten

# nodes = Nodes
nodes = Knoten

# seed = Seed
seed = Seed

# seed-hint = The same seed, settings and actions always produce the same run. Type a seed and press Enter.
seed-hint = Mit demselben Seed, denselben Einstellungen und Aktionen entsteht immer derselbe Lauf. Gib einen Seed ein und drücke Enter.

# new-run = New run
new-run = Neuer Lauf

# new-run-hint = Start over with the default settings and a new seed
new-run-hint = Mit den Standardeinstellungen und einem neuen Seed von vorn beginnen

# restart = Restart run
restart = Noch einmal

# restart-hint = Restart this run with the same settings, but without your actions
restart-hint = Diesen Lauf mit denselben Einstellungen, aber ohne deine Aktionen neu starten

# run-before = Previous run
run-before = Voriger Lauf

# example = Example run
example = Beispiellauf

# run-before-hint = Bring back the run that was open before you started a new one, with all its branches
run-before-hint = Den Lauf, der vor dem neuen offen war, mit allen Zweigen zurückholen

# voice = Wording
voice = Wortwahl

# technical-voice = Raft's terms
technical-voice = Raft-Begriffe

# library-voice = Library story
library-voice = Bibliothek

# theme = Theme
theme = Design

# auto-theme = Auto
auto-theme = Auto

# light-theme = Light
light-theme = Hell

# dark-theme = Dark
dark-theme = Dunkel

# language = Language
language = Sprache

# page-title = Glassraft: watch Raft at work
page-title = Glassraft: Raft bei der Arbeit zusehen

# cluster = Cluster
cluster = Cluster

# learn = Learn
learn = Lernen

# exam = Exam practice
exam = Klausurtraining

# teach = Teach
teach = Lehren

# menu = Menu
menu = Menü

# add-node = Add a node to this cluster
add-node = Knoten zu diesem Cluster hinzufügen
