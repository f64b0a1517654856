# computing = Simulating each system…
computing = Simulando cada sistema…

# open-run = Explore run
open-run = Ver execução

# other-questions = More questions:
other-questions = Mais perguntas:

# ok = ✓ OK
ok = ✓ OK

# failed = ✕ error
failed = ✕ erro

# node = { $node } { $role }
node = { $node } { $role }

# has-value = has { $value }
has-value = tem { $value }

# client-heard = client: { $answer }
client-heard = cliente: { $answer }

# missing-value-hint = This node does not have the value
missing-value-hint = Este nó não tem o valor

# logged-value-hint = This node has the value in its log
logged-value-hint = Este nó tem o valor no log

# value-hint = This node has the value
value-hint = Este nó tem o valor
