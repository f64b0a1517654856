# The system that follows Figure 2 of the Raft paper. Names of messages and fields, such as AppendEntries, nextIndex and
# XTerm, are not translated.

## In the menu of systems.

name = Raft, as in the paper
about = Figure 2, without etcd's extensions

## What the user has done.

loaded = The nodes start with the logs of the table.
handed = { $node } is handed a hand-made { $name } in { $from }'s name.
propose = { $count ->
    [one] { $node } is asked to append an entry to its log.
   *[other] { $node } is asked to append { $count } entries to its log.
}
replicate = { $node } is asked to send AppendEntries to { $to }.
hold-next = The next message from { $node } to { $to } will be held until it is released.
defers = From now on, { $node } puts off one of its duties.
defers-nothing = { $node } no longer puts off any of its duties.
set-no-op = { $is-on ->
    [yes] From now on, a new leader appends a no-op entry.
   *[no] From now on, a new leader does not append a no-op entry.
}
set-fast-back-up = { $is-on ->
    [yes] From now on, a leader can back up by a whole term after a rejection.
   *[no] From now on, a leader goes back by one entry after a rejection.
}
set-max-entries = { $count ->
    [0] From now on, an AppendEntries can carry any number of entries.
    [one] From now on, an AppendEntries carries at most one entry.
   *[other] From now on, an AppendEntries carries at most { $count } entries.
}
set-timers = { $is-on ->
    [yes] The election timers are running.
   *[no] The election timers are stopped, so a node starts an election only when it is told to.
}
set-sending = { $is-on ->
    [yes] A leader now sends AppendEntries by itself.
   *[no] A leader now sends AppendEntries only when it is told to.
}

## What a node does.

# As in “n2 sends a rejection to n1.”
with-rejection = a rejection
would-lose-committed = { $node } stops because the AppendEntries would delete entries that it has committed.

## Notes below the rules. The fast back-up is a variant in which a leader can skip many entries after one rejection.

beyond = Beyond Figure 2
note-conflict = With the fast back-up, the rejection also tells the leader how far to back up.
note-past-end = { $from }'s log is too short, so the fast back-up moves nextIndex just past its end (XLen).
note-past-term = { $node } also has entries from term { $term } (XTerm), so the fast back-up moves nextIndex just past the last of them.
note-before-term = { $node } has no entry from term { $term } (XTerm), so the fast back-up moves nextIndex to where that term begins in { $from }'s log (XIndex).
note-duplicate = A client has repeated a request. The node can tell from its serial number, and does not execute it again (§8).

## The settings in the lab. Each hint says what its field expects.

settings = Variants of Raft
no-op = No-op entry
no-op-hint = whether a new leader appends a no-op entry
fast-back-up = Fast back-up
fast-back-up-hint = whether a leader can skip a whole term after a rejection
max-entries = Entries per message
max-entries-hint = a number, such as 1, or unlimited
manual = Manual mode
manual-hint = whether nodes start elections and send AppendEntries only when they are told to

# Below the picture, while that mode is on.
manual-mode = In manual mode, nodes start elections and send AppendEntries only when they are told to.
leave-manual-mode = Let them run

## The form for a hand-made message.

hand = Make a message…
# In the menu of a node.
hand-to-node = Hand it a message…
hand-title = Hand-made message
message = message
from = from
to = to
# “entries” is the name of the field, into which the user types a term for each entry.
entries = entries (terms)
deliver = Deliver
time-out = Let { $node } time out
not-a-number = { $field } must be a whole number, such as 3.
not-terms = Give the term of each entry, such as 2 2 3, or leave the field empty.
