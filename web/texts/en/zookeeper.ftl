# The phases and outcomes of ZooKeeper. The last message labels an entry that opens or closes a client's session.

proposes = { $leader } proposes { $entry } to its followers.
patience = The leader has fallen silent, but no connection has closed. Its followers wait { $time } before they give up on it.
looks = { $node } looks for a leader, and begins by voting for itself.
disconnected = { $node } needs no timeout, because its connection to { $leader } has closed. It votes for itself.
timed-out = { $node } gives up on { $leader }, stops serving clients, and votes for itself.
abandoned = { $node } has too few followers for a majority, so it steps down and stops serving clients.
newer = { $node } changes its vote to { $candidate }, whose history is newer.
higher = { $node } changes its vote to { $candidate }, because among equal histories the higher number wins.
chosen = A majority has settled on { $node }, which must synchronise its followers before it can lead.
joins = { $node } learns that a majority has chosen { $leader }, and joins them.
diff = { $node } receives the changes that it has missed from { $leader }.
truncated = { $node } deletes the changes that are not in { $leader }'s history.
snapshot = { $node } replaces its whole history with a snapshot from { $leader }.
established = A majority now has { $node }'s history, so it becomes the leader for epoch { $epoch }.
serves = { $node } is synchronised with { $leader }, and begins to serve clients.
not-serving = Without a leader, { $nodes } will not even answer reads.
inherited = { CAPITAL($entry) } is committed, because { $leader } had it when it was elected and then synchronised a majority.
overruled = { CAPITAL($entry) } is lost, because a majority has adopted a history without it.
session = session
