# add-node = Add a node
add-node = Ajouter un nœud

# add-node-about = Let a new member join the cluster.
add-node-about = Un nouveau membre rejoint le cluster.

# remove-node = Remove a node
remove-node = Retirer un nœud

# remove-node-about = Take a member other than the leader out of the cluster.
remove-node-about = Un membre autre que le leader quitte le cluster.

# crash-leader = Crash the leader
crash-leader = Mettre le leader en panne

# crash-leader-about = Kill the node that leads now.
crash-leader-about = Arrête brutalement le leader actuel.

# crash-follower = Crash a follower
crash-follower = Mettre un suiveur en panne

# crash-follower-about = Kill one of the nodes that follow.
crash-follower-about = Arrête brutalement l’un des suiveurs.

# restart-nodes = Restart the crashed nodes
restart-nodes = Redémarrer les nœuds en panne

# restart-nodes-about = Bring them back with what their disks hold.
restart-nodes-about = Ils reviennent avec le contenu de leurs disques.

# pause-leader = Pause the leader
pause-leader = Suspendre le leader

# pause-leader-about = Freeze its process until you resume it.
pause-leader-about = Fige son processus jusqu’à ce que vous le relanciez.

# resume-nodes = Resume the paused nodes
resume-nodes = Réveiller les nœuds suspendus

# resume-nodes-about = Let them continue where they stopped.
resume-nodes-about = Ils reprennent là où ils s’étaient arrêtés.

# partition = Partition the network
partition = Partitionner le réseau

# partition-about = Split the cluster into two sides that cannot reach each other.
partition-about = Coupe le cluster en deux côtés qui ne peuvent plus se joindre.

# heal = Heal the network
heal = Rétablir le réseau

# heal-about = Reconnect all links that are cut.
heal-about = Rétablit tous les liens coupés.

# write = Write a value
write = Écrire une valeur

# write-about = Let a client put a new value under a key.
write-about = Un client écrit une nouvelle valeur sous une clé.

# step-through = Step through a write
step-through = Écrire pas à pas

# step-through-about = Follow one write with the arrow keys, step by step.
step-through-about = Suivre une écriture avec les flèches, pas à pas.

# play = Play or pause
play = Lire ou mettre en pause

# play-about = Start or stop the simulation.
play-about = Lance ou arrête la simulation.

# faster = Speed up
faster = Accélérer

# faster-about = Make the animation faster.
faster-about = L’animation va plus vite.

# slower = Slow down
slower = Ralentir

# slower-about = Make the animation slower.
slower-about = L’animation va plus lentement.

# undo = Undo
undo = Annuler

# undo-about = Take back your last action.
undo-about = Annule votre dernière action.

# redo = Redo
redo = Rétablir l’action

# redo-about = Bring back the action that you have undone.
redo-about = Rétablit l’action que vous avez annulée.

# new-run = Reset the cluster
new-run = Réinitialiser le cluster

# new-run-about = Start over with a new run and keep the previous one.
new-run-about = Lance une nouvelle exécution et conserve la précédente.

# view-cluster = Show the cluster view
view-cluster = Afficher la vue du cluster

# view-cluster-about = See the nodes and the messages between them.
view-cluster-about = Montre les nœuds et les messages qu’ils échangent.

# view-logs = Show the Logs view
view-logs = Afficher la vue des journaux

# view-logs-about = See a row for each node and a column for each index.
view-logs-about = Montre une ligne par nœud et une colonne par index.

# view-sequence = Show the sequence diagram
view-sequence = Afficher le diagramme de séquence

# view-sequence-about = See the messages as arrows over time.
view-sequence-about = Montre les messages sous forme de flèches au fil du temps.

# console = Open the console
console = Ouvrir la console

# console-about = Type commands as in a terminal.
console-about = Tapez des commandes comme dans un terminal.

# faults = Faults
faults = Pannes

# faults-about = Set latency, message loss, timeouts and other settings.
faults-about = Réglez la latence, la perte de messages, les délais et d’autres paramètres.

# details = Details
details = Détails

# details-about = See the data of every node and the checked properties.
details-about = Montre les données de chaque nœud et les propriétés vérifiées.

# events = Events
events = Événements

# events-about = List the events of the run, each with its causes.
events-about = Liste les événements de l’exécution avec leurs causes.

# watches = Watches
watches = Watches

# watches-about = List the watches and leases of this run.
watches-about = Liste les watches et les baux de cette exécution.

# time-travel = Time travel
time-travel = Temps et branches

# time-travel-about = Rewind or jump to any moment, and compare branches.
time-travel-about = Allez à n’importe quel instant et comparez des branches.

# questions = List the class's questions
questions = Lister les questions de la classe

# questions-about = Choose a situation to arrange in the cluster.
questions-about = Choisissez une situation à provoquer dans le cluster.

# present = Present
present = Projeter

# present-about = Show the picture with large text, for a projector.
present-about = Affiche l’image en gros caractères, pour un projecteur.

# share = Share or export
share = Partager ou exporter

# share-about = Share this run as a link, image, video, handout or file.
share-about = Partager cette exécution : lien, image, vidéo, polycopié ou fichier.

# sessions = Sessions
sessions = Sessions

# sessions-about = Save this run in the browser, or load a saved one.
sessions-about = Enregistrez cette exécution dans le navigateur ou ouvrez-en une autre.

# help = Shortcuts and legend
help = Raccourcis et légende

# help-about = Get help with the keyboard, and see what the shapes and colours mean.
help-about = Aide sur le clavier et sur le sens des formes et des couleurs.

# language = Change the language
language = Changer de langue

# language-about = Choose English, German, Spanish, French, Portuguese, Japanese or Chinese.
language-about = Choisissez l’anglais, l’allemand, l’espagnol, le français, le portugais, le japonais ou le chinois.

# dark-theme = Dark theme
dark-theme = Thème sombre

# dark-theme-about = Switch to dark mode.
dark-theme-about = Passe en mode sombre.

# light-theme = Light theme
light-theme = Thème clair

# light-theme-about = Switch to light mode.
light-theme-about = Passe en mode clair.

# learn = Learn
learn = Apprendre

# learn-about = See the whole course and your progress.
learn-about = Montre tout le cours et votre progression.

# exam = Exam practice
exam = Révisions

# exam-about = Work out the answer, and then play it on simulated nodes.
exam-about = Trouvez la réponse, puis jouez-la sur des nœuds simulés.

# teach = Teach
teach = Enseigner

# teach-about = Give a lecture, let the class vote, and set homework.
teach-about = Donnez un exposé, faites voter la classe et proposez des devoirs.

# table = Work out a table of logs
table = Analyser un tableau de journaux

# table-about = Can Raft reach it? Who can win? Which entries survive? Type or paste a table, with one digit for each entry's term.
table-about = Raft peut-il le produire ? Qui peut gagner ? Quelles entrées survivent ? Saisissez ou collez un tableau, avec un chiffre pour le mandat de chaque entrée.

# changes = Change a rule
changes = Modifier une règle

# changes-about = Get a rule wrong, and watch a short run in which that does harm.
changes-about = Appliquez mal une règle et regardez une courte exécution où cela fait des dégâts.

# timing = Work out the timing
timing = Calculer les temps

# timing-about = Give each node's timeout and each link's delay in milliseconds.
timing-about = Donnez en millisecondes le délai de chaque nœud et la latence de chaque lien.

# explore = Search all states
explore = Explorer tous les états

# explore-about = Are two changes safe together? Can this entry still be lost? Let a small cluster try everything.
explore-about = Deux modifications sont-elles sûres ensemble ? Cette entrée peut-elle encore être perdue ? Un petit cluster essaie tout.

# practice = Test yourself
practice = Testez-vous

# practice-about = You get new questions every time, with an explanation of each mistake.
practice-about = Les questions changent à chaque fois, et chaque erreur est expliquée.

# trace = Trace of a lab
trace = Trace d’un TP

# trace-about = Open the trace of your own implementation to find its bug.
trace-about = Ouvrez la trace de votre implémentation pour en trouver le bogue.

# system-etcd = Switch to etcd
system-etcd = Passer à etcd

# system-etcd-about = Start over with a new run and keep the previous one.
system-etcd-about = Lance une nouvelle exécution et conserve la précédente.

# system-redis = Switch to Redis
system-redis = Passer à Redis

# system-redis-about = Start over with a new run and keep the previous one.
system-redis-about = Lance une nouvelle exécution et conserve la précédente.

# system-zookeeper = Switch to ZooKeeper
system-zookeeper = Passer à ZooKeeper

# system-zookeeper-about = Start over with a new run and keep the previous one.
system-zookeeper-about = Lance une nouvelle exécution et conserve la précédente.

# system-consul = Switch to Consul
system-consul = Passer à Consul

# system-consul-about = Start over with a new run and keep the previous one.
system-consul-about = Lance une nouvelle exécution et conserve la précédente.

# system-raft = Switch to the paper's Raft
system-raft = Passer au Raft de l’article

# system-raft-about = Start over with a new run and keep the previous one.
system-raft-about = Lance une nouvelle exécution et conserve la précédente.

# what-if-about = Arrange this situation in the cluster, and watch the answer.
what-if-about = Provoque cette situation dans le cluster pour vous montrer la réponse.

# outcome = Skip to the outcome
outcome = Passer au résultat

# outcome-about = Show what has come of your last action.
outcome-about = Montre ce qu’a donné la dernière action.

# view-roles = Show the roles
view-roles = Afficher les rôles

# view-roles-about = See the state diagram of the paper's Figure 4.
view-roles-about = Montre le diagramme d’états de la figure 4 de l’article.

# view-node = See what one node knows
view-node = Voir ce que sait un nœud

# view-node-about = Take its perspective, and hide everything else.
view-node-about = Adopte son point de vue et masque tout le reste.

# explain-marks = Explain the picture
explain-marks = Expliquer l’image

# explain-marks-about = Go through everything on the screen, and read what it means.
explain-marks-about = Parcourez les éléments à l’écran et lisez ce qu’ils signifient.

# start-course = Start the course
start-course = Commencer le cours

# start-course-about = Open the first lesson, or the one at which you left off.
start-course-about = Ouvrez la première leçon, ou celle où vous en étiez.

# step = Next step
step = Étape suivante

# step-about = Pause, and go forward by one step.
step-about = Mettez en pause et avancez d’une étape.

# step-back = Step back
step-back = Reculer d’une étape

# step-back-about = Pause, and go back by one step to see it again.
step-back-about = Mettez en pause et reculez d’une étape pour la revoir.

# enlarge = Enlarge the catalogs
enlarge = Agrandir les catalogues

# enlarge-about = See all keys and values of every node.
enlarge-about = Voyez toutes les clés et valeurs de chaque nœud.

# library-story = Use the words of the library
library-story = Employer les mots de la bibliothèque

# library-story-about = Tell the story with a head librarian, assistants and cards.
library-story-about = Suivez le récit avec un chef, des adjoints et des fiches.
