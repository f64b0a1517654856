# label = Console
label = Konsole

# node = Node to run the command on
node = Knoten, auf dem der Befehl läuft

# input = Command
input = Befehl

# help-hint = List all commands
help-hint = Alle Befehle auflisten

# running = running…
running = läuft …

# paused = paused: press Play to continue
paused = pausiert: weiter mit „Abspielen“

# reading-input = waiting for input (Ctrl-D to finish)
reading-input = wartet auf Eingabe (Ende mit Strg+D)

# end-input = End input
end-input = Eingabeende

# end-input-hint = End the input (Ctrl-D)
end-input-hint = Eingabe beenden (Strg+D)

# stop = Stop
stop = Stopp

# stop-hint = Interrupt the command (Ctrl-C)
stop-hint = Befehl abbrechen (Strg+C)

# exit-status = exit status { $code }
exit-status = Exit-Status { $code }
