# left = { $seconds } s left
left = noch { $seconds } s

# left-short = { $seconds } s
left-short = { $seconds } s

# voted-for = voted for { $node }
voted-for = stimmte für { $node }

# voted-for-itself = voted for itself
voted-for-itself = stimmte für sich

# stores-vote = storing vote for { $node }
stores-vote = sichert Stimme für { $node }

# stores-own-vote = storing its own vote
stores-own-vote = sichert eigene Stimme

# stores-vote-short = storing
stores-vote-short = sichert

# refused = refused { $node }
refused = lehnte { $node } ab

# full-disk = full disk
full-disk = Platte voll

# full = full
full = voll

# slow-disk = slow disk
slow-disk = Platte langsam

# slow = slow
slow = träge

# fast-clock = fast clock
fast-clock = Uhr zu schnell

# slow-clock = slow clock
slow-clock = Uhr zu langsam

# clock = clock
clock = Uhr

# conflicts = term { $term }, not { $other }
conflicts = Term { $term }, nicht { $other }

# deleted = deleted { $value }
deleted = { $value } gelöscht

# stepped-down = stepped down
stepped-down = zurückgetreten

# stores-entry = not yet on disk
stores-entry = noch nicht gespeichert
