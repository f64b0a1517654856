# again = Review
again = Révision

# number = Question { $number } of { $questions }
number = Question { $number } sur { $questions }

# before = The story so far
before = Ce qui précède

# comes-back = This question will come back on a later day.
comes-back = Cette question reviendra un autre jour.

# to-question = Back to question
to-question = Retour à la question

# next = Next question
next = Question suivante

# to-result = Show result
to-result = Voir le résultat

# leave = Leave quiz
leave = Quitter le quiz

# result = { $right } of { $answers } correct
result = Bonnes réponses : { $right } sur { $answers }

# all-right = Nothing to review.
all-right = Rien à réviser.

# mistakes = { $count ->
#     [one] This question will come up for review, tomorrow at the earliest.
#    *[other] These questions will come up for review, tomorrow at the earliest.
# }
mistakes = { $count ->
    [one] Cette question reviendra en révision, demain au plus tôt.
   *[other] Ces questions reviendront en révision, demain au plus tôt.
}

# close = Back to course
close = Retour au cours
