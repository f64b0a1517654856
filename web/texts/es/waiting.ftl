# stop = Stop
stop = Parar

# until = until { $condition }: { $passed } s of { GROUPED($limit) } s
until = hasta { $condition }: { $passed } s de { GROUPED($limit) } s

# reached = Reached: { $condition } at { $seconds } s, event { GROUPED($event) }
reached = Se cumplió: { $condition } a los { $seconds } s, evento { GROUPED($event) }

# timed-out = Timed out: { $reason }.
timed-out = Tiempo agotado: { $reason }.

# no-change = Nothing changes in the next { $limit } s.
no-change = No cambia nada en los próximos { $limit } s.

# no-event = Nothing happens in the next { $limit } s.
no-event = No pasa nada en los próximos { $limit } s.

# no-message = There are no messages other than heartbeats in the next { $limit } s.
no-message = En los próximos { $limit } s no hay más mensajes que los latidos.

# no-role = No node changes its role in the next { $limit } s.
no-role = Ningún nodo cambia de rol en los próximos { $limit } s.

# no-commit = Nothing is committed in the next { $limit } s.
no-commit = No se confirma nada en los próximos { $limit } s.

# no-request = There are no requests or responses in the next { $limit } s.
no-request = No hay peticiones ni respuestas en los próximos { $limit } s.

# command-running = Running until “{ $command }” finishes on { $node } …
command-running = Ejecutando hasta que «{ $command }» termine en { $node }…

# command-paused = Paused while “{ $command }” is waiting on { $node }. Press Play to continue
command-paused = En pausa mientras «{ $command }» espera en { $node }. Pulsa Reproducir para continuar

# run-until-done = Run until done
run-until-done = Hasta terminar

# run-until-done-hint = Run until all commands have finished, then pause
run-until-done-hint = Ejecutar hasta que terminen todos los comandos y después pausar

# paused = The run is paused.
paused = La ejecución está en pausa.
