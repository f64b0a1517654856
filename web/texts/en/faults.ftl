# The lab.

partitions = Partitions
partitions-note = A partition cuts the links between groups of nodes. A node that belongs to two groups acts as a bridge. To cut a single link or isolate one node, use that node's ⋯ menu.
leader-alone = Isolate leader
leader-in-minority = Leader in minority
bridge = Two bridged groups
three-groups = Three groups
heal = Heal all

links = All links
links-note = To change a single link, use the ⋯ menu of one of its nodes.
disks = All disks
disks-note = To change a single disk, use its node's ⋯ menu.
clients = Clients
clients-note = Each client sends a request, waits for the response, and pauses before sending the next one. Clients retry just as real ones do.

members = Members
more-on-members = Member lists and addresses
members-note = Membership changes go through etcd's own checks, so each button waits until etcd accepts its change.
add-member = Add { $node }
add-learner = Add { $node } as learner
promote-learner = Promote { $node }
remove-member = Remove { $node }
# Before the menu of members.
peer-urls-of = Peer URLs for

node-settings = Node settings
node-settings-note = Like etcd's command-line flags, these settings take effect the next time a node starts.
