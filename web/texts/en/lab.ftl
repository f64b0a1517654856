# The lab.

partitions = Partitions
partitions-note = Cuts the links between the groups. A node in two groups is a bridge. For a single link or node, use the menu ⋯ of a node.
leader-alone = Leader alone
leader-in-minority = Leader in the minority
bridge = Two groups and a bridge
three-groups = Three groups
heal = Heal all

# Above all that follows.
more = More
links = All links
links-note = For a single link, use the menu ⋯ of a node.
disks = All disks
disks-note = For a single disk click the ⋯ of its node.
clients = Clients
clients-note = Each client sends a request, waits for the response, pauses, and sends the next. Clients retry as real ones do.

members = Members
members-note = Membership changes as in etcd, with the same checks. The console shows each command.
add-member = Add { $node }
add-learner = Add { $node } as a learner
promote-learner = Promote { $node }
remove-member = Remove { $node }
# Before the menu of members.
peer-urls-of = Peer URLs of

node-settings = Node settings
node-settings-note = Used from the next start of each node on, like the flags of etcd.
