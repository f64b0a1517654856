# label = Console
label = Consola

# node = Node to run the command on
node = Nodo en el que se ejecuta el comando

# input = Command
input = Comando

# help-hint = List all commands
help-hint = Ver todos los comandos

# running = running…
running = ejecutando…

# paused = paused: press Play to continue
paused = en pausa: pulsa Reproducir

# reading-input = waiting for input (Ctrl-D to finish)
reading-input = esperando datos (Ctrl-D para terminar)

# end-input = End input
end-input = Fin de entrada

# end-input-hint = End the input (Ctrl-D)
end-input-hint = Terminar la entrada (Ctrl-D)

# stop = Stop
stop = Parar

# stop-hint = Interrupt the command (Ctrl-C)
stop-hint = Interrumpir el comando (Ctrl-C)

# exit-status = exit status { $code }
exit-status = código de salida { $code }
