# computing = Simulating each system…
computing = Simulation de chaque système…

# open-run = Explore run
open-run = Explorer

# other-questions = More questions:
other-questions = Autres questions :

# ok = ✓ OK
ok = ✓ OK

# failed = ✕ error
failed = ✕ erreur

# node = { $node } { $role }
node = { $node } { $role }

# has-value = has { $value }
has-value = a { $value }

# client-heard = client: { $answer }
client-heard = client : { $answer }

# missing-value-hint = This node does not have the value
missing-value-hint = Ce nœud n’a pas la valeur

# logged-value-hint = This node has the value in its log
logged-value-hint = Ce nœud a la valeur dans son journal

# value-hint = This node has the value
value-hint = Ce nœud a la valeur
