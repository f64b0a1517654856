# "What happens if …". Each question continues the title, and none hints at its answer.

title = What happens if …
more = More questions and timing
crashes = Crashes
network = Network and elections
clients = Clients and members
restart = every crashed node restarts?
resume = every paused node resumes?
heal = the network heals?
usual-timing = timeouts, delay and loss return to normal?
crash-mid-write = the leader crashes in the middle of a write?
both-sides = the network splits, and both sides get a write?
split-vote = two followers time out at once after a crash?
missed-writes = a follower misses 30 writes?
crash-unsent = the leader crashes, and its last entry reaches no follower?
crash-at-majority = the leader crashes just as a majority has stored a write?
crash-after-ok = the leader crashes right after its OK?
primary-after-ok = the primary crashes right after its OK?
majority-crashes = a majority crashes, and a client writes?
all-restart = all nodes restart at once?
slow-leader = the leader is just slow?
slow-primary = the primary is just slow?
snapshot = a follower needs entries that the leader has discarded?
read = a client reads a value?
stale-read = a client reads an isolated node's own copy?
follower-write = a client writes to a follower?
several-keys = a client writes x and y, and then deletes x?
cut-leader-link = the link between the leader and a follower is cut?
cut-follower-link = the link between two followers is cut?
slow-network = the network becomes very slow?
equal-timeouts = the leader crashes, and all timeouts are equal?
short-timeouts = the election timeouts are very short?
add-node = a node joins the cluster?
remove-leader = the leader is removed from the cluster?
waited = etcd changes its members only after they have been connected for 5 s, so the run has advanced by { $time }.
restarted = The other nodes now keep only a few entries in their logs. They were restarted first, because etcd reads its settings only when it starts.
removed-first = This run has a fixed number of nodes, so the node that joins was removed from the cluster first.
replaced = Your action replaces the rest of the question. Undo brings it back.
unfit = This question no longer fits the state of the cluster.
no-leader = This needs a leader that a majority follows, but the cluster has none.
too-few = etcd refuses this change, because it needs { $needed } connected voters to keep a majority, and has only { $connected }. Restart a node or heal the network first.
last-voter = The cluster's only voter cannot be removed.
refused = This does not work in the current state of the cluster: { $reason }

# It is followed by a button for each size.
new-size = Start a new cluster with this many nodes:
