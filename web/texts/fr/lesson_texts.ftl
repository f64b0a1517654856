# step = Step { $step } of { $steps }
step = Étape { $step } sur { $steps }

# commands = { $count ->
#     [one] 1 command
#    *[other] { $count } commands
# }
commands = { $count ->
    [one] { $count } commande
   *[other] { $count } commandes
}

# right = ✓
right = ✓

# guess = your answer
guess = votre choix

# no-answer = no response yet
no-answer = pas encore de réponse

# remember = Takeaway
remember = À retenir

# back = Back
back = Retour

# next = Next
next = Suivant

# show-answer = Show what happens
show-answer = Voir la suite

# choose-answer = Choose one
choose-answer = Choisissez

# no-guess = Not sure
no-guess = Passer

# no-guess-hint = See what happens without choosing an answer
no-guess-hint = Voir ce qui se passe sans choisir de réponse

# skip = Skip ahead
skip = Passer

# play = Resume
play = Reprendre

# return-to-step = Back to step { $step }
return-to-step = Retour à l’étape { $step }

# leave = Leave lesson
leave = Quitter


# space-key = Space
space-key = Espace

# wrong = ✕ Not quite
wrong = ✕ Pas tout à fait

# click-node = Click { $node }
click-node = Cliquez sur { $node }

# tap-node = Tap { $node }
tap-node = Touchez { $node }

# it-restarts = to restart it.
it-restarts = pour le relancer.

# send-write = Send a write
send-write = Envoyer une écriture

# send-read = Send a read
send-read = Envoyer une lecture

# hand-over = Hand over
hand-over = Passer la main

# to-node = to { $node }.
to-node = à { $node }.

# cut-power = Cut the power
cut-power = Couper le courant

# to-all = to all nodes.
to-all = à tous.

# finish-chapter = Finish the chapter
finish-chapter = Terminer le chapitre

# chapter-done = You have finished the first chapter
chapter-done = Vous avez terminé le premier chapitre

# learned-order = One leader puts all writes in order, and every node applies them to its catalog in that order.
learned-order = Un leader ordonne toutes les écritures, et chaque nœud les applique à son catalogue dans cet ordre.

# learned-commit = A write is committed once the leader knows that a majority has it on disk, and then no crash can lose it.
learned-commit = Une écriture est validée dès que le leader sait qu’une majorité l’a sur disque ; aucune panne ne peut alors la perdre.

# learned-election = When the leader fails, a majority elects a new one, which has every committed write.
learned-election = Si le leader tombe, une majorité en élit un autre, qui a toutes les écritures validées.

# learned-read = A node's own catalog may be stale, so a careful read checks with a majority first.
learned-read = Le catalogue d’un nœud peut être périmé ; une lecture prudente consulte donc d’abord une majorité.

# try-yourself = Try it on a cluster of your own
try-yourself = Essayer sur votre propre cluster
