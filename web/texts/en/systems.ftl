# What differs between the systems, and sentences about systems other than etcd.

# How a system replicates, in the menu of systems.
about-raft = Raft: writes wait for a majority
about-sentinel = Sentinel: writes wait for no replica
about-zab = Zab: writes wait for a majority
about-program = Your program decides

# The same in a word.
raft = Raft
sentinel = Sentinel
zab = Zab
its-own = custom

# The key to the table of logs.
log-signs-zookeeper = number = epoch · dashed = not committed · hatched = not on disk
log-signs-redis = number = epoch of the primary that sent the command

# The hint beside the leader on a first visit, in two lines: “Click the leader / to crash it.”
click-leader = Click the leader
click-primary = Click the primary
tap-leader = Tap the leader
tap-primary = Tap the primary
it-crashes = to crash it.

# The beginning.
one-started = A single server has started, so its data is not replicated.
started = { $system ->
    [redis] { SPELL($nodes, case: "upper") } servers have started, each with a sentinel. n1 is the primary.
   *[other] { SPELL($nodes, case: "upper") } servers have started and are looking for a leader.
}
program-started = { $nodes ->
    [one] 1 node has started running your program.
   *[other] { $nodes } nodes have started running your program.
}

# Elections.
started-election = { $system ->
    [zookeeper] { $node } times out and starts an election for epoch { $term }.
    [redis] { $node } times out and starts an election for epoch { $term }.
   *[other] { $node } times out and starts an election for term { $term }.
}
timed-out = { $system ->
    [redis] { $node } has gone too long without hearing from a primary.
   *[other] { $node } has gone too long without hearing from a leader.
}
# A ZooKeeper server can change its vote, and the epoch begins only afterwards.
voted = { $system ->
    [redis] { $node } votes for { $candidate } to become the primary.
   *[other] { $node } votes for { $candidate } to become the leader.
}
voted-in-term = { $system ->
    [zookeeper] { $node } votes for { $candidate } in epoch { $term }.
    [redis] { $node } votes for { $candidate } in epoch { $term }.
   *[other] { $node } votes for { $candidate } in term { $term }.
}
elected = { $system ->
    [zookeeper] { $node } wins a majority and becomes the leader for epoch { $term }.
   *[other] { $node } wins a majority and becomes the leader for term { $term }.
}
first-primary = { $node } is the primary.
promoted = The sentinels have promoted { $node } to primary for epoch { $term }.
follows = { $system ->
    [zookeeper] { $node } follows { $leader } in epoch { $term }.
    [redis] { $node } follows { $leader } in epoch { $term }.
   *[other] { $node } follows { $leader } in term { $term }.
}
has-no-leader = { $system ->
    [zookeeper] { $node } knows of no leader in epoch { $term }.
    [redis] { $node } knows of no primary in epoch { $term }.
   *[other] { $node } knows of no leader in term { $term }.
}
stepped-down = { $system ->
    [redis] { $node } is now a replica.
   *[other] { $node } is now a follower.
}

# Servers that crash and start.
crashed = { $node } has crashed.
leader-crashed = { $system ->
    [redis] { $node }, the primary, has crashed.
   *[other] { $node }, the leader, has crashed.
}
restarted = { $node } restarts with whatever is on its disk.
starts = { $node } starts.
truncated = { $system ->
    [redis] { $node } deletes { $entry } from its log because the entry is not in the primary's log.
   *[other] { $node } deletes { $entry } from its log because the entry is not in the leader's log.
}
# Redis keeps its data in memory, and does not stop.
disk-full = { $node }'s disk is full.

# Redis commands.
executes = { $node } executes { $command }.
executed = { $node } executes { $command } and replies without waiting for its replicas.
copied = { $node } has received { $command }, which is now on { $copies } of { $of } servers.
has-command = { $node } has command { $index }.
has-executed = { $node } has executed command { $index }.

# Client programs, and the log of a server.
client-starts = A client starts on { $node }: { $command }
client-prompts = A client at { $node } is waiting for a command.
client-asks = A client at { $node } sends { $command }
client-done = The client at { $node } is told that its command has completed.
client-hears = The client at { $node } receives { $output }
# $output is an error message in code style, which ends the first sentence.
client-pauses = A client at { $node } is paused.
client-continues = The client at { $node } resumes.
client-ends = The client at { $node } exits.
logged = { $node }: { $line }
client-cannot-tell = The client at { $node } receives an error, and cannot tell whether its command has taken effect.
