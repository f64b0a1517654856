# What a click on the catalog of a node offers.

invitation = Click a catalog to read or write.
invitation-to-tap = Tap a catalog to read or write.
# In the node's menu.
open = Read or write…
title = Ask { $node }
key = Key
read = Read { $key }
read-own = Read { $node }'s own copy
delete = Delete { $key }
input = Type a value, or key=value as in x=5.
no-key = The key before = is missing.
no-value = The value after = is missing.
several = Write one key at a time.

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
