# written = { $value }
written = { $value }

# placed = entry { $index } of term { $term }
placed = la entrada { $index } del mandato { $term }

# first = the no-op entry of term { $term }
first = la entrada no-op del mandato { $term }

# deletion = the deletion of { $key }
deletion = el borrado de { $key }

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
membership = un cambio de miembros

# address = a member's address
address = la dirección de un miembro

# new-session = a new session
new-session = una sesión nueva

# end-of-session = the end of a session
end-of-session = el fin de una sesión

# refusal = a rejected request
refusal = una petición rechazada

# empty = no-op
empty = no-op

# health = the record of { $node }'s health
health = el registro de la salud de { $node }
