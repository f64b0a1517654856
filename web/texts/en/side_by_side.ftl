# Systems side by side.

systems = Systems
close = Close
computing = The runs are being played…
open-run = Go on here
other-questions = Another question:

# What a client has heard
ok = ✓ OK
failed = ✕ error

# Nodes
node = { $node } { $role }
has-value = has { $value }
client-heard = client: { $answer }
missing-value-hint = The node does not have the value
logged-value-hint = The node has the value in its log
value-hint = The node has the value
