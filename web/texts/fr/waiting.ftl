# stop = Stop
stop = Arrêter

# until = until { $condition }: { $passed } s of { GROUPED($limit) } s
until = jusqu’à { $condition } : { $passed } s sur { GROUPED($limit) } s

# reached = Reached: { $condition } at { $seconds } s, event { GROUPED($event) }
reached = Atteint : { $condition } à { $seconds } s, événement { GROUPED($event) }

# timed-out = Timed out: { $reason }.
timed-out = Délai dépassé : { $reason }.

# no-change = Nothing changes in the next { $limit } s.
no-change = Rien ne change dans les { $limit } s à venir.

# no-event = Nothing happens in the next { $limit } s.
no-event = Il ne se passe rien dans les { $limit } s à venir.

# no-message = There are no messages other than heartbeats in the next { $limit } s.
no-message = Il n’y a pas d’autres messages que des heartbeats dans les { $limit } s à venir.

# no-role = No node changes its role in the next { $limit } s.
no-role = Aucun nœud ne change de rôle dans les { $limit } s à venir.

# no-commit = Nothing is committed in the next { $limit } s.
no-commit = Rien n’est validé dans les { $limit } s à venir.

# no-request = There are no requests or responses in the next { $limit } s.
no-request = Il n’y a ni requête ni réponse dans les { $limit } s à venir.

# command-running = Running until “{ $command }” finishes on { $node } …
command-running = Exécution jusqu’à la fin de « { $command } » sur { $node }…

# command-paused = Paused while “{ $command }” is waiting on { $node }. Press Play to continue
command-paused = En pause pendant que « { $command } » attend sur { $node }. Cliquez sur Lancer pour continuer

# run-until-done = Run until done
run-until-done = Aller au bout

# run-until-done-hint = Run until all commands have finished, then pause
run-until-done-hint = Exécuter jusqu’à la fin de toutes les commandes, puis mettre en pause

# paused = The run is paused.
paused = L’exécution est en pause.
