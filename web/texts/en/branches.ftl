# Branches of a run.

open = Branches…
open-hint = Compare, rename or delete the branches of this run
title = Branches
note = Acting at an earlier moment starts a new branch. If you delete a branch, any branches that grew from it are kept and attached to its parent.
back-to = Back to { $branch }

# The list
name = Name
rename-hint = Name of { $branch }. Press Enter to rename it
starts-from = Starts from
run-start = the start
after-start = { $parent }, at the start
after-event = { $parent }, after event { GROUPED($event) }
events = Events
trace-hash = Trace hash
computing = computing…
actions = Actions
# Marks the branch that is on screen.
shown = current
show = Show
delete = Delete
delete-hint = Delete this branch. You can undo this until you delete another one
delete-shown-hint = Switch to another branch before you delete this one
was-deleted = Deleted “{ $branch }”.
undo = Undo

# Comparing two branches: “Compare [one] with [another]”.
compare = Compare
compare-with = with
find-difference = Find first difference
only-one = There is only one branch so far. To start another, go back in time and do something different.
are-same = The branches are identical for all { GROUPED($events) } events of the shorter one.
first-difference = The branches diverge at event { GROUPED($event) }:
go-there = Show in { $branch }
timelines = Timelines of both branches
without-leader = no leader for { $seconds } s
at-end = At the end of each branch
same-nodes = Identical in both branches: { $nodes }

# The hash of the current branch
compute-hash = Compute hash
hash-of-events = of { GROUPED($events) } events:
copy-hash = Copy hash
hash-note = The hash identifies the current branch up to its latest event, and it is the same on every machine. To compute it from the saved file, run:

# A branch is named after the action that started it.
crashed = { $node } crashed
restarted = { $node } restarted
paused = { $node } paused
