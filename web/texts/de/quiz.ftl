# again = Review
again = Wiederholung

# number = Question { $number } of { $questions }
number = Frage { $number } von { $questions }

# before = The story so far
before = Was bisher geschah

# comes-back = This question will come back on a later day.
comes-back = Diese Frage kommt an einem späteren Tag wieder.

# to-question = Back to question
to-question = Zurück zur Frage

# next = Next question
next = Nächste Frage

# to-result = Show result
to-result = Ergebnis zeigen

# leave = Leave quiz
leave = Test verlassen

# result = { $right } of { $answers } correct
result = { $right } von { $answers } richtig

# all-right = Nothing to review.
all-right = Nichts zu wiederholen.

# mistakes = { $count ->
#     [one] This question will come up for review, tomorrow at the earliest.
#    *[other] These questions will come up for review, tomorrow at the earliest.
# }
mistakes = { $count ->
    [one] Diese Frage kommt zur Wiederholung, frühestens morgen.
   *[other] Diese Fragen kommen zur Wiederholung, frühestens morgen.
}

# close = Back to course
close = Zum Kurs
