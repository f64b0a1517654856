# Systems side by side.

computing = Simulating each system…
# Opens this system's run in the cluster view.
open-run = Explore run
other-questions = More questions:

# The response that a client received
ok = ✓ OK
failed = ✕ error

# Nodes
node = { $node } { $role }
has-value = has { $value }
client-heard = client: { $answer }
missing-value-hint = This node does not have the value
logged-value-hint = This node has the value in its log
value-hint = This node has the value
