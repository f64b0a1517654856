# step = Step { $step } of { $steps }
step = Paso { $step } de { $steps }

# commands = { $count ->
#     [one] 1 command
#    *[other] { $count } commands
# }
commands = { $count ->
    [one] 1 comando
   *[other] { $count } comandos
}

# right = ✓
right = ✓

# guess = your answer
guess = tu respuesta

# no-answer = no response yet
no-answer = sin respuesta

# remember = Takeaway
remember = Para recordar

# back = Back
back = Atrás

# next = Next
next = Seguir

# show-answer = Show what happens
show-answer = Ver qué pasa

# choose-answer = Choose one
choose-answer = Elige una

# no-guess = Not sure
no-guess = No sé

# no-guess-hint = See what happens without choosing an answer
no-guess-hint = Ver qué pasa sin elegir una respuesta

# skip = Skip ahead
skip = Adelantar

# play = Resume
play = Continuar

# return-to-step = Back to step { $step }
return-to-step = Volver al paso { $step }

# leave = Leave lesson
leave = Dejar la lección


# space-key = Space
space-key = Espacio

# wrong = ✕ Not quite
wrong = ✕ No es eso
