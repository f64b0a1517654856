# The console.

label = Console
node = Node to run the command on
input = Command

help-hint = List all commands
running = running…
paused = paused: press Play to continue
reading-input = waiting for input (Ctrl-D to finish)
end-input = End input
end-input-hint = End the input (Ctrl-D)
stop = Stop
stop-hint = Interrupt the command (Ctrl-C)
exit-status = exit status { $code }
