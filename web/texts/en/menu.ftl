# The menus of nodes, links and messages.

# Titles
node = Node { $node }
links-of-node = { $node }'s links
leadership-of-node = { $node }: transfer leadership
link = Link { $a } – { $b }
messages = Messages from { $from } to { $to }
message = Message

nothing = No actions available

# The sections of a node's menu
network = Network
machine = Disk and clock
membership = Membership and settings

# The state of a node
known-leader = Known leader
voted-for = Voted for
nobody = nobody
on-disk = On disk
committed = Committed
applied = Applied
up-to = up to entry { $index }
no-entry = no entry
timer = Election timer

# Nodes
crash = Crash
restart = Restart
erase-disk = Erase disk
pause = Pause process
resume = Resume process
pause-clients = Pause clients
resume-clients = Resume clients
start-election = Time out
take-leadership = Take over as leader
isolate = Isolate node
cut-outgoing = Cut everything outgoing
heal-links = Heal all links
open-links = Cut or change a link…
cut-link-to = Cut the link to { $node }
heal-link-to = Heal the link to { $node }
open-link-to = Change the link to { $node }…
transfer-leadership = Transfer leadership…
transfer-to = to { $node }
election-timeout = Election timeout…
slow-disk = Disk: slow (0.4 to 0.8 s)
normal-disk = Disk: normal speed
full-disk = Disk: full
free-disk = Disk: not full
disk-settings = Disk settings…
fast-clock = Clock: double speed
normal-clock = Clock: normal speed
clock-settings = Clock settings…
node-settings = Settings for next start…

# Links
cut = Cut
heal = Heal
cut-direction = Cut only { $from } → { $to }
heal-direction = Heal only { $from } → { $to }
slow-link = Slow (0.5 to 1 s)
normal-link = Normal speed
lossy-link = Drop 30% of messages
lossless-link = Normal loss rate
link-settings = Settings for both directions…
direction-settings = Settings for { $from } → { $to }…

# Messages
deliver = Deliver now
drop = Drop
duplicate = Duplicate
delay = Delay…
hold = Hold
release = Release

# The tooltip of a link, which opens its menu. $link names it and its faults.
link-hint = { $link }: click for actions

# Moves a node to another side of a partition.
join-side = Join { $node }'s side
