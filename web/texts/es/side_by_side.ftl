# computing = Simulating each system…
computing = Simulando cada sistema…

# open-run = Explore run
open-run = Explorar

# other-questions = More questions:
other-questions = Más preguntas:

# ok = ✓ OK
ok = ✓ OK

# failed = ✕ error
failed = ✕ error

# node = { $node } { $role }
node = { $node } { $role }

# has-value = has { $value }
has-value = tiene { $value }

# client-heard = client: { $answer }
client-heard = cliente: { $answer }

# missing-value-hint = This node does not have the value
missing-value-hint = Este nodo no tiene el valor

# logged-value-hint = This node has the value in its log
logged-value-hint = Este nodo tiene el valor en su log

# value-hint = This node has the value
value-hint = Este nodo tiene el valor
