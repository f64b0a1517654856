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

# click-node = Click { $node }
click-node = Clique em { $node }

# tap-node = Tap { $node }
tap-node = Toque em { $node }

# it-restarts = to restart it.
it-restarts = para reiniciá-lo.

# send-write = Send a write
send-write = Enviar uma escrita

# send-read = Send a read
send-read = Enviar uma leitura

# hand-over = Hand over
hand-over = Passar a liderança

# to-node = to { $node }.
to-node = para { $node }.

# cut-power = Cut the power
cut-power = Cortar a energia

# to-all = to all nodes.
to-all = de todos.

# finish-chapter = Finish the chapter
finish-chapter = Concluir o capítulo

# chapter-done = You have finished the first chapter
chapter-done = Você concluiu o primeiro capítulo

# learned-order = One leader puts all writes in order, and every node applies them to its catalog in that order.
learned-order = Um líder ordena todas as escritas, e cada nó as aplica ao seu catálogo nessa ordem.

# learned-commit = A write is committed once the leader knows that a majority has it on disk, and then no crash can lose it.
learned-commit = Uma escrita é efetivada quando o líder sabe que uma maioria a tem em disco, e então nenhuma queda pode perdê-la.

# learned-election = When the leader fails, a majority elects a new one, which has every committed write.
learned-election = Quando o líder falha, uma maioria elege outro, que tem todas as escritas efetivadas.

# learned-read = A node's own catalog may be stale, so a careful read checks with a majority first.
learned-read = O catálogo de um nó pode estar obsoleto, por isso uma leitura cuidadosa consulta antes uma maioria.

# try-yourself = Try it on a cluster of your own
try-yourself = Experimente no seu próprio cluster
