# written = { $value }
written = { $value }

# placed = entry { $index } of term { $term }
placed = a entrada { $index } do mandato { $term }

# first = the no-op entry of term { $term }
first = a entrada no-op do mandato { $term }

# deletion = the deletion of { $key }
deletion = a exclusão de { $key }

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
membership = uma mudança de membros

# address = a member's address
address = o endereço de um membro

# new-session = a new session
new-session = uma nova sessão

# end-of-session = the end of a session
end-of-session = o fim de uma sessão

# refusal = a rejected request
refusal = uma requisição rejeitada

# empty = no-op
empty = no-op

# health = the record of { $node }'s health
health = o registro da saúde de { $node }
