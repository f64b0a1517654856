# The label between a node and its log. A narrow column has only the short forms.

left = { $seconds } s left
left-short = { $seconds } s
voted-for = voted for { $node }
voted-for-itself = voted for itself
stores-vote = storing vote for { $node }
stores-own-vote = storing its own vote
stores-vote-short = storing
refused = refused { $node }
full-disk = full disk
full = full
slow-disk = slow disk
slow = slow
fast-clock = fast clock
slow-clock = slow clock
clock = clock
conflicts = term { $term }, not { $other }
deleted = deleted { $value }
stepped-down = stepped down
stores-entry = not yet on disk
