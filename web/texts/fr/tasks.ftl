# leave = Leave task
leave = Quitter

# in-topic = Task: { $topic }
in-topic = Exercice : { $topic }

# own = Task
own = Exercice

# from-link = Attempt opened from a link
from-link = Tentative ouverte depuis un lien

# holding = { $count ->
#     [one] 1 of { $goals } met
#    *[other] { $count } of { $goals } met
# }
holding = { $count ->
    [one] { $count } atteint sur { $goals }
   *[other] { $count } atteints sur { $goals }
}

# goal-holds = Met: { $goal }
goal-holds = Atteint : { $goal }

# goal-open = Not met: { $goal }
goal-open = Non atteint : { $goal }

# goal-lost = No longer possible: { $goal }
goal-lost = Désormais impossible : { $goal }

# lost = The task can no longer be solved from here. Undo, step back or start over.
lost = Le défi ne peut plus être résolu à partir d’ici. Annulez, revenez en arrière ou recommencez.

# hint = Hint
hint = Indice

# show-hint = Show hint
show-hint = Voir un indice

# another-hint = Next hint
another-hint = Indice suivant

# no-more-hints = No more hints
no-more-hints = Indices épuisés

# start-again = Start over
start-again = Recommencer

# try-yourself = Try it yourself
try-yourself = À vous d’essayer

# too-long = This run is too long to check. Please start over.
too-long = Cette exécution est trop longue pour être vérifiée. Veuillez recommencer.

# tried = Earlier attempts
tried = Tentatives précédentes

# go-back = Go back
go-back = Y revenir

# solved = { $actions ->
#     [one] Solved in 1 action
#    *[other] Solved in { $actions } actions
# }
solved = { $actions ->
    [one] Résolu en { $actions } action
   *[other] Résolu en { $actions } actions
}

# to-beginning = Go to the moment when this goal was met
to-beginning = Aller au moment où cet objectif a été atteint

# why = Why it worked
why = Pourquoi ça marche

# decisive = Go to the decisive moment
decisive = Aller au moment décisif

# at = at { $seconds } s
at = à { $seconds } s

# hand-in = Hand in
hand-in = Rendre

# hand-in-solved = { $task }: solved
hand-in-solved = { $task } : résolu

# hand-in-note = The link contains these actions and their timing, but nothing about you. Anyone who opens it sees the same run.
hand-in-note = Le lien contient ces actions et leurs instants, mais rien qui vous concerne. Quiconque l’ouvre voit la même exécution.

# hand-in-too-long = This run is too long to fit in a link. Start over and solve the task with fewer actions.
hand-in-too-long = Cette exécution est trop longue pour tenir dans un lien. Recommencez et résolvez l’exercice en moins d’actions.

# copy = Copy link
copy = Copier le lien

# save = Save as file
save = Enregistrer

# watch = Watch a solution
watch = Voir une solution

# model = One possible solution
model = Une solution possible

# forbidden = Not allowed: { $actions }.
forbidden = Interdit : { $actions }.

# no-settings = changing settings
no-settings = modifier les réglages

# no-members = changing members
no-members = changer les membres

# no-breaking = breaking rules
no-breaking = enfreindre les règles

# no-wiping = erasing disks
no-wiping = effacer les disques

# no-clients = starting automatic clients
no-clients = lancer des clients automatiques
