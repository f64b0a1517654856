# again = Review
again = Revisão

# number = Question { $number } of { $questions }
number = Pergunta { $number } de { $questions }

# before = The story so far
before = O que aconteceu até aqui

# comes-back = This question will come back on a later day.
comes-back = Esta pergunta voltará em outro dia.

# to-question = Back to question
to-question = Voltar à pergunta

# next = Next question
next = Próxima pergunta

# to-result = Show result
to-result = Ver resultado

# leave = Leave quiz
leave = Sair do teste

# result = { $right } of { $answers } correct
result = Acertos: { $right } de { $answers }

# all-right = Nothing to review.
all-right = Não há nada para revisar.

# mistakes = { $count ->
#     [one] This question will come up for review, tomorrow at the earliest.
#    *[other] These questions will come up for review, tomorrow at the earliest.
# }
mistakes = { $count ->
    [1] Esta pergunta voltará para revisão a partir de amanhã.
   *[other] Estas perguntas voltarão para revisão a partir de amanhã.
}

# close = Back to course
close = Voltar ao curso
