# The switch between the three views of a run, and the way to the rules. The names of the views have little room.

label = View
hint = Press the comma key for the next view
cluster = Cluster
logs = Logs
sequence = Sequence
switch-to = Switch to the { $view } view
# After the name of the key, when presenting.
view-key = view
# In the list of shortcuts.
next = switch between the Cluster, Logs and Sequence views
# The tab with the rules of Raft.
rules = Rules
