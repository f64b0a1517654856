# left = { $seconds } s left
left = faltam { $seconds } s

# left-short = { $seconds } s
left-short = { $seconds } s

# voted-for = voted for { $node }
voted-for = votou em { $node }

# voted-for-itself = voted for itself
voted-for-itself = votou em si

# stores-vote = storing vote for { $node }
stores-vote = gravando voto em { $node }

# stores-own-vote = storing its own vote
stores-own-vote = gravando o próprio voto

# stores-vote-short = storing
stores-vote-short = gravando

# refused = refused { $node }
refused = recusou { $node }

# full-disk = full disk
full-disk = disco cheio

# full = full
full = cheio

# slow-disk = slow disk
slow-disk = disco lento

# slow = slow
slow = lento

# fast-clock = fast clock
fast-clock = relógio rápido

# slow-clock = slow clock
slow-clock = relógio lento

# clock = clock
clock = relógio

# conflicts = term { $term }, not { $other }
conflicts = mandato { $term }, não { $other }

# deleted = deleted { $value }
deleted = apagou { $value }

# stepped-down = stepped down
stepped-down = deixou a liderança

# stores-entry = not yet on disk
stores-entry = ainda não em disco
