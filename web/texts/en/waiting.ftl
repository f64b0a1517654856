# What the run is waiting for.

stop = Stop

# A condition
until = until { $condition }: { $passed } s of { GROUPED($limit) } s
reached = Reached: { $condition } at { $seconds } s, event { GROUPED($event) }
timed-out = Timed out: { $reason }.

# The next event of a kind
no-change = Nothing changes in the next { $limit } s.
no-event = Nothing happens in the next { $limit } s.
no-message = There are no messages other than heartbeats in the next { $limit } s.
no-role = No node changes its role in the next { $limit } s.
no-commit = Nothing is committed in the next { $limit } s.
no-request = There are no requests or responses in the next { $limit } s.

# A command
command-running = Running until “{ $command }” finishes on { $node } …
command-paused = Paused while “{ $command }” is waiting on { $node }. Press Play to continue
run-until-done = Run until done
run-until-done-hint = Run until all commands have finished, then pause
paused = The run is paused.
