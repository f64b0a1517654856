# stop = Stop
stop = Parar

# until = until { $condition }: { $passed } s of { GROUPED($limit) } s
until = até { $condition }: { $passed } s de { GROUPED($limit) } s

# reached = Reached: { $condition } at { $seconds } s, event { GROUPED($event) }
reached = Atingido: { $condition } aos { $seconds } s, evento { GROUPED($event) }

# timed-out = Timed out: { $reason }.
timed-out = Tempo esgotado: { $reason }.

# no-change = Nothing changes in the next { $limit } s.
no-change = Nada muda nos próximos { $limit } s.

# no-event = Nothing happens in the next { $limit } s.
no-event = Nada acontece nos próximos { $limit } s.

# no-message = There are no messages other than heartbeats in the next { $limit } s.
no-message = Não há mensagens além de heartbeats nos próximos { $limit } s.

# no-role = No node changes its role in the next { $limit } s.
no-role = Nenhum nó muda de papel nos próximos { $limit } s.

# no-commit = Nothing is committed in the next { $limit } s.
no-commit = Nada é efetivado nos próximos { $limit } s.

# no-request = There are no requests or responses in the next { $limit } s.
no-request = Não há requisições nem respostas nos próximos { $limit } s.

# command-running = Running until “{ $command }” finishes on { $node } …
command-running = Rodando até “{ $command }” terminar em { $node }…

# command-paused = Paused while “{ $command }” is waiting on { $node }. Press Play to continue
command-paused = Pausado enquanto “{ $command }” espera em { $node }. Clique em Rodar para continuar

# run-until-done = Run until done
run-until-done = Rodar até o fim

# run-until-done-hint = Run until all commands have finished, then pause
run-until-done-hint = Rodar até todos os comandos terminarem e então pausar

# paused = The run is paused.
paused = A execução está pausada.
