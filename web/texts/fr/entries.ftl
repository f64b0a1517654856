# written = { $value }
written = { $value }

# placed = entry { $index } of term { $term }
placed = l’entrée { $index } du mandat { $term }

# first = the no-op entry of term { $term }
first = l’entrée no-op du mandat { $term }

# deletion = the deletion of { $key }
deletion = la suppression de { $key }

# read = { $command }
read = { $command }

# transaction = { $command }
transaction = { $command }

# compaction = { $command }
compaction = { $command }

# grant = { $command }
grant = { $command }

# revocation = { $command }
revocation = { $command }

# alarm = { $command }
alarm = { $command }

# membership = a membership change
membership = une reconfiguration

# address = a member's address
address = l’adresse d’un membre

# new-session = a new session
new-session = une nouvelle session

# end-of-session = the end of a session
end-of-session = la fin d’une session

# refusal = a rejected request
refusal = une requête rejetée

# empty = no-op
empty = no-op

# health = the record of { $node }'s health
health = l’entrée sur la santé de { $node }
