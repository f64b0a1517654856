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
