# The console.

label = Console
node = Node that runs the command
input = Command

# Between the key that focuses the console and the command that lists the others.
or-type = or type
then-type = then type
help-hint = List all commands
running = running …
paused = paused: press Play to continue
reading-input = reads your input; Ctrl-D ends it
end-input = End of input
end-input-hint = End the input (Ctrl-D)
stop = Stop
stop-hint = Interrupt the command (Ctrl-C)
exit-status = exit status { $code }
