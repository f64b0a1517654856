# label = Console
label = Console

# node = Node to run the command on
node = Nœud sur lequel lancer la commande

# input = Command
input = Commande

# help-hint = List all commands
help-hint = Lister les commandes

# running = running…
running = en cours…

# paused = paused: press Play to continue
paused = en pause : cliquez sur Lancer

# reading-input = waiting for input (Ctrl-D to finish)
reading-input = en attente de saisie (Ctrl-D pour finir)

# end-input = End input
end-input = Fin de saisie

# end-input-hint = End the input (Ctrl-D)
end-input-hint = Terminer la saisie (Ctrl-D)

# stop = Stop
stop = Arrêter

# stop-hint = Interrupt the command (Ctrl-C)
stop-hint = Interrompre la commande (Ctrl-C)

# exit-status = exit status { $code }
exit-status = code de sortie { $code }
