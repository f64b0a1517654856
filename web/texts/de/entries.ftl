# written = { $value }
written = { $value }

# placed = entry { $index } of term { $term }
placed = Eintrag { $index } aus Term { $term }

# first = the no-op entry of term { $term }
first = den No-op-Eintrag von Term { $term }

# deletion = the deletion of { $key }
deletion = die Löschung von { $key }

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
membership = eine Mitgliedschaftsänderung

# address = a member's address
address = die Adresse eines Mitglieds

# new-session = a new session
new-session = eine neue Sitzung

# end-of-session = the end of a session
end-of-session = das Ende einer Sitzung

# refusal = a rejected request
refusal = eine abgelehnte Anfrage

# empty = no-op
empty = No-op

# health = the record of { $node }'s health
health = der Eintrag zum Zustand von { $node }
