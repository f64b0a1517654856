# label = Console
label = Console

# node = Node to run the command on
node = Nó em que o comando será executado

# input = Command
input = Comando

# help-hint = List all commands
help-hint = Listar os comandos

# running = running…
running = executando…

# paused = paused: press Play to continue
paused = pausado: clique em Rodar para continuar

# reading-input = waiting for input (Ctrl-D to finish)
reading-input = aguardando entrada (Ctrl+D encerra)

# end-input = End input
end-input = Encerrar entrada

# end-input-hint = End the input (Ctrl-D)
end-input-hint = Encerrar a entrada (Ctrl+D)

# stop = Stop
stop = Parar

# stop-hint = Interrupt the command (Ctrl-C)
stop-hint = Interromper o comando (Ctrl+C)

# exit-status = exit status { $code }
exit-status = código de saída { $code }
