# The client's form.

# In the node's menu.
open = Read or write…
key = Key
read = Read { $key }
read-own = Read { $node }'s own copy of { $key }
delete = Delete

# Below a read: how it is answered.
by-majority = Never out of date, because a majority confirms the leader first (linearizable).
by-log = Never out of date, because it goes through the leader's log (linearizable).
by-lease = The leader answers without asking a majority, because it was confirmed a moment ago (a lease).
unsure = It may be out of date, because a rule was changed.
serializable = Quick, but it may be out of date (serializable).
local = Quick, but it may be out of date.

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
in-steps = Write in steps
cannot-delete = To delete, type a key that exists, and choose a node that runs.
reads = Read

needs-parent = ZooKeeper's keys form a tree, so add { $parent } first.
