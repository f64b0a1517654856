# leave = Leave task
leave = Sair da tarefa

# in-topic = Task: { $topic }
in-topic = Tarefa: { $topic }

# own = Task
own = Tarefa

# from-link = Attempt opened from a link
from-link = Tentativa aberta por um link

# holding = { $count ->
#     [one] 1 of { $goals } met
#    *[other] { $count } of { $goals } met
# }
holding = { $count ->
    [1] 1 de { $goals } cumprido
   *[other] { $count } de { $goals } cumpridos
}

# goal-holds = Met: { $goal }
goal-holds = Cumprido: { $goal }

# goal-open = Not met: { $goal }
goal-open = Não cumprido: { $goal }

# goal-lost = No longer possible: { $goal }
goal-lost = Não é mais possível: { $goal }

# lost = The task can no longer be solved from here. Undo, step back or start over.
lost = A partir daqui a tarefa não pode mais ser resolvida. Desfaça, volte um passo ou recomece.

# hint = Hint
hint = Dica

# show-hint = Show hint
show-hint = Ver dica

# another-hint = Next hint
another-hint = Próxima dica

# no-more-hints = No more hints
no-more-hints = Sem mais dicas

# start-again = Start over
start-again = Recomeçar

# try-yourself = Try it yourself
try-yourself = Tente você

# too-long = This run is too long to check. Please start over.
too-long = Esta execução é longa demais para ser verificada. Recomece, por favor.

# tried = Earlier attempts
tried = Tentativas anteriores

# go-back = Go back
go-back = Voltar

# solved = { $actions ->
#     [one] Solved in 1 action
#    *[other] Solved in { $actions } actions
# }
solved = { $actions ->
    [1] Resolvida em 1 ação
   *[other] Resolvida em { $actions } ações
}

# to-beginning = Go to the moment when this goal was met
to-beginning = Ir ao momento em que este objetivo foi cumprido

# why = Why it worked
why = Por que deu certo

# decisive = Go to the decisive moment
decisive = Ir ao momento decisivo

# at = at { $seconds } s
at = aos { $seconds } s

# hand-in = Hand in
hand-in = Entregar

# hand-in-solved = { $task }: solved
hand-in-solved = { $task }: resolvida

# hand-in-note = The link contains these actions and their timing, but nothing about you. Anyone who opens it sees the same run.
hand-in-note = O link contém estas ações e os instantes delas, mas nada sobre você. Quem o abrir verá a mesma execução.

# hand-in-too-long = This run is too long to fit in a link. Start over and solve the task with fewer actions.
hand-in-too-long = Esta execução é longa demais para caber em um link. Recomece e resolva a tarefa com menos ações.

# copy = Copy link
copy = Copiar link

# save = Save as file
save = Salvar em arquivo

# watch = Watch a solution
watch = Ver uma solução

# model = One possible solution
model = Uma solução possível

# forbidden = Not allowed: { $actions }.
forbidden = Não é permitido: { $actions }.

# no-settings = changing settings
no-settings = alterar configurações

# no-members = changing members
no-members = alterar membros

# no-breaking = breaking rules
no-breaking = quebrar regras

# no-wiping = erasing disks
no-wiping = apagar discos

# no-clients = starting automatic clients
no-clients = iniciar clientes automáticos
