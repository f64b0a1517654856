# Changing a rule of Raft: its verdict, the run that shows its harm, and what a changed node does.

## In the list of rules.

title = Change a rule
offered = Ways to get it wrong
# The rules that are not in Figure 2 of the paper.
clients = Clients
duplicates = Execute a client's request only once, even if the log has it twice.
reads = Put reads through the log, like writes.
restore = Restore the rule

## The verdict.

verdict = { $harm ->
    [safety] This change *can violate* { $property }.
    [progress] This change *can stop all progress*.
    [time] This change *only costs time*.
   *[none] This change *did no harm* in any run that we tried.
}
size = The shortest run that we found has { SPELL($nodes) } { $nodes ->
    [one] node
   *[other] nodes
} and { SPELL($steps) } { $steps ->
    [one] step.
   *[other] steps.
}
with-change = With your rule, at step { $step }
with-rule = With Raft's rule
violated = In the end, { $property } is violated.
not-violated = No property is violated.
written = The write succeeds after { $time }.
not-written = No write has succeeded after { $time }.

## The buttons.

find = Let me find it myself
ask = Ask the class first
play-etcd = Play it on etcd
switch-on = Use it in this cluster
start = Start a cluster with it
to-table = Use it with a table
back = Back to the rule
# In the editor for a table. $names are names of changes, such as forget-vote.
in-table = The cluster will run modified Raft ({ $names }), but the answers are those for correct Raft.

## What happens in a step.

set = { $is-on ->
    [yes] From now on, the nodes run with the change { $name }.
   *[no] From now on, the nodes run without the change { $name }.
}
leads = { $node } leads term { $term }.
stands = { $node } is a candidate in term { $term }.
loses = { $node } stands in term { $term }, but learns of term { $later }.
votes = { $node } gives { $candidate } its vote in term { $term }.
knows = { $node } has committed { $entries }.
sends = { $is-empty ->
    [yes] { $node } sends a heartbeat to { $to }.
   *[no] { $node } sends AppendEntries to { $to }.
}
answers = { $accepts ->
    [yes] { $node } accepts { $from }'s AppendEntries.
   *[no] { $node } rejects { $from }'s AppendEntries.
}
ignores = { $node } ignores the message from { $from }.
writes = { $node } writes { $entries }.
deletes = { $node } loses { $entries }.
commits = { $node } commits { $entries }.
forgets = { $node } forgets its vote.
resets = { $node } restarts its election timer.
halts = { $node } halts because its log would have a gap, or is too short for its commitIndex or a nextIndex.
restarts = { $node } crashes and restarts.
requests = A client sends { $command }.
responds = The client receives { $response }.
let-run = The nodes now run by themselves, and a client tries to write.

## The question for a class.

question = What is the worst that this change can do?
choice = { $harm ->
    [safety] It can violate a safety property
    [progress] It can bring all progress to a halt
    [time] It can make the cluster slower
   *[none] It makes no real difference
}

## The task.

task-safety = Find a run that violates a property. The nodes act only when you tell them to, with `stand`, `propose` and `replicate`.
task-progress = Get the cluster stuck, and show it with `put a 1`.
goal-safety = A property is violated
goal-progress = A write fails despite a majority
hint = Try { $lines }.

## What a violation means, and details of a story.

two-leaders = Two nodes have led the same term.
lacks-entry = A leader lacks a committed entry, so that write can be lost.
logs-differ = Two logs have an entry with the same index and term, but are not identical up to there.
states-differ = Two nodes have applied different commands at the same index.
wrong-response = A client has received a response that a single computer would never have given.
has-voted = { $node } has voted for { $candidate } in term { $term }.
retries = No response comes in time, so the client sends the same request again.
delayed = The message from { $from } to { $to } is delayed.
arrives = { $from }'s delayed message from term { $term } reaches { $to }.
overwrites = { $node } overwrites its entry { $index } from term { $term }.
voted-twice = { $node } has now voted twice in term { $term }, first for { $first } and then for { $second }.
cause = The cause is the changed rule: “{ $rule }”
demands = That property says: “{ $statement }”
repaired = The leader thus repairs the log: { $overwrite }

## Finding a change.

instructive = The ten most instructive mistakes
only-reported = Show only mistakes that real projects have made
reported = Reports of this mistake:

## Snapshots and members.

sends-snapshot = { $node } sends its snapshot to { $to }.
saves = { $node } saves a snapshot through index { $index }.
interrupted = { $node } crashes between the two writes of a snapshot.
task-commands = You will also need { $commands }.
answers-query = { $node } answers a read-only query.
steps-down = { $node } steps down.
vote-changed = A node has voted for two candidates in one term.
refused = The node refuses { $command }.
