# left = { $seconds } s left
left = encore { $seconds } s

# left-short = { $seconds } s
left-short = { $seconds } s

# voted-for = voted for { $node }
voted-for = a voté pour { $node }

# voted-for-itself = voted for itself
voted-for-itself = a voté pour soi

# stores-vote = storing vote for { $node }
stores-vote = écrit son vote pour { $node }

# stores-own-vote = storing its own vote
stores-own-vote = écrit son propre vote

# stores-vote-short = storing
stores-vote-short = écrit

# refused = refused { $node }
refused = a refusé { $node }

# full-disk = full disk
full-disk = disque plein

# full = full
full = plein

# slow-disk = slow disk
slow-disk = disque lent

# slow = slow
slow = lent

# fast-clock = fast clock
fast-clock = horloge rapide

# slow-clock = slow clock
slow-clock = horloge lente

# clock = clock
clock = horloge

# conflicts = term { $term }, not { $other }
conflicts = mandat { $term }, pas { $other }

# deleted = deleted { $value }
deleted = { $value } supprimé

# stepped-down = stepped down
stepped-down = a démissionné

# stores-entry = not yet on disk
stores-entry = pas encore sur disque
