# The panel that explains a run, with the story of a write, a read, an election, a recovery or a membership change.

# The parts of the panel.
change = Making a change
write = Writing { $value }
deletion = Deleting { $key }
election = The election
read = Reading { $key }
recovery = { $node }'s recovery
members = The membership change
others = Recent stories:
no-story = The next write or election will appear here, step by step.
rule = The rule that decided
variables = The message and the variables
only-message = The message
other-checks = Other checks, and what the paper says

# The lines of a write. Each is a short item in a list, in which “it” is the entry.
asked = A client sends it to { $nodes }
forwarded = { $node } forwards it to the leader
appended = { $nodes } appends { $entry } as entry { $index }
stored = { $count ->
    [one] { $nodes } stores it
   *[other] { $nodes } store it
}
acknowledged = { $count ->
    [one] { $nodes } acknowledges it
   *[other] { $nodes } acknowledge it
}
decided = { $nodes } acknowledges it: a majority, so it is committed
decided-by-disk = { $nodes }'s own disk completes a majority: committed
committed = { $nodes } commits it
committed-with = { $nodes } commits it with an entry of term { $term }
applied = { $count ->
    [one] { $nodes } applies it
   *[other] { $nodes } apply it
}
applied-and-responded = { $nodes } applies it and responds
learned = { $count ->
    [one] { $nodes } learns of the commit and applies it
   *[other] { $nodes } learn of the commit and apply it
}
executed = { $count ->
    [one] { $nodes } executes the command
   *[other] { $nodes } execute the command
}
responded = The client receives its response
failed = The client's request ends in an error

# A write of Kubernetes, whose condition may not hold.
refused = { $count ->
    [one] { $nodes } rejects it: conflict
   *[other] { $nodes } reject it: conflict
}
printed = kubectl prints { $text }

# A write is interrupted.
crashed = { $nodes } crashes
lost = { $nodes } crashes and loses it
cut-off = { $leader } is cut off from { $nodes }
reconnected = { $leader } can reach { $nodes } again
healed = The network heals
stepped-down = { $count ->
    [one] { $nodes } steps down
   *[other] { $nodes } step down
}
succeeded-with = { $nodes } takes over, and has the entry
succeeded-without = { $nodes } takes over without the entry
retried = { $nodes } appends the client's retry as entry { $index }
overwritten = { $count ->
    [one] { $nodes } overwrites it
   *[other] { $nodes } overwrite it
}
superseded = { $nodes } commits a conflicting entry, so this one is lost
replaced = { $count ->
    [one] { $nodes } replaces its data with a snapshot
   *[other] { $nodes } replace their data with a snapshot
}

# The lines of an election.
polled = { $count ->
    [one] { $nodes } starts a PreVote round
   *[other] { $nodes } start a PreVote round
}
stood = { $count ->
    [one] { $nodes } starts an election
   *[other] { $nodes } start an election
}
stood-for = { $nodes } starts an election for term { $term }
voted = { $count ->
    [one] { $nodes } votes for { $candidate }
   *[other] { $nodes } vote for { $candidate }
}
denied = { $count ->
    [one] { $nodes } refuses to vote for { $candidate }
   *[other] { $nodes } refuse to vote for { $candidate }
}
counted = { $count ->
    [one] { $candidate } receives the vote of { $nodes }
   *[other] { $candidate } receives the votes of { $nodes }
}
elected = { $nodes }'s vote completes a majority: { $candidate } wins
won = { $nodes } becomes the leader
promoted = { $nodes } becomes the primary
followed = { $count ->
    [one] { $nodes } follows { $leader }
   *[other] { $nodes } follow { $leader }
}
ignored = { $candidate }'s request is ignored by { $nodes }
split = The vote in term { $term } is split

# The lines of a read.
asked-to-read = A client asks { $nodes }
redirected = The client is redirected to { $leader }
moved = The client moves to { $node }
read-locally = { $nodes } answers from its own copy
read-appended = { $nodes } appends the read as entry { $index }
asked-for-index = { $nodes } asks { $leader } how much is committed
awaited-commit = { $nodes } must first commit in its own term
checked = { $nodes } checks that it still leads
confirmed = The leader is confirmed by { $nodes }
convinced = { $nodes }'s confirmation completes a majority
granted-index = { $nodes } replies that entry { $index } is committed
had-index = { $nodes } has applied entry { $index }
awaited-index = { $nodes } waits to apply entry { $index }
found = The client reads: { $value }
found-stale = The client reads: { $value }, which is stale

# The lines of a recovery.
restarted = { $nodes } starts with its log up to entry { $index }
started-empty = { $nodes } starts with an empty log
lagged = Its catalog lags, because it does not know what is committed
rejected = { $nodes } has no matching entry at index { $index }
backed-up = { $nodes } goes back to entry { $index }
truncated = { $nodes } deletes its log from entry { $index } on
received = { $nodes } appends { $entries }
applied-up-to = { $nodes } applies its log up to entry { $index }
caught-up = { $nodes } has caught up with the leader

# The lines of a membership change.
configured = For { $nodes }, a majority is now { $needed } of { $of }
joint = For { $nodes }, decisions now need two majorities
removed = { $nodes } shuts down

# What has yet to happen. Screen readers say the first message before each of the others.
ahead = Still to come:
ahead-response = A leader appends it, or the request fails
ahead-storing = The followers store it
ahead-majority = A majority acknowledges it
ahead-fate = A later leader commits or replaces it
ahead-applying = The leader applies it
ahead-learning = The followers learn of the commit
ahead-timeout = A node starts an election
ahead-votes = A candidate wins if a majority votes for it
ahead-overwriting = The nodes that still have it overwrite it
ahead-confirmation = A majority confirms the leader
ahead-result = The client receives a value or an error
ahead-contact = A leader makes contact
ahead-catching-up = The node applies all that is committed

# Beside the caption: the panel, the meter of a read, and a client that has read a stale value.
no-rule = No rule of Raft decides anything in this step.
meter-confirmed = { $count } of { $of } confirmed
meter-read = read
newer = { $value }, not { $newer }
timed-out = { $nodes }'s timer runs out first
unanswered = The client gets no answer
end = This is the end of the story.
rafts-rule = Raft's rule
details = Details
