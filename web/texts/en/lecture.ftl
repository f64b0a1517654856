# What a lecturer tries without the console.

# Why the client's form cannot send a request.
no-node = No node is running, so none can take the request.
# $character is a character in the key or the value that this form cannot handle.
character = To use { $character } here, type the command in the console.
no-key = Type a key.
needs-slash = A ZooKeeper path must begin with `/`.
has-slash = A Consul key must not begin with `/`.

# What each keyboard shortcut does in that form
write-it = Write
in-new-run = in a new run
other-field = switch field
earlier = history
close = close

# More keys of the presenter mode
type-key = type
what-if-key = what if …
anew-key = new run
speaker-key = notes
wake-key = resume { $node }
# Follows the name of a key.
run-before = brings back the previous run, with all its branches
step-write-key = write in steps
time-moves = Playing
time-waits = Waiting for you
time-is-paused = Paused
