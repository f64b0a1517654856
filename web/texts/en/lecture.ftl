# What a lecturer tries without the console.

# The form for a value: "Write [pizza] to [/lunch]".
write = Write
to-key = to
no-value = Type a value, and press Enter.
no-key = Type a key.
no-node = No node runs, so none can be asked.
character = Only the console takes { $character } there.
needs-slash = A path of ZooKeeper begins with `/`.
has-slash = A key of Consul does not begin with `/`.

# Its keys
write-it = Write it
in-new-run = in a new run
other-field = value, key
earlier = earlier ones
close = close

# The questions of a class. Each continues the first line.
what-if = What if …
slow-leader = { $system ->
    [redis] the primary is only slow?
   *[other] the leader is only slow?
}
all-restart = all restart at once?
dies-after-ok = it dies right after OK?
needs-leader = No leader runs at this moment
what-if-note = The run shows the answer.

# More keys of the presenter mode
type-key = type
what-if-key = what if
anew-key = anew
speaker-key = notes
wake-key = wake { $node }
run-before = brings the run before back, with all its branches
