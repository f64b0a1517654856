# step = Step { $step } of { $steps }
step = Passo { $step } de { $steps }

# commands = { $count ->
#     [one] 1 command
#    *[other] { $count } commands
# }
commands = { $count ->
    [1] 1 comando
   *[other] { $count } comandos
}

# right = ✓
right = ✓

# guess = your answer
guess = sua escolha

# no-answer = no response yet
no-answer = sem resposta

# remember = Takeaway
remember = Para lembrar

# back = Back
back = Voltar

# next = Next
next = Avançar

# show-answer = Show what happens
show-answer = Ver o que acontece

# choose-answer = Choose one
choose-answer = Escolha

# no-guess = Not sure
no-guess = Não sei

# no-guess-hint = See what happens without choosing an answer
no-guess-hint = Ver o que acontece sem escolher uma resposta

# skip = Skip ahead
skip = Pular adiante

# play = Resume
play = Continuar

# return-to-step = Back to step { $step }
return-to-step = Voltar ao passo { $step }

# leave = Leave lesson
leave = Sair da lição


# space-key = Space
space-key = Espaço

# wrong = ✕ Not quite
wrong = ✕ Não é isso
