# What each rule protects that nodes can break, and where it is described.

forget-vote = A node that remembers its vote cannot elect two leaders in a term. (Raft paper, §5.2 and figure 2)
acknowledge-unsynced = An entry that is on the disks of a majority survives a power failure. (Raft paper, §5.6 and figure 2)
answer-early = A client hears OK only when no election can undo its write. (Raft paper, §5.3)
commit-by-counting = An entry of a former term can be overwritten until one of the present term is committed. (Raft paper, §5.4.2 and figure 8)
read-locally = A read that asks the leader first never returns an old value. (Raft paper, §8)
read-by-lease = A leader that asks a majority before each read does not depend on clocks. (Raft thesis, §6.4)
change-at-once = With joint consensus, the old and the new members never decide separately. (Raft paper, §6 and figure 10)
apply-twice = Nodes that apply each entry once have the same data. (Raft paper, §5.3 and figure 2 (lastApplied))
drop-watch-event = A watcher that gets every change can keep a copy of the data. (etcd's documentation, Watch APIs)
forget-leases = A lease that every leader knows expires, even if its client and a leader crash. (etcd's documentation, Lease APIs)
