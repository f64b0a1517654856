# computing = Simulating each system…
computing = Die Systeme werden simuliert …

# open-run = Explore run
open-run = Lauf öffnen

# other-questions = More questions:
other-questions = Weitere Fragen:

# ok = ✓ OK
ok = ✓ OK

# failed = ✕ error
failed = ✕ Fehler

# node = { $node } { $role }
node = { $node } { $role }

# has-value = has { $value }
has-value = hat { $value }

# client-heard = client: { $answer }
client-heard = Client: { $answer }

# missing-value-hint = This node does not have the value
missing-value-hint = Dieser Knoten hat den Wert nicht

# logged-value-hint = This node has the value in its log
logged-value-hint = Dieser Knoten hat den Wert in seinem Log

# value-hint = This node has the value
value-hint = Dieser Knoten hat den Wert
