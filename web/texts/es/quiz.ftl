# again = Review
again = Repaso

# number = Question { $number } of { $questions }
number = Pregunta { $number } de { $questions }

# before = The story so far
before = Lo ocurrido hasta ahora

# comes-back = This question will come back on a later day.
comes-back = Esta pregunta volverá otro día.

# to-question = Back to question
to-question = Volver a la pregunta

# next = Next question
next = Otra pregunta

# to-result = Show result
to-result = Ver resultado

# leave = Leave quiz
leave = Salir del test

# result = { $right } of { $answers } correct
result = Aciertos: { $right } de { $answers }

# all-right = Nothing to review.
all-right = No hay nada que repasar.

# mistakes = { $count ->
#     [one] This question will come up for review, tomorrow at the earliest.
#    *[other] These questions will come up for review, tomorrow at the earliest.
# }
mistakes = { $count ->
    [one] Esta pregunta volverá en un repaso, a partir de mañana.
   *[other] Estas preguntas volverán en un repaso, a partir de mañana.
}

# close = Back to course
close = Volver al curso
