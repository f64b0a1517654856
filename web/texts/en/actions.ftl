# What the user has done. Events that follow have sentences of their own.

# Nodes.
crash = { $node } loses power.
restart = { $node } restarts.
pause = { $node } is paused, so its messages and clients must wait.
resume = { $node } resumes.
campaign = { $node } is asked to start an election.
# $heartbeats is a number of ticks. By default, a leader sends one heartbeat per tick.
election-timeout = For this term, { $node }'s election timeout is set to { $heartbeats } ticks.
transfer-leader = { $node } is asked to transfer leadership to { $to }.
options = { $node } will use the new settings the next time it starts.
join = { $node } starts with an empty disk and waits for the leader to contact it.
restore = { $node }'s disk is restored from a snapshot to form a new cluster of { $members }.
force-new-cluster = { $node } is forced to form a new cluster of its own, and keeps the committed data on its disk.
new-cluster = { $node } is given an empty data directory to form a new cluster of { $members }.
reconfigure = { $node } is asked to propose a new configuration (voters: { $voters }).
reconfigure-with-learners = { $node } is asked to propose a new configuration (voters: { $voters }; learners: { $learners }).

# Disks.
disk-sync = { $node } now takes { $time } to sync its disk.
disk-full = { $node }'s disk is full, so the node will stop the next time it has to write.
disk-free = { $node } has free disk space again.
disk-lies = { $node }'s disk now reports syncs before they finish, so a crash can lose data.
disk-is-honest = { $node }'s disk now reports syncs correctly.
wipe = { $node }'s disk has been erased.

# Clocks.
clock-correct = { $node }'s clock now runs at the correct speed.
clock-fast = { $node }'s clock now runs { $share } too fast, so its timeouts expire early.
clock-slow = { $node }'s clock now runs { $share } too slow, so its timeouts expire late.
clock-jump = { $node }'s clock jumps forward by { $time }.

# One direction of a link.
link-cut = The link from { $from } to { $to } is cut.
link-healed = The link from { $from } to { $to } is restored.
latency = { $shape ->
    [bell] Messages from { $from } to { $to } now take { $time }, usually near the middle of that range.
    [long-tail] Messages from { $from } to { $to } now take { $time }, usually near the minimum.
   *[even] Messages from { $from } to { $to } now take { $time }.
}
no-loss = On the link from { $from } to { $to }, no messages are lost at random.
loss = On the link from { $from } to { $to }, { $share } of messages are lost.
no-duplicates = On the link from { $from } to { $to }, no messages are duplicated at random.
duplicates = On the link from { $from } to { $to }, { $share } of messages are duplicated.
no-reordering = On the link from { $from } to { $to }, no messages are reordered at random.
reordering = On the link from { $from } to { $to }, { $share } of messages are reordered.
unlimited-bandwidth = The link from { $from } to { $to } has unlimited bandwidth.
bandwidth = The link from { $from } to { $to } is limited to { $kilobytes } kB/s.

# A range of times for a disk or a link: “10 ms to 30 ms”.
span = { $min } to { $max }

# The whole network. $sides lists the sides of a partition: “n1 and n2 | n3, n4 and n5”.
isolated = No node can reach any other.
one-side = Only { $nodes } can reach each other.
split = The network is partitioned: { $sides }.
# In place of an empty side.
no-node = no nodes
heal = The network has healed.

# Messages.
deliver = A message is delivered immediately.
drop = A message is dropped.
duplicate = A message is duplicated, and both copies arrive together.
delay = A message is delayed by { $time }.
hold = A message is held until it is released.
release = A message is released and delivered.

# Clients.
request = A client sends a request to { $node }.
cancel-request = A client abandons request { $request }.
open-stream = A client opens a stream to { $node }.
send-on-stream = A client sends a request on stream { $stream }.
close-stream = A client closes stream { $stream }.
workload = { $clients ->
    [0] The simulated clients stop.
    [one] One simulated client starts.
   *[other] { $clients } simulated clients start.
}

# Programs.
start-program = A client starts on { $node }: { $command }.
program = Client { $program } receives input.
output = { $node } prints { $line }
