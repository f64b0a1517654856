# title = Search
title = Rechercher

# key = Ctrl-K
key = Ctrl-K

# placeholder = Ask in your own words
placeholder = Posez votre question

# scope = Search the lessons, the manual and the app's actions, or try an example.
scope = Cherchez dans les leçons, le manuel et les actions de l’application, ou essayez un exemple.

# loading = The search is loading…
loading = La recherche se charge…

# failed = The search could not be loaded. Check your connection.
failed = La recherche n’a pas pu être chargée. Vérifiez votre connexion.

# only-english = Only the English texts could be loaded.
only-english = Seuls les textes anglais ont pu être chargés.

# retry = Try again
retry = Réessayer

# count = { $count ->
#     [one] 1 result
#    *[other] { $count } results
# }
count = { $count ->
    [1] 1 résultat
   *[other] { $count } résultats
}

# nothing = Nothing fits these words. Try fewer or different ones.
nothing = Rien ne correspond à ces mots. Essayez-en moins, ou d’autres.

# partial = The closest result fits only some of your words, so it may not answer you.
partial = Le meilleur résultat ne correspond qu’à certains de vos mots et ne vous répond donc peut-être pas.

# new-cluster = This starts a new etcd cluster, and your run is kept.
new-cluster = Un nouveau cluster etcd démarre, et votre exécution est conservée.

# offer = Search for an answer
offer = Chercher une réponse

# example-term = What is split brain?
example-term = Qu’est-ce que le split brain ?

# example-failure = What happens when the leader crashes?
example-failure = Que se passe-t-il quand le leader tombe ?

# example-reason = Why does Raft need a majority?
example-reason = Pourquoi faut-il une majorité ?

# example-action = Add a node
example-action = Ajouter un nœud

# lesson = Lesson
lesson = Leçon

# task = Task
task = Exercice

# experiment = Experiment
experiment = Expérience

# what-if = Try it
what-if = À essayer

# change = Rule change
change = Règle modifiée

# term = Glossary
term = Glossaire

# manual = Manual
manual = Manuel

# action = Action
action = Action

# manual-hint = Opens the English manual in a new tab
manual-hint = Ouvre le manuel en anglais dans un nouvel onglet

# no-manual = This single file does not include the manual.
no-manual = Ce fichier unique ne contient pas le manuel.

# unknown = The address names an action or a question that does not exist.
unknown = L’adresse désigne une action ou une question qui n’existe pas.

# in-task = During a task, the search does not act on the cluster for you.
in-task = Pendant un exercice, la recherche n’agit pas sur le cluster à votre place.

# not-here = This is not available on this screen.
not-here = Ce n’est pas disponible sur cet écran.

# other-system = This is not available for the system that is running.
other-system = Ce n’est pas disponible pour le système en cours.

# outside = This is not available for a cluster that runs outside the browser.
outside = Ce n’est pas disponible pour un cluster qui tourne hors du navigateur.

# unfit = This is not possible in the cluster as it is now.
unfit = Ce n’est pas possible dans l’état actuel du cluster.

# no-leader = There is no leader at the moment.
no-leader = Il n’y a pas de leader pour le moment.

# full = The cluster has no room for another node.
full = Le cluster n’a plus de place pour un autre nœud.

# no-outsider = This run has a fixed number of nodes, so only a running non-member can join. Remove a node first, or start a larger cluster.
no-outsider = Cette exécution a un nombre fixe de nœuds, si bien que seul un non-membre en marche peut rejoindre le cluster. Retirez d’abord un nœud, ou lancez un cluster plus grand.

# needless = This would change nothing at the moment.
needless = Cela ne changerait rien pour le moment.

# mark = On the screen
mark = À l’écran
