# What each breakable rule protects, followed by its source. Keep every condition, because the statements are false
# without them.

forget-vote = If every node remembers its vote across restarts, two candidates cannot both win a majority in the same term. (Raft paper, §5.2 and Figure 2)
acknowledge-unsynced = If nodes acknowledge an entry only once it is on disk, a committed entry survives a power failure. (Raft paper, Figure 2)
answer-early = If a write is acknowledged only after it is committed, no later election can undo it. (Raft paper, §5.3)
commit-by-counting = An uncommitted entry from an earlier term can be overwritten even if a majority has it, so a leader commits it only by committing an entry from its own term. (Raft paper, §5.4.2 and Figure 8)
read-locally = A read is never stale if a majority confirms the leader after the read arrives, and the node first applies every entry committed before the read. (Raft paper, §8)
read-by-lease = If a majority confirms the leader after each read arrives, no read depends on clocks, so clock drift cannot make one stale. (Raft thesis, §6.4)
change-at-once = Joint consensus requires a majority of both the old and the new members, so the two groups can never make conflicting decisions. (Raft paper, §6 and Figure 10)
apply-twice = Nodes that apply the same entries in the same order, each exactly once, end up with the same data. (Raft paper, §5.3 and lastApplied in Figure 2)
drop-watch-event = A watcher that receives every change in order can keep an accurate copy of the data. (etcd's documentation, Watch APIs)
forget-leases = If every new leader takes over the existing leases, a lease still expires after both its client and the old leader have crashed. (etcd's documentation, Lease APIs)
