# The client's form.

# In the node's menu.
open = Read or write…
key = Key
read = Read { $key }
read-own = Read { $node }'s own copy of { $key }
delete = Delete

# Below a read: how it is answered.
by-majority = linearizable: a majority confirms the leader
by-log = linearizable: it goes through the leader's log
by-lease = the leader trusts its lease, and asks no majority
unsure = may not be linearizable, because a rule was changed
serializable = serializable: quick, but may be stale
local = quick, but may be stale

# What to expect of the node.
down = { $node } is not running, so it cannot answer.
paused = { $node } is paused, so it cannot answer until it resumes.
replica = { $node } is a replica, and only a primary accepts writes.

# The fields and buttons of the form, which have little room.
form = The client's request
value = Value
send-to = Send to
any-node = any node
add = Add
replace = Replace
in-steps = Write step by step
reads = Read

needs-parent = ZooKeeper's keys form a tree, so add { $parent } first.
