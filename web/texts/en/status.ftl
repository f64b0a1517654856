# The label between a node and its log. A narrow column has only the short forms.

left = { $seconds } s left
left-short = { $seconds } s
voted-for = voted for { $node }
voted-for-itself = voted for itself
refused = refused { $node }
full-disk = full disk
full = full
slow-disk = slow disk
slow = slow
fast-clock = fast clock
slow-clock = slow clock
clock = clock
