# stop = Stop
stop = Stopp

# until = until { $condition }: { $passed } s of { GROUPED($limit) } s
until = bis { $condition }: { $passed } s von { GROUPED($limit) } s

# reached = Reached: { $condition } at { $seconds } s, event { GROUPED($event) }
reached = Erreicht: { $condition } bei { $seconds } s, Ereignis { GROUPED($event) }

# timed-out = Timed out: { $reason }.
timed-out = Zeit abgelaufen: { $reason }.

# no-change = Nothing changes in the next { $limit } s.
no-change = In den nächsten { $limit } s ändert sich nichts.

# no-event = Nothing happens in the next { $limit } s.
no-event = In den nächsten { $limit } s passiert nichts.

# no-message = There are no messages other than heartbeats in the next { $limit } s.
no-message = In den nächsten { $limit } s gibt es außer Heartbeats keine Nachrichten.

# no-role = No node changes its role in the next { $limit } s.
no-role = In den nächsten { $limit } s wechselt kein Knoten seine Rolle.

# no-commit = Nothing is committed in the next { $limit } s.
no-commit = In den nächsten { $limit } s wird nichts committet.

# no-request = There are no requests or responses in the next { $limit } s.
no-request = In den nächsten { $limit } s gibt es weder Anfragen noch Antworten.

# command-running = Running until “{ $command }” finishes on { $node } …
command-running = Läuft, bis „{ $command }“ auf { $node } fertig ist …

# command-paused = Paused while “{ $command }” is waiting on { $node }. Press Play to continue
command-paused = Angehalten, während „{ $command }“ auf { $node } wartet. Weiter mit „Abspielen“

# run-until-done = Run until done
run-until-done = Bis zum Ende

# run-until-done-hint = Run until all commands have finished, then pause
run-until-done-hint = Abspielen, bis alle Befehle fertig sind, und dann anhalten

# paused = The run is paused.
paused = Der Lauf ist angehalten.
