# left = { $seconds } s left
left = faltan { $seconds } s

# left-short = { $seconds } s
left-short = { $seconds } s

# voted-for = voted for { $node }
voted-for = votó por { $node }

# voted-for-itself = voted for itself
voted-for-itself = votó por sí mismo

# stores-vote = storing vote for { $node }
stores-vote = guarda voto por { $node }

# stores-own-vote = storing its own vote
stores-own-vote = guarda su propio voto

# stores-vote-short = storing
stores-vote-short = guarda

# refused = refused { $node }
refused = rechazó a { $node }

# full-disk = full disk
full-disk = disco lleno

# full = full
full = lleno

# slow-disk = slow disk
slow-disk = disco lento

# slow = slow
slow = lento

# fast-clock = fast clock
fast-clock = reloj rápido

# slow-clock = slow clock
slow-clock = reloj lento

# clock = clock
clock = reloj

# conflicts = term { $term }, not { $other }
conflicts = mandato { $term }, no { $other }

# deleted = deleted { $value }
deleted = borró { $value }

# stepped-down = stepped down
stepped-down = dejó de ser líder

# stores-entry = not yet on disk
stores-entry = aún no en disco
